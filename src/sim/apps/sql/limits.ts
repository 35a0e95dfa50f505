/** A statement runs in one piece and its tables are in the simulator's memory, so both are limited. All checks throw LimitError. */
import { checkLimit } from '../../lib/limit.ts';
import type { Session } from './session.ts';

const MAX_SQL_ROWS = 1_000_000;
const MAX_SQL_STEPS = 5_000_000;
const MAX_SQL_CHARACTERS = 16_000_000;

/** Of the syntax tree. */
export const MAX_DEPTH = 500;

const CHARACTERS_PER_STEP = 64;

export function spend(session: Session, steps: number): void {
  session.steps += steps;
  checkLimit(session.steps, MAX_SQL_STEPS, 'steps in one statement');
}

/** @returns the count */
export function checkedRows(count: number): number {
  checkLimit(count, MAX_SQL_ROWS, 'rows in a table or a join');
  return count;
}

/** @returns the length */
export function checkedLength(length: number): number {
  checkLimit(length, MAX_SQL_CHARACTERS, 'characters in a value');
  return length;
}

/** Counts the work for one value of an expression. @returns the value */
export function chargeValue<T>(session: Session, value: T): T {
  spend(session, 1 + (typeof value === 'string' ? checkedLength(value.length) / CHARACTERS_PER_STEP : 0));
  return value;
}
