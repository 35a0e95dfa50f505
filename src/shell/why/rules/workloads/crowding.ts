/** Tells who uses the resources that a pending pod lacks. */

import { isOver, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { podRequests } from '../../../../sim/k8s/api/pods/pod-resources.ts';
import type { KubeObject, Pod } from '../../../../sim/k8s/api/types.ts';
import { type Finding, finding, type Investigation, remark } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { lastChangeToOwner, topOwnerOf } from '../../readers/owners.ts';

/**
 * Another workload that requests more than a quarter of what all pods request. If it also has a higher priority, it is a cause.
 * @param message  of the scheduler
 */
export function whyCrowded(context: Investigation, pod: Pod, message: string): Finding | undefined {
  const [, resource] = /Insufficient (cpu|memory)/.exec(message) ?? [];
  if (resource === undefined) return undefined;
  const { consumers, total } = usageOf(context, resource);
  const own = topOwnerOf(context, pod).metadata.uid;
  const most = consumers.find(({ owner }) => owner.metadata.uid !== own);
  if (most === undefined) return undefined;
  const [subject, percent] = [refTo(context, most.owner), Math.round((100 * most.amount) / total)];
  if (most.priority > (pod.spec.priority ?? 0))
    return finding({ kind: 'outranks', subject, priority: most.priority }, lastChangeToOwner(context, most.owner));
  return percent > 25 ? remark({ kind: 'requestsMost', subject, pods: most.pods, percent, resource }) : undefined;
}

interface Consumer {
  readonly owner: KubeObject;
  readonly priority: number;
  pods: number;
  amount: number;
}

interface Usage {
  /** Workloads outside of kube-system, the largest first. */
  readonly consumers: readonly Consumer[];
  readonly total: number;
}

/** Many pods may wait, so the sums are computed once for each investigation. */
const usages = new WeakMap<Investigation, Map<string, Usage>>();

function usageOf(context: Investigation, resource: string): Usage {
  const known = usages.get(context) ?? new Map<string, Usage>();
  const usage = known.get(resource) ?? sumRequests(context, resource);
  usages.set(context, known.set(resource, usage));
  return usage;
}

function sumRequests(context: Investigation, resource: string): Usage {
  const consumers = new Map<string | undefined, Consumer>();
  let total = 0;
  for (const pod of objectsOf(context.state, 'pods') as Pod[]) {
    const amount = pod.spec.nodeName && !isOver(pod) ? (podRequests(pod.spec)[resource] ?? 0) : 0;
    total += amount;
    if (amount === 0 || pod.metadata.namespace === 'kube-system') continue;
    const owner = topOwnerOf(context, pod);
    const user = consumers.get(owner.metadata.uid) ?? { owner, priority: pod.spec.priority ?? 0, pods: 0, amount: 0 };
    user.pods++;
    user.amount += amount;
    consumers.set(owner.metadata.uid, user);
  }
  return { consumers: [...consumers.values()].sort((a, b) => b.amount - a.amount), total };
}
