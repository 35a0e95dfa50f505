/** Splits the Markdown of a step into pages that fit, between paragraphs, items, commands or sentences. Nothing is left out. */

import type { Token, Tokens } from 'marked';
import { blockTokensOf } from '../../../lessons/schema/markdown-tokens.ts';
import { commandsIn } from '../../../lessons/texts/commands-in.ts';
import { sentencesOf } from '../../tutor/lessons/step-markdown.ts';
import { neutralise } from '../../tutor/line.ts';
import { codeLines, composeMarkdown, composeTokens } from '../../tutor/medium/markdown-lines.ts';
import { type Row, rowsFrom } from '../rows.ts';
import type { Theme } from '../theme.ts';

/** A part of a text that stays on one page. */
interface Piece {
  readonly rows: readonly Row[];
  /** An empty row stands between it and the piece before. */
  readonly hasGap: boolean;
  readonly commands: number;
  /** It ends with a colon, so it belongs with the next piece. */
  readonly leadsOn?: boolean;
}

export interface Page {
  readonly rows: readonly Row[];
  readonly commands: number;
}

export interface PageSize {
  readonly width: number;
  readonly rows: number;
  /** Rows of the last page, which shares the screen with the question or the goals. */
  readonly lastRows: number;
}

/** @returns at least one page */
export function paginate(markdown: string, size: PageSize, theme: Theme): Page[] {
  const most = Math.max(1, size.rows);
  const pieces = piecesOf(markdown, size.width, most, theme);
  const whole = pageOf(pieces);
  if (whole.rows.length <= Math.max(0, size.lastRows)) return [whole];
  // The end of the text stays beside its question or goals.
  let start = pieces.length;
  if (size.lastRows < most) {
    while (start > 0 && pageOf(pieces.slice(start - 1)).rows.length <= size.lastRows) start--;
    const isAfterColon = pieces[start - 1]?.leadsOn === true;
    // Commands stay below the sentence that introduces them, if that can be done.
    if (isAfterColon) while (start < pieces.length && (pieces[start]?.commands ?? 0) > 0) start++;
  }
  const pages: Piece[][] = [];
  for (const piece of pieces.slice(0, start)) {
    const open = pages.at(-1);
    if (open && pageOf([...open, piece]).rows.length <= most) open.push(piece);
    else {
      const lead = open && open.length > 1 && open.at(-1)?.leadsOn ? open.slice(-1) : [];
      const moved = pageOf([...lead, piece]).rows.length <= most ? lead : [];
      open?.splice(open.length - moved.length);
      pages.push([...moved, piece]);
    }
  }
  return [...pages, ...(size.lastRows < most ? [pieces.slice(start)] : [])].map(pageOf);
}

/** @returns the whole text, with commands that a click runs */
export function markdownRows(markdown: string, width: number, theme: Theme): readonly Row[] {
  return pageOf(piecesOf(markdown, width, Number.POSITIVE_INFINITY, theme)).rows;
}

function pageOf(pieces: readonly Piece[]): Page {
  return {
    rows: pieces.flatMap(({ rows, hasGap }, index) => (hasGap && index > 0 ? [{ text: '' }, ...rows] : rows)),
    commands: pieces.reduce((sum, { commands }) => sum + commands, 0),
  };
}

/** @param most  no piece has more rows */
function piecesOf(markdown: string, width: number, most: number, theme: Theme): Piece[] {
  const tokens = blockTokensOf(neutralise(markdown)).filter(({ type }) => type !== 'space');
  return tokens
    .flatMap((token, index) => {
      // Code stands out by its indentation and colour, and needs no empty rows.
      const hasGap = token.type !== 'code' && token.type !== 'list' && tokens[index - 1]?.type !== 'code';
      return piecesOfBlock(token, width, most, theme).map((piece, at) => ({ ...piece, hasGap: hasGap && at === 0 }));
    })
    .flatMap((piece) =>
      Array.from({ length: Math.ceil(piece.rows.length / Math.min(most, piece.rows.length || 1)) }, (_, part) =>
        part === 0
          ? { ...piece, rows: piece.rows.slice(0, most) }
          : { rows: piece.rows.slice(part * most, (part + 1) * most), hasGap: false, commands: 0 },
      ),
    );
}

function piecesOfBlock(token: Token, width: number, most: number, theme: Theme): Omit<Piece, 'hasGap'>[] {
  const piece = (lines: readonly string[], raw: string) => ({
    rows: rowsFrom(lines),
    commands: commandsIn(raw).length,
    leadsOn: raw.trimEnd().endsWith(':'),
  });
  if (token.type === 'code')
    return String(token.text)
      .split('\n')
      .map((line) => {
        const isCommand = token.lang?.trim() === 'sh' && line.startsWith('$ ');
        const click = isCommand ? ({ kind: 'line', line: line.slice(2) } as const) : undefined;
        return { rows: rowsFrom(codeLines(line, width, theme), click), commands: Number(isCommand) };
      });
  if (token.type === 'list')
    return (token as Tokens.List).items.map((item, index) => {
      const list = { ...token, items: [item], start: (Number(token.start) || 1) + index };
      return piece(composeTokens([list], width, theme), item.raw);
    });
  const lines = composeTokens([token], width, theme);
  if (token.type !== 'paragraph' || lines.length <= most) return [piece(lines, token.raw)];
  const groups: string[] = [];
  for (const sentence of sentencesOf(token.raw.trim())) {
    const longer = `${groups.at(-1)} ${sentence}`;
    if (groups.length > 0 && composeMarkdown(longer, width, theme).length <= most) groups[groups.length - 1] = longer;
    else groups.push(sentence);
  }
  return groups.map((group) => piece(composeMarkdown(group, width, theme), group));
}
