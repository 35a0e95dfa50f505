/** What Linux logs about an OOM kill, without its stack trace and its tables. @source linux:mm/oom_kill.c dump_header, oom_kill_process */

import { type Charged, nodeMemory, type SystemOom } from '../../k8s/api/protocols/node-memory.ts';
import { containerScope, KUBEPODS, podCgroups, podSlice } from '../../k8s/api/protocols/pod-cgroups.ts';
import type { Io, ProcessInfo } from '../../kernel/io.ts';
import { baseName } from '../../lib/paths.ts';
import { hostRow } from '../container/container-processes.ts';

/** A limit that applies to a container. `pods` is the cgroup of all pods: the node without what is reserved. */
export interface MemoryLimit {
  readonly of: 'container' | 'pod' | 'pods' | 'node';
  readonly bytes: number;
  readonly excessBytes: number;
}

interface OomKill {
  readonly limit: MemoryLimit;
  /** The container whose allocation has failed. */
  readonly taker: Charged;
  readonly victim: Charged;
  /** Of the victim. */
  readonly residentBytes: number;
}

/** What a process has mapped without using it: its program, libraries and stack. */
const MAPPED_KB = 3_584;
const NAME_LENGTH = 15;

export function reportKill(io: Io, { limit, taker, victim, residentBytes }: OomKill): void {
  const processes = io.processes();
  const { name, pid, uid } = largestProcess(processes, victim);
  const isNode = limit.of === 'node';
  const scope = cgroupOf(io, victim, 'container');
  const flags = isNode ? '0x140dca(GFP_HIGHUSER_MOVABLE|__GFP_COMP|__GFP_ZERO)' : '0xcc0(GFP_KERNEL)';
  const where = `nodemask=(null),cpuset=${baseName(cgroupOf(io, taker, 'container'))},mems_allowed=0`;
  const constraint = isNode ? `NONE,${where},global_oom` : `MEMCG,${where},oom_memcg=${cgroupOf(io, taker, limit.of)}`;
  const [kb, limitKb] = [4 * Math.floor(residentBytes / 4_096), 4 * Math.floor(limit.bytes / 4_096)];
  const sizes = `total-vm:${kb + MAPPED_KB}kB, anon-rss:${kb}kB, file-rss:0kB, shmem-rss:0kB`;
  const tablesKb = 4 * Math.ceil((kb + MAPPED_KB) / 2_048);
  const lines = [
    `${largestProcess(processes, taker).name} invoked oom-killer: gfp_mask=${flags}, order=0, oom_score_adj=${taker.container.oomScoreAdjust}`,
    ...(isNode ? [] : [`memory: usage ${limitKb}kB, limit ${limitKb}kB, failcnt 1`]),
    `oom-kill:constraint=CONSTRAINT_${constraint},task_memcg=${scope},task=${name},pid=${pid},uid=${uid}`,
    `${isNode ? 'Out' : 'Memory cgroup out'} of memory: Killed process ${pid} (${name}) ${sizes}, UID:${uid} pgtables:${tablesKb}kB oom_score_adj:${victim.container.oomScoreAdjust}`,
    `Tasks in ${scope} are going to be killed due to memory.oom.group set`,
  ];
  for (const line of lines) io.kernelLog(line);
  io.note(`out of memory: ${victim.container.process} is killed at the ${limit.bytes} bytes of the ${limit.of}`);
  const { oomWatcher } = nodeMemory(io);
  if (isNode && oomWatcher !== undefined)
    io.send(oomWatcher, { type: 'SYSTEM_OOM', victim: name, pid } satisfies SystemOom);
}

/** The process of a container that has allocated most, as `ps` on the node shows it. */
function largestProcess(all: readonly ProcessInfo[], { container }: Charged) {
  const [id = container.process] = [...container.allocated].sort(([, a], [, b]) => b - a)[0] ?? [];
  const info = all.find((each) => each.id === id);
  if (info === undefined) return { name: '', pid: 0, uid: 0 };
  const { command, pid, uid } = hostRow(info, all);
  return { name: baseName(command.split(/[ :]/)[0] ?? '').slice(0, NAME_LENGTH), pid, uid };
}

/** A pod that no kubelet has created is in the cgroup of containerd's namespace. */
function cgroupOf(io: Io, { pod, container }: Charged, of: MemoryLimit['of']): string {
  if (of === 'pods') return KUBEPODS;
  const qosClass = podCgroups(io).pods.get(pod.uid)?.qosClass;
  if (qosClass === undefined) return `/k8s.io/${container.id}`;
  return of === 'pod' ? podSlice(pod.uid, qosClass) : containerScope(pod.uid, qosClass, container.id);
}

/** Whether a line of the kernel's log says that a container was killed for the whole node, or for the cgroup of all pods. */
export function isNodeKillOf(line: string, container: string): boolean {
  return [',global_oom,', `,oom_memcg=${KUBEPODS},`].some((scope) => line.split(scope)[1]?.includes(container));
}
