/** What the box of a workload holds. */
import type { DetailKind, Owner, PodCount, Pods } from '../../facts/thing.ts';
import { type ByOwnerScene, isAboutPicking } from '../cluster-scene.ts';

/** These say nothing about the inside of a pod. */
const outerDetails: readonly DetailKind[] = ['address', 'label', 'node', 'remark', 'selector'];

/** The pods of a workload or a tier, with those of the ReplicaSets or Jobs in it. */
export function allPodsOf({ owners, pods }: Pick<Owner, 'owners' | 'pods'>): Pods {
  if (owners.length === 0) return pods;
  const all = [...owners.map(allPodsOf), pods];
  const counts = new Map<string, PodCount>();
  for (const each of all.flatMap((some) => some.counts)) {
    const state = `${each.lifecycle} ${each.health}`;
    counts.set(state, { ...each, count: each.count + (counts.get(state)?.count ?? 0) });
  }
  const total = all.reduce((sum, some) => sum + some.total, 0);
  return { listed: all.flatMap(({ listed }) => listed), counts: [...counts.values()], total };
}

/**
 * Whether what a workload owns deserves boxes of its own. The Jobs of a CronJob always do. ReplicaSets do where the step's text names one,
 * or where their Deployment is the subject; elsewhere the pods carry their revisions. What a command has only read changes nothing.
 */
export function isNested({ owners }: Owner, { askedDetails, attention, groups }: ByOwnerScene): boolean {
  if (owners.some(({ key, revision }) => revision === undefined || attention.named.includes(key))) return true;
  const [tier, other] = groups.flatMap(({ tiers }) => tiers);
  if (!tier || other || groups.some(({ frame }) => frame)) return false;
  const isAlone = !tier.wall && tier.owners.length === 1 && tier.chains.length + tier.sources.length === 0;
  // A single ReplicaSet only repeats its Deployment. It keeps the place for a rollout that a visitor may meet, unless the subject is how pods are found.
  const least =
    groups.some(({ visitors }) => visitors.some(({ visits }) => visits.length > 0)) && !isAboutPicking(askedDetails)
      ? 1
      : 2;
  return isAlone && owners.length >= least && askedDetails.every((kind) => outerDetails.includes(kind));
}
