/** The routing table of a host. The longest matching prefix wins. */

import type { Route } from '../../k8s/client/netlink.ts';
import { type Ip, isDefaultRange, isIpv6, networkOf, parseCidr } from '../../lib/address.ts';
import { UPLINK } from './host.ts';
import { ipOf } from './packet.ts';

/** A number for IPv4, which takes no memory of its own. */
type NetworkKey = number | string;

interface Lookup {
  /** Longest prefix first. */
  readonly prefixes: readonly {
    readonly family: 4 | 6;
    readonly prefix: number;
    readonly routes: ReadonlyMap<NetworkKey, Route>;
  }[];
}

const lookups = new WeakMap<readonly Route[], Lookup>();

/** Finds the route to an address. @param routes  must never be changed in place, because its index is cached */
export function findRoute(routes: readonly Route[], destination: string): Route | undefined {
  const ip = ipOf(destination);
  for (const { family, prefix, routes: byNetwork } of lookupOf(routes).prefixes) {
    if (family !== ip.family) continue;
    const route = byNetwork.get(networkKey(ip, prefix));
    if (route !== undefined) return route;
  }
  return undefined;
}

/** Routes by the first byte of their destination. Indexing the routes to all pods on every node would be too slow in a large cluster. */
const routesByByte = new WeakMap<readonly Route[], Map<string, readonly Route[]>>();

/** Whether a route other than the default one leads packets for a machine's IPv4 address away from the machines' link. */
export function isDiverted(routes: readonly Route[], ip: string): boolean {
  const start = ip.slice(0, ip.indexOf('.') + 1);
  const known = routesByByte.get(routes) ?? new Map<string, readonly Route[]>();
  let near = known.get(start);
  if (near === undefined) {
    near = routes.filter(({ to }) => to.startsWith(start));
    routesByByte.set(routes, known.set(start, near));
  }
  const way = near.some(leavesLink) ? findRoute(near, ip) : undefined;
  return way !== undefined && leavesLink(way);
}

function leavesLink({ dev, via }: Route): boolean {
  return dev !== UPLINK || via !== undefined;
}

/** Output of `ip route`, or of `ip -6 route`. */
export function printRoutes(routes: readonly Route[], family: 4 | 6, isBusybox = false): string {
  const own = routes.filter(({ to }) => isIpv6(to) === (family === 6));
  if (isBusybox) return own.map((route) => `${printBusyboxRoute(route)}\n`).join('');
  return own.map((route) => `${family === 6 ? printIpv6Route(route) : printRoute(route)}\n`).join('');
}

/** busybox does not say who created a route. */
function printBusyboxRoute({ to, via, dev, src, protocol, isOnLink }: Route): string {
  const target = isDefaultRange(to) ? 'default' : to.replace(isIpv6(to) ? /\/128$/ : /\/32$/, '');
  if (dev === '') return `blackhole ${target} `;
  const way = `${target} ${via === undefined ? '' : `via ${via} `}dev ${dev} `;
  const end = isOnLink === true ? 'onlink ' : '';
  if (isIpv6(to)) return `${way} metric ${protocol === 'kernel' ? 256 : 1024} ${end}`;
  return `${way}${via === undefined ? 'scope link ' : ''}${src === undefined ? '' : ` src ${src} `}${end}`;
}

function printIpv6Route({ to, via, dev, protocol, isOnLink }: Route): string {
  const target = to === '::/0' ? 'default' : to.replace(/\/128$/, '');
  const way = dev === '' ? 'dev lo' : `${via === undefined ? '' : `via ${via} `}dev ${dev}`;
  const origin = protocol === undefined || protocol === 'boot' ? '' : ` proto ${protocol}`;
  const metric = protocol === 'kernel' ? 256 : 1024;
  const onLink = isOnLink === true ? ' onlink' : '';
  return `${dev === '' ? 'blackhole ' : ''}${target} ${way}${origin} metric ${metric}${onLink} pref medium`;
}

function printRoute({ to, via, dev, src, protocol, isOnLink }: Route): string {
  let text = to === '0.0.0.0/0' ? 'default' : to.replace(/\/32$/, '');
  if (dev === '') text = `blackhole ${text}`;
  if (via !== undefined) text += ` via ${via}`;
  if (dev !== '') text += ` dev ${dev}`;
  if (protocol !== undefined && protocol !== 'boot') text += ` proto ${protocol}`;
  if (via === undefined && dev !== '') text += ' scope link';
  if (src !== undefined) text += ` src ${src}`;
  if (isOnLink === true) text += ' onlink';
  return `${text} `;
}

function networkKey(ip: Ip, prefix: number): NetworkKey {
  if (ip.family === 6) return networkOf(ip, prefix).join();
  return prefix === 0 ? 0 : ip.words[0]! & (0xffffffff << (32 - prefix));
}

function lookupOf(routes: readonly Route[]): Lookup {
  let lookup = lookups.get(routes);
  if (lookup !== undefined) return lookup;
  const byPrefix = new Map<string, { family: 4 | 6; prefix: number; routes: Map<NetworkKey, Route> }>();
  for (const route of routes) {
    const cidr = parseCidr(route.to);
    if (cidr === undefined) continue;
    const key = `${cidr.family} ${cidr.prefix}`;
    const entry = byPrefix.get(key) ?? {
      family: cidr.family,
      prefix: cidr.prefix,
      routes: new Map<NetworkKey, Route>(),
    };
    const network = networkKey(cidr, cidr.prefix);
    if (!entry.routes.has(network)) entry.routes.set(network, route);
    byPrefix.set(key, entry);
  }
  lookup = { prefixes: [...byPrefix.values()].sort((a, b) => b.prefix - a.prefix) };
  lookups.set(routes, lookup);
  return lookup;
}
