/** A tier: its Services above, its pods in the middle, and what they use at their sides. */

import type { Tier } from '../../../pictures/scene/cluster-scene.ts';
import { type Block, largest, noBlock, stacked, widestOf } from '../parts/block.ts';
import { detailRows } from '../parts/details.ts';
import { separated, twoSpaces, widthOf } from '../parts/phrase.ts';
import type { Area } from '../parts/sheet.ts';
import { coreOf, isCalled } from './core.ts';
import { dropsOf, stemOffset, wireServices } from './drops.ts';
import { foldersBlock } from './folders.ts';
import { keysOfCore } from './members.ts';
import type { Pen } from './pen.ts';
import { chainsOf, sideGap, sourcesOf, wireSides } from './sides.ts';
import { entriesAtPills, type Station, stopOf } from './station.ts';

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
  return rows + Number(rows > 0 && keys.length > 0 && form.hasBus && !tier.wall);
}

export function tierStation(tier: Tier, pen: Pen, { headHeight, indent }: TierPlace): Station {
  const isBelow = pen.form.sides === 'below';
  const head = servicesOf(tier, pen);
  const [sources, chains] = sidesOf(tier, pen);
  // Without a row for its wires, a box reaches below its Service.
  const reach = indent > 0 && !pen.form.hasBus ? indent + 2 * stemOffset : 0;
  const core = coreBeside(tier, pen, reach, chains.height);
  const left = sources.width + (sources.height > 0 && core.height + chains.height > 0 ? sideGap : 0);
  const right = chains.width + (chains.height > 0 && core.height > 0 ? sideGap : 0);
  const headLeft = head.height > 0 ? Math.max(indent, left) : indent;
  const coreIn = (area: Area): Area => {
    const width = Math.min(area.width - left - right, widestOf(core));
    return { x: area.x + left, y: area.y + headHeight, width, height: core.height };
  };
  const block: Block = {
    width: largest([headLeft + head.width, left + core.width + right]),
    widest: left + widestOf(core) + right,
    height: headHeight + largest([sources.height, core.height, chains.height]),
    draw(sheet, area) {
      const middle = coreIn(area);
      head.draw(sheet, { x: area.x + headLeft, y: area.y, width: area.width - headLeft, height: head.height });
      sources.draw(sheet, { ...middle, x: middle.x - left, width: sources.width });
      core.draw(sheet, middle);
      chains.draw(sheet, { ...middle, x: middle.x + middle.width + right - chains.width, width: chains.width });
      if (!isBelow && !tier.isOfFolders) wireSides(sheet, tier, middle, pen);
      wireServices(sheet, tier, middle, pen);
    },
  };
  const services = tier.services.map(({ key }) => key);
  return {
    block,
    callers: [...services, ...keysOfCore(tier)],
    targets: services.length > 0 ? services : keysOfCore(tier),
    isOpenAbove: headHeight > 0 && headHeightOf(tier, pen) === 0,
    exits: chains.height > 0 ? [] : keysOfCore(tier),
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

function sidesOf(tier: Tier, pen: Pen): readonly [sources: Block, chains: Block] {
  if (pen.form.sides === 'below') return [noBlock, noBlock];
  return tier.isOfFolders ? [noBlock, foldersBlock(tier, pen)] : [sourcesOf(tier, pen), chainsOf(tier, pen)];
}

/** Beside a higher chain, a spare seat costs no row. A deleted pod then has a place for the files that it has lost. */
function coreBeside(tier: Tier, pen: Pen, reach: number, height: number): Block {
  const core = coreOf(tier, pen, reach);
  if (core.height >= height || pen.form.hasSpareSeat) return core;
  const roomy = coreOf(tier, { ...pen, form: { ...pen.form, hasSpareSeat: true } }, reach);
  return roomy.height <= height && roomy.width <= core.width ? roomy : core;
}

/** `( Service menu ) picks app=menu`, one below the other. The pills are equally wide, and leave room for their common wire if there are several. */
function servicesOf(tier: Tier, pen: Pen): Block {
  const pills = tier.services.map((service) => stopOf(service, pen));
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
}
