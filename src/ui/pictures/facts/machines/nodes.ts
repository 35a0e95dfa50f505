/** A machine as a node: its state, its programs, and the facts that its STATUS column does not show. */

import { hasRouteTo, podRangeOf } from '../../../../sim/cluster/observe/machines.ts';
import { usageOf } from '../../../../sim/cluster/observe/pod-contents.ts';
import type { Node } from '../../../../sim/k8s/api/types.ts';
import { nodeHealth } from '../../../cluster/cluster-view.ts';
import type { NodeView } from '../../../cluster/parts-view.ts';
import { allocatableOf, requestedBy } from '../../close-ups/scheduler/loads.ts';
import { hasEntry, namesOfEntries } from '../../subject/entries.ts';
import { all, named, textAt } from '../../subject/objects.ts';
import { watched } from '../../watched.ts';
import { printedRemark, remark } from '../remark.ts';
import {
  broken,
  type Detail,
  emptyPlace,
  isFault,
  type NodeBox,
  type Pods,
  type State,
  type Thing,
  unrevealed,
  warning,
  working,
} from '../thing.ts';
import { failedRequests, keyOfNode, type Machines } from './context.ts';
import { awaitsJoin, type PlacedState, partThingOf, stateOfPart } from './parts.ts';
import { placementOfNode } from './placement.ts';

const bytesPerMi = 2 ** 20;

/** A machine without its contents. */
export function machineThingOf(
  machines: Machines,
  view: NodeView,
  node: Node | undefined,
): Thing & { readonly shape: 'node' } {
  const { name } = view;
  return {
    key: keyOfNode(name),
    id: `node/${name}`,
    shape: 'node',
    kind: '',
    name,
    details: [],
    ...stateOfNode(machines, view, node),
  };
}

/** As in kubectl's STATUS column, unless it has no power or no Node. */
function stateOfNode(machines: Machines, view: NodeView, node: Node | undefined): PlacedState {
  const { isBeingBuilt, words } = machines;
  if (view.health === 'off') return { ...broken(words.noPower), isMissing: true };
  if (node) {
    const { health, state } = nodeHealth(node, true);
    const word = state.replace(/^Ready,/, '').replace('SchedulingDisabled', words.cordoned);
    return health === 'broken' && isBeingBuilt ? working(word) : { health, word };
  }
  const kubelet = view.parts.find(({ name }) => name === 'kubelet');
  if (kubelet && stateOfPart(machines, kubelet).health === 'off')
    return emptyPlace(awaitsJoin(machines, view.name) ? words.notJoined : '');
  return isBeingBuilt || view.state === 'up' ? unrevealed : warning(words.notRegistered);
}

export function nodeBoxOf(machines: Machines, view: NodeView, pods: Pods): NodeBox {
  const { world } = machines;
  const node = named(all(world, 'Node'), view.name);
  const isDark = view.health === 'off';
  const shown = view.parts.filter(({ name }) => /^(kubelet|kube-proxy|containerd)$/.test(name) && !isDark);
  const isNamed = (name: string) => namesOfEntries(machines.entries, 'copies').includes(name);
  const parts = shown.flatMap((part) => {
    const thing = partThingOf(machines, part);
    // Without a Node, nothing starts a kube-proxy.
    const isShown =
      part.name === 'containerd'
        ? isFault(thing) || isNamed(part.name)
        : part.name === 'kubelet' || node || part.standIn;
    return isShown ? thing : [];
  });
  const details = [...remarksOf(machines, view, node), ...loadsOf(machines, node), ...placementOfNode(machines, node)];
  return { ...machineThingOf(machines, view, node), pods, parts, details };
}

function remarksOf(machines: Machines, view: NodeView, node: Node | undefined): Detail[] {
  const { entries, words, world } = machines;
  const isUnreachable = failedRequests(machines).some(
    (goal) => goal.kind === 'answers' && goal.path.includes(`/nodes/${view.name}/`),
  );
  const versionOf = (each: Node | undefined) => textAt(each, 'status.nodeInfo.kubeletVersion');
  const version = namesOfEntries(entries, 'node', 'machine').includes(view.name) ? versionOf(node) : '';
  const isOtherVersion = version !== '' && all(world, 'Node').some((other) => versionOf(other) !== version);
  const told = [
    ...(isUnreachable ? [printedRemark(`kubectl logs ${words.fails}`, 'broken')] : []),
    ...(isOtherVersion ? [printedRemark(version, 'unrevealed')] : []),
  ];
  if (view.health === 'off') return told;
  const pressures = (node?.status?.conditions ?? []).filter(
    ({ type, status }) => type !== 'Ready' && status === 'True',
  );
  const states = [
    ...pressures.map(({ type }) => warning(type)),
    ...(hasEntry(entries, 'pod-network') ? podNetworkOf(machines, view.name) : []),
  ];
  return [...states.map(({ health, word }) => remark(word, health)), ...told];
}

/** A machine's range of pod addresses, and whether it has routes to the other ranges. */
function podNetworkOf({ isBeingBuilt, view, words, world }: Machines, host: string): State[] {
  const { state } = world.kernel;
  const range = podRangeOf(state, host);
  if (range === undefined) return [];
  const others = view.nodes.flatMap(({ name }) => {
    const own = name === host ? undefined : podRangeOf(state, name);
    return own === undefined ? [] : { name, range: own };
  });
  if (others.some((other) => other.range === range)) return [broken(words.sameRange(range))];
  const unreached = others.filter((other) => !hasRouteTo(state, host, other.range)).map(({ name }) => name);
  if (unreached.length === 0) return [{ ...unrevealed, word: range }];
  const word = words.noRouteTo(unreached.length > 2 ? words.nodes(unreached.length) : unreached.join(', '));
  return [isBeingBuilt ? { ...unrevealed, word } : warning(word)];
}

/** The nodes show their CPU where the learner's program is the scheduler. */
export function hasOwnScheduler({ focus }: Pick<Machines, 'focus'>): boolean {
  return focus?.programs?.some(({ replaces }) => replaces === 'kube-scheduler') === true;
}

/** What a scheduler counts: the requests of the pods of all namespaces, against the node's size. Beside it is what these pods use, which it ignores. */
function loadsOf(machines: Machines, node: Node | undefined): Detail[] {
  const { entries, words, world } = machines;
  const isAsked = hasEntry(entries, 'resources');
  if (!node || !(isAsked || hasOwnScheduler(machines))) return [];
  const pods = all(world, 'Pod').filter(({ spec }) => spec.nodeName === node.metadata.name);
  const usage = isAsked ? watched(world, () => usageOf(world.kernel.state, pods)) : undefined;
  return (isAsked ? (['cpu', 'memory'] as const) : (['cpu'] as const)).map((name) => {
    const [requested, size] = [requestedBy(pods, name), allocatableOf(node, name)];
    const textOf = name === 'cpu' ? cpuText : memoryText;
    const value = words.shareOf(textOf(requested), textOf(size));
    const shareOf = (amount: number) => Math.min(1, amount / (size || 1));
    const load: Detail = {
      kind: 'resource',
      name: words.resources[name],
      value,
      word: words.reserved,
      share: shareOf(requested),
    };
    if (!usage) return load;
    const legend = {
      used: { name: words.used, value: textOf(Math.ceil(usage[name] / 10) * 10) },
      reserved: { name: words.reserved, value: textOf(requested) },
      free: { name: words.free, value: textOf(Math.max(0, size - requested)) },
    };
    const word = `${words.reserved}, ${legend.used.value} ${words.used}`;
    return { ...load, word, usedShare: shareOf(usage[name]), legend };
  });
}

function cpuText(millicores: number): string {
  return String(millicores / 1_000);
}

function memoryText(bytes: number): string {
  const mebibytes = Math.round(bytes / bytesPerMi);
  return mebibytes < 1_024 ? `${mebibytes}Mi` : `${Math.round(mebibytes / 102.4) / 10}Gi`;
}
