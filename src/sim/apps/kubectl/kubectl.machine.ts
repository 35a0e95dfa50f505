/** `kubectl` in a container: the same code as on the laptop, with the permissions of the pod's service account. */

import type { ApiConnection, CommandContext, ConnectionTarget, ForwarderOutput } from '../../k8s/kubectl/client.ts';
import { addressOf, type Caller, connectionTo, type ReplyChunk, tlsOf, toWire } from '../../k8s/kubectl/connection.ts';
import { KubectlError, RawExit } from '../../k8s/kubectl/errors.ts';
import { runKubectl } from '../../k8s/kubectl/kubectl.ts';
import { resolvePath } from '../../k8s/kubectl/paths.ts';
import type { Task } from '../../k8s/kubectl/task.ts';
import type { SignalEvent, SystemEvent } from '../../kernel/events.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { ProcessStart, Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { plainServer } from '../../kernel/statechart.ts';
import { isFirstProcess } from '../../lib/linux/process-config.ts';
import { MILLISECOND } from '../../lib/units.ts';
import { KUBERNETES_VERSION } from '../../lib/versions/releases.ts';
import { type ContainerProcessConfig, containerConfigOf } from '../../linux/container/container-process.ts';
import { terminalOf } from '../../linux/container/terminal.ts';
import { containerFiles } from '../shared/container-files.ts';
import { end, print } from '../shared/script-output.ts';
import { atOnce, inboxStream, newTaskMemory, RunningTask, type TaskMemory, takeFrom } from './task.ts';

export interface Kubectl {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly config: ContainerProcessConfig | undefined;
  task: TaskMemory | undefined;
  /** Input that may be incomplete. */
  typed: string;
  /** The call that gets what is typed: `kubectl exec -it`. */
  session: CallId | undefined;
  /** The unfinished last line of output. */
  partial: string;
}

type KubectlEvent =
  /** The tag of a request is the name of the inbox for its results. */
  | SystemEvent<string>
  | SignalEvent<'SIGWINCH'>
  | { readonly type: 'SLEPT'; readonly inbox: string }
  | { readonly type: 'STDIN'; readonly text: string }
  | { readonly type: 'STDIN_EOF' };

const USER_AGENT = `kubectl/${KUBERNETES_VERSION}`;
const INPUT = 'input';
const EXITED = 'exited';

const kubectlMachine = plainServer<Kubectl, KubectlEvent>({
  id: 'kubectl',
  description: "kubectl runs one command in a container, with the pod's service account.",
  start: ({ context: { me, io } }) => void running(me, io),
  on: {
    REPLY: ({ context, event }) => deliver(context, event.tag, { end: event }),
    STREAM: ({ context, event }) => deliver(context, event.tag, { item: event.item }),
    SLEPT: ({ context, event }) => deliver(context, event.inbox, undefined),
    EXITED: ({ context, event }) => deliver(context, EXITED, event.exitCode),
    STDIN: ({ context: { me, io }, event }) => {
      if (me.session === undefined) me.typed += event.text;
      else io.feed(me.session, { stdin: event.text });
    },
    SIGWINCH: ({ context: { me, io } }) => sendSize(me, io),
    STDIN_EOF: ({ context }) => deliver(context, INPUT, context.me.typed),
    // The Go runtime exits on SIGTERM, even as process 1, for which Linux ignores signals without a handler.
    SIGTERM: ({ context: { me, io } }) => io.exit(isFirstProcess(me.config) ? 2 : 143),
  },
});

export const kubectlProgram: Program = {
  name: 'kubectl',
  machine: kubectlMachine,
  init: ({ args: [, ...args], env, config }: ProcessStart): Kubectl => ({
    args,
    env,
    config: containerConfigOf(config),
    task: undefined,
    typed: '',
    session: undefined,
    partial: '',
  }),
};

function deliver({ me, io }: Context<Kubectl, Io>, inbox: string, item: unknown): void {
  running(me, io).deliver(inbox, item, io.wallMs());
}

/** Running generators. A clone of a process's memory has none here, so it creates its own. */
const generators = new WeakMap<TaskMemory, { readonly task: RunningTask; io: Io }>();

function running(me: Kubectl, io: Io): RunningTask {
  me.task ??= newTaskMemory(io.wallMs());
  const known = generators.get(me.task);
  if (known !== undefined) {
    known.io = io;
    return known.task;
  }
  const task = new RunningTask(me.task);
  const live = { task, io };
  generators.set(me.task, live);
  task.start(runKubectl(me.args, contextOf(me, live)), (status) => {
    if (!task.isCatchingUp) end(me, live.io, Number(status), '');
  });
  return task;
}

interface LiveTask {
  readonly task: RunningTask;
  readonly io: Io;
}

function contextOf(me: Kubectl, live: LiveTask): CommandContext {
  const { env, config } = me;
  const files = () => containerFiles({ io: live.io, me: { config, env } });
  const write = (isError: boolean) => (text: string) => {
    if (!live.task.isCatchingUp) print(me, live.io, text, isError);
  };
  const cwd = files().absolute('.');
  const resolve = (path: string) => resolvePath({ cwd, env }, path);
  return {
    fs: {
      readFile: (path) => atOnce(() => files().read(resolve(path)) ?? ''),
      *writeFile(path, text) {
        const problem = yield* atOnce(() => files().write(resolve(path), text));
        if (problem !== undefined) throw new KubectlError(`open ${path}: ${problem.toLowerCase()}`);
      },
      exists: (path) => atOnce(() => files().stat(resolve(path)) !== undefined),
      isDirectory: (path) => atOnce(() => files().stat(resolve(path))?.kind === 'directory'),
      list: (path) => atOnce(() => files().names(resolve(path))),
    },
    env,
    cwd,
    *readStdin() {
      if (config?.stdin !== undefined) return config.stdin;
      return config?.keepsStdin === true ? String(yield* takeFrom(INPUT)) : '';
    },
    stdinIsTerminal: hasTerminal(me),
    stdout: write(false),
    stderr: write(true),
    connect: (target) => connect(me, live, target),
    edit() {
      throw new KubectlError('unable to launch the editor "vi"');
    },
  };
}

function hasTerminal({ config }: Kubectl): boolean {
  return config?.terminal !== undefined && config.keepsStdin && config.stdin === undefined;
}

/** The terminal passes on every key, because the one in the other container edits and echoes the lines. */
function beginSession(me: Kubectl, io: Io, call: CallId): void {
  const terminal = terminalOf(io, me.config?.terminal);
  if (terminal !== undefined) terminal.mode = 'raw';
  me.session = call;
  sendSize(me, io);
}

function endSession(me: Kubectl, io: Io): void {
  const terminal = terminalOf(io, me.config?.terminal);
  if (terminal !== undefined) terminal.mode = 'lines';
  me.session = undefined;
}

function sendSize({ config, session }: Kubectl, io: Io): void {
  const terminal = terminalOf(io, config?.terminal);
  if (session === undefined || terminal === undefined) return;
  const { rows, columns } = terminal;
  io.feed(session, { rows, columns });
}

function connect(me: Kubectl, live: LiveTask, target: ConnectionTarget): ApiConnection {
  let inboxes = 0;
  const caller: Caller = {
    hasTerminal: hasTerminal(me),
    call(address, body, { tls, timeoutMs, handshakeMs, takesKeys }) {
      const inbox = `call ${inboxes++}`;
      let call: CallId | undefined;
      const pieces = inboxStream<ReplyChunk>(
        inbox,
        (piece) => 'end' in piece,
        () => void live.io.cancel(call ?? 0),
      );
      return {
        *next() {
          call ??= yield* atOnce(() => {
            const opened = live.io.request(address, body, { tag: inbox, tls, timeoutMs, handshakeMs });
            if (takesKeys === true) beginSession(me, live.io, opened);
            return opened;
          });
          const piece = yield* pieces.next();
          if (takesKeys === true && (piece === undefined || 'end' in piece))
            yield* atOnce(() => endSession(me, live.io));
          return piece;
        },
        close: () => pieces.close(),
      };
    },
    now: () => live.task.nowMs,
    *sleep(ms) {
      const inbox = `sleep ${inboxes++}`;
      yield* atOnce(() => live.io.setTimer(inbox, Math.round(ms * MILLISECOND), { type: 'SLEPT', inbox }));
      yield* takeFrom(inbox);
    },
  };
  const plain = connectionTo(target, caller, USER_AGENT);
  const address = addressOf(target.server);
  const tls = tlsOf(target);
  const runs = (program: string, { args }: ForwarderOutput, config: object): Task<undefined> =>
    runProcess(me, live, program, args, { ...config, server: address, tls });
  return {
    ...plain,
    forward({ path, headers = {}, addresses, ports, ...output }) {
      const request = toWire({ method: 'POST', path, headers }, target.token, USER_AGENT);
      return runs('kubectl port-forward', output, { request, addresses, ports });
    },
    proxy({ headers, args, stdout, stderr, ...rest }) {
      const { token, impersonate } = toWire({ method: 'GET', path: '/', headers }, target.token, USER_AGENT);
      return runs('kubectl proxy', { args, stdout, stderr }, { as: { token, impersonate }, ...rest });
    },
  };
}

/** Port forwarding and the proxy run as separate processes, as on the laptop, with the output of kubectl. */
function* runProcess(
  me: Kubectl,
  live: LiveTask,
  program: string,
  args: readonly string[],
  config: object,
): Task<undefined> {
  yield* atOnce(() => {
    const name = `${live.io.self.slice(live.io.host.length + 1)}/${program.replace(' ', '-')}`;
    const log = me.config?.output?.name ?? '';
    live.io.spawn({ name, program, args, log, isInside: true, config: { ...config, isLogged: true } });
  });
  // The process has printed the error.
  throw new RawExit('', Number(yield* takeFrom(EXITED)));
}
