/**
 * The resources in the status of a pod and its containers: `allocatedResources` is what the kubelet has granted, `resources` what the cgroups have.
 * @source pkg/kubelet/kubelet_pods.go convertToAPIPodLevelResourcesStatus, convertContainerStatusResources
 */

import { podQuantities } from '../../api/pods/pod-resources.ts';
import type { CgroupLimits, CriContainer } from '../../api/protocols/cri.ts';
import { cpuShares, sliceWeight, wholePages } from '../../api/protocols/pod-cgroups.ts';
import { canonicalQuantity, cpuMillicores, formatBytes, formatMilli } from '../../api/quantity.ts';
import type { Container, PodStatus, ResourceList, ResourceRequirements } from '../../api/types.ts';
import { type PodWorker, podInForce } from './worker.ts';

/** The least that a cgroup can have. */
const MIN_REQUEST_MILLIS = 2;
const MIN_LIMIT_MILLIS = 10;

export function podResources(
  worker: PodWorker,
  phase: string,
  old: PodStatus | undefined,
  cgroup: CgroupLimits,
): PodStatus {
  const { spec } = podInForce(worker);
  const requests = podQuantities(spec, 'requests');
  const allocated = Object.keys(requests).length > 0 && { allocatedResources: requests };
  if (phase !== 'Running') {
    const last = phase === 'Pending' ? undefined : old?.['resources'];
    return { ...allocated, resources: last ?? requirements(podQuantities(spec, 'limits'), requests) };
  }
  const { memory } = requests;
  const ownRequests = { ...(memory !== undefined && { memory }), ...spec.resources?.requests };
  const limits = { ...cgroup, memoryLimitBytes: wholePages(cgroup.memoryLimitBytes) };
  const weight = sliceWeight(cgroup.cpuRequestMillis);
  // The pod's own request is shown as it is if it gives that weight.
  const isOwnWeight = weight === sliceWeight(cpuMillicores(spec.resources?.requests?.['cpu']));
  const resources = requirements(
    withLimits(spec.resources?.limits ?? {}, limits),
    isOwnWeight ? ownRequests : withCpu(ownRequests, millisOfWeight(weight), MIN_REQUEST_MILLIS),
  );
  return { ...allocated, resources };
}

/** cpu.weight is coarse, so a request of 100m reads back as 79m. @source pkg/kubelet/cm/cgroup_v2_manager_linux.go cpuWeightToCPUShares */
function millisOfWeight(weight: number): number {
  return millisOfShares(Math.floor(((weight - 1) * 262_142) / 9_999) + 2);
}

function millisOfShares(shares: number): number {
  return Math.ceil((shares * 1_000) / 1_024);
}

export function containerResources(allocated: Container['resources'] = {}, { state, config }: CriContainer): object {
  const { limits, requests } = allocated;
  const granted = requests && { allocatedResources: requests };
  if (state !== 'CONTAINER_RUNNING') return { ...granted, resources: allocated };
  const cpu = millisOfShares(cpuShares(config.cpuRequestMillis));
  const resources = {
    ...allocated,
    ...(limits && { limits: withLimits(limits, config) }),
    ...(requests && { requests: withMemory(withCpu(requests, cpu, MIN_REQUEST_MILLIS), config.memoryRequestBytes) }),
  };
  return { ...granted, resources };
}

function withLimits(list: ResourceList, { cpuLimitMillis, memoryLimitBytes }: CgroupLimits): ResourceList {
  return withMemory(cpuLimitMillis === 0 ? list : withCpu(list, cpuLimitMillis, MIN_LIMIT_MILLIS), memoryLimitBytes);
}

/** Amounts up to the least one are all the same to a cgroup, so the allocated one is shown. */
function withCpu(list: ResourceList, millis: number, least: number): ResourceList {
  if (millis <= least && cpuMillicores(list['cpu']) <= least) return list;
  return { ...list, cpu: formatMilli(Math.max(least, millis)) };
}

function withMemory(list: ResourceList, bytes = 0): ResourceList {
  return bytes === 0 ? list : { ...list, memory: canonicalQuantity(formatBytes(bytes)) };
}

function requirements(limits: ResourceList, requests: ResourceList): ResourceRequirements {
  return { ...(Object.keys(limits).length > 0 && { limits }), ...(Object.keys(requests).length > 0 && { requests }) };
}
