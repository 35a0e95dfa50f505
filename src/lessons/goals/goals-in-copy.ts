/** Checks all goals of a lesson in a copy of its cluster that the learner never sees, for `verify` and for grading an exam. */

import type { World } from '../../cluster/world.ts';
import type { Gateway } from '../../terminal/gateway.ts';
import type { Lesson } from '../lesson.ts';
import type { LocalizedText } from './findings.ts';
import { type Checker, checkGoal, sendsRequests } from './goal-check.ts';
import { check, checkByRequest, violation } from './goals.ts';

/**
 * Yields the ids of the unmet goals, first those that need no request, so that a caller who needs only one can stop early.
 * @param copy  connected to a world that nobody else uses; requests let its time pass
 */
export async function* unmetIn(copy: Gateway, lesson: Pick<Lesson, 'goals' | 'weak'>): AsyncGenerator<string, void> {
  const ids = Object.keys(lesson.goals);
  // Reading needs no further copy. Other checks write to the API.
  const checker: Checker = (predicate) =>
    predicate.kind === 'reach' || predicate.kind === 'answers'
      ? checkByRequest(copy, predicate)
      : check(copy.world, predicate);
  for (const id of ids.sort((a, b) => Number(sendsRequests(lesson, a)) - Number(sendsRequests(lesson, b))))
    if (!(await checkGoal(lesson, id, checker)).met) yield id;
}

/** How long all goals must hold together. */
export function stableSeconds({ goals }: Pick<Lesson, 'goals'>): number {
  return Math.max(0, ...Object.values(goals).map(({ stableForSeconds }) => stableForSeconds));
}

/** Describes the first forbidden shortcut that was taken; undefined if none was. */
export async function firstShortCut(
  world: World,
  { forbid }: Pick<Lesson, 'forbid'>,
): Promise<LocalizedText | undefined> {
  for (const forbidden of forbid) {
    const taken = await violation(world, forbidden);
    if (taken !== undefined) return taken;
  }
  return undefined;
}
