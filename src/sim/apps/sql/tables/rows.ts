/** The values of a row of a table: defaults, conversion to the types of the columns, and the scope of expressions about it. */
import { outOfRange, SqlError, tooLong, wrongValue } from '../errors.ts';
import { evaluate } from '../evaluate.ts';
import { parseExpression } from '../parse/parse-expression.ts';
import { Reader } from '../parse/reader.ts';
import type { ColumnDefinition, Value } from '../parse/syntax.ts';
import { fieldOf, type Scope } from '../scope.ts';
import { scopeOf } from '../select.ts';
import type { Session } from '../session.ts';
import type { Row, StoredValue, Table } from '../store.ts';
import { fromStored, textOf, toStored } from '../values.ts';

/** Default of a column, evaluated for each row, as `now()` requires. */
export function defaultOf({ default: fallback }: ColumnDefinition, scope: Scope): Value {
  return fallback === undefined
    ? null
    : evaluate(parseExpression(new Reader(fallback, scope.session.facts.dialect)), scope);
}

export function convert(
  value: Value,
  { name, type }: ColumnDefinition,
  { facts }: Session,
  row: number,
  at?: number,
): StoredValue {
  const stored = toStored(value, type, facts.dialect);
  if (stored.ok) return stored.value;
  if (stored.why === 'range') throw outOfRange(name, row, type.name);
  if (stored.why === 'length') {
    if (type.values.length > 0)
      throw new SqlError(
        { code: 1265, state: '01000', text: `Data truncated for column '${name}' at row ${row}` },
        { text: '' },
      );
    throw tooLong(name, row, type.name);
  }
  const mysql = type.kind === 'timestamp' ? 'datetime' : type.kind === 'float' ? 'double' : type.kind;
  throw wrongValue(textOf(value, facts.dialect), type.name.replace(/\(.*/, ''), mysql, name, row, at);
}

export function rowScope(session: Session, table: Table, alias: string, row: Row): Scope {
  const values = table.columns.map(({ type }, index) => fromStored(row[index] ?? null, type));
  return scopeOf(session, [{ alias, fields: table.columns.map(fieldOf), values }]);
}

export const columnIndexesOf = (table: Table, names: readonly string[]) =>
  names.map((name) => table.columns.findIndex((column) => column.name === name));

/** The values as an error shows them. */
export function shownValues(row: Row, { facts }: Session): string[] {
  return row.map((value) => (value === null ? 'null' : textOf(value, facts.dialect)));
}
