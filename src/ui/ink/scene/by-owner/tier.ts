/** A tier: its Services above, its pods in the middle, what they use at their sides, and the wires between these. */

import type { Link } from '../../../pictures/facts/thing.ts';
import type { Tier } from '../../../pictures/scene/cluster-scene.ts';
import type { Point } from '../../canvas.ts';
import { type Block, largest, noBlock, stacked, widestOf } from '../parts/block.ts';
import { detailRows } from '../parts/details.ts';
import { separated, twoSpaces, widthOf } from '../parts/phrase.ts';
import type { Area, Sheet } from '../parts/sheet.ts';
import { pillOf } from '../parts/things.ts';
import { coreOf, holdsBus, isCalled } from './core.ts';
import { allPodsOf, keysOfCore, podsOfTier } from './members.ts';
import { once, type Pen } from './pen.ts';
import { trunkWidth } from './pods-in-box.ts';
import { chainsOf, sideGap, sidesBelow, sourcesOf, wireSides } from './sides.ts';
import { entriesAtPills, type Station } from './station.ts';
import { linksBetween, type Wire } from './wires.ts';

/** A Service's wire begins this far from the left end of its pill. */
const stemOffset = 8;

export interface TierPlace {
  /** The cells at the start of its first row that the visitor and the entrance take. */
  readonly indent: number;
  /** Its pods begin no higher, so that they are level with those of its neighbours. */
  readonly headHeight: number;
}

/** The rows above the pods. A tier that is called without a Service has an empty one for that wire. */
export function headHeightOf(tier: Tier, pen: Pen): number {
  const { form } = pen;
  const keys = keysOfCore(tier);
  const rows = tier.services.length || Number(isCalled(tier, pen));
  return rows + Number(rows > 0 && keys.length > 0 && form.hasBus && !holdsBus(tier, pen));
}

export function tierStation(tier: Tier, pen: Pen, { headHeight, indent }: TierPlace): Station {
  const isBelow = pen.form.sides === 'below';
  const head = servicesOf(tier, pen);
  const core = coreOf(tier, pen);
  const [sources, chains] = isBelow ? [noBlock, noBlock] : [sourcesOf(tier, pen), chainsOf(tier, pen)];
  const below = isBelow ? sidesBelow(tier, pen) : noBlock;
  const left = sources.width + (sources.height > 0 && core.height + chains.height > 0 ? sideGap : 0);
  const right = chains.width + (chains.height > 0 && core.height > 0 ? sideGap : 0);
  const headLeft = head.height > 0 ? Math.max(indent, left) : indent;
  const coreIn = (area: Area): Area => {
    const room = area.width - left - right;
    const width = Math.min(room, widestOf(core));
    // A narrow box stands below its Service, and not below the visitor.
    const stem = headLeft - left + stemOffset;
    const shift = stem + stemOffset < width ? 0 : Math.max(0, Math.min(room - width, stem - Math.floor(width / 2)));
    return { x: area.x + left + (indent > 0 ? shift : 0), y: area.y + headHeight, width, height: core.height };
  };
  const block: Block = {
    width: largest([headLeft + head.width, left + core.width + right, below.width]),
    widest: left + widestOf(core) + right,
    height: headHeight + largest([sources.height, core.height + below.height, chains.height]),
    draw(sheet, area) {
      const middle = coreIn(area);
      head.draw(sheet, { x: area.x + headLeft, y: area.y, width: area.width - headLeft, height: head.height });
      sources.draw(sheet, { ...middle, x: middle.x - left, width: sources.width });
      core.draw(sheet, middle);
      chains.draw(sheet, { ...middle, x: middle.x + middle.width + right - chains.width, width: chains.width });
      below.draw(sheet, {
        ...area,
        x: Math.min(middle.x, area.x + area.width - below.width),
        y: middle.y + core.height,
      });
      if (!isBelow) wireSides(sheet, tier, middle, pen);
      wireServices(sheet, tier, middle, pen);
    },
  };
  const services = tier.services.map(({ key }) => key);
  return {
    block,
    callers: [...services, ...keysOfCore(tier)],
    targets: services.length > 0 ? services : keysOfCore(tier),
    isOpenAbove: headHeight > 0 && headHeightOf(tier, pen) === 0,
    isShut: chains.height > 0 || core.height === 0,
    exit(sheet, area) {
      const { height, width, x, y } = coreIn(area);
      const side = { x: x + width - 1, y: y + Math.min(1, height - 1) };
      return sheet.hasLine(side) ? side : { ...side, x: side.x + 1 };
    },
    entries(sheet, area, links) {
      if (services.length > 0) return entriesAtPills(sheet, area, links);
      const middle = coreIn(area);
      return dropsOf(sheet, tier, middle, links, { x: Math.max(middle.x + 2, area.x + indent), y: area.y }, pen);
    },
  };
}

/** `( Service menu ) picks app=menu`, one below the other. The pills are equally wide, and leave room for their common wire if there are several. */
function servicesOf(tier: Tier, pen: Pen): Block {
  return once(pen, tier, ['services', pen.form.isBrief], () => {
    const pills = tier.services.map((service) => pillOf(service, pen, pen.form));
    const pillWidth = largest(pills.map(widthOf)) + (pills.length > 1 ? 3 : 0);
    return stacked(
      tier.services.map((service, index): Block => {
        const [pill = [], details] = [pills[index], separated(detailRows(service, pen), twoSpaces)];
        return {
          width: pillWidth + (details.length > 0 ? widthOf(details) + 1 : 0),
          height: 1,
          draw(sheet, { x, y }) {
            sheet.phrase(x, y, pill);
            sheet.phrase(x + pillWidth + 1, y, details);
            sheet.areas.set(service.key, { x, y, width: widthOf(pill), height: 1 });
          },
        };
      }),
    );
  });
}

function wireServices(sheet: Sheet, tier: Tier, core: Area, pen: Pen): void {
  const traffic = pen.scene.links.filter(({ kind }) => kind === 'traffic');
  const trunk = largest(
    tier.services.flatMap(({ key }) => sheet.areas.get(key) ?? []).map(({ width, x }) => x + width + 2),
  );
  for (const { key } of tier.services) {
    const pill = sheet.areas.get(key);
    if (!pill) continue;
    const isAlone = tier.services.length === 1;
    const links = linksBetween(traffic, [key], keysOfCore(tier));
    const stem = {
      x: isAlone
        ? stemOf(
            pill,
            links.flatMap(({ to }) => landingOf(sheet, tier, core, to, pen)),
          )
        : trunk,
      y: pill.y,
    };
    const start = isAlone ? [] : [{ x: trunk - 1, y: pill.y }];
    for (const wire of dropsOf(sheet, tier, core, links, stem, pen))
      pen.wires.push({ ...wire, points: [...start, ...wire.points] });
  }
}

/** A wire that would bend twice within a few cells runs straight down. */
function stemOf({ width, x }: Area, landings: readonly Point[]): number {
  const usual = x + Math.min(Math.floor(width / 2), stemOffset);
  const columns = [...new Set(landings.map((each) => each.x))].filter((each) => each > x && each < x + width - 1);
  const isOnly = landings.every((each) => each.x === landings[0]?.x || each.x === (landings[0]?.x ?? 0) + 1);
  return columns.find((column) => isOnly || Math.abs(column - usual) <= 2) ?? usual;
}

/** The wires from a point above the pods down to each pod. Pods that are only counted share one wire to their box. */
function dropsOf(sheet: Sheet, tier: Tier, core: Area, links: readonly Link[], stem: Point, pen: Pen): Wire[] {
  const isInside = holdsBus(tier, pen) && stem.x > core.x + 1 && stem.x < core.x + core.width - 2;
  const busY = isInside ? core.y + 1 : Math.max(stem.y, pen.form.hasBus ? core.y - 1 : core.y);
  const byEnd = new Map<string, { links: Link[]; end: Point[] }>();
  for (const link of links) {
    const end = landingOf(sheet, tier, core, link.to, pen);
    const name = end.map(({ x, y }) => `${x},${y}`).join();
    byEnd.set(name, { end, links: [...(byEnd.get(name)?.links ?? []), link] });
  }
  return [...byEnd.values()].map(({ end, links: shared }) => {
    const x = end[0]?.x ?? stem.x;
    // A door in the wall.
    const endY = end[0]?.y ?? busY;
    if (tier.wall && pen.form.hasBus && endY > core.y) sheet.put(isInside ? stem.x : x, core.y, '╪', 'plain');
    const fan = isInside && endY < busY ? [{ x: stem.x, y: endY }] : [{ x: stem.x, y: busY }, { x, y: busY }, ...end];
    return { links: shared, head: end.length > 1 ? '▸' : '▾', points: [stem, ...fan] };
  });
}

/** @returns the last corners of a wire that comes from above */
function landingOf(sheet: Sheet, tier: Tier, core: Area, key: string, { form, level }: Pen): Point[] {
  const pod = podsOfTier(tier).some((each) => each.key === key) ? sheet.areas.get(key) : undefined;
  if (!pod) {
    const owners = tier.owners
      .flatMap((owner) => [...owner.owners, owner])
      .filter((owner) => sheet.areas.has(owner.key));
    const owner = owners.find((each) => each.key === key || allPodsOf(each).listed.some((pod) => pod.key === key));
    const { x, y } = sheet.areas.get(owner?.key ?? '') ?? core;
    return [{ x: x + 2, y: owner || tier.wall || !form.hasBus ? y : y - 1 }];
  }
  const { width, x, y } = pod;
  if (form.pods === 'rows' && level.pods === 'names')
    return [
      { x: x - trunkWidth, y },
      { x: x - 2, y },
    ];
  const isCard = sheet.hasLine(pod);
  const isInBox = sheet.hasLine({ x, y: y - 1 });
  if (!isCard) return [{ x: form.pods === 'tiles' ? x + Math.floor(width / 2) : x, y: y - 1 }];
  if (isInBox) return [{ x: x + 2, y: y - 1 }];
  const free = Array.from({ length: width - 2 }, (_, at) => ({ x: x + 1 + at, y })).filter((cell) =>
    sheet.hasLine(cell),
  );
  return [free[1] ?? free[0] ?? pod];
}
