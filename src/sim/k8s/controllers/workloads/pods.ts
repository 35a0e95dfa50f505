/** Pod helpers shared by controllers: active, ready, available; controller references; deletion order. */

import { floorLog2 } from '../../../lib/engine/math.ts';
import { parseTime } from '../../../lib/time/time.ts';
import { hasEnded } from '../../api/pods/pod-phase.ts';
import type { ContainerStatus, KubeObject, OwnerReference, Pod } from '../../api/types.ts';

/** Neither finished nor terminating. @source pkg/controller/controller_utils.go IsPodActive */
export function isActive(pod: Pod): boolean {
  return !hasEnded(pod) && pod.metadata.deletionTimestamp === undefined;
}

export function isTerminating(pod: Pod): boolean {
  return pod.metadata.deletionTimestamp !== undefined && !hasEnded(pod);
}

export function isReady(pod: Pod): boolean {
  return (
    pod.status?.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True') === true
  );
}

/** When the pod became ready, epoch ms; undefined when it is not. */
function readySince(pod: Pod): number | undefined {
  const ready = pod.status?.conditions?.find((condition) => condition.type === 'Ready' && condition.status === 'True');
  return parseTime(ready?.lastTransitionTime);
}

/** Ready for at least minReadySeconds. */
export function isAvailable(pod: Pod, minReadySeconds: number, nowMs: number): boolean {
  const ready = pod.status?.conditions?.find((condition) => condition.type === 'Ready' && condition.status === 'True');
  if (ready === undefined) return false;
  if (minReadySeconds === 0) return true;
  const since = parseTime(ready.lastTransitionTime);
  return since !== undefined && since + minReadySeconds * 1_000 <= nowMs;
}

/** Time until the next ready pod reaches minReadySeconds; undefined if none is waiting. */
export function nextAvailableMs(pods: readonly Pod[], minReadySeconds: number, nowMs: number): number | undefined {
  if (minReadySeconds === 0) return undefined;
  let next: number | undefined;
  for (const pod of pods) {
    const waitMs = (readySince(pod) ?? Number.NEGATIVE_INFINITY) + minReadySeconds * 1_000 - nowMs;
    if (waitMs > 0) next = Math.min(next ?? waitMs, waitMs);
  }
  return next;
}

/** Statuses of the init containers that keep running beside the others. */
export function sidecarStatuses({ spec, status }: Pod): readonly ContainerStatus[] {
  return (status?.initContainerStatuses ?? []).filter(({ name }) =>
    spec.initContainers?.some((container) => container.name === name && container.restartPolicy === 'Always'),
  );
}

export function controllerOf(object: KubeObject): OwnerReference | undefined {
  return object.metadata.ownerReferences?.find((owner) => owner.controller === true);
}

export function ownerReference(owner: KubeObject): OwnerReference {
  const { apiVersion, kind, metadata } = owner;
  return { apiVersion, kind, name: metadata.name, uid: metadata.uid ?? '', controller: true, blockOwnerDeletion: true };
}

/**
 * Sorts surplus pods in the order in which they are deleted.
 * @param siblings pods counted per node: pods on nodes with more of them are deleted first
 * @source pkg/controller/controller_utils.go ActivePodsWithRanks
 */
export function byDeletionOrder(pods: readonly Pod[], siblings: readonly Pod[], nowMs: number): Pod[] {
  const onNode = new Map<string, number>();
  for (const pod of siblings) {
    const node = pod.spec.nodeName ?? '';
    onNode.set(node, (onNode.get(node) ?? 0) + 1);
  }
  const rows = pods.map((pod) => rankOf(pod, onNode, nowMs));
  rows.sort(compareRanks);
  return rows.map((row) => row.pod);
}

/**
 * The same order for a Job: it ignores the deletion cost and the nodes, and compares ages exactly.
 * @source pkg/controller/controller_utils.go ActivePods
 */
export function byLeastProgress(pods: readonly Pod[]): Pod[] {
  const rows = pods.map((pod) => rankOf(pod, new Map(), 0));
  rows.sort(
    (a, b) => compareStates(a, b) || b.readySince - a.readySince || compareRestarts(a, b) || b.created - a.created,
  );
  return rows.map((row) => row.pod);
}

const PHASE_ORDER: Readonly<Record<string, number>> = { Pending: 0, Unknown: 1, Running: 2 };

interface Rank {
  readonly pod: Pod;
  readonly assigned: number;
  readonly phase: number;
  readonly ready: number;
  readonly cost: number;
  readonly siblings: number;
  readonly readySince: number;
  readonly restarts: number;
  readonly sidecarRestarts: number;
  readonly created: number;
  readonly nowMs: number;
}

function rankOf(pod: Pod, onNode: ReadonlyMap<string, number>, nowMs: number): Rank {
  const since = readySince(pod);
  const cost = Number(pod.metadata.annotations?.['controller.kubernetes.io/pod-deletion-cost'] ?? 0);
  return {
    pod,
    assigned: (pod.spec.nodeName ?? '') === '' ? 0 : 1,
    phase: PHASE_ORDER[pod.status?.phase ?? 'Pending'] ?? 0,
    ready: since === undefined ? 0 : 1,
    cost: Number.isInteger(cost) ? cost : 0,
    siblings: onNode.get(pod.spec.nodeName ?? '') ?? 0,
    readySince: since ?? 0,
    restarts: mostRestarts(pod.status?.containerStatuses ?? []),
    sidecarRestarts: mostRestarts(sidecarStatuses(pod)),
    created: parseTime(pod.metadata.creationTimestamp) ?? 0,
    nowMs,
  };
}

function mostRestarts(statuses: readonly ContainerStatus[]): number {
  return statuses.reduce((most, status) => Math.max(most, status.restartCount), 0);
}

function compareRanks(a: Rank, b: Rank): number {
  return (
    compareStates(a, b) ||
    a.cost - b.cost ||
    b.siblings - a.siblings ||
    compareAges(a, b, a.readySince, b.readySince) ||
    compareRestarts(a, b) ||
    compareAges(a, b, a.created, b.created)
  );
}

function compareStates(a: Rank, b: Rank): number {
  return a.assigned - b.assigned || a.phase - b.phase || a.ready - b.ready;
}

function compareRestarts(a: Rank, b: Rank): number {
  return b.restarts - a.restarts || b.sidecarRestarts - a.sidecarRestarts;
}

/** Younger pods first, comparing ages by order of magnitude only; ties are broken by UID, which is random. */
function compareAges(a: Rank, b: Rank, from: number, to: number): number {
  if (from === to) return 0;
  const difference = magnitude(a.nowMs - from) - magnitude(b.nowMs - to);
  if (difference !== 0) return difference;
  return (a.pod.metadata.uid ?? '') < (b.pod.metadata.uid ?? '') ? -1 : 1;
}

function magnitude(ageMs: number): number {
  return ageMs > 0 ? floorLog2(ageMs * 1_000_000) : -1;
}

/** Builds a Pod from a pod template. Without `name`, the API server generates one from the owner's name. */
export function podFromTemplate(
  template: { readonly metadata?: Partial<KubeObject['metadata']> | undefined; readonly spec: Pod['spec'] },
  owner: KubeObject,
  name?: string,
  prefix = `${owner.metadata.name}-`,
): object {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...(name === undefined ? {} : { name }),
      generateName: prefix,
      namespace: owner.metadata.namespace,
      ...(template.metadata?.labels === undefined ? {} : { labels: template.metadata.labels }),
      ...(template.metadata?.annotations === undefined ? {} : { annotations: template.metadata.annotations }),
      ...(template.metadata?.finalizers === undefined ? {} : { finalizers: template.metadata.finalizers }),
      ownerReferences: [ownerReference(owner)],
    },
    spec: template.spec,
  };
}
