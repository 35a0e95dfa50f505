/**
 * Computes a pod's status from its containers and probes. Pure.
 * @source pkg/kubelet/kubelet_pods.go generateAPIPodStatus, pkg/kubelet/status/generate.go, status_manager.go
 */

import { formatTime } from '../../../lib/time/time.ts';
import { podQosClass } from '../../api/pods/pod-resources.ts';
import type { CgroupLimits, CriContainer, CriImage } from '../../api/protocols/cri.ts';
import type { Condition, Container, ContainerState, ContainerStatus, Pod, PodStatus } from '../../api/types.ts';
import { canRestartAll, RESTARTING_ALL, restarts } from '../containers/restart-policy.ts';
import { podPhase } from './pod-phase.ts';
import { containerResources, podResources } from './resource-status.ts';
import {
  type ContainerWorker,
  containerSpec,
  isBlockedByPostStart,
  type PodWorker,
  runtimeState,
  type WaitingReason,
} from './worker.ts';

export interface StatusView {
  readonly hostIps: readonly string[];
  readonly nowMs: number;
  readonly cgroup: CgroupLimits;
  readonly images: readonly CriImage[];
}

/** Whether a container that is not running must be started (again). */
export function shouldRestart(pod: Pod, container: Container | undefined, { kind, current }: ContainerWorker): boolean {
  if (pod.metadata.deletionTimestamp !== undefined) return false;
  if (current === undefined || current.state === 'CONTAINER_CREATED') return true;
  if (current.state !== 'CONTAINER_EXITED') return false;
  if (kind === 'ephemeral') return false;
  return restartsAfter(pod, container, kind, current.exitCode);
}

/** Whether the restart policy demands a restart after this exit code. */
export function restartsAfter(pod: Pod, container: Container | undefined, kind: string, exitCode: number): boolean {
  if (kind === 'sidecar') return true;
  // A successful init container never restarts by itself, even if a restart rule matches.
  if (kind === 'init' && exitCode === 0) return false;
  return restarts(pod, container, exitCode);
}

export function podStatus(worker: PodWorker, view: StatusView): PodStatus {
  const status = observedStatus(worker, view);
  // A pod may have succeeded before the verdict, while it still waited for its volumes after a restart of the kubelet.
  const isEnded = worker.verdict?.phase === 'Failed' && !worker.rejected && status.phase !== 'Succeeded';
  const isCutShort = status.phase === 'Pending' || isEnded;
  return worker.state === 'Terminated' && isCutShort && !worker.isStatic ? abandoned(status) : status;
}

/**
 * A pod that is deleted or evicted before its containers have run ends as Failed. A Job with a failure policy waits for that.
 * @source pkg/kubelet/status/status_manager.go TerminatePod
 */
function abandoned(status: PodStatus): PodStatus {
  const isInitialized = status.conditions?.some((each) => each.type === 'Initialized' && each.status === 'True');
  const message = 'The container could not be located when the pod was terminated';
  const terminated = { exitCode: 137, reason: 'ContainerStatusUnknown', message };
  const end = (each: ContainerStatus) => (each.state?.terminated ? each : { ...each, state: { terminated } });
  const { containerStatuses = [], initContainerStatuses: init } = status;
  // Init containers whose turn has not come keep waiting.
  const reached = init?.findLastIndex(({ state, lastState }) => !state?.waiting || lastState?.terminated) ?? 0;
  return {
    ...status,
    phase: 'Failed',
    ...(init && { initContainerStatuses: init.map((each, at) => (at <= Math.max(0, reached) ? end(each) : each)) }),
    containerStatuses: isInitialized ? containerStatuses.map(end) : containerStatuses,
  };
}

function observedStatus(worker: PodWorker, view: StatusView): PodStatus {
  const { pod } = worker;
  const old = worker.status ?? pod.status;
  const generation = pod.metadata.generation;
  if (worker.rejected) return rejectedStatus(worker, old);
  const initContainerStatuses = statusesOf(worker, view, (kind) => kind === 'init' || kind === 'sidecar');
  const containerStatuses = statusesOf(worker, view, (kind) => kind === 'main');
  const ephemeral = statusesOf(worker, view, (kind) => kind === 'ephemeral');
  const all = [...initContainerStatuses, ...containerStatuses];
  const isTerminal = worker.finished || worker.verdict !== undefined || worker.state === 'Terminated';
  let phase: string = podPhase(pod, all, isTerminal && !worker.isStatic);
  // While a container is replaced, the pod stays Running.
  if (worker.containers.some(({ kind, replaced }) => replaced && kind === 'main') && !isTerminal) phase = 'Running';
  if (worker.verdict !== undefined) phase = worker.verdict.phase;
  // The pod in the informer's cache may be older than the last report.
  const before = old?.phase === 'Succeeded' ? old.phase : (pod.status?.phase ?? old?.phase);
  if (before === 'Failed' || before === 'Succeeded') phase = before;
  // The scheduler counts a pod as gone once its phase is Failed or Succeeded, so a deleted pod keeps its phase until the kubelet has freed its resources.
  else if (before !== undefined && worker.state === 'Terminating' && !isTerminal) phase = before;
  const conditions = conditionsOf(worker, all, phase, old?.conditions ?? [], view.nowMs, generation);
  // A pod that has finished or failed is no longer Ready, but keeps its phase until its containers and its sandbox have stopped.
  if (isTerminal && worker.state !== 'Terminated') phase = old?.phase ?? phase;
  const verdict = worker.verdict?.phase === phase ? worker.verdict : undefined;
  const keeps = old?.phase === phase ? old : undefined;
  const reason = verdict?.reason ?? keeps?.reason;
  const message = verdict?.message ?? keeps?.message;
  const toIps = (addresses: readonly string[]) => addresses.map((ip) => ({ ip }));
  const [hostIP = ''] = view.hostIps;
  const podIps = pod.spec.hostNetwork === true ? view.hostIps : [worker.ip, ...worker.additionalIps];
  const [podIP = ''] = podIps;
  const hasIp = podIP !== '' && worker.sandboxAttempt >= 0;
  return {
    ...(generation === undefined ? {} : { observedGeneration: generation }),
    phase,
    conditions,
    ...(message === undefined || message === '' ? {} : { message }),
    ...(reason === undefined || reason === '' ? {} : { reason }),
    hostIP,
    hostIPs: toIps(view.hostIps),
    ...(hasIp ? { podIP, podIPs: toIps(podIps) } : {}),
    startTime: old?.startTime ?? formatTime(worker.startedAtMs),
    ...(initContainerStatuses.length === 0 ? {} : { initContainerStatuses }),
    containerStatuses,
    ...(ephemeral.length === 0 ? {} : { ephemeralContainerStatuses: ephemeral }),
    qosClass: pod.status?.qosClass ?? podQosClass(pod),
    ...podResources(worker, phase, old, view.cgroup),
  };
}

/** The pod never started, so its status consists of the reason for the rejection. @source pkg/kubelet/kubelet.go rejectPod */
function rejectedStatus({ pod, verdict, startedAtMs }: PodWorker, old: PodStatus | undefined): PodStatus {
  const { generation } = pod.metadata;
  return {
    ...(generation === undefined ? {} : { observedGeneration: generation }),
    phase: 'Failed',
    conditions: (pod.status?.conditions ?? []).filter(({ type }) => !OWN_CONDITIONS.has(type)),
    ...(verdict && { reason: verdict.reason, message: verdict.message }),
    startTime: old?.startTime ?? formatTime(startedAtMs),
    qosClass: pod.status?.qosClass ?? podQosClass(pod),
  };
}

function statusesOf(worker: PodWorker, view: StatusView, wanted: (kind: string) => boolean): ContainerStatus[] {
  const statuses = worker.containers
    .filter((container) => wanted(container.kind))
    .map(
      (container) =>
        statusBefore(worker, container) ?? lastStatus(worker, container) ?? containerStatus(worker, container, view),
    );
  // Init containers keep their order; the others are sorted by name.
  if (!wanted('init')) statuses.sort((a, b) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0));
  return statuses;
}

/** The previous status of a container whose change is not reported yet; undefined if the current one is reported. */
function statusBefore(worker: PodWorker, container: ContainerWorker): ContainerStatus | undefined {
  const isReplaced = isBetweenInstances(worker, container);
  const isKept =
    worker.state === 'Terminating' ? endsBeforeOthers(worker, container) : worker.containers.some(isBlockedByPostStart);
  if (!isKept && !isReplaced) return undefined;
  const { initContainerStatuses = [], containerStatuses = [] } = worker.status ?? {};
  const before = [...initContainerStatuses, ...containerStatuses].find(({ name }) => name === container.name);
  // The exit is not reported: unless the restart policy restarts the container, the API server would refuse every later status.
  if (isReplaced) return before && { ...before, ready: false };
  // A postStart hook delays only the report that containers run.
  if (worker.state !== 'Terminating') return before?.state?.running === undefined ? before : undefined;
  return before && container.probes.get('readiness')?.result === false ? { ...before, ready: false } : before;
}

/** The container was killed to be replaced, and its next instance has neither started nor failed to. */
export function isBetweenInstances(
  { state }: PodWorker,
  { replaced, current, reportedWaiting }: ContainerWorker,
): boolean {
  return state === 'Running' && replaced && current?.state !== 'CONTAINER_RUNNING' && reportedWaiting === undefined;
}

/** What the API knows about an exited container that the runtime has removed. @source pkg/kubelet/kubelet_pods.go convertToAPIContainerStatuses */
function lastStatus({ pod }: PodWorker, { current, name }: ContainerWorker): ContainerStatus | undefined {
  if (current !== undefined) return undefined;
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  return [...initContainerStatuses, ...containerStatuses].find(
    (status) => status.name === name && status.state?.terminated !== undefined,
  );
}

/** While a pod terminates, exited containers are still reported as running until all have exited: `2/2 Terminating`. */
function endsBeforeOthers({ containers }: PodWorker, { current }: ContainerWorker): boolean {
  return (
    current?.state === 'CONTAINER_EXITED' && containers.some((other) => other.current?.state === 'CONTAINER_RUNNING')
  );
}

function containerStatus(
  { pod, containers, granted }: PodWorker,
  worker: ContainerWorker,
  { images }: StatusView,
): ContainerStatus {
  const spec = containerSpec(pod, worker.name);
  const { current, previous, reportedWaiting: waiting } = worker;
  let state: ContainerState;
  let lastState: ContainerState = {};
  if (current === undefined) {
    const hasInit = containers.some(({ kind }) => kind === 'init' || kind === 'sidecar');
    state = {
      waiting: waiting === undefined ? { reason: hasInit ? 'PodInitializing' : 'ContainerCreating' } : named(waiting),
    };
  } else if (current.reason === RESTARTING_ALL) {
    state = { waiting: { reason: current.reason, message: current.message } };
    lastState = endedState(current);
  } else {
    state = runtimeState(current, formatTime);
    if (previous !== undefined) lastState = endedState(previous);
    if (waiting !== undefined && current.state !== 'CONTAINER_RUNNING' && shouldRestart(pod, spec, worker)) {
      if (state.terminated !== undefined) lastState = state;
      state = { waiting: named(waiting) };
    }
  }
  // The prober skips ephemeral containers, so they are never started or ready.
  const isProbed = worker.kind !== 'ephemeral';
  const isRunning = isProbed && state.running !== undefined;
  const isDone = worker.kind === 'init' && state.terminated?.exitCode === 0;
  const image = current === undefined ? undefined : images.find(({ id }) => id === current.config.imageRef);
  return {
    name: worker.name,
    state,
    lastState,
    // An init container is ready once it has succeeded, a sidecar while it runs.
    ready: worker.kind === 'init' ? isDone : isRunning && worker.ready,
    restartCount: Math.max(0, current?.config.attempt ?? worker.attempt) + (current?.reason === RESTARTING_ALL ? 1 : 0),
    image: image?.repoTags[0] ?? spec?.image ?? '',
    imageID: current === undefined ? '' : (image?.repoDigests[0] ?? current.config.imageRef),
    ...(current === undefined ? {} : { containerID: `containerd://${current.id}` }),
    ...(isProbed && { started: isRunning && worker.started }),
    ...resourcesOf(granted?.get(worker.name) ?? spec?.resources, current),
    ...mountsOf(spec),
  };
}

/** The runtime knows nothing about a removed container, so its times are missing. */
function endedState(container: CriContainer): ContainerState {
  const { exitCode, reason, message } = container;
  return reason === RESTARTING_ALL
    ? { terminated: { exitCode, reason, message } }
    : runtimeState(container, formatTime);
}

function named({ reason, message }: WaitingReason) {
  return message === '' ? { reason } : { reason, message };
}

function resourcesOf(resources: Container['resources'], current: CriContainer | undefined): object {
  if (current === undefined) return {};
  return {
    ...containerResources(resources, current),
    ...(current.startedAtMs === 0 ? {} : { user: { linux: linuxUser(current) } }),
  };
}

function linuxUser({ user }: CriContainer): object {
  const { uid, gid, groups } = user ?? { uid: 0, gid: 0, groups: [0] };
  return { gid, supplementalGroups: groups, uid };
}

function mountsOf(spec: Container | undefined): object {
  if (spec?.volumeMounts === undefined || spec.volumeMounts.length === 0) return {};
  return {
    volumeMounts: spec.volumeMounts.map(({ name, mountPath, readOnly, recursiveReadOnly = 'Disabled' }) => ({
      name,
      mountPath,
      ...(readOnly === true
        ? { readOnly: true, recursiveReadOnly: recursiveReadOnly === 'Disabled' ? 'Disabled' : 'Enabled' }
        : {}),
    })),
  };
}

/** Condition types that only the kubelet writes once a pod is bound. */
export const OWN_CONDITIONS: ReadonlySet<string> = new Set([
  'PodReadyToStartContainers',
  'Initialized',
  'Ready',
  'ContainersReady',
  'PodScheduled',
  'PodResizePending',
  'PodResizeInProgress',
  'AllContainersRestarting',
]);

type ConditionWithoutTimes = Pick<Condition, 'type' | 'status' | 'reason' | 'message'>;

function conditionsOf(
  worker: PodWorker,
  statuses: readonly ContainerStatus[],
  phase: string,
  old: readonly Condition[],
  nowMs: number,
  generation: number | undefined,
): Condition[] {
  const { pod } = worker;
  // A disruption is reported together with the final phase, which ends the conditions of a resize.
  const extra = worker.extraConditions.filter(
    ({ type }) => (type === 'DisruptionTarget') === (worker.state === 'Terminated'),
  );
  const foreign = (pod.status?.conditions ?? []).filter(
    ({ type }) => !OWN_CONDITIONS.has(type) && !extra.some((own) => own.type === type),
  );
  const containersReady = containersReadyCondition(worker, statuses, phase);
  const own: ConditionWithoutTimes[] = [
    sandboxCondition(worker),
    initializedCondition(worker, statuses, phase, old),
    readyCondition(pod, containersReady, foreign),
    containersReady,
    { type: 'PodScheduled', status: 'True' },
    ...(canRestartAll(pod) ? [allRestartingCondition(worker, phase)] : []),
  ];
  return [
    ...foreign,
    ...extra,
    ...own.map((condition) => {
      const before = old.find(({ type }) => type === condition.type);
      const isSame = before?.status === condition.status && before.lastTransitionTime !== undefined;
      return {
        type: condition.type,
        ...(generation === undefined ? {} : { observedGeneration: generation }),
        status: condition.status,
        lastProbeTime: null,
        lastTransitionTime: isSame ? before.lastTransitionTime : formatTime(nowMs),
        ...(condition.reason === undefined ? {} : { reason: condition.reason }),
        ...(condition.message === undefined ? {} : { message: condition.message }),
      };
    }),
  ];
}

/** @source pkg/kubelet/status/generate.go GeneratePodReadyToStartContainersCondition */
function sandboxCondition({ sandboxId, oldSandboxes, state }: PodWorker): ConditionWithoutTimes {
  const type = 'PodReadyToStartContainers';
  if (sandboxId !== '' && state !== 'Terminated') return { type, status: 'True' };
  const message = sandboxId === '' && oldSandboxes.length === 0 ? 'no pod sandbox exists' : 'pod sandbox is not ready';
  return { type, status: 'False', reason: 'PodSandboxNotReady', message };
}

function containersReadyCondition(
  worker: PodWorker,
  statuses: readonly ContainerStatus[],
  phase: string,
): ConditionWithoutTimes {
  const type = 'ContainersReady';
  if (phase === 'Succeeded') return { type, status: 'False', reason: 'PodCompleted' };
  if (phase === 'Failed') return { type, status: 'False', reason: 'PodFailed' };
  const unready = worker.containers
    .filter(({ kind }) => kind === 'sidecar' || kind === 'main')
    .filter(({ name }) => statuses.find((status) => status.name === name)?.ready !== true)
    .map(({ name }) => name);
  if (unready.length === 0) return { type, status: 'True' };
  return {
    type,
    status: 'False',
    reason: 'ContainersNotReady',
    message: `containers with unready status: [${unready.join(' ')}]`,
  };
}

function readyCondition(
  pod: Pod,
  containersReady: ConditionWithoutTimes,
  conditions: readonly Condition[],
): ConditionWithoutTimes {
  if (containersReady.status !== 'True') return { ...containersReady, type: 'Ready' };
  const messages: string[] = [];
  for (const { conditionType } of pod.spec.readinessGates ?? []) {
    const gate = conditions.find(({ type }) => type === conditionType);
    if (gate === undefined)
      messages.push(`corresponding condition of pod readiness gate "${conditionType}" does not exist.`);
    else if (gate.status !== 'True')
      messages.push(`the status of pod readiness gate "${conditionType}" is not "True", but ${gate.status}`);
  }
  if (messages.length === 0) return { type: 'Ready', status: 'True' };
  return { type: 'Ready', status: 'False', reason: 'ReadinessGatesNotReady', message: messages.join(', ') };
}

/** @source pkg/kubelet/status/generate.go GenerateAllContainersRestartingCondition */
function allRestartingCondition({ state }: PodWorker, phase: string): ConditionWithoutTimes {
  const type = 'AllContainersRestarting';
  if (phase === 'Succeeded') return { type, status: 'False', reason: 'PodCompleted' };
  if (phase === 'Failed') return { type, status: 'False', reason: 'PodFailed' };
  if (state !== 'RestartingContainers') return { type, status: 'False' };
  const message = 'container exited with restart policy rule';
  return { type, status: 'True', reason: 'RestartAllContainersStarted', message };
}

function initializedCondition(
  worker: PodWorker,
  statuses: readonly ContainerStatus[],
  phase: string,
  old: readonly Condition[],
): ConditionWithoutTimes {
  const type = 'Initialized';
  if (phase === 'Succeeded') return { type, status: 'True', reason: 'PodCompleted' };
  if (
    worker.containers.some(({ kind, current }) => kind === 'main' && current !== undefined && current.startedAtMs > 0)
  )
    return { type, status: 'True' };
  const incomplete = worker.containers
    .filter(({ kind }) => kind === 'init' || kind === 'sidecar')
    .filter(({ name, kind }) => {
      const status = statuses.find((candidate) => candidate.name === name);
      return kind === 'sidecar' ? status?.started !== true : status?.ready !== true;
    })
    .map(({ name }) => name);
  // A pod stays initialized while its init containers run again.
  if (incomplete.length === 0 || old.some((each) => each.type === type && each.status === 'True'))
    return { type, status: 'True' };
  return {
    type,
    status: 'False',
    reason: 'ContainersNotInitialized',
    message: `containers with incomplete status: [${incomplete.join(' ')}]`,
  };
}
