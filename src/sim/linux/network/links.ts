/** The interfaces and routes of one network namespace, that of a host or of a pod, as `ip`, `ifconfig` and `route` list them. */

import { type Device, mtuOf, type Route, type Tunnel } from '../../k8s/client/netlink.ts';
import { NETNS_DISK, type NetworkNamespaces, netnsName, type PodInterface } from '../../k8s/client/pod-interfaces.ts';
import { hashText } from '../../kernel/hash.ts';
import type { Io } from '../../kernel/io.ts';
import { isIpv6 } from '../../lib/address.ts';
import { networkOfProcess } from './connection-routing.ts';
import { DEFAULT_ROUTE, type HostNetwork, IPV6_DEFAULT_ROUTE, UPLINK } from './host.ts';

export interface Link {
  readonly index: number;
  readonly name: string;
  readonly kind: 'loopback' | 'ethernet' | 'bridge' | 'veth' | Tunnel['kind'];
  /** `noCarrier`: a bridge without ports. */
  readonly state: 'up' | 'down' | 'noCarrier';
  readonly mtu: number;
  readonly mac: string;
  readonly addresses: readonly LinkAddress[];
  readonly tunnel?: Tunnel | undefined;
  /** The other end of a veth. Only the host has a name for the other namespace. */
  readonly peer?: { readonly index: number; readonly netnsId: number; readonly netns?: string };
  /** The bridge of which it is a port. */
  readonly master?: { readonly name: string; readonly hairpin: boolean } | undefined;
}

export interface LinkAddress {
  readonly ip: string;
  readonly prefix: number;
}

export interface Namespace {
  readonly isOfPod: boolean;
  /** By index. */
  readonly links: readonly Link[];
  readonly routes: readonly Route[];
}

const NO_MAC = '00:00:00:00:00:00';
/** Calico gives every pod this gateway, which no interface has, and its end of every veth this MAC address. */
const CALICO = { gateway: '169.254.1.1', mac: 'ee:ee:ee:ee:ee:ee' };
const IPIP_MTU = 1_480;

/** The namespace that a process is in. */
export function namespaceOf(io: Io): Namespace {
  const network = networkOfProcess(io);
  const pods = io.machineDisk<NetworkNamespaces>(NETNS_DISK)?.pods;
  const own = pods?.get(io.ip);
  if (own !== undefined) return podNamespace(network, own, own.addresses ?? [io.ip]);
  // A shell that has entered a pod's network may outlive the pod.
  if (io.ip !== network.interfaces.get(UPLINK)) return podNamespace(network, { device: '', mtu: 0 }, []);
  return { isOfPod: false, links: hostLinksOf(network, [...(pods?.values() ?? [])]), routes: network.routes };
}

function hostLinksOf(network: HostNetwork, pods: readonly PodInterface[]): Link[] {
  const byDevice = new Map(pods.map((pod) => [pod.device, pod]));
  const bridges = new Set(pods.flatMap(({ device, bridge }) => (network.devices.has(device) ? (bridge ?? []) : [])));
  const links = [...network.devices].map(([name, { index, peer, down }]): Link => {
    const pod = byDevice.get(name);
    const mac = macOf(`${network.name} ${name}`);
    if (pod !== undefined && peer !== undefined)
      return {
        ...{ index, name, kind: 'veth', state: 'up', mtu: pod.mtu, addresses: [] },
        mac: peer.subnets.length === 0 ? CALICO.mac : mac,
        peer: { index: peer.index, netnsId: peer.netnsId, netns: netnsName(name) },
        master: pod.bridge === undefined ? undefined : { name: pod.bridge, hairpin: pod.hairpin },
      };
    const tunnel = network.tunnels.get(name);
    const kind = tunnel?.kind ?? (name === 'lo' ? 'loopback' : name === UPLINK ? 'ethernet' : 'bridge');
    const ips = [network.interfaces.get(name) ?? [], network.ipv6Interfaces.get(name) ?? []].flat();
    return {
      ...{ index, name, kind, tunnel, mtu: mtuOf(network, name) },
      state: down !== undefined ? 'down' : kind === 'bridge' && !bridges.has(name) ? 'noCarrier' : 'up',
      mac: tunnel?.kind === 'vxlan' ? tunnel.mac : kind === 'loopback' || kind === 'ipip' ? NO_MAC : mac,
      addresses: ips.map((ip) => addressOf(ip, kind, down?.routes ?? network.routes)),
    };
  });
  return links.sort((one, other) => one.index - other.index);
}

/** Deleting a veth removes both of its ends, and with `eth0` the pod's addresses and routes. */
function podNamespace(
  network: HostNetwork,
  pod: Pick<PodInterface, 'device' | 'mtu'>,
  ips: readonly string[],
): Namespace {
  const own = ['127.0.0.1', ...(ips.some(isIpv6) ? ['::1'] : [])].map((ip) => addressOf(ip, 'loopback', []));
  const links: Link[] = [
    { index: 1, name: 'lo', kind: 'loopback', state: 'up', mtu: mtuOf(network, 'lo'), mac: NO_MAC, addresses: own },
  ];
  const { index = 0, peer } = network.devices.get(pod.device) ?? {};
  if (network.tunnels.has('tunl0')) {
    const tunl0 = { name: 'tunl0', kind: 'ipip', state: 'down', mtu: IPIP_MTU, mac: NO_MAC, addresses: [] } as const;
    links.push({ ...tunl0, index: peer?.index === 2 ? 3 : 2, tunnel: { kind: 'ipip' } });
  }
  if (peer === undefined) return { isOfPod: true, links, routes: [] };
  const routes = podRoutes(peer.subnets, ips);
  links.push({
    ...{ index: peer.index, name: UPLINK, kind: 'veth', state: 'up', mtu: pod.mtu },
    mac: podMacOf(
      ips.find((ip) => !isIpv6(ip)),
      pod.device,
    ),
    addresses: ips.map((ip) => (peer.subnets.length === 0 ? { ip, prefix: 32 } : addressOf(ip, 'veth', routes))),
    peer: { index, netnsId: 0 },
  });
  return { isOfPod: true, links: links.sort((one, other) => one.index - other.index), routes };
}

function podRoutes(subnets: NonNullable<Device['peer']>['subnets'], ips: readonly string[]): Route[] {
  if (subnets.length === 0)
    return [
      { to: DEFAULT_ROUTE, via: CALICO.gateway, dev: UPLINK },
      { to: `${CALICO.gateway}/32`, dev: UPLINK },
    ];
  return subnets.flatMap(({ subnet, gateway }): Route[] => {
    const src = ips.find((ip) => isIpv6(ip) === isIpv6(gateway));
    const near: Route = { to: subnet, dev: UPLINK, src, protocol: 'kernel' };
    return isIpv6(gateway)
      ? [near, { to: IPV6_DEFAULT_ROUTE, via: gateway, dev: UPLINK }]
      : [{ to: DEFAULT_ROUTE, via: gateway, dev: UPLINK }, near];
  });
}

/** The prefix is that of the route which the kernel has created for the address. */
function addressOf(ip: string, kind: Link['kind'], routes: readonly Route[]): LinkAddress {
  if (kind === 'loopback') return { ip, prefix: isIpv6(ip) ? 128 : 8 };
  if (kind === 'vxlan' || kind === 'ipip') return { ip, prefix: isIpv6(ip) ? 128 : 32 };
  const route = routes.find(({ src, protocol }) => src === ip && protocol === 'kernel');
  return { ip, prefix: Number(route?.to.split('/')[1] ?? (isIpv6(ip) ? 64 : 24)) };
}

function macOf(name: string): string {
  return `52:54:${hashText(name).toString(16).padStart(8, '0').match(/../g)?.join(':')}`;
}

function podMacOf(ipv4: string | undefined, device: string): string {
  if (ipv4 === undefined) return macOf(device);
  return ['02', '42', ...ipv4.split('.').map((part) => Number(part).toString(16).padStart(2, '0'))].join(':');
}

/** The netmask of an IPv4 prefix, in dotted form. */
export function netmaskOf(prefix: number): string {
  return [0, 8, 16, 24].map((before) => 256 - 2 ** (8 - Math.min(8, Math.max(0, prefix - before)))).join('.');
}

/** Undefined for an address that has no network around it. */
export function broadcastOf({ ip, prefix }: LinkAddress): string | undefined {
  if (isIpv6(ip) || prefix > 30 || ip.startsWith('127.')) return undefined;
  const mask = netmaskOf(prefix).split('.');
  return ip
    .split('.')
    .map((part, at) => Number(part) | (255 - Number(mask[at])))
    .join('.');
}
