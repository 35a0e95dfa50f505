/** A pod as it really is. */

import type { Pod as ApiPod } from '../../../../sim/k8s/api/types.ts';
import { podView } from '../../../cluster/cluster-view.ts';
import { targetOf } from '../../subject/objects.ts';
import { endOfName } from '../../subject/pods.ts';
import type { Subject } from '../../subject/subject.ts';
import type { Pod, Pods, Revision } from '../thing.ts';

export function podOf(_subject: Subject, pod: ApiPod): Pod {
  const { health, name, node, state } = podView(pod);
  const key = targetOf(pod);
  const lifecycle = health === 'good' ? 'ready' : 'starting';
  return {
    key,
    id: key,
    shape: 'pod',
    kind: 'Pod',
    name: endOfName(name, node),
    group: '',
    node,
    lifecycle,
    health,
    word: state,
    details: [],
  };
}

/** The pods that the API no longer has: those that were deleted a moment ago, and containers that have outlived their pod. */
export function unlistedPodsOf(_subject: Subject): Pod[] {
  return [];
}

/** @param lacking  the number of further pods that their owner wants and that do not exist */
export function podsOf(pods: readonly Pod[], lacking = 0): Pods {
  return { listed: pods.slice(0, 24), counts: [], total: pods.length + lacking };
}

/** @param target  of a pod, which may be gone by now */
export function revisionOf(_subject: Subject, _target: string): Revision | undefined {
  return undefined;
}
