/** Forwards packets: routing decisions, bridges, and the links between hosts. */

import { mtuOf, type Route, type Tunnel } from '../../k8s/client/netlink.ts';
import { isLoopback } from '../../lib/address.ts';
import {
  confirmed,
  enter,
  filterTables,
  type Tracked,
  track,
  translateDestination,
  translateSource,
} from '../netfilter/netfilter-hooks.ts';
import { OVERHEAD, unwrappedBy, wrap } from './encapsulation.ts';
import { type HostNetwork, isOwn, ROUTE_LOCALNET, SYSCTLS, UPLINK } from './host.ts';
import { ipOf, type Packet } from './packet.ts';
import { deliver, hop, type Journey, lose, unlimitedSizes } from './packet-path.ts';
import { findRoute } from './routes.ts';

/** Hop limit (TTL), against routing loops. */
const HOSTS_ON_THE_WAY = 16;

/** Sends a packet from a pod or a host process until it is delivered or lost. */
export function travel(journey: Journey, start: HostNetwork, podIp: string | undefined, packet: Packet): void {
  journey.sender = podIp;
  if (podIp !== undefined) {
    const destination = ipOf(packet.destination);
    if (packet.destination === podIp || isLoopback(destination)) {
      deliver(journey, start, true, packet);
      return;
    }
    enter(packet);
    const own = journey.view.pod(start.name, podIp);
    if (own === undefined) {
      lose(journey, start, 'noRoute', `the pod ${podIp} is not connected to ${start.name}`);
      return;
    }
    packet.inInterface = own.bridge ?? own.device;
    journey.sizes.own = own.mtu;
    if (bridged(journey, start, packet)) return;
    receive(journey, start, packet, 0);
    return;
  }
  send(journey, start, packet);
}

/** Between pods on one host the bridge forwards directly. Netfilter sees those packets only with bridge-nf-call-iptables=1. */
function bridged(journey: Journey, host: HostNetwork, packet: Packet): boolean {
  const bridge = packet.inInterface;
  if (
    host.sysctls.get(SYSCTLS[ipOf(packet.destination).family].bridgeCallsNetfilter) !== 0 ||
    findRoute(host.routes, packet.destination)?.dev !== bridge
  )
    return false;
  if (journey.hops !== undefined) hop(journey, host, 'bridge', `switched by ${bridge}, unseen by netfilter`);
  deliver(journey, host, true, packet);
  return true;
}

/** Sends a packet from a process on the host. */
function send(journey: Journey, host: HostNetwork, packet: Packet): void {
  enter(packet);
  const first = findRoute(host.routes, packet.destination);
  packet.outInterface = isOwn(host, packet.destination) ? 'lo' : (first?.dev ?? '');
  journey.sizes.own = mtuOf(host, packet.outInterface);
  const connection = track(journey, host, packet);
  if (!filterTables(journey, host, 'OUTPUT', packet, ['raw', 'mangle'])) return;
  if (!translateDestination(journey, host, 'OUTPUT', packet, connection)) return;
  if (!filterTables(journey, host, 'OUTPUT', packet, ['filter'])) return;
  forwardTo(journey, host, packet, connection, true, 0);
}

/** Receives a packet from a pod or another host. */
export function receive(journey: Journey, host: HostNetwork, packet: Packet, count: number): void {
  const connection = track(journey, host, packet);
  if (!filterTables(journey, host, 'PREROUTING', packet, ['raw', 'mangle'])) return;
  if (!translateDestination(journey, host, 'PREROUTING', packet, connection)) return;
  // iptables has no filter chain here, but nftables may.
  if (host.netfilter.nftables !== undefined && !filterTables(journey, host, 'PREROUTING', packet, ['filter'])) return;
  forwardTo(journey, host, packet, connection, false, count);
}

/** Makes the routing decision: deliver locally or forward. */
function forwardTo(
  journey: Journey,
  host: HostNetwork,
  packet: Packet,
  tracked: Tracked,
  own: boolean,
  count: number,
): void {
  if (isOwn(host, packet.destination)) {
    packet.outInterface = own ? 'lo' : '';
    if (own) packet.inInterface = 'lo';
    if (!filterTables(journey, host, 'INPUT', packet, ['mangle', 'filter'])) return;
    // Replies get their original source address back here at the latest.
    if ((own || !tracked.isNew) && !translateSource(journey, host, packet, tracked)) return;
    if (!confirmed(journey, host, tracked)) return;
    deliver(journey, host, false, packet);
    return;
  }
  const way = findRoute(host.routes, packet.destination);
  if (way === undefined) {
    lose(journey, host, 'noRoute', `no route to ${packet.destination}`);
    return;
  }
  if (way.dev === '') {
    lose(journey, host, 'dropped', `blackhole route to ${way.to}`);
    return;
  }
  packet.outInterface = way.dev;
  if (isLoopback(ipOf(packet.source)) && host.sysctls.get(ROUTE_LOCALNET) !== 1) {
    lose(journey, host, 'dropped', `martian source ${packet.source} (route_localnet is off)`);
    return;
  }
  if (journey.hops !== undefined)
    hop(
      journey,
      host,
      'route',
      `${packet.destination}${way.via === undefined ? '' : ` via ${way.via}`} dev ${way.dev}`,
    );
  if (!own) {
    const { family } = ipOf(packet.destination);
    if (host.sysctls.get(SYSCTLS[family].forwarding) === 0) {
      lose(journey, host, 'dropped', family === 4 ? 'ip_forward is off' : 'forwarding of IPv6 is off');
      return;
    }
    if (!filterTables(journey, host, 'FORWARD', packet, ['mangle', 'filter'])) return;
  }
  if (!translateSource(journey, host, packet, tracked)) return;
  if (!confirmed(journey, host, tracked)) return;
  leave(journey, host, way, packet, count);
}

/** Sends the packet out of an interface: to a pod on this host, or over the link to another host. */
function leave(journey: Journey, host: HostNetwork, way: Route, packet: Packet, count: number): void {
  const { view, sizes } = journey;
  sizes.path = Math.min(sizes.path, mtuOf(host, way.dev));
  const tunnel = host.tunnels.get(way.dev);
  if (tunnel !== undefined) {
    tunnelled(journey, host, way, tunnel, packet, count);
    return;
  }
  // All other interfaces are bridges and those of pods.
  if (way.dev !== UPLINK && way.dev !== 'lo') {
    const pod = view.pod(host.name, packet.destination);
    if (pod === undefined) {
      lose(journey, host, 'noRoute', `no pod with address ${packet.destination} on ${host.name}`);
      return;
    }
    // Without hairpin mode a bridge never returns a packet to the port it came from.
    const isHairpin = packet.inInterface === pod.bridge && journey.sender === packet.destination;
    if (packet.source === packet.destination || (isHairpin && !pod.hairpin)) {
      lose(journey, host, 'dropped', `${packet.destination} would be its own caller (no hairpin masquerade)`);
      return;
    }
    deliver(journey, host, true, packet);
    return;
  }
  const nextHop = way.via ?? packet.destination;
  const next = view.hostByIp.get(nextHop) ?? view.arp?.(nextHop);
  const there = next === undefined ? undefined : view.host(next);
  if (next === undefined || there === undefined) {
    lose(journey, host, 'noRoute', `${nextHop} is outside of the simulated network`);
    return;
  }
  // The laptop is the gateway of all machines, and its own too: nothing lies behind it.
  if (next === host.name && way.via !== undefined) {
    lose(journey, host, 'dropped', `no route leads to ${packet.destination}`);
    return;
  }
  const link = view.link?.(host.name, next) ?? 'up';
  if (link !== 'up') {
    lose(journey, host, link === 'off' ? 'noRoute' : 'dropped', `no answer from ${next}`);
    return;
  }
  if (count >= HOSTS_ON_THE_WAY) {
    lose(journey, host, 'dropped', 'TTL exceeded in transit');
    return;
  }
  if (journey.hops !== undefined) hop(journey, host, 'wire', `${way.dev} to ${next}`);
  // A network card drops frames that are larger than its own MTU.
  sizes.arriving = Math.min(sizes.arriving, mtuOf(there, UPLINK));
  enter(packet);
  packet.inInterface = way.dev;
  receive(journey, there, packet, count + 1);
}

/** Sends a packet through a tunnel: inside a packet of the host, which passes routes and netfilter like any other. */
function tunnelled(
  journey: Journey,
  host: HostNetwork,
  way: Route,
  tunnel: Tunnel,
  packet: Packet,
  count: number,
): void {
  const { view, hops, sizes } = journey;
  const nextHop = way.via ?? packet.destination;
  const wrapped = wrap(host, tunnel, packet, nextHop);
  if (typeof wrapped === 'string') {
    lose(journey, host, 'noRoute', wrapped);
    return;
  }
  const { protocol, destination, destinationPort } = wrapped;
  const what = protocol === 'udp' ? `udp ${destination}:${destinationPort}` : `${protocol} ${destination}`;
  if (hops !== undefined) hop(journey, host, 'tunnel', `${way.dev} wraps it in a packet: ${what}`);
  const outer: Journey = { view, hops, touched: [], ended: undefined, sizes: unlimitedSizes() };
  send(outer, host, wrapped);
  const { ended } = outer;
  const there = ended?.outcome === 'delivered' && !ended.toPod ? view.host(ended.host) : undefined;
  const device = there === undefined ? undefined : unwrappedBy(there, tunnel, nextHop);
  if (there === undefined || device === undefined) {
    const at = view.host(ended?.host ?? '') ?? host;
    lose(journey, at, 'dropped', `the tunnel's packet (${what}) was lost: ${ended?.why ?? 'no tunnel ends there'}`);
    return;
  }
  const overhead = OVERHEAD[tunnel.kind];
  // IP-in-IP tells the sender of a packet that is too large. VXLAN sends it in fragments, which the machines' network drops.
  const room = outer.sizes.path - overhead;
  if (tunnel.kind === 'ipip') sizes.path = Math.min(sizes.path, room);
  else sizes.arriving = Math.min(sizes.arriving, room);
  sizes.arriving = Math.min(sizes.arriving, outer.sizes.arriving - overhead);
  if (count >= HOSTS_ON_THE_WAY) {
    lose(journey, there, 'dropped', 'TTL exceeded in transit');
    return;
  }
  enter(packet);
  packet.inInterface = device;
  receive(journey, there, packet, count + 1);
}
