/**
 * Handles output wider than the pane: tables are cut and can be scrolled sideways, because wrapped rows are hard to read; sentences are wrapped.
 */
import { cells, clip, columnsOf, splitAt, withoutColours } from '../../tutor/line.ts';

/** A last column with at least this many words counts as a sentence, such as the message of an Event. */
const sentenceWords = 3;
/** A wrapped sentence is aligned with its beginning if that leaves half of the width; otherwise it is indented by this much. */
const shallowIndent = 4;

/**
 * @param column  horizontal scroll position of tables, in cells
 * @returns the rows of one output line
 */
export function rowsOf(line: string, width: number, column = 0): string[] {
  if (cells(line) <= width && column === 0) return [line];
  const plain = withoutColours(line);
  if (isTableRow(plain)) return [clip(splitAt(line, column)[1], width)];
  if (cells(line) <= width) return [line];
  const start = startOfSentence(plain);
  const below = start || plain.length - plain.trimStart().length;
  return breakWords(line, width, below <= width / 2 ? below : shallowIndent);
}

/** @returns the width of the widest table row in cells */
export function widestTable(lines: readonly string[]): number {
  return lines.reduce((widest, line) => Math.max(widest, isTableRow(withoutColours(line)) ? cells(line) : 0), 0);
}

/** Wraps between words; splits words longer than a row. @param indent  indentation of the following rows */
function breakWords(line: string, width: number, indent: number): string[] {
  const rows: string[] = [];
  let rest = line;
  while (width > indent && cells(rest) > width) {
    const [head, tail] = splitAt(rest, width);
    if (head === '') break;
    const space = tail.startsWith(' ') ? head.length : head.lastIndexOf(' ');
    const end = space > 0 && head.slice(0, space).trim() !== '' ? space : head.length;
    rows.push(rest.slice(0, end));
    rest = ' '.repeat(indent) + rest.slice(end).trimStart();
  }
  return [...rows, rest];
}

/** Wraps the command line exactly at the edge, as a terminal does. */
export function breakAnywhere(line: string, width: number): string[] {
  const rows: string[] = [];
  let rest = line;
  while (width > 0 && cells(rest) > width) {
    const [head, tail] = splitAt(rest, width);
    if (head === '') break;
    rows.push(head);
    rest = tail;
  }
  return [...rows, rest];
}

function isTableRow(plain: string): boolean {
  return /^\s*[+|]/.test(plain) || (columnsOf(plain).length > 2 && startOfSentence(plain) === 0);
}

/** @returns the start of the last column if it is a sentence, otherwise 0 */
function startOfSentence(plain: string): number {
  const columns = columnsOf(plain);
  const last = columns.at(-1) ?? '';
  return columns.length > 1 && last.split(' ').length >= sentenceWords
    ? cells(plain.slice(0, plain.lastIndexOf(last)))
    : 0;
}
