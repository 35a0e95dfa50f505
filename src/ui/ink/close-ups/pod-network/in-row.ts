/** The smallest form: each machine has its parts in one row, and the answer runs along the lower edge. */
import {
  hasReached,
  type Machine,
  type Part,
  type Place,
  type PodWay,
} from '../../../pictures/close-ups/pod-network/data.ts';
import { glyphs } from '../../../words/health.ts';
import { cells } from '../../../words/line.ts';
import type { Canvas } from '../../canvas.ts';
import type { Area } from '../../shapes.ts';
import { drawMachine, labelOf, styleOf, titlesOf } from './frames.ts';
import { drawWireLane, endsWithin, type Span, strokeOf } from './lanes.ts';

const narrowestWire = 12;
const widestWire = 28;

interface Form {
  /** The cells between two parts. */
  readonly joint: number;
  readonly hasDetails: boolean;
}

export function drawMachinesInRow(canvas: Canvas, way: PodWay, area: Area): void {
  const { machines, wire } = way;
  const compact: Form = { joint: 1, hasDetails: false };
  const widthsIn = (form: Form) => machines.map((machine) => widthOf(way, machine, form));
  const spareIn = (form: Form) => widthsIn(form).reduce((left, width) => left - width, area.width);
  const forms = [area.height > 3, false].map((hasDetails) => ({ joint: 3, hasDetails }));
  const form = forms.find((each) => spareIn(each) >= (wire ? narrowestWire : 0)) ?? compact;
  const [near = 0, far = 0] = widthsIn(form);
  const width = Math.max(1, Math.min(widestWire, spareIn(form)));
  for (const [index, machine] of machines.entries()) {
    const box = index === 0 ? { ...area, width: near } : { ...area, x: area.x + near + width, width: far };
    drawMachine(canvas, way, machine, box);
    drawParts(canvas, way, machine, box, form);
  }
  if (!wire) return;
  const row = { x: area.x + near, y: area.y + 1, width };
  if (cells(wire.tunnel) <= width)
    canvas.write(row.x + Math.floor((width - cells(wire.tunnel)) / 2), area.y, wire.tunnel, 'dim');
  drawWireLane(canvas, way, 'there', row, true, wire.device);
  // A line that no answer has used would look like a part of the frames.
  if (hasReached(way, 'back', 'wire')) drawWireLane(canvas, way, 'back', { ...row, y: row.y + 1 }, true);
  for (const [direction, y] of [
    ['there', row.y],
    ['back', row.y + 1],
  ] as const) {
    const { reached, state } = way[direction];
    // A packet that has crossed the wire is lost inside the frame.
    const [left, right] = direction === 'there' ? [row.x, row.x + width + 1] : [row.x - 2, row.x + width - 1];
    if (state === 'lost' && reached === 'callerNode') canvas.put(left, y, glyphs.broken, 'bad');
    if (state === 'lost' && reached === 'targetNode') canvas.put(right, y, glyphs.broken, 'bad');
  }
}

function columnOf(way: PodWay, part: Part, { hasDetails }: Form): number {
  return Math.max(cells(labelOf(way, part)), hasDetails && part.kind !== 'bridge' ? cells(part.detail) : 0);
}

function chainWidthOf(way: PodWay, { parts }: Machine, form: Form): number {
  return parts.reduce((sum, part) => sum + columnOf(way, part, form) + form.joint, -form.joint);
}

function widthOf(way: PodWay, machine: Machine, form: Form): number {
  return 4 + Math.max(chainWidthOf(way, machine, form), ...titlesOf(way, machine).map(cells));
}

function drawParts(canvas: Canvas, way: PodWay, machine: Machine, box: Area, form: Form): void {
  const y = box.y + 1;
  const margin = Number(form.joint > 1);
  const join = (span: Span, from: number, to: number) => {
    const { sign, style } = strokeOf(way, 'there', span);
    canvas.write(from, y, sign.repeat(Math.max(0, to - from)), style);
    if (!way.wire && (endsWithin(way, 'there', span) || endsWithin(way, 'back', span)))
      canvas.put(from, y, glyphs.broken, 'bad');
  };
  const spare = box.width - 4 - chainWidthOf(way, machine, form);
  let x = box.x + 2 + (way.wire ? (machine.at === 'targetNode' ? spare : 0) : Math.floor(spare / 2));
  let last: { readonly at: Place; readonly end: number } | undefined =
    machine.at === 'targetNode' ? { at: machine.at, end: box.x + 1 - margin } : undefined;
  for (const part of machine.parts) {
    if (last) join([last.at, part.at], last.end + margin, x - margin);
    last = { at: part.at, end: x + canvas.write(x, y, labelOf(way, part), styleOf(way, part)) };
    if (form.hasDetails && part.kind !== 'bridge') canvas.write(x, y + 1, part.detail, 'dim');
    x += columnOf(way, part, form) + form.joint;
  }
  if (last && way.wire && machine.at === 'callerNode')
    join([last.at, machine.at], last.end + margin, box.x + box.width - 1);
}
