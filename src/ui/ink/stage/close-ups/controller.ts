/** A controller's subtraction in large digits, and below it the pods. */
import type { ControllerCloseUp } from '../../../tutor/close-ups/controller/data.ts';
import type { Canvas } from '../../canvas.ts';
import { type Area, columnsIn, writeCentred } from '../../panorama/blocks.ts';
import { bigLetters } from '../../parts/big-letters.ts';
import { healthStyle, type Style } from '../../theme.ts';
import { drawPod } from './pod.ts';

const digitRows = 5;
const signWidth = 6;

export function drawController(canvas: Canvas, { sets, sum }: ControllerCloseUp, area: Area): void {
  const column = columnsIn(area, sum.length, 22, signWidth);
  const writeLarge = (space: Pick<Area, 'x' | 'width'>, text: string, style: Style) => {
    const rows = bigLetters(text, space.width, digitRows) ?? ['', '', text];
    for (const [row, dots] of rows.entries()) writeCentred(canvas, { ...space, y: area.y + row }, style, dots);
  };
  for (const [index, { count, health, text }] of sum.entries()) {
    const space = column(index);
    const style = health === 'unrevealed' ? 'bold' : healthStyle[health];
    writeLarge(space, String(count), style);
    writeCentred(canvas, { ...space, y: area.y + digitRows }, style, text);
    if (index > 0) writeLarge({ x: space.x - signWidth, width: signWidth }, index === 1 ? '-' : '=', 'dim');
  }
  const rest = area.height - digitRows - 1;
  const gap = Number(rest > 3);
  const height = Math.min(5, rest - gap);
  const all = sets.flatMap(({ isOld, pods }) => pods.items.map((pod) => ({ isOld, pod })));
  const shown = all.slice(0, area.width / 4 - 2);
  const more = sets.reduce((count, { pods }) => count + pods.more, all.length - shown.length);
  const place = columnsIn(area, shown.length + Math.sign(more), 15);
  const y = area.y + digitRows + 1 + gap;
  for (const [index, { isOld, pod }] of shown.entries()) drawPod(canvas, pod, { ...place(index), y, height }, !isOld);
  if (more > 0) canvas.write(place(shown.length).x, y, `+${more}`, 'bold');
}
