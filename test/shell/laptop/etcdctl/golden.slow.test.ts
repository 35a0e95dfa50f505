/** Runs commands recorded with a real etcdctl and etcd in the simulation, in the same order, and compares the output. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { inOrder } from '../../../support/in-order.ts';
import { openLaptop, readRuns, shownAnswer, typeRecorded } from './replay.ts';

/** Minimum percentage of commands whose output must be identical. */
const REACHED = 95;

/** `029-get-count-fields` → why our output differs. */
const exceptions = new Map(
  [...readFileSync(new URL('./exceptions.txt', import.meta.url), 'utf8').matchAll(/^(\d\S+) +(.+)$/gm)].map(
    ([, name = '', reason = '']) => [name, reason],
  ),
);

const runs = readRuns();
const compared = runs.filter(({ name }) => !exceptions.has(name));
const laptop = openLaptop();
const answerTo = inOrder(runs, (run) => typeRecorded(laptop, run));

describe('prints the same as the recorded etcdctl', () => {
  it.each(compared)('$name: $command', async (run) => {
    expect(shownAnswer(await answerTo(run))).toEqual(shownAnswer(run.answer));
  });

  it(`at least ${REACHED} % of the time`, () => {
    expect((100 * compared.length) / runs.length).toBeGreaterThanOrEqual(REACHED);
  });
});
