/** Finds the workloads that have taken the memory of a node. */

import { uidOnNode } from '../../../../sim/cluster/observe/close-ups/node-pods.ts';
import { podDeletionsOf } from '../../../../sim/cluster/observe/deletions.ts';
import { objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { objectRef } from '../../../../sim/diagnosis/refs.ts';
import { podLimits, podRequests } from '../../../../sim/k8s/api/pods/pod-resources.ts';
import { formatBytes } from '../../../../sim/k8s/api/quantity.ts';
import type { KubeObject, Pod } from '../../../../sim/k8s/api/types.ts';
import type { DeletedObject } from '../../../../sim/kernel/deletions.ts';
import { totalMemoryBytes } from '../../../../sim/linux/cgroups/usage.ts';
import { type Finding, finding, type Investigation, remark } from '../../core/finding.ts';
import { objectOf, refTo } from '../../core/object-refs.ts';
import { lastChangeToOwner, topOwnerOf } from '../../readers/owners.ts';

export interface Taker {
  readonly owner: KubeObject;
  /** Those that used more than they requested. */
  readonly pods: readonly Pod[];
  readonly bytes: number;
}

/** Less of a node's memory is no cause of its shortage. */
const NOTABLE_SHARE = 0.1;
const MAX_TAKERS = 3;

/**
 * The workloads that used much memory without having requested it, the largest first. Deleted pods are left out.
 * @param usage  bytes by the pod's UID
 */
export function takersOf(context: Investigation, host: string, usage: ReadonlyMap<string, number>): readonly Taker[] {
  const takers = new Map<string | undefined, Taker>();
  for (const pod of objectsOf(context.state, 'pods') as Pod[]) {
    const bytes = usage.get(uidOnNode(pod));
    if (bytes === undefined || pod.metadata.deletionTimestamp !== undefined) continue;
    if (bytes <= (podRequests(pod.spec)['memory'] ?? 0)) continue;
    const owner = topOwnerOf(context, pod);
    const known = takers.get(owner.metadata.uid);
    takers.set(owner.metadata.uid, { owner, pods: [...(known?.pods ?? []), pod], bytes: (known?.bytes ?? 0) + bytes });
  }
  const notableBytes = NOTABLE_SHARE * sizeOf(context, host);
  return [...takers.values()]
    .filter(({ bytes }) => bytes >= notableBytes)
    .sort((a, b) => b.bytes - a.bytes)
    .slice(0, MAX_TAKERS);
}

/** @param sufferer  the pod that the answer is about */
export function aboutTaker(context: Investigation, host: string, taker: Taker, sufferer?: Pod): Finding {
  const { owner, pods, bytes } = taker;
  const { namespace } = owner.metadata;
  const limitBytes = pods[0] && limitOf(pods[0]);
  return finding(
    {
      kind: 'takesMemory',
      subject: refTo(context, (pods.length === 1 && pods[0]) || owner),
      namespace: namespace === (sufferer?.metadata.namespace ?? 'default') ? undefined : namespace,
      pods: pods.length,
      used: roughly(bytes),
      total: roughly(sizeOf(context, host)),
      limit: limitBytes === undefined ? undefined : formatBytes(limitBytes),
    },
    lastChangeToOwner(context, owner),
  );
}

/** The pods whose objects no longer exist. */
export function deletedPods({ state }: Investigation): readonly DeletedObject[] {
  return [...podDeletionsOf(state).values()].filter(({ end }) => end !== undefined).map(({ object }) => object);
}

/**
 * Remarks on the deleted pods that used much memory. They are no causes, because their deletion may have been the cure.
 * @param usage  bytes by the pod's UID
 */
export function deletedTakers(
  context: Investigation,
  host: string,
  usage: ReadonlyMap<string, number>,
): readonly Finding[] {
  const totalBytes = sizeOf(context, host);
  const bytesOf = ({ uid }: DeletedObject) => usage.get(uid) ?? 0;
  return deletedPods(context)
    .filter((pod) => bytesOf(pod) >= NOTABLE_SHARE * totalBytes)
    .sort((a, b) => bytesOf(b) - bytesOf(a))
    .slice(0, MAX_TAKERS)
    .map((pod) => {
      const controller = pod.owners.find(({ isController }) => isController);
      const owner = controller && objectOf(context.state, objectRef(controller.kind, pod.namespace, controller.name));
      return remark({
        kind: 'tookMemory',
        pod: pod.name,
        owner: owner && refTo(context, topOwnerOf(context, owner)),
        used: roughly(bytesOf(pod)),
        total: roughly(totalBytes),
      });
    });
}

/** A pod has no limit if one of its containers has none. */
function limitOf({ spec }: Pod): number | undefined {
  const isLimited = ({ resources }: Pick<Pod['spec'], 'resources'>) => resources?.limits?.['memory'] !== undefined;
  return isLimited(spec) || spec.containers.every(isLimited) ? podLimits(spec)['memory'] : undefined;
}

function sizeOf({ state }: Investigation, host: string): number {
  return totalMemoryBytes((path) => state.hosts.get(host)?.files.get(path)?.content);
}

function roughly(bytes: number): string {
  return bytes < 2 ** 30 ? `${Math.round(bytes / 2 ** 20)}Mi` : `${Math.round((10 * bytes) / 2 ** 30) / 10}Gi`;
}
