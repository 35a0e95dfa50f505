/** Converts a machine's network configuration to its saved form and back, in the format of its own tools. */

import { addDevice, addVeth, NETWORK, type Subnet, type Tunnel } from '../../k8s/client/netlink.ts';
import { NETNS_DISK, type NetworkNamespaces } from '../../k8s/client/pod-interfaces.ts';
import type { Host } from '../../kernel/state.ts';
import { addressAt, formatCidr, isIpv6, parseCidr } from '../../lib/address.ts';
import type { Netfilter } from '../../linux/netfilter/iptables.ts';
import { iptablesSave } from '../../linux/netfilter/iptables-command.ts';
import { iptablesRestore, setSysctl } from '../../linux/netfilter/iptables-restore.ts';
import { type NftHost, nft } from '../../linux/netfilter/nft/command.ts';
import { type HostNetwork, newHostNetwork } from '../../linux/network/host.ts';
import { findRoute } from '../../linux/network/routes.ts';
import type { SavedNetwork, SavedTunnel } from './saved-state.ts';

const NO_RULES: NftHost = { ruleset: undefined, iptables: new Map(), nowUs: 0 };

/** Undefined when the machine is off. */
export function savedNetwork({ linux }: Host): SavedNetwork | undefined {
  const network = linux.get(NETWORK) as HostNetwork | undefined;
  if (network === undefined) return undefined;
  const { netfilter, ipv6Netfilter, routes, interfaces, ipv6Interfaces, sysctls, mtus, tunnels } = network;
  return {
    iptables: rulesOf(netfilter),
    ...(netfilter.nftables !== undefined && {
      nftables: nft({ ...NO_RULES, ruleset: netfilter.nftables }, ['list', 'ruleset'], '').stdout,
    }),
    routes: [...routes],
    interfaces: Object.fromEntries(interfaces),
    numbers: { devices: Object.fromEntries(network.devices), lastIndex: network.lastIndex },
    ...(ipv6Interfaces.size > 0 && {
      ipv6Interfaces: Object.fromEntries(ipv6Interfaces),
      ip6tables: rulesOf(ipv6Netfilter),
    }),
    sysctls: Object.fromEntries(sysctls),
    ...(mtus.size > 0 && { mtus: Object.fromEntries(mtus) }),
    ...(tunnels.size > 0 && {
      tunnels: Object.fromEntries([...tunnels].map(([name, one]) => [name, savedTunnel(one)])),
    }),
  };
}

function rulesOf(netfilter: Netfilter): string {
  return iptablesSave(netfilter, [], '').stdout.replace(/^#.*\n/gm, '');
}

/** Call it after `restoreRuntime`, which restores the pods' interfaces. */
export function restoreNetwork({ name, ip, linux, disks }: Host, image: SavedNetwork): void {
  const network = newHostNetwork(name, ip);
  iptablesRestore(network.netfilter, [], image.iptables);
  const { nftables } = image;
  if (nftables !== undefined) network.netfilter.nftables = nft(NO_RULES, ['-f', '-'], nftables).ruleset;
  network.routes = Object.freeze([...image.routes]);
  for (const [device, address] of Object.entries(image.interfaces)) network.interfaces.set(device, address);
  for (const [device, address] of Object.entries(image.ipv6Interfaces ?? {}))
    network.ipv6Interfaces.set(device, address);
  iptablesRestore(network.ipv6Netfilter, [], image.ip6tables ?? '');
  for (const [device, mtu] of Object.entries(image.mtus ?? {})) network.mtus.set(device, mtu);
  for (const [device, tunnel] of Object.entries(image.tunnels ?? {})) network.tunnels.set(device, tunnelOf(tunnel));
  for (const [setting, value] of Object.entries(image.sysctls)) setSysctl(network, setting, value);
  if (image.numbers === undefined) numberDevices(network, disks.get(NETNS_DISK) as NetworkNamespaces | undefined);
  else {
    for (const [device, numbers] of Object.entries(image.numbers.devices)) network.devices.set(device, numbers);
    network.lastIndex = image.numbers.lastIndex;
  }
  linux.set(NETWORK, network);
}

/** In the order in which 1.3.0 listed them. */
function numberDevices(network: HostNetwork, namespaces: NetworkNamespaces | undefined): void {
  for (const named of [network.interfaces, network.ipv6Interfaces, network.tunnels])
    for (const device of named.keys()) addDevice(network, device);
  for (const [ip, pod] of namespaces?.pods ?? []) {
    if (network.devices.has(pod.device)) continue;
    const ips = pod.device.startsWith('cali') ? [] : (pod.addresses ?? [ip]);
    addVeth(
      network,
      pod.device,
      ips.flatMap((each) => subnetAround(network, each)),
    );
  }
}

/** The subnet of the pod's bridge; the usual one if the bridge or its route has been deleted. */
function subnetAround({ routes }: HostNetwork, ip: string): Subnet[] {
  const route = findRoute(routes, ip);
  if (route?.protocol === 'kernel' && route.src !== undefined) return [{ subnet: route.to, gateway: route.src }];
  const usual = parseCidr(`${ip}/${isIpv6(ip) ? 64 : 24}`);
  return usual === undefined ? [] : [{ subnet: formatCidr(usual), gateway: addressAt(usual, 1) }];
}

function savedTunnel(tunnel: Tunnel): SavedTunnel {
  if (tunnel.kind === 'ipip') return tunnel;
  const { neighbours, fdb } = tunnel;
  return { ...tunnel, neighbours: Object.fromEntries(neighbours), fdb: Object.fromEntries(fdb) };
}

function tunnelOf(image: SavedTunnel): Tunnel {
  if (image.kind === 'ipip') return image;
  const { neighbours, fdb } = image;
  return { ...image, neighbours: new Map(Object.entries(neighbours)), fdb: new Map(Object.entries(fdb)) };
}
