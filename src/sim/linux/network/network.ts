/**
 * Routes connections through the cluster: from a pod or process through the netfilter rules and routes of every host on the path (which may
 * translate, reject or drop the packet) to a listener, and the reply back.
 * Models Linux netfilter hooks, conntrack, bridges and routes on plain data.
 */

import { interfacesLike } from '../../k8s/client/netlink.ts';
import type { Endpoint, Leg, RoundTrip } from '../../kernel/network/round-trip.ts';
import { formatIp, isIpv6, isLoopback, parseIp } from '../../lib/address.ts';
import { type Echo, LARGEST_IP_PACKET } from '../../lib/network/icmp.ts';
import { closeConnection, establish } from '../netfilter/conntrack.ts';
import { freshPort, type HostNetwork, isOwn, UPLINK } from './host.ts';
import { endpointsOf, ipOf, newPacket, type Packet, type Protocol } from './packet.ts';
import { travel } from './packet-forwarding.ts';
import {
  type Hop,
  type Journey,
  type LostPacket,
  lose,
  type NetView,
  newJourney,
  type PacketSizes,
  type TrackedEntry,
} from './packet-path.ts';
import { findRoute } from './routes.ts';

/** sysctl net.ipv4.ip_default_ttl */
const DEFAULT_TTL = 64;
/** IP and TCP. */
const TCP_HEADERS = 40;

export interface Departure {
  readonly host: string;
  /** Source IP of a pod with its own network; absent for a process on the host's network. */
  readonly podIp?: string | undefined;
  readonly protocol?: Protocol | undefined;
  /** Default: a free ephemeral port. */
  readonly sourcePort?: number | undefined;
  readonly destination: Endpoint;
}

/** Its legs have hops only with the option `trace`. */
export type RouteOutcome = { readonly trip: RoundTrip<Hop> } & (
  | Delivery
  /** No listener: answered with RST. */
  | { readonly outcome: 'refused'; readonly host: string; readonly ip: string; readonly port: number }
  | (LostPacket & {
      /** A REJECT rule has answered with a TCP reset instead of an ICMP error. */
      readonly isReset?: true | undefined;
    })
);

export interface Delivery {
  readonly outcome: 'delivered';
  readonly host: string;
  /** Whether a pod received it, rather than a process on the host's network. */
  readonly toPod: boolean;
  readonly ip: string;
  readonly port: number;
  /** Source address as the receiver sees it. */
  readonly source: Endpoint;
  /** Of the answer, when it arrives. */
  readonly ttl: number;
  readonly sizes: { readonly there: PacketSizes; readonly back: PacketSizes };
}

export interface RouteOptions {
  /** Record hops and matched rules; slower. */
  readonly trace?: boolean | undefined;
  /** The connection closes after its first reply, so its conntrack entries expire soon. */
  readonly close?: boolean | undefined;
  /** The connection is already open, so the packet is no SYN. */
  readonly isOpen?: boolean | undefined;
  /** Collects the conntrack entries of the connection. */
  readonly touched?: TrackedEntry[] | undefined;
}

/** Sends one packet of a connection and its reply. */
export function route(view: NetView, departure: Departure, options: RouteOptions = {}): RouteOutcome {
  const host = view.host(departure.host);
  if (host === undefined) throw new Error(`no host ${departure.host}`);
  const { trace = false, touched = [], isOpen = false } = options;
  const out = newJourney(view, trace, touched, isOpen);
  const { packet, podIp, isRoutable } = firstPacket(view, host, departure, isOpen);
  const sent = endpointsOf(packet);
  if (isRoutable) travel(out, host, podIp, packet);
  else lose(out, host, 'noRoute', { kind: 'networkUnreachable', ip: packet.destination });
  const arrival = endOf(out);
  if (arrival.outcome !== 'delivered')
    return { ...arrival, isReset: out.isReset, trip: { there: legOf(sent, out), back: undefined } };

  const seen = endpointsOf(packet).source;
  const home = newJourney(view, trace, touched, isOpen);
  const answer = newPacket(packet.protocol, { ip: arrival.ip, port: arrival.port }, seen, false);
  const answered = endpointsOf(answer);
  travel(home, view.host(arrival.host)!, arrival.toPod ? arrival.ip : undefined, answer);
  discardStrange(home, answer, sent);
  const trip = { there: legOf(sent, out, home), back: legOf(answered, home, out) };
  const back = endOf(home);
  if (back.outcome !== 'delivered') return { ...back, outcome: 'dropped', trip };

  // A machine or a pod answers pings itself.
  const listens =
    packet.protocol === 'icmp' ||
    (view.listens?.(arrival.host, arrival.ip, arrival.port, arrival.toPod, packet.protocol) ?? true);
  for (const { host: name, connection } of touched)
    if (options.close === true || !listens) closeConnection(connection, !listens, view.nowUs);
    else establish(view.host(name)!.conntrack, connection, view.nowUs);
  if (!listens) return { outcome: 'refused', host: arrival.host, ip: arrival.ip, port: arrival.port, trip };
  return {
    ...arrival,
    source: seen,
    ttl: DEFAULT_TTL - home.routers,
    sizes: { there: out.sizes, back: home.sizes },
    trip,
  };
}

/** It is not routable if the sender has no address of the destination's family, or no route. */
function firstPacket(view: NetView, host: HostNetwork, departure: Departure, isOpen: boolean) {
  // Names are resolved before this point, so anything that is not an IP address has no route.
  const target = parseIp(departure.destination.ip);
  const destination = {
    ...departure.destination,
    ip: target === undefined ? departure.destination.ip : formatIp(target),
  };
  const podIp = departure.podIp === undefined ? undefined : podAddressLike(view, host, departure.podIp, destination.ip);
  const isUnreachable = target === undefined || (departure.podIp !== undefined && podIp === undefined);
  const ip = isUnreachable ? undefined : sourceOf(host, podIp, destination);
  const source = ip === undefined ? { ip: '', port: 0 } : { ip, port: departure.sourcePort ?? freshPort(host) };
  return {
    packet: newPacket(departure.protocol ?? 'tcp', source, destination, !isOpen),
    podIp,
    isRoutable: ip !== undefined,
  };
}

type Addresses = Pick<Leg, 'source' | 'destination'>;

/** The caller knows its answer only by the addresses of the packet that it has sent. */
function discardStrange(journey: Journey, answer: Packet, sent: Addresses): void {
  const end = endOf(journey);
  const { source, destination } = endpointsOf(answer);
  if (end.outcome !== 'delivered' || (isSame(source, sent.destination) && isSame(destination, sent.source))) return;
  journey.hops?.pop();
  lose(journey, journey.view.host(end.host)!, 'dropped', { kind: 'strangeAnswer', source });
}

function isSame(one: Endpoint, other: Endpoint): boolean {
  return one.ip === other.ip && one.port === other.port;
}

function endOf({ ended }: Journey) {
  if (ended === undefined) throw new Error('a packet neither arrived nor got lost');
  return ended;
}

/** @param opposite  the journey of the other direction */
function legOf({ source, destination }: Addresses, { hops = [], sizes }: Journey, opposite?: Journey): Leg<Hop> {
  const packetBytes = opposite === undefined ? 0 : largestSegment(sizes, opposite.sizes);
  const narrows = packetBytes > sizes.arriving ? sizes.narrowest : undefined;
  return { source, destination, hops, bottleneck: narrows && { ...narrows, packetBytes } };
}

/** Both ends of a TCP connection keep to the smaller of their MTUs. */
function largestSegment(there: PacketSizes, back: PacketSizes): number {
  return Math.min(there.own, back.own, there.path);
}

/**
 * Payload in bytes of the largest message that arrives, if larger ones do not: when packets as large as the ends send them are lost on the way.
 * @param there  the direction of the message
 * @param back   the other direction
 */
export function largestMessage(there: PacketSizes, back: PacketSizes): number | undefined {
  return largestSegment(there, back) > there.arriving ? there.arriving - TCP_HEADERS : undefined;
}

/** Whether the sender's own kernel has refused the packet, because it has no route at all. */
export function isUnsent(end: RouteOutcome): boolean {
  const loss = end.outcome === 'noRoute' ? end.loss : undefined;
  return loss?.kind === 'networkUnreachable' || (loss?.kind === 'unplugged' && !loss.hasVeth);
}

/** A ping that is larger than an MTU which its sender knows travels in fragments of that size. */
export function echoOf({ sizes, ttl }: Delivery): Echo {
  const limits = [sizes.there, sizes.back].filter(({ own, path, arriving }) => Math.min(own, path) > arriving);
  return { ttl, largestBytes: Math.min(LARGEST_IP_PACKET, ...limits.map(({ arriving }) => arriving)) };
}

/** Source address of a new connection: that of the outgoing interface, before any translation. */
function sourceOf(host: HostNetwork, podIp: string | undefined, destination: Endpoint): string | undefined {
  if (podIp !== undefined) return isLoopback(ipOf(destination.ip)) ? destination.ip : podIp;
  if (isOwn(host, destination.ip)) return destination.ip;
  const way = findRoute(host.routes, destination.ip);
  const interfaces = interfacesLike(host, destination.ip);
  return way === undefined ? undefined : (way.src ?? interfaces.get(way.dev) ?? interfaces.get(UPLINK));
}

/** The address from which a pod reaches the destination; undefined if it has none of that family. */
function podAddressLike(view: NetView, host: HostNetwork, podIp: string, destination: string): string | undefined {
  const isLike = (ip: string) => isIpv6(ip) === isIpv6(destination);
  if (isLike(podIp) || destination === '::1') return podIp;
  return view.pod(host.name, podIp)?.addresses?.find(isLike);
}
