/** Privileges of database users. A statement is allowed if a grant matches its database or table. */
import {
  deniedCommand,
  deniedDatabase,
  deniedPrivilege,
  noDatabase,
  notSimulated,
  postgresError,
  unknownDatabase,
  unknownTable,
} from './errors.ts';
import type { TableName } from './parse/syntax.ts';
import type { Session } from './session.ts';
import type { Database, Table, User } from './store.ts';

export type Privilege = 'SELECT' | 'INSERT' | 'UPDATE' | 'DELETE' | 'CREATE' | 'DROP' | 'ALTER' | 'INDEX';

export function userOf({ store, account }: Session): User | undefined {
  return store.users.get(account);
}

export function isSuperuser(session: Session): boolean {
  const user = userOf(session);
  if (session.facts.dialect === 'postgres') return user?.attributes.includes('SUPERUSER') === true;
  return user?.grants.some(({ privileges, database }) => database === '*' && privileges.includes('ALL')) === true;
}

/** The user's name in MySQL's error messages: `'app'@'%'`. */
function shownUser({ account, user, from }: Session, isAccount: boolean): string {
  return isAccount ? `'${account.replace('@', "'@'")}'` : `'${user}'@'${from}'`;
}

function mayUse(session: Session, database: string, table: string, privilege: string): boolean {
  return (
    userOf(session)?.grants.some(
      (grant) =>
        (grant.database === '*' || grant.database === database) &&
        (grant.table === '*' || grant.table === table || table === '') &&
        (privilege === '' || grant.privileges.includes('ALL') || grant.privileges.includes(privilege)),
    ) === true
  );
}

/** MySQL hides databases in which a user has no privileges. */
export function seesDatabase(session: Session, database: string): boolean {
  return database === 'information_schema' || mayUse(session, database, '', '');
}

export function requireDatabaseAccess(session: Session, database: string, privilege = ''): void {
  if (session.facts.dialect === 'mysql' && !mayUse(session, database, '', privilege))
    throw deniedDatabase(shownUser(session, true), database);
}

/** Throws unless the user may change users and databases. */
export function requireAdmin(session: Session, mysql: string, postgres: string): void {
  if (isSuperuser(session)) return;
  const attribute = postgres.includes('database') ? 'CREATEDB' : 'CREATEROLE';
  if (session.facts.dialect === 'postgres' && userOf(session)?.attributes.includes(attribute)) return;
  throw deniedPrivilege(mysql, postgres);
}

/** The database that a statement names, or else the current one. */
export function databaseOf(session: Session, named: string | undefined): Database {
  const isPostgres = session.facts.dialect === 'postgres';
  const name = isPostgres ? session.database : (named ?? session.database);
  if (name === '') throw noDatabase();
  const database = session.store.databases.get(name);
  if (database === undefined) {
    requireDatabaseAccess(session, name);
    throw unknownDatabase(name);
  }
  return database;
}

function isOwner(session: Session, owner: string): boolean {
  return owner === session.user || isSuperuser(session);
}

export function requireTableAccess(
  session: Session,
  database: Database,
  table: string,
  owner: string,
  privilege: Privilege,
): void {
  if (session.facts.dialect === 'mysql') {
    if (!mayUse(session, database.name, table, privilege))
      throw deniedCommand(privilege, shownUser(session, false), table);
    return;
  }
  if (isOwner(session, owner)) return;
  if (/^(ALTER|DROP|INDEX)$/.test(privilege)) throw postgresError(`must be owner of table ${table}`);
  if (!mayUse(session, database.name, table, privilege)) throw deniedCommand(privilege, '', table);
}

export function findTable(
  session: Session,
  { database: named, name, at }: TableName,
  privilege: Privilege,
): readonly [Database, Table] {
  const database = databaseOf(session, named);
  const table = isForeignSchema(session, named) ? undefined : database.tables.get(name);
  if (session.facts.dialect === 'mysql') requireTableAccess(session, database, name, '', privilege);
  if (table === undefined && session.facts.dialect === 'postgres' && name.endsWith('_seq'))
    throw notSimulated('a sequence as a table');
  if (table === undefined)
    throw unknownTable(database.name, isForeignSchema(session, named) ? `${named}.${name}` : name, at);
  requireTableAccess(session, database, name, table.owner, privilege);
  return [database, table];
}

export function isForeignSchema({ facts }: Session, named: string | undefined): boolean {
  return facts.dialect === 'postgres' && named !== undefined && named !== 'public';
}

/** Since PostgreSQL 15, only the database's owner may create tables in the schema `public`. */
export function requireCreateAccess(session: Session, database: Database, table: string): void {
  if (session.facts.dialect === 'mysql') requireTableAccess(session, database, table, '', 'CREATE');
  else if (
    !isOwner(session, database.owner) &&
    Number.parseInt(session.facts.version, 10) >= 15 &&
    !mayUse(session, database.name, 'public.', 'CREATE')
  )
    throw postgresError('permission denied for schema public');
}
