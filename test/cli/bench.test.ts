import { expect, it } from 'vitest';
import { benchmarksFor } from '../../src/bench/benchmarks.ts';

const namesFor = (...asked: string[]) => benchmarksFor(asked).map(({ name }) => name);

it('runs the benchmark with 10,000 pods only when it is named', () => {
  expect(namesFor()).toContain('deploy-1000');
  expect(namesFor()).not.toContain('deploy-10000');
  expect(namesFor('deploy')).toEqual(['deploy-1000', 'deploy-scaling']);
  expect(namesFor('deploy-1000')).toEqual(['deploy-1000']);
  expect(namesFor('deploy-10000')).toEqual(['deploy-10000']);
});
