/** How `verify` runs a trial. `.ci/run full` proves all lessons with the built program: see .ci/seeds. */
import { expect, test } from 'vitest';
import { runTrial } from '../../src/lessons/verify/verify.ts';
import { lessons } from './all-lessons.ts';

const quick = lessons.find(({ id }) => id === 'service-selector')!;

test('a trial has the same result whatever ran before', async () => {
  const lesson = { ...quick, weak: [], decoys: quick.solutions.slice(0, 1), solutions: quick.solutions.slice(0, 1) };
  const first = await runTrial({ lesson, seed: 5, withTexts: false });
  expect(first.filter(({ ok }) => !ok).map(({ name }) => name)).toEqual(['decoy 1 does not pass']);
  expect(await runTrial({ lesson, seed: 5, withTexts: false })).toEqual(first);
});

test('a solution that waits forever fails instead of hanging', async () => {
  const solutions = [['kubectl wait --for=delete node/node-1 --timeout=1000h']];
  const lesson = { ...quick, steps: [], weak: [], decoys: [], solutions };
  const checks = await runTrial({ lesson, seed: 5, withTexts: false });
  expect(checks.filter(({ ok }) => !ok)).toMatchObject([
    { name: 'solution 1 passes', detail: expect.stringContaining('exit 130') },
  ]);
});
