/** Splits the Markdown of a step into pages that fit, between paragraphs, items, commands or sentences. Nothing is left out. */

import type { Token, Tokens } from 'marked';
import { blockTokensOf } from '../../../lessons/format/schema/markdown-tokens.ts';
import { commandsIn, entriesOfCode, hasCommands } from '../../../lessons/texts/commands-in.ts';
import { partsOfStrip, spokenStrip } from '../../../lessons/texts/strip-block.ts';
import { sentencesOf } from '../../tutor/modes/lesson/view/sentences.ts';
import { cells, neutralise, wrap } from '../../words/line.ts';
import { codeLines, composeMarkdown, composeTokens, splitLongComment } from '../../words/markdown-lines.ts';
import { type Row, rowsFrom } from '../rows.ts';
import { visitStyles } from '../scene/parts/visitor.ts';
import type { Theme } from '../theme.ts';

/** A part of a text that stays on one page. */
interface Piece {
  readonly rows: readonly PageRow[];
  /** An empty row stands between it and the piece before. */
  readonly hasGap: boolean;
  /** It begins a block of code below another one, and gets an empty row if the page has one to spare. */
  readonly likesGap?: boolean;
  readonly commands: number;
  /** The piece ends with a colon or is a heading, so it belongs with the next piece. */
  readonly leadsOn?: boolean;
  /** The type of the Markdown token that it begins, `task` for the task's paragraph, or `item` in a painted list. */
  readonly begins?: string;
}

export interface PageRow extends Row {
  /** Set on the rows of a command. `index` counts the commands of the whole text. */
  readonly command?: { readonly index: number; readonly line: string; readonly isFirstRow: boolean } | undefined;
}

export interface Page {
  readonly rows: readonly PageRow[];
  readonly commands: number;
}

export interface PageSize {
  readonly width: number;
  readonly rows: number;
  /** Rows of the last page, which shares the screen with the question or the goals. */
  readonly lastRows: number;
  /** A text takes up to this many further rows if it then needs only one page. */
  readonly borrowed?: number;
}

/** @param task  the paragraph that gets a bar, and that the last page repeats if an earlier one has it @returns at least one page */
export function paginate(markdown: string, size: PageSize, theme: Theme, task?: string): Page[] {
  const most = Math.max(1, size.rows);
  const pieces = piecesOf(markdown, size.width, most, theme, task);
  const airy = pageOf(pieces.map((piece) => (piece.likesGap ? { ...piece, hasGap: true } : piece)));
  if (airy.rows.length <= size.lastRows) return [airy];
  const whole = pageOf(pieces);
  if (whole.rows.length <= Math.max(0, size.lastRows + (size.borrowed ?? 0))) return [whole];
  const lastRows = Math.min(size.lastRows, most);
  const taskPiece = pieces.find(({ begins, rows }) => begins === 'task' && rows.length <= lastRows);
  if (lastRows === most && !taskPiece) return packed(pieces, most).map(pageOf);
  const lastFrom = (start: number) => [
    ...pieces.slice(0, start).filter((each) => each === taskPiece),
    ...pieces.slice(start),
  ];
  // The end of the text stays beside its question or goals.
  let start = pieces.length;
  while (start > 0 && pageOf(lastFrom(start - 1)).rows.length <= lastRows) start--;
  const isAfterColon = pieces[start - 1]?.leadsOn === true;
  // Commands stay below the sentence that introduces them, if that can be done.
  if (isAfterColon) while (start < pieces.length && (pieces[start]?.commands ?? 0) > 0) start++;
  // Below a repeated task, a part of a block of code would seem to belong to that task.
  const isTaskRepeated = taskPiece !== undefined && pieces.indexOf(taskPiece) < start;
  if (isTaskRepeated) while (start < pieces.length && pieces[start]?.begins !== 'paragraph') start++;
  return [...packed(pieces.slice(0, start), most), lastFrom(start)].map(pageOf);
}

/** Like `paginate`, but fills the first page instead of the last, for a text that begins with what matters most. */
export function paginateFromStart(markdown: string, size: PageSize, theme: Theme): Page[] {
  // The commands of a text are numbered through all its pages.
  if (commandsIn(markdown).length > 0) return paginate(markdown, size, theme);
  const [first, rest] =
    [size.rows, size.lastRows]
      .map((rows) => splitAfterPage(markdown, { ...size, rows }, theme))
      .find((parts) => !parts.includes('')) ?? [];
  if (first === undefined || rest === undefined) return paginate(markdown, size, theme);
  return [...paginate(first, { ...size, lastRows: size.rows }, theme), ...paginate(rest, size, theme)];
}

/**
 * For a list whose items are painted already. The first one introduces the others.
 * @param moreRow  ends each page but the last, and gets the number of items that follow
 */
export function paginateItems(
  items: readonly (readonly PageRow[])[],
  most: number,
  moreRow: (count: number) => Row,
): Page[] {
  const room = items.flat().length <= most ? most : most - 1;
  const pieces = items.flatMap((rows, index) =>
    cutTo({ rows, hasGap: false, commands: 0, leadsOn: index === 0, begins: 'item' }, room),
  );
  const pages = packed(pieces, room);
  return pages.map(pageOf).map((page, index) => {
    const later = pages.slice(index + 1).flatMap((each) => each.filter(({ begins }) => begins));
    return index === pages.length - 1 ? page : { ...page, rows: [...page.rows, moreRow(Math.max(1, later.length))] };
  });
}

/** @returns the whole blocks that fit on the first page, and the rest. A heading stays with the block after it. */
export function splitAfterPage(markdown: string, size: PageSize, theme: Theme): [string, string] {
  const blocks = blockTokensOf(markdown).map(({ raw }) => raw);
  const upTo = (end: number) => blocks.slice(0, end).join('').trim();
  let end = 0;
  while (end < blocks.length && markdownRows(upTo(end + 1), size.width, theme).length <= size.rows) end++;
  while (end > 0 && (blocks[end - 1]?.trim() === '' || leadsOn(blocks[end - 1] ?? ''))) end--;
  return [upTo(end), blocks.slice(end).join('').trim()];
}

/** In large print, empty rows separate the lines if there is room. */
export function spaced<P extends Page>(page: P, most: number): P {
  return page.rows.length * 2 - 1 > most
    ? page
    : { ...page, rows: page.rows.flatMap((row) => [{ text: '' }, row]).slice(1) };
}

function leadsOn(markdown: string): boolean {
  return /:$|^#+ |^\*\*[^*]+\*\*$/.test(markdown.trim());
}

function packed(pieces: readonly Piece[], most: number): Piece[][] {
  const pages: Piece[][] = [];
  for (const piece of pieces) {
    const open = pages.at(-1);
    if (open && pageOf([...open, piece]).rows.length <= most) open.push(piece);
    else {
      const lead = open && open.length > 1 && open.at(-1)?.leadsOn ? open.slice(-1) : [];
      const moved = pageOf([...lead, piece]).rows.length <= most ? lead : [];
      open?.splice(open.length - moved.length);
      pages.push([...moved, piece]);
    }
  }
  return pages;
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
function piecesOf(markdown: string, width: number, most: number, theme: Theme, task = ''): Piece[] {
  // A command keeps its tabs, which `<<-` needs.
  const safe = (written: string) => written.replace(/[^\t]+/g, (text) => neutralise(text));
  const tokens = blockTokensOf(safe(markdown)).filter(({ type }) => type !== 'space');
  const pieces = tokens.flatMap((token, index) => {
    // Code stands out by its indentation and colour, and needs no empty rows.
    const isAfterCode = tokens[index - 1]?.type === 'code';
    const isStrip = token.type === 'code' && spokenStrip(token.lang) !== undefined;
    const hasGap = token.type !== 'code' && token.type !== 'list' && !isAfterCode;
    const isTask = token.raw.trim() === safe(task);
    const bar = isTask ? `${theme.paint('accent', '┃')} ` : '';
    return piecesOfBlock(token, width - cells(bar), most, theme).map((piece, at) => ({
      ...piece,
      begins: isTask ? 'task' : token.type,
      rows: piece.rows.map((row) => ({ ...row, text: bar + row.text })),
      hasGap: hasGap && at === 0,
      likesGap: token.type === 'code' && (isAfterCode || isStrip) && at === 0,
    }));
  });
  let count = 0;
  return pieces.flatMap((piece) => {
    const rows = piece.rows.map((row) => (row.command ? { ...row, command: { ...row.command, index: count } } : row));
    count += piece.commands;
    return cutTo({ ...piece, rows }, most);
  });
}

function cutTo(piece: Piece, most: number): Piece[] {
  return Array.from({ length: Math.ceil(piece.rows.length / Math.min(most, piece.rows.length || 1)) }, (_, part) =>
    part === 0
      ? { ...piece, rows: piece.rows.slice(0, most) }
      : { rows: piece.rows.slice(part * most, (part + 1) * most), hasGap: false, commands: 0 },
  );
}

/** The `$` is not painted, because a tick may take its place. */
function rowsOfCommand(line: string, width: number, theme: Theme): PageRow[] {
  const [first = '', ...further] = line.split('\n');
  const [comment, code] = splitLongComment(neutralise(first), width - 4);
  const lines = [
    ...comment.map((row) => `    ${theme.paint('code', row)}`),
    ...wrap(code, width - 4).map((part, row) => `  ${row === 0 ? '$' : ' '} ${theme.paint('code', part)}`),
    ...further.flatMap((each) => codeLines(each, width - 2, theme)).map((row) => `  ${row}`),
  ];
  return rowsFrom(lines, { kind: 'line', line }).map((row, at) => ({
    ...row,
    command: { index: 0, line, isFirstRow: at === comment.length },
  }));
}

function stripLines(row: string, width: number, theme: Theme): string[] {
  const painted = partsOfStrip(row).map(({ text, visit }) => theme.paint(visit ? visitStyles[visit] : 'dim', text));
  return cells(row) <= width ? [painted.join('')] : wrap(painted.join(''), width);
}

function piecesOfBlock(token: Token, width: number, most: number, theme: Theme): Omit<Piece, 'hasGap'>[] {
  const piece = (lines: readonly string[], raw: string) => ({
    rows: rowsFrom(lines),
    commands: commandsIn(raw).length,
    leadsOn: leadsOn(raw),
  });
  if (token.type === 'code' && spokenStrip(token.lang) !== undefined)
    return [
      piece(
        String(token.text)
          .split('\n')
          .flatMap((row) => stripLines(row, width, theme)),
        '',
      ),
    ];
  if (token.type === 'code')
    return entriesOfCode(String(token.text), token.lang).flatMap((entry): Omit<Piece, 'hasGap'>[] => {
      if (!hasCommands(token.lang) || !entry.startsWith('$ '))
        return [{ rows: rowsFrom(codeLines(entry, width, theme)), commands: 0 }];
      const rows = rowsOfCommand(entry.slice(2), width, theme);
      if (!entry.includes('\n') || rows.length <= most / 2) return [{ rows, commands: 1 }];
      // A manifest fills the pages row by row, and is offered when its end has been read.
      return rows.map((row, at) => ({ rows: [row], commands: Number(at === rows.length - 1) }));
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
