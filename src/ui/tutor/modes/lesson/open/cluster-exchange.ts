/** Exchanges the learner's cluster for the one that the open step expects, and keeps theirs for `undo`. Both open as a saved lesson does. */
import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import { playUpTo, runInOtherCluster, withSkippedTasks } from '../../../../../lessons/run/premises/expected-cluster.ts';
import type { World } from '../../../../../sim/cluster/world.ts';
import { hashOfWorld } from '../../../saving/clusters/cluster-saver.ts';
import type { OpenedLesson, SavedLesson } from '../../../saving/clusters/saved-lesson.ts';

/** Each holds a whole world. */
const MOST_KEPT = 5;

export class ClusterExchange {
  /** The clusters that the learner has left, newest last. */
  #kept: readonly OpenedLesson[] = [];

  forget(): void {
    this.#kept = [];
  }

  /**
   * @param own    the learner's lesson as it would be saved now
   * @param start  a new cluster of the lesson
   */
  async toExpected({ lesson, prepared }: LessonPlay, own: SavedLesson, start: World): Promise<OpenedLesson> {
    await playUpTo(lesson, own.run.state.stepIndex, start, prepared.world);
    this.#kept = [...this.#kept, { lesson: own, world: prepared.world, lost: [] }].slice(-MOST_KEPT);
    return inExpectedCluster(lesson, own, start);
  }

  /** @returns the cluster that the learner left last, at the step that is open now */
  toOwn(present: LessonPlay): OpenedLesson | undefined {
    const own = this.#kept.at(-1);
    if (!own) return undefined;
    this.#kept = this.#kept.slice(0, -1);
    const { state, typed, witness } = runInOtherCluster(present.lesson, present.keep());
    return { ...own, lesson: { ...own.lesson, run: { ...own.lesson.run, state, typed, witness } } };
  }
}

/** @param world  the cluster that the open step of `own` expects */
export function inExpectedCluster(lesson: Lesson, own: SavedLesson, world: World): OpenedLesson {
  const run = withSkippedTasks(lesson, runInOtherCluster(lesson, own.run));
  const beginning = { beganAtUs: world.now, inputsBefore: world.inputCount, describedAs: hashOfWorld(lesson) };
  return { lesson: { ...own, ...beginning, run, commands: [] }, world, lost: [] };
}
