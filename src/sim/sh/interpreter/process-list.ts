/** The processes that a shell sees, as `ps`, `kill` and `/proc` need them. */

import type { ProcessPart } from '../../kernel/io.ts';
import type { ShellMemory, Task, TaskContext } from '../task.ts';
import { isReplaced } from './frames.ts';

export interface ProcessRow extends ProcessPart {
  /** Pid that receives its signals: a tool that a shell runs is part of the shell here. */
  readonly owner: number;
  readonly uid: number;
  /** Its executable, if the command line begins with another word. */
  readonly name?: string;
  readonly isStopped?: boolean;
  /** Whether it is a command run by a shell, or the command that lists the processes. */
  readonly isTool: '' | 'tool' | 'itself';
  /** Its process in the simulation; undefined for one of the caller's own shell. */
  readonly process: string | undefined;
  /** A worker or a job in a container, as the node sees it. `process` is the program that has started it. */
  readonly isChild?: true;
  /** Id of the pod sandbox whose pause process it is. */
  readonly pauseOf?: string;
  /** Seen from the node: its pid in the PID namespace of its container. */
  readonly innerPid?: number | undefined;
}

export function processes(run: TaskContext): ProcessRow[] {
  const { me, io, task } = run;
  const { uid } = io.account(run);
  const own = taskRows(me, io.now, task).map((row): ProcessRow => ({ ...row, uid, process: undefined }));
  return [...own, ...io.otherProcesses(run)].sort((a, b) => a.pid - b.pid);
}

/** Name of the program in a command line. nginx and others replace theirs by a title: `nginx: master process …`. */
export function programOf(command: string): string {
  const [program = ''] = command.split(' ');
  return program.slice(program.lastIndexOf('/') + 1).replace(/:$/, '');
}

/** The kernel keeps 15 characters of a process's name. */
export function nameOfProcess({ name, command }: ProcessRow): string {
  return (name ?? programOf(command)).slice(0, 15);
}

/** The shell itself waits in these commands, so they are no processes. */
const WAITING_BUILTINS: ReadonlySet<string> = new Set(['read', 'wait']);

/** The tasks of a shell, and the tools that they run. */
export function taskRows(me: ShellMemory, now: number, current?: Task): Omit<ProcessRow, 'uid' | 'process'>[] {
  const rows: Omit<ProcessRow, 'uid' | 'process'>[] = [];
  let next = me.nextPid;
  for (const one of me.tasks.values()) {
    const { pid, parent, startedAt, title } = one;
    // The program that replaced it is listed as a process of its own.
    if (one.wait?.k === 'process' && isReplaced(one)) continue;
    const frame = one.frames.at(-1);
    const isRunning = frame?.k === 'command' && frame.node !== undefined && (one === current || one.wait !== undefined);
    const isTool = isRunning && !WAITING_BUILTINS.has(frame.words.fields[0] ?? '');
    // A background job that consists of one command has been replaced by that command.
    const isAlone = isTool && pid !== one.shellPid && one.frames.length === 1;
    const words = isTool ? frame.words.fields.join(' ') : '';
    const kind = one === current ? 'itself' : 'tool';
    const command = isAlone ? words : title;
    const isBusy =
      one.wait === undefined ? me.rests > 0 && one !== current : one.wait.k === 'forever' && one.wait.spins === true;
    rows.push({ pid, owner: pid, parent, startedAt, command, isTool: isAlone ? kind : '', isBusy });
    // A tool run by a shell appears as a process of its own.
    if (isTool && !isAlone)
      rows.push({ pid: next++, owner: pid, parent: pid, startedAt: now, command: words, isTool: kind });
  }
  return rows;
}
