/** System tables, computed from the server's state: `information_schema.tables`, `pg_database`. */

import { formatDate } from '../../lib/time/strftime.ts';
import { seesDatabase } from './access.ts';
import { clientsOf, processList } from './clients.ts';
import { notSimulated } from './errors.ts';
import type { TableName, Value } from './parse/syntax.ts';
import type { Field } from './scope.ts';
import type { Session } from './session.ts';

export interface SystemTable {
  readonly fields: readonly Field[];
  readonly rows: readonly (readonly Value[])[];
}

/** System databases of MySQL. */
export const OWN_DATABASES = ['information_schema', 'mysql', 'performance_schema', 'sys'];

function table(names: string, rows: readonly (readonly Value[])[]): SystemTable {
  const fields = names.split(' ').map(
    (name, index): Field => ({
      name,
      type: undefined,
      isNullable: rows.some((row) => row[index] === null),
      isNumeric: rows.some((row) => typeof row[index] === 'number'),
    }),
  );
  return { fields, rows };
}

/** @returns undefined if the name is not that of a system table */
export function systemTable(session: Session, { database, name }: TableName): SystemTable | undefined {
  const isMysql = session.facts.dialect === 'mysql';
  const schema = (database ?? (isMysql ? session.database : 'pg_catalog')).toLowerCase();
  const make = TABLES[`${isMysql ? 'mysql' : 'postgres'} ${schema}.${name.toLowerCase()}`];
  if (make !== undefined) return make(session);
  const isOwn = isMysql
    ? OWN_DATABASES.includes(schema)
    : schema === 'information_schema' || (schema === 'pg_catalog' && name.startsWith('pg_'));
  if (isOwn && !session.store.databases.get(isMysql ? schema : session.database)?.tables.has(name))
    throw notSimulated(`the system table ${schema}.${name}`);
  return undefined;
}

const databases = (session: Session) =>
  [...session.store.databases.values()].filter(
    ({ name }) => session.facts.dialect === 'postgres' || seesDatabase(session, name),
  );

const TABLES: Readonly<Record<string, (session: Session) => SystemTable>> = {
  'mysql information_schema.schemata': (session) =>
    table(
      'CATALOG_NAME SCHEMA_NAME DEFAULT_CHARACTER_SET_NAME',
      databases(session).map(({ name }) => ['def', name, 'utf8mb4']),
    ),
  'mysql information_schema.tables': (session) =>
    table(
      'TABLE_CATALOG TABLE_SCHEMA TABLE_NAME TABLE_TYPE ENGINE TABLE_ROWS',
      databases(session).flatMap(({ name, tables }) =>
        [...tables.values()].map((item) => ['def', name, item.name, 'BASE TABLE', 'InnoDB', item.rows.length]),
      ),
    ),
  'mysql information_schema.columns': (session) =>
    table(
      'TABLE_SCHEMA TABLE_NAME COLUMN_NAME ORDINAL_POSITION IS_NULLABLE COLUMN_TYPE',
      databases(session).flatMap(({ name, tables }) =>
        [...tables.values()].flatMap((item) =>
          item.columns.map((column, index) => [
            name,
            item.name,
            column.name,
            index + 1,
            column.isRequired ? 'NO' : 'YES',
            column.type.name,
          ]),
        ),
      ),
    ),
  'mysql information_schema.processlist': (session) =>
    table('ID USER HOST DB COMMAND TIME STATE INFO', processList(session)),
  'mysql mysql.user': ({ store }) =>
    table(
      'Host User authentication_string',
      [
        ...[...store.users.values()].map(({ name, host }) => [host, name, '']),
        ...['mysql.infoschema', 'mysql.session', 'mysql.sys'].map((name) => ['localhost', name, '']),
      ].sort(([, a = ''], [, b = '']) => (a < b ? -1 : 1)),
    ),
  'postgres information_schema.tables': (session) =>
    table(
      'table_catalog table_schema table_name table_type',
      [...(session.store.databases.get(session.database)?.tables.keys() ?? [])].map((name) => [
        session.database,
        'public',
        name,
        'BASE TABLE',
      ]),
    ),
  'postgres information_schema.columns': (session) =>
    table(
      'table_schema table_name column_name ordinal_position is_nullable data_type',
      [...(session.store.databases.get(session.database)?.tables.values() ?? [])].flatMap(({ name, columns }) =>
        columns.map((column, index) => [
          'public',
          name,
          column.name,
          index + 1,
          column.isRequired ? 'NO' : 'YES',
          column.type.name.replace(/\(.*/, ''),
        ]),
      ),
    ),
  'postgres pg_catalog.pg_database': ({ store }) =>
    table(
      'datname datistemplate datallowconn',
      [...store.databases.keys()].map((name) => [name, name.startsWith('template'), name !== 'template0']),
    ),
  'postgres pg_catalog.pg_roles': ({ store }) =>
    table(
      'rolname rolsuper rolcanlogin',
      [...store.users.values()].map(({ name, attributes }) => [
        name,
        attributes.includes('SUPERUSER'),
        attributes.includes('LOGIN'),
      ]),
    ),
  'postgres pg_catalog.pg_user': ({ store }) =>
    table(
      'usename usecreatedb usesuper',
      [...store.users.values()].map(({ name, attributes }) => [
        name,
        attributes.includes('CREATEDB'),
        attributes.includes('SUPERUSER'),
      ]),
    ),
  'postgres pg_catalog.pg_tables': (session) =>
    table(
      'schemaname tablename tableowner',
      [...(session.store.databases.get(session.database)?.tables.values() ?? [])].map(({ name, owner }) => [
        'public',
        name,
        owner,
      ]),
    ),
  'postgres pg_catalog.pg_sequences': (session) =>
    table(
      'schemaname sequencename last_value',
      [...(session.store.databases.get(session.database)?.tables.values() ?? [])].flatMap(
        ({ name, columns, counter }) =>
          columns
            .filter(({ isCounted }) => isCounted)
            .map((column) => ['public', `${name}_${column.name}_seq`, counter.next - 1 || null]),
      ),
    ),
  'postgres pg_catalog.pg_stat_activity': (session) =>
    table(
      'datname pid usename application_name client_addr backend_start state_change state query backend_type',
      clientsOf(session).map(({ database, id, user, from, sinceMs, statement }) => {
        const since = `${formatDate(sinceMs, '%F %T')}+00`;
        const state = statement === '' ? 'idle' : 'active';
        const address = from === 'localhost' ? null : from;
        return [database, id, user, '', address, since, since, state, statement, 'client backend'];
      }),
    ),
  'postgres pg_catalog.pg_settings': ({ facts }) => table('name setting', [...facts.settings]),
};
