/** A shell's table of background jobs. A job that has ended is no process any more; only its exit status remains. */

import type { ShellMemory, ShellRun, Task } from '../task.ts';
import { MAX_TASKS, reap } from './processes.ts';

/** @returns the pid, or -1 if there is no such job, or NaN if the text is neither a number nor a job */
export function jobOf({ task, me }: ShellRun, text: string): number {
  if (!text.startsWith('%')) return /^\s*[-+]?\d+\s*$/.test(text) ? Number(text) : Number.NaN;
  const number = /^%(\d+)$/.exec(text)?.[1];
  if (number !== undefined) return task.jobs.find((pid) => numberOf(me, task, pid) === Number(number)) ?? -1;
  const name = text.slice(1);
  if (name === '-') return task.jobs.at(-2) ?? task.jobs.at(-1) ?? -1;
  if (name === '' || name === '%' || name === '+') return task.jobs.at(-1) ?? -1;
  const matches = (line = '') => (name.startsWith('?') ? line.includes(name.slice(1)) : line.startsWith(name));
  return task.jobs.find((pid) => matches(me.jobs?.get(pid)?.text)) ?? -1;
}

export function numberOf(me: ShellMemory, task: Task, pid: number): number {
  return me.jobs?.get(pid)?.number ?? task.jobs.indexOf(pid) + 1;
}

export function forgetJob({ me, task }: ShellRun, pid: number): void {
  const at = task.jobs.indexOf(pid);
  if (at >= 0) task.jobs.splice(at, 1);
  me.jobs?.delete(pid);
}

/** Takes an ended job out of the table. @returns its exit status */
export function collectJob(run: ShellRun, pid: number, how: 'report-signal' | 'quiet' = 'quiet'): number {
  const { task } = run;
  const status = task.jobStatuses?.get(pid) ?? reap(run, pid, how);
  forgetJob(run, pid);
  if (!task.isBash) return status;
  task.jobStatuses ??= new Map();
  task.jobStatuses.set(pid, status);
  const [oldest = pid] = task.jobStatuses.keys();
  if (task.jobStatuses.size > MAX_TASKS) task.jobStatuses.delete(oldest);
  return status;
}

/** After waiting for a foreground program, `bash -c` drops the jobs that have ended. A script drops only those that a signal has killed. */
export function dropEndedJobs(run: ShellRun): void {
  const { me, task } = run;
  if (task.jobs.length === 0 || !task.isBash || task.isInteractive) return;
  const frame = task.frames.at(-1);
  if (frame?.k === 'command' && (frame.tool === 'wait' || frame.tool === 'read')) return;
  const dropped = task.options.includes('c') ? me.ended : me.killed;
  for (const pid of [...dropped.keys()]) if (!me.tasks.has(pid) && task.jobs.includes(pid)) collectJob(run, pid);
}
