/** Verifies every lesson with its own seed. CI runs `verify` with another, which the commit chooses. */
import { expect, test } from 'vitest';
import { runTrial, verifyLesson } from '../../src/lessons/verify/verify.ts';
import { lessons } from './all-lessons.ts';

test.each(lessons)('$id is proved', async (lesson) => {
  const { checks } = await verifyLesson(lesson, 1);
  expect(checks.filter(({ ok }) => !ok)).toEqual([]);
});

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
