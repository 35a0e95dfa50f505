/** Draws the way from one pod to another: the machines with their cables, and below them a line for each direction and the packet. */
import type { Leg, PodNetworkCloseUp, PodWay } from '../../../pictures/close-ups/pod-network/data.ts';
import { glyphs } from '../../../words/health.ts';
import { cells, wrap } from '../../../words/line.ts';
import { Canvas } from '../../canvas.ts';
import type { PaneSize } from '../../pane.ts';
import type { Area } from '../../shapes.ts';
import { healthStyle, type Theme } from '../../theme.ts';
import { drawMachinesInBoxes, fitsInBoxes, leastBoxRows, routeRowsOf } from './in-boxes.ts';
import { drawMachinesInRow } from './in-row.ts';

const legRows = 2;
const framedPacketRows = 3;
const tallest = 20;

export function podNetworkInScene(closeUp: PodNetworkCloseUp, room: PaneSize, theme: Theme): string[] {
  const canvas = new Canvas(room.width, Math.max(5, Math.min(tallest, room.height)));
  const area = { x: 0, y: 0, width: canvas.width, height: canvas.height };
  if (!closeUp.way) return ['', ...wrap(closeUp.headline.text, room.width)];
  const rows = drawWay(canvas, closeUp.way, area, false);
  return canvas.rows(theme).slice(0, rows);
}

/** @param isSolid  for the back row of a room @returns the number of rows used */
export function drawWay(canvas: Canvas, way: PodWay, area: Area, isSolid: boolean): number {
  const isInBoxes = area.height >= leastBoxRows + legRows && fitsInBoxes(way, area.width);
  let spare = area.height - legRows - (isInBoxes ? leastBoxRows : 3);
  const take = (rows: number) => {
    if (rows > spare) return 0;
    spare -= rows;
    return rows;
  };
  // The rows do not depend on the step of a replay, so that nothing jumps.
  const packetRow = take(1);
  const routes = isInBoxes ? take(routeRowsOf(way, area.width)) : 0;
  const details = isInBoxes ? 0 : take(1);
  const gap = take(1);
  const packetRows = packetRow + (isInBoxes && packetRow > 0 ? take(framedPacketRows - 1) : 0);
  const padding = isInBoxes ? take(1) + take(1) : 0;
  const height = isInBoxes ? leastBoxRows + routes + padding : 3 + details;
  if (isInBoxes) drawMachinesInBoxes(canvas, way, { ...area, height }, { hasRoutes: routes > 0, padding, isSolid });
  else drawMachinesInRow(canvas, way, { ...area, height });
  const top = area.y + height + gap;
  const indent = Math.max(cells(way.there.label), cells(way.back.label)) + 1;
  for (const [row, leg] of [way.there, way.back].entries()) {
    canvas.write(area.x, top + row, leg.label, isSolid ? 'bold' : 'dim');
    writeLeg(canvas, leg, { ...area, x: area.x + indent, y: top + row, width: area.width - indent }, isSolid);
  }
  drawPacket(canvas, way, { ...area, y: top + legRows, height: packetRows });
  return top + legRows + packetRows - area.y;
}

function writeLeg(canvas: Canvas, { health, state, text }: Leg, { x, y, width }: Area, isSolid: boolean): void {
  const sign = health === 'good' ? '✓' : state === 'unsent' ? '·' : glyphs[health];
  canvas.write(x, y, sign, healthStyle[health]);
  const plain = isSolid ? 'bold' : undefined;
  canvas.write(x + 2, y, text, health === 'broken' || health === 'off' ? healthStyle[health] : plain, width - 2);
}

/** A tunnel's packet encloses the pod's. */
function drawPacket(canvas: Canvas, { packet }: PodWay, { x, y, width, height }: Area): void {
  if (!packet || height === 0) return;
  const text = packet.outer === '' ? packet.inner : `${packet.outer} [${packet.inner}]`;
  if (height < framedPacketRows) {
    canvas.write(x, y, `[${text}]`, 'dim', width);
    return;
  }
  const frame = Math.min(width, cells(text) + 4);
  const left = x + Math.floor((width - frame) / 2);
  canvas.frame(left, y, frame, framedPacketRows, healthStyle[packet.health]);
  canvas.write(left + 2, y + 1, text, undefined, frame - 4);
  if (frame - 4 === cells(text))
    canvas.tint(
      left + frame - 2 - cells(packet.inner) - Number(packet.outer !== ''),
      y + 1,
      cells(packet.inner),
      'bold',
    );
}
