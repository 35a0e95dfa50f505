/** A component of the control plane on the stage: a box with its copies, or with the pods that wait for it. */

import { type Component, type Copy, isTrouble, type Pod } from '../../../../pictures/facts/thing.ts';
import { signOfCopy } from '../../../../pictures/scene/by-node/signs.ts';
import { podSigns } from '../../../../pictures/scene/signs.ts';
import {
  type Area,
  columnsIn,
  drawBlock,
  drawEmptyPlace,
  fill,
  middleOf,
  writeCentred,
  writeLabel,
} from '../../../shapes.ts';
import { solidStyle } from '../../../theme.ts';
import { stateStyles } from '../../parts/look.ts';
import type { NodeBrush, Sketch } from '../sketch.ts';
import { isLit, labelStyleOf, lookOf } from './look.ts';
import { drawPod } from './nodes.ts';

/** A component and the pods that wait for it: pods without a node, or wanted pods that do not exist. */
interface Station {
  readonly component: Component;
  readonly isLit: boolean;
  readonly waiting: readonly Pod[];
  readonly missing: number;
  /** Describes the waiting pods; empty if there are none. */
  readonly backlog: string;
}

const widestCopy = 8;
const memberWidth = 5;

/** From left to right. */
export function stationsOf({ scene, words }: NodeBrush): Station[] {
  const { apiServer, controllers, etcd, missingCount: missing, scheduler, waiting } = scene.plane;
  const idle = (component: Component): Station => ({
    component,
    isLit: [component, ...component.copies].some((each) => isLit(each, scene)),
    waiting: [],
    missing: 0,
    backlog: '',
  });
  return [
    { ...idle(scheduler), waiting: waiting.listed, backlog: waiting.total === 0 ? '' : `${waiting.total} Pending` },
    { ...idle(controllers), missing, backlog: missing === 0 ? '' : words.lacksPods(missing) },
    idle(apiServer),
    idle(etcd),
  ];
}

export function drawStation(sketch: Sketch, station: Station, area: Area): void {
  const { scene, sheet, words } = sketch;
  const { backlog, component, isLit } = station;
  const { copies, isMissing, name, word } = component;
  const look = { ...lookOf(component, scene), isLit };
  const { x, y, width, height } = area;
  if (height === 1) {
    drawBlock(sheet, look, area, isMissing ? words.without(name) : `${name} ${copies.map(signOfCopy).join('')}`, name);
    return;
  }
  if (isMissing) drawEmptyPlace(sheet, area, 'bad');
  else sheet.frame(x, y, width, height, isTrouble(look) ? stateStyles[look.health] : isLit ? 'accent' : 'border');
  // The pods that wait hide the copies, so the name is solid instead.
  const bar = isLit && !isMissing && backlog !== '' ? solidStyle[look.health] : undefined;
  if (bar) fill(sheet, { ...area, height: 1 }, bar);
  sheet.write(x + 1, y, name.length + 4 <= width ? ` ${name} ` : name, bar ?? (isLit ? 'bold' : 'dim'), width - 2);
  const inner = { x: x + 1, y: y + 1, width: width - 2, height: height - 2 };
  const foot = { ...inner, y: y + height - 1 };
  const isEtcd = component === scene.plane.etcd;
  if (backlog !== '' && inner.height === 1) writeLabel(sheet, foot, 'caution', backlog);
  else if (isMissing) writeLabel(sheet, backlog === '' ? middleRowOf(area) : foot, 'failure', word);
  else if (isTrouble(component)) writeLabel(sheet, foot, labelStyleOf(look), word);
  else if (isLit && (isEtcd || copies.some((copy) => copy.health !== 'good')))
    writeLabel(sheet, foot, stateStyles[look.health], word, '');

  if (backlog !== '') drawBacklog(sketch, station, inner);
  else if (isMissing) return;
  else if (isEtcd && copies.length === 3 && inner.height > 1) drawRing(sketch, station, inner);
  else {
    const column = columnsIn(inner, copies.length, widestCopy);
    for (const [index, copy] of copies.entries()) drawCopy(sketch, copy, isLit, { ...inner, ...column(index) });
  }
}

function middleRowOf({ x, y, width, height }: Area) {
  return { x: x + 1, y: y + Math.floor((height - 1) / 2), width: width - 2 };
}

function drawCopy({ scene, sheet }: Sketch, copy: Copy, isLit: boolean, area: Area): void {
  const sign = signOfCopy(copy);
  drawBlock(sheet, { ...lookOf(copy, scene), isLit }, area, `${sign}${copy.name}`, sign);
}

/** Each member has a wire to both others. */
function drawRing(sketch: Sketch, { component: { copies }, isLit }: Station, area: Area): void {
  const { scene, sheet } = sketch;
  const { x, y, width, height } = area;
  const size = height < 5 ? { width: memberWidth, height: 1 } : { width: memberWidth + 4, height: 2 };
  const half = Math.floor(size.width / 2);
  const bottom = y + height - size.height;
  const corners = [
    { x: middleOf(area), y },
    { x: x + width - 1 - half, y: bottom },
    { x: x + half, y: bottom },
  ];
  const isUp = ({ health }: Copy) => health === 'good' || health === 'working' || health === 'unrevealed';
  for (const [index, from] of corners.entries()) {
    const next = (index + 1) % corners.length;
    const to = corners[next] ?? from;
    const ends = copies.filter((_, at) => at === index || at === next);
    const hasFault = scene.links.some((link) => ends.every(({ key }) => key === link.from || key === link.to));
    const bend = { x: from.y === y ? to.x : from.x, y: Math.min(from.y, to.y) };
    const isWhole = ends.every(isUp) && !hasFault;
    const isGreen = isWhole && isLit && ends[0]?.health !== 'unrevealed';
    sheet.line([from, bend, to], hasFault ? 'bad' : isGreen ? 'good' : 'border', !isWhole);
  }
  for (const [index, copy] of copies.entries()) {
    const corner = corners[index] ?? area;
    drawCopy(sketch, copy, isLit, { x: corner.x - half, y: corner.y, ...size });
  }
}

function drawBacklog(sketch: Sketch, { backlog, missing, waiting }: Station, inner: Area): void {
  const { sheet } = sketch;
  const height = Math.max(1, inner.height - 1);
  if (inner.height > 1) writeLabel(sheet, { ...inner, y: inner.y + height }, missing > 0 ? 'caution' : 'warn', backlog);
  const count = Math.min(waiting.length + missing, Math.floor((inner.width + 1) / 3));
  const column = columnsIn(inner, count, count === 1 ? 14 : 9);
  for (let index = 0; index < count; index++) {
    const area = { ...column(index), y: inner.y, height };
    const pod = waiting[index];
    if (pod) drawPod(sketch, pod, area);
    else {
      drawEmptyPlace(sheet, area, 'warn');
      if (height === 1) writeCentred(sheet, area, 'warn', podSigns.wanted);
    }
  }
}
