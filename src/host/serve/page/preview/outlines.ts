/** Turns rectangles, paths and lines into clockwise polygons. */
import type { Point, Rectangle } from '../../../../ui/web/frame/drawing.ts';
import type { Polygon } from '../png.ts';

/** The lengths of a dash and of the gap after it. */
export type Dashes = readonly [dash: number, gap: number];

const curveSteps = 12;
const stepsOfTurn = 24;

/** @param turns  where it begins and ends, in whole turns from the top */
export function arc([x, y]: Point, [across, down]: Point, [from, to]: Point = [0, 1]): Point[] {
  const steps = Math.ceil(Math.abs(to - from) * stepsOfTurn);
  return Array.from({ length: steps + 1 }, (_, step) => {
    const angle = 2 * Math.PI * (from + ((to - from) * step) / steps);
    return [x + across * Math.sin(angle), y - down * Math.cos(angle)];
  });
}

export function disc(centre: Point, radius: number): Point[] {
  return arc(centre, [radius, radius]);
}

export function roundedBox({ height, width, x, y }: Rectangle, most: number): Point[] {
  const radius = Math.min(height / 2, width / 2, most);
  const [left, top, right, bottom] = [x + radius, y + radius, x + width - radius, y + height - radius];
  const centres: Point[] = [
    [right, top],
    [right, bottom],
    [left, bottom],
    [left, top],
  ];
  return centres.flatMap((centre, corner) => arc(centre, [radius, radius], [corner / 4, (corner + 1) / 4]));
}

export function closed(points: readonly Point[]): Point[] {
  return [...points, ...points.slice(0, 1)];
}

/** @param path  one line, of the absolute commands M, L, Q and C */
export function pointsOf(path: string): Point[] {
  const points: Point[] = [];
  for (const command of path.split(/[MLQC]/).slice(1)) {
    const given = Array.from(command.matchAll(/(\S+) (\S+)/g), ([, x, y]): Point => [Number(x), Number(y)]);
    const curve = [...points.slice(-1), ...given];
    if (given.length === 1) points.push(...given);
    else for (let step = 1; step <= curveSteps; step++) points.push(onCurve(curve, step / curveSteps));
  }
  return points;
}

/** De Casteljau's construction. */
function onCurve(controls: readonly Point[], share: number): Point {
  const between = controls.slice(1).map((to, index) => partway(controls[index] ?? to, to, share));
  return between.length > 1 ? onCurve(between, share) : (between[0] ?? [0, 0]);
}

function partway([fromX, fromY]: Point, [x, y]: Point, share: number): Point {
  return [fromX + (x - fromX) * share, fromY + (y - fromY) * share];
}

/** Each piece of the line is a rectangle with pointed ends, which close the corners. */
export function stroke(points: readonly Point[], width: number, dashes?: Dashes): Polygon[] {
  const pieces = points.slice(1).map((to, index) => [points[index] ?? to, to] as const);
  return (dashes ? dashesOf(pieces, dashes) : pieces).map(([[fromX, fromY], [x, y]]) => {
    const scale = width / 2 / (Math.hypot(x - fromX, y - fromY) || 1);
    const [aheadX, aheadY] = [(x - fromX) * scale, (y - fromY) * scale];
    return [
      [fromX + aheadY, fromY - aheadX],
      [x + aheadY, y - aheadX],
      [x + aheadX, y + aheadY],
      [x - aheadY, y + aheadX],
      [fromX - aheadY, fromY + aheadX],
      [fromX - aheadX, fromY - aheadY],
    ];
  });
}

type Piece = readonly [from: Point, to: Point];

function dashesOf(pieces: readonly Piece[], [dash, gap]: Dashes): Piece[] {
  const drawn: Piece[] = [];
  let passed = 0;
  for (const [from, to] of pieces) {
    const length = Math.hypot(to[0] - from[0], to[1] - from[1]);
    for (let start = -(passed % (dash + gap)); start < length && length > 0; start += dash + gap) {
      const [begin, end] = [Math.max(0, start), Math.min(length, start + dash)];
      if (begin < end) drawn.push([partway(from, to, begin / length), partway(from, to, end / length)]);
    }
    passed += length;
  }
  return drawn;
}
