/** Arranges the chosen things by their owners. `wanted.ts`, `tiers.ts` and `groups.ts` make a plan of targets, which is then filled with things. */

import { partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import { objectThingOf } from '../../facts/objects/object-of.ts';
import { isBuilding } from '../../facts/objects/status.ts';
import { linksOfUse } from '../../facts/objects/use-links.ts';
import { isTrouble, noPods, type Thing } from '../../facts/thing.ts';
import type { Caller } from '../../facts/traffic/callers.ts';
import { entranceThingOf } from '../../facts/traffic/entrances.ts';
import { withAdmittingLabels } from '../../facts/traffic/gateways.ts';
import type { View } from '../../facts/view.ts';
import { hasEntry, namesOfEntries } from '../../subject/entries.ts';
import type { Subject } from '../../subject/subject.ts';
import { topOwnerOf } from '../../subject/workloads.ts';
import { chosenDetailsOf } from '../chosen.ts';
import { type ByOwnerScene, type Group, noAttention, thingsOfGroup } from '../cluster-scene.ts';
import { senderKey, sentFromVisitors } from '../drawn-twice.ts';
import { withoutSecrets } from '../secrecy/without-secrets.ts';
import { foldersOf } from './folders.ts';
import { withGates } from './gates.ts';
import { groupsOf } from './groups.ts';
import { notesOf } from './notes.ts';
import { type GroupPlan, targetsOfTier } from './plan.ts';
import { plannedLinksOf } from './planned-links.ts';
import { tierOf } from './tier-of.ts';
import { tiersOf, type Wanted } from './tiers.ts';
import { bySenderAtWalls, stoppedAtWalls } from './walls.ts';
import { chartsLoad, wantedOf } from './wanted.ts';

const mostVisitors = 3;

export function byOwnerOf(subject: Subject): ByOwnerScene {
  const scene = withGates(stoppedAtWalls(withoutSecrets(subject, arranged)), subject);
  return { ...scene, groups: scene.groups.map(withoutPodCount) };
}

/** A frame may hold only some pods of its namespace, and their count would contradict it. */
function withoutPodCount(group: Group): Group {
  const { frame, tiers } = group;
  const isCounted = frame?.shape === 'namespace' && !frame.isMissing && !isTrouble(frame) && tiers.length > 0;
  return isCounted ? { ...group, frame: { ...frame, word: '' } } : group;
}

function arranged(subject: View): ByOwnerScene {
  const { facts } = subject;
  const everyCaller = facts.callersOf(subject);
  const wanted = wantedOf(subject, everyCaller);
  const callers = everyCaller.filter((caller) => isShown(subject, wanted, caller)).slice(0, mostVisitors);
  const access = facts.accessOf(subject);
  const ownKeys = [...callers.map(({ visitor }) => visitor), ...access.flat()].map(({ key }) => key);
  const folders = foldersOf(subject, wanted.named);
  const hasOwnPlace = (target: string) => ownKeys.includes(target) || folders.holds(target);
  const rest = { ...wanted, targets: wanted.targets.filter((target) => !hasOwnPlace(target)) };
  const tiers = tiersOf(subject, rest, ownKeys);
  const boxes = tiers.flatMap((tier) => tier.boxes);
  const isInBox = ({ visitor }: Caller) => boxes.includes(topOwnerOf(subject.world, visitor.key));
  // A caller that stands in a box sends from there, unless the entries name it as the visitor.
  const outside = callers.filter((caller) => !isInBox(caller) || wanted.named.includes(caller.visitor.key));
  const twice = outside.filter(isInBox).map(({ visitor }) => visitor.key);
  const pods = outside.map(({ visitor }) => visitor.key).filter((key) => key.startsWith('pod/'));
  const { groups: plans, leftOut } = groupsOf(subject, rest, tiers, pods);
  const traffic = facts.trafficOf(subject, callers, plans.flatMap(targetsOfGroup));
  const homeOf = ({ from, way }: Caller) =>
    plans.find((plan) => isInFrame(from, plan)) ??
    plans.find((plan) => targetsOfGroup(plan).some((target) => way.includes(target))) ??
    plans[0];
  const filled = plans.map(
    (plan): Group => ({
      frame:
        plan.frame === undefined
          ? undefined
          : withAdmittingLabels(subject, objectThingOf(subject, plan.frame), rest.targets),
      visitors: outside
        .filter((caller) => homeOf(caller) === plan)
        .map(({ visitor }) => ({ ...visitor, key: senderKey(visitor.key, twice) })),
      hasGuests:
        plan.frame !== undefined && outside.some((each) => homeOf(each) === plan && !isInFrame(each.from, plan)),
      furtherCount: plan.furtherCount,
      entrance: plan.entrance.map((target) => entranceThingOf(subject, target, callers)),
      tiers: plan.tiers.map((tier) => tierOf(subject, tier, callers, traffic.gone, wanted.isWhole)),
    }),
  );
  const groups = [...folders.groups, ...withAccess(withOwnWalls(filled), access, wanted, subject)];
  const things = groups.flatMap(thingsOfGroup);
  const keys = new Set(things.map(({ key }) => key));
  const sent = sentFromVisitors(traffic, twice);
  const ways = callers.map((caller) => ({
    sender: senderKey(caller.visitor.key, twice),
    stops: caller.way,
    links: () => facts.trafficOf(subject, [caller], []).links,
  }));
  const links = [
    ...bySenderAtWalls(sent.links, groups, ways),
    ...linksOfUse(subject, things),
    ...(isBuilding(subject) ? groups.flatMap(plannedLinksOf) : []),
  ];
  const isStray = (target: string) =>
    !wanted.named.includes(target) && !callers.some(({ way }) => way.includes(target));
  return {
    kind: 'byOwner',
    language: subject.language,
    groups,
    strays: wanted.isWhole ? [] : wanted.targets.filter((target) => keys.has(target) && isStray(target)),
    links: links.filter(({ from, to }) => keys.has(from) && keys.has(to)),
    trips: sent.trips,
    notes: notesOf(subject, groups, leftOut),
    attention: noAttention,
    ...chosenDetailsOf(subject),
  };
}

/** A caller is drawn if the entries name it, or if it calls something that is drawn. */
function isShown({ entries }: Subject, { named, targets }: Wanted, { visitor, way }: Caller): boolean {
  const isNamed = [...namesOfEntries(entries, 'client'), ...named].includes(visitor.key);
  return isNamed || (!chartsLoad(entries) && way.some((each) => targets.includes(each)));
}

/** @param sender  a machine, or the target of a pod */
function isInFrame(sender: string, { frame }: GroupPlan): boolean {
  return sender.includes('/') && frame === `namespace/default/${partsOfTarget(sender).namespace}`;
}

function targetsOfGroup({ entrance, tiers }: GroupPlan): string[] {
  return [...entrance, ...tiers.flatMap(targetsOfTier)];
}

/** One policy may stand around several tiers. Each wall after the first gets a key of its own. */
function withOwnWalls(groups: readonly Group[]): Group[] {
  const walls = groups.flatMap(({ tiers }) => tiers.flatMap(({ wall }) => wall ?? []));
  const own = (wall: Thing) =>
    walls.find(({ key }) => key === wall.key) === wall ? wall : { ...wall, key: `${wall.key}@${walls.indexOf(wall)}` };
  return groups.map((group) => ({
    ...group,
    tiers: group.tiers.map((tier) => ({ ...tier, wall: tier.wall && own(tier.wall) })),
  }));
}

/** The chains of permissions are a group of their own. It comes first if it is the subject. */
function withAccess(
  groups: readonly Group[],
  chains: readonly Thing[][],
  wanted: Wanted,
  { entries }: Subject,
): Group[] {
  if (chains.length === 0) return [...groups];
  const own: Group = {
    visitors: [],
    entrance: [],
    tiers: [{ services: [], sources: [], owners: [], pods: noPods, chains }],
  };
  const isFirst =
    hasEntry(entries.slice(0, 1), 'access', 'permission') || chains.flat().some(({ key }) => key === wanted.targets[0]);
  return isFirst ? [own, ...groups] : [...groups, own];
}
