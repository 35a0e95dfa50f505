/**
 * Replication of MySQL: a replica asks its source for all changes since a version, and the source answers once it has any.
 * The answer is a copy of all data, not rows of a binary log.
 */

import type { ReplyEvent } from '../../kernel/events.ts';
import type { CallId } from '../../kernel/io.ts';
import { SECOND } from '../../lib/units.ts';
import { saveStore } from '../shared/databases/data-files.ts';
import type { ServerRun } from '../shared/server.ts';
import { mysqlError } from '../sql/errors.ts';
import type { Replicate } from '../sql/run.ts';
import type { Store } from '../sql/store.ts';
import { authenticate } from './login.ts';
import type { MysqlState } from './mysqld.ts';
import { REPLICA_FILE } from './xtrabackup.ts';

export interface Source {
  readonly host: string;
  readonly port: string;
  readonly user: string;
  readonly password: string;
}

export interface Replication {
  source: Source | undefined;
  isRunning: boolean;
  /** Number of changes of this server. */
  version: number;
  /** Pending requests of replicas for the next change. */
  readonly waiting: CallId[];
  problem: string;
  /** The next copy is the first since `START REPLICA`. */
  isFirstCopy?: boolean;
}

interface CopyRequest {
  readonly dialect: 'mysql copies';
  readonly user: string;
  readonly password: string;
  /** The last version of the source that the replica has; -1: none. */
  readonly since: number;
}

export type CopyReply = { readonly problem: string } | { readonly version: number; readonly data: string };

export function isCopyRequest(body: unknown): body is CopyRequest {
  return typeof body === 'object' && body !== null && 'dialect' in body && body.dialect === 'mysql copies';
}

const FILE = REPLICA_FILE;

/** Resumes replication after a restart. */
export function resumeReplication(run: ServerRun<MysqlState>): void {
  const { io, state } = run;
  const text = io.readFile(`${state.directory}/${FILE}`);
  if (text === undefined) return;
  state.replication.source = JSON.parse(text) as Source;
  state.replication.isRunning = true;
  requestChanges(run, -1);
}

export function replicate(run: ServerRun<MysqlState>, { action, settings }: Parameters<Replicate>[0]): void {
  const { io, state } = run;
  const { replication, directory } = state;
  refuseInThisState(state, action);
  if (action === 'configure') {
    const { source } = replication;
    replication.source = {
      host: settings['SOURCE_HOST'] ?? source?.host ?? '',
      port: settings['SOURCE_PORT'] ?? source?.port ?? '3306',
      user: settings['SOURCE_USER'] ?? source?.user ?? 'root',
      password: settings['SOURCE_PASSWORD'] ?? source?.password ?? '',
    };
    io.writeFile(`${directory}/${FILE}`, JSON.stringify(replication.source));
  } else if (action === 'start') {
    replication.isFirstCopy = true;
    replication.isRunning = true;
    requestChanges(run, -1);
  } else {
    replication.isRunning = false;
    io.clearTimer('copies');
    if (action === 'reset') {
      replication.source = undefined;
      io.removeFile(`${directory}/${FILE}`);
    }
  }
  report(state);
}

/** A replica must have a source to start, and must stop before it gets another. */
function refuseInThisState(
  { replication, isMaria, facts }: MysqlState,
  action: Parameters<Replicate>[0]['action'],
): void {
  const isOld = isMaria || facts.version.startsWith('5.');
  const refuse = (code: number, text: string) => {
    const old = text
      .replace(/\breplica\b/, 'slave')
      .replace('REPLICATION SOURCE', 'MASTER')
      .replace('STOP REPLICA', 'STOP SLAVE');
    throw mysqlError(code, 'HY000', isOld ? old : text);
  };
  if (action === 'start' && replication.source === undefined)
    refuse(1200, 'The server is not configured as replica; fix in config file or with CHANGE REPLICATION SOURCE TO');
  if (!replication.isRunning || action === 'start' || action === 'stop') return;
  const cannot = 'This operation cannot be performed';
  if (isMaria) refuse(1198, `${cannot} as you have a running replica ''; run STOP REPLICA '' first`);
  if (action === 'reset')
    refuse(3081, `${cannot} with running replication threads; run STOP REPLICA FOR CHANNEL '' first`);
  refuse(3021, `${cannot} with a running replica io thread; run STOP REPLICA IO_THREAD FOR CHANNEL '' first.`);
}

/** Updates the rows of `SHOW REPLICA STATUS`. */
function report({ facts: { replica }, replication }: MysqlState): void {
  const { source, isRunning, problem } = replication;
  replica.clear();
  if (source === undefined) return;
  const isConnected = isRunning && problem === '';
  const words = {
    Replica_IO_State: isConnected
      ? 'Waiting for source to send event'
      : isRunning
        ? 'Reconnecting after a failed source event read'
        : '',
    Source_Host: source.host,
    Source_User: source.user,
    Source_Port: source.port,
    Replica_IO_Running: isConnected ? 'Yes' : isRunning ? 'Connecting' : 'No',
    Replica_SQL_Running: isRunning ? 'Yes' : 'No',
    Seconds_Behind_Source: isConnected ? '0' : 'NULL',
    Last_IO_Error: problem,
  };
  for (const [name, value] of Object.entries(words)) replica.set(name, value);
}

export function requestChanges({ io, state }: ServerRun<MysqlState>, since: number): void {
  const { source, isRunning } = state.replication;
  if (source === undefined || !isRunning) return;
  const { host, port, user, password } = source;
  const request: CopyRequest = { dialect: 'mysql copies', user, password, since };
  io.request(`${host}:${port}`, request, { tag: 'copies', timeoutMs: 0 });
}

/** Answers a replica's request, at once if there are changes it does not have. */
export function serveReplica(run: ServerRun<MysqlState>, call: CallId, { user, password, since }: CopyRequest): void {
  const { io, state } = run;
  const isKnown =
    authenticate(state.store, { user, password } as Parameters<typeof authenticate>[1], '%') !== undefined;
  if (state.stage !== 'serving') io.cancel(call, 'connection refused');
  else if (!isKnown) io.reply(call, { problem: `Access denied for user '${user}'` } satisfies CopyReply);
  else if (since === state.replication.version) state.replication.waiting.push(call);
  else io.reply(call, copyOf(state));
}

function copyOf({ store, replication }: MysqlState): CopyReply {
  const { databases, users } = store;
  const data = [
    [...databases].map(([name, database]) => [name, { ...database, tables: [...database.tables] }]),
    [...users],
  ];
  return { version: replication.version, data: JSON.stringify(data) };
}

/** Sends the changed data to all waiting replicas. */
export function sendChanges({ io, state }: ServerRun<MysqlState>): void {
  state.replication.version++;
  const { waiting } = state.replication;
  if (waiting.length === 0) return;
  const copy = copyOf(state);
  for (const call of waiting.splice(0)) if (io.isOpen(call)) io.reply(call, copy);
}

export function onSourceReply(
  run: ServerRun<MysqlState>,
  { ok, body: reply, error }: ReplyEvent<unknown, CopyReply>,
): void {
  const { io, state } = run;
  const { replication } = state;
  if (!replication.isRunning) return;
  if (!ok || 'problem' in reply) {
    replication.problem = ok && 'problem' in reply ? reply.problem : `error connecting to source: ${error}`;
    report(state);
    io.setTimer('copies', 10 * SECOND, { type: 'TIMER', name: 'copies' });
    return;
  }
  replication.problem = '';
  report(state);
  type Data = [[string, { name: string; owner: string; tables: [string, never][] }][], [string, never][]];
  const [databases, users] = JSON.parse(reply.data) as Data;
  const store: Store = {
    databases: new Map(databases.map(([name, database]) => [name, { ...database, tables: new Map(database.tables) }])),
    users: new Map(users),
  };
  for (const { name, tables } of replication.isFirstCopy ? state.store.databases.values() : [])
    if ([...tables.keys()].some((table) => !store.databases.get(name)?.tables.has(table)))
      io.log(`not simulated: a replica keeps no tables of its own, so those of ${name} are lost`);
  replication.isFirstCopy = false;
  saveStore(io, state, store);
  state.store = store;
  sendChanges(run);
  requestChanges(run, reply.version);
}
