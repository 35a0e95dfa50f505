/** A controller's stations, its subtraction in large digits, and below it the pods. */
import type { Cell, ControllerCloseUp, Loop } from '../../../pictures/close-ups/controller/data.ts';
import { neutraliseLine } from '../../../words/line.ts';
import type { Canvas } from '../../canvas.ts';
import { bigLetters } from '../../parts/big-letters.ts';
import { type Area, columnsIn, fill, writeCentred } from '../../shapes.ts';
import { healthStyle, type Style } from '../../theme.ts';
import { drawPod } from './pod.ts';

const digitRows = 5;
const signWidth = 6;
const loopRows = 5;

export function drawController(canvas: Canvas, closeUp: ControllerCloseUp, area: Area): void {
  const { loop, sum } = closeUp;
  // A low screen has room for one of the two. A replay needs the stations, and otherwise the digits carry further.
  const hasBoth = area.height >= loopRows + digitRows + 2;
  const hasLoop = hasBoth || loop.lit !== undefined || sum.length === 0;
  const used = hasLoop ? loopRows + Number(area.height > 12) : 0;
  if (hasLoop) drawStations(canvas, loop, area);
  if (hasBoth || !hasLoop) drawSum(canvas, closeUp, { ...area, y: area.y + used, height: area.height - used });
}

function drawStations(canvas: Canvas, { controller, status, stations, api, isHalted, lit }: Loop, area: Area): void {
  const column = columnsIn(area, stations.length, 22);
  const write = (space: Pick<Area, 'x' | 'width'>, row: number, { health, texts }: Cell, style?: Style) => {
    const safe = texts.map(neutraliseLine);
    writeCentred(
      canvas,
      { ...space, y: area.y + row },
      style ?? (health === 'unrevealed' ? 'bold' : healthStyle[health]),
      ...safe,
    );
  };
  write(area, 0, { ...status, texts: status.texts.map((text) => `${controller} · ${text}`) });
  for (const [index, { id, label, lines }] of stations.entries()) {
    const space = { ...column(index), y: area.y + 1 };
    const style = id === lit ? 'notice' : isHalted || lit ? 'dim' : 'selected';
    fill(canvas, { ...space, height: 1 }, style);
    writeCentred(canvas, space, style, label);
    if (index > 0) canvas.write(space.x - 1, space.y, '▸', 'dim');
    for (const [row, line] of lines.entries()) write(space, row + 2, line);
  }
  write(area, 4, api, lit === 'api' ? 'notice' : undefined);
}

function drawSum(canvas: Canvas, { sets, sum }: ControllerCloseUp, area: Area): void {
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
