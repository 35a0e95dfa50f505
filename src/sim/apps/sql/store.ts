/** Databases and users of a server. Every change creates a new store, so that a transaction can be rolled back. */
import type { Check, ColumnDefinition, Key, Reference } from './parse/syntax.ts';

/** A value in a row. Decimals are stored as text. */
export type StoredValue = null | number | string | boolean;
export type Row = readonly StoredValue[];

export interface Table {
  readonly name: string;
  readonly owner: string;
  readonly columns: readonly ColumnDefinition[];
  readonly keys: readonly Key[];
  readonly references: readonly Reference[];
  readonly checks: readonly Check[];
  readonly rows: readonly Row[];
  /** Next AUTO_INCREMENT or SERIAL value. Changed in place, because a rollback does not take it back. */
  readonly counter: { next: number };
}

export interface Database {
  readonly name: string;
  readonly owner: string;
  readonly tables: ReadonlyMap<string, Table>;
}

export interface Grant {
  /** `ALL` for all privileges. */
  readonly privileges: readonly string[];
  /** `*`: every database. */
  readonly database: string;
  /** `*`: every table; empty: the database itself. */
  readonly table: string;
}

/** The beginning of a user's attribute that ends in the number of its connections. */
export const CONNECTION_LIMIT = 'CONNECTION LIMIT ';

export interface User {
  readonly name: string;
  readonly host: string;
  readonly password: string;
  readonly attributes: readonly string[];
  readonly grants: readonly Grant[];
}

export interface Store {
  readonly databases: ReadonlyMap<string, Database>;
  /** By name and host: `app@%`. PostgreSQL's users have no host and always use `%`. */
  readonly users: ReadonlyMap<string, User>;
}

export const userKey = ({ name, host }: Pick<User, 'name' | 'host'>) => `${name}@${host}`;

export function withDatabase(store: Store, database: Database): Store {
  return { ...store, databases: new Map(store.databases).set(database.name, database) };
}

export function withTable(store: Store, database: string, table: Table): Store {
  const before = store.databases.get(database)!;
  // Frozen data is shared by all copies of the simulation.
  Object.freeze(table.rows);
  return withDatabase(store, { ...before, tables: new Map(before.tables).set(table.name, table) });
}

export function withoutTable(store: Store, database: string, table: string): Store {
  const before = store.databases.get(database)!;
  const tables = new Map(before.tables);
  tables.delete(table);
  return withDatabase(store, { ...before, tables });
}

export function withUser(store: Store, user: User): Store {
  return { ...store, users: new Map(store.users).set(userKey(user), user) };
}

/** Merges a transaction's changes since `base` into the current data. */
export function mergeStores(base: Store, own: Store, current: Store): Store {
  const databases = new Map(current.databases);
  for (const [name, database] of own.databases) {
    const before = base.databases.get(name);
    if (database === before) continue;
    const tables = new Map(databases.get(name)?.tables);
    for (const [key, table] of database.tables) if (table !== before?.tables.get(key)) tables.set(key, table);
    for (const key of before?.tables.keys() ?? []) if (!database.tables.has(key)) tables.delete(key);
    databases.set(name, { ...database, tables });
  }
  for (const name of base.databases.keys()) if (!own.databases.has(name)) databases.delete(name);
  return { databases, users: own.users === base.users ? current.users : own.users };
}
