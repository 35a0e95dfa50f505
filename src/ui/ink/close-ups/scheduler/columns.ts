/** The scheduler in many rows: the nodes stand side by side, their pods fill them from the floor, and the decision is a table below them. */
import type { PodBlock, SchedulerCloseUp } from '../../../pictures/close-ups/scheduler/data.ts';
import { listOf, mostColumns, type NodeRow, rowsOf, summandsOf } from '../../../pictures/close-ups/scheduler/rows.ts';
import { glyphs } from '../../../words/health.ts';
import { wrap } from '../../../words/line.ts';
import type { Canvas } from '../../canvas.ts';
import type { RowSpace } from '../../shapes.ts';
import { type Area, columnsIn, drawEmptyPlace, fill, writeCentred, writeLabel } from '../../shapes.ts';
import { healthStyle } from '../../theme.ts';
import { figuresOf, gaugeOf, type Span, type Stack, stackOf, statusOf, verdictOf, writeTitle } from './parts.ts';

/** The title, the nodes' floor and figures, and the decision's heading, verdicts and choice. */
const fixedRows = 6;

export function drawColumns(canvas: Canvas, closeUp: SchedulerCloseUp, area: Area): void {
  const { x, y, width, height } = area;
  const rows = rowsOf(closeUp, mostColumns);
  const pluginRows = height >= 20 ? 3 : height >= 16 ? 2 : 0;
  const gutter = pluginRows > 0 ? 14 : 0;
  const column = columnsIn({ x: x + gutter, width: width - gutter }, rows.length, 24);
  const reach = height - fixedRows - pluginRows;
  const floor = y + 1 + reach;
  const gauge = gaugeOf(closeUp, rows, Math.max(1, Math.round(reach * 0.8)));
  const summands = summandsOf(closeUp, rows).slice(0, pluginRows);
  writeTitle(canvas, closeUp, area);
  canvas.write(x, floor + 2, '═'.repeat(width), 'border');
  canvas.write(x + 2, floor + 2, ` ${statusOf(closeUp, width - 6)} `, healthStyle[closeUp.status.health], width - 2);
  for (const [at, line] of wrap(closeUp.explanation, width)
    .slice(0, 2 + pluginRows)
    .entries())
    canvas.write(x, floor + 3 + at, line);
  for (const [at, { about }] of summands.entries()) canvas.write(x, floor + 5 + at, about, 'dim', gutter - 1);
  if (summands.length > 0) canvas.write(x, floor + 3, closeUp.labels.points, 'dim');
  for (const [index, row] of rows.entries()) {
    const line = (below: number) => ({ ...column(index), y: floor + below });
    const { prefix, texts, free, style, marks, markStyle } = verdictOf(row, closeUp);
    const figures = figuresOf(row);
    if (row.node) drawNode(canvas, row, stackOf(row, gauge, reach), closeUp.pod?.label ?? '', line(0));
    writeLabel(canvas, line(0), 'bold', ...[3, 2, 1].map((most) => listOf(row.names, most)));
    writeCentred(canvas, line(1), figures.style ?? 'bold', figures.text);
    writeLabel(canvas, line(3), style ?? 'bold', ...texts.map((text) => prefix + text), ...texts);
    if (markStyle) writeCentred(canvas, line(4), markStyle, ...marks.map((mark) => `▴ ${mark}`));
    else writeCentred(canvas, line(4), row.isOutdated ? 'dim' : 'bold', free);
    for (const [below, { points, best }] of summands.entries()) {
      const own = row.node && points.get(row.node.name);
      const tone = row.isOutdated || best === undefined ? 'dim' : own === best ? 'good' : 'bold';
      if (own !== undefined) writeCentred(canvas, line(5 + below), tone, String(own));
    }
  }
}

/** The space is the row of the node's floor. */
function drawNode(canvas: Canvas, row: NodeRow, stack: Stack, podLabel: string, { x, y, width }: RowSpace): void {
  const isDead = row.node?.mark?.health === 'broken';
  const [wall, base, style] = isDead ? (['┆', '╌', 'bad'] as const) : (['│', '─', 'border'] as const);
  const inner = { x: x + 1, width: Math.max(0, width - 2) };
  const placeOf = ({ start, length }: Span) => ({ ...inner, y: y - start - length, height: length });
  for (let up = 1; up <= stack.size; up++) canvas.write(x, y - up, `${wall}${' '.repeat(inner.width)}${wall}`, style);
  canvas.write(x, y, `╰${base.repeat(inner.width)}╯`, style);
  for (const span of stack.blocks) drawBlock(canvas, span.block, placeOf(span), isDead);
  if (stack.trial) {
    const [place, tone] = [placeOf(stack.trial), row.trial?.fits ? 'accent' : 'bad'] as const;
    drawEmptyPlace(canvas, place, tone);
    writeLabel(canvas, { ...place, y: place.y + Math.floor((place.height - 1) / 2) }, tone, podLabel);
  }
  const { items = [], more = 0 } = row.node?.weightless ?? {};
  const dots = [...items.map(({ health }) => glyphs[health]), ...(more > 0 ? [`+${more}`] : [])].join(' ');
  writeCentred(canvas, { ...inner, y: y - stack.used - 1 }, healthStyle[items[0]?.health ?? 'off'], dots);
}

/** Brackets, or half a row of air, keep neighbouring blocks apart. */
function drawBlock(canvas: Canvas, { label, isOwn, isLeaving }: PodBlock, area: Area, isDead: boolean): void {
  const { x, y, width, height } = area;
  const text = isLeaving ? `× ${label}` : label;
  const isBlue = isOwn && !isDead;
  if (height === 1) {
    canvas.write(x, y, `[${' '.repeat(Math.max(0, width - 2))}]`, isBlue ? 'info' : undefined, width);
    writeCentred(canvas, { x: x + 1, y, width: width - 2 }, isBlue ? 'info' : 'bold', text);
    return;
  }
  const solid = isBlue ? 'notice' : 'selected';
  fill(canvas, { ...area, height: height - 1 }, solid);
  canvas.write(x, y + height - 1, '▀'.repeat(width), isBlue ? 'info' : undefined);
  writeCentred(canvas, { x, y: y + Math.floor((height - 1) / 2), width }, solid, text);
}
