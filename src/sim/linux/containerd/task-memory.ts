/** How a shim charges the memory of its tasks to their cgroups. The kernel may then kill any container of the node. */

import {
  type Charged,
  containerBytes,
  nodeMemory,
  type PodMemory,
  usedBytes,
} from '../../k8s/api/protocols/node-memory.ts';
import type { FileChangedEvent } from '../../kernel/events.ts';
import type { Io, Mount } from '../../kernel/io.ts';
import { isWithin } from '../../lib/paths.ts';
import { changeCharge, chargedBytes, endContainer, enforceLimits, podLimitBytes } from '../cgroups/oom-killer.ts';
import { totalMemoryBytes } from '../cgroups/usage.ts';

/** What a task's cgroup is made from. */
export interface MemorySpec {
  readonly container: string;
  readonly podUid: string;
  readonly mounts: readonly Mount[];
  /** What its program uses when idle. */
  readonly memoryBytes: number;
  readonly memoryLimitBytes: number;
  readonly oomScoreAdjust: number;
}

interface Task {
  readonly spec: MemorySpec;
  readonly process: string;
}

interface Shim {
  readonly containerd: string;
  readonly tasks: ReadonlyMap<string, Task>;
  readonly memoryFiles: Map<string, number>;
}

/** `bytes` is all that the process now holds, and `briefBytes` what it has needed on top of that for a moment. */
export type MemoryEvent = { type: 'MEMORY'; container: string; process: string; bytes: number; briefBytes?: number };
export type TaskMemoryEvent = {
  type: 'TASK_MEMORY';
  container: string;
  bytes: number;
  briefBytes: number;
  tmpfsBytes: number;
};

/** @returns undefined if the container has ended */
function chargeOf(io: Io, id: string): Charged | undefined {
  const pod = nodeMemory(io).pods.get(io.self);
  const container = pod?.containers.get(id);
  return pod && container && { pod, container };
}

/** The pod's charges, which include the files on every tmpfs that this task may write to. */
function podOf(me: Shim, io: Io, spec: MemorySpec): PodMemory {
  const { pods } = nodeMemory(io);
  const pod = pods.get(io.self) ?? { uid: spec.podUid, containers: new Map(), leftBytes: 0, killed: new Set() };
  pods.set(io.self, pod);
  watchMemoryFiles(me, io, pod, spec);
  return pod;
}

/** About what runc needs in the pod's cgroup while it sets up a container. */
const RUNC_BYTES = 4 * 2 ** 20;

/** Whether the files that earlier containers have left in memory leave enough of the pod's limit. */
export function leavesRoomToStart(me: Shim, io: Io, spec: MemorySpec): boolean {
  const pod = podOf(me, io, spec);
  return pod.leftBytes < RUNC_BYTES || chargedBytes(pod) + RUNC_BYTES <= (podLimitBytes(io, pod) || Infinity);
}

export function chargeTask(me: Shim, io: Io, { spec, process }: Task): void {
  const [memory, pod] = [nodeMemory(io), podOf(me, io, spec)];
  const { container: id, oomScoreAdjust, memoryBytes: idleBytes } = spec;
  const container = { id, process, oomScoreAdjust, limitBytes: 0, idleBytes, allocated: new Map(), fileBytes: 0 };
  changeCharge(memory, pod, () => pod.containers.set(id, container));
  limitTask(io, spec);
}

export function limitTask(io: Io, { container, memoryLimitBytes }: MemorySpec): void {
  const charged = chargeOf(io, container);
  if (charged === undefined) return;
  charged.container.limitBytes = memoryLimitBytes;
  enforceLimits(io, charged, 'processes');
}

/** @returns whether the OOM killer has ended the task */
export function unchargeTask(io: Io, id: string): boolean {
  const charged = chargeOf(io, id);
  if (charged !== undefined) endContainer(nodeMemory(io), charged);
  return nodeMemory(io).pods.get(io.self)?.killed.delete(id) === true;
}

export function chargeProcess(me: Shim, io: Io, { container, process, bytes, briefBytes = 0 }: MemoryEvent): void {
  const charged = chargeOf(io, container);
  if (charged === undefined) return;
  const hold = (held: number) => () => charged.container.allocated.set(process, held);
  if (briefBytes > 0) {
    changeCharge(nodeMemory(io), charged.pod, hold(bytes + briefBytes));
    enforceLimits(io, charged, 'processes');
  }
  recharge(me, io, charged, 'processes', hold(bytes), briefBytes);
}

/** Frees the memory of a process that has ended, and that of the processes that it has started. */
export function unchargeProcess(me: Shim, io: Io, container: string, process: string): void {
  const charged = chargeOf(io, container);
  const ended = [...(charged?.container.allocated.keys() ?? [])].filter((holder) => isWithin(holder, process));
  if (charged === undefined || ended.length === 0) return;
  recharge(me, io, charged, 'processes', () => {
    for (const holder of ended) charged.container.allocated.delete(holder);
  });
}

/** Tells containerd the new usage, if the container survives it. */
function recharge(
  me: Shim,
  io: Io,
  charged: Charged,
  grown: 'processes' | 'files',
  change: () => void,
  briefBytes = 0,
): void {
  const { pod, container } = charged;
  changeCharge(nodeMemory(io), pod, change);
  enforceLimits(io, charged, grown);
  if (!pod.containers.has(container.id)) return;
  const usage = {
    container: container.id,
    bytes: containerBytes(container),
    briefBytes,
    tmpfsBytes: container.fileBytes,
  };
  io.send(me.containerd, { type: 'TASK_MEMORY', ...usage } satisfies TaskMemoryEvent);
}

/** Files that are on a tmpfs before a container starts count for its pod, but not for the container. */
function watchMemoryFiles(me: Shim, io: Io, pod: PodMemory, { mounts }: MemorySpec): void {
  for (const { source, readOnly } of mounts) {
    const directory = source === undefined || readOnly === true ? undefined : io.tmpfsOf(source);
    if (directory === undefined || me.memoryFiles.has(directory)) continue;
    const bytes = io.diskSpace(directory).usedBytes;
    io.watchFiles(directory);
    me.memoryFiles.set(directory, bytes);
    chargeLeftFiles(io, pod, bytes);
  }
}

/** Files that no container has written can take only the memory that the node has free. */
function chargeLeftFiles(io: Io, pod: PodMemory, addedBytes: number): void {
  const [memory, totalBytes] = [nodeMemory(io), totalMemoryBytes(io.readFile)];
  const freeBytes = totalBytes - usedBytes(memory, totalBytes);
  changeCharge(memory, pod, () => {
    pod.leftBytes = Math.max(0, pod.leftBytes + Math.min(addedBytes, freeBytes));
  });
}

/** Linux charges the container that writes a file on a tmpfs. */
export function chargeFiles(me: Shim, io: Io, { path, writer = '' }: FileChangedEvent): void {
  const [directory, before = 0] = [...me.memoryFiles].find(([tmpfs]) => isWithin(path, tmpfs)) ?? [];
  const pod = nodeMemory(io).pods.get(io.self);
  if (directory === undefined || pod === undefined) return;
  const added = io.diskSpace(directory).usedBytes - before;
  const container = [...pod.containers.values()].find(({ process }) => isWithin(writer, process));
  if (added < 0) freeFiles(me, io, pod, directory, -added);
  else if (container === undefined) chargeLeftFiles(io, pod, added);
  else if (added > 0) growFile(me, io, { pod, container }, path, added);
  me.memoryFiles.set(directory, io.diskSpace(directory).usedBytes);
}

/** If the writer is killed, the file ends where the memory ran out. */
function growFile(me: Shim, io: Io, writer: Charged, path: string, addedBytes: number): void {
  const wanted = writer.container.fileBytes + addedBytes;
  recharge(me, io, writer, 'files', () => {
    writer.container.fileBytes = wanted;
  });
  const lacking = wanted - writer.container.fileBytes;
  const content = lacking > 0 ? io.readFile(path) : undefined;
  const size = Math.max(0, io.fileSize(path) - lacking);
  if (content !== undefined) io.writeFile(path, content.slice(0, size), size);
}

/** It is not known who wrote the freed bytes, so they are taken first from the running containers that may write there. */
function freeFiles(me: Shim, io: Io, pod: PodMemory, directory: string, freedBytes: number): void {
  let rest = freedBytes;
  for (const { spec } of me.tasks.values()) {
    const mayWrite = spec.mounts.some(({ source = '', readOnly }) => isWithin(source, directory) && readOnly !== true);
    const charged = mayWrite ? chargeOf(io, spec.container) : undefined;
    const own = Math.min(rest, charged?.container.fileBytes ?? 0);
    if (charged === undefined || own === 0) continue;
    rest -= own;
    recharge(me, io, charged, 'files', () => {
      charged.container.fileBytes -= own;
    });
  }
  chargeLeftFiles(io, pod, -rest);
}
