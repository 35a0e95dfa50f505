/** Checks what a step assumes. `verify` proves it, and the tutor notices when time has ended it. */
import type { World } from '../../sim/cluster/world.ts';
import type { Lesson } from '../format/lesson/lesson.ts';
import { solutionAt } from '../format/lesson/tasks.ts';
import type { Premise } from '../format/task/goal.ts';
import { predicatesOf } from '../goals/goal-check.ts';
import { check } from '../goals/goals.ts';
import { letPass } from '../start/unseen.ts';

/** A quick reader opens a step before the last command has taken effect. A premise that comes true within this time is not false. */
const SETTLING_SECONDS = 20;
const SECONDS_BETWEEN_CHECKS = 2;

/** @returns the names of the premises and goals that this step assumes */
export function premisesAt({ steps }: Lesson, index: number): readonly string[] {
  return steps[index]?.premise ?? [];
}

/** @returns those that the next step assumes too, so that they hold during this step's work as well */
export function lastingPremisesAt(lesson: Lesson, index: number): readonly string[] {
  return premisesAt(lesson, index).filter((name) => premisesAt(lesson, index + 1).includes(name));
}

/** @returns the first of these premises that is false now */
export async function falsePremise(
  world: World,
  lesson: Lesson,
  names: readonly string[],
): Promise<string | undefined> {
  for (const name of names) {
    const { holds, not } = premiseNamed(lesson, name);
    for (const predicate of [...holds, ...not])
      if ((await check(world, predicate)).met === not.includes(predicate)) return name;
  }
  return undefined;
}

/** Lets time pass until these premises hold. @returns the first that is still false after the settling time */
export async function settlePremises(
  world: World,
  lesson: Lesson,
  names: readonly string[],
): Promise<string | undefined> {
  for (let waited = 0; ; waited += SECONDS_BETWEEN_CHECKS) {
    const name = await falsePremise(world, lesson, names);
    if (name === undefined || waited >= SETTLING_SECONDS) return name;
    await letPass(world, SECONDS_BETWEEN_CHECKS);
  }
}

/** True if the task of this step is to wait, so that its goals are met without a change. */
export function isSolvedByWaiting(lesson: Lesson, index: number): boolean {
  return solutionAt(lesson, index)?.[0]?.startsWith('sleep ') === true;
}

function premiseNamed(lesson: Lesson, name: string): Premise {
  const { premises = {} } = lesson;
  return (Object.hasOwn(premises, name) && premises[name]) || { holds: predicatesOf(lesson, name), not: [] };
}
