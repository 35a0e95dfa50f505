/** Draws the lower half of the map: the nodes with their parts and pods, connected to the API servers. */

import { clusterNodes, isPart } from '../../tutor/cluster/cluster-map.ts';
import { type ClusterView, isPlain, type NodeView, type PodView } from '../../tutor/view.ts';
import type { Point } from '../picture/canvas.ts';
import { glyphs, healthStyle } from '../theme.ts';
import { drawWaiting, type Trunk } from './control-plane.ts';
import { drawPod } from './draw-pod.ts';
import { drawLargeCluster } from './large-cluster.ts';
import { linkTroubles } from './link-faults.ts';
import { drawChips, drawNodeLines } from './node-lines.ts';
import { addItem, partSign, podSign, type Sketch, shorten } from './sketch.ts';

const narrowestCard = 17;
const lowestCard = 6;
const usualCard = 11;

/** Minimum card width to show more than names. */
const roomyCard = 24;
/** Up to this many nodes are shown by name even in little space. */
const fewNodes = 12;
const severity: Readonly<Record<string, number>> = {
  broken: 0,
  warning: 1,
  unknown: 1,
  working: 2,
  good: 3,
  unrevealed: 3,
  off: 4,
};

/** @returns the first free row below */
export function drawNodes(sketch: Sketch, view: ClusterView, trunk: Trunk, bottom: number): number {
  const nodes = clusterNodes(view);
  const room = bottom - trunk.y - 1;
  const perRow = Math.max(1, Math.min(nodes.length, Math.floor((sketch.canvas.width + 1) / (narrowestCard + 1))));
  const rows = Math.ceil(nodes.length / perRow);
  const hasCards = nodes.length > 0 && Math.floor(room / rows) >= lowestCard;
  // Above a list of nodes, part of the row is free for waiting pods; above cards, it has the lines to them.
  const isFree = trunk.form === 'bare' && nodes.length <= room && !hasCards;
  drawWaiting(sketch, view, isFree ? { x: trunk.x + 1, y: trunk.y, end: sketch.canvas.width } : trunk.waiting);
  if (nodes.length === 0) return trunk.y;
  const pods = podsByNode(view.pods);
  if (hasCards) return drawCards(sketch, view, nodes, pods, trunk, rows, room);
  if (nodes.length <= room) return drawNodeLines(sketch, view, nodes, pods, trunk);
  if (nodes.length <= fewNodes) return drawChips(sketch, nodes, pods, trunk, bottom);
  return drawLargeCluster(sketch, view, nodes, pods, trunk, bottom);
}

const grouped = new WeakMap<readonly PodView[], ReadonlyMap<string, readonly PodView[]>>();

/** Pods by node: broken ones first, and the learner's before those of the system. */
export function podsByNode(pods: readonly PodView[]): ReadonlyMap<string, readonly PodView[]> {
  const known = grouped.get(pods);
  if (known) return known;
  const groups = new Map<string, PodView[]>();
  for (const pod of pods) {
    const group = groups.get(pod.node);
    if (group) group.push(pod);
    else groups.set(pod.node, [pod]);
  }
  for (const group of groups.values()) group.sort((a, b) => rank(a) - rank(b));
  grouped.set(pods, groups);
  return groups;
}

function rank(pod: PodView): number {
  return (severity[pod.health] ?? 0) + (pod.namespace === 'kube-system' ? 10 : 0);
}

function drawCards(
  sketch: Sketch,
  view: ClusterView,
  nodes: readonly NodeView[],
  pods: ReadonlyMap<string, readonly PodView[]>,
  trunk: Trunk,
  rows: number,
  room: number,
): number {
  const { canvas, ways } = sketch;
  const perRow = Math.ceil(nodes.length / rows);
  const gap = rows > 1 || sketch.isLarge ? 2 : 1;
  const left = rows > 1 ? 1 : 0;
  const width = Math.min(sketch.isLarge ? 60 : 44, Math.floor((canvas.width - left + gap) / perRow) - gap);
  const indent = left + Math.floor((canvas.width - left - perRow * (width + gap) + gap) / 2);
  const contents = nodes.map((node) => cardLines(view, node, pods.get(node.name) ?? [], sketch));
  const wanted = Math.max(...contents.map((lines) => lines.length)) + 2;
  // Leave room for more pods, so that the layout does not jump when they appear.
  const height = Math.min(Math.max(wanted, usualCard), Math.floor(room / rows));
  const isSpaced = sketch.isLarge && nodes.every((node) => 2 * node.name.length + 1 <= width - 7);
  for (const [index, node] of nodes.entries()) {
    const x = indent + (index % perRow) * (width + gap);
    const y = trunk.y + 1 + Math.floor(index / perRow) * height;
    const isFirstRow = index < perRow;
    // Lines to lower rows pass between the upper cards and enter beside the title.
    const door = x + width - 4;
    const way: Point[] = isFirstRow
      ? [{ x: door, y }, { x: door, y: trunk.y }, trunk]
      : [{ x, y: y + 1 }, { x: x - 1, y: y + 1 }, { x: x - 1, y: trunk.y }, trunk];
    canvas.frame(x, y, width, height, node.health === 'good' ? 'border' : healthStyle[node.health]);
    canvas.line(way);
    ways.set(`node/${node.name}`, [...way, trunk.foot]);
    const name = isSpaced ? [...node.name].join(' ') : node.name;
    const title = `${glyphs[node.health]} ${name}${node.health === 'good' && width >= roomyCard && !sketch.isLarge ? ` ${node.state}` : ''}`;
    const size = canvas.write(x + 2, y, title, node.health === 'good' ? 'bold' : healthStyle[node.health], width - 7);
    canvas.put(x + 1, y, ' ');
    if (size < width - 7) canvas.put(x + 2 + size, y, ' ');
    addItem(sketch, `node/${node.name}`, x + 1, y, size + 2);
    drawCard(sketch, contents[index] ?? [], x + 1, y + 1, width - 2, height - 2);
  }
  return trunk.y + 1 + rows * height;
}

type CardLine =
  | { readonly kind: 'part'; readonly part: NodeView['parts'][number] }
  | { readonly kind: 'pod'; readonly pod: PodView }
  | { readonly kind: 'system'; readonly pods: readonly PodView[] }
  | { readonly kind: 'trouble'; readonly words: string };

function cardLines(view: ClusterView, node: NodeView, pods: readonly PodView[], { isLarge, text }: Sketch): CardLine[] {
  const own = pods.filter((pod) => !isPart(pod));
  const named = own.filter((pod) => pod.namespace !== 'kube-system' || !isPlain(pod.health));
  const system = own.filter((pod) => !named.includes(pod));
  const parts = node.parts
    .filter(({ name }) => name === 'kubelet' || name === 'containerd' || name === 'kube-proxy')
    // In large print, list only unhealthy pods.
    .filter(({ health }) => !isLarge || !isPlain(health))
    .sort((a, b) => (severity[a.health] ?? 0) - (severity[b.health] ?? 0));
  return [
    ...(node.health === 'good' ? [] : [{ kind: 'trouble' as const, words: node.state }]),
    ...linkTroubles(view, node.name, text).map((words) => ({ kind: 'trouble' as const, words: `✗ ${words}` })),
    ...parts.map((part) => ({ kind: 'part' as const, part })),
    ...named.map((pod) => ({ kind: 'pod' as const, pod })),
    ...(system.length > 0 && !isLarge ? [{ kind: 'system' as const, pods: system }] : []),
  ];
}

function drawCard(
  sketch: Sketch,
  lines: readonly CardLine[],
  x: number,
  y: number,
  width: number,
  height: number,
): void {
  const { canvas, text } = sketch;
  let fitting = lines;
  if (lines.length > height) {
    // If rows are short, show all healthy parts in one row of symbols.
    const healthyParts = lines.filter((line) => line.kind === 'part' && isPlain(line.part.health));
    const others = lines.filter((line) => !healthyParts.includes(line));
    drawHealthyParts(sketch, healthyParts, x, y, width);
    y += healthyParts.length > 0 ? 1 : 0;
    height -= healthyParts.length > 0 ? 1 : 0;
    fitting = others.length > height ? others.slice(0, Math.max(0, height - 1)) : others;
    const hidden = others.length - fitting.length;
    if (hidden > 0) canvas.write(x + 1, y + height - 1, text.cluster.more(hidden), 'dim', width - 1);
  }
  for (let row = 0; row < fitting.length; row++) {
    const line = fitting[row]!;
    if (line.kind === 'trouble') canvas.write(x + 1, y + row, inShort(line.words, width - 1), 'bad', width - 1);
    else if (line.kind === 'part') drawPart(sketch, line.part, x, y + row, width);
    else if (line.kind === 'pod') drawPod(sketch, line.pod, x, y + row, width);
    else drawSystemPods(sketch, line.pods, x, y + row, width);
  }
}

/** Shortens `Ready,SchedulingDisabled` to one word if both do not fit. */
function inShort(words: string, room: number): string {
  if (words.length <= room) return words;
  return words.replace('NotReady,SchedulingDisabled', 'NotReady').replace('Ready,SchedulingDisabled', 'cordoned');
}

function drawHealthyParts(sketch: Sketch, lines: readonly CardLine[], x: number, y: number, width: number): void {
  let at = x;
  for (const [index, line] of lines.entries()) {
    if (line.kind !== 'part') continue;
    const { glyph, style } = partSign(line.part);
    const name = line.part.name.replace('kube-', '');
    sketch.canvas.put(at + 1, y, glyph, style);
    const rest = 2 * (lines.length - index - 1);
    const hasName = x + width - at - 3 - rest > name.length;
    const used = hasName ? sketch.canvas.write(at + 3, y, name, 'dim') + 1 : 0;
    addItem(sketch, line.part.id, at, y, 2 + used);
    at += 2 + used;
  }
}

function drawPart(sketch: Sketch, part: NodeView['parts'][number], x: number, y: number, width: number): void {
  const { canvas } = sketch;
  const { glyph, style } = partSign(part);
  canvas.put(x + 1, y, glyph, style);
  const used = canvas.write(x + 3, y, part.name, undefined, width - 3);
  const left = width - 4 - used;
  if (!isPlain(part.health) || part.state.length <= left)
    canvas.write(x + 4 + used, y, part.state, isPlain(part.health) ? 'dim' : style, left);
  addItem(sketch, part.id, x, y, width);
}

function drawSystemPods(sketch: Sketch, pods: readonly PodView[], x: number, y: number, width: number): void {
  const { canvas } = sketch;
  let at = x;
  const name = pods.length === 1 ? (pods[0]?.name ?? '') : 'kube-system';
  for (const pod of pods.slice(0, Math.max(1, Math.floor((width - 2) / 2)))) {
    const { glyph, style } = podSign(pod);
    canvas.put(at + 1, y, glyph, style);
    addItem(sketch, `pod/${pod.namespace}/${pod.name}`, at, y, 2);
    at += 2;
  }
  canvas.write(at + 1, y, shorten(name, x + width - at - 2), 'dim');
}
