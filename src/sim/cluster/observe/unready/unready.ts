/**
 * Says which container and which field keep a pod from being Ready. `why`, goals and projects only put its answer into words.
 * It reads the pod's status, and only those Events and logs that belong to the container. It names a field only if they show it.
 */

import type { Pod } from '../../../k8s/api/types.ts';
import { isOver, isTrue } from '../objects.ts';
import { type ContainerCause, type PlacedContainer, type PodCause, type UnreadyCause, wrongValue } from './cause.ts';
import { endCause, hasCrashed } from './ends.ts';
import { probeCause } from './probes.ts';
import { schedulingCause } from './scheduling.ts';
import { startingCause, waitingCause } from './starts.ts';
import { containersOf, type Examined, examined, type Surroundings } from './surroundings.ts';

/** Of several faults, the earlier kind comes first: a container that does not run may be why another one ends or fails its probe. */
const ORDER: readonly UnreadyCause['kind'][] = [
  'noImage',
  'notCreated',
  'ended',
  'killed',
  'initRuns',
  'starting',
  'completed',
  'probeFails',
];

/** @returns undefined if all containers are ready and no readiness gate is closed */
export function unreadyCause(cluster: Surroundings, pod: Pod): UnreadyCause | undefined {
  const containers = containersOf(pod);
  const unready = containers.filter((each) => each.status?.ready !== true && !isFinishedInit(pod, each));
  const isStopped = pod.status?.reason === 'Evicted' || pod.status?.reason === 'DeadlineExceeded';
  if (unready.length === 0 && !isStopped) return gateCause(pod);
  const subject = examined(cluster, pod);
  if (!pod.spec.nodeName) return schedulingCause(subject);
  const hasStatuses = containers.some(({ status }) => status !== undefined);
  if (isStopped || (pod.status?.reason && !hasStatuses)) return stoppedCause(subject);
  const isInitAtWork = unready.some((each) => each.list === 'initContainers' && !awaitsItsTurn(each));
  const causes = unready
    .filter((each) => !(isInitAtWork && awaitsItsTurn(each)))
    .map((each) => containerCause(subject, each));
  return causes.sort(
    (a, b) =>
      ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind) ||
      Number(b.mistake !== undefined) - Number(a.mistake !== undefined) ||
      Number(b.message !== '') - Number(a.message !== ''),
  )[0];
}

function containerCause(subject: Examined, container: PlacedContainer): ContainerCause | PodCause {
  const { running, waiting } = container.status?.state ?? {};
  const reason = waiting?.reason ?? '';
  // A container that cannot start alternates between the reason of its failed start and CrashLoopBackOff, and its cause is the same.
  const isBetweenRuns = ['', 'CrashLoopBackOff', 'RunContainerError', 'PodInitializing'].includes(reason);
  const ended = isBetweenRuns && (!running || hasCrashed(subject, container)) && endCause(subject, container);
  if (ended) return ended;
  if (running)
    return isPlainInit(container) ? { kind: 'initRuns', container, message: '' } : probeCause(subject, container);
  const isStarting = ['', 'ContainerCreating', 'PodInitializing'].includes(reason);
  return isStarting
    ? startingCause(subject, waiting)
    : waitingCause(subject, container, reason, waiting?.message ?? '');
}

function isPlainInit({ list, spec }: PlacedContainer): boolean {
  return list === 'initContainers' && spec.restartPolicy !== 'Always';
}

/** The kubelet stops the sidecars of a pod that has ended. */
function isFinishedInit(pod: Pod, container: PlacedContainer): boolean {
  if (isPlainInit(container)) return container.status?.state?.terminated?.exitCode === 0;
  return container.list === 'initContainers' && isOver(pod);
}

function awaitsItsTurn({ status }: PlacedContainer): boolean {
  return status?.state?.waiting?.reason === 'PodInitializing';
}

function stoppedCause({ pod, events }: Examined): PodCause {
  const { reason = '', message = '' } = pod.status ?? {};
  const warning = events.findLast((event) => event.reason === reason);
  return { kind: 'stopped', reason, message, warning };
}

function gateCause(pod: Pod): PodCause | undefined {
  const gates = pod.spec.readinessGates ?? [];
  const index = gates.findIndex(({ conditionType }) => !isTrue(pod, conditionType));
  const condition = gates[index]?.conditionType;
  if (condition === undefined) return undefined;
  const message = pod.status?.conditions?.find(({ type }) => type === 'Ready')?.message ?? '';
  return { kind: 'gated', condition, message, mistake: wrongValue(['readinessGates', index, 'conditionType']) };
}
