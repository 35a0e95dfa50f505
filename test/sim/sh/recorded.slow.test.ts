import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { placesFor } from './places.ts';
import { entriesOf, entryText } from './table.ts';

const directory = new URL('recorded/', import.meta.url);

describe.each(readdirSync(directory))('the shell answers as the real programs did: %s', (file) => {
  const entries = entriesOf(readFileSync(new URL(file, directory), 'utf8'));
  for (const [name, run] of Object.entries(placesFor(file)))
    it(`in ${name}`, async () => {
      for (const { script, text } of entries) expect.soft(entryText(script, await run(script))).toBe(text);
    });
});
