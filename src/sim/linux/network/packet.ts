/** A packet as netfilter and the routing tables see it. */
import type { Endpoint } from '../../kernel/network/round-trip.ts';
import { type Ip, parseIp } from '../../lib/address.ts';
import type { ConntrackState } from '../netfilter/iptables-rule.ts';

export type Protocol = 'tcp' | 'udp' | 'sctp' | 'icmp' | 'ipencap';

export interface Packet {
  readonly protocol: Protocol;
  source: string;
  sourcePort: number;
  destination: string;
  destinationPort: number;
  /** First packet of a TCP connection. */
  readonly syn: boolean;
  /** ICMP type; 8 = echo request. */
  readonly icmpType: number;
  /** The following fields are reset on every host. */
  mark: number;
  inInterface: string;
  outInterface: string;
  state: ConntrackState;
  /** Whether this host translates the connection's destination or source. */
  dnat: boolean;
  snat: boolean;
}

export function newPacket(protocol: Protocol, source: Endpoint, destination: Endpoint, syn = true): Packet {
  return {
    protocol,
    source: source.ip,
    sourcePort: source.port,
    destination: destination.ip,
    destinationPort: destination.port,
    syn,
    icmpType: 8,
    mark: 0,
    inInterface: '',
    outInterface: '',
    state: 'NEW',
    dnat: false,
    snat: false,
  };
}

export function endpointsOf(packet: Packet): { readonly source: Endpoint; readonly destination: Endpoint } {
  return {
    source: { ip: packet.source, port: packet.sourcePort },
    destination: { ip: packet.destination, port: packet.destinationPort },
  };
}

const addresses = new Map<string, Ip>();
const ADDRESSES_KEPT = 100_000;

/** Parses a canonical IP address. Cached, because the same addresses recur. */
export function ipOf(text: string): Ip {
  let ip = addresses.get(text);
  if (ip === undefined) {
    ip = parseIp(text);
    if (ip === undefined) throw new Error(`not an address: ${text}`);
    if (addresses.size >= ADDRESSES_KEPT) addresses.clear();
    addresses.set(text, ip);
  }
  return ip;
}
