/** A base on the left, its overlays one below the other, and on the right of each the namespace to which it leads. All are cards. */

import type { Thing } from '../../../pictures/facts/thing.ts';
import type { Tier } from '../../../pictures/scene/cluster-scene.ts';
import { type Block, largest, stacked, total } from '../parts/block.ts';
import { detailRows } from '../parts/details.ts';
import { firstThatFits, type Phrase, separated, span } from '../parts/phrase.ts';
import type { Sheet } from '../parts/sheet.ts';
import { cardOf } from '../parts/things.ts';
import type { Pen } from './pen.ts';
import { join } from './sides.ts';

/** `─┬▸`. With a wider gap, the three columns would not fit a standard terminal. */
const gap = 3;
/** The edges of a card, and the padding inside them. */
const frameWidth = 4;

export function foldersBlock({ chains, sources }: Tier, pen: Pen): Block {
  const bases = stacked(sources.map((base) => cardOf(base, pen)));
  const left = bases.height > 0 ? bases.width + gap : 0;
  const ends = chains.map(([, ...rest]) => rest.map((thing) => cardOf(thing, pen)));
  const room = pen.width - left - largest(ends.map((cards) => total([0, ...cards.map(({ width }) => width)], gap)));
  const rows = chains.map((chain, index) => [
    ...chain.slice(0, 1).map((overlay) => cardOf(overlay, pen, { rows: changesOf(overlay, pen, room - frameWidth) })),
    ...(ends[index] ?? []),
  ]);
  const widths = Array.from({ length: largest(rows.map(({ length }) => length)) }, (_, column) =>
    largest(rows.map((cards) => cards[column]?.width ?? 0)),
  );
  const overlays = stacked(rows.map((cards) => inColumns(cards, widths)));
  return {
    width: left + overlays.width,
    height: Math.max(bases.height, overlays.height),
    draw(sheet, area) {
      bases.draw(sheet, { ...area, width: bases.width });
      overlays.draw(sheet, { ...area, x: area.x + left });
      for (const chain of chains)
        for (const [index, thing] of chain.entries())
          for (const before of index === 0 ? sources : chain.slice(index - 1, index)) wire(sheet, pen, before, thing);
    },
  };
}

/** In a low form, they share one row, which counts those that it has no room for. */
function changesOf(overlay: Thing, pen: Pen, width: number): Phrase[] {
  const rows = detailRows(overlay, pen);
  if (pen.form.hasStatusRow || rows.length === 0) return rows;
  const inOneRow = (mostOfKind: number) =>
    separated(detailRows(overlay, { ...pen, level: { ...pen.level, mostOfKind } }), span(', ', 'dim'));
  const longestFirst = rows.map((_, dropped) => inOneRow(rows.length - dropped));
  const row = firstThatFits(longestFirst, width);
  return [row.length > 0 ? row : inOneRow(1)];
}

function inColumns(cards: readonly Block[], widths: readonly number[]): Block {
  return {
    width: total(widths, gap),
    height: largest(cards.map(({ height }) => height)),
    draw(sheet, { x, y }) {
      for (const [column, card] of cards.entries()) {
        const left = x + total([...widths.slice(0, column), 0], gap);
        card.draw(sheet, { x: left, y, width: widths[column] ?? card.width, height: card.height });
      }
    },
  };
}

function wire(sheet: Sheet, pen: Pen, from: Thing, to: Thing): void {
  const [left, right] = [sheet.areas.get(from.key), sheet.areas.get(to.key)];
  if (left && right) join(sheet, pen, [[from.key], left, left.y + 1], [[to.key], right, right.y + 1], right.x - 2);
}
