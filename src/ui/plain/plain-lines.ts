/** Paints blocks as plain lines for a screen reader: without colours, bars and columns, and with each disclosure open. */
import { type DataBlock, matrixAsList, type Row, type Table, type TreeItem } from '../words/data-blocks.ts';
import { type Cell, textOfCell } from '../words/spans.ts';

export function plainLines(blocks: readonly DataBlock[]): string[] {
  return blocks.flatMap((block) => (block.isExtra ? [] : blockLines(block))).filter((line) => line !== '');
}

/** @returns also the empty lines, which matter in code */
export function blockLines(block: DataBlock): string[] {
  switch (block.kind) {
    case 'line':
    case 'subtitle':
      return [spoken(block.text)];
    case 'table':
      return tableLines(block);
    case 'definitions':
      return block.rows.flatMap((row) => rowLines(row, ': '));
    case 'tree':
      return treeLines(block.items);
    case 'code':
      return block.lines.map((line) => textOfCell(line, '').replaceAll('\n', ' '));
    case 'disclosure':
      return [spoken(block.summary), ...plainLines(block.blocks)];
    case 'matrix':
      return plainLines(matrixAsList(block));
  }
}

function spoken(cell: Cell): string {
  return textOfCell(cell).replaceAll('\n', ' ').trim();
}

/** If a table cannot be understood without its head, each value follows the name of its column. */
function tableLines({ caption = [], head, labels, legend = [], rows }: Table): string[] {
  return [spoken(caption), ...rows.flatMap((row) => rowLines(row, ', ', labels && head)), spoken(legend)];
}

function rowLines({ cells, details }: Row, between: string, names?: readonly string[]): string[] {
  const values = cells.map(spoken).flatMap((value, column) => {
    if (value === '') return [];
    return names ? `${names[column]}: ${value}` : value;
  });
  return [values.join(between), ...details.map(spoken).map(nested)];
}

function treeLines(items: readonly TreeItem[]): string[] {
  return items.flatMap(({ children, details, label }) => [
    spoken(label),
    ...[...treeLines(children), ...details.map(spoken)].map(nested),
  ]);
}

function nested(line: string): string {
  return `  ${line}`;
}
