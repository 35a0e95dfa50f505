/**
 * Evicts pods under disk pressure. While the disk is too full, the node reports DiskPressure, admits no pods and evicts one pod per round: first pods that use
 * more than they requested, then lower priority, then higher usage.
 * @source pkg/kubelet/eviction/eviction_manager.go, helpers.go
 */

import type { Io } from '../../kernel/io.ts';
import { formatTime } from '../../lib/time/time.ts';
import { podRequests } from '../api/pods/pod-resources.ts';
import { canonicalQuantity, formatBytes, quantityValue } from '../api/quantity.ts';
import type { Container } from '../api/types.ts';
import { klog } from '../client/klog.ts';
import type { KubeletMemory } from './memory.ts';
import { threshold } from './node-status.ts';
import { isCritical } from './pods/admission.ts';
import { failPod } from './pods/pods.ts';
import { isEnding, type PodWorker } from './pods/worker.ts';
import { recordNodeEvent, recordPodEvent } from './record.ts';
import { criRequest } from './runtime.ts';
import { unmountsRemotely } from './volumes/remote-unmount.ts';
import { removePodFiles } from './volumes/volumes.ts';

const STORAGE = 'ephemeral-storage';

/** Bytes that a pod uses on the node's disk. */
export interface StorageUse {
  /** Writable layer and logs of each container. */
  readonly containers: ReadonlyMap<string, number>;
  readonly volumes: number;
}

/** True while the disk is too full, and for the transition period after that. Uses the monotonic clock, so setting the time has no effect. */
export function hasDiskPressure(me: KubeletMemory, io: Io): boolean {
  if (isDiskLow(me, io)) {
    me.diskPressureUntil = io.now + (me.config?.pressureTransitionMs ?? 300_000) * 1_000;
    return true;
  }
  return io.now < me.diskPressureUntil;
}

export function isDiskLow(me: KubeletMemory, io: Io): boolean {
  if (me.config?.evictionHard['nodefs.available'] === undefined) return false;
  const { sizeBytes, usedBytes } = io.diskSpace('/');
  return sizeBytes - usedBytes < threshold(me, 'nodefs.available', sizeBytes);
}

/** Evicts one pod if the disk is still too full. */
export function reclaimStorage(me: KubeletMemory, io: Io, usageOf: (pod: PodWorker) => StorageUse): void {
  if (!isDiskLow(me, io)) return;
  klog(io, 'W', 'eviction_manager.go:383', `"Eviction manager: attempting to reclaim" resourceName="${STORAGE}"`);
  recordNodeEvent(me, io, 'Warning', 'EvictionThresholdMet', `Attempting to reclaim ${STORAGE}`);
  if (removeDeadContainers(me, io)) return;
  const candidates = [...me.pods.values()].filter((pod) => !isCritical(pod) && !isEnding(pod));
  const [victim] = candidates.map((pod) => ranked(pod, usageOf(pod))).sort(byRank);
  if (victim === undefined) {
    klog(io, 'E', 'eviction_manager.go:434', '"Eviction manager: no pods are active to evict"');
    return;
  }
  const { pod, use } = victim;
  const message = `${shortage(me, io)}${largestConsumers(pod, use)}`;
  recordPodEvent(me, io, pod, 'Warning', 'Evicted', message);
  pod.extraConditions = [
    {
      type: 'DisruptionTarget',
      status: 'True',
      lastProbeTime: null,
      lastTransitionTime: formatTime(io.wallMs()),
      reason: 'TerminationByKubelet',
      message,
    },
  ];
  failPod(me, io, pod, 'Evicted', message, 1);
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

function ranked(pod: PodWorker, use: StorageUse): Ranked {
  let written = use.volumes;
  for (const bytes of use.containers.values()) written += bytes;
  return { pod, use, excess: written - (podRequests(pod.pod.spec)[STORAGE] ?? 0) };
}

function byRank(a: Ranked, b: Ranked): number {
  return (
    Number(b.excess > 0) - Number(a.excess > 0) ||
    (a.pod.pod.spec.priority ?? 0) - (b.pod.pod.spec.priority ?? 0) ||
    b.excess - a.excess ||
    (a.pod.uid < b.pod.uid ? -1 : 1)
  );
}

function shortage(me: KubeletMemory, io: Io): string {
  const { sizeBytes, usedBytes } = io.diskSpace('/');
  const wanted = Math.floor(threshold(me, 'nodefs.available', me.machine?.diskBytes ?? 0));
  const available = Math.floor(Math.max(0, sizeBytes - usedBytes) / 1_024);
  return `The node was low on resource: ${STORAGE}. Threshold quantity: ${wanted}, available: ${available === 0 ? 0 : `${available}Ki`}. `;
}

/** Lists the containers that use more than they requested, for the eviction message. */
function largestConsumers({ pod: { spec } }: PodWorker, { containers }: StorageUse): string {
  const sentence = ({ name, resources }: Container): string => {
    const written = containers.get(name) ?? 0;
    const request = resources?.requests?.[STORAGE];
    if (written <= (request === undefined ? 0 : quantityValue(request))) return '';
    const requested = request === undefined ? '0' : canonicalQuantity(request);
    return `Container ${name} was using ${formatBytes(written)}, request is ${requested}, has larger consumption of ${STORAGE}. `;
  };
  return [...spec.containers, ...(spec.initContainers ?? [])].map(sentence).join('');
}
