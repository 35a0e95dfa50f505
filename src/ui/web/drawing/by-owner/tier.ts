/** A tier: its sources on the left, its workloads inside their wall, and its chains on the right. */
import type { Owner, Pods, Thing } from '../../../pictures/facts/thing.ts';
import { type Tier, thingsOfTier } from '../../../pictures/scene/cluster-scene.ts';
import { boxPiece, cardPiece, marginOf } from '../shapes/card.ts';
import type { Context } from '../shapes/context.ts';
import { flow, type Piece, row, stack } from '../shapes/piece.ts';
import { podsPiece } from '../shapes/pod.ts';
import { ownerPiece } from './owner.ts';

export interface TierPiece extends Piece {
  /** The x of the middle of its pods. */
  readonly middle: number;
}

const mostListed = 3;
/** A workload that stands alone below a Service is this wide, so that it keeps its size while pods come and go. */
const widestOwner = 640;

/** @param isAlone  no other tier needs the room */
export function tierPiece(context: Context, tier: Tier, width: number, isAlone: boolean): TierPiece {
  const gap = context.isTight ? 20 : 40;
  const cards = (things: readonly Thing[]) => things.map((thing) => cardPiece(context, thing));
  const sources = stack(cards(tier.sources), 10);
  const chainsIn = (line: (pieces: Piece[], gap: number) => Piece) =>
    stack(
      tier.chains.map((chain) => line(cards(chain), gap * 0.8)),
      10,
      0,
    );
  const isWide = isAlone && tier.services.length > 0;
  const arranged = (chains: Piece): TierPiece => {
    const [left, right] = [sources, chains].map((side) => (side.width > 0 ? side.width + gap : 0));
    const core = corePiece(context, tier, width - (left ?? 0) - (right ?? 0), isWide);
    return { ...row([sources, core, chains], gap), middle: (left ?? 0) + core.width / 2 };
  };
  const level = arranged(chainsIn(row));
  if (level.width <= width || tier.chains.length === 0) return level;
  const upright = arranged(chainsIn(stack));
  if (upright.width <= width) return upright;
  const above = arranged(chainsIn(() => row([], 0)));
  const whole = stack([above, chainsIn(row)], gap);
  return { ...whole, middle: above.middle + (whole.width - above.width) / 2 };
}

function corePiece(context: Context, tier: Tier, width: number, isWide: boolean): Piece {
  const { owners, pods, wall } = tier;
  const most = width - (wall ? 2 * marginOf(context) : 0);
  const isListed = hasListedPods(context, tier);
  const gap = context.isTight ? 8 : 14;
  const least = isWide && owners.length === 1 && pods.total === 0 ? Math.min(most, widestOwner) : 0;
  const key = thingsOfTier(tier)[0]?.key ?? '';
  const pieces = owners.map((owner) => ownerPiece(context, owner, { most, least, isListed }));
  const core = flow(
    [...pieces, podsPiece(context, `beside ${key}`, pods, most, { isListed, showsGroup: true })],
    most,
    [gap, gap],
  );
  return wall ? boxPiece(context, wall, core, { isTitleBelow: true }) : core;
}

/** A few pods whose wires all come from the side stand one below the other, so that each wire is straight and short. */
function hasListedPods({ level, scene }: Context, tier: Tier): boolean {
  const podsOf = ({ owners, pods }: Pick<Owner, 'owners' | 'pods'>): Pods['listed'] => [
    ...pods.listed,
    ...owners.flatMap(podsOf),
  ];
  const keys = podsOf(tier).map(({ key }) => key);
  const isCalled =
    tier.services.length > 0 || scene.links.some(({ kind, to }) => kind === 'traffic' && keys.includes(to));
  return (
    level.pods === 'names' && keys.length <= mostListed + 1 && !isCalled && tier.sources.length + tier.chains.length > 0
  );
}
