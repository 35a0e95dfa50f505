/** What findings offer to evidence and to trials: their kinds, their references, and the messages and values that they quote. */

import type { Ref } from '../../../../sim/diagnosis/refs.ts';
import { isStatement, type Kind, refsIn, type Stated } from '../../core/finding.ts';

export interface Clues {
  readonly kinds: ReadonlySet<Kind>;
  readonly refs: readonly Ref[];
  /** Messages of programs and values of fields, one to a line. It has no words of our own. */
  readonly error: string;
}

/** A kind of finding, or a pattern for the message of a program. */
export type Sign = Kind | RegExp;

export function cluesOf(statements: readonly Stated[]): Clues {
  return {
    kinds: new Set(statements.map(({ kind }) => kind)),
    refs: statements.flatMap(refsIn),
    error: statements.flatMap(quotedIn).join('\n'),
  };
}

export function showsAny({ kinds, error }: Clues, signs: readonly Sign[]): boolean {
  return signs.some((sign) => (typeof sign === 'string' ? kinds.has(sign) : sign.test(error)));
}

const NOT_EVIDENCE = new Set(['kind', 'because', 'command', 'hop', 'inSeconds']);

function quotedIn(statement: Stated): readonly string[] {
  return Object.entries(statement)
    .flatMap(([field, value]): unknown => (NOT_EVIDENCE.has(field) ? [] : value))
    .flatMap((value) => {
      if (isStatement(value)) return quotedIn(value);
      return typeof value === 'string' || typeof value === 'number' ? String(value) : [];
    });
}
