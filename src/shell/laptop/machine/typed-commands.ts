/** Knows which of the user's commands a task works for, so that the input log names `kubeadm reset` and not its steps. */

import type { TypedCommand } from '../../../sim/cluster/world.ts';
import type { Task, TaskContext } from '../../../sim/sh/task.ts';
import { quote } from '../text/bash-text.ts';

/** Tasks that wait for an asynchronous command. */
const callers = new WeakMap<Task, TypedCommand>();
/** Tasks that a command has started for steps of its own. */
const steps = new WeakMap<Task, TypedCommand>();

/** A longer line usually holds a whole manifest or patch. */
const MAX_LINE_LENGTH = 100;
/** These fill the line of etcdctl before it says what it does. */
const connectionFlags = /( --(cacert|cert|key|endpoints)[ =]\S+)+/g;

/** Notes that a task begins a command. @returns that command, or the one of which it is a step */
export function beginCommand(run: TaskContext, host: string, words: readonly string[]): TypedCommand {
  const command = outerCommand(run) ?? { host, line: lineOf(words), at: run.io.now };
  callers.set(run.task, command);
  return command;
}

export function endCommand({ task }: TaskContext): void {
  callers.delete(task);
}

/** Notes that the command of this task has started another task for a step of its own. */
export function beginStep({ me, task }: TaskContext, pid: number): void {
  const [step, command] = [me.tasks.get(pid), callers.get(task)];
  if (step !== undefined && command !== undefined) steps.set(step, command);
}

/** @returns undefined for a tool of the shell that the user has called, such as `rm`: its change is all that it does */
export function commandOf(run: TaskContext): TypedCommand | undefined {
  return callers.get(run.task) ?? outerCommand(run);
}

function outerCommand({ me, task }: TaskContext): TypedCommand | undefined {
  for (let each: Task | undefined = task; each !== undefined; each = me.tasks.get(each.parent)) {
    const command = steps.get(each);
    if (command !== undefined) return command;
  }
  return undefined;
}

function lineOf(words: readonly string[]): string {
  const whole = words.map(quote).join(' ').replace(/\s+/g, ' ');
  const line = whole.length <= MAX_LINE_LENGTH ? whole : whole.replace(connectionFlags, ' …');
  return line.length <= MAX_LINE_LENGTH ? line : `${line.slice(0, line.lastIndexOf(' ', MAX_LINE_LENGTH))} …`;
}
