/** A component of the control plane in the panorama: a box with its copies, or with the pods that wait for it. */

import { glyphs } from '../../tutor/health.ts';
import { type Component, type Copy, isTrouble } from '../../tutor/panorama/panorama.ts';
import type { Station } from '../../tutor/panorama/places.ts';
import { healthStyle } from '../theme.ts';
import { type Area, drawBlock, drawOutline, middleOf, writeCentred } from './blocks.ts';
import { drawPod } from './nodes.ts';
import type { RowSpace, Sketch } from './sketch.ts';

const copyWidth = 5;

function copySign({ health, isLeader, isRemoved }: Copy): string {
  return isRemoved ? '◌' : isLeader && health === 'good' ? '◆' : glyphs[health];
}

export function drawStation(sketch: Sketch, station: Station, area: Area): void {
  const { canvas } = sketch;
  const { backlog, component } = station;
  const { copies, health, isLit, isRemoved, name, word } = component;
  const { x, y, width, height } = area;
  if (height === 1) {
    const texts = isRemoved ? [sketch.words.without(name)] : [`${name} ${copies.map(copySign).join('')}`];
    drawBlock(sketch, component, area, ...texts, name);
    return;
  }
  if (isRemoved) drawOutline(canvas, area, 'bold');
  else canvas.frame(x, y, width, height, isTrouble(component) ? healthStyle[health] : isLit ? 'accent' : 'border');
  const used = canvas.write(x + 1, y, name.length + 4 <= width ? ` ${name} ` : name, isLit ? 'bold' : 'dim', width - 2);
  sketch.places.set(component.key, { x: x + 1, y, width: used });
  const inner = { x: x + 1, y: y + 1, width: width - 2, height: height - 2 };
  const foot = { ...inner, y: y + height - 1 };
  if (backlog !== '' && inner.height === 1) writeCentred(canvas, foot, 'warn', ` ${backlog} `, backlog);
  else if (isRemoved) writeCentred(canvas, foot, 'bold', ` ${word} `);
  else if (isTrouble(component)) writeCentred(canvas, foot, health === 'broken' ? 'failure' : 'warn', ` ${word} `);
  else if (isLit && (name === 'etcd' || copies.some((copy) => copy.health !== 'good')))
    writeCentred(canvas, foot, healthStyle[health], ` ${word} `, word);

  if (backlog !== '') drawBacklog(sketch, station, inner);
  else if (isRemoved) return;
  else if (name === 'etcd' && copies.length === 3 && inner.height > 1) drawRing(sketch, component, inner);
  else {
    const step = Math.min(copyWidth + 1, Math.floor((inner.width + 1) / copies.length));
    const left = middleOf(inner) - Math.floor((copies.length * step - 1) / 2);
    for (const [index, copy] of copies.entries())
      drawCopy(sketch, copy, { ...inner, x: left + index * step, width: step - 1 });
  }
}

function drawCopy(sketch: Sketch, copy: Copy, area: Area): void {
  const sign = copySign(copy);
  drawBlock(sketch, copy, area, ...(copy.isRemoved ? [''] : [`${sign}${copy.name}`, sign]));
}

/** Each member has a wire to both others. */
function drawRing(sketch: Sketch, { copies }: Component, { x, y, width, height }: Area): void {
  const [left, right, bottom] = [x + 2, x + width - 3, y + height - 1];
  const corners = [
    { x: middleOf({ x, width }), y },
    { x: right, y: bottom },
    { x: left, y: bottom },
  ];
  const isUp = ({ health }: Copy) => health === 'good' || health === 'working';
  for (const [index, from] of corners.entries()) {
    const next = (index + 1) % corners.length;
    const to = corners[next] ?? from;
    const ends = copies.filter((_, at) => at === index || at === next);
    const bend = { x: from.y === y ? to.x : from.x, y: Math.min(from.y, to.y) };
    const isWhole = ends.every(isUp);
    sketch.canvas.line([from, bend, to], isWhole && ends[0]?.isLit ? 'good' : 'border', !isWhole);
  }
  for (const [index, copy] of copies.entries()) {
    const corner = corners[index] ?? { x, y };
    drawCopy(sketch, copy, { x: corner.x - 2, y: corner.y, width: copyWidth, height: 1 });
  }
}

function drawBacklog(sketch: Sketch, { backlog, missing, waiting }: Station, inner: Area): void {
  const { canvas } = sketch;
  const height = Math.max(1, inner.height - 1);
  const last: RowSpace = { ...inner, y: inner.y + height };
  if (inner.height > 1) writeCentred(canvas, last, 'warn', backlog);
  const count = Math.min(waiting.length + missing, Math.floor((inner.width + 1) / 3));
  const step = Math.min(count === 1 ? 12 : 8, Math.floor((inner.width + 1) / count));
  const left = middleOf(inner) - Math.floor((count * step - 1) / 2);
  for (let index = 0; index < count; index++) {
    const area = { x: left + index * step, y: inner.y, width: step - 1, height };
    const pod = waiting[index];
    if (pod) drawPod(sketch, pod, area);
    else {
      drawOutline(canvas, area, 'warn');
      if (height === 1) writeCentred(canvas, area, 'warn', '◌');
    }
  }
}
