import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '../../src');

/** Files that may write without save-file.ts, and why. */
const OTHERS: Readonly<Record<string, string>> = {
  'host/nodejs/hold-file.ts': 'a lock is an empty file',
  'host/outside/claim-home.ts': 'a claim is an empty file',
  'host/outside/program-home.ts': 'its files last for one start, and must not be written through a link',
  'host/nodejs/image-orders.ts': 'an order in the cache, which only one process may create',
  'host/nodejs/save-file.ts': 'it is how the others save',
  'host/nodejs/device.ts': 'the terminal',
  'host/nodejs/recorder.ts': 'a recording grows line by line',
};

test('files that users keep are saved atomically by src/host/nodejs/save-file.ts', () => {
  const writing = readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.tsx?$/.test(file) && !/^host\/dev\/bench\//.test(file))
    .filter((file) => /\b(writeFileSync|appendFileSync|writeSync|createWriteStream|copyFileSync)\b/.test(textOf(file)))
    .filter((file) => /from 'node:fs(\/promises)?'/.test(textOf(file)));
  expect(writing.filter((file) => OTHERS[file] === undefined)).toEqual([]);
});

const textOf = (file: string) => readFileSync(join(root, file), 'utf8');
