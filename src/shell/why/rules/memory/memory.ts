/** Explains kills, evictions and pressure that come from a node's lack of memory. */

import { wasKilledForNode } from '../../../../sim/cluster/observe/memory-shortages.ts';
import { machineRef } from '../../../../sim/diagnosis/refs.ts';
import { type MemoryShortage, usageByPod } from '../../../../sim/k8s/api/protocols/node-memory.ts';
import type { ContainerStatus, Pod } from '../../../../sim/k8s/api/types.ts';
import { memoryOfHost } from '../../../../sim/linux/cgroups/usage.ts';
import { type Finding, finding, type Investigation, machineOfNode, processOf, remark } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { aboutTaker, deletedPods, deletedTakers, type Taker, takersOf } from './takers.ts';

/** @returns undefined unless the kernel has ended the container's last run, and not at a limit of the container or its pod */
export function whyKilledForNode(context: Investigation, pod: Pod, status?: ContainerStatus): Finding | undefined {
  const host = machineOfNode(context, pod.spec.nodeName);
  const machine = context.state.hosts.get(host);
  const { reason, containerID } = status?.state?.terminated ?? status?.lastState?.terminated ?? {};
  if (reason !== 'OOMKilled' || machine === undefined || !wasKilledForNode([machine], containerID)) return undefined;
  const shortage = shortagesOn(context, host).findLast(
    ({ container }) => container && containerID?.endsWith(container),
  );
  const takers = shortage === undefined ? takersNow(context, host) : takersOf(context, host, shortage.usage);
  const container = status?.name ?? '';
  const limit = pod.spec.containers.find(({ name }) => name === container)?.resources?.limits?.['memory'];
  return {
    ...finding(
      { kind: 'outOfMemory', subject: machineRef(host), victim: refTo(context, pod) },
      limit === undefined ? undefined : remark({ kind: 'belowOwnLimit', container, limit: String(limit) }),
      ...takers.map((taker) => aboutTaker(context, host, taker, pod)),
    ),
    command: `ssh ${host} dmesg`,
  };
}

/** The causes of MemoryPressure, which outlasts the shortage by some minutes. Past takers are only remarks. */
export function whoTakesMemory(context: Investigation, host: string): readonly Finding[] {
  if (isLow(context, host, 'memory')) return takersNow(context, host).map((taker) => aboutTaker(context, host, taker));
  const last = shortagesOn(context, host).at(-1);
  if (last === undefined) return [];
  const takers = takersOf(context, host, last.usage).map((taker) => aboutTaker(context, host, taker));
  return [
    ...deletedVictim(context, last),
    ...takers.map((taker) => ({ ...taker, because: [], isRemark: true })),
    ...deletedTakers(context, host, last.usage),
  ];
}

/** StatefulSets and DaemonSets delete an evicted pod at once, so no status tells of the eviction. */
function deletedVictim(context: Investigation, { podUid, container }: MemoryShortage): readonly Finding[] {
  const pod = container === undefined ? deletedPods(context).find(({ uid }) => uid === podUid) : undefined;
  return pod === undefined ? [] : [remark({ kind: 'wasEvicted', pod: pod.name })];
}

/** The causes of an eviction for lack of memory. */
export function whoTookMemory(context: Investigation, pod: Pod): readonly Finding[] {
  const host = machineOfNode(context, pod.spec.nodeName);
  const shortage = evictionOf(context, pod);
  if (shortage === undefined) return [];
  return [
    ...takersOf(context, host, shortage.usage).map((taker) => aboutTaker(context, host, taker, pod)),
    ...deletedTakers(context, host, shortage.usage),
  ];
}

/** Whether an evicted pod has filled its node all alone, so that its replacement will do the same. */
export function hasFilledNode(context: Investigation, pod: Pod): boolean {
  const usage = evictionOf(context, pod)?.usage;
  if (usage === undefined) return false;
  const allBytes = [...usage.values()].reduce((sum, bytes) => sum + bytes, 0);
  const host = machineOfNode(context, pod.spec.nodeName);
  return (usage.get(pod.metadata.uid ?? '') ?? 0) > MOST * allBytes && takersOf(context, host, usage).length > 0;
}

const MOST = 0.85;

/** Whether a machine is short of memory, or has been since its boot. */
export function wasShort(context: Investigation, host: string): boolean {
  return shortagesOn(context, host).length > 0 || isLow(context, host, 'memory');
}

/** Whether one of the kubelet's eviction thresholds is met now. */
export function isLow(context: Investigation, host: string, resource: 'memory' | 'ephemeral-storage'): boolean {
  const kubelet = processOf(context, host, 'kubelet')?.memory;
  return [...(kubelet?.thresholdsMet.keys() ?? [])].some(
    (index) => kubelet?.config?.thresholds[index]?.resource === resource,
  );
}

function shortagesOn({ state }: Investigation, host: string): readonly MemoryShortage[] {
  return memoryOfHost(state.hosts.get(host))?.shortages ?? [];
}

function evictionOf(context: Investigation, pod: Pod): MemoryShortage | undefined {
  return shortagesOn(context, machineOfNode(context, pod.spec.nodeName)).find(
    ({ podUid, container }) => container === undefined && podUid === pod.metadata.uid,
  );
}

function takersNow(context: Investigation, host: string): readonly Taker[] {
  const memory = memoryOfHost(context.state.hosts.get(host));
  return memory === undefined ? [] : takersOf(context, host, usageByPod(memory));
}
