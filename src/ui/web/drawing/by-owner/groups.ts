/** The groups of a scene stand side by side or in rows, each inside its namespace or release. */
import { allPodsOf } from '../../../pictures/scene/by-owner/members.ts';
import type { ByOwnerScene, Gate, Group, Tier } from '../../../pictures/scene/cluster-scene.ts';
import type { Size } from '../../frame/drawing.ts';
import { type BoxOptions, boxPiece, cardPiece, marginOf } from '../shapes/card.ts';
import type { Context } from '../shapes/context.ts';
import { withLeftOut } from '../shapes/left-out.ts';
import { flow, nothing, type Piece, row, space, stack } from '../shapes/piece.ts';
import { visitorPiece } from '../shapes/visitor.ts';
import { applicationPiece } from './application.ts';
import { type Form, formsOf, type OwnerContext } from './form.ts';

const mostColumns = 3;
/** No tier with a workload is smaller, with the gap after it. */
const leastTier = { width: 100, height: 38 };
/** The room that one of many pods takes, with its share of the boxes, the cards and the wires. */
const namedPodArea = { large: 30_000, small: 11_000 };
const fewPods = 8;
const fewTiers = 4;

/**
 * @param groups  some of the scene. The things that are left out are counted
 * @returns       the first arrangement that fits, or else a piece that is too large
 */
export function groupsPiece(context: Context, groups: readonly Group[], scene: ByOwnerScene, room: Size): Piece {
  const isPoorest = context.level.pods === 'counts';
  const selections = isPoorest ? everFewer(groups) : [groups];
  const last = isPoorest ? selections.at(-1) : undefined;
  let piece = groups.length === 0 ? nothing : space(room.width + 1, 0);
  for (const shown of selections)
    for (const form of formsOf(context).filter((each) => shown === last || mayFit(context, shown, each, room)))
      for (let columns = 1; columns <= Math.min(shown.length, mostColumns); columns++) {
        piece = inColumns({ ...context, scene, form }, shown, columns, room);
        piece = withLeftOut(piece, leftOutOf(scene, shown, piece), scene.language);
        if (piece.width <= room.width && piece.height <= room.height) return piece;
      }
  return piece;
}

/** A workload counts as one thing with all that it owns. Pods without an owner may be drawn as a number, so only those of a tier that is not shown count. */
function leftOutOf({ groups }: ByOwnerScene, shown: readonly Group[], { shapes }: Piece): number {
  const drawn = new Set(shapes.map(({ key }) => key));
  const tiers = groups.flatMap((group) => group.tiers);
  const things = [
    ...groups.flatMap(({ entrance }) => entrance),
    ...tiers.flatMap(({ chains, owners, services, sources, wall }) =>
      [services, sources, owners, chains.flat(), wall ?? []].flat(),
    ),
  ];
  const shownPods = shown.flatMap((group) => group.tiers.map(({ pods }) => pods));
  const pods = tiers.reduce((sum, tier) => sum + (shownPods.includes(tier.pods) ? 0 : tier.pods.total), 0);
  return pods + things.filter(({ key }) => !drawn.has(key)).length;
}

/** Saves laying out a large scene in every form, several times a second. */
function mayFit({ isTight, level }: Context, groups: readonly Group[], form: Form, { height, width }: Size): boolean {
  const listed = groups.flatMap(({ tiers }) => tiers.flatMap((tier) => allPodsOf(tier).listed));
  // Most pods that are gone become a count.
  const pods = listed.filter(({ lifecycle }) => lifecycle !== 'gone').length;
  const podArea = isTight ? namedPodArea.small : namedPodArea.large;
  if (level.pods === 'names' && pods > fewPods && pods * podArea > width * height) return false;
  const longest = Math.max(...groups.map(({ tiers }) => tiers.length));
  const suits = {
    across: longest * leastTier.width <= width,
    down: longest * leastTier.height <= height,
    layers: longest > fewTiers,
  };
  return suits[form.tiers] && tiersIn(groups) * leastTier.width * leastTier.height <= width * height;
}

function tiersIn(groups: readonly Group[]): number {
  return groups.flatMap(({ tiers }) => tiers).length;
}

/** The least important groups go first. The last one loses the visitors that ask for nothing, then what its pods use, then its other visitors, and then its last tiers. */
function everFewer(groups: readonly Group[]): (readonly Group[])[] {
  const [first] = groups;
  if (!first) return [];
  const hasPods = ({ owners, pods }: Tier) => owners.length + pods.total > 0;
  const tiers = first.tiers.map((tier) =>
    hasPods(tier) ? { ...tier, sources: [], chains: [], wall: undefined } : tier,
  );
  const asking = first.visitors.filter(({ request, visits }) => request !== '' || visits.length > 0);
  return [
    ...groups.map((_, dropped) => groups.slice(0, groups.length - dropped)),
    ...(asking.length < first.visitors.length ? [[{ ...first, visitors: asking }]] : []),
    [{ ...first, tiers }],
    ...tiers.map((_, dropped) => [{ visitors: [], entrance: [], tiers: tiers.slice(0, tiers.length - dropped) }]),
  ];
}

function inColumns(context: OwnerContext, groups: readonly Group[], columns: number, room: Size): Piece {
  const gap = context.isTight ? 10 : 22;
  const width = Math.floor((room.width - (columns - 1) * gap) / columns);
  const pieces = groups.map((group) => groupPiece(context, group, { ...room, width }, groups.length === 1));
  return flow(pieces, room.width, [gap, gap]);
}

/** The gate touches its frame, on the left or else above, and the pods that it refuses stand before it. */
function gatedPiece(context: OwnerContext, gate: Gate, frameIn: (width: number) => Piece, width: number): Piece {
  const gap = context.isTight ? 24 : 40;
  const level = { ...context.level, details: ['rule'], mostOfKind: 3 } as const;
  const barrier = cardPiece({ ...context, level }, gate.barrier);
  const refused = stack(
    gate.refused.map((pod) => cardPiece(context, pod)),
    6,
  );
  const way = row([refused, barrier], gap);
  const beside = row([way, frameIn(width - way.width)], 0);
  return beside.width <= width ? beside : stack([way, frameIn(width)], 0);
}

/** Guests stand on the left of the frame, or else above it. Beside them a frame is narrower, and so may be higher than below them. */
function groupPiece(context: OwnerContext, group: Group, { height, width }: Size, isAlone: boolean): Piece {
  const { frame, gate, hasGuests, visitors } = group;
  if (gate) {
    const rest = (most: number) => groupPiece(context, { ...group, gate: undefined }, { height, width: most }, false);
    return gatedPiece(context, gate, rest, width);
  }
  if (!frame) return applicationPiece(context, group, width, isAlone);
  const framed = (own: Group, most: number, options?: BoxOptions) => {
    const content = applicationPiece(context, own, most - 2 * marginOf(context), isAlone && !hasGuests);
    const counted = withLeftOut(content, own.furtherCount ?? 0, context.scene.language, `left out of ${frame.key}`);
    return boxPiece(context, frame, counted, options);
  };
  if (!hasGuests) return framed(group, width);
  const gap = context.isTight ? 18 : 36;
  const guests = stack(
    visitors.map((visitor) => visitorPiece(context, visitor)),
    6,
  );
  const rest = { ...group, visitors: [] };
  const beside = row([guests, framed(rest, width - guests.width - gap)], gap);
  if (beside.width <= width && beside.height <= height) return beside;
  const above = stack([guests, framed(rest, width, { isTitleBelow: visitors.length > 0 })], gap / 2);
  return beside.width <= width && beside.height <= above.height ? beside : above;
}
