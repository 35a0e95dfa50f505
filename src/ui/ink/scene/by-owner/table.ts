/** The form that always fits: a row for each tier, and a last row that names or counts the others. */
import { isFault, isTrouble, type Pods, type Thing } from '../../../pictures/facts/thing.ts';
import { allPodsOf } from '../../../pictures/scene/by-owner/members.ts';
import { type Group, type Tier, thingsOfTier } from '../../../pictures/scene/cluster-scene.ts';
import { type Block, largest, lines } from '../parts/block.ts';
import { nameOf } from '../parts/look.ts';
import { firstThatFits, isEmpty, type Phrase, padded, separated, span, twoSpaces, widthOf } from '../parts/phrase.ts';
import { podName, podSign, podWord } from '../parts/pods.ts';
import { headingOf, pillOf, titleOf } from '../parts/things.ts';
import { partWordsIn } from '../parts/words.ts';
import { visitorRow } from './lead.ts';
import { keysOfCore } from './members.ts';
import type { Pen } from './pen.ts';
import { calleesOf } from './shelf.ts';
import { chainPhrases } from './sides.ts';
import { arrowOf, linksBetween } from './wires.ts';

/** A row of the table. */
interface Entry {
  /** Its frame, its Services and its workloads. They are aligned with those of other rows. */
  readonly columns: readonly Phrase[];
  /** The most important first. Those that find no room are counted. */
  readonly parts: readonly Phrase[];
  readonly things: readonly Thing[];
  /** Its rank among the rows that stay. */
  readonly rank: number;
}

const mostSigns = 6;
/** A longer cell does not widen its column. */
const widestColumn = 26;
const visitorField = 22;

export function tableOf(pen: Pen, height: number): Block {
  const entries = pen.scene.groups.flatMap((group, index) => entriesOf(group, index === 0, pen));
  const ranked = entries.toSorted((a, b) => a.rank - b.rank);
  const kept = ranked.slice(0, entries.length > height ? height - 1 : height);
  const shown = entries.filter((entry) => kept.includes(entry));
  const widthAt = (at: number) =>
    Math.min(widestColumn, largest(shown.map(({ columns }) => widthOf(columns[at] ?? []))));
  const rows = shown.map(({ columns, parts }) => {
    const aligned = separated(columns.map((cell, at) => padded(cell, widthAt(at))));
    // A row that is too long gives up its alignment, and then begins with its workload.
    const start = firstThatFits([aligned, separated(columns)], pen.width - widthOf(parts[0] ?? []) - 2);
    return counting([...(isEmpty(start) ? [...columns.slice(-2), ...columns.slice(0, 2)] : [start]), ...parts], pen);
  });
  const others = entries.filter((entry) => !kept.includes(entry));
  const names = others.flatMap(({ things }) => things.slice(0, 1).map((thing) => nameOf(thing, pen.scene)));
  const also = [span(partWordsIn[pen.scene.language].also, 'dim')];
  return lines(others.length > 0 ? [...rows, counting([also, ...names], pen)] : rows);
}

/** The first phrases that fit a row, and the number of the others. */
function counting(phrases: readonly Phrase[], { scene, width }: Pen): Phrase {
  const all = phrases.filter((phrase) => !isEmpty(phrase));
  for (let count = all.length; ; count--) {
    const more = count < all.length ? [span(partWordsIn[scene.language].more(all.length - count), 'dim')] : [];
    const row = separated([...all.slice(0, count), more], twoSpaces);
    if (count === 0 || widthOf(row) <= width) return row;
  }
}

/** Trouble stays first, then the way into the first group, and then the rest in the order of reading. */
function entriesOf({ entrance, frame, tiers, visitors }: Group, isFirst: boolean, pen: Pen): Entry[] {
  const { scene } = pen;
  const rankOf = (things: readonly Thing[], usual: number) =>
    things.some((thing) => thing.shape !== 'visitor' && isFault(thing)) ? 0 : usual;
  const place = frame ? [...nameOf(frame, scene), span(':', 'dim')] : [];
  const lead = [...visitors, ...entrance];
  const keys = lead.map(({ key }) => key);
  const stops = entrance.map((thing) =>
    separated([arrowOf(linksBetween(scene.links, keys, [thing.key]), scene), pillOf(thing, pen)]),
  );
  const callees = calleesOf(
    keys.flatMap((key) => pen.outline.leaving.get(key) ?? []).filter(({ to }) => !keys.includes(to)),
    pen,
  );
  const rows = visitors.map((visitor) =>
    padded(visitorRow(visitor, pen, visitorField), visitor.name.length + 1 + visitorField),
  );
  const way = {
    columns: [],
    parts: [...rows, ...stops, ...callees],
    things: lead,
    rank: rankOf(lead, isFirst ? 1 : 2),
  };
  return [
    ...(lead.length > 0 ? [way] : []),
    ...(frame && tiers.length === 0 ? [{ columns: [], parts: [headingOf(frame, pen)], things: [frame], rank: 2 }] : []),
    ...tiers.map((tier): Entry => {
      const things = [...tier.owners, ...thingsOfTier(tier)];
      return { columns: [place, ...columnsOf(tier, pen)], parts: partsOf(tier, pen), things, rank: rankOf(things, 2) };
    }),
  ];
}

/** `( web )`, `─▸`, `Deployment web` and `● ● ✗` */
function columnsOf(tier: Tier, pen: Pen): Phrase[] {
  const { scene } = pen;
  const keys = tier.services.map(({ key }) => key);
  const pills = tier.services.map((service) => pillOf(service, pen, { isBrief: true }));
  const [first] = tier.owners;
  return [
    separated(pills),
    arrowOf(linksBetween(scene.links, keys, keysOfCore(tier)), scene),
    first ? titleOf(first, pen) : [],
    first ? signsIn(allPodsOf(first), first, pen) : [],
  ];
}

/** Of many pods, the workload's own count says enough. */
function signsIn({ listed, total }: Pods, owner: Thing, pen: Pen): Phrase {
  const present = listed.filter(({ lifecycle }) => lifecycle !== 'gone');
  if (present.length === 0 || total > mostSigns) return [span(owner.word, isTrouble(owner) ? 'warn' : 'dim')];
  return separated(present.map((pod) => podSign(pod, pen)));
}

function partsOf(tier: Tier, pen: Pen): Phrase[] {
  const { chains, owners, pods, sources, wall } = tier;
  const keys = keysOfCore(tier);
  const faulty = owners.flatMap((owner) => allPodsOf(owner).listed).find(isFault);
  const side = (thing: Thing) => pillOf(thing, pen);
  return [
    faulty ? podWord(faulty) : [],
    ...owners.slice(1).map((owner) => separated([titleOf(owner, pen), signsIn(allPodsOf(owner), owner, pen)])),
    ...pods.listed
      .toSorted((a, b) => Number(isFault(b)) - Number(isFault(a)))
      .map((pod) => separated([podName(pod, pen, { hasGroup: true }), isFault(pod) ? podWord(pod) : []])),
    wall ? separated([[span('║')], headingOf(wall, pen)]) : [],
    ...calleesOf(
      keys.flatMap((key) => pen.outline.leaving.get(key) ?? []),
      pen,
    ),
    ...[...sources.map((source) => [source]), ...chains].flatMap((chain) => chainPhrases(chain, keys, pen, side)),
  ];
}
