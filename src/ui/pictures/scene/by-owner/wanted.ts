/** Adds to the chosen objects what belongs to them by owner: the contents of a frame, the way of a caller, and the Services of a route. */
import { objectNamed, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import { calleesOf } from '../../facts/traffic/callees.ts';
import type { Caller } from '../../facts/traffic/callers.ts';
import { isRoute, isService } from '../../facts/traffic/routes.ts';
import { hasEntry } from '../../subject/entries.ts';
import type { Subject } from '../../subject/subject.ts';
import { applicationsIn, exists } from '../../subject/touched.ts';
import { chosenOf, madeOf, namedOf, showsAllMade } from '../chosen.ts';
import { isEntrance, RELEASE } from './plan.ts';
import type { Wanted } from './tiers.ts';

export function wantedOf(subject: Subject, callers: readonly Caller[]): Wanted {
  const { entries, focus, world } = subject;
  const own = namedOf(subject);
  // The entries of a lesson about the machines may name no object.
  const isUnnamed = own.length === 0 && !hasEntry(entries, 'access', 'permission', 'labels');
  const isWhole = showsAllMade(subject) || isUnnamed;
  const hasService = own.some(isService);
  // A Gateway may serve many teams. If the entries name routes, it brings only those of their namespaces.
  const teams = own.filter(isRoute).map((route) => partsOfTarget(route).namespace);
  const isOfTeam = (callee: string) =>
    !isRoute(callee) || teams.length === 0 || teams.includes(partsOfTarget(callee).namespace);
  const withParts = (target: string): string[] => {
    if (!isEntrance(target)) return [target, ...contentsOf(subject, target)];
    // While the cause is secret, a backend that is missing or unexpected would give it away.
    const isTold = (service: string) => !focus?.isSecret || (!hasService && exists(world, service));
    return [target, ...calleesOf(world, target).filter(isTold).filter(isOfTeam).flatMap(withParts)];
  };
  const named = [
    ...new Set([
      ...own.flatMap((target) => (isEntrance(target) ? target : withParts(target))),
      ...own.flatMap(withParts),
    ]),
  ];
  const chosen = [...named, ...(isUnnamed ? madeOf(subject) : chosenOf(subject)).flatMap(withParts)];
  const ways = callers.flatMap(({ way }) =>
    !focus?.isSecret && way.some((target) => chosen.includes(target))
      ? way.filter((each) => isEntrance(each) || isService(each))
      : [],
  );
  return { targets: [...new Set([...chosen, ...ways])], named, isWhole };
}

/** In the order of their names, so that each keeps its place. */
function contentsOf({ world }: Subject, target: string): string[] {
  const { kind, namespace, name } = partsOfTarget(target);
  const byName = (a: string, b: string) => (partsOfTarget(a).name < partsOfTarget(b).name ? -1 : 1);
  if (kind === 'namespace') return applicationsIn(world, name).sort(byName);
  if (kind !== 'release') return [];
  const isOwn = (each: string) => objectNamed(world.kernel.state, each)?.metadata.annotations?.[RELEASE] === name;
  return applicationsIn(world, namespace).filter(isOwn).sort(byName);
}
