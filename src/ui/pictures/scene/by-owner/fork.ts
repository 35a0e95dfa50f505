/** An entrance in which a Gateway stands beside an Ingress or another Gateway. A request takes only one of these ways. */
import type { Link, Thing } from '../../facts/thing.ts';

/** An Ingress, a Gateway with its routes, or a route whose Gateway is not drawn. */
interface Way {
  readonly first: Thing;
  readonly routes: readonly Thing[];
}

export interface Fork {
  /** The names in DNS, which come before all ways. */
  readonly names: readonly Thing[];
  readonly ways: readonly Way[];
}

/** @returns undefined if the entrance is one way */
export function forkOf(entrance: readonly Thing[], links: readonly Link[]): Fork | undefined {
  const ways = waysOf(entrance, links);
  const names = entrance.filter(({ shape }) => shape === 'name');
  return ways.length > 1 && entrance.some(({ kind }) => kind === 'Gateway') ? { names, ways } : undefined;
}

export function waysOf(entrance: readonly Thing[], links: readonly Link[]): Way[] {
  const gateways = entrance.filter(({ kind }) => kind === 'Gateway');
  // A route that is still to come has no link, and stands after its Gateway.
  const gatewayOf = (route: Thing) =>
    gateways.find(({ key }) => links.some(({ from, to }) => from === key && to === route.key)) ??
    gateways.findLast((gateway) => entrance.indexOf(gateway) < entrance.indexOf(route)) ??
    gateways[0];
  const routes = entrance.filter((thing) => thing.kind === 'HTTPRoute' && gatewayOf(thing));
  return entrance
    .filter((thing) => !routes.includes(thing) && thing.shape !== 'name')
    .map((first) => ({ first, routes: routes.filter((route) => gatewayOf(route) === first) }));
}
