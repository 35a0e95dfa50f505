/** How a shim charges the memory of its tasks to their cgroups. The kernel may then kill any container of the node. */

import {
  type Charged,
  containerBytes,
  nodeMemory,
  type PodMemory,
  usedBytes,
} from '../../k8s/api/protocols/node-memory.ts';
import type { Io, Mount } from '../../kernel/io.ts';
import { isWithin } from '../../lib/paths.ts';
import { changeCharge, endContainer, enforceLimits } from '../cgroups/oom-killer.ts';
import { totalMemoryBytes } from '../cgroups/usage.ts';

/** What a task's cgroup is made from. */
export interface MemorySpec {
  readonly container: string;
  readonly podUid: string;
  readonly mounts: readonly Mount[];
  /** What its program uses when idle. */
  readonly memoryBytes: number;
  readonly memoryLimitBytes: number;
  readonly podMemoryLimitBytes?: number;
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

export type TaskMemoryEvent = { type: 'TASK_MEMORY'; container: string; bytes: number; tmpfsBytes: number };

/** @returns undefined if the container has ended */
function chargeOf(io: Io, id: string): Charged | undefined {
  const pod = nodeMemory(io).pods.get(io.self);
  const container = pod?.containers.get(id);
  return pod && container && { pod, container };
}

export function chargeTask(me: Shim, io: Io, { spec, process }: Task): void {
  const memory = nodeMemory(io);
  const pod: PodMemory = memory.pods.get(io.self) ?? {
    uid: spec.podUid,
    limitBytes: 0,
    containers: new Map(),
    leftBytes: 0,
    killed: new Set(),
  };
  memory.pods.set(io.self, pod);
  watchMemoryFiles(me, io, pod, spec);
  const { container: id, oomScoreAdjust, memoryBytes: idleBytes } = spec;
  const container = { id, process, oomScoreAdjust, limitBytes: 0, idleBytes, allocated: new Map(), fileBytes: 0 };
  changeCharge(memory, pod, () => pod.containers.set(id, container));
  limitTask(io, spec);
}

export function limitTask(io: Io, { container, memoryLimitBytes, podMemoryLimitBytes = 0 }: MemorySpec): void {
  const charged = chargeOf(io, container);
  if (charged === undefined) return;
  charged.container.limitBytes = memoryLimitBytes;
  charged.pod.limitBytes = podMemoryLimitBytes;
  enforceLimits(io, charged, 'processes');
}

/** @returns whether the OOM killer has ended the task */
export function unchargeTask(io: Io, id: string): boolean {
  const charged = chargeOf(io, id);
  if (charged !== undefined) endContainer(nodeMemory(io), charged);
  return nodeMemory(io).pods.get(io.self)?.killed.delete(id) === true;
}

/** @param bytes  all that the process now holds */
export function chargeProcess(me: Shim, io: Io, container: string, process: string, bytes: number): void {
  const charged = chargeOf(io, container);
  if (charged !== undefined)
    recharge(me, io, charged, 'processes', () => charged.container.allocated.set(process, bytes));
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
function recharge(me: Shim, io: Io, charged: Charged, grown: 'processes' | 'files', change: () => void): void {
  const { pod, container } = charged;
  changeCharge(nodeMemory(io), pod, change);
  enforceLimits(io, charged, grown);
  if (!pod.containers.has(container.id)) return;
  const usage = { container: container.id, bytes: containerBytes(container), tmpfsBytes: container.fileBytes };
  io.send(me.containerd, { type: 'TASK_MEMORY', ...usage } satisfies TaskMemoryEvent);
}

/** Files that are on a tmpfs before a container starts count for the node, but not against that container's limit. */
function watchMemoryFiles(me: Shim, io: Io, pod: PodMemory, { mounts }: MemorySpec): void {
  for (const { source, readOnly } of mounts) {
    const bytes = source === undefined || readOnly === true ? undefined : io.tmpfsBytes(source);
    if (source === undefined || bytes === undefined || me.memoryFiles.has(source)) continue;
    io.watchFiles(source);
    me.memoryFiles.set(source, bytes);
    chargeLeftFiles(io, pod, bytes);
  }
}

/** A file may be larger than the memory that its writer got before it was killed. */
function chargeLeftFiles(io: Io, pod: PodMemory, addedBytes: number): void {
  const [memory, totalBytes] = [nodeMemory(io), totalMemoryBytes(io.readFile)];
  const freeBytes = totalBytes - usedBytes(memory, totalBytes);
  changeCharge(memory, pod, () => {
    pod.leftBytes = Math.max(0, pod.leftBytes + Math.min(addedBytes, freeBytes));
  });
}

/** Linux charges the container that writes. The writer is not known here, so the first container that may write is charged. */
export function chargeFiles(me: Shim, io: Io, path: string): void {
  for (const [directory, before] of me.memoryFiles) {
    const pod = isWithin(path, directory) ? nodeMemory(io).pods.get(io.self) : undefined;
    const added = pod === undefined ? 0 : (io.tmpfsBytes(directory) ?? 0) - before;
    if (pod === undefined || added === 0) continue;
    me.memoryFiles.set(directory, before + added);
    const mayWrite = ({ spec }: Task) =>
      pod.containers.has(spec.container) &&
      spec.mounts.some(({ source, readOnly }) => source === directory && readOnly !== true);
    const writer = chargeOf(io, [...me.tasks.values()].find(mayWrite)?.spec.container ?? '');
    const own = writer === undefined ? 0 : Math.max(added, -writer.container.fileBytes);
    chargeLeftFiles(io, pod, added - own);
    if (writer === undefined) continue;
    recharge(me, io, writer, 'files', () => {
      writer.container.fileBytes += own;
    });
  }
}
