/** The nodes that the filters have refused, and a bar for the score of each of the others. The winner's bar is solid, and has the pod at its end. */
import type { SchedulerCloseUp } from '../../../tutor/close-ups/scheduler/data.ts';
import { cells } from '../../../tutor/line.ts';
import type { Canvas } from '../../canvas.ts';
import { type Area, drawBlock } from '../../panorama/blocks.ts';
import { drawPod } from './pod.ts';

const podWidth = 13;

export function drawScheduler(canvas: Canvas, scheduler: SchedulerCloseUp, area: Area): void {
  const { filterTitle, pod, ranking, refusals, scoreTitle, unjudged } = scheduler;
  const { x, width } = area;
  const names = ({ items, more }: typeof unjudged) => [...items, ...(more > 0 ? [`+${more}`] : [])].join(' ');
  let { y } = area;
  canvas.write(x, y++, filterTitle, 'dim');
  for (const { nodes, why } of refusals) {
    const used = canvas.write(x, y, ` ✗ ${names(nodes)} `, 'failure');
    canvas.write(x + used + 1, y++, why, 'bad');
  }
  if (unjudged.items.length > 0) canvas.write(x, y++, names(unjudged), 'dim');
  const free = area.y + area.height - y - 1 - Math.sign(ranking.more);
  const height = Math.max(1, Math.min(5, Math.floor(free / Math.max(1, ranking.items.length))));
  canvas.write(x, y++, scoreTitle, 'dim');
  if (pod && ranking.items.length === 0) drawPod(canvas, pod, { x, y, width: podWidth, height: Math.min(3, height) });
  const best = Math.max(1, ...ranking.items.map(({ total = 0 }) => total));
  for (const { isWinner, name, total } of ranking.items) {
    const label = `${isWinner ? '✓ ' : ''}${name}  ${total ?? ''}`;
    const length = Math.max(cells(label) + 4, Math.round(((width - podWidth - 3) * (total ?? best)) / best));
    drawBlock(canvas, { health: 'good', isLit: isWinner }, { x, y, width: length, height }, label);
    if (isWinner && pod) {
      canvas.put(x + length + 1, y + Math.floor((height - 1) / 2), '◂', 'bold');
      drawPod(canvas, pod, { x: x + length + 3, y, width: podWidth, height });
    }
    y += height;
  }
  if (ranking.more > 0) canvas.write(x, y, `+${ranking.more}`, 'dim');
}
