/**
 * Measures the disk usage of pods in each round of the eviction manager: of pods with a limit, or of all pods while the disk is too full.
 * @source pkg/kubelet/eviction/eviction_manager.go localStorageEviction
 */

import type { Io } from '../../../kernel/io.ts';
import { podLimits, sizeLimitBytes } from '../../api/pods/pod-resources.ts';
import type { CriResult } from '../../api/protocols/cri.ts';
import { canonicalQuantity, formatBytes, quantityValue } from '../../api/quantity.ts';
import { logDirectory } from '../containers/container-config.ts';
import { isDiskLow, reclaimStorage, type StorageUse } from '../eviction.ts';
import type { KubeletMemory } from '../memory.ts';
import { isCritical } from '../pods/admission.ts';
import { failPod } from '../pods/pods.ts';
import { isEnding, type PodWorker } from '../pods/worker.ts';
import { recordPodEvent } from '../record.ts';
import { criRequest } from '../runtime.ts';
import { volumeBytes } from './volumes.ts';

const STORAGE = 'ephemeral-storage';
/** Grace period of pods that are evicted for exceeding a limit. */
const GRACE_SECONDS = 1;

export function measureStorage(me: KubeletMemory, io: Io): void {
  const ask = (uid: string, podUid: object) =>
    criRequest<'ListContainerStats'>(
      io,
      { method: 'ListContainerStats', withLayers: true, ...podUid },
      { uid, detail: 'storage' },
      10_000,
    );
  if (isDiskLow(me, io)) ask('', {});
  else for (const pod of me.pods.values()) if (isLimited(pod)) ask(pod.uid, { podUid: pod.uid });
}

/** @param uid  the measured pod; empty: all pods */
export function storageMeasured(me: KubeletMemory, io: Io, uid: string, result: CriResult<'ListContainerStats'>): void {
  if (!result.ok) return;
  const layers = new Map(result.stats.map(({ id, writableLayerBytes = 0 }) => [id, writableLayerBytes]));
  const usageOf = (pod: PodWorker) => storageUse(io, pod, layers);
  let hasEvicted = false;
  for (const pod of me.pods.values()) {
    if (!isLimited(pod) || (uid !== '' && uid !== pod.uid)) continue;
    const message = excess(io, pod, usageOf(pod));
    if (message === undefined) continue;
    hasEvicted = true;
    recordPodEvent(me, io, pod, 'Warning', 'Evicted', message);
    failPod(me, io, pod, 'Evicted', message, GRACE_SECONDS);
  }
  if (uid === '' && !hasEvicted) reclaimStorage(me, io, usageOf);
}

function isLimited(pod: PodWorker): boolean {
  return pod.hasStorageLimit && !isCritical(pod) && !isEnding(pod);
}

function storageUse(io: Io, pod: PodWorker, layers: ReadonlyMap<string, number>): StorageUse {
  const containers = new Map<string, number>();
  for (const { name, current } of pod.containers) {
    const layer = layers.get(current?.id ?? '');
    if (layer !== undefined) containers.set(name, layer + logBytes(io, pod, name));
  }
  let volumes = 0;
  for (const volume of pod.pod.spec.volumes ?? [])
    if (volume.emptyDir !== undefined && volume.emptyDir['medium'] !== 'Memory')
      volumes += volumeBytes(io, pod, volume);
  return { containers, volumes };
}

function excess(io: Io, worker: PodWorker, use: StorageUse): string | undefined {
  const { spec } = worker.pod;
  for (const volume of spec.volumes ?? []) {
    const limit = sizeLimitBytes(volume);
    if (limit === 0 || volumeBytes(io, worker, volume) <= limit) continue;
    const size = canonicalQuantity(String(volume.emptyDir?.['sizeLimit']));
    return `Usage of EmptyDir volume "${volume.name}" exceeds the limit "${size}". `;
  }
  let total = use.volumes;
  for (const bytes of use.containers.values()) total += bytes;
  const limit = podLimits(spec)[STORAGE];
  if (limit !== undefined && total > limit)
    return `Pod ephemeral local storage usage exceeds the total limit of containers ${formatBytes(limit)}. `;
  const sidecars = (spec.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always');
  for (const { name, resources } of [...spec.containers, ...sidecars]) {
    const own = resources?.limits?.[STORAGE];
    if (own !== undefined && (use.containers.get(name) ?? 0) > quantityValue(own))
      return `Container ${name} exceeded its local ephemeral storage limit "${canonicalQuantity(own)}". `;
  }
  return undefined;
}

function logBytes(io: Io, { pod, containers }: PodWorker, name: string): number {
  const path = containers.find((container) => container.name === name)?.current?.config.logPath;
  return io.readLog(`${logDirectory(pod)}/${path}`).reduce((sum, { text }) => sum + text.length + 1, 0);
}
