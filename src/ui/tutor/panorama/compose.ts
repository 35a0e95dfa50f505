/** Puts a subject into the cluster: every machine, pod and component gets its place in the scene, lit or dimmed. */
import { isPart } from '../cluster/cluster-map.ts';
import { linkTroubles } from '../cluster/link-faults.ts';
import type { ClusterView, NodeView, PartView, PodView } from '../cluster/parts-view.ts';
import { stateIn } from '../cluster/state-words.ts';
import { type Language, textFor } from '../text/language.ts';
import {
  type Component,
  type Copy,
  isTrouble,
  type NodeBox,
  type Panorama,
  type PodTile,
  type State,
  type Thing,
  unrevealed,
} from './panorama.ts';
import { podKey, type Subject } from './subject.ts';
import { isOfSystem, podTile, strayTile } from './tiles.ts';
import { wordsIn } from './words.ts';

export interface Showing {
  readonly language: Language;
  /** Nothing is dimmed. */
  readonly isWhole: boolean;
}

interface Composition extends Showing {
  readonly view: ClusterView;
  readonly subject: Subject;
}

/** A larger cluster has boxes only for the nodes that matter most. */
const mostBoxes = 6;
const boxesOfLargeCluster = 3;
const mostTiles = 24;

export function composePicture(view: ClusterView, subject: Subject, showing: Showing): Panorama {
  const composition = { ...showing, view, subject };
  const podsOn = podsByNode(composition);
  const machines = view.nodes.map((node) => ({ node, thing: machineOf(composition, node), ...podsOn(node.name) }));
  const hasWorkers = view.nodes.some(({ role }) => role === 'worker');
  const brokenOnWorkers = new Set(
    view.nodes.flatMap(({ parts, role }) => (role === 'worker' ? parts.filter(isBroken).map(({ name }) => name) : [])),
  );
  const onCards = new Set(subject.chains.flat().map(({ id }) => id));
  // A machine of the control plane gets a box only for something that nothing else shows.
  const isNode = ({ node, shown }: (typeof machines)[number]) =>
    node.role === 'worker' ||
    (node.parts.some(({ name }) => name === 'kubelet') &&
      !(subject.isPanorama && hasWorkers) &&
      (!hasWorkers ||
        shown.length > 0 ||
        subject.nodes.has(node.name) ||
        partsOf(composition, node).some(
          (part) =>
            subject.parts.has(part.key) || (isBroken(part) && !brokenOnWorkers.has(part.name) && !onCards.has(part.id)),
        )));
  const nodes = machines.filter(isNode);
  const urgency = ({ node, shown, thing }: (typeof machines)[number]) =>
    4 * Number(isTrouble(thing) || node.health === 'off' || node.parts.some(isBroken)) +
    2 * Number(shown.some(isBroken)) +
    Number(shown.some((pod) => subject.pods.has(podKey(pod))));
  const boxed =
    nodes.length <= mostBoxes
      ? nodes
      : nodes
          .map((each) => ({ each, urgency: urgency(each) }))
          .sort((a, b) => b.urgency - a.urgency)
          .slice(0, boxesOfLargeCluster)
          .map(({ each }) => each);
  const { shown: waiting } = podsOn('');
  const component = (program: string, name: string) => componentOf(composition, program, name);
  const words = wordsIn[showing.language];
  return {
    language: showing.language,
    requests: subject.requests,
    chains: subject.chains,
    nodes: nodes
      .filter((each) => boxed.includes(each))
      .map(({ node, shown, count, thing }) => nodeBox(composition, node, thing, shown, count)),
    otherNodes: nodes.filter((each) => !boxed.includes(each)).map(({ thing }) => thing),
    plane: {
      apiServer: component('kube-apiserver', 'API server'),
      etcd: component('etcd', 'etcd'),
      scheduler: component('kube-scheduler', 'scheduler'),
      controllers: component('kube-controller-manager', words.controllers),
      you: marked(composition, subject.parts.get('kubectl'), {
        key: 'laptop',
        name: subject.parts.get('kubectl')?.word ? 'kubectl' : words.you,
        ...unrevealed,
      }),
      waiting: tilesOf(composition, waiting),
      moreWaiting: Math.max(0, waiting.length - mostTiles),
      workloads: [...subject.workloads.values()],
      machines: machines.filter((each) => !isNode(each)).map(({ thing }) => thing),
    },
    access: subject.access,
    trips: subject.trips ?? [],
    chart: subject.chart,
  };
}

const isBroken = ({ health }: Pick<State, 'health'>) => health === 'broken' || health === 'warning';

/** A fault is never dimmed. */
function marked(
  { isWhole }: Composition,
  mark: Partial<Thing> | undefined,
  own: Omit<Thing, 'detail' | 'isLit'> & Partial<Thing>,
): Thing {
  const thing = { detail: '', ...own, ...mark };
  return { ...thing, isLit: isWhole || mark !== undefined || isBroken(thing) };
}

function podsByNode({ subject, view }: Composition): (node: string) => { shown: PodView[]; count: number } {
  const byNode = new Map<string, { shown: PodView[]; count: number }>();
  const hasMarks = subject.pods.size + subject.visitors.size > 0;
  for (const pod of view.pods) {
    const key = hasMarks ? podKey(pod) : '';
    if (isPart(pod) || subject.visitors.has(key)) continue;
    const here = byNode.get(pod.node) ?? { shown: [], count: 0 };
    byNode.set(pod.node, here);
    here.count++;
    if (
      subject.showsSystem ||
      !isOfSystem(pod.namespace) ||
      (isBroken(pod) && !subject.isPanorama) ||
      subject.pods.has(key)
    )
      here.shown.push(pod);
  }
  return (node) => byNode.get(node) ?? { shown: [], count: 0 };
}

/** The pods keep their order. Beyond the limit, those that are in trouble or lit stay. */
function tilesOf(composition: Composition, pods: readonly PodView[]): PodTile[] {
  const { isWhole, language, subject } = composition;
  const weight = (pod: PodView) => 2 * Number(isTrouble(pod)) + Number(subject.pods.has(podKey(pod)));
  const kept = new Set(pods.length > mostTiles ? pods.toSorted((a, b) => weight(b) - weight(a)) : pods);
  const chosen = new Set([...kept].slice(0, mostTiles));
  return pods
    .filter((pod) => chosen.has(pod))
    .map((pod) => {
      const tile = podTile(pod, wordsIn[language]);
      const mark = subject.pods.get(tile.key);
      return {
        ...tile,
        ...mark,
        isLit: (isWhole && !isOfSystem(pod.namespace)) || mark !== undefined || isBroken(tile),
        isFenced: subject.fenced.has(tile.key),
      };
    });
}

function machineOf(composition: Composition, { health, name, parts, state }: NodeView): Thing {
  const { language, subject, view } = composition;
  const text = textFor(language);
  const word = state.includes('SchedulingDisabled')
    ? state.replace(/^Ready,/, '').replace('SchedulingDisabled', wordsIn[language].cordoned)
    : stateIn(text, state);
  const [fault, ...further] = linkTroubles(view, name, text);
  // The node's own state may be what a question asks for.
  const own = view.task?.isSecret
    ? unrevealed
    : fault !== undefined && health === 'good'
      ? { health: 'warning' as const, word: fault, detail: further.join(', ') }
      : { health, word, detail: fault ?? '' };
  const { used: _, ...mark } = subject.nodes.get(name) ?? {};
  const id = parts.some((part) => part.name === 'kubelet') ? `node/${name}` : parts[0]?.id;
  const isLit = subject.nodes.has(name) || (own.health === 'off' && state !== 'not yet');
  return marked(composition, isLit ? mark : undefined, { key: `node/${name}`, name, id, ...own });
}

function partOf(composition: Composition, { health, id, state }: PartView, name: string): Thing {
  const word = stateIn(textFor(composition.language), state);
  return marked(composition, composition.subject.parts.get(id), { key: id, id, name, health, word });
}

function partsOf(composition: Composition, { parts }: NodeView): Thing[] {
  return parts
    .filter((part) => /^kube(let|-proxy)$/.test(part.name) || (part.name === 'containerd' && isBroken(part)))
    .map((part) => partOf(composition, part, part.name));
}

function nodeBox(
  composition: Composition,
  node: NodeView,
  own: Thing,
  shown: readonly PodView[],
  count: number,
): NodeBox {
  const { language, subject, view } = composition;
  // The API still lists the pods of a machine that has lost power.
  const isDark = node.health === 'off' && !view.task?.isSecret;
  const listed = tilesOf(composition, shown).map(
    (tile): PodTile => (isDark ? { ...tile, health: 'off', word: wordsIn[language].noPower, lifecycle: 'done' } : tile),
  );
  const pods = [...listed, ...subject.strays.filter((stray) => stray.node === node.name).map(strayTile)];
  const parts = partsOf(composition, node);
  return {
    ...own,
    // The pods of a workload may come to any node.
    isLit: own.isLit || subject.workloads.size > 0 || [...pods, ...parts].some(({ isLit }) => isLit),
    pods,
    morePods: count - listed.length,
    parts,
    used: subject.nodes.get(node.name)?.used,
  };
}

function componentOf(composition: Composition, program: string, name: string): Component {
  const { language, subject, view } = composition;
  const words = wordsIn[language];
  const parts = view.nodes.flatMap((node) => node.parts.filter((part) => part.name === program));
  const own = parts.map(
    (part): Copy => ({ ...partOf(composition, part, part.host), isLeader: part.isLeader === true }),
  );
  const copies = (program === 'etcd' && subject.members) || own;
  const up = copies.filter(({ health }) => health === 'good');
  const { health, word } = copies.find(isBroken) ?? copies[0] ?? unrevealed;
  const count = (program === 'etcd' ? words.votesOf : words.upOf)(up.length, copies.length);
  const isLeaderless = program === 'etcd' && copies.some(isTrouble) && !copies.some(({ isLeader }) => isLeader);
  // The others take over, so one copy that is down is no trouble in itself.
  const state: State =
    copies.length < 2 || health === 'unrevealed'
      ? { health, word: health === 'good' ? words.up : word }
      : isLeaderless
        ? { health: 'broken', word: words.noLeader }
        : up.length > 0
          ? { health: 'good', word: count }
          : { health, word };
  const id = (copies.find(({ isLeader }) => isLeader) ?? up[0] ?? copies[0])?.id;
  const thing = marked(composition, subject.parts.get(program), { key: program, name, id, ...state });
  const namesCopies = copies === subject.members && copies.length > 1;
  return { ...thing, isLit: thing.isLit || copies.some(({ isLit }) => isLit), copies, namesCopies };
}
