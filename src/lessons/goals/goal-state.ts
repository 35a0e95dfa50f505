/** The state of one goal over time. */

import { SECOND } from '../../sim/lib/units.ts';
import type { Lack } from '../format/task/predicate-result.ts';
import type { GoalResult } from './goal-check.ts';
import { MET } from './lack.ts';

/** The texts of `Lack` describe why the goal is unmet. */
export interface GoalState extends Lack {
  /** Virtual time since which it has held; undefined if it does not. */
  readonly since: number | undefined;
  /** Key of the remark on the weak fix that keeps it open. */
  readonly reason?: string | undefined;
  /** How many of its predicates held before the first unmet predicate: now, and when the goal was first seen open. */
  readonly passed?: number | undefined;
  readonly passedAtFirst?: number | undefined;
  /** The goal has held long enough. */
  readonly met: boolean;
  /** The goal was not met at some point, so the learner has something to do. Otherwise the goal only has to stay met. */
  readonly wasOpen: boolean;
  /** Virtual time at which it will be met without further action. */
  readonly expectedAt?: number | undefined;
}

export const unseen: GoalState = {
  since: undefined,
  detail: MET.detail,
  met: false,
  wasOpen: false,
};

/** A goal that the lesson's script has met. */
export const MET_GOAL: GoalState = { ...unseen, since: 0, met: true, wasOpen: true };

/** @returns `before` itself if nothing has changed */
export function updatedGoal(before: GoalState, result: GoalResult, now: number, stableForSeconds: number): GoalState {
  const { detail, found, compared, explained, outcome, repair, passed, reason } = result;
  const { expectedAt = 0, since = now, wasOpen, passedAtFirst = passed } = before;
  const next: GoalState = result.met
    ? { since, detail, met: now - since >= stableForSeconds * SECOND, wasOpen, passedAtFirst }
    : {
        since: undefined,
        detail,
        found,
        compared,
        explained,
        outcome,
        repair,
        passed,
        passedAtFirst,
        reason,
        met: false,
        wasOpen: true,
        expectedAt: expectedAt > now ? expectedAt : undefined,
      };
  const isSame =
    (['detail', 'found', 'compared', 'explained'] as const).every((field) => next[field]?.en === before[field]?.en) &&
    (['since', 'outcome', 'repair', 'passed', 'reason', 'met', 'wasOpen', 'expectedAt'] as const).every(
      (field) => next[field] === before[field],
    );
  return isSame ? before : next;
}

/** The state of a goal after a rewind to this time. */
export function rewoundGoal({ since, wasOpen }: GoalState, atUs: number): GoalState {
  return { ...unseen, wasOpen, since: since !== undefined && since < atUs ? since : undefined };
}
