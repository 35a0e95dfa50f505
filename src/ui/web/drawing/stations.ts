/** A component of the control plane in the panorama: a box with its copies, or with the pods that wait for it. */

import { type Component, type Copy, isTrouble, type Link } from '../../pictures/panorama/panorama.ts';
import type { Station } from '../../pictures/panorama/places.ts';
import { glyphs } from '../../words/health.ts';
import { fitted, type Label, type Point, pathOf, type Rectangle, stateWords } from '../frame/drawing.ts';
import { centred, drawPod, fontsOf, looksOf, tilesIn } from './shapes.ts';
import { plainShape, type Sketch, shapeOf } from './sketch.ts';

const mostHeld = 6;

export function drawStation(
  sketch: Sketch,
  { backlog, component, missing, waiting }: Station,
  area: Rectangle,
  links: readonly Link[],
): void {
  const { copies, health, isRemoved, key, name, word } = component;
  const { x, y, width, height } = area;
  const [nameFont, stateFont] = fontsOf(sketch);
  const states = isRemoved ? [word] : [stateWords(component), word];
  const said = backlog === '' ? states : [...(isRemoved ? [`${word} · ${backlog}`] : []), backlog];
  const isEmpty = isRemoved && backlog === '';
  const labels: Label[] = [
    { x: 10, y: 16, text: fitted(width - 14, nameFont, name), font: nameFont },
    {
      ...centred(area, isEmpty ? nameFont : stateFont, ...said),
      y: isEmpty ? height / 2 + 8 : height - 12,
      tone: backlog === '' ? health : 'warning',
    },
  ];
  const looks = `${looksOf(sketch, component)}${isTrouble(component) ? ' troubled' : ''}`;
  sketch.frames.push(plainShape(`frame ${key}`, 'component', area, { health, looks }));
  sketch.shapes.push({ ...shapeOf(sketch, component, 'row', area, labels), looks });

  const inner = { x: x + 6, y: y + 28, width: width - 12, height: height - 51 };
  for (const [index, tile] of tilesIn(inner, Math.min(mostHeld, waiting.length + missing)).entries()) {
    const pod = waiting[index];
    if (pod) drawPod(sketch, pod, tile);
    else
      sketch.shapes.push(plainShape(`missing ${index}`, 'pod', tile, { health: 'warning', looks: 'panoramic gone' }));
  }
  if (backlog !== '' || isRemoved || (health === 'unrevealed' && copies.length < 2)) return;
  if (key === 'etcd' && copies.length > 2) drawRing(sketch, component, area, links);
  else
    for (const [index, copy] of copies.entries()) {
      const step = Math.min(48, inner.width / copies.length);
      const middle: Point = [x + width / 2 + (index - (copies.length - 1) / 2) * step, inner.y + inner.height / 2];
      drawCopy(sketch, component, copy, middle, Math.min(step * 0.8, inner.height - 6));
    }
}

function drawCopy(sketch: Sketch, { name }: Component, copy: Copy, [x, y]: Point, size: number): void {
  const { health, isLeader, isRemoved } = copy;
  const area = { x: x - size / 2, y: y - size / 2, width: size, height: size };
  const sign = isRemoved ? '' : health !== 'good' ? glyphs[health] : isLeader ? '◆' : '';
  const shape = shapeOf(sketch, copy, 'copy', area, [centred(area, 'large', sign)], `${name} ${copy.name}`);
  sketch.shapes.push({ ...shape, looks: looksOf(sketch, copy), toggle: undefined });
}

/** Each member has a wire to every other. */
function drawRing(sketch: Sketch, etcd: Component, { x, y, width, height }: Rectangle, links: readonly Link[]): void {
  const { copies, isLit } = etcd;
  const points = copies.map((_, index): Point => {
    const angle = (2 * Math.PI * index) / copies.length;
    return [x + width / 2 + 6 + 42 * Math.sin(angle), y + height * 0.47 - 26 * Math.cos(angle)];
  });
  for (const [index, copy] of copies.entries()) {
    const point = points[index] ?? [x, y];
    drawCopy(sketch, etcd, copy, point, copies.length > 3 ? 22 : 30);
    for (const [at, other] of copies.slice(0, index).entries()) {
      const isLinked = ({ from, to }: Link) => [copy, other].every(({ key }) => key === from || key === to);
      const isCut =
        [copy, other].some(({ health }) => health === 'broken' || health === 'off') ||
        links.some((link) => link.health === 'broken' && isLinked(link));
      const health = isCut ? 'broken' : isLit ? 'good' : 'unrevealed';
      sketch.wires.push({ kind: isLit ? 'request' : 'plane', health, path: pathOf([points[at] ?? point, point]) });
    }
  }
}
