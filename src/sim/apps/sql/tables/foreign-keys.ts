/** Foreign keys: referenced rows must exist, and rows follow the ones that they reference by ON DELETE and ON UPDATE. */

import { hasChildren, missingParent, type SqlError } from '../errors.ts';
import { spend } from '../limits.ts';
import type { Reference } from '../parse/syntax.ts';
import { scopeOf } from '../select.ts';
import type { Session } from '../session.ts';
import { type Row, type Table, withTable } from '../store.ts';
import { foreignKeyText } from '../table-definition.ts';
import { checkUpdate, keyAt } from './constraints.ts';
import { columnIndexesOf, convert, defaultOf, shownValues } from './rows.ts';

/** A row that a statement has inserted (without `before`), updated or deleted (without `after`). */
export interface RowChange {
  readonly before?: Row | undefined;
  readonly after?: Row | undefined;
}

/** A foreign key, and the table that has it. */
export interface Referrer {
  readonly child: Table;
  readonly reference: Reference;
}

export const checksForeignKeys = ({ facts }: Session) => facts.settings.get('foreign_key_checks') !== 'OFF';
const tablesOf = ({ store }: Session, database: string) => store.databases.get(database)?.tables;
const valuesText = (row: Row, places: readonly number[], session: Session) =>
  shownValues(
    places.map((place) => row[place] ?? null),
    session,
  ).join(', ');

/** The foreign keys that reference a table, including its own. */
export function referrersOf(session: Session, database: string, table: string): Referrer[] {
  return [...(tablesOf(session, database)?.values() ?? [])].flatMap((child) =>
    child.references.filter((reference) => reference.table === table).map((reference) => ({ child, reference })),
  );
}

/** Stores a table whose rows have changed, and enforces the foreign keys in both directions. */
export function storeRows(session: Session, database: string, table: Table, changes: readonly RowChange[]): void {
  session.store = withTable(session.store, database, table);
  if (changes.length === 0 || !checksForeignKeys(session)) return;
  for (const { child, reference } of referrersOf(session, database, table.name))
    follow(
      session,
      database,
      table,
      { child: tablesOf(session, database)?.get(child.name) ?? child, reference },
      changes,
    );
  if (table.references.length === 0) return;
  const stored = tablesOf(session, database)?.get(table.name) ?? table;
  const written = new Set(changes.map(({ after }) => after));
  checkParents(
    session,
    database,
    stored,
    stored.rows.filter((row) => written.has(row)),
  );
}

export function checkParents(session: Session, database: string, table: Table, rows: readonly Row[]): void {
  const missingParentOf = parentFinder(session, database, table);
  for (const row of rows) {
    const error = missingParentOf(row);
    if (error !== undefined) throw error;
  }
}

/** @returns a function that gives the error for a row of the table that references a missing row */
export function parentFinder(session: Session, database: string, table: Table): (row: Row) => SqlError | undefined {
  const parents = (checksForeignKeys(session) ? table.references : []).flatMap((reference) => {
    const parent = reference.table === table.name ? table : tablesOf(session, database)?.get(reference.table);
    if (parent === undefined) return [];
    const known = keysOf(parent, reference.targets, session).add(undefined);
    return [{ reference, known, own: columnIndexesOf(table, reference.columns) }];
  });
  return (row) => {
    const broken = parents.find(({ known, own }) => !known.has(keyAt(row, own, session)));
    return (
      broken &&
      missingParent(database, table.name, foreignKeyText(broken.reference), valuesText(row, broken.own, session))
    );
  };
}

function keysOf(table: Table, columns: readonly string[], session: Session): Set<string | undefined> {
  const places = columnIndexesOf(table, columns);
  return new Set(table.rows.map((row) => keyAt(row, places, session)));
}

/** Applies ON DELETE and ON UPDATE to the rows whose referenced key has gone, or throws if there is no such action. */
function follow(
  session: Session,
  database: string,
  parent: Table,
  { child, reference }: Referrer,
  changes: readonly RowChange[],
): void {
  const [own, targets] = [columnIndexesOf(child, reference.columns), columnIndexesOf(parent, reference.targets)];
  const lost = new Map<string | undefined, RowChange>();
  for (const change of changes) {
    const key = change.before && keyAt(change.before, targets, session);
    if (key !== undefined && key !== (change.after && keyAt(change.after, targets, session))) lost.set(key, change);
  }
  if (lost.size === 0) return;
  spend(session, child.rows.length / 8);
  // PostgreSQL checks at the end of the statement, when another row may have the key.
  const kept = session.facts.dialect === 'postgres' ? keysOf(parent, reference.targets, session) : undefined;
  const rows = [...child.rows];
  const followed: RowChange[] = [];
  for (const [index, row] of child.rows.entries()) {
    const key = keyAt(row, own, session);
    const change = lost.get(key);
    if (change === undefined) continue;
    const action = change.after === undefined ? reference.onDelete : reference.onUpdate;
    if (!action && kept?.has(key)) continue;
    if (!action) throw hasChildren(database, child.name, foreignKeyText(reference), valuesText(row, own, session));
    if (action === 'CASCADE' && change.after === undefined) {
      followed.push({ before: row });
      continue;
    }
    const after = child.columns.map((column, place) => {
      const target = targets[own.indexOf(place)];
      if (target === undefined) return row[place] ?? null;
      if (action === 'CASCADE') return change.after?.[target] ?? null;
      return action === 'SET NULL' ? null : convert(defaultOf(column, scopeOf(session)), column, session, 1);
    });
    checkUpdate(session, { ...child, rows }, index, after);
    rows[index] = after;
    followed.push({ before: row, after });
  }
  const gone = new Set(followed.map(({ before }) => before));
  if (gone.size > 0) storeRows(session, database, { ...child, rows: rows.filter((row) => !gone.has(row)) }, followed);
}
