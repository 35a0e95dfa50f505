/** ALTER TABLE. The constraints of the table, and the foreign keys of others, follow a column or a table that is renamed. */

import { findTable } from '../access.ts';
import { done } from '../define.ts';
import {
  columnExists,
  columnMissing,
  containsNull,
  mysqlError,
  postgresError,
  tableExists,
  userMissing,
} from '../errors.ts';
import type { Check, ColumnDefinition, Reference, Statement, TableChange } from '../parse/syntax.ts';
import { tokensOf } from '../parse/tokens.ts';
import type { SqlResult } from '../result.ts';
import { scopeOf } from '../select.ts';
import type { Session } from '../session.ts';
import { type Database, type Row, type Table, withoutTable, withTable } from '../store.ts';
import { withCheck, withKey, withReference } from './define-table.ts';
import { referrersOf } from './foreign-keys.ts';
import { convert, defaultOf } from './rows.ts';

type StatementOf<K extends Statement['kind']> = Extract<Statement, { kind: K }>;

export function alterTable(session: Session, { table: named, changes }: StatementOf<'alter table'>): SqlResult {
  const [database, before] = findTable(session, named, 'ALTER');
  let table = before;
  for (const change of changes) table = alteredTable(session, database, table, change);
  if (table.name !== before.name) session.store = withoutTable(session.store, database.name, before.name);
  session.store = withTable(session.store, database.name, table);
  return done('ALTER TABLE');
}

function alteredTable(session: Session, database: Database, table: Table, change: TableChange): Table {
  const { columns, rows, name } = table;
  switch (change.kind) {
    case 'add column': {
      const { column, keys, references, checks, ifExists } = change;
      if (columns.some((item) => item.name === column.name)) {
        if (ifExists) return table;
        throw columnExists(name, column.name);
      }
      const wider: Table = {
        ...table,
        columns: [...columns, column],
        rows: rows.map((row, index): Row => [...row, firstValue(session, table, column, index)]),
        counter: column.isCounted ? { next: Math.max(table.counter.next, rows.length + 1) } : table.counter,
      };
      const keyed = keys.reduce((all, key) => withKey(session, all, key), wider);
      const checked = checks.reduce((all, check) => withCheck(session, all, check), keyed);
      return references.reduce((all, reference) => withReference(session, database, all, reference), checked);
    }
    case 'drop column':
      if (columns.some((column) => column.name === change.name))
        return withoutColumn(session, database, table, change.name, change.cascades);
      if (change.ifExists) return table;
      throw columnMissing(name, change.name);
    case 'add key':
      return withKey(session, table, change.key);
    case 'add reference':
      return withReference(session, database, table, change.reference);
    case 'add check':
      return withCheck(session, table, change.check);
    case 'rename column':
      if (!columns.some((column) => column.name === change.from)) throw columnMissing(name, change.from);
      if (change.from !== change.to && columns.some((column) => column.name === change.to))
        throw columnExists(name, change.to);
      return withRenamedColumn(session, database, table, change.from, change.to);
    case 'rename':
      if (database.tables.has(change.to)) throw tableExists(change.to);
      return {
        ...withReferrers(session, database, table, (reference) => [{ ...reference, table: change.to }]),
        name: change.to,
      };
    case 'owner':
      if (!session.store.users.has(`${change.to}@%`)) throw userMissing('ALTER USER', change.to, '%');
      return { ...table, owner: change.to };
  }
}

function withoutColumn(session: Session, database: Database, table: Table, name: string, cascades: boolean): Table {
  const isMysql = session.facts.dialect === 'mysql';
  const referrers = referrersOf(session, database.name, table.name).filter(({ reference }) =>
    reference.targets.includes(name),
  );
  const uses = (check: Check, column: string) => mentionsOf(session, check, column).length > 0;
  if (isMysql) {
    const needed = `Cannot drop column '${name}': needed in a foreign key constraint`;
    const own = table.references.find(({ columns }) => columns.includes(name));
    if (own) throw mysqlError(1828, 'HY000', `${needed} '${own.name}'`);
    const [other] = referrers;
    if (other) throw mysqlError(1829, 'HY000', `${needed} '${other.reference.name}' of table '${other.child.name}'`);
    const shared = table.checks.find(
      (check) => uses(check, name) && table.columns.some((column) => column.name !== name && uses(check, column.name)),
    );
    if (shared) throw neededByCheck(shared, name);
  } else if (referrers.length > 0 && !cascades) {
    const column = `column ${name} of table ${table.name}`;
    throw postgresError(`cannot drop ${column} because other objects depend on it`, {
      detail: referrers
        .map(({ child, reference }) => `constraint ${reference.name} on table ${child.name} depends on ${column}`)
        .join('\n'),
      hint: 'Use DROP ... CASCADE to drop the dependent objects too.',
    });
  }
  const { references } = withReferrers(session, database, table, (reference) =>
    reference.targets.includes(name) ? [] : [reference],
  );
  const index = table.columns.findIndex((column) => column.name === name);
  const narrower: Table = {
    ...table,
    columns: table.columns.toSpliced(index, 1),
    rows: table.rows.map((row) => row.toSpliced(index, 1)),
    keys: [],
    references: references.filter(({ columns }) => !columns.includes(name)),
    checks: table.checks.filter((check) => !uses(check, name)),
  };
  // MySQL keeps the other columns of a key, and PostgreSQL drops the key.
  return table.keys
    .filter(({ columns }) => isMysql || !columns.includes(name))
    .map((key) => ({ ...key, columns: key.columns.filter((column) => column !== name) }))
    .reduce((all, key) => (key.columns.length === 0 ? all : withKey(session, all, key)), narrower);
}

function withRenamedColumn(session: Session, database: Database, table: Table, from: string, to: string): Table {
  const rename = (names: readonly string[]) => names.map((item) => (item === from ? to : item));
  const { references } = withReferrers(session, database, table, (reference) => [
    { ...reference, targets: rename(reference.targets) },
  ]);
  const checks = table.checks.map((check) => {
    const mentions = mentionsOf(session, check, from);
    if (mentions.length > 0 && session.facts.dialect === 'mysql') throw neededByCheck(check, from);
    const written = /^[a-z_][a-z\d_]*$/.test(to) ? to : `"${to.replaceAll('"', '""')}"`;
    const condition = mentions.reduceRight(
      (text, { at, end }) => text.slice(0, at) + written + text.slice(end),
      check.condition,
    );
    return { ...check, condition, column: check.column === from ? to : check.column };
  });
  return {
    ...table,
    columns: table.columns.map((column) => (column.name === from ? { ...column, name: to } : column)),
    keys: table.keys.map((key) => ({ ...key, columns: rename(key.columns) })),
    references: references.map((reference) => ({ ...reference, columns: rename(reference.columns) })),
    checks,
  };
}

const neededByCheck = ({ name }: Check, column: string) =>
  mysqlError(
    3959,
    'HY000',
    `Check constraint '${name}' uses column '${column}', hence column cannot be dropped or renamed.`,
  );

/** The places where a condition names a column. */
function mentionsOf({ facts }: Session, { condition }: Check, column: string) {
  return tokensOf(condition, facts.dialect).filter(
    ({ kind, text }, i, all) =>
      (kind === 'word' || kind === 'name') && text.toLowerCase() === column.toLowerCase() && all[i + 1]?.text !== '(',
  );
}

/** Replaces the foreign keys that reference a table. It stores the other tables. @returns the table, with its own ones replaced */
function withReferrers(
  session: Session,
  database: Database,
  table: Table,
  replace: (reference: Reference) => readonly Reference[],
): Table {
  const replaced = (child: Table): Table => ({
    ...child,
    references: child.references.flatMap((reference) =>
      reference.table === table.name ? replace(reference) : [reference],
    ),
  });
  for (const { child } of referrersOf(session, database.name, table.name))
    session.store = withTable(session.store, database.name, replaced(child));
  return replaced(table);
}

/** Value of a new column in an existing row. */
function firstValue(session: Session, table: Table, column: ColumnDefinition, index: number) {
  if (column.isCounted) return index + 1;
  const value = defaultOf(column, scopeOf(session));
  if (value === null && column.isRequired) {
    if (session.facts.dialect === 'mysql') return /^(integer|decimal|float)$/.test(column.type.kind) ? 0 : '';
    throw containsNull(table.name, column.name);
  }
  return convert(value, column, session, 1);
}
