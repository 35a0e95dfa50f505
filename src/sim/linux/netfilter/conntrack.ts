/** The conntrack table of a host: remembers the translation of each connection, so that later packets and replies are translated alike. */
import { isIpv6, joinHostPort } from '../../lib/address.ts';
import type { Packet, Protocol } from '../network/packet.ts';

export interface Tuple {
  readonly source: string;
  readonly sourcePort: number;
  readonly destination: string;
  readonly destinationPort: number;
}

export type TcpState = 'SYN_SENT' | 'SYN_RECV' | 'ESTABLISHED' | 'TIME_WAIT' | 'CLOSE';

export interface Connection {
  readonly protocol: Protocol;
  readonly original: Tuple;
  /** The tuple of reply packets; differs from the reverse of `original` for a translated (NAT) connection. */
  reply: Tuple;
  tcpState: TcpState | undefined;
  /** Replies were seen. */
  assured: boolean;
  /** UDP: from this time on, a packet after a reply makes it a stream. */
  streamFromUs?: number;
  /** UDP: it is more than one question and its answer. */
  isStream?: true;
  expiresUs: number;
  dnat: boolean;
  snat: boolean;
  /** Each request is routed as if its connection then closed. This overrides that for one that stays open after the packet at `seenUs`. */
  open?: { readonly seenUs: number; readonly untilUs: number };
  /** Deleted with the `conntrack` command. */
  isDeleted?: true;
}

export interface Conntrack {
  /** sysctl net.netfilter.nf_conntrack_max */
  max: number;
  /** Each connection has two entries: its original and its reply tuple. */
  readonly byTuple: Map<string, Connection>;
  count: number;
  /** Statistics of `conntrack -S`. */
  insertFailed: number;
  dropped: number;
  /** Time of the next sweep for expired connections. */
  sweepAtUs: number;
  /** sysctl nf_conntrack_tcp_timeout_established, seconds. */
  tcpEstablishedSeconds: number;
}

/** Timeouts in seconds. @source Linux net/netfilter/nf_conntrack_proto_{tcp,udp,icmp}.c */
const SYN_SENT_SECONDS = 120;
const SYN_RECV_SECONDS = 60;
const TIME_WAIT_SECONDS = 120;
const CLOSE_SECONDS = 10;
const UDP_SECONDS = 30;
const UDP_STREAM_SECONDS = 120;
const UDP_BECOMES_STREAM_SECONDS = 2;
const ICMP_SECONDS = 30;
const SILENT_SECONDS = 5;
const SECOND_US = 1_000_000;

export function newConntrack(max = 262_144): Conntrack {
  return {
    max,
    byTuple: new Map(),
    count: 0,
    insertFailed: 0,
    dropped: 0,
    sweepAtUs: 0,
    tcpEstablishedSeconds: 86_400,
  };
}

function keyOf(protocol: Protocol, tuple: Tuple): string {
  return `${protocol} ${tuple.source}:${tuple.sourcePort} ${tuple.destination}:${tuple.destinationPort}`;
}

export function reverse(tuple: Tuple): Tuple {
  return {
    source: tuple.destination,
    sourcePort: tuple.destinationPort,
    destination: tuple.source,
    destinationPort: tuple.sourcePort,
  };
}

/** Finds a packet's connection, and whether the packet is a reply. */
export function findConnection(
  conntrack: Conntrack,
  packet: Packet,
  nowUs: number,
): { readonly connection: Connection; readonly isReply: boolean } | undefined {
  if (conntrack.count === 0) return undefined;
  const connection = conntrack.byTuple.get(keyOf(packet.protocol, packet));
  if (connection === undefined) return undefined;
  if (connection.expiresUs <= nowUs) {
    forget(conntrack, connection);
    return undefined;
  }
  return { connection, isReply: !isSameTuple(connection.original, packet) };
}

function isSameTuple(one: Tuple, other: Tuple): boolean {
  return (
    one.sourcePort === other.sourcePort &&
    one.destinationPort === other.destinationPort &&
    one.source === other.source &&
    one.destination === other.destination
  );
}

/** Creates a connection. It is added to the table (`confirm`) only when its first packet leaves the host. */
export function newConnection(packet: Packet): Connection {
  const original: Tuple = {
    source: packet.source,
    sourcePort: packet.sourcePort,
    destination: packet.destination,
    destinationPort: packet.destinationPort,
  };
  return {
    protocol: packet.protocol,
    original,
    reply: reverse(original),
    tcpState: packet.protocol === 'tcp' ? 'SYN_SENT' : undefined,
    assured: false,
    expiresUs: 0,
    dnat: false,
    snat: false,
  };
}

/** Adds a new connection. False when the table is full: the packet is dropped, with a kernel log message. */
export function confirm(conntrack: Conntrack, connection: Connection, nowUs: number): boolean {
  if (conntrack.count >= conntrack.max || nowUs >= conntrack.sweepAtUs) sweep(conntrack, nowUs);
  if (conntrack.count >= conntrack.max) {
    conntrack.dropped++;
    return false;
  }
  connection.expiresUs = nowUs + firstTimeout(connection.protocol) * SECOND_US;
  if (connection.protocol === 'udp') connection.streamFromUs = nowUs + UDP_BECOMES_STREAM_SECONDS * SECOND_US;
  insert(conntrack, connection);
  return true;
}

/** Puts the entry of an open connection back, even into a full table: a real table would never have dropped it. */
export function reinstate(conntrack: Conntrack, connection: Connection, nowUs: number): void {
  if (connection.isDeleted) return;
  connection.assured = true;
  closeConnection(connection, false, nowUs);
  const present = conntrack.byTuple.get(keyOf(connection.protocol, connection.original));
  if (present === connection) return;
  if (present !== undefined) forget(conntrack, present);
  insert(conntrack, connection);
}

function insert(conntrack: Conntrack, connection: Connection): void {
  conntrack.byTuple.set(keyOf(connection.protocol, connection.original), connection);
  conntrack.byTuple.set(keyOf(connection.protocol, connection.reply), connection);
  conntrack.count++;
}

/** Whether another connection already uses this reply tuple. */
export function isTaken(conntrack: Conntrack, protocol: Protocol, reply: Tuple): boolean {
  return conntrack.byTuple.has(keyOf(protocol, reply));
}

/** Updates state and expiry of a connection for another packet. */
export function refresh(conntrack: Conntrack, connection: Connection, isReply: boolean, nowUs: number): void {
  if (connection.assured && nowUs > (connection.streamFromUs ?? nowUs)) connection.isStream = true;
  if (isReply) {
    connection.assured = true;
    if (connection.tcpState === 'SYN_SENT') connection.tcpState = 'SYN_RECV';
  }
  let seconds = firstTimeout(connection.protocol);
  if (connection.tcpState === 'ESTABLISHED') seconds = conntrack.tcpEstablishedSeconds;
  else if (connection.tcpState === 'SYN_RECV') seconds = SYN_RECV_SECONDS;
  else if (connection.protocol === 'udp' && connection.assured) seconds = UDP_STREAM_SECONDS;
  connection.expiresUs = nowUs + seconds * SECOND_US;
}

/** The caller has got the answer to its SYN, and acknowledges it. */
export function establish(conntrack: Conntrack, connection: Connection, nowUs: number): void {
  if (connection.tcpState !== 'SYN_RECV') return;
  connection.tcpState = 'ESTABLISHED';
  refresh(conntrack, connection, false, nowUs);
}

/** Marks a TCP connection as closed, normally or by a reset. A closed UDP port answers with ICMP, which is no reply. */
export function closeConnection(connection: Connection, byReset: boolean, nowUs: number): void {
  if (connection.protocol === 'udp' && byReset && !connection.isStream) {
    connection.assured = false;
    connection.expiresUs = nowUs + UDP_SECONDS * SECOND_US;
  }
  if (connection.tcpState === undefined) return;
  connection.tcpState = byReset ? 'CLOSE' : 'TIME_WAIT';
  connection.expiresUs = nowUs + (byReset ? CLOSE_SECONDS : TIME_WAIT_SECONDS) * SECOND_US;
}

/** The entry as `conntrack` lists it. */
export function listed(conntrack: Conntrack, connection: Connection, nowUs: number): Connection {
  const { open } = connection;
  if (open === undefined || open.untilUs < nowUs) return connection;
  const expiresUs = open.seenUs + conntrack.tcpEstablishedSeconds * SECOND_US;
  return { ...connection, tcpState: 'ESTABLISHED', expiresUs };
}

/** Whether `nc` has kept the connection open and has been silent since. The kernel does not learn when `nc` ends. */
export function mayHaveEnded({ open }: Connection, nowUs: number): boolean {
  return open !== undefined && open.untilUs > open.seenUs && nowUs - open.seenUs > SILENT_SECONDS * SECOND_US;
}

export function forget(conntrack: Conntrack, connection: Connection): void {
  if (conntrack.byTuple.delete(keyOf(connection.protocol, connection.original))) conntrack.count--;
  conntrack.byTuple.delete(keyOf(connection.protocol, connection.reply));
}

/** All connections, oldest first. */
export function connections(conntrack: Conntrack): Connection[] {
  return [...new Set(conntrack.byTuple.values())];
}

/**
 * Removes UDP connections whose endpoint no longer backs the service. UDP has no close, so a client that keeps its source port would
 * otherwise keep sending to a deleted pod.
 * @param serving  `ip:port` of a service, or `IPv4:port` of a node port → its endpoints as `ip:port`
 * @source pkg/proxy/conntrack/cleanup.go
 */
export function cleanStaleUdp(conntrack: Conntrack, serving: ReadonlyMap<string, ReadonlySet<string>>): number {
  let cleaned = 0;
  for (const connection of connections(conntrack)) {
    if (connection.protocol !== 'udp') continue;
    const { original, reply } = connection;
    const { destination, destinationPort: port } = original;
    const endpoints = serving.get(`${destination}:${port}`) ?? serving.get(`IPv${isIpv6(destination) ? 6 : 4}:${port}`);
    if (endpoints === undefined || endpoints.has(joinHostPort(reply.source, reply.sourcePort))) continue;
    forget(conntrack, connection);
    cleaned++;
  }
  return cleaned;
}

function firstTimeout(protocol: Protocol): number {
  if (protocol === 'udp') return UDP_SECONDS;
  return protocol === 'icmp' ? ICMP_SECONDS : SYN_SENT_SECONDS;
}

/** Interval between sweeps. */
const SWEEP_US = 30 * SECOND_US;

function sweep(conntrack: Conntrack, nowUs: number): void {
  conntrack.sweepAtUs = nowUs + SWEEP_US;
  for (const connection of conntrack.byTuple.values()) if (connection.expiresUs <= nowUs) forget(conntrack, connection);
}
