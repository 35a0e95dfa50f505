/** What every layout of one scene needs to know. It is computed once, because many layouts are measured. */

import type { Link } from '../../../pictures/facts/thing.ts';
import { allPodsOf, isNested } from '../../../pictures/scene/by-owner/members.ts';
import { type ByOwnerScene, thingsOf } from '../../../pictures/scene/cluster-scene.ts';

export interface Outline {
  /** The keys of the owners whose ReplicaSets or Jobs deserve boxes of their own. */
  readonly nested: ReadonlySet<string>;
  /** The keys at which traffic arrives. */
  readonly called: ReadonlySet<string>;
  /** By a key, the traffic that leaves it. */
  readonly leaving: ReadonlyMap<string, readonly Link[]>;
  /** A source or a chain is linked to single pods that share a box or a tier. */
  readonly hasPodUses: boolean;
  /** A route is the way into a few tiers. It often has the name of its Service, so only their kinds tell them apart. */
  readonly needsKinds: boolean;
  readonly names: ReadonlyMap<string, string>;
}

export function outlineOf(scene: ByOwnerScene): Outline {
  const traffic = scene.links.filter(({ kind }) => kind === 'traffic');
  const leaving = new Map<string, Link[]>();
  for (const link of traffic) leaving.set(link.from, [...(leaving.get(link.from) ?? []), link]);
  const tiers = scene.groups.flatMap((group) => group.tiers);
  const shared = tiers.filter(({ owners, pods }) => owners.length > 0 || pods.total > 1);
  const pods = new Set(shared.flatMap((tier) => allPodsOf(tier).listed).map(({ key }) => key));
  const nested = tiers.flatMap(({ owners }) => owners.filter((owner) => isNested(owner, scene)));
  return {
    nested: new Set(nested.map(({ key }) => key)),
    called: new Set(traffic.map(({ to }) => to)),
    leaving,
    hasPodUses: scene.links.some(({ from, kind, to }) => kind === 'use' && (pods.has(from) || pods.has(to))),
    needsKinds:
      tiers.length <= 2 && scene.groups.some(({ entrance }) => entrance.some(({ shape }) => shape === 'route')),
    names: new Map(thingsOf(scene).map(({ key, name }) => [key, name])),
  };
}
