/** The settings of the cgroups of a pod and its containers. */

import type { Io } from '../../../kernel/io.ts';
import { podLimits, podQosClass, podRequests } from '../../api/pods/pod-resources.ts';
import type { CgroupLimits, ContainerLimits } from '../../api/protocols/cri.ts';
import { podCgroups } from '../../api/protocols/pod-cgroups.ts';
import { cpuMillicores, memoryBytes } from '../../api/quantity.ts';
import type { Container, Pod } from '../../api/types.ts';
import { type PodWorker, podInForce } from './worker.ts';

/** Creates the pod's cgroup, and removes it when the pod has ended. Only a resize changes it. */
export function syncPodCgroup(io: Io, worker: PodWorker): void {
  const { pods } = podCgroups(io);
  const { uid, pod, state } = worker;
  if (state === 'Terminated') pods.delete(uid);
  else if (!pods.has(uid))
    pods.set(uid, { qosClass: podQosClass(pod), limits: podCgroupLimits(podInForce(worker)), oomKills: 0 });
}

/** What the pod's cgroup has now. */
export function currentPodLimits(io: Io, worker: PodWorker): CgroupLimits {
  return podCgroups(io).pods.get(worker.uid)?.limits ?? podCgroupLimits(podInForce(worker));
}

/** A pod has a limit only if it names one, or all its containers do. @source pkg/kubelet/cm/helpers_linux.go ResourceConfigForPod */
export function podCgroupLimits({ spec }: Pod): CgroupLimits {
  const containers = [...(spec.initContainers ?? []), ...spec.containers];
  const limitOf = (resource: string) => {
    const hasLimit = ({ resources }: Pick<Container, 'resources'>) => (resources?.limits?.[resource] ?? '0') !== '0';
    return hasLimit(spec) || containers.every(hasLimit) ? (podLimits(spec)[resource] ?? 0) : 0;
  };
  return Object.freeze({
    cpuRequestMillis: podRequests(spec)['cpu'] ?? 0,
    cpuLimitMillis: limitOf('cpu'),
    memoryLimitBytes: limitOf('memory'),
  });
}

/**
 * A container without a limit has that of its pod, and one without a CPU request has the weight of its limit.
 * @source pkg/kubelet/kuberuntime/kuberuntime_container_linux.go generateLinuxContainerResources
 */
export function containerLimits({ spec }: Pod, resources: Container['resources'], pod: CgroupLimits): ContainerLimits {
  const { requests, limits } = resources ?? {};
  const cpuLimitMillis = cpuMillicores(limits?.['cpu']) || cpuMillicores(spec.resources?.limits?.['cpu']);
  return {
    memoryLimitBytes: memoryBytes(limits?.['memory']) || memoryBytes(spec.resources?.limits?.['memory']),
    cpuLimitMillis,
    cpuRequestMillis: requests?.['cpu'] === undefined ? cpuLimitMillis : cpuMillicores(requests['cpu']),
    memoryRequestBytes: memoryBytes(requests?.['memory']),
    ...(spec.resources && { pod }),
  };
}
