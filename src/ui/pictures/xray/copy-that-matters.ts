/** Chooses among the copies of a program, such as the kubelets, when the user names no machine. */
import type { KernelState } from '../../../sim/cluster/world.ts';
import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { partsInOrder } from '../../cluster/cluster-map.ts';
import type { ClusterView, PartView } from '../../cluster/parts-view.ts';
import { hostOfRecentRequest } from '../close-ups/packet/choice.ts';
import { tileOf } from '../close-ups/pieces.ts';
import { byAge, storedPods } from '../subject/pods.ts';

const lastCopies = memoizeLast<readonly PartView[]>();
const lastHost = memoizeLast<string | undefined>();

/**
 * Prefers the copy that has just passed a request on, then a copy in trouble, then the leader, then the copy beside the pod that matters.
 * While the task is secret, it is the first copy, because any other choice would point at the cause.
 * @returns its id; undefined if there is no such program
 */
export function copyThatMatters(program: string, view: ClusterView, state: KernelState): string | undefined {
  const copies = lastCopies([view.nodes, program], () => partsInOrder(view).filter(({ name }) => name === program));
  if (copies.length < 2 || view.task?.isSecret) return copies[0]?.id;
  const on = (wanted: string | undefined) => copies.find(({ host }) => host === wanted);
  const copy =
    (program === 'kube-proxy' ? on(hostOfRecentRequest(state)) : undefined) ??
    copies.find(({ health }) => health === 'broken' || health === 'warning') ??
    copies.find(({ isLeader }) => isLeader) ??
    on(hostOfPodThatMatters(state));
  return (copy ?? copies[0])?.id;
}

/** The newest pod that fails, else the newest that is on its way, else the newest. */
function hostOfPodThatMatters(state: KernelState): string | undefined {
  const pods = storedPods(state);
  return lastHost([pods], () => {
    const placed = pods.filter(({ spec }) => spec.nodeName).sort(byAge);
    const newest = (health: PartView['health']) => placed.findLast((pod) => tileOf(pod).health === health);
    return (newest('broken') ?? newest('working') ?? placed.at(-1))?.spec.nodeName;
  });
}
