/** Visitors before a wall. Each has a wire of its own through the Service, which passes the door or ends on the wall. */
import type { Link, Thing, Visitor } from '../../../pictures/facts/thing.ts';
import { allPodsOf } from '../../../pictures/scene/by-owner/members.ts';
import type { Group, Tier } from '../../../pictures/scene/cluster-scene.ts';
import { type Block, boxed, keyed, largest, lines, stacked, widestOf, widthInEdge } from '../parts/block.ts';
import { detailRows } from '../parts/details.ts';
import { edgeOf, stateOf } from '../parts/look.ts';
import { isEmpty, separated, widthOf } from '../parts/phrase.ts';
import type { Area, Sheet } from '../parts/sheet.ts';
import { headingOf, pillOf, titleOf } from '../parts/things.ts';
import { reportOf, stripOf, visitorName } from '../parts/visitor.ts';
import { coreOf, drawWall } from './core.ts';
import type { Pen } from './pen.ts';
import { trunkWidth } from './pods-in-box.ts';
import { headed } from './station.ts';
import { linksBetween } from './wires.ts';

/** A visitor has a row for its name and its wire, and one for its answer. */
const rowsOfVisitor = 2;
const leastVisitorWidth = 18;
const stripLength = 4;
/** The cells for a wire before the Service, and after it. */
const gap = 3;
/** From the wall to the pods' box, and to the rules beside the wire that leads down to them. */
const indents = { core: 3, rules: 7 };
/** The wall and the box have two edges each. */
const edgeRows = 4;

interface Parts {
  readonly visitors: readonly Visitor[];
  readonly service: Thing;
  readonly wall: Thing;
  readonly tier: Tier;
}

/** @returns undefined unless the group is only visitors, the Service that they call and one walled workload, and fits the room */
export function waysToWall(group: Group, outer: Pen, height: number): Block | undefined {
  const parts = partsOf(group, outer);
  if (!parts) return undefined;
  const { service, tier, visitors, wall } = parts;
  const details = [...new Set(['rule', ...outer.scene.askedDetails] as const)];
  const brush = { ...outer, level: { ...outer.level, details, mostOfKind: 3 } };
  const rules = lines([stateOf(wall), ...detailRows(wall, brush)].filter((row) => !isEmpty(row)));
  const rulesHeight = Math.max(1, rules.height);
  const mostSeats = Math.min(outer.form.mostSeats, height - edgeRows - rulesHeight);
  const pen: Pen = { ...brush, form: { ...outer.form, pods: 'rows', mostSeats, hasSpareSeat: false, isBrief: false } };
  const core = coreOf({ ...tier, wall: undefined }, pen, 0);
  const callers = callersOf(visitors, pen);
  const stop = serviceOf(service, visitors.length, pen);
  const title = titleOf(wall, pen);
  const left = callers.width + stop.width + 2 * gap;
  const least = largest([indents.core + core.width + 2, indents.rules + rules.width + 2, widthInEdge(title)]);
  const block: Block = {
    width: left + least,
    widest: left + Math.max(least, indents.core + widestOf(core) + 2),
    height: Math.max(rulesHeight + core.height + 2, callers.height + 1),
    draw(sheet, { width, x, y }) {
      const area = { x: x + left, y, width: width - left, height: block.height };
      callers.draw(sheet, { x, y: y + 1, width: callers.width, height: callers.height });
      stop.draw(sheet, { x: x + callers.width + gap, y, width: stop.width, height: stop.height });
      const door = doorRowOf(parts, pen);
      drawWall(sheet, area, wall, pen, { title, door });
      rules.draw(sheet, { ...area, x: area.x + indents.rules, y: y + 1 });
      const inside = { x: area.x + indents.core, y: y + 1 + rulesHeight, width: area.width - indents.core - 2 };
      core.draw(sheet, { ...inside, height: core.height });
      wireVisitors(sheet, parts, area, y + (door ?? 1), pen);
    },
  };
  return mostSeats > 0 && block.width <= pen.width && block.height <= height ? block : undefined;
}

function partsOf({ entrance, frame, tiers, visitors }: Group, { form, outline }: Pen): Parts | undefined {
  const [tier] = tiers;
  const [service] = tier?.services ?? [];
  if (!tier?.wall || !service || frame || visitors.length === 0 || form.pods === 'tiles') return undefined;
  const { chains, owners, pods, services, sources, wall } = tier;
  const others = [entrance, tiers.slice(1), services.slice(1), sources, chains].flat();
  const isOneBox = owners.length + Math.min(1, pods.listed.length) === 1;
  const callees = visitors.flatMap(({ key }) => outline.leaving.get(key) ?? []).map(({ to }) => to);
  const callsOut = allPodsOf(tier).listed.some(({ key }) => outline.leaving.has(key));
  const isPlain = others.length === 0 && isOneBox && !callsOut && callees.every((key) => key === service.key);
  return isPlain ? { visitors, service, wall, tier } : undefined;
}

function callersOf(visitors: readonly Visitor[], pen: Pen): Block {
  const width = largest([leastVisitorWidth, ...visitors.map((visitor) => widthOf(visitorName(visitor, pen)))]);
  const blocks = visitors.flatMap((visitor) => {
    const strip = stripOf(visitor, stripLength);
    const report = reportOf(visitor, width - (isEmpty(strip) ? 0 : stripLength + 1), pen.scene.language);
    return [headed(visitor.key, visitorName(visitor, pen)), lines([separated([strip, report])])];
  });
  return { ...stacked(blocks), width };
}

/** For several visitors its pill is so high that each wire has a row in it. */
function serviceOf(service: Thing, count: number, pen: Pen): Block {
  const form = { isBrief: true, hasKind: true };
  if (count === 1) return stacked([lines([[]]), headed(service.key, pillOf(service, pen, form))]);
  const inside = lines(Array.from({ length: count * rowsOfVisitor - 1 }, () => []));
  return keyed(
    service.key,
    boxed({ edge: edgeOf(service, pen.scene), title: headingOf(service, pen, form, true), inside }),
  );
}

function stopOf({ key }: Visitor, { service, wall }: Parts, { scene }: Pen): Link | undefined {
  return linksBetween(scene.links, [service.key], [wall.key]).find(({ senders }) => senders?.includes(key) ?? true);
}

/** @returns the row of the first visitor that is let in, or else one that no wire has; undefined if the wall has no door */
function doorRowOf(parts: Parts, pen: Pen): number | undefined {
  const admitted = parts.visitors.findIndex((visitor) => !stopOf(visitor, parts, pen));
  if (admitted >= 0) return 1 + admitted * rowsOfVisitor;
  return parts.wall.details.some(({ word }) => word !== undefined) ? rowsOfVisitor : undefined;
}

function wireVisitors(sheet: Sheet, parts: Parts, wall: Area, doorY: number, pen: Pen): void {
  const { service, tier, visitors } = parts;
  const stop = sheet.areas.get(service.key);
  const way = pen.scene.trips.at(-1)?.way ?? [];
  const seats = allPodsOf(tier).listed.flatMap(({ key }) => {
    const seat = sheet.counted.has(key) ? undefined : sheet.areas.get(key);
    const links = linksBetween(pen.scene.links, [service.key], [key]);
    return seat && links.length > 0 ? { seat, links } : [];
  });
  for (const visitor of visitors) {
    const name = sheet.areas.get(visitor.key);
    const sent = linksBetween(pen.scene.links, [visitor.key], [service.key]);
    if (!name || !stop || sent.length === 0) continue;
    const { y } = name;
    const isPill = stop.height === 1;
    const arrival = { x: stop.x - (isPill ? 2 : 1), y };
    pen.wires.push({ links: sent, head: '▸', points: [{ x: name.x + name.width + 1, y }, arrival] });
    const start = { x: isPill ? stop.x + stop.width + 1 : stop.x, y };
    const stopped = stopOf(visitor, parts, pen);
    if (stopped) pen.wires.push({ links: [stopped], head: '▸', points: [start, { x: wall.x, y }] });
    const top = wall.y + 1;
    const throughDoor = [
      start,
      { x: wall.x - 2, y },
      { x: wall.x - 2, y: doorY },
      { x: wall.x + 1, y: doorY },
      { x: wall.x + 1, y: top },
    ];
    for (const { links, seat } of stopped ? [] : seats) {
      const x = seat.x - trunkWidth;
      pen.wires.push({
        links,
        // The visitors share their links to the pods, but not their wires.
        isTaken: [visitor.key, ...links.map(({ to }) => to)].every((key) => way.includes(key)),
        head: '▸',
        points: [...throughDoor, { x, y: top }, { x, y: seat.y }, { x: seat.x - 2, y: seat.y }],
      });
    }
  }
}
