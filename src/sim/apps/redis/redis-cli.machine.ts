/** redis-cli. */

import type { ReplyEvent, SignalEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { ProcessStart, Program } from '../../kernel/kernel.ts';
import { writePipe } from '../../kernel/pipe.ts';
import { type ActionArgs, plainServer } from '../../kernel/statechart.ts';
import { type ContainerProcessConfig, containerConfigOf } from '../../linux/container/container-process.ts';
import { terminalOf } from '../../linux/container/terminal.ts';
import { isBlocking } from './clients.ts';
import { afterCommand, type Connection } from './connection.ts';
import { printReply, showReply, wordsOf } from './replies.ts';
import type { RedisReply } from './store.ts';

interface ClientMemory {
  readonly config: ContainerProcessConfig | undefined;
  readonly options: ReadonlyMap<string, string>;
  readonly host: string;
  readonly port: string;
  connection: Connection;
  /** What it sends before the user's commands, for `--user` and `-n`. Only a failure is printed. */
  readonly greetings: string[][];
  /** Commands still to send. */
  readonly commands: string[][];
  /** Whether commands are typed at a terminal. */
  readonly isTyped: boolean;
}

interface SentCommand {
  readonly command: readonly string[];
  readonly isGreeting: boolean;
}

type ClientEvent =
  | ReplyEvent<SentCommand | undefined, RedisReply>
  | SignalEvent
  | { readonly type: 'STDIN'; readonly text: string }
  | { readonly type: 'STDIN_EOF' };
type Args<Type extends ClientEvent['type']> = ActionArgs<ClientMemory, ClientEvent, Type>;

const redisClientMachine = plainServer<ClientMemory, ClientEvent>({
  id: 'redis-cli',
  description:
    'redis-cli sends commands from its arguments, its input or its prompt, one at a time, and prints the replies.',
  state: 'Asking',
  start: ({ context: { me, io } }) => begin(me, io),
  on: {
    REPLY: onReply,
    STDIN: onLine,
    STDIN_EOF: ({ context }) => context.io.exit(0),
    SIGINT: ({ context }) => context.io.exit(0),
  },
});

function begin(me: ClientMemory, io: Io): void {
  const { options } = me;
  const other = [...options.keys()].find((option) => !WITH_VALUE.includes(option) && !SWITCHES.includes(option));
  const repeats = options.get('-r') ?? '1';
  const isCount = /^\d+$/.test(repeats) && Number(repeats) * me.commands.length <= MAX_REPEATS;
  const refused = other ?? (options.has('-r') && !isCount ? `-r ${repeats}` : undefined);
  if (refused !== undefined) {
    print(me, io, 'stderr', `not simulated: redis-cli ${refused}\n`);
    io.exit(64);
    return;
  }
  if (!(connectTimeoutMs(me) >= 0 && connectTimeoutMs(me) < Number.MAX_SAFE_INTEGER)) {
    print(me, io, 'stderr', 'Invalid connection timeout for -t.\n');
    io.exit(1);
    return;
  }
  for (const command of me.commands.splice(0))
    for (let count = 0; count < Number(repeats); count++) me.commands.push(command);
  if (me.isTyped) {
    // It connects before it shows its prompt.
    me.connection = { ...me.connection, prompt: io.self };
    me.greetings.push(['PING']);
  }
  sendNext(me, io);
}

const connectTimeoutMs = ({ options }: ClientMemory) => Math.ceil(Number(options.get('-t') ?? 0) * 1_000);

function sendNext(me: ClientMemory, io: Io): void {
  const isGreeting = me.greetings.length > 0;
  const command = me.greetings.shift() ?? me.commands.shift();
  const { database } = me.connection;
  if (command === undefined && me.isTyped) prompt(me, io, `${me.host}:${me.port}${database ? `[${database}]` : ''}> `);
  else if (command === undefined) io.exit(0);
  else {
    const options = {
      tag: { command, isGreeting } satisfies SentCommand,
      timeoutMs: 0,
      connectTimeoutMs: connectTimeoutMs(me),
      readTimeoutMs: isBlocking(command) ? 0 : 60_000,
    };
    io.request(`${me.host}:${me.port}`, { redis: command, ...me.connection }, options);
  }
}

function prompt(me: ClientMemory, io: Io, text: string): void {
  print(me, io, 'stdout', text);
  const terminal = terminalOf(io, me.config?.terminal);
  if (terminal !== undefined) terminal.hasPrompt = true;
}

function onLine({ context: { me, io }, event: { text } }: Args<'STDIN'>): void {
  const words = wordsOf(text);
  if (/^(quit|exit)$/i.test(words[0] ?? '')) io.exit(0);
  else {
    if (words.length > 0) me.commands.push(words);
    sendNext(me, io);
  }
}

function onReply({ context: { me, io }, event: { tag, ok, body, error } }: Args<'REPLY'>): void {
  if (ok && tag !== undefined) me.connection = afterCommand(me.connection, tag.command, body);
  if (ok && tag?.isGreeting) {
    const [name, database] = tag.command;
    if (body.k === 'error' && name !== 'PING')
      print(me, io, 'stderr', `${name === 'SELECT' ? `SELECT ${database}` : name} failed: ${body.text}\n`);
    sendNext(me, io);
    return;
  }
  if (ok) {
    const { options } = me;
    const isRaw = options.has('--raw') || (me.config?.terminal === undefined && !options.has('--no-raw'));
    if (body.k === 'error' && options.has('-e') && !me.isTyped) {
      print(me, io, 'stderr', printReply(body));
      io.exit(1);
      return;
    }
    print(me, io, 'stdout', isRaw ? printReply(body) : showReply(body));
    sendNext(me, io);
    return;
  }
  const why = /no such host/.test(error)
    ? 'Name or service not known'
    : /lookup/.test(error)
      ? 'Temporary failure in name resolution'
      : /refused/.test(error)
        ? 'Connection refused'
        : 'Connection timed out';
  const problem = error.includes('malformed HTTP')
    ? 'Error: Protocol error, got "H" as reply type byte'
    : `Could not connect to Redis at ${me.host}:${me.port}: ${why}`;
  print(me, io, 'stderr', `${problem}\n`);
  if (me.isTyped) prompt(me, io, 'not connected> ');
  else io.exit(1);
}

function print({ config }: ClientMemory, io: Io, stream: 'stdout' | 'stderr', text: string): void {
  if (config?.output !== undefined) writePipe(io, config.output, { stream, text });
  else for (const line of text.replace(/\n$/, '').split('\n')) io.log(line);
}

/** The options that are simulated. The server is never a part of a cluster (`-c`). */
const WITH_VALUE = ['-h', '-p', '-a', '--pass', '-n', '--user', '-r', '-t'];
const SWITCHES = ['--raw', '--no-raw', '--no-auth-warning', '-e', '-c', '-2', '-4'];
const MAX_REPEATS = 100_000;

function readArguments(args: readonly string[]): { options: Map<string, string>; command: string[] } {
  const options = new Map<string, string>();
  let at = 0;
  for (; args[at]?.startsWith('-'); at++)
    options.set(args[at]!, WITH_VALUE.includes(args[at]!) ? (args[++at] ?? '') : '');
  return { options, command: args.slice(at) };
}

export const redisClientProgram: Program = {
  name: 'redis-cli',
  machine: redisClientMachine,
  saving: { version: 1, holdsData: false },
  init: ({ args, env, config }: ProcessStart): ClientMemory => {
    const { options, command } = readArguments(args);
    const own = containerConfigOf(config);
    const typed = (own?.stdin ?? '').split('\n').map((line) => wordsOf(line));
    const commands = command.length > 0 ? [command] : typed.filter((words) => words.length > 0);
    const host = options.get('-h') ?? '127.0.0.1';
    const port = options.get('-p') ?? '6379';
    const password = options.get('-a') ?? options.get('--pass') ?? env['REDISCLI_AUTH'] ?? '';
    const isTyped = commands.length === 0 && own?.keepsStdin === true && own.terminal !== undefined;
    const [user, database] = [options.get('--user'), Number.parseInt(options.get('-n') ?? '', 10)];
    const logsIn = user !== undefined && password !== '';
    const greetings = [
      ...(logsIn ? [['AUTH', user, password]] : []),
      ...(database ? [['SELECT', String(database)]] : []),
    ];
    const connection = { password: logsIn ? '' : password };
    return { config: own, options, host, port, connection, greetings, commands, isTyped };
  },
};
