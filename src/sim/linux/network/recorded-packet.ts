/** Reduces the path of a packet to what explains a request: the rule that chose its destination, and the filters that it met. */

import { deepFreeze } from '../../kernel/clone.ts';
import type { PacketRule, RecordedPacket } from '../../kernel/recorded-calls.ts';
import { printRule } from '../netfilter/iptables-print.ts';
import type { MatchedRule } from '../netfilter/rule-evaluation.ts';
import type { RouteOutcome } from './network.ts';
import type { Hop } from './packet-path.ts';

export function recordedPacket(ip: string, port: number, sourcePort: number, end: RouteOutcome): RecordedPacket {
  const { outcome, host, hops } = end;
  // The reply to a masqueraded packet is translated too, back to the caller.
  const translating = hops.find(({ translatesTo }) => translatesTo !== undefined && translatesTo.port !== sourcePort);
  const filters = hops
    .filter(({ what, at, rules }) => rules.length > 0 && (what === 'ACCEPT' || stops(at)))
    .map((hop) => ({ ...ruleOf(hop), passes: !stops(hop.at) }));
  return deepFreeze({
    ip,
    port,
    outcome,
    host,
    why: outcome === 'delivered' ? '' : end.why,
    translation: translating?.translatesTo && { ...ruleOf(translating), ...translating.translatesTo },
    chains: chainsTo(translating?.rules ?? []),
    isSticky: translating?.rules.some(knowsCaller) === true,
    filters,
  });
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

function stops(at: string): boolean {
  return at === 'dropped' || at === 'rejected';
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
