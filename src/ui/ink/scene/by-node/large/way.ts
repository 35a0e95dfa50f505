/** The top row of the stage: the DNS, the visitor, and what it calls. */

import { isFault, isTrouble, type Link, type Thing, type Visitor } from '../../../../pictures/facts/thing.ts';
import { endsBetween, podCalledBy, wiresOf } from '../../../../pictures/scene/by-node/links.ts';
import { signOfThing } from '../../../../pictures/scene/by-node/signs.ts';
import { glyphs } from '../../../../words/health.ts';
import type { Point } from '../../../canvas.ts';
import { type Area, drawBlock, writeLabel } from '../../../shapes.ts';
import type { Style } from '../../../theme.ts';
import { stateStyles, styleOfRevision } from '../../parts/look.ts';
import type { Sketch } from '../sketch.ts';
import { isLit, lookOf } from './look.ts';
import type { Door } from './nodes.ts';

/** Where the DNS ends, the visitor begins and ends, and the entrance begins, as shares of the width. */
const columns = { beforeService: [0.12, 0.31, 0.46, 0.6], beforeRoute: [0.1, 0.15, 0.29, 0.34] };
const arrowWidth = 3;

/**
 * `DNS ◂─ by name ─ visitor ─ by IP ─▸ Service`
 * @returns the cell at which the Service's wires begin
 */
export function drawWay(sketch: Sketch, area: Area): Point {
  const { scene, sheet, words } = sketch;
  const { dns, entrances, visitors } = scene;
  const [[visitor], [whole = []]] = [visitors, entrances];
  const entrance = whole.slice(-2);
  const { x, y, width, height } = area;
  const pod = podCalledBy(scene, visitor);
  const client = pod ? undefined : visitor;
  const hasRoute = entrance.length > 1;
  const [names = 0, caller = 0, address = 0, target = 0] = columns[hasRoute ? 'beforeRoute' : 'beforeService'].map(
    (share) => x + Math.round(share * width),
  );
  const between = (from: number, to: number): Area => ({ x: from, y, width: to - from, height });
  const arrow = (from: number, to: number, text: string, style: Style) => {
    const space = { x: Math.min(from, to), y: y + Math.floor((height - 1) / 2), width: Math.abs(to - from) + 1 };
    sheet.write(space.x, space.y, (style === 'bad' ? '╌' : '─').repeat(space.width), style);
    if (!hasRoute) writeLabel(sheet, space, style, text);
    sheet.put(to, space.y, style === 'bad' ? '✗' : to < from ? '◂' : '▸', style);
  };
  const styleTo = (thing: Thing): Style => (isLit(thing, scene) && !isDown(thing) ? 'good' : 'dim');
  if (dns) {
    const texts = dns.isMissing ? [words.without(dns.name), dns.name] : [`${glyphs[dns.health]} ${dns.name}`];
    drawBlock(sheet, lookOf(dns, scene), between(x, names), ...texts);
    // A machine, whose key has no kind, does not ask the cluster's DNS.
    if (client?.key.includes('/')) arrow(caller - 1, names, words.byName, isDown(dns) ? 'bad' : styleTo(dns));
  }
  if (visitor) drawVisitor(sketch, visitor, between(caller, address));
  if (pod) sheet.write(address, y + Math.floor((height - 1) / 2), `▸ ${pod.name}`, 'dim', target - address - 1);
  const step = Math.floor((x + width + arrowWidth - target) / Math.max(1, entrance.length));
  let [before, end]: [Thing | undefined, number] = [client, address];
  for (const [index, thing] of entrance.entries()) {
    const left = target + index * step;
    if (before) arrow(end, left - 1, words.byAddress, endsBetween(scene, before, thing) ? 'bad' : styleTo(thing));
    [before, end] = [thing, left + step - arrowWidth];
    drawBlock(sheet, lookOf(thing, scene), between(left, end), ...textsOf(thing));
  }
  return { x: target + (entrance.length - 1) * step + 4, y: y + height - 1 };
}

function isDown({ health, isMissing }: Thing): boolean {
  return isMissing === true || health === 'broken';
}

/** The strip shows how the requests of a visitor that keeps sending go, so its block does not flash with each of them. */
function drawVisitor({ scene, sheet }: Sketch, visitor: Visitor, area: Area): void {
  const { isMissing, name, visits, word } = visitor;
  const isSending = visits.length > 0 && visits.at(-1)?.outcome !== 'silent' && !isMissing;
  const shown: Thing = isSending ? { ...visitor, health: 'good' } : visitor;
  const texts = isMissing || isFault(shown) ? [`${name} ${word}`, `${glyphs.broken} ${name}`] : [];
  drawBlock(sheet, lookOf(shown, scene), area, ...texts, name);
}

/** When room is short, a thing in trouble drops its kind before it drops its state. */
function textsOf(thing: Thing): string[] {
  const sign = signOfThing(thing);
  const [title, state] = [`${thing.kind} ${thing.name}`.trim(), `${sign} ${thing.word}`.trim()];
  const shorter = isTrouble(thing) || thing.isMissing ? `${thing.name} ${state}` : `${title} ${sign}`;
  return [`${title} ${state}`, shorter, `${thing.name} ${sign}`];
}

/** @param doors  by the key of a pod, where its wire enters its node */
export function drawWires({ scene, sheet, wires }: Sketch, start: Point, doors: ReadonlyMap<string, Door>): void {
  const service = scene.entrances[0]?.at(-1);
  const pods = scene.nodes.flatMap((node) => node.pods.listed);
  const isRed = (wire: Link) => Number(isTrouble(wire));
  // Where two wires share cells, the one that works is drawn last.
  for (const wire of wiresOf(scene).toSorted((a, b) => isRed(b) - isRed(a))) {
    const door = doors.get(wire.to);
    if (!door || !service) continue;
    const way = [start, { x: start.x, y: start.y + 1 }, { x: door.x, y: start.y + 1 }, door];
    const hue = styleOfRevision(pods.find(({ key }) => key === wire.to)?.revision);
    const style = isLit(service, scene) && !hue ? stateStyles[wire.health] : 'border';
    sheet.line(way, isTrouble(wire) ? stateStyles[wire.health] : style, isTrouble(wire));
    wires.set(wire.to, way);
    const [sign, signStyle] = wire.health === 'unknown' ? [' ? ', stateStyles.unknown] : ([' ✗ ', 'failure'] as const);
    if (isTrouble(wire)) sheet.write(door.x - 1, door.y - Number(door.isOnName), sign, signStyle);
  }
}
