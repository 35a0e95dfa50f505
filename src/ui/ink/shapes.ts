/** Areas of a canvas, and the shapes of large print. The subject and the trouble are solid, the rest is an outline, and what is absent leaves a dashed, empty place. */

import type { Health } from '../words/health.ts';
import { cells, clip } from '../words/line.ts';
import type { Canvas, Point } from './canvas.ts';
import { hueStyle, type Style, solidStyle } from './theme.ts';

export interface RowSpace extends Point {
  readonly width: number;
}

export interface Area extends RowSpace {
  readonly height: number;
}

export interface Look {
  readonly health: Health;
  readonly isLit: boolean;
  readonly isMissing?: boolean | undefined;
  /** The hue of a revision, in the place of the state's colour. */
  readonly hue?: number | undefined;
}

/** In a narrower area, an outline would leave no room for a sign. */
const narrowestOutline = 3;

export const middleOf = ({ x, width }: Pick<Area, 'x' | 'width'>): number => x + Math.floor(width / 2);

/** @returns the first text that fits, or else the last one cut */
function firstThatFits(texts: readonly string[], width: number): string {
  return texts.find((each) => cells(each) <= width) ?? clip(texts.at(-1) ?? '', width);
}

/** Writes the first text that fits, or else the last one cut. */
export function writeCentred(canvas: Canvas, { x, y, width }: RowSpace, style: Style, ...texts: string[]): void {
  const text = firstThatFits(texts, width);
  canvas.write(x + Math.floor((width - cells(text)) / 2), y, text, style, width);
}

/** Writes a text with a space at each end, if there is room for that. */
export function writeLabel(canvas: Canvas, space: RowSpace, style: Style, ...texts: string[]): void {
  const text = firstThatFits(texts, space.width);
  if (text !== '') writeCentred(canvas, space, style, ` ${text} `, text);
}

/** Divides a row into equal columns with a gap between them, and centres them. */
export function columnsIn({ x, width }: Pick<Area, 'x' | 'width'>, count: number, widest = width, gap = 1) {
  const step = Math.min(widest + gap, Math.floor((width + gap) / Math.max(1, count)));
  const left = x + Math.floor((width + gap - step * count) / 2);
  return (index: number): Pick<Area, 'x' | 'width'> => ({ x: left + index * step, width: step - gap });
}

export function drawEmptyPlace(canvas: Canvas, { x, y, width, height }: Area, style: Style): void {
  const inner = Math.max(0, width - 2);
  for (let row = 0; row < height; row++) {
    const [left, fill, right] = height === 1 ? '┆ ┆' : row === 0 ? '╭╌╮' : row === height - 1 ? '╰╌╯' : '┆ ┆';
    canvas.write(x, y + row, `${left}${fill?.repeat(inner)}${right}`, style, width);
  }
}

export function fill(canvas: Canvas, { x, y, width, height }: Area, style: Style): void {
  for (let row = 0; row < height; row++) canvas.write(x, y + row, ' '.repeat(Math.max(0, width)), style);
}

/** @param texts  the longest first */
export function drawBlock(canvas: Canvas, look: Look, area: Area, ...texts: string[]): void {
  const { x, y, width, height } = area;
  const middle = { x, y: y + Math.floor((height - 1) / 2), width };
  const inner = width < narrowestOutline ? middle : { ...middle, x: x + 1, width: width - 2 };
  // An empty place of one row has no room for both its outline and its words.
  const colour = look.hue === undefined ? solidStyle[look.health] : hueStyle(look.hue, true);
  const solid = look.isMissing ? 'failure' : look.isLit ? colour : undefined;
  const outline = look.hue === undefined ? undefined : hueStyle(look.hue);
  if (look.isMissing && height > 1) {
    drawEmptyPlace(canvas, area, 'bad');
    writeLabel(canvas, inner, 'failure', ...texts);
  } else if (solid) {
    fill(canvas, area, solid);
    writeCentred(canvas, middle, solid, ...texts);
  } else if (height > 1 && width >= narrowestOutline) {
    canvas.frame(x, y, width, height, outline);
    writeLabel(canvas, inner, outline ?? (look.isLit ? 'bold' : 'dim'), ...texts);
  } else {
    const text = firstThatFits(texts, width);
    canvas.write(x, middle.y, cells(text) + 2 <= width ? `[${' '.repeat(width - 2)}]` : '', 'border');
    writeCentred(canvas, middle, outline ?? (look.isLit ? 'bold' : 'dim'), text);
  }
}
