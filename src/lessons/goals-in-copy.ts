/** Checks all goals of a lesson in a copy of its cluster that the learner never sees, for `verify` and for grading an exam. */
import type { Gateway } from '../shell/gateway.ts';
import type { World } from '../sim/world.ts';
import type { LocalizedText } from './findings.ts';
import { check, checkByRequest, look, violation } from './goals.ts';
import { isPassive, type Lesson } from './lesson.ts';

/**
 * Yields the ids of the unmet goals, first those that need no request, so that a caller who needs only one can stop early.
 * @param copy  connected to a world that nobody else uses; requests let its time pass
 */
export async function* unmetIn(copy: Gateway, lesson: Lesson): AsyncGenerator<string, void> {
  const goals = Object.entries(lesson.goals);
  for (const [id, { predicate }] of goals) if (isPassive(predicate) && !look(copy.world, predicate).met) yield id;
  for (const [id, { predicate }] of goals) {
    if (isPassive(predicate)) continue;
    // Reading needs no further copy. Other checks write to the API.
    const isReading = predicate.kind === 'reach' || predicate.kind === 'answers';
    if (!(await (isReading ? checkByRequest(copy, predicate) : check(copy.world, predicate))).met) yield id;
  }
}

/** How long all goals must hold together. */
export function stableSeconds({ goals }: Lesson): number {
  return Math.max(0, ...Object.values(goals).map(({ stableForSeconds }) => stableForSeconds));
}

/** Describes the first forbidden shortcut that was taken; undefined if none was. */
export async function firstShortCut(world: World, { forbid }: Lesson): Promise<LocalizedText | undefined> {
  for (const forbidden of forbid) {
    const taken = await violation(world, forbidden);
    if (taken !== undefined) return taken;
  }
  return undefined;
}
