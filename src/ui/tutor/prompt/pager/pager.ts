/** The pager of a shell's terminal: which text it shows, from where, and what it searches. `keys.ts` says what the keys do with it. */
import { cells, withoutColours } from '../../../words/line.ts';
import type { PagedText } from './paged-text.ts';
import {
  firstPlace,
  isBefore,
  type Layout,
  lastTop,
  type Place,
  placeAbove,
  rowsFrom,
  rowsOfLine,
  type Size,
  type TextRow,
} from './rows.ts';
import { compilePattern, findLine, type Match } from './search.ts';

export type Notice = 'badPattern' | 'noFile' | 'noPattern' | 'notFound' | 'tooSlow' | 'unknownKey';

export interface Pager {
  /** The files of the command line, of which `text` is on the screen. */
  readonly texts: PagedText[];
  text: PagedText;
  size: Size;
  /** The letters of less's options that are on. */
  options: string;
  /** `end` follows the input while it grows. */
  top: Place | 'end';
  /** A match or a long output begins at the top, even if that leaves the last page half empty. */
  mayPassEnd: boolean;
  /** Cells scrolled to the right. */
  column: number;
  search: { readonly pattern: string; readonly regex: RegExp; readonly step: 1 | -1 } | undefined;
  /** While `+/pattern` waits for its match to arrive: the first line that has not been searched. */
  searchesFrom: number | undefined;
  /** The unfinished command in the last row: a search, a number, `:` or `-`. */
  typed: string;
  /** Stays until the next key. */
  notice: Notice | undefined;
  /** Lines of `text` that are in the scrollback already. */
  printedLines: number;
}

/** Width of a line number and its gap, as in less. */
export const numberColumns = 8;

export function createPager(text: PagedText, size: Size): Pager {
  const { options = '', start = '' } = text.call ?? {};
  const line = Math.max(0, (Number.parseInt(start, 10) || 1) - 1);
  const pager: Pager = {
    texts: [text],
    text,
    size,
    options,
    top: start === 'G' || start === 'F' ? 'end' : { line, row: 0 },
    mayPassEnd: false,
    column: 0,
    search: undefined,
    searchesFrom: undefined,
    typed: '',
    notice: undefined,
    printedLines: 0,
  };
  if (start.startsWith('/') && setPattern(pager, start.slice(1), 1)) pager.searchesFrom = 0;
  return pager;
}

/** As in less, no line breaks while the text is scrolled sideways. */
export function layoutOf({ column, options, size, text }: Pager): Layout {
  return {
    lines: text.lines,
    rows: Math.max(1, size.rows),
    columns: Math.max(2, size.columns - (options.includes('N') ? numberColumns : 0)),
    breaks: options.includes('S') || column > 0 ? 'nowhere' : text.call ? 'edge' : 'words',
  };
}

export function rowsInView(pager: Pager): TextRow[] {
  const layout = layoutOf(pager);
  return rowsFrom(layout, topOf(pager), layout.rows);
}

export function showsEnd(pager: Pager): boolean {
  return !isBefore(topOf(pager), lastTop(layoutOf(pager)));
}

export function fitsOnOnePage(pager: Pager): boolean {
  return !isBefore(firstPlace, lastTop(layoutOf(pager)));
}

/** @param count  positive is down */
export function scrollRows(pager: Pager, count: number): void {
  const layout = layoutOf(pager);
  const top = topOf(pager);
  if (count < 0) pager.top = placeAbove(layout, top, -count);
  else if (!showsEnd(pager)) {
    goTo(pager, rowsFrom(layout, top, count + 1).at(-1) ?? top);
    // Otherwise the page would move on when more lines arrive.
    pager.top = topOf(pager);
  }
}

export function goTo(pager: Pager, place: Place): void {
  pager.top = place;
  pager.mayPassEnd = false;
}

/** Stops where the widest line in view ends. @param count  cells; positive is right */
export function scrollColumns(pager: Pager, count: number): void {
  const { columns, lines } = layoutOf(pager);
  const widest = Math.max(0, ...rowsInView(pager).map(({ line }) => cells(lines[line] ?? '')));
  pager.column = Math.max(0, Math.min(pager.column + count, Math.max(pager.column, widest - columns)));
}

export function showFile(pager: Pager, step: 1 | -1): void {
  const text = pager.texts[pager.texts.indexOf(pager.text) + step];
  if (text) Object.assign(pager, { text, top: firstPlace, column: 0, printedLines: 0 } satisfies Partial<Pager>);
  else pager.notice = 'noFile';
}

export function toggleOption(pager: Pager, letter: string): void {
  const { options, search } = pager;
  pager.options = options.includes(letter) ? options.replaceAll(letter, '') : options + letter;
  if (search) setPattern(pager, search.pattern, search.step);
}

/** As in less, a new search includes the lines in view, and an empty pattern repeats the last search. */
export function searchFor(pager: Pager, pattern: string, step: 1 | -1): void {
  pager.notice = undefined;
  if (pattern === '') {
    pager.search &&= { ...pager.search, step };
    searchAgain(pager, 1);
  } else if (setPattern(pager, pattern, step))
    searchFrom(pager, rowsInView(pager).at(step > 0 ? 0 : -1)?.line ?? 0, step);
}

/** @param direction  -1 reverses the search */
export function searchAgain(pager: Pager, direction: 1 | -1): void {
  const step = pager.search?.step === direction ? 1 : -1;
  searchFrom(pager, topOf(pager).line + step, step);
}

/** Continues the search of `+/pattern` in the lines that have arrived. */
export function searchNewLines(pager: Pager): void {
  if (pager.searchesFrom === undefined) return;
  searchFrom(pager, pager.searchesFrom, 1);
  const goesOn = pager.notice === 'notFound' && pager.text.input === 'growing';
  pager.searchesFrom = goesOn ? Math.max(0, pager.text.lines.length - 1) : undefined;
  if (goesOn) pager.notice = undefined;
}

function topOf(pager: Pager): Place {
  const { mayPassEnd, top } = pager;
  const last = lastTop(layoutOf(pager));
  return top !== 'end' && (mayPassEnd || isBefore(top, last)) ? top : last;
}

/** @returns false if the pattern is invalid */
function setPattern(pager: Pager, pattern: string, step: 1 | -1): boolean {
  const regex = compilePattern(pattern, pager.options);
  if (regex) pager.search = { pattern, regex, step };
  else pager.notice = 'badPattern';
  return regex !== undefined;
}

function searchFrom(pager: Pager, line: number, step: 1 | -1): void {
  const found = pager.search ? findLine(pager.text.lines, pager.search.regex, line, step) : 'noPattern';
  if (typeof found === 'string') pager.notice = found;
  else showMatch(pager, found.line, found.match);
  // Such a pattern would slow down every frame, too.
  if (found === 'tooSlow') pager.search = undefined;
}

/** The match's line comes to the top, unless the match would then be out of view. */
function showMatch(pager: Pager, line: number, match: Match): void {
  const layout = layoutOf(pager);
  const rows = rowsOfLine(layout, line);
  const row = rows.findLastIndex(({ from }) => from <= match.from);
  pager.top = { line, row: row < layout.rows ? 0 : row };
  pager.mayPassEnd = true;
  if (rows.length > 1) return;
  const plain = withoutColours(layout.lines[line] ?? '');
  const [left, right] = [cells(plain.slice(0, match.from)), cells(plain.slice(0, match.to))];
  const isCutOff = right - pager.column > layout.columns - Number(cells(plain) - pager.column > layout.columns);
  if (left < pager.column || isCutOff) pager.column = Math.max(0, left - Math.floor(layout.columns / 2));
}
