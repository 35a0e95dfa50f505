/** A node is a box around its pods, with its programs below them. */

import { isFault, isTrouble, type NodeBox, type Pods, type Thing } from '../../../pictures/facts/thing.ts';
import { partsInSight } from '../../../pictures/scene/by-node/signs.ts';
import { byNodeWords } from '../../../pictures/scene/by-node/words.ts';
import type { ByNodeScene } from '../../../pictures/scene/cluster-scene.ts';
import { glyphs } from '../../../words/health.ts';
import { boxPiece, marginOf } from '../shapes/card.ts';
import { outlineOf } from '../shapes/context.ts';
import { controlsPiece } from '../shapes/controls.ts';
import { detailsPiece, statePiece } from '../shapes/details.ts';
import { enclosed, flow, nothing, type Piece, padded, row, space, stack, text, within } from '../shapes/piece.ts';
import { podsPiece, roomForPods } from '../shapes/pod.ts';
import { isPointedAt, type NodeContext } from './form.ts';

const mostInRow = 4;

/** The boxes have one height. Many nodes stand in two rows. */
export function nodesPiece(context: NodeContext, scene: ByNodeScene, width: number): Piece {
  const { nodes } = scene;
  const gap = context.isTight ? 5 : 14;
  const columns = nodes.length > mostInRow ? Math.ceil(nodes.length / 2) : nodes.length;
  const share = Math.floor((width - gap * (columns - 1)) / Math.max(1, columns));
  // The stage has no room to repeat the name of its only workload.
  const groups = new Set(nodes.flatMap(({ pods }) => pods.listed.map(({ group }) => group)));
  const showsGroup = context.level.pods === 'names' && (groups.size > 1 || !context.isLarge);
  const compared = { ...context, comparedPods: nodes.flatMap(({ pods }) => pods.listed) };
  const boxesOf = (least: number) =>
    nodes.map((node) => nodeBox(compared, node, { width: least, parts: partsInSight(node, scene), showsGroup }));
  const equal = boxesOf(share);
  // A node that needs more than its share, as for a taint, takes it from the others.
  const excesses = equal.map((box) => box(0).width - share).filter((excess) => excess > 0);
  const lack = excesses.reduce((sum, excess) => sum + excess, 0);
  const isUneven = lack > 0 && excesses.length < columns && context.isTight && !context.isLarge;
  const boxes = isUneven ? boxesOf(share - Math.ceil(lack / (columns - excesses.length))) : equal;
  const sized = (height: number) => boxes.map((box) => box(height));
  const pieces = sized(Math.max(0, ...sized(0).map(({ height }) => height)));
  const rows = [pieces.slice(0, columns), pieces.slice(columns)];
  return stack(
    rows.map((some) => row(some, gap)),
    gap,
  );
}

interface NodeRoom {
  readonly width: number;
  readonly parts: readonly Thing[];
  readonly showsGroup: boolean;
}

/** @returns the node's box for a least height */
function nodeBox(context: NodeContext, node: NodeBox, { parts, showsGroup, width }: NodeRoom) {
  const inner = width - 2 * marginOf(context);
  const pods = within(podsPiece(context, node.key, podsOf(node), inner, { showsGroup }), roomForPods(context), 0.5, 0);
  const state = isTrouble(node) || node.isMissing ? statePiece(node, inner) : nothing;
  const name = text(node.name, context.fonts.name, { looks: 'name', most: inner });
  const controls = controlsPiece(context, node);
  // A wire comes down to the pods through the middle of the box.
  const leavesMiddle = node.pods.total === 0 || row([state, controls], 8).width < inner / 2;
  const isStateBeside = leavesMiddle && row([name, state, controls], 12).width <= inner;
  const upper = stack([pods, isStateBeside ? nothing : state, ownDetailsPiece(context, node, inner)], 4);
  const programs = partsPiece(context, parts, inner);
  const options = { width, title: name, corner: row([isStateBeside ? state : nothing, controls], 8) };
  const boxed = (room: number) =>
    boxPiece(context, node, stack([within(upper, { height: room }, 0.5, 0), programs], 6), options);
  const lowest = boxed(0);
  return (height: number) => (height > lowest.height ? boxed(upper.height + height - lowest.height) : lowest);
}

/** A node without power says so once, for all its pods. */
function podsOf({ isMissing, pods }: NodeBox): Pods {
  return isMissing ? { ...pods, listed: pods.listed.map((pod) => (pod.isMissing ? { ...pod, word: '' } : pod)) } : pods;
}

/** A node's reservations and taints stay when its pods lose their details. */
function ownDetailsPiece(context: NodeContext, node: NodeBox, width: number): Piece {
  const { isTight, level } = context;
  const own = node.details.filter(({ kind }) => kind === 'resource' || kind === 'taint' || kind === 'nodeLabel');
  if (own.length === 0 || level.pods === 'counts') return detailsPiece(context, node, width);
  const details = [...new Set([...level.details, ...own.map(({ kind }) => kind)])];
  const kept = { ...level, details, mostOfKind: Math.max(level.mostOfKind, own.length) };
  return stack([space(0, isTight ? 0 : 10), detailsPiece({ ...context, level: kept }, node, width)], 0);
}

/** Where the kubelet has a switch, a kube-proxy without one is left out while it is well. */
function partsPiece(context: NodeContext, parts: readonly Thing[], width: number): Piece {
  if (parts.length === 0) return nothing;
  const hasSwitch = (part: Thing) => controlsPiece(context, part).width > 0;
  const isUsual = (part: Thing) => context.form === 'whole' && (hasSwitch(part) || !parts.some(hasSwitch));
  const shown = parts.filter((part) => isUsual(part) || isFault(part) || isPointedAt(context, part.key));
  const gap = 4;
  const half = Math.floor((width - gap) / 2);
  const isPaired = shown.length === 2 && shown.every((part) => partPiece(context, part, 0).width <= half);
  return flow(
    shown.map((part) => partPiece(context, part, isPaired ? half : width)),
    width,
    [gap, gap],
  );
}

/** A program that has only its name and its sign, until it is in trouble. */
export function partPiece(context: NodeContext, part: Thing, width: number): Piece {
  const { health, isMissing, name, word } = part;
  const sign =
    health === 'unrevealed' || isMissing || ((context.isTight || !context.isLarge) && health === 'good')
      ? ''
      : `${glyphs[health]} `;
  const said = isMissing ? byNodeWords[context.scene.language].without(name) : sign + name;
  const tone = isFault(part) ? health : undefined;
  const title = text(said, context.fonts.state, { looks: 'name', tone });
  const label =
    isFault(part) && !isMissing ? flow([title, text(word, 'text', { tone })], width || 200, [5, -2]) : title;
  const face = padded(row([label, controlsPiece(context, part)], 5), context.isTight ? 3 : 5, 3);
  return enclosed(within(face, { width }), outlineOf(context, part, 'card', 'program'));
}
