/** Invariant K11: every eviction is charged to the PodDisruptionBudget of the pod, while that still allowed one. */

import type { Pod, PodDisruptionBudget } from '../../k8s/api/types.ts';
import { type Mvcc, valueAt, visitKeys } from '../../k8s/etcd/store/mvcc.ts';
import { endOfPrefix } from '../observe/etcd.ts';
import { isOver, isTrue } from '../observe/objects.ts';
import { selectsLabels } from '../observe/selectors.ts';
import type { OpenRequest } from './requests.ts';

/** Call after an eviction was granted. @returns the budget that it violates */
export function wrongEviction(store: Mvcc, { path, revision }: OpenRequest): string | undefined {
  const { namespace, name } = path;
  const lives = (store.keys.get(`/registry/pods/${namespace}/${name}`)?.revisions ?? []).filter(
    ({ version }) => version > 0,
  );
  const before = lives.findLastIndex(({ modRevision }) => modRevision <= revision);
  const pods = lives.slice(Math.max(0, before)).map(({ value }) => value as unknown as Pod);
  if (before < 0 || pods.some((pod, i) => needsNoBudget(pod, i === 0))) return undefined;
  const prefix = `/registry/poddisruptionbudgets/${namespace}/`;
  let wrong: string | undefined;
  visitKeys(store, prefix, endOfPrefix(prefix), (history) => {
    const budget = valueAt(history, revision)?.value as unknown as PodDisruptionBudget | undefined;
    if (!budget?.spec.selector || !selectsLabels(budget.spec.selector, pods[0]?.metadata.labels)) return true;
    const states = history.revisions.map(({ value, modRevision }) => ({
      modRevision,
      status: (value as unknown as PodDisruptionBudget).status ?? {},
    }));
    const isAccountedFor = states.some(({ modRevision, status }, i) => {
      const allowed = states[i - 1]?.status.disruptionsAllowed ?? 0;
      const isCharge = status.disruptedPods?.[name] !== undefined && status.disruptionsAllowed === allowed - 1;
      return modRevision > revision && isCharge && allowed > 0;
    });
    if (!isAccountedFor) wrong = `${budget.metadata.name} did not allow the eviction`;
    return isAccountedFor;
  });
  return wrong;
}

/**
 * Pods that are not Ready need no budget, and neither do pods deleted by another client.
 * @param isFirst  `pod` is the state before the eviction
 */
function needsNoBudget(pod: Pod, isFirst: boolean): boolean {
  if (isOver(pod) || pod.status?.phase === 'Pending' || !isTrue(pod, 'Ready')) return true;
  return pod.metadata.deletionTimestamp !== undefined && (isFirst || !isTrue(pod, 'DisruptionTarget'));
}
