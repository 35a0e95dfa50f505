/** The faults of the network: a sign on each link, and their names below the panorama. */

import type { Link, Panorama } from '../../pictures/panorama/panorama.ts';
import { captionsOfLinks } from '../../pictures/panorama/places.ts';
import { glyphs } from '../../words/health.ts';
import { bottomOf, leftOf, lineHeight, middleOf, type Point, pathOf, stateWords } from '../frame/drawing.ts';
import { centred, fontsOf } from './shapes.ts';
import { plainShape, type Sketch } from './sketch.ts';

const signSize = 18;

/** @returns the y below the names */
export function drawLinks(sketch: Sketch, panorama: Panorama, top: number): number {
  const { shapes, width } = sketch;
  const signs = new Map(panorama.links.toReversed().map((link) => [`link ${link.from} ${link.to}`, link]));
  for (const [key, link] of signs) {
    const point = drawLink(sketch, link);
    if (!point) continue;
    const area = { x: point[0] - signSize / 2, y: point[1] - signSize / 2, width: signSize, height: signSize };
    const labels = [centred(area, 'medium', glyphs[link.health])];
    shapes.push(plainShape(key, 'mark', area, { health: link.health, labels }));
  }
  const captions = captionsOfLinks(panorama);
  const height = lineHeight + 4;
  for (const [index, caption] of captions.entries()) {
    const area = { x: 0, y: top + 4 + index * height, width, height };
    const label = { ...centred(area, fontsOf(sketch)[1], stateWords(caption)), tone: caption.health };
    shapes.push(plainShape(`links ${index}`, 'row', area, { labels: [label] }));
  }
  return captions.length === 0 ? top : top + 4 + captions.length * height;
}

/** Only the link between two nodes has no line while it is well. @returns the place of its sign */
function drawLink({ places, wires }: Sketch, { from, health, to }: Link): Point | undefined {
  const [one, other] = [places.get(from), places.get(to)];
  if (!one || !other) return undefined;
  if (from === 'laptop') return [leftOf(one)[0] - signSize, leftOf(one)[1]];
  if (to === 'kube-apiserver') return [bottomOf(one)[0], bottomOf(one)[1] + signSize / 2];
  if (from.endsWith('/etcd')) return halfway(middleOf(one), middleOf(other));
  const [left, right] = one.x < other.x ? [one, other] : [other, one];
  const y = left.y + left.height;
  const start: Point = [left.x + left.width - signSize, y + signSize / 2];
  const end: Point = [right.x + signSize, y + signSize / 2];
  wires.push({ kind: 'request', health, path: pathOf([[start[0], y], start, end, [end[0], y]]) });
  // Between distant nodes, the middle is the line of another node to the control plane.
  return from.localeCompare(to) < 0 ? [start[0] + signSize + 7, start[1]] : [end[0] - signSize - 7, end[1]];
}

function halfway([x, y]: Point, [toX, toY]: Point): Point {
  return [(x + toX) / 2, (y + toY) / 2];
}
