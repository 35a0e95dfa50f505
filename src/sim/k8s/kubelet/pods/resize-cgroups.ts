/**
 * The second half of an in-place resize: the pod and its running containers get the allocated resources, in place or by a restart.
 * @source pkg/kubelet/kuberuntime/kuberuntime_manager.go computePodResizeAction, doPodResizeAction
 */

import type { Io } from '../../../kernel/io.ts';
import { objects } from '../../../lib/fields.ts';
import { semanticEqual } from '../../api/equal.ts';
import { aggregateText } from '../../api/field-error.ts';
import type { CgroupLimits, ContainerLimits, ContainerStats, CriResult } from '../../api/protocols/cri.ts';
import { leftBytesOf, nodeMemory } from '../../api/protocols/node-memory.ts';
import { podCgroups } from '../../api/protocols/pod-cgroups.ts';
import { reportLimit } from '../../client/object-limit.ts';
import type { KubeletMemory } from '../memory.ts';
import { recordPodEvent } from '../record.ts';
import { type CriTag, criRequest } from '../runtime.ts';
import { containerLimits, currentPodLimits, podCgroupLimits } from './pod-cgroup.ts';
import {
  clearCondition,
  conditionOf,
  generationOf,
  IN_PROGRESS,
  resizeMessage,
  setCondition,
} from './resize-report.ts';
import { sendToContainer } from './run-pod-chart.ts';
import { type ContainerWorker, containerSpec, isEnding, type PodWorker, podInForce, specifiedGrace } from './worker.ts';

/** A running container that does not have its allocated resources. */
interface Change {
  readonly container: ContainerWorker;
  readonly id: string;
  readonly has: ContainerLimits;
  readonly wants: ContainerLimits;
  readonly restarts: boolean;
}

/**
 * Takes the next step of a resize that is in progress.
 * @param retriesError  also if the last try has failed @param stats  what the containers use, once the runtime has said it
 */
export function resizeCgroups(
  me: KubeletMemory,
  io: Io,
  worker: PodWorker,
  retriesError: boolean,
  stats?: readonly ContainerStats[],
): void {
  const condition = conditionOf(worker, IN_PROGRESS);
  if (condition === undefined || worker.resizeCalls > 0 || isEnding(worker)) return;
  const pod = podInForce(worker);
  const [has, wants] = [currentPodLimits(io, worker), podCgroupLimits(pod)];
  const changes = changesOf(worker, wants);
  for (const { container, restarts } of changes) if (restarts) restart(me, io, worker, container);
  if (changes.some(({ restarts }) => restarts)) return;
  if (changes.length === 0 && semanticEqual(has, wants)) {
    if (worker.containers.some(isStarting)) return;
    clearCondition(me, worker, IN_PROGRESS);
    const message = resizeMessage('completed', pod, generationOf(condition));
    recordPodEvent(me, io, worker, 'Normal', 'ResizeCompleted', message);
    return;
  }
  if (condition.reason === 'Error' && !retriesError) return;
  if (stats === undefined && [{ has, wants }, ...changes].some(lowersMemory)) {
    worker.resizeCalls++;
    const request = { method: 'ListContainerStats', podUid: worker.uid } as const;
    criRequest<'ListContainerStats'>(io, request, { uid: worker.uid, detail: 'resize' }, 10_000);
    return;
  }
  const problem = stats && memoryProblem({ has, wants }, changes, stats, leftBytesOf(nodeMemory(io), worker.uid));
  const hasOwnLimit = ({ container }: Change) =>
    containerSpec(worker.pod, container.name)?.resources?.limits?.['memory'] !== undefined;
  if (problem !== undefined && !changes.filter(lowersMemory).some(hasOwnLimit))
    reportLimit(
      io,
      worker.pod,
      "the OOM kill when only a pod's own memory limit falls below its usage; the resize waits",
    );
  if (problem !== undefined) fail(me, io, worker, problem);
  else apply(me, io, worker, wants, changes);
}

function changesOf(worker: PodWorker, podLimits: CgroupLimits): Change[] {
  const pod = podInForce(worker);
  return worker.containers.flatMap((container) => {
    const { name, current } = container;
    if (current?.state !== 'CONTAINER_RUNNING') return [];
    const spec = containerSpec(pod, name);
    const [has, wants] = [current.config, containerLimits(pod, spec?.resources, podLimits)];
    const differs: Readonly<Record<string, boolean>> = {
      cpu: has.cpuLimitMillis !== wants.cpuLimitMillis || has.cpuRequestMillis !== wants.cpuRequestMillis,
      memory:
        has.memoryLimitBytes !== wants.memoryLimitBytes ||
        (has.memoryRequestBytes ?? wants.memoryRequestBytes) !== wants.memoryRequestBytes,
    };
    if (!differs['cpu'] && !differs['memory'] && semanticEqual(has.pod, wants.pod)) return [];
    const restarts = objects(spec, 'resizePolicy').some(
      (policy) => policy['restartPolicy'] === 'RestartContainer' && differs[String(policy['resourceName'])],
    );
    return { container, id: current.id, has, wants, restarts };
  });
}

/** Its new instance is on the way, perhaps with the resources from before the resize. */
function isStarting({ state, current, replaced, waiting }: ContainerWorker): boolean {
  if (state === 'Creating' || state === 'Starting') return true;
  if (state === 'Running' || state === 'PostStartHook') return current?.state !== 'CONTAINER_RUNNING';
  return state === 'Pulling' && replaced && waiting === undefined;
}

function restart(me: KubeletMemory, io: Io, worker: PodWorker, container: ContainerWorker): void {
  if (container.state !== 'Running') return;
  container.replaced = true;
  const message = `Container ${container.name} resize requires restart`;
  const graceSeconds = specifiedGrace(worker);
  sendToContainer(me, io, worker, container, { type: 'KILL', message, graceSeconds });
}

function apply(me: KubeletMemory, io: Io, worker: PodWorker, limits: CgroupLimits, changes: readonly Change[]): void {
  const cgroup = podCgroups(io).pods.get(worker.uid);
  if (cgroup === undefined) return;
  cgroup.limits = limits;
  for (const { id, container, wants } of changes) {
    worker.resizeCalls++;
    const tag = { uid: worker.uid, container: container.name, detail: JSON.stringify([id, wants]) };
    criRequest<'UpdateContainerResources'>(io, { method: 'UpdateContainerResources', id, ...wants }, tag);
  }
  if (changes.length === 0) resizeCgroups(me, io, worker, false);
}

export function containerResized(
  me: KubeletMemory,
  io: Io,
  worker: PodWorker,
  container: ContainerWorker,
  { detail }: CriTag,
  result: CriResult<'UpdateContainerResources'>,
): void {
  worker.resizeCalls--;
  me.dirty.add(worker.uid);
  const [id, limits]: [string, ContainerLimits] = JSON.parse(detail);
  const { current } = container;
  if (!result.ok) fail(me, io, worker, result.error);
  else if (current?.id === id) container.current = { ...current, config: { ...current.config, ...limits } };
}

/** Continues a resize that lowers a memory limit. */
export function usageMeasured(me: KubeletMemory, io: Io, uid: string, result: CriResult<'ListContainerStats'>): void {
  const worker = me.pods.get(uid);
  if (worker === undefined) return;
  worker.resizeCalls--;
  me.dirty.add(uid);
  const { name, namespace } = worker.pod.metadata;
  if (result.ok) resizeCgroups(me, io, worker, true, result.stats);
  else fail(me, io, worker, `unable to read memory usage for pod "${name}_${namespace}(${uid})"`);
}

function lowersMemory({ has, wants }: Pick<Change, 'has' | 'wants'>): boolean {
  return (wants.memoryLimitBytes || Infinity) < (has.memoryLimitBytes || Infinity);
}

/** Why the lower limits cannot be set yet. As in Kubernetes, each message has the usage of the whole pod. */
function memoryProblem(
  pod: Pick<Change, 'has' | 'wants'>,
  changes: readonly Change[],
  stats: readonly ContainerStats[],
  leftBytes: number,
): string | undefined {
  const total = stats.reduce((sum, { memoryBytes }) => sum + memoryBytes, leftBytes);
  const problem = (who: string, change: Pick<Change, 'has' | 'wants'>, used: number) =>
    lowersMemory(change) && used >= change.wants.memoryLimitBytes
      ? [`attempting to set ${who} memory limit (${change.wants.memoryLimitBytes}) below current usage (${total})`]
      : [];
  const problems = [
    ...problem('pod', pod, total),
    ...changes.flatMap((change) =>
      problem(
        `container "${change.container.name}"`,
        change,
        stats.find(({ id }) => id === change.id)?.memoryBytes ?? 0,
      ),
    ),
  ];
  if (problems.length === 0) return undefined;
  return `cannot decrease memory limits: ${aggregateText(problems)}`;
}

function fail(me: KubeletMemory, io: Io, worker: PodWorker, message: string): void {
  const before = conditionOf(worker, IN_PROGRESS);
  if (before === undefined || before.message === message) return;
  const generation = generationOf(before);
  setCondition(me, io, worker, IN_PROGRESS, generation, { reason: 'Error', message });
  const text = resizeMessage('error', podInForce(worker), generation, message);
  recordPodEvent(me, io, worker, 'Warning', 'ResizeError', text);
}
