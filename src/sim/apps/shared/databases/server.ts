/** Connections and commits, shared by MySQL's and PostgreSQL's servers. Data is written to disk before the client gets its answer. */
import type { CallId, Io } from '../../../kernel/io.ts';
import { isRecord } from '../../../lib/is-record.ts';
import { MILLISECOND } from '../../../lib/units.ts';
import { isSuperuser } from '../../sql/access.ts';
import { listingsFor } from '../../sql/catalogue.ts';
import { type ErrorReport, reportOf } from '../../sql/error-text.ts';
import { fullDisk, notSimulated, SqlError } from '../../sql/errors.ts';
import { type Replicate, runStatement } from '../../sql/run.ts';
import { isInTransaction, type ServerFacts, type Session } from '../../sql/session.ts';
import { CONNECTION_LIMIT, mergeStores, type Store, type User } from '../../sql/store.ts';
import { saveStore } from './data-files.ts';
import {
  dropEnded,
  heldCount,
  holdForPool,
  idsFrom,
  isPooled,
  isPoolRequest,
  UNCOUNTED_PROMPT,
} from './held-connections.ts';
import type { DatabaseReply, DatabaseRequest, RequestFields, StatementAnswer } from './protocol.ts';

export interface DatabaseServer {
  readonly facts: ServerFacts;
  directory: string;
  store: Store;
  nextConnection: number;
  /** Open connections. */
  readonly connections: Map<number, Session>;
}

export function newSession(
  server: DatabaseServer,
  io: Io,
  login: Pick<Session, 'user' | 'from' | 'account' | 'database'>,
): Session {
  return {
    id: server.nextConnection++,
    facts: server.facts,
    ...login,
    store: server.store,
    base: server.store,
    before: undefined,
    hasFailed: false,
    variables: new Map(),
    lastId: 0,
    nowMs: io.wallMs(),
    pauseMs: 0,
    steps: 0,
    seed: 1 + Math.floor(io.random() * 2_000_000_000),
  };
}

/** Returns the session of an existing connection, or a new one. */
export function sessionFor(
  server: DatabaseServer,
  io: Io,
  { connection }: DatabaseRequest,
  login: Parameters<typeof newSession>[2],
): Session {
  const known = server.connections.get(connection);
  return known !== undefined && known.account === login.account ? known : newSession(server, io, login);
}

/** Runs the statements of a request in order, up to the first error. */
export function runAll(
  server: DatabaseServer,
  io: Io,
  session: Session,
  { statements, isForced = false, stays: keepsConnection = false }: RequestFields,
  replicate: Replicate = () => {},
): DatabaseReply {
  const answers: (StatementAnswer | undefined)[] = [];
  refresh(server, session);
  for (const statement of statements) {
    const answer = runOne(server, io, session, statement, replicate);
    answers.push(answer);
    if (answer?.k === 'error' && !isForced) break;
  }
  const { id, database } = session;
  const isAdmin = isSuperuser(session);
  // Closing the connection rolls back an open transaction.
  server.connections.delete(id);
  if (missesPrompts(server, session)) io.meetLimit(UNCOUNTED_PROMPT);
  delete session.hasListedClients;
  if (keepsConnection) keepConnection(server, session);
  return { k: 'answers', version: server.facts.version, connection: id, database, isSuperuser: isAdmin, answers };
}

/** Whether the other clients at a prompt belong in a list that this session has read, or might have left no connection for it. */
function missesPrompts(server: DatabaseServer, { user, account, hasListedClients }: Session): boolean {
  const { connections, facts, store } = server;
  if (connections.size === 0) return false;
  const reserved = Number(facts.settings.get('superuser_reserved_connections') ?? 0);
  const free = Number(facts.settings.get('max_connections')) - reserved - heldCount(facts.holders);
  const ofUser = [...connections.values()].filter((other) => other.user === user).length;
  return hasListedClients === true || connections.size >= free || ofUser >= freeFor(server, store.users.get(account));
}

/** Outside of a transaction, a session sees the changes committed by others. */
function refresh({ store }: DatabaseServer, session: Session): void {
  if (isInTransaction(session)) return;
  session.store = store;
  session.base = store;
}

const EMPTY_STORE: Store = Object.freeze({ databases: new Map(), users: new Map() });
const MAX_CONNECTIONS = 100;

/**
 * Keeps a connection without its view of the data. Clients may disconnect without notice, so the connection idle for longest is dropped when there are
 * too many.
 */
function keepConnection({ connections }: DatabaseServer, session: Session): void {
  if (!isInTransaction(session)) {
    session.store = EMPTY_STORE;
    session.base = EMPTY_STORE;
  }
  connections.set(session.id, session);
  const [oldest] = connections.keys();
  if (connections.size > MAX_CONNECTIONS && oldest !== undefined) connections.delete(oldest);
}

function runOne(
  server: DatabaseServer,
  io: Io,
  session: Session,
  statement: string,
  replicate: Replicate,
): StatementAnswer | undefined {
  const { dialect } = server.facts;
  try {
    if (dialect === 'postgres' && statement.startsWith('\\')) {
      const [command = '', pattern = ''] = statement.split(/\s+/);
      const [listing] = listingsFor(session, command, pattern);
      return listing === undefined ? undefined : { k: 'result', result: listing };
    }
    session.nowMs = io.wallMs();
    refresh(server, session);
    const result = runStatement(session, statement, replicate, io.meetLimit);
    refuseChanges(session);
    // Other sessions see the changes of a transaction only after its commit.
    if (!isInTransaction(session)) commit(server, io, session);
    return result === undefined ? undefined : { k: 'result', result };
  } catch (error) {
    if (!(error instanceof SqlError)) throw error;
    return { k: 'error', error: reportOf(error, dialect) };
  }
}

/** A replica's own changes would be lost with its next copy of the source. */
function refuseChanges(session: Session): void {
  const { replica, settings } = session.facts;
  const isReplica = replica.get('Replica_SQL_Running') === 'Yes';
  if (session.store === session.base || !(isReplica || settings.get('default_transaction_read_only') === 'on')) return;
  session.store = session.base;
  throw notSimulated(isReplica ? 'a change of the data of a running replica' : 'default_transaction_read_only');
}

export function commit(server: DatabaseServer, io: Io, session: Session): void {
  if (session.store === session.base) return;
  const { base, store } = session;
  const merged = base === server.store ? store : mergeStores(base, store, server.store);
  const problem = saveStore(io, server, merged);
  if (problem !== undefined) {
    session.store = server.store;
    throw fullDisk(problem);
  }
  server.store = merged;
}

/** @returns how many connections the others have; 0 for a request on a connection that exists */
export function connectionsBeside(server: DatabaseServer, io: Io, request: DatabaseRequest, idleMs: number): number {
  dropEnded(io, server.facts.holders, idleMs);
  return isPooled(request) || server.connections.has(request.connection) ? 0 : heldCount(server.facts.holders);
}

/** The most connections that a user may have: its own limit, or MySQL's for every user. */
export function ownLimitOf({ facts }: DatabaseServer, { attributes }: User): number {
  const own = Number(attributes.find((word) => word.startsWith(CONNECTION_LIMIT))?.slice(CONNECTION_LIMIT.length));
  if (facts.dialect === 'mysql')
    return own || Number(facts.settings.get('max_user_connections')) || Number.POSITIVE_INFINITY;
  return own >= 0 && !attributes.includes('SUPERUSER') ? own : Number.POSITIVE_INFINITY;
}

function freeFor(server: DatabaseServer, user: User | undefined): number {
  const held = [...(server.facts.holders?.values() ?? [])].filter((holder) => holder.user === user?.name);
  return user === undefined
    ? Number.POSITIVE_INFINITY
    : held.reduce((free, { ids }) => free - ids.length, ownLimitOf(server, user));
}

/** Whether a request needs a new connection, and its user may have no more. */
export function isAtOwnLimit(server: DatabaseServer, request: DatabaseRequest, user: User): boolean {
  return !isPooled(request) && !server.connections.has(request.connection) && freeFor(server, user) <= 0;
}

/** Gives a pool idle connections like that of the session, as many as its user may have. */
export function openPool(server: DatabaseServer, io: Io, call: CallId, session: Session, wanted: number): void {
  const { id, user, from, database, account } = session;
  const count = Math.min(wanted, freeFor(server, server.store.users.get(account)));
  const ids = Object.freeze([id, ...idsFrom(server.nextConnection, count - 1)]);
  server.nextConnection += count - 1;
  server.facts.holders ??= new Map();
  holdForPool(io, server.facts.holders, call, { ids, user, from, database, sinceMs: io.wallMs(), statement: '' });
}

/** Replies after the time that `SLEEP` or `pg_sleep` takes. Until then the call holds a connection, unless it has one of a pool. */
export function replyTo(io: Io, call: CallId, session: Session, request: DatabaseRequest, reply: DatabaseReply): void {
  const { pauseMs, facts, id, user, from, database, statement = '' } = session;
  session.pauseMs = 0;
  if (pauseMs === 0) io.reply(call, reply);
  else io.setTimer(`reply ${call}`, pauseMs * MILLISECOND, { type: 'LATE_REPLY', call, response: reply });
  if (pauseMs === 0 || isPooled(request)) return;
  facts.holders ??= new Map();
  facts.holders.set(call, { ids: [id], user, from, database, sinceMs: io.wallMs(), statement });
}

export function refuse(code: number, state: string, text: string): DatabaseReply {
  const error: ErrorReport = { code, state, text, detail: undefined, hint: undefined, at: undefined };
  return { k: 'refused', error };
}

function isRequestIn(dialect: string, body: unknown): body is DatabaseRequest {
  return isRecord(body) && body['dialect'] === dialect;
}

/** @returns undefined, after closing the connection, if the client speaks another protocol */
export function requestOf(io: Io, call: CallId, body: unknown, dialect: string): DatabaseRequest | undefined {
  const request = isPoolRequest(body) ? body.login : body;
  if (isRequestIn(dialect, request)) return request;
  io.cancel(call, 'malformed HTTP response');
  return undefined;
}
