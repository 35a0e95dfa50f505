/** What the pods of a tier use: sources on their left and chains on their right, or both below them. */

import { isTrouble, type Link, type Thing, unrevealed } from '../../../pictures/facts/thing.ts';
import { allPodsOf } from '../../../pictures/scene/by-owner/members.ts';
import type { Tier } from '../../../pictures/scene/cluster-scene.ts';
import type { Point } from '../../canvas.ts';
import { type Block, keyed, largest, lines, stacked, total } from '../parts/block.ts';
import { detailRows, hanging } from '../parts/details.ts';
import { type Brush, stateOf } from '../parts/look.ts';
import { flowed, isEmpty, type Phrase, separated, span, widthOf } from '../parts/phrase.ts';
import type { Area, Sheet } from '../parts/sheet.ts';
import { cardOf, isRound, kindOf, pillOf, type ThingForm } from '../parts/things.ts';
import { partWordsIn } from '../parts/words.ts';
import { mannerOf } from './core.ts';
import { keysOfCore } from './members.ts';
import type { Pen } from './pen.ts';
import { arrowOf, linksBetween, type Wire } from './wires.ts';

/** The cells of a wire between two things, with a space at each end. */
export const sideGap = 5;
const widestDetail = 34;

/** A setting or a plain box says little without its kind, so it keeps it. */
function formOf(thing: Thing, { form }: Pen): ThingForm {
  return { isBrief: form.isBrief && (isRound(thing) || thing.shape === 'volume') };
}

/** Its wires run in its second row, and end at the area of its key. */
function sideOf(thing: Thing, pen: Pen): Block {
  const form = { ...formOf(thing, pen), widest: widestDetail };
  const details = detailRows(thing, pen, widestDetail);
  const isStack = pen.form.sides === 'stacks';
  // A file or a setting keeps its card while it is missing or invalid, so that the picture holds still when that changes.
  const isPlace = (thing.isMissing || isTrouble(thing)) && (thing.shape === 'file' || thing.shape === 'setting');
  if (isPlace || (!isRound(thing) && details.length > 0))
    return cardOf(thing, pen, { ...form, isBrief: isStack && form.isBrief });
  // What a user asks for is too long for its pill.
  const request = thing.shape === 'user' && thing.word !== '' ? [requestOf(thing)] : [];
  const shown: Thing = request.length > 0 ? { ...thing, ...unrevealed } : thing;
  const pill = pillOf(shown, pen, { ...form, isBrief: isStack || form.isBrief });
  const block = lines([
    isStack ? [span(kindOf(thing), 'dim')] : [],
    pill,
    ...request,
    ...details.map((row) => hanging(row)),
  ]);
  return {
    ...block,
    draw(sheet, area) {
      block.draw(sheet, area);
      sheet.areas.set(thing.key, { ...area, width: widthOf(pill), height: block.height });
    },
  };
}

function requestOf(user: Thing): Phrase {
  return user.health === 'good' ? [span(`✓ ${user.word}`, 'good')] : stateOf(user);
}

export function sourcesOf(tier: Tier, pen: Pen): Block {
  return stacked(tier.sources.map((source) => sideOf(source, pen)));
}

export function chainsOf(tier: Tier, pen: Pen): Block {
  const { chains, hasOwnClaims } = tier;
  if (hasOwnClaims) return claimsInRows(chains.flat(), pen);
  const [claim, disk, third] = chains.flat();
  const isNarrow = pen.form.sides === 'stacks' && !pen.form.isBrief;
  if (isNarrow && chains.length === 1 && claim?.shape === 'claim' && disk && !third)
    return claimAboveDisk(claim, disk, pen);
  return stacked(chains.map((chain) => chainOf(chain, pen)));
}

/** The only claim of a tier stands above its volume or its StorageClass. The pods then have the width for their files. */
function claimAboveDisk(claim: Thing, disk: Thing, pen: Pen): Block {
  const pill = pillOf(claim, pen);
  const isCard = disk.shape === 'volume';
  const below = isCard ? cardOf(disk, pen, { widest: widestDetail }) : keyed(disk.key, lines([pillOf(disk, pen)]));
  const indent = sideGap - Number(isCard);
  const top = isCard ? 2 : 3;
  return {
    width: Math.max(widthOf(pill), indent + below.width),
    height: top + below.height,
    draw(sheet, { x, y }) {
      sheet.phrase(x, y + 1, pill);
      sheet.areas.set(claim.key, { x, y, width: widthOf(pill), height: 2 });
      below.draw(sheet, { x: x + indent, y: y + top, width: below.width, height: below.height });
      const links = linksBetween(pen.scene.links, [claim.key], [disk.key]);
      const points = [
        { x: x + 1, y: y + 2 },
        { x: x + 1, y: y + 3 },
        { x: x + 3, y: y + 3 },
      ];
      if (links.length > 0) pen.wires.push({ links, head: '▸', points });
    },
  };
}

/** `( PVC data-db-0 ) notes "tea"`, each level with the row of its pod. */
function claimsInRows(claims: readonly Thing[], pen: Pen): Block {
  const { isBrief, sides } = pen.form;
  const rows = claims.map((claim) => {
    const pill = pillOf(claim, pen, { isBrief: isBrief || sides === 'stacks', hasKind: !isBrief });
    return keyed(claim.key, lines([separated([pill, ...detailRows(claim, pen, widestDetail)])]));
  });
  return stacked([lines([[]]), ...rows]);
}

function chainOf(chain: readonly Thing[], pen: Pen): Block {
  const blocks = chain.map((thing) => sideOf(thing, pen));
  const gap = pen.form.sides === 'cards' ? sideGap : sideGap - 1;
  return {
    width: total(
      blocks.map(({ width }) => width),
      gap,
    ),
    height: largest(blocks.map(({ height }) => height)),
    draw(sheet, area) {
      let { x } = area;
      for (const block of blocks) {
        block.draw(sheet, { x, y: area.y, width: block.width, height: block.height });
        x += block.width + gap;
      }
      for (const [index, thing] of chain.entries()) {
        const next = chain[index + 1];
        const [left, right] = [sheet.areas.get(thing.key), sheet.areas.get(next?.key ?? '')];
        if (next && left && right) join(sheet, pen, [[thing.key], left, left.y + 1], [[next.key], right, right.y + 1]);
      }
    },
  };
}

type End = readonly [keys: readonly string[], area: Area, y: number];

/** Adds the wires between two things that stand side by side, in the direction of their links. */
export function join(
  sheet: Sheet,
  pen: Pen,
  [leftKeys, left, leftY]: End,
  [rightKeys, right, rightY]: End,
  bend = right.x - 3,
): void {
  const uses = pen.scene.links.filter(({ kind }) => kind === 'use');
  const [leftEdge, rightEdge] = [
    { x: left.x + left.width - 1, y: leftY },
    { x: right.x, y: rightY },
  ];
  const bends = [
    { x: bend, y: leftY },
    { x: bend, y: rightY },
  ];
  // A wire touches a frame, and keeps a space from words.
  const off = (edge: Point, way: number, fromFrame: number) => ({
    ...edge,
    x: edge.x + way * (sheet.hasLine(edge) ? fromFrame : 2),
  });
  const add = (links: readonly Link[], head: Wire['head'], points: readonly Point[]) =>
    links.length > 0 && pen.wires.push({ links, head, points });
  add(linksBetween(uses, leftKeys, rightKeys), '▸', [off(leftEdge, 1, 0), ...bends, off(rightEdge, -1, 1)]);
  add(linksBetween(uses, rightKeys, leftKeys), '◂', [
    off(rightEdge, -1, 0),
    ...bends.toReversed(),
    off(leftEdge, 1, 1),
  ]);
}

/** Wires the sources and the chains to the pods: to each pod if it has a row of its own, and else to their box. */
export function wireSides(sheet: Sheet, tier: Tier, core: Area, pen: Pen): void {
  const keys = keysOfCore(tier);
  const seated =
    mannerOf(tier, pen) === 'rows'
      ? allPodsOf(tier).listed.filter(({ key }) => sheet.areas.get(key)?.height === 1)
      : [];
  const others = keys.filter((key) => !seated.some((pod) => pod.key === key));
  const endsAt = (y: number): End[] => [
    ...seated.map(({ key }): End => [[key], core, sheet.areas.get(key)?.y ?? y]),
    [others, core, Math.max(core.y + Math.min(1, core.height - 1), Math.min(y, core.y + core.height - 3))],
  ];
  for (const { key } of tier.sources) {
    const area = sheet.areas.get(key);
    for (const end of area ? endsAt(area.y + 1) : []) if (area) join(sheet, pen, [[key], area, area.y + 1], end);
  }
  for (const [first] of tier.chains) {
    const area = sheet.areas.get(first?.key ?? '');
    if (!first || !area) continue;
    const y = tier.hasOwnClaims ? area.y : area.y + 1;
    for (const end of endsAt(y)) join(sheet, pen, end, [[first.key], area, y], core.x + core.width + 1);
  }
}

/** `pod settings: │ ConfigMap today │ web ─▸ ( PVC orders ) ─▸ │ PV disk │`. A thing has a detail of the subject where that costs no row. */
export function sidesBelow(tier: Tier, pen: Pen, width: number): Block {
  const [user] = [...tier.owners, ...tier.pods.listed];
  const settings = user ? tier.sources.filter(({ shape }) => shape === 'setting') : [];
  const chains = [...tier.sources.flatMap((source) => (settings.includes(source) ? [] : [[source]])), ...tier.chains];
  const start = tier.isOfFolders ? tier.sources.map(({ key }) => key) : keysOfCore(tier);
  const brush = { ...pen, level: { ...pen.level, details: pen.scene.askedDetails, mostOfKind: 1 } };
  const rowsWith = (detailed: readonly Thing[]) => {
    const draw = (thing: Thing) =>
      separated([
        pillOf(thing, pen, { isBrief: true, hasKind: true }),
        ...(detailed.includes(thing) ? detailRows(thing, brush, widestDetail).slice(0, 1) : []),
      ]);
    const phrases = chains.flatMap((chain) => chainPhrases(chain, start, pen, draw));
    const own = user && settings.length > 0 ? settingPhrases(settings, user, start, pen, draw) : [];
    return flowed([...own, user && chains.length > 0 ? [span(user.name, 'dim')] : [], ...phrases], width);
  };
  const height = rowsWith([]).length;
  const detailed: Thing[] = [];
  for (const thing of [...settings, ...chains.flat()]) {
    const rows = rowsWith([...detailed, thing]);
    if (rows.length === height && rows.every((row) => widthOf(row) <= width)) detailed.push(thing);
  }
  return lines(rowsWith(detailed));
}

/** In a row of arrows, each setting would seem to feed the one before it. So words say whose they are, and only a link that is in trouble or unknown has its arrow. */
function settingPhrases(
  settings: readonly Thing[],
  user: Thing,
  start: readonly string[],
  pen: Pen,
  draw: (thing: Thing) => Phrase,
): Phrase[] {
  const { groups, language, links } = pen.scene;
  const words = partWordsIn[language];
  const isAlone = groups.flatMap(({ tiers }) => tiers).filter((tier) => keysOfCore(tier).length > 0).length === 1;
  const isTelling = (link: Link) => isTrouble(link) || link.health === 'unrevealed';
  return [
    [span(isAlone ? words.podSettings : words.settingsOf(user.name), 'dim')],
    ...settings.flatMap((setting) =>
      linksBetween(links, [setting.key], start).some(isTelling)
        ? chainPhrases([setting], start, pen, draw)
        : [draw(setting)],
    ),
  ];
}

/** @param start  the keys of what stands before the chain. @returns each thing after the arrow of its link */
export function chainPhrases(
  chain: readonly Thing[],
  start: readonly string[],
  { scene }: Brush,
  draw: (thing: Thing) => Phrase,
): Phrase[] {
  return chain.map((thing, index) => {
    const before = index === 0 ? start : [chain[index - 1]?.key ?? ''];
    const forth = arrowOf(linksBetween(scene.links, before, [thing.key]), scene);
    const back = arrowOf(linksBetween(scene.links, [thing.key], before), scene, '◂');
    return separated([isEmpty(forth) ? back : forth, draw(thing)]);
  });
}
