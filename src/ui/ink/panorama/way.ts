/** The top row of the panorama: the DNS, the visitor and the Service. */

import { isDown, isFault, isTrouble, type Panorama, type Wire } from '../../pictures/panorama/panorama.ts';
import { glyphs } from '../../words/health.ts';
import type { Point } from '../canvas.ts';
import { type Area, drawBlock, writeLabel } from '../shapes.ts';
import { healthStyle, type Style } from '../theme.ts';
import type { Sketch } from './sketch.ts';

/**
 * `DNS ◂─ by name ─ visitor ─ by IP ─▸ Service`, and the Service's wires down to the pods.
 * @param wireRows  the rows between the Service and the nodes
 */
export function drawWay(sketch: Sketch, panorama: Panorama, area: Area, wireRows: number): void {
  const { canvas, wires, words } = sketch;
  const { dns, service, visitor } = panorama;
  const { x, y, width, height } = area;
  const at = (share: number) => x + Math.round(share * width);
  const [names, caller, address, target] = [at(0.12), at(0.31), at(0.46), at(0.6)];
  const between = (from: number, to: number): Area => ({ x: from, y, width: to - from, height });
  const arrow = (from: number, to: number, text: string, style: Style) => {
    const space = { x: Math.min(from, to), y: y + Math.floor((height - 1) / 2), width: Math.abs(to - from) + 1 };
    canvas.write(space.x, space.y, (style === 'bad' ? '╌' : '─').repeat(space.width), style);
    writeLabel(canvas, space, style, text);
    canvas.put(to, space.y, style === 'bad' ? '✗' : to < from ? '◂' : '▸', style);
  };
  if (dns) {
    const texts = dns.isRemoved ? [words.without(dns.name), dns.name] : [`${glyphs[dns.health]} ${dns.name}`];
    drawBlock(canvas, dns, between(x, names), ...texts);
    if (visitor) arrow(caller - 1, names, words.byName, isDown(dns) ? 'bad' : dns.isLit ? 'good' : 'dim');
  }
  if (visitor) {
    const { name, word } = visitor;
    const texts = isDown(visitor) || isFault(visitor) ? [`${name} ${word}`, `${glyphs.broken} ${name}`] : [];
    drawBlock(canvas, visitor, between(caller, address), ...texts, name);
    if (service) arrow(address, target - 1, words.byAddress, isDown(service) ? 'dim' : service.isLit ? 'good' : 'dim');
  }
  const doors = new Map(wires);
  wires.clear();
  if (!service) return;
  const sign = service.isRemoved ? glyphs.broken : glyphs[service.health];
  const [kind, state] = [`Service ${service.name}`, `${sign} ${service.word}`];
  // When room is short, a Service in trouble drops the word "Service" before it drops its state.
  const shorter = isTrouble(service) || service.isRemoved ? `${service.name} ${state}` : `${kind} ${sign}`;
  drawBlock(canvas, service, between(target, x + width), `${kind} ${state}`, shorter, `${service.name} ${sign}`);
  if (wireRows > 0) drawWires(sketch, service, { x: target + 4, y: y + height - 1 }, doors);
}

/** @param doors  where the wire to each pod enters its node */
function drawWires(
  { canvas, wires }: Sketch,
  service: NonNullable<Panorama['service']>,
  start: Point,
  doors: Sketch['wires'],
): void {
  const isRed = (wire: Wire) => Number(isTrouble(wire));
  // Where two wires share cells, the one that works is drawn last.
  for (const wire of service.wires.toSorted((a, b) => isRed(b) - isRed(a))) {
    const [door] = doors.get(wire.to) ?? [];
    if (!door) continue;
    const way = [start, { x: start.x, y: start.y + 1 }, { x: door.x, y: start.y + 1 }, door];
    canvas.line(way, service.isLit ? healthStyle[wire.health] : 'border', isTrouble(wire));
    wires.set(wire.to, way);
    if (isTrouble(wire)) canvas.write(door.x - 1, door.y, ' ✗ ', 'failure');
  }
}
