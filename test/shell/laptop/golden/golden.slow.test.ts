/** Runs commands recorded on a real control plane in the simulation, in the same order, and compares the output. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { inOrder } from '../../../support/in-order.ts';
import { openLaptop, shownAnswer, typeRecorded } from './laptop.ts';
import { recordedCommands } from './recording.ts';

/** Minimum percentage of commands whose output must be identical, of those that no later release has changed. */
const REACHED = 95;

/** Id of a command (`03-errors:1349`) or of a whole recording → why our output differs. */
const exceptions = new Map(
  [...readFileSync(new URL('./exceptions.txt', import.meta.url), 'utf8').matchAll(/^(\d\S+) +(.+)$/gm)].map(
    ([, id = '', reason = '']) => [id, reason],
  ),
);

const commands = recordedCommands();
const compared = commands.filter(({ id }) => !exceptions.has(id) && !exceptions.has(id.replace(/:.*/, '')));
const laptop = openLaptop();
const answerTo = inOrder(commands, async (entry) => typeRecorded(await laptop, entry));

describe('prints the same as the recorded control plane', () => {
  it.each(compared)('$id $command', async (entry) => {
    expect(shownAnswer(entry, await answerTo(entry))).toEqual(shownAnswer(entry, entry.answer));
  });

  it(`at least ${REACHED} % of the time`, () => {
    const current = commands.filter(({ id }) => !exceptions.get(id)?.startsWith('since '));
    expect((100 * compared.length) / current.length).toBeGreaterThanOrEqual(REACHED);
  });
});
