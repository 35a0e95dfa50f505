/** A grid of cells to draw boxes, lines and text on; lines join where they meet. */
import { neutralise } from '../../tutor/line.ts';
import { isNarrowCode } from '../../tutor/narrow.ts';
import type { Style, Theme } from '../theme.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Canvas {
  readonly width: number;
  readonly height: number;
  /** Writes at most `room` cells; longer text is cut with `…`. @returns the number of cells used */
  write(x: number, y: number, text: string, style?: Style, room?: number): number;
  /** Draws a line through the points; it joins other lines where they meet, and passes behind text. */
  line(points: readonly Point[], style?: Style, isDashed?: boolean): void;
  hasLine(cell: Point): boolean;
  /** Makes the line in this cell thick. */
  thicken(cell: Point, style: Style): void;
  /** Draws a frame with rounded corners. */
  frame(x: number, y: number, width: number, height: number, style?: Style): void;
  /** Overwrites one cell. */
  put(x: number, y: number, character: string, style?: Style): void;
  /** Changes the style of existing cells. */
  tint(x: number, y: number, width: number, style: Style): void;
  rows(theme: Theme): string[];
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

const dashed: Readonly<Record<string, string>> = { '│': '┆', '─': '╌' };

/** In `ways`: the cell holds text. */
const TEXT = 16;
const SPACE = 0x20;
const QUESTION_MARK = 0x3f;
const ELLIPSIS = 0x2026;

function opposite(way: number): number {
  return way < down ? way << 2 : way >> 2;
}

/** A cell is one number with the character in the low and the style in the high bits, which avoids allocating strings for every frame. */
const styleShift = 16;
const characterMask = 0xffff;
const styleNumbers = new Map<Style | undefined, number>([[undefined, 0]]);
const numberedStyles: (Style | undefined)[] = [undefined];

/** @returns the style's bits in a cell */
function styleBits(style: Style | undefined): number {
  let number = styleNumbers.get(style);
  if (number === undefined) {
    number = numberedStyles.push(style) - 1;
    styleNumbers.set(style, number);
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

export function createCanvas(width: number, height: number): Canvas {
  const cells = new Uint32Array(width * height).fill(SPACE);
  /** Directions of the line in each cell, as a bit set. */
  const ways = new Uint8Array(width * height);
  const isInside = (x: number, y: number) => x >= 0 && y >= 0 && x < width && y < height;

  const put = (x: number, y: number, character: string, style?: Style) => {
    if (!isInside(x, y)) return;
    cells[y * width + x] = character.charCodeAt(0) | styleBits(style);
    ways[y * width + x] = TEXT;
  };
  const join = (x: number, y: number, way: number, style: number, isDashed = false) => {
    const cell = y * width + x;
    if (!isInside(x, y) || way === 0 || ways[cell] === TEXT) return;
    const joined = ways[cell]! | way;
    const joint = joints[joined]!;
    ways[cell] = joined;
    cells[cell] = ((isDashed && dashed[joint]) || joint).charCodeAt(0) | style;
  };
  const jointAt = ({ x, y }: Point) => (isInside(x, y) ? joints[ways[y * width + x]!] : undefined);
  const paintRow = (y: number, theme: Theme) => {
    let line = '';
    for (let cell = y * width; cell < (y + 1) * width; ) {
      const number = cells[cell]! >> styleShift;
      let text = '';
      for (; cell < (y + 1) * width && cells[cell]! >> styleShift === number; cell++)
        text += String.fromCharCode(cells[cell]! & characterMask);
      const style = numberedStyles[number];
      line += style ? theme.paint(style, text) : text;
    }
    return line;
  };

  return {
    width,
    height,
    put,
    write(x, y, text, style, room = width - x) {
      const free = Math.min(room, width - x);
      if (free <= 0) return 0;
      const safe = neutralise(text);
      const bits = styleBits(style);
      let column = 0;
      for (let index = 0; index < safe.length && column < free; index++) {
        const code = safe.charCodeAt(index);
        // Skip the second half of a surrogate pair.
        if (code >= 0xdc00 && code < 0xe000) continue;
        if (isInside(x + column, y)) {
          const isLast = column === free - 1 && text.length > free;
          cells[y * width + x + column] = bits | (isLast ? ELLIPSIS : isNarrowCode(code) ? code : QUESTION_MARK);
          ways[y * width + x + column] = TEXT;
        }
        column++;
      }
      return column;
    },
    line(points, style = 'border', isDashed = false) {
      const bits = styleBits(style);
      for (let index = 1; index < points.length; index++) {
        const to = points[index]!;
        let { x, y } = points[index - 1]!;
        const stepX = Math.sign(to.x - x);
        const stepY = Math.sign(to.y - y);
        const ahead = stepX > 0 ? right : stepX < 0 ? left : stepY > 0 ? down : up;
        while (x !== to.x || y !== to.y) {
          join(x, y, ahead, bits, isDashed);
          x += stepX;
          y += stepY;
          join(x, y, opposite(ahead), bits, isDashed);
        }
      }
    },
    hasLine: (cell) => jointAt(cell) !== undefined,
    thicken(cell, style) {
      const joint = thick[jointAt(cell) ?? ''];
      if (joint) cells[cell.y * width + cell.x] = joint.charCodeAt(0) | styleBits(style);
    },
    frame(x, y, wide, high, style = 'border') {
      const bits = styleBits(style);
      const [endX, endY] = [x + wide - 1, y + high - 1];
      for (let column = x; column <= endX; column++) {
        join(column, y, (column > x ? left : 0) | (column < endX ? right : 0), bits);
        join(column, endY, (column > x ? left : 0) | (column < endX ? right : 0), bits);
      }
      for (let row = y; row <= endY; row++) {
        join(x, row, (row > y ? up : 0) | (row < endY ? down : 0), bits);
        join(endX, row, (row > y ? up : 0) | (row < endY ? down : 0), bits);
      }
    },
    tint(x, y, wide, style) {
      const bits = styleBits(style);
      for (let column = x; column < x + wide; column++) {
        const cell = y * width + column;
        if (isInside(column, y)) cells[cell] = (cells[cell]! & characterMask) | bits;
      }
    },
    rows(theme) {
      const before = last?.theme === theme && last.width === width ? last : undefined;
      const rows = Array.from({ length: height }, (_, y) => {
        const known = before?.rows[y];
        return known !== undefined && isSame(cells, before!.cells, y * width, (y + 1) * width)
          ? known
          : paintRow(y, theme);
      });
      last = { theme, width, cells, rows };
      return rows;
    },
  };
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
