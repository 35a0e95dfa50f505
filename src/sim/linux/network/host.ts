/** The network state of a host: interfaces, routes, netfilter, conntrack and sysctls. */

import { addDevice, type HostLinks, interfacesLike, type Route } from '../../k8s/client/netlink.ts';
import { addressAt, formatCidr, parseCidr } from '../../lib/address.ts';
import { type Conntrack, newConntrack } from '../netfilter/conntrack.ts';
import { type Netfilter, newNetfilter } from '../netfilter/iptables.ts';

/** Plain data, lost when the host loses power. */
export interface HostNetwork extends HostLinks {
  readonly name: string;
  /** Rules of iptables, for IPv4, and those of nft. */
  readonly netfilter: Netfilter;
  /** Rules of ip6tables. */
  readonly ipv6Netfilter: Netfilter;
  readonly conntrack: Conntrack;
  readonly sysctls: Map<string, number>;
  nextPort: number;
}

export const BRIDGE = 'cni0';
export const UPLINK = 'eth0';
export const DEFAULT_ROUTE = '0.0.0.0/0';
export const IPV6_DEFAULT_ROUTE = '::/0';
export const IP_FORWARD = 'net.ipv4.ip_forward';
const IPV6_FORWARDING = 'net.ipv6.conf.all.forwarding';
export const ROUTE_LOCALNET = 'net.ipv4.conf.all.route_localnet';
export const BRIDGE_NF_CALL = 'net.bridge.bridge-nf-call-iptables';
const IPV6_BRIDGE_NF_CALL = 'net.bridge.bridge-nf-call-ip6tables';

/** Settings that exist for each address family. */
export const SYSCTLS = {
  4: { forwarding: IP_FORWARD, bridgeCallsNetfilter: BRIDGE_NF_CALL },
  6: { forwarding: IPV6_FORWARDING, bridgeCallsNetfilter: IPV6_BRIDGE_NF_CALL },
} as const;

/** The network of a host after boot; with a pod CIDR also its bridge. */
export function newHostNetwork(name: string, ip: string, podCIDR?: string): HostNetwork {
  const interfaces = new Map([
    ['lo', '127.0.0.1'],
    [UPLINK, ip],
  ]);
  const host: HostNetwork = {
    name,
    devices: new Map(),
    lastIndex: 0,
    netfilter: newNetfilter(),
    ipv6Netfilter: newNetfilter(),
    conntrack: newConntrack(),
    routes: [
      { to: DEFAULT_ROUTE, via: gatewayOf(ip), dev: UPLINK },
      { to: subnetOf(ip), dev: UPLINK, src: ip, protocol: 'kernel' },
    ],
    interfaces,
    ipv6Interfaces: new Map(),
    mtus: new Map(),
    tunnels: new Map(),
    sysctls: new Map([
      [IP_FORWARD, 1],
      [ROUTE_LOCALNET, 0],
      [BRIDGE_NF_CALL, 1],
      [IPV6_BRIDGE_NF_CALL, 1],
      ['net.netfilter.nf_conntrack_max', 262_144],
      ['net.netfilter.nf_conntrack_tcp_timeout_established', 432_000],
      ['net.netfilter.nf_conntrack_tcp_be_liberal', 0],
    ]),
    nextPort: 0,
  };
  for (const device of interfaces.keys()) addDevice(host, device);
  if (podCIDR !== undefined) attachBridge(host, podCIDR);
  return host;
}

/**
 * Gives the host an IPv6 address.
 * @param podCidr   '' if it has no bridge for pods
 * @param forwards  whether it has been prepared for pods with IPv6 addresses
 */
export function enableIpv6(host: HostNetwork, ip: string, podCidr: string, forwards: boolean): void {
  const subnet = parseCidr(`${ip}/64`)!;
  const gateway = addressAt(subnet, 1);
  host.ipv6Interfaces.set('lo', '::1').set(UPLINK, ip);
  host.sysctls.set(IPV6_FORWARDING, Number(forwards));
  host.routes = [
    ...host.routes,
    { to: formatCidr(subnet), dev: UPLINK, src: ip, protocol: 'kernel' },
    ...(ip === gateway ? [] : [{ to: IPV6_DEFAULT_ROUTE, via: gateway, dev: UPLINK }]),
  ];
  if (podCidr !== '') attachBridge(host, podCidr);
}

/** Creates the bridge that the CNI plugin would create for the first pod. */
function attachBridge(host: HostNetwork, podCIDR: string): void {
  const range = parseCidr(podCIDR);
  if (range === undefined) return;
  const gateway = addressAt(range, 1);
  addDevice(host, BRIDGE);
  interfacesLike(host, gateway).set(BRIDGE, gateway);
  host.routes = [...host.routes, { to: podCIDR, dev: BRIDGE, src: gateway, protocol: 'kernel' }];
}

/** The route to another node's pods. */
export function peerRoute(podCIDR: string, nodeIp: string): Route {
  return Object.freeze({ to: podCIDR, via: nodeIp, dev: UPLINK });
}

/** @param peers  in a large cluster all nodes should share these objects */
export function addRoutes(host: HostNetwork, peers: readonly Route[]): void {
  host.routes = Object.freeze([...host.routes, ...peers]);
}

/** Whether an IP address belongs to the host. */
export function isOwn(host: HostNetwork, ip: string): boolean {
  for (const own of interfacesLike(host, ip).values()) if (own === ip) return true;
  return ip.startsWith('127.') || ip === '::1';
}

/** sysctl net.ipv4.ip_local_port_range */
const FIRST_PORT = 32_768;
const PORTS = 28_232;

/** Picks the source port of an outgoing connection. */
export function freshPort(host: HostNetwork): number {
  host.nextPort = (host.nextPort + 1) % PORTS;
  return FIRST_PORT + host.nextPort;
}

function gatewayOf(ip: string): string {
  return `${ip.slice(0, ip.lastIndexOf('.'))}.1`;
}

export function subnetOf(ip: string): string {
  return `${ip.slice(0, ip.lastIndexOf('.'))}.0/24`;
}
