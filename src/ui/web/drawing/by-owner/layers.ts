/** An application of many tiers stands in rows, each tier below those that call it. */
import { isTrouble, type Link } from '../../../pictures/facts/thing.ts';
import { type Tier, thingsOfTier } from '../../../pictures/scene/cluster-scene.ts';
import { cardPiece } from '../shapes/card.ts';
import { flow, type Piece, row, stack } from '../shapes/piece.ts';
import type { OwnerContext } from './form.ts';
import { tierPiece } from './tier.ts';

/** The room for the wires between two rows. */
const drop = 30;

/** @param start  the visitors and the entrance */
export function layersPiece(context: OwnerContext, start: Piece, tiers: readonly Tier[], width: number): Piece {
  const pieceOf = (tier: Tier) => {
    const hasStandIn = context.form.omitsServices && tier.owners.length > 0;
    const services = tier.services.filter((service) => !hasStandIn || isTrouble(service));
    return row([...services.map((service) => cardPiece(context, service)), tierPiece(context, tier, width, false)], 20);
  };
  const rows = layersOf(tiers, context.scene.links).map((layer) => flow(layer.map(pieceOf), width, [8, 10]));
  return stack([start, ...rows], drop);
}

/** The tiers come with callers first, so a call back to an earlier one adds no row. */
function layersOf(tiers: readonly Tier[], links: readonly Link[]): Tier[][] {
  const depths = new Map<string, number>();
  const layers: Tier[][] = [];
  for (const tier of tiers) {
    const keys = thingsOfTier(tier).map(({ key }) => key);
    const calls = links.filter(({ kind, to }) => kind === 'traffic' && keys.includes(to));
    const depth = 1 + Math.max(-1, ...calls.map(({ from }) => depths.get(from) ?? -1));
    for (const key of keys) depths.set(key, depth);
    layers[depth] = [...(layers[depth] ?? []), tier];
  }
  return layers;
}
