/** A pod is a hexagon everywhere. It is solid while it is Ready, and has its revision's hue while there are several. */

import { isFault, type Pod, type PodCount, type Pods } from '../../../pictures/facts/thing.ts';
import { drawnNameOf, needsWord, podSigns } from '../../../pictures/scene/signs.ts';
import { glyphs } from '../../../words/health.ts';
import { widthOf } from '../../frame/drawing.ts';
import { type Context, hueOf, outlineOf } from './context.ts';
import { buttonsPiece, controlsPiece } from './controls.ts';
import { detailsPiece } from './details.ts';
import {
  enclosed,
  flow,
  loose,
  nothing,
  type Piece,
  paragraph,
  placed,
  row,
  space,
  stack,
  text,
  within,
} from './piece.ts';

const tiles = {
  large: { width: 62, height: 70 },
  small: { width: 44, height: 50 },
  signs: { width: 22, height: 25 },
};

/** So many small pods fill a row of a phone. */
const mostWithGone = 6;

function formOf({ isTight, level }: Context): keyof typeof tiles {
  return level.pods !== 'names' ? 'signs' : isTight ? 'small' : 'large';
}

export interface PodOptions {
  /** The details stand on the right of the hexagon, and not below it. */
  readonly isListed?: boolean;
  /** No box names the pod's workload, so the pod does. */
  readonly showsGroup?: boolean;
}

function podPiece(context: Context, pod: Pod, { isListed = false, showsGroup = false }: PodOptions = {}): Piece {
  const { group, lifecycle, name, revision } = pod;
  const size = tiles[formOf(context)];
  const hasName = context.level.pods === 'names';
  const shortName = drawnNameOf(pod);
  const isNameInside = hasName && widthOf(shortName, 'code') <= size.width - 4;
  const face = within(facePiece(context, pod, isNameInside ? shortName : ''), size);
  const [most, alignment] = isListed
    ? [context.isTight ? 140 : 230, 0 as const]
    : [captionWidth(context, pod), 0.5 as const];
  const names = [showsGroup ? group : '', isNameInside ? '' : shortName].filter(Boolean).join('-');
  const caption = hasName
    ? stack(
        [
          text(names, 'code', { looks: 'strong name' }),
          detailsPiece(context, withoutRepetition(context, pod, showsGroup), most, alignment),
          wordPiece(context, pod, most, alignment),
          buttonsPiece(context, pod, most),
        ],
        3,
        alignment,
      )
    : nothing;
  const cell = isListed ? row([face, caption], 10) : stack([face, caption], 5);
  const tile = {
    ...size,
    x: isListed ? 0 : (cell.width - size.width) / 2,
    y: isListed ? (cell.height - size.height) / 2 : 0,
  };
  const controls = hasName ? controlsPiece(context, pod) : nothing;
  const whole = placed(cell, [
    [cell, 0, 0],
    [controls, tile.x + tile.width - 12, tile.y - 2],
  ]);
  const wholeName = group === '' ? name : `${group}-${name}`;
  const outline = outlineOf(context, pod, 'pod', `${lifecycle} ${hueOf(revision)}`, wholeName);
  // Signs are too close together for a finger.
  return enclosed(whole, { ...outline, tile, action: hasName ? outline.action : undefined });
}

/** A probe stays in one line with its result. */
function captionWidth({ isTight, level }: Context, { details }: Pod): number {
  const hasProbes =
    level.details.includes('probe') && details.some(({ kind, name }) => kind === 'probe' && name !== '');
  if (hasProbes) return isTight ? 160 : 250;
  return isTight ? 96 : 140;
}

/** The only container of a workload's pod says nothing new, unless containers are the subject. */
function withoutRepetition({ scene }: Context, pod: Pod, standsAlone: boolean): Pod {
  const others = pod.details.filter(({ kind }) => kind !== 'container');
  const isRepeated =
    !standsAlone && pod.details.length - others.length === 1 && !scene.askedDetails.includes('container');
  return isRepeated ? { ...pod, details: others } : pod;
}

/** The hexagon has two lines: the revision or the sign, and the name. */
function facePiece(context: Context, pod: Pod, name: string): Piece {
  const { lifecycle, revision } = pod;
  const pods = formOf(context);
  const font = pods === 'large' ? 'large' : 'title';
  const isRevised = revision?.hue !== undefined && !isFault(pod) && lifecycle !== 'wanted';
  // Either all pods have the name of their version, or all have its sign.
  const fits = (each: Pod) =>
    each.revision?.hue === undefined || widthOf(each.revision.name, font) <= tiles[pods].width - 10;
  const isNamed = isRevised && [pod, ...(context.comparedPods ?? [])].every(fits);
  const mark = isNamed ? revision.name : isRevised ? revision.sign : signOf(pod);
  return stack([text(mark, font, { looks: 'face' }), text(name, 'code', { looks: 'face' })], -2);
}

/** A solid hexagon is the sign of a pod that is well, and a faint one the sign of a pod that is only wanted. */
function signOf({ health, lifecycle }: Pick<Pod, 'health' | 'lifecycle'>): string {
  if (lifecycle === 'ready') return isFault({ health }) ? glyphs[health] : '';
  return lifecycle === 'wanted' ? '' : podSigns[lifecycle];
}

function wordPiece(context: Context, pod: Pod, most: number, alignment: 0 | 0.5): Piece {
  if (!needsWord(pod) || (context.isTight && !isFault(pod))) return nothing;
  return paragraph(
    pod.word,
    'text',
    { most, tone: isFault(pod) || pod.isUnreported ? pod.health : undefined },
    alignment,
  );
}

/** The pods of a box in rows of at most `most` in width, or in a list. Those that are not listed are counted. */
export function podsPiece(context: Context, key: string, pods: Pods, most: number, options: PodOptions = {}): Piece {
  const form = formOf(context);
  if (context.level.pods === 'counts')
    return flow(
      pods.counts.map((count) => countPiece(key, count)),
      most,
      [10, 4],
    );
  const counted = context.isTight ? surplusOfGone(pods.listed) : [];
  const pieces = [
    ...pods.listed.filter((pod) => !counted.includes(pod)).map((pod) => podPiece(context, pod, options)),
    ...counted
      .slice(0, 1)
      .map((pod) => within(countPiece(key, { ...pod, count: counted.length }), { height: tiles[form].height })),
  ];
  const left = pods.total - pods.listed.length;
  const more =
    left > 0 ? loose(`more ${key}`, within(text(`+${left}`, 'title'), { height: tiles[form].height })) : nothing;
  if (options.isListed) return stack([...pieces, more], form === 'signs' ? 4 : 10, 0);
  // A pod keeps its place while a word comes and goes below it, or below its neighbour.
  const least = form === 'large' ? { width: 80, height: tiles.large.height + 21 } : {};
  const cells = pieces.map((piece) => within(piece, least, 0.5, 0));
  return flow([...cells, more], most, form === 'signs' ? [4, 4] : [form === 'large' ? 12 : 10, 14]);
}

/** Pods that are gone become a count before they cost a small picture its shape. The count takes the room of two. */
function surplusOfGone(listed: readonly Pod[]): Pod[] {
  const gone = listed.filter(({ lifecycle }) => lifecycle === 'gone');
  const surplus = listed.length > mostWithGone ? gone.slice(0, listed.length - mostWithGone + 2) : [];
  return surplus.length > 1 ? surplus : [];
}

function countPiece(key: string, { count, health, lifecycle }: PodCount): Piece {
  const sign = within(text(signOf({ health, lifecycle }), 'title', { looks: 'face' }), tiles.signs);
  return enclosed(row([sign, text(`×${count}`, 'title')], 3), {
    key: `count ${key} ${lifecycle} ${health}`,
    kind: 'pod',
    health,
    looks: `thing ${lifecycle}${isFault({ health }) ? ' faulty' : ''}`,
    tile: { ...tiles.signs, x: 0, y: 0 },
  });
}

/** Keeps a box without pods as high as one with them. */
export function roomForPods(context: Context): Piece {
  const { height, width } = tiles[formOf(context)];
  return space(width, height + (formOf(context) === 'large' ? 21 : 0));
}
