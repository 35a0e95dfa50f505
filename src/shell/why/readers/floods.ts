/** A flood is many pods of one controller that fail alike. The rules examine one of them, and tell how many there are. */

import { podStatusText } from '../../../sim/cluster/observe/milestones.ts';
import { isTrue } from '../../../sim/cluster/observe/objects.ts';
import type { KubeObject, Pod } from '../../../sim/k8s/api/types.ts';
import { text } from '../../../sim/lib/fields.ts';
import { type Finding, type Investigation, isKind, problemsOf, remark } from '../core/finding.ts';
import { refTo } from '../core/object-refs.ts';
import { topOwnerOf } from './owners.ts';
import { shownBy } from './places.ts';

/** More than the attempts of a Job with the default `backoffLimit`. */
const MIN_PODS = 10;

type Flood = readonly [Pod, ...Pod[]];

function floodsIn(pods: readonly Pod[]): readonly Flood[] {
  const groups = new Map<string, [Pod, ...Pod[]]>();
  for (const pod of pods.length < MIN_PODS ? [] : pods) {
    const owner = pod.metadata.ownerReferences?.find(({ controller }) => controller === true);
    // Each pod of a StatefulSet has volumes of its own.
    if (owner === undefined || owner.kind === 'StatefulSet' || isTrue(pod, 'Ready')) continue;
    const key = `${owner.uid} ${podStatusText(pod)}`;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [pod]);
    else group.push(pod);
  }
  return [...groups.values()].filter(({ length }) => length >= MIN_PODS);
}

/** One pod for each node, because the cause may lie there. */
function samplesOf(flood: Flood): readonly Pod[] {
  return [...new Map(flood.map((pod) => [pod.spec.nodeName, pod])).values()];
}

/** These pods, with only samples of each flood. */
export function withoutFloods(pods: readonly Pod[]): readonly Pod[] {
  const floods = floodsIn(pods);
  const flooded = new Set(floods.flat());
  return [...pods.filter((pod) => !flooded.has(pod)), ...floods.flatMap(samplesOf)];
}

/** Asks a rule about these pods, and about only samples of each flood. */
export function examineEach(
  pods: readonly Pod[],
  rule: (pod: Pod) => Finding | undefined,
): readonly (Finding | undefined)[] {
  const floods = floodsIn(pods);
  const failing = new Set(floods.filter(hasFailed).map(([pod]) => pod.metadata.ownerReferences?.[0]?.uid));
  const byPod = new Map(floods.flatMap((flood) => flood.map((pod) => [pod, flood])));
  const samples = new Set(floods.flatMap(samplesOf));
  return pods.map((pod) => {
    const flood = byPod.get(pod);
    // A kubelet has not seen the next pod of the flood yet.
    const isNext = failing.has(pod.metadata.ownerReferences?.[0]?.uid) && isUnseen(pod);
    const found = isNext || (flood !== undefined && !samples.has(pod)) ? undefined : rule(pod);
    if (found === undefined || flood === undefined) return found;
    const count = remark({
      kind: 'flood',
      count: flood.length,
      status: podStatusText(pod),
      areReplaced: isReplaced(pod),
    });
    return { ...found, because: [count, ...found.because] };
  });
}

function hasFailed([pod]: Flood): boolean {
  return isReplaced(pod);
}

function isUnseen({ spec, status }: Pod): boolean {
  return Boolean(spec.nodeName) && status?.phase === 'Pending' && status.containerStatuses === undefined;
}

/** A ReplicaSet replaces a failed pod at once, and does not delete it. */
export function isReplaced(pod: KubeObject | undefined): boolean {
  return text(pod, 'status', 'phase') === 'Failed' && pod?.metadata.ownerReferences?.[0]?.kind === 'ReplicaSet';
}

/** Whether a fault keeps producing failed pods. */
export function isFlooding(fault: Finding): boolean {
  return problemsOf(fault).some(({ because }) => because.some((each) => isKind(each, 'flood') && each.areReplaced));
}

/** The failed pods that a cured fault has left among these. */
export function leftoversIn(context: Investigation, pods: readonly Pod[]): readonly Finding[] {
  return floodsIn(pods)
    .filter(hasFailed)
    .map((flood) => {
      const [pod] = flood;
      const subject = refTo(context, topOwnerOf(context, pod));
      const namespace = subject.namespace === 'default' ? '' : ` -n ${subject.namespace}`;
      const left = remark({ kind: 'floodLeft', subject, count: flood.length, status: podStatusText(pod) });
      return shownBy(`kubectl get pods${namespace} --field-selector=status.phase=Failed`, left);
    });
}
