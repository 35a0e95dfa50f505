/**
 * DaemonSet controller: runs one pod on every eligible node; daemonset-update.ts does rolling updates.
 * Models pkg/controller/daemon/daemon_controller.go.
 */

import { semanticEqual } from '../../api/equal.ts';
import { templateHash } from '../../api/hash.ts';
import { hasEnded } from '../../api/pods/pod-phase.ts';
import { matchesSelector, selectorOf } from '../../api/selector.ts';
import type { DaemonSet, Pod } from '../../api/types.ts';
import { referenceTo } from '../../client/event-recorder.ts';
import { type Delta, keyOf } from '../../client/informer.ts';
import {
  defineController,
  type EventSpec,
  NOTHING_TO_DO,
  type ReconcileResult,
  type View,
  type Write,
} from '../controller.ts';
import { collectingMs } from '../large-sets.ts';
import { collectionPath, objectPath } from '../resources.ts';
import { claim, controllerKeys } from './claim.ts';
import { daemonTolerations, pinnedTo, placementOn, sameForDaemons, targetNode } from './daemonset-placement.ts';
import {
  allowsSurge,
  byScheduledThenAge,
  CONTROLLER_HASH,
  type Daemons,
  isUpdated,
  type NodePods,
  rollOut,
  TEMPLATE_GENERATION,
} from './daemonset-update.ts';
import { controllerOf, isAvailable, isReady, nextAvailableMs, podFromTemplate } from './pods.ts';
import { historyOf, truncate } from './revisions.ts';

const BURST = 250;
const FAILED_BACKOFF_MS = 1_000;
const FAILED_BACKOFF_MAX_MS = 900_000;

/** `uid/observed generation/node` → back-off before the next failed pod on that node is deleted. */
type Own = Map<string, { delayMs: number; atMs: number }>;

export const daemonSetController = defineController({
  name: 'daemonset-controller',
  account: 'daemon-set-controller',
  watches: ['daemonsets', 'pods', 'nodes', 'controllerrevisions'],
  workers: 2,
  workersFlag: 'concurrent-daemonset-syncs',
  createOwn: (): Own => new Map(),
  keysOf(change, view) {
    if (change.resource === 'daemonsets') return [change.key];
    if (change.resource === 'nodes') {
      const { type, old, object } = change;
      if (type === 'updated' && old !== undefined && sameForDaemons(old, object)) return [];
      return [...view.list('daemonsets')].map(keyOf);
    }
    return [...controllerKeys(change, 'DaemonSet'), ...adopters(change, view)];
  },
  delayMs(resource, key, view) {
    const set = resource === 'daemonsets' ? undefined : view.get('daemonsets', key);
    return collectingMs(set?.status?.desiredNumberScheduled ?? 0);
  },
  reconcile,
});

function adopters({ object, type }: Delta, view: View): string[] {
  const { namespace = '', labels, deletionTimestamp } = object.metadata;
  if (type === 'deleted' || deletionTimestamp !== undefined || controllerOf(object) !== undefined) return [];
  return view
    .byIndex('daemonsets', 'byNamespace', namespace)
    .filter((set) => matchesSelector(selectorOf(set.spec.selector), labels))
    .map(keyOf);
}

function reconcile(key: string, view: View<Own>): ReconcileResult {
  const set = view.get('daemonsets', key);
  if (set === undefined || set.metadata.deletionTimestamp !== undefined) return NOTHING_TO_DO;
  const selector = selectorOf(set.spec.selector);
  const revisions = claim(set, 'controllerrevisions', selector, view);
  const claimed = claim(set, 'pods', selector, view);
  if (revisions.writes.length + claimed.writes.length > 0) return { writes: [...revisions.writes, ...claimed.writes] };
  const hash = templateHash(set.spec.template, set.status?.collisionCount);
  const history = historyOf(set, revisions.objects, hash, CONTROLLER_HASH, view);
  if (history.collision) {
    const status = { ...set.status, collisionCount: (set.status?.collisionCount ?? 0) + 1 };
    return { writes: [statusPut(set, status)] };
  }
  if (history.writes.length > 0) return { writes: history.writes };
  const daemons = daemonsOf(set, history.current?.metadata.labels?.[CONTROLLER_HASH] ?? hash, claimed.objects, view);
  const plan = manage(daemons, view);
  let { creates, deletes } = plan;
  if (creates.length + deletes.length === 0) ({ creates, deletes } = rollOut(daemons, view.nowMs));
  const hashes = new Set(claimed.objects.map((pod) => pod.metadata.labels?.[CONTROLLER_HASH]));
  const cleaned = truncate(history.old, set.spec.revisionHistoryLimit ?? 10, (revision) =>
    hashes.has(revision.metadata.labels?.[CONTROLLER_HASH]),
  );
  const availableMs = nextAvailableMs(claimed.objects, set.spec.minReadySeconds ?? 0, view.nowMs);
  const requeueAfterMs =
    availableMs === undefined ? plan.requeueAfterMs : Math.min(availableMs, plan.requeueAfterMs ?? availableMs);
  const writes = [
    ...creates.slice(0, BURST).map((node) => create(daemons, node)),
    ...deletes.slice(0, BURST).map((pod) => remove(set, pod)),
    ...cleaned,
  ];
  return { writes, statusWrites: updateStatus(daemons, view), events: plan.events, requeueAfterMs, slowStart: true };
}

function daemonsOf(set: DaemonSet, hash: string, pods: readonly Pod[], view: View): Daemons {
  const byNode = new Map<string, Pod[]>();
  for (const pod of pods) {
    if (hasEnded(pod) && pod.metadata.deletionTimestamp !== undefined) continue;
    const node = targetNode(pod);
    if (node === '') continue;
    const here = byNode.get(node);
    if (here === undefined) byNode.set(node, [pod]);
    else here.push(pod);
  }
  const nodes: NodePods[] = [];
  const tolerations = daemonTolerations(set);
  for (const node of view.list('nodes')) {
    const { name } = node.metadata;
    const { shouldRun, mayStay } = placementOn(set, node, tolerations);
    nodes.push({ name, pods: byNode.get(name) ?? [], shouldRun, mayStay });
    byNode.delete(name);
  }
  // Pending pods pinned to nodes that no longer exist: no other controller would delete them.
  const lost = [...byNode.values()].flat().filter((pod) => (pod.spec.nodeName ?? '') === '');
  return { set, hash, nodes, lost };
}

interface Plan {
  readonly creates: string[];
  readonly deletes: Pod[];
  readonly events: EventSpec[];
  readonly requeueAfterMs: number | undefined;
}

/** Keeps one pod per node (with maxSurge: one old and one new). @source podsShouldBeOnNode */
function manage(daemons: Daemons, view: View<Own>): Plan {
  const { set, hash } = daemons;
  const creates: string[] = [];
  const deletes = [...daemons.lost];
  const events: EventSpec[] = [];
  let requeueAfterMs: number | undefined;
  for (const { name, pods, shouldRun, mayStay } of daemons.nodes) {
    const live = pods.filter((pod) => pod.metadata.deletionTimestamp === undefined);
    if (shouldRun && pods.length === 0) creates.push(name);
    if (!mayStay) {
      deletes.push(...live);
      continue;
    }
    const running: Pod[] = [];
    for (const pod of live) {
      const phase = pod.status?.phase;
      if (phase !== 'Failed' && phase !== 'Succeeded') {
        running.push(pod);
        continue;
      }
      const waitMs = phase === 'Failed' ? backoffMs(view.own, set, name, view.nowMs) : 0;
      if (waitMs > 0) requeueAfterMs = Math.min(waitMs, requeueAfterMs ?? waitMs);
      else {
        deletes.push(pod);
        events.push(ended(set, pod, name));
      }
    }
    if (running.length <= 1) {
      if (running.length === 0 && allowsSurge(set) && shouldRun && pods.length > 0) creates.push(name);
      continue;
    }
    running.sort(byScheduledThenAge);
    if (allowsSurge(set)) deletes.push(...surplusWhileSurging(set, running, hash, view.nowMs));
    else deletes.push(...running.slice(1));
  }
  return { creates, deletes, events, requeueAfterMs };
}

function surplusWhileSurging(set: DaemonSet, running: readonly Pod[], hash: string, nowMs: number): Pod[] {
  const fresh = running.find((pod) => pod.metadata.labels?.[CONTROLLER_HASH] === hash);
  const old = running.find((pod) => pod.metadata.labels?.[CONTROLLER_HASH] !== hash);
  const surplus = running.filter((pod) => pod !== fresh && pod !== old);
  if (
    fresh !== undefined &&
    old !== undefined &&
    (!isReady(old) || isAvailable(fresh, set.spec.minReadySeconds ?? 0, nowMs))
  )
    surplus.push(old);
  return surplus;
}

/** Back-off per node: 1 s, doubling with each failed pod, up to 15 min. */
function backoffMs(own: Own, set: DaemonSet, node: string, nowMs: number): number {
  const key = `${set.metadata.uid}/${set.status?.observedGeneration ?? 0}/${node}`;
  const entry = own.get(key);
  const expired = entry === undefined || nowMs - entry.atMs > 2 * FAILED_BACKOFF_MAX_MS;
  if (!expired && nowMs - entry.atMs < entry.delayMs) return entry.delayMs - (nowMs - entry.atMs);
  const delayMs = expired ? FAILED_BACKOFF_MS : Math.min(FAILED_BACKOFF_MAX_MS, entry.delayMs * 2);
  own.set(key, { delayMs, atMs: nowMs });
  return 0;
}

function ended(set: DaemonSet, pod: Pod, node: string): EventSpec {
  const about = referenceTo(set);
  const found = (how: string, what: string) =>
    `Found ${how} daemon pod ${keyOf(pod)} on node ${node}, will try to ${what} it`;
  return pod.status?.phase === 'Failed'
    ? { about, type: 'Warning', reason: 'FailedDaemonPod', message: found('failed', 'kill') }
    : { about, type: 'Normal', reason: 'SucceededDaemonPod', message: found('succeeded', 'delete') };
}

function create({ set, hash }: Daemons, node: string): Write {
  const { template } = set.spec;
  const generation = set.metadata.annotations?.[TEMPLATE_GENERATION];
  const labels = {
    ...template.metadata?.labels,
    [CONTROLLER_HASH]: hash,
    ...(generation === undefined ? {} : { 'pod-template-generation': generation }),
  };
  const affinity = pinnedTo(template.spec.affinity, node);
  const spec = { ...template.spec, affinity, tolerations: daemonTolerations(set) };
  const about = referenceTo(set);
  return {
    request: {
      method: 'POST',
      path: collectionPath('pods', set.metadata.namespace),
      body: podFromTemplate({ metadata: { ...template.metadata, labels }, spec }, set),
    },
    event: { about, type: 'Normal', reason: 'SuccessfulCreate', message: 'Created pod: {name}' },
    failureEvent: { about, type: 'Warning', reason: 'FailedCreate', message: 'Error creating: {error}' },
  };
}

function remove(set: DaemonSet, pod: Pod): Write {
  const about = referenceTo(set);
  const body = { preconditions: { uid: pod.metadata.uid } };
  return {
    request: { method: 'DELETE', path: objectPath('pods', pod), body },
    tolerate: [404, 409],
    event: { about, type: 'Normal', reason: 'SuccessfulDelete', message: `Deleted pod: ${pod.metadata.name}` },
    failureEvent: { about, type: 'Warning', reason: 'FailedDelete', message: 'Error deleting: {error}' },
  };
}

function updateStatus({ set, hash, nodes }: Daemons, view: View): Write[] {
  const minReady = set.spec.minReadySeconds ?? 0;
  let [desired, current, misscheduled, ready, updated, available] = [0, 0, 0, 0, 0, 0];
  for (const { pods, shouldRun } of nodes) {
    if (!shouldRun) {
      if (pods.length > 0) misscheduled++;
      continue;
    }
    desired++;
    const [pod] = [...pods].sort(byScheduledThenAge);
    if (pod === undefined) continue;
    current++;
    if (isReady(pod)) ready++;
    if (isAvailable(pod, minReady, view.nowMs)) available++;
    if (isUpdated(set, pod, hash)) updated++;
  }
  const unavailable = desired - available;
  const status = {
    currentNumberScheduled: current,
    numberMisscheduled: misscheduled,
    desiredNumberScheduled: desired,
    numberReady: ready,
    observedGeneration: set.metadata.generation ?? 0,
    ...(updated === 0 ? {} : { updatedNumberScheduled: updated }),
    ...(available === 0 ? {} : { numberAvailable: available }),
    ...(unavailable === 0 ? {} : { numberUnavailable: unavailable }),
    ...(set.status?.collisionCount === undefined ? {} : { collisionCount: set.status.collisionCount }),
    ...(set.status?.conditions === undefined ? {} : { conditions: set.status.conditions }),
  };
  return semanticEqual(status, set.status) ? [] : [statusPut(set, status)];
}

function statusPut(set: DaemonSet, status: object): Write {
  return {
    request: { method: 'PUT', path: `${objectPath('daemonsets', set)}/status`, body: { ...set, status } },
    tolerate: [404],
  };
}
