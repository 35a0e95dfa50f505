/** Routes of one node to all blocks of addresses, and the tunnels they lead through. @source felix/dataplane/linux, confd's bird_ipam.cfg */

import {
  addDevice,
  deleteInterface,
  type HostLinks,
  mtuOf,
  type Route,
  setRoute,
  setUp,
  type VxlanTunnel,
  withdrawRoutes,
} from '../../k8s/client/netlink.ts';
import { hashText } from '../../kernel/hash.ts';
import type { Io } from '../../kernel/io.ts';
import { parseCidr } from '../../lib/address.ts';
import { type Block, type Pool, poolOf, tunnelOf } from './pools.ts';

export const DEVICES = { ipip: 'tunl0', vxlan: 'vxlan.calico' } as const;
export const UPLINK = 'eth0';
const KINDS = ['ipip', 'vxlan'] as const;
const OVERHEAD = { ipip: 20, vxlan: 50 } as const;
const VXLAN = { id: 4_096, port: 4_789 } as const;

export interface Topology {
  readonly node: string;
  readonly pools: readonly Pool[];
  readonly blocks: readonly Block[];
  /** Address of each other node to which a BGP session exists. */
  readonly peers: ReadonlyMap<string, string>;
  /** Address of each other node. */
  readonly addresses: ReadonlyMap<string, string>;
  /** MTU of the tunnels; 0: what the network leaves for them. */
  readonly mtu: number;
}

/** MTU of the node's pods. */
export function podMtu(links: HostLinks, { pools, mtu }: Pick<Topology, 'pools' | 'mtu'>): number {
  const headers = KINDS.map((kind) => (isEnabled(pools, kind) ? OVERHEAD[kind] : 0));
  return mtu === 0 ? mtuOf(links, UPLINK) - Math.max(...headers) : mtu;
}

/** Also with `CrossSubnet`, because a node of another subnet may join at any time. @source felix/calc/encapsulation_resolver.go */
function isEnabled(pools: readonly Pool[], kind: 'ipip' | 'vxlan'): boolean {
  return pools.some((pool) => pool[kind] !== 'Never');
}

export function connectBlocks(io: Io, links: HostLinks, around: Topology): void {
  const { node, pools, blocks } = around;
  for (const kind of KINDS)
    if (isEnabled(pools, kind)) createTunnel(links, kind, around);
    else if (links.tunnels.has(DEVICES[kind])) deleteInterface(links, DEVICES[kind]);
  const routes = blocks.flatMap((block): Route[] => {
    // Blackhole routes keep unused addresses of the node's blocks from taking the default route.
    if (block.node === node) return [{ to: block.cidr, dev: '', protocol: 'bird' }];
    const route = routeTo(links, around, block);
    return route === undefined ? [] : [route];
  });
  const wanted = new Set(routes.map(({ to }) => to));
  const isOwn = ({ protocol, dev }: Route) => protocol === 'bird' || dev === DEVICES.vxlan;
  withdrawRoutes(io, (route) => isOwn(route) && !wanted.has(route.to));
  for (const route of routes) setRoute(links, route);
}

/** BIRD learns routes from its peers; those through VXLAN tunnels come from Felix, which needs no peers. */
function routeTo(links: HostLinks, { pools, peers, addresses }: Topology, block: Block): Route | undefined {
  const tunnel = tunnelOf(poolOf(pools, parseCidr(block.cidr)!));
  const via = tunnel === 'vxlan' ? addresses.get(block.node) : peers.get(block.node);
  if (via === undefined) return undefined;
  if (tunnel === undefined) return { to: block.cidr, via, dev: UPLINK, protocol: 'bird' };
  if (tunnel === 'ipip') return { to: block.cidr, via, dev: DEVICES.ipip, protocol: 'bird', isOnLink: true };
  const nextHop = firstOf(block);
  const mac = macOf(block.node);
  const device = links.tunnels.get(DEVICES.vxlan) as VxlanTunnel;
  device.neighbours.set(nextHop, mac);
  device.fdb.set(mac, via);
  return { to: block.cidr, via: nextHop, dev: DEVICES.vxlan, isOnLink: true };
}

/** The tunnel gets the first address of the node's block, from which the node's own packets to pods are sent. */
function createTunnel(links: HostLinks, kind: 'ipip' | 'vxlan', around: Topology): void {
  const { node, blocks } = around;
  const name = DEVICES[kind];
  const own = blocks.find((block) => block.node === node);
  if (!links.tunnels.has(name)) {
    const local = links.interfaces.get(UPLINK) ?? '';
    const vxlan = { ...VXLAN, local, mac: macOf(node), neighbours: new Map(), fdb: new Map() };
    addDevice(links, name);
    links.tunnels.set(name, kind === 'ipip' ? { kind } : { kind, ...vxlan });
  }
  setUp(links, name);
  links.mtus.set(name, around.mtu === 0 ? mtuOf(links, UPLINK) - OVERHEAD[kind] : around.mtu);
  if (own !== undefined) links.interfaces.set(name, firstOf(own));
}

export function firstOf({ cidr }: Block): string {
  return cidr.slice(0, cidr.indexOf('/'));
}

function macOf(node: string): string {
  return `66:${hashText(node).toString(16).padStart(8, '0').match(/../g)?.join(':')}:ca`;
}
