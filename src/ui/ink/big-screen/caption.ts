/** Draws the text of a beat. */

import type { Token, Tokens } from 'marked';
import { blockTokensOf } from '../../../lessons/format/schema/markdown-tokens.ts';
import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { neutralise } from '../../words/line.ts';
import { composeTokens } from '../../words/markdown-lines.ts';
import type { PaneSize } from '../pane.ts';
import type { Theme } from '../theme.ts';
import { tableLines } from './table.ts';

/** Longer lines are hard to read. */
const widestText = 100;

const lastPages = memoizeLast<string[][]>();

/** @returns at least one page; a page ends between two blocks if it can */
export function captionPages(markdown: string, room: PaneSize, theme: Theme): string[][] {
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

export function hasTable(markdown: string): boolean {
  return blockTokensOf(markdown).some(isTable);
}
