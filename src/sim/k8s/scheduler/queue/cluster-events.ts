/**
 * Cluster events that may make an unschedulable pod schedulable; plugins register for them.
 * @source pkg/scheduler/framework/events.go, staging/src/k8s.io/kube-scheduler/framework/types.go
 */

import { semanticEqual as sameData } from '../../api/equal.ts';
import { canonicalQuantity } from '../../api/quantity.ts';
import type { KubeObject, Node, Pod } from '../../api/types.ts';
import { podRequests } from '../resources.ts';

export type NodeAction =
  | 'Add'
  | 'Delete'
  | 'UpdateNodeAllocatable'
  | 'UpdateNodeLabel'
  | 'UpdateNodeTaint'
  | 'UpdateNodeCondition'
  | 'UpdateNodeAnnotation'
  | 'UpdateNodeDeclaredFeature';

export type PodAction =
  | 'Add'
  | 'Delete'
  | 'UpdatePodLabel'
  | 'UpdatePodScaleDown'
  | 'UpdatePodToleration'
  | 'UpdatePodSchedulingGatesEliminated'
  | 'UpdatePodOther';

export type StorageKind =
  | 'PersistentVolume'
  | 'PersistentVolumeClaim'
  | 'StorageClass'
  | 'CSINode'
  | 'CSIDriver'
  | 'CSIStorageCapacity'
  | 'VolumeAttachment';

export type ClusterEvent =
  | {
      readonly kind: 'Node';
      readonly action: NodeAction;
      readonly before?: Node | undefined;
      readonly after?: Node | undefined;
    }
  | {
      readonly kind: 'Pod';
      readonly action: PodAction;
      readonly before?: Pod | undefined;
      readonly after?: Pod | undefined;
    }
  | {
      readonly kind: StorageKind | 'DeviceClass';
      readonly action: 'Add' | 'Update' | 'Delete';
      readonly before?: KubeObject | undefined;
      readonly after?: KubeObject | undefined;
    };

/** `Queue`: retry the pod; `Skip`: the event does not affect it. */
export type QueueingHint = 'Queue' | 'Skip';

/** Events for a node update; none for a mere heartbeat. */
export function nodeChanges(before: Node, after: Node): ClusterEvent[] {
  const events: ClusterEvent[] = [];
  const push = (action: NodeAction) => events.push({ kind: 'Node', action, before, after });
  if (!sameAllocatable(before, after)) push('UpdateNodeAllocatable');
  if (!sameData(before.metadata.labels, after.metadata.labels)) push('UpdateNodeLabel');
  const unschedulable = (node: Node) => node.spec?.unschedulable === true;
  if (!sameData(before.spec?.taints, after.spec?.taints) || unschedulable(before) !== unschedulable(after)) {
    push('UpdateNodeTaint');
  }
  if (!sameConditions(before, after)) push('UpdateNodeCondition');
  if (!sameData(before.metadata.annotations, after.metadata.annotations)) push('UpdateNodeAnnotation');
  if (!sameData(before.status?.['declaredFeatures'], after.status?.['declaredFeatures']))
    push('UpdateNodeDeclaredFeature');
  return events;
}

/** Events for a pod update. */
export function podChanges(before: Pod, after: Pod): ClusterEvent[] {
  const events: ClusterEvent[] = [];
  const push = (action: PodAction) => events.push({ kind: 'Pod', action, before, after });
  if (!sameData(before.metadata.labels, after.metadata.labels)) push('UpdatePodLabel');
  if (before.spec !== after.spec || before.status !== after.status) {
    if (hasShrunk(before, after)) push('UpdatePodScaleDown');
  }
  if (!sameData(before.spec.tolerations, after.spec.tolerations)) push('UpdatePodToleration');
  const gates = (pod: Pod) => pod.spec.schedulingGates?.length ?? 0;
  if (gates(before) > 0 && gates(after) === 0) push('UpdatePodSchedulingGatesEliminated');
  if (events.length === 0) push('UpdatePodOther');
  return events;
}

function sameAllocatable(before: Node, after: Node): boolean {
  const left = before.status?.allocatable ?? {};
  const right = after.status?.allocatable ?? {};
  if (left === right) return true;
  const names = Object.keys(left);
  if (names.length !== Object.keys(right).length) return false;
  return names.every((name) => {
    const a = left[name];
    const b = right[name];
    return a === b || (a !== undefined && b !== undefined && canonicalQuantity(a) === canonicalQuantity(b));
  });
}

function sameConditions(before: Node, after: Node): boolean {
  const left = before.status?.conditions ?? [];
  const right = after.status?.conditions ?? [];
  if (left.length !== right.length) return false;
  return left.every((each) => right.some((other) => other.type === each.type && other.status === each.status));
}

function hasShrunk(before: Pod, after: Pod): boolean {
  const now = podRequests(after);
  for (const [name, amount] of podRequests(before)) if (amount > (now.get(name) ?? 0)) return true;
  return false;
}
