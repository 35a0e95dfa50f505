/** Connection options and errors of `mysql`, `mysqladmin` and `mysqldump`. */
import { TCP_CONNECT_TIMEOUT_MS } from '../../kernel/network/network.ts';
import type { ContainerRun } from '../../linux/container/container-run.ts';
import { readText } from '../../sh/files.ts';
import {
  allOf,
  type ClientOptions,
  type ClientOptionTable,
  hasOption,
  optionOf,
  readClientOptions,
} from '../shared/databases/client-options.ts';
import type { DatabaseRequest, RequestFields } from '../shared/databases/protocol.ts';
import { invalidQuestion, type Question, type QuestionAnswer, startQuestion } from '../shared/databases/question.ts';
import { CONFIG_FILES, optionParts, optionsIn } from './my-cnf.ts';

const NAMES: Readonly<Record<string, string>> = {
  h: 'host', host: 'host', P: 'port', port: 'port', u: 'user', user: 'user', p: 'password', password: 'password', S: 'socket', socket: 'socket',
  protocol: 'protocol', 'connect-timeout': 'timeout', connect_timeout: 'timeout', V: 'version', version: 'version', v: 'verbose', verbose: 'verbose',
  C: 'ignored', 'ssl-mode': 'tls mode', ssl: 'ignored', 'skip-ssl': 'no tls', 'skip-ssl-verify-server-cert': 'ignored', 'no-defaults': 'no defaults',
  'defaults-file': 'only file', 'defaults-extra-file': 'extra file', 'default-character-set': 'value ignored', 'get-server-public-key': 'ignored',
}; // biome-ignore format: a table

const WITH_VALUE = [
  'host',
  'port',
  'user',
  'password',
  'socket',
  'protocol',
  'timeout',
  'tls mode',
  'only file',
  'extra file',
  'value ignored',
];

export function readMysqlOptions(
  args: readonly string[],
  names: ClientOptionTable['names'],
  valued: readonly string[],
): ClientOptions {
  return readClientOptions(args, {
    names: { ...NAMES, ...names },
    valued: new Set([...WITH_VALUE, ...valued]),
    attached: new Set(['password']),
  });
}

export function isMariadb(name: string, { task }: ContainerRun): boolean {
  const isBitnami = task.vars.get('BITNAMI_APP_NAME') === 'mariadb';
  return name.startsWith('maria') || task.vars.has('MARIADB_VERSION') || isBitnami;
}

/** An option from the client sections of `my.cnf`. */
function configuredOption(run: ContainerRun, options: ClientOptions, name: string): string | undefined {
  if (hasOption(options, 'no defaults')) return undefined;
  const home = run.task.vars.get('HOME') ?? '/root';
  const only = allOf(options, 'only file');
  const files = only.length > 0 ? only : [...CONFIG_FILES, ...allOf(options, 'extra file'), `${home}/.my.cnf`];
  const lines = files.flatMap((path) => optionsIn(readText(run, path) ?? '', /^(client|mysql)$/));
  return lines.map(optionParts).findLast(([known]) => known === name)?.[1];
}

export interface MysqlRequestFields extends RequestFields {
  readonly database: string;
  /** A password typed at the prompt. */
  readonly password?: string | undefined;
}

export function sendToMysql(run: ContainerRun, options: ClientOptions, asking: MysqlRequestFields): Question {
  const { io, task } = run;
  const given = (name: string) => optionOf(options, name) ?? configuredOption(run, options, name);
  const { password, database, connection = 0, stays = false, isForced = false, statements } = asking;
  const host = given('host') ?? task.vars.get('MYSQL_HOST') ?? '';
  const isSocket = (host === '' || host === 'localhost') && optionOf(options, 'protocol')?.toLowerCase() !== 'tcp';
  const seconds =
    optionOf(options, 'timeout') ??
    configuredOption(run, options, 'connect-timeout') ??
    configuredOption(run, options, 'connect_timeout') ??
    '0';
  const question = {
    tag: task.pid,
    host: isSocket ? '' : host || 'localhost',
    port: Number(given('port') ?? 3306),
    socket: given('socket') ?? '/var/run/mysqld/mysqld.sock',
    timeoutMs: TCP_CONNECT_TIMEOUT_MS,
    request: {
      dialect: 'mysql',
      user: given('user') ?? 'root',
      password: password ?? given('password') ?? task.vars.get('MYSQL_PWD'),
      database,
      connection,
      stays,
      statements,
      isForced,
      isLocal: isSocket,
      tlsMode: hasOption(options, 'no tls') ? 'disabled' : optionOf(options, 'tls mode')?.toLowerCase(),
    } satisfies DatabaseRequest,
  };
  if (!/^\d{1,9}$/.test(seconds))
    return invalidQuestion(question, `Incorrect unsigned integer value for connect-timeout: '${seconds}'`);
  return startQuestion(io, { ...question, connectTimeoutMs: Number(seconds) * 1_000 });
}

/** @returns the client's error message; undefined if the connection succeeded. @source mysql libmysql/errmsg.cc */
export function mysqlProblem(
  { host, port, socket }: Question,
  answer: QuestionAnswer,
  isMaria: boolean,
): { readonly code: number; readonly state: string; readonly text: string } | undefined {
  if (answer.k === 'reply') return answer.reply.k === 'refused' ? answer.reply.error : undefined;
  const state = 'HY000';
  const { why = 'refused', isTemporary, invalid } = answer.k === 'failed' ? answer : {};
  if (invalid !== undefined) return { code: 2000, state, text: invalid };
  const number = why === 'no socket' ? 2 : why === 'timeout' ? 110 : 111;
  if (host === '') {
    const where = isMaria ? 'local server' : 'local MySQL server';
    return { code: 2002, state, text: `Can't connect to ${where} through socket '${socket}' (${number})` };
  }
  if (why === 'unknown host')
    return {
      code: 2005,
      state,
      text: `Unknown ${isMaria ? '' : 'MySQL '}server host '${host}' (${isTemporary ? -3 : -2})`,
    };
  if (isMaria) return { code: 2002, state, text: `Can't connect to server on '${host}' (${number})` };
  return { code: 2003, state, text: `Can't connect to MySQL server on '${host}:${port}' (${number})` };
}
