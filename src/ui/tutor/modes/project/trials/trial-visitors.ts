/** Leaves out the requests of a trial that would contradict its verdict. */

import { isFault, isTrouble, unrevealed, type Visitor } from '../../../../pictures/facts/thing.ts';
import { type ClusterScene, visitorsOf } from '../../../../pictures/scene/cluster-scene.ts';

/** A trial also checks that some requests fail. In red, such a request would contradict the pass. */
export function withoutLostRequests(scene: ClusterScene): ClusterScene {
  const lost = new Set(visitorsOf(scene).flatMap((visitor) => (isFault(visitor) ? visitor.key : [])));
  if (lost.size === 0) return scene;
  // A visitor may be a pod that is also drawn among the others, with links of its own.
  const links = scene.links.filter((link) => link.kind !== 'traffic' || !(lost.has(link.from) || isFault(link)));
  const trips = scene.trips.filter(({ isAnswered }) => isAnswered);
  return withVisitors({ ...scene, links, trips }, (visitor) => (lost.has(visitor.key) ? [] : [visitor]));
}

/** An answered request was not what the trial failed at, or its answer was the wrong one. */
export function withoutAnsweredRequests(scene: ClusterScene): ClusterScene {
  const trips = scene.trips.filter(({ isAnswered }) => !isAnswered);
  return withVisitors({ ...scene, trips }, (visitor) => [
    isTrouble(visitor) ? visitor : { ...visitor, ...unrevealed, request: '', answer: '', visits: [] },
  ]);
}

function withVisitors(scene: ClusterScene, replace: (visitor: Visitor) => Visitor[]): ClusterScene {
  return scene.kind === 'byNode'
    ? { ...scene, visitors: scene.visitors.flatMap(replace) }
    : { ...scene, groups: scene.groups.map((group) => ({ ...group, visitors: group.visitors.flatMap(replace) })) };
}
