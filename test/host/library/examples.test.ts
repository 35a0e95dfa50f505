/** Runs examples/javascript, and the JavaScript of docs/TESTING-WITH-IT.md, against the built package. A block of that page begins with the name of its file. */

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { dist } from '../../support/built-program.ts';

const root = join(import.meta.dirname, '../../..');
const text = readFileSync(join(root, 'docs/TESTING-WITH-IT.md'), 'utf8');
const blocks = [...text.matchAll(/^```js\n\/\/ (\S+)\n([\s\S]*?)^```$/gm)].map(([, ...file]) => file);
const shipped = join(root, 'examples/javascript');
const examples = [...blocks, ...readdirSync(shipped).map((name) => [name, readFileSync(join(shipped, name), 'utf8')])];
// Below node_modules, so that the examples find their other packages.
const cache = join(root, 'node_modules/.cache');
mkdirSync(cache, { recursive: true });
const folder = mkdtempSync(join(cache, 'examples-'));
afterAll(() => rmSync(folder, { recursive: true }));

it('every JavaScript example names its file', () => {
  expect(blocks).toHaveLength(text.split('```js\n').length - 1);
  expect(examples.length).toBeGreaterThanOrEqual(4);
});

for (const [name = '', source = ''] of examples) {
  writeFileSync(join(folder, name), source.replace("'k8s-descompuesto'", JSON.stringify(join(dist, 'library.js'))));
  if (name.endsWith('.test.mjs')) describe(name, () => import(join(folder, name)));
}
