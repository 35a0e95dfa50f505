/** What every form of one scene needs to know. */
import type { Link, Owner } from '../../../pictures/facts/thing.ts';
import { isNested } from '../../../pictures/scene/by-owner/members.ts';
import { type ByOwnerScene, thingsOf } from '../../../pictures/scene/cluster-scene.ts';

export interface Outline {
  /** The only workload of the scene, if it has boxes for its ReplicaSets or Jobs. Its name stands in the row of the notes. */
  readonly soleOwner: Owner | undefined;
  /** The keys at which traffic arrives. */
  readonly called: ReadonlySet<string>;
  /** By a key, the traffic that leaves it. */
  readonly leaving: ReadonlyMap<string, readonly Link[]>;
  /** A route is the way into a few tiers. A route or a frame often has the name of its Service, so only their kinds tell them apart. */
  readonly needsKinds: boolean;
  readonly names: ReadonlyMap<string, string>;
}

export function outlineOf(scene: ByOwnerScene): Outline {
  const traffic = scene.links.filter(({ kind }) => kind === 'traffic');
  const leaving = new Map<string, Link[]>();
  for (const link of traffic) leaving.set(link.from, [...(leaving.get(link.from) ?? []), link]);
  const tiers = scene.groups.flatMap((group) => group.tiers);
  const [owner, other] = tiers.flatMap(({ owners }) => owners);
  const isEnclosed = scene.groups.some(({ frame }) => frame) || tiers.some(({ wall }) => wall);
  return {
    soleOwner: owner && !other && !isEnclosed && isNested(owner, scene) ? owner : undefined,
    called: new Set(traffic.map(({ to }) => to)),
    leaving,
    needsKinds:
      tiers.length <= 2 &&
      scene.groups.some(({ entrance, frame }) => frame || entrance.some(({ shape }) => shape === 'route')),
    names: new Map(thingsOf(scene).map(({ key, name }) => [key, name])),
  };
}
