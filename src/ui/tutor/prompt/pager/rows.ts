/** Breaks the pager's lines into rows. Only the lines around a place are measured, so the length of the text costs nothing. */
import { splitAt, withoutColours } from '../../../words/line.ts';
import { isTableRow } from '../tables.ts';

export interface Size {
  readonly columns: number;
  readonly rows: number;
}

export interface Layout extends Size {
  readonly lines: readonly string[];
  /** Where a long line breaks: at the edge, as in less; between words, except in tables; or nowhere. */
  readonly breaks: 'edge' | 'nowhere' | 'words';
}

/** A row of a line, both from 0. */
export interface Place {
  readonly line: number;
  readonly row: number;
}

/** `from` and `to` are indexes into the line without its colours. */
export interface TextRow extends Place {
  readonly from: number;
  readonly to: number;
}

export const firstPlace: Place = { line: 0, row: 0 };

export function rowsOfLine({ breaks, columns, lines }: Layout, line: number): TextRow[] {
  const plain = withoutColours(lines[line] ?? '');
  if (breaks === 'nowhere' || (breaks === 'words' && isTableRow(plain)))
    return [{ line, row: 0, from: 0, to: plain.length }];
  const rows: TextRow[] = [];
  for (let from = 0; from < plain.length || rows.length === 0; ) {
    const [head, rest] = splitAt(plain.slice(from), columns);
    const space = breaks === 'words' && rest !== '' ? head.lastIndexOf(' ') : -1;
    const to = from + (space > columns / 2 ? space + 1 : Math.max(1, head.length));
    rows.push({ line, row: rows.length, from, to });
    from = to;
  }
  return rows;
}

/** @returns at most `count` rows */
export function rowsFrom(layout: Layout, top: Place, count: number): TextRow[] {
  const rows: TextRow[] = [];
  for (let { line } = top; line < layout.lines.length && rows.length < count; line++) {
    const own = rowsOfLine(layout, line);
    // A wider window may have given the top line fewer rows.
    rows.push(...own.slice(line === top.line ? Math.min(top.row, own.length - 1) : 0));
  }
  return rows.slice(0, count);
}

/** @returns the place `count` rows further up, or the first one */
export function placeAbove(layout: Layout, place: Place, count: number): Place {
  let { line } = place;
  let row = Math.min(place.row, rowsOfLine(layout, line).length - 1) - count;
  while (row < 0 && line > 0) row += rowsOfLine(layout, --line).length;
  return { line, row: Math.max(0, row) };
}

/** @returns the top of the last page */
export function lastTop(layout: Layout): Place {
  return placeAbove(layout, { line: layout.lines.length, row: 0 }, layout.rows);
}

export function isBefore(one: Place, other: Place): boolean {
  return one.line < other.line || (one.line === other.line && one.row < other.row);
}
