/** The scheduler in few rows: each node lies on its side, and the decision stands apart at the right. Spare rows get details. */
import type { PodBlock, SchedulerCloseUp } from '../../../pictures/close-ups/scheduler/data.ts';
import { listOf, type NodeRow, rowsOf, summandsOf } from '../../../pictures/close-ups/scheduler/rows.ts';
import { glyphs } from '../../../words/health.ts';
import { cells, clip, toWidth, wrap } from '../../../words/line.ts';
import { shortened } from '../../../words/shortened.ts';
import type { Canvas, Point } from '../../canvas.ts';
import type { Area, RowSpace } from '../../shapes.ts';
import { healthStyle } from '../../theme.ts';
import { widthOf } from '../shapes.ts';
import { figuresOf, fitting, gaugeOf, type Stack, stackOf, statusOf, verdictOf, writeTitle } from './parts.ts';

export function drawTable(canvas: Canvas, closeUp: SchedulerCloseUp, { x, y, width, height }: Area): void {
  const rows = rowsOf(closeUp, Math.max(4, Math.ceil(height * 0.6)));
  const right = Math.min(Math.floor(width / 2), Math.max(25, cells(closeUp.status.text), Math.floor(width * 0.39)));
  const left = width - right - 3;
  const name = Math.min(Math.floor(left / 3), Math.max(6, widthOf(rows.map(({ node }) => node?.name ?? ''))));
  const figures = Math.max(7, widthOf(rows.map((row) => figuresOf(row).text)));
  const bar = left - name - figures - 2;
  // The wall, and two cells for a pod that sticks out.
  const gauge = gaugeOf(closeUp, rows, bar - 3);
  const decision = (row: number) => ({ x: x + width - right, y: y + row, width: right });
  const explanation = closeUp.explanation === '' ? [] : wrap(closeUp.explanation, right).slice(0, height - 1);
  const used = 1 + Math.max(rows.length, explanation.length);
  writeTitle(canvas, closeUp, { x, y, width: left });
  canvas.write(decision(0).x, y, statusOf(closeUp, right), healthStyle[closeUp.status.health], right);
  for (let row = 0; row < used; row++) canvas.write(x + left + 1, y + row, '║', 'border');
  for (const [at, line] of explanation.entries()) canvas.write(decision(0).x, y + 1 + at, line, undefined, right);
  for (const [at, row] of rows.entries()) {
    const [top, { node, names, choice }] = [y + 1 + at, row];
    if (at >= explanation.length) writeVerdict(canvas, row, closeUp, decision(1 + at));
    if (!node) {
      const lists = [4, 3, 2, 1].map((most) => listOf(names, most));
      canvas.write(x, top, fitting(lists, left), undefined, left);
      continue;
    }
    const { text, style } = figuresOf(row);
    canvas.write(x, top, shortened(node.name, name), choice && 'bold', name);
    if (bar >= 6) drawNode(canvas, row, stackOf(row, gauge, bar - 1), { x: x + name + 1, y: top });
    if (bar >= 0) canvas.write(x + left - figures, top, text, style);
  }
  const first = used + Number(height - used > 3);
  for (const [at, line] of detailsOf(closeUp, rows, width).entries())
    if (first + at < height) canvas.write(x, y + first + at, line, 'dim', width);
}

/** `[shop][batch■■]··╌╌│╌▸` */
function drawNode(canvas: Canvas, row: NodeRow, { size, blocks, used, trial }: Stack, { x, y }: Point): void {
  const isDead = row.node?.mark?.health === 'broken';
  canvas.write(x, y, `${'·'.repeat(size)}${isDead ? '┆' : '│'}`, isDead ? 'bad' : 'dim');
  for (const { block, start, length } of blocks)
    canvas.write(x + start, y, blockText(block, length), isDead ? 'dim' : block.isOwn ? 'accent' : undefined);
  if (trial) {
    const inside = Math.min(trial.length, size - trial.start);
    const dashes = `${'╌'.repeat(inside)}${trial.length > inside ? `│${'╌'.repeat(trial.length - inside - 1)}▸` : ''}`;
    canvas.write(x + trial.start, y, dashes, row.trial?.fits ? 'accent' : 'bad');
  }
  const { items = [], more = 0 } = row.node?.weightless ?? {};
  for (const [at, { health }] of items.entries())
    if (used + at < size) canvas.write(x + used + at, y, glyphs[health], healthStyle[health]);
  if (more > 0) canvas.write(x + used + items.length, y, `+${more}`, 'dim', size - used - items.length);
}

function blockText({ label, isLeaving }: PodBlock, length: number): string {
  if (length < 3) return '■▌'.slice(-length);
  const [room, filler] = [length - 2, isLeaving ? '×' : '■'];
  // Three letters read as an abbreviation, such as `sys`, and more as a wrong name.
  const cut = room > 3 ? clip(label, room) : label.slice(0, room);
  const name = isLeaving || room < Math.min(3, label.length) ? '' : cut;
  return `[${name.padEnd(room, filler)}]`;
}

function writeVerdict(canvas: Canvas, row: NodeRow, closeUp: SchedulerCloseUp, { x, y, width }: RowSpace): void {
  const { prefix, texts: plain, free, style, marks, markStyle } = verdictOf(row, closeUp);
  const texts = free ? [`${plain.at(-1)}: ${free}`, `✗ ${free}`] : plain;
  const shortest = row.choice ? '✗' : `✗ ${row.verdict?.plugin}`;
  const starts = row.verdict?.fits === false ? [...texts, shortest] : texts;
  const pairs = marks.flatMap((mark) => starts.map((text) => ({ text: prefix + text, mark: mark && `◂ ${mark}` })));
  const pair = pairs.find(({ text, mark }) => cells(`${text} ${mark}`.trim()) <= width) ?? pairs.at(-1);
  const used = canvas.write(x, y, pair?.text ?? '', style, width);
  const indent = used + Math.sign(used);
  canvas.write(x + indent, y, pair?.mark ?? '', markStyle, width - indent);
}

/** How the points add up, and the refusals in the scheduler's own words. */
function detailsOf(closeUp: SchedulerCloseUp, rows: readonly NodeRow[], width: number): string[] {
  const summands = summandsOf(closeUp, rows);
  const aboutWidth = widthOf(summands.map(({ about }) => about));
  const sums = summands.map(({ name, about, points }) => {
    const each = [...points].map(([node, own]) => `${node} ${String(own).padStart(3)}`);
    const line = (most: number) => [toWidth(about, aboutWidth), ...each.slice(0, most)].join('  ');
    return fitting([`${line(each.length)}  ${name}`, ...each.map((_, less) => line(each.length - less))], width);
  });
  // Often only the first line fits. The node that passed the most filters tells best why the pod waits.
  const reasons = rows
    .flatMap(({ verdict }) => (verdict?.plugin ? verdict : []))
    .toSorted((a, b) => b.order - a.order)
    .map(({ plugin, reasons }) => `${plugin}: ${reasons.join(', ')}`);
  return [...sums, ...new Set(reasons)];
}
