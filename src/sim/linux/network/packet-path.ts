/** The path of a packet: the network it sees, the hops so far, and the result. */

import type { PodInterface } from '../../k8s/client/pod-interfaces.ts';
import type { Connection } from '../netfilter/conntrack.ts';
import type { MatchedRule } from '../netfilter/rule-evaluation.ts';
import type { HostNetwork } from './host.ts';
import type { Endpoint, Packet } from './packet.ts';

/** The simulated network as a packet sees it. */
export interface NetView {
  host(name: string): HostNetwork | undefined;
  /** Host IP → host name. */
  readonly hostByIp: ReadonlyMap<string, string>;
  /** Host that answers ARP requests for an address besides its own. */
  arp?(ip: string): string | undefined;
  readonly nowUs: number;
  /** For `numgen random` and random ports. */
  random(): number;
  /** For `-m statistic`. Default: by `random`. */
  happens?(probability: number): boolean;
  /** The interface of the pod that has this address on the host. */
  pod(host: string, ip: string): PodInterface | undefined;
  /** State of the link between two hosts: `cut`, or `off` when the target has no power. Default: up. */
  link?(from: string, to: string): 'up' | 'cut' | 'off';
  /** Whether there is a listener at this address, in the pod with that IP or on the host itself. Default: yes. */
  listens?(host: string, ip: string, port: number, toPod: boolean): boolean;
  /** Writes to the kernel log of a host (`dmesg`). */
  kernelLog?(host: string, line: string): void;
}

/** One step in the path of a packet. */
export interface Hop {
  readonly host: string;
  /** `PREROUTING`, `route`, `wire`, … */
  readonly at: string;
  /** Shown to the user: `DNAT to 10.244.1.4:8080`, `via 192.168.56.22 dev eth0`. */
  readonly what: string;
  /** The iptables rules that matched in this step. */
  readonly rules: readonly MatchedRule[];
  /** The new destination, if this step changes it. */
  readonly translatesTo?: Endpoint;
}

export type PacketOutcome =
  | {
      readonly outcome: 'delivered';
      readonly host: string;
      readonly toPod: boolean;
      readonly ip: string;
      readonly port: number;
      readonly why?: undefined;
    }
  | { readonly outcome: 'refused' | 'rejected' | 'dropped' | 'noRoute'; readonly host: string; readonly why: string };

export interface TrackedEntry {
  readonly host: string;
  readonly connection: Connection;
}

export interface Journey {
  readonly view: NetView;
  readonly hops: Hop[] | undefined;
  /** Conntrack connections that the packet created or used. */
  readonly touched: TrackedEntry[];
  /** The packet belongs to an open TCP connection. */
  readonly isOpen?: boolean | undefined;
  /** A rule has answered it with a TCP reset. */
  isReset?: true;
  /** Address of the pod that sent the packet. */
  sender?: string | undefined;
  ended: PacketOutcome | undefined;
  sizes: PacketSizes;
}

/** Sizes of IP packets in one direction of a connection, bytes. */
export interface PacketSizes {
  /** MTU of the sender's interface, which it tells the other end (MSS). */
  own: number;
  /** Largest packet that the sender may send, according to path MTU discovery. */
  path: number;
  /** Largest packet that arrives: larger ones are lost, and the sender never learns why. */
  arriving: number;
}

export function unlimitedSizes(): PacketSizes {
  return { own: Number.POSITIVE_INFINITY, path: Number.POSITIVE_INFINITY, arriving: Number.POSITIVE_INFINITY };
}

export const NO_HOPS: readonly Hop[] = Object.freeze([]);

export function deliver(journey: Journey, host: HostNetwork, toPod: boolean, packet: Packet): void {
  if (journey.hops !== undefined)
    hop(
      journey,
      host,
      toPod ? 'pod' : 'process',
      `${packet.destination}:${packet.destinationPort} from ${packet.source}:${packet.sourcePort}`,
    );
  journey.ended = {
    outcome: 'delivered',
    host: host.name,
    toPod,
    ip: packet.destination,
    port: packet.destinationPort,
  };
}

export function lose(
  journey: Journey,
  host: HostNetwork,
  outcome: 'rejected' | 'dropped' | 'noRoute',
  why: string,
  rules: readonly MatchedRule[] = NO_RULES,
): void {
  hop(journey, host, outcome, why, rules);
  journey.ended = { outcome, host: host.name, why };
}

export function hop(
  journey: Journey,
  host: HostNetwork,
  at: string,
  what: string,
  rules: readonly MatchedRule[] = NO_RULES,
): void {
  journey.hops?.push({ host: host.name, at, what, rules });
}

export const NO_RULES: readonly MatchedRule[] = Object.freeze([]);
