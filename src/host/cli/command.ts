/** Types that all commands share. */

import type { Platform } from '../../platform/platform.ts';
import { plainText } from '../../sim/lib/schema/plain-text.ts';
import type { Flag, Parsed } from './flags.ts';

export const exitStatus = {
  good: 0,
  failed: 1,
  usage: 2,
  notSimulated: 64,
  bug: 70,
  interrupted: 130,
  brokenPipe: 141,
} as const;

export interface Command {
  readonly name: string;
  /** The first sentence of the command's own --help. */
  readonly about: string;
  /** Shown in the usage line between name and flags. */
  readonly operands: string;
  readonly flags: readonly Flag[];
  readonly operandLimit: number;
  /** Its operands are lessons, so each may also be the file of a demo or the folder of a pack. */
  readonly takesLessons?: boolean;
  readonly example: string;
  /** It has no result to report, so it ends when nobody reads its output. */
  readonly runsUntilStopped?: boolean;
  /** A table that --help prints below the flags. */
  readonly more?: { readonly title: string; readonly rows: () => Promise<(readonly [name: string, about: string])[]> };
  /** Imports the command's code only when it runs, which keeps the start fast. */
  readonly load: () => Promise<CommandRun>;
}

/** A command that has a line in the general --help. */
export interface ListedCommand extends Command {
  readonly group: 'learn' | 'present' | 'test' | 'write';
  /** Replaces `about` in that line, which has no room for details. */
  readonly summary?: string;
}

export type CommandRun = (parsed: Parsed, context: CommandContext) => Promise<number>;

/** Environment and streams of the process; tests pass their own. */
export interface CommandContext {
  readonly platform: Platform;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly stdin: { readonly isTTY: boolean };
  readonly stdout: { readonly isTTY: boolean; write(text: string): void };
  readonly stderr: { write(text: string): void };
}

/** Prints an error to stderr. @returns `status`, the exit status */
export function complain(context: CommandContext, sentence: string, status: number): number {
  context.stderr.write(`k8s-descompuesto: ${plainText(sentence)}\n`);
  return status;
}

/** For commands that print lessons, which may come from strangers: nothing that they write can control the terminal. */
export function withPlainOutput(run: CommandRun): CommandRun {
  return (parsed, { stdout, stderr, ...context }) =>
    run(parsed, {
      ...context,
      stdout: { isTTY: stdout.isTTY, write: (text) => stdout.write(plainText(text)) },
      stderr: { write: (text) => stderr.write(plainText(text)) },
    });
}
