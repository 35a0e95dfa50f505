/**
 * Handles a pod that cannot be scheduled: requeues it, records the event and the condition, and starts preemption.
 * @source pkg/scheduler/schedule_one.go handleSchedulingFailure, pkg/scheduler/framework/preemption/executor.go
 */

import type { Io } from '../../kernel/io.ts';
import { formatTime } from '../../lib/time/time.ts';
import type { Condition, ObjectReference, Pod } from '../api/types.ts';
import { type ApiReply, apiRequest } from '../client/api-client.ts';
import { referenceTo } from '../client/event-recorder.ts';
import { klog } from '../client/klog.ts';
import { nominate, unnominate } from './cache/cluster-cache.ts';
import { type PodInfo, podInfoOf, podKey } from './cache/node-info.ts';
import { DEFAULT_SCHEDULER_NAME } from './configuration.ts';
import {
  countResult,
  queueContext,
  recordSchedulerEvent,
  type Scheduler,
  type SchedulerTag,
  type VictimTag,
} from './memory.ts';
import { lowerNominated } from './plugins/default-preemption.ts';
import type { ClusterEvent } from './queue/cluster-events.ts';
import { activate, addUnschedulable, findQueued, type QueuedPod } from './queue/scheduling-queue.ts';

export interface SchedulingFailure {
  readonly message: string;
  readonly reason: 'Unschedulable' | 'SchedulerError';
  readonly rejectors: readonly string[];
  /** New nominatedNodeName; '' clears it, undefined keeps it. */
  readonly nominatedNode: string | undefined;
  /** Cluster events since the pod was taken from the queue. */
  readonly inFlightEvents: readonly ClusterEvent[];
}

const MAX_NOTE = 1024;

export function failScheduling(me: Scheduler, io: Io, pod: QueuedPod, failure: SchedulingFailure): void {
  const { message, reason, nominatedNode } = failure;
  countResult(me, pod.info, reason === 'Unschedulable' ? 'unschedulable' : 'error');
  if (reason !== 'Unschedulable') {
    klog(
      io,
      'E',
      'schedule_one.go:1177',
      `"Error scheduling pod; retrying" err=${JSON.stringify(message)} pod="${pod.info.name}"`,
    );
  }
  const latest = me.caches['pods']?.objects.get(pod.info.name) as Pod | undefined;
  const isStillWaiting = latest !== undefined && !latest.spec.nodeName && podKey(latest) === pod.key;
  if (!isStillWaiting) return;
  if (latest !== pod.info.pod) pod.info = podInfoOf(latest);
  addUnschedulable(me.queue, queueContext(me, io), pod, failure.rejectors, failure.inFlightEvents);
  if (nominatedNode === '') unnominate(me.cluster, pod.key);
  else if (nominatedNode !== undefined) nominate(me.cluster, pod.info, nominatedNode);

  const note = message.length <= MAX_NOTE ? message : `${message.slice(0, MAX_NOTE - 4)} ...`;
  const event = { type: 'Warning', reason: 'FailedScheduling', action: 'Scheduling', note } as const;
  recordSchedulerEvent(me, io, latest.spec.schedulerName, referenceTo(latest), event);
  const condition: Condition = { type: 'PodScheduled', status: 'False', reason, message };
  patchPodStatus(me, io, latest, condition, nominatedNode);
}

/** Patches the condition and the nominated node if they differ; returns true if a request was sent. */
export function patchPodStatus(
  me: Scheduler,
  io: Io,
  pod: Pod,
  condition: Condition | undefined,
  nominatedNode: string | undefined,
  tag: SchedulerTag = { scheduler: 'status' },
): boolean {
  const status: Record<string, unknown> = {};
  const known = pod.status?.conditions?.find(({ type }) => type === condition?.type);
  if (
    condition !== undefined &&
    !(isSameCondition(known, condition) && known?.observedGeneration === pod.metadata.generation)
  ) {
    const isNewStatus = known?.status !== condition.status;
    const lastTransitionTime = isNewStatus ? formatTime(io.wallMs()) : known?.lastTransitionTime;
    const { generation } = pod.metadata;
    const observed = generation === undefined ? {} : { observedGeneration: generation };
    status['conditions'] = [{ ...condition, lastProbeTime: null, lastTransitionTime, ...observed }];
  }
  if (nominatedNode !== undefined && nominatedNode !== (pod.status?.nominatedNodeName ?? '')) {
    status['nominatedNodeName'] = nominatedNode === '' ? null : nominatedNode;
  }
  if (Object.keys(status).length === 0 || me.client === undefined) return false;
  const { namespace = '', name } = pod.metadata;
  const path = `/api/v1/namespaces/${namespace}/pods/${name}/status`;
  const contentType = 'application/strategic-merge-patch+json';
  apiRequest(me.client, io, { method: 'PATCH', path, body: { status }, contentType }, tag);
  return true;
}

/**
 * Preempts the victims: sets the condition DisruptionTarget on each, then deletes it. The pod is not retried before the API server has
 * accepted all deletions.
 */
export function preempt(me: Scheduler, io: Io, pod: PodInfo, node: string, chosen: readonly PodInfo[]): void {
  for (const rival of lowerNominated(me.cluster, node, pod.priority)) {
    unnominate(me.cluster, rival.key);
    patchPodStatus(me, io, rival.pod, undefined, '');
  }
  const victims = chosen.filter((victim) => !victim.pod.metadata.deletionTimestamp);
  if (victims.length === 0) return;
  const schedulerName = pod.pod.spec.schedulerName ?? DEFAULT_SCHEDULER_NAME;
  const references = new Map(victims.map((victim) => [victim.key, referenceTo(victim.pod)]));
  me.preemptions.set(pod.key, { node, schedulerName, preemptor: referenceTo(pod.pod), victims: references });
  const condition: Condition = {
    type: 'DisruptionTarget',
    status: 'True',
    reason: 'PreemptionByScheduler',
    message: `${schedulerName}: preempting to accommodate a higher priority pod`,
  };
  for (const victim of victims) {
    const tag: VictimTag = { scheduler: 'victim-condition', preemptor: pod.key, victim: victim.key };
    if (!patchPodStatus(me, io, victim.pod, condition, undefined, tag))
      deleteVictim(me, io, tag, referenceTo(victim.pod));
  }
}

export function handleVictimReply(me: Scheduler, io: Io, tag: VictimTag, reply: ApiReply): void {
  const preemption = me.preemptions.get(tag.preemptor);
  const victim = preemption?.victims.get(tag.victim);
  if (preemption === undefined || victim === undefined) return;
  if (tag.scheduler === 'victim-condition' && reply.ok) {
    deleteVictim(me, io, tag, victim);
    return;
  }
  preemption.victims.delete(tag.victim);
  if (reply.ok) {
    const note = `Preempted by pod ${tag.preemptor} on node ${preemption.node}`;
    const event = {
      type: 'Normal',
      reason: 'Preempted',
      action: 'Preempting',
      note,
      related: preemption.preemptor,
    } as const;
    recordSchedulerEvent(me, io, preemption.schedulerName, victim, event);
  }
  if (preemption.victims.size > 0) return;
  me.preemptions.delete(tag.preemptor);
  // After an error no deletion event will requeue the pod, and victims without a grace period may be gone already.
  const failed = !reply.ok && reply.status !== 404;
  const waiting = findQueued(me.queue, tag.preemptor);
  if (failed || waiting?.gatedBy === 'DefaultPreemption') activate(me.queue, queueContext(me, io), tag.preemptor);
}

function deleteVictim(me: Scheduler, io: Io, tag: VictimTag, victim: ObjectReference): void {
  const path = `/api/v1/namespaces/${victim.namespace}/pods/${victim.name}`;
  if (me.client === undefined) return;
  apiRequest(me.client, io, { method: 'DELETE', path }, { ...tag, scheduler: 'victim-delete' } satisfies VictimTag);
}

function isSameCondition(known: Condition | undefined, condition: Condition): boolean {
  return known?.status === condition.status && known.reason === condition.reason && known.message === condition.message;
}
