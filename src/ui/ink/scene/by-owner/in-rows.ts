/** Groups as running text, for a room that is too low for boxes. What matters least is left out first, and is counted. */

import { isFault, isTrouble, type Pods, type Thing } from '../../../pictures/facts/thing.ts';
import { allPodsOf } from '../../../pictures/scene/by-owner/members.ts';
import { type ByOwnerScene, type Group, type Tier, thingsOfTier } from '../../../pictures/scene/cluster-scene.ts';
import { emphasisOf } from '../../../pictures/scene/emphasis.ts';
import type { PaneSize } from '../../pane.ts';
import { type Brush, markOf, nameOf, styleOfRevision } from '../parts/look.ts';
import { isMoment } from '../parts/notes.ts';
import { flowed, isEmpty, type Phrase, separated, span, twoSpaces, wideGap, widthOf } from '../parts/phrase.ts';
import { podName, podWord, signsOf } from '../parts/pods.ts';
import { pillOf, statusOf, titleOf } from '../parts/things.ts';
import { visitorInRow } from '../parts/visitor.ts';
import { partWordsIn } from '../parts/words.ts';
import { keysOfCore } from './members.ts';
import { outlineOf } from './outline.ts';
import { calleesOf } from './shelf.ts';
import { chainPhrase } from './sides.ts';
import { arrowOf, linksBetween } from './wires.ts';

/** How much a piece says, from most to least. */
const wordings = ['names', 'kinds', 'signs', 'least'] as const;
type Wording = (typeof wordings)[number];

interface Piece {
  readonly phrase: Phrase;
  /** The keys at which links leave it and arrive at it. */
  readonly keys: readonly string[];
  /** A piece of less weight is left out first. */
  readonly weight: number;
  readonly group: Group;
}

const mostNamed = 5;

export function groupsInRows(groups: readonly Group[], scene: ByOwnerScene, room: PaneSize): Phrase[] {
  let pieces: Piece[] = [];
  for (const wording of wordings) {
    const brush: Brush = {
      scene,
      controls: [],
      level: { pods: wording === 'least' ? 'counts' : 'signs', details: [], mostOfKind: 0, isSpare: false },
    };
    pieces = groups.flatMap((group) => piecesOf(group, brush, wording));
    for (const breaksGroups of [true, false]) {
      const rows = flow(pieces, scene, room.width, breaksGroups);
      if (fits(rows, room)) return rows;
    }
  }
  const byWeight = pieces.toSorted((a, b) => b.weight - a.weight);
  for (let count = pieces.length - 1; count > 0; count--) {
    const kept = byWeight.slice(0, count);
    const more = { phrase: [span(partWordsIn[scene.language].more(pieces.length - count), 'dim')], keys: [] };
    const rows = flow([...pieces.filter((piece) => kept.includes(piece)), more], scene, room.width, false);
    if (fits(rows, room)) return rows;
  }
  return [];
}

/** `frontend ─▸ cart, ─▸ catalog`, for each workload. Running text has arrows only between neighbours. */
export function callsInRows(scene: ByOwnerScene, width: number): Phrase[] {
  const outline = outlineOf(scene);
  const tiers = scene.groups.flatMap((group) => group.tiers);
  const linksOf = (tier: Tier) => keysOfCore(tier).flatMap((key) => outline.leaving.get(key) ?? []);
  if (tiers.filter((tier) => linksOf(tier).length > 0).length < 2) return [];
  return tiers.flatMap((tier) => {
    const [owner] = tier.owners;
    const callees = calleesOf(linksOf(tier), { outline, scene });
    return owner && callees.length > 0 ? flowed([[span(owner.name, 'dim')], ...callees], width) : [];
  });
}

function fits(rows: readonly Phrase[], { height, width }: PaneSize): boolean {
  return rows.length <= height && rows.every((row) => widthOf(row) <= width);
}

/** An arrow stands between two neighbours that a link joins. */
function flow(
  pieces: readonly (Partial<Piece> & Pick<Piece, 'keys' | 'phrase'>)[],
  scene: ByOwnerScene,
  width: number,
  breaksGroups: boolean,
): Phrase[] {
  const rows: Phrase[] = [];
  for (const [index, { group, keys, phrase }] of pieces.entries()) {
    const before = pieces[index - 1];
    const arrow = arrowOf(linksBetween(scene.links, before?.keys ?? [], keys), scene);
    const joined = separated([arrow, phrase]);
    const longer = separated([rows.at(-1) ?? [], joined], isEmpty(arrow) ? wideGap : span(' '));
    const isBreak = !before || (breaksGroups && before.group !== group) || widthOf(longer) > width;
    if (isBreak) rows.push(joined);
    else rows[rows.length - 1] = longer;
  }
  return rows;
}

function piecesOf(group: Group, brush: Brush, wording: Wording): Piece[] {
  const { entrance, frame, tiers, visitors } = group;
  const form = { isBrief: wording === 'signs' || wording === 'least' };
  const piece = (things: readonly Thing[], phrase: Phrase, weight: number): Piece[] =>
    isEmpty(phrase)
      ? []
      : [{ group, phrase, keys: things.map(({ key }) => key), weight: weight + weightOf(things, brush) }];
  const [strip, answer] = wording === 'least' ? [6, 10] : [8, 16];
  const [first, ...others] = [
    ...visitors.flatMap((each) =>
      piece([each], visitorInRow(each, brush, strip, form.isBrief && each.visits.length > 0 ? 0 : answer), 3),
    ),
    ...entrance.flatMap((thing) => piece([thing], pillOf(thing, brush, form), 1)),
    ...tiers.flatMap((tier) => {
      const keys = keysOfCore(tier);
      const own = thingsOfTier(tier).filter((thing) => keys.includes(thing.key) || tier.services.includes(thing));
      const side = (thing: Thing) => pillOf(thing, brush, { isBrief: wording === 'least' });
      return [
        ...piece(own, tierPhrase(tier, brush, wording), 2),
        ...tier.sources.flatMap((source) => piece([source], chainPhrase([source], keys, brush, side), 0)),
        ...tier.chains.flatMap((chain) =>
          wording === 'least'
            ? chain.flatMap((thing) => piece([thing], side(thing), 0))
            : piece(chain, chainPhrase(chain, tier.sources.length > 0 ? keys : [], brush, side), 0),
        ),
      ];
    }),
  ];
  if (!frame) return first ? [first, ...others] : [];
  // The name of a frame stays with what it holds.
  const phrase = separated([[...titleOf(frame, brush, form), span(':', 'dim')], first?.phrase ?? []]);
  return [{ group, keys: [], weight: 2, ...first, phrase }, ...others];
}

/** A cause weighs most, then a trouble, then what the last command has touched. */
function weightOf(things: readonly Thing[], { scene }: Brush): number {
  const emphases = things.map(({ key }) => emphasisOf(key, scene));
  if (emphases.some((each) => each === 'cause' || each === 'mended' || each === 'beat')) return 12;
  if (things.some((thing) => thing.shape !== 'visitor' && isTrouble(thing))) return 8;
  return emphases.some((each) => each !== undefined) ? 4 : 0;
}

/** `( Service web ) ─▸ Deployment web ● a ● b`, down to `web ●●`. A Service that is well and has the name of its workload is left out first. */
function tierPhrase(tier: Tier, brush: Brush, wording: Wording): Phrase {
  const { scene } = brush;
  const form = { isBrief: wording === 'signs' || wording === 'least' };
  const toPods = (service: Thing) => linksBetween(scene.links, [service.key], keysOfCore(tier));
  const isImplied = (service: Thing) =>
    form.isBrief && weightOf([service], brush) < 8 && tier.owners.some(({ name }) => name === service.name);
  // Beside another Service it stays, or its callers would seem to call that one.
  const services = tier.services.every(isImplied) ? [] : tier.services;
  const owners = tier.owners.map((owner) => {
    const pods = allPodsOf(owner);
    const revisions = owner.owners.filter(({ revision }) => revision?.hue !== undefined);
    const inside =
      revisions.length < 2
        ? [podsPhrase(pods, brush, wording)]
        : revisions.map(({ pods: own, revision }) =>
            separated([[span(revision?.name ?? '', styleOfRevision(revision))], podsPhrase(own, brush, wording)]),
          );
    const name = form.isBrief ? nameOf(owner, scene) : titleOf(owner, brush);
    return separated([name, pods.total > 0 ? markOf(owner, scene) : statusOf(owner, brush), ...inside]);
  });
  const loose = podsPhrase(
    tier.pods,
    brush,
    tier.pods.total <= (wording === 'least' ? 1 : mostNamed) ? 'names' : wording,
  );
  return separated([
    ...services.map((service) => pillOf(service, brush, form)),
    arrowOf(services.flatMap(toPods), scene),
    tier.wall
      ? separated([
          [span('║')],
          wording === 'least' ? [] : titleOf(tier.wall, brush, form),
          markOf(tier.wall, scene),
          wording === 'least' ? [] : [span('║')],
        ])
      : [],
    separated([...owners, loose], twoSpaces),
  ]);
}

/** The signs of the pods, and the word of the first fault. */
function podsPhrase(pods: Pods, brush: Brush, wording: Wording): Phrase {
  if (wording === 'names' && pods.total <= Math.min(mostNamed, pods.listed.length))
    return separated(
      pods.listed.map((pod) => separated([podName(pod, brush), podWord(pod)])),
      twoSpaces,
    );
  // A cause says more than its symptom.
  const isSaid = wording === 'least' && brush.scene.notes.some(isMoment);
  const troubled = isSaid ? undefined : (pods.listed.find(isFault) ?? pods.listed.find(isTrouble));
  const level = { ...brush.level, pods: pods.total > 4 ? brush.level.pods : 'signs' } as const;
  return separated([signsOf(pods, { ...brush, level }, {}, span('')), troubled ? podWord(troubled) : []]);
}
