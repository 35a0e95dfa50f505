/**
 * The usage of an object that ResourceQuotas count.
 * @source pkg/quota/v1/evaluator/core, staging/src/k8s.io/apiserver/pkg/quota/v1/generic
 */

import { text } from '../../../lib/fields.ts';
import { parseTime } from '../../../lib/time/time.ts';
import type { Kind } from '../kind.ts';
import { compareQuantities, formatQuantity, mustParseQuantity, quantityValue } from '../quantity.ts';
import { findCondition } from '../table.ts';
import type {
  Container,
  ContainerStatus,
  KubeObject,
  PersistentVolumeClaim,
  Pod,
  Quantity,
  ResourceList,
  ResourceQuota,
  Service,
} from '../types.ts';
import type { ResourceClaim } from '../validation/devices/device-claim.ts';
import { classOfClaim } from '../volume-match.ts';
import { podQosClass, podQuantities } from './pod-resources.ts';

/** Quantities by the quota's resource names: `pods`, `requests.cpu`, `count/deployments.apps`, … */
type Usage = Readonly<Record<string, string>>;

/** The names that limit a kind of the core group, besides `count/KIND`. */
const NAMES: Readonly<Record<string, RegExp>> = {
  pods: /^(pods|((requests|limits)\.)?(cpu|memory|ephemeral-storage)|(requests\.)?hugepages-.*|requests\..*\/.*)$/,
  services: /^services(\.nodeports|\.loadbalancers)?$/,
  persistentvolumeclaims: /(^|\.storageclass\.storage\.k8s\.io\/)(persistentvolumeclaims|requests\.storage)$/,
  secrets: /^secrets$/,
  configmaps: /^configmaps$/,
  replicationcontrollers: /^replicationcontrollers$/,
  resourcequotas: /^resourcequotas$/,
};

const DEVICES = '.deviceclass.resource.k8s.io/devices';
/** A claim can get no more, so a request for all devices counts as this many. */
const MAX_DEVICES = 32;

const countName = ({ group, plural }: Kind): string => (group === '' ? `count/${plural}` : `count/${plural}.${group}`);

/** Whether a resource name of a quota limits objects of the kind. Events are never counted. */
export function limitsKind(name: string, kind: Kind): boolean {
  if (kind.custom !== undefined) return kind.namespaced && name === countName(kind);
  if (!kind.namespaced || kind.plural === 'events' || !kind.verbs.includes('list')) return false;
  if (kind.plural === 'resourceclaims' && name.endsWith(DEVICES)) return true;
  return name === countName(kind) || NAMES[kind.plural]?.test(name) === true;
}

/** It may have names that no quota can use: choose those of `limitsKind`. */
export function usageOf(kind: Kind, object: KubeObject, nowMs: number): Usage {
  const count = { [countName(kind)]: '1' };
  if (kind.group === 'resource.k8s.io' && kind.plural === 'resourceclaims') return { ...count, ...deviceUsage(object) };
  if (kind.group !== '') return count;
  switch (kind.plural) {
    case 'pods':
      return holdsResources(object as Pod, nowMs) ? { ...count, ...podUsage(object as Pod) } : count;
    case 'services':
      return { ...count, ...serviceUsage(object as Service) };
    case 'persistentvolumeclaims':
      return { ...count, ...claimUsage(object as PersistentVolumeClaim) };
    default:
      return { ...count, [kind.plural]: '1' };
  }
}

/** A pod that is still there a whole grace period after it should have gone, as on a lost node, no longer counts. */
export function holdsResources({ metadata, status }: Pod, nowMs: number): boolean {
  if (status?.phase === 'Succeeded' || status?.phase === 'Failed') return false;
  return (
    nowMs <= (parseTime(metadata.deletionTimestamp) ?? Infinity) + (metadata.deletionGracePeriodSeconds ?? 0) * 1_000
  );
}

function podUsage({ spec, status }: Pod): Usage {
  const isInfeasible = findCondition(status?.conditions, 'PodResizePending')?.reason === 'Infeasible';
  const containers = spec.containers.map((one) => withLargest(one, status?.containerStatuses, isInfeasible));
  const initContainers = spec.initContainers?.map((one) =>
    withLargest(one, status?.initContainerStatuses, isInfeasible),
  );
  const usage: Record<string, string> = { pods: '1' };
  for (const part of ['requests', 'limits'] as const) {
    for (const [name, quantity] of Object.entries(podQuantities({ ...spec, containers, initContainers }, part))) {
      usage[`${part}.${name}`] = quantity;
      if (part === 'requests') usage[name] = quantity;
    }
  }
  return usage;
}

/** During a resize, a container counts with the largest of what it wants, what it was granted and what it has. An infeasible wish does not count. */
function withLargest(
  container: Container,
  statuses: readonly ContainerStatus[] | undefined,
  isInfeasible: boolean,
): Container {
  const { resources: actual, allocatedResources } = statuses?.find(({ name }) => name === container.name) ?? {};
  if (actual === undefined) return container;
  const wanted = isInfeasible ? undefined : container.resources;
  const requests = largest([wanted?.requests, actual.requests, allocatedResources]);
  return { ...container, resources: { requests, limits: largest([wanted?.limits, actual.limits]) } };
}

function largest(lists: readonly (ResourceList | undefined)[]): ResourceList {
  const most: Record<string, Quantity> = {};
  for (const [name, quantity] of lists.flatMap((list) => Object.entries(list ?? {})))
    if (compareQuantities(quantity, most[name] ?? -1) > 0) most[name] = quantity;
  return most;
}

/** Of a request's alternatives, the largest of each class counts. */
function deviceUsage({ spec }: ResourceClaim): Usage {
  const total = new Map<string, number>();
  for (const { exactly, firstAvailable = [] } of spec?.devices?.requests ?? []) {
    const most = new Map<string, number>();
    for (const { deviceClassName = '', allocationMode, count = 0 } of exactly ? [exactly] : firstAvailable)
      most.set(
        deviceClassName,
        Math.max(most.get(deviceClassName) ?? 0, allocationMode === 'All' ? MAX_DEVICES : count),
      );
    for (const [name, count] of most) total.set(name, (total.get(name) ?? 0) + count);
  }
  return Object.fromEntries([...total].map(([name, count]) => [`${name}${DEVICES}`, String(count)]));
}

function serviceUsage({ spec }: Service): Usage {
  const { type, ports = [] } = spec;
  const isBalanced = type === 'LoadBalancer';
  const hasAll = type === 'NodePort' || (isBalanced && spec['allocateLoadBalancerNodePorts'] !== false);
  const nodePorts = ports.filter(({ nodePort }) => hasAll || (isBalanced && nodePort));
  return {
    services: '1',
    'services.loadbalancers': isBalanced ? '1' : '0',
    'services.nodeports': String(nodePorts.length),
  };
}

/** After a failed expansion a claim may ask for less than it was given; the larger size counts, in whole bytes. */
function claimUsage(claim: PersistentVolumeClaim): Usage {
  const wanted = claim.spec.resources?.requests?.['storage'] ?? 0;
  const allocated = text(claim.status, 'allocatedResources', 'storage') || 0;
  const size = compareQuantities(allocated, wanted) > 0 ? allocated : wanted;
  const storage = formatQuantity({ ...mustParseQuantity(size), nanos: BigInt(quantityValue(size)) * 1_000_000_000n });
  const ofClass = `${classOfClaim(claim)}.storageclass.storage.k8s.io`;
  return {
    persistentvolumeclaims: '1',
    'requests.storage': storage,
    [`${ofClass}/persistentvolumeclaims`]: '1',
    [`${ofClass}/requests.storage`]: storage,
  };
}

/** Whether a quota counts the object: all its `scopes` and the expressions of its `scopeSelector` must match. */
export function inScope(spec: ResourceQuota['spec'], kind: Kind, object: KubeObject): boolean {
  const wanted = [
    ...(spec?.scopes ?? []).map((scopeName) => ({ scopeName, operator: 'Exists', values: [] })),
    ...(spec?.scopeSelector?.matchExpressions ?? []),
  ];
  return wanted.every(({ scopeName, operator, values }) =>
    scopeValues(scopeName, kind, object).some((value) => {
      const isMatched = operator.endsWith('In') ? (values ?? []).includes(value) : value !== '';
      return isMatched === (operator === 'In' || operator === 'Exists');
    }),
  );
}

/** The VolumeAttributesClasses that a claim wants, has, and is changing to. */
export function attributeClassesOf(claim: KubeObject): string[] {
  return [
    text(claim, 'spec', 'volumeAttributesClassName'),
    text(claim, 'status', 'currentVolumeAttributesClassName'),
    text(claim, 'status', 'modifyVolumeStatus', 'targetVolumeAttributesClassName'),
  ].filter((name) => name !== '');
}

/** The names of the object's classes, or for other scopes any text if it is in that scope; else ''. None if the scope is for another kind. */
function scopeValues(scope: string, kind: Kind, object: KubeObject): readonly string[] {
  const isOfClaims = scope === 'VolumeAttributesClass';
  if (kind.group !== '' || kind.plural !== (isOfClaims ? 'persistentvolumeclaims' : 'pods')) return [];
  if (isOfClaims) return attributeClassesOf(object).length > 0 ? attributeClassesOf(object) : [''];
  const pod = object as Pod;
  if (scope === 'PriorityClass') return [pod.spec.priorityClassName ?? ''];
  const bestEffort = podQosClass(pod) === 'BestEffort';
  const terminating = pod.spec.activeDeadlineSeconds !== undefined;
  const holds: Readonly<Record<string, boolean>> = {
    BestEffort: bestEffort,
    NotBestEffort: !bestEffort,
    Terminating: terminating,
    NotTerminating: !terminating,
    CrossNamespacePodAffinity: looksAcrossNamespaces(pod.spec),
  };
  return [holds[scope] === true ? scope : ''];
}

function looksAcrossNamespaces({ affinity }: Pod['spec']): boolean {
  return [affinity?.podAffinity, affinity?.podAntiAffinity]
    .flatMap((rules) => [
      ...(rules?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
      ...(rules?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ podAffinityTerm }) => podAffinityTerm),
    ])
    .some(({ namespaces, namespaceSelector }) => (namespaces ?? []).length > 0 || namespaceSelector != null);
}
