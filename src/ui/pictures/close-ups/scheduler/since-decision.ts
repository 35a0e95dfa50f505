/** Compares a node at present with what the scheduler saw when it decided. */
import { isTrue } from '../../../../sim/cluster/observe/objects.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { requestedBy } from './loads.ts';
import { isTainted, type Machine } from './nodes.ts';
import { isWaiting } from './pods.ts';
import type { Situation } from './situation.ts';

/** The pods for which preemption keeps room on this node. The filter counts them against a pod whose priority is not higher. */
export function nomineesOf(name: string, pods: readonly Pod[], { pod }: Situation): Pod[] {
  return pods.filter(
    (each) =>
      each.status?.nominatedNodeName === name &&
      isWaiting(each) &&
      each.metadata.uid !== pod?.metadata.uid &&
      (each.spec.priority ?? 0) >= (pod?.spec.priority ?? 0),
  );
}

/**
 * @param at       the node's place in the decision's `loads`
 * @param machine  its pods include the nominees
 */
export function hasChanged(name: string, at: number, { node, isOff, pods }: Machine, situation: Situation): boolean {
  const { loads, rejected } = situation.decision ?? {};
  const refusedBy = rejected?.get(name)?.plugin;
  if (!node) return true;
  const isCordoned = node.spec?.unschedulable === true;
  if (refusedBy === 'NodeUnschedulable') return !isCordoned;
  if (refusedBy === 'TaintToleration') return !isTainted(node);
  if (isOff || isCordoned || !isTrue(node, 'Ready')) return true;
  if (!loads || (refusedBy !== undefined && refusedBy !== 'NodeResourcesFit')) return false;
  const others = pods.filter(({ metadata }) => metadata.uid !== situation.pod?.metadata.uid);
  return requestedBy(others, loads.resource) !== loads.requested[at];
}
