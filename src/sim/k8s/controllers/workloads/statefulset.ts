/**
 * StatefulSet controller: pods with stable names, created one by one (OrderedReady) or all at once (Parallel), and updated from the last
 * ordinal to the first. It creates the claims; the volume binder binds them. Models pkg/controller/statefulset/stateful_set_control.go.
 */

import { semanticEqual } from '../../api/equal.ts';
import { templateHash } from '../../api/hash.ts';
import { scaledValue } from '../../api/int-or-percent.ts';
import { hasEnded } from '../../api/pods/pod-phase.ts';
import { matchesSelector, selectorOf } from '../../api/selector.ts';
import type { ControllerRevision, Pod, StatefulSet } from '../../api/types.ts';
import { type Delta, keyOf } from '../../client/informer.ts';
import {
  defineController,
  type EventSpec,
  NOTHING_TO_DO,
  type ReconcileResult,
  type View,
  type Write,
} from '../controller.ts';
import { objectPath } from '../resources.ts';
import { claim, controllerKeys } from './claim.ts';
import { controllerOf, isAvailable, isReady, nextAvailableMs } from './pods.ts';
import { historyOf, truncate } from './revisions.ts';
import {
  conflictsOf,
  createClaims,
  hasStaleClaim,
  isClaimName,
  podName,
  retainClaims,
  terminatingClaims,
} from './statefulset-claims.ts';
import { createPod, deletePod, eventsOf, ordinalOf, REVISION_LABEL, updatePod } from './statefulset-pods.ts';

const HASH = 'controller.kubernetes.io/hash';

/** Pods that one reconcile creates at most, as in a ReplicaSet. It keeps the work independent of `spec.replicas`. */
const MAX_MISSING = 500;

export const statefulSetController = defineController({
  name: 'statefulset-controller',
  account: 'statefulset-controller',
  watches: ['statefulsets', 'pods', 'controllerrevisions', 'persistentvolumeclaims'],
  workers: 5,
  workersFlag: 'concurrent-statefulset-syncs',
  keysOf(change, view) {
    if (change.resource === 'statefulsets') return [change.key];
    if (change.resource === 'persistentvolumeclaims') return change.type === 'deleted' ? claimants(change, view) : [];
    return [...controllerKeys(change, 'StatefulSet'), ...adopters(change, view)];
  },
  reconcile,
});

/** The sets that may be waiting for this claim to be deleted, or must create it again. */
function claimants({ object }: Delta, view: View): string[] {
  const { namespace = '', name } = object.metadata;
  return view
    .byIndex('statefulsets', 'byNamespace', namespace)
    .filter((set) => isClaimName(set, name))
    .map(keyOf);
}

function adopters({ object, type }: Delta, view: View): string[] {
  const { namespace = '', labels, deletionTimestamp } = object.metadata;
  if (type === 'deleted' || deletionTimestamp !== undefined || controllerOf(object) !== undefined) return [];
  return view
    .byIndex('statefulsets', 'byNamespace', namespace)
    .filter((set) => matchesSelector(selectorOf(set.spec.selector), labels))
    .map(keyOf);
}

interface SyncState {
  readonly set: StatefulSet;
  readonly current: ControllerRevision;
  readonly update: ControllerRevision;
  /** By ordinal, starting with `start`; undefined = no pod. In a huge set, it ends after `MAX_MISSING` missing pods. */
  readonly replicas: readonly (Pod | undefined)[];
  /** Wanted pods after the end of `replicas`. */
  readonly later: readonly Pod[];
  readonly start: number;
  /** Pods beyond `replicas`, last ordinal first. */
  readonly condemned: readonly Pod[];
  readonly view: View;
}

function reconcile(key: string, view: View): ReconcileResult {
  const set = view.get('statefulsets', key);
  if (set === undefined) return NOTHING_TO_DO;
  const selector = selectorOf(set.spec.selector);
  const revisions = claim(set, 'controllerrevisions', selector, view);
  const claimed = claim(set, 'pods', selector, view, (pod) => ordinalOf(set, pod) !== undefined);
  if (revisions.writes.length + claimed.writes.length > 0) return { writes: [...revisions.writes, ...claimed.writes] };
  const hash = templateHash(
    set.spec.template,
    set.status?.collisionCount === 0 ? undefined : set.status?.collisionCount,
  );
  const history = historyOf(set, revisions.objects, hash, HASH, view);
  if (history.collision) {
    const collisionCount = (set.status?.collisionCount ?? 0) + 1;
    return { writes: [statusPut(set, { ...set.status, collisionCount })] };
  }
  if (history.writes.length > 0 || history.current === undefined) return { writes: history.writes };
  const update = history.current;
  const current = history.old.find(({ metadata }) => metadata.name === set.status?.currentRevision) ?? update;
  const sync = syncStateOf(set, current, update, claimed.objects, view);
  const events: EventSpec[] = [];
  const writes = set.metadata.deletionTimestamp === undefined ? nextSteps(sync, events) : [];
  // Conditions come from other clients, and stay.
  const status = { ...statusOf(sync), conditions: set.status?.conditions };
  const statusWrites = semanticEqual(status, set.status) ? [] : [statusPut(set, status)];
  const used = new Set(claimed.objects.map((pod) => pod.metadata.labels?.[REVISION_LABEL]));
  const unused = history.old.filter((revision) => revision !== current && !used.has(revision.metadata.name));
  statusWrites.push(...truncate(unused, set.spec.revisionHistoryLimit ?? 10));
  const requeueAfterMs = nextAvailableMs(claimed.objects, set.spec.minReadySeconds ?? 0, view.nowMs);
  return { writes, statusWrites, events, requeueAfterMs };
}

function syncStateOf(
  set: StatefulSet,
  current: ControllerRevision,
  update: ControllerRevision,
  pods: readonly Pod[],
  view: View,
): SyncState {
  const start = set.spec.ordinals?.start ?? 0;
  const count = set.spec.replicas ?? 1;
  const replicas: (Pod | undefined)[] = new Array(Math.min(count, pods.length + MAX_MISSING)).fill(undefined);
  const later: Pod[] = [];
  const condemned: Pod[] = [];
  for (const pod of pods) {
    const ordinal = ordinalOf(set, pod);
    if (ordinal === undefined) continue;
    if (ordinal < start || ordinal >= start + count) condemned.push(pod);
    else if (ordinal - start < replicas.length) replicas[ordinal - start] = pod;
    else later.push(pod);
  }
  condemned.sort((a, b) => ordinalOf(set, b)! - ordinalOf(set, a)!);
  return { set, current, update, replicas, later, start, condemned, view };
}

/** Creates missing pods first, then deletes condemned ones, then updates outdated ones. @source updateStatefulSet */
function nextSteps(sync: SyncState, events: EventSpec[]): Write[] {
  const { set, replicas, start, condemned, view } = sync;
  const inOrder = set.spec.podManagementPolicy !== 'Parallel';
  const writes: Write[] = [];
  for (const [i, pod] of replicas.entries()) {
    const ordinal = start + i;
    if (pod === undefined) {
      writes.push(...createReplica(sync, ordinal, events));
      if (inOrder) return writes;
      continue;
    }
    if (hasEnded(pod)) {
      // The finished pod must be deleted before its replacement can have the same name.
      if (pod.metadata.deletionTimestamp === undefined) writes.push(deletePod(set, pod));
      if (inOrder) return writes;
      continue;
    }
    const isPending = pod.status?.phase === 'Pending';
    if (isPending) writes.push(...createClaims(set, ordinal, view), ...retainClaims(set, pod, ordinal, view));
    if (inOrder && !isHealthy(sync, pod)) return writes;
    const updates = isPending ? [] : updatePod(set, pod, ordinal, view);
    if (updates.length > 0) events.push(...conflictsOf(set, ordinal, view));
    writes.push(...updates);
  }
  if (!replicas.every((pod) => pod !== undefined)) return writes;
  for (const pod of condemned) writes.push(...retainClaims(set, pod, ordinalOf(set, pod) ?? 0, view));
  const firstUnhealthy = [...replicas, ...[...condemned].reverse()].find((pod) => !isHealthy(sync, pod));
  for (const pod of condemned) {
    if (pod.metadata.deletionTimestamp !== undefined) {
      if (inOrder) return writes;
      continue;
    }
    if (inOrder && !isHealthy(sync, pod) && pod !== firstUnhealthy) return writes;
    writes.push(deletePod(set, pod));
    if (inOrder) return writes;
  }
  if (condemned.some(({ metadata }) => metadata.deletionTimestamp === undefined)) return writes;
  return [...writes, ...rollOut(sync, replicas)];
}

/** Creates a pod, unless its old claims have yet to be deleted. */
function createReplica(sync: SyncState, ordinal: number, events: EventSpec[]): Write[] {
  const { set, view } = sync;
  if (hasStaleClaim(set, ordinal, view)) return [];
  const error = terminatingClaims(set, ordinal, view);
  if (error !== undefined) {
    events.push(eventsOf(set, 'Create', podName(set, ordinal), error).failureEvent);
    return [];
  }
  events.push(...conflictsOf(set, ordinal, view));
  return createPod(set, revisionFor(sync, ordinal), ordinal, view);
}

/**
 * Rolling update from the last ordinal down to the partition, with at most `maxUnavailable` pods unavailable. Outdated pods that are
 * unavailable anyway go first, and all at once. With OrderedReady there are none, because the update begins only when all pods are available.
 * @source updateStatefulSetAfterInvariantEstablished
 */
function rollOut(sync: SyncState, pods: readonly Pod[]): Write[] {
  const { set, update } = sync;
  const { type, rollingUpdate } = set.spec.updateStrategy ?? {};
  if (type === 'OnDelete') return [];
  const outdated = pods
    .slice(rollingUpdate?.partition ?? 0)
    .filter((pod) => revisionName(pod) !== update.metadata.name && pod.metadata.deletionTimestamp === undefined)
    .filter((pod) => !hasEnded(pod))
    .reverse();
  const maxUnavailable = Math.max(1, scaledValue(rollingUpdate?.maxUnavailable ?? 1, pods.length, false) ?? 1);
  const spare = Math.max(0, maxUnavailable - pods.filter((pod) => !isHealthy(sync, pod)).length);
  const unavailable = outdated.filter((pod) => !isHealthy(sync, pod));
  const available = outdated.filter((pod) => isHealthy(sync, pod));
  return [...unavailable, ...available.slice(0, spare)].map((pod) => deletePod(set, pod));
}

/** Pods below the partition are recreated from their current revision, not the update revision. */
function revisionFor({ set, current, update, start }: SyncState, ordinal: number): ControllerRevision {
  const { type, rollingUpdate } = set.spec.updateStrategy ?? {};
  const partition = rollingUpdate?.partition ?? (rollingUpdate === undefined ? (set.status?.currentReplicas ?? 0) : 0);
  return type !== 'OnDelete' && ordinal < start + partition ? current : update;
}

function isHealthy({ set, view }: SyncState, pod: Pod): boolean {
  return (
    pod.status?.phase === 'Running' &&
    pod.metadata.deletionTimestamp === undefined &&
    isAvailable(pod, set.spec.minReadySeconds ?? 0, view.nowMs)
  );
}

function revisionName(pod: Pod): string | undefined {
  return pod.metadata.labels?.[REVISION_LABEL];
}

function statusOf({
  set,
  current,
  update,
  replicas,
  later,
  condemned,
  view,
}: SyncState): NonNullable<StatefulSet['status']> {
  let [count, ready, available, currents, updates] = [0, 0, 0, 0, 0];
  for (const pod of [...replicas, ...later, ...condemned]) {
    if (pod === undefined) continue;
    count++;
    if (pod.status?.phase === 'Running' && isReady(pod)) {
      ready++;
      if (isAvailable(pod, set.spec.minReadySeconds ?? 0, view.nowMs)) available++;
    }
    if (pod.metadata.deletionTimestamp !== undefined) continue;
    if (revisionName(pod) === current.metadata.name) currents++;
    if (revisionName(pod) === update.metadata.name) updates++;
  }
  const wanted = set.spec.replicas ?? 1;
  let currentRevision = current.metadata.name;
  if (updates === wanted && ready === wanted && count === wanted) {
    currents = updates;
    currentRevision = update.metadata.name;
  }
  return {
    observedGeneration: set.metadata.generation ?? 0,
    replicas: count,
    ...(ready === 0 ? {} : { readyReplicas: ready }),
    ...(currents === 0 ? {} : { currentReplicas: currents }),
    ...(updates === 0 ? {} : { updatedReplicas: updates }),
    currentRevision,
    updateRevision: update.metadata.name,
    collisionCount: set.status?.collisionCount ?? 0,
    availableReplicas: available,
  };
}

function statusPut(set: StatefulSet, status: object): Write {
  const path = `${objectPath('statefulsets', set)}/status`;
  return { request: { method: 'PUT', path, body: { ...set, status } }, tolerate: [404] };
}
