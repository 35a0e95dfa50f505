/**
 * In-place resize of a running pod: granted if the node has enough resources, otherwise deferred until it has.
 * @source pkg/kubelet/allocation/allocation_manager.go, pkg/kubelet/events/resize.go
 */

import type { Io } from '../../../kernel/io.ts';
import { at, objects } from '../../../lib/fields.ts';
import { formatTime, parseTime } from '../../../lib/time/time.ts';
import { semanticEqual } from '../../api/equal.ts';
import { podQosClass, podRequests } from '../../api/pods/pod-resources.ts';
import type { ContainerStats, CriResult } from '../../api/protocols/cri.ts';
import type { Container, Pod, ResourceRequirements } from '../../api/types.ts';
import { limitsOf } from '../containers/container-config.ts';
import type { KubeletMemory } from '../memory.ts';
import { recordPodEvent } from '../record.ts';
import { criRequest } from '../runtime.ts';
import { lackingResources } from './admission.ts';
import { sendToContainer } from './run-pod-chart.ts';
import { type ContainerWorker, containerSpec, POD_LEVEL, type PodWorker, podInForce } from './worker.ts';

const PENDING = 'PodResizePending';
const RESIZABLE = ['cpu', 'memory'];
const IN_PROGRESS = 'PodResizeInProgress';

/** Handles a change of the resources in the pod's spec. */
export function resourcesChanged(me: KubeletMemory, io: Io, worker: PodWorker, before: Pod): void {
  if (hasSameResources(before, worker.pod)) return;
  worker.granted ??= resourcesOf(before);
  me.pendingResizes.add(worker.uid);
  retryResizes(me, io);
}

/** A kubelet that has started again continues a resize that was waiting. The real one keeps a file; the pod's status has the same. */
export function resumeResize(me: KubeletMemory, worker: PodWorker): void {
  const { pod } = worker;
  const waiting = pod.status?.conditions?.filter(({ type }) => type === PENDING || type === IN_PROGRESS) ?? [];
  if (waiting.length === 0) return;
  const granted = resourcesOf(pod);
  const statuses = [...(pod.status?.initContainerStatuses ?? []), ...(pod.status?.containerStatuses ?? [])];
  for (const status of [{ ...pod.status, name: POD_LEVEL }, ...statuses]) {
    const resources = at(status, 'resources');
    if (isRequirements(resources)) granted.set(status.name, resources);
  }
  worker.granted = granted;
  worker.extraConditions = [...otherConditions(worker), ...waiting];
  me.pendingResizes.add(worker.uid);
}

const isRequirements = (value: unknown): value is ResourceRequirements => typeof value === 'object' && value !== null;

function resourcesOf({ spec }: Pod): Map<string, Container['resources']> {
  const all = [{ name: POD_LEVEL, resources: spec.resources }, ...spec.containers, ...(spec.initContainers ?? [])];
  return new Map(all.map(({ name, resources }) => [name, resources]));
}

function hasSameResources(a: Pod, b: Pod): boolean {
  return a.spec === b.spec || semanticEqual([...resourcesOf(a).values()], [...resourcesOf(b).values()]);
}

/** Tries the waiting resizes, because other pods may have freed resources. */
export function retryResizes(me: KubeletMemory, io: Io): void {
  const waiting: PodWorker[] = [];
  for (const uid of me.pendingResizes) {
    const worker = me.pods.get(uid);
    if (worker === undefined || worker.finished) me.pendingResizes.delete(uid);
    else waiting.push(worker);
  }
  for (const worker of waiting.sort(byUrgency)) resize(me, io, worker);
}

/** First those that request no more than before; then by priority, Guaranteed before the others, and the longest wait. */
function byUrgency(a: PodWorker, b: PodWorker): number {
  const isGuaranteed = ({ pod }: PodWorker) => Number(podQosClass(pod) === 'Guaranteed');
  const sinceMs = ({ extraConditions }: PodWorker) =>
    parseTime(extraConditions.find(({ type }) => type === PENDING)?.lastTransitionTime) ?? Number.MAX_SAFE_INTEGER;
  return (
    Number(requestsMore(a)) - Number(requestsMore(b)) ||
    (b.pod.spec.priority ?? 0) - (a.pod.spec.priority ?? 0) ||
    isGuaranteed(b) - isGuaranteed(a) ||
    sinceMs(a) - sinceMs(b)
  );
}

function requestsMore(worker: PodWorker): boolean {
  const [wanted, held] = [podRequests(worker.pod.spec), podRequests(podInForce(worker).spec)];
  return RESIZABLE.some((name) => (wanted[name] ?? 0) > (held[name] ?? 0));
}

/** Continues a resize that lowers a memory limit, once the runtime has said how much is in use. */
export function usageMeasured(me: KubeletMemory, io: Io, uid: string, result: CriResult<'ListContainerStats'>): void {
  const worker = me.pods.get(uid);
  if (worker !== undefined && result.ok) resize(me, io, worker, result.stats);
}

/** Running containers whose memory limit is lowered in place, each with its new limit. */
function loweredLimits({ pod, containers }: PodWorker, before: Pod): { id: string; name: string; bytes: number }[] {
  return containers.flatMap(({ name, current }) => {
    if (current?.state !== 'CONTAINER_RUNNING' || needsRestart(name, pod, before)) return [];
    const bytesIn = (one: Pod) => limitsOf(one, containerSpec(one, name)?.resources).memoryLimitBytes || Infinity;
    return bytesIn(pod) < bytesIn(before) ? { id: current.id, name, bytes: bytesIn(pod) } : [];
  });
}

/** Why the lower limits cannot be set yet. */
function memoryProblem(worker: PodWorker, before: Pod, stats: readonly ContainerStats[]): string | undefined {
  const total = stats.reduce((sum, { memoryBytes }) => sum + memoryBytes, 0);
  const own = ownMemoryLimit(worker.pod);
  if (own < ownMemoryLimit(before) && total >= own)
    return `attempting to set pod memory limit (${own}) below current usage (${total})`;
  for (const { id, name, bytes } of loweredLimits(worker, before)) {
    const used = stats.find((one) => one.id === id)?.memoryBytes ?? 0;
    if (used >= bytes)
      return `attempting to set container "${name}" memory limit (${bytes}) below current usage (${used})`;
  }
  return undefined;
}

const ownMemoryLimit = (pod: Pod): number => limitsOf(pod, undefined).memoryLimitBytes || Infinity;

function updateLimits(
  io: Io,
  { pod }: PodWorker,
  { current }: ContainerWorker,
  resources: Container['resources'],
): void {
  if (current?.state !== 'CONTAINER_RUNNING') return;
  const request = { method: 'UpdateContainerResources', id: current.id, ...limitsOf(pod, resources) } as const;
  criRequest<'UpdateContainerResources'>(io, request, { detail: 'resize' });
}

/** @source pkg/kubelet/kuberuntime/kuberuntime_manager.go validateMemoryResizeAction */
function resize(me: KubeletMemory, io: Io, worker: PodWorker, stats?: readonly ContainerStats[]): void {
  if (worker.granted === undefined) return;
  const before = podInForce(worker);
  const lacking = lackingResources(me, worker);
  if (lacking !== undefined) {
    postpone(me, io, worker, PENDING, lacking.reason, lacking.message);
    return;
  }
  const isLowered = loweredLimits(worker, before).length > 0 || ownMemoryLimit(worker.pod) < ownMemoryLimit(before);
  if (isLowered && stats === undefined) {
    me.pendingResizes.add(worker.uid);
    const request = { method: 'ListContainerStats', podUid: worker.uid } as const;
    criRequest<'ListContainerStats'>(io, request, { uid: worker.uid, detail: 'resize' }, 10_000);
    return;
  }
  const why = stats && memoryProblem(worker, before, stats);
  if (why !== undefined) {
    postpone(me, io, worker, IN_PROGRESS, 'error', `cannot decrease memory limits: ${why}`);
    return;
  }
  worker.granted = undefined;
  me.pendingResizes.delete(worker.uid);
  worker.extraConditions = otherConditions(worker);
  me.dirty.add(worker.uid);
  // The resize was taken back before it was granted.
  if (hasSameResources(before, worker.pod)) return;
  recordPodEvent(me, io, worker, 'Normal', 'ResizeStarted', `Pod resize started: ${summary(worker.pod)}`);
  for (const container of worker.containers) {
    const spec = containerSpec(worker.pod, container.name);
    if (spec === undefined || container.current?.state !== 'CONTAINER_RUNNING') continue;
    if (!RESIZABLE.some((resource) => hasChanged(spec.name, resource, worker.pod, before))) continue;
    if (needsRestart(spec.name, worker.pod, before)) {
      container.replaced = true;
      const message = `Container ${container.name} resize requires restart`;
      const graceSeconds = worker.pod.spec.terminationGracePeriodSeconds ?? 30;
      sendToContainer(me, io, worker, container, { type: 'KILL', message, graceSeconds });
    } else updateLimits(io, worker, container, spec.resources);
  }
  recordPodEvent(me, io, worker, 'Normal', 'ResizeCompleted', `Pod resize completed: ${summary(worker.pod)}`);
}

function otherConditions({ extraConditions }: PodWorker): PodWorker['extraConditions'] {
  return extraConditions.filter(({ type }) => type !== PENDING && type !== IN_PROGRESS);
}

/** @param type  the condition that says why: the node lacks room, or a container uses more than its new limit */
function postpone(me: KubeletMemory, io: Io, worker: PodWorker, type: string, reason: string, message: string): void {
  const before = worker.extraConditions.find((condition) => condition.type === type);
  const state = type === PENDING ? 'Deferred' : 'Error';
  const { generation = 0 } = worker.pod.metadata;
  me.pendingResizes.add(worker.uid);
  if (before?.['observedGeneration'] === generation) return;
  const now = formatTime(io.wallMs());
  const pending = {
    type,
    observedGeneration: generation,
    status: 'True' as const,
    lastProbeTime: now,
    lastTransitionTime: before?.lastTransitionTime ?? now,
    reason: state,
    message,
  };
  worker.extraConditions = [...otherConditions(worker), pending];
  me.dirty.add(worker.uid);
  recordPodEvent(me, io, worker, 'Warning', `Resize${state}`, `Pod resize ${reason}: ${summary(worker.pod, message)}`);
}

function needsRestart(name: string, pod: Pod, before: Pod): boolean {
  return objects(containerSpec(pod, name), 'resizePolicy').some(
    (policy) =>
      policy['restartPolicy'] === 'RestartContainer' && hasChanged(name, String(policy['resourceName']), pod, before),
  );
}

/** A container without a limit has that of the pod. */
function hasChanged(name: string, resource: string, pod: Pod, before: Pod): boolean {
  const amountsIn = (one: Pod) => {
    const { requests, limits } = containerSpec(one, name)?.resources ?? {};
    return [requests?.[resource], limits?.[resource] ?? one.spec.resources?.limits?.[resource]];
  };
  return !semanticEqual(amountsIn(pod), amountsIn(before));
}

function summary({ metadata, spec }: Pod, error?: string): string {
  const listed = (containers: readonly Container[]) =>
    containers.map(({ name, resources = {} }) => ({ name, resources }));
  const { initContainers = [], containers } = spec;
  return JSON.stringify({
    ...(initContainers.length === 0 ? {} : { initContainers: listed(initContainers) }),
    containers: listed(containers),
    generation: metadata.generation,
    ...(error === undefined ? {} : { error }),
  });
}
