/** The middle of a tier: its workloads and its pods without an owner, inside the wall of a policy. */
import type { Pod, Thing } from '../../../pictures/facts/thing.ts';
import type { Tier } from '../../../pictures/scene/cluster-scene.ts';
import {
  type Block,
  beside,
  keyed,
  lines,
  noBlock,
  stacked,
  widestOf,
  widthInEdge,
  writeInEdge,
} from '../parts/block.ts';
import { detailRows } from '../parts/details.ts';
import { edgeOf } from '../parts/look.ts';
import { flowed, separated, span, wideGap } from '../parts/phrase.ts';
import { statusOf, titleOf } from '../parts/things.ts';
import { allPodsOf, ownerBox } from './owner-box.ts';
import { once, type Pen } from './pen.ts';
import { podsBlock } from './pods-in-box.ts';

export function podsOfTier({ owners, pods }: Tier): Pod[] {
  return [...owners.flatMap((owner) => allPodsOf(owner).listed), ...pods.listed];
}

const keysByTier = new WeakMap<Tier, readonly string[]>();

/** The keys at which a link to the tier's pods can begin or end. */
export function keysOfCore(tier: Tier): readonly string[] {
  const things = () => [tier.wall ?? [], tier.owners, tier.owners.flatMap(({ owners }) => owners), podsOfTier(tier)];
  const keys =
    keysByTier.get(tier) ??
    things()
      .flat()
      .map(({ key }) => key);
  keysByTier.set(tier, keys);
  return keys;
}

/** Whether the wires fan out inside the wall or the Deployment's frame, so that only one of them crosses it. */
export function holdsBus({ owners, pods, services, wall }: Tier, { form }: Pen): boolean {
  const isOneFrame = form.nest === 'frame' && owners.length === 1 && owners[0]?.owners.length !== 0 && pods.total === 0;
  return form.hasBus && services.length > 0 && (wall !== undefined || isOneFrame);
}

export function coreOf(tier: Tier, pen: Pen): Block {
  const { hasBus, hasSpare, isBrief, nest, pods } = pen.form;
  return once(pen, tier, ['core', pods, nest, isBrief, hasSpare, tier.wall ? hasBus : holdsBus(tier, pen)], () => {
    const keys = keysOfCore(tier);
    const isWired =
      tier.services.length > 0 || pen.scene.links.some(({ kind, to }) => kind === 'traffic' && keys.includes(to));
    const hasLoose = tier.pods.total > 0 || tier.pods.listed.length > 0;
    const loose = hasLoose
      ? podsBlock(tier.pods, pen, { isWired, isLoose: true, hasGroup: true, hasRevision: true })
      : noBlock;
    const hasBusRow = holdsBus(tier, pen);
    const core = beside([...tier.owners.map((owner) => ownerBox(owner, pen, isWired, hasBusRow && !tier.wall)), loose]);
    return tier.wall ? walled(tier.wall, hasBusRow ? stacked([lines([[]]), core]) : core, pen) : core;
  });
}

/** A double line around the pods. Its rules are the doors, and stand inside its lower edge. */
function walled(wall: Thing, core: Block, pen: Pen): Block {
  const { form, scene } = pen;
  const label = separated([titleOf(wall, pen, form), statusOf(wall, pen, form)]);
  const doors = flowed(detailRows(wall, pen), Math.max(core.width, widthInEdge(label)), wideGap);
  const inside = stacked([core, lines(doors)]);
  const top = form.hasBus ? 1 : 0;
  const { style } = edgeOf(wall, scene, 'plain');
  return keyed(wall.key, {
    width: Math.max(inside.width + 4, widthInEdge(label)),
    widest: widestOf(inside) + 4,
    height: inside.height + top + 1,
    draw(sheet, area) {
      const { width, x, y } = area;
      const bottom = y + inside.height + top;
      for (let row = y; row < bottom; row++)
        for (const column of [x, x + width - 1]) sheet.put(column, row, '║', style);
      if (form.hasBus) sheet.phrase(x, y, [span(`╔${'═'.repeat(width - 2)}╗`, style)]);
      sheet.phrase(x, bottom, [span(`╚${'═'.repeat(width - 2)}╝`, style)]);
      writeInEdge(sheet, { ...area, y: bottom }, label);
      inside.draw(sheet, { x: x + 2, y: y + top, width: width - 4, height: inside.height });
    },
  });
}
