/**
 * The total requests and limits of a pod, and its QoS class.
 * @source staging/src/k8s.io/component-helpers/resource/helpers.go, pkg/apis/core/v1/helper/qos/qos.go
 */
import { addQuantities, compareQuantities, formatQuantity, mustParseQuantity, resourceBaseUnits } from '../quantity.ts';
import type { Container, Pod, PodSpec, Quantity, ResourceList, Volume } from '../types.ts';

/** Amounts by resource: millicores for `cpu`, base units for others. */
export type Amounts = Readonly<Record<string, number>>;

/**
 * The effective requests of a pod: the maximum of all containers plus sidecars, and of each init container plus the
 * sidecars started before it. Pod-level requests replace these sums; the overhead is added.
 */
export function podRequests(spec: PodSpec): Amounts {
  return podAmounts(spec, 'requests');
}

/** The effective limits of a pod, computed like the requests. */
export function podLimits(spec: PodSpec): Amounts {
  return podAmounts(spec, 'limits');
}

/** Whether a container or volume has a limit for ephemeral storage. */
export function limitsStorage({ containers, initContainers, volumes }: PodSpec): boolean {
  return (
    [...containers, ...(initContainers ?? [])].some(
      ({ resources }) => resources?.limits?.['ephemeral-storage'] !== undefined,
    ) || (volumes ?? []).some((volume) => sizeLimitBytes(volume) > 0)
  );
}

/** sizeLimit of an emptyDir volume; 0 when there is none. */
export function sizeLimitBytes({ emptyDir }: Volume): number {
  const limit = emptyDir?.['sizeLimit'];
  return typeof limit === 'string' || typeof limit === 'number' ? resourceBaseUnits('ephemeral-storage', limit) : 0;
}

/** The effective requests or limits as quantities. As in Go, a sum has the format of its first term: `1G` or `1Gi`. */
export function podQuantities(spec: PodSpec, which: 'requests' | 'limits'): Readonly<Record<string, string>> {
  const lists = [spec, ...spec.containers, ...(spec.initContainers ?? [])].map(({ resources }) => resources?.[which]);
  const texts: Record<string, string> = {};
  for (const [name, amount] of Object.entries(podAmounts(spec, which))) {
    const first = [...lists, spec.overhead].map((list) => positive(list, name)).find((one) => one !== undefined);
    const nanos = BigInt(amount) * (name === 'cpu' ? 1_000_000n : 1_000_000_000n);
    texts[name] = formatQuantity({ nanos, format: mustParseQuantity(first ?? 0).format });
  }
  return texts;
}

/** The highest total request or limit of a pod's containers: of containers and sidecars, or of one init container and the sidecars started before it. */
export function containersTotal(spec: PodSpec, which: 'requests' | 'limits', resource: string): Quantity | undefined {
  let running: Quantity | undefined;
  const add = (sum: Quantity | undefined, more: Quantity | undefined): Quantity | undefined =>
    more === undefined ? sum : sum === undefined ? more : addQuantities(sum, more);
  for (const container of spec.containers ?? []) running = add(running, container.resources?.[which]?.[resource]);
  let sidecars: Quantity | undefined;
  let initializing: Quantity | undefined;
  for (const container of spec.initContainers ?? []) {
    const amount = container.resources?.[which]?.[resource];
    let atOnce: Quantity | undefined;
    if (container.restartPolicy === 'Always') {
      sidecars = add(sidecars, amount);
      running = add(running, amount);
      atOnce = sidecars;
    } else {
      atOnce = add(sidecars, amount);
    }
    if (atOnce !== undefined && (initializing === undefined || compareQuantities(atOnce, initializing) > 0)) {
      initializing = atOnce;
    }
  }
  if (initializing === undefined) return running;
  return running === undefined || compareQuantities(initializing, running) > 0 ? initializing : running;
}

/** Whether a pod can have this resource for all its containers together. */
export function isPodLevelResource(name: string): boolean {
  return name === 'cpu' || name === 'memory' || name.startsWith('hugepages-');
}

function podAmounts(spec: PodSpec, which: 'requests' | 'limits'): Amounts {
  const running: Record<string, number> = {};
  for (const container of spec.containers ?? []) addTo(running, container.resources?.[which]);
  if (spec.initContainers !== undefined) addInitContainers(running, spec.initContainers, which);
  const podLevel = spec.resources?.[which];
  for (const resource in podLevel) {
    if (isPodLevelResource(resource)) {
      running[resource] = resourceBaseUnits(resource, podLevel[resource] ?? 0);
    }
  }
  for (const resource in spec.overhead) {
    if (which === 'limits' && running[resource] === undefined) continue;
    running[resource] = (running[resource] ?? 0) + resourceBaseUnits(resource, spec.overhead[resource] ?? 0);
  }
  return running;
}

function addInitContainers(
  running: Record<string, number>,
  initContainers: readonly Container[],
  which: 'requests' | 'limits',
): void {
  const sidecars: Record<string, number> = {};
  const initializing: Record<string, number> = {};
  for (const container of initContainers) {
    const list = container.resources?.[which];
    let atOnce: Record<string, number>;
    if (container.restartPolicy === 'Always') {
      addTo(sidecars, list);
      addTo(running, list);
      atOnce = sidecars;
    } else {
      atOnce = { ...sidecars };
      addTo(atOnce, list);
    }
    raiseTo(initializing, atOnce);
  }
  raiseTo(running, initializing);
}

function addTo(sum: Record<string, number>, list: ResourceList | undefined): void {
  for (const resource in list) {
    sum[resource] = (sum[resource] ?? 0) + resourceBaseUnits(resource, list[resource] ?? 0);
  }
}

function raiseTo(most: Record<string, number>, amounts: Amounts): void {
  for (const resource in amounts) most[resource] = Math.max(most[resource] ?? 0, amounts[resource] ?? 0);
}

export type QosClass = 'Guaranteed' | 'Burstable' | 'BestEffort';

/** QoS class. Guaranteed: all containers have cpu and memory limits equal to their requests. BestEffort: no requests or limits. Otherwise Burstable. */
export function podQosClass(pod: Pod): QosClass {
  const { spec } = pod;
  const { resources } = spec;
  if (resources && Object.keys({ ...resources.requests, ...resources.limits }).some(isPodLevelResource))
    return qosOf([{ name: '', resources }]);
  return qosOf(
    spec.initContainers === undefined ? (spec.containers ?? []) : [...(spec.containers ?? []), ...spec.initContainers],
  );
}

function qosOf(containers: readonly Container[]): QosClass {
  let anything = false;
  let guaranteed = true;
  for (const { resources } of containers) {
    for (const resource of ['cpu', 'memory']) {
      const request = positive(resources?.requests, resource);
      const limit = positive(resources?.limits, resource);
      if (request !== undefined || limit !== undefined) anything = true;
      // Only an absent request defaults to the limit; a request of 0 does not.
      const given = resources?.requests?.[resource];
      if (limit === undefined || (given !== undefined && compareQuantities(given, limit) !== 0)) guaranteed = false;
    }
  }
  if (!anything) return 'BestEffort';
  return guaranteed ? 'Guaranteed' : 'Burstable';
}

function positive(list: ResourceList | undefined, resource: string): string | number | undefined {
  const quantity = list?.[resource];
  return quantity !== undefined && mustParseQuantity(quantity).nanos > 0n ? quantity : undefined;
}
