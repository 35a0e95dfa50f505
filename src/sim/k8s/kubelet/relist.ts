/**
 * Reads container states from the runtime: a full list at start, then runtime events, and a relist at most once a second after a change.
 * @source pkg/kubelet/pleg/generic.go, pkg/kubelet/pod_container_deletor.go
 */

import type { Io } from '../../kernel/io.ts';
import { SECOND } from '../../lib/units.ts';
import type { ContainerEvent, CriContainer, CriResult, Sandbox } from '../api/protocols/cri.ts';
import { logDirectory, terminationLog } from './containers/container-config.ts';
import { refusalIn } from './containers/refusals.ts';
import { RESTARTING_ALL } from './containers/restart-policy.ts';
import type { Adopted, KubeletMemory } from './memory.ts';
import { armRelist, continueStop, retireSandbox } from './pods/pod-actions.ts';
import { stopForRestart } from './pods/restart-all.ts';
import { sendToContainer, sendToPod, settle } from './pods/run-pod-chart.ts';
import { type ContainerWorker, containerSpec, type PodWorker } from './pods/worker.ts';
import { recordContainerEvent } from './record.ts';
import { criRequest } from './runtime.ts';
import { setTimer } from './timers.ts';

const HOUSEKEEPING_US = 2 * SECOND;
/** In these states, a pod replaces a sandbox that has stopped. */
const STATES_WITH_SANDBOX: ReadonlySet<string> = new Set(['PodInitializing', 'Running', 'RestartingContainers']);

/** Handles one event of the runtime's event stream. */
export function runtimeEvent(me: KubeletMemory, io: Io, item: ContainerEvent): void {
  if (item.type === 'MANUAL_SANDBOX_STARTED') {
    armHousekeeping(io, item.podUid, item.id);
    return;
  }
  const pod = me.pods.get(item.podUid);
  if (pod === undefined) return;
  if (item.type === 'SANDBOX_STOPPED') {
    if (item.id === pod.sandboxId) sandboxStopped(io, pod);
    return;
  }
  if (item.type === 'CONTAINER_DELETED') return;
  me.relist.add(item.podUid);
  armRelist(me, io);
}

/** The states of a pod's containers decide whether it gets a new sandbox. The last relist may lack an instance or its exit, so they are listed first. */
export function sandboxStopped(io: Io, { uid, sandboxId, state }: PodWorker): void {
  if (STATES_WITH_SANDBOX.has(state))
    criRequest<'ListContainers'>(io, { method: 'ListContainers', podUid: uid }, { uid, detail: sandboxId });
}

/** Continues `sandboxStopped`. No container hears of its exit, because it would restart in the old sandbox. */
export function listedWithoutSandbox(
  me: KubeletMemory,
  io: Io,
  pod: PodWorker,
  result: CriResult<'ListContainers'>,
): void {
  if (!STATES_WITH_SANDBOX.has(pod.state)) return;
  if (result.ok) recordInstances(io, pod, result.containers);
  sendToPod(me, io, pod, { type: 'SANDBOX_GONE' });
}

function armHousekeeping(io: Io, uid: string, sandbox: string): void {
  setTimer(io, `housekeeping/${sandbox}`, HOUSEKEEPING_US, { type: 'HOUSEKEEPING', uid, sandbox });
}

/** Removes a sandbox that no pod uses, once the kubelet knows all its pods. @source pkg/kubelet/kubelet_pods.go HandlePodCleanups */
export function removeStraySandbox(me: KubeletMemory, io: Io, uid: string, id: string): void {
  if (me.config?.kubeconfig !== '' && !me.informers.pods.synced) armHousekeeping(io, uid, id);
  else if (me.pods.get(uid)?.sandboxId !== id)
    criRequest<'StopPodSandbox'>(io, { method: 'StopPodSandbox', id }, { detail: `remove/${id}` });
}

export function relist(me: KubeletMemory, io: Io): void {
  me.relistArmed = false;
  for (const uid of me.relist)
    if (me.pods.has(uid)) criRequest<'ListContainers'>(io, { method: 'ListContainers', podUid: uid }, { uid });
  me.relist.clear();
}

/** Updates a pod from the current list of its containers. */
export function containersListed(me: KubeletMemory, io: Io, pod: PodWorker, result: CriResult<'ListContainers'>): void {
  if (!result.ok) {
    me.relist.add(pod.uid);
    armRelist(me, io);
    return;
  }
  for (const worker of pod.containers) {
    const instances = instancesOf(result.containers, worker.name);
    const newest = instances[0];
    if (newest === undefined) continue;
    for (const old of instances.slice(2)) {
      if (old.state !== 'CONTAINER_EXITED') continue;
      criRequest<'RemoveContainer'>(io, { method: 'RemoveContainer', id: old.id });
      io.removeFile(terminationLog(pod.uid, worker.name, old.config.attempt));
    }
    observe(me, io, pod, worker, newest, instances[1]);
  }
  if (pod.state === 'Terminating') {
    continueStop({ me, io, pod });
    settle(me, io, pod);
  } else if (pod.state === 'RestartingContainers') {
    stopForRestart({ me, io, pod });
    settle(me, io, pod);
  }
}

/** Groups the sandboxes that were there before the kubelet started by the UID of their pod. */
export function sandboxesByPod(sandboxes: readonly Sandbox[]): Map<string, Adopted> {
  const adopted = new Map<string, Adopted>();
  for (const sandbox of sandboxes) {
    const known = adopted.get(sandbox.config.uid);
    adopted.set(sandbox.config.uid, { sandboxes: [...(known?.sandboxes ?? []), sandbox], containers: [] });
  }
  return adopted;
}

export function addContainers(adopted: Map<string, Adopted>, containers: readonly CriContainer[]): void {
  for (const container of containers) {
    const known = adopted.get(container.podUid);
    if (known !== undefined)
      adopted.set(container.podUid, { sandboxes: known.sandboxes, containers: [...known.containers, container] });
  }
}

/** Hands a new pod worker the containers of its pod that already exist. */
export function adoptInto(me: KubeletMemory, io: Io, pod: PodWorker, adopted: Adopted): void {
  const ready = adopted.sandboxes.find(({ state }) => state === 'SANDBOX_READY');
  const newest = [...adopted.sandboxes].sort((a, b) => b.config.attempt - a.config.attempt)[0];
  pod.sandboxAttempt = newest?.config.attempt ?? -1;
  const byAge = [...adopted.sandboxes].sort((a, b) => a.config.attempt - b.config.attempt);
  recordInstances(io, pod, adopted.containers);
  for (const { id } of byAge) if (id !== ready?.id) retireSandbox(io, pod, id);
  if (ready !== undefined) {
    pod.sandboxId = ready.id;
    pod.ip = ready.ip;
    pod.additionalIps = ready.additionalIps ?? [];
  } else if (pod.pod.status?.phase === 'Succeeded' || pod.pod.status?.phase === 'Failed') {
    // A pod that has ended keeps showing its last address.
    [pod.ip = '', ...pod.additionalIps] = (pod.pod.status.podIPs ?? []).map(({ ip }) => ip);
  }
  for (const worker of pod.containers) {
    const { current } = worker;
    if (current === undefined) continue;
    // Containers of an old sandbox start again in the new one, with their restart count kept.
    if (ready !== undefined && current.sandboxId === ready.id) sendToContainer(me, io, pod, worker, { type: 'ADOPT' });
    else worker.attempt = current.config.attempt;
  }
}

function recordInstances(io: Io, pod: PodWorker, containers: readonly CriContainer[]): void {
  for (const worker of pod.containers) {
    const [current, previous] = instancesOf(containers, worker.name);
    if (current === undefined) continue;
    worker.current = withMessage(io, pod, worker, current);
    worker.previous = previous && withMessage(io, pod, worker, previous);
  }
}

function observe(
  me: KubeletMemory,
  io: Io,
  pod: PodWorker,
  worker: ContainerWorker,
  newest: CriContainer,
  previous: CriContainer | undefined,
): void {
  const before = worker.current;
  reportStandIn(me, io, pod, worker, newest);
  if (before?.id === newest.id && before.state === newest.state) {
    if (newest.notSimulated !== undefined) worker.current = { ...before, notSimulated: newest.notSimulated };
    return;
  }
  worker.current = withMessage(io, pod, worker, newest);
  const known = [before, worker.previous].find((one) => one?.id === previous?.id && one?.state === 'CONTAINER_EXITED');
  worker.previous =
    previous === undefined ? removedWithAll(worker, before) : (known ?? withMessage(io, pod, worker, previous));
  me.dirty.add(pod.uid);
  if (newest.state === 'CONTAINER_RUNNING') sendToContainer(me, io, pod, worker, { type: 'RUNNING' });
  else if (newest.state === 'CONTAINER_EXITED') sendToContainer(me, io, pod, worker, { type: 'EXITED' });
}

/** A container removed by `RestartAllContainers` is missing in the runtime's list, so its last state comes from the kubelet's memory. */
function removedWithAll({ previous }: ContainerWorker, before: CriContainer | undefined): CriContainer | undefined {
  return [before, previous].find((container) => container?.reason === RESTARTING_ALL);
}

/** Records an event about what the stand-in does not simulate, so that `kubectl describe` shows it: once per container, not per restart. */
function reportStandIn(me: KubeletMemory, io: Io, pod: PodWorker, worker: ContainerWorker, newest: CriContainer): void {
  const { notSimulated, config } = newest;
  if (notSimulated === undefined || worker.current?.notSimulated !== undefined || config.attempt > 0) return;
  recordContainerEvent(me, io, pod, worker, 'Normal', 'NotSimulated', notSimulated);
}

/**
 * Newest first, by attempt, because the node's clock may have changed between two of them.
 * The runtime refuses a repeated attempt, but a session from 1.4.0 or earlier may hold one.
 */
function instancesOf(containers: readonly CriContainer[], name: string): CriContainer[] {
  return containers
    .filter(({ config }) => config.name === name)
    .sort((a, b) => b.config.attempt - a.config.attempt || b.createdAtMs - a.createdAtMs);
}

/** Adds the termination message: the content of the termination log, or the last lines of the container's log. */
function withMessage(io: Io, pod: PodWorker, worker: ContainerWorker, container: CriContainer): CriContainer {
  if (container.state !== 'CONTAINER_EXITED' || container.message !== '') return container;
  const spec = containerSpec(pod.pod, worker.name);
  let message = io.readFile(terminationLog(pod.uid, worker.name, container.config.attempt)) ?? '';
  const lastLines = (count: number) =>
    io
      .readLog(`${logDirectory(pod.pod)}/${container.config.logPath}`)
      .slice(-count)
      .map(({ text, isPartial }) => (isPartial ? text : `${text}\n`))
      .join('');
  if (message === '' && container.exitCode !== 0) {
    if (spec?.terminationMessagePolicy === 'FallbackToLogsOnError') message = lastLines(80).slice(-2_048);
    // A failure that a real cluster would not have must say so. A higher status means that a signal ended the container.
    else if (container.exitCode < 128) message = refusalIn(lastLines(5)) ?? '';
  }
  // The end of the file counts, and all containers of a pod share 12 KiB.
  const share = Math.floor(12_288 / pod.containers.length);
  return message === '' ? container : { ...container, message: message.slice(-4_096).slice(0, share) };
}
