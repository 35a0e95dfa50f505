/** Turns a drawing of the scene into filled polygons, for the image of a link preview. */

import { bodyOf } from '../../../ui/web/drawing/shapes/wires.ts';
import {
  type Drawing,
  hexagon,
  type Label,
  type Point,
  type Rectangle,
  type Shape,
} from '../../../ui/web/frame/drawing.ts';
import type { Polygon } from './png.ts';

export interface ScenePolygons {
  readonly outlines: readonly Polygon[];
  /** The pods, the answered requests, and the wires to the pods. */
  readonly alive: readonly Polygon[];
  /** Without signs, which the font lacks, and without the text inside the pods. */
  readonly labels: readonly Label[];
}

const lineWidth = 2;
const curveSteps = 12;

export function polygonsOf({ frames, shapes, wires }: Drawing): ScenePolygons {
  const filled = shapes.filter(({ kind }) => kind === 'pod');
  const outlined = [...frames, ...shapes.filter(({ kind }) => kind === 'capsule' || kind === 'card')];
  const visits = shapes.flatMap(({ chips = [], x, y }) =>
    chips.filter(({ kind }) => kind === 'visit').map((chip) => ({ ...chip, x: x + chip.x, y: y + chip.y })),
  );
  const strokes = (isAlive: boolean) =>
    wires.filter(({ health }) => (health === 'good') === isAlive).flatMap(({ path }) => stroke(pointsOf(path)));
  return {
    outlines: [
      ...outlined.flatMap((shape) => stroke(borderOf(shape, shape.kind === 'capsule' ? 26 : 9))),
      ...strokes(false),
    ],
    alive: [...filled.map(hexagonOf), ...visits.map((visit) => borderOf(visit, 3)), ...strokes(true)],
    labels: shapes
      .filter((shape) => !filled.includes(shape))
      .flatMap(({ labels, x, y }) =>
        labels.map((label) => ({ ...label, x: x + label.x, y: y + label.y, text: label.text.replace(/^● ?| ✓$/, '') })),
      ),
  };
}

function hexagonOf(pod: Shape): Point[] {
  const { x, y, ...size } = bodyOf(pod);
  return hexagon(size).map(([left, top]) => [x + left, y + top]);
}

/** Clockwise, and back to the first point. */
function borderOf({ height, width, x, y }: Rectangle, most: number): Point[] {
  const radius = Math.min(height / 2, most);
  const centres = [
    [width - radius, radius],
    [width - radius, height - radius],
    [radius, height - radius],
    [radius, radius],
  ] as const;
  const rounded = centres.flatMap(([left, top], corner) =>
    Array.from({ length: 7 }, (_, step): Point => {
      const angle = ((corner + step / 6) * Math.PI) / 2;
      return [left + radius * Math.sin(angle), top - radius * Math.cos(angle)];
    }),
  );
  return [...rounded, ...rounded.slice(0, 1)].map(([left, top]) => [x + left, y + top]);
}

/** @param path  of the absolute commands M, L, Q and C */
function pointsOf(path: string): Point[] {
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
  const between = controls.slice(1).map(([x, y], index): Point => {
    const [fromX, fromY] = controls[index] ?? [x, y];
    return [fromX + (x - fromX) * share, fromY + (y - fromY) * share];
  });
  return between.length > 1 ? onCurve(between, share) : (between[0] ?? [0, 0]);
}

/** A thin clockwise rectangle for each piece of a line. */
function stroke(points: readonly Point[]): Polygon[] {
  return points.slice(1).map(([x, y], index): Polygon => {
    const [fromX, fromY] = points[index] ?? [x, y];
    const scale = lineWidth / 2 / (Math.hypot(x - fromX, y - fromY) || 1);
    const [asideX, asideY] = [(y - fromY) * scale, (fromX - x) * scale];
    return [
      [fromX + asideX, fromY + asideY],
      [x + asideX, y + asideY],
      [x - asideX, y - asideY],
      [fromX - asideX, fromY - asideY],
    ];
  });
}
