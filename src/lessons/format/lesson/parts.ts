/** The parts of a talk, between which the speaker can jump. */
import type { Step } from './lesson.ts';

/** @returns the ids of the steps that begin a part. Without checkpoints, every step does */
export function partStepsOf(steps: readonly Step[], checkpoints: readonly string[]): string[] {
  return steps.map(({ id }) => id).filter((id, at) => at === 0 || checkpoints.length === 0 || checkpoints.includes(id));
}
