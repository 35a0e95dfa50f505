/** Finds the field that keeps a pod from every node. */

import { matchesRequiredNodeAffinity } from '../../../k8s/api/pods/node-selector.ts';
import { firstUntoleratedTaint } from '../../../k8s/api/pods/tolerations.ts';
import { resourceBaseUnits } from '../../../k8s/api/quantity.ts';
import type { Node, Pod, PodSpec } from '../../../k8s/api/types.ts';
import { type FieldPath, fieldOf, type Mistake, type PodCause, wrongValue } from './cause.ts';
import { volumeMistake } from './references.ts';
import { containersOf, type Examined } from './surroundings.ts';

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';

export function schedulingCause({ cluster, events, pod }: Examined): PodCause {
  const { schedulerName = 'default-scheduler', schedulingGates = [] } = pod.spec;
  const condition = pod.status?.conditions?.find(({ type, status }) => type === 'PodScheduled' && status === 'False');
  if (condition === undefined) {
    const mistake = schedulerName === 'default-scheduler' ? undefined : wrongValue(['schedulerName']);
    return { kind: 'unseen', message: '', mistake };
  }
  // The rest of the message is about preemption.
  const [message = ''] = (condition.message ?? '').split(/ (?:no new claims|preemption:)/);
  const nodes = cluster.all('nodes').filter((node): node is Node => node.kind === 'Node');
  const mistake =
    schedulingGates.length > 0
      ? wrongValue(['schedulingGates'])
      : (volumeMistake(pod, message) ??
        selectorMistake(pod, nodes) ??
        requestMistake(pod, nodes, message) ??
        neighbourMistake(pod, message));
  const [list, index] = mistake?.field ?? [];
  const container = containersOf(pod).find((each) => each.list === list && each.index === index);
  const warning = events.findLast(({ reason }) => reason === 'FailedScheduling');
  return { kind: 'unscheduled', message, warning, mistake, container };
}

function selectorMistake({ spec }: Pod, nodes: readonly Node[]): Mistake | undefined {
  if (nodes.length === 0) return undefined;
  const labels = Object.entries(spec.nodeSelector ?? {});
  const [key] = labels.find(([key, value]) => !nodes.some(({ metadata }) => metadata.labels?.[key] === value)) ?? [];
  if (key !== undefined) return wrongValue(['nodeSelector', key]);
  const fitsNone = (without: 'affinity' | 'nodeSelector') =>
    !nodes.some((node) => matchesRequiredNodeAffinity({ ...spec, [without]: undefined }, node));
  if (fitsNone('affinity')) return wrongValue(['nodeSelector']);
  if (fitsNone('nodeSelector')) return wrongValue(['affinity', 'nodeAffinity', REQUIRED]);
  const chosen = nodes.filter((node) => matchesRequiredNodeAffinity(spec, node));
  const isBarred = chosen.every((node) => isReserved(node, spec)) && !nodes.every((node) => isReserved(node, spec));
  if (!isBarred || (labels.length > 0 && spec.affinity?.nodeAffinity?.[REQUIRED])) return undefined;
  return wrongValue(labels.length > 0 ? ['nodeSelector'] : ['affinity', 'nodeAffinity', REQUIRED]);
}

/** Kubernetes' own taints tell of a node's trouble, for which the pod is not to blame. */
function isReserved(node: Node, { tolerations }: PodSpec): boolean {
  return firstUntoleratedTaint(node, tolerations, false)?.key.startsWith('node.') === false;
}

/** A request is at fault if no node is that large, or if it alone takes most of a node. Otherwise the other pods may be. */
function requestMistake(pod: Pod, nodes: readonly Node[], message: string): Mistake | undefined {
  const chosen = nodes.filter((node) => matchesRequiredNodeAffinity(pod.spec, node));
  const owners = [
    { field: [], resources: pod.spec.resources },
    ...containersOf(pod).map((each) => ({ field: fieldOf(each), resources: each.spec.resources })),
  ];
  const requests = [...message.matchAll(/Insufficient (\S*[^\s.,])/g)].flatMap(([, resource = '']) => {
    const amountIn = (list: Readonly<Record<string, string | number>> | undefined) =>
      resourceBaseUnits(resource, list?.[resource] ?? 0);
    const largest = Math.max(0, ...chosen.map(({ status }) => amountIn(status?.allocatable)));
    return owners.map(({ field, resources }) => ({
      field: [...field, 'resources', 'requests', resource],
      shareOfNode: amountIn(resources?.requests) / largest,
    }));
  });
  const large = requests.filter(({ shareOfNode }) => shareOfNode > 0.5);
  const blamed = large.find(({ shareOfNode }) => shareOfNode > 1) ?? (large.length === 1 ? large[0] : undefined);
  return blamed && chosen.length > 0 ? { kind: 'request', field: blamed.field } : undefined;
}

/** The rules about other pods. One is at fault only if the scheduler names no other. */
function neighbourMistake(pod: Pod, message: string): Mistake | undefined {
  const hostPorts = containersOf(pod).flatMap((container) =>
    (container.spec.ports ?? []).flatMap(({ hostPort }, index) =>
      hostPort ? [fieldOf(container, 'ports', index, 'hostPort')] : [],
    ),
  );
  const rules: readonly (readonly [string, readonly FieldPath[]])[] = [
    ['match pod affinity rules', [['affinity', 'podAffinity']]],
    ['match pod anti-affinity rules', [['affinity', 'podAntiAffinity']]],
    ['match pod topology spread constraints', [['topologySpreadConstraints']]],
    ['have free ports', hostPorts],
  ];
  const [field, other] = rules.flatMap(([reason, fields]) => (message.includes(reason) ? fields : []));
  return field && !other && !message.includes('Insufficient') ? wrongValue(field) : undefined;
}
