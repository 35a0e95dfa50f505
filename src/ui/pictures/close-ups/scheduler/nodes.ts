/** A node at present: its pods as blocks, and what keeps new pods away. */
import { isTrue } from '../../../../sim/cluster/observe/objects.ts';
import type { Node, Pod } from '../../../../sim/k8s/api/types.ts';
import { byAge, keyOf } from '../../subject/pods.ts';
import { isOfSystem } from '../../subject/workloads.ts';
import type { Statement } from '../frame.ts';
import { some, tileOf } from '../pieces.ts';
import type { NodeNow, PodBlock } from './data.ts';
import { allocatableOf, amountOf, requestedBy, rounded, shareOf } from './loads.ts';
import { isSibling, ownerName } from './pods.ts';
import type { Situation } from './situation.ts';
import type { SchedulerWords } from './words.ts';

const mostBlocks = 10;
const mostWeightless = 4;

export interface Machine {
  /** Undefined if it was deleted after the decision. */
  readonly node: Node | undefined;
  readonly isOff: boolean;
  /** Those that are bound to it, and have not ended. */
  readonly pods: readonly Pod[];
}

export function nodeNow(machine: Machine, situation: Situation, words: SchedulerWords): NodeNow {
  const { resource } = shareOf(situation);
  const isFocus = ({ metadata }: Pod) => Number(metadata.uid === situation.pod?.metadata.uid);
  const pods = machine.pods.toSorted((a, b) => byAge(a, b) || isFocus(a) - isFocus(b));
  const hasSize = (pod: Pod) => requestedBy([pod], resource) > 0;
  const isBackground = (pod: Pod) => isOfSystem(pod.metadata.namespace) && !isSibling(pod, situation.pod);
  const single = pods.filter((pod) => hasSize(pod) && !isBackground(pod));
  const oldest = single.splice(0, Math.max(0, single.length - mostBlocks));
  const summed = (label: string, list: readonly Pod[]): PodBlock[] => {
    const amount = requestedBy(list, resource);
    return amount > 0 ? [{ id: '', label, amount, isOwn: false, isLeaving: false }] : [];
  };
  const [requested, allocatable] = [requestedBy(pods, resource), allocatableOf(machine.node, resource)];
  const weightless = some(
    pods.filter((pod) => !hasSize(pod) && isSibling(pod, situation.pod)),
    mostWeightless,
  );
  return {
    load: { requested, allocatable, text: `${rounded(resource, requested)}/${amountOf(resource, allocatable)}` },
    blocks: [
      ...summed(words.system, pods.filter(isBackground)),
      ...summed(`+${oldest.length}`, oldest),
      ...single.map((pod) => blockOf(pod, situation)),
    ],
    weightless: { ...weightless, items: weightless.items.map(tileOf) },
    mark: markOf(machine, words),
  };
}

export function blockOf(pod: Pod, situation: Situation): PodBlock {
  return {
    id: `pod/${keyOf(pod)}`,
    label: ownerName(pod) || pod.metadata.name,
    amount: requestedBy([pod], shareOf(situation).resource),
    isOwn: isSibling(pod, situation.pod),
    isLeaving: pod.metadata.deletionTimestamp !== undefined,
  };
}

function markOf({ node, isOff }: Machine, { nodeMarks }: SchedulerWords): Statement | undefined {
  if (isOff) return { health: 'broken', text: nodeMarks.off };
  if (!node) return { health: 'broken', text: nodeMarks.deleted };
  if (!isTrue(node, 'Ready')) return { health: 'broken', text: 'NotReady' };
  if (node.spec?.unschedulable) return { health: 'off', text: nodeMarks.cordoned };
  return isTainted(node) ? { health: 'off', text: 'taint' } : undefined;
}

export function isTainted({ spec }: Node): boolean {
  return spec?.taints?.some(({ effect }) => effect !== 'PreferNoSchedule') === true;
}
