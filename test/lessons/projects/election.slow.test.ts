import { expect, test } from 'vitest';
import { ELECTION_WITH_JOB, tryElection } from './election.ts';

test('a leader that works while its keep-alive job lives steps down after a partition', async () => {
  const { ok, detail } = await tryElection(ELECTION_WITH_JOB, 'lost');
  expect([ok, detail.en]).toEqual([true, '']);
});
