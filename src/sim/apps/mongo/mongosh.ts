/** `mongosh`, and its predecessor `mongo` in images up to version 5. @source mongodb-js/mongosh packages/cli-repl/src/cli-repl.ts */

import { percentDecoded } from '../../lib/network/percent-decode.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import type { ContainerRun, ContainerTool } from '../../linux/container/container-run.ts';
import { environmentOf } from '../../sh/expansion/variables.ts';
import { readText } from '../../sh/files.ts';
import { hasTerminal, read, write } from '../../sh/streams.ts';
import type { Wait } from '../../sh/task.ts';
import { INPUT } from '../../sh/tool.ts';
import { fail, notSimulated } from '../../sh/tools/options.ts';
import {
  allOf,
  type ClientOptions,
  hasOption,
  optionOf,
  readClientOptions,
} from '../shared/databases/client-options.ts';
import { type Question, startQuestion } from '../shared/databases/question.ts';
import { newPrompt, type Prompt, typedLine, typedPassword } from '../shared/databases/typed-lines.ts';
import { parseJavaScript } from '../shared/javascript/parse.ts';
import { isMongoReply, type MongoReply, type MongoRequest, OPEN_WARNING } from './protocol.ts';

const NAMES = {
  u: 'user', username: 'user', p: 'password', password: 'password', host: 'host', port: 'port', authenticationDatabase: 'user database', eval: 'eval',
  quiet: 'quiet', version: 'version', norc: 'ignored', nodb: 'unknown', f: 'file', file: 'file', shell: 'unknown', json: 'unknown', verbose: 'verbose',
  authenticationMechanism: 'value ignored', tls: 'unknown', ssl: 'unknown', retryWrites: 'ignored', skipStartupWarnings: 'ignored',
}; // biome-ignore format: a table
const WITH_VALUE = ['user', 'password', 'host', 'port', 'user database', 'eval', 'file', 'value ignored'];

/** `-p` without a value asks for the password. */
function withPassword(args: readonly string[]): readonly string[] {
  const at = args.findIndex((arg) => arg === '-p' || arg === '--password');
  const value = args[at + 1];
  if (at < 0 || value === undefined || value.startsWith('-')) return args;
  return [...args.slice(0, at), `--password=${value}`, ...args.slice(at + 2)];
}

const SELECTION_TIMEOUT_MS = 30_000;

interface Target {
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly password: string | undefined;
  readonly userDatabase: string;
  readonly database: string;
  /** `serverSelectionTimeoutMS` of the URL. */
  readonly timeoutMs?: number;
}

interface State {
  readonly options: ClientOptions;
  readonly target: Target;
  readonly isOld: boolean;
  readonly isTyped: boolean;
  /** Scripts from the command line; undefined: read standard input. */
  readonly scripts: readonly string[] | undefined;
  readonly prompt: Prompt;
  /** Null until it has been typed. */
  password: string | null;
  connection: number;
  database: string;
  /** Start of an unfinished statement. */
  text: string;
  question: Question | undefined;
  isOver: boolean;
}

/** @param address  `mongodb://root:secret@db:27017/shop?authSource=admin`, `db:27017/shop` or `shop` */
function targetOf(options: ClientOptions, address: string): Target {
  const isAddress = /^mongodb(\+srv)?:|[:/]/.test(address);
  const [, user = '', password, hosts = '', path = '', query = ''] =
    /^(?:mongodb(?:\+srv)?:\/\/)?(?:([^:@/]*)(?::([^@]*))?@)?([^/?]*)\/?([^?]*)\??(.*)$/.exec(
      isAddress ? address : `/${address}`,
    ) ?? [];
  const [host = '', port] = hosts.split(',')[0]!.split(':');
  const source = new Map(query.split('&').map((pair) => pair.split('=') as [string, string])).get('authSource');
  const database = path || 'test';
  const timeoutMs =
    Number(/(?:^|&)serverSelectionTimeoutMS=(\d{1,9})(?:&|$)/i.exec(query)?.[1]) || SELECTION_TIMEOUT_MS;
  return {
    host: (optionOf(options, 'host')?.split(':')[0] ?? host) || '127.0.0.1',
    port: Number(optionOf(options, 'port') ?? optionOf(options, 'host')?.split(':')[1] ?? port ?? 27_017),
    user: optionOf(options, 'user') ?? percentDecoded(user),
    password: optionOf(options, 'password') ?? (password === undefined ? undefined : percentDecoded(password)),
    userDatabase: optionOf(options, 'user database') ?? source ?? (path || 'admin'),
    database,
    timeoutMs,
  };
}

export const mongosh: ContainerTool<State> = {
  start(run, args, name) {
    const options = readClientOptions(withPassword(args), {
      names: NAMES,
      valued: new Set(WITH_VALUE),
      attached: new Set(['password']),
    });
    const isOld = name === 'mongo';
    if (options.unknown !== undefined)
      return fail(run, `Error parsing command line: unrecognized option: ${options.unknown}\nUsage: ${name} [options] [db address] [file names (ending in .js or .mongodb)]`, 1); // biome-ignore format: a message
    if (hasOption(options, 'unknown')) return notSimulated(run, `${name} ${args.join(' ')}`);
    if (hasOption(options, 'version')) {
      write(run, isOld ? `MongoDB shell version v${run.task.vars.get('MONGO_VERSION') ?? '4.4.0'}\n` : `${VERSION}\n`);
      return 0;
    }
    const isFile = (word: string) => /\.(js|mongodb)$/.test(word);
    const address = options.rest.find((word) => !isFile(word)) ?? '';
    const [, setting] = /[?&]((?:tls|ssl)=true|replicaSet=)/i.exec(address) ?? [];
    if (setting !== undefined) return notSimulated(run, `${setting.split('=')[0]} in the address of a server`);
    const files = [...allOf(options, 'file'), ...options.rest.filter(isFile)];
    const texts = files.map((file) => readText(run, file));
    const missing = texts.indexOf(undefined);
    if (missing >= 0) return fail(run, `Error: ENOENT: no such file or directory, open '${files[missing]}'`, 1);
    const scripts = [...allOf(options, 'eval'), ...texts.flatMap((text) => text ?? [])];
    const target = targetOf(options, address);
    // `-p` without a value, or a user without a password.
    const asks = target.password === undefined && (hasOption(options, 'password') || target.user !== '');
    if (asks) write(run, 'Enter password: ');
    return {
      options,
      target,
      isOld,
      isTyped: scripts.length === 0 && hasTerminal(run) && hasTerminal(run, 1),
      scripts: scripts.length === 0 ? undefined : scripts,
      prompt: newPrompt(),
      password: asks ? null : (target.password ?? ''),
      connection: 0,
      database: target.database,
      text: '',
      question: undefined,
      isOver: false,
    };
  },
  go(run, state) {
    for (;;) {
      if (state.question !== undefined) {
        const outcome = onAnswer(run, state, state.question);
        if (outcome !== undefined) return outcome;
        continue;
      }
      if (state.password === null) {
        state.password = typedPassword(run);
        if (state.password === null) return INPUT;
      }
      if (state.scripts !== undefined) sendRequest(run, state, state.scripts);
      else if (state.connection === 0) sendRequest(run, state, []);
      else {
        const outcome = state.isTyped ? readPromptLine(run, state) : piped(run, state);
        if (outcome !== undefined) return outcome;
      }
    }
  },
};

const VERSION = '2.5.10';

function sendRequest(run: ContainerRun, state: State, scripts: readonly string[]): void {
  const { target, password, connection, isOld } = state;
  const { host, port, user, userDatabase, database, timeoutMs = SELECTION_TIMEOUT_MS } = target;
  state.question = startQuestion(run.io, {
    tag: run.task.pid,
    host,
    port,
    socket: '',
    timeoutMs: Math.max(timeoutMs, SELECTION_TIMEOUT_MS),
    connectTimeoutMs: timeoutMs,
    request: {
      dialect: 'mongo',
      user,
      password: password ?? '',
      userDatabase,
      database,
      connection,
      stays: state.scripts === undefined,
      scripts,
      env: Object.fromEntries(environmentOf(run.task)),
      isOld,
    } satisfies MongoRequest,
  });
}

/** @returns undefined to continue */
function onAnswer(run: ContainerRun, state: State, question: Question): number | Wait | undefined {
  const { answer } = question;
  if (answer === undefined) return { k: 'question', question };
  state.question = undefined;
  const reply = answer.k === 'body' && isMongoReply(answer.body) ? answer.body : undefined;
  if (reply === undefined) return fail(run, problemOf(state, answer.k === 'failed' ? answer.why : 'refused'), 1);
  if (state.connection === 0 && state.scripts === undefined && reply.status === undefined) greet(run, state, reply);
  state.connection = reply.connection;
  state.database = reply.database;
  for (const { text, isError } of reply.output) write(run, text, isError ? 2 : 1);
  return reply.status;
}

function problemOf({ target: { host, port, timeoutMs = SELECTION_TIMEOUT_MS }, isOld }: State, why: string): string {
  const place = `${host}:${port}`;
  if (isOld) return `Error: couldn't connect to server ${place}, connection attempt failed: SocketException: Error connecting to ${place} :: caused by :: ${why === 'unknown host' ? `Could not find address for ${place}` : why === 'timeout' ? 'Connection timed out' : 'Connection refused'} :\nconnect@src/mongo/shell/mongo.js\n@(connect):2:6\nexception: connect failed\nexiting with code 1`; // biome-ignore format: messages
  if (why === 'unknown host') return `MongoNetworkError: getaddrinfo ENOTFOUND ${host}`;
  return why === 'timeout' ? `MongoServerSelectionError: Server selection timed out after ${timeoutMs} ms` : `MongoNetworkError: connect ECONNREFUSED ${place}`; // biome-ignore format: messages
}

function greet(
  run: ContainerRun,
  { options, target, isOld, isTyped }: State,
  { version, isOpen, startedAtMs }: MongoReply,
): void {
  if (hasOption(options, 'quiet')) return;
  const address = `mongodb://${target.user === '' ? '' : '<credentials>@'}${target.host}:${target.port}/${target.database === 'test' ? '' : target.database}`;
  if (isOld) {
    write(run, `MongoDB shell version v${version}\nconnecting to: ${address}?compressors=disabled&gssapiServiceName=mongodb\nMongoDB server version: ${version}\n`); // biome-ignore format: a text
    return;
  }
  const query = `?directConnection=true&serverSelectionTimeoutMS=2000&appName=mongosh+${VERSION}`;
  write(run, `Connecting to:\t\t${address}${query}\nUsing MongoDB:\t\t${version}\nUsing Mongosh:\t\t${VERSION}\n\nFor mongosh info see: https://www.mongodb.com/docs/mongodb-shell/\n\n`); // biome-ignore format: a text
  if (!isOpen || !isTyped) return;
  const time = `${formatDate(startedAtMs, '%FT%T')}.${String(startedAtMs % 1_000).padStart(3, '0')}+00:00`;
  write(
    run,
    `------\n   The server generated these startup warnings when booting\n   ${time}: ${OPEN_WARNING}\n------\n\n`,
  );
}

/** Whether a statement continues on the next line. */
function isUnfinished(text: string): boolean {
  const parsed = parseJavaScript(text);
  return !parsed.ok && parsed.message === 'Unexpected end of input';
}

function promptOf({ text, database, isOld }: State): string {
  if (text !== '') return '... ';
  return isOld ? '> ' : `${database}> `;
}

/** Reads a line at the prompt. @returns undefined to continue */
function readPromptLine(run: ContainerRun, state: State): number | Wait | undefined {
  const line = typedLine(run, state.prompt, promptOf(state));
  if (line.kind === 'waits') return INPUT;
  if (line.kind === 'end') return 0;
  if (line.kind === 'interrupt') state.text = '';
  else takeLine(run, state, `${line.text}\n`);
  return undefined;
}

/** Runs the next statement of piped input. As in the real shell, the prompts are printed too. */
function piped(run: ContainerRun, state: State): number | Wait | undefined {
  for (let text = state.isOver ? undefined : read(run); text !== undefined; text = read(run)) {
    if (text === null) return INPUT;
    state.text += text;
  }
  state.isOver = true;
  const lines = state.text.trim().split('\n');
  state.text = '';
  if (!state.isOld) write(run, promptOf(state));
  if (lines.join('') === '') {
    if (state.isOld) write(run, 'bye\n');
    return 0;
  }
  let statement = `${lines.shift()}\n`;
  while (lines.length > 0 && isUnfinished(statement)) {
    if (!state.isOld) write(run, '... ');
    statement += `${lines.shift()}\n`;
  }
  state.text = lines.join('\n');
  sendRequest(run, state, [statement]);
  return undefined;
}

function takeLine(run: ContainerRun, state: State, line: string): void {
  state.text += line;
  if (isUnfinished(state.text)) return;
  const { text } = state;
  state.text = '';
  if (text.trim() !== '') sendRequest(run, state, [text]);
}

export const MONGO_TOOLS: Readonly<Record<string, ContainerTool>> = {
  mongo: mongosh as ContainerTool,
  mongosh: mongosh as ContainerTool,
};
