/** The netfilter hooks of a host: connection tracking, filter tables, and NAT. */

import { interfacesLike } from '../../k8s/client/netlink.ts';
import { isIpv6 } from '../../lib/address.ts';
import { freshPort, type HostNetwork, isOwn, UPLINK } from '../network/host.ts';
import { endpointsOf, type Packet } from '../network/packet.ts';
import { hop, type Journey, lose, NO_RULES } from '../network/packet-path.ts';
import { type Connection, confirm, findConnection, isTaken, newConnection, refresh, reverse } from './conntrack.ts';
import type { Netfilter } from './iptables.ts';
import { evaluateRuleset } from './nft/evaluate.ts';
import { type EvaluationContext, evaluateTable, hasEffect, type MatchedRule, type Verdict } from './rule-evaluation.ts';

export interface Tracked {
  readonly connection: Connection;
  readonly isNew: boolean;
  readonly isReply: boolean;
}

/** Resets the packet's per-host fields when it enters a host: marks, for example, are not sent over the wire. */
export function enter(packet: Packet): void {
  packet.mark = 0;
  packet.inInterface = '';
  packet.outInterface = '';
  packet.state = 'NEW';
  packet.dnat = false;
  packet.snat = false;
}

export function track(journey: Journey, host: HostNetwork, packet: Packet): Tracked {
  const found = findConnection(host.conntrack, packet, journey.view.nowUs);
  if (found === undefined) {
    const connection = newConnection(packet);
    // A reply to a connection that this host has not tracked is invalid. An open connection is picked up as new (nf_conntrack_tcp_loose).
    packet.state = packet.protocol === 'tcp' && !packet.syn && !journey.isOpen ? 'INVALID' : 'NEW';
    return { connection, isNew: true, isReply: false };
  }
  const { connection, isReply } = found;
  refresh(host.conntrack, connection, isReply, journey.view.nowUs);
  packet.state = connection.assured || isReply ? 'ESTABLISHED' : 'NEW';
  packet.dnat = connection.dnat;
  packet.snat = connection.snat;
  if (!journey.touched.some((entry) => entry.connection === connection))
    journey.touched.push({ host: host.name, connection });
  return { connection, isNew: false, isReply };
}

type FilterTable = 'raw' | 'mangle' | 'filter';

/** Runs the packet through these tables. False when it was dropped or rejected. */
export function filterTables(
  journey: Journey,
  host: HostNetwork,
  hook: string,
  packet: Packet,
  tables: readonly FilterTable[],
): boolean {
  const netfilter = netfilterFor(host, packet);
  for (const table of tables) {
    if (!hasEffect(netfilter.tables.get(table)?.chains.get(hook))) continue;
    const { verdict, rules } = walk(journey, host, table, hook, packet);
    if (!passes(journey, host, verdict, table, hook, rules)) return false;
  }
  const { nftables } = host.netfilter;
  if (nftables === undefined) return true;
  const { context, rules } = evaluation(journey, host, packet);
  const [from, to] = [
    tables.includes('mangle') ? FIRST : NAT_PRIORITY,
    tables.includes('filter') ? LAST : NAT_PRIORITY,
  ];
  const verdict = evaluateRuleset(context, nftables, 'filter', hook.toLowerCase(), { from, to }, packet);
  return passes(journey, host, verdict, 'nft', hook, rules);
}

/** nftables orders its chains by priority. Destinations are translated at -100: after mangle, before filter. */
const NAT_PRIORITY = -100;
const FIRST = Number.NEGATIVE_INFINITY;
const LAST = Number.POSITIVE_INFINITY;

/** Applies the verdict of a filter. False when the packet was dropped or rejected. */
function passes(
  journey: Journey,
  host: HostNetwork,
  result: Verdict,
  table: string,
  hook: string,
  rules: readonly MatchedRule[],
): boolean {
  if (result.verdict === 'ACCEPT') {
    if (rules.length > 0) hop(journey, host, { kind: 'passed', table, hook }, rules);
    return true;
  }
  const isRejected = result.verdict === 'REJECT';
  if (isRejected && /^tcp[- ]reset$/.test(result.with)) journey.isReset = true;
  const verdict = isRejected ? 'REJECT' : 'DROP';
  const loss = { kind: 'filtered', verdict, table, hook, rule: lastRule(rules) } as const;
  lose(journey, host, isRejected ? 'rejected' : 'dropped', loss, rules);
  return false;
}

/** DNAT, before routing. The nat table decides for the first packet of a connection; later packets are translated the same way. */
export function translateDestination(
  journey: Journey,
  host: HostNetwork,
  hook: string,
  packet: Packet,
  tracked: Tracked,
): boolean {
  const { connection, isNew, isReply } = tracked;
  if (packet.state === 'INVALID') return true;
  if (!isNew) {
    const target = isReply ? reverse(connection.original) : reverse(connection.reply);
    if (packet.destination === target.destination && packet.destinationPort === target.destinationPort) return true;
    setDestination(journey, host, hook, packet, target.destination, target.destinationPort, true);
    return true;
  }
  if (!translates(host, packet)) return true;
  const { verdict, rules } = walk(journey, host, 'nat', hook, packet);
  if (verdict.verdict === 'DNAT' || verdict.verdict === 'REDIRECT') {
    const ip =
      verdict.verdict === 'DNAT'
        ? verdict.ip
        : (interfacesLike(host, packet.destination).get('lo') ?? packet.destination);
    const port = verdict.port ?? packet.destinationPort;
    setDestination(journey, host, hook, packet, ip === '' ? packet.destination : ip, port, false, rules);
    connection.reply = { ...connection.reply, source: packet.destination, sourcePort: packet.destinationPort };
    connection.dnat = true;
    packet.dnat = true;
    return true;
  }
  if (verdict.verdict === 'DROP') return passes(journey, host, verdict, 'nat', hook, rules);
  if (rules.length > 0) hop(journey, host, { kind: 'passed', table: 'nat', hook }, rules);
  return true;
}

/** SNAT and masquerading, after routing; for replies, the reverse of the translation at the start of the connection. */
export function translateSource(journey: Journey, host: HostNetwork, packet: Packet, tracked: Tracked): boolean {
  const { connection, isNew, isReply } = tracked;
  if (packet.state === 'INVALID') return true;
  if (!isNew) {
    const wanted = isReply ? reverse(connection.original) : reverse(connection.reply);
    packet.source = wanted.source;
    packet.sourcePort = wanted.sourcePort;
    return true;
  }
  if (!translates(host, packet)) return true;
  const { verdict, rules } = walk(journey, host, 'nat', 'POSTROUTING', packet);
  if (verdict.verdict !== 'MASQUERADE' && verdict.verdict !== 'SNAT') {
    if (rules.length > 0) hop(journey, host, { kind: 'passed', table: 'nat', hook: 'POSTROUTING' }, rules);
    return true;
  }
  const interfaces = interfacesLike(host, packet.source);
  // MASQUERADE takes an address of global scope, which the loopback interface does not have.
  const own = packet.outInterface === 'lo' ? undefined : interfaces.get(packet.outInterface);
  const ip = verdict.verdict === 'SNAT' ? verdict.ip : (own ?? interfaces.get(UPLINK) ?? '');
  let reply = { ...connection.reply, destination: ip, destinationPort: packet.sourcePort };
  while (isTaken(host.conntrack, packet.protocol, reply)) reply = { ...reply, destinationPort: freshPort(host) };
  connection.reply = reply;
  connection.snat = true;
  if (journey.hops !== undefined) {
    const [from, to] = [endpointsOf(packet).source, { ip, port: reply.destinationPort }];
    hop(journey, host, { kind: 'snat', target: verdict.verdict, from, to }, rules);
  }
  packet.source = ip;
  packet.sourcePort = reply.destinationPort;
  packet.snat = true;
  return true;
}

/** Adds a new connection to the conntrack table when its first packet leaves the host. False, and the packet is dropped, when the table is full. */
export function confirmed(journey: Journey, host: HostNetwork, { connection, isNew }: Tracked): boolean {
  if (!isNew || connection.expiresUs > 0) return true;
  if (confirm(host.conntrack, connection, journey.view.nowUs)) {
    journey.touched.push({ host: host.name, connection });
    return true;
  }
  journey.view.kernelLog?.(host.name, 'nf_conntrack: nf_conntrack: table full, dropping packet');
  lose(journey, host, 'dropped', { kind: 'conntrackFull' });
  return false;
}

function setDestination(
  journey: Journey,
  host: HostNetwork,
  hook: string,
  packet: Packet,
  ip: string,
  port: number,
  isKnown: boolean,
  rules: readonly MatchedRule[] = NO_RULES,
): void {
  packet.destination = ip;
  packet.destinationPort = port;
  if (journey.hops !== undefined) hop(journey, host, { kind: 'dnat', hook, to: { ip, port }, isKnown }, rules);
}

function translates(host: HostNetwork, packet: Packet): boolean {
  return netfilterFor(host, packet).tables.has('nat') || host.netfilter.nftables !== undefined;
}

/** The rules of iptables or ip6tables. */
function netfilterFor({ netfilter, ipv6Netfilter }: HostNetwork, packet: Packet): Netfilter {
  return isIpv6(packet.destination) ? ipv6Netfilter : netfilter;
}

/** A table of iptables. If its nat table does not translate the packet, the nat chains of nftables may. */
function walk(
  journey: Journey,
  host: HostNetwork,
  table: 'raw' | 'mangle' | 'filter' | 'nat',
  hook: string,
  packet: Packet,
): { readonly verdict: Verdict; readonly rules: readonly MatchedRule[] } {
  const { context, rules } = evaluation(journey, host, packet);
  const verdict = evaluateTable(context, table, hook, packet);
  const { nftables } = host.netfilter;
  if (table !== 'nat' || nftables === undefined || verdict.verdict !== 'ACCEPT') return { verdict, rules };
  const all = { from: FIRST, to: LAST };
  return { verdict: evaluateRuleset(context, nftables, 'nat', hook.toLowerCase(), all, packet), rules };
}

/** @returns the context for rules of this host, and the list to which it adds those that matched */
function evaluation(
  journey: Journey,
  host: HostNetwork,
  packet: Packet,
): { readonly context: EvaluationContext; readonly rules: readonly MatchedRule[] } {
  const { view } = journey;
  const trace: MatchedRule[] | undefined = journey.hops === undefined ? undefined : [];
  const context: EvaluationContext = {
    netfilter: netfilterFor(host, packet),
    isLocal: (ip) => isOwn(host, ip),
    nowUs: view.nowUs,
    random: () => view.random(),
    happens: view.happens,
    trace,
    log: (line) => view.kernelLog?.(host.name, line),
  };
  return { context, rules: trace ?? NO_RULES };
}

function lastRule(rules: readonly MatchedRule[]): string {
  const last = rules[rules.length - 1];
  return last === undefined ? '' : `${last.chain} ${last.number === 0 ? 'policy' : `rule ${last.number}`}`;
}
