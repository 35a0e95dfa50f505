/** CREATE TABLE, CREATE INDEX and DROP TABLE. A new constraint is checked against the rows that the table has. */
import { databaseOf, findTable, isForeignSchema, requireCreateAccess } from '../access.ts';
import { done, skipNotice } from '../define.ts';
import {
  columnExists,
  containsNull,
  duplicateKey,
  hasDependents,
  mysqlError,
  postgresError,
  SqlError,
  tableExists,
  tableMissing,
  unknownTable,
  violatedCheck,
} from '../errors.ts';
import type {
  Check,
  ColumnDefinition,
  ColumnType,
  Key,
  Reference,
  Statement,
  TableName,
  Value,
} from '../parse/syntax.ts';
import type { SqlResult } from '../result.ts';
import { rowKey, select } from '../select.ts';
import type { Session } from '../session.ts';
import { type Database, type Table, withoutTable, withTable } from '../store.ts';
import { isNumeric, textOf } from '../values.ts';
import { insertRows } from './change.ts';
import { violates } from './constraints.ts';
import { checkParents, checksForeignKeys } from './foreign-keys.ts';

type StatementOf<K extends Statement['kind']> = Extract<Statement, { kind: K }>;

export function createTable(session: Session, statement: StatementOf<'create table'>): SqlResult {
  const { table: named, ifExists, as } = statement;
  const database = databaseOf(session, named.database);
  if (isForeignSchema(session, named.database))
    throw postgresError(`schema "${named.database}" does not exist`, { at: named.at });
  requireCreateAccess(session, database, named.name);
  if (database.tables.has(named.name)) {
    if (!ifExists) throw tableExists(named.name);
    return done('CREATE TABLE', `relation "${named.name}" already exists, skipping`);
  }
  const copied = as === undefined ? undefined : select(session, as);
  const selected =
    copied?.columns.map(
      ({ title }, index) =>
        statement.columns.find(({ name }) => name === title) ?? columnLike(title, copied.rows, index),
    ) ?? [];
  const columns = [...statement.columns.filter((column) => !selected.includes(column)), ...selected];
  for (const [index, { name }] of columns.entries())
    if (columns.findIndex((item) => item.name === name) !== index) throw columnExists(named.name, name);
  let table: Table = {
    name: named.name,
    owner: session.user,
    columns,
    keys: [],
    references: [],
    checks: [],
    rows: [],
    counter: { next: 1 },
  };
  for (const key of [...statement.keys].sort((a, b) => (a.kind === 'primary' ? 0 : 1) - (b.kind === 'primary' ? 0 : 1)))
    table = withKey(session, table, key);
  for (const reference of statement.references) table = withReference(session, database, table, reference);
  for (const check of statement.checks) table = withCheck(session, table, check);
  const given = copied?.rows.map((row) => row.map((value) => ({ kind: 'ready', value }) as const)) ?? [];
  insertRows(session, database.name, table, table.columns.slice(columns.length - selected.length), given);
  return done(copied === undefined ? 'CREATE TABLE' : `SELECT ${given.length}`, '', given.length);
}

/** Derives a column definition from the values of a query, for `CREATE TABLE … AS`. */
function columnLike(name: string, rows: readonly (readonly Value[])[], index: number): ColumnDefinition {
  const value = rows.find((row) => row[index] !== null)?.[index] ?? null;
  const isWhole = typeof value === 'number' && Number.isInteger(value);
  const kind: ColumnType['kind'] = isWhole
    ? 'integer'
    : typeof value === 'boolean'
      ? 'boolean'
      : isNumeric(value)
        ? 'float'
        : 'text';
  const type = {
    kind,
    name: kind === 'integer' ? 'bigint' : kind,
    most: Number.MAX_SAFE_INTEGER,
    scale: 0,
    values: [],
  };
  return { name, type, isRequired: false, default: undefined, isCounted: false, identity: '' };
}

export function withKey(session: Session, table: Table, key: Key): Table {
  const isMysql = session.facts.dialect === 'mysql';
  for (const name of key.columns)
    if (!table.columns.some((column) => column.name === name))
      throw isMysql
        ? mysqlError(1072, '42000', `Key column '${name}' doesn't exist in table`)
        : postgresError(`column "${name}" named in key does not exist`);
  if (key.kind === 'primary' && table.keys.some(({ kind }) => kind === 'primary'))
    throw isMysql
      ? mysqlError(1068, '42000', 'Multiple primary key defined')
      : postgresError(`multiple primary keys for table "${table.name}" are not allowed`);
  const ends = { primary: 'pkey', unique: 'key', index: 'idx' };
  const middle = key.kind === 'primary' ? '' : `${key.columns.join('_')}_`;
  const fallback = isMysql
    ? key.kind === 'primary'
      ? 'PRIMARY'
      : key.columns[0]!
    : `${table.name}_${middle}${ends[key.kind]}`;
  const name = key.name === '' || (isMysql && key.kind === 'primary') ? fallback : key.name;
  if (key.kind !== 'index') {
    const places = key.columns.map((item) => table.columns.findIndex((column) => column.name === item));
    const seen = new Set<string>();
    for (const row of table.rows) {
      const values = places.map((place) => row[place] ?? null);
      const missing = key.kind === 'primary' ? key.columns[values.indexOf(null)] : undefined;
      if (missing !== undefined) throw containsNull(table.name, missing);
      const text = rowKey(values, session);
      if (seen.has(text) && !values.includes(null)) {
        const shown = values.map((value) => textOf(value, session.facts.dialect));
        throw new SqlError(duplicateKey(table.name, name, key.columns, shown).mysql, {
          text: `could not create unique index "${name}"`,
          detail: `Key (${key.columns.join(', ')})=(${shown.join(', ')}) is duplicated.`,
        });
      }
      seen.add(text);
    }
  }
  const columns =
    key.kind === 'primary'
      ? table.columns.map((column) => (key.columns.includes(column.name) ? { ...column, isRequired: true } : column))
      : table.columns;
  return { ...table, columns, keys: [...table.keys, { ...key, name }] };
}

export function withCheck(session: Session, table: Table, check: Check): Table {
  const isMysql = session.facts.dialect === 'mysql';
  const middle = check.column === '' ? '' : `${check.column}_`;
  const fallback = isMysql ? `${table.name}_chk_${table.checks.length + 1}` : `${table.name}_${middle}check`;
  const name = check.name || fallback;
  if (table.rows.some((row) => violates(session, table, row, check)))
    throw new SqlError(violatedCheck(table.name, name, []).mysql, {
      text: `check constraint "${name}" of relation "${table.name}" is violated by some row`,
    });
  return { ...table, checks: [...table.checks, { ...check, name }] };
}

export function withReference(session: Session, database: Database, table: Table, reference: Reference): Table {
  const isMysql = session.facts.dialect === 'mysql';
  const parent = reference.table === table.name ? table : database.tables.get(reference.table);
  if (parent === undefined && checksForeignKeys(session))
    throw isMysql
      ? mysqlError(1824, 'HY000', `Failed to open the referenced table '${reference.table}'`)
      : unknownTable(database.name, reference.table);
  const targets =
    reference.targets.length > 0
      ? reference.targets
      : (parent?.keys.find(({ kind }) => kind === 'primary')?.columns ?? []);
  const isKey =
    parent === undefined || parent.keys.some((key) => key.kind !== 'index' && key.columns.join() === targets.join());
  if (!isKey)
    throw isMysql
      ? mysqlError(
          6125,
          'HY000',
          `Failed to add the foreign key constraint. Missing unique key for constraint '${table.name}_ibfk_${table.references.length + 1}' in the referenced table '${reference.table}'`,
        )
      : postgresError(`there is no unique constraint matching given keys for referenced table "${reference.table}"`);
  const fallback = isMysql
    ? `${table.name}_ibfk_${table.references.length + 1}`
    : `${table.name}_${reference.columns.join('_')}_fkey`;
  const { columns, onDelete, onUpdate } = reference;
  const name = reference.name || fallback;
  const required = table.columns.find((column) => column.isRequired && columns.includes(column.name));
  if (isMysql && required !== undefined && [onDelete, onUpdate].includes('SET NULL'))
    throw mysqlError(
      1830,
      'HY000',
      `Column '${required.name}' cannot be NOT NULL: needed in a foreign key constraint '${name}' SET NULL`,
    );
  const after = { ...table, references: [...table.references, { ...reference, name, targets }] };
  checkParents(session, database.name, after, table.rows);
  const hasIndex = table.keys.some((key) => columns.every((column, index) => key.columns[index] === column));
  // MySQL needs an index on the columns of a foreign key, and creates it if there is none.
  return isMysql && !hasIndex ? withKey(session, after, { kind: 'index', name: reference.name, columns }) : after;
}

export function dropTable(session: Session, { tables, ifExists, cascades }: StatementOf<'drop table'>): SqlResult {
  const notices: string[] = [];
  for (const named of tables) {
    const database = databaseOf(session, named.database);
    const table = database.tables.get(named.name);
    if (table === undefined) {
      if (!ifExists) throw tableMissing(database.name, named.name);
      notices.push(skipNotice('table', named.name, false));
      continue;
    }
    findTable(session, named, 'DROP');
    dropOne(session, database, table, cascades, tables);
  }
  return done('DROP TABLE', notices.join('\n'));
}

function dropOne(
  session: Session,
  database: Database,
  { name }: Table,
  cascades: boolean,
  all: readonly TableName[],
): void {
  for (const child of session.store.databases.get(database.name)!.tables.values()) {
    const reference = child.references.find(({ table }) => table === name);
    if (reference === undefined || child.name === name || all.some((item) => item.name === child.name)) continue;
    if (!cascades && checksForeignKeys(session)) throw hasDependents(name, reference.name, child.name);
    session.store = withTable(session.store, database.name, {
      ...child,
      references: child.references.filter(({ table }) => table !== name),
    });
  }
  session.store = withoutTable(session.store, database.name, name);
}

export function createIndex(session: Session, { table: named, key, ifExists }: StatementOf<'create index'>): SqlResult {
  const [database, table] = findTable(session, named, 'INDEX');
  const exists = [...database.tables.values()].some(({ keys }) =>
    keys.some(({ name }) => name === key.name && name !== ''),
  );
  if (exists && session.facts.dialect === 'postgres') {
    if (!ifExists) throw tableExists(key.name);
    return done('CREATE INDEX', skipNotice('relation', key.name, true));
  }
  if (table.keys.some(({ name }) => name === key.name))
    throw mysqlError(1061, '42000', `Duplicate key name '${key.name}'`);
  session.store = withTable(session.store, database.name, withKey(session, table, key));
  return done('CREATE INDEX');
}
