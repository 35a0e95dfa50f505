/** What pods request of the one resource that the picture shows. */
import { isOver } from '../../../../sim/cluster/observe/objects.ts';
import { podRequests } from '../../../../sim/k8s/api/pods/pod-resources.ts';
import { resourceBaseUnits } from '../../../../sim/k8s/api/quantity.ts';
import type { Node, Pod } from '../../../../sim/k8s/api/types.ts';
import type { Situation } from './situation.ts';

export function shareOf({ decision, pod }: Situation): { readonly resource: string; readonly own: number } {
  if (decision?.loads) return decision.loads;
  const { cpu = 0, memory = 0 } = pod ? podRequests(pod.spec) : {};
  return cpu === 0 && memory > 0 ? { resource: 'memory', own: memory } : { resource: 'cpu', own: cpu };
}

/** `1.5 CPU` */
export function amountOf(resource: string, value: number): string {
  return `${rounded(resource, value)} ${resource === 'pods' && value === 1 ? 'pod' : unitOf(resource)}`;
}

/** In base units. A pod that has ended holds nothing. */
export function requestedBy(pods: readonly Pod[], resource: string): number {
  const alive = pods.filter((pod) => !isOver(pod));
  return resource === 'pods'
    ? alive.length
    : alive.reduce((sum, { spec }) => sum + (podRequests(spec)[resource] ?? 0), 0);
}

export function allocatableOf(node: Node | undefined, resource: string): number {
  return resourceBaseUnits(resource, node?.status?.allocatable?.[resource] ?? 0);
}

function isInBytes(resource: string): boolean {
  return /^(memory$|ephemeral-storage$|hugepages-)/.test(resource);
}

export function unitOf(resource: string): string {
  return resource === 'cpu' ? 'CPU' : isInBytes(resource) ? 'Gi' : resource.replace(/.*\//, '');
}

export function oneUnitOf(resource: string): number {
  return resource === 'cpu' ? 1_000 : isInBytes(resource) ? 2 ** 30 : 1;
}

export function rounded(resource: string, value: number): number {
  const units = value / oneUnitOf(resource);
  return isInBytes(resource) ? Number(units.toFixed(2)) || Number(units.toPrecision(1)) : units;
}
