/** The shell's output, with scrolling. */

import { breakAnywhere, rowsOf, widestTable } from '../../ui/parts/wide-output.ts';
import { cells, neutralise, withoutColours } from '../line.ts';
import { holds } from '../matching.ts';

const lineLimit = 5_000;
const lengthLimit = 10_000;
const clearScreen = /\x1b\[[0-3]?J|\x1bc/;

export interface Scrollback {
  /** All lines; the last one may be incomplete. */
  readonly lines: string[];
  /** Rows scrolled up from the bottom. */
  offset: number;
  /** Horizontal scroll position of tables, in cells. */
  column: number;
  /** Width of visible tables beyond the pane, in cells; 0 or less if they fit. */
  cutCells: number;
  /** Width of the pane when it was last drawn. */
  width: number;
}

export function createScrollback(): Scrollback {
  return { lines: [''], offset: 0, column: 0, cutCells: 0, width: Number.POSITIVE_INFINITY };
}

/** Adds output. A clear-screen sequence clears; other control characters are made visible. */
export function print(scrollback: Scrollback, text: string): void {
  const cleared = text.split(clearScreen);
  if (cleared.length > 1) clear(scrollback);
  const { lines } = scrollback;
  const safe = neutralise((cleared.at(-1) ?? '').replaceAll('\r\n', '\n'), true, cells(lines.at(-1) ?? ''));
  const [first = '', ...rest] = safe.split('\n');
  lines[lines.length - 1] = cutLong(`${lines.at(-1) ?? ''}${first}`);
  for (const line of rest) lines.push(cutLong(line));
  if (lines.length > lineLimit) lines.splice(0, lines.length - lineLimit);
}

/** Makes the next output start on a new line. */
export function freshLine(scrollback: Scrollback): void {
  if (scrollback.lines.at(-1) !== '') scrollback.lines.push('');
}

export function clear(scrollback: Scrollback): void {
  scrollback.lines.splice(0, scrollback.lines.length, '');
  scrollback.offset = 0;
  scrollback.column = 0;
}

/**
 * @param extra   rows below the output, for the prompt
 * @param filter  shows only lines that contain these words
 * @returns at most `height` rows at the scroll position, wrapped to `width`, and whether there are more above
 */
export function visibleRows(
  scrollback: Scrollback,
  extra: readonly string[],
  width: number,
  height: number,
  filter = '',
): string[] {
  const wanted = height + scrollback.offset;
  const below = extra.flatMap((line) => breakAnywhere(line, width));
  const inSight: string[] = [];
  let count = below.length;
  const { lines } = scrollback;
  const last = lines.at(-1) === '' ? lines.length - 2 : lines.length - 1;
  for (let index = last; index >= 0 && count < wanted; index--) {
    const line = lines[index] ?? '';
    if (filter !== '' && !holds(withoutColours(line), filter)) continue;
    inSight.unshift(line);
    count += rowsOf(line, width).length;
  }
  scrollback.width = width;
  scrollback.cutCells = widestTable(inSight) - width;
  scrollback.column = Math.max(0, Math.min(scrollback.column, scrollback.cutCells));
  const rows = [...inSight.flatMap((line) => rowsOf(line, width, scrollback.column)), ...below];
  scrollback.offset = Math.max(0, Math.min(scrollback.offset, rows.length - height));
  const end = rows.length - scrollback.offset;
  return rows.slice(Math.max(0, end - height), end);
}

/** Whether a part of the quote lies beyond the right edge of the pane. @param quote  from one line; `…` marks a shortened end */
export function cutsOff({ lines, width }: Scrollback, quote: string): boolean {
  const wanted = quote.replace(/[\s…]+/g, '');
  const has = (output: string) =>
    withoutColours(output)
      .replace(/[\s…]+/g, '')
      .includes(wanted);
  return lines.some((line) => line.length > width && has(line) && !has(rowsOf(line, width).join('')));
}

function cutLong(line: string): string {
  return line.length > lengthLimit ? `${line.slice(0, lengthLimit)}…` : line;
}
