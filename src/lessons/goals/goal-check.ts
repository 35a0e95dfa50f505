/** Decides whether a goal's sentence is true. The tutor, `verify`, the exam and `learn --on` all ask here. */

import { type Goal, isPassive, type Predicate, predicatesIn, type WeakCondition } from '../format/task/goal.ts';
import type { PredicateResult } from '../format/task/predicate-result.ts';
import type { Work } from '../format/task/task.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import { lack, MET, nothing, resultOf } from './lack.ts';

export interface GoalResult extends PredicateResult {
  /** Key of the remark on the weak fix that keeps the goal open. */
  readonly reason?: string | undefined;
  /** How many of the goal's predicates hold before the first that does not. */
  readonly passed?: number | undefined;
}

/** Checks one predicate, in a simulated cluster or a real one. */
export type Checker = (predicate: Predicate) => Promise<PredicateResult>;

type Goals = Pick<Work, 'goals' | 'weak'>;

export async function checkGoal(task: Goals, id: string, check: Checker): Promise<GoalResult> {
  for (const [passed, predicate] of predicatesOf(task, id).entries()) {
    const result = await check(predicate);
    if (result.met) continue;
    const explained = await diagnose(task.goals[id], check);
    return { ...result, ...(explained && { explained }), passed };
  }
  for (const { say, when, keepsOpen } of task.weak ?? [])
    if (keepsOpen === id && (await allHold(when, check))) return { ...resultOf(lack(nothing)), reason: say };
  return MET;
}

/** @returns the mistake that the diagnosis of a failed goal finds, if any */
export async function diagnose(goal: Goal | undefined, check: Checker): Promise<LocalizedText | undefined> {
  if (goal?.diagnosis === undefined) return undefined;
  return (await check({ kind: 'succeeds', script: `${goal.diagnosis}\ntrue` })).found;
}

/** False if reading the cluster shows that the goal is unmet, whatever its requests would bring. */
export async function mayBeMet(task: Goals, id: string, check: Checker): Promise<boolean> {
  return (await checkByReading(task, id, check)).met;
}

/** Assumes that the goal's requests succeed. */
export function checkByReading({ goals, weak = [] }: Goals, id: string, check: Checker): Promise<GoalResult> {
  const readable = weak.filter(({ when }) => when.every(({ kind }) => kind !== 'tried'));
  const read: Checker = async (predicate) => (isPassive(predicate) ? check(predicate) : MET);
  return checkGoal({ goals, weak: readable }, id, read);
}

/** True if checking the goal may send requests, which costs a copy of the cluster. */
export function sendsRequests(task: Goals, id: string): boolean {
  return (
    task.goals[id]?.diagnosis !== undefined ||
    !predicatesOf(task, id).every(isPassive) ||
    (task.weak ?? []).some(({ when, keepsOpen }) => keepsOpen === id && when.some(({ kind }) => kind === 'tried'))
  );
}

export function predicatesOf({ goals }: Goals, id: string): readonly Predicate[] {
  const goal = goals[id];
  return goal === undefined ? [] : predicatesIn(goal);
}

/** A fix that keeps a goal open has only conditions on the cluster; the schema refuses others. */
async function allHold(conditions: readonly WeakCondition[], check: Checker): Promise<boolean> {
  for (const condition of conditions) {
    if (!('predicate' in condition)) return false;
    if ((await check(condition.predicate)).met !== (condition.kind === 'tried' || condition.met)) return false;
  }
  return true;
}
