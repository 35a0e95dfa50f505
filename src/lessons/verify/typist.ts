/**
 * Types commands from the start of a lesson. The proofs of its texts mostly type the same commands in the same order. The simulation is
 * deterministic, so those run only once.
 */
import type { Prepared } from '../start/prepare.ts';
import { type Typed, typeLine } from './proving.ts';

/** Types one line after the other, as in a copy of the lesson's start that nobody else uses. */
export type Typist = (line: string) => Promise<Typed>;

interface Play {
  readonly prepared: Prepared;
  readonly done: (Typed & { readonly line: string })[];
}

/**
 * @param again  gives a new copy of the lesson's start
 * @returns      a function that gives a new typist
 */
export function typistsFor(again: () => Prepared): () => Typist {
  const plays: Play[] = [];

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
      for (const line of lines.slice(done.length)) done.push({ line, ...(await typeLine(prepared, line)) });
      return done[lines.length - 1]!;
    };
  };
}
