/** Gives each target its place in a tier: a Service above its pods, settings on the left, and everything else on the right. */

import { objectNamed, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { matchesSelector, selectorOf } from '../../../../sim/k8s/api/selector.ts';
import { isBuilding } from '../../facts/objects/status.ts';
import { isService } from '../../facts/traffic/routes.ts';
import type { View } from '../../facts/view.ts';
import { hasEntry } from '../../subject/entries.ts';
import { all, named, textAt, textsAt } from '../../subject/objects.ts';
import { isOfSystem, podsOfEntry, templateOf, topOwnerOf, workloadNamed } from '../../subject/workloads.ts';
import { emptyTier, isBox, isEntrance, isFrame, isLonePod, isSource, type TierPlan, targetsOfTier } from './plan.ts';

export interface Wanted {
  /** The most important first. */
  readonly targets: readonly string[];
  /** Those that the entries name. They are meant to stand together, whatever the cluster says. */
  readonly named: readonly string[];
  /** Each workload brings its settings and its claims. */
  readonly isWhole: boolean;
}

const mostWorkloads = 4;
const mostLonePods = 24;
const mostSources = 4;
const mostChains = 4;
/** A claim of a StatefulSet needs only one row. */
const mostOfStatefulSet = 6;

/** @param elsewhere  the targets that have another place */
export function tiersOf(subject: View, wanted: Wanted, elsewhere: readonly string[]): TierPlan[] {
  const others = wanted.targets.filter(
    (each) => !isService(each) && !isBox(each) && !isEntrance(each) && !isFrame(each),
  );
  const chainFor = (target: string) =>
    (isSource(target) ? [target] : subject.facts.chainOf(subject.world, target)).filter(
      (each) => !elsewhere.includes(each),
    );
  const chains = new Map(others.map((target) => [target, chainFor(target)]));
  // A chain may end at a workload or a Service, as that of an autoscaler does.
  const ends = wanted.targets.flatMap((target) => chains.get(target) ?? target);
  const tiers: TierPlan[] = [];
  for (const target of ends.filter((each) => isService(each) || isBox(each))) addPods(subject, wanted, tiers, target);
  const uses = new Map(tiers.map((tier) => [tier, usesOfTier(subject, tier)]));
  for (const [target, chain] of chains) {
    const isDrawn = tiers.some((tier) => targetsOfTier(tier).includes(target));
    const isInLonger = [...chains.values()].some((other) => other.length > chain.length && other.includes(target));
    if (isDrawn || isInLonger) continue;
    const picked = tiers.filter((tier) => isPickedBy(subject, target, tier));
    for (const tier of picked) tier.policies.push(target);
    if (picked.length > 0) continue;
    const home = homeOf(subject, wanted, uses, chain) ?? spareTier(tiers, wanted, target);
    if (isWallToCome(subject, target) && home.boxes.length > 0) home.policies.push(target);
    else addChain(tiers, home, chain);
  }
  const brings = (target: string) => wanted.isWhole || (hasEntry(subject.entries, 'volumes') && !isSource(target));
  for (const [tier, used] of uses) for (const target of used.filter(brings)) addChain(tiers, tier, chainFor(target));
  return withLonePodsTogether(tiers).map(bounded);
}

/** Services that share a workload share its tier, and so do the pods of one operator's object. */
function addPods(subject: View, wanted: Wanted, tiers: TierPlan[], target: string): void {
  const { facts, world } = subject;
  const behind = isService(target) ? facts.boxesBehind(world, target, wanted.targets) : [target];
  const own = behind.length > 0 ? behind : plannedBehind(subject, wanted, target);
  const boxes = own.map((box) => topOwnerOf(world, box));
  const familyOf = (box: string) =>
    (box.startsWith('pod/') && textAt(objectNamed(world.kernel.state, box), 'metadata.ownerReferences.uid')) || box;
  const families = boxes.map(familyOf);
  const [tier = emptyTier(), ...others] = tiers.filter(
    (each) => each.services.includes(target) || each.boxes.some((box) => families.includes(familyOf(box))),
  );
  if (!tiers.includes(tier)) tiers.push(tier);
  for (const other of others) tiers.splice(tiers.indexOf(other), 1);
  const services = [...others.flatMap((each) => each.services), ...(isService(target) ? [target] : [])];
  tier.services.push(...services.filter((each) => !tier.services.includes(each)));
  // The Service says the order, so that a canary stays on the right whichever was touched last.
  const all = [...(isService(target) ? boxes : []), ...tier.boxes, ...others.flatMap((each) => each.boxes), ...boxes];
  tier.boxes.splice(0, tier.boxes.length, ...new Set(all));
}

/** While the learner builds them, a Service stands above the workload that the entries name after it, so that neither moves when the other is made. */
function plannedBehind(subject: View, { named: listed }: Wanted, service: string): string[] {
  const next = listed.includes(service) ? listed[listed.indexOf(service) + 1] : undefined;
  return next !== undefined && isBox(next) && isBuilding(subject) ? [next] : [];
}

function usesOfTier({ facts, world }: View, { boxes }: TierPlan): string[] {
  const uses = boxes.slice(0, mostWorkloads).map((box) => facts.usesOf(world, box));
  return [...new Set(uses.flatMap(({ claims, settings }) => [...settings, ...claims]))];
}

/** Whether a NetworkPolicy picks the tier's pods. */
function isPickedBy({ world }: View, target: string, { boxes }: TierPlan): boolean {
  const { kind, namespace, name } = partsOfTarget(target);
  const policy = kind === 'networkpolicy' && named(all(world, 'NetworkPolicy', namespace), name);
  if (!policy) return false;
  const selector = selectorOf(policy.spec.podSelector ?? {});
  return boxes.some((box) => {
    const workload = workloadNamed(world, box);
    const sample = workload ? templateOf(workload) : podsOfEntry(world, box)[0];
    return sample && partsOfTarget(box).namespace === namespace && matchesSelector(selector, sample.metadata?.labels);
  });
}

/** The learner has yet to create this policy. */
export function isWallToCome(subject: View, target: string): boolean {
  return target.startsWith('networkpolicy/') && isBuilding(subject) && !objectNamed(subject.world.kernel.state, target);
}

/** The tier that uses the first object of a chain, that the chain leads to, that the object owns, or that the entries name next to it. */
function homeOf(
  { world }: View,
  { named: listed }: Wanted,
  uses: ReadonlyMap<TierPlan, readonly string[]>,
  chain: readonly string[],
): TierPlan | undefined {
  const [target = ''] = chain;
  const tiers = [...uses.keys()];
  const holds = (tier: TierPlan, each: string) => targetsOfTier(tier).includes(topOwnerOf(world, each));
  const at = listed.indexOf(target);
  const [before, after] = [listed.slice(0, at).reverse(), listed.slice(at + 1)];
  // The settings of a component belong to no application.
  const isApart = at < 0 || (isOfSystem(target.split('/')[1]) && isSource(target));
  const neighbours = isApart
    ? []
    : /^(file|networkpolicy)\//.test(target)
      ? [...after, ...before]
      : [...before, ...after];
  return (
    tiers.find((tier) => uses.get(tier)?.includes(target)) ??
    tiers.find((tier) => chain.some((each) => holds(tier, each))) ??
    tiers.find((tier) => tier.boxes.some((box) => owns(world, target, box))) ??
    neighbours.flatMap((each) => tiers.filter((tier) => holds(tier, each)))[0]
  );
}

function owns({ kernel: { state } }: World, owner: string, target: string): boolean {
  const uids = textsAt(objectNamed(state, target), 'metadata.ownerReferences.uid');
  return uids.length > 0 && uids.includes(objectNamed(state, owner)?.metadata.uid ?? '');
}

/** The objects that belong to no pods stand together: those that the entries name in one tier, and the others in another. */
function spareTier(tiers: TierPlan[], { named: listed }: Wanted, target: string): TierPlan {
  const isAlike = (tier: TierPlan) =>
    tier.services.length + tier.boxes.length === 0 &&
    targetsOfTier(tier).some((each) => listed.includes(each)) === listed.includes(target);
  const tier = tiers.find(isAlike) ?? emptyTier();
  if (!tiers.includes(tier)) tiers.push(tier);
  return tier;
}

/** A thing is drawn once. */
function addChain(tiers: readonly TierPlan[], home: TierPlan, chain: readonly string[]): void {
  const drawn = new Set(tiers.flatMap(targetsOfTier));
  const [first, ...rest] = chain.filter((each) => !drawn.has(each));
  if (first === undefined || (first !== chain[0] && !/binding\//.test(first))) return;
  if (isSource(first)) home.sources.push(first);
  else home.chains.push([first, ...rest]);
}

/** Pods that have nothing around them stand side by side, in the first tier of their namespace that has such a pod. */
function withLonePodsTogether(tiers: readonly TierPlan[]): TierPlan[] {
  const homeOf = (tier: TierPlan) =>
    tier.boxes.length > 0 && targetsOfTier(tier).every(isLonePod) ? tier.boxes[0]?.split('/')[1] : undefined;
  return tiers.flatMap((tier) => {
    if (homeOf(tier) === undefined) return tier;
    const alike = tiers.filter((each) => homeOf(each) === homeOf(tier));
    return alike[0] === tier ? { ...tier, boxes: alike.flatMap(({ boxes }) => boxes) } : [];
  });
}

function bounded(tier: TierPlan): TierPlan {
  const workloads = tier.boxes.filter((box) => !isLonePod(box)).slice(0, mostWorkloads);
  const isStatefulSet = workloads.length === 1 && workloads[0]?.startsWith('statefulset/');
  return {
    ...tier,
    services: tier.services.slice(0, mostWorkloads).sort(),
    boxes: [...workloads, ...tier.boxes.filter(isLonePod).slice(0, mostLonePods)],
    sources: tier.sources.slice(0, mostSources),
    chains: tier.chains.slice(0, isStatefulSet ? mostOfStatefulSet : mostChains),
  };
}
