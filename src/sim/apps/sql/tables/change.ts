/** INSERT, UPDATE, DELETE and TRUNCATE. */

import { findTable } from '../access.ts';
import { allParts } from '../aggregate.ts';
import {
  fixedIdentity,
  notSimulated,
  nullValue,
  postgresError,
  SqlError,
  truncatesParent,
  unknownColumnOf,
  wrongCount,
} from '../errors.ts';
import { evaluate } from '../evaluate.ts';
import { checkedRows, spend } from '../limits.ts';
import {
  type Assignment,
  type ColumnDefinition,
  chainOf,
  type Expression,
  type Key,
  type SelectItem,
  type Statement,
  type Value,
} from '../parse/syntax.ts';
import { describe, type SqlResult } from '../result.ts';
import { findColumn, missingColumn, type Scope } from '../scope.ts';
import { expandStars, scopeOf, select } from '../select.ts';
import type { Session } from '../session.ts';
import { type Row, type StoredValue, type Table, withTable } from '../store.ts';
import { textOf, toBoolean, toNumber } from '../values.ts';
import { checkRow, checkUpdate, clashesOf, keyValuesOf, uniqueKeys, violates } from './constraints.ts';
import { checksForeignKeys, parentFinder, type RowChange, referrersOf, storeRows } from './foreign-keys.ts';
import { convert, defaultOf, rowScope, shownValues } from './rows.ts';

type StatementOf<K extends Statement['kind']> = Extract<Statement, { kind: K }>;

export function insert(session: Session, statement: StatementOf<'insert'>): SqlResult {
  const { columns: named, returning } = statement;
  const [database, table] = findTable(session, statement.table, 'INSERT');
  const targets =
    named.length === 0
      ? table.columns
      : named.map(({ name, at }) => {
          const column = table.columns.find((item) => item.name.toLowerCase() === name.toLowerCase());
          if (column === undefined) throw unknownColumnOf(table.name, name, at);
          return column;
        });
  const given = insertValuesOf(session, statement, targets, named.length > 0);
  const fixed = targets.find(
    (column, i) => isFixed(column) && given.some((row) => (row[i]?.kind ?? 'default') !== 'default'),
  );
  if (fixed !== undefined && !statement.overridesIdentity) throw fixedIdentity(fixed.name, 'insert');
  const { written, changed, duplicates } = insertRows(session, database.name, table, targets, given, statement);
  const info =
    given.length > 1 || 'kind' in statement.rows
      ? `Records: ${given.length}  Duplicates: ${duplicates}  Warnings: 0`
      : '';
  return resultOf(session, table, written, returning, `INSERT 0 ${written.length}`, changed, info);
}

const isFixed = ({ identity }: ColumnDefinition) => identity.includes('always');

type OnConflict = Pick<StatementOf<'insert'>, 'conflict' | 'conflictKey' | 'updates'>;

/** Adds rows to a table and stores it. @returns the rows that were inserted or updated, and MySQL's counts */
export function insertRows(
  session: Session,
  database: string,
  before: Table,
  targets: readonly ColumnDefinition[],
  given: readonly InsertValues[],
  { conflict, conflictKey, updates }: OnConflict = { conflict: 'fail', updates: [] },
) {
  spend(session, checkedRows(before.rows.length + given.length) / 8);
  const isMysql = session.facts.dialect === 'mysql';
  const rows = [...before.rows];
  const table = { ...before, rows };
  const handled = conflict === 'fail' && updates.length === 0 ? [] : keysOfConflict(table, conflictKey);
  const ignoresErrors = isMysql && conflict === 'skip';
  // Only a row with one of these keys can clash, so that a large insert need not search the table for each row.
  const taken = new Set(rows.flatMap((row) => keyValuesOf(table, row, session)));
  const changes: RowChange[] = [];
  const written = new Set<Row>();
  const write = (index: number, after: Row) => {
    changes.push({ before: rows[index], after });
    rows[index] = after;
    written.add(after);
    for (const key of keyValuesOf(table, after, session)) taken.add(key);
  };
  let changed = 0;
  let duplicates = 0;
  let firstId = 0;
  for (const [index, expressions] of given.entries()) {
    const [row, id] = (ignoresErrors ? unadjustedRow : newRow)(session, table, targets, expressions, index + 1);
    if (firstId === 0 && id !== undefined) firstId = id;
    if (ignoresErrors && table.checks.some((check) => violates(session, table, row, check))) continue;
    checkRow(session, table, row);
    const clashes = keyValuesOf(table, row, session).some((key) => taken.has(key))
      ? clashesOf(session, table, row)
      : [];
    const clash = clashes.find(({ key }) => handled.includes(key));
    if (clash === undefined) {
      if (clashes[0] !== undefined) throw clashes[0].error;
      write(rows.length, row);
      changed++;
      continue;
    }
    duplicates++;
    const other = rows[clash.index]!;
    if (conflict === 'replace') {
      const gone = [...new Set(clashes.map((each) => each.index))].sort((a, b) => b - a);
      for (const at of gone) changes.push({ before: rows.splice(at, 1)[0] });
      write(rows.length, row);
      changed += gone.length + 1;
    } else if (updates.length > 0) {
      if (!isMysql && written.has(other))
        throw postgresError('ON CONFLICT DO UPDATE command cannot affect row a second time', {
          hint: 'Ensure that no rows proposed for insertion within the same command have duplicate constrained values.',
        });
      const after = updatedRow(session, table, table.name, other, updates, row);
      checkUpdate(session, table, clash.index, after);
      write(clash.index, after);
      changed += isMysql ? 2 : 1;
    }
  }
  if (firstId !== 0) session.lastId = firstId;
  const orphans = new Set(ignoresErrors ? [...written].filter(parentFinder(session, database, table)) : []);
  storeRows(session, database, { ...table, rows: rows.filter((row) => !orphans.has(row)) }, changes);
  return { written: [...written], changed: changed - orphans.size, duplicates };
}

/** The unique keys whose clashes the statement handles. */
function keysOfConflict(table: Table, named: OnConflict['conflictKey']): readonly Key[] {
  if (named === undefined) return table.keys;
  const isName = typeof named === 'string';
  const keys = uniqueKeys(table).filter(({ name, columns }) =>
    isName ? name === named : columns.toSorted().join() === named.toSorted().join(),
  );
  if (keys.length > 0) return keys;
  throw postgresError(
    isName
      ? `constraint "${named}" for table "${table.name}" does not exist`
      : 'there is no unique or exclusion constraint matching the ON CONFLICT specification',
  );
}

/** MySQL's errors for a value that does not fit its column. */
const UNFIT_VALUE = [1048, 1264, 1265, 1292, 1364, 1366, 1406];

const unadjustedRow: typeof newRow = (...row) => {
  try {
    return newRow(...row);
  } catch (error) {
    if (!(error instanceof SqlError && UNFIT_VALUE.includes(error.mysql.code))) throw error;
    throw notSimulated(`INSERT IGNORE of a value that MySQL would adjust (${error.mysql.text})`);
  }
};

type InsertValues = readonly (Expression | { readonly kind: 'ready'; readonly value: Value })[];

function insertValuesOf(
  session: Session,
  { rows }: StatementOf<'insert'>,
  targets: readonly ColumnDefinition[],
  isNamed: boolean,
): readonly InsertValues[] {
  const isMysql = session.facts.dialect === 'mysql';
  if ('kind' in rows) {
    const selected = select(session, rows);
    if (selected.columns.length !== targets.length)
      throw wrongCount(1, selected.columns.length > targets.length, rows.items.at(-1)?.expression.at ?? 0);
    return selected.rows.map((row) => row.map((value) => ({ kind: 'ready', value }) as const));
  }
  for (const [index, row] of rows.entries()) {
    const isMore = row.length > targets.length;
    // Without a column list, PostgreSQL uses defaults for missing values at the end.
    const isFine = row.length === targets.length || (row.length === 0 && isMysql) || (!isMore && !isMysql && !isNamed);
    if (!isFine) throw wrongCount(index + 1, isMore, row[targets.length]?.at ?? 0);
  }
  return rows;
}

/** @returns the row, and its AUTO_INCREMENT or SERIAL value */
function newRow(
  session: Session,
  table: Table,
  targets: readonly ColumnDefinition[],
  given: InsertValues,
  number: number,
): readonly [Row, number | undefined] {
  const isMysql = session.facts.dialect === 'mysql';
  const scope = scopeOf(session);
  let id: number | undefined;
  const row: StoredValue[] = [];
  const missing: ColumnDefinition[] = [];
  const counted: number[] = [];
  for (const [place, column] of table.columns.entries()) {
    const index = targets.indexOf(column);
    const expression = index < 0 ? undefined : given[index];
    const isDefault = expression === undefined || expression.kind === 'default';
    const value = isDefault
      ? defaultOf(column, scope)
      : expression.kind === 'ready'
        ? expression.value
        : evaluate(expression, scope);
    if (column.isCounted && (isDefault || (isMysql && (value === null || value === 0)))) {
      // PostgreSQL takes the next sequence value before it validates the other columns, so a failed INSERT leaves a gap.
      if (isMysql) counted.push(place);
      else id = table.counter.next++;
      row.push(id ?? null);
      continue;
    }
    const stored = convert(
      value,
      column,
      session,
      number,
      expression !== undefined && 'at' in expression ? expression.at : undefined,
    );
    if (column.isCounted && isMysql && typeof stored === 'number')
      table.counter.next = Math.max(table.counter.next, stored + 1);
    if (stored === null && column.isRequired) missing.push(column);
    row.push(stored);
  }
  const [first] = missing;
  if (first !== undefined) {
    const isGiven = targets.includes(first) && given[targets.indexOf(first)] !== undefined;
    throw nullValue(table.name, first.name, shownValues(row, session), isGiven);
  }
  for (const place of counted) {
    id = table.counter.next++;
    row[place] = id;
  }
  return [row, id];
}

/** @param proposed  row that an INSERT with a duplicate key proposed, for `VALUES(name)` and `excluded.name` */
function updatedRow(
  session: Session,
  table: Table,
  alias: string,
  row: Row,
  set: readonly Assignment[],
  proposed?: Row,
): Row {
  const isMysql = session.facts.dialect === 'mysql';
  const after = [...row];
  for (const { column: name, value: expression, at } of set) {
    const index = table.columns.findIndex((column) => column.name.toLowerCase() === name.toLowerCase());
    const column = table.columns[index];
    if (column === undefined) throw unknownColumnOf(table.name, name, at);
    // In MySQL, an assignment sees the values of the assignments before it.
    const scope = rowScope(session, table, alias, isMysql ? after : row);
    const other = proposed === undefined ? [] : [{ ...rowScope(session, table, 'excluded', proposed).sources[0]! }];
    const isDefault = expression.kind === 'default';
    if (isFixed(column) && !isDefault) throw fixedIdentity(column.name, 'update');
    const value = !isDefault
      ? evaluate(withProposed(expression), { ...scope, above: scopeOf(session, other) })
      : column.isCounted && !isMysql
        ? table.counter.next++
        : defaultOf(column, scope);
    const stored = convert(value, column, session, 1, expression.at);
    if (column.isCounted && isMysql && typeof stored === 'number')
      table.counter.next = Math.max(table.counter.next, stored + 1);
    after[index] = stored;
  }
  return after;
}

function withProposed(expression: Expression): Expression {
  if (expression.kind === 'call' && expression.name === 'VALUES' && expression.args[0]?.kind === 'column')
    return { ...expression.args[0], table: 'excluded' };
  if (expression.kind !== 'binary') return expression;
  const [first, operations] = chainOf(expression);
  return operations.reduce(
    (left, each): Expression => ({ ...each, left, right: withProposed(each.right) }),
    withProposed(first),
  );
}

function checkColumns(expression: Expression | undefined, scope: Scope): void {
  if (expression === undefined) return;
  for (const part of allParts(expression))
    if (part.kind === 'column' && findColumn(scope, part) === undefined) throw missingColumn(scope, part);
}

/** Rows that match WHERE, up to the LIMIT. */
function matchingRows(
  session: Session,
  table: Table,
  { alias, where, limit }: StatementOf<'update' | 'delete'>,
): ReadonlySet<Row> {
  checkColumns(where, { ...rowScope(session, table, alias, []), clause: 'where clause' });
  const most = limit === undefined ? Number.POSITIVE_INFINITY : toNumber(evaluate(limit, scopeOf(session)));
  const rows = table.rows.filter(
    (row) => where === undefined || toBoolean(evaluate(where, rowScope(session, table, alias, row))) === true,
  );
  return new Set(rows.slice(0, most));
}

export function update(session: Session, statement: StatementOf<'update'>): SqlResult {
  const { set, alias, returning } = statement;
  const [database, table] = findTable(session, statement.table, 'UPDATE');
  for (const { column, value, at } of set) {
    if (!table.columns.some(({ name }) => name.toLowerCase() === column.toLowerCase()))
      throw unknownColumnOf(table.name, column, at);
    checkColumns(value, rowScope(session, table, alias, []));
  }
  const wanted = matchingRows(session, table, statement);
  const rows = [...table.rows];
  const after = { ...table, rows };
  const changes: { readonly before: Row; readonly after: Row }[] = [];
  for (const [index, row] of table.rows.entries()) {
    if (!wanted.has(row)) continue;
    const updated = updatedRow(session, table, alias, row, set);
    checkUpdate(session, after, index, updated);
    rows[index] = updated;
    changes.push({ before: row, after: updated });
  }
  storeRows(session, database.name, after, changes);
  const changed = changes.map((change) => change.after);
  const different = changes.filter((change) => change.after.some((value, at) => value !== change.before[at])).length;
  const count = session.facts.dialect === 'mysql' ? different : changed.length;
  return resultOf(
    session,
    after,
    changed,
    returning,
    `UPDATE ${changed.length}`,
    count,
    `Rows matched: ${changed.length}  Changed: ${different}  Warnings: 0`,
  );
}

export function remove(session: Session, statement: StatementOf<'delete'>): SqlResult {
  const [database, table] = findTable(session, statement.table, 'DELETE');
  const gone = matchingRows(session, table, statement);
  const after = { ...table, rows: table.rows.filter((row) => !gone.has(row)) };
  storeRows(
    session,
    database.name,
    after,
    [...gone].map((before) => ({ before })),
  );
  return resultOf(session, table, [...gone], statement.returning, `DELETE ${gone.size}`, gone.size, '');
}

export function truncate(session: Session, { tables, restarts, cascades }: StatementOf<'truncate'>): SqlResult {
  const all = tables.map((name) => findTable(session, name, 'DELETE'));
  const notices: string[] = [];
  for (const [database, table] of all) {
    for (const { child, reference } of checksForeignKeys(session)
      ? referrersOf(session, database.name, table.name)
      : []) {
      if (all.some(([{ name }, other]) => name === database.name && other.name === child.name)) continue;
      if (!cascades) throw truncatesParent(database.name, table.name, child.name, reference.name);
      all.push(findTable(session, { kind: 'table', database: undefined, name: child.name, at: 0 }, 'DELETE'));
      notices.push(`truncate cascades to table "${child.name}"`);
    }
    // MySQL recreates the table, which resets AUTO_INCREMENT to 1.
    const counter = restarts || session.facts.dialect === 'mysql' ? { next: 1 } : table.counter;
    session.store = withTable(session.store, database.name, { ...table, rows: [], counter });
  }
  return { k: 'done', tag: 'TRUNCATE TABLE', changed: 0, info: '', notice: notices.join('\n') };
}

function resultOf(
  session: Session,
  table: Table,
  rows: readonly Row[],
  returning: readonly SelectItem[],
  tag: string,
  changed: number,
  info: string,
): SqlResult {
  if (returning.length === 0) return { k: 'done', tag, changed, info, notice: '' };
  const { dialect } = session.facts;
  const shape = rowScope(session, table, table.name, []);
  const items = expandStars(returning, shape.sources, session);
  for (const { expression } of items) checkColumns(expression, shape);
  const values = rows.map((row) =>
    items.map(({ expression }) => evaluate(expression, rowScope(session, table, table.name, row))),
  );
  return {
    k: 'rows',
    columns: items.map((item) => describe(item, shape, dialect)),
    rows: values.map((row) => row.map((value) => (value === null ? null : textOf(value, dialect)))),
    tag,
  };
}
