/** Filters blocks by a query, and keeps their structure. */

import { type DataBlock, matrixAsList, type Row, type TreeItem } from './data-blocks.ts';
import { holds } from './matching.ts';
import { type Cell, textOfCell } from './spans.ts';

/** @returns the rows that match the query, below their table's head, their parents in a tree and their disclosure, which is opened */
export function matching(blocks: readonly DataBlock[], query: string): readonly DataBlock[] {
  return query === '' ? blocks : blocks.flatMap((block) => narrowed(block, query));
}

/** @returns no block if nothing matches */
function narrowed(block: DataBlock, query: string): readonly DataBlock[] {
  switch (block.kind) {
    case 'line':
    case 'subtitle':
      return matches([block.text], query) ? [block] : [];
    case 'table':
    case 'definitions': {
      const rows = block.rows.flatMap((row) => narrowedRow(row, query));
      return rows.length > 0 ? [{ ...block, rows }] : [];
    }
    case 'tree': {
      const items = pruned(block.items, query);
      return items.length > 0 ? [{ ...block, items }] : [];
    }
    case 'code': {
      const lines = block.lines.filter((line) => matches([line], query));
      return lines.length > 0 ? [{ ...block, lines }] : [];
    }
    case 'disclosure': {
      const blocks = matches([block.summary], query) ? block.blocks : matching(block.blocks, query);
      return blocks.length > 0 ? [{ ...block, isOpen: true, blocks }] : [];
    }
    case 'matrix':
      return matching(matrixAsList(block), query);
  }
}

function narrowedRow({ cells, details: all }: Row, query: string): Row[] {
  const details = all.filter((detail) => matches([...cells, detail], query));
  return details.length > 0 || matches(cells, query) ? [{ cells, details }] : [];
}

function pruned(items: readonly TreeItem[], query: string): TreeItem[] {
  return items.flatMap((item) => {
    if (matches([item.label, ...item.details], query)) return [item];
    const children = pruned(item.children, query);
    return children.length > 0 ? [{ ...item, children }] : [];
  });
}

function matches(cells: readonly Cell[], query: string): boolean {
  return holds(textOfCell(cells.flat()), query);
}
