/** Compares what a pod asks of a node with what the nodes have: labels, taints and free resources. */

import { isOver } from '../../../../sim/cluster/observe/objects.ts';
import { matchesRequiredNodeAffinity } from '../../../../sim/k8s/api/pods/node-selector.ts';
import { podRequests } from '../../../../sim/k8s/api/pods/pod-resources.ts';
import { tolerates } from '../../../../sim/k8s/api/pods/tolerations.ts';
import { quantityMilliValue, quantityValue } from '../../../../sim/k8s/api/quantity.ts';
import { formatLabelSelector, matchesSelector, selectorOf } from '../../../../sim/k8s/api/selector.ts';
import type { KubeObject, Node, Pod, PodSpec, Toleration } from '../../../../sim/k8s/api/types.ts';
import { at } from '../../../../sim/lib/fields.ts';
import { fact, formatAmount, inNamespace, listOf } from '../../core/facts.ts';
import type { Finding, Investigation } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { kubectl } from '../../readers/places.ts';
import { requestsFromLimits } from './resources.ts';
import { nearestLabels } from './selectors.ts';

const LABELS = 'kubectl get nodes --show-labels';

/** @param object  a pod or a DaemonSet */
export function aboutPlacement(context: Investigation, object: KubeObject, message: string): readonly Finding[] {
  const spec = podSpecOf(object);
  const nodes = context.objects<Node>('nodes');
  const chosen = nodes.filter((node) => matchesRequiredNodeAffinity(spec, node));
  if (chosen.length === 0) return aboutLabels(context, spec, nodes);
  const open = chosen.filter((node) => taintAgainst(spec, node) === undefined);
  if (open.length === 0) return aboutTaint(context, spec, chosen);
  const resources = [...message.matchAll(/Insufficient ([\w./-]*\w)/g)].map(([, resource = '']) => resource);
  return [
    ...resources.flatMap((resource) => [
      ...aboutRoom(context, spec, open, resource),
      ...requestsFromLimits(context, object, resource),
    ]),
    ...(message.includes('Too many pods') ? aboutPodLimit(context, open) : []),
    ...(/pod (anti-)?affinity|topology spread/.test(message) ? aboutNeighbours(context, object, spec, open) : []),
    ...aboutPriority(context, object, open, message.includes('Too many pods') ? [...resources, 'pods'] : resources),
  ];
}

/** The value of system-cluster-critical, the lower of the two built-in classes. */
const CRITICAL_PRIORITY = 2_000_000_000;

/**
 * A DaemonSet's pod has only one node, while the pods that fill that node may have others.
 * @param lacking  the resources that the scheduler has missed
 */
function aboutPriority(
  context: Investigation,
  pod: KubeObject,
  [node]: readonly Node[],
  lacking: readonly string[],
): readonly Finding[] {
  if (node === undefined || lacking.length === 0 || pod.metadata.ownerReferences?.[0]?.kind !== 'DaemonSet') return [];
  const own = podSpecOf(pod);
  const critical = context
    .objects<Pod>('pods')
    .filter((each) => each.spec.nodeName === node.metadata.name && !isOver(each))
    .map(({ spec }) => spec)
    .filter(({ priority }) => (priority ?? 0) >= CRITICAL_PRIORITY);
  const wouldFit = (resource: string) => {
    const amounts = [own, ...critical].map((spec) => (resource === 'pods' ? 1 : (podRequests(spec)[resource] ?? 0)));
    return amounts.reduce((sum, amount) => sum + amount) <= allocatableOf(node, resource);
  };
  const priority = own.priority ?? 0;
  if (priority >= CRITICAL_PRIORITY || !lacking.every(wouldFit)) return [];
  return [fact('kubectl get priorityclasses', { kind: 'cannotPreempt', node: refTo(context, node), priority })];
}

function allocatableOf({ status }: Node, resource: string): number {
  return (resource === 'cpu' ? quantityMilliValue : quantityValue)(status?.allocatable?.[resource] ?? 0);
}

/** The nodes that a DaemonSet skips, and the reason for one of them. */
export function nodesLeftOut(context: Investigation, daemonSet: KubeObject): readonly Finding[] {
  const own = context
    .objects<Pod>('pods')
    .filter(({ metadata }) => metadata.ownerReferences?.[0]?.uid === daemonSet.metadata.uid);
  // Its controller gives the pods further tolerations.
  const spec = { ...podSpecOf(daemonSet), tolerations: own[0]?.spec.tolerations ?? [] };
  const used = new Set(own.map((pod) => pod.spec.nodeName));
  const empty = context.objects<Node>('nodes').filter(({ metadata }) => !used.has(metadata.name));
  const unchosen = empty.filter((node) => !matchesRequiredNodeAffinity(spec, node));
  const tainted = empty.filter((node) => !unchosen.includes(node) && taintAgainst(spec, node) !== undefined);
  const nodes = listOf([...tainted, ...unchosen].map(({ metadata }) => metadata.name));
  if (own.length === 0 || nodes === '') return [];
  return [
    fact(inNamespace('kubectl get pods -o wide', daemonSet.metadata.namespace), { kind: 'leavesOut', nodes }),
    ...aboutTaint(context, spec, tainted),
    // Other nodes do have the labels.
    ...aboutLabels(context, spec, unchosen).filter(({ kind }) => kind !== 'nobodyHas'),
  ];
}

function podSpecOf(object: KubeObject): PodSpec {
  return (at(object, 'spec', 'template', 'spec') ?? object['spec']) as PodSpec;
}

function aboutLabels(context: Investigation, spec: PodSpec, nodes: readonly Node[]): readonly Finding[] {
  const [term] = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  const selector = selectorOf({ matchLabels: spec.nodeSelector ?? {}, matchExpressions: term?.matchExpressions ?? [] });
  return nearestLabels(context, selector, nodes, LABELS);
}

function aboutPodLimit(context: Investigation, nodes: readonly Node[]): readonly Finding[] {
  const running = context.objects<Pod>('pods').filter((pod) => !isOver(pod));
  const limitOf = (node: Node) => allocatableOf(node, 'pods');
  const full = nodes.find(
    (node) => running.filter(({ spec }) => spec.nodeName === node.metadata.name).length >= limitOf(node),
  );
  if (full === undefined) return [];
  return [fact(kubectl('describe', full), { kind: 'podLimit', subject: refTo(context, full), pods: limitOf(full) })];
}

function taintAgainst({ tolerations = [] }: PodSpec, { spec }: Node) {
  return spec?.taints?.find(
    (taint) => taint.effect !== 'PreferNoSchedule' && !tolerations.some((each) => tolerates(each, taint)),
  );
}

function aboutTaint(context: Investigation, spec: PodSpec, nodes: readonly Node[]): readonly Finding[] {
  const format = ({ key = '', value, effect }: Toleration) =>
    `${key}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}`;
  // Admission gives every pod tolerations of these keys.
  const own = listOf((spec.tolerations ?? []).filter(({ key }) => !key?.startsWith('node.kubernetes.io/')).map(format));
  const node = nodes.find((each) => !each.spec?.taints?.some(({ key }) => key.startsWith('node-role.'))) ?? nodes[0];
  const taint = node && taintAgainst(spec, node);
  if (node === undefined || taint === undefined) return [];
  return [
    fact(kubectl('describe', node), {
      kind: 'taintStops',
      subject: refTo(context, node),
      taint: format(taint),
      tolerations: own,
    }),
  ];
}

function aboutRoom(context: Investigation, spec: PodSpec, nodes: readonly Node[], resource: string): Finding[] {
  const used = new Map<string | undefined, number>();
  for (const pod of context.objects<Pod>('pods').filter((each) => !isOver(each)))
    used.set(pod.spec.nodeName, (used.get(pod.spec.nodeName) ?? 0) + (podRequests(pod.spec)[resource] ?? 0));
  const rooms = nodes.map((node) => {
    const all = allocatableOf(node, resource);
    return { node, all, free: Math.max(0, all - (used.get(node.metadata.name) ?? 0)) };
  });
  const [most] = rooms.sort((a, b) => b.free - a.free);
  const wanted = podRequests(spec)[resource] ?? 0;
  if (most === undefined || most.free >= wanted) return [];
  const format = (amount: number) => formatAmount(resource, amount);
  const { node, free, all } = most;
  return [
    fact(kubectl('describe', node), {
      kind: 'mostRoom',
      resource,
      wanted: format(wanted),
      node: refTo(context, node),
      free: format(free),
      all: format(all),
    }),
  ];
}

/** The rules about other pods, and where those pods are. */
function aboutNeighbours(
  context: Investigation,
  { metadata }: KubeObject,
  spec: PodSpec,
  nodes: readonly Node[],
): Finding[] {
  const rules = [
    ...(['podAffinity', 'podAntiAffinity'] as const).flatMap((field) =>
      (spec.affinity?.[field]?.requiredDuringSchedulingIgnoredDuringExecution ?? [])
        .filter(({ namespaces, namespaceSelector }) => (namespaces ?? namespaceSelector) === undefined)
        .map((term) => ({ field, term })),
    ),
    ...(spec.topologySpreadConstraints ?? []).map((term) => ({ field: 'topologySpreadConstraints', term })),
  ];
  const pods = context
    .objects<Pod>('pods')
    .filter((pod) => pod.metadata.namespace === metadata.namespace && !isOver(pod));
  return rules.map(({ field, term: { labelSelector, topologyKey } }) => {
    if (context.objects('nodes').every((node) => node.metadata.labels?.[topologyKey] === undefined))
      return fact(LABELS, { kind: 'nobodyHas', objectKind: 'Node', label: topologyKey });
    const matching = pods.filter((pod) => matchesSelector(selectorOf(labelSelector), pod.metadata.labels));
    const places = listOf(matching.flatMap((pod) => pod.spec.nodeName || []).sort());
    const command = inNamespace('kubectl get pods -o wide --show-labels', metadata.namespace);
    return fact(command, {
      kind: 'neighbours',
      field,
      selector: formatLabelSelector(labelSelector),
      places,
      nodes: nodes.length,
    });
  });
}
