/** The stations of a pod's start as a row of blocks, with the pod above the station that it has reached. */
import type { KubeletCloseUp } from '../../../tutor/close-ups/kubelet/data.ts';
import { glyphs } from '../../../tutor/health.ts';
import { cells } from '../../../tutor/line.ts';
import type { Canvas } from '../../canvas.ts';
import { type Area, columnsIn, drawBlock, middleOf, writeLabel } from '../../panorama/blocks.ts';
import { healthStyle, solidStyle } from '../../theme.ts';
import { drawPod } from './pod.ts';

const podWidth = 15;
/** The arrow, two rows of names, and the obstacle. */
const otherRows = 4;

export function drawKubelet(canvas: Canvas, { at, obstacle, pod, stations }: KubeletCloseUp, area: Area): void {
  const column = columnsIn(area, stations.length);
  const podHeight = area.height < otherRows + 6 ? 1 : area.height < 18 ? 3 : 5;
  const height = Math.min(7, area.height - otherRows - podHeight);
  const y = area.y + podHeight + 1;
  const around = (index: number, width: number) =>
    Math.max(area.x, Math.min(area.x + area.width - width, middleOf(column(index)) - Math.floor(width / 2)));
  const isStaggered = stations.some(({ name }) => cells(name) > column(0).width);
  for (const [index, { name, state }] of stations.entries()) {
    const health = state === 'here' && pod ? pod.health : state === 'passed' ? 'good' : 'off';
    const sign = state === 'passed' ? '✓' : glyphs[health];
    if (state === 'skipped') canvas.put(middleOf(column(index)), y + Math.floor((height - 1) / 2), '·', 'dim');
    else drawBlock(canvas, { health, isLit: health !== 'off' }, { ...column(index), y, height }, sign);
    const row = y + height + (isStaggered ? index % 2 : 0);
    canvas.write(around(index, cells(name)), row, name, health === 'off' ? 'dim' : 'bold');
  }
  if (!pod) return;
  drawPod(canvas, pod, { x: around(at, podWidth), y: area.y, width: podWidth, height: podHeight });
  canvas.put(middleOf(column(at)), y - 1, '▾', healthStyle[pod.health]);
  if (obstacle) writeLabel(canvas, { ...area, y: y + height + 2 }, solidStyle[pod.health] ?? 'bold', obstacle.reason);
}
