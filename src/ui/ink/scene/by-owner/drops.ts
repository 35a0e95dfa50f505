/** The wires that come down to the pods of a tier. */

import type { Link } from '../../../pictures/facts/thing.ts';
import { allPodsOf } from '../../../pictures/scene/by-owner/members.ts';
import type { Tier } from '../../../pictures/scene/cluster-scene.ts';
import type { Point } from '../../canvas.ts';
import { largest } from '../parts/block.ts';
import type { Area, Sheet } from '../parts/sheet.ts';
import { holdsBus } from './core.ts';
import { keysOfCore } from './members.ts';
import type { Pen } from './pen.ts';
import { trunkWidth } from './pods-in-box.ts';
import { linksBetween, type Wire } from './wires.ts';

/** A Service's wire begins this far from the left end of its pill. */
export const stemOffset = 8;

export function wireServices(sheet: Sheet, tier: Tier, core: Area, pen: Pen): void {
  const traffic = pen.scene.links.filter(({ kind }) => kind === 'traffic');
  const trunk = largest(
    tier.services.flatMap(({ key }) => sheet.areas.get(key) ?? []).map(({ width, x }) => x + width + 2),
  );
  for (const { key } of tier.services) {
    const pill = sheet.areas.get(key);
    if (!pill) continue;
    const isAlone = tier.services.length === 1;
    const links = linksBetween(traffic, [key], keysOfCore(tier));
    const landings = links.flatMap(({ to }) => landingOf(sheet, tier, core, to, pen));
    const stem = { x: isAlone ? stemOf(pill, landings) : trunk, y: pill.y };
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
export function dropsOf(sheet: Sheet, tier: Tier, core: Area, links: readonly Link[], stem: Point, pen: Pen): Wire[] {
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
    const endY = end[0]?.y ?? busY;
    // A door in the wall.
    if (tier.wall && pen.form.hasBus && endY > core.y) sheet.put(isInside ? stem.x : x, core.y, '╪', 'plain');
    const fan = isInside && endY < busY ? [{ x: stem.x, y: endY }] : [{ x: stem.x, y: busY }, { x, y: busY }, ...end];
    return { links: shared, head: end.length > 1 ? '▸' : '▾', points: [stem, ...fan] };
  });
}

/** @returns the last corners of a wire that comes from above */
function landingOf(sheet: Sheet, tier: Tier, core: Area, key: string, { form, level }: Pen): Point[] {
  const pod = allPodsOf(tier).listed.some((each) => each.key === key) ? sheet.areas.get(key) : undefined;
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
