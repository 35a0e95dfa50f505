/** Explains kills, evictions and pressure that come from a node's lack of memory. */

import { wasKilledForNode } from '../../../../sim/cluster/observe/memory-shortages.ts';
import { machineRef } from '../../../../sim/diagnosis/refs.ts';
import { type MemoryShortage, usageByPod } from '../../../../sim/k8s/api/protocols/node-memory.ts';
import type { ContainerStatus, Pod } from '../../../../sim/k8s/api/types.ts';
import { memoryOfHost } from '../../../../sim/linux/cgroups/usage.ts';
import { type Finding, finding, type Investigation, machineOfNode, processOf, remark } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { aboutTaker, type Taker, takersOf } from './takers.ts';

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
  if (isLow(context, host)) return takersNow(context, host).map((taker) => aboutTaker(context, host, taker));
  const takers = takersOf(context, host, shortagesOn(context, host).at(-1)?.usage ?? new Map());
  return takers.map((taker) => ({ ...aboutTaker(context, host, taker), because: [], isRemark: true }));
}

/** The causes of an eviction for lack of memory. */
export function whoTookMemory(context: Investigation, pod: Pod): readonly Finding[] {
  const host = machineOfNode(context, pod.spec.nodeName);
  const shortage = evictionOf(context, pod);
  return (shortage ? takersOf(context, host, shortage.usage) : []).map((taker) =>
    aboutTaker(context, host, taker, pod),
  );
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
  return shortagesOn(context, host).length > 0 || isLow(context, host);
}

function isLow(context: Investigation, host: string): boolean {
  return (processOf(context, host, 'kubelet')?.memory.thresholdsMet.size ?? 0) > 0;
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
