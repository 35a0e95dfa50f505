/**
 * NodeResourcesBalancedAllocation: prefers nodes where the pod makes CPU and memory usage more balanced.
 * It scores the change: 75 is neutral, 100 fully balanced by the pod, 50 fully unbalanced.
 * @source pkg/scheduler/framework/plugins/noderesources/balanced_allocation.go
 */

import type { NodeInfo } from '../cache/node-info.ts';
import { MAX_NODE_SCORE, type Plugin } from '../framework.ts';
import {
  capacityOf,
  counts,
  DEFAULT_RESOURCES,
  podRequestList,
  type ResourceSpec,
  requestedOf,
} from './resource-scoring.ts';

export interface NodeResourcesBalancedAllocationArgs {
  readonly resources?: readonly ResourceSpec[] | undefined;
}

export function nodeResourcesBalancedAllocation(
  args: NodeResourcesBalancedAllocationArgs,
): Plugin<undefined, readonly number[]> {
  const resources = args.resources?.length ? args.resources : DEFAULT_RESOURCES;
  return {
    name: 'NodeResourcesBalancedAllocation',
    preScore(_cycle, pod) {
      const wanted = podRequestList(pod, resources, 'as zero');
      return wanted.every((amount) => amount === 0) ? { kind: 'skip' } : { kind: 'go', state: wanted };
    },
    score(_cycle, _pod, node, wanted) {
      const after = balance(node, resources, wanted, true);
      const before = balance(node, resources, wanted, false);
      return MAX_NODE_SCORE / 2 + Math.trunc((MAX_NODE_SCORE / 2 + after - before) / 2);
    },
  };
}

/** 100 × (1 − standard deviation of the used shares), with or without the pod. */
function balance(
  node: NodeInfo,
  resources: readonly ResourceSpec[],
  wanted: readonly number[],
  withPod: boolean,
): number {
  let [first, last, total, count] = [0, 0, 0, 0];
  for (let i = 0; i < resources.length; i++) {
    const own = shareOf(node, resources[i]!, wanted[i] ?? 0, withPod);
    if (own < 0) continue;
    if (count++ === 0) first = own;
    last = own;
    total += own;
  }
  let deviation = 0;
  if (count === 2) deviation = Math.abs((first - last) / 2);
  else if (count > 2) {
    const mean = total / count;
    let sum = 0;
    for (let i = 0; i < resources.length; i++) {
      const own = shareOf(node, resources[i]!, wanted[i] ?? 0, withPod);
      if (own >= 0) sum += (own - mean) * (own - mean);
    }
    deviation = Math.sqrt(sum / count);
  }
  return Math.trunc((1 - deviation) * MAX_NODE_SCORE);
}

/** Used share of a resource; −1 = ignored. */
function shareOf(node: NodeInfo, resource: ResourceSpec, want: number, withPod: boolean): number {
  const capacity = capacityOf(node, resource.name);
  if (capacity === 0 || !counts(resource, want)) return -1;
  return Math.min(1, (requestedOf(node, resource.name, 'as zero') + (withPod ? want : 0)) / capacity);
}
