/** Paints blocks as the lines of a terminal. */
import type { DataBlock, Definitions, Disclosure, Matrix, Table, TreeItem } from '../../words/data-blocks.ts';
import { cells, clip, neutralise, toWidth, wrap } from '../../words/line.ts';
import { arrow, type Cell, type Span, strong, type Tone, textOfCell, textOfSpan } from '../../words/spans.ts';
import { healthStyle, type Style, type Theme } from '../theme.ts';

export interface PaintedLine {
  readonly text: string;
  /** The action of the line's first link. */
  readonly action?: Span['action'];
  readonly isPinned?: boolean | undefined;
}

const toneStyle: Readonly<Record<Tone, Style>> = { ...healthStyle, dim: 'dim', key: 'accent', strong: 'bold' };
const barWidth = 14;
const branch = '╰─ ';

/** @param width  in cells. Only prose is wrapped to it; the caller cuts or folds the other lines */
export function terminalLines(blocks: readonly DataBlock[], width: number, theme: Theme): PaintedLine[] {
  const shown = blocks.filter(({ isExtra }) => !isExtra);
  return shown.flatMap((block, index) => {
    const { indent = 0, isPinned } = block;
    const lines =
      block.kind === 'matrix'
        ? matrixLines(block, shown.slice(0, index).findLast(isMatrix), theme)
        : blockLines(block, width - indent, theme);
    return lines.map((line) => ({
      ...line,
      text: ' '.repeat(indent) + line.text,
      isPinned: isPinned ?? line.isPinned,
    }));
  });
}

export function paintCell(cell: Cell, theme: Theme): string {
  return cell.map((span, index) => (index === 0 ? '' : gapBefore(span)) + paintSpan(span, theme)).join('');
}

function blockLines(block: Exclude<DataBlock, Matrix>, width: number, theme: Theme): PaintedLine[] {
  switch (block.kind) {
    case 'line':
    case 'subtitle':
      return block.isProse ? proseLines(block.text, width, theme) : [lineOf('', block.text, theme)];
    case 'table':
    case 'definitions':
      return rowLines(block, width, theme);
    case 'tree':
      return treeLines(block.items, 0, block.levelIndent, theme);
    case 'code':
      return block.lines.map((spans) => ({ text: spans.map((span) => paintSpan(span, theme)).join('') }));
    case 'disclosure':
      return disclosureLines(block, width, theme);
  }
}

function lineOf(lead: string, cell: Cell, theme: Theme): PaintedLine {
  return { text: lead + paintCell(cell, theme), action: actionOf(cell) };
}

function actionOf(cell: Cell): Span['action'] {
  return cell.find(({ action }) => action)?.action;
}

function gapBefore(span: Span | undefined): string {
  return span?.isApart ? '  ' : ' ';
}

function paintSpan(span: Span, theme: Theme): string {
  const { isRightAligned, maxWidth, minWidth, share, tone } = span;
  const paint = (text: string) => (tone ? theme.paint(toneStyle[tone], text) : text);
  const whole = span.text === arrow ? '▸' : textOfSpan(span).replaceAll('\n', ' ');
  const words = maxWidth === undefined ? whole : clip(whole, maxWidth);
  const padding = minWidth === undefined ? '' : ' '.repeat(Math.max(0, minWidth - cells(words)));
  const text = isRightAligned ? padding + words : words + padding;
  if (share === undefined) return paint(text);
  const filled = Math.max(0, Math.min(barWidth, Math.round(share * barWidth)));
  return `${paint('█'.repeat(filled))}${theme.paint('dim', '░'.repeat(barWidth - filled))} ${text}`;
}

/** All lines have the tone of the first span. */
function proseLines(cell: Cell, width: number, theme: Theme): PaintedLine[] {
  return wrap(textOfCell(cell), width).map((text) => lineOf('', [{ text, tone: cell[0]?.tone }], theme));
}

function rowLines(block: Definitions | Table, width: number, theme: Theme): PaintedLine[] {
  const { detailIndent = 3, isRagged, maxColumnShare = Number.POSITIVE_INFINITY, rows } = block;
  const widest = Math.ceil(width * maxColumnShare);
  const { caption, labels, legend }: Partial<Table> = block.kind === 'table' ? block : {};
  const widths: number[] = [];
  for (const row of isRagged ? [] : [labels ?? [], ...rows.map((each) => each.cells)])
    for (const [column, cell] of row.slice(0, -1).entries())
      widths[column] = Math.min(widest, Math.max(widths[column] ?? 0, cells(paintCell(cell, theme))));
  const inColumns = (row: readonly Cell[]) =>
    row
      .map((cell, column) => {
        const [text, room] = [paintCell(cell, theme), widths[column]];
        return (column === 0 ? '' : gapBefore(cell[0])) + (room === undefined ? text : toWidth(text, room));
      })
      .join('');
  const head = labels && inColumns(labels).trimEnd() + (caption ? `  ${paintCell(caption, theme)}` : '');
  return [
    ...(head === undefined ? [] : [{ text: head, isPinned: true }]),
    ...rows.flatMap((row) => [
      { text: inColumns(row.cells).trimEnd(), action: actionOf(row.cells.flat()) },
      ...row.details.map((detail) => lineOf(' '.repeat(detailIndent), detail, theme)),
    ]),
    ...(legend ? [lineOf('', legend, theme)] : []),
  ];
}

function treeLines(
  items: readonly TreeItem[],
  depth: number,
  levelIndent: number | undefined,
  theme: Theme,
): PaintedLine[] {
  const indent = ' '.repeat(depth * (levelIndent ?? branch.length));
  const hasBranch = depth > 0 && levelIndent === undefined;
  const lead = hasBranch ? indent.slice(branch.length) + theme.paint('dim', branch) : indent;
  return items.flatMap(({ children, details, label }) => [
    lineOf(lead, label, theme),
    ...details.map((detail) => lineOf(indent, detail, theme)),
    ...treeLines(children, depth + 1, levelIndent, theme),
  ]);
}

function disclosureLines({ blocks, isOpen, summary, toggle }: Disclosure, width: number, theme: Theme): PaintedLine[] {
  const label = toggle ? [{ ...strong(isOpen ? '▾' : '▸'), action: toggle }, ...summary] : summary;
  return [lineOf('', label, theme), ...(isOpen || !toggle ? terminalLines(blocks, width, theme) : [])];
}

function isMatrix(block: DataBlock): block is Matrix {
  return block.kind === 'matrix';
}

/** @param above  the previous matrix, whose head is not repeated */
function matrixLines(matrix: Matrix, above: Matrix | undefined, theme: Theme): PaintedLine[] {
  const head = steppedHead(matrix, theme);
  const isRepeated = above !== undefined && steppedHead(above, theme).join() === head.join();
  const nameWidth = nameWidthOf(matrix);
  const rows = matrix.rows.map(({ name, remark, values }) => {
    const columns = values.map((value, column) => {
      const text = paintCell(value, theme);
      return ' '.repeat(Math.max(1, (matrix.columns[column]?.width ?? 0) - cells(text))) + text;
    });
    const end = remark.length > 0 ? gapBefore(remark[0]) + paintCell(remark, theme) : '';
    return toWidth(paintCell(name, theme), nameWidth) + columns.join('') + end;
  });
  return [...(isRepeated ? [] : head), ...rows].map((text) => ({ text }));
}

function nameWidthOf({ rows }: Matrix): number {
  return 1 + Math.max(8, ...rows.map(({ name }) => cells(textOfCell(name))));
}

/**
 * Draws the long names of narrow columns as steps:
 * ```
 * ╭ NodeName
 * │ ╭ TaintToleration
 * ```
 */
function steppedHead(matrix: Matrix, theme: Theme): string[] {
  const indent = ' '.repeat(nameWidthOf(matrix));
  return matrix.columns.map(({ name, width }, step) => {
    const stems = matrix.columns.slice(0, step).map((column) => '│'.padStart(column.width));
    return `${indent}${theme.paint('dim', stems.join('') + '╭'.padStart(width))} ${neutralise(name)}`;
  });
}
