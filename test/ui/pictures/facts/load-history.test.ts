import { expect, test } from 'vitest';
import { loadHistoryOf } from '../../../../src/ui/pictures/facts/objects/load-history.ts';

const barMs = 32_000;
const samples = [
  [0.02, 1],
  [4, 1],
  [0.92, 4],
  [1, 4],
  [1.02, 4],
].map(([load = 0, replicas = 0], index) => ({ load, replicas, atMs: index * barMs }));
const historyAt = (bar: number) => loadHistoryOf(samples, bar * barMs, { present: 4, most: 8 });

test('the pods rise in the bar in which the load passes its target', () => {
  const { above, below, peak, pods } = historyAt(4);
  expect(above.slice(-6)).toEqual([0, 0, 1, 0, 0, 0.25]);
  expect(below.slice(-6)).toEqual([0, 0.02, 1, 0.92, 1, 1]);
  expect(pods.slice(-6)).toEqual([0, 0.125, 0.5, 0.5, 0.5, 0.5]);
  expect(peak).toEqual({ load: 4, pods: 4 });
});

test('past bars move left unchanged, and a time without measurements stays empty', () => {
  expect(historyAt(5).below.slice(-3)).toEqual([1, 1, 1]);
  expect(historyAt(7).below.slice(-8)).toEqual([0.02, 1, 0.92, 1, 1, 0, 0, 0]);
  expect(historyAt(100).peak).toEqual({ load: 0, pods: 0 });
});
