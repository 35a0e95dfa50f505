/** The boxes of the nodes that matter most, with their pods and their notes. */

import { hasRouteTo, podRangeOf } from '../../../../sim/cluster/observe/machines.ts';
import { isTrue } from '../../../../sim/cluster/observe/objects.ts';
import type { Node } from '../../../../sim/k8s/api/types.ts';
import { clusterNodes } from '../../../cluster/cluster-map.ts';
import { nodeHealth } from '../../../cluster/cluster-view.ts';
import { linkTroubles } from '../../../cluster/describe/link-faults.ts';
import type { NodeView } from '../../../cluster/parts-view.ts';
import { hostsOf } from '../../subject/hosts.ts';
import { all, textAt } from '../../subject/objects.ts';
import { podsOf } from '../pods.ts';
import { isTrouble, type MachinesScene, type Note, type Pod } from '../scene.ts';
import { type Context, failedRequests, type Noted, namesIn, noteOf, type State, stateOfPart } from './context.ts';
import { cpuOf, showsCpu } from './cpu.ts';

type Box = MachinesScene['nodes'][number];

interface Machine {
  readonly view: NodeView;
  readonly node: Node | undefined;
  readonly pods: readonly Pod[];
  /** An entry names it. */
  readonly isNamed: boolean;
  /** As in kubectl's STATUS column, unless it has no power or no Node. */
  readonly state: State;
}

const mostBoxes = 3;

export function nodesOf(context: Context, pods: readonly Pod[]): Noted<Box[]> {
  const machines = machinesIn(context, pods);
  const hasCpu = showsCpu(context);
  // A learner's scheduler may choose the control plane too, which must not hide a worker.
  const most = mostBoxes + Number(hasCpu);
  const count = machines.length > most ? most - 1 : most;
  const chosen = new Set(machines.toSorted((a, b) => urgencyOf(context, b) - urgencyOf(context, a)).slice(0, count));
  const others = machines.filter((machine) => !chosen.has(machine));
  const boxed = machines.filter((machine) => chosen.has(machine));
  const own = boxed.map(boxOf).map((box) => (hasCpu ? { ...box, cpu: cpuOf(context, box.name) } : box));
  const boxes = [...own, ...(others.length > 0 ? [boxOfOthers(context, others)] : [])];
  const keyOfHost = (host: string) => (boxed.some(({ view }) => view.name === host) ? keyOf(host) : 'other-nodes');
  const states = machines.flatMap((machine) => {
    const state = joined([machine.state, ...(chosen.has(machine) ? detailsOf(context, machine) : [])]);
    return state.text === '' ? [] : { host: machine.view.name, state };
  });
  // The pods of a node that is not Ready are not Ready either, and those of a machine without power do not run. Neither needs a note.
  const telling = machines.flatMap(({ pods: own, state }) =>
    own.filter(
      ({ lifecycle }) =>
        state.tone !== 'failing' || !(lifecycle === 'unready' || (state.isMissing && lifecycle === 'failing')),
    ),
  );
  return {
    place: boxes,
    notes: [...sharedNotes(context, states, keyOfHost), ...notesOnPods(context, telling, keyOfHost)],
  };
}

/** A node has one note: its first two troubles, or else its first two facts. */
function joined(states: readonly State[]): State {
  const told = states.filter(({ text }) => text !== '');
  const shown = (told.some(isTrouble) ? told.filter(isTrouble) : told).slice(0, 2);
  const tone = shown.some((state) => state.tone === 'failing') ? 'failing' : (shown[0]?.tone ?? 'plain');
  return { tone, text: shown.map(({ text }) => text).join(', ') };
}

/** The targets of a machine and of the programs that every node runs. */
export function targetsOfHost(host: string): string[] {
  return [keyOf(host), `node/${host}`, ...['kubelet', 'kube-proxy', 'containerd'].map((name) => `${host}/${name}`)];
}

function keyOf(host: string): string {
  return `node/default/${host}`;
}

/** A machine of the control plane counts only if it is the subject, runs some of its pods, or is the only node. */
function machinesIn(context: Context, pods: readonly Pod[]): Machine[] {
  const { isBeingBuilt, view, world } = context;
  const workers = new Set(hostsOf(world, 'worker'));
  const nodes = new Map(all(world, 'Node').map((node) => [node.metadata.name, node]));
  const asked = namesIn(context, 'node', 'machine');
  // `machine/cp-1` means its components, which have places of their own.
  const named = asked.filter((host) => workers.has(host) || namesIn(context, 'node').includes(host));
  const byNode = new Map(view.nodes.map(({ name }): [string, Pod[]] => [name, []]));
  for (const pod of pods) byNode.get(pod.node)?.push(pod);
  return clusterNodes(view).flatMap((machine): Machine[] => {
    const { name } = machine;
    const [node, own, isNamed] = [nodes.get(name), byNode.get(name) ?? [], named.includes(name)];
    const isLost = node !== undefined && !isTrue(node, 'Ready') && !isBeingBuilt && context.entries.includes('nodes');
    const isShown = workers.has(name) || workers.size === 0 || isNamed || isLost || own.length > 0;
    return isShown ? [{ view: machine, node, pods: own, isNamed, state: stateOfNode(context, machine, node) }] : [];
  });
}

function stateOfNode(context: Context, view: NodeView, node: Node | undefined): State {
  const { isBeingBuilt, isSecret, words } = context;
  if (view.health === 'off' && !isSecret) return { tone: 'failing', text: words.noPower, isMissing: true };
  if (node) {
    const { health, state } = nodeHealth(node, true);
    if (health === 'good') return { tone: 'well', text: '' };
    return { tone: health === 'broken' && !isBeingBuilt ? 'failing' : 'waiting', text: state.replace(/^Ready,/, '') };
  }
  const kubelet = view.parts.find(({ name }) => name === 'kubelet');
  const isMissing = kubelet !== undefined && stateOfPart(context, kubelet).tone === 'plain';
  if (isBeingBuilt) return { tone: 'plain', text: '', isMissing };
  return isMissing && !isSecret
    ? { tone: 'plain', text: '', isMissing }
    : { tone: 'waiting', text: words.notRegistered };
}

function urgencyOf({ isSecret }: Context, { isNamed, pods, state, view }: Machine): number {
  const hasFault = !isSecret && view.parts.some(({ health }) => health === 'broken' || health === 'warning');
  const reasons = [isNamed, isTrouble(state), hasFault, pods.some(isTrouble), pods.length > 0, view.role === 'worker'];
  return reasons.reduce((sum, isSo) => 2 * sum + Number(isSo), 0);
}

function boxOf({ pods, state: { isMissing, tone }, view: { name } }: Machine): Box {
  const shown = podsOf(pods);
  const standsFor = [
    ...targetsOfHost(name),
    'kubelet',
    'kube-proxy',
    'containerd',
    ...shown.listed.map(({ key }) => key),
  ];
  return { key: keyOf(name), id: `node/${name}`, name, tone, isMissing, pods: shown, standsFor };
}

function boxOfOthers({ words }: Context, others: readonly Machine[]): Box {
  const pods = podsOf(others.flatMap((machine) => machine.pods));
  const tone = others.some(({ state }) => isTrouble(state)) ? 'waiting' : 'plain';
  return { key: 'other-nodes', name: words.more(others.length), tone, pods };
}

/** The facts that a node's STATUS column does not show: its programs, its pressures, its network and its version. */
function detailsOf(context: Context, machine: Machine): State[] {
  const { entries, isSecret, language, words, world } = context;
  const { isNamed, node, view } = machine;
  const isUnreachable = failedRequests(context).some(
    (goal) => goal.kind === 'answers' && goal.path.includes(`/nodes/${view.name}/`),
  );
  const versionOf = (each: Node | undefined) => textAt(each, 'status.nodeInfo.kubeletVersion');
  const version = versionOf(node);
  const isOtherVersion = isNamed && version !== '' && all(world, 'Node').some((other) => versionOf(other) !== version);
  const told: State[] = [
    ...(isUnreachable ? [{ tone: 'failing', text: `kubectl logs ${words.fails}` } as const] : []),
    ...(isOtherVersion ? [{ tone: 'plain', text: version } as const] : []),
  ];
  if (isSecret || view.health === 'off') return told;
  const pressures = (node?.status?.conditions ?? []).filter(
    ({ type, status }) => type !== 'Ready' && status === 'True',
  );
  const troubles = [...pressures.map(({ type }) => type), ...linkTroubles(context.view, view.name, language)];
  return [
    ...programsOf(context, machine),
    ...troubles.map((text): State => ({ tone: 'waiting', text })),
    ...(entries.includes('pod-network') ? podNetworkOf(context, view.name) : []),
    ...told,
  ];
}

/** A program is named if it is in trouble, or if it is the subject. */
function programsOf(context: Context, { node, view }: Machine): State[] {
  const isSubject = (program: string) =>
    namesIn(context, 'copies').includes(program) ||
    (program !== 'containerd' && namesIn(context, 'machine').includes(view.name));
  return view.parts
    .filter(({ name }) => name === 'kubelet' || name === 'containerd' || (name === 'kube-proxy' && node !== undefined))
    .flatMap((part) => {
      const { text, tone } = stateOfPart(context, part);
      return !part.standIn && (tone === 'failing' || isSubject(part.name))
        ? { tone, text: `${part.name} ${text}` }
        : [];
    });
}

/** A machine's range of pod addresses, and whether it has routes to the other ranges. */
function podNetworkOf({ isBeingBuilt, view, words, world }: Context, host: string): State[] {
  const { state } = world.kernel;
  const range = podRangeOf(state, host);
  if (range === undefined) return [];
  const others = view.nodes.flatMap(({ name }) => {
    const own = name === host ? undefined : podRangeOf(state, name);
    return own === undefined ? [] : { name, range: own };
  });
  if (others.some((other) => other.range === range)) return [{ tone: 'failing', text: words.sameRange(range) }];
  const unreached = others.filter((other) => !hasRouteTo(state, host, other.range)).map(({ name }) => name);
  if (unreached.length === 0) return [{ tone: 'plain', text: range }];
  const nodes = unreached.length > 2 ? words.nodes(unreached.length) : unreached.join(', ');
  return [{ tone: isBeingBuilt ? 'plain' : 'waiting', text: words.noRouteTo(nodes) }];
}

function groupedBy<Item>(items: readonly Item[], keyOfItem: (item: Item) => string): [Item, ...Item[]][] {
  const groups = new Map<string, [Item, ...Item[]]>();
  for (const item of items) {
    const group = groups.get(keyOfItem(item));
    if (group) group.push(item);
    else groups.set(keyOfItem(item), [item]);
  }
  return [...groups.values()];
}

/** Nodes in the same state share one note, which names them. */
function sharedNotes(
  { words }: Context,
  states: readonly { readonly host: string; readonly state: State }[],
  keyOfHost: (host: string) => string,
): Note[] {
  return groupedBy(states, ({ state }) => state.text).map((group) => {
    const [{ host, state }] = group;
    if (group.length === 1 && keyOfHost(host) === keyOf(host)) return noteOf(state, keyOf(host));
    const hosts = group.length > 2 ? words.nodes(group.length) : group.map((each) => each.host).join(', ');
    return noteOf({ ...state, text: `${hosts}: ${state.text}` });
  });
}

/** One note for each status that is not as it should be, at its box if all its pods are in one. */
function notesOnPods({ words }: Context, pods: readonly Pod[], keyOfHost: (host: string) => string): Note[] {
  const unwell = pods.filter((pod) => isTrouble(pod) || pod.lifecycle === 'leaving');
  return groupedBy(unwell, ({ lifecycle, status }) => `${lifecycle} ${status}`).map((group) => {
    const [{ id, node, owner, lifecycle, status, suffix, tone }] = group;
    const counted = `${group.length} ${lifecycle === 'unready' ? words.notReady : status}`;
    const text = id === undefined && group.length === 1 ? words.withoutPod(owner + suffix) : counted;
    const isInOneBox = group.every((pod) => keyOfHost(pod.node) === keyOfHost(node));
    return noteOf({ tone: tone === 'failing' ? tone : 'waiting', text }, isInOneBox ? keyOfHost(node) : undefined);
  });
}
