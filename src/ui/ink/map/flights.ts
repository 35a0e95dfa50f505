/** Draws messages on the map as a highlighted path with a head that moves from sender to receiver. */

import type { Hop } from '../../../sim/cluster/observe/hops.ts';
import type { TrafficView } from '../../tutor/cluster/traffic-view.ts';
import { cellsAlong, type Point } from '../picture/canvas.ts';
import type { Sketch } from './sketch.ts';

export function drawTraffic(sketch: Sketch, { flying, progress, busy }: TrafficView): void {
  for (const pair of busy) {
    const [from = '', to = ''] = pair.split('>');
    highlight(sketch, pathBetween(sketch, from, to).slice(0, -1), false);
  }
  for (const hop of flying) {
    const way = pathBetween(sketch, hop.from, hop.to);
    highlight(sketch, way.slice(0, Math.max(2, Math.ceil(progress * way.length))), true);
    for (const end of [hop.from, hop.to]) underline(sketch, end);
  }
}

/** @returns the cells between two parts: up towards the API servers to where their paths meet, and down again */
function pathBetween({ ways, items }: Sketch, from: string, to: string): readonly Point[] {
  const [there, back] = [pathFrom(ways, from), pathFrom(ways, to)];
  if (there !== back) {
    const [up, down] = [cellsAlong(there), cellsAlong(back)];
    let meeting: Point | undefined;
    for (;;) {
      const [a, b] = [up.at(-1), down.at(-1)];
      if (!a || !b || a.x !== b.x || a.y !== b.y) break;
      meeting = a;
      up.pop();
      down.pop();
    }
    return [...up, ...(meeting ? [meeting] : []), ...down.reverse()];
  }
  // Parts in the same frame, such as etcd members or a kubelet and its runtime, are connected along its border.
  const [a, b] = [from, to].map((id) => items.find((item) => item.id === id));
  if (!a || !b) return [];
  if (a.y === b.y) {
    const [first, last] = a.x < b.x ? [a.x + a.width, b.x] : [a.x, b.x + b.width];
    return line(first, last).map((x) => ({ x, y: a.y }));
  }
  return line(a.y, b.y).map((y) => ({ x: a.x + a.width, y }));
}

function pathFrom(ways: Sketch['ways'], id: string): readonly Point[] {
  return ways.get(id) ?? ways.get(`node/${id.slice(0, id.indexOf('/'))}`) ?? noWay;
}

const noWay: readonly Point[] = [];

function line(from: number, to: number): number[] {
  const step = to < from ? -1 : 1;
  return Array.from({ length: Math.abs(to - from) + 1 }, (_, index) => from + index * step);
}

const heads: Readonly<Record<string, string>> = { '1,0': '▸', '-1,0': '◂', '0,1': '▾', '0,-1': '▴' };

function highlight({ canvas }: Sketch, way: readonly Point[], hasHead: boolean): void {
  for (const [index, cell] of way.entries()) {
    const before = way[index - 1];
    // Do not draw over the sender's frame.
    if (!before) continue;
    const after = way[index + 1];
    if (after || !hasHead) canvas.thicken(cell, after ? [before, after] : [before], 'accent');
    else canvas.put(cell.x, cell.y, heads[`${cell.x - before.x},${cell.y - before.y}`] ?? '▸', 'heading');
  }
}

/** Highlights the sender or receiver. */
function underline({ canvas, items, marked }: Sketch, id: Hop['from']): void {
  const item = items.find((candidate) => candidate.id === id);
  if (item && id !== marked) canvas.tint(item.x, item.y, item.width, 'heading');
}
