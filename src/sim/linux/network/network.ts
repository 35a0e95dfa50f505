/**
 * Routes connections through the cluster: from a pod or process through the netfilter rules and routes of every host on the path (which may
 * translate, reject or drop the packet) to a listener, and the reply back.
 * Models Linux netfilter hooks, conntrack, bridges and routes on plain data.
 */

import { interfacesLike } from '../../k8s/client/netlink.ts';
import { formatIp, isIpv6, isLoopback, parseIp } from '../../lib/address.ts';
import { closeConnection } from '../netfilter/conntrack.ts';
import { freshPort, type HostNetwork, isOwn, UPLINK } from './host.ts';
import { type Endpoint, ipOf, newPacket, type Protocol } from './packet.ts';
import { travel } from './packet-forwarding.ts';
import {
  type Hop,
  type Journey,
  type NetView,
  NO_HOPS,
  type PacketOutcome,
  type PacketSizes,
  type TrackedEntry,
  unlimitedSizes,
} from './packet-path.ts';
import { findRoute } from './routes.ts';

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

export type RouteOutcome =
  | {
      readonly outcome: 'delivered';
      readonly host: string;
      /** Whether a pod received it, rather than a process on the host's network. */
      readonly toPod: boolean;
      readonly ip: string;
      readonly port: number;
      /** Source address as the receiver sees it. */
      readonly source: Endpoint;
      readonly hops: readonly Hop[];
      readonly sizes: { readonly there: PacketSizes; readonly back: PacketSizes };
    }
  /** No listener: answered with RST. */
  | { readonly outcome: 'refused'; readonly host: string; readonly why: string; readonly hops: readonly Hop[] }
  /** Rejected by a REJECT rule, with an ICMP error or a TCP reset. */
  | {
      readonly outcome: 'rejected';
      readonly isReset?: true;
      readonly host: string;
      readonly why: string;
      readonly hops: readonly Hop[];
    }
  /** Dropped without an answer: the client times out. */
  | { readonly outcome: 'dropped'; readonly host: string; readonly why: string; readonly hops: readonly Hop[] }
  | { readonly outcome: 'noRoute'; readonly host: string; readonly why: string; readonly hops: readonly Hop[] };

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
  const protocol = departure.protocol ?? 'tcp';
  const journey: Journey = {
    view,
    hops: options.trace === true ? [] : undefined,
    touched: options.touched ?? [],
    isOpen: options.isOpen,
    ended: undefined,
    sizes: unlimitedSizes(),
  };
  // Names are resolved before this point, so anything that is not an IP address has no route.
  const target = parseIp(departure.destination.ip);
  const destination = {
    ...departure.destination,
    ip: target === undefined ? departure.destination.ip : formatIp(target),
  };
  const podIp = departure.podIp === undefined ? undefined : podAddressLike(view, host, departure.podIp, destination.ip);
  const isUnreachable = target === undefined || (departure.podIp !== undefined && podIp === undefined);
  const source = isUnreachable ? undefined : sourceOf(host, podIp, destination);
  if (source === undefined) {
    const why = `no route to ${destination.ip}`;
    return {
      outcome: 'noRoute',
      host: host.name,
      why: 'connect: network is unreachable',
      hops: [{ host: host.name, at: 'route', what: why, rules: [] }],
    };
  }
  const packet = newPacket(
    protocol,
    { ip: source, port: departure.sourcePort ?? freshPort(host) },
    destination,
    !options.isOpen,
  );
  const client: Endpoint = { ip: packet.source, port: packet.sourcePort };
  travel(journey, host, podIp, packet);
  const arrival = journey.ended;
  if (arrival === undefined || arrival.outcome !== 'delivered') return finish(journey);
  const seen: Endpoint = { ip: packet.source, port: packet.sourcePort };

  const listens = view.listens === undefined || view.listens(arrival.host, arrival.ip, arrival.port, arrival.toPod);
  const there = journey.sizes;
  journey.sizes = unlimitedSizes();
  journey.ended = undefined;
  const receiver = view.host(arrival.host)!;
  const answer = newPacket(protocol, { ip: arrival.ip, port: arrival.port }, seen, false);
  travel(journey, receiver, arrival.toPod ? arrival.ip : undefined, answer);
  const back = journey.ended as PacketOutcome | undefined;
  if (back === undefined || back.outcome !== 'delivered')
    return finish({
      ...journey,
      ended: { outcome: 'dropped', host: back?.host ?? receiver.name, why: `the answer was lost: ${back?.why ?? ''}` },
    });
  if (
    answer.source !== destination.ip ||
    answer.sourcePort !== destination.port ||
    back.ip !== client.ip ||
    back.port !== client.port
  ) {
    const why = `the answer came from ${answer.source}:${answer.sourcePort}, which nobody had called`;
    return finish({ ...journey, ended: { outcome: 'dropped', host: back.host, why } });
  }
  if (options.close === true || !listens)
    for (const { connection } of journey.touched) closeConnection(connection, !listens, view.nowUs);
  if (!listens)
    return finish({
      ...journey,
      ended: { outcome: 'refused', host: arrival.host, why: `nothing listens on ${arrival.ip}:${arrival.port}` },
    });
  return { ...arrival, source: seen, hops: journey.hops ?? NO_HOPS, sizes: { there, back: journey.sizes } };
}

/**
 * Payload in bytes of the largest message that arrives, if larger ones do not: when packets as large as the ends send them are lost on the way.
 * @param there  the direction of the message
 * @param back   the other direction
 */
export function largestMessage(there: PacketSizes, back: PacketSizes): number | undefined {
  return Math.min(there.own, back.own, there.path) > there.arriving ? there.arriving - TCP_HEADERS : undefined;
}

function finish(journey: Journey): RouteOutcome {
  const { ended } = journey;
  const hops = journey.hops ?? NO_HOPS;
  if (ended === undefined || ended.outcome === 'delivered') throw new Error('a packet neither arrived nor got lost');
  if (ended.outcome === 'rejected' && journey.isReset) return { ...ended, outcome: 'rejected', isReset: true, hops };
  return { outcome: ended.outcome, host: ended.host, why: ended.why, hops };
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
