/**
 * Evicts pods while disk space or memory is low. The node then reports the pressure, admits fewer pods and evicts one pod per round: first pods that use
 * more than they requested, then lower priority, then higher usage.
 * @source pkg/kubelet/eviction/eviction_manager.go, helpers.go
 */

import type { Io } from '../../kernel/io.ts';
import { MILLISECOND, type Us } from '../../lib/units.ts';
import { podRequests } from '../api/pods/pod-resources.ts';
import {
  containerBytes,
  type NodeMemory,
  nodeMemory,
  noteShortage,
  pagedBytes,
  type SystemOom,
  usageByPod,
  usedBytes,
} from '../api/protocols/node-memory.ts';
import { podCgroups } from '../api/protocols/pod-cgroups.ts';
import { canonicalQuantity, formatBytes, quantityValue } from '../api/quantity.ts';
import type { Container } from '../api/types.ts';
import { klog } from '../client/klog.ts';
import type { Threshold } from './config/thresholds.ts';
import type { KubeletMemory } from './memory.ts';
import { amountOf } from './node-status.ts';
import { isCritical } from './pods/admission.ts';
import { failPod, markDisrupted } from './pods/pods.ts';
import { isEnding, type PodWorker, specifiedGrace } from './pods/worker.ts';
import { recordNodeEvent, recordPodEvent } from './record.ts';
import { criRequest } from './runtime.ts';
import { unmountsRemotely } from './volumes/remote-unmount.ts';
import { removePodFiles } from './volumes/volumes.ts';

const STORAGE = 'ephemeral-storage';

type Resource = Threshold['resource'];

/** Bytes that a pod uses on the node's disk, or in its memory. */
export interface StorageUse {
  /** On the disk: writable layer and logs of each container. */
  readonly containers: ReadonlyMap<string, number>;
  readonly volumes: number;
}

/** True while the disk is too full, and for the transition period after that. Uses the monotonic clock, so setting the time has no effect. */
export function hasDiskPressure(me: KubeletMemory, io: Io): boolean {
  if (isDiskLow(me, io)) {
    me.diskPressureUntil = endOfTransition(me, io);
    return true;
  }
  return io.now < me.diskPressureUntil;
}

function endOfTransition({ config }: KubeletMemory, io: Io): Us {
  return io.now + (config?.pressureTransitionMs ?? 0) * MILLISECOND;
}

export function isDiskLow(me: KubeletMemory, io: Io): boolean {
  return diskShortages(me, io).length > 0;
}

/** A threshold that is met. */
interface Shortage {
  readonly threshold: Threshold;
  readonly wantedBytes: number;
  readonly availableBytes: number;
  /** Its grace period is over. */
  readonly isDue: boolean;
}

function diskShortages(me: KubeletMemory, io: Io): Shortage[] {
  const disk = io.diskSpace('/');
  return shortages(me, io, STORAGE, disk.sizeBytes, () => disk.sizeBytes - disk.usedBytes);
}

/** Also notes since when each threshold has been met. */
function shortages(
  me: KubeletMemory,
  io: Io,
  resource: Resource,
  capacityBytes: number,
  available: (threshold: Threshold) => number,
): Shortage[] {
  return (me.config?.thresholds ?? []).flatMap((threshold, index) => {
    if (threshold.resource !== resource) return [];
    const availableBytes = available(threshold);
    const since = me.thresholdsMet.get(index);
    const wantedBytes = amountOf(threshold.value, capacityBytes);
    const reclaimBytes = since === undefined ? 0 : amountOf(threshold.minimumReclaim, capacityBytes);
    if (availableBytes >= wantedBytes + reclaimBytes) {
      me.thresholdsMet.delete(index);
      return [];
    }
    me.thresholdsMet.set(index, since ?? io.now);
    const isDue = io.now - (since ?? io.now) >= (threshold.graceMs ?? 0) * MILLISECOND;
    return { threshold, wantedBytes, availableBytes, isDue };
  });
}

/** Evicts one pod if memory is low. It reads the kernel's counters, so a round costs no request. */
export function measureMemory(me: KubeletMemory, io: Io): void {
  // The real kubelet has no statistics without its runtime.
  if (!me.runtimeUp) return;
  const memory = nodeMemory(io);
  const capacityBytes = me.machine?.memoryBytes ?? 0;
  const ofNode = capacityBytes - usedBytes(memory, capacityBytes);
  // Hard thresholds also apply to the cgroup of all pods, which lacks what is reserved.
  const ofPods = (podCgroups(io).allocatable?.memoryLimitBytes ?? capacityBytes) - memory.podsBytes;
  const available = ({ graceMs }: Threshold) => (graceMs === undefined ? Math.min(ofNode, ofPods) : ofNode);
  const met = shortages(me, io, 'memory', capacityBytes, available);
  if (met.length === 0) return;
  // The condition is computed in the next round at the latest.
  me.memoryPressureUntil = Math.max(endOfTransition(me, io), io.now + NEXT_ROUND_US);
  const victim = reclaim(me, io, met, (pod) => memoryUse(memory, pod));
  if (victim !== undefined) noteShortage(memory, { podUid: victim.uid, usage: usageByPod(memory) });
}

function memoryUse(memory: NodeMemory, { uid, containers }: PodWorker): StorageUse {
  const sandboxes = [...memory.pods.values()].filter((pod) => pod.uid === uid);
  const bytesOf = (id = '') => {
    const charged = sandboxes.map((pod) => pod.containers.get(id)).find((each) => each !== undefined);
    return charged === undefined ? 0 : pagedBytes(containerBytes(charged));
  };
  return {
    containers: new Map(containers.map(({ name, current }) => [name, bytesOf(current?.id)])),
    volumes: sandboxes.reduce((sum, { leftBytes }) => sum + leftBytes, 0),
  };
}

/** @source pkg/kubelet/oom/oom_watcher_linux.go */
export function recordSystemOom(me: KubeletMemory, io: Io, { victim, pid }: SystemOom): void {
  recordNodeEvent(me, io, 'Warning', 'SystemOOM', `System OOM encountered, victim process: ${victim}, pid: ${pid}`);
}

const NEXT_ROUND_US = 11_000 * MILLISECOND;

/** Evicts one pod if the disk is still too full. */
export function reclaimStorage(me: KubeletMemory, io: Io, usageOf: (pod: PodWorker) => StorageUse): void {
  reclaim(me, io, diskShortages(me, io), usageOf);
}

/** @returns the evicted pod */
function reclaim(
  me: KubeletMemory,
  io: Io,
  met: readonly Shortage[],
  usageOf: (pod: PodWorker) => StorageUse,
): PodWorker | undefined {
  const shortage = met.find(({ isDue }) => isDue);
  if (shortage === undefined || [...me.pods.values()].some(isBeingEvicted)) return undefined;
  const { resource, graceMs } = shortage.threshold;
  klog(io, 'W', 'eviction_manager.go:383', `"Eviction manager: attempting to reclaim" resourceName="${resource}"`);
  recordNodeEvent(me, io, 'Warning', 'EvictionThresholdMet', `Attempting to reclaim ${resource}`);
  if (resource === STORAGE && removeDeadContainers(me, io)) return undefined;
  const candidates = [...me.pods.values()].filter((pod) => !isCritical(pod) && !isEnding(pod));
  const [victim] = candidates.map((pod) => ranked(pod, resource, usageOf(pod))).sort(byRank);
  if (victim === undefined) {
    klog(io, 'E', 'eviction_manager.go:434', '"Eviction manager: no pods are active to evict"');
    return undefined;
  }
  const { pod, use } = victim;
  const message = `${shortageText(shortage)}${largestConsumers(pod, resource, use)}`;
  recordPodEvent(me, io, pod, 'Warning', 'Evicted', message);
  markDisrupted(pod, io, message);
  const softSeconds = Math.min(me.config?.softEvictionGraceSeconds ?? 0, specifiedGrace(pod));
  failPod(me, io, pod, 'Evicted', message, graceMs === undefined ? 1 : Math.max(1, softSeconds));
  return pod;
}

/** The kubelet waits until an evicted pod has stopped, because that may free enough. */
function isBeingEvicted({ verdict, containers }: PodWorker): boolean {
  return verdict?.reason === 'Evicted' && containers.some(({ current }) => current?.state === 'CONTAINER_RUNNING');
}

/** Removing finished pods may free enough space to avoid an eviction. @source pkg/kubelet/eviction/eviction_manager.go reclaimNodeLevelResources */
function removeDeadContainers(me: KubeletMemory, io: Io): boolean {
  let hasRemoved = false;
  for (const pod of me.pods.values()) {
    const isDead = pod.containers.every(({ current }) => current?.state !== 'CONTAINER_RUNNING');
    if (!pod.finished || pod.isCleanedUp || !isDead || !unmountsRemotely(me, io, pod.uid)) continue;
    for (const { current, previous } of pod.containers)
      for (const container of [previous, current])
        if (container !== undefined) criRequest<'RemoveContainer'>(io, { method: 'RemoveContainer', id: container.id });
    removePodFiles(io, pod.uid);
    pod.isCleanedUp = true;
    hasRemoved = true;
  }
  return hasRemoved;
}

interface Ranked {
  readonly pod: PodWorker;
  readonly use: StorageUse;
  /** Usage minus request. */
  readonly excess: number;
}

function ranked(pod: PodWorker, resource: Resource, use: StorageUse): Ranked {
  let written = use.volumes;
  for (const bytes of use.containers.values()) written += bytes;
  return { pod, use, excess: written - (podRequests(pod.pod.spec)[resource] ?? 0) };
}

function byRank(a: Ranked, b: Ranked): number {
  return (
    Number(b.excess > 0) - Number(a.excess > 0) ||
    (a.pod.pod.spec.priority ?? 0) - (b.pod.pod.spec.priority ?? 0) ||
    b.excess - a.excess ||
    (a.pod.uid < b.pod.uid ? -1 : 1)
  );
}

function shortageText({ threshold: { resource, value }, wantedBytes, availableBytes }: Shortage): string {
  const wanted = value.endsWith('%') ? Math.floor(wantedBytes) : canonicalQuantity(value);
  const available = Math.floor(Math.max(0, availableBytes) / 1_024);
  return `The node was low on resource: ${resource}. Threshold quantity: ${wanted}, available: ${available === 0 ? 0 : `${available}Ki`}. `;
}

/** Lists the containers that use more than they requested, for the eviction message. */
function largestConsumers({ pod: { spec } }: PodWorker, resource: Resource, { containers }: StorageUse): string {
  const sentence = ({ name, resources }: Container): string => {
    const written = containers.get(name) ?? 0;
    const request = resources?.requests?.[resource];
    if (written <= (request === undefined ? 0 : quantityValue(request))) return '';
    const requested = request === undefined ? '0' : canonicalQuantity(request);
    return `Container ${name} was using ${formatBytes(written)}, request is ${requested}, has larger consumption of ${resource}. `;
  };
  return [...spec.containers, ...(spec.initContainers ?? [])].map(sentence).join('');
}
