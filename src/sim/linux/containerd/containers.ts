/** Lifecycle of a container in containerd: create, start, stop, remove, and recover after a restart. */

import {
  type ContainerConfig,
  type CriRequestOf,
  outputPathOf,
  type SandboxConfig,
} from '../../k8s/api/protocols/cri.ts';
import { podCgroups } from '../../k8s/api/protocols/pod-cgroups.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import { SECOND } from '../../lib/units.ts';
import { appArmorProblem } from '../container/confinement.ts';
import { profileProblem, readFilter, verdictOn } from '../container/seccomp.ts';
import type { ContainerdEvent, ContainerdMemory, ShimTask } from './containerd.machine.ts';
import {
  type ContainerdDisk,
  containerdDisk,
  containersIn,
  findImage,
  newId,
  rootfs,
  type StoredContainer,
  sandboxesOfPod,
} from './containerd-state.ts';
import { failed, notify, ok } from './cri-responses.ts';
import { detach } from './exec.ts';
import { imageRegistry } from './images.ts';
import { mountProblem } from './mount-problem.ts';
import { stopSandboxIfEmpty } from './sandbox-end.ts';
import { withSandboxFiles } from './sandbox-files.ts';
import type { ShimEvent } from './shim.machine.ts';
import { startLimits } from './start-limits.ts';
import { containerUser, taskLimits, taskSpec } from './task-spec.ts';
import { tellUnenforced } from './unenforced.ts';

const RUNC_CREATE =
  'failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed';
const RUNC = `${RUNC_CREATE}: unable to start container process: error during container init`;

export function createContainer(io: Io, call: CallId, sandboxId: string, config: ContainerConfig): void {
  const disk = containerdDisk(io);
  const sandbox = disk.sandboxes.get(sandboxId);
  if (sandbox === undefined) {
    failed(io, call, 'NotFound', `failed to find sandbox id "${sandboxId}": sandbox "${sandboxId}": not found`);
    return;
  }
  if (findImage(disk, config.imageRef) === undefined) {
    failed(io, call, 'NotFound', `failed to resolve image "${config.imageRef}": image "${config.imageRef}": not found`);
    return;
  }
  const taken = nameProblem(disk, sandbox.config, config);
  if (taken !== undefined) {
    failed(io, call, 'Unknown', taken);
    return;
  }
  const armorError = appArmorProblem(io, config);
  if (armorError !== undefined) {
    failed(io, call, 'Unknown', armorError);
    return;
  }
  const { seccompProfile } = config;
  const profileError = seccompProfile === undefined ? undefined : profileProblem(io, seccompProfile);
  if (profileError !== undefined) {
    failed(io, call, 'Unknown', `failed to create containerd container: ${profileError}`);
    return;
  }
  const container: StoredContainer = {
    id: newId(io),
    sandboxId,
    podUid: sandbox.config.uid,
    config: Object.freeze(withSandboxFiles(io, sandbox, config)),
    state: 'CONTAINER_CREATED',
    createdAtMs: io.wallMs(),
    startedAtMs: 0,
    finishedAtMs: 0,
    exitCode: 0,
    reason: '',
    message: '',
    process: '',
    memoryBytes: 0,
    user: containerUser(findImage(disk, config.imageRef)?.name, config.user, imageRegistry(io)),
  };
  disk.containers.set(container.id, container);
  let siblings = disk.bySandbox.get(sandboxId);
  if (siblings === undefined) {
    siblings = new Set();
    disk.bySandbox.set(sandboxId, siblings);
  }
  siblings.add(container.id);
  ok(io, call, { id: container.id });
}

/**
 * A container keeps its name until it is removed. The name lacks the sandbox's attempt, so it is taken in all sandboxes of the pod.
 * @source containerd internal/cri/server/helpers.go makeContainerName
 */
function nameProblem(disk: ContainerdDisk, pod: SandboxConfig, config: ContainerConfig): string | undefined {
  const nameOf = ({ name, namespace, uid }: SandboxConfig, container: ContainerConfig) =>
    `${container.name}_${name}_${namespace}_${uid}_${container.attempt}`;
  const name = nameOf(pod, config);
  const owner = sandboxesOfPod(disk, pod.uid)
    .flatMap((sandbox) => containersIn(disk, sandbox).filter((other) => nameOf(sandbox.config, other.config) === name))
    .at(0);
  return owner && `failed to reserve container name "${name}": name "${name}" is reserved for "${owner.id}"`;
}

export function startContainer(me: ContainerdMemory, io: Io, call: CallId, id: string): void {
  const disk = containerdDisk(io);
  const container = disk.containers.get(id);
  const sandbox = container === undefined ? undefined : disk.sandboxes.get(container.sandboxId);
  if (container === undefined || sandbox === undefined) {
    failed(io, call, 'NotFound', `an error occurred when try to find container "${id}": not found`);
    return;
  }
  if (container.state !== 'CONTAINER_CREATED') {
    const error = `container is in ${container.state} state`;
    failed(io, call, 'Unknown', `failed to set starting state for container "${id}": ${error}`);
    return;
  }
  if (!sandbox.ready) {
    failed(io, call, 'Unknown', `sandbox container "${sandbox.id}" is not running`);
    return;
  }
  if (/^[^/]/.test(container.config.workingDir)) {
    startFailed(me, io, container, call, `${RUNC_CREATE}: Cwd must be an absolute path: unknown`);
    return;
  }
  const image = imageRegistry(io).lookUp(findImage(disk, container.config.imageRef)?.name ?? '');
  const problem = image.ok ? mountProblem(io, container, image.image) : undefined;
  const spec = problem ?? taskSpec(io, disk, container, sandbox, imageRegistry(io));
  const { namespace, name, uid } = sandbox.config;
  if (image.ok)
    for (const text of startLimits(container.config, image.image, typeof spec === 'string' ? spec : undefined))
      io.meetLimit(text, { object: { kind: 'Pod', namespace, name, uid } });
  if (typeof spec === 'string') {
    startFailed(me, io, container, call, `${RUNC}: ${spec}: unknown`);
    return;
  }
  container.memoryBytes = spec.memoryBytes;
  const { seccompProfile } = container.config;
  // runc applies the profile before it starts the container's program.
  if (seccompProfile !== undefined && verdictOn(readFilter(io, seccompProfile), 'execve') === 'refuses') {
    const error = `failed to start containerd task "${id}": cannot start a stopped process: unknown`;
    startFailed(me, io, container, call, error);
    return;
  }
  tellUnenforced(io, sandbox, container, spec);
  me.starts.set(id, call);
  io.send(sandbox.shim, { type: 'START_TASK', spec } satisfies ShimEvent);
}

export function taskStarted(me: ContainerdMemory, io: Io, id: string, process: string): void {
  const container = containerdDisk(io).containers.get(id);
  // The start was cancelled: the task is about to be killed.
  if (container === undefined || container.state === 'CONTAINER_EXITED') return;
  container.state = 'CONTAINER_RUNNING';
  container.startedAtMs = io.wallMs();
  container.process = process;
  const call = me.starts.get(id);
  me.starts.delete(id);
  if (call !== undefined) ok(io, call, {});
  notify(me, io, { type: 'CONTAINER_STARTED', podUid: container.podUid, id });
}

/** A stand-in reports what is not simulated. */
export function reportStandIn(me: ContainerdMemory, io: Io, id: string, message: string): void {
  const container = containerdDisk(io).containers.get(id);
  if (container === undefined) return;
  container.notSimulated = message;
  notify(me, io, { type: 'CONTAINER_CHANGED', podUid: container.podUid, id });
}

/**
 * The client of a StartContainer call disconnected or gave up before the shim answered: the start fails, and the task is killed if it still starts.
 * @source containerd internal/cri/server/container_start.go
 */
export function cancelStart(me: ContainerdMemory, io: Io, call: CallId): void {
  const id = [...me.starts].find(([, waiting]) => waiting === call)?.[0];
  const disk = containerdDisk(io);
  const container = id === undefined ? undefined : disk.containers.get(id);
  if (id === undefined || container === undefined) return;
  me.starts.delete(id);
  io.send(disk.sandboxes.get(container.sandboxId)?.shim ?? '', {
    type: 'KILL_TASK',
    container: id,
    signal: 'SIGKILL',
  } satisfies ShimEvent);
  startFailed(me, io, container, undefined, `failed to start containerd task "${id}": context canceled`);
}

export function taskFailed(me: ContainerdMemory, io: Io, id: string, error: string): void {
  const container = containerdDisk(io).containers.get(id);
  const call = me.starts.get(id);
  me.starts.delete(id);
  if (container !== undefined) startFailed(me, io, container, call, `${RUNC}: ${error}: unknown`);
}

export function taskEnded(
  me: ContainerdMemory,
  io: Io,
  task: {
    readonly container: string;
    readonly exitCode: number;
    readonly oomKilled: boolean;
    readonly finishedAtMs: number;
  },
): void {
  const container = containerdDisk(io).containers.get(task.container);
  if (container === undefined || container.state === 'CONTAINER_EXITED') return;
  const reason = task.oomKilled ? 'OOMKilled' : task.exitCode === 0 ? 'Completed' : 'Error';
  if (task.oomKilled) countOomKill(io, container);
  ended(me, io, container, task.exitCode, reason, task.finishedAtMs);
}

/** The container's cgroup disappears with it, but those above it keep the count. */
function countOomKill(io: Io, { podUid }: StoredContainer): void {
  const { pods, oomKills } = podCgroups(io);
  const pod = pods.get(podUid);
  if (pod === undefined) return;
  pod.oomKills++;
  oomKills[pod.qosClass]++;
}

/** The shim died: kill what it ran. The real exit status is lost, so it becomes 255. */
export function containerLost(me: ContainerdMemory, io: Io, id: string): void {
  const container = containerdDisk(io).containers.get(id);
  if (container?.state !== 'CONTAINER_RUNNING') return;
  io.kill(container.process, 'SIGKILL');
  ended(me, io, container, 137, 'Error', io.wallMs());
}

export function stopContainer(me: ContainerdMemory, io: Io, call: CallId, id: string, timeoutSeconds: number): void {
  const disk = containerdDisk(io);
  const container = disk.containers.get(id);
  if (container === undefined) {
    // StopContainer succeeds for a container that does not exist.
    ok(io, call, {});
    return;
  }
  if (container.state !== 'CONTAINER_RUNNING') {
    ok(io, call, {});
    return;
  }
  const waiting = me.stops.get(id);
  if (waiting === undefined) me.stops.set(id, [call]);
  else waiting.push(call);
  const shim = disk.sandboxes.get(container.sandboxId)?.shim ?? '';
  if (timeoutSeconds <= 0) {
    io.send(shim, { type: 'KILL_TASK', container: id, signal: 'SIGKILL' } satisfies ShimEvent);
    return;
  }
  if (waiting === undefined) io.send(shim, { type: 'KILL_TASK', container: id, signal: 'SIGTERM' } satisfies ShimEvent);
  // With several StopContainer calls, the shortest timeout applies.
  const deadline = io.now + timeoutSeconds * SECOND;
  if (deadline >= (me.stopDeadlines.get(id) ?? Number.MAX_SAFE_INTEGER)) return;
  me.stopDeadlines.set(id, deadline);
  io.setTimer(`stop/${id}`, timeoutSeconds * SECOND, { type: 'STOP_TIMEOUT', container: id } satisfies ContainerdEvent);
}

/** The grace period is over: send SIGKILL. */
export function stopTimedOut(io: Io, id: string): void {
  const disk = containerdDisk(io);
  const container = disk.containers.get(id);
  if (container?.state !== 'CONTAINER_RUNNING') return;
  io.send(disk.sandboxes.get(container.sandboxId)?.shim ?? '', {
    type: 'KILL_TASK',
    container: id,
    signal: 'SIGKILL',
  } satisfies ShimEvent);
}

export function updateContainer(io: Io, call: CallId, request: CriRequestOf<'UpdateContainerResources'>): void {
  const { method: _method, id, ...limits } = request;
  const disk = containerdDisk(io);
  const container = disk.containers.get(id);
  if (container === undefined) {
    failed(io, call, 'NotFound', `failed to find container: container "${id}": not found`);
    return;
  }
  container.config = Object.freeze({ ...container.config, ...limits });
  const shim = disk.sandboxes.get(container.sandboxId)?.shim ?? '';
  io.send(shim, {
    type: 'UPDATE_TASK',
    container: id,
    limits: taskLimits(limits, container.sandboxId),
  } satisfies ShimEvent);
  ok(io, call, {});
}

export function removeContainer(me: ContainerdMemory, io: Io, id: string): string | undefined {
  const disk = containerdDisk(io);
  const container = disk.containers.get(id);
  if (container === undefined) return undefined;
  if (container.state === 'CONTAINER_RUNNING') return `container "${id}" is running, stop it first`;
  disk.containers.delete(id);
  disk.bySandbox.get(container.sandboxId)?.delete(id);
  const sandbox = disk.sandboxes.get(container.sandboxId);
  if (sandbox !== undefined) {
    io.removeLog(outputPathOf(sandbox.config, container));
    io.send(sandbox.shim, { type: 'DELETE_TASK', container: id } satisfies ShimEvent);
  }
  io.removeTree(rootfs(id));
  io.dropDisk(rootfs(id));
  notify(me, io, { type: 'CONTAINER_DELETED', podUid: container.podUid, id });
  return undefined;
}

/** Marks the pods of shims that did not answer in time as dead. */
export function recoverContainers(me: ContainerdMemory, io: Io): void {
  const disk = containerdDisk(io);
  for (const sandbox of disk.sandboxes.values()) {
    if (!sandbox.ready || me.shims.has(sandbox.id)) continue;
    sandbox.ready = false;
    for (const id of disk.bySandbox.get(sandbox.id) ?? []) {
      const container = disk.containers.get(id);
      if (container?.state !== 'CONTAINER_RUNNING') continue;
      // Processes that outlived their shim are killed.
      io.kill(container.process, 'SIGKILL');
      ended(me, io, container, 255, 'Unknown', io.wallMs());
    }
  }
}

/** After a restart of containerd, a shim reports the state of its tasks. */
export function shimReported(me: ContainerdMemory, io: Io, sandbox: string, tasks: readonly ShimTask[]): void {
  me.shims.add(sandbox);
  const disk = containerdDisk(io);
  const reported = new Set<string>();
  for (const task of tasks) {
    reported.add(task.container);
    if (!task.running) taskEnded(me, io, task);
    else if (disk.containers.get(task.container)?.state === 'CONTAINER_CREATED')
      taskStarted(me, io, task.container, task.process);
  }
}

function startFailed(
  me: ContainerdMemory,
  io: Io,
  container: StoredContainer,
  call: CallId | undefined,
  error: string,
): void {
  container.state = 'CONTAINER_EXITED';
  container.finishedAtMs = io.wallMs();
  container.exitCode = 128;
  container.reason = 'StartError';
  container.message = error;
  if (call !== undefined) failed(io, call, 'Unknown', error);
  notify(me, io, { type: 'CONTAINER_STOPPED', podUid: container.podUid, id: container.id });
}

function ended(
  me: ContainerdMemory,
  io: Io,
  container: StoredContainer,
  exitCode: number,
  reason: string,
  finishedAtMs: number,
): void {
  container.state = 'CONTAINER_EXITED';
  container.exitCode = exitCode;
  container.reason = reason;
  container.finishedAtMs = finishedAtMs;
  container.process = '';
  io.clearTimer(`stop/${container.id}`);
  for (const call of me.stops.get(container.id) ?? []) ok(io, call, {});
  me.stops.delete(container.id);
  me.stopDeadlines.delete(container.id);
  detach(me, io, container.id);
  notify(me, io, { type: 'CONTAINER_STOPPED', podUid: container.podUid, id: container.id });
  stopSandboxIfEmpty(me, io, container.sandboxId);
}
