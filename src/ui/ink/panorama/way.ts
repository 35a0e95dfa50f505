/** The top row of the panorama: the DNS, the visitor and the Service. */
import { glyphs } from '../../tutor/health.ts';
import { cells } from '../../tutor/line.ts';
import { isTrouble, type Panorama, type Service, type Wire } from '../../tutor/panorama/panorama.ts';
import { healthStyle, type Style } from '../theme.ts';
import { drawBlock, writeCentred } from './blocks.ts';
import type { RowSpace, Sketch } from './sketch.ts';

/** `DNS ◂─ by name ─ visitor ─ by IP ─▸ Service`, and the Service's wires down to the pods. */
export function drawWay(sketch: Sketch, panorama: Panorama, { x, y, width }: RowSpace, hasWires: boolean): void {
  const { canvas, wires, words } = sketch;
  const { dns, service, visitor } = panorama;
  const at = (share: number) => x + Math.round(share * width);
  const [names, caller, address, target] = [at(0.12), at(0.345), at(0.45), at(0.58)];
  const arrow = (from: number, to: number, text: string, style: Style, isDashed = false) => {
    const space = { x: Math.min(from, to), y, width: Math.abs(to - from) + 1 };
    canvas.write(space.x, y, (isDashed ? '╌' : '─').repeat(space.width), style);
    writeCentred(canvas, space, isDashed ? 'failure' : style, ` ${text} `, text);
    canvas.put(to, y, isDashed ? '✗' : to < from ? '◂' : '▸', style);
  };
  if (dns) {
    const texts = dns.isRemoved ? [words.without(dns.name), dns.name] : [`${glyphs[dns.health]} ${dns.name}`];
    drawBlock(sketch, dns, { x, y, width: names - x, height: 1 }, ...texts);
    const fails = dns.isRemoved === true || dns.health === 'broken';
    if (visitor) arrow(caller - 2, names + 1, words.byName, fails ? 'bad' : dns.isLit ? 'good' : 'dim', fails);
  }
  if (visitor) {
    const space = { x: caller, y, width: address - caller };
    writeCentred(canvas, space, 'bold', visitor.name);
    sketch.places.set(visitor.key, space);
    if (service) arrow(address, target - 1, words.byAddress, service.isLit || dns?.isLit ? 'good' : 'dim');
  }
  const doors = new Map(wires);
  wires.clear();
  if (!service) return;
  drawService(sketch, service, { x: target, y, width: x + width - target });
  const isRed = (wire: Wire) => Number(isTrouble(wire));
  // Where two wires share cells, the one that works is drawn last.
  for (const wire of hasWires ? service.wires.toSorted((a, b) => isRed(b) - isRed(a)) : []) {
    const [door] = doors.get(wire.to) ?? [];
    if (!door) continue;
    const way = [{ x: target + 4, y }, { x: target + 4, y: y + 1 }, { x: door.x, y: y + 1 }, door];
    canvas.line(way, service.isLit ? healthStyle[wire.health] : 'border', isRed(wire) === 1);
    wires.set(wire.to, way);
    if (isTrouble(wire)) canvas.write(door.x - 1, door.y, ' ✗ ', 'failure');
  }
}

type Piece = readonly [text: string, style?: Style];

/** `( Service web ● 3 endpoints )`. Where room is short, a trouble keeps its words longer than the kind. */
function drawService({ canvas }: Sketch, service: Service, { x, y, width }: RowSpace): void {
  const { health, isLit, name, word } = service;
  const border = isTrouble(service) ? healthStyle[health] : 'accent';
  const pill = (kind: string, state: string): Piece[] => [
    ['( ', border],
    [kind],
    [name, 'bold'],
    [' '],
    [state, healthStyle[health]],
    [' )', border],
  ];
  const [sign, state] = [glyphs[health], `${glyphs[health]} ${word}`];
  const forms = [pill('Service ', state), isTrouble(service) ? pill('', state) : pill('Service ', sign)];
  const form = forms.find((pieces) => cells(pieces.map(([text]) => text).join('')) <= width) ?? pill('', sign);
  let column = x;
  for (const [text, style] of form) column += canvas.write(column, y, text, isLit ? style : 'dim', x + width - column);
}
