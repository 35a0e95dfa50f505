/** Finds where a connection to an address ends, using the hosts' routes and netfilter rules. */

import { BRIDGE_CONFIG, NETWORK, type Route, setRoute } from '../k8s/client/netlink.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Process } from '../kernel/state.ts';
import { contains, parseCidr, parseIp } from '../lib/address.ts';
import { masquerade } from '../linux/cni/masquerade.ts';
import { containerConfigOf } from '../linux/container/container-process.ts';
import { networkOf, simulateConnection } from '../linux/network/connection-routing.ts';
import {
  addRoutes,
  BRIDGE,
  DEFAULT_ROUTE,
  enableIpv6,
  type HostNetwork,
  newHostNetwork,
  peerRoute,
  subnetOf,
  UPLINK,
} from '../linux/network/host.ts';
import type { RouteOutcome } from '../linux/network/network.ts';
import { CLOUD_IP, clustersOf, hostsOf, LAPTOP_IP } from './spec/hosts.ts';
import type { ClusterSpec } from './spec/spec.ts';

export { examineSocket, keepSocketOpen, routeConnection } from '../linux/network/connection-routing.ts';

/** Makes a connection, with its conntrack entries, and traces it hop by hop. `lookingView` is for those who only look. */
export function tracePacket(
  kernel: Kernel,
  from: Pick<Process, 'host' | 'ip' | 'ownNetwork'>,
  ip: string,
  port: number,
  protocol: 'tcp' | 'udp' | 'icmp' = 'tcp',
  sourcePort?: number,
): RouteOutcome {
  return simulateConnection(kernel.state, from, ip, port, protocol, { trace: true }, sourcePort);
}

/**
 * Sets up interfaces and routes of every machine as after boot: each pod network is reached through its node. In a cloud, only the cloud's router
 * knows the way, once its cloud controller manager has told it.
 */
export function wireNetwork(kernel: Kernel, spec: ClusterSpec, only?: string): void {
  for (const cluster of clustersOf(spec)) wireCluster(kernel, cluster, only);
  // The laptop is the name server of the pods, too.
  const laptop = only === undefined || only === 'laptop' ? kernel.state.hosts.get('laptop') : undefined;
  if (spec.cloud !== undefined && laptop !== undefined)
    for (const { cidrs } of clustersOf(spec))
      setRoute(networkOf(kernel.state, 'laptop'), { to: cidrs.pods, via: CLOUD_IP, dev: UPLINK });
}

function wireCluster(kernel: Kernel, spec: ClusterSpec, only: string | undefined): void {
  const hosts = hostsOf(spec);
  const nodes = hosts.filter(({ podCidr }) => podCidr !== '');
  const peers = nodes.flatMap(({ name, ip, podCidr, ipv6 }) => [
    [name, peerRoute(podCidr, ip)] as const,
    ...(ipv6 === undefined || ipv6.podCidr === '' ? [] : [[name, peerRoute(ipv6.podCidr, ipv6.ip)] as const]),
  ]);
  const foreign = foreignPodRoutes(spec);
  const subnets = new Set(hosts.map(({ ip }) => subnetOf(ip)));
  for (const { name, ip, podCidr, ipv6 } of hosts) {
    if (only !== undefined && only !== name) continue;
    const host = kernel.state.hosts.get(name);
    if (host === undefined) continue;
    // In a cloud, a node may have moved to another range; the CNI plugin then creates the bridge.
    const hasMoved = spec.cloud !== undefined && host.files.get(BRIDGE_CONFIG)?.content.includes(podCidr) === false;
    const network = newHostNetwork(name, ip, podCidr === '' || hasMoved ? undefined : podCidr);
    host.linux.set(NETWORK, network);
    if (subnets.size > 1) joinSubnets(network, ip, subnets);
    if (ipv6 !== undefined) {
      enableIpv6(network, ipv6.ip, ipv6.podCidr, spec.machines !== 'bare');
      kernel.state.hostByIp.set(ipv6.ip, name);
    }
    if (podCidr === '') continue;
    if (spec.cloud !== undefined) {
      setRoute(network, { to: DEFAULT_ROUTE, via: CLOUD_IP, dev: UPLINK });
      continue;
    }
    // The laptop is the upstream name server of CoreDNS, and has no route to pods.
    masquerade(network, `-d ${LAPTOP_IP}/32 -m addrtype ! --src-type LOCAL`);
    addRoutes(
      network,
      peers.filter(([node]) => node !== name).map(([, route]) => route),
    );
    if (foreign.length > 0)
      addRoutes(
        network,
        foreign.map(([node, route]) => (node === name ? { to: route.to, dev: BRIDGE } : route)),
      );
  }
}

/** Routes to the pods of a copied cluster whose addresses lie outside of their node's range, as with Calico or on EKS; each with its node. */
function foreignPodRoutes({ copy }: ClusterSpec): (readonly [node: string, Route])[] {
  return (copy?.machines ?? []).flatMap(({ name, ip, podCidr, podIps }) =>
    Object.values(podIps)
      .filter((podIp) => !contains(parseCidr(podCidr)!, parseIp(podIp)!))
      .map((podIp) => [name, peerRoute(`${podIp}/32`, ip)] as const),
  );
}

/** The machines of a large cluster need several subnets. All are on one link, and share the gateway of the first. */
function joinSubnets(network: HostNetwork, ip: string, subnets: ReadonlySet<string>): void {
  for (const to of subnets) if (to !== subnetOf(ip)) setRoute(network, { to, dev: UPLINK });
  setRoute(network, { to: DEFAULT_ROUTE, via: LAPTOP_IP, dev: UPLINK });
}

/** For `KernelHooks.hasMusl`. The programs of images with such a tag use the C library's resolver. */
export function hasMusl({ config }: Process): boolean {
  return containerConfigOf(config)?.tag?.includes('alpine') === true;
}
