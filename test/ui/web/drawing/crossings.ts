/** Finds the wires of a drawing that pass behind a card. */
import { contains, type Drawing, type Point } from '../../../../src/ui/web/frame/drawing.ts';

const pointsOfLeg = 60;

/** @returns a sentence for each wire of requests, and each card behind which it passes although it neither begins nor ends there */
export function crossingsOf({ shapes, wires }: Drawing): string[] {
  const cards = shapes.filter(({ kind, looks }) => kind !== 'text' && kind !== 'pod' && !looks.includes('sign'));
  return wires.flatMap(({ key = '', kind, path }) => {
    const ends = shapes.filter((shape) => `${key} `.includes(` ${shape.key} `));
    const others = cards.filter((card) => kind === 'request' && !ends.some((end) => contains(card, end)));
    const dots = pointsOf(path).map(([x, y]) => ({ x: x - 1, y: y - 1, width: 2, height: 2 }));
    return others.filter((card) => dots.some((dot) => contains(card, dot))).map((card) => `${key} behind ${card.key}`);
  });
}

/** Each command of the path is a Bézier curve from the end of the one before. */
function pointsOf(path: string): Point[] {
  const legs = path
    .split(/[MLQC]/)
    .slice(1)
    .map((leg) => [...leg.matchAll(/([\d.-]+) ([\d.-]+)/g)].map(([, x, y]): Point => [Number(x), Number(y)]));
  return legs
    .slice(1)
    .flatMap((leg, index) =>
      Array.from({ length: pointsOfLeg }, (_, step) => pointAt([legs[index]!.at(-1)!, ...leg], step / pointsOfLeg)),
    );
}

function pointAt(points: readonly Point[], share: number): Point {
  if (points.length === 1) return points[0]!;
  const between = points.slice(1).map(([x, y], index): Point => {
    const [fromX, fromY] = points[index]!;
    return [fromX + (x - fromX) * share, fromY + (y - fromY) * share];
  });
  return pointAt(between, share);
}
