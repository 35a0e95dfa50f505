/** The two routes on which a call depends: the caller's machine needs one to the target, and the target's one back. */

import { linksOf, ownRouteTo, podRangeOf, type Route } from '../../../../sim/cluster/observe/close-ups/pod-network.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import { isDefaultRange } from '../../../../sim/lib/address.ts';
import { nodeWithRangeOf } from './addresses.ts';
import type { Crossing, End, Side } from './crossing.ts';

export interface NeededRoute {
  readonly host: string;
  readonly range: string;
  /** The machine that has this range. */
  readonly peer: string;
  /** Undefined if it is missing. */
  readonly route: Route | undefined;
}

/** @returns undefined if the machine needs none: the other end is no pod of another machine, or a router has the route */
export function neededRouteOf(state: KernelState, crossing: Crossing, side: Side): NeededRoute | undefined {
  const { host } = crossing[side];
  const other = crossing[side === 'caller' ? 'target' : 'caller'];
  const links = linksOf(state, host);
  const { host: peer, ip } = other;
  if (!links || host === undefined || peer === undefined || peer === host || other.isOnHost || !ip) return undefined;
  const route = ownRouteTo(links, ip);
  if (route) return { host, range: route.to, peer, route };
  const gateway = state.hostByIp.get(links.routes.find(({ to }) => isDefaultRange(to))?.via ?? '');
  if (ownRouteTo(linksOf(state, gateway), ip)) return undefined;
  return { host, range: rangeOf(state, other) ?? ip, peer, route: undefined };
}

/** The range of its node's pods to which a pod's address belongs. */
export function rangeOf(state: KernelState, { host, ip = '' }: Pick<End, 'host' | 'ip'>): string | undefined {
  const node = nodeWithRangeOf(state, ip);
  return podRangeOf(linksOf(state, host), ip)?.to ?? (node?.host === host ? node?.range : undefined);
}

/** As `ip route` begins its line. A route into a tunnel is named by its interface. */
export function routeText({ dev, to, via }: Route, uplink = dev): string {
  const range = isDefaultRange(to) ? 'default' : to.replace(/\/(32|128)$/, '');
  if (dev === '') return `blackhole ${range}`;
  return via !== undefined && dev === uplink ? `${range} via ${via}` : `${range} dev ${dev}`;
}
