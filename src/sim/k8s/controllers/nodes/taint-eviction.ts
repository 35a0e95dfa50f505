/**
 * Taint eviction controller: deletes pods that do not, or no longer, tolerate a NoExecute taint of their node. Models
 * pkg/controller/tainteviction.
 */
import { formatTime } from '../../../lib/time/time.ts';
import { noExecuteTaints, tolerates } from '../../api/pods/tolerations.ts';
import type { Pod, Taint, Toleration } from '../../api/types.ts';
import { keyOf } from '../../client/informer.ts';
import { defineController, type EventSpec, NOTHING_TO_DO, type ReconcileResult, type View } from '../controller.ts';
import { objectPath } from '../resources.ts';

/** Pod key → the scheduled deletion, epoch ms. */
export type PlannedEvictions = Map<string, { readonly uid: string; readonly dueMs: number }>;

export const taintEvictionController = defineController({
  name: 'taint-eviction-controller',
  account: 'node-controller',
  watches: ['pods', 'nodes'],
  workers: 8,
  createOwn: (): PlannedEvictions => new Map(),
  keysOf(change, view) {
    if (change.resource === 'pods') {
      const { nodeName = '' } = change.object.spec;
      if (view.own.has(change.key)) return [change.key];
      if (nodeName === '' || change.type === 'deleted') return [];
      const node = view.get('nodes', nodeName);
      return node === undefined || noExecuteTaints(node).length === 0 ? [] : [change.key];
    }
    const before = change.old === undefined ? [] : noExecuteTaints(change.old);
    const after = noExecuteTaints(change.object);
    if (before.length === 0 && after.length === 0) return [];
    return view.byIndex('pods', 'byNode', change.key).map(keyOf);
  },
  reconcile,
});

function reconcile(key: string, view: View<PlannedEvictions>): ReconcileResult {
  const own = view.own;
  const planned = own.get(key);
  const pod = view.get('pods', key);
  if (
    pod === undefined ||
    pod.metadata.deletionTimestamp !== undefined ||
    (planned?.uid ?? '') !== (pod.metadata.uid ?? '')
  )
    own.delete(key);
  if (pod === undefined || pod.metadata.deletionTimestamp !== undefined) return NOTHING_TO_DO;
  const node = view.get('nodes', pod.spec.nodeName ?? '');
  const toleratedMs = minTolerationMs(node === undefined ? [] : noExecuteTaints(node), pod.spec.tolerations ?? []);
  if (toleratedMs === undefined) {
    if (!own.delete(key)) return NOTHING_TO_DO;
    return { writes: [], events: [say(pod, `Cancelling deletion of Pod ${key}`)] };
  }
  // The toleration time starts when the taint is first seen, and does not restart.
  const dueMs = toleratedMs === 0 ? view.monotonicMs : (own.get(key)?.dueMs ?? view.monotonicMs + toleratedMs);
  if (dueMs > view.monotonicMs) {
    own.set(key, { uid: pod.metadata.uid ?? '', dueMs });
    return { writes: [], requeueAfterMs: dueMs - view.monotonicMs };
  }
  const eviction = evict(key, pod, view);
  if (toleratedMs > 0 || !own.delete(key)) return eviction;
  // A taint that is not tolerated at all replaces the planned deletion.
  return { ...eviction, events: [say(pod, `Cancelling deletion of Pod ${key}`), ...(eviction.events ?? [])] };
}

function evict(key: string, pod: Pod, view: View): ReconcileResult {
  const condition = {
    type: 'DisruptionTarget',
    status: 'True',
    observedGeneration: pod.metadata.generation,
    reason: 'DeletionByTaintManager',
    message: 'Taint manager: deleting due to NoExecute taint',
    lastTransitionTime: formatTime(view.nowMs),
  };
  const path = objectPath('pods', pod);
  const { uid } = pod.metadata;
  const body = { metadata: { uid }, status: { conditions: [condition] } };
  const contentType = 'application/strategic-merge-patch+json';
  return {
    events: [say(pod, `Marking for deletion Pod ${key}`)],
    writes: [
      { request: { method: 'PATCH', path: `${path}/status`, body, contentType }, tolerate: [404, 409] },
      { request: { method: 'DELETE', path, body: { preconditions: { uid } } }, tolerate: [404, 409] },
    ],
  };
}

function say({ metadata: { name, namespace } }: Pod, message: string): EventSpec {
  const about = { apiVersion: 'v1', kind: 'Pod', namespace, name };
  return { about, type: 'Normal', reason: 'TaintManagerEviction', message };
}

/** How long the pod may stay: 0 = evict now, undefined = forever. For each taint the first matching toleration counts. */
function minTolerationMs(taints: readonly Taint[], tolerations: readonly Toleration[]): number | undefined {
  let seconds: number | undefined;
  for (const taint of taints) {
    const used = tolerations.find((toleration) => tolerates(toleration, taint));
    if (used === undefined) return 0;
    if (used.tolerationSeconds !== undefined)
      seconds = Math.min(seconds ?? Number.POSITIVE_INFINITY, Math.max(0, used.tolerationSeconds));
  }
  return seconds === undefined ? undefined : seconds * 1_000;
}
