/** Types one line in the learner's shell, without a screen. */
import { SECOND } from '../sim/lib/units.ts';
import { readingSeconds } from './demonstration.ts';
import type { Prepared } from './start/prepare.ts';
import { isSlowly } from './texts/slowly.ts';
import { withinLimit } from './time-limit.ts';

/** A typed line with its result. */
export interface Typed {
  readonly line: string;
  readonly exitCode: number;
  readonly output: string;
}

/** A command that still runs after this time is interrupted, as with Ctrl-C. */
export const MAX_COMMAND_SECONDS = 3_600;

/** Runs a command in the learner's shell, which keeps variables and the current directory. */
export async function typeLine(
  { gateway, shell, world }: Prepared,
  line: string,
  pauseSeconds = readingSeconds,
): Promise<Typed> {
  if (isSlowly(line)) return { line, exitCode: 0, output: '' };
  let output = '';
  const write = (text: string) => {
    output += text;
  };
  const exitCode = await withinLimit(gateway, MAX_COMMAND_SECONDS, (signal) => shell.run(line, write, signal));
  world.advance(pauseSeconds * SECOND);
  return { line, exitCode, output };
}
