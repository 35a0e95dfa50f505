import { expect, test } from 'vitest';
import { NightProgress } from '../../../../src/lessons/incidents/judge/night-progress.ts';

test('the progress of a night rises through short and long steps, and stays below 1', () => {
  const progress = new NightProgress([20, 30, 50]);
  const shares = [[10], [30, 100, 100], [50, 60]].flatMap((pauses) => {
    progress.beginStep();
    return pauses.map((seconds) => progress.advance(seconds));
  });
  expect(shares[0]).toBe(0.1);
  for (const [index, share] of shares.entries()) expect(share).toBeLessThan(shares[index + 1] ?? 1);
});

test('the share is the time that has passed, of that and the usual time that is left', () => {
  const progress = new NightProgress([20, 80]);
  progress.beginStep();
  expect([progress.advance(10), progress.advance(109)]).toEqual([10 / 100, 119 / 200]);
});
