/** For each node a bar of its requests, and its refusal or a bar of its score. The winner and the part that acts are solid. */
import type { Load, SchedulerCloseUp } from '../../../tutor/close-ups/scheduler/data.ts';
import { listOf, type NodeRow, rowsOf } from '../../../tutor/close-ups/scheduler/rows.ts';
import { glyphs } from '../../../tutor/health.ts';
import { cells, wrap } from '../../../tutor/line.ts';
import type { Canvas } from '../../canvas.ts';
import { barCells } from '../../close-ups/in-scene/scheduler.ts';
import { type Area, drawBlock } from '../../panorama/blocks.ts';
import { healthStyle } from '../../theme.ts';

export function drawScheduler(canvas: Canvas, scheduler: SchedulerCloseUp, area: Area): void {
  const { pod, status, explanation, step } = scheduler;
  const rows = rowsOf(scheduler, Math.max(4, Math.floor((area.height - 1) / 3)));
  const height = Math.max(1, Math.min(3, Math.floor((area.height - 1) / Math.max(1, rows.length))));
  const left = { x: area.x, width: Math.floor(area.width / 2) - 2, height };
  const right = { x: left.x + left.width + 2, width: area.width - left.width - 2, height };
  const best = Math.max(1, ...rows.map(({ total = 0 }) => total));
  if (pod)
    canvas.write(left.x, area.y, `${pod.shortName} ${pod.asks}`, step?.at === 'queue' ? 'notice' : 'bold', left.width);
  canvas.write(right.x, area.y, status.text, healthStyle[status.health]);
  for (const [at, row] of rows.entries()) {
    const y = area.y + 1 + at * height;
    drawNode(canvas, row, { ...left, y });
    drawVerdict(canvas, row, best, step === undefined, { ...right, y });
  }
  for (const [at, line] of wrap(explanation, right.width)
    .slice(0, Math.max(0, area.height - 2))
    .entries())
    canvas.write(right.x, area.y + 2 + at, line, 'bold');
}

function drawNode(canvas: Canvas, { names, node }: NodeRow, { x, y, width, height }: Area): void {
  const { items = [], more = 0 } = node?.replicas ?? {};
  const replicas = `${items.map(({ health }) => glyphs[health]).join('')}${more > 0 ? `+${more}` : ''}`;
  const used = canvas.write(x, node ? y : y + Math.floor((height - 1) / 2), `${listOf(names)}  `, 'bold', width);
  if (!node?.load) return;
  const facts = [node.load.text, replicas, node.load.now[0]].filter(Boolean).join('  ');
  canvas.write(x + used, y, cells(facts) <= width - used ? facts : node.load.text, undefined, width - used);
  if (height > 1 && width > 2) drawLoad(canvas, node.load, x, y + 1, width);
}

function drawLoad(canvas: Canvas, load: Load, x: number, y: number, width: number): void {
  const { taken, added, free, overflows } = barCells(load, width - 1);
  canvas.write(x, y, '█'.repeat(taken));
  canvas.write(x + taken, y, `${'▓'.repeat(added)}${overflows ? '▸' : ''}`, overflows ? 'bad' : 'accent');
  canvas.write(x + taken + added, y, '░'.repeat(free), 'dim');
}

function drawVerdict(
  canvas: Canvas,
  { verdict, total, choice, node, lit }: NodeRow,
  best: number,
  isLive: boolean,
  area: Area,
): void {
  if (!verdict && !choice) return;
  const isRefused = verdict?.fits === false;
  const points = total === undefined ? '' : ` ${total}${node ? '' : ' max'}`;
  const starts = isRefused ? verdict.why.map((why) => `✗ ${why}`) : [verdict ? `✓${points}` : ''];
  const marks = choice ? [` ◂ ${choice.text}${choice.because && `: ${choice.because}`}`, ` ◂ ${choice.text}`] : [''];
  const texts = marks.flatMap((mark) => starts.map((start) => start + mark));
  const health = choice?.health ?? (isRefused ? 'broken' : 'working');
  const isLit = lit !== undefined || (isLive && (isRefused || choice !== undefined));
  const width = Math.max(13, Math.floor((area.width * (total ?? best)) / best));
  // A refusal takes one row, so that several of them do not merge into one block.
  const place = isRefused ? { ...area, y: area.y + Math.floor((area.height - 1) / 2), height: 1 } : { ...area, width };
  drawBlock(canvas, { health, isLit }, place, ...texts);
}
