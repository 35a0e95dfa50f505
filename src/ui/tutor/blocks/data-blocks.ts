/** The general blocks that show a cluster's data: a line, a table, a definition list, a tree, code and a disclosure. */

import type { Health } from '../health.ts';
import { glyphs } from '../health.ts';
import type { Action } from '../input/action.ts';
import { neutralise } from '../line.ts';
import { holds } from '../matching.ts';

export interface Span {
  readonly text: string;
  readonly style?: Health | 'dim' | 'key' | 'strong' | undefined;
  readonly action?: Action | undefined;
  /** Draws a bar before the text; 1 fills it. */
  readonly share?: number;
}

export type Cell = readonly Span[];

export interface TreeItem {
  readonly label: Cell;
  readonly children: readonly TreeItem[];
}

export type DataBlock =
  | { readonly kind: 'line' | 'subtitle'; readonly text: Cell }
  | { readonly kind: 'table'; readonly head: readonly string[]; readonly rows: readonly (readonly Cell[])[] }
  | { readonly kind: 'definitions'; readonly entries: readonly (readonly [name: Cell, value: Cell])[] }
  | { readonly kind: 'tree'; readonly items: readonly TreeItem[] }
  | { readonly kind: 'code'; readonly lines: readonly Cell[] }
  | {
      readonly kind: 'disclosure';
      readonly summary: Cell;
      readonly isOpen: boolean;
      readonly blocks: readonly DataBlock[];
    };

/** A cell as it is written. Empty parts are left out, and the others are drawn with a space between them. */
export type Content = string | Span | false | undefined | readonly Content[];

export const dim = (text: string): Span => ({ text, style: 'dim' });
export const key = (text: string): Span => ({ text, style: 'key' });
export const strong = (text: string): Span => ({ text, style: 'strong' });
export const signed = (health: Health, text: string): Span => ({
  text: `${glyphs[health]}\u00a0${text}`,
  style: health,
});

/** @param id  what the X-ray opens; nothing if it is empty */
export function linked(text: string, id: string): Span {
  return id === '' ? strong(text) : { text, action: { kind: 'command', command: 'xray', argument: id } };
}

function cellOf(content: Content): Cell {
  if (!content) return [];
  if (typeof content === 'string') return [{ text: neutralise(content) }];
  if (!('text' in content)) return content.flatMap(cellOf);
  return content.text === '' ? [] : [{ ...content, text: neutralise(content.text) }];
}

export function line(...content: readonly Content[]): DataBlock {
  return { kind: 'line', text: cellOf(content) };
}

export function subtitle(...content: readonly Content[]): DataBlock {
  return { kind: 'subtitle', text: cellOf(content) };
}

export function table(head: readonly string[], rows: readonly (readonly Content[])[]): DataBlock {
  return { kind: 'table', head, rows: rows.map((row) => row.map(cellOf)) };
}

export function definitionList(entries: readonly (readonly [name: Content, value: Content])[]): DataBlock {
  return { kind: 'definitions', entries: entries.map(([name, value]) => [cellOf(name), cellOf(value)]) };
}

/** @param rows  each one below the last that is less deep */
export function tree(rows: readonly (readonly [depth: number, label: Content])[]): DataBlock {
  const items: TreeItem[] = [];
  const levels = [items];
  for (const [depth, label] of rows) {
    const children: TreeItem[] = [];
    levels.splice(depth + 1);
    levels.at(-1)?.push({ label: cellOf(label), children });
    levels.push(children);
  }
  return { kind: 'tree', items };
}

/** The parts of a line are drawn without spaces between them. */
export function code(lines: readonly Content[]): DataBlock {
  return { kind: 'code', lines: lines.map(cellOf) };
}

export function yaml(text: string): DataBlock {
  const coloured = (whole: string): Content => {
    const [, indent = '', name, rest] = /^([\s-]*)([\w./-]+:)(\s.*)?$/.exec(whole) ?? [];
    if (name !== undefined) return [dim(indent), key(name), rest];
    return /^\s*#/.test(whole) ? dim(whole) : whole;
  };
  return code(text.trimEnd().split('\n').map(coloured));
}

export function disclosure(summary: Content, blocks: readonly DataBlock[], isOpen = false): DataBlock {
  return { kind: 'disclosure', summary: cellOf(summary), isOpen, blocks };
}

/** @returns the rows that match the query, below their table's head, their parents in a tree and their disclosure, which is opened */
export function matching(blocks: readonly DataBlock[], query: string): readonly DataBlock[] {
  if (query === '') return blocks;
  const has = (...cells: readonly Cell[]) =>
    holds(cells.flatMap((cell) => cell.map(({ text }) => text)).join(' '), query);
  const pruned = (items: readonly TreeItem[]): TreeItem[] =>
    items
      .map((item) => (has(item.label) ? item : { ...item, children: pruned(item.children) }))
      .filter(({ children, label }) => children.length > 0 || has(label));
  const narrowed = (block: DataBlock): DataBlock => {
    switch (block.kind) {
      case 'table':
        return { ...block, rows: block.rows.filter((row) => has(...row)) };
      case 'definitions':
        return { ...block, entries: block.entries.filter((entry) => has(...entry)) };
      case 'tree':
        return { ...block, items: pruned(block.items) };
      case 'code':
        return { ...block, lines: block.lines.filter((each) => has(each)) };
      case 'disclosure':
        return { ...block, isOpen: true, blocks: has(block.summary) ? block.blocks : matching(block.blocks, query) };
      default:
        return has(block.text) ? block : { ...block, text: [] };
    }
  };
  return blocks.map(narrowed).filter((block) => contentOf(block).length > 0);
}

function contentOf(block: DataBlock): readonly unknown[] {
  switch (block.kind) {
    case 'table':
      return block.rows;
    case 'definitions':
      return block.entries;
    case 'tree':
      return block.items;
    case 'code':
      return block.lines;
    case 'disclosure':
      return block.blocks;
    default:
      return block.text;
  }
}
