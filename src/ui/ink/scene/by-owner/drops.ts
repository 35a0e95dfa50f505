/** The wires that come down to the pods of a tier. */

import type { Link, Owner } from '../../../pictures/facts/thing.ts';
import { allPodsOf } from '../../../pictures/scene/by-owner/members.ts';
import type { Tier } from '../../../pictures/scene/cluster-scene.ts';
import type { Point } from '../../canvas.ts';
import { largest } from '../parts/block.ts';
import type { Area, Sheet } from '../parts/sheet.ts';
import { doorOffset, mannerOf } from './core.ts';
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
    const door = tier.wall && core.x + doorOffset;
    const stem = { x: isAlone ? (door ?? stemOf(pill, landings)) : trunk, y: pill.y };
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

/** The wires from a point above the pods down to each pod. Pods that are only counted share one wire. */
export function dropsOf(sheet: Sheet, tier: Tier, core: Area, links: readonly Link[], stem: Point, pen: Pen): Wire[] {
  const passing = links.filter(({ to }) => to !== tier.wall?.key);
  const stopped = links.filter(({ to }) => to === tier.wall?.key);
  const busY = tier.wall ? core.y + 1 : Math.max(stem.y, pen.form.hasBus ? core.y - 1 : core.y);
  // The wall has one door. A wire that does not begin above it goes there first.
  const x = tier.wall ? core.x + doorOffset : stem.x;
  const start = [stem, { x, y: stem.y }];
  if (tier.wall && passing.length > 0) sheet.put(x, core.y, '╪', 'plain');
  const byEnd = new Map<string, { links: Link[]; end: Point[] }>();
  for (const link of passing) {
    const end = landingOf(sheet, tier, core, link.to, pen);
    const name = end.map((each) => `${each.x},${each.y}`).join();
    byEnd.set(name, { end, links: [...(byEnd.get(name)?.links ?? []), link] });
  }
  const wires = [...byEnd.values()].map(({ end, links: shared }): Wire => {
    const fan = [{ x, y: busY }, { x: end[0]?.x ?? x, y: busY }, ...end];
    return { links: shared, head: end.length > 1 ? '▸' : '▾', points: [...start, ...fan] };
  });
  const impact = [{ x, y: core.y }, ...(passing.length > 0 ? [{ x: x - 2, y: core.y }] : [])];
  return stopped.length > 0 ? [...wires, { links: stopped, head: '▾', points: [...start, ...impact] }] : wires;
}

/** @returns the last corners of a wire that comes from above */
function landingOf(sheet: Sheet, tier: Tier, core: Area, key: string, pen: Pen): Point[] {
  const holds = (box: Pick<Owner, 'owners' | 'pods'>) => allPodsOf(box).listed.some((pod) => pod.key === key);
  const seat = holds(tier) ? sheet.areas.get(key) : undefined;
  if (!seat) {
    const owners = tier.owners.flatMap((owner) => [...owner.owners, owner]);
    const owner = owners.find((each) => sheet.areas.has(each.key) && (each.key === key || holds(each)));
    const { x, y } = sheet.areas.get(owner?.key ?? '') ?? (tier.wall ? { x: core.x + 2, y: core.y + 1 } : core);
    return [{ x: x + 2, y }];
  }
  const { width, x, y } = seat;
  const manner = mannerOf(tier, pen);
  if (manner !== 'rows') return [{ x: manner === 'tiles' ? x + Math.floor(width / 2) : x, y: y - 1 }];
  return [
    { x: x - trunkWidth, y },
    { x: x - 2, y },
  ];
}
