/** Lights nodes: their health, or whether a waiting pod fits their room, taints and labels. */

import { isOver, isTrue } from '../../../../sim/cluster/observe/objects.ts';
import { demandOn } from '../../../../sim/cluster/observe/scheduler.ts';
import { matchesRequiredNodeAffinity } from '../../../../sim/k8s/api/pods/node-selector.ts';
import { firstUntoleratedTaint } from '../../../../sim/k8s/api/pods/tolerations.ts';
import type { Node, Pod } from '../../../../sim/k8s/api/types.ts';
import { type Card, isTrouble, type State, unrevealed } from '../panorama.ts';
import { light, podKey } from '../subject.ts';
import { broken, card, good, isUnmet, named, off, type PictureContext, take, warning, worstOf } from './context.ts';
import { objectCard } from './objects.ts';

/** @returns a note about the nodes that a goal wants and that do not exist */
export function lightNodes(context: PictureContext): Card[] {
  const { words } = context;
  const nodes = context.all('Node');
  for (const { metadata } of nodes) lightNode(context, metadata.name);
  const absent = Math.max(0, ...take(context, 'nodesReady').map(({ predicate }) => predicate.count - nodes.length));
  return absent > 0 ? [card('note', '', words.nodes(absent), broken(words.missing))] : [];
}

/** Lights a node or another machine, with the goals that are about it. @returns a card if there is no such machine */
export function lightNode(context: PictureContext, name: string): Card[] {
  const { words, isSecret, subject, world } = context;
  const node = named(context.all('Node'), name);
  const host = world.kernel.state.hosts.get(name);
  const answers = take(context, 'answers', ({ path }) => path.includes(`/nodes/${name}/`));
  const pressure = node?.status?.conditions?.find(({ type, status }) => type !== 'Ready' && status === 'True')?.type;
  const version = take(context, 'object', ({ target, path }) => target === `node/${name}` && path.endsWith('Version'));
  const kubeletVersion = node?.status?.nodeInfo?.['kubeletVersion'] ?? '';
  const state = worstOf(
    !isSecret && node?.spec?.unschedulable === true && off(words.cordoned),
    node && (isTrue(node, 'Ready') ? good('Ready') : broken('NotReady')),
    !isSecret && pressure !== undefined && broken(pressure),
    answers.some(isUnmet) && broken(words.noAnswer),
    version.some(isUnmet) && warning(isSecret ? words.goalOpen : kubeletVersion),
    take(context, 'room', (goal) => goal.host === name).some(isUnmet) && !isSecret && broken(words.diskFull),
  );
  const own = objectCard(context, `node/${name}`, state);
  if (!host) return [own];
  const { health, word } = node || isTrouble(own) ? own : state;
  const fact = version.length === 0 ? own.detail : isTrouble(own) ? '' : kubeletVersion;
  const detail = isSecret ? '' : host.powered ? fact : words.noPower;
  light(subject.nodes, name, { ...(word !== '' && { health, word }), ...(detail !== '' && { detail }) });
  return [];
}

/** Shows the room on each node that could take these pods, and why one that waits does not fit. */
export function lightPlacement(context: PictureContext, pods: readonly Pod[]): void {
  const { isSecret, subject } = context;
  const alive = pods.filter((pod) => !isOver(pod));
  const waiting = alive.filter(({ spec }) => !spec.nodeName);
  const [pod = alive[0]] = waiting;
  const nodes = context.all('Node');
  const workers = nodes.filter(
    ({ metadata }) => metadata.labels?.['node-role.kubernetes.io/control-plane'] === undefined,
  );
  if (waiting.length > 0) light(subject.parts, 'kube-scheduler', {});
  for (const node of workers.length > 0 ? workers : nodes) {
    const { name } = node.metadata;
    if (isSecret) {
      light(subject.nodes, name, {});
      continue;
    }
    lightNode(context, name);
    const obstacle = pod && waiting.length > 0 ? obstacleOn(context, node, pod) : unrevealed;
    const isDown = subject.nodes.get(name)?.health === 'broken';
    const used = pod && Math.max(...roomOn(context, node, pod).map(({ free, all }) => (all > 0 ? 1 - free / all : 0)));
    light(subject.nodes, name, {
      ...(isTrouble(obstacle) && !isDown && obstacle),
      ...(used !== undefined && { used: Math.min(1, used) }),
    });
  }
  const detail = pod && !isSecret ? needsOf(context, pod) : '';
  for (const { metadata } of waiting) light(subject.pods, podKey(metadata), { detail });
}

const resources = [
  { name: 'cpu', format: (millis: number) => `${millis < 1_000 ? `${millis}m` : Math.floor(millis / 100) / 10} CPU` },
  {
    name: 'memory',
    format: (bytes: number) =>
      bytes < 2 ** 30 ? `${Math.floor(bytes / 2 ** 20)}Mi` : `${Math.floor((bytes * 10) / 2 ** 30) / 10}Gi`,
  },
];

/** The first of the scheduler's filters for cordons, taints, labels and room that rejects the node. */
function obstacleOn(context: PictureContext, node: Node, pod: Pod): State {
  const { words } = context;
  if (node.spec?.unschedulable === true) return broken(words.cordoned);
  const taint = firstUntoleratedTaint(node, pod.spec.tolerations, false);
  if (taint) return broken(`taint ${taint.key.split('/').at(-1)}`);
  if (!matchesRequiredNodeAffinity(pod.spec, node)) return broken(words.otherLabels);
  const short = shortOn(context, node, pod);
  return short ? broken(words.free(short.format(Math.max(0, short.free)))) : unrevealed;
}

function roomOn(context: PictureContext, node: Node, pod: Pod) {
  const others = context.all('Pod').filter((each) => each.spec.nodeName === node.metadata.name && !isOver(each));
  return resources.map(({ name, format }) => ({
    format,
    ...demandOn(node, others, pod, name),
    all: demandOn(node, [], pod, name).free,
  }));
}

function shortOn(context: PictureContext, node: Node, pod: Pod) {
  return roomOn(context, node, pod).find(({ wanted, free }) => wanted > 0 && wanted > free);
}

function needsOf(context: PictureContext, pod: Pod): string {
  const { nodeSelector = {}, schedulerName = 'default-scheduler', affinity } = pod.spec;
  const [label] = Object.entries(nodeSelector ?? {});
  const node = context.all('Node').at(-1);
  const short = node && shortOn(context, node, pod);
  if (schedulerName !== 'default-scheduler') return context.words.needs(schedulerName);
  if (label) return context.words.needs(label.join('='));
  if (short) return context.words.needs(short.format(short.wanted));
  return affinity?.podAntiAffinity ? 'podAntiAffinity' : '';
}
