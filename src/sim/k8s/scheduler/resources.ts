/**
 * Requests of pods and allocatable resources of nodes as plain numbers: CPU in millicores, everything else in whole units.
 * @source staging/src/k8s.io/component-helpers/resource/helpers.go, pkg/scheduler/framework/types.go
 */
import { resourceBaseUnits } from '../api/quantity.ts';
import type { Container, Pod, ResourceList } from '../api/types.ts';

export interface Resource {
  milliCpu: number;
  memory: number;
  ephemeralStorage: number;
  /** Maximum number of pods on a node; 0 for a pod's own request. */
  pods: number;
  /** Extended resources, huge pages, attachable volumes. */
  scalars: Map<string, number>;
}

/** Amounts by resource name, in base units. */
export type Amounts = Map<string, number>;

/** Assumed requests of a container without any; for scoring only, never for filtering. */
export const DEFAULT_MILLI_CPU = 100;
export const DEFAULT_MEMORY_BYTES = 200 * 1024 * 1024;
const DEFAULT_REQUESTS: Amounts = new Map([
  ['cpu', DEFAULT_MILLI_CPU],
  ['memory', DEFAULT_MEMORY_BYTES],
]);

/**
 * Effective requests of a pod: the sum over all containers and sidecars, or the highest init container plus the sidecars started before it,
 * whichever is larger; plus overhead. Pod-level requests override the sums.
 * @param countMissing containers without a CPU or memory request count with the defaults
 * @source staging/src/k8s.io/component-helpers/resource/helpers.go PodRequests
 */
export function podRequests(pod: Pod, countMissing: 'as zero' | 'as default' = 'as zero'): Amounts {
  const missing = countMissing === 'as default' ? DEFAULT_REQUESTS : undefined;
  return requestsWith(pod, missing);
}

export interface PodResource {
  readonly request: Resource;
  readonly nonZeroMilliCpu: number;
  readonly nonZeroMemory: number;
}

/** Resources an assigned pod uses on its node: exact for filtering, with defaults for scoring. */
export function podResource(pod: Pod): PodResource {
  const requests = requestsWith(pod, undefined);
  let missing: Amounts = DEFAULT_REQUESTS;
  if (hasPodLevelRequests(pod)) {
    missing = new Map();
    for (const [name, amount] of DEFAULT_REQUESTS) if (!requests.has(name)) missing.set(name, amount);
  }
  const nonZero = missing.size === 0 ? requests : requestsWith(pod, missing);
  return {
    request: toResource(requests),
    nonZeroMilliCpu: nonZero.get('cpu') ?? 0,
    nonZeroMemory: nonZero.get('memory') ?? 0,
  };
}

/** Converts a resource list to base units. */
export function amounts(list: ResourceList | undefined): Amounts {
  const result: Amounts = new Map();
  if (list === undefined) return result;
  for (const name of Object.keys(list)) {
    const quantity = list[name];
    if (quantity !== undefined && quantity !== null) result.set(name, resourceBaseUnits(name, quantity));
  }
  return result;
}

export function emptyResource(): Resource {
  return { milliCpu: 0, memory: 0, ephemeralStorage: 0, pods: 0, scalars: new Map() };
}

/** Converts amounts to the scheduler's fields; drops unknown resource names. */
export function toResource(list: Amounts): Resource {
  const resource = emptyResource();
  for (const [name, amount] of list) {
    if (name === 'cpu') resource.milliCpu = amount;
    else if (name === 'memory') resource.memory = amount;
    else if (name === 'ephemeral-storage') resource.ephemeralStorage = amount;
    else if (name === 'pods') resource.pods = amount;
    else if (isScalarResourceName(name)) resource.scalars.set(name, amount);
  }
  return resource;
}

/** @source pkg/scheduler/util/utils.go IsScalarResourceName */
export function isScalarResourceName(name: string): boolean {
  return (
    name.startsWith('hugepages-') ||
    name.startsWith('attachable-volumes-') ||
    name.includes('kubernetes.io/') ||
    isExtendedResourceName(name)
  );
}

const QUALIFIED_NAME = /^([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]$/;
const DNS_SUBDOMAIN = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;

/** True for names like `vendor.example/thing`: not a Kubernetes resource or quota name. @source pkg/apis/core/v1/helper/helpers.go */
export function isExtendedResourceName(name: string): boolean {
  if (!name.includes('/') || name.includes('kubernetes.io/') || name.startsWith('requests.')) return false;
  const parts = `requests.${name}`.split('/');
  const [prefix = '', rest = ''] = parts;
  if (parts.length !== 2 || rest.length > 63 || prefix.length > 253) return false;
  return DNS_SUBDOMAIN.test(prefix) && QUALIFIED_NAME.test(rest);
}

function requestsWith(pod: Pod, missing: Amounts | undefined): Amounts {
  const requests = containerRequests(pod, missing);
  const podLevel = pod.spec.resources?.requests;
  if (podLevel !== undefined && hasPodLevelRequests(pod)) {
    const held = duringResize(pod, podLevel, pod.status);
    for (const name in podLevel) if (isPodLevelResource(name)) requests.set(name, held.get(name) ?? 0);
  }
  add(requests, amounts(pod.spec.overhead));
  return requests;
}

function hasPodLevelRequests(pod: Pod): boolean {
  const requests = pod.spec.resources?.requests;
  return requests !== undefined && Object.keys(requests).some(isPodLevelResource);
}

function isPodLevelResource(name: string): boolean {
  return name === 'cpu' || name === 'memory' || name.startsWith('hugepages-');
}

function containerRequests(pod: Pod, missing: Amounts | undefined): Amounts {
  const total: Amounts = new Map();
  for (const container of pod.spec.containers ?? []) add(total, oneContainer(pod, container, missing));
  const sidecars: Amounts = new Map();
  const startup: Amounts = new Map();
  for (const container of pod.spec.initContainers ?? []) {
    const own = oneContainer(pod, container, missing);
    if (container.restartPolicy === 'Always') {
      add(total, own);
      add(sidecars, own);
      raise(startup, sidecars);
    } else {
      add(own, sidecars);
      raise(startup, own);
    }
  }
  raise(total, startup);
  return total;
}

function oneContainer(pod: Pod, container: Container, missing: Amounts | undefined): Amounts {
  const statuses =
    container.restartPolicy === 'Always' ? pod.status?.initContainerStatuses : pod.status?.containerStatuses;
  const status = statuses?.find((each) => each.name === container.name);
  const own = duringResize(pod, container.resources?.requests, status);
  if (missing !== undefined) for (const [name, amount] of missing) if (!own.has(name)) own.set(name, amount);
  return own;
}

/** Requests of a pod or container: the maximum of the desired, allocated and actual ones. */
function duringResize(
  pod: Pod,
  desired: ResourceList | undefined,
  status: Readonly<Record<string, unknown>> | undefined,
): Amounts {
  const actuated = status?.['resources'];
  if (!isRequirements(actuated)) return amounts(desired);
  const pending = pod.status?.conditions?.find((each) => each.type === 'PodResizePending');
  const own = amounts(pending?.reason === 'Infeasible' ? undefined : desired);
  raise(own, amounts(actuated.requests));
  const allocated = status?.['allocatedResources'];
  if (isResourceList(allocated)) raise(own, amounts(allocated));
  return own;
}

function isRequirements(value: unknown): value is { readonly requests?: ResourceList | undefined } {
  return typeof value === 'object' && value !== null;
}

function isResourceList(value: unknown): value is ResourceList {
  return typeof value === 'object' && value !== null;
}

function add(into: Amounts, more: Amounts): void {
  for (const [name, amount] of more) into.set(name, (into.get(name) ?? 0) + amount);
}

function raise(into: Amounts, other: Amounts): void {
  for (const [name, amount] of other) {
    const known = into.get(name);
    if (known === undefined || amount > known) into.set(name, amount);
  }
}
