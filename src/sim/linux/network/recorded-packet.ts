/** Keeps what explains a request: the hops of its packet, the rule that chose its destination, and the filters that it met. */

import { deepFreeze } from '../../kernel/clone.ts';
import type { Leg } from '../../kernel/network/round-trip.ts';
import type { PacketRule, RecordedPacket } from '../../kernel/recorded-calls.ts';
import { printRule } from '../netfilter/iptables-print.ts';
import type { MatchedRule } from '../netfilter/rule-evaluation.ts';
import type { RouteOutcome } from './network.ts';
import type { Hop } from './packet-path.ts';

export function recordedPacket(ip: string, port: number, { outcome, host, trip }: RouteOutcome): RecordedPacket {
  const translating = trip.there.hops.find((hop) => hop.kind === 'dnat');
  const filters = [...trip.there.hops, ...(trip.back?.hops ?? [])]
    .filter((hop) => hop.rules.length > 0 && (hop.kind === 'lost' || (hop.kind === 'passed' && hop.table !== 'nat')))
    .map((hop) => ({ ...ruleOf(hop), passes: hop.kind === 'passed' }));
  return deepFreeze({
    ip,
    port,
    outcome,
    host,
    trip: { there: withoutRules(trip.there), back: trip.back && withoutRules(trip.back) },
    translation: translating && { ...ruleOf(translating), ...translating.to },
    chains: chainsTo(translating?.rules ?? []),
    isSticky: translating?.rules.some(knowsCaller) === true,
    filters,
  });
}

/** A record outlives the rules, so it must not keep them. */
function withoutRules(leg: Leg<Hop>): Leg {
  return { ...leg, hops: leg.hops.filter(({ kind }) => kind !== 'passed').map(({ rules: _, ...hop }) => hop) };
}

/** The chains from a hook to the last of these rules, without the hook's own and those from which the packet has returned. */
export function chainsTo(rules: readonly MatchedRule[]): string[] {
  const chains: string[] = [];
  const table = rules.at(-1)?.table;
  for (const rule of rules) {
    if (rule.table !== table) continue;
    if (chains.includes(rule.chain)) chains.length = chains.indexOf(rule.chain);
    chains.push(rule.chain);
  }
  return chains.slice(1);
}

/** Whether the rule leads a known client back to its endpoint. */
export function knowsCaller({ rule, text }: MatchedRule): boolean {
  if (text !== undefined) return text.includes('saddr @affinity-');
  return rule?.matches.some((match) => match.match === 'recent' && match.action === 'rcheck') === true;
}

/** A packet of a known connection matches no rule of NAT. */
function ruleOf({ host, rules }: Hop): PacketRule {
  const rule = rules.at(-1);
  return { host, chain: rule?.chain ?? '', text: rule === undefined ? '' : ruleText(rule) };
}

export function ruleText({ table, chain, rule, text }: MatchedRule): string {
  if (text !== undefined) return `nft: ${table} ${chain} ${text}`;
  return rule === undefined ? `-P ${chain} DROP` : `-A ${chain} ${printRule(rule)}`;
}
