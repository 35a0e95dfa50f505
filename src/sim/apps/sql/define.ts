/** CREATE, ALTER and DROP for databases and users; GRANT and REVOKE. */
import { databaseOf, isSuperuser, requireAdmin, requireDatabaseAccess } from './access.ts';
import {
  databaseExists,
  databaseMissing,
  granteeMissing,
  mysqlError,
  notSimulated,
  postgresError,
  unknownDatabase,
  unknownTable,
  userExists,
  userMissing,
} from './errors.ts';
import type { Statement } from './parse/syntax.ts';
import type { SqlResult } from './result.ts';
import type { Session } from './session.ts';
import { CONNECTION_LIMIT, type User, userKey, withDatabase, withUser } from './store.ts';
import { OWN_DATABASES } from './system-tables.ts';

type StatementOf<K extends Statement['kind']> = Extract<Statement, { kind: K }>;

export function done(tag: string, notice = '', changed = 0): SqlResult {
  return { k: 'done', tag, changed, info: '', notice };
}

export const skipNotice = (what: string, name: string, exists: boolean) =>
  `${what} "${name}" ${exists ? 'already exists' : 'does not exist'}, skipping`;

export function createDatabase(session: Session, { name, ifExists, owner }: StatementOf<'create database'>): SqlResult {
  if (session.facts.dialect === 'mysql') requireDatabaseAccess(session, name, 'CREATE');
  else requireAdmin(session, 'CREATE', 'permission denied to create database');
  if (session.store.databases.has(name)) {
    if (!ifExists) throw databaseExists(name);
    return done('CREATE DATABASE', '', 1);
  }
  if (owner !== undefined && !session.store.users.has(`${owner}@%`))
    throw postgresError(`role "${owner}" does not exist`);
  session.store = withDatabase(session.store, { name, owner: owner ?? session.user, tables: new Map() });
  return done('CREATE DATABASE', '', 1);
}

export function dropDatabase(session: Session, { name, ifExists }: StatementOf<'drop database'>): SqlResult {
  const { store, facts } = session;
  const database = store.databases.get(name);
  if (facts.dialect === 'mysql') requireDatabaseAccess(session, name, 'DROP');
  if (database === undefined) {
    if (!ifExists) throw databaseMissing(name);
    return done('DROP DATABASE', skipNotice('database', name, false));
  }
  if (facts.dialect === 'mysql' && OWN_DATABASES.includes(name))
    throw mysqlError(3552, 'HY000', `Access to system schema '${name}' is rejected.`);
  if (facts.dialect === 'postgres') {
    if (name === session.database) throw postgresError('cannot drop the currently open database');
    if (name.startsWith('template')) throw postgresError('cannot drop a template database');
    if (database.owner !== session.user && !isSuperuser(session))
      throw postgresError(`must be owner of database ${name}`);
  } else if (name === session.database) session.database = '';
  const databases = new Map(store.databases);
  databases.delete(name);
  session.store = { ...store, databases };
  return done('DROP DATABASE', '', database.tables.size);
}

export function use(session: Session, { database }: StatementOf<'use'>): SqlResult {
  if (!session.store.databases.has(database)) {
    requireDatabaseAccess(session, database);
    throw unknownDatabase(database);
  }
  requireDatabaseAccess(session, database);
  session.database = database;
  return done('USE');
}

export function createUser(
  session: Session,
  { account, password = '', attributes, ifExists }: StatementOf<'user'>,
): SqlResult {
  requireAdmin(session, 'CREATE USER', 'permission denied to create role');
  if (session.store.users.has(userKey(account))) {
    if (!ifExists) throw userExists(account.name, account.host);
    return done('CREATE ROLE');
  }
  session.store = withUser(session.store, {
    ...account,
    password,
    attributes,
    grants: [{ privileges: ['USAGE'], database: '', table: '' }],
  });
  return done('CREATE ROLE');
}

export function alterUser(session: Session, { account: given, password, attributes }: StatementOf<'user'>): SqlResult {
  const account = given.name === '' ? session.store.users.get(session.account)! : given;
  if (userKey(account) !== session.account) requireAdmin(session, 'CREATE USER', 'permission denied to alter role');
  const user = session.store.users.get(userKey(account));
  if (user === undefined) throw userMissing('ALTER USER', account.name, account.host);
  const taken = new Set(attributes.filter((word) => word.startsWith('NO')).map((word) => word.slice(2)));
  const isLimit = (word: string) => word.startsWith(CONNECTION_LIMIT);
  const kept = user.attributes.filter((word) => !(isLimit(word) && attributes.some(isLimit)));
  const all = new Set([...kept, ...attributes].filter((word) => !taken.has(word) && !word.startsWith('NO')));
  session.store = withUser(session.store, { ...user, password: password ?? user.password, attributes: [...all] });
  return done('ALTER ROLE');
}

export function dropUser(session: Session, { accounts, ifExists }: StatementOf<'drop user'>): SqlResult {
  requireAdmin(session, 'CREATE USER', 'permission denied to drop role');
  const notices: string[] = [];
  for (const account of accounts) {
    const user = session.store.users.get(userKey(account));
    if (user === undefined) {
      if (!ifExists) throw userMissing('DROP USER', account.name, account.host);
      notices.push(skipNotice('role', account.name, false));
      continue;
    }
    if (session.facts.dialect === 'postgres') requireUnused(session, user);
    const users = new Map(session.store.users);
    users.delete(userKey(account));
    session.store = { ...session.store, users };
  }
  return done('DROP ROLE', notices.join('\n'));
}

/** PostgreSQL does not drop a role that owns objects or has privileges. */
function requireUnused({ store }: Session, { name, grants }: User): void {
  const details = [
    ...[...store.databases.values()]
      .filter(({ owner }) => owner === name)
      .map((database) => `owner of database ${database.name}`),
    ...[...store.databases.values()].flatMap(({ tables }) =>
      [...tables.values()].filter(({ owner }) => owner === name).map((table) => `owner of table ${table.name}`),
    ),
    ...grants
      .filter(({ database }) => database !== '')
      .map(({ database, table }) =>
        table === '' ? `privileges for database ${database}` : `privileges for table ${table}`,
      ),
  ];
  if (details.length > 0)
    throw postgresError(`role "${name}" cannot be dropped because some objects depend on it`, {
      detail: details.join('\n'),
    });
}

export function grant(session: Session, { isRevoke: isTaken, privileges, on, to }: StatementOf<'grant'>): SqlResult {
  const isMysql = session.facts.dialect === 'mysql';
  if (on.kind === 'role') throw notSimulated('roles that are members of others');
  const database =
    on.database === '*' || (on.kind === 'database' && !isMysql) ? on.database : databaseName(session, on.database);
  const table =
    on.kind === 'database' && isMysql
      ? '*'
      : on.kind === 'schema'
        ? `${on.table}.`
        : on.kind === 'database'
          ? ''
          : on.table;
  if (on.kind === 'table' && !session.store.databases.get(database)?.tables.has(table)) {
    const isNew = isMysql && privileges.some((privilege) => privilege === 'CREATE' || privilege === 'ALL');
    if (!isNew) throw unknownTable(database, table);
  }
  for (const account of to) {
    const user = session.store.users.get(userKey(account));
    if (user === undefined)
      throw isMysql && isTaken ? userMissing('REVOKE', account.name, account.host) : granteeMissing(account.name);
    const isIt = (item: User['grants'][number]) => item.database === database && item.table === table;
    const had = user.grants.find(isIt)?.privileges ?? [];
    const left = privileges.includes('ALL') ? [] : had.filter((item) => !privileges.includes(item));
    const has = isTaken ? left : [...new Set([...had, ...privileges])];
    const rest = user.grants.filter((item) => !isIt(item));
    const kept = has.includes('ALL') ? ['ALL'] : has;
    session.store = withUser(session.store, {
      ...user,
      grants: kept.length === 0 ? rest : [...rest, { privileges: kept, database, table }],
    });
  }
  return done(isTaken ? 'REVOKE' : 'GRANT');
}

function databaseName(session: Session, name: string): string {
  return name === '' ? databaseOf(session, undefined).name : name;
}
