/** Fills the plan of a tier with its things. */

import { partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import { storedObject } from '../../../../sim/cluster/observe/revisions.ts';
import { neutraliseLine } from '../../../words/line.ts';
import { oldestFirst } from '../../facts/ages.ts';
import { objectThingOf } from '../../facts/objects/object-of.ts';
import { absenceOf } from '../../facts/objects/status.ts';
import { objectWordsIn } from '../../facts/objects/words.ts';
import { justDeletedPods } from '../../facts/pods/deleted.ts';
import { ownerThingOf } from '../../facts/pods/owner-of.ts';
import { podsOf, podThingsOf } from '../../facts/pods/pod-of.ts';
import { emptyPlace, noPods, type Owner, type Pod, type Thing } from '../../facts/thing.ts';
import type { Caller } from '../../facts/traffic/callers.ts';
import { entranceThingOf } from '../../facts/traffic/entrances.ts';
import type { Traffic } from '../../facts/traffic/traffic-of.ts';
import type { View } from '../../facts/view.ts';
import { all, named, targetOf } from '../../subject/objects.ts';
import { partsOfEntry, podsOfEntry, workloadKindOf, workloadNamed } from '../../subject/workloads.ts';
import { type Tier, thingsOfTier } from '../cluster-scene.ts';
import { withOwnClaims } from './own-claims.ts';
import { isLonePod, type TierPlan } from './plan.ts';
import { isWallToCome } from './tiers.ts';

/** @param hasWall  a policy that picks the pods is drawn, although the plan does not name it */
export function tierOf(
  subject: View,
  plan: TierPlan,
  callers: readonly Caller[],
  gone: Traffic['gone'],
  hasWall: boolean,
): Tier {
  const walls =
    hasWall || plan.policies.length > 0 ? plan.boxes.slice(0, 4).map((box) => subject.facts.wallOf(subject, box)) : [];
  const places = plan.policies
    .filter((policy) => isWallToCome(subject, policy))
    .map((policy): Thing => ({ ...objectThingOf(subject, policy), shape: 'policy' }));
  const lone = lonePodsOf(subject, plan.boxes.filter(isLonePod));
  const tier: Tier = {
    services: plan.services.map((service) => entranceThingOf(subject, service, callers)),
    wall: walls.find((wall) => wall !== undefined) ?? places[0],
    sources: plan.sources.map((source) => objectThingOf(subject, source)),
    owners: plan.boxes.filter((box) => !isLonePod(box)).map((box) => ownerAt(subject, box)),
    pods: podsOf(lone),
    chains: plan.chains.map((chain) => chain.map((target) => objectThingOf(subject, target))),
  };
  const keys = thingsOfTier(tier).map(({ key }) => key);
  const stale = gone.filter(({ pod, service }) => plan.services.includes(service) && !keys.includes(pod.key));
  const pods = podsOf([...lone, ...new Map(stale.map(({ pod }) => [pod.key, pod])).values()]);
  return withOwnClaims(subject, { ...tier, pods });
}

function ownerAt(subject: View, target: string): Owner {
  const { kind, namespace, name } = partsOfTarget(target);
  const { world } = subject;
  const workload =
    kind === 'replicaset' ? named(all(world, 'ReplicaSet', namespace), name) : workloadNamed(world, target);
  if (workload) return ownerThingOf(subject, workload);
  const names = { key: target, kind: workloadKindOf(target) ?? 'ReplicaSet', name, details: [] };
  return { ...names, ...placeFor(subject, target), shape: 'owner', wanted: undefined, pods: noPods, owners: [] };
}

/** Oldest first, and then the places of those that do not exist. */
function lonePodsOf(subject: View, targets: readonly string[]): Pod[] {
  const gone = justDeletedPods(subject);
  const objectsAt = (target: string) => {
    const listed = podsOfEntry(subject.world, target);
    return listed.length > 0 ? listed : gone.filter((pod) => targetOf(pod) === target);
  };
  const missing = targets.filter((target) => objectsAt(target).length === 0);
  const pods = podThingsOf(subject, [...new Set(targets.flatMap(objectsAt))].sort(oldestFirst));
  return [
    ...pods,
    ...missing.map((target): Pod => {
      // `pods/app=web` and `pods/web-` are both called `web`.
      const name = neutraliseLine(/[^=]*?(?=-?(,|$))/.exec(partsOfEntry(target).name)?.[0] ?? '');
      const names = { key: target, shape: 'pod', kind: 'Pod', name, group: '', node: '', details: [] } as const;
      return { ...names, ...placeFor(subject, target), lifecycle: 'wanted' };
    }),
  ];
}

/** The step before a task is already secret, although the learner has yet to create what will fail. */
function placeFor(subject: View, target: string) {
  const { focus, language, world } = subject;
  const isToCome = focus?.lesson.mode === 'learn' && !storedObject(world.kernel.state, target);
  return isToCome ? emptyPlace(objectWordsIn[language].notYet) : absenceOf(subject, target);
}
