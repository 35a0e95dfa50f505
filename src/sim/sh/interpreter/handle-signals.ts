/** Handles the signals of a task: a trap runs, or the task ends. */
import { isFirstProcess } from '../../lib/linux/process-config.ts';
import { runTrap } from '../builtins/traps.ts';
import { returnToPrompt } from '../session.ts';
import { write } from '../streams.ts';
import type { ShellMemory, ShellRun, Task } from '../task.ts';
import { isReplaced, popFrame } from './frames.ts';
import { endTask, exitShell } from './processes.ts';
import { finishCommand } from './run-command.ts';
import { signalNumber } from './signals.ts';

/** A shell runs a trap after the current command; only `wait` and `read` are interrupted for it. */
export function canHandle(task: Task, signal: string): boolean {
  if (task.wait?.k === 'host') return false;
  if (signal === 'KILL' || task.wait === undefined) return true;
  if (isStopped(task)) return signal === 'CONT';
  if (signal === 'STOP') return !awaitsOutside(task);
  const trap = task.traps.get(signal);
  if (trap === undefined) return true;
  const frame = task.frames.at(-1);
  return signal !== 'CHLD' && frame?.k === 'command' && (frame.tool === 'wait' || frame.tool === 'read');
}

export function isStopped({ wait }: Task): boolean {
  return wait?.k === 'forever' && wait.stopped !== undefined;
}

/** Whether the host runs the task's current command or request, which SIGSTOP cannot hold. */
export function awaitsOutside({ wait }: Task): boolean {
  return wait?.k === 'host' || wait?.k === 'process' || wait?.k === 'fetch' || wait?.k === 'question';
}

/** SIGCONT discards a SIGSTOP that has not taken effect yet. */
export function deliver({ signals }: Task, signal: string): void {
  if (signal === 'CONT') signals.push(...signals.splice(0).filter((each) => each !== 'STOP'));
  signals.push(signal);
}

function isProtected({ first, config }: ShellMemory, { pid }: Task): boolean {
  return pid === first && isFirstProcess(config);
}

const HARMLESS: ReadonlySet<string> = new Set(['CHLD', 'CONT', 'STOP', 'WINCH', 'URG']);

/** Whether a signal is waiting that ends the task. */
export function hasFatalSignal({ signals, traps }: Task): boolean {
  return signals.some((signal) => signal === 'KILL' || !(traps.has(signal) || HARMLESS.has(signal)));
}

function interruptTool(run: ShellRun): void {
  const frame = run.task.frames.at(-1);
  if (frame?.k === 'command' && frame.state !== undefined)
    run.commands.tools.get(frame.tool)?.interrupt?.(run, frame.state);
}

/** @returns whether a signal has ended the task */
export function handleSignals(run: ShellRun): boolean {
  const { me, task } = run;
  let isResumed = false;
  for (const signal of task.signals.splice(0)) {
    if (!canHandle(task, signal)) {
      task.signals.push(signal);
      continue;
    }
    if (signal === 'STOP') {
      if (!task.isInteractive && !isProtected(me, task)) task.wait = { k: 'forever', stopped: { wait: task.wait } };
      continue;
    }
    if (signal === 'CONT' && task.wait?.k === 'forever' && task.wait.stopped) {
      task.wait = task.wait.stopped.wait;
      task.signals.push(signal);
      isResumed = true;
      continue;
    }
    const trap = task.traps.get(signal);
    if (signal === 'INT' && trap === undefined) interruptTool(run);
    if (task.isInteractive && signal === 'INT') {
      returnToPrompt(run, 130);
      write(run, '\n', 2);
      if (trap !== undefined && trap !== '') runTrap(run, trap);
      continue;
    }
    if (task.isInteractive && (signal === 'TERM' || signal === 'QUIT')) continue;
    if (trap !== undefined && signal !== 'KILL') {
      if (trap === '') continue;
      const frame = task.frames.at(-1);
      if (task.wait !== undefined && frame?.k === 'command') {
        task.status = 128 + signalNumber(signal);
        popFrame(run);
      }
      task.wait = undefined;
      runTrap(run, trap);
      continue;
    }
    if (task.wait?.k === 'process' && isReplaced(task)) {
      run.io.kill(task.wait.process, signal === 'KILL' ? 'SIGKILL' : signal === 'HUP' ? 'SIGHUP' : 'SIGTERM');
      continue;
    }
    // Unlike bash, `sh -c` has a handler for SIGINT, so it ends even as the first process.
    const isCaught = signal === 'INT' && !task.isBash && task.options.includes('c') && !isReplaced(task);
    const isSafe = isProtected(me, task) && !isCaught;
    const inner = task.frames.at(-1);
    if (signal === 'INT' && inner?.k === 'command' && inner.node !== undefined && task.wait !== undefined) {
      // Ctrl-C ends the foreground command and the shell, unless the shell is the first process of the container.
      task.wait = undefined;
      finishCommand(run, inner, 130);
      if (isSafe) continue;
    }
    // The kernel protects the first process of a container: signals without a handler have no effect.
    if (HARMLESS.has(signal) || isSafe) continue;
    task.fatalSignal = signal;
    // Unlike ash, bash runs its EXIT trap before it dies.
    if (task.isBash && signal !== 'KILL' && task.traps.get('EXIT')) {
      exitShell(run, task.status);
      continue;
    }
    endTask(run, task.status);
    return true;
  }
  // The signals that arrived while it was stopped come before its next command.
  return isResumed && handleSignals(run);
}
