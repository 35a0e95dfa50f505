/** The frame of a machine, and the style of a part. */
import { type Machine, type Part, type PodWay, shownContainers } from '../../../pictures/close-ups/pod-network/data.ts';
import { glyphs } from '../../../words/health.ts';
import { cells } from '../../../words/line.ts';
import type { Canvas, Point } from '../../canvas.ts';
import type { Area } from '../../shapes.ts';
import type { Style } from '../../theme.ts';

/** A packet that stays in its pod has that pod's frame, with the machine's name below. */
export function titlesOf({ fault, namespace }: PodWay, { at, caption, name }: Machine): [top: string, bottom: string] {
  if (namespace !== undefined) return [namespace, name];
  return [fault === at ? `${name} ${glyphs.broken}` : name, caption];
}

export function drawMachine(canvas: Canvas, way: PodWay, machine: Machine, area: Area): void {
  const { x, y, width, height } = area;
  const [top, bottom] = titlesOf(way, machine);
  const isBlamed = way.fault === machine.at;
  if (machine.state === 'on') canvas.frame(x, y, width, height);
  else canvas.line(cornersOf(area), machine.state === 'off' ? 'bad' : 'border', true);
  const style = way.acting === machine.at ? 'selected' : isBlamed ? 'bad' : 'bold';
  canvas.write(x + 1, y, ` ${top} `, style, width - 2);
  if (bottom !== '') canvas.write(x + 1, y + height - 1, ` ${bottom} `, 'dim', width - 2);
  const address = ` ${machine.address} `;
  if (machine.address !== '' && way.namespace === undefined && cells(top) + cells(address) + 8 <= width)
    canvas.write(x + width - 1 - cells(address), y, address, 'dim');
}

/** Once around the area. */
function cornersOf({ x, y, width, height }: Area): Point[] {
  const [right, bottom] = [x + width - 1, y + height - 1];
  return [
    { x, y },
    { x: right, y },
    { x: right, y: bottom },
    { x, y: bottom },
    { x, y },
  ];
}

export function labelOf(way: PodWay, part: Part): string {
  if (part.isMissing) return `${glyphs.broken} ${part.name}`;
  return [part.name, ...shownContainers(way, part).map((name) => `‹${name}›`)].join(' ');
}

export function styleOf({ acting, fault }: PodWay, { at, isMissing }: Part): Style | undefined {
  if (acting === at) return 'selected';
  if (isMissing || fault === at) return 'bad';
  return at === 'caller' || at === 'target' ? 'bold' : undefined;
}
