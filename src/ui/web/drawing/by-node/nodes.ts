/** A node is a box around its pods, with its programs below them. */

import { isFault, isTrouble, type NodeBox, type Thing } from '../../../pictures/facts/thing.ts';
import type { ByNodeScene } from '../../../pictures/scene/cluster-scene.ts';
import { glyphs } from '../../../words/health.ts';
import { boxPiece, marginOf } from '../shapes/card.ts';
import { type Context, outlineOf } from '../shapes/context.ts';
import { controlsPiece } from '../shapes/controls.ts';
import { detailsPiece, statePiece } from '../shapes/details.ts';
import { enclosed, flow, nothing, type Piece, padded, row, stack, text, within } from '../shapes/piece.ts';
import { podsPiece, roomForPods } from '../shapes/pod.ts';
import { byNodeWords } from './words.ts';

const mostInRow = 4;

/** The boxes have one height. A node with more pods gets more of the width, if equal shares would not hold them. */
export function nodesPiece(context: Context, { isClosed, nodes }: ByNodeScene, width: number): Piece {
  const gap = context.isTight ? 5 : 14;
  const columns = nodes.length > mostInRow ? Math.ceil(nodes.length / 2) : nodes.length;
  const share = Math.floor((width - gap * (columns - 1)) / Math.max(1, columns));
  const sized = (height: number) => nodes.map((node) => nodePiece(context, node, { width: share, height, isClosed }));
  const pieces = sized(Math.max(0, ...sized(0).map(({ height }) => height)));
  const rows = [pieces.slice(0, columns), pieces.slice(columns)];
  return stack(
    rows.map((some) => row(some, gap)),
    gap,
  );
}

interface NodeRoom {
  readonly width: number;
  readonly height: number;
  readonly isClosed: boolean;
}

function nodePiece(context: Context, node: NodeBox, { height, isClosed, width }: NodeRoom): Piece {
  const inner = width - 2 * marginOf(context);
  const showsGroup = context.level.pods === 'names';
  const pods = within(podsPiece(context, node.key, node.pods, inner, { showsGroup }), roomForPods(context), 0.5, 0);
  const state = isTrouble(node) || node.isMissing ? statePiece(node, inner) : nothing;
  const upper = stack([state, detailsPiece(context, node, inner), pods], 4);
  const parts = isClosed ? nothing : partsPiece(context, node, inner);
  const options = {
    width,
    title: text(node.name, context.isTight ? 'title' : 'medium', { looks: 'name', most: inner }),
    corner: controlsPiece(context, node),
  };
  const boxed = (room: number) =>
    boxPiece(context, node, stack([within(upper, { height: room }, 0.5, 0), parts], 6), options);
  return boxed(upper.height + Math.max(0, height - boxed(0).height));
}

/** A small room shows only the kubelet, and the programs that are in trouble or the subject. */
function partsPiece(context: Context, { parts }: NodeBox, width: number): Piece {
  const { attention, notes } = context.scene;
  const matters = (part: Thing) =>
    part.name !== 'kube-proxy' ||
    isFault(part) ||
    attention.solid?.includes(part.key) ||
    notes.some(({ at }) => at === part.key);
  const shown = context.isTight && context.controls.length > 0 ? parts.filter(matters) : parts;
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
export function partPiece(context: Context, part: Thing, width: number): Piece {
  const { health, isMissing, name, word } = part;
  const sign =
    health === 'unrevealed' || isMissing || (context.isTight && health === 'good') ? '' : `${glyphs[health]} `;
  const said = isMissing ? byNodeWords[context.scene.language].without(name) : sign + name;
  const tone = isFault(part) ? health : undefined;
  const title = text(said, 'text', { looks: 'name', tone });
  const label =
    isFault(part) && !isMissing ? flow([title, text(word, 'text', { tone })], width || 200, [5, -2]) : title;
  const face = padded(row([label, controlsPiece(context, part)], 5), context.isTight ? 3 : 6, 4);
  return enclosed(within(face, { width }), outlineOf(context, part, 'card', 'program'));
}
