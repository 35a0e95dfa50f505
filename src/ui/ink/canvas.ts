/** A grid of cells to draw boxes, lines and text on; lines join where they meet. */
import { neutralise, cells as widthOf } from '../words/line.ts';
import { isNarrowCode, narrowWidth } from '../words/narrow.ts';
import type { Style, Theme } from './theme.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

const up = 1;
const right = 2;
const down = 4;
const left = 8;

const joints: Readonly<Record<number, string>> = {
  [up]: '│',
  [down]: '│',
  [left]: '─',
  [right]: '─',
  [up | down]: '│',
  [left | right]: '─',
  [up | right]: '╰',
  [up | left]: '╯',
  [down | right]: '╭',
  [down | left]: '╮',
  [up | down | right]: '├',
  [up | down | left]: '┤',
  [left | right | down]: '┬',
  [left | right | up]: '┴',
  [up | right | down | left]: '┼',
};

const thick: Readonly<Record<string, string>> = {
  '│': '┃',
  '─': '━',
  '╰': '┗',
  '╯': '┛',
  '╭': '┏',
  '╮': '┓',
  '├': '┣',
  '┤': '┫',
  '┬': '┳',
  '┴': '┻',
  '┼': '╋',
};

/** Joints through which only the horizontal line is thick, or only the vertical one. */
const thickAcross: Readonly<Record<string, string>> = { '┬': '┯', '┴': '┷', '┼': '┿' };
const thickDown: Readonly<Record<string, string>> = { '├': '┠', '┤': '┨', '┼': '╂' };

const dashed: Readonly<Record<string, string>> = { '│': '┆', '─': '╌' };

/** In `ways`: the cell holds text. */
const TEXT = 16;
/** In `cells`: the cell belongs to a text with wide characters. */
const COVERED = 0;
const SPACE = 0x20;
const QUESTION_MARK = 0x3f;
const ELLIPSIS = 0x2026;

function opposite(way: number): number {
  return way < down ? way << 2 : way >> 2;
}

/** A cell is one number with the character in the low and the style in the high bits, which avoids allocating strings for every frame. */
const styleShift = 16;
const characterMask = 0xffff;
const styleNumbers = new Map<string, number>([['', 0]]);
const numberedStyles: (readonly Style[])[] = [[]];

/** @returns the bits of these styles in a cell */
function styleBits(styles: Style | readonly Style[] = []): number {
  const name = typeof styles === 'string' ? styles : styles.join();
  let number = styleNumbers.get(name);
  if (number === undefined) {
    number = numberedStyles.push([styles].flat()) - 1;
    styleNumbers.set(name, number);
  }
  return number << styleShift;
}

interface Painted {
  readonly theme: Theme;
  readonly width: number;
  readonly cells: Uint32Array;
  readonly rows: readonly string[];
}

/** The previous picture: its unchanged rows are reused. */
let last: Painted | undefined;

export class Canvas {
  readonly width: number;
  readonly height: number;
  readonly #cells: Uint32Array;
  /** Directions of the line in each cell, as a bit set. */
  readonly #ways: Uint8Array;
  /** The texts with wide characters, by their first cell. */
  readonly #wide = new Map<number, string>();

  constructor(width: number, height: number) {
    this.width = width;
    this.height = height;
    this.#cells = new Uint32Array(width * height).fill(SPACE);
    this.#ways = new Uint8Array(width * height);
  }

  /** Overwrites one cell. */
  put(x: number, y: number, character: string, style?: Style): void {
    this.#setText(x, y, character.charCodeAt(0) | styleBits(style));
  }

  /** Writes at most `room` cells; longer text is cut with `…`. @returns the number of cells used */
  write(x: number, y: number, text: string, style?: Style, room = this.width - x): number {
    const free = Math.min(room, this.width - x);
    if (free <= 0) return 0;
    const safe = neutralise(text);
    const bits = styleBits(style);
    let column = 0;
    for (let index = 0; index < safe.length && column < free; index++) {
      const code = safe.charCodeAt(index);
      // Skip the second half of a surrogate pair.
      if (code >= 0xdc00 && code < 0xe000) continue;
      const isLast = column === free - 1 && text.length > free;
      this.#setText(x + column, y, bits | (isLast ? ELLIPSIS : isNarrowCode(code) ? code : QUESTION_MARK));
      column++;
    }
    return column;
  }

  /** Writes one line of text that is already neutralised, with its wide characters. Text that would leave the canvas is left out. */
  writeWhole(x: number, y: number, text: string, styles: readonly Style[]): void {
    const narrow = narrowWidth(text);
    const width = narrow ?? widthOf(text);
    if (width === 0 || !this.#isInside(x, y) || x + width > this.width) return;
    const bits = styleBits(styles);
    if (narrow === undefined) this.#wide.set(y * this.width + x, text);
    for (let index = 0; index < width; index++)
      this.#setText(x + index, y, bits | (narrow === undefined ? COVERED : text.charCodeAt(index)));
  }

  /** Draws a line through the points; it joins other lines where they meet, and passes behind text. */
  line(points: readonly Point[], style: Style = 'border', isDashed = false): void {
    const bits = styleBits(style);
    for (let index = 1; index < points.length; index++) {
      const to = points[index]!;
      let { x, y } = points[index - 1]!;
      const stepX = Math.sign(to.x - x);
      const stepY = Math.sign(to.y - y);
      const ahead = stepX > 0 ? right : stepX < 0 ? left : stepY > 0 ? down : up;
      while (x !== to.x || y !== to.y) {
        this.#join(x, y, ahead, bits, isDashed);
        x += stepX;
        y += stepY;
        this.#join(x, y, opposite(ahead), bits, isDashed);
      }
    }
  }

  /** Whether so many cells from this one on hold no line and no text. */
  isBlank(x: number, y: number, width: number): boolean {
    const start = y * this.width;
    const ways = this.#ways.subarray(start + Math.max(0, x), start + Math.min(this.width, x + width));
    return x + width <= this.width + 1 && ways.every((way) => way === 0);
  }

  hasLine(cell: Point): boolean {
    return this.#jointAt(cell) !== undefined;
  }

  /** Makes the line in this cell thick. */
  thicken(cell: Point, style: Style): void {
    const joint = thick[this.#jointAt(cell) ?? ''];
    if (joint) this.#cells[cell.y * this.width + cell.x] = joint.charCodeAt(0) | styleBits(style);
  }

  /** Makes the line through these cells thick, and leaves the branches that it passes thin. */
  thickenAlong(way: readonly Point[], style: Style): void {
    for (const [index, cell] of way.entries()) {
      const [before, after] = [way[index - 1], way[index + 1]];
      const straight =
        !before || !after
          ? undefined
          : before.y === after.y
            ? thickAcross
            : before.x === after.x
              ? thickDown
              : undefined;
      const joint = straight?.[this.#jointAt(cell) ?? ''];
      if (joint) this.#cells[cell.y * this.width + cell.x] = joint.charCodeAt(0) | styleBits(style);
      else this.thicken(cell, style);
    }
  }

  /** Draws a frame with rounded corners. */
  frame(x: number, y: number, width: number, height: number, style: Style = 'border', isDashed = false): void {
    const bits = styleBits(style);
    const [endX, endY] = [x + width - 1, y + height - 1];
    for (let column = x; column <= endX; column++) {
      const way = (column > x ? left : 0) | (column < endX ? right : 0);
      this.#join(column, y, way, bits, isDashed);
      this.#join(column, endY, way, bits, isDashed);
    }
    for (let row = y; row <= endY; row++) {
      const way = (row > y ? up : 0) | (row < endY ? down : 0);
      this.#join(x, row, way, bits, isDashed);
      this.#join(endX, row, way, bits, isDashed);
    }
  }

  /** Changes the style of existing cells. */
  tint(x: number, y: number, width: number, style: Style): void {
    const bits = styleBits(style);
    for (let column = x; column < x + width; column++) {
      const cell = y * this.width + column;
      if (this.#isInside(column, y)) this.#cells[cell] = (this.#cells[cell]! & characterMask) | bits;
    }
  }

  rows(theme: Theme): string[] {
    const { height, width } = this;
    const isComparable = this.#wide.size === 0;
    const before = isComparable && last?.theme === theme && last.width === width ? last : undefined;
    const rows = Array.from({ length: height }, (_, y) => {
      const known = before?.rows[y];
      return known !== undefined && isSame(this.#cells, before!.cells, y * width, (y + 1) * width)
        ? known
        : this.#paintRow(y, theme);
    });
    last = { theme, width, cells: this.#cells, rows };
    return rows;
  }

  #isInside(x: number, y: number): boolean {
    return x >= 0 && y >= 0 && x < this.width && y < this.height;
  }

  #setText(x: number, y: number, cell: number): void {
    if (!this.#isInside(x, y)) return;
    this.#cells[y * this.width + x] = cell;
    this.#ways[y * this.width + x] = TEXT;
  }

  #join(x: number, y: number, way: number, style: number, isDashed = false): void {
    const cell = y * this.width + x;
    if (!this.#isInside(x, y) || way === 0 || this.#ways[cell] === TEXT) return;
    const joined = this.#ways[cell]! | way;
    const joint = joints[joined]!;
    this.#ways[cell] = joined;
    this.#cells[cell] = ((isDashed && dashed[joint]) || joint).charCodeAt(0) | style;
  }

  #jointAt({ x, y }: Point): string | undefined {
    return this.#isInside(x, y) ? joints[this.#ways[y * this.width + x]!] : undefined;
  }

  #textAt(cell: number): string {
    const code = this.#cells[cell]! & characterMask;
    return code === COVERED ? (this.#wide.get(cell) ?? '') : String.fromCharCode(code);
  }

  #paintRow(y: number, theme: Theme): string {
    const cells = this.#cells;
    const end = (y + 1) * this.width;
    let line = '';
    for (let cell = y * this.width; cell < end; ) {
      const number = cells[cell]! >> styleShift;
      let text = '';
      for (; cell < end && cells[cell]! >> styleShift === number; cell++) text += this.#textAt(cell);
      for (const style of numberedStyles[number] ?? []) text = theme.paint(style, text);
      line += text;
    }
    return line;
  }
}

function isSame(some: Uint32Array, others: Uint32Array, from: number, end: number): boolean {
  for (let index = from; index < end; index++) if (some[index] !== others[index]) return false;
  return true;
}

/** @returns all cells of the path through these corners, each once */
export function cellsAlong(points: readonly Point[]): Point[] {
  const cells: Point[] = [];
  for (const [index, from] of points.entries()) {
    const to = points[index + 1];
    if (!to) cells.push(from);
    else
      for (let { x, y } = from; x !== to.x || y !== to.y; x += Math.sign(to.x - x), y += Math.sign(to.y - y))
        cells.push({ x, y });
  }
  return cells;
}
