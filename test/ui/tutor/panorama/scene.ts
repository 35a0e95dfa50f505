/** A small real cluster with a lesson that has only goals and a picture. */
import { expect } from 'vitest';
import { checkGoal } from '../../../../src/lessons/goals/goal-check.ts';
import { unseen, updatedGoal } from '../../../../src/lessons/goals/goal-state.ts';
import { check } from '../../../../src/lessons/goals/goals.ts';
import type { Lesson } from '../../../../src/lessons/lesson.ts';
import type { RunState } from '../../../../src/lessons/run-state.ts';
import { boot, enter } from '../../../../src/lessons/start/prepare.ts';
import type { Predicate } from '../../../../src/lessons/task/goal.ts';
import type { World } from '../../../../src/sim/cluster/world.ts';
import { createClusterReader } from '../../../../src/ui/tutor/cluster/cluster-view.ts';
import { describePicture } from '../../../../src/ui/tutor/panorama/describe-picture.ts';
import { pictureOf } from '../../../../src/ui/tutor/panorama/panorama-of.ts';
import { lessons } from '../../../lessons/all-lessons.ts';

export function lessonWith(goals: readonly Predicate[], rest: Partial<Lesson> = {}): Lesson {
  const entries = goals.map((predicate, index) => [`goal-${index}`, { predicate, stableForSeconds: 0 }]);
  return {
    ...lessons[0]!,
    track: 'tour',
    mode: 'fix',
    picture: [],
    weak: [],
    goals: Object.fromEntries(entries),
    ...rest,
  };
}

/** The goals' states after one check of each. */
async function goalsNow(world: World, lesson: Lesson): Promise<RunState['goals']> {
  const states = [];
  for (const id of Object.keys(lesson.goals)) {
    const finding = await checkGoal(lesson, id, (predicate) => check(world, predicate));
    states.push([id, updatedGoal(unseen, finding, world.now, 0)]);
  }
  return Object.fromEntries(states);
}

/** The picture after one check of each goal; without a lesson, that of the whole cluster. */
export async function pictureNow(world: World, lesson?: Lesson, isSecret = false, language: 'en' | 'es' = 'en') {
  const view = createClusterReader(
    () => world,
    () => ({ isSecret, isOpen: true }),
  )();
  const focus = lesson && { lesson, isSecret, goals: await goalsNow(world, lesson) };
  return pictureOf(world, view, focus, { language, isWhole: false });
}

export async function openScene(cluster = 'small') {
  const { world, shell } = enter(await boot(cluster, 1));
  return {
    world,
    /** Runs the commands, then waits a minute. */
    async run(...lines: string[]) {
      for (const line of lines) expect(await shell.runScript(line)).toMatchObject({ exitCode: 0 });
      world.advance(60_000_000);
    },
    says: async (lesson?: Lesson, isSecret = false) =>
      describePicture(await pictureNow(world, lesson, isSecret)).join(' '),
  };
}
