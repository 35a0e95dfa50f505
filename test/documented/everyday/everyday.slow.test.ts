/** Everyday lines give the status and the output of `golden.json`. `UPDATE_GOLDEN=1` rewrites it. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bin } from '../../support/built-program.ts';
import { FILES, type Played, play } from './play.ts';

const path = join(import.meta.dirname, 'golden.json');
const golden: Record<string, Played> = JSON.parse(readFileSync(path, 'utf8'));

test.each(FILES)('%s', async (file) => {
  const played = await play(bin, file);
  if (process.env['UPDATE_GOLDEN']) {
    golden[file] = played;
    writeFileSync(path, `${JSON.stringify(golden, null, 2)}\n`);
  }
  expect(played).toEqual(golden[file]);
});
