/**
 * The blocks in which a view says its content once for all media. Three painters draw them and know no particular view:
 * `ink/blocks/terminal-lines.ts`, `plain/plain-lines.ts` and `web/view/data-blocks.tsx`.
 */

import { neutralise } from './line.ts';
import type { OfferedAction } from './offer.ts';
import { type Cell, type Content, cellOf, dim, key } from './spans.ts';

export type DataBlock = (Line | Table | Definitions | Tree | Code | Disclosure | Matrix) & Placement;

/** How a block stands among the others where there are only lines of text. The page ignores all of it. */
interface Placement {
  /** In cells. */
  readonly indent?: number;
  /** The block stays in view while the others scroll. */
  readonly isPinned?: boolean;
  /** Only the page has room for the block. */
  readonly isExtra?: boolean;
}

interface Line {
  readonly kind: 'line' | 'subtitle';
  readonly text: Cell;
  /** The line is prose, and wraps even where the other lines are cut. */
  readonly isProse?: boolean;
}

export interface Row {
  readonly cells: readonly Cell[];
  /** Lines below the row. */
  readonly details: readonly Cell[];
}

interface RowOptions {
  /** The terminal does not align the cells in columns, because their widths differ too much. */
  readonly isRagged?: boolean;
  /** The terminal cuts an aligned column that would take more than this share of its width. */
  readonly maxColumnShare?: number;
  /** In cells; 3 by default. */
  readonly detailIndent?: number;
}

export interface Table extends RowOptions {
  readonly kind: 'table';
  readonly head: readonly string[];
  readonly rows: readonly Row[];
  /** The terminal's head, which is pinned. Most tables need none there. */
  readonly labels?: readonly Cell[];
  /** A remark about the whole table, which the terminal puts after the labels. */
  readonly caption?: Cell;
  /** Explains the signs in the cells. */
  readonly legend?: Cell;
  /** New rows are added at the end. The terminal follows them, and the page shows the newest first. */
  readonly growsAtEnd?: boolean;
}

/** Each row has two cells: a name and its value. */
export interface Definitions extends RowOptions {
  readonly kind: 'definitions';
  readonly rows: readonly Row[];
}

export interface TreeItem {
  readonly label: Cell;
  /** Lines below the label. */
  readonly details: readonly Cell[];
  readonly children: readonly TreeItem[];
}

interface Tree {
  readonly kind: 'tree';
  readonly items: readonly TreeItem[];
  /** The terminal indents each level by this many cells instead of drawing branches. */
  readonly levelIndent?: number;
}

interface Code {
  readonly kind: 'code';
  readonly lines: readonly Cell[];
}

export interface Disclosure {
  readonly kind: 'disclosure';
  readonly summary: Cell;
  readonly blocks: readonly DataBlock[];
  readonly isOpen: boolean;
  /** Opens and closes the disclosure in the terminal. Without this action, the terminal always shows the blocks. */
  readonly toggle?: OfferedAction;
}

/** A table of short values under long column names. */
export interface Matrix {
  readonly kind: 'matrix';
  readonly title: string;
  /** The heading of the columns' names, where the matrix is transposed. */
  readonly columnsTitle: string;
  /** A width is in cells, and includes the space before the value. */
  readonly columns: readonly { readonly name: string; readonly width: number }[];
  readonly rows: readonly MatrixRow[];
}

export interface MatrixRow {
  readonly name: Cell;
  /** One for each of the first columns. */
  readonly values: readonly Cell[];
  /** Follows the values. */
  readonly remark: Cell;
  /** Replaces the values and the remark where the values are folded away. */
  readonly summary: Cell;
}

/** Blocks as a view writes them. */
export type Blocks = DataBlock | false | undefined | readonly Blocks[];

export function blocksOf(...blocks: readonly Blocks[]): DataBlock[] {
  return blocks.flatMap((each) => (!each ? [] : 'kind' in each ? [each] : blocksOf(...each)));
}

export const indented = (indent: number, block: DataBlock): DataBlock => ({ ...block, indent });
export const pinned = (block: DataBlock): DataBlock => ({ ...block, isPinned: true });
export const extra = (block: DataBlock): DataBlock => ({ ...block, isExtra: true });

export function line(...content: readonly Content[]): DataBlock {
  return { kind: 'line', text: cellOf(content) };
}

/** An empty row in the terminal. The page has margins instead. */
export const blank = line();

export function prose(...content: readonly Content[]): DataBlock {
  return { kind: 'line', text: cellOf(content), isProse: true };
}

export function subtitle(...content: readonly Content[]): DataBlock {
  return { kind: 'subtitle', text: cellOf(content) };
}

/** @param details  a line each; empty ones are left out */
export function row(cells: readonly Content[], details: readonly Content[] = []): Row {
  return { cells: cells.map(cellOf), details: details.map(cellOf).filter((cell) => cell.length > 0) };
}

type RowContent = Row | readonly Content[];

function rowsOf(rows: readonly RowContent[]): Row[] {
  return rows.map((each) => ('cells' in each ? each : row(each)));
}

export function table(
  head: readonly string[],
  rows: readonly RowContent[],
  options: Omit<Table, 'head' | 'kind' | 'rows'> = {},
): DataBlock {
  return { kind: 'table', head, rows: rowsOf(rows), ...options };
}

export function definitionList(rows: readonly RowContent[], options: RowOptions = {}): DataBlock {
  return { kind: 'definitions', rows: rowsOf(rows), ...options };
}

export type TreeRow = readonly [depth: number, label: Content, detail?: Content];

/** @param rows  each is a child of the last row before it that is less deep */
export function tree(rows: readonly TreeRow[], options: Pick<Tree, 'levelIndent'> = {}): DataBlock {
  const items: TreeItem[] = [];
  const levels = [items];
  for (const [depth, label, detail] of rows) {
    const children: TreeItem[] = [];
    levels.splice(depth + 1);
    levels.at(-1)?.push({ label: cellOf(label), details: detail ? [cellOf(detail)] : [], children });
    levels.push(children);
  }
  return { kind: 'tree', items, ...options };
}

/** The parts of a line are drawn without spaces between them. */
export function code(lines: readonly Content[]): DataBlock {
  return { kind: 'code', lines: lines.map(cellOf) };
}

export function yaml(text: string): DataBlock {
  const highlighted = (whole: string): Content => {
    const [, indent, name, rest] = /^([\s-]*)([\w./-]+:)(\s.*)?$/.exec(whole) ?? [];
    if (name !== undefined) return [indent, key(name), rest];
    return /^\s*#/.test(whole) ? dim(whole) : whole;
  };
  return code(neutralise(text).trimEnd().split('\n').map(highlighted));
}

export function disclosure(
  summary: Content,
  blocks: readonly DataBlock[],
  options: Partial<Pick<Disclosure, 'isOpen' | 'toggle'>> = {},
): DataBlock {
  return { kind: 'disclosure', summary: cellOf(summary), blocks, isOpen: false, ...options };
}

/** For media without a grid of cells: the summary of each row, and then the values, transposed and folded away. */
export function matrixAsList({ columns, columnsTitle, rows, title }: Matrix): DataBlock[] {
  const head = [[{ text: columnsTitle }], ...rows.map(({ name }) => name)];
  const values = table(
    head.map((cell) => cell.map(({ text }) => text).join(' ')),
    columns.map(({ name }, column) => [key(name), ...rows.map((each) => each.values[column])]),
    { labels: head },
  );
  return [definitionList(rows.map(({ name, summary }) => [name, summary])), disclosure(dim(title), [values])];
}
