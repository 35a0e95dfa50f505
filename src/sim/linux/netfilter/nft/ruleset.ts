/**
 * The nftables ruleset of a host, apart from the tables that belong to iptables. Plain data. Rules are stored as text, in the form in which
 * `nft list` prints them; `compileRule` parses them, once for all hosts.
 */
import { NFT_IPV6_TABLE, NFT_TABLE } from '../../../k8s/api/protocols/netfilter.ts';
import { quoteRegex } from '../../../lib/regex/quote.ts';
import { steadyRegex } from '../../../lib/regex/steady-regex.ts';

export interface Ruleset {
  /** `ip kube-proxy` → table, in the order of creation. */
  readonly tables: Map<string, Table>;
}

export interface Table {
  readonly family: string;
  readonly name: string;
  readonly comment: string;
  readonly handle: number;
  nextHandle: number;
  readonly chains: Map<string, Chain>;
  readonly sets: Map<string, ElementSet>;
  /** Handle of a rule with `counter` → packets. */
  readonly counters: Map<number, number>;
}

/** Replaced, never changed. */
export interface Chain {
  readonly handle: number;
  readonly comment: string;
  readonly rules: readonly ListedRule[];
  /** Set for chains that a netfilter hook calls. */
  readonly base: BaseChain | undefined;
}

export const HOOKS = ['prerouting', 'input', 'forward', 'output', 'postrouting'] as const;

export interface BaseChain {
  readonly type: string;
  readonly hook: string;
  readonly priority: number;
  readonly policy: 'accept' | 'drop';
}

export interface ListedRule {
  readonly handle: number;
  readonly text: string;
}

/** A set, or a map, whose elements have values. */
export interface ElementSet {
  readonly handle: number;
  readonly kind: 'set' | 'map';
  /** `ipv4_addr . inet_proto . inet_service : verdict` */
  readonly type: string;
  readonly comment: string;
  readonly flags: readonly string[];
  /** 0 = elements do not expire. */
  readonly timeoutSeconds: number;
  /** `10.96.0.1 . tcp . 443` → element. */
  readonly elements: Map<string, Element>;
}

export interface Element {
  /** `goto …`; '' in a set. */
  readonly value: string;
  readonly comment: string;
  /** 0 = never */
  readonly expiresUs: number;
}

export function newRuleset(): Ruleset {
  return { tables: new Map() };
}

/** A copy to work on: a transaction changes everything or nothing. */
export function copyRuleset({ tables }: Ruleset): Ruleset {
  const copy = newRuleset();
  for (const [key, table] of tables)
    copy.tables.set(key, {
      ...table,
      chains: new Map(table.chains),
      sets: new Map([...table.sets].map(([name, set]) => [name, { ...set, elements: new Map(set.elements) }])),
      counters: new Map(table.counters),
    });
  return copy;
}

/** Whether something in the table refers to the chain. */
export function isUsed(table: Table, chain: string): boolean {
  const refers = steadyRegex(`\\b(jump|goto) ${quoteRegex(chain)}(?![\\w./-])`);
  for (const { rules } of table.chains.values()) if (rules.some(({ text }) => refers.test(text))) return true;
  for (const { elements } of table.sets.values())
    for (const { value } of elements.values()) if (refers.test(value)) return true;
  return false;
}

/** Whether connections to a host's own address are unaffected: no base chain has the policy `drop`, or any rule but kube-proxy's jumps. */
export function onlyProxyFilters({ tables }: Ruleset): boolean {
  for (const [name, { chains }] of tables) {
    const isProxy = name === NFT_TABLE || name === NFT_IPV6_TABLE;
    for (const { base, rules } of chains.values())
      if (
        base !== undefined &&
        (base.policy === 'drop' || !rules.every(({ text }) => isProxy && /^(ct state new )?jump /.test(text)))
      )
        return false;
  }
  return true;
}
