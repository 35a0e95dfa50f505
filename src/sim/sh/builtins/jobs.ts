/** Signals and background jobs: `kill`, `jobs`, `fg`, `disown`. */

import { printError, printToolError } from '../errors.ts';
import { isReplaced } from '../interpreter/frames.ts';
import { awaitsOutside, deliver, isStopped } from '../interpreter/handle-signals.ts';
import { collectJob, forgetJob, jobOf, numberOf } from '../interpreter/job-table.ts';
import { processes } from '../interpreter/process-list.ts';
import { familyOf, onlyAwaitsChildren } from '../interpreter/processes.ts';
import { signalList, signalName, signalNumber, signalText } from '../interpreter/signals.ts';
import { write } from '../streams.ts';
import { ShellError, type ShellMemory, type ShellRun, type Task } from '../task.ts';
import type { SimpleTool, Tool } from '../tool.ts';
import { type WaitState, waitForJobs } from './wait.ts';

export const disown: SimpleTool = (run, args) => {
  const words = args.filter((arg) => !arg.startsWith('-'));
  const pids = args.includes('-a')
    ? [...run.task.jobs]
    : (words.length > 0 ? words : ['%%']).map((word) => jobOf(run, word));
  if (pids.includes(-1)) {
    printError(run, `${words[pids.indexOf(-1)] ?? 'current'}: no such job`);
    return 1;
  }
  if (!args.includes('-h')) for (const pid of pids) forgetJob(run, pid);
  return 0;
};

/** Waits for a job. It no longer counts as one, so Ctrl-C reaches it. */
export const foreground: Tool<WaitState> = {
  start(run, [word = '%%']) {
    const pid = jobOf(run, /^\d+$/.test(word) ? `%${word}` : word);
    if (!run.task.jobs.includes(pid)) {
      printError(run, `${word === '%%' ? 'current' : word}: no such job`);
      return 1;
    }
    write(run, `${run.me.jobs?.get(pid)?.text ?? ''}\n`);
    for (const each of familyOf(run.me, pid).filter(isStopped)) deliver(each, 'CONT');
    forgetJob(run, pid);
    return { pids: [pid], kind: 'given' };
  },
  go: (run, state) => waitForJobs.go!(run, state),
};

function listSignals(run: ShellRun, args: readonly string[]): number {
  if (args.length === 0) write(run, signalList(run.task.isBash));
  for (const arg of args) {
    const isNumber = /^\d+$/.test(arg);
    const name = isNumber ? signalName(String(Number(arg) % 128)) : signalName(arg);
    if (name === undefined && run.task.isBash) {
      printError(run, `${arg}: invalid signal specification`);
      return 1;
    }
    write(run, `${name === undefined ? arg : isNumber ? name : signalNumber(name)}\n`);
  }
  return 0;
}

export const kill: SimpleTool = (run, given) => {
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
    printToolError(run, task.isBash ? `${name}: invalid signal specification` : `bad signal name '${name}'`);
    return 1;
  }
  if (args.length === 0) {
    if (task.isBash)
      write(run, 'kill: usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]\n', 2);
    else printToolError(run, 'you need to specify whom to kill');
    return task.isBash ? 2 : 1;
  }
  const sent = args.filter((arg) => sendSignal(run, arg, signal));
  return sent.length >= (task.isBash ? 1 : args.length) ? 0 : 1;
};

/** @returns false, after an error message, if there is no such process */
function sendSignal(run: ShellRun, arg: string, signal: string): boolean {
  const { me, io, task } = run;
  const pid = jobOf(run, arg);
  if (arg.startsWith('%') && pid === -1) {
    if (!task.isBash) throw new ShellError(`${arg}: no such job`, 2, 'kill');
    printError(run, `${arg}: no such job`);
    return false;
  }
  if (arg === '' && task.isBash) {
    printError(run, "`': not a pid or valid job spec");
    return false;
  }
  // Without job control, a shell and its children form one process group; pid 0 means the caller's own group.
  const isGroup = pid <= 0 || (arg.startsWith('%') && task.isInteractive);
  const targets = isGroup ? familyOf(me, Math.abs(pid) || task.shellPid) : receiversOf(me, pid);
  if (targets.length > 0) {
    if (signal === 'EXIT') return true;
    for (const target of targets) signalTask(run, target, signal);
    if (arg.startsWith('%') && task.isInteractive && (signal === 'TERM' || signal === 'HUP'))
      for (const target of targets.filter(isStopped)) deliver(target, 'CONT');
    return true;
  }
  // A job that has ended can be named for as long as it is in the table, but its pid cannot.
  if (arg.startsWith('%')) return true;
  const other = processes(run).find((row) => row.pid === pid && row.isTool !== 'itself');
  const problem = other === undefined ? 'No such process' : io.signalOther(run, other, signal);
  if (problem === undefined) return true;
  printToolError(run, Number.isInteger(pid) ? `can't kill pid ${arg}: ${problem}` : `invalid number '${arg}'`);
  return false;
}

function signalTask(run: ShellRun, target: Task, signal: string): void {
  const stops = signal === 'STOP' || (signal === 'TSTP' && !target.traps.has(signal));
  if (stops && awaitsOutside(target) && isReplaced(target))
    throw new ShellError('not simulated: stopping a job that is a single network client or server', 64);
  if (!ignores(run, target, signal)) deliver(target, stops ? 'STOP' : signal);
}

/** Without job control, a job ignores SIGINT and SIGQUIT, unless it has a trap or is a program with a handler. */
function ignores({ commands }: ShellRun, target: Task, signal: string): boolean {
  if (!target.isInBackground || (signal !== 'INT' && signal !== 'QUIT') || target.traps.has(signal)) return false;
  const { frames, wait } = target;
  const frame = frames.at(-1);
  const tool = frame?.k === 'command' ? commands.tools.get(frame.tool) : undefined;
  return !(isReplaced(target) && (wait?.k === 'host' || wait?.k === 'process' || tool?.interrupt !== undefined));
}

function receiversOf(me: ShellMemory, pid: number): Task[] {
  const task = me.tasks.get(pid);
  if (task?.wait?.k !== 'children' || !onlyAwaitsChildren(task)) return task === undefined ? [] : [task];
  return task.wait.pids.flatMap((child) => receiversOf(me, child));
}

export const jobs: SimpleTool = (run, args) => {
  const { me, task } = run;
  const flags = args.filter((arg) => arg.startsWith('-')).join('');
  const [wrong] = (task.isBash ? /[^-lnprs]/ : /[^-lprs]/).exec(flags) ?? [];
  if (wrong !== undefined) {
    printError(run, `illegal option -${wrong}`, 'jobs');
    return 2;
  }
  // A subshell lists the jobs of its shell: `kill $(jobs -p)`.
  const owner = task.jobs.length > 0 ? task : (me.tasks.get(task.shellPid) ?? task);
  const words = args.filter((arg) => !arg.startsWith('-'));
  const named = words.map((word) => jobOf({ ...run, task: owner }, word.replace(/^\d/, '%$&')));
  if (named.includes(-1)) {
    printError(run, `${words[named.indexOf(-1)]}: no such job`, 'jobs');
    return 1;
  }
  const chosen = (named.length > 0 ? named : owner.jobs).filter((pid) => isSelected(me, owner, pid, flags));
  for (const pid of chosen) write(run, flags.includes('p') ? `${pid}\n` : jobLine(me, owner, pid, flags.includes('l')));
  if (owner !== task || flags.includes('p')) return 0;
  for (const job of chosen.flatMap((pid) => me.jobs?.get(pid) ?? [])) job.isListed = true;
  forgetEnded(run, chosen);
  return 0;
};

function isSelected(me: ShellMemory, owner: Task, pid: number, flags: string): boolean {
  if (flags.includes('s')) return isStoppedJob(me, owner, pid);
  if (flags.includes('r')) return me.tasks.has(pid) && !isStoppedJob(me, owner, pid);
  return !(flags.includes('n') && me.tasks.has(pid) && me.jobs?.get(pid)?.isListed);
}

/** Only a shell with job control learns that a job was stopped. */
function isStoppedJob(me: ShellMemory, owner: Task, pid: number): boolean {
  return owner.isInteractive && receiversOf(me, pid).some(isStopped);
}

/** Before a prompt, a shell reports the jobs that have ended. */
export function reportEndedJobs(run: ShellRun): void {
  const { me, task } = run;
  for (const pid of task.jobs) if (!me.tasks.has(pid)) write(run, jobLine(me, task, pid, false), 2);
  forgetEnded(run, [...task.jobs]);
}

function forgetEnded(run: ShellRun, pids: readonly number[]): void {
  for (const pid of pids) if (!run.me.tasks.has(pid)) collectJob(run, pid);
}

/** `[1]+  Running                 sleep 10 &` */
function jobLine(me: ShellMemory, task: Task, pid: number, showsPid: boolean): string {
  const { jobs: pids, isBash, isInteractive } = task;
  const job = me.jobs?.get(pid);
  const hasStopped = isStoppedJob(me, task, pid);
  const isRunning = me.tasks.has(pid) && !hasStopped;
  const mark = pid === pids.at(-1) ? '+' : pid === pids.at(-2) ? '-' : ' ';
  const status = me.ended.get(pid) ?? 0;
  const signal = me.killed.get(pid);
  const ended = status === 0 ? 'Done' : isBash ? `Exit ${status}` : `Done(${status})`;
  const state = isRunning ? 'Running' : hasStopped ? 'Stopped' : signal === undefined ? ended : signalText(signal);
  // Without job control, ash does not store the command lines of its jobs.
  const text = isBash || isInteractive ? (job?.text ?? '') : '';
  const place = showsPid ? `${String(pid).padStart(5)} ` : ' ';
  return `[${numberOf(me, task, pid)}]${mark} ${place}${state.padEnd(isBash ? 24 : 27)}${text}${isBash && isRunning ? ' &' : ''}\n`;
}
