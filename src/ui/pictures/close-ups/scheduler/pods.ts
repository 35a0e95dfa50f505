/** Chooses the pod that the scheduler's picture is about. */
import { clusterStore } from '../../../../sim/cluster/observe/etcd.ts';
import { isOver } from '../../../../sim/cluster/observe/objects.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import { shortPodName } from '../../../words/pod-name.ts';
import { targetsOfEntries } from '../../subject/entries.ts';
import { keyOf, storedPods } from '../../subject/pods.ts';
import type { Subject } from '../../subject/subject.ts';
import { isOfSystem, podsOfEntry, workloadsNamed } from '../../subject/workloads.ts';

const longestName = 20;
const lastNamed = memoizeLast<readonly Pod[]>();
const lastChosen = memoizeLast<Pod | undefined>();

export function isWaiting(pod: Pod): boolean {
  return !pod.spec.nodeName && pod.metadata.deletionTimestamp === undefined && !isOver(pod);
}

export function isStatic({ metadata }: Pod): boolean {
  return metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined;
}

export function scheduledCondition({ status }: Pod) {
  return status?.conditions?.find(({ type }) => type === 'PodScheduled');
}

/** The name of the pod's workload, which is the same for all versions of a Deployment; empty if it has none. */
export function ownerName({ metadata }: Pod): string {
  return metadata.ownerReferences?.[0]?.name.replace(`-${metadata.labels?.['pod-template-hash']}`, '') ?? '';
}

/** Whether it is the other pod, or belongs to the same workload. */
export function isSibling(pod: Pod, other: Pod | undefined): boolean {
  if (!other || pod.metadata.namespace !== other.metadata.namespace) return false;
  return pod.metadata.uid === other.metadata.uid || (ownerName(pod) !== '' && ownerName(pod) === ownerName(other));
}

/** `web-…-jw7zc` */
export function shortName({ metadata }: Pod): string {
  return shortPodName(metadata.name, longestName);
}

/** The pods that a lesson's `picture` names; undefined if it names neither a pod nor a workload that exists. */
export function namedPods({ entries, world }: Subject): readonly Pod[] | undefined {
  const pods = lastNamed([storedPods(world.kernel.state), ...entries], () =>
    targetsOfEntries(entries).flatMap((target) => podsOfEntry(world, target)),
  );
  return pods.length > 0 || workloadsNamed(world, entries).length > 0 ? pods : undefined;
}

/** A pod that preempts, or else the pod that was created or bound last. A replica that waits stands for its workload. */
export function podInFocus(state: KernelState, named?: readonly Pod[]): Pod | undefined {
  const pods = named ?? storedPods(state);
  return lastChosen([pods], () => {
    const staying = pods.filter((pod) => !pod.metadata.deletionTimestamp && !isStatic(pod));
    const own = staying.filter((pod) => pods === named || isWaiting(pod) || !isOfSystem(pod.metadata.namespace));
    const waiting = staying.filter(isWaiting);
    const isFree = ({ metadata }: Pod) => metadata.ownerReferences?.[0]?.kind !== 'DaemonSet';
    const last = latest(state, own.length > 0 ? own : staying.filter(isFree));
    return (
      waiting.find(({ status }) => status?.nominatedNodeName) ??
      (last &&
        latest(
          state,
          waiting.filter((pod) => isSibling(pod, last)),
        )) ??
      last
    );
  });
}

/** Times have only seconds. Within one, a pod comes before those that it has displaced, and then etcd's revisions decide. */
function latest(state: KernelState, pods: readonly Pod[]): Pod | undefined {
  const times = pods.map(
    (pod) =>
      (pod.spec.nodeName && scheduledCondition(pod)?.lastTransitionTime) || (pod.metadata.creationTimestamp ?? ''),
  );
  const last = times.reduce((a, b) => (a > b ? a : b), '');
  const store = clusterStore(state);
  const created = (pod: Pod) => store?.keys.get(`/registry/pods/${keyOf(pod)}`)?.revisions.at(-1)?.createRevision ?? 0;
  return pods
    .filter((_, at) => times[at] === last)
    .sort((a, b) => (b.spec.priority ?? 0) - (a.spec.priority ?? 0) || created(b) - created(a))[0];
}
