/**
 * The cgroups that the kubelet creates in a node's kernel, named as the systemd driver names them. The runtime puts its containers below them.
 * @source pkg/kubelet/cm/cgroup_manager_linux.go ToSystemd, pod_container_manager_linux.go
 */
import type { QosClass } from '../pods/pod-resources.ts';
import type { ContainerLimits } from './cri.ts';

export interface PodCgroup {
  readonly qosClass: QosClass;
  /** Generation of the pod that the limits are from. */
  generation: number;
  limits: ContainerLimits;
  oomKills: number;
}

export interface PodCgroups {
  /** What all pods together may use: the machine without what is reserved. Undefined until a kubelet has started. */
  allocatable: ContainerLimits | undefined;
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
