/** A block knows its size before it is drawn, so a painter can measure several layouts and draw only the one that fits. */
import type { PaneSize } from '../../pane.ts';
import type { Style } from '../../theme.ts';
import { isEmpty, type Phrase, space, widthOf } from './phrase.ts';
import type { Area, Sheet } from './sheet.ts';

/** Its size is the least that it needs. */
export interface Block extends PaneSize {
  /** Where there is room, it grows to this width. */
  readonly widest?: number | undefined;
  /** @param area  at least as large as the block. A box fills it, and text stays in its upper left corner. */
  draw(sheet: Sheet, area: Area): void;
}

export const noBlock: Block = { width: 0, height: 0, draw: () => {} };

export function largest(numbers: readonly number[]): number {
  return Math.max(0, ...numbers);
}

/** @returns the length of these lengths in a row, with a gap between two */
export function total(lengths: readonly number[], gap = 0): number {
  return lengths.reduce((sum, length) => sum + length, gap * Math.max(0, lengths.length - 1));
}

export function lines(phrases: readonly Phrase[]): Block {
  return {
    width: largest(phrases.map(widthOf)),
    height: phrases.length,
    draw(sheet, { x, y }) {
      for (const [down, phrase] of phrases.entries()) sheet.phrase(x, y + down, phrase);
    },
  };
}

/** Records the block's area under the key of its thing, for wires and notes. */
export function keyed(key: string, block: Block): Block {
  return {
    ...block,
    draw(sheet, area) {
      sheet.areas.set(key, area);
      block.draw(sheet, area);
    },
  };
}

export function widestOf({ widest = 0, width }: Block): number {
  return Math.max(widest, width);
}

/** Divides a row among blocks. The spare cells go to the narrowest that can grow, so the blocks become equal. */
export function widthsIn(blocks: readonly Block[], room: number): number[] {
  const shares = blocks.map((block) => ({ width: block.width, widest: widestOf(block) }));
  for (let spare = room - total(blocks.map(({ width }) => width)); spare > 0; spare--) {
    const growing = shares.filter(({ widest, width }) => width < widest);
    if (growing.length === 0) break;
    growing.reduce((least, each) => (each.width < least.width ? each : least)).width++;
  }
  return shares.map(({ width }) => width);
}

/** From left to right. Each gets the height of the highest. */
export function beside(blocks: readonly Block[], gap = 1): Block {
  const shown = blocks.filter(({ height }) => height > 0);
  const height = largest(shown.map((block) => block.height));
  return {
    width: total(
      shown.map(({ width }) => width),
      gap,
    ),
    widest: total(shown.map(widestOf), gap),
    height,
    draw(sheet, area) {
      const widths = widthsIn(shown, area.width - gap * (shown.length - 1));
      let { x } = area;
      for (const [index, block] of shown.entries()) {
        const width = widths[index] ?? block.width;
        block.draw(sheet, { x, y: area.y, width, height });
        x += width + gap;
      }
    },
  };
}

/** From top to bottom. Each keeps its height, and gets the whole width. */
export function stacked(blocks: readonly Block[]): Block {
  const shown = blocks.filter(({ height }) => height > 0);
  return {
    width: largest(shown.map(({ width }) => width)),
    widest: largest(shown.map(widestOf)),
    height: total(shown.map(({ height }) => height)),
    draw(sheet, { width, x, y }) {
      let top = y;
      for (const block of shown) {
        block.draw(sheet, { x, y: top, width, height: block.height });
        top += block.height;
      }
    },
  };
}

export interface Edge {
  readonly line: 'dashed' | 'heavy' | 'thin';
  readonly style: Style;
}

export const plainEdge: Edge = { line: 'thin', style: 'border' };

export interface Box {
  readonly edge: Edge;
  readonly inside: Block;
  /** In the upper edge. */
  readonly title?: Phrase | undefined;
  /** In the lower edge. */
  readonly label?: Phrase | undefined;
}

/** A frame with a cell of padding on each side. Wires join its edges, and pass behind its words. */
export function boxed({ edge, inside, label = [], title = [] }: Box): Block {
  return {
    width: Math.max(inside.width + 4, widthInEdge(title), widthInEdge(label)),
    widest: inside.widest && inside.widest + 4,
    height: inside.height + 2,
    draw(sheet, area) {
      const { height, width, x, y } = area;
      drawFrame(sheet, area, edge);
      writeInEdge(sheet, area, title);
      writeInEdge(sheet, { ...area, y: y + height - 1 }, label);
      inside.draw(sheet, { x: x + 2, y: y + 1, width: width - 4, height: height - 2 });
    },
  };
}

export function drawFrame(sheet: Sheet, { height, width, x, y }: Area, { line, style }: Edge): void {
  sheet.frame(x, y, width, height, style, line === 'dashed');
  if (line !== 'heavy') return;
  for (let column = x; column < x + width; column++)
    for (const row of [y, y + height - 1]) sheet.thicken({ x: column, y: row }, style);
  for (let row = y; row < y + height; row++)
    for (const column of [x, x + width - 1]) sheet.thicken({ x: column, y: row }, style);
}

/** @returns the least width of an edge that has these words, with its corners */
export function widthInEdge(left: Phrase, right: Phrase = []): number {
  return 2 + total([left, right].flatMap((phrase) => (isEmpty(phrase) ? [] : widthOf(phrase) + 2)));
}

export function writeInEdge(sheet: Sheet, { width, x, y }: Area, left: Phrase, right: Phrase = []): void {
  if (!isEmpty(left)) sheet.phrase(x + 1, y, [space, ...left, space]);
  if (!isEmpty(right)) sheet.phrase(x + width - 3 - widthOf(right), y, [space, ...right, space]);
}
