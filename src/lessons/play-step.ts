/** Plays a step of a lesson's script without a screen, with the same simulated times as a talk. */
import { advanceInPieces } from '../shell/boot/booted-world.ts';
import { awaitedAt, awaitState } from './awaited.ts';
import { readingSeconds } from './demonstration.ts';
import type { Lesson } from './lesson.ts';
import type { Prepared } from './start/prepare.ts';

import { type Typed, typeLine } from './verify/proving.ts';

/**
 * Types the lines, and lets time pass until the step's goals and its `waitFor` hold.
 * @param onTyped  is called after each line
 * @returns        false if they do not come to hold
 */
export async function playStep(
  prepared: Prepared,
  lesson: Lesson,
  index: number,
  lines: readonly string[],
  onTyped = async (_typed: Typed) => {},
): Promise<boolean> {
  const { world } = prepared;
  for (const [at, line] of lines.entries())
    await onTyped(await typeLine(prepared, line, at < lines.length - 1 ? readingSeconds : 0));
  const leastSeconds = lines.length > 0 ? readingSeconds : 0;
  return awaitState(world, awaitedAt(lesson, index), leastSeconds, (us) => advanceInPieces(world, us));
}
