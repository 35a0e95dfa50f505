/** Runs a line of a script when no person can press Ctrl-C or answer a question. Every player uses it, so no command can hang one. */

import { anySignal } from '../../../platform/any-signal.ts';
import type { Gateway } from '../../../shell/laptop/gateway/gateway.ts';
import type { Shell } from '../../../shell/laptop/prompt/shell.ts';
import { isInPod } from '../../../shell/laptop/terminals/place.ts';
import { CLEAR_SCREEN, type Write } from '../../../shell/laptop/text/clean-text.ts';
import { limitEndless } from '../../start/time-limit.ts';
import { withRepeatsFolded } from '../../texts/repeats.ts';

export interface UnattendedShell {
  readonly gateway: Gateway;
  readonly shell: Pick<Shell, 'place' | 'run'> & Partial<Pick<Shell, 'outlook' | 'second'>>;
}

export interface LineResult {
  readonly exitCode: number;
  /** Of `watch`, only the last screen. A command that was stopped has its repeated lines once, and ends with `^C`. */
  readonly output: string;
  /**
   * Absent if the command has ended by itself. `endless`: it was interrupted, as with Ctrl-C.
   * `running`: it goes on in a demo's second terminal.
   * `input`: it has asked a question, and is interrupted unless the next line is an answer.
   */
  readonly stopped?: 'endless' | 'running' | 'input';
}

/** The last line of a stopped command, as a terminal shows Ctrl-C. */
export const STOPPED_MARK = '^C';
/** The last line of a command that goes on in the second terminal. */
export const RUNNING_MARK = '…';
/** `yes` prints this much in a moment. */
const MAX_OUTPUT_LENGTH = 16_000_000;
/** A line that may answer the question of the command before it. */
export const ANSWER = /^[\w-]*$/;
/** Tutorials open a shell in a pod, and leave the `exit` to the reader. */
const LAPTOP_COMMAND = /^(kubectl|k|helm|minikube|kind) /;
/** A program inside a shell inside a pod. */
const MAX_EXITS = 3;

/** Call `leaveInputFor` first. @param outer  interrupts the command too */
export async function runUnattended(
  { gateway, shell }: UnattendedShell,
  line: string,
  outer?: AbortSignal,
): Promise<LineResult> {
  const limit = new AbortController();
  let output = '';
  let screenAt: number | undefined;
  const write: Write = (text, how) => {
    if (how === 'redraw') {
      screenAt ??= output.length;
      output = output.slice(0, screenAt);
    }
    if (output.length > MAX_OUTPUT_LENGTH) limit.abort();
    else if (text !== CLEAR_SCREEN) output += text;
  };
  const outlook = () => shell.outlook?.() ?? 'ends';
  let isRunning = false;
  const cancel = limitEndless(gateway, outlook, () => {
    isRunning ||= shell.second?.()?.takeLine() === true;
    if (!isRunning) limit.abort();
  });
  const signal = anySignal(outer, limit.signal);
  const exitCode = await shell.run(line, write, signal).finally(cancel);
  const outputWith = (mark: string) => [...withRepeatsFolded(linesOf(output)), mark, ''].join('\n');
  if (isRunning) return { exitCode, output: outputWith(RUNNING_MARK), stopped: 'running' };
  if (limit.signal.aborted) return { exitCode, output: outputWith(STOPPED_MARK), stopped: 'endless' };
  return { exitCode, output, ...(shell.place().kind === 'question' && { stopped: 'input' }) };
}

/** Ends a question or a shell in a pod that would swallow this line, and what is in its way in the second terminal. */
export async function leaveInputFor(unattended: UnattendedShell, line: string): Promise<void> {
  const { shell } = unattended;
  await shell.second?.()?.makeWayFor(line);
  if (shell.place().kind === 'question' && !ANSWER.test(line)) await shell.run('', () => {}, AbortSignal.abort());
  for (let count = 0; count < MAX_EXITS && isInPod(shell.place()) && LAPTOP_COMMAND.test(line); count++)
    await runUnattended(unattended, 'exit');
}

function linesOf(output: string): string[] {
  return output === '' ? [] : output.replace(/\n$/, '').split('\n');
}
