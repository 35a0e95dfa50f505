/** The shapes of the panorama in characters. A running component is a solid block, and an absent component is a dashed outline. */
import { cells, clip } from '../../tutor/line.ts';
import type { Thing } from '../../tutor/panorama/panorama.ts';
import type { Canvas } from '../canvas.ts';
import { type Style, solidStyle } from '../theme.ts';
import type { RowSpace, Sketch } from './sketch.ts';

export interface Area extends RowSpace {
  readonly height: number;
}

function solidOf({ health, isLit }: Thing): Style {
  return (isLit && solidStyle[health]) || 'muted';
}

export const middleOf = ({ x, width }: Pick<Area, 'x' | 'width'>): number => x + Math.floor(width / 2);

/** Writes the first text that fits, or else the last one cut. */
export function writeCentred(canvas: Canvas, { x, y, width }: RowSpace, style: Style, ...texts: string[]): void {
  const text = texts.find((each) => cells(each) <= width) ?? clip(texts.at(-1) ?? '', width);
  canvas.write(x + Math.floor((width - cells(text)) / 2), y, text, style, width);
}

export function drawOutline(canvas: Canvas, { x, y, width, height }: Area, style: Style): void {
  const inner = Math.max(0, width - 2);
  for (let row = 0; row < height; row++) {
    const [left, fill, right] = height === 1 ? '┆ ┆' : row === 0 ? '╭╌╮' : row === height - 1 ? '╰╌╯' : '┆ ┆';
    canvas.write(x, y + row, `${left}${fill?.repeat(inner)}${right}`, style, width);
  }
}

/** @param texts  the longest first */
export function drawBlock(sketch: Sketch, thing: Thing, area: Area, ...texts: string[]): void {
  const { canvas } = sketch;
  const { x, y, width, height } = area;
  const middle = { x, y: y + Math.floor((height - 1) / 2), width };
  if (thing.isRemoved) {
    drawOutline(canvas, area, 'bold');
    writeCentred(canvas, { ...middle, x: x + 1, width: width - 2 }, 'bold', ...texts);
  } else {
    for (let row = 0; row < height; row++) canvas.write(x, y + row, ' '.repeat(Math.max(0, width)), solidOf(thing));
    writeCentred(canvas, middle, solidOf(thing), ...texts);
  }
  sketch.places.set(thing.key, middle);
}
