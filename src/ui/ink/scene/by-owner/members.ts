/** The pods and the keys inside an owner or a tier. */
import type { Owner, Pod, PodCount, Pods } from '../../../pictures/facts/thing.ts';
import type { Tier } from '../../../pictures/scene/cluster-scene.ts';

/** Its own pods and those of its ReplicaSets or Jobs. */
export function allPodsOf(owner: Owner): Pods {
  if (owner.owners.length === 0) return owner.pods;
  const all = [owner.pods, ...owner.owners.map(allPodsOf)];
  const counts = new Map<string, PodCount>();
  for (const each of all.flatMap((pods) => pods.counts)) {
    const kind = `${each.lifecycle} ${each.health}`;
    counts.set(kind, { ...each, count: each.count + (counts.get(kind)?.count ?? 0) });
  }
  const total = all.reduce((sum, pods) => sum + pods.total, 0);
  return { listed: all.flatMap(({ listed }) => listed), counts: [...counts.values()], total };
}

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
