/** Replication of redis: a replica receives a copy of the data, then every command that changes it. @source redis:src/replication.c */
import type { CallId, Io } from '../../kernel/io.ts';
import { SECOND } from '../../lib/units.ts';
import { type Commands, dumpRedis, replay } from './commands.ts';
import { addToJournal } from './persistence.ts';
import type { RedisStore } from './store.ts';

/** Tag of the request to the leader, which stays open. */
const LEADER = 'leader';

const WRITES: ReadonlySet<string> = new Set(
  'append blpop brpop decr decrby del expire flushall flushdb hdel hset incr incrby lpop lpush rpop rpush sadd set'.split(
    ' ',
  ),
);

export function changesData(name: string): boolean {
  return WRITES.has(name.toLowerCase());
}

type Log = (role: 'M' | 'S', text: string) => void;

/** Runs `REPLICAOF redis-leader 6379` or `REPLICAOF NO ONE`. */
export function replicaOf({ replication, settings }: RedisStore, io: Io, log: Log, words: readonly string[]): void {
  const [host = '', port = '6379'] = words;
  const isOwn = `${host} ${port}`.toLowerCase() === 'no one';
  if (replication.call !== 0) io.cancel(replication.call);
  settings.set('replicaof', isOwn ? '' : `${host} ${port}`);
  Object.assign(replication, { leader: isOwn ? '' : `${host}:${port}`, isUp: false, call: 0 });
  if (isOwn) log('M', '* MASTER MODE enabled (user request)');
  else connectToLeader({ replication, settings }, io, log);
}

export function connectToLeader(
  { replication, settings }: Pick<RedisStore, 'replication' | 'settings'>,
  io: Io,
  log: Log,
): void {
  if (replication.leader === '') return;
  log('S', `* Connecting to MASTER ${replication.leader}`);
  log('S', '* MASTER <-> REPLICA sync started');
  const password = settings.get('masterauth') ?? '';
  const request = { redis: ['PSYNC', '?', '-1'], password, user: settings.get('masteruser') || undefined };
  replication.call = io.request(replication.leader, request, { tag: LEADER, timeoutMs: 0 });
}

/** Applies commands from the leader: first the copy of its data, then its changes. */
export function applyFromLeader(store: RedisStore, io: Io, log: Log, commands: Commands): void {
  const changes = store.replication.isUp ? commands : [['flushall'], ...commands];
  if (!store.replication.isUp) {
    store.replication.isUp = true;
    log('S', '* Master replied to PING, replication can continue...');
    log('S', '* MASTER <-> REPLICA sync: Finished with success');
  }
  replay(store, changes, io.wallMs());
  propagate(store, io, changes);
}

/** The connection to the leader failed or was closed. */
export function lostLeader({ replication }: RedisStore, io: Io, log: Log, ok: boolean, error: string): void {
  if (replication.leader === '') return;
  if (ok) log('S', '# MASTER aborted replication with an error: NOAUTH Authentication required.');
  else if (replication.isUp) log('S', '* Connection with master lost.');
  else if (/no such host|lookup/.test(error)) log('S', '# Unable to connect to MASTER: Invalid argument');
  else log('S', `# Error condition on socket for SYNC: Connection ${/refused/.test(error) ? 'refused' : 'timed out'}`);
  Object.assign(replication, { isUp: false, call: 0 });
  io.setTimer('leader', SECOND, { type: 'RECONNECT' });
}

export function startFollower(store: RedisStore, io: Io, log: Log, call: CallId, fromIp: string): void {
  log('M', `* Replica ${fromIp}:6379 asks for synchronization`);
  store.replication.followers.add(call);
  io.push(call, dumpRedis(store, io.wallMs()));
  log('M', `* Synchronization with replica ${fromIp}:6379 succeeded`);
}

/** Tells the journal and the replicas of a change. */
export function propagate(store: RedisStore, io: Io, commands: Commands): void {
  const { replication } = store;
  addToJournal(store, io, commands);
  for (const call of replication.followers) {
    if (io.isOpen(call)) io.push(call, commands);
    else replication.followers.delete(call);
  }
}
