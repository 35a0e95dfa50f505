/** The state of one goal over time. */
import { type LocalizedText, localized } from './findings.ts';
import type { GoalFinding } from './goal-check.ts';

export interface GoalState {
  /** Virtual time since which it has held; undefined if it does not. */
  readonly since: number | undefined;
  /** What is still missing. */
  readonly detail: LocalizedText;
  /** Key of the remark on the weak fix that keeps it open. */
  readonly reason?: string | undefined;
  /** It has held long enough. */
  readonly met: boolean;
  /** It was not met at some point, so the learner has something to do; otherwise it only has to stay met. */
  readonly wasOpen: boolean;
  /** Virtual time at which it will be met without further action. */
  readonly expectedAt?: number | undefined;
}

const SECOND = 1_000_000;

export const unseen: GoalState = {
  since: undefined,
  detail: localized((words) => words.nothing),
  met: false,
  wasOpen: false,
};

/** @returns `before` itself if nothing has changed */
export function updatedGoal(before: GoalState, finding: GoalFinding, now: number, stableForSeconds: number): GoalState {
  const { detail, reason } = finding;
  const { expectedAt = 0, since = now, wasOpen } = before;
  const next: GoalState = finding.met
    ? { since, detail, met: now - since >= stableForSeconds * SECOND, wasOpen }
    : {
        since: undefined,
        detail,
        reason,
        met: false,
        wasOpen: true,
        expectedAt: expectedAt > now ? expectedAt : undefined,
      };
  const isSame =
    next.detail.en === before.detail.en &&
    (['since', 'reason', 'met', 'wasOpen', 'expectedAt'] as const).every((field) => next[field] === before[field]);
  return isSame ? before : next;
}

/** What is still known about a goal after a rewind to this time. */
export function rewoundGoal({ since, wasOpen }: GoalState, atUs: number): GoalState {
  return { ...unseen, wasOpen, since: since !== undefined && since < atUs ? since : undefined };
}
