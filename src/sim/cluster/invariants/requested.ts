/** What a pod requests, for K5 and L8. It does not use the sum of the scheduler and the kubelet, which those invariants check. */
import { resourceBaseUnits } from '../../k8s/api/quantity.ts';
import type { Container, PodSpec, ResourceList } from '../../k8s/api/types.ts';

/** @returns millicores for `cpu`, and base units for other resources */
export function requestedBy(spec: PodSpec): Readonly<Record<string, number>> {
  const lists = [spec, ...spec.containers, ...(spec.initContainers ?? [])].map(({ resources }) => resources?.requests);
  const names = [...lists, spec.overhead].flatMap((list) => Object.keys(list ?? {}));
  return Object.fromEntries([...new Set(names)].map((resource) => [resource, requestOf(spec, resource)]));
}

/** The most that the pod needs at once: while an init container runs beside the earlier sidecars, or when all others run. */
function requestOf({ containers, initContainers = [], overhead, resources }: PodSpec, resource: string): number {
  const amountIn = (list: ResourceList | undefined) => resourceBaseUnits(resource, list?.[resource] ?? 0);
  const sidecarsBefore = (index: number) =>
    initContainers.slice(0, index).filter(({ restartPolicy }) => restartPolicy === 'Always');
  const sumOf = (running: readonly Container[]) =>
    running.reduce((sum, container) => sum + amountIn(container.resources?.requests), 0);
  const most = Math.max(
    ...initContainers.map((container, index) => sumOf([...sidecarsBefore(index), container])),
    sumOf([...sidecarsBefore(initContainers.length), ...containers]),
  );
  return (resources?.requests?.[resource] === undefined ? most : amountIn(resources.requests)) + amountIn(overhead);
}
