/** Disruption controller: computes how many pods of a PodDisruptionBudget may be evicted now. Models pkg/controller/disruption. */

import { parseTime } from '../../../lib/time/time.ts';
import { semanticEqual } from '../../api/equal.ts';
import { withAllowedCondition, withSyncFailure } from '../../api/kinds/workloads/disruption-condition.ts';
import type { Pod, PodDisruptionBudget } from '../../api/types.ts';
import { referenceTo } from '../../client/event-recorder.ts';
import { type Delta, keyOf } from '../../client/informer.ts';
import { defineController, type EventSpec, NOTHING_TO_DO, type ReconcileResult, type View } from '../controller.ts';
import { objectPath } from '../resources.ts';
import { budgetsOf, covers, pendingDisruption, reconcilePod } from './disruption-pods.ts';
import { expectedOf } from './disruption-scale.ts';
import { isReady } from './pods.ts';
import { selectorText } from './selector-text.ts';

/** An evicted pod that is not deleted within this time counts as available again. */
const DELETION_TIMEOUT_MS = 120_000;
/** Prefix of the keys of pods. */
const POD = '(pod)';

export const disruptionController = defineController({
  name: 'disruption-controller',
  account: 'disruption-controller',
  eventSource: 'controllermanager',
  watches: ['poddisruptionbudgets', 'pods', 'deployments', 'statefulsets', 'replicasets', 'replicationcontrollers'],
  workers: 5,
  // Models the time one sync of that many pods takes; changes meanwhile are handled in the next one.
  delayMs(resource, key, view) {
    if (resource !== 'pods') return 0;
    const budget = view.get('poddisruptionbudgets', key);
    const expected = Number(budget?.status?.['expectedPods'] ?? 0);
    return expected < 20 ? 0 : Math.min(1_000, expected);
  },
  keysOf(change, view) {
    if (change.resource === 'poddisruptionbudgets') return [change.key];
    if (change.resource === 'pods') return keysOfPod(change, view);
    if (sizeOf(change.object) === sizeOf(change.old)) return [];
    return view.byIndex('poddisruptionbudgets', 'byNamespace', change.object.metadata.namespace ?? '').map(keyOf);
  },
  reconcile(key, view) {
    if (!key.startsWith(POD)) return reconcileBudget(key, view);
    const pod = view.get('pods', key.slice(POD.length));
    return pod === undefined ? NOTHING_TO_DO : reconcilePod(pod, view);
  },
});

function keysOfPod({ key, type, object: pod, old }: Delta<Pod>, view: View): string[] {
  const budgets = budgetsOf(pod, view);
  const keys = budgets.length > 1 || pendingDisruption(pod) !== undefined ? [POD + key] : [];
  const before = type === 'updated' ? old : undefined;
  if (before !== undefined && !matters(before, pod)) return keys;
  return [...keys, ...[...budgets, ...(before === undefined ? [] : budgetsOf(before, view))].map(keyOf)];
}

function sizeOf(object: { readonly [field: string]: unknown } | undefined): unknown {
  return (object?.['spec'] as { readonly replicas?: number } | undefined)?.replicas;
}

function matters(old: Pod, pod: Pod): boolean {
  return (
    isReady(old) !== isReady(pod) ||
    old.metadata.deletionTimestamp !== pod.metadata.deletionTimestamp ||
    old.metadata.labels !== pod.metadata.labels ||
    old.metadata.ownerReferences !== pod.metadata.ownerReferences
  );
}

function reconcileBudget(key: string, view: View): ReconcileResult {
  const budget = view.get('poddisruptionbudgets', key);
  if (budget === undefined) return NOTHING_TO_DO;
  const all = view.byIndex('pods', 'byNamespace', budget.metadata.namespace ?? '');
  const pods = all.filter((pod) => covers(budget, pod));
  const about = referenceTo(budget);
  const events: EventSpec[] = [];
  if (pods.length === 0) events.push({ about, type: 'Normal', reason: 'NoPods', message: 'No matching pods found' });
  const expected = expectedOf(budget, pods, view);
  if (!expected.ok) {
    const message = `Failed to calculate the number of expected pods: ${expected.error}`;
    events.push({ about, type: 'Warning', reason: 'CalculateExpectedPodCountFailed', message });
    return write(budget, withSyncFailure(budget.status, expected.error, view.nowMs), events);
  }
  if (expected.unmanaged) {
    const message =
      `Pods selected by this PodDisruptionBudget (selector: ${selectorText(budget.spec.selector)}) were found to be unmanaged. ` +
      'As a result, the status of the PDB cannot be calculated correctly, which may result in undefined behavior. ' +
      'To account for these pods please set ".spec.minAvailable" field of the PDB to an integer value.';
    events.push({ about, type: 'Warning', reason: 'UnmanagedPods', message });
  }
  const { disruptedPods, recheckMs, late } = disrupted(budget, pods, view);
  for (const pod of late) {
    // The real message has the namespace in place of the budget's name.
    const { namespace } = budget.metadata;
    const message = `Pod was expected by PDB ${namespace}/${namespace} to be deleted but it wasn't`;
    events.push({ about: referenceTo(pod), type: 'Warning', reason: 'NotDeleted', message });
  }
  const { expectedPods, desiredHealthy } = expected;
  const currentHealthy = pods.filter(
    (pod) =>
      pod.metadata.deletionTimestamp === undefined && !Object.hasOwn(disruptedPods, pod.metadata.name) && isReady(pod),
  ).length;
  const disruptionsAllowed = expectedPods > 0 ? Math.max(0, currentHealthy - desiredHealthy) : 0;
  const counts = {
    ...(Object.keys(disruptedPods).length === 0 ? {} : { disruptedPods }),
    observedGeneration: budget.metadata.generation ?? 0,
    disruptionsAllowed,
    currentHealthy,
    desiredHealthy,
    expectedPods,
    conditions: budget.status?.conditions,
  };
  const status = withAllowedCondition(counts, view.nowMs);
  return { ...write(budget, status, events), requeueAfterMs: recheckMs };
}

function write(budget: PodDisruptionBudget, status: object, events: EventSpec[]): ReconcileResult {
  if (semanticEqual(status, budget.status)) return { writes: [], events };
  const path = `${objectPath('poddisruptionbudgets', budget)}/status`;
  return { writes: [{ request: { method: 'PUT', path, body: { ...budget, status } }, tolerate: [404, 409] }], events };
}

/** Pods with an approved eviction whose deletion the cache does not show yet. */
function disrupted(
  budget: PodDisruptionBudget,
  pods: readonly Pod[],
  view: View,
): { disruptedPods: Record<string, string>; recheckMs: number | undefined; late: Pod[] } {
  const disruptedPods: Record<string, string> = {};
  const late: Pod[] = [];
  let recheckMs: number | undefined;
  for (const pod of pods) {
    const since = budget.status?.disruptedPods?.[pod.metadata.name];
    if (since === undefined || pod.metadata.deletionTimestamp !== undefined) continue;
    const leftMs = (parseTime(since) ?? 0) + DELETION_TIMEOUT_MS - view.nowMs;
    if (leftMs <= 0) late.push(pod);
    else {
      disruptedPods[pod.metadata.name] = since;
      recheckMs = Math.min(recheckMs ?? leftMs, leftMs);
    }
  }
  return { disruptedPods, recheckMs, late };
}
