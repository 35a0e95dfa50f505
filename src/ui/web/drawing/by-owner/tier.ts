/** A tier: its sources on the left, its workloads inside their wall, and its chains on the right. */

import type { Thing } from '../../../pictures/facts/thing.ts';
import { allPodsOf } from '../../../pictures/scene/by-owner/members.ts';
import { type Tier, thingsOfTier } from '../../../pictures/scene/cluster-scene.ts';
import { boxPiece, cardPiece, marginOf } from '../shapes/card.ts';
import { flow, nothing, type Piece, row, stack } from '../shapes/piece.ts';
import { podsPiece } from '../shapes/pod.ts';
import type { OwnerContext } from './form.ts';
import { ownerPiece } from './owner.ts';

export interface TierPiece extends Piece {
  /** The x of the middle of its pods. */
  readonly middle: number;
}

const mostListed = 4;
/** A workload that is the whole subject is this wide, so that it keeps its size while pods come and go. */
const subjectWidth = 620;

/** @param isAlone  the scene has no other tier, and no entrance */
export function tierPiece(context: OwnerContext, tier: Tier, width: number, isAlone: boolean): TierPiece {
  const gap = context.isTight ? 22 : 42;
  const cards = (things: readonly Thing[]) => things.map((thing) => cardPiece(context, thing));
  const sources = stack(cards(tier.sources), 10);
  const chainsIn = (line: (pieces: Piece[], gap: number) => Piece) =>
    stack(
      tier.chains.map((chain) => line(cards(chain), gap * 0.8)),
      10,
      0,
    );
  const roomOf = (side: Piece) => (side.width > 0 ? side.width + gap : 0);
  const arranged = (left: Piece, right: Piece): TierPiece => {
    const core = corePiece(context, tier, width - roomOf(left) - roomOf(right), isAlone);
    return { ...row([left, core, right], gap), middle: roomOf(left) + core.width / 2 };
  };
  const level = arranged(sources, chainsIn(row));
  if (level.width <= width || sources.width + tier.chains.length === 0) return level;
  const upright = arranged(sources, chainsIn(stack));
  if (upright.width <= width) return upright;
  const sides = flow([...cards(tier.sources), chainsIn(row)], width, [10, 10]);
  const whole = stack([arranged(nothing, nothing), sides], gap * 0.8);
  return { ...whole, middle: whole.width / 2 };
}

function corePiece(context: OwnerContext, tier: Tier, width: number, isAlone: boolean): Piece {
  const { chains, owners, pods, sources, wall } = tier;
  const most = width - (wall ? 2 * marginOf(context) : 0);
  const hasSides = sources.length + chains.length > 0;
  const isListed = hasSides && canListPods(context, tier);
  const gap = context.isTight ? 8 : 14;
  const isSubject = isAlone && !wall && !hasSides && owners.length === 1;
  const least = isSubject && pods.total === 0 ? Math.min(most, subjectWidth) : 0;
  const key = `beside ${thingsOfTier(tier)[0]?.key}`;
  const pieces = owners.map((owner) => ownerPiece(context, owner, { most, least, isListed, hasLane: hasSides }));
  const core = flow([...pieces, podsPiece(context, key, pods, most, { isListed, showsGroup: true })], most, [gap, gap]);
  return wall ? boxPiece(context, wall, core, { isTitleBelow: true }) : core;
}

/** A few pods whose wires all come from the side stand one below the other, so that each wire is straight and short. */
function canListPods({ level, scene }: OwnerContext, tier: Tier): boolean {
  const keys = allPodsOf(tier).listed.map(({ key }) => key);
  const isCalled =
    tier.services.length > 0 || scene.links.some(({ kind, to }) => kind === 'traffic' && keys.includes(to));
  return level.pods === 'names' && keys.length <= mostListed && !isCalled;
}
