/** The results of all proofs, and the ways in which proofs type commands. */

import { InputError } from '../../platform/input-error.ts';
import type { Crash } from '../../sim/cluster/world.ts';
import type { Language } from '../../sim/lib/language.ts';
import type { Fix } from '../format/task/task.ts';
import { type Typed, typeLine } from '../run/script/type-line.ts';
import type { Prepared } from '../start/prepare.ts';
import { MAX_COMMAND_SECONDS, withinLimit } from '../start/time-limit.ts';

export interface CheckResult {
  readonly name: string;
  readonly lang: Language | '';
  readonly ok: boolean;
  readonly detail: string;
  /** A doubt, although the check counts as passed. */
  readonly warning?: string;
}

export interface Check extends CheckResult {
  readonly seed: number;
}

/** How many seeds to test, or a list of them. */
export type Seeds = number | readonly number[];

/** How long to wait after a wrong fix, or none. */
export const WATCH_SECONDS = 120;
/** A script that still runs after this time is interrupted, as with Ctrl-C. */
const MAX_SCRIPT_SECONDS = 1_800;

export function seedList(seeds: Seeds, first: number): readonly number[] {
  return typeof seeds === 'number' ? Array.from({ length: seeds }, (_, index) => first + index) : seeds;
}

/** @param problem  reported only if the check failed */
export function result(name: string, ok: boolean, problem = '', lang: CheckResult['lang'] = ''): CheckResult {
  return { name, lang, ok, detail: ok ? '' : problem };
}

export function asWarning(check: CheckResult): CheckResult {
  return check.ok ? check : { ...check, ok: true, detail: '', warning: check.detail };
}

export function failedStart(error: unknown): CheckResult {
  return result('starts', false, error instanceof InputError ? error.message : `this is our bug, sorry: ${error}`);
}

/** @returns a failed check for the first crash; none without a crash */
export function crashCheck([crash]: readonly Crash[]): CheckResult[] {
  return crash
    ? [result('no process of the cluster fails by a bug of ours', false, `${crash.process}: ${crash.error}`)]
    : [];
}

/** The keys are in the order in which `--json` prints them. */
export function withSeed(seed: number, results: readonly CheckResult[]): Check[] {
  return results.map(({ name, lang, ok, detail, ...rest }) => ({ name, seed, lang, ok, detail, ...rest }));
}

/** Runs each command in a shell of its own. @returns the last error, for reports */
export async function runScripts({ gateway, shell }: Prepared, script: readonly string[]): Promise<string> {
  let lastError = '';
  for (const line of script) {
    const { exitCode, stderr } = await withinLimit(gateway, MAX_COMMAND_SECONDS, (signal) =>
      shell.runScript(line, { signal }),
    );
    if (exitCode !== 0) lastError = errorOf(line, stderr, exitCode);
  }
  return lastError;
}

/** Runs the commands in the learner's shell, with a pause after each. @param log  gets each line @returns the last error */
export async function typeLines(prepared: Prepared, script: readonly string[], log: Typed[] = []): Promise<string> {
  let lastError = '';
  for (const line of script) {
    const typed = await typeLine(prepared, line);
    log.push(typed);
    if (typed.exitCode !== 0) lastError = errorOf(line, typed.output, typed.exitCode);
  }
  return lastError;
}

/** Types a script line by line and without pauses, so that `ssh` and `exit` work as for a learner. @returns the lines that failed; '' if none did */
export function typeScript({ gateway, shell }: Prepared, script: Fix, write = (_text: string) => {}): Promise<string> {
  return withinLimit(gateway, MAX_SCRIPT_SECONDS, async (signal) => {
    const errors: string[] = [];
    for (const line of script.join('\n').trimEnd().split('\n')) {
      const output: string[] = [];
      const exitCode = await shell.run(line, (text) => output.push(text), signal);
      write(output.join(''));
      if (exitCode !== 0 && shell.place().kind !== 'unfinished')
        errors.push(`${line}: ${output.join('').trim().split('\n').at(-1)} (exit ${exitCode})`);
    }
    return errors.join('; ');
  });
}

function errorOf(line: string, output: string, exitCode: number): string {
  return `${line}: ${output.trim().split('\n')[0] ?? ''} (exit ${exitCode})`;
}
