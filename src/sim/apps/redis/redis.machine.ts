/** redis-server, which keeps its data in /data. */

import type { EventOf, ReplyEvent, RequestEvent, SignalEvent, StreamEvent } from '../../kernel/events.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { ProcessStart, Program } from '../../kernel/kernel.ts';
import { plainServer } from '../../kernel/statechart.ts';
import { isRawText, type RawText } from '../../lib/network/raw-text.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import { type ContainerProcessConfig, containerConfigOf } from '../../linux/container/container-process.ts';
import { uidOf } from '../../linux/container/server-user.ts';
import { bitnamiRedis } from '../bitnami/redis.ts';
import { makeDirectory } from '../shared/databases/data-files.ts';
import { isReadOnlyMount } from '../shared/databases/entrypoint.ts';
import { isPooled, type PoolRequest, tellLosses } from '../shared/databases/held-connections.ts';
import {
  block,
  type Caller,
  clientCommand,
  clientsInfo,
  freeConnections,
  isBlocking,
  newClients,
  openPool,
  type RedisClients,
  serveBlocked,
  TOO_MANY,
  tellOfPrompts,
} from './clients.ts';
import { type Commands, databaseProblem, inDatabase, info, runRedis } from './commands.ts';
import { afterCommand, type Connection } from './connection.ts';
import { makeRoom } from './memory-limit.ts';
import { loadData, saveDump } from './persistence.ts';
import {
  applyFromLeader,
  changesData,
  connectToLeader,
  lostLeader,
  propagate,
  replicaOf,
  startFollower,
} from './replication.ts';
import { respText, wordsOf } from './replies.ts';
import { configure, isCluster, lackingSettings, REDIS_SETTINGS } from './settings.ts';
import { error, type RedisReply, type RedisStore } from './store.ts';
import { loginProblem, needsNoPassword } from './users.ts';

/** A request of a client. */
interface RedisRequest extends Connection {
  readonly redis: readonly string[];
}

interface ServerMemory {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly config: ContainerProcessConfig | undefined;
  readonly store: RedisStore;
  readonly clients: RedisClients;
}

type ServerEvent =
  | RequestEvent<Partial<RedisRequest> | PoolRequest<Partial<RedisRequest>> | RawText>
  /** Commands from the leader, and the end of that connection. */
  | StreamEvent<unknown, Commands>
  | ReplyEvent
  | SignalEvent
  | { readonly type: 'RECONNECT' }
  | { readonly type: 'UNBLOCK'; readonly waiter: CallId };

const redisServerMachine = plainServer<ServerMemory, ServerEvent>({
  id: 'redis-server',
  description: 'Redis loads its dump, runs the commands of clients or of its leader, and saves the dump when it stops.',
  state: 'Serving',
  start: ({ context: { me, io } }) => start(me, io),
  on: {
    REQUEST: ({ context: { me, io }, event }) => answer(me, io, event),
    UNBLOCK: ({ context: { me, io }, event: { waiter } }) => {
      if (me.clients.waiting.delete(waiter)) io.reply(waiter, { k: 'text', text: undefined } satisfies RedisReply);
    },
    STREAM: ({ context: { me, io }, event }) => applyFromLeader(me.store, io, loggerOf(io), event.item),
    REPLY: ({ context: { me, io }, event: { ok, error = '' } }) => lostLeader(me.store, io, loggerOf(io), ok, error),
    RECONNECT: ({ context: { me, io } }) => connectToLeader(me.store, io, loggerOf(io)),
    SIGTERM: ({ context: { me, io } }) => stop(me.store, io),
  },
});

function start(me: ServerMemory, io: Io): void {
  const { store } = me;
  // Bitnami's `run.sh` takes all settings from variables.
  const args = me.args[0] === BITNAMI_RUN ? bitnamiRedis({ io, me }) : me.args;
  if (args === undefined) {
    io.exit(1);
    return;
  }
  log(io, 'C', '* oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo');
  log(io, 'C', `* Redis version=${store.version}, bits=64, commit=00000000, modified=0, pid=1, just started`);
  if (args[0]?.startsWith('-') !== false)
    log(io, 'C', '# Warning: no config file specified, using the default config.');
  const failure = configure(args, store, io);
  if (failure !== undefined) {
    for (const line of failure.lines) io.log(line);
    io.exit(failure.exitCode);
    return;
  }
  for (const name of lackingSettings(store)) io.log(`not simulated: the setting ${name} of redis`);
  const port = store.settings.get('port') ?? '';
  const bind = store.settings.get('bind') ?? '';
  const isIpv4Only = /^[\d. *]+$/.test(bind);
  const isLocal = bind.split(' ').every((ip) => /^-?(127\.0\.0\.1|::1|localhost)$/.test(ip));
  if (!io.listen(Number(port), { ip: isLocal ? '127.0.0.1' : undefined, isIpv4Only })) {
    log(io, 'M', `# Warning: Could not create server TCP listening socket *:${port}: bind: Address already in use`);
    log(io, 'M', '# Failed listening on port 6379 (tcp), aborting.');
    io.exit(1);
    return;
  }
  log(io, 'M', `* Running mode=standalone, port=${port}.`);
  log(io, 'M', '* Server initialized');
  // The image's entrypoint gives the directory to the server's user.
  const uid = uidOf('redis-server', me.config);
  const data = store.settings.get('dir') ?? '';
  if (store.settings.get('appendonly') === 'yes' && isReadOnlyMount({ io }, data)) {
    log(io, 'M', "# Can't open or create append-only dir appendonlydir: Read-only file system");
    io.exit(1);
    return;
  }
  if (uid !== (me.config?.user?.uid ?? 0) && io.readNode(data)?.uid !== uid) makeDirectory(io, data, uid);
  if (!loadData(store, io)) {
    log(io, 'M', '# Wrong signature trying to load DB from file');
    log(io, 'M', `# Fatal error loading the DB, check server logs. Exiting.`);
    io.exit(1);
    return;
  }
  log(io, 'M', '* Ready to accept connections tcp');
  const leader = store.settings.get('replicaof');
  if (leader) replicaOf(store, io, loggerOf(io), leader.split(' '));
}

function loggerOf(io: Io) {
  return (role: string, text: string) => log(io, role, text);
}

/** Entrypoint of Bitnami's images. */
const BITNAMI_RUN = 'run.sh';

/** Resolves names set by `rename-command`. */
function originalCommand({ renamed }: RedisStore, [name = '', ...words]: readonly string[]): readonly string[] {
  const lower = name.toLowerCase();
  const original = [...renamed].find(([, other]) => other === lower)?.[0];
  return [original ?? (renamed.has(lower) ? `${name} ` : name), ...words];
}

function answer(me: ServerMemory, io: Io, event: EventOf<ServerEvent, 'REQUEST'>): void {
  const { store, clients } = me;
  const { call, fromIp, body } = event;
  const free = freeConnections(store, clients, io);
  if (free <= 0 && !isPooled(body)) {
    clients.rejected += io.standsFor;
    io.reply(call, isRawText(body) ? { text: respText(TOO_MANY), closes: true } : TOO_MANY);
    return;
  }
  if (isRawText(body)) io.reply(call, runInline(me, io, body.text, fromIp));
  else if ('holds' in body) answerRequest(me, io, event, body.login, Math.min(free, body.holds));
  else answerRequest(me, io, event, body, 0);
  tellLosses(io, clients.holders, { k: 'error', text: 'Error: Server closed the connection' } satisfies RedisReply);
  serveBlocked(clients, io, (database, command) => runAndPropagate(store, io, database, command));
}

/** @param forPool  how many connections the client keeps if its command succeeds */
function answerRequest(
  me: ServerMemory,
  io: Io,
  { call, fromIp }: EventOf<ServerEvent, 'REQUEST'>,
  { redis, password = '', user, database, prompt }: Partial<RedisRequest>,
  forPool: number,
): void {
  const { store, clients } = me;
  const caller = { from: fromIp, user, password, database, prompt };
  if (redis === undefined) io.cancel(call, 'malformed HTTP response');
  else if (redis[0] === 'PSYNC' && refusalOf(store, caller, 'psync') === undefined)
    startFollower(store, io, loggerOf(io), call, fromIp);
  else {
    const reply = runCommand(me, io, redis, caller);
    if (forPool > 0 && reply.k !== 'error') openPool(clients, io, call, caller, forPool);
    else if (isBlocking(redis) && reply.k === 'text') block(clients, io, call, caller, redis);
    else io.reply(call, reply);
  }
}

/** @returns why a client may not run a command now */
function refusalOf(store: RedisStore, caller: Caller, name: string): RedisReply | undefined {
  const { settings, replication } = store;
  if (settings.get('protected-mode') === 'yes' && needsNoPassword(store) && !/^(127\.|::1$)/.test(caller.from))
    return error(
      'DENIED Redis is running in protected mode because protected mode is enabled and no password is set for the default user.',
    );
  if (name === 'auth') return undefined;
  const problem = loginProblem(store, caller) ?? databaseProblem(store, String(caller.database ?? 0));
  if (problem !== undefined) return problem;
  const needsNoData = /^(client|config|info|replicaof|role|select|slaveof)$/.test(name);
  if (isCluster(store) && !needsNoData && name !== 'ping') return error('ERR not simulated: cluster-enabled');
  if (
    replication.leader !== '' &&
    !replication.isUp &&
    !needsNoData &&
    settings.get('replica-serve-stale-data') === 'no'
  )
    return error("MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.");
  if (!changesData(name)) return undefined;
  if (replication.leader !== '')
    return settings.get('replica-read-only') === 'no'
      ? undefined
      : error("READONLY You can't write against a read only replica.");
  const isAlone = replication.followers.size < Number(settings.get('min-replicas-to-write'));
  return isAlone ? error('NOREPLICAS Not enough good replicas to write.') : undefined;
}

function runCommand(me: ServerMemory, io: Io, typed: readonly string[], caller: Caller): RedisReply {
  const { store, clients } = me;
  const command = originalCommand(store, typed);
  const [name = '', ...words] = command;
  tellOfPrompts(store, clients, io, caller, command);
  const evict = (database: number, key: string) => runAndPropagate(store, io, database, ['del', key]);
  const refusal = refusalOf(store, caller, name.toLowerCase()) ?? makeRoom(store, name, evict);
  if (refusal !== undefined) return refusal;
  if (/^(replicaof|slaveof)$/i.test(name) && words.length === 2) {
    replicaOf(store, io, loggerOf(io), words);
    return { k: 'status', text: 'OK' };
  }
  if (/^info$/i.test(name)) return info(store, clientsInfo(store, clients), words);
  if (/^client$/i.test(name)) return clientCommand(clients, io, caller, words);
  if (/^(bg)?save$/i.test(name)) saveDump(store, io);
  return runAndPropagate(store, io, caller.database ?? 0, command);
}

function runAndPropagate(store: RedisStore, io: Io, database: number, command: readonly string[]): RedisReply {
  const reply = runRedis(store, database, command, io.wallMs());
  const waits = isBlocking(command) && reply.k === 'text';
  if (changesData(command[0] ?? '') && reply.k !== 'error' && !waits)
    propagate(store, io, inDatabase(database, [command]));
  return reply;
}

/** Runs inline commands, one per line, as typed into `nc`. */
function runInline(me: ServerMemory, io: Io, text: string, from: string): RawText {
  let connection: Connection = { password: '' };
  let answer = '';
  for (const command of text.split(/\r?\n/).map(wordsOf)) {
    const name = command[0]?.toLowerCase();
    if (name === undefined) continue;
    if (name === 'quit') return { text: `${answer}+OK\r\n`, closes: true };
    const reply = runCommand(me, io, command, { ...connection, from });
    connection = afterCommand(connection, command, reply);
    answer += respText(reply);
  }
  return { text: answer };
}

function stop(store: RedisStore, io: Io): void {
  log(io, 'signal-handler', 'Received SIGTERM scheduling shutdown...');
  log(io, 'M', '* User requested shutdown...');
  const isSaved = !['', '""'].includes(store.settings.get('save') ?? '') || store.settings.get('appendonly') === 'yes';
  if (isSaved) {
    log(io, 'M', '* Saving the final RDB snapshot before exiting.');
    saveDump(store, io);
  }
  log(io, 'M', '# Redis is now ready to exit, bye bye...');
  io.exit(0);
}

function log(io: Io, role: string, text: string): void {
  if (role === 'signal-handler') io.log(`1:signal-handler (${Math.floor(io.wallMs() / 1_000)}) ${text}`);
  else io.log(`1:${role} ${formatDate(io.wallMs(), '%d %b %Y %T')}.000 ${text}`);
}

export const redisServerProgram: Program = {
  name: 'redis-server',
  machine: redisServerMachine,
  saving: { version: 1, holdsData: true },
  init: ({ args, env, config }: ProcessStart): ServerMemory => ({
    args,
    env,
    config: containerConfigOf(config),
    store: {
      values: new Map(),
      settings: new Map(Object.entries(REDIS_SETTINGS)),
      renamed: new Map(),
      version: env['REDIS_VERSION'] ?? env['APP_VERSION'] ?? '8.4.0',
      replication: { leader: '', isUp: false, call: 0, followers: new Set() },
    },
    clients: newClients(),
  }),
};

/** redis-server started by the `run.sh` of Bitnami's images. */
export const bitnamiRedisProgram: Program = {
  name: 'bitnami-redis',
  machine: redisServerMachine,
  saving: { version: 1, holdsData: true },
  init: (start) => redisServerProgram.init({ ...start, args: [BITNAMI_RUN] }),
};
