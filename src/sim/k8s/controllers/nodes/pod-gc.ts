/**
 * Pod garbage collector: deletes pods whose node is gone, terminating pods that no kubelet will finish, and finished pods above the limit.
 * Models pkg/controller/podgc.
 */

import { formatTime, parseTime } from '../../../lib/time/time.ts';
import { hasEnded } from '../../api/pods/pod-phase.ts';
import type { Pod } from '../../api/types.ts';
import { keyOf } from '../../client/informer.ts';
import { defineController, NOTHING_TO_DO, type ReconcileResult, type View, type Write } from '../controller.ts';
import { collectionPath, objectPath } from '../resources.ts';
import { readyOf } from './node-health.ts';

/** Node name → since when it has been missing, epoch ms. */
type Own = Map<string, number>;

const LOOK = '(collect)';
/** Wait before a missing node counts as gone: the cache may not show a new node yet. */
const QUARANTINE_MS = 40_000;
const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';

export const podGcController = defineController({
  name: 'pod-garbage-collector-controller',
  account: 'pod-garbage-collector',
  watches: ['pods', 'nodes'],
  workers: 5,
  createOwn: (): Own => new Map(),
  keysOf: () => [],
  every: { periodMs: 20_000, keys: () => [LOOK] },
  reconcile: (key, view) => (key === LOOK ? collect(view) : remove(key, view)),
});

function collect(view: View<Own>): ReconcileResult {
  const own = view.own;
  const toDelete: Pod[] = [];
  const finished: Pod[] = [];
  const missing = new Set<string>();
  for (const pod of view.list('pods')) {
    if (hasEnded(pod)) finished.push(pod);
    const { nodeName = '' } = pod.spec;
    if (nodeName === '' || view.get('nodes', nodeName) !== undefined) {
      if (forceDeleteReason(pod, view) !== undefined) toDelete.push(pod);
      continue;
    }
    missing.add(nodeName);
    const since = own.get(nodeName) ?? view.nowMs;
    own.set(nodeName, since);
    if (view.nowMs - since >= QUARANTINE_MS) toDelete.push(pod);
  }
  for (const node of [...own.keys()]) if (!missing.has(node)) own.delete(node);
  const threshold = Number(view.flag('terminated-pod-gc-threshold'));
  if (threshold > 0 && finished.length > threshold) {
    finished.sort(
      (a, b) =>
        Number(isEvicted(b)) - Number(isEvicted(a)) ||
        createdMs(a) - createdMs(b) ||
        (a.metadata.name < b.metadata.name ? -1 : 1),
    );
    const surplus = finished.slice(0, finished.length - threshold);
    return { writes: surplus.map((pod) => forceDelete(pod)), alsoKeys: toDelete.map(keyOf) };
  }
  return { writes: [], alsoKeys: toDelete.map(keyOf) };
}

function remove(key: string, view: View): ReconcileResult {
  const pod = view.get('pods', key);
  if (pod === undefined) return NOTHING_TO_DO;
  const { nodeName = '' } = pod.spec;
  const reason =
    nodeName === '' || view.get('nodes', nodeName) !== undefined ? forceDeleteReason(pod, view) : 'orphaned';
  if (reason === undefined) return NOTHING_TO_DO;
  const writes: Write[] = [];
  // The cache may be stale: check with the API server that the node is gone.
  if (reason === 'orphaned')
    writes.push({ request: { method: 'GET', path: `${collectionPath('nodes')}/${nodeName}` }, continueIf: 'missing' });
  if (!hasEnded(pod)) writes.push(markFailed(pod, reason, view));
  return { writes: [...writes, forceDelete(pod)] };
}

/** Why a terminating pod must be force-deleted: never scheduled, or its node has the out-of-service taint. */
function forceDeleteReason(pod: Pod, view: View): 'unscheduled' | 'outOfService' | undefined {
  if (pod.metadata.deletionTimestamp === undefined) return undefined;
  const { nodeName = '' } = pod.spec;
  if (nodeName === '') return 'unscheduled';
  const node = view.get('nodes', nodeName);
  if (node === undefined || readyOf(node)?.status === 'True') return undefined;
  return node.spec?.taints?.some(({ key }) => key === OUT_OF_SERVICE) === true ? 'outOfService' : undefined;
}

function markFailed(pod: Pod, reason: 'orphaned' | 'unscheduled' | 'outOfService', view: View): Write {
  const condition = {
    type: 'DisruptionTarget',
    status: 'True',
    observedGeneration: pod.metadata.generation,
    reason: 'DeletionByPodGC',
    message: 'PodGC: node no longer exists',
    lastTransitionTime: formatTime(view.nowMs),
  };
  const status = {
    phase: 'Failed',
    observedGeneration: pod.metadata.generation,
    ...(reason === 'orphaned' ? { conditions: [condition] } : {}),
  };
  const contentType = 'application/strategic-merge-patch+json';
  const body = { metadata: { uid: pod.metadata.uid }, status };
  const request = { method: 'PATCH', path: `${objectPath('pods', pod)}/status`, body, contentType } as const;
  return { request, tolerate: [404, 409] };
}

function forceDelete(pod: Pod): Write {
  const body = { gracePeriodSeconds: 0, preconditions: { uid: pod.metadata.uid } };
  return { request: { method: 'DELETE', path: objectPath('pods', pod), body }, tolerate: [404, 409] };
}

function isEvicted({ status }: Pod): boolean {
  return status?.reason === 'Evicted';
}

function createdMs({ metadata }: Pod): number {
  return parseTime(metadata.creationTimestamp) ?? 0;
}
