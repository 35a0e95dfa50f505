/** Plays a step of a lesson's script. A talk and a run without a screen both follow `playLines`, so their simulated times are the same. */
import { advanceInPieces } from '../../../shell/boot/booted-world.ts';
import { hasScriptEnded } from '../../../shell/laptop/prompt/script-end.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { Lesson } from '../../format/lesson/lesson.ts';
import type { Prepared } from '../../start/prepare.ts';
import { type AwaitedState, awaitedAt, awaitState } from './awaited.ts';
import { offerBlockFiles } from './block-files.ts';
import { readingSeconds } from './demonstration.ts';
import { type Typed, typeLine } from './type-line.ts';

interface LinePlayer {
  /** Runs the line, and then lets this time pass. */
  type(line: string, pauseSeconds: number, index: number): Promise<void>;
  /** Lets time pass after the last line. */
  readonly wait: Parameters<typeof awaitState>[3];
}

/** Types the lines with time to read each, and waits for the state. @returns false if it does not come to hold */
export async function playLines(
  world: World,
  lines: readonly string[],
  state: AwaitedState,
  player: LinePlayer,
): Promise<boolean> {
  for (const [index, line] of lines.entries()) {
    if (hasScriptEnded(world.kernel.state)) return true;
    await player.type(line, index < lines.length - 1 ? readingSeconds : 0, index);
  }
  return awaitState(world, state, lines.length > 0 ? readingSeconds : 0, player.wait);
}

/**
 * Types the lines without a screen, and lets time pass until the step's goals and its `waitFor` hold.
 * @param onTyped  is called after each line
 * @returns        false if they do not come to hold
 */
export function playStep(
  prepared: Prepared,
  lesson: Lesson,
  index: number,
  lines: readonly string[],
  onTyped = async (_typed: Typed) => {},
): Promise<boolean> {
  const { shell, world } = prepared;
  offerBlockFiles(shell, lesson, index);
  return playLines(world, lines, awaitedAt(lesson, index), {
    type: async (line, pauseSeconds) => onTyped(await typeLine(prepared, line, pauseSeconds)),
    wait: (us) => shell.second()?.pass(us) ?? advanceInPieces(world, us),
  });
}
