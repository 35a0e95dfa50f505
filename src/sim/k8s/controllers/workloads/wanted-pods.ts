/** The kinds that keep a number of pods running, and that number. */
import { at, has, integer } from '../../../lib/fields.ts';
import type { DaemonSet, KubeObject, Node } from '../../api/types.ts';
import { placementOn } from './daemonset-placement.ts';

export const WORKLOAD_RESOURCES = {
  Deployment: 'deployments',
  ReplicaSet: 'replicasets',
  ReplicationController: 'replicationcontrollers',
  StatefulSet: 'statefulsets',
  DaemonSet: 'daemonsets',
  Job: 'jobs',
} as const;

export type WorkloadKind = keyof typeof WORKLOAD_RESOURCES;

export function wantedPods(kind: string, object: KubeObject, nodes: Iterable<Node>): number {
  if (kind === 'DaemonSet') return [...nodes].filter((node) => placementOn(object as DaemonSet, node).shouldRun).length;
  if (kind !== 'Job') return integer(object, 'spec', 'replicas');
  const parallelism = at(object, 'spec', 'suspend') === true ? 0 : integer(object, 'spec', 'parallelism');
  const succeeded = integer(object, 'status', 'succeeded');
  if (!has(object, 'spec', 'completions')) return succeeded > 0 ? integer(object, 'status', 'active') : parallelism;
  return Math.max(0, Math.min(parallelism, integer(object, 'spec', 'completions') - succeeded));
}
