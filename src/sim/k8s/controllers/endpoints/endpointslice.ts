/**
 * EndpointSlice controller: keeps the addresses of the pods that each Service selects.
 * Models pkg/controller/endpointslice and staging/src/k8s.io/endpointslice.
 */
import { isIpv6 } from '../../../lib/address.ts';
import { durationMs } from '../../../lib/time/time.ts';
import { semanticEqual } from '../../api/equal.ts';
import type { Endpoint, EndpointSlice, Node, Pod, Service } from '../../api/types.ts';
import { referenceTo } from '../../client/event-recorder.ts';
import { type Delta, keyOf } from '../../client/informer.ts';
import { defineController, type EventSpec, NOTHING_TO_DO, type ReconcileResult, type View } from '../controller.ts';
import { objectPath } from '../resources.ts';
import { isReady } from '../workloads/pods.ts';
import { arrangeSlices, endpointKey, type PortGroup } from './endpointslice-arrange.ts';
import { type SubsetPort, slicePortsOf } from './subsets.ts';
import {
  assignZones,
  type ByZone,
  changesCpuShares,
  countByZone,
  isOverloaded,
  wantsAutoHints,
  ZONE,
  zoneShares,
} from './topology-hints.ts';
import { firstChangeTime, type TriggerTimes } from './trigger-time.ts';

export const SERVICE_NAME = 'kubernetes.io/service-name';
export const MANAGED_BY = 'endpointslice.kubernetes.io/managed-by';
export const HEADLESS = 'service.kubernetes.io/headless';
const US = 'endpointslice-controller.k8s.io';
/** Delay before the Service of a changed slice is synced. */
const SLICE_DELAY_MS = 1_000;
/** Retry delay for a pod whose node is not in the cache yet. */
const NODE_RETRY_MS = 1_000;
/** The default of `--max-endpoints-per-slice`. */
const MAX_ENDPOINTS = 100;
interface Own {
  readonly triggerTimes: TriggerTimes;
  /** By Service: the slices of its last sync that the cache has not shown yet. */
  readonly written: Map<string, EndpointSlice[]>;
  /** By Service and address family: how many endpoints `topology-mode: Auto` has given to each zone. */
  readonly hinted: Map<string, Map<string, ByZone>>;
  /** Undefined after a change of the nodes, until a Service needs it. */
  zoneShares: ByZone | undefined;
}
const CLOSE: ReadonlySet<string> = new Set(['PreferClose', 'PreferSameZone', 'PreferSameNode']);

export const endpointSliceController = defineController({
  name: 'endpointslice-controller',
  account: 'endpointslice-controller',
  eventSource: 'endpoint-slice-controller',
  watches: ['services', 'pods', 'endpointslices', 'nodes'],
  workers: 5,
  workersFlag: 'concurrent-service-endpoint-syncs',
  createOwn: (): Own => ({ triggerTimes: new Map(), written: new Map(), hinted: new Map(), zoneShares: undefined }),
  delayMs(resource, key, view) {
    const batchMs = durationMs(view.flag('endpointslice-updates-batch-period')) ?? 0;
    if (resource === 'endpointslices') return Math.max(SLICE_DELAY_MS, batchMs);
    if (resource !== 'pods') return 0;
    const slices = view.byIndex('endpointslices', 'byService', key);
    const count = slices.reduce((sum, { endpoints }) => sum + (endpoints?.length ?? 0), 0);
    return Math.max(batchMs, syncTimeMs(count));
  },
  keysOf(change, view) {
    if (change.resource === 'services') return [change.key];
    if (change.resource === 'pods') return affectedServices(change, view);
    if (change.resource === 'nodes') return overloadedServices(change, view);
    const keys = servicesOfSlice(change, US);
    return keys.filter((key) => !isOwnWrite(view.own.written.get(key) ?? [], change));
  },
  reconcile,
});

/** The keys of the Services for which this controller manages the slice, or did before its labels changed. */
export function servicesOfSlice({ object, old }: Delta<EndpointSlice>, controller: string): string[] {
  const keys = [object, old ?? object].flatMap(({ metadata: { labels, namespace } }) =>
    labels?.[MANAGED_BY] === controller && labels[SERVICE_NAME] ? [`${namespace}/${labels[SERVICE_NAME]}`] : [],
  );
  return [...new Set(keys)];
}

function overloadedServices(change: Delta<Node>, view: View<Own>): string[] {
  if (!changesCpuShares(change)) return [];
  view.own.zoneShares = undefined;
  return [...view.own.hinted].flatMap(([key, families]) =>
    [...families.values()].some((counts) => isOverloaded(counts, sharesOf(view))) ? [key] : [],
  );
}

function sharesOf(view: View<Own>): ByZone {
  view.own.zoneShares ??= zoneShares(view.list('nodes'));
  return view.own.zoneShares;
}

/**
 * Whether the change is one of `written`, which is then removed. Only other clients' changes of a slice trigger a sync.
 * @source staging/src/k8s.io/endpointslice/util/endpointslice_tracker.go ShouldSync
 */
function isOwnWrite(written: EndpointSlice[], { type, object }: Delta<EndpointSlice>): boolean {
  if (type === 'deleted' || object.metadata.deletionTimestamp !== undefined) return false;
  const contentOf = ({ metadata, ports, endpoints }: EndpointSlice) => ({ labels: metadata.labels, ports, endpoints });
  const index = written.findIndex((slice) => semanticEqual(contentOf(slice), contentOf(object)));
  if (index >= 0) written.splice(index, 1);
  return index >= 0;
}

/** Models the time one sync of that many endpoints takes; changes meanwhile are handled in the next one. */
export function syncTimeMs(endpoints: number): number {
  return endpoints < 20 ? 0 : Math.min(1_000, endpoints);
}

/** Keys of the Services whose endpoints this pod change affects. */
export function affectedServices({ type, object: pod, old }: Delta<Pod>, view: View): readonly string[] {
  const before = type === 'updated' ? old : undefined;
  if (before !== undefined && !matters(before, pod)) return [];
  const keys: string[] = [];
  for (const service of view.byIndex('services', 'byNamespace', pod.metadata.namespace ?? '')) {
    const { selector } = service.spec;
    if (selects(selector, pod) || (before !== undefined && selects(selector, before))) keys.push(keyOf(service));
  }
  return keys;
}

/**
 * True if the pod change triggers a sync. A new phase does not, so a finished pod stays listed as not ready until the next sync.
 * @source staging/src/k8s.io/endpointslice/util/controller_utils.go podEndpointsChanged
 */
function matters(old: Pod, pod: Pod): boolean {
  return (
    old.metadata.uid !== pod.metadata.uid ||
    old.status?.podIP !== pod.status?.podIP ||
    old.status?.podIPs?.length !== pod.status?.podIPs?.length ||
    isReady(old) !== isReady(pod) ||
    old.metadata.deletionTimestamp !== pod.metadata.deletionTimestamp ||
    !semanticEqual(old.metadata.labels, pod.metadata.labels) ||
    old.spec.hostname !== pod.spec.hostname ||
    old.spec.subdomain !== pod.spec.subdomain
  );
}

function selects(selector: Service['spec']['selector'], pod: Pod): boolean {
  if (selector === undefined) return false;
  const { labels } = pod.metadata;
  for (const key of Object.keys(selector)) if (labels?.[key] !== selector[key]) return false;
  return true;
}

/** Pods selected by a Service that have an IP and have not finished. */
export function selectedPods(service: Service, view: View): Pod[] {
  return selectedAmong(view.byIndex('pods', 'byNamespace', service.metadata.namespace ?? ''), service);
}

function selectedAmong(pods: readonly Pod[], service: Service): Pod[] {
  return pods.filter((pod) => {
    if (!selects(service.spec.selector, pod) || (pod.status?.podIP ?? '') === '') return false;
    const phase = pod.status?.phase;
    return phase !== 'Failed' && phase !== 'Succeeded';
  });
}

function reconcile(key: string, view: View<Own>): ReconcileResult {
  const service = view.get('services', key);
  const { triggerTimes, written, hinted } = view.own;
  written.delete(key);
  if (service === undefined) {
    triggerTimes.delete(key);
    hinted.delete(key);
    return NOTHING_TO_DO;
  }
  if (service.spec.selector === undefined || service.spec.type === 'ExternalName') return NOTHING_TO_DO;
  const ours = view
    .byIndex('endpointslices', 'byService', key)
    .filter(({ metadata }) => metadata.labels?.[MANAGED_BY] === US && metadata.deletionTimestamp === undefined);
  const pods = selectedPods(service, view);
  const triggerTime = firstChangeTime(triggerTimes, key, service, pods);
  const families = service.spec.ipFamilies ?? ['IPv4'];
  const cluster = {
    nodeOf: (name: string) => view.get('nodes', name),
    maxEndpoints: Number(view.flag('max-endpoints-per-slice')) || MAX_ENDPOINTS,
    zoneShares: () => sharesOf(view),
    hinted: hinted.get(key) ?? new Map<string, ByZone>(),
  };
  const isWanted = ({ addressType, metadata }: EndpointSlice) =>
    families.includes(addressType) && metadata.ownerReferences?.some(({ uid }) => uid === service.metadata.uid);
  const outcomes = families.map((family) => {
    const known = ours.filter((slice) => slice.addressType === family && isWanted(slice));
    return reconcileFamily(family, service, pods, known, triggerTime, cluster);
  });
  if (cluster.hinted.size > 0) hinted.set(key, cluster.hinted);
  else hinted.delete(key);
  const unwanted = ours.filter((slice) => !isWanted(slice));
  const deletions = unwanted.map((slice) => ({
    request: { method: 'DELETE', path: objectPath('endpointslices', slice) } as const,
    tolerate: [404],
  }));
  const writes = outcomes.flatMap((outcome) => outcome.writes);
  const slices = writes.flatMap(({ request }) => (request.body as EndpointSlice | undefined) ?? []);
  if (slices.length > 0) written.set(key, slices);
  return {
    writes: [...writes, ...deletions],
    events: outcomes.flatMap(({ events = [] }) => events),
    requeueAfterMs: outcomes.find(({ requeueAfterMs }) => requeueAfterMs !== undefined)?.requeueAfterMs,
  };
}

/** The IPv4 slices that the controller would create for a Service that has none, still without names. @param pods  those of its namespace */
export function firstSlices(service: Service, pods: readonly Pod[], nodeOf: Cluster['nodeOf']): EndpointSlice[] {
  if (service.spec.selector === undefined || service.spec.type === 'ExternalName') return [];
  const cluster = { nodeOf, maxEndpoints: MAX_ENDPOINTS, zoneShares: () => new Map(), hinted: new Map() };
  const { writes = [] } = reconcileFamily('IPv4', service, selectedAmong(pods, service), [], '', cluster);
  return writes.map(({ request }) => request.body as EndpointSlice);
}

interface Cluster {
  readonly nodeOf: (name: string) => Node | undefined;
  readonly maxEndpoints: number;
  readonly zoneShares: () => ByZone;
  /** This Service's entry of `Own.hinted`, which a sync updates. */
  readonly hinted: Map<string, ByZone>;
}

/** A slice holds addresses of one family. */
function reconcileFamily(
  family: string,
  service: Service,
  pods: readonly Pod[],
  slices: readonly EndpointSlice[],
  triggerTime: string,
  cluster: Cluster,
): ReconcileResult {
  const { nodeOf, maxEndpoints } = cluster;
  let requeueAfterMs: number | undefined;
  // Pods may resolve named ports to different numbers: one group of slices per set of ports.
  const groups = new Map<string, PortGroup>();
  for (const pod of pods) {
    const node = nodeOf(pod.spec.nodeName ?? '');
    if (node === undefined && service.spec.publishNotReadyAddresses !== true) {
      requeueAfterMs = NODE_RETRY_MS;
      continue;
    }
    const ports = slicePortsOf(targetPorts(service, pod));
    const name = ports.map((port) => `${port.name}/${port.protocol}/${port.port}/${port.appProtocol ?? ''}`).join();
    let group = groups.get(name);
    if (group === undefined) {
      group = { ports, endpoints: new Map() };
      groups.set(name, group);
    }
    const address = podIpOf(pod, family);
    if (address === undefined) continue;
    const endpoint = endpointOf(service, pod, node, address);
    group.endpoints.set(endpointKey(endpoint), endpoint);
  }
  const events = addAutoHints(service, family, [...groups.values()], cluster);
  const owner = { object: service, labels: labelsFor(service), addressType: family, maxEndpoints, triggerTime };
  return { writes: arrangeSlices(owner, slices, [...groups.values()]), requeueAfterMs, events };
}

/** Sets the hints of `topology-mode: Auto` in the groups. Returns the event that says that they are now on, or why they are off. */
function addAutoHints(service: Service, family: string, groups: readonly PortGroup[], cluster: Cluster): EventSpec[] {
  const event = (type: EventSpec['type'], state: string, text: string) => [
    {
      about: referenceTo(service),
      type,
      reason: `TopologyAwareHints${state}`,
      message: `${text}, addressType: ${family}`,
    },
  ];
  const hadHints = cluster.hinted.delete(family);
  if (!wantsAutoHints(service))
    return hadHints ? event('Warning', 'Disabled', 'Topology Aware Hints has been disabled') : [];
  const zones = assignZones(
    groups.flatMap(({ endpoints }) => [...endpoints.values()]),
    cluster.zoneShares(),
  );
  if (typeof zones === 'string') return event('Warning', 'Disabled', zones);
  for (const { endpoints } of groups)
    for (const [key, endpoint] of endpoints) {
      const name = zones.get(endpoint);
      if (name !== undefined) endpoints.set(key, { ...endpoint, hints: { forZones: [{ name }] } });
    }
  cluster.hinted.set(family, countByZone(zones));
  return hadHints ? [] : event('Normal', 'Enabled', 'Topology Aware Hints has been enabled');
}

/** The pod's address of this family. */
export function podIpOf({ status }: Pod, family: string): string | undefined {
  const ips = status?.podIPs?.map(({ ip }) => ip) ?? [status?.podIP ?? ''];
  return ips.find((ip) => ip !== undefined && isIpv6(ip) === (family === 'IPv6'));
}

function labelsFor(service: Service): Record<string, string> {
  const labels: Record<string, string> = { ...service.metadata.labels };
  delete labels[HEADLESS];
  if (service.spec.clusterIP === 'None') labels[HEADLESS] = '';
  labels[SERVICE_NAME] = service.metadata.name;
  labels[MANAGED_BY] = US;
  return labels;
}

/** The ports of the Service with the pod's numbers, except for named ports that the pod lacks. */
export function targetPorts(service: Service, pod: Pod): SubsetPort[] {
  return (service.spec.ports ?? []).flatMap(({ name, protocol = 'TCP', port, targetPort = port, appProtocol }) => {
    const number = findPort(pod, targetPort, protocol);
    if (number === undefined) return [];
    return { ...(name ? { name } : {}), port: number, protocol, ...(appProtocol === undefined ? {} : { appProtocol }) };
  });
}

/** Resolves a targetPort: a number, or the named container port, sidecars included. @source pkg/api/v1/pod FindPort */
function findPort(pod: Pod, target: number | string, protocol: string): number | undefined {
  if (typeof target === 'number') return target;
  const sidecars = (pod.spec.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always');
  for (const container of [...pod.spec.containers, ...sidecars])
    for (const port of container.ports ?? [])
      if (port.name === target && (port.protocol ?? 'TCP') === protocol) return port.containerPort;
  return undefined;
}

function endpointOf(service: Service, pod: Pod, node: Node | undefined, address: string): Endpoint {
  const { publishNotReadyAddresses, trafficDistribution = '' } = service.spec;
  const terminating = pod.metadata.deletionTimestamp !== undefined;
  const serving = isReady(pod);
  const ready = publishNotReadyAddresses === true || (serving && !terminating);
  const { name, namespace, uid } = pod.metadata;
  const { nodeName, subdomain, hostname = '' } = pod.spec;
  const zone = node?.metadata.labels?.[ZONE];
  const hints: Record<string, unknown> = {};
  if (ready && CLOSE.has(trafficDistribution) && !wantsAutoHints(service)) {
    if (zone) hints['forZones'] = [{ name: zone }];
    if (trafficDistribution === 'PreferSameNode') hints['forNodes'] = [{ name: nodeName }];
  }
  return {
    addresses: [address],
    conditions: { ready, serving, terminating },
    ...(subdomain === service.metadata.name && hostname !== '' ? { hostname } : {}),
    targetRef: { kind: 'Pod', namespace, name, uid },
    nodeName,
    ...(zone === undefined || zone === '' ? {} : { zone }),
    ...(Object.keys(hints).length === 0 ? {} : { hints }),
  };
}
