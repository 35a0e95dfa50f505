/** A small real cluster, and its scene in one line, for a lesson that has only goals and a picture. */
import { expect } from 'vitest';
import type { Predicate } from '../../../../src/lessons/format/task/goal.ts';
import { checkGoal } from '../../../../src/lessons/goals/goal-check.ts';
import { unseen, updatedGoal } from '../../../../src/lessons/goals/goal-state.ts';
import { check } from '../../../../src/lessons/goals/goals.ts';
import { boot, enter } from '../../../../src/lessons/start/prepare.ts';
import type { World } from '../../../../src/sim/cluster/world.ts';
import { sceneOf } from '../../../../src/ui/pictures/scene/scene-of.ts';
import type { Focus } from '../../../../src/ui/pictures/subject/focus.ts';
import { subjectOf } from '../../../../src/ui/pictures/subject/subject.ts';
import { outlineOf } from './outline.ts';

type Sketch = Focus['lesson'];

export function lessonOf(picture: string[], goals: readonly Predicate[] = [], rest: Partial<Sketch> = {}): Sketch {
  const entries = goals.map((predicate, index) => [`goal-${index}`, { predicate, stableForSeconds: 0 }]);
  return { track: 'tour', mode: 'fix', picture, goals: Object.fromEntries(entries), ...rest };
}

/** After one check of each goal. */
export async function focusOn(world: World, lesson: Sketch, isSecret = false): Promise<Focus> {
  const states = [];
  for (const id of Object.keys(lesson.goals)) {
    const finding = await checkGoal({ goals: lesson.goals, weak: [] }, id, (predicate) => check(world, predicate));
    states.push([id, updatedGoal(unseen, finding, world.now, 0)]);
  }
  return { lesson, isSecret, goals: Object.fromEntries(states) };
}

export async function openCluster(cluster = 'single') {
  const { world, shell } = enter(await boot(cluster, 1));
  const subject = async (lesson?: Sketch, isSecret = false) =>
    subjectOf(world, lesson && (await focusOn(world, lesson, isSecret)), 'en');
  const scene = async (lesson?: Sketch, isSecret = false) => sceneOf(await subject(lesson, isSecret));
  const type = async (...lines: string[]) => {
    for (const line of lines) expect(await shell.runScript(line), line).toMatchObject({ exitCode: 0 });
  };
  return {
    world,
    subject,
    scene,
    type,
    /** Runs the commands, then lets the cluster settle. */
    async run(...lines: string[]) {
      await type(...lines);
      world.advance(25_000_000);
    },
    /** Outside a lesson, it is that of the arrangement by owner. */
    line: async (lesson?: Sketch, isSecret = false) => outlineOf(sceneOf(await subject(lesson, isSecret), !lesson)),
  };
}
