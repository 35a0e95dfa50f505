/** Handles output wider than the pane: a table loses whole columns or the end of a wide one, because wrapped rows are hard to read; a sentence is wrapped. */

import { isFramedRow, isTableRow, startOfSentence } from '../../tutor/prompt/tables.ts';
import { cells, clip, columnsOf, splitAt, withoutColours } from '../../words/line.ts';
import {
  cellsOf,
  type FittedTable,
  fitFramedTable,
  fitTable,
  type Header,
  headerOf,
  withoutSharedPadding,
} from './fit-table.ts';

/** A wrapped sentence is aligned with its beginning if that leaves half of the width; otherwise it is indented by this much. */
const shallowIndent = 4;

export interface FittedLine {
  readonly rows: readonly string[];
  /** Columns of its table that are left out. */
  readonly hiddenColumns: number;
}

/** Lines with columns that follow each other. */
interface Table {
  /** Index of its first line, which may be above the lines that are shown. */
  readonly first: number;
  /** Undefined unless the first line names the columns. */
  readonly header: Header | undefined;
  readonly shown: number[];
}

/** The lines with these indexes, in their narrow form. */
interface Narrowed extends FittedTable {
  readonly indexes: readonly number[];
}

type LineAt = (index: number) => string;

/**
 * @param lineAt     gives any line of the output; empty for anything else
 * @param shown      the indexes of the lines to fit, ascending
 * @param commandOf  gives the command that has printed a line
 * @returns          the rows of each of these lines, by its index
 */
export function fitLines(
  lineAt: LineAt,
  shown: readonly number[],
  width: number,
  commandOf: LineAt,
): ReadonlyMap<number, FittedLine> {
  const fitted = new Map<number, FittedLine>();
  const isWide = (index: number) => cells(lineAt(index)) > width;
  const plainAt = (index: number) => withoutColours(lineAt(index));
  for (const table of shown.some(isWide) ? tablesOf(plainAt, shown) : []) {
    if (!table.shown.some(isWide)) continue;
    const { hiddenColumns, indexes, lines } =
      withFewerColumns(plainAt, table, width, commandOf(table.first)) ?? withLessPadding(lineAt, table);
    for (const [row, index] of indexes.entries())
      fitted.set(index, {
        rows: (lines[row] ?? '').split('\n').flatMap((line) => rowsOf(line, width, table.header !== undefined)),
        hiddenColumns,
      });
  }
  for (const index of shown)
    if (!fitted.has(index)) fitted.set(index, { rows: rowsOf(lineAt(index), width), hiddenColumns: 0 });
  return fitted;
}

export function outputRows(lines: readonly string[], width: number, command: string): string[] {
  const fitted = fitLines(
    (index) => lines[index] ?? '',
    [...lines.keys()],
    width,
    () => command,
  );
  return lines.flatMap((_, index) => fitted.get(index)?.rows ?? []);
}

function tablesOf(plainAt: LineAt, shown: readonly number[]): Table[] {
  const tables: Table[] = [];
  const hasColumns = (index: number) => /^[+|]|\S {2,}\S/.test(plainAt(index));
  const headerAt = (index: number) => headerOf(plainAt(index), plainAt(index + 1));
  for (const index of shown.filter(hasColumns)) {
    const last = tables.at(-1);
    const lastShown = last?.shown.at(-1);
    let first = index;
    while (first !== lastShown && !headerAt(first) && hasColumns(first - 1)) first--;
    if (first === lastShown) last?.shown.push(index);
    else tables.push({ first, header: headerAt(first), shown: [index] });
  }
  return tables;
}

function withFewerColumns(
  plainAt: LineAt,
  { first, header, shown }: Table,
  width: number,
  command: string,
): Narrowed | undefined {
  if (!header) {
    // The rule above the names, and the names.
    const indexes = [...new Set([first, first + 1, ...shown])];
    const framed = fitFramedTable(indexes.map(plainAt), width);
    return framed && { ...framed, indexes };
  }
  const rows = shown.flatMap((index) => {
    const values = index === first ? undefined : cellsOf(header, plainAt(index));
    return values ? [{ index, values }] : [];
  });
  const fitted = fitTable(
    header,
    rows.map(({ values }) => values),
    width,
    command,
  );
  return { ...fitted, indexes: [first, ...rows.map(({ index }) => index)] };
}

function withLessPadding(lineAt: LineAt, { shown }: Table): Narrowed {
  const isPadded = (plain: string) => columnsOf(plain).length > 2 && !isFramedRow(plain);
  const indexes = shown.filter((index) => isPadded(withoutColours(lineAt(index))));
  return { indexes, lines: withoutSharedPadding(indexes.map(lineAt)), hiddenColumns: 0 };
}

/** @param hasHeader  so two columns are enough to make it a row of a table */
function rowsOf(line: string, width: number, hasHeader = false): string[] {
  if (cells(line) <= width) return [line];
  const plain = withoutColours(line);
  if (isFramedRow(plain)) return [clip(line, width)];
  const indent = plain.length - plain.trimStart().length;
  const isRow = isTableRow(plain) || (hasHeader && columnsOf(plain).length === 2 && startOfSentence(plain) === 0);
  const below = isRow ? indent + shallowIndent : startOfSentence(plain) || indent;
  return breakWords(line, width, below <= width / 2 ? below : shallowIndent);
}

/** Wraps between words; splits words longer than a row, and a list of labels after a comma. @param indent  indentation of the following rows */
function breakWords(line: string, width: number, indent: number): string[] {
  const rows: string[] = [];
  let rest = line;
  while (width > indent && cells(rest) > width) {
    const [head, tail] = splitAt(rest, width);
    if (head === '') break;
    const space = tail.startsWith(' ') ? head.length : head.lastIndexOf(' ');
    const end =
      space > 0 && head.slice(0, space).trim() !== '' ? space : (/^ +\S+=\S*,/.exec(head)?.[0] ?? head).length;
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
