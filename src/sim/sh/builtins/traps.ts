/** Sets and runs traps, and applies `set -e`. */

import { printError } from '../errors.ts';
import { quoteForListing } from '../expansion/quoting.ts';
import { isTested, popFrame, setLine } from '../interpreter/frames.ts';
import { exitShell } from '../interpreter/processes.ts';
import { signalList, signalName, signalNumber } from '../interpreter/signals.ts';
import { runScript } from '../interpreter/statements.ts';
import { write } from '../streams.ts';
import { currentCommand, type Frame, type ShellRun, type Task, withEntry, withoutEntry } from '../task.ts';
import type { SimpleTool } from '../tool.ts';
import { builtinOptions, usageError } from './builtin-usage.ts';

/** bash's traps without a signal, each with the option that passes it on to functions. */
const BASH_TRAPS: ReadonlyMap<string, string> = new Map(Object.entries({ DEBUG: 'T', ERR: 'E', RETURN: 'T' }));

/** @param exits  the shell ends after the trap */
export function runTrap(run: ShellRun, action: string, name = '', exits = false): void {
  const { task } = run;
  const { status, origin, line, pipeStatus } = task;
  if (task.isBash && !task.frames.some(({ k }) => k === 'trap')) task.vars.set('BASH_COMMAND', currentCommand(task));
  task.frames.push({ k: 'trap', status, origin, name, exits, line, pipeStatus });
  task.origin = { name: origin.name, linesBefore: BASH_TRAPS.has(name) || !task.isBash ? Math.max(0, line - 1) : 0 };
  runScript(run, action);
}

/** Starts a trap, unless it is not set or already runs. @returns whether it was started */
function startTrap(run: ShellRun, name: string, exits = false): boolean {
  const { traps, frames } = run.task;
  const action = traps.get(name);
  if (!action || frames.some((frame) => frame.k === 'trap' && frame.name === name)) return false;
  runTrap(run, action, name, exits);
  return true;
}

/** Applies `set -e` and the ERR trap after a failure, unless the exit status is tested. */
export function checkFailure(run: ShellRun): void {
  const { task } = run;
  if (task.status === 0) return;
  const ends = task.options.includes('e');
  if ((!ends && !task.traps.has('ERR')) || isTested(task)) return;
  if (!startTrap(run, 'ERR', ends) && ends) exitShell(run, task.status);
}

/** After `exit` in a function, bash's EXIT trap still sees its local variables. @returns whether the trap was started */
export function runExitTrap(run: ShellRun): boolean {
  const { task } = run;
  const call = task.frames.findLastIndex(({ k }) => k === 'call');
  const action = task.traps.get('EXIT');
  if (!task.isBash || call < 0 || !action) return false;
  const { status } = task;
  while (task.frames.length > call + 1) popFrame(run);
  task.status = status;
  task.traps = withoutEntry(task.traps, 'EXIT');
  runTrap(run, action, 'EXIT', true);
  return true;
}

/** Ends a function, a sourced file, `eval` or a trap. */
export function endScope(run: ShellRun, frame: Extract<Frame, { k: 'call' | 'source' | 'eval' | 'trap' }>): void {
  if ((frame.k === 'call' || frame.k === 'source') && frame.hasReturned !== true) {
    frame.hasReturned = true;
    if (startTrap(run, 'RETURN')) return;
  }
  popFrame(run);
  if (frame.k === 'trap' && frame.exits === true) exitShell(run, frame.status);
}

/** Takes away the traps that a function does not inherit. @returns them */
export function hideTraps(task: Task): Task['traps'] | undefined {
  if (task.traps.size === 0) return undefined;
  const hidden = [...task.traps].filter(([name]) => !task.options.includes(BASH_TRAPS.get(name) ?? ''));
  for (const [name] of hidden) task.traps = withoutEntry(task.traps, name);
  return new Map(hidden);
}

/** Starts the DEBUG trap if the next step of the frame begins a command. @returns whether it was started */
export function runDebugTrap(run: ShellRun, frame: Frame): boolean {
  const { task } = run;
  if (!task.traps.has('DEBUG')) return false;
  const progress = 'words' in frame ? frame.words : frame.k === 'pipeline' ? frame : undefined;
  const next = commandsOf(frame)[progress?.debugged ?? 0];
  if (progress === undefined || next === undefined) return false;
  progress.debugged = (progress.debugged ?? 0) + 1;
  setLine(task, next.line);
  return startTrap(run, 'DEBUG');
}

/** The commands that the next step begins. */
function commandsOf(frame: Frame): readonly { readonly line?: number | undefined }[] {
  switch (frame.k) {
    case 'command':
      return frame.node !== undefined && frame.stage === 'words' ? [frame.node] : [];
    case 'pipeline':
      return frame.node.commands.length > 1 ? frame.node.commands.filter(({ type }) => type === 'SimpleCommand') : [];
    case 'for':
      return frame.at === frame.values?.length ? [] : [frame.node];
    case 'count':
      return [frame.node, frame.node];
    case 'case':
    case 'condition':
    case 'calculation':
      return [frame.node];
    default:
      return [];
  }
}

export const trap: SimpleTool = (run, given) => {
  const { task } = run;
  const options = builtinOptions(run, 'trap', given, 'lp');
  if (typeof options === 'number') return options;
  if (options.has('l')) {
    write(run, signalList(task.isBash));
    return 0;
  }
  const [action, ...others] = options.rest;
  if (action === undefined) return listTraps(run, undefined);
  if (options.has('p')) return listTraps(run, options.rest);
  if (others.length === 0 && task.isBash && trapName(run, action) === undefined) return usageError(run, 'trap');
  const hasAction = others.length > 0 && !/^\d+$/.test(action);
  return forEachTrap(run, hasAction ? others : options.rest, (name) => {
    if (name === 'CHLD' && hasAction && action !== '-' && action !== '')
      run.io.meetLimit('not simulated: a CHLD trap after commands in the foreground; it runs only after jobs');
    task.traps = hasAction && action !== '-' ? withEntry(task.traps, name, action) : withoutEntry(task.traps, name);
  });
};

function trapName({ task }: ShellRun, given: string): string | undefined {
  const name = given.toUpperCase();
  return task.isBash && BASH_TRAPS.has(name) ? name : signalName(given);
}

function forEachTrap(run: ShellRun, words: readonly string[], visit: (name: string) => void): number {
  let status = 0;
  for (const word of words) {
    const name = trapName(run, word);
    if (name !== undefined) visit(name);
    else {
      printError(run, `${word}: invalid signal specification`, 'trap');
      status = 1;
      if (!run.task.isBash) break;
    }
  }
  return status;
}

function listTraps(run: ShellRun, only: readonly string[] | undefined): number {
  const { me, task } = run;
  // A subshell shows the traps of its shell, so that `saved=$(trap -p)` works.
  const isInherited = task.isBash && task.pid !== task.shellPid && task.traps.size === 0;
  const { traps } = (isInherited ? me.tasks.get(task.parent) : undefined) ?? task;
  const order = (name: string) => (BASH_TRAPS.has(name) ? 100 + name.charCodeAt(0) : signalNumber(name));
  return forEachTrap(run, only ?? [...traps.keys()].sort((a, b) => order(a) - order(b)), (name) => {
    const action = traps.get(name);
    const prefix = task.isBash && signalNumber(name) > 0 ? 'SIG' : '';
    if (action !== undefined) write(run, `trap -- ${quoteForListing(task, action)} ${prefix}${name}\n`);
  });
}
