/** The data of a redis server, and its replies. */

export interface RedisStore {
  /** The keys of database 0. */
  readonly values: RedisValues;
  /** Those of the other databases that have been used. */
  otherDatabases?: Map<number, RedisValues>;
  readonly settings: Map<string, string>;
  /** Command → new name from `rename-command`; empty: disabled. */
  readonly renamed: Map<string, string>;
  readonly version: string;
  readonly replication: Replication;
}

type RedisValues = Map<string, { value: RedisValue; expiresAtMs: number }>;

export interface Replication {
  /** `redis-leader:6379`; empty if it is not a replica. */
  leader: string;
  /** Whether its data is in sync with the leader. */
  isUp: boolean;
  /** The open request to its leader; 0: none. */
  call: number;
  /** Open requests of its replicas. */
  readonly followers: Set<number>;
}

/** Strings, lists (arrays), sets (Set) and hashes (Map). Tagged by `k`, because saved sessions contain it. */
export type RedisValue = string | string[] | Set<string> | Map<string, string>;

/** Tagged by `k`, because saved sessions contain it. */
export type RedisReply =
  | { readonly k: 'status'; readonly text: string }
  | { readonly k: 'error'; readonly text: string }
  | { readonly k: 'number'; readonly number: number }
  | { readonly k: 'text'; readonly text: string | undefined }
  | { readonly k: 'list'; readonly items: readonly string[] };

export const OK: RedisReply = { k: 'status', text: 'OK' };
export const status = (text: string): RedisReply => ({ k: 'status', text });
export const error = (text: string): RedisReply => ({ k: 'error', text });
export const number = (count: number): RedisReply => ({ k: 'number', number: count });
export const text = (value: string | undefined): RedisReply => ({ k: 'text', text: value });
export const list = (items: Iterable<string>): RedisReply => ({ k: 'list', items: [...items] });

export function databasesOf({ values, otherDatabases }: RedisStore): ReadonlyMap<number, RedisValues> {
  return new Map([[0, values], ...[...(otherDatabases ?? [])].sort(([one], [other]) => one - other)]);
}

export function keysIn(store: RedisStore, database: number): RedisValues {
  if (database === 0) return store.values;
  store.otherDatabases ??= new Map();
  const values = store.otherDatabases.get(database) ?? new Map();
  store.otherDatabases.set(database, values);
  return values;
}
