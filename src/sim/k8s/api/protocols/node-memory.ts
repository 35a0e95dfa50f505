/** The memory that a node's kernel has charged to pods. The shims write it, and the kubelet reads it, as cAdvisor reads the cgroups. */

/** Memory that the node's kernel, systemd, containerd and the kubelet use. */
export const SYSTEM_BYTES = 311_427_072;

export interface ContainerMemory {
  readonly id: string;
  /** Its main process. */
  readonly process: string;
  readonly oomScoreAdjust: number;
  /** 0: no limit. */
  limitBytes: number;
  /** What its program uses when idle. */
  readonly idleBytes: number;
  /** Process → what it has allocated beyond that. */
  readonly allocated: Map<string, number>;
  /** What it has written to tmpfs. */
  fileBytes: number;
}

export interface PodMemory {
  readonly uid: string;
  /** The running ones, by id. */
  readonly containers: Map<string, ContainerMemory>;
  /** Files on a tmpfs that no running container has written. They still count for the pod. */
  leftBytes: number;
  /** The containers that the OOM killer has killed, until the shim has seen their exit. */
  readonly killed: Set<string>;
}

/** A running container with its pod. */
export interface Charged {
  readonly pod: PodMemory;
  readonly container: ContainerMemory;
}

/** A pod has been evicted, or has lost a container, because the node was short of memory. Only `why` reads this. */
export interface MemoryShortage {
  readonly podUid: string;
  /** The id of the container that the kernel has killed; absent for an eviction. */
  readonly container?: string;
  /** UID → bytes that each pod used at that moment. */
  readonly usage: ReadonlyMap<string, number>;
}

export interface NodeMemory {
  /** By the process id of the pod's shim. */
  readonly pods: Map<string, PodMemory>;
  /** The sum of `podBytes`, so that a check of the whole node need not add it up. */
  podsBytes: number;
  /** The newest comes last. */
  readonly shortages: MemoryShortage[];
  /** The process that gets a `SystemOom` when the whole node has run out of memory. */
  oomWatcher?: string;
}

export type SystemOom = { readonly type: 'SYSTEM_OOM'; readonly victim: string; readonly pid: number };

/** Its name in the state of the kernel. */
export const NODE_MEMORY = 'memory';
const MAX_SHORTAGES = 100;
const PAGE_BYTES = 4_096;

export function nodeMemory(io: { linux<T>(name: string, fresh: () => T): T }): NodeMemory {
  return io.linux<NodeMemory>(NODE_MEMORY, () => ({ pods: new Map(), podsBytes: 0, shortages: [] }));
}

/** A very small machine keeps half of its memory for pods, so that it can still run some. */
export function systemBytes(totalBytes: number): number {
  return Math.min(SYSTEM_BYTES, totalBytes / 2);
}

/** What the system and all pods use. */
export function usedBytes(memory: NodeMemory | undefined, totalBytes: number): number {
  return systemBytes(totalBytes) + (memory?.podsBytes ?? 0);
}

/** The memory of a container's processes, which a kill frees. */
export function residentBytes({ idleBytes, allocated }: ContainerMemory): number {
  return [...allocated.values()].reduce((sum, bytes) => sum + bytes, idleBytes);
}

export function containerBytes(container: ContainerMemory): number {
  return residentBytes(container) + container.fileBytes;
}

/** The kernel charges whole pages. */
export function pagedBytes(bytes: number): number {
  return Math.ceil(bytes / PAGE_BYTES) * PAGE_BYTES;
}

export function podBytes({ containers, leftBytes }: PodMemory): number {
  const parts = [leftBytes, ...[...containers.values()].map(containerBytes)];
  return parts.reduce((sum, bytes) => sum + pagedBytes(bytes), 0);
}

/** The files in memory that the ended containers of a pod have left. */
export function leftBytesOf(memory: NodeMemory | undefined, uid: string): number {
  return [...(memory?.pods.values() ?? [])].reduce(
    (sum, pod) => sum + (pod.uid === uid ? pagedBytes(pod.leftBytes) : 0),
    0,
  );
}

/** By the pod's UID. */
export function usageByPod({ pods }: NodeMemory): Map<string, number> {
  const usage = new Map<string, number>();
  for (const pod of pods.values()) usage.set(pod.uid, (usage.get(pod.uid) ?? 0) + podBytes(pod));
  return usage;
}

export function noteShortage({ shortages }: NodeMemory, shortage: MemoryShortage): void {
  if (shortages.push(shortage) > MAX_SHORTAGES) shortages.shift();
}
