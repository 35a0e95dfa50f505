/** Starts and ends tasks: fork, spawn, reap, exit. */

import { environmentOf } from '../expansion/variables.ts';
import type { StatementNode } from '../parse/tree.ts';
import { write } from '../streams.ts';
import {
  COMMAND_LINE,
  isInFunction,
  NO_ENTRIES,
  NO_NAMES,
  type OpenFiles,
  ShellError,
  type ShellMemory,
  type ShellRun,
  type Task,
  type Wait,
  withEntry,
} from '../task.ts';
import { isOnMachine } from '../tools/coreutils.ts';
import { callStack } from './call-stack.ts';
import { isReplaced, isTested, popFrame, pushArgv } from './frames.ts';
import { signalNumber, signalText } from './signals.ts';

export const MAX_TASKS = 1_000;

/** A child inherits ignored signals, but no trap handlers. */
export function ignoredOnly(traps: Task['traps']): Task['traps'] {
  return traps.size === 0 ? traps : new Map([...traps].filter(([, action]) => action === ''));
}

/** After `set -E`, a subshell also inherits the ERR trap. */
function inheritedTraps({ traps, options }: Task): Task['traps'] {
  const kept = ignoredOnly(traps);
  const errors = traps.get('ERR');
  return errors !== undefined && options.includes('E') ? withEntry(kept, 'ERR', errors) : kept;
}

function notInherited({ jobStatuses, fatalSignal }: Task): Partial<Task> {
  return jobStatuses || fatalSignal ? { jobStatuses: undefined, fatalSignal: undefined } : {};
}

/** Starts a subshell: a copy of the task that runs on its own. @returns undefined if there are too many tasks */
export function fork(run: ShellRun, items: readonly StatementNode[] | undefined): Task | undefined {
  const { me, task } = run;
  if (me.tasks.size >= MAX_TASKS) {
    run.io.tooManyTasks(run);
    return undefined;
  }
  const pid = me.nextPid++;
  task.ownArrays = NO_NAMES;
  const child: Task = {
    ...task,
    pid,
    parent: task.pid,
    group: task.group ?? pid,
    frames: [],
    wait: undefined,
    signals: [],
    isTested: isTested(task),
    isFromFunction: isInFunction(task),
    ...(task.isBash && { outerCalls: callStack(task) }),
    isInteractive: false,
    vars: new Map(task.vars),
    traps: inheritedTraps(task),
    jobs: [],
    ...notInherited(task),
  };
  me.tasks.set(pid, child);
  if (items !== undefined) child.frames.push({ k: 'list', items: Object.freeze(items), at: 0 });
  return child;
}

/** Functions marked by bash's `export -f`. */
export function exportedFunctions({ functions, exported, isBash }: Task): Task['functions'] {
  return isBash ? new Map([...functions].filter(([name]) => exported.has(`${name}()`))) : NO_ENTRIES;
}

/** Starts a separate command, as `xargs`, `timeout` or `sh` do. It inherits only exported variables and functions. @returns its pid */
export function spawn(
  run: ShellRun,
  argv: readonly string[],
  change: { readonly files?: OpenFiles; readonly env?: Map<string, string> } = {},
): number {
  const { me, io, task } = run;
  if (me.tasks.size >= MAX_TASKS) throw new ShellError("can't fork: Resource temporarily unavailable");
  const pid = me.nextPid++;
  const vars = change.env ?? environmentOf(task);
  const child: Task = {
    ...task,
    pid,
    parent: task.pid,
    group: task.group ?? pid,
    shellPid: pid,
    startedAt: io.now,
    frames: [],
    files: change.files ?? task.files,
    wait: undefined,
    status: 0,
    signals: [],
    name: 'sh',
    args: [],
    options: '',
    isTested: false,
    isInteractive: false,
    isScript: false,
    vars,
    arrays: NO_ENTRIES,
    ownArrays: NO_NAMES,
    kinds: NO_ENTRIES,
    shopt: NO_NAMES,
    origin: COMMAND_LINE,
    line: 0,
    depth: 0,
    isFromFunction: false,
    outerCalls: undefined,
    exported: new Set([...vars.keys(), ...[...task.exported].filter((name) => name.endsWith('()'))]),
    readonlys: NO_NAMES,
    functions: exportedFunctions(task),
    aliases: NO_ENTRIES,
    traps: ignoredOnly(task.traps),
    lastJob: 0,
    jobs: [],
    ...notInherited(task),
    title: argv.join(' '),
  };
  me.tasks.set(pid, child);
  const shell = /^(?:\/(?:usr\/)?bin\/)?(sh|ash|bash)$/.exec(argv[0] ?? '')?.[1];
  if (shell === undefined) pushArgv(child, argv);
  else becomeShell({ ...run, task: child }, shell, argv.slice(1));
  return pid;
}

/** Turns the task itself into a shell, instead of starting the shell as its child. On the machines, `sh` is bash too. */
export function becomeShell(run: ShellRun, name: string, args: readonly string[]): void {
  const { task } = run;
  task.isBash = name === 'bash' || isOnMachine(run);
  if (!task.isBash) task.functions = NO_ENTRIES;
  pushArgv(task, ['sh-inside', ...args]);
}

/** @returns the exit status of a child process; with `report-signal`, prints the signal that killed it, as a shell does */
export function reap(run: ShellRun, pid: number, how: 'report-signal' | 'quiet' = 'quiet'): number {
  const { me } = run;
  const status = me.ended.get(pid) ?? 0;
  const signal = me.killed.get(pid);
  if (signal !== undefined && onlyAwaitsChildren(run.task)) me.killed.set(run.task.pid, signal);
  else if (how === 'report-signal' && signal !== undefined && signalText(signal) !== '')
    write(run, `${signalText(signal)}\n`, 2);
  me.ended.delete(pid);
  me.killed.delete(pid);
  return status;
}

/** Whether a subshell has nothing left to do after its children. A real shell would have become the child, so signals are meant for them. */
export function onlyAwaitsChildren(task: Task): boolean {
  const top = task.frames.at(-1);
  const isLauncher = top?.k === 'command' && top.stage === 'tool' && top.tool !== 'wait';
  return task.pid !== task.shellPid && (top?.k !== 'command' || isLauncher) && isReplaced(task);
}

/** The task and all that it has started. */
export function familyOf({ tasks }: ShellMemory, pid: number): Task[] {
  const pids = new Set([pid]);
  return [...tasks.values()].filter((task) => (task.pid === pid || pids.has(task.parent)) && pids.add(task.pid));
}

/** Ends the script. The EXIT trap runs afterwards, in `leave`. */
export function exitShell(run: ShellRun, status: number): void {
  const { task } = run;
  while (task.frames.length > 0) popFrame(run);
  task.status = status;
  task.wait = undefined;
}

export function endTask(run: ShellRun, exitStatus: number): void {
  const { me, io, task } = run;
  const { fatalSignal } = task;
  const status = fatalSignal === undefined ? exitStatus : 128 + signalNumber(fatalSignal);
  const parent = me.tasks.get(task.parent);
  me.tasks.delete(task.pid);
  for (const job of task.jobs) {
    me.ended.delete(job);
    me.killed.delete(job);
    me.jobs?.delete(job);
  }
  if (status <= 128) me.killed.delete(task.pid);
  if (task.pid === me.first) io.exitShell(me, status);
  else if (parent !== undefined) {
    me.ended.set(task.pid, status);
    if (fatalSignal !== undefined) me.killed.set(task.pid, fatalSignal);
    if (parent.traps.get('CHLD') && parent.jobs.includes(task.pid)) parent.signals.push('CHLD');
  }
}

/** The `go` of a tool that waits for one child and returns its exit status. */
export function awaitChild(run: ShellRun, { pid }: { readonly pid: number }): number | Wait {
  return run.me.tasks.has(pid) ? { k: 'children', pids: [pid] } : reap(run, pid, 'report-signal');
}
