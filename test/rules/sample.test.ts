import { existsSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { isInSample, PARTS } from '../sample.ts';
import { ALTERNATING_FILES, SAMPLING_FILES, SLOW_FILES } from '../slow-files.ts';

afterEach(() => vi.unstubAllEnvs());

const turns = Array.from({ length: PARTS }, (_, turn) => String(1_000 + turn));

it('the lists of slow files name each file once, and only files that exist', () => {
  const listed = [...SAMPLING_FILES, ...SLOW_FILES];
  expect(listed.filter((path) => !existsSync(new URL(`../../${path}`, import.meta.url)))).toEqual([]);
  expect(new Set(listed).size).toBe(listed.length);
  expect(SLOW_FILES).toEqual(expect.arrayContaining(ALTERNATING_FILES));
});

it('each slow case runs once in a round of commits', () => {
  vi.stubEnv('K8SD_PLAY', undefined);
  for (const index of SLOW_FILES.keys()) expect(turns.filter((turn) => isInSample(index, turn))).toHaveLength(1);
});

it('CI runs all cases of the files that it runs', () => {
  vi.stubEnv('K8SD_PLAY', 'all');
  for (const index of SLOW_FILES.keys()) expect(turns.filter((turn) => isInSample(index, turn))).toEqual(turns);
});
