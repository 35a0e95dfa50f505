/**
 * What the disruption controller does for single pods: it warns of overlapping budgets, and resets a DisruptionTarget condition that no
 * deletion followed. Models pkg/controller/disruption (getPdbForPod, syncStalePodDisruption).
 */
import { formatTime, parseTime } from '../../../lib/time/time.ts';
import { matchesSelector, selectorOf } from '../../api/selector.ts';
import type { Condition, Pod, PodDisruptionBudget } from '../../api/types.ts';
import { referenceTo } from '../../client/event-recorder.ts';
import type { EventSpec, ReconcileResult, View } from '../controller.ts';
import { objectPath } from '../resources.ts';
import { isActive } from './pods.ts';

const STALE_AFTER_MS = 120_000;

export function covers(budget: PodDisruptionBudget, pod: Pod): boolean {
  return matchesSelector(selectorOf(budget.spec.selector), pod.metadata.labels);
}

export function budgetsOf(pod: Pod, view: View): PodDisruptionBudget[] {
  return view
    .byIndex('poddisruptionbudgets', 'byNamespace', pod.metadata.namespace ?? '')
    .filter((budget) => covers(budget, pod));
}

/** The condition that announces a deletion which has not begun. The kubelet ends a pod without deleting it. */
export function pendingDisruption(pod: Pod): Condition | undefined {
  if (!isActive(pod)) return undefined;
  return pod.status?.conditions?.find(
    ({ type, status, reason }) => type === 'DisruptionTarget' && status === 'True' && reason !== 'TerminationByKubelet',
  );
}

export function reconcilePod(pod: Pod, view: View): ReconcileResult {
  const events = overlapWarnings(pod, view);
  const pending = pendingDisruption(pod);
  if (pending === undefined) return { writes: [], events };
  const leftMs = (parseTime(pending.lastTransitionTime) ?? 0) + STALE_AFTER_MS - view.nowMs;
  if (leftMs > 0) return { writes: [], events, requeueAfterMs: leftMs };
  const reset: Condition = {
    type: pending.type,
    status: 'False',
    observedGeneration: pod.metadata.generation,
    lastTransitionTime: formatTime(view.nowMs),
  };
  const conditions = pod.status?.conditions?.map((condition) => (condition === pending ? reset : condition));
  const body = { ...pod, status: { ...pod.status, conditions } };
  const path = `${objectPath('pods', pod)}/status`;
  return { writes: [{ request: { method: 'PUT', path, body }, tolerate: [404] }], events };
}

function overlapWarnings(pod: Pod, view: View): EventSpec[] {
  const [first, second] = budgetsOf(pod, view);
  if (first === undefined || second === undefined) return [];
  const { namespace, name } = pod.metadata;
  const message = `Pod "${namespace}"/"${name}" matches multiple PodDisruptionBudgets.  Chose "${first.metadata.name}" arbitrarily.`;
  return [{ about: referenceTo(pod), type: 'Warning', reason: 'MultiplePodDisruptionBudgets', message }];
}
