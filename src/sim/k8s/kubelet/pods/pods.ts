/**
 * Adds, updates and removes the pods of this node, both those bound to it in the API and static ones.
 * @source pkg/kubelet/kubelet.go syncLoop, HandlePodAdditions, HandlePodUpdates, HandlePodRemoves
 */

import type { Io } from '../../../kernel/io.ts';
import { formatTime, parseTime } from '../../../lib/time/time.ts';
import { semanticEqual } from '../../api/equal.ts';
import { podCgroups } from '../../api/protocols/pod-cgroups.ts';
import type { Pod } from '../../api/types.ts';
import type { Delta } from '../../client/informer.ts';
import { klog } from '../../client/klog.ts';
import { reportLimit } from '../../client/object-limit.ts';
import { SERVICES_NOT_READ } from '../containers/container-actions.ts';
import { RESTART_COUNT } from '../containers/container-config.ts';
import { requestSync } from '../containers/probe-timers.ts';
import type { KubeletMemory } from '../memory.ts';
import { environmentView } from '../objects.ts';
import { recordPodEvent } from '../record.ts';
import { adoptInto } from '../relist.ts';
import { criRequest } from '../runtime.ts';
import { setTimer } from '../timers.ts';
import { releasePodFiles } from '../volumes/remote-unmount.ts';
import { setUpVolumes, showsMetadata } from '../volumes/volumes.ts';
import { admit, laterRejection } from './admission.ts';
import { makeClaimDirectories, withStandIns } from './copied-pods.ts';
import { forgetPod } from './forget-pod.ts';
import { mirrorChanged, mirrorGone, reconcileMirror, removeMirror } from './mirrors.ts';
import { armRelist, checkSandbox, progress } from './pod-actions.ts';
import { resourcesChanged, resumeResize } from './resize.ts';
import { expectReturn } from './returning-pods.ts';
import { sendToContainer, sendToPod, settle } from './run-pod-chart.ts';
import { observedByApi } from './status-manager.ts';
import {
  type ContainerEvent,
  type ContainerWorker,
  containerSpec,
  isEnding,
  newContainerWorker,
  newPodWorker,
  type PodWorker,
  specifiedGrace,
} from './worker.ts';

const MIRROR = 'kubernetes.io/config.mirror';

/** Handles a change from the watch on this node's pods. */
export function podDelta(me: KubeletMemory, io: Io, delta: Delta<Pod>): void {
  const pod = delta.object;
  const mirrorHash = pod.metadata.annotations?.[MIRROR];
  if (mirrorHash !== undefined) {
    if (delta.type === 'deleted') mirrorGone(me, io, pod);
    else mirrorChanged(me, io, pod, mirrorHash);
    return;
  }
  // Pods wait in the informer's cache until the runtime has listed the running containers.
  if (me.adopted === undefined) return;
  const worker = me.pods.get(pod.metadata.uid ?? '');
  if (delta.type === 'deleted') {
    if (worker !== undefined) removed(me, io, worker);
    return;
  }
  const runnable = me.copy === undefined ? pod : withStandIns(me.copy, pod);
  if (worker === undefined) addPod(me, io, runnable, false);
  else changed(me, io, worker, runnable);
}

/** Restart counts go on from the pod's status, even if the runtime has no container left to tell them. */
function continueCounts({ savedContainers }: KubeletMemory, { uid, pod, containers }: PodWorker): void {
  const statuses = [...(pod.status?.containerStatuses ?? []), ...(pod.status?.initContainerStatuses ?? [])];
  for (const container of containers) {
    const restarts = statuses.find(({ name }) => name === container.name)?.restartCount ?? 0;
    if (restarts > 0) container.attempt = restarts;
    Object.assign(container, savedContainers?.[`${uid}/${container.name}`]);
  }
}

/** Admits or rejects a pod, adopts its running containers, and starts its statechart. */
export function addPod(me: KubeletMemory, io: Io, pod: Pod, isStatic: boolean): void {
  const worker = newPodWorker(pod, isStatic, io.wallMs());
  continueCounts(me, worker);
  resumeResize(me, worker);
  me.pods.set(worker.uid, worker);
  const named = me.byName.get(worker.key);
  if (named === undefined) me.byName.set(worker.key, [worker.uid]);
  else named.push(worker.uid);
  klog(io, 'I', 'kubelet.go:2678', `"SyncLoop ADD" source="${isStatic ? 'file' : 'api'}" pods=["${worker.key}"]`);
  const adopted = me.adopted?.get(worker.uid);
  me.adopted?.delete(worker.uid);
  const isOver = pod.status?.phase === 'Failed' || pod.status?.phase === 'Succeeded';
  if (me.copy !== undefined) {
    makeClaimDirectories(io, pod);
    expectReturn(io, worker);
  }
  // A copied pod was admitted by the original node.
  const isAdmitted = adopted !== undefined || me.copy?.pods.includes(worker.uid) === true;
  if (!isOver && !isAdmitted && pod.metadata.deletionTimestamp === undefined) {
    const verdict = admit(me, worker);
    if ('victims' in verdict) for (const victim of verdict.victims) preempt(me, io, victim);
    else {
      worker.verdict = { phase: 'Failed', reason: verdict.reason, message: `Pod was rejected: ${verdict.message}` };
      worker.rejected = true;
      recordPodEvent(me, io, worker, 'Warning', verdict.reason, verdict.message);
      sendToPod(me, io, worker, { type: 'REJECT' });
      return;
    }
  }
  if (adopted !== undefined) {
    const isRestart = !isOver && me.copy === undefined && me.savedContainers === undefined;
    const reason = isRestart ? laterRejection(me, worker)?.reason : undefined;
    if (reason !== undefined)
      reportLimit(io, worker.pod, `a restarted kubelet's rejection of this running pod (${reason})`);
    adoptInto(me, io, worker, adopted);
    // The list dates from the kubelet's start, which may be long ago if the API server was unreachable.
    me.relist.add(worker.uid);
    armRelist(me, io);
    checkSandbox(io, worker);
  }
  if (isOver && adopted === undefined) {
    worker.finished = true;
    worker.settled = true;
    worker.reported = worker.status = pod.status;
    sendToPod(me, io, worker, { type: 'REJECT' });
  } else if (isOver) {
    // The pod had already failed or succeeded, but an earlier kubelet did not finish stopping it.
    const { phase, reason = '', message = '' } = pod.status ?? {};
    worker.verdict = { phase: phase === 'Failed' ? 'Failed' : 'Succeeded', reason, message };
    worker.graceSeconds = specifiedGrace(worker);
    sendToPod(me, io, worker, { type: 'KILL' });
  } else if (olderOfName(me, worker) === undefined) sendToPod(me, io, worker, { type: 'BEGIN' });
  if (pod.spec.activeDeadlineSeconds !== undefined) armDeadline(me, io, worker, pod.spec.activeDeadlineSeconds);
  if (pod.metadata.deletionTimestamp !== undefined) deleted(me, io, worker);
  if (adopted !== undefined) replaceForeignContainers(me, io, worker);
  if (isStatic) reconcileMirror(me, io, worker);
}

/**
 * Replaces the containers that exited while no kubelet ran. The real kubelet first spends 300 ms on their volumes, in which the list of Services arrives.
 * Volumes take no time here, so these containers wait for that list instead.
 * @source pkg/kubelet/volumemanager/volume_manager.go podAttachAndMountRetryInterval
 */
export function servicesListed(me: KubeletMemory, io: Io): void {
  endWaitForServices(me, io, { type: 'OBJECTS_READY' });
}

/** Fails the containers that still wait for the list of Services at the kubelet's periodic check of its node. */
export function reportUnreadServices(me: KubeletMemory, io: Io): void {
  if (!me.informers.services.synced) endWaitForServices(me, io, SERVICES_NOT_READ);
}

function endWaitForServices(me: KubeletMemory, io: Io, event: ContainerEvent): void {
  for (const pod of me.pods.values()) {
    if (pod.isStatic) continue;
    for (const container of pod.containers) {
      const isFetching = [...pod.wanted].some((key) => key.startsWith(`${container.name}|`));
      if (container.state === 'Creating' && !isFetching) sendToContainer(me, io, pod, container, event);
    }
  }
}

function preempt(me: KubeletMemory, io: Io, victim: PodWorker): void {
  const message = 'Preempted in order to admit critical pod';
  recordPodEvent(me, io, victim, 'Warning', 'Preempting', message);
  markDisrupted(victim, io, 'Pod was preempted by Kubelet to accommodate a critical pod.');
  failPod(me, io, victim, 'Preempting', message, specifiedGrace(victim));
}

/** Sets the condition DisruptionTarget, by which a Job can tell that the pod did not fail by itself. */
export function markDisrupted(worker: PodWorker, io: Io, message: string): void {
  const condition = { type: 'DisruptionTarget', status: 'True', reason: 'TerminationByKubelet', message } as const;
  const times = { lastProbeTime: null, lastTransitionTime: formatTime(io.wallMs()) };
  worker.extraConditions = [{ ...condition, observedGeneration: worker.pod.metadata.generation, ...times }];
}

/** Ends a pod by the kubelet's own decision. Its API object stays and shows the reason. */
export function failPod(
  me: KubeletMemory,
  io: Io,
  worker: PodWorker,
  reason: string,
  message: string,
  graceSeconds: number,
): void {
  if (worker.verdict !== undefined || worker.finished) return;
  worker.verdict = { phase: 'Failed', reason, message };
  worker.graceSeconds = graceSeconds;
  sendToPod(me, io, worker, { type: 'KILL' });
}

/** @source pkg/kubelet/active_deadline.go */
export function deadlineExceeded(me: KubeletMemory, io: Io, worker: PodWorker): void {
  if (worker.verdict !== undefined || worker.finished) return;
  const message = 'Pod was active on the node longer than the specified deadline';
  recordPodEvent(me, io, worker, 'Normal', 'DeadlineExceeded', message);
  const graceSeconds = specifiedGrace(worker);
  failPod(me, io, worker, 'DeadlineExceeded', message, graceSeconds);
}

/** Removes a static pod whose manifest is gone. */
export function removeStaticPod(me: KubeletMemory, io: Io, worker: PodWorker): void {
  klog(io, 'I', 'kubelet.go:2694', `"SyncLoop REMOVE" source="file" pods=["${worker.key}"]`);
  worker.graceSeconds = specifiedGrace(worker);
  worker.removed = true;
  removeMirror(me, io, worker.key);
  sendToPod(me, io, worker, { type: 'KILL' });
}

/** Removes sandboxes whose pods were deleted while no kubelet was running. */
export function cleanUpOrphans(me: KubeletMemory, io: Io): void {
  if (me.adopted === undefined) return;
  for (const [uid, { sandboxes }] of me.adopted) {
    for (const { id } of sandboxes)
      criRequest<'StopPodSandbox'>(io, { method: 'StopPodSandbox', id }, { detail: `remove/${id}` });
    releasePodFiles(me, io, uid);
  }
  me.adopted.clear();
  const { pods } = podCgroups(io);
  for (const uid of pods.keys()) if (!me.pods.has(uid)) pods.delete(uid);
}

function changed(me: KubeletMemory, io: Io, worker: PodWorker, pod: Pod): void {
  const before = worker.pod;
  worker.pod = pod;
  observedByApi(me, worker, pod);
  if (pod.metadata.deletionTimestamp !== undefined) {
    const isNews =
      before.metadata.deletionTimestamp === undefined ||
      before.metadata.deletionGracePeriodSeconds !== pod.metadata.deletionGracePeriodSeconds;
    if (isNews) deleted(me, io, worker);
    return;
  }
  const { labels, annotations } = pod.metadata;
  const isRelabelled = before.metadata.labels !== labels || before.metadata.annotations !== annotations;
  if (worker.mounted && isRelabelled && showsMetadata(pod)) setUpVolumes(me, io, worker, environmentView(me, worker));
  const isUpdated =
    !semanticEqual(before.metadata.labels, labels) || !semanticEqual(before.metadata.annotations, annotations);
  if (isUpdated || before.metadata.generation !== pod.metadata.generation) requestSync(io, worker);
  if (before.metadata.generation === pod.metadata.generation) {
    if (before.status?.conditions !== pod.status?.conditions && pod.spec.readinessGates !== undefined)
      me.dirty.add(worker.uid);
    return;
  }
  if (
    before.spec.activeDeadlineSeconds !== pod.spec.activeDeadlineSeconds &&
    pod.spec.activeDeadlineSeconds !== undefined
  )
    armDeadline(me, io, worker, pod.spec.activeDeadlineSeconds);
  containersChanged(me, io, worker, before);
  resourcesChanged(me, io, worker, before);
  for (const { name } of pod.spec.ephemeralContainers ?? []) {
    if (worker.containers.some((container) => container.name === name)) continue;
    worker.containers.push(newContainerWorker(name, 'ephemeral'));
    progress({ me, io, pod: worker });
    settle(me, io, worker);
  }
  me.dirty.add(worker.uid);
}

/**
 * A new image ends a container's back-off. A running container or sidecar is killed and started with the new image.
 * @source pkg/kubelet/kuberuntime/helpers.go GetBackoffKey
 */
function containersChanged(me: KubeletMemory, io: Io, worker: PodWorker, before: Pod): void {
  if (isEnding(worker)) return;
  for (const container of worker.containers) {
    const [old, spec] = [containerSpec(before, container.name), containerSpec(worker.pod, container.name)];
    if (old?.image !== spec?.image) replaceContainer(me, io, worker, container);
  }
}

/** The real kubelet keeps a hash of the spec in an annotation. A container of crictl has none, so its definition counts as changed. */
function replaceForeignContainers(me: KubeletMemory, io: Io, worker: PodWorker): void {
  if (isEnding(worker)) return;
  for (const container of worker.containers) {
    const { current } = container;
    if (current?.state === 'CONTAINER_RUNNING' && !(RESTART_COUNT in current.config.annotations))
      replaceContainer(me, io, worker, container);
  }
}

function replaceContainer(me: KubeletMemory, io: Io, worker: PodWorker, container: ContainerWorker): void {
  const { name, kind, current } = container;
  container.backOffMs = 0;
  container.pullBackOffMs = 0;
  sendToContainer(me, io, worker, container, { type: 'SPEC_CHANGED' });
  if (kind === 'init') return;
  container.replaced = current?.state === 'CONTAINER_RUNNING';
  const what = `${name} definition changed`;
  const message = kind === 'sidecar' ? `Init container ${what}` : `Container ${what}, will be restarted`;
  const graceSeconds = specifiedGrace(worker);
  sendToContainer(me, io, worker, container, { type: 'KILL', message, graceSeconds });
}

function deleted(me: KubeletMemory, io: Io, worker: PodWorker): void {
  klog(io, 'I', 'kubelet.go:2688', `"SyncLoop DELETE" source="api" pods=["${worker.key}"]`);
  worker.graceSeconds = worker.pod.metadata.deletionGracePeriodSeconds ?? 30;
  sendToPod(me, io, worker, { type: 'DELETE' });
}

/** The API object is gone, although containers may still run (forced deletion). */
function removed(me: KubeletMemory, io: Io, worker: PodWorker): void {
  if (worker.state === 'Terminated' || worker.state === '') {
    forgetPod(me, io, worker);
    return;
  }
  worker.graceSeconds = Math.min(worker.graceSeconds, 1);
  const { metadata } = worker.pod;
  // The API server has marked it as terminating, without a grace period; both changes reach the kubelet as one.
  const deletionTimestamp = metadata.deletionTimestamp ?? formatTime(io.wallMs());
  worker.pod = { ...worker.pod, metadata: { ...metadata, deletionTimestamp } };
  // No status can be reported any more, so the pod is forgotten as soon as it has terminated.
  me.removing.add(worker.uid);
  sendToPod(me, io, worker, { type: 'KILL' });
}

/** A static pod waits until the earlier one of its name has ended; other pods do not, so that a forced deletion makes room at once. */
function olderOfName(me: KubeletMemory, worker: PodWorker): string | undefined {
  if (!worker.isStatic) return undefined;
  const first = me.byName.get(worker.key)?.[0];
  return first === worker.uid ? undefined : first;
}

/** The deadline counts from the pod's start time, which survives a restart of the kubelet. A copied pod starts anew. */
function armDeadline(me: KubeletMemory, io: Io, worker: PodWorker, seconds: number): void {
  const startTime = me.copy?.pods.includes(worker.uid) === true ? undefined : worker.pod.status?.startTime;
  const startedAtMs = (startTime && parseTime(startTime)) || worker.startedAtMs;
  const restMs = startedAtMs + seconds * 1_000 - io.wallMs();
  setTimer(io, `pod/${worker.uid}/deadline`, Math.max(0, restMs) * 1_000, {
    type: 'DEADLINE_EXCEEDED',
    uid: worker.uid,
  });
}
