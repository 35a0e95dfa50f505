/** Adds to the chosen objects what belongs to them by owner: the contents of a frame, the way of a caller, and the Services of a route. */

import { objectNamed, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import type { Caller } from '../../facts/traffic/callers.ts';
import { isRoute, isService } from '../../facts/traffic/routes.ts';
import type { View } from '../../facts/view.ts';
import { hasEntry, targetsOfEntries } from '../../subject/entries.ts';
import { applicationsIn } from '../../subject/touched.ts';
import { chosenOf, madeOf, namedOf, showsAllMade } from '../chosen.ts';
import { isEntrance, RELEASE } from './plan.ts';
import type { Wanted } from './tiers.ts';

export function wantedOf(subject: View, callers: readonly Caller[]): Wanted {
  const { entries, facts, world } = subject;
  const own = namedOf(subject);
  // The entries of a lesson about the machines may name no object.
  const isUnnamed = own.length === 0 && !hasEntry(entries, 'access', 'permission', 'labels');
  const isWhole = showsAllMade(subject) || isUnnamed;
  // A Gateway may serve many teams. If the entries name routes, it brings only those of their namespaces.
  const teams = own.filter(isRoute).map((route) => partsOfTarget(route).namespace);
  const isOfTeam = (callee: string) =>
    !isRoute(callee) || teams.length === 0 || teams.includes(partsOfTarget(callee).namespace);
  const withParts = (target: string): string[] => {
    if (!isEntrance(target)) return [target, ...contentsOf(subject, target)];
    return [target, ...facts.partsOfEntrance(world, target).filter(isOfTeam).flatMap(withParts)];
  };
  const named = [
    ...new Set([
      ...own.flatMap((target) => (isEntrance(target) ? target : withParts(target))),
      ...own.flatMap(withParts),
    ]),
  ];
  // If the entries choose among the things of a namespace, a change of that namespace brings no others.
  const chosenFrom = own.map((target) => `namespace/default/${partsOfTarget(target).namespace}`);
  const touched = isUnnamed ? madeOf(subject) : chosenOf(subject).filter((target) => !chosenFrom.includes(target));
  const isLoad = (target: string) => chartsLoad(entries) && partsOfTarget(target).kind === 'pod';
  const chosen = [...named, ...touched.filter((target) => !isLoad(target)).flatMap(withParts)];
  const ways = callers.flatMap(({ way }) =>
    way.some((target) => chosen.includes(target)) ? way.filter((each) => isEntrance(each) || isService(each)) : [],
  );
  return { targets: [...new Set([...chosen, ...ways])], named, isWhole };
}

/** Where the entries name an autoscaler, its chart stands for the pods that make the load, which would take its room. An entry may still name them. */
export function chartsLoad(entries: View['entries']): boolean {
  return targetsOfEntries(entries).some((target) => partsOfTarget(target).kind === 'horizontalpodautoscaler');
}

/** In the order of their names, so that each keeps its place. */
function contentsOf({ world }: View, target: string): string[] {
  const { kind, namespace, name } = partsOfTarget(target);
  const byName = (a: string, b: string) => (partsOfTarget(a).name < partsOfTarget(b).name ? -1 : 1);
  if (kind === 'namespace') return applicationsIn(world, name).sort(byName);
  if (kind !== 'release') return [];
  const isOwn = (each: string) => objectNamed(world.kernel.state, each)?.metadata.annotations?.[RELEASE] === name;
  return applicationsIn(world, namespace).filter(isOwn).sort(byName);
}
