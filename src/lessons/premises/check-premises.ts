/** Checks what a step assumes. The tutor and `verify` both ask here. */
import type { World } from '../../sim/cluster/world.ts';
import { predicatesOf } from '../goals/goal-check.ts';
import { check } from '../goals/goals.ts';
import type { Lesson } from '../lesson.ts';
import { letPass } from '../start/unseen.ts';
import { isPassive } from '../task/goal.ts';
import { solutionAt } from '../tasks.ts';
import type { Premise } from './premise.ts';

/** A quick reader opens a step before the last command has taken effect. A premise that comes true within this time is not false. */
export const SETTLING_SECONDS = 20;
const SECONDS_BETWEEN_CHECKS = 2;

/** @returns the name of the step's first premise that is false now */
export async function falsePremise(world: World, lesson: Lesson, index: number): Promise<string | undefined> {
  for (const [name, { holds, not }] of premisesAt(lesson, index))
    for (const predicate of [...holds, ...not])
      if ((await check(world, predicate)).met === not.includes(predicate)) return name;
  return undefined;
}

/** Lets time pass until the step's premises hold. @returns the name of the first that is still false after the settling time */
export async function settlePremises(world: World, lesson: Lesson, index: number): Promise<string | undefined> {
  for (let waited = 0; ; waited += SECONDS_BETWEEN_CHECKS) {
    const name = await falsePremise(world, lesson, index);
    if (name === undefined || waited >= SETTLING_SECONDS) return name;
    await letPass(world, SECONDS_BETWEEN_CHECKS);
  }
}

/** True if checking the step's premises costs a copy of the cluster. */
export function premisesSendRequests(lesson: Lesson, index: number): boolean {
  return premisesAt(lesson, index).some(([, { holds, not }]) => ![...holds, ...not].every(isPassive));
}

/** True if the task of this step is to wait, so that its goals are met without a change. */
export function isSolvedByWaiting(lesson: Lesson, index: number): boolean {
  return solutionAt(lesson, index)?.[0]?.startsWith('sleep ') === true;
}

function premisesAt(lesson: Lesson, index: number): (readonly [string, Premise])[] {
  const { premises = {}, steps } = lesson;
  return (steps[index]?.premise ?? []).map((name) => [
    name,
    (Object.hasOwn(premises, name) && premises[name]) || { holds: predicatesOf(lesson, name), not: [] },
  ]);
}
