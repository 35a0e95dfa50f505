/** Commands of redis. @source redis src/commands, https://redis.io/docs/latest/commands/ */
import { usedBytes } from './memory-limit.ts';
import { isKnownSetting, redisSetting, settingName, settingProblem } from './settings.ts';
import {
  databasesOf,
  error,
  keysIn,
  list,
  number,
  OK,
  type RedisReply,
  type RedisStore,
  type RedisValue,
  type Replication,
  status,
  text,
} from './store.ts';
import { auth } from './users.ts';

const NOT_AN_INTEGER = error('ERR value is not an integer or out of range');
const SYNTAX = error('ERR syntax error');
/** Thrown by the commands below; `runRedis` returns the error. */
class WrongType extends Error {}

/** Real commands that are not simulated. Other names get the real error. */
const ABSENT: ReadonlySet<string> = new Set(
  `acl bgrewriteaof bitcount bitfield bitop bitpos blmove blmpop brpoplpush bzmpop bzpopmax bzpopmin cluster command copy debug
discard dump eval evalsha exec expireat expiretime failover fcall function geoadd geodist geohash geopos georadius geosearch getbit getdel getex getrange
getset hello hexists hexpire hincrby hincrbyfloat hkeys hlen hmget hmset hrandfield hscan hsetnx hstrlen httl hvals incrbyfloat lastsave latency lcs lindex
linsert lmove lmpop lolwut lpos lpushx lrem lset ltrim memory migrate module monitor move mset msetnx multi object persist pexpire pexpireat pfadd pfcount
pfmerge psetex psubscribe pttl publish pubsub punsubscribe quit randomkey readonly readwrite rename renamenx reset restore rpoplpush rpushx scan scard script
sdiff sdiffstore setbit setex setnx setrange shutdown sinter sintercard sinterstore sismember slowlog smismember smove sort spop srandmember srem sscan
strlen subscribe substr sunion sunionstore swapdb sync time touch unlink unsubscribe unwatch wait watch xack xadd xautoclaim xclaim xdel xgroup xinfo xlen
xpending xrange xread xreadgroup xrevrange xtrim zadd zcard zcount zdiff zincrby zinter zinterstore zlexcount zmpop zmscore zpopmax zpopmin zrandmember
zrange zrangebylex zrangebyscore zrank zrem zremrangebyrank zremrangebyscore zrevrange zrevrangebyscore zrevrank zscan zscore zunion zunionstore`.split(
    /\s+/,
  ),
);

export function runRedis(server: RedisStore, database: number, argv: readonly string[], nowMs: number): RedisReply {
  const [name = '', ...args] = argv;
  const lower = name.toLowerCase();
  const command = Object.hasOwn(COMMANDS, lower) ? COMMANDS[lower] : undefined;
  if (command === undefined) {
    if (ABSENT.has(lower)) return error(`ERR not simulated: the command ${lower}`);
    const known = args.map((arg) => `'${arg}' `).join('');
    return error(`ERR unknown command '${name.trimEnd()}', with args beginning with: ${known}`);
  }
  const [least, most, run] = command;
  if (args.length < least || args.length > most) return error(`ERR wrong number of arguments for '${lower}' command`);
  const values = keysIn(server, database);
  const evicts = server.settings.get('maxmemory') !== '0';
  for (const key of /^(keys|dbsize)$/.test(lower) ? [...values.keys()] : args) {
    const known = values.get(key);
    if (known !== undefined && known.expiresAtMs <= nowMs) values.delete(key);
    // Eviction needs the keys in the order of their last use.
    else if (known !== undefined && evicts && values.delete(key)) values.set(key, known);
  }
  try {
    return run({ ...server, values }, args, nowMs, server);
  } catch (problem) {
    if (!(problem instanceof WrongType)) throw problem;
    return error('WRONGTYPE Operation against a key holding the wrong kind of value');
  }
}

export type Commands = readonly (readonly string[])[];

/** Runs the commands of a dump, a journal or a leader. They begin in database 0. */
export function replay(store: RedisStore, commands: Commands, nowMs: number): void {
  let database = 0;
  for (const command of commands) {
    if (command[0] === 'select') database = Number(command[1]);
    else runRedis(store, database, command, nowMs);
  }
}

export const inDatabase = (database: number, commands: Commands): Commands =>
  database === 0 ? commands : [['select', String(database)], ...commands];

/** @param store  has the keys of the client's database as its `values` @param server  has all databases */
type RedisCommand = (store: RedisStore, args: readonly string[], nowMs: number, server: RedisStore) => RedisReply;
const UNLIMITED = Number.POSITIVE_INFINITY;

function put(store: RedisStore, key: string, value: RedisValue, expiresAtMs = Number.MAX_VALUE): void {
  store.values.set(key, { value, expiresAtMs });
}

/** The value of a key, created if it does not exist. */
function ofKind<T extends RedisValue>(
  store: RedisStore,
  key: string,
  is: (value: RedisValue) => value is T,
  fresh: T,
): T {
  const value = store.values.get(key)?.value;
  if (value === undefined) return fresh;
  if (!is(value)) throw new WrongType();
  return value;
}
const textAt = (store: RedisStore, key: string) => {
  const value = store.values.get(key)?.value;
  if (value !== undefined && typeof value !== 'string') throw new WrongType();
  return value;
};
const listAt = (store: RedisStore, key: string) =>
  ofKind(store, key, (value): value is string[] => Array.isArray(value), []);
const setAt = (store: RedisStore, key: string) =>
  ofKind(store, key, (value): value is Set<string> => value instanceof Set, new Set<string>());
const hashAt = (store: RedisStore, key: string) =>
  ofKind(store, key, (value): value is Map<string, string> => value instanceof Map, new Map<string, string>());

/** Stores a changed value. An empty one is deleted. */
function storeOrDelete(store: RedisStore, key: string, value: string[] | Set<string> | Map<string, string>): void {
  const size = Array.isArray(value) ? value.length : value.size;
  if (size === 0) store.values.delete(key);
  else put(store, key, value, store.values.get(key)?.expiresAtMs);
}

function add(store: RedisStore, key: string, amount: string): RedisReply {
  const before = textAt(store, key) ?? '0';
  if (!/^-?\d{1,15}$/.test(before) || !/^-?\d{1,15}$/.test(amount)) return NOT_AN_INTEGER;
  const sum = Number(before) + Number(amount);
  put(store, key, String(sum), store.values.get(key)?.expiresAtMs);
  return number(sum);
}

const set: RedisCommand = (store, [key = '', value = '', ...options], nowMs) => {
  let expiresAtMs = Number.MAX_VALUE;
  for (let i = 0; i < options.length; i++) {
    const option = options[i]!.toUpperCase();
    const isKnown = store.values.has(key);
    if (option === 'EX' || option === 'PX') expiresAtMs = nowMs + Number(options[++i]) * (option === 'EX' ? 1_000 : 1);
    else if (option === 'NX' || option === 'XX') {
      if (isKnown === (option === 'NX')) return text(undefined);
    } else
      return /^(GET|KEEPTTL|[EP]XAT|IF..)$/.test(option)
        ? error(`ERR not simulated: the option ${option} of set`)
        : SYNTAX;
  }
  if (Number.isNaN(expiresAtMs)) return NOT_AN_INTEGER;
  put(store, key, value, expiresAtMs);
  return OK;
};

const range: RedisCommand = (store, [key = '', from, to]) => {
  const items = listAt(store, key);
  const at = (index: string | undefined) => (Number(index) < 0 ? items.length + Number(index) : Number(index));
  if (Number.isNaN(at(from)) || Number.isNaN(at(to))) return NOT_AN_INTEGER;
  return list(items.slice(Math.max(0, at(from)), at(to) + 1));
};

function setSetting({ settings }: RedisStore, name: string, value: string): RedisReply {
  const problem = /^(databases|dir|dbfilename)$/.test(name)
    ? `can't set ${name === 'databases' ? 'immutable' : 'protected'} config`
    : settingProblem(name, [value]);
  if (problem !== undefined)
    return error(`ERR CONFIG SET failed (possibly related to argument '${name}') - ${problem}`);
  settings.set(name, redisSetting(name, value));
  return OK;
}

const config: RedisCommand = (store, [action = '', given = '', value = '', ...more]) => {
  const name = settingName(given);
  if (more.length > 0 || (/^get$/i.test(action) && value !== ''))
    return error('ERR not simulated: several settings in one command');
  switch (action.toLowerCase()) {
    case 'get': {
      const found = [...store.settings].filter(([key]) => key !== 'user' && matchesPattern(name, key));
      return found.length === 0 && (isKnownSetting(name) || name.includes('*'))
        ? error(`ERR not simulated: the default of ${name}`)
        : list(found.flat());
    }
    case 'set':
      if (!store.settings.has(name) && !isKnownSetting(name))
        return error(`ERR Unknown option or number of arguments for CONFIG SET - '${given}'`);
      return /^(port|bind|tls-port|cluster-enabled)$/.test(name)
        ? error(`ERR not simulated: a change of ${name}`)
        : setSetting(store, name, value);
    case 'resetstat':
      return OK;
    case 'rewrite':
    case 'help':
      return error(`ERR not simulated: the command config ${action.toLowerCase()}`);
    default:
      return error(`ERR unknown subcommand '${action}'. Try CONFIG HELP.`);
  }
};

/** @param ofClients  the sections about clients */
export function info(store: RedisStore, ofClients: readonly string[], wanted: readonly string[]): RedisReply {
  const { version, settings, replication } = store;
  const [clients = '', stats = ''] = ofClients;
  const used = usedBytes(store);
  const keyspace = [...databasesOf(store)].map(([database, values]) => {
    const expiring = [...values.values()].filter(({ expiresAtMs }) => expiresAtMs < Number.MAX_VALUE).length;
    return values.size === 0 ? '' : `db${database}:keys=${values.size},expires=${expiring},avg_ttl=0\n`;
  });
  const sections = [
    `# Server\nredis_version:${version}\nredis_mode:standalone\nos:Linux x86_64\ntcp_port:${settings.get('port')}\n`,
    clients,
    `# Memory\nused_memory:${used}\nused_memory_human:${(used / 1_048_576).toFixed(2)}M\nmaxmemory:${settings.get('maxmemory')}\nmaxmemory_policy:${settings.get('maxmemory-policy')}\n`,
    stats,
    `# Replication\n${replicationInfo(replication)}connected_slaves:${replication.followers.size}\n`,
    `# Keyspace\n${keyspace.join('')}`,
  ];
  const names = wanted.map((name) => name.toLowerCase());
  const absent = names.find((name) => /^(persistence|cpu|modules|cluster|(command|error|latency)stats)$/.test(name));
  if (absent !== undefined) return error(`ERR not simulated: the section ${absent} of info`);
  const isAll = names.length === 0 || names.some((name) => /^(all|default|everything)$/.test(name));
  const isWanted = (section: string) => names.includes(section.slice(2, section.indexOf('\n')).toLowerCase());
  return text(sections.filter((section) => isAll || isWanted(section)).join('\n'));
}

function replicationInfo({ leader, isUp }: Replication): string {
  if (leader === '') return 'role:master\n';
  const [host, port] = leader.split(':');
  return `role:slave\nmaster_host:${host}\nmaster_port:${port}\nmaster_link_status:${isUp ? 'up' : 'down'}\n`;
}

function pop(store: RedisStore, key: string, first: boolean): RedisReply {
  const items = [...listAt(store, key)];
  const item = first ? items.shift() : items.pop();
  if (item !== undefined) storeOrDelete(store, key, items);
  return text(item);
}

/** Nil if all lists are empty; the server then lets the client wait. */
function blockingPop(store: RedisStore, args: readonly string[], first: boolean): RedisReply {
  const seconds = args.at(-1) ?? '';
  if (!/^-?\d{1,9}(\.\d+)?$/.test(seconds)) return error('ERR timeout is not a float or out of range');
  if (Number(seconds) < 0) return error('ERR timeout is negative');
  const key = args.slice(0, -1).find((each) => listAt(store, each).length > 0);
  if (key === undefined) return text(undefined);
  const item = listAt(store, key).at(first ? 0 : -1) ?? '';
  pop(store, key, first);
  return list([key, item]);
}

function flush(databases: Iterable<RedisStore['values']>): RedisReply {
  for (const values of databases) values.clear();
  return OK;
}

export function databaseProblem({ settings }: RedisStore, index: string): RedisReply | undefined {
  if (!/^-?\d{1,9}$/.test(index)) return NOT_AN_INTEGER;
  return Number(index) >= 0 && Number(index) < Number(settings.get('databases'))
    ? undefined
    : error('ERR DB index is out of range');
}

/** `LPOP key count` */
function popSome(store: RedisStore, [key = '', count]: readonly string[], first: boolean): RedisReply {
  if (count === undefined) return pop(store, key, first);
  if (!/^\d+$/.test(count)) return error('ERR value is out of range, must be positive');
  const all = listAt(store, key);
  if (all.length === 0) return text(undefined);
  const ordered = first ? all : all.toReversed();
  const rest = ordered.slice(Number(count));
  storeOrDelete(store, key, first ? rest : rest.toReversed());
  return list(ordered.slice(0, Number(count)));
}

const typeOf = (value: RedisValue | undefined): string => {
  if (value === undefined) return 'none';
  if (typeof value === 'string') return 'string';
  return Array.isArray(value) ? 'list' : value instanceof Set ? 'set' : 'hash';
};

/** Command → minimum and maximum number of arguments, and its implementation. */
const COMMANDS: Readonly<Record<string, readonly [number, number, RedisCommand]>> = {
  append: [
    2,
    2,
    (store, [key = '', value = '']) => {
      const joined = (textAt(store, key) ?? '') + value;
      put(store, key, joined, store.values.get(key)?.expiresAtMs);
      return number(joined.length);
    },
  ],
  auth: [1, 2, auth],
  blpop: [2, UNLIMITED, (store, args) => blockingPop(store, args, true)],
  brpop: [2, UNLIMITED, (store, args) => blockingPop(store, args, false)],
  config: [1, UNLIMITED, config],
  dbsize: [0, 0, ({ values }) => number(values.size)],
  decr: [1, 1, (store, [key = '']) => add(store, key, '-1')],
  decrby: [2, 2, (store, [key = '', by = '']) => add(store, key, String(-Number(by)))],
  del: [1, UNLIMITED, ({ values }, keys) => number(keys.filter((key) => values.delete(key)).length)],
  echo: [1, 1, (_store, [said]) => text(said)],
  exists: [1, UNLIMITED, ({ values }, keys) => number(keys.filter((key) => values.has(key)).length)],
  expire: [
    2,
    3,
    ({ values }, [key = '', seconds, option], nowMs) => {
      if (option !== undefined) return error(`ERR not simulated: the option ${option} of expire`);
      const known = values.get(key);
      if (known !== undefined) known.expiresAtMs = nowMs + Number(seconds) * 1_000;
      return number(known === undefined ? 0 : 1);
    },
  ],
  flushall: [0, 1, (_store, _args, _nowMs, server) => flush(databasesOf(server).values())],
  flushdb: [0, 1, ({ values }) => flush([values])],
  get: [1, 1, (store, [key = '']) => text(textAt(store, key))],
  hdel: [
    2,
    UNLIMITED,
    (store, [key = '', ...fields]) => {
      const hash = new Map(hashAt(store, key));
      const gone = fields.filter((field) => hash.delete(field)).length;
      storeOrDelete(store, key, hash);
      return number(gone);
    },
  ],
  hget: [2, 2, (store, [key = '', field = '']) => text(hashAt(store, key).get(field))],
  hgetall: [1, 1, (store, [key = '']) => list([...hashAt(store, key)].flat())],
  hset: [
    3,
    UNLIMITED,
    (store, [key = '', ...pairs]) => {
      if (pairs.length % 2 !== 0) return error("ERR wrong number of arguments for 'hset' command");
      const hash = new Map(hashAt(store, key));
      const before = hash.size;
      for (let i = 0; i < pairs.length; i += 2) hash.set(pairs[i]!, pairs[i + 1]!);
      storeOrDelete(store, key, hash);
      return number(hash.size - before);
    },
  ],
  incr: [1, 1, (store, [key = '']) => add(store, key, '1')],
  incrby: [2, 2, (store, [key = '', by = '']) => add(store, key, by)],
  keys: [
    1,
    1,
    ({ values }, [pattern = '']) =>
      /[[\\]/.test(pattern)
        ? error('ERR not simulated: [ and \\ in a pattern')
        : list([...values.keys()].filter((key) => matchesPattern(pattern, key))),
  ],
  llen: [1, 1, (store, [key = '']) => number(listAt(store, key).length)],
  lpop: [1, 2, (store, args) => popSome(store, args, true)],
  lpush: [
    2,
    UNLIMITED,
    (store, [key = '', ...items]) => {
      const all = [...items.toReversed(), ...listAt(store, key)];
      storeOrDelete(store, key, all);
      return number(all.length);
    },
  ],
  lrange: [3, 3, range],
  mget: [1, UNLIMITED, (store, keys) => list(keys.map((key) => textAt(store, key) ?? ''))],
  ping: [0, 1, (_store, [said]) => (said === undefined ? status('PONG') : text(said))],
  rpop: [1, 2, (store, args) => popSome(store, args, false)],
  rpush: [
    2,
    UNLIMITED,
    (store, [key = '', ...items]) => {
      const all = [...listAt(store, key), ...items];
      storeOrDelete(store, key, all);
      return number(all.length);
    },
  ],
  sadd: [
    2,
    UNLIMITED,
    (store, [key = '', ...items]) => {
      const before = setAt(store, key);
      const all = new Set([...before, ...items]);
      storeOrDelete(store, key, all);
      return number(all.size - before.size);
    },
  ],
  role: [
    0,
    0,
    ({ replication: { leader, isUp } }) =>
      leader === ''
        ? list(['master', '0'])
        : list(['slave', ...leader.split(':'), isUp ? 'connected' : 'connect', '0']),
  ],
  bgsave: [0, 1, () => status('Background saving started')],
  save: [0, 0, () => OK],
  select: [1, 1, (store, [index = '']) => databaseProblem(store, index) ?? OK],
  set: [2, UNLIMITED, set],
  smembers: [1, 1, (store, [key = '']) => list(setAt(store, key))],
  ttl: [
    1,
    1,
    ({ values }, [key = ''], nowMs) => {
      const at = values.get(key)?.expiresAtMs;
      return number(at === undefined ? -2 : at === Number.MAX_VALUE ? -1 : Math.round((at - nowMs) / 1_000));
    },
  ],
  type: [1, 1, ({ values }, [key = '']) => status(typeOf(values.get(key)?.value))],
};

/** Matches a pattern with `*` and `?`. Takes at most time proportional to the product of both lengths. */
function matchesPattern(pattern: string, key: string): boolean {
  let [at, i, star, from] = [0, 0, -1, 0];
  while (i < key.length) {
    if (pattern[at] === '*') {
      star = at++;
      from = i;
    } else if (pattern[at] === '?' || pattern[at] === key[i]) {
      at++;
      i++;
    } else if (star >= 0) {
      at = star + 1;
      i = ++from;
    } else return false;
  }
  while (pattern[at] === '*') at++;
  return at === pattern.length;
}

/** Commands that recreate the data, for the dump on disk. */
export function dumpRedis(store: RedisStore, nowMs: number): Commands {
  return [...databasesOf(store)].flatMap(([database, values]) => inDatabase(database, dumpKeys(values, nowMs)));
}

function dumpKeys(values: RedisStore['values'], nowMs: number): Commands {
  return [...values].flatMap(([key, { value, expiresAtMs }]) => {
    const made =
      typeof value === 'string'
        ? ['set', key, value]
        : Array.isArray(value)
          ? ['rpush', key, ...value]
          : value instanceof Set
            ? ['sadd', key, ...value]
            : ['hset', key, ...[...value].flat()];
    const isLasting = expiresAtMs === Number.MAX_VALUE;
    return isLasting ? [made] : [made, ['expire', key, String(Math.ceil((expiresAtMs - nowMs) / 1_000))]];
  });
}
