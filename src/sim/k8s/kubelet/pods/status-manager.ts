/**
 * Reports changed pod statuses to the API server, and deletes the API object of a pod that has terminated.
 * The status of a static pod is written to its mirror pod.
 * @source pkg/kubelet/status/status_manager.go
 */

import type { ReplyEvent } from '../../../kernel/events.ts';
import type { Io } from '../../../kernel/io.ts';
import { record } from '../../../lib/fields.ts';
import { SECOND } from '../../../lib/units.ts';
import { semanticEqual } from '../../api/equal.ts';
import type { Condition, Pod, PodStatus } from '../../api/types.ts';
import { apiRequest, readReply } from '../../client/api-client.ts';
import { klog } from '../../client/klog.ts';
import type { KubeletMemory } from '../memory.ts';
import { setTimer } from '../timers.ts';
import { forgetPod } from './forget-pod.ts';
import { currentPodLimits, syncPodCgroup } from './pod-cgroup.ts';
import { isBetweenInstances, OWN_CONDITIONS, podStatus } from './pod-status.ts';
import { allocateResizes } from './resize.ts';
import { resizeCgroups } from './resize-cgroups.ts';
import { isStillReturning } from './returning-pods.ts';
import { containerSpec, type PodWorker } from './worker.ts';

/** Tag of a request that writes a status. */
export interface StatusTag {
  readonly for: 'status';
  readonly uid: string;
  readonly sent: PodStatus;
}

/** Tag of a request that deletes a terminated pod. */
export interface DeletionTag {
  readonly for: 'deletion';
  readonly uid: string;
}

/** Runs once per step, for every pod whose status may have changed. */
export function flushStatuses(me: KubeletMemory, io: Io): void {
  if (me.dirty.size === 0) return;
  if (me.pendingResizes.size > 0) continueResizes(me, io);
  const uids = [...me.dirty];
  me.dirty.clear();
  for (const uid of uids) {
    const pod = me.pods.get(uid);
    if (pod !== undefined) update(me, io, pod);
  }
}

/** A pod that has ended makes room for deferred resizes, and a changed container may complete one. */
function continueResizes(me: KubeletMemory, io: Io): void {
  const changed = () => [...me.dirty].flatMap((uid) => me.pods.get(uid) ?? []);
  if (changed().some(({ finished }) => finished)) allocateResizes(me, io);
  for (const pod of changed()) resizeCgroups(me, io, pod, false);
}

export function handleDeletionReply(me: KubeletMemory, io: Io, { uid }: DeletionTag, event: ReplyEvent): void {
  const pod = me.pods.get(uid);
  if (pod === undefined) return;
  const reply = readReply(event);
  pod.deleting = false;
  if (!reply.ok && reply.status !== 404 && reply.status !== 409) retry(io, pod);
}

function update(me: KubeletMemory, io: Io, pod: PodWorker): void {
  syncPodCgroup(io, pod);
  if (me.removing.has(pod.uid) && pod.state === 'Terminated') {
    me.removing.delete(pod.uid);
    forgetPod(me, io, pod);
    return;
  }
  if (pod.stopped && pod.state === 'Terminating') return;
  if (!pod.settled && !isReplacingContainer(pod)) {
    const hostIps = me.config?.nodeIps ?? [me.ip];
    const status = podStatus(pod, {
      hostIps,
      nowMs: io.wallMs(),
      images: me.images,
      cgroup: currentPodLimits(io, pod),
    });
    if (isStillReturning(io, pod, status)) return;
    if (pod.status === undefined || !semanticEqual(pod.status, status)) pod.status = Object.freeze(status);
  }
  send(me, io, pod);
}

/**
 * The real kubelet stops a changed or unhealthy container and starts the new one in one sync, and computes no status in between. Only a readiness probe
 * would notice the gap. @source pkg/kubelet/kubelet.go SyncPod
 */
function isReplacingContainer(worker: PodWorker): boolean {
  if (worker.status === undefined) return false;
  return worker.containers.some(
    (each) => isBetweenInstances(worker, each) && containerSpec(worker.pod, each.name)?.readinessProbe === undefined,
  );
}

function send(me: KubeletMemory, io: Io, pod: PodWorker): void {
  const { client } = me;
  if (pod.isStatic && pod.state === 'Terminated' && pod.removed) {
    forgetPod(me, io, pod);
    return;
  }
  if (client === undefined || pod.reporting || pod.status === undefined) return;
  const target = targetOf(me, pod);
  if (target === undefined) return;
  if (pod.reported !== undefined && semanticEqual(pod.reported, pod.status)) {
    confirm(me, io, pod);
    return;
  }
  pod.reporting = true;
  const tag: StatusTag = { for: 'status', uid: pod.uid, sent: pod.status };
  const body = { metadata: { uid: target.uid }, status: patchOf(pod.reported ?? pod.pod.status, pod.status) };
  const path = `/api/v1/namespaces/${target.namespace}/pods/${target.name}/status`;
  apiRequest(
    client,
    io,
    { method: 'PATCH', path, body, contentType: 'application/strategic-merge-patch+json' },
    tag,
    10_000,
  );
}

export function handleStatusReply(me: KubeletMemory, io: Io, { uid, sent }: StatusTag, event: ReplyEvent): void {
  const pod = me.pods.get(uid);
  if (pod === undefined) return;
  pod.reporting = false;
  const reply = readReply<Pod>(event);
  const seen = me.informers.pods.objects.get(pod.key);
  if (reply.ok) {
    const { metadata, status } = reply.body;
    // A write without an answer may have been stored. This patch then assumed another status than the one it changed.
    const isMixed = pod.isUnconfirmed && !semanticEqual(status?.containerStatuses, sent.containerStatuses);
    pod.reported = isMixed ? status : sent;
    pod.reportedVersion = Number(metadata.resourceVersion);
    pod.isUnconfirmed = false;
    if (seen !== undefined) observedByApi(me, pod, seen);
    send(me, io, pod);
    return;
  }
  // Another pod has its name now.
  if (reply.status === 422 && reply.error.includes('metadata.uid')) return;
  retry(io, pod);
  // The pod may still exist: the API server also answers 404 while the pod's namespace is missing.
  if (reply.status === 404 || reply.status === 409) return;
  pod.isUnconfirmed = true;
  if (seen !== undefined && semanticEqual(seen.status?.containerStatuses, sent.containerStatuses))
    observedByApi(me, pod, seen);
  const { namespace, name } = pod.pod.metadata;
  klog(
    io,
    'E',
    'status_manager.go:1054',
    `"Failed to get status for pod" err=${JSON.stringify(reply.error)} podUID="${uid}" pod="${namespace}/${name}"`,
  );
}

function retry(io: Io, pod: PodWorker): void {
  setTimer(io, `pod/${pod.uid}/status`, 10 * SECOND, { type: 'STATUS_RETRY', uid: pod.uid });
}

/** Deletes the API object after the pod has terminated and its final status is stored. */
function confirm(me: KubeletMemory, io: Io, pod: PodWorker): void {
  if (!pod.cleaned || pod.deleting || me.client === undefined) return;
  if (pod.isStatic || pod.pod.metadata.deletionTimestamp === undefined) return;
  pod.deleting = true;
  const { namespace, name } = pod.pod.metadata;
  const body = { apiVersion: 'v1', kind: 'DeleteOptions', gracePeriodSeconds: 0, preconditions: { uid: pod.uid } };
  const tag: DeletionTag = { for: 'deletion', uid: pod.uid };
  apiRequest(
    me.client,
    io,
    { method: 'DELETE', path: `/api/v1/namespaces/${namespace}/pods/${name}`, body },
    tag,
    10_000,
  );
}

function targetOf(me: KubeletMemory, pod: PodWorker): { namespace: string; name: string; uid: string } | undefined {
  const { namespace = 'default', name } = pod.pod.metadata;
  if (!pod.isStatic) return { namespace, name, uid: pod.uid };
  const mirror = me.mirrors.get(pod.key);
  if (mirror === undefined || mirror.deleting || mirror.hash !== pod.uid) return undefined;
  return { namespace, name, uid: mirror.uid };
}

/** A patch with the changed fields. Removed fields are set to null, in conditions too, because conditions are merged by type. */
function patchOf(old: PodStatus | undefined, status: PodStatus): object {
  const patch: Record<string, unknown> = {};
  for (const key of Object.keys(old ?? {})) if (!(key in status) && !KEPT_BY_OTHERS.has(key)) patch[key] = null;
  for (const key of Object.keys(status)) {
    if (key === 'conditions') patch[key] = changedConditions(old?.conditions ?? [], status.conditions ?? []);
    // An empty `resources` is shown too.
    else if (key === 'resources' && old?.[key] === undefined) patch[key] = status[key];
    else if (old === undefined || !semanticEqual(old[key], status[key])) patch[key] = replacing(status, key);
  }
  return patch;
}

/** A patch would merge these fields with their old values, and the API server refuses two addresses of one family. */
function replacing(status: PodStatus, key: string): unknown {
  const value = status[key];
  if (key === 'resources') return { $patch: 'replace', ...record(status, key) };
  return (key === 'podIPs' || key === 'hostIPs') && Array.isArray(value) ? [...value, { $patch: 'replace' }] : value;
}

function changedConditions(old: readonly Condition[], conditions: readonly Condition[]): object[] {
  const changed: object[] = [];
  for (const condition of conditions) {
    const before = old.find(({ type }) => type === condition.type);
    if (before === undefined) changed.push(condition);
    else if (!semanticEqual(before, condition)) {
      changed.push({
        ...condition,
        ...(before.reason !== undefined && condition.reason === undefined ? { reason: null } : {}),
        ...(before.message !== undefined && condition.message === undefined ? { message: null } : {}),
      });
    }
  }
  for (const { type } of old)
    if (OWN_CONDITIONS.has(type) && !conditions.some((condition) => condition.type === type))
      changed.push({ $patch: 'delete', type });
  return changed;
}

const KEPT_BY_OTHERS: ReadonlySet<string> = new Set(['nominatedNodeName', 'resourceClaimStatuses', 'resize']);

/**
 * Handles a changed API object. A version newer than the kubelet's last write may contain another client's status: for example, the node controller changes
 * pods of a silent node.
 */
export function observedByApi(me: KubeletMemory, pod: PodWorker, { metadata, status }: Pod): void {
  if (status?.containerStatuses === undefined || pod.reporting) return;
  if (Number(metadata.resourceVersion) > pod.reportedVersion) me.foreign.add(pod.uid);
}

/** Runs every ten seconds and restores statuses that another client has overwritten. */
export function correctStatuses(me: KubeletMemory): void {
  for (const uid of me.foreign) {
    const pod = me.pods.get(uid);
    if (pod?.reporting === true) continue;
    me.foreign.delete(uid);
    const seen = pod && me.informers.pods.objects.get(pod.key);
    if (pod === undefined || pod.settled || seen?.status === undefined) continue;
    pod.reported = seen.status;
    me.dirty.add(uid);
  }
}
