/** The virtual network between hosts: latency, packet loss, cut links, and TCP retransmission. Pure functions over NetworkState. */

import { MILLISECOND, type Us } from '../../lib/units.ts';
import type { QueueRow } from '../queue.ts';
import { nextFloat, type RandomStream } from '../random.ts';
import type { Link, NetworkState } from '../state.ts';

/** Both ends give up a connection whose link stays cut this long (HTTP/2 ping 30 s + 15 s). */
export const CONNECTION_LOST_US: Us = 45_000 * MILLISECOND;
export const RETRANSMIT_US: Us = 200 * MILLISECOND;
/**
 * Seconds that Linux waits after each SYN without an answer. After the last, 131 s after the first, `connect` fails.
 * @source Documentation/networking/ip-sysctl.rst (tcp_syn_retries = 6, tcp_syn_linear_timeouts = 4)
 */
export const SYN_WAIT_SECONDS: readonly number[] = [1, 1, 1, 1, 1, 2, 4, 8, 16, 32, 64];
export const TCP_CONNECT_TIMEOUT_MS = 1_000 * SYN_WAIT_SECONDS.reduce((sum, seconds) => sum + seconds);

export function createNetwork(latencyUs: Us, jitterUs: Us): NetworkState {
  return {
    latencyUs,
    jitterUs,
    loopbackUs: 30,
    links: new Map(),
    held: new Map(),
    revision: 0,
    stalls: new Map(),
    nextStall: 1,
    arp: new Map(),
  };
}

export function linkName(from: string, to: string): string {
  return `${from}>${to}`;
}

export function isCut(network: NetworkState, from: string, to: string): boolean {
  return network.links.size > 0 && network.links.get(linkName(from, to))?.cut === true;
}

/** One-way delay of a datagram, or -1 when it is lost or the link is cut. */
export function datagramDelay(network: NetworkState, random: RandomStream, from: string, to: string): Us {
  const link = impairment(network, from, to);
  if (link !== undefined && (link.cut || (link.loss > 0 && nextFloat(random) < link.loss))) return -1;
  return baseDelay(network, random, from, to) + (link?.extraUs ?? 0);
}

/** Whether a ping or its reply is lost. Nothing sends either again. */
export function losesPing(network: NetworkState, random: RandomStream, from: string, to: string): boolean {
  const shares = [impairment(network, from, to), impairment(network, to, from)].map((link) => link?.loss ?? 0);
  return shares.some((share) => share > 0 && nextFloat(random) < share);
}

/** One-way delay of a message on a TCP connection, where packet loss costs retransmissions. -1 = the link is cut: hold the message. */
export function streamDelay(network: NetworkState, random: RandomStream, from: string, to: string): Us {
  const link = impairment(network, from, to);
  if (link === undefined) return baseDelay(network, random, from, to);
  if (link.cut) return -1;
  let delay = baseDelay(network, random, from, to) + link.extraUs;
  for (let wait = RETRANSMIT_US; link.loss > 0 && nextFloat(random) < link.loss && wait < CONNECTION_LOST_US; wait *= 2)
    delay += wait;
  return delay;
}

export function hold(network: NetworkState, from: string, to: string, row: QueueRow): void {
  const name = linkName(from, to);
  const rows = network.held.get(name);
  if (rows === undefined) network.held.set(name, [row]);
  else rows.push(row);
}

/** Removes and returns the messages held for this link. */
export function release(network: NetworkState, from: string, to: string): QueueRow[] {
  const name = linkName(from, to);
  const rows = network.held.get(name) ?? [];
  network.held.delete(name);
  return rows;
}

/** Changes one direction of a link; links without impairment are not stored. */
export function impair(network: NetworkState, from: string, to: string, change: Partial<Link>): void {
  const name = linkName(from, to);
  const link: Link = { cut: false, extraUs: 0, loss: 0, ...network.links.get(name), ...change };
  if (link.cut || link.extraUs > 0 || link.loss > 0) network.links.set(name, link);
  else network.links.delete(name);
}

function impairment(network: NetworkState, from: string, to: string): Link | undefined {
  return network.links.size === 0 ? undefined : network.links.get(linkName(from, to));
}

function baseDelay(network: NetworkState, random: RandomStream, from: string, to: string): Us {
  if (from === to) return network.loopbackUs;
  return network.latencyUs + Math.floor(nextFloat(random) * network.jitterUs);
}

/** Whether Kubernetes gives this port to Services by default. Packet filters may redirect it even if a process of the host listens there. */
export function isNodePort(port: number): boolean {
  return port >= 30_000 && port <= 32_767;
}
