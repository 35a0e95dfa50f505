/**
 * Types commands from the start of a lesson. The proofs of its tasks and texts mostly type the same commands in the same order. The simulation is
 * deterministic, so those run only once.
 */
import { SECOND } from '../../sim/lib/units.ts';
import { type Typed, typeLine } from '../run/script/type-line.ts';
import type { Prepared } from '../start/prepare.ts';

/** Types one line after the other, as in a copy of the lesson's start that nobody else uses. */
export type Typist = (line: string) => Promise<Typed>;

/** A copy of the lesson's start, and all that was typed in it. */
export interface Play {
  readonly prepared: Prepared;
  readonly done: Typed[];
}

/** Stands in a script for the time that a solution needs to take effect before the next step. */
export const WAIT: Typed = { line: '\0wait', exitCode: 0, output: '' };
const WAIT_SECONDS = 30;

/**
 * @param again  gives a new copy of the lesson's start
 * @param begun  plays that exist already
 * @returns      a function that gives a new typist
 */
export function typistsFor(again: () => Prepared, begun: readonly Play[] = []): () => Typist {
  const plays = [...begun];

  /** A play that has typed these lines, or only the first of them. */
  function playFor(lines: readonly string[]): Play {
    const known = plays.find(({ done }) => done.slice(0, lines.length).every(({ line }, at) => line === lines[at]));
    const play = known ?? { prepared: again(), done: [] };
    if (known === undefined) plays.push(play);
    return play;
  }

  return () => {
    const lines: string[] = [];
    return async (next) => {
      lines.push(next);
      const { prepared, done } = playFor(lines);
      for (const line of lines.slice(done.length)) done.push(await typeOrWait(prepared, line));
      return done[lines.length - 1]!;
    };
  };
}

async function typeOrWait(prepared: Prepared, line: string): Promise<Typed> {
  if (line !== WAIT.line) return typeLine(prepared, line);
  prepared.world.advance(WAIT_SECONDS * SECOND);
  return WAIT;
}
