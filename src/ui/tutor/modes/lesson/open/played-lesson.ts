/** A lesson whose script was played up to its open step. It opens as a saved lesson does. */
import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import { playStepsBefore, runInOtherCluster } from '../../../../../lessons/run/resume/expected-cluster.ts';
import type { SavedRun } from '../../../../../lessons/run/run-state.ts';
import type { World } from '../../../../../sim/cluster/world.ts';
import { hashOfWorld } from '../../../saving/clusters/cluster-saver.ts';
import type { OpenedLesson, SavedLesson } from '../../../saving/clusters/saved-lesson.ts';

/** @param world  the lesson's start, which becomes the cluster of the run's open step */
export async function playedLesson(
  lesson: Lesson,
  own: Pick<SavedLesson, 'seed' | 'solvedAt'> & { readonly run: SavedRun },
  world: World,
): Promise<OpenedLesson> {
  const beginning = { beganAtUs: world.now, inputsBefore: world.inputCount, describedAs: hashOfWorld(lesson) };
  const { commands, settings, timeline } = await playStepsBefore(lesson, own.run.state.stepIndex, world);
  const run = { ...runInOtherCluster(lesson, own.run), timeline };
  return { lesson: { ...own, ...beginning, run, commands, settings }, world, lost: [] };
}
