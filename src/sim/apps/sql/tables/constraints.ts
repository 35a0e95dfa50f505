/** NOT NULL, CHECK and unique keys. Every statement that writes a row enforces them here. */
import { duplicateKey, nullValue, type SqlError, violatedCheck } from '../errors.ts';
import { evaluate } from '../evaluate.ts';
import { spend } from '../limits.ts';
import { parseExpression } from '../parse/parse-expression.ts';
import { Reader } from '../parse/reader.ts';
import type { Check, Key } from '../parse/syntax.ts';
import type { Session } from '../session.ts';
import type { Row, Table } from '../store.ts';
import { sameKey, toBoolean } from '../values.ts';
import { columnIndexesOf, rowScope, shownValues } from './rows.ts';

const STEPS_PER_COMPARISON = 2;

/** Enforces NOT NULL and CHECK. */
export function checkRow(session: Session, table: Table, row: Row): void {
  const missing = table.columns.find(({ isRequired }, place) => isRequired && row[place] === null);
  if (missing !== undefined) throw nullValue(table.name, missing.name, shownValues(row, session), true);
  const broken = table.checks.find((check) => violates(session, table, row, check));
  if (broken !== undefined) throw violatedCheck(table.name, broken.name, shownValues(row, session));
}

/** A condition that is NULL is not violated. */
export function violates(session: Session, table: Table, row: Row, { condition }: Check): boolean {
  const expression = parseExpression(new Reader(condition, session.facts.dialect));
  return toBoolean(evaluate(expression, rowScope(session, table, table.name, row))) === false;
}

export const uniqueKeys = (table: Table): readonly Key[] => table.keys.filter(({ kind }) => kind !== 'index');

/** The values of a row in some columns, as a text that is equal if the values are; undefined if one of them is NULL. */
export function keyAt(row: Row, places: readonly number[], { facts }: Session): string | undefined {
  if (places.some((place) => row[place] === null)) return undefined;
  return places.map((place) => sameKey(row[place] ?? null, facts.dialect)).join('\0');
}

/** The values of a row in each unique key. */
export function keyValuesOf(table: Table, row: Row, session: Session): string[] {
  return uniqueKeys(table).flatMap(({ name, columns }) => {
    const value = keyAt(row, columnIndexesOf(table, columns), session);
    return value === undefined ? [] : [`${name}\0${value}`];
  });
}

export interface Clash {
  readonly key: Key;
  /** Of the other row. */
  readonly index: number;
  readonly error: SqlError;
}

/** For each unique key, the row of the table that has the same value in it. */
export function clashesOf(session: Session, table: Table, row: Row, except = -1): Clash[] {
  return uniqueKeys(table).flatMap((key) => {
    const places = columnIndexesOf(table, key.columns);
    const wanted = keyAt(row, places, session);
    if (wanted === undefined) return [];
    spend(session, table.rows.length * STEPS_PER_COMPARISON);
    const index = table.rows.findIndex((other, at) => at !== except && keyAt(other, places, session) === wanted);
    if (index < 0) return [];
    const shown = shownValues(
      places.map((place) => row[place] ?? null),
      session,
    );
    return [{ key, index, error: duplicateKey(table.name, key.name, key.columns, shown) }];
  });
}

/** Enforces NOT NULL, CHECK and the unique keys on a row that is to replace the one at this index. */
export function checkUpdate(session: Session, table: Table, index: number, row: Row): void {
  checkRow(session, table, row);
  const before = keyValuesOf(table, table.rows[index] ?? [], session);
  if (keyValuesOf(table, row, session).every((value) => before.includes(value))) return;
  const [clash] = clashesOf(session, table, row, index);
  if (clash !== undefined) throw clash.error;
}
