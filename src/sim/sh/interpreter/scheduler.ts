/** Runs the tasks of a shell in turns until all of them wait, so that pipes stream and loops can be interrupted. No real time passes. */

import { isStackOverflow } from '../../lib/engine/stack-overflow.ts';
import { checkLimit, LimitError } from '../../lib/limit.ts';
import { PatternLimitError } from '../../lib/regex/limit.ts';
import { runTrap } from '../builtins/traps.ts';
import { isBuiltin } from '../command-names.ts';
import { printError } from '../errors.ts';
import { ArithmeticError } from '../expansion/arithmetic.ts';
import { expandText } from '../expansion/expand.ts';
import { Substitution } from '../expansion/expansion.ts';
import type { Host } from '../host.ts';
import { awaitsMemory, OutOfMemory } from '../memory.ts';
import { returnToPrompt } from '../session.ts';
import { breakPipe, hasInput, isFull } from '../streams.ts';
import {
  type CommandFrame,
  type Frame,
  PipeUnfinished,
  ShellError,
  type ShellMemory,
  type ShellRun,
  type Stream,
  type Task,
  withoutEntry,
} from '../task.ts';
import type { Commands } from '../tool.ts';
import { hasPieces } from '../tools/network/http-client.ts';
import { popFrame } from './frames.ts';
import { canHandle, handleSignals, isStopped } from './handle-signals.ts';
import { runStep } from './interpreter.ts';
import { dropEndedJobs } from './job-table.ts';
import { hasEnd } from './pipes.ts';
import { endTask, exitShell, fork } from './processes.ts';
import { finishCommand } from './run-command.ts';

/** Steps that take no virtual time, so that short commands finish instantly. */
const FREE_STEPS = 100_000;

/** A process that runs without a pause gets fewer steps in each further second, but at least this many. */
const MIN_STEPS = 1_000;

const SLICE = 500;

const MAX_FRAMES = 5_000;

/**
 * Runs the tasks until each of them waits.
 * @param isOver  whether to stop early
 * @returns       false if it has stopped early
 */
export function runTasks(me: ShellMemory, io: Host, commands: Commands, isOver: () => boolean): boolean {
  for (let hasMoved = true; hasMoved; ) {
    hasMoved = false;
    for (const task of me.tasks.values()) {
      if (!isReady(me, io, task)) continue;
      hasMoved = true;
      runTask({ me, io, task, commands, expandText });
      if (isOver()) return false;
    }
    hasMoved ||= endFollowers(me, io);
  }
  return true;
}

/** A command that follows something, and the filters after it, end with their reader: `tail -f log | grep x | head -1`. @returns whether one does */
function endFollowers(me: ShellMemory, io: Host): boolean {
  let isReadyAgain = false;
  for (const task of me.tasks.values()) {
    const { wait, files } = task;
    const output = files[1];
    if (output?.k !== 'pipe') continue;
    const input = wait?.k === 'input' ? files[wait.fd] : undefined;
    if (wait?.k === 'file' || (wait?.k === 'sleep' && wait.isEndless) || (input?.k === 'pipe' && input.pipe.isFollowed))
      output.pipe.isFollowed = true;
    if (output.pipe.isFollowed !== true || task.traps.has('PIPE') || hasEnd(me, output.pipe, 'read')) continue;
    if (task.pid === me.first || wait?.k === 'children') continue;
    breakPipe(task);
    isReadyAgain ||= isReady(me, io, task);
  }
  return isReadyAgain;
}

/** Whether the process has used up its CPU share of this second. */
export function isThrottled({ burst, rests }: ShellMemory): boolean {
  return burst > Math.max(MIN_STEPS, FREE_STEPS / (rests + 1));
}

function isReady(me: ShellMemory, io: Host, task: Task): boolean {
  return task.signals.some((signal) => canHandle(task, signal)) || hasHappened(me, io, task);
}

function hasHappened(me: ShellMemory, io: Host, task: Task): boolean {
  const { wait, files } = task;
  switch (wait?.k) {
    case undefined:
      return true;
    case 'sleep':
      return wait.until <= io.now;
    case 'input':
      return hasInput(me, files[wait.fd]) || (wait.until ?? Number.POSITIVE_INFINITY) <= io.now;
    case 'turn':
      return !isFull({ me, io }, files[1]);
    case 'children': {
      const hasEnded = (pid: number) => !me.tasks.has(pid);
      const isOver = wait.isForAny === true ? wait.pids.some(hasEnded) : wait.pids.every(hasEnded);
      return (isOver && !isCapturingJob(me, task)) || (wait.until ?? Number.POSITIVE_INFINITY) <= io.now;
    }
    case 'whole':
      return !hasEnd(me, wait.pipe, 'write');
    case 'partner': {
      const other = wait.end === 'read' ? 'write' : 'read';
      return hasEnd(me, wait.pipe, other) || (wait.pipe.opened?.[other] ?? 0) > wait.seen;
    }
    case 'connection':
      return me.asked.some(({ port }) => port === wait.port);
    case 'process':
      return me.exited.has(wait.process);
    case 'fetch':
      return wait.fetch.result !== undefined || (hasPieces(wait.fetch) && !isFull({ me, io }, files[1]));
    case 'question':
      return wait.question.answer !== undefined;
    default:
      return false;
  }
}

/** A command substitution reads until the jobs that it has started have closed their output too. */
function isCapturingJob({ tasks }: ShellMemory, { frames }: Task): boolean {
  const frame = frames.at(-1);
  const capture = frame !== undefined && 'words' in frame ? frame.words.capture : undefined;
  if (capture === undefined) return false;
  for (const { isInBackground, files } of tasks.values()) if (isInBackground && files.includes(capture)) return true;
  return false;
}

function runTask(run: ShellRun): void {
  const { me, io, task } = run;
  if (task.signals.length > 0 && handleSignals(run)) return;
  if (!hasHappened(me, io, task)) return;
  if (task.wait !== undefined) dropEndedJobs(run);
  task.wait = undefined;
  for (let step = 0; step < SLICE; step++) {
    const frame = task.frames.at(-1);
    if (frame === undefined) {
      if (endOrRunTrap(run)) return;
      continue;
    }
    if (isFull(run, task.files[1])) {
      task.wait = { k: 'turn' };
      return;
    }
    me.burst++;
    try {
      checkLimit(task.frames.length, MAX_FRAMES, 'levels of commands inside each other');
      runStep(run, frame);
    } catch (error) {
      failed(run, frame, error);
    }
    if (task.wait !== undefined || !me.tasks.has(task.pid) || me.burst > 2 * FREE_STEPS || awaitsMemory(me)) return;
    if (task.signals.length > 0 && (handleSignals(run) || isStopped(task))) return;
  }
}

/** Handles what a step threw: a command substitution that has to run first, a pipe that is not complete yet, or an error that ends the script. */
function failed(run: ShellRun, frame: Frame, error: unknown): void {
  const { task } = run;
  if (error instanceof Substitution && 'words' in frame) {
    const capture: Stream = { k: 'capture', text: '', dropsZeros: true };
    const child = fork(run, error.script.statements);
    if (child === undefined) return;
    child.files = [task.files[0], capture, ...task.files.slice(2)];
    child.isTested &&= task.isBash;
    child.depth++;
    if (!task.shopt.has('inherit_errexit')) child.options = child.options.replace('e', '');
    frame.words.capture = capture;
    frame.words.child = child.pid;
    task.wait = { k: 'children', pids: [child.pid] };
    return;
  }
  if (error instanceof PipeUnfinished) {
    if (frame.k === 'command' && frame.stage === 'called') frame.stage = 'run';
    task.wait = { k: 'whole', pipe: error.pipe };
    return;
  }
  // The engine refuses a huge text or a deep recursion that no check has caught.
  const thrown = isStackOverflow(error) ? new OutOfMemory(Number.POSITIVE_INFINITY) : error;
  const problem = thrown instanceof OutOfMemory ? run.io.outOfMemory(run, thrown.neededBytes) : asShellError(thrown);
  if (problem === undefined) return;
  if (!(problem instanceof ShellError)) throw error;
  const outer = run.me.tasks.get(task.parent)?.frames.at(-1);
  if (error instanceof PatternLimitError && outer?.k === 'pipeline' && outer.pids?.includes(task.pid))
    outer.isRefused = true;
  const { status, command, message } = problem;
  printError(run, message, command);
  if (status === 64 && !(error instanceof PatternLimitError) && isToolOnMachine(run, frame)) {
    finishCommand(run, frame, status);
    return;
  }
  // `set -e` does not apply to an error in arithmetic.
  const isStrict = task.options.includes('e');
  const endsOnlyLine =
    task.isBash && status !== 64 && status !== 127 && (!isStrict || error instanceof ArithmeticError);
  if (endsOnlyLine && abortLine(run)) return;
  if (task.isInteractive) returnToPrompt(run, task.isBash && status !== 64 ? 1 : status);
  else if (!task.isBash || status === 64) exitShell(run, status);
  else exitShell(run, status === 127 && !task.isScript && !isStrict && task.pid === task.shellPid ? 127 : 1);
}

/** Such a tool fails alone at a limit, as it does in `notSimulated`. So does a command whose redirection is refused. */
function isToolOnMachine(run: ShellRun, frame: Frame): frame is CommandFrame {
  if (frame.k === 'command' && frame.stage === 'redirections') return run.me.config === undefined;
  const hasStarted = frame.k === 'command' && (frame.stage === 'called' || frame.stage === 'tool');
  const [name = ''] = hasStarted ? frame.words.fields : [];
  return hasStarted && run.me.config === undefined && !isBuiltin(run, name) && !run.task.functions.has(name);
}

function asShellError(error: unknown): unknown {
  if (error instanceof LimitError) return new ShellError(error.message, 64);
  return error instanceof ArithmeticError ? new ShellError(error.message) : error;
}

/**
 * After an error other than an unset variable, bash continues with the next line of its script, of the sourced file or of `eval`.
 * @returns false if there is nothing to continue
 */
function abortLine(run: ShellRun): boolean {
  const { task } = run;
  const base = task.frames.findLastIndex(({ k }) => k === 'eval' || k === 'source') + 1;
  const frame = task.frames[base];
  const script = frame?.k === 'list' && (base === 0 || frame.lines !== undefined) ? frame : undefined;
  if (base === 0 && (script === undefined || task.pid !== task.shellPid)) return false;
  while (task.frames.length > base + (script === undefined ? 0 : 1)) popFrame(run);
  task.status = 1;
  const isPast = (line = 0) => line + task.origin.linesBefore <= task.line;
  while (script !== undefined && script.at < script.items.length && isPast(script.items[script.at]!.line)) script.at++;
  return true;
}

/** Ends the task, or runs its EXIT trap first. @returns whether the task has ended */
function endOrRunTrap(run: ShellRun): boolean {
  const { task } = run;
  const trap = task.traps.get('EXIT');
  if (trap !== undefined && trap !== '') {
    task.traps = withoutEntry(task.traps, 'EXIT');
    runTrap(run, trap, 'EXIT');
    return false;
  }
  endTask(run, task.status);
  return true;
}
