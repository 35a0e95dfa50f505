/** Forwards packets: routing decisions, bridges, and the links between hosts. */

import { mtuOf, type Route, type Tunnel } from '../../k8s/client/netlink.ts';
import type { PodInterface } from '../../k8s/client/pod-interfaces.ts';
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
import { endpointsOf, ipOf, type Packet } from './packet.ts';
import { deliver, hop, type Journey, lose, narrow, newJourney, plugOf } from './packet-path.ts';
import { findRoute } from './routes.ts';

/** Hop limit (TTL), against routing loops. */
const HOSTS_ON_THE_WAY = 16;

/** Sends a packet from a pod or a host process until it is delivered or lost. */
export function travel(journey: Journey, start: HostNetwork, podIp: string | undefined, packet: Packet): void {
  journey.sender = podIp;
  if (podIp === undefined) send(journey, start, packet);
  else sendFromPod(journey, start, podIp, packet);
}

function sendFromPod(journey: Journey, host: HostNetwork, podIp: string, packet: Packet): void {
  if (packet.destination === podIp || isLoopback(ipOf(packet.destination))) {
    deliver(journey, host, true, packet);
    return;
  }
  enter(packet);
  const own = journey.view.pod(host.name, podIp);
  if (own === undefined) {
    lose(journey, host, 'noRoute', {
      kind: 'unplugged',
      ip: podIp,
      hasVeth: journey.view.hasVeth?.(host.name, podIp) === true,
    });
    return;
  }
  packet.inInterface = own.bridge ?? own.device;
  journey.sizes.own = own.mtu;
  if (journey.hops !== undefined) hop(journey, host, { kind: 'fromPod', ...plugOf(own) });
  const neighbour = podOnSameBridge(journey, host, packet);
  if (neighbour === undefined || filtersBridge(host, packet)) {
    receive(journey, host, packet, 0);
    return;
  }
  hop(journey, host, { kind: 'switched', bridge: packet.inInterface, isFiltered: false });
  deliver(journey, host, true, packet, neighbour);
}

/** The packet's destination, if that is a pod on the bridge from which the packet comes. */
function podOnSameBridge({ view }: Journey, host: HostNetwork, packet: Packet): PodInterface | undefined {
  if (packet.inInterface === '' || packet.inInterface === UPLINK) return undefined;
  const pod = view.pod(host.name, packet.destination);
  return pod?.bridge === packet.inInterface ? pod : undefined;
}

/** Netfilter sees what a bridge switches only with bridge-nf-call-iptables=1. */
function filtersBridge(host: HostNetwork, packet: Packet): boolean {
  return host.sysctls.get(SYSCTLS[ipOf(packet.destination).family].bridgeCallsNetfilter) !== 0;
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
  const called = packet.destination;
  const connection = track(journey, host, packet);
  if (!filterTables(journey, host, 'PREROUTING', packet, ['raw', 'mangle'])) return;
  if (!translateDestination(journey, host, 'PREROUTING', packet, connection)) return;
  // iptables has no filter chain here, but nftables may.
  if (host.netfilter.nftables !== undefined && !filterTables(journey, host, 'PREROUTING', packet, ['filter'])) return;
  const neighbour = podOnSameBridge(journey, host, packet);
  if (neighbour !== undefined && staysOnBridge(host, packet, called))
    switchTo(journey, host, neighbour, packet, connection);
  else forwardTo(journey, host, packet, connection, false, count);
}

/**
 * After DNAT, the machine looks up a route, which needs forwarding, and that route decides whether the packet stays on its bridge.
 * @param called  its destination before DNAT
 * @source Linux net/bridge/br_netfilter_hooks.c (br_nf_pre_routing_finish)
 */
function staysOnBridge(host: HostNetwork, packet: Packet, called: string): boolean {
  if (packet.destination === called) return true;
  const way = findRoute(host.routes, packet.destination);
  return filtersBridge(host, packet) && forwards(host, packet) && way?.dev === packet.inInterface;
}

function forwards(host: HostNetwork, packet: Packet): boolean {
  return host.sysctls.get(SYSCTLS[ipOf(packet.destination).family].forwarding) !== 0;
}

/** A switched packet passes the same filters as a routed one, but needs neither a route nor `ip_forward`. */
function switchTo(journey: Journey, host: HostNetwork, pod: PodInterface, packet: Packet, tracked: Tracked): void {
  packet.outInterface = packet.inInterface;
  if (journey.hops !== undefined)
    hop(journey, host, { kind: 'switched', bridge: packet.inInterface, isFiltered: true });
  if (journey.sender === packet.destination && !pod.hairpin) {
    lose(journey, host, 'dropped', { kind: 'hairpinModeOff', device: pod.device });
    return;
  }
  if (!filterTables(journey, host, 'FORWARD', packet, ['mangle', 'filter'])) return;
  if (translateSource(journey, host, packet, tracked) && confirmed(journey, host, tracked))
    enterPod(journey, host, pod, packet);
}

function enterPod(journey: Journey, host: HostNetwork, pod: PodInterface | undefined, packet: Packet): void {
  const ip = packet.destination;
  if (pod === undefined) lose(journey, host, 'noRoute', { kind: 'noPod', ip });
  else if (packet.source === ip) lose(journey, host, 'dropped', { kind: 'noHairpinMasquerade', ip });
  else deliver(journey, host, true, packet, pod);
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
    lose(journey, host, 'noRoute', { kind: 'noRoute', ip: packet.destination });
    return;
  }
  if (way.dev === '') {
    lose(journey, host, 'dropped', { kind: 'blackhole', range: way.to });
    return;
  }
  packet.outInterface = way.dev;
  if (isLoopback(ipOf(packet.source)) && host.sysctls.get(ROUTE_LOCALNET) !== 1) {
    lose(journey, host, 'dropped', { kind: 'martian', ip: packet.source });
    return;
  }
  if (journey.hops !== undefined)
    hop(journey, host, {
      kind: 'route',
      destination: packet.destination,
      range: way.to,
      via: way.via,
      device: way.dev,
    });
  if (!own) {
    if (!forwards(host, packet)) {
      lose(journey, host, 'dropped', { kind: 'forwardingOff', family: ipOf(packet.destination).family });
      return;
    }
    if (!filterTables(journey, host, 'FORWARD', packet, ['mangle', 'filter'])) return;
    journey.routers++;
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
    enterPod(journey, host, view.pod(host.name, packet.destination), packet);
    return;
  }
  const nextHop = way.via ?? packet.destination;
  const next = view.hostByIp.get(nextHop) ?? view.arp?.(nextHop);
  const there = next === undefined ? undefined : view.host(next);
  if (next === undefined || there === undefined) {
    lose(journey, host, 'noRoute', { kind: 'noNeighbour', ip: nextHop });
    return;
  }
  // The laptop is the gateway of all machines, and its own too: nothing lies behind it.
  if (next === host.name && way.via !== undefined) {
    lose(journey, host, 'dropped', { kind: 'beyondGateway', ip: packet.destination });
    return;
  }
  const link = view.link?.(host.name, next) ?? 'up';
  if (link !== 'up') {
    lose(journey, host, link === 'off' ? 'noRoute' : 'dropped', { kind: 'noAnswer', machine: next });
    return;
  }
  if (count >= HOSTS_ON_THE_WAY) {
    lose(journey, host, 'dropped', { kind: 'loop' });
    return;
  }
  const mtuThere = mtuOf(there, UPLINK);
  if (journey.hops !== undefined)
    hop(journey, host, { kind: 'wire', device: way.dev, to: next, mtu: mtuOf(host, way.dev), mtuThere });
  // A network card drops frames that are larger than its own MTU.
  narrow(sizes, { host: next, device: UPLINK, mtu: mtuThere, overheadBytes: 0 });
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
  if ('kind' in wrapped) {
    lose(journey, host, 'noRoute', wrapped);
    return;
  }
  if (hops !== undefined)
    hop(journey, host, { kind: 'wrapped', tunnel: tunnel.kind, device: way.dev, ...endpointsOf(wrapped) });
  const outer: Journey = { ...newJourney(view, false), hops };
  send(outer, host, wrapped);
  const { ended } = outer;
  if (ended?.outcome !== 'delivered') {
    // The sender of the inner packet never learns what became of the outer one.
    journey.ended = ended && { ...ended, outcome: 'dropped' };
    return;
  }
  // The outer packet's arrival is no hop of its own.
  hops?.pop();
  const there = view.host(ended.host) ?? host;
  const device = ended.toPod ? undefined : unwrappedBy(there, tunnel, nextHop);
  if (device === undefined) {
    lose(journey, there, 'dropped', { kind: 'noTunnelEnd' });
    return;
  }
  if (hops !== undefined) hop(journey, there, { kind: 'unwrapped', device });
  const overheadBytes = OVERHEAD[tunnel.kind];
  // IP-in-IP tells the sender of a packet that is too large. VXLAN sends it in fragments, which the machines' network drops.
  if (tunnel.kind === 'ipip') sizes.path = Math.min(sizes.path, outer.sizes.path - overheadBytes);
  else narrow(sizes, { host: host.name, device: UPLINK, mtu: outer.sizes.path, overheadBytes });
  if (outer.sizes.narrowest !== undefined) narrow(sizes, { ...outer.sizes.narrowest, overheadBytes });
  if (count >= HOSTS_ON_THE_WAY) {
    lose(journey, there, 'dropped', { kind: 'loop' });
    return;
  }
  enter(packet);
  packet.inInterface = device;
  receive(journey, there, packet, count + 1);
}
