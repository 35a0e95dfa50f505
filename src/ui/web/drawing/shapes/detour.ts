/** A wire that passes behind a card seems to touch it. Such a wire goes around instead, through the gaps between the shapes. */

import { bottomOf, contains, type Point, type Rectangle, type Shape, topOf } from '../../frame/drawing.ts';

/** A detour keeps this distance from what it passes; the narrowest gap between two cards is twice as wide. */
const clearance = 4;
/** It leaves and arrives straight for this length, which an arrowhead needs. */
const stub = 9;

/** @param way  the points of the direct wire @returns the corners of a free way; undefined if the direct one is free, or no other is */
export function detourOf(way: readonly Point[], from: Shape, to: Shape, shapes: readonly Shape[]): Point[] | undefined {
  const isApart = (shape: Shape) => [from, to].every((end) => !contains(shape, end) && !contains(end, shape));
  // A wire reaches a pod from above, where the direct one does.
  const arrival = way.at(-1);
  const arrivals = to.kind === 'pod' && arrival ? doorsAt(arrival, -1) : doorsOf(to);
  const obstacles = shapes.filter((shape) => shape.kind !== 'text' && shape.kind !== 'pod' && isApart(shape));
  if (isFree(way, obstacles)) return undefined;
  const gaps = obstacles.flatMap(({ width, x }) => [x - clearance, x + width + clearance]);
  const ways = doorsOf(from).flatMap(([start, startY]) =>
    arrivals.flatMap(([end, endY]) =>
      [start[0], end[0], ...gaps].map((x): Point[] => [
        start,
        [start[0], startY],
        [x, startY],
        [x, endY],
        [end[0], endY],
        end,
      ]),
    ),
  );
  const solid = [...obstacles, from, to];
  return ways
    .sort((a, b) => lengthOf(a) - lengthOf(b))
    .find((each) => isFree(each, solid))
    ?.filter((point, index, all) => String(point) !== String(all[index - 1]));
}

/** @returns where a wire may meet the shape, each with the y at which it turns */
function doorsOf(shape: Rectangle): [Point, number][] {
  return [...doorsAt(topOf(shape), -1), ...doorsAt(bottomOf(shape), 1)];
}

function doorsAt(point: Point, side: -1 | 1): [Point, number][] {
  return [stub, clearance].map((gap) => [point, point[1] + side * gap]);
}

function lengthOf(way: readonly Point[]): number {
  return legsOf(way).reduce((sum, [[x, y], [toX, toY]]) => sum + Math.hypot(toX - x, toY - y), 0);
}

function legsOf(way: readonly Point[]): (readonly [Point, Point])[] {
  return way.slice(1).map((point, index) => [way[index] ?? point, point]);
}

/** Each leg is straight up, straight across or short, so the rectangle around it stands for it. */
function isFree(way: readonly Point[], obstacles: readonly Rectangle[]): boolean {
  const overlaps = (a: number, b: number, start: number, length: number) =>
    Math.max(a, b) > start + 0.5 && Math.min(a, b) < start + length - 0.5;
  return legsOf(way).every(
    ([a, b]) =>
      !obstacles.some(({ height, width, x, y }) => overlaps(a[0], b[0], x, width) && overlaps(a[1], b[1], y, height)),
  );
}

/** @returns points along the path of `curve` */
export function pointsOfCurve(from: Point, to: Point, isVertical: boolean): Point[] {
  const count = 24;
  return Array.from({ length: count + 1 }, (_, index): Point => {
    const t = index / count;
    const along = 1.5 * t * (1 - t) + t ** 3;
    const across = t * t * (3 - 2 * t);
    const [shareX, shareY] = isVertical ? [across, along] : [along, across];
    return [from[0] + shareX * (to[0] - from[0]), from[1] + shareY * (to[1] - from[1])];
  });
}
