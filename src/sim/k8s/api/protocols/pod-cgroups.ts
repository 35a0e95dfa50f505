/**
 * The cgroups that the kubelet creates in a node's kernel, named as the systemd driver names them. The runtime puts its containers below them.
 * @source pkg/kubelet/cm/cgroup_manager_linux.go ToSystemd, pod_container_manager_linux.go
 */
import type { QosClass } from '../pods/pod-resources.ts';
import type { CgroupLimits } from './cri.ts';

export interface PodCgroup {
  readonly qosClass: QosClass;
  limits: CgroupLimits;
  oomKills: number;
}

export interface PodCgroups {
  /** What all pods together may use: the machine without what is reserved. Undefined until a kubelet has started. */
  allocatable: CgroupLimits | undefined;
  /** By the pod's UID. */
  readonly pods: Map<string, PodCgroup>;
  /** Includes the pods that are gone. */
  readonly oomKills: Record<QosClass, number>;
}

/** Their name in the state of the kernel. */
export const POD_CGROUPS = 'pod-cgroups';
export const KUBEPODS = '/kubepods.slice';

export function podCgroups(io: { linux<T>(name: string, fresh: () => T): T }): PodCgroups {
  return io.linux<PodCgroups>(POD_CGROUPS, () => ({
    allocatable: undefined,
    pods: new Map(),
    oomKills: { Guaranteed: 0, Burstable: 0, BestEffort: 0 },
  }));
}

/** Guaranteed pods have no slice of their class. */
export function classSlice(qosClass: QosClass): string {
  return qosClass === 'Guaranteed' ? KUBEPODS : `${KUBEPODS}/kubepods-${qosClass.toLowerCase()}.slice`;
}

/** systemd reads a dash as a level of the tree, so those of the UID become underscores. */
export function podSlice(uid: string, qosClass: QosClass): string {
  const parent = qosClass === 'Guaranteed' ? 'kubepods' : `kubepods-${qosClass.toLowerCase()}`;
  return `${classSlice(qosClass)}/${parent}-pod${uid.replaceAll('-', '_')}.slice`;
}

/** @param id  of a container or a sandbox */
export function containerScope(uid: string, qosClass: QosClass, id: string): string {
  return `${podSlice(uid, qosClass)}/cri-containerd-${id}.scope`;
}

/** The weight of a CPU request in cgroup v1, from which those of v2 are computed. */
export function cpuShares(requestMillis: number): number {
  return Math.min(262_144, Math.max(2, Math.floor((requestMillis * 1_024) / 1_000)));
}

/** cpu.weight of a slice. @source pkg/kubelet/cm/cgroup_manager_linux.go getCPUWeight */
export function sliceWeight(requestMillis: number): number {
  return 1 + Math.floor(((cpuShares(requestMillis) - 2) * 9_999) / 262_142);
}

/** The kernel counts memory in pages. */
export function wholePages(bytes: number): number {
  return bytes - (bytes % 4_096);
}
