/** The pods and workloads behind a Service, according to the API. */

import { isOver, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { matchesSelector, selectorOfMap } from '../../../../sim/k8s/api/selector.ts';
import type { Pod, Service, StringMap } from '../../../../sim/k8s/api/types.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { MomentMemo } from '../../subject/moment-memo.ts';
import { all, named, targetOf } from '../../subject/objects.ts';
import { serviceNamed } from '../../subject/services.ts';
import { ownerOf, podsOfEntry, templateOf, workloadsIn } from '../../subject/workloads.ts';
import { secondsSince } from '../ages.ts';

export interface Endpoint {
  readonly ip: string;
  /** The target of its pod; undefined if it was written by hand. */
  readonly pod: string | undefined;
  readonly node: string;
  /** Behind a headless Service, it gives the pod a name of its own in DNS. */
  readonly hostname: string | undefined;
  readonly isReady: boolean;
}

/** @returns the targets of the workload that a Service is meant for, and of the other workloads and lone pods that it picks */
export function backendsOf(world: World, target: string): string[] {
  const service = serviceNamed(world, target);
  // An external name, or endpoints that were written by hand, may lead anywhere.
  if (service?.spec.type === 'ExternalName' || (service && !hasSelector(service) && endpointsOf(world, target)[0]))
    return [];
  const picked = service ? pickedBy(world, service) : [];
  const meant = namesakeOf(world, target) ?? (picked.length === 0 ? similarTo(world, target) : undefined);
  return meant === undefined ? picked : [...new Set([meant, ...picked])];
}

/** The target of a pod's workload, or of the pod if it has none. */
export function boxOfPod(world: World, pod: Pod): string {
  return targetOf(ownerOf(world, pod) ?? pod);
}

export function picks(service: Service, labels: StringMap | undefined): boolean {
  return hasSelector(service) && matchesSelector(selectorOfMap(service.spec.selector), labels);
}

/** Without those that have ended or are being deleted. */
export function podsPickedBy(world: World, service: Service): Pod[] {
  if (!hasSelector(service)) return [];
  const selector = selectorOfMap(service.spec.selector);
  return all(world, 'Pod', service.metadata.namespace).filter(
    (pod) => matchesSelector(selector, pod.metadata.labels) && !isOver(pod) && !pod.metadata.deletionTimestamp,
  );
}

const presentEndpoints = new MomentMemo<string, readonly Endpoint[]>();

/** Each pod once, also if it has addresses of both families. */
export function endpointsOf(world: World, target: string): readonly Endpoint[] {
  return presentEndpoints.read(world, target, () => readEndpoints(world, target));
}

function readEndpoints(world: World, target: string): Endpoint[] {
  const { namespace, name } = partsOfTarget(target);
  const endpoints = all(world, 'EndpointSlice', namespace)
    .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name)
    .sort((a, b) => b.addressType.localeCompare(a.addressType))
    .flatMap((slice) => slice.endpoints ?? [])
    .map(({ addresses: [ip = ''], conditions, hostname, nodeName = '', targetRef }): Endpoint => {
      const pod = targetRef?.kind === 'Pod' ? `pod/${targetRef.namespace ?? namespace}/${targetRef.name}` : undefined;
      return { ip, pod, node: nodeName, hostname: hostname ?? undefined, isReady: conditions?.ready !== false };
    });
  return [...new Map(endpoints.map((endpoint) => [endpoint.pod ?? endpoint.ip, endpoint])).values()];
}

/** The latest time at which a Ready pod may have become so. */
export function readySinceUs(world: World, target: string): number {
  const ready = podsOfEntry(world, target)[0]?.status?.conditions?.find(({ type }) => type === 'Ready');
  // The API rounds its times down to a second.
  return world.now - (secondsSince(world, ready?.lastTransitionTime) - 1) * SECOND;
}

function hasSelector({ spec }: Service): boolean {
  return Object.keys(spec.selector ?? {}).length > 0;
}

/** The owners of its pods. While it has none, the workloads whose pods it would pick. */
function pickedBy(world: World, service: Service): string[] {
  const pods = podsPickedBy(world, service);
  const byOwner = new Map(pods.map((pod) => [(pod.metadata.ownerReferences?.[0] ?? pod.metadata).uid, pod]));
  if (pods.length > 0) return [...new Set([...byOwner.values()].map((pod) => boxOfPod(world, pod)))];
  return workloadsIn(world, service.metadata.namespace)
    .filter((workload) => picks(service, templateOf(workload).metadata?.labels))
    .map(targetOf);
}

function serversIn(world: World, namespace: string) {
  return workloadsIn(world, namespace).filter(({ kind }) => !kind.endsWith('Job'));
}

export function namesakeOf(world: World, target: string): string | undefined {
  const { namespace, name } = partsOfTarget(target);
  const namesake = named(serversIn(world, namespace), name) ?? named(all(world, 'Pod', namespace), name);
  return namesake && targetOf(namesake);
}

function similarTo(world: World, target: string): string | undefined {
  const { namespace, name } = partsOfTarget(target);
  const hints = [name, ...Object.values(serviceNamed(world, target)?.spec.selector ?? {})];
  const similar = serversIn(world, namespace).find(
    (workload) =>
      workload.metadata.name.startsWith(`${name}-`) ||
      name.startsWith(`${workload.metadata.name}-`) ||
      Object.values(templateOf(workload).metadata?.labels ?? {}).some((value) => hints.includes(value)),
  );
  return similar && targetOf(similar);
}
