/** Opens a lesson at the step that a link names. The result is like a saved lesson, whose learner has followed the script up to there. */
import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import { hashOfWorld } from '../../../saving/clusters/cluster-saver.ts';
import type { OpenedLesson } from '../../../saving/clusters/saved-lesson.ts';
import { ClusterExchange } from './cluster-exchange.ts';

/** @returns undefined for the first step, which needs nothing but a new cluster */
export async function playedUpTo(
  lesson: Lesson,
  index: number,
  begin: (lesson: Lesson, seed: number) => Promise<LessonPlay>,
): Promise<OpenedLesson | undefined> {
  if (index === 0) return undefined;
  const { seed } = lesson.world;
  const run = await begin(lesson, seed);
  const { world } = run.prepared;
  for (let step = 0; step < index; step++) run.next();
  const beginning = { beganAtUs: world.now, inputsBefore: world.inputCount, describedAs: hashOfWorld(lesson) };
  return new ClusterExchange().toExpected(run, { ...beginning, seed, run: run.keep(), commands: [] }, world);
}
