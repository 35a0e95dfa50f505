/** Tells what a finding may be waiting for. That chooses words and how far to look; whether it ends, only the copy shows. */

import { objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import type { KubeEvent, KubeObject, Pod } from '../../../../sim/k8s/api/types.ts';
import { wallMs } from '../../../../sim/kernel/kernel.ts';
import { parseTime } from '../../../../sim/lib/time/time.ts';
import { MILLISECOND } from '../../../../sim/lib/units.ts';
import { lastChangeUs } from '../../changes/past-inputs.ts';
import type { Finding, Investigation, Kind } from '../../core/finding.ts';
import { objectOf, objectsLike } from '../../core/object-refs.ts';
import { lastEvent } from '../../readers/owners.ts';

/** These tell what is going on, and call nothing a fault. */
export const PROGRESS = new Set<Kind>([
  'pulls',
  'pullWaits',
  'awaitsProbe',
  'podStarts',
  'initRuns',
  'isGoing',
  'podStops',
  'notServing',
  'noLease',
  'volumesNotReady',
  'provesItself',
]);
/** Waits whose length the user has chosen. */
export const TIMER = new Set<Kind>(['awaitsProbe', 'podStops', 'provesItself']);
const FAILED_ATTEMPT = new Set<Kind>([
  'containerEnds',
  'probeKills',
  'componentSays',
  'lastLogged',
  'podsRefused',
  'jobsRefused',
  'jobGaveUp',
]);

/** Whether its rule has worked out when it ends, which may be later than the copy runs. */
export function hasKnownEnd({ kind, isRemark }: Finding): boolean {
  return kind === 'earlyTokens' && isRemark === true;
}

/** Whether an attempt has failed. Probes fail during any start, and the scheduler tries again as soon as something changes. */
export function awaitsRetry(context: Investigation, found: Finding): boolean {
  const isFailure = (reason: string) => /Back[Oo]ff|Failed(?!Scheduling)/.test(reason);
  if (FAILED_ATTEMPT.has(found.kind)) return true;
  const object = PROGRESS.has(found.kind) ? undefined : objectOf(context.state, found.subject);
  return object !== undefined && lastEvent(context, object, ({ reason = '' }) => isFailure(reason)) !== '';
}

/** Pods, Jobs, rollouts, claims, deletions and a node's pressure have timers of their own, which may be long. */
const MAY_BE_SLOW = new Set<Kind>([
  'podNotReady',
  'flaps',
  'podWaits',
  'podUnscheduled',
  'stillRuns',
  'jobFails',
  'isRenewed',
  'unbound',
  'podGoing',
  'nodePressure',
  'says',
  'keepsSaying',
]);

export function mayTakeMinutes(context: Investigation, found: Finding): boolean {
  return PROGRESS.has(found.kind) || MAY_BE_SLOW.has(found.kind) || awaitsRetry(context, found);
}

/** Whether the attempt that decides it is yet to come, which may be later than any back-off of the kubelet. */
export function isUndecided(context: Investigation, found: Finding): boolean {
  const objects = () => objectsLike(context.state, found.subject);
  if (found.kind === 'podsRefused') return objects().some((each) => !hasRetried(context, each));
  return found.kind === 'podNotReady' && objects().some((each) => isInFirstStart(each as Pod));
}

/** Whether a controller has been refused since the last change. Its back-off grows to 1000 s. */
function hasRetried(context: Investigation, { metadata: { namespace, uid } }: KubeObject): boolean {
  const { state } = context;
  const replicaSets = objectsOf(state, 'replicasets', namespace).filter(({ metadata }) =>
    metadata.ownerReferences?.some((owner) => owner.uid === uid),
  );
  const creators = [uid, ...replicaSets.map(({ metadata }) => metadata.uid)];
  const changedMs = wallMs(state, 'laptop') - (state.now - lastChangeUs(context)) / MILLISECOND;
  return (objectsOf(state, 'events', namespace) as (KubeEvent & KubeObject)[]).some(
    ({ reason, involvedObject, lastTimestamp }) =>
      reason === 'FailedCreate' &&
      creators.some((each) => each === involvedObject.uid) &&
      (parseTime(lastTimestamp) ?? 0) > changedMs,
  );
}

/** A startup probe may fail as often as its threshold allows. */
function isInFirstStart({ status }: Pod): boolean {
  return (status?.containerStatuses ?? []).some(
    ({ state, started, restartCount }) => state?.running !== undefined && started === false && !restartCount,
  );
}
