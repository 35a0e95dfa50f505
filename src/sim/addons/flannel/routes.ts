/** The VXLAN interface of the node, and its way to the pods of other nodes. @source pkg/backend/vxlan, pkg/backend/hostgw */

import {
  addDevice,
  type HostLinks,
  interfacesLike,
  mtuOf,
  setRoute,
  setUp,
  type VxlanTunnel,
  withdrawRoutes,
} from '../../k8s/client/netlink.ts';
import type { Io } from '../../kernel/io.ts';
import { contains, isIpv6, parseCidr, parseIp } from '../../lib/address.ts';
import type { Lease } from './leases.ts';
import type { Backend } from './network-config.ts';

type Vxlan = Extract<Backend, { kind: 'vxlan' }>;

/** Default of the Linux kernel. The port that IANA assigned is 4789. */
const KERNEL_PORT = 8_472;
/** Headers of IP, UDP, VXLAN and Ethernet. */
const OVERHEAD = 50;

/** What flannel needs to know about the interface to other nodes. */
export interface Uplink {
  readonly device: string;
  readonly ip: string;
}

/** MTU of pods. */
export function podMtu(links: HostLinks, backend: Backend, { device }: Uplink): number {
  return backend.kind === 'host-gw' ? mtuOf(links, device) : (backend.mtu ?? mtuOf(links, device)) - OVERHEAD;
}

/** Creates the VXLAN interface, or keeps the one that an earlier flanneld has created. @returns its MAC address */
export function ensureVxlan(links: HostLinks, backend: Vxlan, uplink: Uplink, mac: string): string {
  const name = deviceOf(backend, uplink.ip);
  const port = backend.port || KERNEL_PORT;
  const known = links.tunnels.get(name);
  if (known?.kind === 'vxlan' && known.port === port && known.local === uplink.ip) return known.mac;
  const { id } = backend;
  const tunnel: VxlanTunnel = { kind: 'vxlan', id, port, local: uplink.ip, mac, neighbours: new Map(), fdb: new Map() };
  addDevice(links, name);
  links.tunnels.set(name, tunnel);
  links.mtus.set(name, podMtu(links, backend, uplink));
  return mac;
}

/** Gives the VXLAN interface the first address of the node's range, from which the node's own packets to pods are sent. */
export function addressVxlan(links: HostLinks, backend: Vxlan, subnet: string): void {
  interfacesLike(links, subnet).set(deviceOf(backend, subnet), networkAddress(subnet));
  setUp(links, deviceOf(backend, subnet));
}

export function hasVxlan({ tunnels }: HostLinks, backend: Vxlan, { ip }: Uplink): boolean {
  return tunnels.has(deviceOf(backend, ip));
}

/** Adds the route to another node's pods. */
export function addLease(links: HostLinks, backend: Backend, uplink: Uplink, lease: Lease): void {
  const { subnet, publicIp, mac } = lease;
  const tunnel = tunnelTo(links, backend, uplink, lease);
  if (tunnel === undefined) {
    setRoute(links, { to: subnet, via: publicIp, dev: uplink.device });
    return;
  }
  const via = networkAddress(subnet);
  tunnel.neighbours.set(via, mac);
  tunnel.fdb.set(mac, publicIp);
  setRoute(links, { to: subnet, via, dev: deviceOf(backend as Vxlan, subnet), isOnLink: true });
}

export function removeLease(io: Io, links: HostLinks, backend: Backend, uplink: Uplink, lease: Lease): void {
  const tunnel = tunnelTo(links, backend, uplink, lease);
  tunnel?.neighbours.delete(networkAddress(lease.subnet));
  tunnel?.fdb.delete(lease.mac);
  withdrawRoutes(io, ({ to }) => to === lease.subnet);
}

/** The tunnel to a node; undefined if it has a plain route. */
function tunnelTo(links: HostLinks, backend: Backend, { ip }: Uplink, { publicIp }: Lease): VxlanTunnel | undefined {
  if (backend.kind === 'host-gw') return undefined;
  const network = parseCidr(`${ip}/${isIpv6(ip) ? 64 : 24}`);
  const other = parseIp(publicIp);
  const isNeighbour = network !== undefined && other !== undefined && contains(network, other);
  const tunnel = backend.isDirect && isNeighbour ? undefined : links.tunnels.get(deviceOf(backend, ip));
  return tunnel?.kind === 'vxlan' ? tunnel : undefined;
}

/** @param address  any address of the family that the interface serves */
function deviceOf({ id }: Vxlan, address: string): string {
  return isIpv6(address) ? `flannel-v6.${id}` : `flannel.${id}`;
}

function networkAddress(subnet: string): string {
  return parseCidr(subnet) === undefined ? subnet : subnet.slice(0, subnet.indexOf('/'));
}
