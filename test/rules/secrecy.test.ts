/** One forgotten check would give a cause away, so `scene/secrecy/` alone decides what a scene hides. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { trueFacts } from '../../src/ui/pictures/facts/view.ts';

const root = join(import.meta.dirname, '../../src/ui/pictures');
const files = readdirSync(root, { recursive: true, encoding: 'utf8' })
  .map((file) => file.replaceAll('\\', '/'))
  .filter((file) => /^(facts|scene)\/(?!secrecy\/).*\.ts$/.test(file));
const read = (file: string) => readFileSync(join(root, file), 'utf8');

test('no fact and no arrangement asks whether the cause is secret', () => {
  expect(files.length).toBeGreaterThan(80);
  // A file may set it when it makes a focus.
  const readers = files.filter((file) => /\bisSecret\b(?!: (true|false))/.test(read(file)));
  // It draws nothing. It records which lines were typed during a secret, because only those reveal something.
  expect(readers).toEqual(['scene/attention/footprints.ts']);
});

test('a scene chooses its things only by the facts of its view', () => {
  const importsOf = (file: string) => read(file).match(/^import [^;]+\/facts\/[^;]+;/gm) ?? [];
  const passesView = (line: string) =>
    line.split(/\W+/).some((name) => name === 'trueFacts' || Object.hasOwn(trueFacts, name));
  // There is no stage while the cause is secret.
  const arranging = files.filter((file) => file.startsWith('scene/') && file !== 'scene/by-node/stage.ts');
  expect(arranging.flatMap(importsOf).length).toBeGreaterThan(40);
  expect(arranging.filter((file) => importsOf(file).some(passesView))).toEqual([]);
});
