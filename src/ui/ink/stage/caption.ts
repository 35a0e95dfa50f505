/** Draws the text of a beat. */
import type { Token, Tokens } from 'marked';
import { blockTokensOf } from '../../../lessons/schema/markdown-tokens.ts';
import { cells, neutralise, toWidth, withoutColours } from '../../tutor/line.ts';
import { composeTokens, inlineLines } from '../../tutor/medium/markdown-lines.ts';
import { createMemo } from '../../tutor/memo.ts';
import type { Theme } from '../theme.ts';
import { type Room, wholeSceneRows } from './scenery.ts';

/** Longer lines are hard to read. */
const widestText = 100;
const columnGap = 3;

const lastPages = createMemo<string[][]>();

/** @returns at least one page; a page ends between two blocks if it can */
export function captionPages(markdown: string, room: Room, theme: Theme): string[][] {
  return lastPages([markdown, room.width, room.height, theme], () => {
    const height = Math.max(1, room.height);
    const pages: string[][] = [];
    for (const token of blockTokensOf(neutralise(markdown))) {
      const lines = isTable(token)
        ? tableLines(token, room, theme)
        : composeTokens([token], Math.min(widestText, room.width), theme);
      const open = pages.at(-1);
      if (open && lines.length > 0 && open.length + 1 + lines.length <= height) open.push('', ...lines);
      else for (let row = 0; row < lines.length; row += height) pages.push(lines.slice(row, row + height));
    }
    return pages.length > 0 ? pages : [[]];
  });
}

function isTable(token: Token): token is Tokens.Table {
  return token.type === 'table';
}

/** Cells wrap, and are never cut. Lines separate the rows if a cell wraps or the screen is high, and there is room for them. */
function tableLines({ header, rows }: Tokens.Table, { width, height }: Room, theme: Theme): string[] {
  const texts = [header, ...rows].map((row) => row.map(({ text }) => text));
  const widths = columnWidths(texts, width - columnGap * (header.length - 1), theme);
  const [head = [], ...body] = texts.map((row) => {
    const columns = widths.map((columnWidth, column) => inlineLines(row[column] ?? '', columnWidth, theme));
    return Array.from({ length: Math.max(...columns.map(({ length }) => length)) }, (_, line) =>
      columns.map((lines, column) => toWidth(lines[line] ?? '', widths[column] ?? 0)).join(' '.repeat(columnGap)),
    );
  });
  const length = cells(head[0] ?? '');
  const top = [
    ...head.filter((line) => line.trim() !== '').map((line) => theme.paint('accent', theme.paint('bold', line))),
    theme.paint('accent', '━'.repeat(length)),
  ];
  const ruled = body.flatMap((lines) => [theme.paint('border', '─'.repeat(length)), ...lines]).slice(1);
  const spare = height - top.length - ruled.length;
  const hasRules = body.some((lines) => lines.length > 1) ? spare >= 4 : spare > wholeSceneRows + 4;
  return [...top, ...(hasRules ? ruled : body.flat())];
}

/** Narrows the column that loses least by it, until the table fits; words break last. */
function columnWidths(texts: readonly (readonly string[])[], room: number, theme: Theme): number[] {
  const columns = (texts[0] ?? []).map((_, column) => {
    const plain = texts.map((row) => withoutColours(inlineLines(row[column] ?? '', 1_000, theme).join(' ')));
    const sizes = plain.map(cells);
    return { sizes, width: Math.max(1, ...sizes), word: Math.max(...plain.join(' ').split(' ').map(cells)) };
  });
  const cost = ({ sizes, width, word }: (typeof columns)[number]) =>
    ((width <= word ? 1_000 : 0) + sizes.filter((size) => size >= width).length) / width ** 2;
  for (let over = columns.reduce((sum, { width }) => sum + width, -room); over > 0; over--) {
    const [cheapest] = columns.filter(({ width }) => width > 1).toSorted((one, other) => cost(one) - cost(other));
    if (cheapest) cheapest.width--;
  }
  return columns.map(({ width }) => width);
}
