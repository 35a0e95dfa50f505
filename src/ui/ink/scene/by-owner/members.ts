/** The pods and the keys inside an owner or a tier. */
import { allPodsOf } from '../../../pictures/scene/by-owner/members.ts';
import type { Tier } from '../../../pictures/scene/cluster-scene.ts';

const keysByTier = new WeakMap<Tier, readonly string[]>();

/** The keys at which a link to the tier's pods can begin or end. */
export function keysOfCore(tier: Tier): readonly string[] {
  const things = () => [
    tier.wall ?? [],
    tier.owners,
    tier.owners.flatMap(({ owners }) => owners),
    allPodsOf(tier).listed,
  ];
  const keys =
    keysByTier.get(tier) ??
    things()
      .flat()
      .map(({ key }) => key);
  keysByTier.set(tier, keys);
  return keys;
}
