/** The path of a packet: the network it sees, the hops so far, and the result. */

import type { PodInterface } from '../../k8s/client/pod-interfaces.ts';
import type { Bottleneck, Loss, PacketHop, PacketStep, Plug } from '../../kernel/network/round-trip.ts';
import type { Connection } from '../netfilter/conntrack.ts';
import type { MatchedRule } from '../netfilter/rule-evaluation.ts';
import type { HostNetwork } from './host.ts';
import { endpointsOf, type Packet } from './packet.ts';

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
  /** Whether a pod that is not connected still has its veth, and so its routes. */
  hasVeth?(host: string, ip: string): boolean;
  /** State of the link between two hosts: `cut`, or `off` when the target has no power. Default: up. */
  link?(from: string, to: string): 'up' | 'cut' | 'off';
  /** Whether there is a listener at this address, in the pod with that IP or on the host itself. Default: yes. */
  listens?(host: string, ip: string, port: number, toPod: boolean, protocol: Packet['protocol']): boolean;
  /** Writes to the kernel log of a host (`dmesg`). */
  kernelLog?(host: string, line: string): void;
}

/** A hop with the rules of iptables or nftables that matched in it. */
export type Hop = PacketHop & { readonly rules: readonly MatchedRule[] };

export type PacketOutcome =
  | {
      readonly outcome: 'delivered';
      readonly host: string;
      readonly toPod: boolean;
      readonly ip: string;
      readonly port: number;
    }
  | LostPacket;

export interface LostPacket {
  /** What the sender notices: an ICMP error or a reset, silence, or that nobody has the address. */
  readonly outcome: 'rejected' | 'dropped' | 'noRoute';
  readonly host: string;
  readonly loss: Loss;
}

export interface TrackedEntry {
  readonly host: string;
  readonly connection: Connection;
}

/** One packet on its way. */
export interface Journey {
  readonly view: NetView;
  readonly hops: Hop[] | undefined;
  /** Conntrack connections that the packet created or used. */
  readonly touched: TrackedEntry[];
  /** The packet belongs to an open TCP connection. */
  readonly isOpen: boolean;
  /** A rule has answered it with a TCP reset. */
  isReset?: true;
  /** Address of the pod that sent the packet. */
  sender?: string | undefined;
  ended: PacketOutcome | undefined;
  /** How many machines have routed it. Each lowers its TTL. */
  routers: number;
  readonly sizes: PacketSizes;
}

export function newJourney(view: NetView, isTraced: boolean, touched: TrackedEntry[] = [], isOpen = false): Journey {
  const unlimited = Number.POSITIVE_INFINITY;
  const sizes = { own: unlimited, path: unlimited, arriving: unlimited };
  return { view, hops: isTraced ? [] : undefined, touched, isOpen, ended: undefined, routers: 0, sizes };
}

/** Sizes of IP packets in one direction of a connection, bytes. */
export interface PacketSizes {
  /** MTU of the sender's interface, which it tells the other end (MSS). */
  own: number;
  /** Largest packet that the sender may send, according to path MTU discovery. */
  path: number;
  /** Largest packet that arrives: larger ones are lost, and the sender never learns why. */
  arriving: number;
  /** The interface that limits `arriving`. */
  narrowest?: Narrows;
}

type Narrows = Omit<Bottleneck, 'packetBytes'>;

/** Notes an interface that drops larger packets silently. */
export function narrow(sizes: PacketSizes, narrows: Narrows): void {
  const room = narrows.mtu - narrows.overheadBytes;
  if (room >= sizes.arriving) return;
  sizes.arriving = room;
  sizes.narrowest = narrows;
}

export function deliver(journey: Journey, host: HostNetwork, toPod: boolean, packet: Packet, plug?: Plug): void {
  if (journey.hops !== undefined)
    hop(journey, host, { kind: 'arrived', isPod: toPod, plug: plug && plugOf(plug), ...endpointsOf(packet) });
  journey.ended = {
    outcome: 'delivered',
    host: host.name,
    toPod,
    ip: packet.destination,
    port: packet.destinationPort,
  };
}

/** Without the other fields of a pod's interface. */
export function plugOf({ bridge, device }: Plug): Plug {
  return { bridge, device };
}

export function lose(
  journey: Journey,
  host: HostNetwork,
  outcome: LostPacket['outcome'],
  loss: Loss,
  rules: readonly MatchedRule[] = NO_RULES,
): void {
  hop(journey, host, { kind: 'lost', loss }, rules);
  journey.ended = { outcome, host: host.name, loss };
}

export function hop(
  journey: Journey,
  host: HostNetwork,
  step: PacketStep,
  rules: readonly MatchedRule[] = NO_RULES,
): void {
  journey.hops?.push({ ...step, host: host.name, rules });
}

export const NO_RULES: readonly MatchedRule[] = Object.freeze([]);
