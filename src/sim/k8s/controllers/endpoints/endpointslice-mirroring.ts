/**
 * EndpointSlice mirroring: copies manually managed Endpoints of Services without a selector into EndpointSlices, because kube-proxy reads
 * only those.
 * Models pkg/controller/endpointslicemirroring.
 */
import { canonicalIp, isIpv6 } from '../../../lib/address.ts';
import { semanticEqual } from '../../api/equal.ts';
import type { Endpoint, EndpointAddress, EndpointSlice, Endpoints } from '../../api/types.ts';
import { referenceTo } from '../../client/event-recorder.ts';
import { defineController, type EventSpec, type ReconcileResult, type View, type Write } from '../controller.ts';
import { collectionPath, objectPath } from '../resources.ts';
import { ownerReference } from '../workloads/pods.ts';
import { MANAGED_BY, SERVICE_NAME, servicesOfSlice } from './endpointslice.ts';
import { repackSubsets, type Subset, slicePortsOf } from './subsets.ts';

type Content = Pick<EndpointSlice, 'addressType' | 'endpoints' | 'ports'>;

const US = 'endpointslicemirroring-controller.k8s.io';
const SKIP = 'endpointslice.kubernetes.io/skip-mirror';
const LEADER = 'control-plane.alpha.kubernetes.io/leader';
const MAX_ENDPOINTS = 1_000;
const NOT_INHERITED: ReadonlySet<string> = new Set([
  'kubectl.kubernetes.io/last-applied-configuration',
  'endpoints.kubernetes.io/last-change-trigger-time',
]);

export const endpointSliceMirroring = defineController({
  name: 'endpointslice-mirroring-controller',
  account: 'endpointslicemirroring-controller',
  watches: ['endpoints', 'services', 'endpointslices'],
  workers: 5,
  workersFlag: 'mirroring-concurrent-service-endpoint-syncs',
  keysOf: (change) => (change.resource === 'endpointslices' ? servicesOfSlice(change, US) : [change.key]),
  reconcile,
});

function reconcile(key: string, view: View): ReconcileResult {
  const mirrored = view
    .byIndex('endpointslices', 'byService', key)
    .filter(({ metadata }) => metadata.labels?.[MANAGED_BY] === US && metadata.deletionTimestamp === undefined);
  const endpoints = view.get('endpoints', key);
  const service = view.get('services', key);
  if (endpoints === undefined || !mayMirror(endpoints) || service === undefined || service.spec.selector !== undefined)
    return { writes: mirrored.map(deletionOf) };
  const subsets = repackSubsets(endpoints.subsets ?? []);
  const unused = new Set(mirrored);
  const take = (fits: (slice: EndpointSlice) => boolean) => {
    const slice = [...unused].find(fits);
    if (slice !== undefined) unused.delete(slice);
    return slice;
  };
  // A slice keeps its ports if it can. The others are reused before new ones are created.
  const writes = subsets
    .flatMap(contentsOf)
    .map((content) => {
      const hasType = (slice: EndpointSlice) => slice.addressType === content.addressType;
      return { content, hasType, same: take((slice) => hasType(slice) && semanticEqual(slice.ports, content.ports)) };
    })
    .flatMap(({ content, hasType, same }) => writeOf(endpoints, content, same ?? take(hasType)) ?? []);
  return { writes: [...writes, ...[...unused].map(deletionOf)], events: skipEvents(endpoints, subsets) };
}

function mayMirror({ metadata }: Endpoints): boolean {
  return metadata.labels?.[SKIP] !== 'true' && metadata.annotations?.[LEADER] === undefined;
}

/** One slice for each address family of the subset. */
function contentsOf({ addresses = [], notReadyAddresses = [], ports = [] }: Subset): Content[] {
  const all = [...addresses, ...notReadyAddresses]
    .slice(0, MAX_ENDPOINTS)
    .map((address, i) => endpointOf(address, i < addresses.length));
  return ['IPv4', 'IPv6'].flatMap((addressType) => {
    const endpoints = all.filter(({ addresses: [ip = ''] }) => isIpv6(ip) === (addressType === 'IPv6'));
    return endpoints.length === 0
      ? []
      : { addressType, endpoints, ports: ports.length === 0 ? null : slicePortsOf(ports) };
  });
}

function endpointOf({ ip, hostname, nodeName, targetRef }: EndpointAddress, ready: boolean): Endpoint {
  return {
    addresses: [canonicalIp(ip) ?? ip],
    conditions: { ready },
    ...(hostname === undefined ? {} : { hostname }),
    ...(nodeName === undefined ? {} : { nodeName }),
    ...(targetRef === undefined ? {} : { targetRef }),
  };
}

/** Undefined if the slice is up to date. */
function writeOf(source: Endpoints, content: Content, slice: EndpointSlice | undefined): Write | undefined {
  const { name, namespace, deletionTimestamp } = source.metadata;
  const annotations = Object.entries(source.metadata.annotations ?? {}).filter(([key]) => !NOT_INHERITED.has(key));
  const inherited = {
    labels: { ...source.metadata.labels, [SERVICE_NAME]: name, [MANAGED_BY]: US },
    annotations: annotations.length === 0 ? undefined : Object.fromEntries(annotations),
    ownerReferences: [ownerReference(source)],
  };
  if (slice === undefined) {
    if (deletionTimestamp !== undefined) return undefined;
    const metadata = { generateName: `${name}-`, namespace, ...inherited };
    const body = { apiVersion: 'discovery.k8s.io/v1', kind: 'EndpointSlice', metadata, ...content };
    return { request: { method: 'POST', path: collectionPath('endpointslices', namespace), body } };
  }
  // The garbage collector removes the reference when it orphans a slice, and it must not come back.
  const owners = deletionTimestamp === undefined ? {} : { ownerReferences: slice.metadata.ownerReferences };
  const body = { ...slice, metadata: { ...slice.metadata, ...inherited, ...owners }, ...content };
  if (semanticEqual(body, slice)) return undefined;
  return { request: { method: 'PUT', path: objectPath('endpointslices', slice), body }, tolerate: [404] };
}

function deletionOf(slice: EndpointSlice): Write {
  return { request: { method: 'DELETE', path: objectPath('endpointslices', slice) }, tolerate: [404] };
}

function skipEvents(source: Endpoints, subsets: readonly Subset[]): EventSpec[] {
  let skipped = 0;
  for (const { addresses = [], notReadyAddresses = [] } of subsets)
    skipped += Math.max(0, addresses.length + notReadyAddresses.length - MAX_ENDPOINTS);
  const message = `A max of ${MAX_ENDPOINTS} addresses can be mirrored to EndpointSlices per Endpoints subset. ${skipped} addresses were skipped`;
  return skipped === 0
    ? []
    : [{ about: referenceTo(source), type: 'Warning', reason: 'TooManyAddressesToMirror', message }];
}
