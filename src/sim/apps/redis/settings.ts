/** The settings of redis. @source redis src/config.c */
import type { Io } from '../../kernel/io.ts';
import { pow } from '../../lib/engine/more-math.ts';
import type { RedisStore } from './store.ts';

export const REDIS_SETTINGS: Readonly<Record<string, string>> = {
  appendonly: 'no',
  bind: '* -::*',
  databases: '16',
  dbfilename: 'dump.rdb',
  dir: '/data',
  loglevel: 'notice',
  masterauth: '',
  masteruser: '',
  maxclients: '10000',
  maxmemory: '0',
  'maxmemory-policy': 'noeviction',
  'min-replicas-to-write': '0',
  port: '6379',
  'protected-mode': 'no',
  'replica-read-only': 'yes',
  'replica-serve-stale-data': 'yes',
  requirepass: '',
  save: '3600 1 300 100 60 10000',
  timeout: '0',
};

/** Missing digits count as 0. @source redis src/util.c memtoull */
const MEMORY = /^(\d*)([kmg]?b?)$/i;

/** Value of a setting in `CONFIG GET`: `2mb` is 2097152. */
export function redisSetting(name: string, value: string): string {
  const plain = value.replace(/^"(.*)"$/, '$1');
  const [, digits, written = ''] = (name === 'maxmemory' && MEMORY.exec(plain)) || [];
  if (digits === undefined) return plain;
  const unit = written.toLowerCase();
  const base = unit.endsWith('b') && unit.length > 1 ? 1_024 : 1_000;
  return String(Number(digits) * pow(base, ' kmg'.indexOf(unit[0] === 'b' ? ' ' : (unit[0] ?? ' '))));
}

/** The range of each numeric setting. */
const NUMBERS: Readonly<Record<string, readonly [min: number, max: number]>> = {
  port: [0, 65_535],
  databases: [1, 2 ** 31 - 1],
  timeout: [0, 2 ** 31 - 1],
  maxclients: [1, 2 ** 32 - 1],
};

const POLICIES =
  'volatile-lru, volatile-lfu, volatile-random, volatile-ttl, allkeys-lru, allkeys-lfu, allkeys-random, noeviction';

export function settingProblem(name: string, values: readonly string[]): string | undefined {
  if (name === 'maxmemory-policy' && !POLICIES.split(', ').includes(redisSetting(name, values.join(' '))))
    return `argument(s) must be one of the following: ${POLICIES}`;
  if (name === 'maxmemory' && !MEMORY.test(values.join(' ').replace(/^"(.*)"$/, '$1')))
    return 'argument must be a memory value';
  const [min, max] = NUMBERS[name] ?? [];
  if (min === undefined || max === undefined) return undefined;
  const text = redisSetting(name, values.join(' '));
  if (!/^-?\d+$/.test(text)) return "argument couldn't be parsed into an integer";
  return Number(text) < min || Number(text) > max ? `argument must be between ${min} and ${max} inclusive` : undefined;
}

/** Settings that only tune the server, or that adjust a feature which is not simulated. */
const WITHOUT_ANSWER =
  /^(acl(file|log-max-len|-pubsub-default)|activ\w+.*|always-show-logo|aof-.*|append(dirname|filename|fsync)|auto-aof-.*|client-.*|cluster-.*|daemonize|disable-thp|dynamic-hz|enable-.*|(hash|list|set|zset|stream|hll)-.*|hz|io-threads.*|jemalloc-.*|latency-.*|lazyfree-.*|lfu-.*|locale-collate|logfile|lua-time-limit|maxmemory-.*|min-replicas-max-lag|no-appendfsync-on-rewrite|notify-keyspace-events|oom-score-adj.*|pidfile|proc-title-template|rdb.*|repl-.*|replica(of|-.*)|slowlog-.*|stop-writes-on-bgsave-error|supervised|syslog-.*|tcp-.*|tls-.*|unixsocket.*|user)$/;

export const isKnownSetting = (name: string) => Object.hasOwn(REDIS_SETTINGS, name) || WITHOUT_ANSWER.test(name);

export const isCluster = ({ settings }: RedisStore) => settings.get('cluster-enabled') === 'yes';

/** The settings in use that are not simulated. */
export function lackingSettings(store: RedisStore): string[] {
  const isLacking = ([name, value]: readonly [string, string]) =>
    name === 'cluster-enabled' ? isCluster(store) : name === 'tls-port' ? value !== '0' : !isKnownSetting(name);
  return [...store.settings].filter(isLacking).map(([name]) => name);
}

/** Older names have `slave` for `replica`. */
export const settingName = (name: string) => name.toLowerCase().replace('slave', 'replica');

export interface StartFailure {
  readonly exitCode: number;
  readonly lines: readonly string[];
}

const fatal = (...lines: string[]): StartFailure => ({ exitCode: 1, lines });
/** Redis follows a circle of `include`s until its stack overflows, and dies of SIGSEGV without a message. */
const SEGMENTATION_FAULT: StartFailure = { exitCode: 139, lines: [] };

/** Reads arguments such as `redis-server /etc/redis.conf --maxmemory 2mb`. @returns why it cannot start */
export function configure(
  args: readonly string[],
  { settings, version, renamed }: RedisStore,
  io: Io,
): StartFailure | undefined {
  const [path = ''] = args;
  const lines: string[] = [];
  if (path !== '' && !path.startsWith('-')) {
    const text = io.readFile(path);
    if (text === undefined)
      return fatal(
        '*** FATAL CONFIG FILE ERROR ***',
        `Fatal error, can't open config file '${path}': No such file or directory`,
      );
    lines.push(...text.split('\n'));
  }
  const rest = path.startsWith('-') ? args : args.slice(1);
  const quoted = rest.map((arg) => (arg === '' ? '""' : arg));
  lines.push(
    ...quoted
      .join(' ')
      .split(/(?:^| )--/)
      .slice(1),
  );
  const all = withIncluded(lines, io);
  if (all === undefined) return SEGMENTATION_FAULT;
  for (const [index, line] of all.entries()) {
    const [given = '', ...values] = line.trim().split(/\s+/);
    const name = settingName(given);
    if (name === '' || name.startsWith('#')) continue;
    const problem =
      values.length === 0 && name !== 'sentinel' ? 'wrong number of arguments' : settingProblem(name, values);
    if (problem !== undefined)
      return fatal(
        `*** FATAL CONFIG FILE ERROR (Redis ${version}) ***`,
        `Reading the configuration file, at line ${index + 1}`,
        `>>> '${line.trim()}'`,
        problem,
      );
    if (name === 'rename-command') {
      const [command = '', other = ''] = values;
      renamed.set(command.toLowerCase(), other.replace(/^"(.*)"$/, '$1').toLowerCase());
      continue;
    }
    const before = name === 'user' && settings.has(name) ? `${settings.get(name)}\n` : '';
    settings.set(name, before + redisSetting(name, values.join(' ')));
  }
  return undefined;
}

/**
 * Replaces each `include` and `aclfile` by the lines of its file.
 * @param open  the files that lead to these lines
 * @returns     undefined if a file includes itself
 */
function withIncluded(lines: readonly string[], io: Io, open: readonly string[] = []): string[] | undefined {
  const all: (readonly string[])[] = [];
  for (const line of lines) {
    const [, path] = /^\s*(?:include|aclfile)\s+"?([^\s"]+)/.exec(line) ?? [];
    if (path !== undefined && open.includes(path)) return undefined;
    const own = path === undefined ? [line] : withIncluded((io.readFile(path) ?? '').split('\n'), io, [...open, path]);
    if (own === undefined) return undefined;
    all.push(own);
  }
  return all.flat();
}
