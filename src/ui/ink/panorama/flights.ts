/** Draws what travels: a message or a request is a thick line with a head that moves from its sender to its receiver. */

import type { TrafficView } from '../../cluster/time/traffic-view.ts';
import { recentHops } from '../../pictures/panorama/messages.ts';
import type { Trip } from '../../pictures/panorama/panorama.ts';
import { cellsAlong, type Point } from '../canvas.ts';
import type { Style } from '../theme.ts';
import type { Sketch } from './sketch.ts';

export function drawMessages(sketch: Sketch, traffic: TrafficView): void {
  const { flying, progress } = traffic;
  for (const { from, to } of recentHops(traffic)) highlight(sketch, pathBetween(sketch, from, to), 'accent');
  for (const hop of flying) {
    const way = pathBetween(sketch, hop.from, hop.to);
    const done = way.slice(0, Math.max(2, Math.ceil(progress * way.length)));
    highlight(sketch, done, 'accent');
    drawHead(sketch, done, 'heading');
  }
}

/** The newest request, along the wire that it took. */
export function drawTrip(sketch: Sketch, trip: Trip | undefined): void {
  const way = cellsAlong(sketch.wires.get(trip?.to ?? '') ?? []);
  const style = trip?.isAnswered ? 'good' : 'bad';
  highlight(sketch, way, style);
  drawHead(sketch, way, style);
}

/** @returns the cells between two parts: towards the API server to where their ways meet, and away from it again */
function pathBetween({ ways }: Sketch, from: string, to: string): readonly Point[] {
  const wayOf = (id: string) => ways.get(id) ?? ways.get(`node/${id.split('/')[0]}`);
  const [there, back] = [wayOf(from), wayOf(to)];
  if (!there || !back || there === back) return [];
  const [up, down] = [cellsAlong(there), cellsAlong(back)];
  let meeting: Point | undefined;
  while (up.length > 0 && up.at(-1)?.x === down.at(-1)?.x && up.at(-1)?.y === down.at(-1)?.y) {
    meeting = up.pop();
    down.pop();
  }
  return [...up, ...(meeting ? [meeting] : []), ...down.reverse()];
}

function highlight({ canvas }: Sketch, way: readonly Point[], style: Style): void {
  for (const cell of way) canvas.thicken(cell, style);
}

const heads: Readonly<Record<string, string>> = { '1,0': '▸', '-1,0': '◂', '0,1': '▾', '0,-1': '▴' };

function drawHead({ canvas }: Sketch, way: readonly Point[], style: Style): void {
  const [before, cell] = way.filter((each) => canvas.hasLine(each)).slice(-2);
  if (before && cell)
    canvas.put(cell.x, cell.y, heads[`${Math.sign(cell.x - before.x)},${Math.sign(cell.y - before.y)}`] ?? '▸', style);
}
