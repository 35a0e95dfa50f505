/** Signals and background jobs: `wait`, `kill`, `jobs`. */

import { complain, complainAsTool } from './complain.ts';
import { processes, signalOther } from './process-list.ts';
import { reap } from './processes.ts';
import { signalList, signalName, signalNumber, signalText } from './signals.ts';
import { write } from './streams.ts';
import { type Run, ShellError, type ShellMemory, type Task, type Wait } from './task.ts';
import type { Simple, Tool } from './tool.ts';

interface Waiting {
  readonly pids: readonly number[];
  /** `any`: the first job that ends. `all`: every job, always with exit status 0. */
  readonly kind: 'given' | 'any' | 'all';
}

/** @returns the pid, or -1 if there is no such job */
function jobOf({ task, me }: Run, text: string): number {
  if (!text.startsWith('%')) return Number(text);
  const number = /^%(\d+)$/.exec(text)?.[1];
  if (number !== undefined) return task.jobs[Number(number) - 1] ?? -1;
  const name = text.slice(1);
  if (name === '-') return task.jobs.at(-2) ?? -1;
  if (name === '' || name === '%' || name === '+') return task.jobs.at(-1) ?? -1;
  return task.jobs.find((pid) => me.tasks.get(pid)?.title.startsWith(name)) ?? -1;
}

export const waitForJobs: Tool<Waiting> = {
  start(run, args) {
    const { me, task } = run;
    const words = args.filter((arg) => !arg.startsWith('-'));
    const given = words.map((arg) => jobOf(run, arg));
    for (const [index, pid] of given.entries()) {
      const word = words[index]!;
      if (pid === -1) throw new ShellError(`${word}: no such job`, 2, 'wait');
      if (!Number.isInteger(pid)) {
        if (!task.isBash) throw new ShellError(`Illegal number: ${word}`, 2, 'wait');
        complain(run, `\`${word}': not a pid or valid job spec`);
        return 1;
      }
      if (me.tasks.has(pid) || me.ended.has(pid)) continue;
      if (task.isBash) complain(run, `pid ${pid} is not a child of this shell`);
      return 127;
    }
    if (!args.includes('-n'))
      return given.length > 0 ? { pids: given, kind: 'given' } : { pids: [...task.jobs], kind: 'all' };
    const pids = given.length > 0 ? given : task.jobs;
    return pids.length === 0 ? 127 : { pids: [...pids], kind: 'any' };
  },
  go(run, { pids, kind }): number | Wait {
    const { me, task } = run;
    const hasEnded = (pid: number) => !me.tasks.has(pid);
    if (kind === 'any') {
      const first = pids.find(hasEnded);
      if (first === undefined) return { k: 'children', pids, isForAny: true };
      forgetJob(task, first);
      return reap(run, first, 'silently');
    }
    if (!pids.every(hasEnded)) return { k: 'children', pids };
    let status = 0;
    for (const pid of pids) {
      status = reap(run, pid, kind === 'all' || task.isBash ? 'silently' : 'aloud');
      forgetJob(task, pid);
    }
    return kind === 'all' ? 0 : status;
  },
};

function forgetJob({ jobs: known }: Task, pid: number): void {
  const at = known.indexOf(pid);
  if (at >= 0) known.splice(at, 1);
}

export const disown: Simple = ({ task }) => {
  task.jobs.length = 0;
  return 0;
};

function listSignals(run: Run, args: readonly string[]): number {
  if (args.length === 0) write(run, signalList(run.task.isBash));
  for (const arg of args) {
    const isNumber = /^\d+$/.test(arg);
    const name = isNumber ? signalName(String(Number(arg) % 128)) : signalName(arg);
    if (name === undefined && run.task.isBash) {
      complain(run, `${arg}: invalid signal specification`);
      return 1;
    }
    write(run, `${name === undefined ? arg : isNumber ? name : signalNumber(name)}\n`);
  }
  return 0;
}

export const kill: Simple = (run, given) => {
  const { task } = run;
  let signal: string | undefined = 'TERM';
  let args = given;
  const first = args[0] ?? '';
  if (first === '-l' || first === '-L') return listSignals(run, args.slice(1));
  let name = first.slice(1);
  if (first === '-s' || (first === '-n' && task.isBash)) {
    name = args[1] ?? '';
    signal = signalName(name);
    args = args.slice(2);
  } else if (/^-./.test(first) && first !== '--') {
    signal = signalName(name);
    args = args.slice(1);
  }
  if (args[0] === '--') args = args.slice(1);
  if (signal === undefined) {
    complainAsTool(run, task.isBash ? `${name}: invalid signal specification` : `bad signal name '${name}'`);
    return 1;
  }
  if (args.length === 0) {
    if (task.isBash)
      write(run, 'kill: usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]\n', 2);
    else complainAsTool(run, 'you need to specify whom to kill');
    return task.isBash ? 2 : 1;
  }
  let status = 0;
  for (const arg of args) if (!sendSignal(run, arg, signal)) status = 1;
  return status;
};

/** @returns false, after an error message, if there is no such process */
function sendSignal(run: Run, arg: string, signal: string): boolean {
  const { me, io, task } = run;
  const pid = jobOf(run, arg);
  if (arg.startsWith('%') && pid === -1) {
    if (!task.isBash) throw new ShellError(`${arg}: no such job`, 2, 'kill');
    complain(run, `${arg}: no such job`);
    return false;
  }
  // Without job control, a shell and its children form one process group; pid 0 means the caller's own group.
  const group = pid === 0 ? task.shellPid : -pid;
  const targets = pid > 0 ? [me.tasks.get(pid)] : [...me.tasks.values()].filter((one) => isBelow(me, one, group));
  if (targets[0] !== undefined) {
    for (const target of targets) if (signal !== 'EXIT') target?.signals.push(signal);
    return true;
  }
  // A signal to a zombie (ended, but not waited for) succeeds.
  if (me.ended.has(pid)) return true;
  const other = processes(run).find((row) => row.pid === pid && row.isTool !== 'itself');
  const problem = other === undefined ? 'No such process' : signalOther(io, other, signal, me);
  if (problem === undefined) return true;
  complainAsTool(run, Number.isInteger(pid) ? `can't kill pid ${arg}: ${problem}` : `invalid number '${arg}'`);
  return false;
}

function isBelow({ tasks }: ShellMemory, task: Task, group: number): boolean {
  for (let one: Task | undefined = task; one !== undefined; one = tasks.get(one.parent))
    if (one.pid === group) return true;
  return false;
}

export const jobs: Simple = (run, args) => {
  const { me, task } = run;
  for (const [index, pid] of task.jobs.entries()) {
    if (args.includes('-p')) {
      write(run, `${pid}\n`);
      continue;
    }
    const isRunning = me.tasks.has(pid);
    const mark = index === task.jobs.length - 1 ? '+' : index === task.jobs.length - 2 ? '-' : ' ';
    const killedBy = me.killed.get(pid);
    const state = isRunning ? 'Running' : killedBy === undefined ? 'Done' : signalText(killedBy);
    // Without job control, ash does not store the command lines of its jobs.
    const title = task.isBash || task.isInteractive ? (me.tasks.get(pid)?.title ?? '') : '';
    const place = args.includes('-l') ? `${String(pid).padStart(5)} ` : ' ';
    write(
      run,
      `[${index + 1}]${mark} ${place}${state.padEnd(task.isBash ? 24 : 27)}${title}${task.isBash && isRunning ? ' &' : ''}\n`,
    );
  }
  for (const pid of [...task.jobs])
    if (!me.tasks.has(pid)) {
      reap(run, pid, 'silently');
      forgetJob(task, pid);
    }
  return 0;
};
