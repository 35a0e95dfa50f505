/**
 * Completes the resources that a pod has for all its containers together. The API server does so after admission, when it knows all containers.
 * @source pkg/api/pod/util.go DefaultPodLevelResources
 */
import { compareQuantities } from '../quantity.ts';
import type { PodSpec, Quantity } from '../types.ts';
import { containersTotal, isPodLevelResource, podLimits } from './pod-resources.ts';

/** A pod without requests or limits of its own stays as it is. */
export function withPodLevelDefaults(spec: PodSpec): PodSpec {
  const requests: Record<string, Quantity> = { ...spec.resources?.requests };
  const limits: Record<string, Quantity> = { ...spec.resources?.limits };
  const given = Object.keys({ ...requests, ...limits });
  if (given.length === 0) return spec;
  for (const name of Object.keys(podLimits(spec)))
    if (name.startsWith('hugepages-') && !given.includes(name))
      limits[name] = containersTotal(spec, 'limits', name) ?? '0';
  for (const name of ['cpu', 'memory']) {
    const total = containersTotal(spec, 'requests', name);
    if (total !== undefined) requests[name] ??= total;
  }
  for (const [name, limit] of Object.entries(limits)) if (isPodLevelResource(name)) requests[name] ??= limit;
  for (const [name, request] of Object.entries(requests)) {
    const total = isPodLevelResource(name) ? totalLimit(spec, name) : undefined;
    if (total !== undefined) limits[name] ??= compareQuantities(request, total) > 0 ? request : total;
  }
  const resources = {
    ...spec.resources,
    ...(Object.keys(limits).length > 0 && { limits }),
    ...(Object.keys(requests).length > 0 && { requests }),
  };
  return { ...spec, resources };
}

/** Undefined if a container has no limit. */
function totalLimit(spec: PodSpec, name: string): Quantity | undefined {
  const containers = [...spec.containers, ...(spec.initContainers ?? []), ...(spec.ephemeralContainers ?? [])];
  const isLimited = containers.every(({ resources }) => resources?.limits?.[name] !== undefined);
  return isLimited ? containersTotal(spec, 'limits', name) : undefined;
}
