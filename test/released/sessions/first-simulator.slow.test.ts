/**
 * The simulator of 0.1.0 imports its libraries from npm. If an update of one fails these tests, never change the hashes: keep the old version of the
 * library for that simulator, as src/shell/released/README.md explains. The hashes come from the simulator with the libraries of its release.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type FirstSession, freshImage, imageOf, replaySession } from '../../../frozen/simulator-0.1.0.js';
import { hashText } from '../../../src/sim/kernel/hash.ts';

const read = (name: string) => readFileSync(join(import.meta.dirname, `${name}.k8sd`), 'utf8');
const parse = (text: string): FirstSession => JSON.parse(text);
const hashOf = (image: unknown) => hashText(JSON.stringify(image));

test.each([
  ['custom-resources', 2270925129],
  ['faults', 2830113941],
  ['nodes', 2833433989],
  ['rollout', 2226253135],
])('%s replays with the same events and ends in the same state', (name, imageHash) => {
  const session = parse(read(name));
  const world = replaySession(session);
  expect(world.hashChain()).toBe(session.hash);
  expect(hashOf(imageOf(world))).toBe(imageHash);
});

test.each([
  [3, true],
  [5, false],
])('a CEL rule that asks for %i words decides whether a custom resource is stored', (words, isStored) => {
  const rules = `"x-kubernetes-validations":[{"rule":"self.split(' ').size() == ${words}"}]`;
  const session = parse(read('custom-resources').replace('"cron":{"type":"string"', `$&,${rules}`));
  expect(JSON.stringify(imageOf(replaySession(session))).includes('/crontabs/default/a"')).toBe(isStored);
});

test('the fresh cluster that texts of versions 2 and 3 refer to is the same', () => {
  expect(hashOf(freshImage(parse(read('rollout')).spec, 1))).toBe(674805915);
});

test('it contains no code of its libraries', () => {
  const code = readFileSync(join(import.meta.dirname, '../../../frozen/simulator-0.1.0.js'), 'utf8');
  for (const name of ['xstate', 'js-yaml', '@marcbachmann/cel-js', '@noble/hashes/sha2.js'])
    expect(code.includes(`from"${name}`), name).toBe(true);
});
