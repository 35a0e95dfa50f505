/** node: runs short scripts (`-e`, `-p`, a file, or standard input) with timers and HTTP servers. */

import type { SystemEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { ProcessStart, Program } from '../../kernel/kernel.ts';
import { type ActionArgs, plainServer } from '../../kernel/statechart.ts';
import { isStackOverflow } from '../../lib/engine/stack-overflow.ts';
import { LimitError } from '../../lib/limit.ts';
import { isFirstProcess } from '../../lib/linux/process-config.ts';
import { type ContainerProcessConfig, containerConfigOf } from '../../linux/container/container-process.ts';
import { type ContainerFiles, containerFiles } from '../shared/container-files.ts';
import { call as callFunction, runProgram } from '../shared/javascript/evaluate.ts';
import { Busy, type Evaluation, Exit, NotSimulated, Thrown } from '../shared/javascript/evaluation.ts';
import { inspect } from '../shared/javascript/inspect.ts';
import { exchangeOf, globalsFor, natives, type Pending } from '../shared/javascript/library.ts';
import { parseJavaScript, TOO_DEEP } from '../shared/javascript/parse.ts';
import type { Fields, Scope, Value } from '../shared/javascript/values.ts';
import { end, print } from '../shared/script-output.ts';
import { isHttpRequest, refuseOtherProtocol } from '../shared/server.ts';

interface NodeMemory {
  readonly args: readonly string[];
  readonly version: string;
  readonly config: ContainerProcessConfig | undefined;
  readonly env: Readonly<Record<string, string>>;
  readonly hostname: string;
  readonly globals: Fields;
  readonly scope: Scope;
  readonly pending: Pending;
  script: string;
  /** The unfinished last line of output. */
  partial: string;
  /** Stuck in an endless loop, so it no longer responds. */
  isBusy: boolean;
}

type NodeEvent = SystemEvent | { readonly type: 'STDIN_EOF' } | { readonly type: 'TIMER'; readonly id: number };
type Args<Type extends NodeEvent['type']> = ActionArgs<NodeMemory, NodeEvent, Type>;

const nodeMachine = plainServer<NodeMemory, NodeEvent>({
  id: 'node',
  description: 'Node.js runs a script, then its timers and HTTP servers until none is left.',
  start: ({ context: { me, io } }) => begin(me, io),
  on: {
    REQUEST: serve,
    TIMER: fireTimer,
    STDIN_EOF: () => {},
    SIGTERM: ({ context: { me, io } }) => signal(me, io, 'SIGTERM', 143),
    SIGINT: ({ context: { me, io } }) => signal(me, io, 'SIGINT', 130),
  },
});

export const nodeProgram: Program = {
  name: 'node',
  machine: nodeMachine,
  saving: { version: 1, holdsData: true },
  init: ({ args, env, host, config }: ProcessStart): NodeMemory => {
    const version = env['NODE_VERSION'] ?? '24.0.0';
    const container = containerConfigOf(config);
    const words = args.filter(
      (arg, i) => !/^(-e|--eval|-p|--print)$/.test(arg) && !/^(-e|--eval|-p|--print)$/.test(args[i - 1] ?? ''),
    );
    return {
      args,
      version,
      config: container,
      env,
      hostname: env['HOSTNAME'] ?? host,
      globals: globalsFor({
        argv: ['/usr/local/bin/node', ...words],
        env,
        version,
        pid: container?.pid ?? 1,
      }),
      scope: { variables: new Map(), above: undefined },
      pending: { timers: new Map(), servers: new Map(), signals: new Map(), soon: [], nextTimer: 1 },
      script: '',
      partial: '',
      isBusy: false,
    };
  },
};

function filesOf({ config, env }: NodeMemory, io: Io): ContainerFiles {
  return containerFiles({ io, me: { config, env } });
}

function begin(me: NodeMemory, io: Io): void {
  const [first = '', ...rest] = me.args;
  if (first === '--version' || first === '-v') end(me, io, 0, `v${me.version}\n`, false);
  else if (/^(-e|--eval|-p|--print|-pe)$/.test(first)) start(me, io, rest[0] ?? '', first.includes('p'));
  else if (first.startsWith('-') && first !== '-') end(me, io, 64, `not simulated: node ${first}\n`);
  else if (first !== '' && first !== '-') {
    const text = filesOf(me, io).read(first);
    if (text !== undefined) start(me, io, text, false);
    else
      end(
        me,
        io,
        1,
        `node:internal/modules/cjs/loader:1386\n  throw err;\n  ^\n\nError: Cannot find module '${filesOf(me, io).absolute(first)}'\n\nNode.js v${me.version}\n`,
      );
  } else if (me.config?.stdin !== undefined) start(me, io, me.config.stdin, false);
  // Without a terminal, standard input is empty, so it exits.
  else if (me.config?.keepsStdin !== true) io.exit(0);
}

function start(me: NodeMemory, io: Io, text: string, prints: boolean): void {
  const parsed = parseJavaScript(text);
  me.script = text;
  if (!parsed.ok) {
    const at = `[eval]:${parsed.line}\n${lineOf(text, parsed.line)}\n${' '.repeat(parsed.column)}^\n`;
    if (parsed.message === TOO_DEEP) end(me, io, 64, `not simulated: ${TOO_DEEP}\n`);
    else end(me, io, 1, `${at}\nSyntaxError: ${parsed.message}\n\nNode.js v${me.version}\n`);
    return;
  }
  attempt(me, io, (run) => {
    runProgram(run, parsed.program, me.scope);
    if (prints) print(me, io, `${typeof run.last === 'string' ? run.last : inspect(run.last)}\n`, false);
  });
}

function lineOf(text: string, line: number): string {
  return text.split('\n')[line - 1] ?? '';
}

/** Runs a part of the script. The process exits when no timer or server is left. */
function attempt(me: NodeMemory, io: Io, work: (run: Evaluation) => void): void {
  if (me.isBusy) return;
  const { pending } = me;
  const files = filesOf(me, io);
  const run: Evaluation = {
    globals: me.globals,
    steps: 0,
    last: undefined,
    depth: 0,
    deepest: 0,
    line: 1,
    callNative(name, self, args) {
      const { hostname } = me;
      const printOut = (text: string, isError: boolean) => print(me, io, text, isError);
      return natives[name]!({ io, files, pending, line: run.line, hostname, print: printOut }, self, args);
    },
  };
  try {
    work(run);
    for (let next = pending.soon.shift(); next !== undefined; next = pending.soon.shift())
      callFunction(run, next.run, undefined, next.args);
    if (pending.timers.size === 0 && pending.servers.size === 0) end(me, io, 0, '');
  } catch (problem) {
    if (problem instanceof Exit) end(me, io, problem.status, '');
    else if (problem instanceof NotSimulated)
      end(me, io, 64, `not simulated: this script, from line ${problem.line} on\n`);
    else if (problem instanceof Thrown) end(me, io, 1, uncaught(me, problem.value, problem.line));
    else if (problem instanceof LimitError) end(me, io, 64, `${problem.message}\n`);
    else if (isStackOverflow(problem)) end(me, io, 64, 'not simulated: so much data or nesting in a script\n');
    else if (problem instanceof Busy) {
      me.isBusy = true;
      io.spin(1);
    } else throw problem;
  }
}

function uncaught(me: NodeMemory, value: Value, line: number): string {
  return `[eval]:${line}\n${lineOf(me.script, line)}\n^\n\n${typeof value === 'string' ? value : inspect(value)}:${line}\n\nNode.js v${me.version}\n`;
}

function fireTimer({ context: { me, io }, event: { id } }: Args<'TIMER'>): void {
  const timer = me.pending.timers.get(id);
  if (timer === undefined) return;
  if (timer.everyUs === undefined) me.pending.timers.delete(id);
  else io.setTimer(`timer ${id}`, timer.everyUs, { type: 'TIMER', id });
  attempt(me, io, (run) => callFunction(run, timer.run, undefined, timer.args));
}

function serve({ context: { me, io }, event: { call, fromIp, port, body } }: Args<'REQUEST'>): void {
  if (!isHttpRequest(body)) refuseOtherProtocol(io, call, body, 'Connection: close\r\n\r\n');
  else
    attempt(me, io, (run) =>
      callFunction(run, me.pending.servers.get(port)?.['handler'], undefined, exchangeOf(call, fromIp, body)),
    );
}

/** Signals without a handler in the script end node, except as process 1, for which Linux ignores them. */
function signal(me: NodeMemory, io: Io, name: string, status: number): void {
  const handler = me.pending.signals.get(name);
  if (handler !== undefined) attempt(me, io, (run) => callFunction(run, handler, undefined, [name]));
  else if (!isFirstProcess(me.config)) io.exit(status);
}
