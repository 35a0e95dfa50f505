/**
 * The condition DisruptionAllowed of a PodDisruptionBudget, which its controller and evictions both set.
 * @source staging/src/k8s.io/component-helpers/apps/poddisruptionbudget/helpers.go
 */
import { formatTime } from '../../../../lib/time/time.ts';
import type { Condition, PodDisruptionBudget } from '../../types.ts';

type BudgetStatus = NonNullable<PodDisruptionBudget['status']>;

const TYPE = 'DisruptionAllowed';

export function allowedCondition(status: BudgetStatus | undefined): Condition | undefined {
  return status?.conditions?.find(({ type }) => type === TYPE);
}

/** The status with the condition that follows from its `disruptionsAllowed`. */
export function withAllowedCondition(status: BudgetStatus, nowMs: number): BudgetStatus {
  const verdict =
    (status.disruptionsAllowed ?? 0) > 0
      ? ({ status: 'True', reason: 'SufficientPods', message: '' } as const)
      : ({ status: 'False', reason: 'InsufficientPods', message: '' } as const);
  return withVerdict(status, verdict, nowMs);
}

/** The status of a budget whose pods cannot be counted: it allows no disruption. */
export function withSyncFailure(status: BudgetStatus | undefined, message: string, nowMs: number): BudgetStatus {
  return withVerdict({ ...status, disruptionsAllowed: 0 }, { status: 'False', reason: 'SyncFailed', message }, nowMs);
}

function withVerdict(
  status: BudgetStatus,
  verdict: Pick<Condition, 'status' | 'reason' | 'message'>,
  nowMs: number,
): BudgetStatus {
  const before = allowedCondition(status);
  const lastTransitionTime = before?.status === verdict.status ? before.lastTransitionTime : formatTime(nowMs);
  const condition = { type: TYPE, ...verdict, observedGeneration: status.observedGeneration, lastTransitionTime };
  const known = status.conditions ?? [];
  const conditions =
    before === undefined ? [...known, condition] : known.map((one) => (one === before ? condition : one));
  return { ...status, conditions };
}
