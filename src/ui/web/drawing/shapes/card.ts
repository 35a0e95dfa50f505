/** A thing that stands alone is a card, and one that holds others is a box. */

import { chartMinutes } from '../../../pictures/facts/objects/load-history.ts';
import { objectWordsIn } from '../../../pictures/facts/objects/words.ts';
import { isTrouble, type Thing, type Shape as ThingShape } from '../../../pictures/facts/thing.ts';
import { showsWholeLoad } from '../../../pictures/scene/levels.ts';
import { withTally } from '../../../pictures/scene/tally.ts';
import { type ShapeKind, targetSize } from '../../frame/drawing.ts';
import { type Context, outlineOf } from './context.ts';
import { buttonsPiece, controlsPiece } from './controls.ts';
import { detailsPiece, statePiece } from './details.ts';
import {
  type Alignment,
  apart,
  enclosed,
  flow,
  nothing,
  type Piece,
  padded,
  row,
  stack,
  text,
  within,
} from './piece.ts';

/** A capsule passes something on, a document is stored text, and a disk keeps data. */
const kinds: Readonly<Partial<Record<ThingShape, ShapeKind>>> = {
  binding: 'capsule',
  claim: 'capsule',
  name: 'capsule',
  service: 'capsule',
  user: 'capsule',
  file: 'document',
  role: 'document',
  setting: 'document',
  volume: 'disk',
};

/** The kind in quiet print, and the name in bold: on one line if that is at most `most` wide. */
export function titlePiece(context: Context, { kind, name }: Thing, most: number, alignment: Alignment = 0.5): Piece {
  const font = context.isTight ? 'title' : 'medium';
  const kindPiece = padded(text(kind, 'text'), 0, 2, 0);
  const namePiece = text(name, font, { looks: 'name', most: Math.max(most, 200) });
  return flow([kind === '' ? nothing : kindPiece, namePiece], most, [5, -1], alignment);
}

export interface CardOptions {
  /** The least size, for cards that fill a row. */
  readonly width?: number;
  readonly height?: number;
  /** The width at which its lines break. */
  readonly most?: number;
  /** Stands below its details, such as the copies of a component. */
  readonly content?: Piece;
}

export function cardPiece(context: Context, thing: Thing, options: CardOptions = {}): Piece {
  const tight = context.isTight;
  const { content = nothing, height = 0, most = tight ? 110 : 210, width = 0 } = options;
  const kind = kinds[thing.shape] ?? 'card';
  const hasChart = showsWholeLoad(thing, context.level, context.scene);
  const isSaid = hasChart || (tight && !isTrouble(thing) && !thing.isMissing);
  const state = isSaid ? nothing : statePiece(tight ? thing : withTally(thing, context.scene.language), most);
  const period = hasChart ? text(objectWordsIn[context.scene.language].lastMinutes(chartMinutes), 'text') : nothing;
  const head = stack([titlePiece(context, thing, most), state, period], 0);
  const body = stack([head, detailsPiece(context, thing, most), content, buttonsPiece(context, thing, most)], 4);
  const margin = (tight ? 8 : 14) + (kind === 'capsule' || kind === 'document' ? 4 : 0);
  const down = tight ? 5 : 9;
  // The lid of a disk takes a row.
  const inner = padded(
    row([body, controlsPiece(context, thing)], 8),
    margin,
    down + (kind === 'disk' ? 16 : 0),
    down + (kind === 'disk' ? 4 : 0),
  );
  return enclosed(within(inner, { width: Math.max(width, targetSize), height }), outlineOf(context, thing, kind));
}

export interface BoxOptions {
  /** The least size. */
  readonly width?: number;
  readonly height?: number;
  /** Wires come from above, so a workload has its title below its pods. */
  readonly isTitleBelow?: boolean;
  /** These replace the title with the details, and the state with the controls. */
  readonly title?: Piece;
  readonly corner?: Piece;
  readonly looks?: string;
}

export function marginOf(context: Context): number {
  return context.isTight ? 7 : 14;
}

/** Its frame lies behind the wires and has the key `frame KEY`. Its title lies in front of them, and opens the X-ray. */
export function boxPiece(context: Context, thing: Thing, content: Piece, options: BoxOptions = {}): Piece {
  const { height = 0, isTitleBelow = false, looks = '', width = 0 } = options;
  const margin = marginOf(context);
  const room = Math.max(width - 2 * margin, content.width);
  const corner = options.corner ?? row([statePiece(thing, Math.max(120, room / 2)), controlsPiece(context, thing)], 10);
  const most = Math.max(room - corner.width - 12, 110);
  const title =
    options.title ?? stack([titlePiece(context, thing, most, 0), detailsPiece(context, thing, most, 0)], 2, 0);
  const outline = outlineOf(context, thing, 'box', looks);
  const heading = apart(title, corner, room);
  const buttons = buttonsPiece(context, thing, heading.width);
  const bar = enclosed(stack([heading, buttons], 8), { ...outline, kind: 'text', looks: `${outline.looks} heading` });
  const gap = context.isTight ? 6 : 12;
  const edge = context.isTight ? 5 : 10;
  const middle = within(content, { width: bar.width, height: height - bar.height - gap - margin - edge });
  const whole = isTitleBelow
    ? padded(stack([middle, bar], gap, 0), margin, margin, edge)
    : padded(stack([bar, middle], gap, 0), margin, edge, margin);
  return enclosed(whole, { key: frameKeyOf(thing.key), kind: 'box', health: thing.health, looks: outline.looks });
}

export function frameKeyOf(key: string): string {
  return `frame ${key}`;
}
