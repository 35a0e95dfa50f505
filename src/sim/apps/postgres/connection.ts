/** Connection options and errors of PostgreSQL's clients. */
import { TCP_CONNECT_TIMEOUT_MS } from '../../kernel/network/network.ts';
import type { ContainerRun } from '../../linux/container/container-run.ts';
import {
  type ClientOptions,
  type ClientOptionTable,
  optionOf,
  readClientOptions,
} from '../shared/databases/client-options.ts';
import type { DatabaseRequest, RequestFields } from '../shared/databases/protocol.ts';
import { invalidQuestion, type Question, type QuestionAnswer, startQuestion } from '../shared/databases/question.ts';

const NAMES: Readonly<Record<string, string>> = {
  h: 'host', host: 'host', p: 'port', port: 'port', U: 'user', username: 'user', w: 'ignored', 'no-password': 'ignored', W: 'ignored', password: 'ignored',
  d: 'database', dbname: 'database', V: 'version', version: 'version', q: 'quiet', quiet: 'quiet',
}; // biome-ignore format: a table

export function readPostgresOptions(
  args: readonly string[],
  names: ClientOptionTable['names'],
  valued: readonly string[],
): ClientOptions {
  const words = {
    names: { ...NAMES, ...names },
    valued: new Set(['host', 'port', 'user', 'database', ...valued]),
    attached: new Set<string>(),
  };
  return readClientOptions(args, words);
}

export interface Target {
  /** A value that begins with `/` is the directory of the server's socket. */
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly password: string | undefined;
  readonly database: string;
  /** `connect_timeout` in seconds, as it was given. */
  readonly connectTimeout?: string | undefined;
  readonly tlsMode?: string | undefined;
}

/** Directory of the server's socket. Bitnami's images use PostgreSQL's default. */
function socketDirectory({ task }: ContainerRun): string {
  return task.vars.has('BITNAMI_APP_NAME') ? '/tmp' : '/var/run/postgresql';
}

/** @param named  a database or a connection string: `shop`, `postgresql://app:secret@db:5432/shop`, `host=db user=app` */
export function targetOf(run: ContainerRun, options: ClientOptions, named: string | undefined): Target {
  const { me, task } = run;
  const env = (name: string) => task.vars.get(name) || undefined;
  const [, user, password, host, port, database] =
    /^postgres(?:ql)?:\/\/(?:([^:@/]+)(?::([^@/]*))?@)?([^:/]*)(?::(\d+))?(?:\/([^?]*))?/.exec(named ?? '') ?? [];
  const isUrl = host !== undefined;
  const pairs = new Map(
    Array.from(
      (named ?? '').matchAll(isUrl ? /[?&](\w+)=([^&]+)/g : /(\w+)=(\S+)/g),
      ([, name = '', value = '']) => [name, value] as const,
    ),
  );
  const who =
    optionOf(options, 'user') ?? user ?? pairs.get('user') ?? env('PGUSER') ?? accountName(me.config?.user?.uid ?? 0);
  if (env('PGOPTIONS') !== undefined || pairs.has('options') || !/^((etc\/)?utc|gmt)$/i.test(env('PGTZ') ?? 'UTC'))
    run.io.meetLimit("not simulated: a client's own settings, in PGOPTIONS, PGTZ or `options`");
  const plain = isUrl || pairs.size > 0 ? undefined : named;
  return {
    host:
      optionOf(options, 'host') ?? (host || undefined) ?? pairs.get('host') ?? env('PGHOST') ?? socketDirectory(run),
    port: Number(optionOf(options, 'port') ?? port ?? pairs.get('port') ?? env('PGPORT') ?? 5432),
    user: who,
    password: password ?? pairs.get('password') ?? env('PGPASSWORD'),
    database:
      (database || undefined) ??
      pairs.get('dbname') ??
      plain ??
      optionOf(options, 'database') ??
      env('PGDATABASE') ??
      who,
    connectTimeout: pairs.get('connect_timeout') ?? env('PGCONNECT_TIMEOUT'),
    tlsMode: pairs.get('sslmode') ?? env('PGSSLMODE'),
  };
}

/** Name of the Linux user: the image's own user, or root with `kubectl exec`. */
function accountName(uid: number): string {
  return uid === 0 ? 'root' : 'postgres';
}

export function sendToPostgres(
  run: ContainerRun,
  target: Target,
  { connection = 0, stays = false, isForced = false, statements }: RequestFields,
): Question {
  const { io, task } = run;
  const { host, port, user, password, database, connectTimeout = '0' } = target;
  const isSocket = host.startsWith('/');
  const options = {
    tag: task.pid,
    host: isSocket ? '' : host,
    port,
    socket: `${isSocket ? host : socketDirectory(run)}/.s.PGSQL.${port}`,
    timeoutMs: TCP_CONNECT_TIMEOUT_MS,
    request: {
      dialect: 'postgres',
      user,
      password,
      database,
      connection,
      stays,
      statements,
      isForced,
      isLocal: isSocket,
      tlsMode: target.tlsMode,
    } satisfies DatabaseRequest,
  };
  if (!/^\s*[+-]?\d{1,9}\s*$/.test(connectTimeout))
    return invalidQuestion(
      options,
      `invalid integer value "${connectTimeout}" for connection option "connect_timeout"`,
    );
  return startQuestion(io, { ...options, connectTimeoutMs: Math.max(0, Number(connectTimeout)) * 1_000 });
}

/** @returns the client's error message; undefined if the connection succeeded. @source postgres src/interfaces/libpq/fe-connect.c */
export function postgresProblem(asked: Question, answer: QuestionAnswer): string | undefined {
  const { host, port, socket, ip, connectTimeoutMs = 0 } = asked;
  const { why: failure = 'refused', isTemporary, invalid } = answer.k === 'failed' ? answer : {};
  if (invalid !== undefined) return invalid;
  if (failure === 'unknown host')
    return `could not translate host name "${host}" to address: ${isTemporary ? 'Temporary failure in name resolution' : 'Name or service not known'}`;
  const place = host === ip ? `"${host}"` : `"${host}" (${ip})`;
  const where =
    host === '' ? `connection to server on socket "${socket}"` : `connection to server at ${place}, port ${port}`;
  if (answer.k === 'reply')
    return answer.reply.k === 'refused' ? `${where} failed: ${answer.reply.error.text}` : undefined;
  if (failure === 'timeout' && connectTimeoutMs > 0 && connectTimeoutMs < TCP_CONNECT_TIMEOUT_MS)
    return `${where} failed: timeout expired`;
  const why = {
    'no socket': 'No such file or directory',
    refused: 'Connection refused',
    timeout: 'Connection timed out',
  }[failure];
  const question =
    host === ''
      ? 'running locally and accepting connections on that socket?'
      : 'running on that host and accepting TCP/IP connections?';
  return `${where} failed: ${why}\n\tIs the server ${question}`;
}

export function postgresVersion({ task }: ContainerRun): string {
  return /\d+\.\d+/.exec(task.vars.get('PG_VERSION') ?? task.vars.get('APP_VERSION') ?? '')?.[0] ?? '18.6';
}
