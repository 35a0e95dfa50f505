/**
 * Interfaces and routes of the host, as programs with CAP_NET_ADMIN read and change them over netlink. Everything else about the host's
 * network is in `linux/network`.
 */

import type { Io } from '../../kernel/io.ts';
import { isIpv6 } from '../../lib/address.ts';

export interface Route {
  /** A CIDR; `0.0.0.0/0` and `::/0` are the default routes. */
  readonly to: string;
  /** Address of the next hop; absent = the destination itself is on this link. */
  readonly via?: string | undefined;
  /** '' for a blackhole route, which discards packets. */
  readonly dev: string;
  /** Source address of the host's own packets on this route. */
  readonly src?: string | undefined;
  /** Who created the route; 17 is kube-router. */
  readonly protocol?: 'kernel' | 'static' | 'boot' | 'bird' | '17' | undefined;
  /** The next hop counts as reachable on this link, whatever its address. */
  readonly isOnLink?: true | undefined;
}

/** An interface that sends each packet inside another packet of the host. */
export type Tunnel = VxlanTunnel | { readonly kind: 'ipip' };

export interface VxlanTunnel {
  readonly kind: 'vxlan';
  /** VXLAN network identifier. */
  readonly id: number;
  /** UDP port on which the other ends receive. */
  readonly port: number;
  /** The host's own address, from which its packets are sent. */
  readonly local: string;
  readonly mac: string;
  /** ARP table: next hop → MAC address. */
  readonly neighbours: Map<string, string>;
  /** Forwarding database: MAC address → address of the host that has it. */
  readonly fdb: Map<string, string>;
}

/** The numbers that the kernel gives an interface when it creates it, and whether it is switched off. */
export interface Device {
  readonly index: number;
  /** Set while it is down. `routes` are those of its addresses, which the kernel creates again when it comes up. */
  readonly down?: { readonly routes: readonly Route[] };
  /** The other end of a veth. */
  readonly peer?: {
    /** In the pod's network namespace. */
    readonly index: number;
    /** The host's number for that namespace. */
    readonly netnsId: number;
    /** Of the pod's addresses. Empty where the host routes to each pod, as with Calico. */
    readonly subnets: readonly Subnet[];
  };
}

export interface Subnet {
  readonly subnet: string;
  readonly gateway: string;
}

export interface HostLinks {
  /** All interfaces by name, oldest first. */
  readonly devices: Map<string, Device>;
  /** The kernel never gives out an index twice. */
  lastIndex: number;
  /** When kube-proxy or a user last wrote rules of netfilter. It has no effect on the simulation. */
  rulesWritten?: { readonly atUs: number; readonly isByHand: boolean };
  /** Replaced, never changed, when a route changes. */
  routes: readonly Route[];
  /** Interface name → IP address, including `lo`. */
  readonly interfaces: Map<string, string>;
  /** Interface name → IPv6 address. Empty where IPv6 is disabled. */
  readonly ipv6Interfaces: Map<string, string>;
  /** MTUs that differ from that of Ethernet, by interface. */
  readonly mtus: Map<string, number>;
  /** By interface. */
  readonly tunnels: Map<string, Tunnel>;
  /** Packets by nfacct counter. */
  readonly netfilter: { readonly accounted: ReadonlyMap<string, number> };
}

/** Key of the host's network in `Io.linux`. */
export const NETWORK = 'network';
const ETHERNET_MTU = 1_500;
const LOOPBACK_MTU = 65_536;

/** The network of this process's host. */
export function hostLinks(io: Io): HostLinks {
  return io.linux<HostLinks>(NETWORK, () => {
    throw new Error('the host has no network');
  });
}

export function mtuOf({ mtus }: Pick<HostLinks, 'mtus'>, device: string): number {
  return mtus.get(device) ?? (device === 'lo' ? LOOPBACK_MTU : ETHERNET_MTU);
}

/** The addresses of the host's interfaces, in the family of this address. */
export function interfacesLike(
  { interfaces, ipv6Interfaces }: Pick<HostLinks, 'interfaces' | 'ipv6Interfaces'>,
  ip: string,
): Map<string, string> {
  return isIpv6(ip) ? ipv6Interfaces : interfaces;
}

/** `ip route replace`. The kernel refuses a route through an interface that is down. */
export function setRoute(links: HostLinks, route: Route): void {
  if (isDown(links, route.dev)) return;
  const old = links.routes.findIndex(({ to }) => to === route.to);
  if (old < 0) links.routes = Object.freeze([...links.routes, Object.freeze(route)]);
  else if (!isSameRoute(links.routes[old]!, route))
    links.routes = Object.freeze(links.routes.with(old, Object.freeze(route)));
}

/** Deletes routes to other machines' pods, which stalls the connections that need them. */
export function withdrawRoutes(io: Io, isUnwanted: (route: Route) => boolean): void {
  const links = hostLinks(io);
  const { routes } = links;
  deleteRoutes(links, isUnwanted);
  if (links.routes !== routes) io.networkChanged();
}

function deleteRoutes(links: HostLinks, isUnwanted: (route: Route) => boolean): void {
  if (links.routes.some(isUnwanted)) links.routes = Object.freeze(links.routes.filter((route) => !isUnwanted(route)));
}

/** Numbers an interface, unless it exists. */
export function addDevice(links: HostLinks, name: string): void {
  if (!links.devices.has(name)) links.devices.set(name, Object.freeze({ index: ++links.lastIndex }));
}

/** Numbers both ends of a veth. Once the module ipip is loaded, each new namespace has a `tunl0` before its `eth0`. */
export function addVeth(links: HostLinks, name: string, subnets: readonly Subnet[]): void {
  const taken: boolean[] = [];
  for (const { peer } of links.devices.values()) if (peer !== undefined) taken[peer.netnsId] = true;
  let netnsId = 0;
  while (taken[netnsId]) netnsId++;
  const peer = Object.freeze({ index: links.tunnels.has('tunl0') ? 3 : 2, netnsId, subnets });
  links.devices.set(name, Object.freeze({ index: ++links.lastIndex, peer }));
}

export function isDown({ devices }: Pick<HostLinks, 'devices'>, name: string): boolean {
  return devices.get(name)?.down !== undefined;
}

/** `ip link set NAME down`, which deletes all routes through the interface. */
export function setDown(links: HostLinks, name: string): void {
  const device = links.devices.get(name);
  if (device === undefined || device.down !== undefined) return;
  const routes = links.routes.filter(({ dev, protocol }) => dev === name && protocol === 'kernel');
  links.devices.set(name, Object.freeze({ ...device, down: { routes } }));
  deleteRoutes(links, ({ dev }) => dev === name);
}

/** `ip link set NAME up` */
export function setUp(links: HostLinks, name: string): void {
  const known = links.devices.get(name);
  if (known?.down === undefined) return;
  const { down, ...device } = known;
  links.devices.set(name, Object.freeze(device));
  for (const route of down.routes) setRoute(links, route);
}

export function deleteInterface(links: HostLinks, name: string): void {
  links.devices.delete(name);
  links.interfaces.delete(name);
  links.ipv6Interfaces.delete(name);
  links.mtus.delete(name);
  links.tunnels.delete(name);
  deleteRoutes(links, ({ dev }) => dev === name);
}

/** A random address with the bit that marks locally administered ones. */
export function randomMac(io: Io): string {
  const bytes = Array.from({ length: 6 }, () => Math.floor(io.random() * 256));
  bytes[0] = (bytes[0]! & 0xfe) | 0x02;
  return bytes.map((byte) => byte.toString(16).padStart(2, '0')).join(':');
}

function isSameRoute(one: Route, other: Route): boolean {
  return one.via === other.via && one.dev === other.dev && one.src === other.src && one.protocol === other.protocol;
}

/** The CNI configuration of machines that were created with a pod network. */
export const BRIDGE_CONFIG = '/etc/cni/net.d/10-bridge.conflist';
