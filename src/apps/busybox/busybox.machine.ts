/** busybox: `sh -c …`, `sleep 3600` and other commands, all in one binary. */
import type { AppRequest } from '../../k8s/api/http.ts';
import type { Io } from '../../kernel/io.ts';
import type { ProcessStart, Program } from '../../kernel/kernel.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import { isRawText } from '../../lib/raw-text.ts';
import { COMMANDS } from '../../linux/container/container-commands.ts';
import { containerHost, runShell } from '../../linux/container/container-host.ts';
import { containerConfigOf } from '../../linux/container/container-process.ts';
import { workingDirectory } from '../../linux/container/tools/container-image.ts';
import { makeDirectory, stat } from '../../sh/files.ts';
import { redrawPrompt } from '../../sh/interactive/interactive.ts';
import { pushArgv } from '../../sh/interpreter/frames.ts';
import { taskRows } from '../../sh/interpreter/process-list.ts';
import { END } from '../../sh/streams.ts';
import { newShellMemory, newTask, type ShellMemory, type Stream, withName } from '../../sh/task.ts';
import { continueFetch } from '../../sh/tools/network/http-client.ts';
import { homeDirectory } from '../../sh/tools/system/accounts.ts';
import { continueQuestion } from '../shared/databases/question.ts';

type BusyboxEvent =
  | { type: 'WOKEN' }
  | { type: 'REPLY'; call: number; tag: unknown; ok: boolean }
  | { type: 'STREAM'; call: number; tag: unknown }
  | { type: 'CONNECTED'; tag: unknown; ok: boolean }
  | { type: 'FILE_CHANGED'; path: string }
  | { type: 'OUTPUT'; pipe: string }
  | { type: 'REQUEST'; call: number; port: number; body: AppRequest }
  | { type: 'EXITED'; process: string; exitCode: number }
  | { type: 'SIGTERM' }
  | { type: 'SIGINT' }
  | { type: 'SIGHUP' }
  | { type: 'SIGQUIT' }
  | { type: 'SIGWINCH' }
  /** A signal to one of its tasks, sent by another process of the container. */
  | { type: 'SIGNAL'; pid: number; signal: string }
  /** Input from a client, and its end. */
  | { type: 'STDIN'; text: string }
  | { type: 'STDIN_EOF' };

type Args = { context: Context<ShellMemory, Io>; event: BusyboxEvent };

export const busyboxMachine = setup({
  types: {} as { context: Context<ShellMemory, Io>; events: BusyboxEvent },
  actions: {
    begin: ({ context: { me, io } }) => {
      const task = me.tasks.get(me.first)!;
      const run = { me, io: containerHost(io), task };
      task.cwd = workingDirectory(run);
      if (!task.vars.has('HOME')) {
        task.vars.set('HOME', homeDirectory(run));
        task.exported = withName(task.exported, 'HOME');
      }
      // containerd creates a missing working directory.
      if (task.cwd !== '/' && stat(run, task.cwd) === undefined) makeDirectory(run, task.cwd);
      runShell(me, io, COMMANDS);
    },
    run: ({ context: { me, io } }) => runShell(me, io, COMMANDS),
    answer: ({ context: { me, io }, event }: Args) => {
      if (event.type !== 'REPLY' && event.type !== 'CONNECTED' && event.type !== 'STREAM') return;
      const wait = me.tasks.get(Number(event.tag))?.wait;
      if (wait?.k === 'fetch') continueFetch(wait.fetch, containerHost(io), event as unknown as KernelEvent);
      if (wait?.k === 'question' && event.type !== 'STREAM')
        continueQuestion(wait.question, io, event as unknown as KernelEvent);
      runShell(me, io, COMMANDS);
    },
    accept: ({ context: { me, io }, event }: Args) => {
      if (event.type !== 'REQUEST') return;
      const { call, port, body } = event;
      if (typeof body?.path === 'string') me.asked.push({ call, port, request: body });
      else if (isRawText(body)) me.asked.push({ call, port, request: { method: '', path: '', body: body.text } });
      else io.cancel(call, 'connection reset by peer');
      runShell(me, io, COMMANDS);
    },
    childEnded: ({ context: { me, io }, event }: Args) => {
      if (event.type === 'EXITED') me.exited.set(event.process, event.exitCode);
      runShell(me, io, COMMANDS);
    },
    follow: ({ context: { me, io } }) => {
      for (const task of me.tasks.values())
        if (task.wait?.k === 'file' || task.wait?.k === 'process') task.wait = undefined;
      runShell(me, io, COMMANDS);
    },
    input: ({ context: { me, io }, event }: Args) => {
      const stream = inputOf(me);
      if (stream?.k !== 'terminal') return;
      // Programs outside of busybox read the input themselves.
      const reader = [...me.tasks.values()].find(({ wait, files }) => wait?.k === 'process' && files[0] === stream);
      if (reader?.wait?.k === 'process' && me.config?.terminal !== undefined) {
        io.send(reader.wait.process, event);
        return;
      }
      if (event.type === 'STDIN') stream.text += event.text;
      else if (me.config?.terminal === undefined) stream.hasEnded = true;
      else stream.text += END;
      runShell(me, io, COMMANDS);
    },
    signal: ({ context: { me, io }, event }: Args) => {
      me.tasks.get(me.first)?.signals.push(event.type.slice(3));
      runShell(me, io, COMMANDS);
    },
    signalTask: ({ context: { me, io }, event }: Args) => {
      if (event.type === 'SIGNAL') me.tasks.get(event.pid)?.signals.push(event.signal);
      runShell(me, io, COMMANDS);
    },
    /** Ctrl-C interrupts all foreground processes. */
    interrupt: ({ context: { me, io }, event }: Args) => {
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
      runShell(me, io, COMMANDS);
    },
    showAgain: ({ context: { me, io }, event }) => {
      for (const { wait } of me.tasks.values()) if (wait?.k === 'process') io.send(wait.process, event);
      for (const task of me.tasks.values()) redrawPrompt({ me, io: containerHost(io), task });
    },
  },
}).createMachine({
  id: 'busybox',
  context: givenByKernel,
  initial: 'Running',
  states: {
    Running: {
      entry: 'begin',
      on: {
        WOKEN: { actions: 'run' },
        REPLY: { actions: 'answer' },
        STREAM: { actions: 'answer' },
        CONNECTED: { actions: 'answer' },
        FILE_CHANGED: { actions: 'follow' },
        OUTPUT: { actions: 'follow' },
        REQUEST: { actions: 'accept' },
        EXITED: { actions: 'childEnded' },
        SIGTERM: { actions: 'signal' },
        SIGHUP: { actions: 'signal' },
        SIGINT: { actions: 'interrupt' },
        SIGQUIT: { actions: 'interrupt' },
        SIGWINCH: { actions: 'showAgain' },
        SIGNAL: { actions: 'signalTask' },
        STDIN: { actions: 'input' },
        STDIN_EOF: { actions: 'input' },
      },
    },
  },
});

function inputOf(me: ShellMemory): Stream | undefined {
  return me.tasks.get(me.first)?.files[0];
}

/** Background jobs of interactive shells, with their child processes. */
function backgroundTasks({ tasks }: ShellMemory): ReadonlySet<number> {
  const found = new Set<number>();
  for (const { pid, parent, isInteractive, jobs } of tasks.values()) {
    if (isInteractive) for (const job of jobs) found.add(job);
    if (found.has(parent)) found.add(pid);
  }
  return found;
}

/** Whether a shell at its prompt or another program waits for input, once everything typed has been read. */
export function terminalReader(me: ShellMemory): 'shell' | 'program' | undefined {
  const input = inputOf(me);
  if (input?.k !== 'terminal' || input.text !== '') return undefined;
  const reader = [...me.tasks.values()].find(({ wait, files }) => wait?.k === 'input' && files[wait.fd] === input);
  if (reader === undefined) return undefined;
  const frame = reader.frames.at(-1);
  return frame?.k === 'command' && frame.tool === 'sh-inside' ? 'shell' : 'program';
}

export const busyboxProgram: Program = {
  name: 'busybox',
  machine: busyboxMachine,
  saving: { version: 1, holdsData: true },
  parts: (memory) => taskRows(memory as ShellMemory, 0),
  init: ({ args, env, config: given }: ProcessStart): ShellMemory => {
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
    const name = args[0] ?? '';
    task.isBash = name === 'bash';
    task.title = args.join(' ');
    pushArgv(task, /^(sh|ash|bash)$/.test(name) ? ['sh-inside', ...args.slice(1)] : args);
    return newShellMemory(config, task);
  },
};
