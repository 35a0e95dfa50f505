/** Draws a table that has the big screen to itself. Cells wrap, and are never cut. */

import type { Tokens } from 'marked';
import { cells, toWidth, withoutColours } from '../../words/line.ts';
import { inlineLines } from '../../words/markdown-lines.ts';
import type { PaneSize } from '../pane.ts';
import type { Theme } from '../theme.ts';

const columnGap = 3;
/** The rows that the visitor's strip wants. */
const stripRows = 1;

export function tableLines({ header, rows }: Tokens.Table, { width, height }: PaneSize, theme: Theme): string[] {
  const texts = [header, ...rows].map((row) => row.map(({ text }) => text));
  // A long flag would squeeze all other columns, so it gets a line of its own.
  const hasOwnLine = (row: readonly string[]) => row.length > 1 && longestWordOf(row[0] ?? '', theme) > width / 2;
  const inColumns = texts.map((row) => (hasOwnLine(row) ? ['', ...row.slice(1)] : row));
  const widths = columnWidths(inColumns, width - columnGap * (header.length - 1), theme);
  const [head = [], ...body] = texts.map((row, index) => {
    const columns = widths.map((columnWidth, column) =>
      inlineLines(inColumns[index]?.[column] ?? '', columnWidth, theme).map((line) =>
        column === 0 ? theme.paint('bold', line) : line,
      ),
    );
    const lines = Array.from({ length: Math.max(...columns.map(({ length }) => length)) }, (_, line) =>
      columns.map((own, column) => toWidth(own[line] ?? '', widths[column] ?? 0)).join(' '.repeat(columnGap)),
    );
    const above = hasOwnLine(row) ? inlineLines(row[0] ?? '', width, theme) : [];
    return [...above.map((line) => theme.paint('bold', line)), ...lines];
  });
  const top = [
    ...head.filter((line) => line.trim() !== '').map((line) => theme.paint('accent', theme.paint('bold', line))),
    theme.paint('accent', '━'.repeat(width)),
  ];
  const ruled = body.flatMap((lines) => [theme.paint('border', '─'.repeat(width)), ...lines]).slice(1);
  return [...top, ...(top.length + ruled.length + stripRows <= height ? ruled : body.flat())];
}

function plainOf(text: string, theme: Theme): string {
  return withoutColours(inlineLines(text, 1_000, theme).join(' '));
}

function longestWordOf(text: string, theme: Theme): number {
  return Math.max(...plainOf(text, theme).split(' ').map(cells));
}

/** Narrows the column that loses least by it, until the table fits; words break last. Spare room is shared equally. */
function columnWidths(texts: readonly (readonly string[])[], room: number, theme: Theme): number[] {
  const columns = (texts[0] ?? []).map((_, column) => {
    const own = texts.map((row) => row[column] ?? '');
    const sizes = own.map((text) => cells(plainOf(text, theme)));
    return { sizes, width: Math.max(1, ...sizes), word: Math.max(...own.map((text) => longestWordOf(text, theme))) };
  });
  const cost = ({ sizes, width, word }: (typeof columns)[number]) =>
    ((width <= word ? 1_000 : 0) + sizes.filter((size) => size >= width).length) / width ** 2;
  const spare = columns.reduce((sum, { width }) => sum - width, room);
  for (let over = -spare; over > 0; over--) {
    const [cheapest] = columns.filter(({ width }) => width > 1).toSorted((one, other) => cost(one) - cost(other));
    if (cheapest) cheapest.width--;
  }
  return columns.map(({ width }) => width + Math.max(0, Math.floor(spare / columns.length)));
}
