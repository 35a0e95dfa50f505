import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { isInSample } from '../sample.ts';
import { playStory } from './story.ts';

const directory = fileURLToPath(new URL('stories', import.meta.url));

describe('stories at the shell', () => {
  for (const [index, file] of readdirSync(directory)
    .filter((name) => name.endsWith('.txt'))
    .entries()) {
    it.runIf(isInSample(index))(file.replace('.txt', ''), async () => {
      const { wanted, said } = await playStory(join(directory, file));
      expect(said).toBe(wanted);
    });
  }
});
