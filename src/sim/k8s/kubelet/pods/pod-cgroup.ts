/** Keeps the cgroup of a pod, with the sum of its containers' resources. @source pkg/kubelet/cm/helpers_linux.go ResourceConfigForPod */

import type { Io } from '../../../kernel/io.ts';
import { podLimits, podQosClass, podRequests } from '../../api/pods/pod-resources.ts';
import type { ContainerLimits } from '../../api/protocols/cri.ts';
import { podCgroups } from '../../api/protocols/pod-cgroups.ts';
import type { Pod } from '../../api/types.ts';
import type { PodWorker } from './worker.ts';

/** @param isResizePending  the spec has resources that the pod has not been given yet */
export function syncPodCgroup(io: Io, { uid, pod, state }: PodWorker, isResizePending: boolean): void {
  const { pods } = podCgroups(io);
  const cgroup = pods.get(uid);
  const { generation = 0 } = pod.metadata;
  if (state === 'Terminated') pods.delete(uid);
  else if (cgroup === undefined)
    pods.set(uid, { qosClass: podQosClass(pod), generation, limits: limitsOf(pod), oomKills: 0 });
  else if (cgroup.generation !== generation && !isResizePending) {
    cgroup.generation = generation;
    cgroup.limits = limitsOf(pod);
  }
}

/** A pod has a limit only if it names one, or all its containers do. */
function limitsOf({ spec }: Pod): ContainerLimits {
  const containers = [...(spec.initContainers ?? []), ...spec.containers];
  const limitOf = (resource: string) => {
    const isLimited =
      spec.resources?.limits?.[resource] !== undefined ||
      containers.every(({ resources }) => (resources?.limits?.[resource] ?? '0') !== '0');
    return isLimited ? (podLimits(spec)[resource] ?? 0) : 0;
  };
  return {
    cpuRequestMillis: podRequests(spec)['cpu'] ?? 0,
    cpuLimitMillis: limitOf('cpu'),
    memoryLimitBytes: limitOf('memory'),
  };
}
