/** Puts the entrance of a scene into rows: each Gateway, each route and each rule has one, and a tier begins in the row of its first rule. */
import type { Thing } from '../../../pictures/facts/thing.ts';
import { waysOf } from '../../../pictures/scene/by-owner/fork.ts';
import { type Branch, branchesOf } from '../../../pictures/scene/by-owner/rules.ts';
import type { ByOwnerScene, Group, Tier } from '../../../pictures/scene/cluster-scene.ts';
import { detailsAt } from '../../../pictures/scene/levels.ts';
import { keysOfCore } from './members.ts';
import type { Pen } from './pen.ts';

export interface RouteRow {
  /** 1 for a route of a Gateway, and for its rules. */
  readonly depth: number;
  /** The Gateway or the route with which it begins. */
  readonly head?: Thing | undefined;
  readonly branch?: Branch | undefined;
  /** The number of the route's rules that follow this one and have no row. */
  readonly leftOut?: number | undefined;
  /** The tier that begins in this row. */
  readonly tier?: Tier | undefined;
}

const mostTiers = 4;

/** Whether all requests pass a route and end in the tier behind it. A single tier with things at its sides needs the width of a shelf. */
export function isRouted({ groups, links }: ByOwnerScene): boolean {
  const tiers = groups.flatMap((group) => group.tiers);
  const entrance = groups.flatMap((group) => group.entrance);
  const senders = [...groups.flatMap(({ visitors }) => visitors.map(({ key }) => key)), ...tiers.flatMap(keysOfCore)];
  const isPlain = ({ chains, services, sources, wall }: Tier) =>
    services.length === 1 && !wall && (tiers.length > 1 || chains.length + sources.length === 0);
  return (
    tiers.length > 0 &&
    tiers.length <= mostTiers &&
    tiers.every(isPlain) &&
    groups.every((group) => group.entrance.length > 0 && !group.furtherCount) &&
    entrance.every(({ shape }) => shape === 'route') &&
    links.every(
      ({ from, kind, to }) => kind !== 'traffic' || !senders.includes(from) || entrance.some(({ key }) => key === to),
    )
  );
}

/** @param isInline  the first rule of a route stands beside it, and not below it */
export function routeRowsOf(group: Group, { level, scene }: Pen, isInline: boolean): RouteRow[] {
  const rowsOf = (head: Thing, depth: number): RouteRow[] => {
    if (head.kind === 'Gateway') return [{ depth, head }];
    const { leftOut, shown } = detailsAt(head, { ...level, details: ['rule'] }, scene);
    const branches = branchesOf(head, shown, scene);
    const none = { route: head, rule: undefined, tier: undefined, link: undefined };
    const rows = (branches.length > 0 ? branches : [none]).map((branch, index) => ({
      depth,
      branch,
      head: isInline && index === 0 ? head : undefined,
      leftOut: index === branches.length - 1 ? leftOut : 0,
    }));
    return isInline ? rows : [{ depth, head }, ...rows];
  };
  const isOwn = (thing: Thing) => group.entrance.includes(thing);
  const ways = waysOf(
    scene.groups.flatMap(({ entrance }) => entrance),
    scene.links,
  );
  // A wire between two frames is short if its Gateway is the last of one, and its route the first of the other.
  const rankOf = ({ first, routes }: (typeof ways)[number]) => (isOwn(first) ? Number(!routes.every(isOwn)) : -1);
  const rows = ways
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .flatMap(({ first, routes }) => [
      ...(isOwn(first) ? rowsOf(first, 0) : []),
      ...routes.filter(isOwn).flatMap((route) => rowsOf(route, 1)),
    ]);
  return withTiers(rows, group);
}

/** A tier keeps its row while its route comes and goes, so a route without rules keeps one for its namesake, or else for any tier that has none. */
function withTiers(rows: readonly RouteRow[], { entrance, tiers }: Group): RouteRow[] {
  const ordered = entrance.flatMap((route) => rows.filter(({ branch }) => branch?.route === route));
  const placed = new Map<RouteRow, Tier>();
  const unplaced = () => tiers.filter((tier) => ![...placed.values()].includes(tier));
  const place = (fits: (branch: Branch, tier: Tier) => boolean) => {
    for (const row of ordered.filter((each) => !placed.has(each))) {
      const tier = unplaced().find((each) => row.branch && fits(row.branch, each));
      if (tier) placed.set(row, tier);
    }
  };
  const isFree = ({ rule, tier }: Branch) => !tier && (!rule || rule.isUnknown === true);
  place((branch, tier) => branch.tier === tier || (isFree(branch) && tier.services[0]?.name === branch.route.name));
  place(isFree);
  return [
    ...rows
      .filter((row) => row.head || row.branch?.rule || row.branch?.tier || placed.has(row))
      .map((row) => ({ ...row, tier: placed.get(row) })),
    ...unplaced().map((tier) => ({ depth: 0, tier })),
  ];
}
