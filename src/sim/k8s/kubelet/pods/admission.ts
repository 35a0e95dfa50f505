/**
 * Pod admission on the node. The scheduler may have used outdated data, or have been bypassed with `spec.nodeName`.
 * @source pkg/kubelet/lifecycle/predicate.go
 */
import { isRecord } from '../../../lib/is-record.ts';
import { hostPortsOf } from '../../api/pods/host-ports.ts';
import { matchesRequiredNodeAffinity } from '../../api/pods/node-selector.ts';
import { type Amounts, podRequests } from '../../api/pods/pod-resources.ts';
import { isTolerated } from '../../api/pods/tolerations.ts';
import { quantityMilliValue, quantityValue } from '../../api/quantity.ts';
import type { ContainerPort, PodSpec } from '../../api/types.ts';
import type { KubeletMemory } from '../memory.ts';
import { nodeCapacity, podCapacity } from '../node-status.ts';
import { forbiddenSysctl } from './sysctls.ts';
import { type PodWorker, podInForce } from './worker.ts';

export interface Rejection {
  readonly reason: string;
  readonly message: string;
}

export function admit(me: KubeletMemory, worker: PodWorker): Rejection | undefined {
  const others = othersThan(me, worker);
  return (
    operatingSystem(worker) ??
    resources(me, worker, podInForce(worker).spec, others) ??
    affinity(me, worker) ??
    ports(worker, others) ??
    pressure(me, worker) ??
    sysctls(me, worker)
  );
}

function operatingSystem({ pod: { metadata, spec } }: PodWorker): Rejection | undefined {
  if ((metadata.labels?.['kubernetes.io/os'] ?? 'linux') !== 'linux') {
    const message = "Failed to admit pod as the `kubernetes.io/os` label doesn't match node label";
    return { reason: 'PodOSSelectorNodeLabelDoesNotMatch', message };
  }
  if (!isRecord(spec['os']) || spec['os']['name'] === 'linux') return undefined;
  return { reason: 'PodOSNotSupported', message: "Failed to admit pod as the OS field doesn't match node OS" };
}

function sysctls({ config, copy }: KubeletMemory, { pod }: PodWorker): Rejection | undefined {
  // A dump does not say what the kubelets of the real cluster allow.
  const message = forbiddenSysctl(pod, copy === undefined ? (config?.allowedUnsafeSysctls ?? []) : ['*']);
  return message === undefined ? undefined : { reason: 'SysctlForbidden', message };
}

/** Why the pod's current requests do not fit on the node; undefined if they fit. */
export function lackingResources(me: KubeletMemory, worker: PodWorker): Rejection | undefined {
  return resources(me, worker, worker.pod.spec, othersThan(me, worker));
}

function othersThan(me: KubeletMemory, worker: PodWorker): PodWorker[] {
  return [...me.pods.values()].filter((other) => other !== worker && !other.finished && other.verdict === undefined);
}

function resources(
  me: KubeletMemory,
  worker: PodWorker,
  spec: PodSpec,
  others: readonly PodWorker[],
): Rejection | undefined {
  const { allocatable } = nodeCapacity(me);
  const maxPods = podCapacity(me);
  if (others.length + 1 > maxPods) return lacking('pods', 1, others.length, maxPods);
  const wanted = podRequests(spec);
  const used: Record<string, number> = {};
  for (const other of others) add(used, podRequests(podInForce(other).spec));
  for (const resource of Object.keys(wanted)) {
    const amount = wanted[resource] ?? 0;
    const quantity = allocatable[resource];
    if (quantity === undefined && resource !== 'cpu' && resource !== 'memory') continue;
    const capacity = resource === 'cpu' ? quantityMilliValue(quantity ?? 0) : quantityValue(quantity ?? 0);
    if (amount > 0 && amount + (used[resource] ?? 0) > capacity) {
      // Critical pods are admitted even if their resources do not fit.
      if (isCritical(worker)) continue;
      return lacking(resource, amount, used[resource] ?? 0, capacity);
    }
  }
  return undefined;
}

function lacking(resource: string, requested: number, used: number, capacity: number): Rejection {
  const message = `Node didn't have enough resource: ${resource}, requested: ${requested}, used: ${used}, capacity: ${capacity}`;
  return { reason: `OutOf${resource}`, message };
}

function affinity(me: KubeletMemory, { pod, isStatic }: PodWorker): Rejection | undefined {
  const { node } = me;
  return isStatic || node?.metadata.labels === undefined || matchesRequiredNodeAffinity(pod.spec, node)
    ? undefined
    : {
        reason: 'NodeAffinity',
        message: "Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector",
      };
}

function ports(worker: PodWorker, others: readonly PodWorker[]): Rejection | undefined {
  const wanted = hostPortsOf(worker.pod);
  if (wanted.length === 0) return undefined;
  const used = others
    .filter(({ state }) => state !== 'Terminating' && state !== 'Terminated')
    .flatMap(({ pod }) => hostPortsOf(pod));
  if (!wanted.some((port) => used.some((other) => collide(port, other)))) return undefined;
  const message = "Predicate NodePorts failed: node(s) didn't have free ports for the requested pod ports";
  return { reason: 'NodePorts', message };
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
