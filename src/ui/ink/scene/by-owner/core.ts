/** The middle of a tier: its workloads and its pods without an owner, inside the wall of a policy. */
import type { Detail, Owner, Pod, Thing } from '../../../pictures/facts/thing.ts';
import type { Tier } from '../../../pictures/scene/cluster-scene.ts';
import { type Block, beside, lines, noBlock, stacked, widestOf, widthInEdge, writeInEdge } from '../parts/block.ts';
import { detailRows } from '../parts/details.ts';
import { edgeOf } from '../parts/look.ts';
import { dot, flowed, type Phrase, separated, span, widthOf } from '../parts/phrase.ts';
import type { Area, Sheet } from '../parts/sheet.ts';
import { headingOf } from '../parts/things.ts';
import { keysOfCore } from './members.ts';
import { ownerBox } from './owner-box.ts';
import type { Pen } from './pen.ts';
import { podsBlock, type Seating } from './pods-in-box.ts';

/** Of a wall, with its doors. */
const longestLabel = 48;
/** The door is this far from the left end of its wall, above the first pod. */
export const doorOffset = 4;

export function isCalled(tier: Tier, { outline }: Pen): boolean {
  return keysOfCore(tier).some((key) => outline.called.has(key));
}

/** Whether the wires from its Services fan out inside its wall, so that only one of them crosses it. */
function holdsBus({ services, wall }: Tier, { form }: Pen): boolean {
  return form.hasBus && services.length > 0 && wall !== undefined;
}

/** A wire from the side reaches a single pod only in its own row. */
export function mannerOf(tier: Tier, pen: Pen): Seating['manner'] {
  const { chains, hasOwnClaims, owners, pods, services, sources } = tier;
  const manner = pen.form.pods;
  if (manner !== 'byWires') return hasOwnClaims && pen.form.sides !== 'below' ? 'rows' : manner;
  const isUsed = sources.length > 0 || chains.some(([first]) => first?.shape === 'claim');
  const isShared = owners.length > 0 || pods.total > 1;
  return hasOwnClaims || (isUsed && isShared && services.length === 0) ? 'rows' : 'columns';
}

/** @param reach  where there is room, a single box is at least this wide */
export function coreOf(tier: Tier, pen: Pen, reach: number): Block {
  const { chains, owners, pods, services, sources, wall } = tier;
  const manner = { manner: mannerOf(tier, pen), isWired: services.length > 0 || isCalled(tier, pen) };
  const planned = Math.max(pods.total, pods.listed.length);
  const loose = planned > 0 ? podsBlock(pods, pen, { ...manner, planned, hasGroup: true, hasRevision: true }) : noBlock;
  // Pods without a box stand level with those in one, below the heads of their wires.
  const isLowered = planned > 0 && (manner.isWired || owners.length + chains.length + sources.length > 0);
  const boxes = ownersOf(tier).map((owner) =>
    ownerBox(owner, pen, manner, owners.length + planned > 1 ? 0 : wall ? longestLabel : reach),
  );
  const core = beside([...boxes, isLowered ? stacked([lines([[]]), loose]) : loose], planned > 0 ? 2 : 1);
  if (!wall) return core;
  // In a low room, a Service takes the row of the lower edge.
  const isClosed = pen.form.hasBus || services.length === 0;
  return walled(wall, holdsBus(tier, pen) ? stacked([lines([[]]), core]) : core, pen, isClosed);
}

/** Where a pod's own claim stands in its row, a mount need not name it, and leaves its room to the word of a pod that is not Ready. */
function ownersOf({ chains, hasOwnClaims, owners }: Tier): readonly Owner[] {
  if (!hasOwnClaims) return owners;
  const isBeside = ({ kind, value }: Detail) => kind === 'mount' && chains.some(([claim]) => claim?.name === value);
  const shortened = (pod: Pod): Pod => ({
    ...pod,
    details: pod.details.flatMap((detail) =>
      !isBeside(detail) ? detail : pod.lifecycle === 'ready' ? { ...detail, value: '' } : [],
    ),
  });
  return owners.map((owner) => ({ ...owner, pods: { ...owner.pods, listed: owner.pods.listed.map(shortened) } }));
}

/**
 * A double line around the pods. Requests come from above, so its rules stand there, beside the door; those that are too long stand below the pods.
 * Without a row for its lower edge, its name stands in the upper one.
 */
function walled(wall: Thing, core: Block, pen: Pen, isClosed: boolean): Block {
  const title = headingOf(wall, pen, pen.form);
  const rules = detailRows(wall, pen);
  const upper = (own: readonly Phrase[]) => separated([isClosed ? [] : title, ...own], dot);
  const isInEdge = widthOf(upper(rules)) <= longestLabel;
  const label = upper(isInEdge ? rules : []);
  const inside = stacked([core, lines(isInEdge ? [] : flowed(rules, Math.max(core.width, widthOf(title)), dot))]);
  const height = inside.height + 1 + Number(isClosed);
  return {
    width: Math.max(inside.width + 4, doorOffset + widthInEdge(label), widthInEdge(title)),
    widest: widestOf(inside) + 4,
    height,
    draw(sheet, area) {
      const { width, x, y } = area;
      drawWall(sheet, { ...area, height }, wall, pen, { isOpenBelow: !isClosed });
      writeInEdge(sheet, { ...area, x: x + doorOffset }, label);
      if (isClosed) writeInEdge(sheet, { ...area, y: y + height - 1 }, title);
      inside.draw(sheet, { x: x + 2, y: y + 1, width: width - 4, height: inside.height });
    },
  };
}

interface WallForm {
  /** In the upper edge. */
  readonly title?: Phrase;
  /** The row of a gap in its left side, counted from its upper edge. */
  readonly door?: number | undefined;
  readonly isOpenBelow?: boolean;
}

export function drawWall(sheet: Sheet, area: Area, wall: Thing, { scene }: Pen, form: WallForm): void {
  const { door, isOpenBelow, title = [] } = form;
  const { height, width, x, y } = area;
  const { style } = edgeOf(wall, scene, 'plain');
  const [side, line] = wall.isMissing ? ['┆', '╌'] : ['║', '═'];
  const edge = (ends: string) => [span(ends[0] + line.repeat(width - 2) + ends[1], style)];
  for (let down = 1; down < height; down++) {
    if (down !== door) sheet.put(x, y + down, side, style);
    sheet.put(x + width - 1, y + down, side, style);
  }
  sheet.phrase(x, y, edge('╔╗'));
  if (!isOpenBelow) sheet.phrase(x, y + height - 1, edge('╚╝'));
  writeInEdge(sheet, area, title);
  sheet.areas.set(wall.key, area);
}
