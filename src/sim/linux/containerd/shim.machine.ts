/**
 * The shim of one pod (containerd-shim-runc-v2): parent of the pod's processes, so that they survive a restart of containerd.
 * It holds the pod's network and cgroups, replaces the pause container, and keeps the exit status of tasks.
 */

import type { ContainerUser, Expected, StreamInput } from '../../k8s/api/protocols/cri.ts';
import { nodeMemory } from '../../k8s/api/protocols/node-memory.ts';
import type { CpuShare } from '../../kernel/cpu.ts';
import type { FileChangedEvent } from '../../kernel/events.ts';
import type { Io, Mount } from '../../kernel/io.ts';
import type { ProcessStart, Program } from '../../kernel/kernel.ts';
import { drainPipe, type Piece } from '../../kernel/pipe.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import { type ActionArgs, plainServer } from '../../kernel/statechart.ts';
import { typeKeys } from '../../lib/linux/line-discipline.ts';
import { endPod } from '../cgroups/oom-killer.ts';
import type { Confinement } from '../container/confinement.ts';
import type { ContainerProcessConfig } from '../container/container-process.ts';
import { HOST_PIDS } from '../container/container-processes.ts';
import { auditLine, STARTING, verdictOn } from '../container/seccomp.ts';
import { takesScript } from '../container/takes-script.ts';
import { closeTerminal, openTerminal, terminalOf } from '../container/terminal.ts';
import type { ContainerdEvent } from './containerd.machine.ts';
import {
  chargeFiles,
  chargeProcess,
  chargeTask,
  leavesRoomToStart,
  limitTask,
  type MemoryEvent,
  type MemorySpec,
  unchargeProcess,
  unchargeTask,
} from './task-memory.ts';

export interface TaskLimits {
  readonly memoryLimitBytes: number;
  readonly cpu: CpuShare;
}

/** A container's main process, as containerd asks the shim to start it. */
export interface TaskSpec extends TaskLimits, MemorySpec {
  /** Tag of the image. */
  readonly tag: string;
  /** Candidates for the process name; the first free one is used. */
  readonly names: readonly string[];
  readonly program: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly log: string;
  readonly stdin: boolean;
  readonly tty?: true;
  readonly user?: ContainerUser;
  readonly confinement?: Confinement;
  readonly expected?: Expected;
  /** Name of a PID namespace that it shares; by default, it has its own. */
  readonly pidNamespace?: string;
}

export interface Task {
  readonly container: string;
  spec: TaskSpec;
  readonly process: string;
  readonly pid: number;
  oomKilled: boolean;
  running: boolean;
  exitCode: number;
  finishedAtMs: number;
}

/** A command that containerd asks the shim to run in a running container. */
export type ExecSpec = {
  readonly id: number;
  readonly program: string;
  readonly args: readonly string[];
  readonly stdin?: string | undefined;
  /** More input may follow. */
  readonly keepsStdin: boolean;
  readonly tty: boolean;
  /** Started by a probe or a lifecycle hook. */
  readonly isProbe?: true;
};

/** Environment of programs with a terminal. */
export const TERMINAL = Object.freeze({ TERM: 'xterm' });

interface Exec {
  readonly id: number;
  readonly container: string;
  /** Pipe for its output, and name of the log for programs that only write a log. */
  readonly pipe: string;
  readonly terminal: string | undefined;
  /** Its caller has its exit status. Processes that it started in the background may still run. */
  isDone?: true;
}

/** A command that starts only when its input is complete. */
interface Gathering {
  readonly container: string;
  readonly spec: ExecSpec;
  text: string;
}

export interface ShimMemory {
  readonly sandbox: string;
  readonly containerd: string;
  /** IP address of the pod; empty with hostNetwork. */
  readonly ip: string;
  readonly tasks: Map<string, Task>;
  /** Process → command started by exec. */
  readonly execs: Map<string, Exec>;
  readonly gathering: Map<number, Gathering>;
  /** Pid of the newest container that shares a PID namespace; 1 is the pause container. */
  lastPid: number;
  /** tmpfs directories of the pod → bytes in them. */
  readonly memoryFiles: Map<string, number>;
  /** Tasks that were running when the cluster was saved. */
  readonly running?: readonly TaskSpec[];
  /** Commands that were running then. */
  readonly runningExecs?: readonly (ExecSpec & { readonly container: string })[];
}

export type ShimEvent =
  | { type: 'CONNECT' }
  | { type: 'START_TASK'; spec: TaskSpec }
  | { type: 'KILL_TASK'; container: string; signal: 'SIGTERM' | 'SIGKILL' }
  | { type: 'UPDATE_TASK'; container: string; limits: TaskLimits }
  | { type: 'DELETE_TASK'; container: string }
  | { type: 'TYPED'; container: string; exec?: number; input: StreamInput }
  | { type: 'HANG_UP'; container: string; exec: number }
  | ({ type: 'EXEC'; container: string } & ExecSpec)
  | { type: 'EXEC_DETACHED'; process: string; exitCode: number }
  | { type: 'OUTPUT'; pipe: string }
  | FileChangedEvent
  | MemoryEvent
  | { type: 'MEMORY_FREED'; container: string; process: string }
  | { type: 'EXITED'; process: string; tag: unknown; exitCode: number; signal?: string }
  | { type: 'SHUTDOWN' }
  | { type: 'SIGTERM' };

type Args<Type extends ShimEvent['type']> = ActionArgs<ShimMemory, ShimEvent, Type>;

export const shimMachine = plainServer<ShimMemory, ShimEvent>({
  id: 'containerd-shim',
  description:
    'Runs the processes of one pod as their parent, enforces their memory limits, and reports their exits to containerd.',
  start: ({ context }) => resumeTasks(context.me, context.io),
  on: {
    CONNECT: ({ context }) => report(context.me, context.io),
    START_TASK: ({ context, event }) => createTask(context.me, context.io, event.spec),
    KILL_TASK: killTask,
    UPDATE_TASK: updateTask,
    TYPED: ({ context, event }) => passInput(context.me, context.io, event),
    HANG_UP: hangUp,
    DELETE_TASK: ({ context, event }) => context.me.tasks.delete(event.container),
    EXEC: ({ context, event }) => exec(context.me, context.io, event.container, event),
    EXEC_DETACHED: ({ context, event }) => finishExec(context.me, context.io, event.process, event.exitCode),
    OUTPUT: ({ context, event }) => forwardOutput(context.me, context.io, event.pipe),
    FILE_CHANGED: ({ context, event }) => {
      forwardOutput(context.me, context.io, event.path);
      chargeFiles(context.me, context.io, event);
    },
    MEMORY: ({ context, event }) => chargeProcess(context.me, context.io, event),
    MEMORY_FREED: ({ context, event }) => unchargeProcess(context.me, context.io, event.container, event.process),
    EXITED: exited,
    SHUTDOWN: shutDown,
    // Its pod must outlive a stop of containerd.
    SIGTERM: () => undefined,
  },
});

export const shimProgram: Program = {
  name: 'containerd-shim',
  machine: shimMachine,
  init: ({ config }: ProcessStart): ShimMemory => ({
    ...(config as Pick<ShimMemory, 'sandbox' | 'containerd' | 'ip' | 'running' | 'runningExecs'>),
    tasks: new Map(),
    execs: new Map(),
    gathering: new Map(),
    lastPid: 1,
    memoryFiles: new Map(),
  }),
};

function notifyContainerd(me: ShimMemory, io: Io, event: ContainerdEvent): void {
  io.send(me.containerd, event);
}

function resumeTasks(me: ShimMemory, io: Io): void {
  for (const spec of me.running ?? []) startTask(me, io, spec);
  for (const spec of me.runningExecs ?? []) exec(me, io, spec.container, spec);
  // The clients of these commands are gone, so the shim reports no result for them.
  for (const command of me.execs.values()) command.isDone = true;
}

/** Reports the state of all tasks after containerd has (re)started. */
function report(me: ShimMemory, io: Io): void {
  const tasks = [...me.tasks.values()].map(({ container, process, running, exitCode, oomKilled, finishedAtMs }) => ({
    container,
    process,
    running,
    exitCode,
    oomKilled,
    finishedAtMs,
  }));
  const lastExec = Math.max(0, ...[...me.execs.values()].map(({ id }) => id));
  notifyContainerd(me, io, { type: 'SHIM_TASKS', sandbox: me.sandbox, tasks, lastExec });
}

/** @source runc libcontainer/process_linux.go */
const INIT_KILLED = 'container init was OOM-killed (memory limit too low?)';

function createTask(me: ShimMemory, io: Io, spec: TaskSpec): void {
  if (leavesRoomToStart(me, io, spec)) startTask(me, io, spec);
  else notifyContainerd(me, io, { type: 'TASK_FAILED', container: spec.container, error: INIT_KILLED });
}

function startTask(me: ShimMemory, io: Io, spec: TaskSpec): void {
  if (spec.pidNamespace !== undefined) me.lastPid += PIDS_PER_START;
  const pid = firstPid(spec) + (spec.pidNamespace === undefined ? 1 : me.lastPid);
  const config: ContainerProcessConfig = {
    shim: io.self,
    container: spec.container,
    ...pidsOf(spec, pid),
    tag: spec.tag,
    isInit: true,
    keepsStdin: spec.stdin,
    ...(spec.user && { user: spec.user }),
    ...(spec.confinement && { confinement: spec.confinement }),
    ...(spec.expected && { expected: spec.expected }),
    ...(spec.tty && { terminal: spec.container, screen: { name: screenOf(spec.container), reader: io.self } }),
  };
  if (spec.tty) openTerminal(io, spec.container);
  let error = '';
  for (const name of spec.names) {
    const result = io.spawn({
      name,
      program: spec.program,
      args: spec.args,
      env: spec.env,
      mounts: [...spec.mounts, ...otherRoots(me, spec)],
      log: spec.log,
      tag: spec.container,
      cpu: spec.cpu,
      config,
      ...(me.ip === '' ? {} : { ip: me.ip }),
    });
    if (result.ok) {
      const task: Task = {
        container: spec.container,
        spec,
        process: result.process,
        pid,
        oomKilled: false,
        running: true,
        exitCode: 0,
        finishedAtMs: 0,
      };
      me.tasks.set(spec.container, task);
      auditStart(io, spec, pid);
      notifyContainerd(me, io, { type: 'TASK_STARTED', container: spec.container, process: result.process });
      chargeTask(me, io, task);
      return;
    }
    error = result.error;
  }
  notifyContainerd(me, io, { type: 'TASK_FAILED', container: spec.container, error });
}

/** How many pids the runtime uses to start a container. */
const PIDS_PER_START = 7;

/** The node's own processes have the pids below. */
function firstPid({ pidNamespace }: TaskSpec): number {
  return pidNamespace === HOST_PIDS ? 100_000 : 0;
}

/** Pid of a command started by exec, derived from its number. */
function pidOfExec(id: number): number {
  return 7 + 20 * id;
}

function pidsOf({ pidNamespace }: TaskSpec, pid: number): Pick<ContainerProcessConfig, 'pid' | 'pidNamespace'> {
  return { pid, ...(pidNamespace !== undefined && { pidNamespace }) };
}

/** `/proc/PID/root` of the processes in a shared PID namespace: the files of their containers. */
function otherRoots({ tasks }: ShimMemory, { container, pidNamespace }: TaskSpec): readonly Mount[] {
  if (pidNamespace === undefined) return [];
  if (pidNamespace === HOST_PIDS) return [{ path: '/proc/1/root', source: '/' }];
  const others = [...tasks.values()].filter(
    ({ running, spec }) =>
      running && spec.container !== container && (spec.pidNamespace ?? spec.container) === pidNamespace,
  );
  return others.flatMap(({ pid, spec }) =>
    spec.mounts.map((mount) => ({ ...mount, path: `/proc/${pid}/root${mount.path === '/' ? '' : mount.path}` })),
  );
}

/** Logs the system calls with which a program starts, if its seccomp profile says so. */
function auditStart(io: Io, { confinement, args, program, user }: TaskSpec, pid: number): void {
  const seccomp = confinement?.seccomp;
  if (seccomp === undefined || seccomp === 'default') return;
  const path = args[0]?.startsWith('/') ? args[0] : `/${program}`;
  for (const call of STARTING)
    if (verdictOn(seccomp, call) === 'logs') io.kernelLog(auditLine(io, call, path, user?.uid ?? 0, pid));
}

function killTask({ context: { me, io }, event }: Args<'KILL_TASK'>): void {
  const task = me.tasks.get(event.container);
  if (task === undefined || !task.running) return;
  io.kill(task.process, event.signal);
}

/** Passes input to a command, or to the main process of an attached container. */
function passInput(me: ShimMemory, io: Io, { container, exec, input }: Extract<ShimEvent, { type: 'TYPED' }>): void {
  const gathering = me.gathering.get(exec ?? 0);
  if (gathering !== undefined) {
    gatherInput(me, io, gathering, input);
    return;
  }
  const reader = readerOf(me, container, exec);
  if (reader === undefined) return;
  const { process, name } = reader;
  const terminal = terminalOf(io, name);
  const send = (event: KernelEvent) => io.send(process, event);
  if ('ends' in input) send({ type: 'STDIN_EOF' });
  else if ('stdin' in input) {
    if (input.stdin === '') return;
    if (terminal === undefined) send({ type: 'STDIN', text: input.stdin });
    else
      for (const typed of typeKeys(terminal, input.stdin)) {
        if (typed.kind === 'input') send({ type: 'STDIN', text: typed.text });
        else if (typed.kind === 'end') send({ type: 'STDIN_EOF' });
        else if (typed.kind === 'signal') send({ type: typed.signal });
        else show(me, io, container, exec, [{ stream: 'stdout', text: typed.text }]);
      }
  } else if (terminal !== undefined && (terminal.rows !== input.rows || terminal.columns !== input.columns)) {
    const isFirst = terminal.columns === 0 && exec !== undefined;
    Object.assign(terminal, input);
    if (!isFirst) send({ type: 'SIGWINCH' });
  }
}

function readerOf(me: ShimMemory, container: string, exec: number | undefined) {
  if (exec !== undefined) {
    for (const [process, { id, terminal }] of me.execs) if (id === exec) return { process, name: terminal };
    return undefined;
  }
  const task = me.tasks.get(container);
  return task?.running === true && task.spec.stdin ? { process: task.process, name: container } : undefined;
}

function gatherInput(me: ShimMemory, io: Io, { container, spec, text }: Gathering, input: StreamInput): void {
  if ('stdin' in input) me.gathering.set(spec.id, { container, spec, text: text + input.stdin });
  if (!('ends' in input)) return;
  me.gathering.delete(spec.id);
  exec(me, io, container, { ...spec, stdin: text, keepsStdin: false });
}

/** The client of a command with a terminal disconnected: send SIGHUP. */
function hangUp({ context: { me, io }, event }: Args<'HANG_UP'>): void {
  const reader = readerOf(me, event.container, event.exec);
  if (reader !== undefined) io.kill(reader.process, 'SIGHUP');
}

function show(me: ShimMemory, io: Io, container: string, exec: number | undefined, pieces: readonly Piece[]): void {
  if (exec === undefined) notifyContainerd(me, io, { type: 'TERMINAL_OUTPUT', container, pieces });
  else notifyContainerd(me, io, { type: 'EXEC_OUTPUT', id: exec, pieces });
}

function screenOf(container: string): string {
  return `/run/containerd/screen/${container}`;
}

/** Changes the limits of the container's cgroup. */
function updateTask({ context: { me, io }, event }: Args<'UPDATE_TASK'>): void {
  const task = me.tasks.get(event.container);
  if (task === undefined || !task.running) return;
  task.spec = Object.freeze({ ...task.spec, ...event.limits });
  io.limitCpu(task.process, event.limits.cpu);
  limitTask(io, task.spec);
}

function exec(me: ShimMemory, io: Io, container: string, spec: ExecSpec): void {
  const task = me.tasks.get(container);
  const end = (exitCode: number) => notifyContainerd(me, io, { type: 'EXEC_DONE', id: spec.id, exitCode });
  if (task === undefined || !task.running) {
    end(-1);
    return;
  }
  if (spec.keepsStdin && !spec.tty && takesScript(spec.program, spec.args)) {
    me.gathering.set(spec.id, { container, spec, text: '' });
    return;
  }
  const pipe = `/run/containerd/exec/${me.sandbox.slice(0, 12)}/${spec.id}`;
  const config: ContainerProcessConfig = {
    shim: io.self,
    container,
    tag: task.spec.tag,
    isInit: false,
    ...pidsOf(task.spec, firstPid(task.spec) + pidOfExec(spec.id)),
    keepsStdin: spec.keepsStdin,
    output: { name: pipe, reader: io.self },
    ...(task.spec.user && { user: task.spec.user }),
    ...(task.spec.confinement && { confinement: task.spec.confinement }),
    ...(task.spec.expected && { expected: task.spec.expected }),
    ...(spec.isProbe && { isProbe: true }),
    ...(spec.stdin === undefined ? {} : { stdin: spec.stdin }),
    ...(spec.tty && { terminal: pipe }),
  };
  if (spec.tty) openTerminal(io, pipe);
  const result = io.spawn({
    name: `${task.process.slice(io.host.length + 1)}/exec-${spec.id}`,
    program: spec.program,
    args: spec.args,
    env: spec.tty ? { ...task.spec.env, ...TERMINAL } : task.spec.env,
    mounts: [...task.spec.mounts, ...otherRoots(me, task.spec)],
    cpu: { ...task.spec.cpu, joins: task.process },
    log: pipe,
    config,
    ...(me.ip === '' ? {} : { ip: me.ip }),
  });
  if (result.ok) {
    me.execs.set(result.process, { id: spec.id, container, pipe, terminal: config.terminal });
    io.watchFiles(pipe);
    return;
  }
  const pieces: readonly Piece[] = [{ stream: 'stderr', text: `${result.error}\n` }];
  notifyContainerd(me, io, { type: 'EXEC_OUTPUT', id: spec.id, pieces });
  end(126);
}

/** Streams output to containerd. */
function forwardOutput(me: ShimMemory, io: Io, pipe: string): void {
  for (const { container, spec } of me.tasks.values()) {
    const pieces = spec.tty && pipe === screenOf(container) ? drainPipe(io, pipe) : [];
    if (pieces.length > 0) show(me, io, container, undefined, pieces);
  }
  for (const command of me.execs.values()) {
    if (command.pipe !== pipe) continue;
    const logged = io.readLog(pipe).map(({ text }): Piece => ({ stream: 'stdout', text: `${text}\n` }));
    if (logged.length > 0) io.removeLog(pipe);
    const pieces = [...drainPipe(io, pipe), ...logged];
    if (pieces.length > 0 && command.isDone !== true)
      notifyContainerd(me, io, { type: 'EXEC_OUTPUT', id: command.id, pieces });
  }
}

function finishExec(me: ShimMemory, io: Io, process: string, exitCode: number): void {
  const command = me.execs.get(process);
  if (command === undefined) return;
  forwardOutput(me, io, command.pipe);
  if (command.isDone === true) return;
  command.isDone = true;
  if (command.terminal !== undefined) closeTerminal(io, command.terminal);
  notifyContainerd(me, io, { type: 'EXEC_DONE', id: command.id, exitCode });
}

function exited({ context: { me, io }, event }: Args<'EXITED'>): void {
  const command = me.execs.get(event.process);
  if (command !== undefined) {
    finishExec(me, io, event.process, event.exitCode);
    io.unwatchFiles(command.pipe);
    me.execs.delete(event.process);
    unchargeProcess(me, io, command.container, event.process);
    return;
  }
  const task = typeof event.tag === 'string' ? me.tasks.get(event.tag) : undefined;
  if (task === undefined || task.process !== event.process) return;
  if (task.spec.tty) {
    forwardOutput(me, io, screenOf(task.container));
    closeTerminal(io, task.container);
  }
  task.running = false;
  task.oomKilled = unchargeTask(io, task.container);
  task.exitCode = event.exitCode;
  task.finishedAtMs = io.wallMs();
  const { container, exitCode, oomKilled, finishedAtMs } = task;
  // When process 1 of a container exits, Linux kills all others.
  for (const [process, command] of me.execs) if (command.container === container) io.kill(process, 'SIGKILL');
  notifyContainerd(me, io, { type: 'TASK_EXIT', container, exitCode, oomKilled, finishedAtMs });
}

function shutDown({ context: { me, io } }: Args<'SHUTDOWN'>): void {
  for (const task of me.tasks.values()) if (task.running) io.kill(task.process, 'SIGKILL');
  for (const process of me.execs.keys()) io.kill(process, 'SIGKILL');
  endPod(nodeMemory(io), io.self);
  io.exit(0);
}
