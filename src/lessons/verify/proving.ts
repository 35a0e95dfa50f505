/** What the proofs of a lesson share: their results, and typing commands as a learner does. */
import type { Gateway } from '../../terminal/gateway.ts';
import { readingSeconds } from '../demonstration.ts';
import type { LessonLanguage } from '../lesson.ts';
import type { Prepared } from '../start/prepare.ts';

export interface Result {
  readonly name: string;
  readonly lang: LessonLanguage | '';
  readonly ok: boolean;
  readonly detail: string;
}

const SECOND = 1_000_000;
/** A command that still runs after this time is interrupted, as with Ctrl-C. */
const LONGEST_COMMAND_SECONDS = 3_600;

/** @param problem  reported only if the check failed */
export function result(name: string, ok: boolean, problem = '', lang: Result['lang'] = ''): Result {
  return { name, lang, ok, detail: ok ? '' : problem };
}

/** Runs each command in a shell of its own. @returns the last error, for reports */
export async function runScripts({ gateway, shell }: Prepared, script: readonly string[]): Promise<string> {
  let complaint = '';
  for (const line of script) {
    const { exitCode, stderr } = await withinLimit(gateway, (signal) => shell.runScript(line, { signal }));
    if (exitCode !== 0) complaint = complaintAbout(line, stderr, exitCode);
  }
  return complaint;
}

/** The same in the learner's shell. */
export async function typeLines(prepared: Prepared, script: readonly string[]): Promise<string> {
  let complaint = '';
  for (const line of script) {
    const { exitCode, output } = await typed(prepared, line);
    if (exitCode !== 0) complaint = complaintAbout(line, output, exitCode);
  }
  return complaint;
}

function complaintAbout(line: string, output: string, exitCode: number): string {
  return `${line}: ${output.trim().split('\n')[0] ?? ''} (exit ${exitCode})`;
}

/** Runs a command in the learner's shell, which keeps variables and the current directory. */
export async function typed(
  { gateway, shell, world }: Prepared,
  line: string,
  pauseSeconds = readingSeconds,
): Promise<{ exitCode: number; output: string }> {
  let output = '';
  const write = (text: string) => {
    output += text;
  };
  const exitCode = await withinLimit(gateway, (signal) => shell.run(line, write, signal));
  world.advance(pauseSeconds * SECOND);
  return { exitCode, output };
}

/** Interrupts a command that waits for something that never happens, so that the check fails instead of hanging. */
function withinLimit<T>(gateway: Gateway, run: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const interrupt = new AbortController();
  const cancel = gateway.alarm(gateway.world.now + LONGEST_COMMAND_SECONDS * SECOND, () => interrupt.abort());
  return run(interrupt.signal).finally(cancel);
}
