import { expect, test } from 'vitest';
import { talliesOf } from '../../../../src/ui/pictures/scene/tally.ts';
import { owner } from './samples.ts';

test('a Job counts the pods that have succeeded, and not those that it has', () => {
  const tally = { wanted: 3, ready: 2, hasUnready: false, countsCompletions: true } as const;
  const job = { ...owner('Job', 'backup', []), tally };
  expect([talliesOf(job, 'en'), talliesOf(job, 'es')]).toEqual([['2 of 3 succeeded'], ['2 de 3 con éxito']]);
});
