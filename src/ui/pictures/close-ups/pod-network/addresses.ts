/** Finds the pod and the node to which an address belongs. */
import { isInRange } from '../../../../sim/cluster/observe/close-ups/pod-network.ts';
import { objectsOf, untilChanged } from '../../../../sim/cluster/observe/objects.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { textsAt } from '../../subject/objects.ts';
import { keyOf, storedPods } from '../../subject/pods.ts';

/** By id and by address. A finished pod has given its address back. */
const podIndexOf = untilChanged(['pods'], (state) => {
  const index = new Map<string, Pod>();
  for (const pod of storedPods(state)) {
    index.set(`pod/${keyOf(pod)}`, pod);
    const { phase, podIPs = [] } = pod.status ?? {};
    if (!pod.spec.hostNetwork && phase !== 'Succeeded' && phase !== 'Failed')
      for (const { ip } of podIPs) index.set(ip, pod);
  }
  return index;
});

const nodeRangesOf = untilChanged(['nodes'], (state) =>
  objectsOf(state, 'nodes').flatMap((node) =>
    textsAt(node, 'spec.podCIDRs').map((range) => ({ host: node.metadata.name, range })),
  ),
);

/** @param id  `pod/default/web` */
export function podWithId(state: KernelState, id: string): Pod | undefined {
  return podIndexOf(state).get(id);
}

export function podAt(state: KernelState, ip: string): Pod | undefined {
  return podIndexOf(state).get(ip);
}

export function nodeWithRangeOf(state: KernelState, ip: string) {
  return nodeRangesOf(state).find(({ range }) => isInRange(range, ip));
}
