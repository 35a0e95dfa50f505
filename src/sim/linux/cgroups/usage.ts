/** Memory and CPU time of a machine and its processes, from the counters that the kubelet reports to `kubectl top`. */

import { NODE_MEMORY, type NodeMemory, usedBytes } from '../../k8s/api/protocols/node-memory.ts';
import { SWAPS } from '../../kernel/files/swap.ts';
import type { ProcessInfo } from '../../kernel/io.ts';
import type { Host } from '../../kernel/state.ts';
import type { ProcessUsage } from '../../sh/host.ts';
import { containerConfigOf } from '../container/container-process.ts';
import type { CgroupMachine } from './tree.ts';

export const MEMINFO = '/proc/meminfo';

/** Resident memory of the programs outside of containers, which `SYSTEM_BYTES` stands for together with the kernel. */
const SYSTEM_KB: Readonly<Record<string, number>> = { systemd: 12_544, containerd: 52_480, kubelet: 88_320 };
const OTHER_PROGRAM_KB = 9_216;
/** The system's own files in /run. */
const RUN_KB = 1_200;
/** Of a machine that does not state its memory. */
const USUAL_TOTAL_KB = 4_030_000;

/** Rounds up to whole pages, as containerd's statistics do. */
const kilobytes = (bytes: number) => Math.ceil(bytes / 4_096) * 4;

/** `nodeMemory` for code that runs outside of a process. */
export function memoryOfHost(host: Host | undefined): NodeMemory | undefined {
  return host?.linux.get(NODE_MEMORY) as NodeMemory | undefined;
}

/** The stored /proc/meminfo has only the machine's size. */
export function totalMemoryBytes(readFile: CgroupMachine['readFile']): number {
  return 1_024 * Number(/MemTotal:\s+(\d+)/.exec(readFile(MEMINFO) ?? '')?.[1] ?? USUAL_TOTAL_KB);
}

/** Files on a tmpfs count as cache, but are not available. @source linux:fs/proc/meminfo.c */
export function meminfoText(memory: NodeMemory | undefined, readFile: CgroupMachine['readFile']): string {
  const total = totalMemoryBytes(readFile) / 1_024;
  const used = Math.min(total, kilobytes(usedBytes(memory, total * 1_024)));
  const files = [...(memory?.pods.values() ?? [])]
    .flatMap(({ leftBytes, containers }) => [leftBytes, ...[...containers.values()].map(({ fileBytes }) => fileBytes)])
    .reduce((sum, bytes) => sum + kilobytes(bytes), RUN_KB);
  const shared = Math.min(used, files);
  const reclaimable = Math.round((total - used) / 3);
  const swap = (readFile(SWAPS) ?? '').split('\n').reduce((sum, row) => sum + (Number(row.split(/\s+/)[2]) || 0), 0);
  return Object.entries({
    MemTotal: total,
    MemFree: total - used - reclaimable,
    MemAvailable: total - used,
    Buffers: 0,
    Cached: reclaimable + shared,
    SwapCached: 0,
    Active: used,
    Inactive: reclaimable,
    'Active(anon)': used,
    'Inactive(anon)': 0,
    'Active(file)': 0,
    'Inactive(file)': reclaimable,
    Unevictable: 0,
    Mlocked: 0,
    SwapTotal: swap,
    SwapFree: swap,
    Dirty: 0,
    Writeback: 0,
    AnonPages: used - shared,
    Mapped: 0,
    Shmem: shared,
    Slab: 0,
    SReclaimable: 0,
    SUnreclaim: 0,
    CommitLimit: Math.floor(total / 2) + swap,
    Committed_AS: used,
    AnonHugePages: 0,
    HugePages_Total: 0,
    HugePages_Free: 0,
    HugePages_Rsvd: 0,
    HugePages_Surp: 0,
    Hugepagesize: 2_048,
    Hugetlb: 0,
  })
    .map(
      ([name, amount]) =>
        `${name}:${String(amount).padStart(23 - name.length)}${name.startsWith('HugePages_') ? '' : ' kB'}\n`,
    )
    .join('');
}

/** By process id. Memory is measured for a whole container: it counts for its first program that is no shell, or else for its main process. */
export function processUsage({
  containerd,
  processes,
}: Pick<CgroupMachine, 'containerd' | 'processes'>): Map<string, ProcessUsage> {
  const all = processes();
  const residentKbOf = ({ id, program, config }: ProcessInfo) => {
    const container = containerd?.containers.get(containerConfigOf(config)?.container ?? '');
    if (container === undefined) return SYSTEM_KB[program] ?? OTHER_PROGRAM_KB;
    const server = all.find(
      (one) => one.program !== 'busybox' && containerConfigOf(one.config)?.container === container.id,
    );
    const isHolder = id === (server?.id ?? container.process);
    return isHolder ? kilobytes(container.memoryBytes - (container.tmpfsBytes ?? 0)) : undefined;
  };
  return new Map(
    all.map((info) => {
      const { id, cpuUs, isBusy, startedAt } = info;
      return [id, { cpuUs, isBusy, startedAt, residentKb: residentKbOf(info) }];
    }),
  );
}
