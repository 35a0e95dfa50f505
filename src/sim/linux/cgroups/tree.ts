/** The cgroups of a node's pods, derived from the kubelet's slices and containerd's running containers. */

import type { QosClass } from '../../k8s/api/pods/pod-resources.ts';
import type { ContainerLimits } from '../../k8s/api/protocols/cri.ts';
import { leftBytesOf, type NodeMemory } from '../../k8s/api/protocols/node-memory.ts';
import {
  classSlice,
  containerScope,
  KUBEPODS,
  type PodCgroups,
  podSlice,
} from '../../k8s/api/protocols/pod-cgroups.ts';
import type { Io } from '../../kernel/io.ts';
import { isWithin } from '../../lib/paths.ts';
import type { ContainerdDisk, StoredContainer } from '../containerd/containerd-state.ts';

/** What the cgroups of a machine are derived from. */
export interface CgroupMachine
  extends Pick<Io, 'cpuTime' | 'cpuThrottling' | 'machineCpuTime' | 'processes' | 'readFile'> {
  readonly containerd: ContainerdDisk | undefined;
  readonly slices: PodCgroups | undefined;
  readonly memory: NodeMemory | undefined;
}

export interface Cgroup {
  /** The scope of a sandbox holds only its pause process. */
  readonly kind: 'root' | 'slice' | 'sandbox' | 'container';
  readonly limits: ContainerLimits;
  /** The running containers in it and below it. */
  readonly containers: readonly StoredContainer[];
  /** Number of pause processes in it and below it. */
  readonly sandboxes: number;
  readonly oomKills: number;
  /** Only in a slice: the files in memory that ended containers have left. */
  readonly leftBytes?: number;
  /** Only in the scope of a sandbox. */
  readonly sandboxId?: string;
}

const UNLIMITED: ContainerLimits = { cpuLimitMillis: 0, cpuRequestMillis: 0, memoryLimitBytes: 0 };

export function cgroupOfContainer(container: StoredContainer | undefined): Cgroup {
  const containers = container === undefined ? [] : [container];
  return { kind: 'container', limits: container?.config ?? UNLIMITED, containers, sandboxes: 0, oomKills: 0 };
}

/** Path of the cgroup of a container or a sandbox; undefined if no kubelet has created that of its pod. */
export function scopeOf(
  { slices }: CgroupMachine,
  { id, podUid }: Pick<StoredContainer, 'id' | 'podUid'>,
): string | undefined {
  const pod = slices?.pods.get(podUid);
  return pod && containerScope(podUid, pod.qosClass, id);
}

/** All cgroups by their path, which is empty for the root. */
export function cgroupTree(machine: CgroupMachine): ReadonlyMap<string, Cgroup> {
  const { containerd, slices } = machine;
  const tree = new Map<string, Cgroup>([['', { ...cgroupOfContainer(undefined), kind: 'root' }]]);
  if (slices?.allocatable === undefined) return tree;
  const scopes: (readonly [string, Cgroup])[] = [];
  for (const container of containerd?.containers.values() ?? []) {
    const path = container.state === 'CONTAINER_RUNNING' ? scopeOf(machine, container) : undefined;
    if (path !== undefined) scopes.push([path, cgroupOfContainer(container)]);
  }
  for (const { id, ready, config } of containerd?.sandboxes.values() ?? []) {
    const pod = ready ? slices.pods.get(config.uid) : undefined;
    const pause: Cgroup = { ...cgroupOfContainer(undefined), kind: 'sandbox', sandboxes: 1, sandboxId: id };
    if (pod !== undefined) scopes.push([containerScope(config.uid, pod.qosClass, id), pause]);
  }
  const left = [...slices.pods].map(
    ([uid, { qosClass }]) => [podSlice(uid, qosClass), leftBytesOf(machine.memory, uid)] as const,
  );
  const addSlice = (path: string, limits: ContainerLimits, oomKills: number) => {
    const below = scopes.filter(([scope]) => isWithin(scope, path)).map(([, cgroup]) => cgroup);
    const containers = below.flatMap((scope) => scope.containers);
    const leftBytes = left.reduce((sum, [slice, bytes]) => sum + (isWithin(slice, path) ? bytes : 0), 0);
    tree.set(path, {
      kind: 'slice',
      limits,
      containers,
      sandboxes: below.length - containers.length,
      oomKills,
      leftBytes,
    });
  };
  const addClass = (qosClass: QosClass) => {
    const pods = [...slices.pods.values()].filter((pod) => pod.qosClass === qosClass);
    const cpuRequestMillis = pods.reduce((sum, { limits }) => sum + limits.cpuRequestMillis, 0);
    addSlice(classSlice(qosClass), { ...UNLIMITED, cpuRequestMillis }, slices.oomKills[qosClass]);
  };
  const { Guaranteed, Burstable, BestEffort } = slices.oomKills;
  addSlice(KUBEPODS, slices.allocatable, Guaranteed + Burstable + BestEffort);
  addClass('Burstable');
  addClass('BestEffort');
  for (const [uid, { qosClass, limits, oomKills }] of slices.pods) addSlice(podSlice(uid, qosClass), limits, oomKills);
  for (const [path, scope] of scopes) tree.set(path, scope);
  return tree;
}
