/** Endpoints controller: the older API with one object per Service, still maintained by Kubernetes. Models pkg/controller/endpoint. */

import { durationMs } from '../../../lib/time/time.ts';
import { deepEqual, semanticEqual } from '../../api/equal.ts';
import type { EndpointAddress, Pod, Service } from '../../api/types.ts';
import { defineController, NOTHING_TO_DO, type ReconcileResult, type View } from '../controller.ts';
import { collectionPath, objectPath } from '../resources.ts';
import { isReady } from '../workloads/pods.ts';
import { affectedServices, HEADLESS, podIpOf, selectedPods, syncTimeMs, targetPorts } from './endpointslice.ts';
import { repackSubsets, type Subset, subsetOf } from './subsets.ts';
import { firstChangeTime, type TriggerTimes, withTriggerTime } from './trigger-time.ts';

const MANAGED_BY = 'endpoints.kubernetes.io/managed-by';
const OVER_CAPACITY = 'endpoints.kubernetes.io/over-capacity';
/** Old programs elect their leader with Endpoints that have no Service. */
const LEADER = 'control-plane.alpha.kubernetes.io/leader';
const MAX_ADDRESSES = 1_000;

export const endpointsController = defineController({
  name: 'endpoints-controller',
  account: 'endpoint-controller',
  eventSource: 'endpoint-controller',
  watches: ['services', 'pods', 'endpoints'],
  workers: 5,
  workersFlag: 'concurrent-endpoint-syncs',
  createOwn: (): TriggerTimes => new Map(),
  delayMs(resource, key, view) {
    if (resource !== 'pods') return 0;
    const subsets = view.get('endpoints', key)?.subsets ?? [];
    const count = countOf(subsets, 'addresses') + countOf(subsets, 'notReadyAddresses');
    return Math.max(durationMs(view.flag('endpoint-updates-batch-period')) ?? 0, syncTimeMs(count));
  },
  keysOf(change, view) {
    if (change.resource === 'pods') return affectedServices(change, view);
    if (change.resource === 'services' || change.type === 'deleted') return [change.key];
    // Another client's edit stays until the Service or a pod changes. Without a Service, its own objects are left over, and at the start all are.
    const { labels, annotations } = change.object.metadata;
    const isLeftOver = labels?.[MANAGED_BY] !== undefined || (annotations?.[LEADER] === undefined && !view.isSynced);
    return isLeftOver && view.get('services', change.key) === undefined ? [change.key] : [];
  },
  reconcile,
});

function reconcile(key: string, view: View<TriggerTimes>): ReconcileResult {
  const service = view.get('services', key);
  const existing = view.get('endpoints', key);
  if (service === undefined) {
    view.own.delete(key);
    if (existing === undefined) return NOTHING_TO_DO;
    return { writes: [{ request: { method: 'DELETE', path: objectPath('endpoints', existing) }, tolerate: [404] }] };
  }
  if (service.spec.selector === undefined || service.spec.type === 'ExternalName') return NOTHING_TO_DO;
  const pods = selectedPods(service, view);
  const triggerTime = firstChangeTime(view.own, key, service, pods);
  const subsets = repackSubsets(pods.flatMap((pod) => subsetOfPod(service, pod) ?? []));
  const content = truncated(subsets);
  const { name, namespace } = service.metadata;
  const labels: Record<string, string> = { ...service.metadata.labels, [MANAGED_BY]: 'endpoint-controller' };
  delete labels[HEADLESS];
  if (service.spec.clusterIP === 'None') labels[HEADLESS] = '';
  const annotations: Record<string, string> = { ...existing?.metadata.annotations };
  delete annotations[OVER_CAPACITY];
  if (content !== subsets) annotations[OVER_CAPACITY] = 'truncated';
  const written = { labels, annotations: withTriggerTime(annotations, triggerTime) };
  if (existing === undefined) {
    const metadata = { name, namespace, ...written };
    const body = { apiVersion: 'v1', kind: 'Endpoints', metadata, subsets: content };
    return { writes: [{ request: { method: 'POST', path: collectionPath('endpoints', namespace), body } }] };
  }
  const same =
    deepEqual(existing.subsets ?? [], content) &&
    semanticEqual(existing.metadata.labels, labels) &&
    semanticEqual(existing.metadata.annotations, annotations);
  if (same) return NOTHING_TO_DO;
  const body = { ...existing, metadata: { ...existing.metadata, ...written }, subsets: content };
  return { writes: [{ request: { method: 'PUT', path: objectPath('endpoints', existing), body }, tolerate: [404] }] };
}

/** Undefined for a pod that is not listed, such as one that has none of the named target ports. */
function subsetOfPod(service: Service, pod: Pod): Subset | undefined {
  const publishesNotReady = service.spec.publishNotReadyAddresses === true;
  if (pod.metadata.deletionTimestamp !== undefined && !publishesNotReady) return undefined;
  const ip = podIpOf(pod, service.spec.ipFamilies?.[0] ?? 'IPv4');
  const ports = targetPorts(service, pod);
  if (ip === undefined || (ports.length === 0 && (service.spec.ports ?? []).length > 0)) return undefined;
  const { namespace, name, uid } = pod.metadata;
  const { nodeName, subdomain, hostname = '' } = pod.spec;
  const address: EndpointAddress = {
    ...(subdomain === service.metadata.name && hostname !== '' ? { hostname } : {}),
    ip,
    nodeName,
    targetRef: { kind: 'Pod', namespace, name, uid },
  };
  return publishesNotReady || isReady(pod) ? { addresses: [address], ports } : { notReadyAddresses: [address], ports };
}

/** Limits the addresses to 1,000 in total, ready ones first, shared between subsets in proportion to their size. */
function truncated(subsets: readonly Subset[]): readonly Subset[] {
  const [ready, notReady] = [countOf(subsets, 'addresses'), countOf(subsets, 'notReadyAddresses')];
  if (ready + notReady <= MAX_ADDRESSES) return subsets;
  const cutsReady = ready > MAX_ADDRESSES;
  const [room, total] = cutsReady ? [MAX_ADDRESSES, ready] : [MAX_ADDRESSES - ready, notReady];
  let left = room;
  const shareOf = (all: readonly EndpointAddress[]) => {
    const kept = all.slice(0, Math.min(left, Math.ceil((all.length / total) * room)));
    left -= kept.length;
    return kept;
  };
  return subsets.map(({ addresses = [], notReadyAddresses = [], ports = [] }) =>
    cutsReady ? subsetOf(shareOf(addresses), [], ports) : subsetOf(addresses, shareOf(notReadyAddresses), ports),
  );
}

function countOf(subsets: readonly Subset[], list: 'addresses' | 'notReadyAddresses'): number {
  return subsets.reduce((sum, subset) => sum + (subset[list]?.length ?? 0), 0);
}
