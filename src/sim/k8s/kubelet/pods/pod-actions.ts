/** Actions of the pod statechart: set up volumes, create the sandbox, start the containers in order, and stop them. */

import type { Io } from '../../../kernel/io.ts';
import { hasDeviceClaims, NO_ALLOCATION } from '../../api/pods/devices.ts';
import { klog } from '../../client/klog.ts';
import type { KubeletConfig } from '../config/config.ts';
import {
  dnsOf,
  hostnameProblem,
  runtimeClassOf,
  runtimeClassProblem,
  sandboxConfig,
} from '../containers/container-config.ts';
import { startTickers } from '../containers/probe-timers.ts';
import { runContainer } from '../containers/run-container-chart.ts';
import { isNeeded, stopInTurn } from '../containers/termination.ts';
import type { KubeletMemory } from '../memory.ts';
import { armRefresh, environmentView, fetchObjects, REFRESH, volumesRead } from '../objects.ts';
import { logSkippedPod, recordPodEvent } from '../record.ts';
import { criRequest } from '../runtime.ts';
import { setTimer } from '../timers.ts';
import { claimsProblem } from '../volumes/mount-checks.ts';
import { unmountsRemotely } from '../volumes/remote-unmount.ts';
import { pullSecrets, setUpVolumes, type VolumeProblem, volumeObjects } from '../volumes/volumes.ts';
import type { PodContext } from './pod.machine.ts';
import { restartsAfter } from './pod-status.ts';
import { sysctlValueProblem } from './sysctls.ts';
import {
  type ContainerEvent,
  type ContainerWorker,
  containerSpec,
  type DelayEvent,
  isAlive,
  isBlockedByPostStart,
  type PodWorker,
  specifiedGrace,
  wantsAllRestarted,
} from './worker.ts';

/** Reads the objects that volumes and image pulls need, then sets up the volumes. */
export function prepareVolumes({ me, io, pod }: PodContext): void {
  const names = [...volumeObjects(pod.pod), ...pullSecrets(pod.pod), ...runtimeClassOf(pod.pod)];
  if (names.length === 0) volumesRead(me, io, pod);
  else fetchObjects(me, io, pod, names);
}

export function runSandbox(context: PodContext): void {
  const { me, io, pod } = context;
  if (pod.sandboxId === '' && needsNoSandbox(pod)) {
    pod.finished = true;
    pod.next.push({ type: 'ALL_DONE' });
    return;
  }
  if (!pod.mounted && !mount(context)) return;
  if (pod.sandboxId !== '') {
    startTickers(me, io, pod);
    pod.next.push({ type: 'SANDBOX_READY' });
    return;
  }
  const network = me.runtimeConditions.find(({ type }) => type === 'NetworkReady');
  if (pod.pod.spec.hostNetwork !== true && network?.status === false) {
    const why = `container runtime network not ready: NetworkReady=false reason:${network.reason} message:${network.message}`;
    recordPodEvent(me, io, pod, 'Warning', 'NetworkNotReady', `network is not ready: ${why}`);
    pod.next.push({ type: 'NETWORK_NOT_READY' });
    return;
  }
  const config = me.config;
  if (config === undefined) return;
  startTickers(me, io, pod);
  // A copied pod got its devices on the original node.
  if (hasDeviceClaims(pod.pod.spec) && me.copy?.pods.includes(pod.uid) !== true) {
    const message = `Failed to prepare dynamic resources: ${NO_ALLOCATION}`;
    recordPodEvent(me, io, pod, 'Warning', 'FailedPrepareDynamicResources', message);
    pod.next.push({ type: 'SANDBOX_FAILED' });
    return;
  }
  const problem = sandboxProblem(context, config);
  if (problem !== undefined) {
    fetchObjects(me, io, pod, runtimeClassOf(pod.pod), REFRESH);
    recordPodEvent(me, io, pod, 'Warning', 'FailedCreatePodSandBox', `Failed to create pod sandbox: ${problem}`);
    pod.next.push({ type: 'SANDBOX_FAILED' });
    return;
  }
  pod.sandboxAttempt++;
  criRequest<'RunPodSandbox'>(
    io,
    { method: 'RunPodSandbox', config: sandboxConfig(io, pod, config) },
    { uid: pod.uid },
  );
}

function sandboxProblem({ me, io, pod }: PodContext, config: KubeletConfig): string | undefined {
  const { resolvConf } = config;
  if (resolvConf !== '' && io.readFile(resolvConf) === undefined)
    return `open ${resolvConf}: no such file or directory`;
  // A dump may lack the RuntimeClass that its pods name, and a standalone kubelet looks up none.
  const missingClass = me.copy === undefined && config.kubeconfig !== '' ? runtimeClassProblem(pod) : undefined;
  return hostnameProblem(pod.pod, config) ?? missingClass ?? sysctlValueProblem(pod.pod);
}

export function sandboxReady(me: KubeletMemory, io: Io, pod: PodWorker): void {
  if (me.config === undefined) return;
  for (const [reason, message] of dnsOf(io, pod.pod, me.config).problems)
    recordPodEvent(me, io, pod, 'Warning', reason, message);
}

/**
 * Stops a sandbox, which frees its address. It keeps the logs of its containers until another sandbox is retired, and as long as it has the
 * newest instance of a container, which holds the restart count.
 * @source pkg/kubelet/kuberuntime/kuberuntime_gc.go evictSandboxes
 */
export function retireSandbox(io: Io, pod: PodWorker, id: string): void {
  pod.oldSandboxes.push(id);
  criRequest<'StopPodSandbox'>(io, { method: 'StopPodSandbox', id }, { detail: 'old' });
  const unused = pod.oldSandboxes
    .slice(0, -1)
    .filter((old) => !pod.containers.some(({ current }) => current?.sandboxId === old));
  for (const old of unused) {
    pod.oldSandboxes.splice(pod.oldSandboxes.indexOf(old), 1);
    criRequest<'RemovePodSandbox'>(io, { method: 'RemovePodSandbox', id: old });
  }
}

/** Checks that the sandbox still exists, because an event about its end may have been missed. */
export function checkSandbox(io: Io, { uid, sandboxId }: PodWorker): void {
  if (sandboxId === '') return;
  criRequest<'PodSandboxStatus'>(io, { method: 'PodSandboxStatus', id: sandboxId }, { uid, detail: sandboxId });
}

/** The sandbox died, and the pod's network and processes with it: the pod needs a new one. */
export function forgetSandbox({ me, io, pod }: PodContext): void {
  recordPodEvent(me, io, pod, 'Normal', 'SandboxChanged', 'Pod sandbox changed, it will be killed and re-created.');
  const old = pod.sandboxId;
  pod.sandboxId = '';
  pod.ip = '';
  pod.additionalIps = [];
  if (old !== '') {
    retireSandbox(io, pod, old);
  }
  for (const container of pod.containers) sendToOwnContainer({ me, io, pod }, container, { type: 'RESET' });
}

/** Sends an event to a container. If its state changes, checks whether the next container can start. */
export function sendToOwnContainer(
  context: PodContext,
  container: ContainerWorker,
  event: ContainerEvent | DelayEvent,
): void {
  if (runContainer({ ...context, container }, event)) progress(context);
}

/**
 * Decides what to start next. Init containers run one after the other; a sidecar lets the next one begin once it has started. Then the main containers start in
 * order, each after the one before it has started or failed to start.
 */
export function progress(context: PodContext): void {
  const { pod } = context;
  if (pod.sandboxId === '' || (pod.state !== 'PodInitializing' && pod.state !== 'Running')) return;
  if (pod.containers.some((container) => container.state === 'Error' && wantsAllRestarted(pod, container)))
    pod.next.push({ type: 'RESTART_ALL' });
  else if (pod.state === 'PodInitializing') continueInitialization(context);
  else startNextContainer(context);
}

function continueInitialization({ me, io, pod }: PodContext): void {
  // A pod that is stuck in its init containers can be debugged.
  for (const container of pod.containers)
    if (container.kind === 'ephemeral' && mayStart(container))
      runContainer({ me, io, pod, container }, firstEvent(pod, container));
  const newest = pod.containers.findLastIndex((container) => container.kind !== 'ephemeral' && !mayStart(container));
  const next = pod.containers.find((container, index) => {
    // A sidecar that has let the next container begin holds nothing up when it crashes later.
    if (container.kind === 'sidecar') return !isInitialized(container) && (index >= newest || mayStart(container));
    return container.kind === 'init' && !isInitialized(container);
  });
  if (next === undefined) pod.next.push({ type: 'INITIALIZED' });
  else if (next.kind === 'init' && next.state === 'Error') {
    pod.finished = true;
    pod.next.push({ type: 'ALL_DONE' });
  } else if (mayStart(next)) sendToOwnContainer({ me, io, pod }, next, { type: 'START' });
}

function startNextContainer({ me, io, pod }: PodContext): void {
  for (const container of pod.containers) {
    if (container.kind === 'init' || container.kind === 'sidecar') continue;
    if (isBeingStarted(container)) return;
    if (!mayStart(container)) continue;
    sendToOwnContainer({ me, io, pod }, container, firstEvent(pod, container));
    return;
  }
  const mains = pod.containers.filter(({ kind }) => kind === 'main');
  if (!pod.finished && mains.every(({ state }) => state === 'Completed' || state === 'Error')) {
    pod.finished = true;
    pod.next.push({ type: 'ALL_DONE' });
  }
}

/** Stops the containers. Those that are being stopped keep their grace period; the runtime is asked again in case it did not answer. */
export function stopContainers(context: PodContext): void {
  const { io, pod } = context;
  io.clearTimer(`pod/${pod.uid}/refresh`);
  for (const container of pod.containers) {
    if (container.termination?.step === 'signal') stopInTurn({ ...context, container });
    else if (STATES_BEFORE_START.has(container.state)) runContainer({ ...context, container }, { type: 'RESET' });
  }
  continueStop(context);
}

/** Stops the running containers, and the sidecars whose turn has come; or the sandbox if none is left. */
export function continueStop({ me, io, pod }: PodContext): void {
  if (pod.stopped) return;
  const running = pod.containers.filter(isAlive);
  if (running.length === 0) pod.next.push({ type: 'CONTAINERS_STOPPED' });
  for (const container of running) {
    const context = { me, io, pod, container };
    const runs = container.state === 'Running' && container.current?.state === 'CONTAINER_RUNNING';
    if (runs || container.state === 'PostStartHook')
      sendToOwnContainer({ me, io, pod }, container, { type: 'KILL', message: '', graceSeconds: graceOf(pod) });
    else if (container.state !== 'Stopping') {
      // It was created but not seen running yet, so its state is relisted first.
      me.relist.add(pod.uid);
      armRelist(me, io);
    } else if (container.termination?.step === 'turn' && !isNeeded(context)) stopInTurn(context);
  }
}

/** At least a second, so that preStop hooks run even after a forced deletion. @source pkg/kubelet/pod_workers.go calculateEffectiveGracePeriod */
function graceOf(worker: PodWorker): number {
  const isGiven = worker.pod.metadata.deletionTimestamp !== undefined || worker.verdict !== undefined;
  return Math.max(1, isGiven ? worker.graceSeconds : specifiedGrace(worker));
}

export function stopSandbox({ io, pod }: PodContext): void {
  criRequest<'StopPodSandbox'>(io, { method: 'StopPodSandbox', id: pod.sandboxId }, { uid: pod.uid });
}

export function awaitRelist({ me, io, pod }: PodContext): void {
  if (pod.stopped) return;
  pod.stopped = true;
  const look = { type: 'POD_TIMER', uid: pod.uid, name: 'SEEN_STOPPED' } as const;
  setTimer(io, `pod/${pod.uid}/look`, untilRelistMs(me, io) * 1_000, look);
}

export function finishStop({ me, io, pod }: PodContext): void {
  pod.finished = true;
  klog(
    io,
    'I',
    'kubelet.go:2529',
    `"Pod has been terminated and does not have container(s) running" pod="${pod.key}" podUID="${pod.uid}"`,
  );
  me.dirty.add(pod.uid);
}

/** Marks the pod for the status manager, which deletes its API object. */
export function confirmEnd({ me, pod }: PodContext): void {
  me.dirty.add(pod.uid);
}

/** Unmounts the volumes. The API object stays until that is done. */
export function cleanedUp(context: PodContext): void {
  if (!unmountsRemotely(context.me, context.io, context.pod.uid)) return;
  context.pod.cleaned = true;
  confirmEnd(context);
}

/** Schedules a relist: at most one per second, and only after an event. */
export function armRelist(me: KubeletMemory, io: Io): void {
  if (me.relistArmed) return;
  me.relistArmed = true;
  setTimer(io, 'relist', untilRelistMs(me, io) * 1_000, { type: 'RELIST' });
}

/** Time until the next relist, of which there is one per second. */
function untilRelistMs(me: KubeletMemory, io: Io): number {
  const sinceMs = io.wallMs() - me.startedAtMs;
  return 1_000 - (((sinceMs % 1_000) + 1_000) % 1_000);
}

/**
 * Whether a pod that lost its sandbox needs no new one, because it has no container left to start: with the restart policy Never, as soon as any container was
 * created; otherwise when all have finished.
 * @source pkg/kubelet/kuberuntime/kuberuntime_manager.go computePodActions
 */
function needsNoSandbox({ pod, containers }: PodWorker): boolean {
  if (pod.spec.restartPolicy === 'Never') return containers.some(({ current }) => current !== undefined);
  return containers
    .filter(({ kind }) => kind === 'main')
    .every(
      ({ name, kind, current }) =>
        current?.state === 'CONTAINER_EXITED' && !restartsAfter(pod, containerSpec(pod, name), kind, current.exitCode),
    );
}

function mount(context: PodContext): boolean {
  const { me, io, pod } = context;
  const failures = tryVolumes(context);
  for (const message of failures) recordPodEvent(me, io, pod, 'Warning', 'FailedMount', message);
  if (failures.length > 0) {
    pod.mountFailures++;
    pod.next.push({ type: 'VOLUMES_FAILED' });
    return false;
  }
  pod.mounted = true;
  pod.mountFailures = 0;
  armRefresh(io, pod);
  return true;
}

/** Sets up the volumes, and logs the first failure. @returns the messages of the events */
function tryVolumes({ me, io, pod }: PodContext): string[] {
  const unusable = claimsProblem(pod);
  if (unusable !== undefined) {
    logSkippedPod(io, pod, unusable);
    return [`Unable to attach or mount volumes: ${unusable}`];
  }
  const problems = setUpVolumes(me, io, pod, environmentView(me, pod));
  if (problems[0] !== undefined && !isBeforeRootCa(pod, problems)) logProblem(io, pod, problems[0]);
  return problems.map(({ volume, operation, error }) => `${operation} failed for volume "${volume}" : ${error}`);
}

/**
 * The first pods of a cluster start a second before the CA ConfigMap that they mount exists. kubeadm creates them later, so a real log has no such error, and
 * here it would look like a fault.
 */
function isBeforeRootCa({ mountFailures }: PodWorker, problems: readonly VolumeProblem[]): boolean {
  return mountFailures < 2 && problems.every(({ error }) => error === 'configmap "kube-root-ca.crt" not found');
}

function logProblem(io: Io, { pod, uid }: PodWorker, { volume, operation, error }: VolumeProblem): void {
  const what = `${operation} failed for volume "${volume}" (UniqueName: "${uid}-${volume}")`;
  klog(
    io,
    'E',
    'nestedpendingoperations.go:348',
    `Operation for "${volume}" failed. Error: ${what} pod "${pod.metadata.name}" (UID: "${uid}") : ${error}`,
  );
}

function isInitialized({ kind, state, started }: ContainerWorker): boolean {
  return kind === 'sidecar' ? started && state === 'Running' : state === 'Completed';
}

/** In a new sandbox, containers start again, except those that run only once. @source pkg/kubelet/kuberuntime/kuberuntime_manager.go computePodActions */
function firstEvent({ pod }: PodWorker, { name, kind, current }: ContainerWorker): ContainerEvent {
  if (current === undefined || current.state === 'CONTAINER_CREATED') return { type: 'START' };
  const hasSucceeded = current.state === 'CONTAINER_EXITED' && current.exitCode === 0;
  const isDone = kind === 'ephemeral' || (hasSucceeded && !restartsAfter(pod, containerSpec(pod, name), kind, 0));
  return { type: isDone ? 'ADOPT' : 'START' };
}

function mayStart({ state }: ContainerWorker): boolean {
  return state === '' || state === 'ContainerCreating';
}

function isBeingStarted(container: ContainerWorker): boolean {
  const { state } = container;
  return state === 'Pulling' || state === 'Creating' || state === 'Starting' || isBlockedByPostStart(container);
}

/** A container in one of these states would go on trying to start. */
const STATES_BEFORE_START: ReadonlySet<string> = new Set([
  'Pulling',
  'ErrImagePull',
  'ImagePullBackOff',
  'ErrImageNeverPull',
  'InvalidImageName',
  'Creating',
  'CreateContainerConfigError',
  'CreateContainerError',
]);
