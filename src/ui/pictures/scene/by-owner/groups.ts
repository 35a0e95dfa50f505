/** Puts the tiers into groups: one for each application, in the order of its calls, within the frame of its release or namespace. */

import { objectNamed, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import { needsFrame } from '../../facts/pod-security.ts';
import { isRoute } from '../../facts/traffic/routes.ts';
import type { View } from '../../facts/view.ts';
import { type GroupPlan, isEntrance, isFrame, RELEASE, type TierPlan, targetsOfTier } from './plan.ts';
import type { Wanted } from './tiers.ts';

export interface Plan {
  readonly groups: readonly GroupPlan[];
  /** The first target of each tier that has no room. */
  readonly leftOut: readonly string[];
}

const mostTiers = 12;
const mostGroups = 6;
const mostEntrances = 4;
/** Only so many pods of a tier are asked whom they call. */
const mostCallers = 4;

/** A tier, or one stop of an entrance. */
interface Stop {
  readonly targets: readonly string[];
  readonly tier?: TierPlan;
}

/** @param callers  the targets of the pods that are drawn as visitors */
export function groupsOf(subject: View, wanted: Wanted, tiers: readonly TierPlan[], callers: readonly string[]): Plan {
  const rankOf = ({ targets }: Stop) =>
    Math.min(wanted.targets.length, ...targets.map((each) => wanted.targets.indexOf(each)).filter((at) => at >= 0));
  const stops = [
    ...wanted.targets.filter(isEntrance).map((target): Stop => ({ targets: [target] })),
    ...tiers.map((tier): Stop => ({ targets: targetsOfTier(tier), tier })),
  ].sort((a, b) => rankOf(a) - rankOf(b));
  const calls = callsAmong(subject, stops);
  const named = stops.filter(({ targets }) => targets.some((each) => wanted.named.includes(each)));
  const frames = framesOf(subject, wanted, stops, callers);
  const applications = connected(stops, calls, named).map((members) => [
    ...named.filter((stop) => members.includes(stop)),
    ...inCallingOrder(
      members.filter((stop) => !named.includes(stop)),
      calls,
    ),
  ]);
  const framed = withFrames(applications, frames);
  const kept = keptOf(framed.slice(0, mostGroups).flat(), stops);
  const groups = framed.slice(0, mostGroups).map(
    (members): GroupPlan => ({
      frame: members[0] && frames.get(members[0]),
      entrance: members.flatMap(({ targets, tier }) => (tier ? [] : targets)).slice(0, mostEntrances),
      tiers: members.flatMap((stop) => (stop.tier && kept.has(stop) ? stop.tier : [])),
    }),
  );
  const leftOut = framed.flat().filter((stop) => stop.tier && !kept.has(stop));
  const counted = (group: GroupPlan): GroupPlan => ({
    ...group,
    furtherCount: leftOut.filter((stop) => group.frame && frames.get(stop) === group.frame).length || undefined,
  });
  // A frame whose tiers are all left out goes with them, unless it is the subject.
  const filled = groups.filter(({ entrance, tiers: own }) => own.length + entrance.length > 0);
  return {
    groups: withEmptyFrames(filled, wanted).map(counted),
    leftOut: leftOut.flatMap(({ targets }) => targets.slice(0, 1)),
  };
}

function callsAmong({ facts, world }: View, stops: readonly Stop[]): Map<Stop, Stop[]> {
  return new Map(
    stops.map((stop) => {
      const callers = stop.tier?.boxes.slice(0, mostCallers) ?? stop.targets;
      const callees = callers.flatMap((caller) => facts.calleesOf(world, caller));
      const called = callees.flatMap((callee) => stops.filter(({ targets }) => targets.includes(callee)));
      return [stop, [...new Set(called)].filter((each) => each !== stop)];
    }),
  );
}

/** The sets of stops that call each other, in the order of their first stops. Those that the entries name are one set. */
function connected(
  stops: readonly Stop[],
  calls: ReadonlyMap<Stop, readonly Stop[]>,
  named: readonly Stop[],
): Stop[][] {
  const areLinked = (one: Stop, other: Stop) =>
    calls.get(one)?.includes(other) ||
    calls.get(other)?.includes(one) ||
    (named.includes(one) && named.includes(other));
  const sets: Stop[][] = [];
  for (const first of stops) {
    if (sets.some((set) => set.includes(first))) continue;
    const set = new Set([first]);
    for (const member of set) for (const other of stops) if (areLinked(member, other)) set.add(other);
    sets.push([...set]);
  }
  return sets;
}

/** A caller stands before all that it calls. Names decide the rest, so that a touch moves no tier. */
function inCallingOrder(stops: readonly Stop[], calls: ReadonlyMap<Stop, readonly Stop[]>): Stop[] {
  const nameOf = ({ targets: [first = ''] }: Stop) => partsOfTarget(first).name;
  const byName = (a: Stop, b: Stop) => (nameOf(a) < nameOf(b) ? -1 : 1);
  const sorted = stops.toSorted(byName);
  const calledBy = (stop: Stop) => sorted.filter((each) => calls.get(stop)?.includes(each));
  const roots = sorted.filter((stop) => !stops.some((each) => calledBy(each).includes(stop)));
  // In the reverse order in which a depth-first search leaves them, only a call that closes a cycle goes backwards.
  const [seen, order] = [new Set<Stop>(), [] as Stop[]];
  const visit = (stop: Stop) => {
    if (seen.has(stop)) return;
    seen.add(stop);
    calledBy(stop).forEach(visit);
    order.unshift(stop);
  };
  [...roots, ...sorted].forEach(visit);
  const depths = new Map<Stop, number>();
  for (const stop of order) {
    const above = [...depths].flatMap(([caller, depth]) => (calls.get(caller)?.includes(stop) ? depth + 1 : []));
    depths.set(stop, Math.max(0, ...above));
  }
  return sorted.sort((a, b) => (depths.get(a) ?? 0) - (depths.get(b) ?? 0));
}

/** A release is drawn around its objects. A namespace is, if the entries name it, if several are drawn, or for its gate. */
function framesOf(subject: View, { named }: Wanted, stops: readonly Stop[], callers: readonly string[]) {
  const { world } = subject;
  const namespaceOf = (target: string) => partsOfTarget(target).namespace;
  const anchorOf = ({ targets, tier }: Stop) =>
    tier ? (tier.boxes[0] ?? tier.services[0]) : targets.find((target) => isRoute(target));
  const anchors = stops.flatMap((stop) => anchorOf(stop) ?? []);
  const gateways = stops.flatMap(({ targets }) => targets.filter((target) => target.startsWith('gateway/')));
  const hasSeveral = new Set([...anchors, ...gateways, ...callers].map(namespaceOf)).size > 1;
  const frameOf = (anchor: string) => {
    const namespace = namespaceOf(anchor);
    const annotations = objectNamed(world.kernel.state, anchor)?.metadata.annotations;
    const release = `release/${namespace}/${annotations?.[RELEASE] ?? partsOfTarget(anchor).name}`;
    if (annotations?.[RELEASE] || named.includes(release)) return release;
    const own = `namespace/default/${namespace}`;
    return hasSeveral || named.includes(own) || needsFrame(subject, namespace) ? own : undefined;
  };
  const frames = new Map<Stop, string | undefined>();
  for (const stop of stops) {
    // Among frames, a Gateway must not seem to be in the namespace of its route.
    const anchor = anchorOf(stop) ?? stop.targets.find((target) => hasSeveral && target.startsWith('gateway/'));
    if (anchor !== undefined) frames.set(stop, frameOf(anchor));
  }
  // An object that belongs to no pods joins its release or its namespace, if that is drawn.
  const drawn = new Set([...named, ...frames.values()]);
  for (const stop of stops.filter((each) => each.tier && !frames.has(each))) {
    const { annotations, namespace } = objectNamed(world.kernel.state, stop.targets[0] ?? '')?.metadata ?? {};
    const own = [`release/${namespace}/${annotations?.[RELEASE]}`, `namespace/default/${namespace}`];
    const frame = own.find((each) => drawn.has(each));
    if (frame !== undefined) frames.set(stop, frame);
  }
  return frames;
}

/** A frame holds all its applications, and an application that crosses frames is split. A stop without a frame of its own goes with the next one. */
function withFrames(applications: readonly (readonly Stop[])[], frames: Map<Stop, string | undefined>): Stop[][] {
  const groups = new Map<unknown, Stop[]>();
  for (const members of applications)
    members.forEach((stop, index) => {
      const anchored = [...members.slice(index), ...members].find((each) => frames.has(each));
      const frame = anchored && frames.get(anchored);
      frames.set(stop, frame);
      groups.set(frame ?? members, [...(groups.get(frame ?? members) ?? []), stop]);
    });
  return [...groups.values()];
}

/** The most important tier, and then the others in the order of drawing. */
function keptOf(drawn: readonly Stop[], byRank: readonly Stop[]): Set<Stop> {
  const first = byRank.filter((stop) => stop.tier && drawn.includes(stop)).slice(0, 1);
  return new Set([...new Set([...first, ...drawn.filter(({ tier }) => tier)])].slice(0, mostTiers));
}

/** A namespace or a release is drawn also while it holds nothing. Those that the entries name keep their order. */
function withEmptyFrames(groups: readonly GroupPlan[], { named, targets }: Wanted): GroupPlan[] {
  const isShown = (frame: string) => named.includes(frame) || frame === targets[0];
  const frames = targets.filter((target) => isFrame(target) && isShown(target));
  const own = frames.map((frame) => groups.find((each) => each.frame === frame) ?? { frame, entrance: [], tiers: [] });
  const others = groups.filter((group) => !own.includes(group));
  return (isFrame(targets[0] ?? '') ? [...own, ...others] : [...new Set([...groups, ...own])]).slice(0, mostGroups);
}
