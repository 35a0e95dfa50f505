/** A component of the control plane in the panorama: a box with its copies, or with the pods that wait for it. */

import { type Component, type Copy, isTrouble, type Link } from '../../pictures/panorama/panorama.ts';
import type { Station } from '../../pictures/panorama/places.ts';
import { glyphs } from '../../words/health.ts';
import type { Canvas } from '../canvas.ts';
import {
  type Area,
  columnsIn,
  drawBlock,
  drawEmptyPlace,
  fill,
  middleOf,
  writeCentred,
  writeLabel,
} from '../shapes.ts';
import { healthStyle, solidStyle } from '../theme.ts';
import { drawPod } from './nodes.ts';
import type { Sketch } from './sketch.ts';

const widestCopy = 8;
const memberWidth = 5;

function copySign({ health, isLeader, isRemoved }: Copy): string {
  return isRemoved ? glyphs.broken : isLeader && health === 'good' ? '◆' : glyphs[health];
}

export function drawStation({ canvas, words }: Sketch, station: Station, links: readonly Link[], area: Area): void {
  const { backlog, component } = station;
  const { copies, health, isLit, isRemoved, name, word } = component;
  const { x, y, width, height } = area;
  if (height === 1) {
    const texts = isRemoved ? [words.without(name)] : [`${name} ${copies.map(copySign).join('')}`];
    drawBlock(canvas, component, area, ...texts, name);
    return;
  }
  if (isRemoved) drawEmptyPlace(canvas, area, 'bad');
  else canvas.frame(x, y, width, height, isTrouble(component) ? healthStyle[health] : isLit ? 'accent' : 'border');
  // The pods that wait hide the copies, so the name is solid instead.
  const bar = isLit && !isRemoved && backlog !== '' ? solidStyle[health] : undefined;
  if (bar) fill(canvas, { ...area, height: 1 }, bar);
  canvas.write(x + 1, y, name.length + 4 <= width ? ` ${name} ` : name, bar ?? (isLit ? 'bold' : 'dim'), width - 2);
  const inner = { x: x + 1, y: y + 1, width: width - 2, height: height - 2 };
  const foot = { ...inner, y: y + height - 1 };
  if (backlog !== '' && inner.height === 1) writeLabel(canvas, foot, 'caution', backlog);
  else if (isRemoved) writeLabel(canvas, backlog === '' ? middleRowOf(area) : foot, 'failure', word);
  else if (isTrouble(component)) writeLabel(canvas, foot, solidStyle[health] ?? 'warn', word);
  else if (isLit && (name === 'etcd' || copies.some((copy) => copy.health !== 'good')))
    writeLabel(canvas, foot, healthStyle[health], word);

  if (backlog !== '') drawBacklog(canvas, station, inner);
  else if (isRemoved) return;
  else if (name === 'etcd' && copies.length === 3 && inner.height > 1) drawRing(canvas, component, links, inner);
  else {
    const column = columnsIn(inner, copies.length, widestCopy);
    for (const [index, copy] of copies.entries()) drawCopy(canvas, copy, { ...inner, ...column(index) });
  }
}

function middleRowOf({ x, y, width, height }: Area) {
  return { x: x + 1, y: y + Math.floor((height - 1) / 2), width: width - 2 };
}

function drawCopy(canvas: Canvas, copy: Copy, area: Area): void {
  const sign = copySign(copy);
  drawBlock(canvas, copy, area, `${sign}${copy.name}`, sign);
}

/** Each member has a wire to both others. */
function drawRing(canvas: Canvas, { copies }: Component, links: readonly Link[], area: Area): void {
  const { x, y, width, height } = area;
  const size = height < 5 ? { width: memberWidth, height: 1 } : { width: memberWidth + 4, height: 2 };
  const half = Math.floor(size.width / 2);
  const bottom = y + height - size.height;
  const corners = [
    { x: middleOf(area), y },
    { x: x + width - 1 - half, y: bottom },
    { x: x + half, y: bottom },
  ];
  const isUp = ({ health }: Copy) => health === 'good' || health === 'working';
  for (const [index, from] of corners.entries()) {
    const next = (index + 1) % corners.length;
    const to = corners[next] ?? from;
    const ends = copies.filter((_, at) => at === index || at === next);
    const hasFault = links.some((link) => ends.every(({ key }) => key === link.from || key === link.to));
    const bend = { x: from.y === y ? to.x : from.x, y: Math.min(from.y, to.y) };
    const isWhole = ends.every(isUp) && !hasFault;
    canvas.line([from, bend, to], hasFault ? 'bad' : isWhole && ends[0]?.isLit ? 'good' : 'border', !isWhole);
  }
  for (const [index, copy] of copies.entries()) {
    const corner = corners[index] ?? area;
    drawCopy(canvas, copy, { x: corner.x - half, y: corner.y, ...size });
  }
}

function drawBacklog(canvas: Canvas, { backlog, missing, waiting }: Station, inner: Area): void {
  const height = Math.max(1, inner.height - 1);
  if (inner.height > 1)
    writeLabel(canvas, { ...inner, y: inner.y + height }, missing > 0 ? 'caution' : 'warn', backlog);
  const count = Math.min(waiting.length + missing, Math.floor((inner.width + 1) / 3));
  const column = columnsIn(inner, count, count === 1 ? 11 : 9);
  for (let index = 0; index < count; index++) {
    const area = { ...column(index), y: inner.y, height };
    const pod = waiting[index];
    if (pod) drawPod(canvas, pod, area);
    else {
      drawEmptyPlace(canvas, area, 'warn');
      if (height === 1) writeCentred(canvas, area, 'warn', '◌');
    }
  }
}
