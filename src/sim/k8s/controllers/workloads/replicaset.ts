/**
 * ReplicaSet controller: keeps `replicas` active pods, and never acts on a cache that lags behind its own writes. ReplicationControllers
 * work the same, with a simpler selector. Models pkg/controller/replicaset and pkg/controller/replication.
 */

import { formatTime } from '../../../lib/time/time.ts';
import { semanticEqual } from '../../api/equal.ts';
import { matchesSelector, selectorOf } from '../../api/selector.ts';
import type { Condition, KubeObject, Pod, ReplicaSet, ReplicationController } from '../../api/types.ts';
import { referenceTo } from '../../client/event-recorder.ts';
import { type Delta, keyOf } from '../../client/informer.ts';
import {
  type Controller,
  defineController,
  NOTHING_TO_DO,
  type ReconcileResult,
  type View,
  type Write,
} from '../controller.ts';
import { collectingMs } from '../large-sets.ts';
import { collectionPath, objectPath } from '../resources.ts';
import { claim, controllerKeys } from './claim.ts';
import {
  byDeletionOrder,
  controllerOf,
  isActive,
  isAvailable,
  isReady,
  isTerminating,
  nextAvailableMs,
  podFromTemplate,
} from './pods.ts';

const BURST = 500;

/** The differences between the two kinds. */
interface SetKind {
  readonly kind: 'ReplicaSet' | 'ReplicationController';
  readonly resource: 'replicasets' | 'replicationcontrollers';
  /** Converts the object to the shape of a ReplicaSet. */
  setOf(object: KubeObject): Replicated;
}

interface Replicated extends KubeObject {
  readonly spec: ReplicaSet['spec'];
  readonly status?: ReplicaSet['status'];
}

const replicaSets: SetKind = { kind: 'ReplicaSet', resource: 'replicasets', setOf: (object) => object as ReplicaSet };
const replicationControllers: SetKind = {
  kind: 'ReplicationController',
  resource: 'replicationcontrollers',
  setOf(object) {
    const { spec, ...rest } = object as ReplicationController;
    const selector = { matchLabels: spec.selector ?? {} };
    return { ...rest, spec: { ...spec, selector, template: spec.template ?? { spec: { containers: [] } } } };
  },
};

export const replicaSetController = defineController({
  ...common(replicaSets),
  name: 'replicaset-controller',
  account: 'replicaset-controller',
  workersFlag: 'concurrent-replicaset-syncs',
});

export const replicationController = defineController({
  ...common(replicationControllers),
  name: 'replicationcontroller-controller',
  account: 'replication-controller',
  eventSource: 'replication-controller',
  workersFlag: 'concurrent-rc-syncs',
});

function common(setKind: SetKind): Pick<Controller, 'watches' | 'workers' | 'keysOf' | 'delayMs' | 'reconcile'> {
  return {
    watches: [setKind.resource, 'pods'],
    workers: 5,
    keysOf: (change, view) => (change.resource === 'pods' ? keysOfPod(setKind, change, view) : [change.key]),
    delayMs(resource, key, view) {
      const set = resource === 'pods' ? view.get(setKind.resource, key) : undefined;
      return collectingMs(set?.status?.replicas ?? 0);
    },
    reconcile: (key, view) => reconcile(setKind, key, view),
  };
}

function keysOfPod(setKind: SetKind, delta: Delta, view: View): readonly string[] {
  const keys = controllerKeys(delta, setKind.kind);
  const pod = delta.object;
  if (controllerOf(pod) !== undefined || pod.metadata.deletionTimestamp !== undefined || delta.type === 'deleted')
    return keys;
  // An orphan: every set of the namespace whose selector matches may adopt it.
  for (const object of view.byIndex(setKind.resource, 'byNamespace', pod.metadata.namespace ?? '')) {
    if (matchesSelector(selectorOf(setKind.setOf(object).spec.selector), pod.metadata.labels)) keys.push(keyOf(object));
  }
  return keys;
}

/** @source pkg/controller/replicaset/replica_set.go syncReplicaSet, manageReplicas */
function reconcile(setKind: SetKind, key: string, view: View): ReconcileResult {
  const object = view.get(setKind.resource, key);
  if (object === undefined) return NOTHING_TO_DO;
  const set = setKind.setOf(object);
  const claimed = claim(set, 'pods', selectorOf(set.spec.selector), view, (pod) => isActive(pod));
  if (claimed.writes.length > 0) return { writes: claimed.writes };
  const pods = claimed.objects;
  const active = pods.filter(isActive);
  const wanted = set.spec.replicas ?? 1;
  const missing = set.metadata.deletionTimestamp === undefined ? wanted - active.length : 0;
  const next = statusOf(set, pods, active, missing, view);
  const statusWrites = next === undefined ? [] : [statusWrite(setKind, object, next)];
  const requeueAfterMs = nextAvailableMs(active, set.spec.minReadySeconds ?? 0, view.nowMs);
  let writes: Write[] = [];
  if (missing > 0) writes = Array.from({ length: Math.min(missing, BURST) }, () => create(set));
  if (missing < 0) {
    const order = byDeletionOrder(active, siblings(set, view), view.nowMs);
    writes = order.slice(0, Math.min(-missing, BURST)).map((pod) => remove(set, pod));
  }
  return { writes, statusWrites, requeueAfterMs, slowStart: true };
}

/** Active pods of all ReplicaSets of the same Deployment: pods on nodes with many of them are deleted first. */
function siblings(set: Replicated, view: View): readonly Pod[] {
  const owner = controllerOf(set);
  if (owner === undefined) return [];
  return view
    .byIndex('replicasets', 'byOwner', owner.uid)
    .flatMap((other) => view.byIndex('pods', 'byOwner', other.metadata.uid ?? ''))
    .filter(isActive);
}

function create(set: Replicated): Write {
  const about = referenceTo(set);
  return {
    request: {
      method: 'POST',
      path: collectionPath('pods', set.metadata.namespace),
      body: podFromTemplate(set.spec.template, set),
    },
    event: { about, type: 'Normal', reason: 'SuccessfulCreate', message: 'Created pod: {name}' },
    failureEvent: { about, type: 'Warning', reason: 'FailedCreate', message: 'Error creating: {error}' },
  };
}

function remove(set: Replicated, pod: Pod): Write {
  const about = referenceTo(set);
  return {
    request: { method: 'DELETE', path: objectPath('pods', pod), body: { preconditions: { uid: pod.metadata.uid } } },
    tolerate: [404, 409],
    event: { about, type: 'Normal', reason: 'SuccessfulDelete', message: `Deleted pod: ${pod.metadata.name}` },
    failureEvent: { about, type: 'Warning', reason: 'FailedDelete', message: 'Error deleting: {error}' },
  };
}

function statusWrite({ resource }: SetKind, object: KubeObject, status: object): Write {
  const path = `${objectPath(resource, object)}/status`;
  return { request: { method: 'PUT', path, body: { ...object, status } }, tolerate: [404] };
}

/** The new status; undefined = unchanged. */
function statusOf(
  set: Replicated,
  pods: readonly Pod[],
  active: readonly Pod[],
  missing: number,
  view: View,
): object | undefined {
  const minReady = set.spec.minReadySeconds ?? 0;
  const labels = Object.entries(set.spec.template.metadata?.labels ?? {});
  let [labelled, ready, available] = [0, 0, 0];
  for (const pod of active) {
    if (labels.every(([key, value]) => pod.metadata.labels?.[key] === value)) labelled++;
    if (!isReady(pod)) continue;
    ready++;
    if (isAvailable(pod, minReady, view.nowMs)) available++;
  }
  const conditions = conditionsOf(set, missing, view);
  const status = {
    replicas: active.length,
    ...count('fullyLabeledReplicas', labelled),
    ...count('readyReplicas', ready),
    ...count('availableReplicas', available),
    ...(set.kind === 'ReplicaSet' ? { terminatingReplicas: pods.filter(isTerminating).length } : {}),
    observedGeneration: set.metadata.generation ?? 0,
    ...(conditions.length === 0 ? {} : { conditions }),
  };
  return semanticEqual(status, set.status) ? undefined : status;
}

/** Sets ReplicaFailure while pods cannot be created or deleted; the first message is kept. */
function conditionsOf(set: Replicated, missing: number, view: View): readonly Condition[] {
  const conditions = set.status?.conditions ?? [];
  const failing = conditions.some(({ type }) => type === 'ReplicaFailure');
  const failure = view.failure?.path.includes('/pods') === true ? view.failure : undefined;
  if (failure === undefined)
    return failing && missing === 0 ? conditions.filter(({ type }) => type !== 'ReplicaFailure') : conditions;
  if (failing) return conditions;
  const reason = failure.method === 'DELETE' ? 'FailedDelete' : 'FailedCreate';
  const lastTransitionTime = formatTime(view.nowMs);
  return [
    ...conditions,
    { type: 'ReplicaFailure', status: 'True', reason, message: failure.message, lastTransitionTime },
  ];
}

/** Go's omitempty omits zeroes. */
function count(name: string, value: number): Record<string, number> {
  return value === 0 ? {} : { [name]: value };
}
