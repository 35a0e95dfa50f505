/** busybox: `sh -c …`, `sleep 3600` and other commands, all in one binary. */

import type { SignalEvent, SystemEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { ProcessStart, Program } from '../../kernel/kernel.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { type ActionArgs, plainServer } from '../../kernel/statechart.ts';
import { isRawText } from '../../lib/network/raw-text.ts';
import { baseName } from '../../lib/paths.ts';
import { containerHost, runShell } from '../../linux/container/container-host.ts';
import { containerConfigOf, freeMemoryOf } from '../../linux/container/container-process.ts';
import type { ContainerShell } from '../../linux/container/container-run.ts';
import { workingDirectory } from '../../linux/container/tools/container-image.ts';
import { continueNodeCommand } from '../../linux/container/tools/node-commands.ts';
import { makeDirectory, stat } from '../../sh/files.ts';
import { redrawPrompt } from '../../sh/interactive/interactive.ts';
import { pushArgv } from '../../sh/interpreter/frames.ts';
import { taskRows } from '../../sh/interpreter/process-list.ts';
import { sessionOf } from '../../sh/session.ts';
import { END } from '../../sh/streams.ts';
import { newShellMemory, newTask, type Stream, withName } from '../../sh/task.ts';
import type { Commands } from '../../sh/tool.ts';
import { continueFetch } from '../../sh/tools/network/http-client.ts';
import { homeDirectory } from '../../sh/tools/system/accounts.ts';
import { continueQuestion } from '../shared/databases/question.ts';
import { isHttpRequest } from '../shared/server.ts';

type BusyboxEvent =
  /** The tag of a request is the pid of the task that waits for it. */
  | SystemEvent<number>
  | SignalEvent<'SIGWINCH'>
  | { readonly type: 'WOKEN' }
  /** A signal to one of its tasks, sent by another process of the container. */
  | { readonly type: 'SIGNAL'; readonly pid: number; readonly signal: string }
  /** Input from a client, and its end. */
  | { readonly type: 'STDIN'; readonly text: string }
  | { readonly type: 'STDIN_EOF' };

type ShellContext = Context<ContainerShell, Io>;
type Args<Type extends BusyboxEvent['type']> = ActionArgs<ContainerShell, BusyboxEvent, Type>;

function defineMachine(commands: Commands) {
  /** Runs the tasks until all of them wait again. */
  const resume = ({ me, io }: ShellContext) => runShell(me, io, commands);

  function begin({ context }: { readonly context: ShellContext }): void {
    const { me, io } = context;
    const task = me.tasks.get(me.first)!;
    const run = { me, io: containerHost(io), task };
    task.cwd = workingDirectory(run);
    if (!task.vars.has('HOME')) {
      task.vars.set('HOME', homeDirectory(run));
      task.exported = withName(task.exported, 'HOME');
    }
    // containerd creates a missing working directory.
    if (task.cwd !== '/' && stat(run, task.cwd) === undefined) makeDirectory(run, task.cwd);
    resume(context);
  }

  function takeResponse({ context, event }: Args<'REPLY' | 'STREAM' | 'CONNECTED'>): void {
    const wait = context.me.tasks.get(Number(event.tag))?.wait;
    if (wait?.k === 'fetch') continueFetch(wait.fetch, containerHost(context.io), event);
    if (wait?.k === 'question' && event.type === 'REPLY') continueQuestion(wait.question, context.io, event);
    if (event.type !== 'CONNECTED') continueNodeCommand(context.me, event);
    resume(context);
  }

  function accept({ context, event: { call, port, body } }: Args<'REQUEST'>): void {
    const { me, io } = context;
    if (isHttpRequest(body)) me.asked.push({ call, port, request: body });
    else if (isRawText(body)) me.asked.push({ call, port, request: { method: '', path: '', body: body.text } });
    else io.cancel(call, 'connection reset by peer');
    resume(context);
  }

  function wakeReaders({ context }: Args<'FILE_CHANGED' | 'OUTPUT'>): void {
    for (const task of context.me.tasks.values())
      if (task.wait?.k === 'file' || task.wait?.k === 'process') task.wait = undefined;
    resume(context);
  }

  function takeInput({ context, event }: Args<'STDIN' | 'STDIN_EOF'>): void {
    const { me, io } = context;
    const stream = inputOf(me);
    if (stream?.k !== 'terminal') return;
    // Programs outside of busybox read the input themselves.
    const reader = [...me.tasks.values()].find(({ wait, files }) => wait?.k === 'process' && files[0] === stream);
    if (reader?.wait?.k === 'process' && (me.config?.terminal !== undefined || reader.wait.sharesInput)) {
      io.send(reader.wait.process, event);
      // The end of a pipe is its end for this shell too.
      if (event.type === 'STDIN' || me.config?.terminal !== undefined) return;
    }
    if (event.type === 'STDIN') stream.text += event.text;
    else if (me.config?.terminal === undefined) stream.hasEnded = true;
    else stream.text += END;
    resume(context);
  }

  function signalTask(context: ShellContext, pid: number, signal: string): void {
    context.me.tasks.get(pid)?.signals.push(signal);
    resume(context);
  }

  /** Ctrl-C interrupts all foreground processes. */
  function interrupt({ context, event }: Args<'SIGINT' | 'SIGQUIT'>): void {
    const { me, io } = context;
    const jobs = backgroundTasks(me);
    // A shell in another root directory reads from the same terminal and handles the key itself.
    const inner = [...me.tasks.values()].find(
      ({ pid, wait }) => wait?.k === 'process' && wait.isShell && !jobs.has(pid),
    );
    if (inner?.wait?.k === 'process') {
      io.send(inner.wait.process, event);
      return;
    }
    for (const task of me.tasks.values()) if (!jobs.has(task.pid)) task.signals.push(event.type.slice(3));
    resume(context);
  }

  return plainServer<ContainerShell, BusyboxEvent>({
    id: 'busybox',
    description: 'A shell or one of its tools runs in a container, with all the jobs and pipelines that it starts.',
    start: begin,
    on: {
      WOKEN: ({ context }) => resume(context),
      REPLY: takeResponse,
      STREAM: takeResponse,
      CONNECTED: takeResponse,
      FILE_CHANGED: wakeReaders,
      OUTPUT: wakeReaders,
      REQUEST: accept,
      EXITED: ({ context, event }) => {
        context.me.exited.set(event.process, event.exitCode);
        freeMemoryOf(context.io, context.me.config, event.process);
        resume(context);
      },
      SIGTERM: ({ context }) => signalTask(context, context.me.first, 'TERM'),
      SIGHUP: ({ context }) => signalTask(context, context.me.first, 'HUP'),
      SIGINT: interrupt,
      SIGQUIT: interrupt,
      SIGWINCH: redraw,
      SIGNAL: ({ context, event }) => signalTask(context, event.pid, event.signal),
      STDIN: takeInput,
      STDIN_EOF: takeInput,
    },
  });
}

function redraw({ context: { me, io }, event }: Args<'SIGWINCH'>): void {
  for (const { wait } of me.tasks.values()) if (wait?.k === 'process') io.send(wait.process, event);
  for (const task of me.tasks.values()) redrawPrompt({ me, io: containerHost(io), task });
}

function inputOf(me: ContainerShell): Stream | undefined {
  return me.tasks.get(me.first)?.files[0];
}

/** Background jobs of interactive shells, with their child processes. */
function backgroundTasks({ tasks }: ContainerShell): ReadonlySet<number> {
  const found = new Set<number>();
  for (const { pid, parent, isInteractive, jobs } of tasks.values()) {
    if (isInteractive) for (const job of jobs) found.add(job);
    if (found.has(parent)) found.add(pid);
  }
  return found;
}

/** What waits for input, once everything typed has been read: a shell at its prompt, a shell within an unfinished command, or another program. */
export function terminalReader(me: ContainerShell): 'shell' | 'unfinished' | 'program' | undefined {
  const input = inputOf(me);
  if (input?.k !== 'terminal' || input.text !== '') return undefined;
  const reader = [...me.tasks.values()].find(({ wait, files }) => wait?.k === 'input' && files[wait.fd] === input);
  if (reader === undefined) return undefined;
  const frame = reader.frames.at(-1);
  if (frame?.k !== 'command' || frame.tool !== 'sh-inside') return 'program';
  return sessionOf({ task: reader })?.text ? 'unfinished' : 'shell';
}

/** @param commands  everything that the shell can run */
export function defineBusybox(commands: Commands): Program {
  return {
    name: 'busybox',
    machine: defineMachine(commands),
    saving: { version: 1, holdsData: true },
    parts: (memory: ContainerShell) => taskRows(memory, 0),
    init: initialMemory,
  };
}

function initialMemory({ args, env, config: given }: ProcessStart): ContainerShell {
  const config = containerConfigOf(given);
  const first = config?.pid ?? 1;
  const input: Stream =
    config?.keepsStdin === true
      ? { k: 'terminal', text: config.stdin ?? '', hasEnded: false }
      : config?.stdin === undefined
        ? { k: 'device', name: 'null' }
        : { k: 'text', text: config.stdin, at: 0 };
  const vars = new Map(Object.entries(env));
  const task = newTask(first, 0, 0, {
    files: [input, { k: 'console', to: 'stdout' }, { k: 'console', to: 'stderr' }],
    cwd: '/',
    vars,
    exported: new Set(vars.keys()),
    umask: 0o022,
  });
  const name = baseName(args[0] ?? '');
  task.isBash = name === 'bash';
  task.title = args.join(' ');
  pushArgv(task, /^(sh|ash|bash)$/.test(name) ? ['sh-inside', ...args.slice(1)] : args);
  return newShellMemory(config, task);
}
