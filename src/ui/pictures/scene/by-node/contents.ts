/** Sorts the chosen objects into what stands on the nodes, above them and beside them. */

import { parseEntry } from '../../../../lessons/run/picture-entry.ts';
import type { Pod as ApiPod, ReplicaSet } from '../../../../sim/k8s/api/types.ts';
import { isPart } from '../../../cluster/cluster-map.ts';
import { placementOfWorkload } from '../../facts/machines/placement.ts';
import { objectThingOf } from '../../facts/objects/object-of.ts';
import { isBuilding } from '../../facts/objects/status.ts';
import { justDeletedPods } from '../../facts/pods/deleted.ts';
import { ownerThingOf } from '../../facts/pods/owner-of.ts';
import { noPods, type Thing } from '../../facts/thing.ts';
import type { Caller } from '../../facts/traffic/callers.ts';
import { isRoute, isService } from '../../facts/traffic/routes.ts';
import { keepsCalling } from '../../facts/traffic/strip.ts';
import type { View } from '../../facts/view.ts';
import { hasEntry, targetsOfEntries } from '../../subject/entries.ts';
import { all, targetOf } from '../../subject/objects.ts';
import { byAge } from '../../subject/pods.ts';
import {
  isOfUsers,
  podsOfEntry,
  podsOfWorkload,
  type WorkloadObject,
  workloadNamed,
  workloadsIn,
} from '../../subject/workloads.ts';
import { chosenOf, namedOf } from '../chosen.ts';

export interface Contents {
  readonly pods: readonly ApiPod[];
  /** Those whose pods are drawn. */
  readonly workloads: readonly (ReplicaSet | WorkloadObject)[];
  /** Targets, each list in the order of a request. */
  readonly entrances: readonly (readonly string[])[];
  readonly isWayPassing: boolean;
  readonly objects: readonly Thing[];
  readonly furtherCount: number;
}

const mostEntrances = 4;
const mostObjects = 8;

const hasOwnPlace = (target: string) => /^(pods?|service|ingress|httproute|grpcroute|node|dns)(\/|$)/.test(target);

export function contentsOf(subject: View, callers: readonly Caller[]): Contents {
  const { entries, facts, focus, world } = subject;
  const chosen = chosenOf(subject);
  const behind = chosen.filter(isService).flatMap((service) => facts.backendsOf(world, service));
  const ofChosen = [...new Set([...chosen, ...behind])];
  const named = ofChosen.flatMap((target) => workloadNamed(world, target) ?? []);
  const addons = hasEntry(entries, 'addons') ? addonsIn(subject) : [];
  const isStage = hasEntry(entries, 'stage');
  const pods = [
    ...ofChosen.flatMap((target) => podsOfEntry(world, target)),
    ...(isStage ? [] : addons.flatMap((addon) => podsOfWorkload(world, addon))),
  ].filter(({ metadata: { name, namespace = '' }, spec }) => !isPart({ name, namespace, node: spec.nodeName ?? '' }));
  // Other pods would come and go while the learner makes or replaces the subject.
  const awaitsPods = focus?.lesson.mode === 'learn' && chosen.some((target) => /^(pod|deployment)\//.test(target));
  const showsAll =
    !focus || isStage || namedOf(subject).length === 0 || (named.length + pods.length === 0 && !awaitsPods);
  // The talk and the first screen are about the components, and name no object but their website's Service.
  const showsObjects = !isStage || focus?.lesson.demo !== undefined;
  const isVisitor = (target: string) => callers.some(({ visitor }) => visitor.key === target);
  const isExpected = ({ from }: Caller) =>
    focus?.lesson.requests !== undefined || keepsCalling(world, from) || namedOf(subject).includes(from);
  const [entrances, objects] = [
    entrancesOf(subject, callers, chosen),
    showsObjects ? objectsOf(subject, ofChosen).filter((target) => !isVisitor(target)) : [],
  ];
  return {
    pods: [...new Set([...(showsAll ? all(world, 'Pod').filter(isOfUsers) : []), ...pods])],
    workloads: [...new Set([...(showsAll ? workloadsOfUsers(subject) : []), ...named])],
    entrances: entrances.slice(0, mostEntrances),
    isWayPassing:
      !isStage && !chosen.some((target) => isService(target) || isRoute(target)) && !callers.some(isExpected),
    objects: [
      ...objects.slice(0, mostObjects).map((target) => thingOf(subject, target)),
      ...addons.map((addon) => withoutPods(subject, addon)),
    ],
    furtherCount: entrances.slice(mostEntrances).length + objects.slice(mostObjects).length,
  };
}

/** With the ReplicaSets that have no Deployment. */
function workloadsOfUsers({ world }: View): (ReplicaSet | WorkloadObject)[] {
  const sets = all(world, 'ReplicaSet').filter(({ metadata }) => !metadata.ownerReferences?.length);
  return [...workloadsIn(world), ...sets].filter(isOfUsers);
}

function addonsIn({ world }: View): WorkloadObject[] {
  return workloadsIn(world).filter((workload) => !workload.kind.endsWith('Job') && !isOfUsers(workload));
}

/** What the callers call comes first. The stage always has a Service, if the users have one. */
function entrancesOf(
  { entries, facts, focus, world }: View,
  callers: readonly Caller[],
  chosen: readonly string[],
): string[][] {
  const called = callers.map(({ way }) => way.filter((target) => isService(target) || isRoute(target)));
  const routes = chosen.filter(isRoute).map((route) => [route, ...facts.calleesOf(world, route).slice(0, 1)]);
  const ofStage = hasEntry(entries, 'stage')
    ? [...targetsOfEntries(focus?.firstPicture?.map(parseEntry) ?? []).filter(isService), ...newestService(world)]
    : [];
  const own = [...called, ...routes, ...chosen.filter(isService).map((service) => [service])].filter(
    ({ length }) => length > 0,
  );
  const drawn = new Set<string>();
  const isNew = (target: string) => !drawn.has(target) && drawn.add(target) !== undefined;
  return (own.length > 0 ? own : [ofStage.slice(0, 1)])
    .map((way) => way.filter(isNew))
    .filter(({ length }) => length > 0);
}

function newestService(world: View['world']): string[] {
  const own = all(world, 'Service').filter((service) => service.spec.selector && isOfUsers(service));
  return own.sort(byAge).map(targetOf).slice(-1);
}

/** A workload brings its claims for the entry `volumes`. */
function objectsOf(subject: View, chosen: readonly string[]): string[] {
  const { entries, facts, world } = subject;
  const claims = hasEntry(entries, 'volumes') ? chosen.flatMap((target) => facts.usesOf(world, target).claims) : [];
  const targets = [
    ...chosen.filter((target) => !hasOwnPlace(target) || isAwaitedPod(subject, target)),
    ...claims.flatMap((claim) => facts.chainOf(world, claim)),
  ];
  return [...new Set(targets)];
}

/** A pod that the learner has yet to make is on no node. One that was deleted a moment ago still has its place there. */
function isAwaitedPod(subject: View, target: string): boolean {
  if (!target.startsWith('pod/') || !isBuilding(subject) || podsOfEntry(subject.world, target).length > 0) return false;
  return !justDeletedPods(subject).some((pod) => targetOf(pod) === target);
}

function thingOf(subject: View, target: string): Thing {
  const workload = workloadNamed(subject.world, target);
  return workload ? withoutPods(subject, workload) : objectThingOf(subject, target);
}

/** Its pods stand on their nodes. */
function withoutPods(subject: View, workload: WorkloadObject): Thing {
  const owner = ownerThingOf(subject, workload);
  const details = [...owner.details, ...placementOfWorkload(subject, workload)];
  const drawn: typeof owner = { ...owner, details, pods: noPods, owners: [] };
  return drawn;
}
