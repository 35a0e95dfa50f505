/** What every layout of one scene needs to know. It is computed once, because many layouts are measured. */
import type { DetailKind, Link, Owner } from '../../../pictures/facts/thing.ts';
import {
  type ByOwnerScene,
  type Group,
  isAboutPicking,
  type Tier,
  thingsOf,
} from '../../../pictures/scene/cluster-scene.ts';
import { emphasisOf } from '../parts/look.ts';
import { podsOfTier } from './members.ts';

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

/** These say nothing about the inside of a pod. */
const outerDetails: readonly DetailKind[] = ['address', 'label', 'node', 'remark', 'selector'];

export function outlineOf(scene: ByOwnerScene): Outline {
  const traffic = scene.links.filter(({ kind }) => kind === 'traffic');
  const leaving = new Map<string, Link[]>();
  for (const link of traffic) leaving.set(link.from, [...(leaving.get(link.from) ?? []), link]);
  const tiers = scene.groups.flatMap((group) => group.tiers);
  const shared = tiers.filter(({ owners, pods }) => owners.length > 0 || pods.total > 1);
  const pods = new Set(shared.flatMap(podsOfTier).map(({ key }) => key));
  const nested = scene.groups.flatMap((group) =>
    group.tiers.flatMap((tier) => tier.owners.filter((owner) => isNested(owner, tier, group, scene))),
  );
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

/** ReplicaSets have boxes where the workload itself is the subject, or where the learner looks at them. Elsewhere the pods carry their revisions. */
function isNested({ owners }: Owner, { chains, sources, wall }: Tier, group: Group, scene: ByOwnerScene): boolean {
  if (owners.some(({ key, revision }) => revision === undefined || emphasisOf(key, scene) !== undefined)) return true;
  const isAlone = group.tiers.length === 1 && !group.frame && !wall && chains.length + sources.length === 0;
  const least = isAboutPicking(scene.askedDetails) ? 2 : 1;
  return owners.length >= least && isAlone && scene.askedDetails.every((kind) => outerDetails.includes(kind));
}
