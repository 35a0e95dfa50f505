/** The large form: pods and bridges are boxes, a veth is the cable between them, and each machine lists its routes. */
import type { Machine, Part, Place, PodWay, RouteLine } from '../../../pictures/close-ups/pod-network/data.ts';
import { glyphs } from '../../../words/health.ts';
import { cells } from '../../../words/line.ts';
import type { Canvas } from '../../canvas.ts';
import { type Area, drawEmptyPlace, fill, writeCentred } from '../../shapes.ts';
import type { Style } from '../../theme.ts';
import { drawMachine, labelOf, styleOf } from './frames.ts';
import { drawLane, drawWireLane } from './lanes.ts';

const partRows = 4;
export const leastBoxRows = partRows + 2;
/** A missing route, the default one, and the one to the machine's own pods. */
const routeRows = 3;
const shortestCable = 6;
const widestSingle = 84;

export interface BoxOptions {
  readonly hasRoutes: boolean;
  /** Empty rows within a machine: 0 to 2. */
  readonly padding: number;
  readonly isSolid: boolean;
}

const routeLooks: Readonly<Record<RouteLine['state'], readonly [sign: string, style: Style | undefined]>> = {
  used: ['▸', undefined],
  unused: [' ', 'dim'],
  missing: [glyphs.broken, 'bad'],
};

function machineWidthOf({ wire }: PodWay, width: number): number {
  return wire ? Math.floor((width - Math.max(13, Math.round(width / 6))) / 2) : Math.min(widestSingle, width);
}

function boxWidthOf(way: PodWay, part: Part, margin: number): number {
  if (part.kind === 'veth') return 0;
  return 2 + 2 * margin + Math.max(cells(labelOf(way, part)), part.kind === 'bridge' ? 0 : cells(part.detail));
}

/** The cells that are left for each cable. A box that is not the end has a cable only on one side. */
function cableWidthOf(way: PodWay, { parts }: Machine, width: number, margin: number): number {
  const left = parts.reduce((sum, part) => sum - boxWidthOf(way, part, margin), width - 4);
  const cables = parts.filter(({ kind }) => kind === 'veth').length;
  return Math.floor(left / Math.max(1, cables, parts.length - cables - 1));
}

export function fitsInBoxes(way: PodWay, width: number): boolean {
  return way.machines.every((machine) => cableWidthOf(way, machine, machineWidthOf(way, width), 0) >= shortestCable);
}

export function routeRowsOf(way: PodWay, width: number): number {
  const lines = way.machines.flatMap(({ routes }) => routes);
  return lines.length > 0 && lines.every(({ text }) => cells(text) + 5 <= machineWidthOf(way, width)) ? routeRows : 0;
}

export function drawMachinesInBoxes(canvas: Canvas, way: PodWay, area: Area, options: BoxOptions): void {
  const width = machineWidthOf(way, area.width);
  const top = area.y + 1 + Number(options.padding > 1);
  const lefts = way.wire ? [0, area.width - width] : [Math.floor((area.width - width) / 2)];
  for (const [index, machine] of way.machines.entries()) {
    const box = { ...area, x: area.x + (lefts[index] ?? 0), width };
    drawMachine(canvas, way, machine, box);
    drawParts(canvas, way, machine, { ...box, y: top, height: partRows }, options.isSolid);
    for (const [row, { state, text }] of options.hasRoutes ? machine.routes.entries() : []) {
      const [sign, style] = routeLooks[state];
      canvas.write(box.x + 2, box.y + box.height - 1 - routeRows + row, `${sign} ${text}`, style, width - 3);
    }
  }
  if (!way.wire) return;
  const row = { x: area.x + width, y: top, width: area.width - 2 * width };
  writeCentred(canvas, row, way.acting === 'wire' ? 'selected' : 'bold', way.wire.device);
  drawWireLane(canvas, way, 'there', { ...row, y: top + 1 }, false);
  drawWireLane(canvas, way, 'back', { ...row, y: top + 2 }, false);
  writeCentred(canvas, { ...row, y: top + 3 }, 'dim', way.wire.tunnel);
}

function drawParts(canvas: Canvas, way: PodWay, machine: Machine, area: Area, isSolid: boolean): void {
  const { parts } = machine;
  const margin = Number(cableWidthOf(way, machine, area.width, 1) >= 2 * shortestCable);
  const cable = cableWidthOf(way, machine, area.width, margin);
  const lanes = (from: Place, to: Place, x: number, width: number, tips: readonly [back: boolean, there: boolean]) => {
    drawLane(canvas, way, 'there', [from, to], { x, y: area.y + 1, width }, tips[1]);
    drawLane(canvas, way, 'back', [from, to], { x, y: area.y + 2, width }, tips[0]);
  };
  const widths = parts.map((part) => (part.kind === 'veth' ? cable : boxWidthOf(way, part, margin)));
  const gaps = parts.map((part, at) =>
    part.kind !== 'veth' && (parts[at + 1]?.kind ?? 'veth') !== 'veth' ? cable : 0,
  );
  const total = [...widths, ...gaps].reduce((sum, each) => sum + each, 0);
  const isFar = machine.at === 'targetNode';
  let x = isFar ? area.x + area.width - 2 - total : area.x + 2;
  if (isFar && parts[0]) lanes(machine.at, parts[0].at, area.x, x - area.x, [false, parts[0].kind !== 'veth']);
  for (const [index, part] of parts.entries()) {
    const [before, after] = [parts[index - 1], parts[index + 1]];
    const [width = 0, gap = 0] = [widths[index], gaps[index]];
    if (part.kind === 'veth') {
      const half = Math.floor(width / 2);
      lanes(before?.at ?? machine.at, part.at, x, half, [before !== undefined && before.kind !== 'veth', false]);
      lanes(part.at, after?.at ?? machine.at, x + half, width - half, [
        false,
        after !== undefined && after.kind !== 'veth',
      ]);
      writeCentred(canvas, { x, y: area.y, width }, styleOf(way, part) ?? 'bold', labelOf(way, part));
      writeCentred(canvas, { x, y: area.y + 3, width }, 'dim', part.detail, '');
    } else drawBox(canvas, way, part, { ...area, x, width }, isSolid);
    if (after && gap > 0) lanes(part.at, after.at, x + width, gap, [true, true]);
    x += width + gap;
  }
  const last = parts.at(-1);
  if (way.wire && !isFar && last) lanes(last.at, machine.at, x, area.x + area.width - x, [last.kind !== 'veth', false]);
}

function drawBox(canvas: Canvas, way: PodWay, part: Part, area: Area, isSolid: boolean): void {
  const inner = { x: area.x + 1, y: area.y + 1, width: area.width - 2 };
  const isEnd = part.at === 'caller' || part.at === 'target';
  const state = way.acting === part.at ? 'notice' : way.fault === part.at ? 'failure' : isEnd ? 'success' : undefined;
  const solid = isSolid && !part.isMissing ? state : undefined;
  if (part.isMissing) drawEmptyPlace(canvas, area, 'bad');
  else if (solid) fill(canvas, area, solid);
  else canvas.frame(area.x, area.y, area.width, area.height);
  writeCentred(canvas, inner, solid ?? styleOf(way, part) ?? 'bold', labelOf(way, part));
  writeCentred(
    canvas,
    { ...inner, y: inner.y + 1 },
    solid ?? 'dim',
    part.kind === 'bridge' ? part.kind : part.detail,
    '',
  );
}
