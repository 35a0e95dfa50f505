/** Checks all goals of a task in a copy of its cluster that the learner never sees, for `verify` and for grading an exam. */

import type { Gateway } from '../../shell/laptop/gateway/gateway.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { Predicate } from '../format/task/goal.ts';
import type { Work } from '../format/task/task.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import { type Checker, checkByReading, checkGoal, type GoalResult, sendsRequests } from './goal-check.ts';
import { check, checkByRequest, violation } from './goals.ts';

/** These checks store nothing, so they need no further copy of the world. */
const READING_REQUESTS: readonly Predicate['kind'][] = ['reach', 'answers', 'canI'];

/**
 * Yields the unmet goals with their results, first those that reading reveals, so that a caller who needs only one can stop early.
 * @param copy  connected to a world that nobody else uses; requests let its time pass
 */
export async function* unmetIn(
  copy: Gateway,
  task: Pick<Work, 'goals' | 'weak'>,
): AsyncGenerator<GoalResult & { readonly id: string }, void> {
  const checker: Checker = (predicate) =>
    READING_REQUESTS.includes(predicate.kind) ? checkByRequest(copy, predicate) : check(copy.world, predicate);
  const undecided: string[] = [];
  for (const id of Object.keys(task.goals)) {
    const result = await checkByReading(task, id, checker);
    if (!result.met) yield { ...result, id };
    else if (sendsRequests(task, id)) undecided.push(id);
  }
  for (const id of undecided) {
    const result = await checkGoal(task, id, checker);
    if (!result.met) yield { ...result, id };
  }
}

/** How long all goals must hold together. */
export function stableSeconds({ goals }: Pick<Work, 'goals'>): number {
  return Math.max(0, ...Object.values(goals).map(({ stableForSeconds }) => stableForSeconds));
}

/** Describes the first forbidden shortcut that was taken; undefined if none was. */
export async function firstShortCut(
  world: World,
  { forbid = [] }: Pick<Work, 'forbid'>,
): Promise<LocalizedText | undefined> {
  for (const forbidden of forbid) {
    const taken = await violation(world, forbidden);
    if (taken !== undefined) return taken;
  }
  return undefined;
}
