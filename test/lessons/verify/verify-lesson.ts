/** Verifies a lesson with its own seed, in this process. */
import type { WrittenLesson } from '../../../src/lessons/format/lesson/lesson.ts';
import { type LessonProof, proofOf, runTrial } from '../../../src/lessons/verify/verify.ts';
import { offeredLines } from '../../../src/ui/pictures/scene/offered-lines.ts';

export async function verifyLesson(lesson: WrittenLesson): Promise<LessonProof> {
  return proofOf(lesson, await runTrial({ lesson, seed: lesson.world.seed, withTexts: true }, undefined, offeredLines));
}
