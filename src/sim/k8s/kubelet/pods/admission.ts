/**
 * Pod admission on the node. The scheduler may have used outdated data, or have been bypassed with `spec.nodeName`.
 * @source pkg/kubelet/lifecycle/predicate.go
 */

import { hostPortsOf } from '../../api/pods/host-ports.ts';
import { matchesRequiredNodeAffinity } from '../../api/pods/node-selector.ts';
import { type Amounts, podRequests } from '../../api/pods/pod-resources.ts';
import { isTolerated } from '../../api/pods/tolerations.ts';
import { resourceBaseUnits } from '../../api/quantity.ts';
import type { ContainerPort, PodSpec } from '../../api/types.ts';
import { isExtendedResource } from '../../api/validation/pods/resource-validation.ts';
import type { KubeletMemory } from '../memory.ts';
import { initialNode, nodeCapacity } from '../node-status.ts';
import { chooseVictims } from './preemption.ts';
import { forbiddenSysctl } from './sysctls.ts';
import { type PodWorker, podInForce } from './worker.ts';

export interface Rejection {
  readonly reason: string;
  readonly message: string;
}

/** @returns the rejection, or the pods that must make room for a critical pod */
export function admit(me: KubeletMemory, worker: PodWorker): Rejection | { readonly victims: readonly PodWorker[] } {
  const others = othersThan(me, worker);
  const lacking = shortages(me, podInForce(worker).spec, others);
  const rejection =
    pressure(me, worker) ??
    sysctls(me, worker) ??
    operatingSystem(worker) ??
    (isCritical(worker) ? undefined : outOf(lacking)) ??
    affinity(me, worker) ??
    ports(worker, others) ??
    taints(me, worker);
  if (rejection !== undefined) return rejection;
  if (lacking.length === 0) return { victims: [] };
  const needed = new Map(
    lacking.map(({ resource, requested, used, capacity }) => [resource, requested + used - capacity]),
  );
  const victims = chooseVictims(
    others.filter((other) => mayPreempt(worker, other)),
    needed,
  );
  if (typeof victims !== 'string') return { victims };
  const failure = `preemption: error finding a set of pods to preempt: ${victims}`;
  const message = `Unexpected error while attempting to recover from admission failure: ${failure}`;
  return { reason: 'UnexpectedAdmissionError', message };
}

/** What a real kubelet would hold against a running pod after a restart. It has then not measured any pressure yet. */
export function laterRejection(me: KubeletMemory, worker: PodWorker): Rejection | undefined {
  const lacking = isCritical(worker) ? [] : shortages(me, podInForce(worker).spec, othersThan(me, worker));
  return sysctls(me, worker) ?? outOf(lacking) ?? affinity(me, worker);
}

function mayPreempt(critical: PodWorker, other: PodWorker): boolean {
  return !isCritical(other) || (critical.pod.spec.priority ?? -Infinity) > (other.pod.spec.priority ?? Infinity);
}

function operatingSystem({ pod: { metadata, spec } }: PodWorker): Rejection | undefined {
  if ((metadata.labels?.['kubernetes.io/os'] ?? 'linux') !== 'linux') {
    const message = "Failed to admit pod as the `kubernetes.io/os` label doesn't match node label";
    return { reason: 'PodOSSelectorNodeLabelDoesNotMatch', message };
  }
  if ((spec.os?.name ?? 'linux') === 'linux') return undefined;
  return { reason: 'PodOSNotSupported', message: "Failed to admit pod as the OS field doesn't match node OS" };
}

function sysctls({ config, copy }: KubeletMemory, { pod }: PodWorker): Rejection | undefined {
  // A dump does not say what the kubelets of the real cluster allow.
  const message = forbiddenSysctl(pod, copy === undefined ? (config?.allowedUnsafeSysctls ?? []) : ['*']);
  return message === undefined ? undefined : { reason: 'SysctlForbidden', message };
}

/** Why the node cannot grant a resize: it is under pressure, or the requests do not fit. */
export function lackingResources(me: KubeletMemory, worker: PodWorker): Rejection | undefined {
  return pressure(me, worker) ?? outOf(shortages(me, worker.pod.spec, othersThan(me, worker)));
}

/** A terminating pod keeps its resources and ports, unless it is gone from the API or from the manifests. */
function othersThan(me: KubeletMemory, worker: PodWorker): PodWorker[] {
  return [...me.pods.values()].filter(
    (other) =>
      other !== worker &&
      !other.finished &&
      other.verdict === undefined &&
      !other.removed &&
      !me.removing.has(other.uid),
  );
}

interface Shortage {
  readonly resource: string;
  readonly requested: number;
  readonly used: number;
  readonly capacity: number;
}

/** Extended resources that the node does not know are not checked. */
function shortages(me: KubeletMemory, spec: PodSpec, others: readonly PodWorker[]): Shortage[] {
  const { allocatable } = nodeCapacity(me);
  const wanted: Amounts = { pods: 1, cpu: 0, memory: 0, 'ephemeral-storage': 0, ...podRequests(spec) };
  const inUse: Record<string, number> = { pods: others.length };
  for (const other of others) add(inUse, podRequests(podInForce(other).spec));
  return Object.entries(wanted).flatMap(([resource, requested]) => {
    if (allocatable[resource] === undefined && isExtendedResource(resource)) return [];
    const [used, capacity] = [inUse[resource] ?? 0, resourceBaseUnits(resource, allocatable[resource] ?? 0)];
    return requested > 0 && requested + used > capacity ? { resource, requested, used, capacity } : [];
  });
}

function outOf([first]: readonly Shortage[]): Rejection | undefined {
  if (first === undefined) return undefined;
  const { resource, requested, used, capacity } = first;
  const message = `Node didn't have enough resource: ${resource}, requested: ${requested}, used: ${used}, capacity: ${capacity}`;
  return { reason: `OutOf${resource}`, message };
}

/** Static pods may start before the kubelet has read its Node. */
function affinity(me: KubeletMemory, { pod, isStatic }: PodWorker): Rejection | undefined {
  const node = me.node ?? (isStatic ? initialNode(me, {}) : undefined);
  if (node === undefined || matchesRequiredNodeAffinity(pod.spec, node)) return undefined;
  return predicateFailure('NodeAffinity', "node(s) didn't match Pod's node affinity/selector");
}

function taints({ node }: KubeletMemory, { pod, isStatic }: PodWorker): Rejection | undefined {
  const isRepelled = node?.spec?.taints?.some(
    (taint) => taint.effect === 'NoExecute' && !isTolerated(taint, pod.spec.tolerations, false),
  );
  if (isStatic || !isRepelled) return undefined;
  return predicateFailure('TaintToleration', "node(s) had taints that the pod didn't tolerate");
}

function predicateFailure(reason: string, detail: string): Rejection {
  return { reason, message: `Predicate ${reason} failed: ${detail}` };
}

function ports(worker: PodWorker, others: readonly PodWorker[]): Rejection | undefined {
  const wanted = hostPortsOf(worker.pod);
  if (wanted.length === 0) return undefined;
  const used = others.flatMap(({ pod }) => hostPortsOf(pod));
  if (!wanted.some((port) => used.some((other) => collide(port, other)))) return undefined;
  return predicateFailure('NodePorts', "node(s) didn't have free ports for the requested pod ports");
}

/** Two addresses of a node each have their own ports. */
function collide(a: ContainerPort, b: ContainerPort): boolean {
  const isAny = ({ hostIP }: ContainerPort) => !hostIP || hostIP === '0.0.0.0';
  const isSamePort = a.hostPort === b.hostPort && (a.protocol ?? 'TCP') === (b.protocol ?? 'TCP');
  return isSamePort && (isAny(a) || isAny(b) || a.hostIP === b.hostIP);
}

/** @source pkg/kubelet/eviction/eviction_manager.go Admit */
function pressure(me: KubeletMemory, worker: PodWorker): Rejection | undefined {
  const conditions = ['MemoryPressure', 'DiskPressure'].filter(
    (type) => me.nodeConditions.get(type)?.status === 'True',
  );
  if (conditions.length === 0 || isCritical(worker)) return undefined;
  const { spec, status } = worker.pod;
  const isSpared = status?.qosClass !== 'BestEffort' || isTolerated(MEMORY_PRESSURE, spec.tolerations, false);
  if (isSpared && !conditions.includes('DiskPressure')) return undefined;
  return { reason: 'Evicted', message: `The node had condition: [${conditions.join(' ')}]. ` };
}

const MEMORY_PRESSURE = { key: 'node.kubernetes.io/memory-pressure', effect: 'NoSchedule' };

export function isCritical({ pod, isStatic }: PodWorker): boolean {
  return isStatic || (pod.spec.priority ?? 0) >= 2_000_000_000;
}

function add(to: Record<string, number>, amounts: Amounts): void {
  for (const resource of Object.keys(amounts)) to[resource] = (to[resource] ?? 0) + (amounts[resource] ?? 0);
}
