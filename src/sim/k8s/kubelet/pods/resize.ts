/**
 * The first half of an in-place resize: the new resources are allocated if the node has room, and otherwise deferred until it has.
 * resize-cgroups.ts then gives them to the containers. @source pkg/kubelet/allocation/allocation_manager.go
 */

import type { Io } from '../../../kernel/io.ts';
import { record } from '../../../lib/fields.ts';
import { parseTime } from '../../../lib/time/time.ts';
import { semanticEqual } from '../../api/equal.ts';
import { podQosClass, podRequests } from '../../api/pods/pod-resources.ts';
import type { Container, Pod, ResourceList } from '../../api/types.ts';
import { reportLimit } from '../../client/object-limit.ts';
import type { KubeletMemory } from '../memory.ts';
import { environmentView } from '../objects.ts';
import { recordPodEvent } from '../record.ts';
import { setUpVolumes, showsResources } from '../volumes/volumes.ts';
import { isCritical, lackingResources, type Rejection } from './admission.ts';
import { resizeCgroups } from './resize-cgroups.ts';
import {
  clearCondition,
  conditionOf,
  generationOf,
  IN_PROGRESS,
  PENDING,
  resizeMessage,
  setCondition,
} from './resize-report.ts';
import { sendToContainer } from './run-pod-chart.ts';
import { containerSpec, isEnding, POD_LEVEL, type PodWorker, podInForce } from './worker.ts';

/** Handles a change of the resources in the pod's spec. */
export function resourcesChanged(me: KubeletMemory, io: Io, worker: PodWorker, before: Pod): void {
  if (hasSameResources(before, worker.pod)) return;
  worker.granted ??= resourcesOf(before);
  me.pendingResizes.add(worker.uid);
  allocateResizes(me, io);
}

/** A kubelet that starts continues a resize, also one that was requested while it was down. The real one keeps a file; this one reads the pod's status. */
export function resumeResize(me: KubeletMemory, worker: PodWorker): void {
  const { metadata, spec, status } = worker.pod;
  const conditions = status?.conditions?.filter(({ type }) => type === PENDING || type === IN_PROGRESS) ?? [];
  const isUnseen = (status?.observedGeneration ?? Infinity) < (metadata.generation ?? 0);
  if (conditions.length === 0 && !isUnseen) return;
  worker.extraConditions.push(...conditions);
  me.pendingResizes.add(worker.uid);
  if (!isUnseen && conditionOf(worker, PENDING) === undefined) return;
  const granted = resourcesOf(worker.pod);
  const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  for (const one of [...(spec.resources ? [{ ...status, name: POD_LEVEL }] : []), ...statuses]) {
    const wanted = granted.get(one.name);
    if (!('resources' in one) || wanted === undefined) continue;
    granted.set(one.name, {
      ...wanted,
      ...(wanted.limits && { limits: reported(wanted.limits, record(one, 'resources', 'limits')) }),
      ...(wanted.requests && { requests: reported(wanted.requests, record(one, 'allocatedResources')) }),
    });
  }
  worker.granted = granted;
}

/** A status also has amounts that the spec does not name, such as the limits of the pod. */
function reported(wanted: ResourceList, held: Readonly<Record<string, unknown>>): ResourceList {
  return Object.fromEntries(Object.keys(wanted).flatMap((name) => (name in held ? [[name, String(held[name])]] : [])));
}

function resourcesOf({ spec }: Pod): Map<string, Container['resources']> {
  const all = [{ name: POD_LEVEL, resources: spec.resources }, ...spec.containers, ...(spec.initContainers ?? [])];
  return new Map(all.map(({ name, resources }) => [name, resources]));
}

function hasSameResources(a: Pod, b: Pod): boolean {
  return a.spec === b.spec || semanticEqual([...resourcesOf(a).values()], [...resourcesOf(b).values()]);
}

/** Runs periodically: tries the resizes that are deferred, and those that have failed. */
export function retryResizes(me: KubeletMemory, io: Io): void {
  allocateResizes(me, io);
  for (const worker of resizing(me)) resizeCgroups(me, io, worker, true);
}

/** Tries the deferred resizes. One that is granted may free resources for another. */
export function allocateResizes(me: KubeletMemory, io: Io): void {
  for (let isGranted = true; isGranted; ) {
    const waiting = resizing(me).filter(({ granted }) => granted !== undefined);
    isGranted = waiting.sort(byUrgency).filter((worker) => allocate(me, io, worker)).length > 0;
  }
}

function resizing({ pendingResizes, pods }: KubeletMemory): PodWorker[] {
  return [...pendingResizes].flatMap((uid) => {
    const worker = pods.get(uid);
    const isOver = worker?.granted === undefined && (worker === undefined || !conditionOf(worker, IN_PROGRESS));
    if (worker !== undefined && !isOver && !worker.finished && !isEnding(worker)) return [worker];
    pendingResizes.delete(uid);
    return [];
  });
}

/** First those that request no more than before; then by priority, Guaranteed before the others, and the longest wait. */
function byUrgency(a: PodWorker, b: PodWorker): number {
  const isGuaranteed = ({ pod }: PodWorker) => Number(podQosClass(pod) === 'Guaranteed');
  const sinceMs = (worker: PodWorker) =>
    parseTime(conditionOf(worker, PENDING)?.lastTransitionTime) ?? Number.MAX_SAFE_INTEGER;
  return (
    Number(requestsMore(a)) - Number(requestsMore(b)) ||
    (b.pod.spec.priority ?? 0) - (a.pod.spec.priority ?? 0) ||
    isGuaranteed(b) - isGuaranteed(a) ||
    sinceMs(a) - sinceMs(b)
  );
}

function requestsMore(worker: PodWorker): boolean {
  const [wanted, held] = [podRequests(worker.pod.spec), podRequests(podInForce(worker).spec)];
  return ['cpu', 'memory'].some((name) => (wanted[name] ?? 0) > (held[name] ?? 0));
}

/** @returns whether the pod has got other resources */
function allocate(me: KubeletMemory, io: Io, worker: PodWorker): boolean {
  const { pod } = worker;
  const before = podInForce(worker);
  const isTakenBack = hasSameResources(before, pod);
  const lacking = isTakenBack ? undefined : lackingResources(me, worker);
  if (lacking !== undefined) {
    if (isCritical(worker))
      reportLimit(io, worker.pod, 'preempting other pods for the resize of a critical pod; it waits');
    defer(me, io, worker, lacking);
    return false;
  }
  worker.granted = undefined;
  clearCondition(me, worker, PENDING);
  if (isTakenBack) return false;
  const { generation = 0 } = pod.metadata;
  clearCondition(me, worker, IN_PROGRESS);
  setCondition(me, io, worker, IN_PROGRESS, generation);
  recordPodEvent(me, io, worker, 'Normal', 'ResizeStarted', resizeMessage('started', pod, generation));
  if (worker.mounted && showsResources(pod)) setUpVolumes(me, io, worker, environmentView(me, worker));
  endBackOffs(me, io, worker, before);
  return true;
}

/** @source pkg/kubelet/kuberuntime/helpers.go GetBackoffKey, which includes the container's resources */
function endBackOffs(me: KubeletMemory, io: Io, worker: PodWorker, before: Pod): void {
  for (const container of worker.containers) {
    const [old, spec] = [containerSpec(before, container.name), containerSpec(worker.pod, container.name)];
    if (semanticEqual(old?.resources, spec?.resources)) continue;
    container.backOffMs = 0;
    sendToContainer(me, io, worker, container, { type: 'SPEC_CHANGED' });
  }
}

function defer(me: KubeletMemory, io: Io, worker: PodWorker, { reason, message }: Rejection): void {
  const before = conditionOf(worker, PENDING);
  const { generation = 0 } = worker.pod.metadata;
  const isNew = generationOf(before) !== generation;
  if (isNew || before?.message !== message)
    setCondition(me, io, worker, PENDING, generation, { reason: 'Deferred', message });
  if (isNew)
    recordPodEvent(me, io, worker, 'Warning', 'ResizeDeferred', resizeMessage(reason, worker.pod, generation, message));
}
