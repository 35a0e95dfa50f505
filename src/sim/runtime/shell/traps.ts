/** Sets and runs traps, and applies `set -e`. */

import { notSimulated } from '../tools/options.ts';
import { complain } from './complain.ts';
import { isTested } from './frames.ts';
import { exitShell } from './processes.ts';
import { listed } from './quoting.ts';
import { signalList, signalName, signalNumber } from './signals.ts';
import { runScript } from './statements.ts';
import { write } from './streams.ts';
import { type Run, withEntry, withoutEntry } from './task.ts';
import type { Simple } from './tool.ts';

export function runTrap(run: Run, action: string): void {
  const { task } = run;
  task.frames.push({ k: 'trap', status: task.status, origin: task.origin });
  task.origin = { name: task.origin.name, linesBefore: Math.max(0, task.line - 1) };
  if (task.isBash) task.vars.set('BASH_COMMAND', task.begun.trim().replace(/\s*;$/, ''));
  runScript(run, action);
}

/** Applies `set -e` and the ERR trap after a failure, unless the exit status is tested. */
export function checkFailure(run: Run): void {
  const { task } = run;
  if (task.status === 0) return;
  const trap = task.traps.get('ERR');
  const ends = task.options.includes('e');
  if ((!ends && trap === undefined) || isTested(task)) return;
  const isHeard = task.options.includes('E') || !task.frames.some(({ k }) => k === 'call');
  if (trap === undefined || trap === '' || !isHeard || task.frames.some(({ k }) => k === 'trap')) {
    if (ends) exitShell(run, task.status);
    return;
  }
  const { status } = task;
  if (ends) exitShell(run, status);
  runTrap(run, trap);
}

/** bash also has traps without a signal: for errors, and around commands. */
const BASH_TRAPS: ReadonlySet<string> = new Set(['ERR', 'DEBUG', 'RETURN']);

function trapName({ task }: Run, given: string): string | undefined {
  const name = given.toUpperCase();
  return task.isBash && BASH_TRAPS.has(name) ? name : signalName(given);
}

function listTraps(run: Run, only: readonly string[]): void {
  const { task } = run;
  const order = (signal: string) => (BASH_TRAPS.has(signal) ? 100 : signalNumber(signal));
  for (const [signal, action] of [...task.traps].sort(([a], [b]) => order(a) - order(b))) {
    if (only.length > 0 && !only.includes(signal)) continue;
    const shown = task.isBash && order(signal) > 0 && order(signal) < 100 ? `SIG${signal}` : signal;
    write(run, `trap -- ${listed(task, action)} ${shown}\n`);
  }
}

export const trap: Simple = (run, given) => {
  const { task } = run;
  const args = given[0] === '--' ? given.slice(1) : given;
  if (args.length === 0 || args[0] === '-p') {
    listTraps(
      run,
      args.slice(1).flatMap((arg) => trapName(run, arg) ?? []),
    );
    return 0;
  }
  if (args[0] === '-l') {
    write(run, signalList(task.isBash));
    return 0;
  }
  const isReset = args[0] === '-' || args.length === 1 || /^\d+$/.test(args[0]!);
  let status = 0;
  for (const word of args.length === 1 || (isReset && args[0] !== '-') ? args : args.slice(1)) {
    const signal = trapName(run, word);
    if (signal === undefined) {
      complain(run, `${word}: invalid signal specification`, 'trap');
      status = 1;
      if (!task.isBash) return 1;
    } else if (isReset) task.traps = withoutEntry(task.traps, signal);
    else if (signal === 'DEBUG' || signal === 'RETURN') return notSimulated(run, `trap … ${signal}`);
    else task.traps = withEntry(task.traps, signal, args[0]!);
  }
  return status;
};
