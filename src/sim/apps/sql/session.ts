/** State of a client's connection to a SQL server. */

import type { Holders } from '../shared/databases/held-connections.ts';
import type { Dialect, Value } from './parse/syntax.ts';
import type { Store } from './store.ts';

/** Properties of a server. Its settings can change at run time. */
export interface ServerFacts {
  readonly dialect: Dialect;
  readonly version: string;
  readonly hostname: string;
  /** System variables of MySQL, parameters of PostgreSQL. */
  readonly settings: Map<string, string>;
  startedAtMs: number;
  /** Fields of `SHOW REPLICA STATUS`; empty on a server that is not a replica. */
  readonly replica: Map<string, string>;
  /** Both are absent until the first one. */
  holders?: Holders;
  refusedClients?: number;
}

export interface Session {
  readonly id: number;
  readonly facts: ServerFacts;
  readonly user: string;
  /** Host of the client: `localhost`, `10.244.1.5`. */
  readonly from: string;
  /** Account that matched at login: `app@%`. */
  readonly account: string;
  database: string;
  /** Data that this session sees: the server's, or that of its open transaction. */
  store: Store;
  /** The server's data on which `store` is based. */
  base: Store;
  /** Data at the start of the transaction; undefined outside of one. Saved sessions have this name. */
  before: Store | undefined;
  /** PostgreSQL rejects further statements of a transaction after an error. */
  hasFailed: boolean;
  readonly variables: Map<string, Value>;
  lastId: number;
  nowMs: number;
  /** Delay of the reply by `SLEEP` or `pg_sleep`. */
  pauseMs: number;
  /** Work of the current statement. */
  steps: number;
  /** State of the session's random number generator. */
  seed: number;
  /** The text of the current statement. */
  statement?: string;
  /** Settings that the server has yet to write to their file. Undefined removes one. */
  persists?: readonly (readonly [name: string, value: string | undefined])[] | undefined;
  /** The server has yet to read its files again. */
  reloads?: boolean;
  /** The current request has listed the server's clients. */
  hasListedClients?: boolean;
}

export function isInTransaction(session: Session): boolean {
  return session.before !== undefined;
}

/** @source https://en.wikipedia.org/wiki/Lehmer_random_number_generator */
export function nextRandom(session: Session): number {
  session.seed = (session.seed * 48_271) % 2_147_483_647;
  return session.seed / 2_147_483_647;
}
