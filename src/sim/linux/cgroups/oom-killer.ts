/**
 * Charges memory to the cgroups of pods, and kills containers while a cgroup or the whole node has too little.
 * @source linux:mm/memcontrol.c, mm/oom_kill.c
 */

import {
  type Charged,
  type ContainerMemory,
  containerBytes,
  type NodeMemory,
  nodeMemory,
  noteShortage,
  type PodMemory,
  podBytes,
  residentBytes,
  usageByPod,
  usedBytes,
} from '../../k8s/api/protocols/node-memory.ts';
import { podCgroups } from '../../k8s/api/protocols/pod-cgroups.ts';
import type { Io } from '../../kernel/io.ts';
import { type MemoryLimit, reportKill } from './oom-report.ts';
import { totalMemoryBytes } from './usage.ts';

/** Every change to a pod's memory goes through this, which keeps the node's sum. */
export function changeCharge(memory: NodeMemory, pod: PodMemory, change: () => void): void {
  const before = podBytes(pod);
  change();
  memory.podsBytes += podBytes(pod) - before;
}

/** The files of a container stay in memory after its end. */
export function endContainer(memory: NodeMemory, { pod, container }: Charged): void {
  changeCharge(memory, pod, () => {
    pod.containers.delete(container.id);
    pod.leftBytes += container.fileBytes;
  });
}

export function endPod(memory: NodeMemory, shim: string): void {
  const pod = memory.pods.get(shim);
  if (pod !== undefined) memory.podsBytes -= podBytes(pod);
  memory.pods.delete(shim);
}

/**
 * Kills containers until what one has just taken fits all its limits, or until it is killed itself.
 * @param grown  what it has taken; a kill does not free files
 */
export function enforceLimits(io: Io, taker: Charged, grown: 'processes' | 'files'): void {
  const memory = nodeMemory(io);
  while (taker.pod.containers.has(taker.container.id)) {
    const limit = firstExceeded(io, taker);
    if (limit === undefined) return;
    // Memory is taken page by page, so the taker has got only what fits.
    const lacking = (container: ContainerMemory) => (container === taker.container ? limit.excessBytes : 0);
    const held = ({ container }: Charged) =>
      Math.max(0, residentBytes(container) - (grown === 'processes' ? lacking(container) : 0));
    const score = (each: Charged) => oomScore(held(each), each.container.oomScoreAdjust, limit.bytes);
    // Of equals, Linux takes the last.
    const victim = membersOf(memory, taker, limit).reduce((worst, each) =>
      score(each) >= score(worst) ? each : worst,
    );
    if (limit.of === 'pods' || limit.of === 'node') {
      const usage = usageByPod(memory);
      usage.set(taker.pod.uid, Math.max(0, (usage.get(taker.pod.uid) ?? 0) - limit.excessBytes));
      noteShortage(memory, { podUid: victim.pod.uid, container: victim.container.id, usage });
    }
    reportKill(io, { limit, taker, victim, residentBytes: held(victim) });
    const { pod, container } = victim;
    if (grown === 'files')
      changeCharge(memory, pod, () => {
        container.fileBytes = Math.max(0, container.fileBytes - lacking(container));
      });
    endContainer(memory, victim);
    pod.killed.add(container.id);
    io.kill(container.process, 'SIGKILL');
  }
}

/** Each point of `oom_score_adj` weighs a thousandth of the limit. @source linux:mm/oom_kill.c oom_badness */
function oomScore(bytes: number, adjust: number, limitBytes: number): number {
  return bytes + (adjust * limitBytes) / 1_000;
}

/** A growing container reaches first the limit that it exceeds most. */
function firstExceeded(io: Io, { pod, container }: Charged): MemoryLimit | undefined {
  const memory = nodeMemory(io);
  const totalBytes = totalMemoryBytes(io.readFile);
  const limit = (of: MemoryLimit['of'], bytes: number, used: number) => ({ of, bytes, excessBytes: used - bytes });
  return [
    limit('container', container.limitBytes, containerBytes(container)),
    limit('pod', podLimitBytes(io, pod), chargedBytes(pod)),
    limit('pods', podCgroups(io).allocatable?.memoryLimitBytes ?? 0, memory.podsBytes),
    limit('node', totalBytes, usedBytes(memory, totalBytes)),
  ]
    .filter(({ bytes, excessBytes }) => bytes > 0 && excessBytes > 0)
    .sort((a, b) => b.excessBytes - a.excessBytes)[0];
}

/** @returns 0 if the pod's cgroup has no limit */
export function podLimitBytes(io: Io, { uid }: PodMemory): number {
  return podCgroups(io).pods.get(uid)?.limits.memoryLimitBytes ?? 0;
}

/** Not rounded to pages, so that containers which keep their limits also keep the sum of them. */
export function chargedBytes({ containers, leftBytes }: PodMemory): number {
  return [...containers.values()].reduce((sum, each) => sum + containerBytes(each), leftBytes);
}

/** The containers that share a limit. */
function membersOf(memory: NodeMemory, taker: Charged, { of }: MemoryLimit): readonly Charged[] {
  if (of === 'container') return [taker];
  const pods = of === 'pod' ? [taker.pod] : [...memory.pods.values()];
  return pods.flatMap((pod) => [...pod.containers.values()].map((container) => ({ pod, container })));
}
