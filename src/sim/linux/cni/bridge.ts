/**
 * The plugin bridge: connects pods to a bridge, which it creates for the first one.
 * @source containernetworking/plugins plugins/main/bridge
 */
import {
  addDevice,
  addVeth,
  deleteInterface,
  type HostLinks,
  hostLinks,
  interfacesLike,
  type Subnet,
  setRoute,
  setUp,
} from '../../k8s/client/netlink.ts';
import { type PodInterface, podInterfaces } from '../../k8s/client/pod-interfaces.ts';
import type { Io } from '../../kernel/io.ts';
import { isIpv6 } from '../../lib/address.ts';
import { networkOfProcess } from '../network/connection-routing.ts';
import { fieldsOf, type PluginConfig, textOf } from './configuration.ts';
import { releaseReservation, reserveAddresses } from './host-local.ts';
import { masquerade } from './masquerade.ts';
import { findPlugin } from './plugin-files.ts';

/** The pod's addresses: one, or two of different families. */
export type Attached =
  | { readonly ok: true; readonly ips: readonly string[] }
  | { readonly ok: false; readonly error: string };

const ETHERNET_MTU = 1_500;

export function attachToBridge(io: Io, network: string, config: PluginConfig, sandbox: string): Attached {
  const ipam = fieldsOf(config['ipam']);
  const type = textOf(ipam['type']) ?? '';
  if (type !== 'host-local')
    return { ok: false, error: `not simulated: CNI plugin bridge with the IPAM plugin "${type}"` };
  const missing = findPlugin(io, type);
  if (missing !== undefined) return { ok: false, error: missing };
  const reserved = reserveAddresses(io, network, ipam, sandbox);
  if (!reserved.ok) return reserved;
  const bridge = textOf(config['bridge']) ?? 'cni0';
  setUp(hostLinks(io), bridge);
  const mtu = typeof config['mtu'] === 'number' && config['mtu'] > 0 ? config['mtu'] : ETHERNET_MTU;
  const isGateway = config['isGateway'] === true || config['isDefaultGateway'] === true;
  const ips = reserved.addresses.map(({ ip }) => ip);
  for (const { gateway, subnet } of isGateway ? reserved.addresses : []) {
    const problem = ensureAddress(hostLinks(io), { bridge, mtu, gateway, subnet }, config);
    if (problem === undefined) continue;
    for (const ip of ips) releaseReservation(io, network, ip);
    return { ok: false, error: problem };
  }
  for (const { subnet } of config['ipMasq'] === true ? reserved.addresses : [])
    if (!isIpv6(subnet)) masquerade(networkOfProcess(io), `-s ${subnet} ! -d ${subnet}`);
  addDevice(hostLinks(io), bridge);
  const hairpin = config['hairpinMode'] === true;
  const subnets = reserved.addresses.map(({ subnet, gateway }) => ({ subnet, gateway }));
  connectPod(io, ips, { device: hostDevice(sandbox), bridge, hairpin, mtu, network }, subnets);
  return { ok: true, ips };
}

/** Creates the pod's end of the connection, with all of its addresses. */
export function connectPod(io: Io, ips: readonly string[], port: PodInterface, subnets: readonly Subnet[]): void {
  const shared: PodInterface = Object.freeze(ips.length > 1 ? { ...port, addresses: ips } : port);
  if (ips.some((ip) => podInterfaces(io).has(ip)))
    io.meetLimit('not simulated: separate ports for two pods of a node that have the same address');
  for (const ip of ips) podInterfaces(io).set(ip, shared);
  addVeth(hostLinks(io), port.device, subnets);
}

/** Name of the host's end of a pod's interface. */
export function hostDevice(sandbox: string): string {
  return `veth${sandbox.slice(0, 8)}`;
}

interface Bridge {
  readonly bridge: string;
  readonly mtu: number;
  readonly gateway: string;
  readonly subnet: string;
}

/** The bridge keeps its first address: a new range needs `forceAddress`, or that somebody deletes the bridge. */
function ensureAddress(
  links: HostLinks,
  { bridge, mtu, gateway, subnet }: Bridge,
  config: PluginConfig,
): string | undefined {
  const interfaces = interfacesLike(links, gateway);
  const known = interfaces.get(bridge);
  const route = links.routes.find(({ dev, src }) => dev === bridge && src === gateway);
  const hasOtherMask = route !== undefined && route.to !== subnet;
  if (known === gateway && !hasOtherMask) return undefined;
  if (known !== undefined) {
    const wanted = `${gateway}/${subnet.split('/')[1]}`;
    if (config['forceAddress'] !== true)
      return `failed to set bridge addr: "${bridge}" already has an IP address different from ${wanted}`;
    const device = links.devices.get(bridge);
    deleteInterface(links, bridge);
    // Only the address changes, so the bridge keeps its index.
    if (device !== undefined) links.devices.set(bridge, device);
  }
  addDevice(links, bridge);
  interfaces.set(bridge, gateway);
  if (mtu !== ETHERNET_MTU) links.mtus.set(bridge, mtu);
  setRoute(links, { to: subnet, dev: bridge, src: gateway, protocol: 'kernel' });
  return undefined;
}
