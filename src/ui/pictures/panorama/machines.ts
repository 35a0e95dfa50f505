/** The nodes and the control plane of a `ClusterView`, all lit. The first screen draws them before the simulation is loaded. */

import type { Language } from '../../../sim/lib/language.ts';
import { clusterNodes } from '../../cluster/cluster-map.ts';
import { describeNode, describePart } from '../../cluster/describe/describe-state.ts';
import type { ClusterView, NodeView, PartView } from '../../cluster/parts-view.ts';
import { apiReachOf, linksOf } from './links.ts';
import {
  broken,
  type Component,
  type Copy,
  emptyPlace,
  good,
  isFault,
  isTrouble,
  type NodeBox,
  type Panorama,
  type PodTile,
  type State,
  type Thing,
  unrevealed,
  warning,
} from './panorama.ts';
import { programThing } from './programs.ts';
import { tileOf } from './tile.ts';
import { wordsIn } from './words.ts';

/** Reads the state of a program that the view does not know, such as that it was removed. */
export type Refine = (part: PartView) => Partial<Thing> | undefined;

interface Source {
  readonly view: ClusterView;
  readonly language: Language;
  readonly refine: Refine;
}

/** A larger cluster has boxes for the three nodes that matter most, and one for all others. */
const mostBoxes = 6;
const boxesOfLargeCluster = 3;
const mostTiles = 24;

export function panoramaOfView(
  view: ClusterView,
  language: Language,
  pods: readonly PodTile[] = view.pods.filter(({ namespace }) => namespace !== 'kube-system').map(tileOf),
  refine: Refine = () => undefined,
): Panorama {
  const source = { view, language, refine };
  const words = wordsIn[language];
  const apiServer = componentOf(source, 'kube-apiserver', 'API server');
  const etcd = componentOf(source, 'etcd', 'etcd');
  const hasApi =
    apiReachOf(view)('laptop') && apiServer.health === 'good' && !etcd.isRemoved && etcd.health !== 'broken';
  const access = apiServer.health === 'unrevealed' ? unrevealed : hasApi ? good(words.works) : broken(words.fails);
  const scheduler = componentOf(source, 'kube-scheduler', 'scheduler');
  const waiting = pods.filter(({ node }) => node === '');
  const nodes = nodesOf(source, pods);
  return {
    language,
    isAskedFor: false,
    nodes,
    plane: {
      apiServer,
      etcd,
      scheduler,
      controllers: componentOf(source, 'kube-controller-manager', 'controllers'),
      you: { key: 'laptop', name: 'kubectl', isLit: true, ...access },
      waiting: someOf(waiting).map((pod) => (scheduler.health === 'good' ? pod : { ...pod, ...warning(pod.word) })),
      waitingCount: waiting.length,
      missingCount: 0,
    },
    links: linksOf(view, nodes, words),
    addons: [],
    trips: [],
  };
}

/** The pods keep their order. Beyond the limit, those in trouble stay. */
function someOf(pods: readonly PodTile[]): PodTile[] {
  const kept = new Set(pods.toSorted((a, b) => Number(isTrouble(b)) - Number(isTrouble(a))).slice(0, mostTiles));
  return pods.filter((pod) => kept.has(pod));
}

/** An address in a stale rule is no pod. */
function tilesOf(pods: readonly PodTile[]): Pick<NodeBox, 'podCount' | 'pods'> {
  return { pods: someOf(pods), podCount: pods.filter(({ key }) => !key.startsWith('gone/')).length };
}

/** A machine of the control plane has a box only if it has pods of users, if it fails as a node, or if there are no workers. */
function nodesOf(source: Source, pods: readonly PodTile[]): NodeBox[] {
  const all = clusterNodes(source.view);
  const byNode = new Map(all.map(({ name }): [string, PodTile[]] => [name, []]));
  for (const pod of pods) byNode.get(pod.node)?.push(pod);
  const podsOn = ({ name }: NodeView) => byNode.get(name) ?? [];
  const workers = all.filter(({ role }) => role === 'worker');
  const needsBox = (node: NodeView) => workers.length === 0 || podsOn(node).length > 0 || failsAsNode(node);
  const nodes = [...workers, ...all.filter((node) => node.role !== 'worker' && needsBox(node))];
  if (nodes.length <= mostBoxes) return nodes.map((node) => nodeBox(source, node, podsOn(node)));
  const urgency = (node: NodeView) =>
    4 * Number(isTrouble(node) || node.health === 'off' || node.parts.some(isFault)) +
    2 * Number(podsOn(node).some(isFault)) +
    Number(podsOn(node).length > 0);
  const boxed = nodes.toSorted((a, b) => urgency(b) - urgency(a)).slice(0, boxesOfLargeCluster);
  const others = nodes.filter((node) => !boxed.includes(node));
  const name = wordsIn[source.language].moreNodes(others.length);
  return [
    ...nodes.filter((node) => boxed.includes(node)).map((node) => nodeBox(source, node, podsOn(node))),
    { key: 'other-nodes', name, isLit: true, ...unrevealed, ...tilesOf(others.flatMap(podsOn)), parts: [] },
  ];
}

function failsAsNode({ parts, state }: NodeView): boolean {
  const isStopped = (part: PartView) => /^(kubelet|containerd)$/.test(part.name) && isFault(part);
  return state.endsWith('SchedulingDisabled') || parts.some(isStopped);
}

function nodeBox(source: Source, node: NodeView, pods: readonly PodTile[]): NodeBox {
  const { language } = source;
  const { health, name, parts } = node;
  const word = describeNode(node, language)
    .replace(/^Ready,/, '')
    .replace('SchedulingDisabled', wordsIn[language].cordoned);
  const own = { key: `node/${name}`, id: `node/${name}`, name, isLit: true, ...tilesOf(pods) };
  if (health === 'off') return { ...own, ...emptyPlace(word), parts: [] };
  const shown = parts.filter(
    (part) => /^kube(let|-proxy)$/.test(part.name) || (part.name === 'containerd' && isFault(part)),
  );
  return { ...own, health, word, parts: shown.map((part) => partOf(source, part, part.name)) };
}

function partOf({ language, refine }: Source, part: PartView, name: string): Thing {
  const { health, id, standIn, state } = part;
  if (standIn) return programThing(standIn, language);
  const own = { key: id, id, name, isLit: true };
  if (state === 'off') return { ...own, ...emptyPlace(wordsIn[language].noPower) };
  return { ...own, health, word: describePart(part, language), ...refine(part) };
}

function componentOf(source: Source, program: string, name: string): Component {
  const parts = source.view.nodes.flatMap((node) => node.parts.filter((part) => part.name === program));
  const standIn = parts.find((part) => part.standIn)?.standIn;
  if (standIn) {
    const thing = programThing(standIn, source.language);
    return { ...thing, key: program, copies: [{ ...thing, name: standIn.host, isLeader: false }] };
  }
  const copies = parts.map((part): Copy => ({ ...partOf(source, part, part.host), isLeader: part.isLeader === true }));
  const first = copies.find(({ isLeader }) => isLeader) ?? copies.find(({ health }) => health === 'good') ?? copies[0];
  const own = { key: program, id: first?.id, name, isLit: true, copies };
  return first && copies.every(({ isRemoved }) => isRemoved)
    ? { ...own, health: first.health, word: first.word, isRemoved: true }
    : { ...own, ...stateOfCopies(source, program, copies) };
}

/** The others take over, so one copy that is down is no trouble in itself. */
function stateOfCopies({ language }: Source, program: string, copies: readonly Copy[]): State {
  const words = wordsIn[language];
  const up = copies.filter(({ health }) => health === 'good').length;
  const left = copies.filter(({ isRemoved }) => !isRemoved);
  const { health, word } = left.find(isFault) ?? copies.find(({ isRemoved }) => isRemoved) ?? left[0] ?? unrevealed;
  if (copies.length < 2 || health === 'unrevealed') return { health, word: health === 'good' ? words.up : word };
  const dark = copies.filter((copy) => copy.word === words.noPower);
  const ofOthers = dark.length === 1 ? `${dark[0]?.name} ${words.noPower}` : words.upOf(up, copies.length);
  if (program !== 'etcd') return up > 0 ? good(ofOthers) : { health, word };
  if (2 * left.filter((copy) => !isFault(copy)).length <= copies.length) return broken(words.noMajority);
  if (up < copies.length && health !== 'off' && !copies.some(({ isLeader }) => isLeader)) return broken(words.noLeader);
  return up > 0 ? good(words.votesOf(up, copies.length)) : { health, word };
}
