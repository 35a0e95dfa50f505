/**
 * The netfilter state of a host: tables, chains, rules, counters, and the lists of `-m recent`. Plain data. Chains are replaced, never changed
 * in place, so that hosts with equal rules can share them.
 */
import { parseRuleText } from './iptables-parse.ts';
import { chainOf, type Rule } from './iptables-rule.ts';
import type { Ruleset } from './nft/ruleset.ts';

export type TableName = 'filter' | 'nat' | 'mangle' | 'raw' | 'security';

export interface Chain {
  readonly rules: readonly Rule[];
  /** Set for built-in chains only. */
  readonly policy: 'ACCEPT' | 'DROP' | undefined;
}

export interface Table {
  readonly chains: Map<string, Chain>;
}

export type Turns = Map<string, number[][]>;

export interface Netfilter {
  readonly tables: Map<TableName, Table>;
  /** List name → address → times of its last packets (µs), newest last. */
  readonly recent: Map<string, Map<string, number[]>>;
  /** `table chain` → packet count per rule; the last entry counts packets that reached the policy. */
  readonly counters: Map<string, number[]>;
  /** `table chain` → for each rule, the counts of its matches in the mode `nth`. `iptables -Z` keeps them. Absent until a packet meets one. */
  turns?: Turns | undefined;
  /** Packets by nfacct counter. */
  readonly accounted: Map<string, number>;
  /** The tables of `nft`; undefined until the first exists. */
  nftables: Ruleset | undefined;
  /** Whether the built-in chains only contain jumps to KUBE-* chains (see connection-routing.ts); undefined = must be computed again. */
  isPlain: boolean | undefined;
  /** A user has added a rule to a chain of a component. */
  hasForeignRules?: true;
}

/** The components' own rules in these chains do not affect connections between machines. */
export const COMPONENT_CHAIN = /^(FLANNEL-|KUBE-|CNI-OUTGOING$)/;

/** The kernel's error as `iptables` prints it; undefined = success. */
export type Refusal = string | undefined;

export const HOOK_CHAINS: Readonly<Record<TableName, readonly string[]>> = {
  filter: ['INPUT', 'FORWARD', 'OUTPUT'],
  nat: ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'],
  mangle: ['PREROUTING', 'INPUT', 'FORWARD', 'OUTPUT', 'POSTROUTING'],
  raw: ['PREROUTING', 'OUTPUT'],
  security: ['INPUT', 'FORWARD', 'OUTPUT'],
};

const EMPTY: Chain = Object.freeze({ rules: Object.freeze([]), policy: undefined });
const ACCEPTING: Chain = Object.freeze({ rules: Object.freeze([]), policy: 'ACCEPT' });

/** The state after boot: no rules. Tables are created on first use. */
export function newNetfilter(): Netfilter {
  return {
    tables: new Map(),
    recent: new Map(),
    counters: new Map(),
    accounted: new Map(),
    nftables: undefined,
    isPlain: true,
  };
}

export function isTableName(name: string): name is TableName {
  return Object.hasOwn(HOOK_CHAINS, name);
}

/** Returns a table; creates it with empty built-in chains on first use. */
export function tableOf(netfilter: Netfilter, name: TableName): Table {
  let table = netfilter.tables.get(name);
  if (table === undefined) {
    table = { chains: new Map(HOOK_CHAINS[name].map((chain) => [chain, ACCEPTING])) };
    netfilter.tables.set(name, table);
  }
  return table;
}

const NO_CHAIN = 'No chain/target/match by that name.';

export function newChain(netfilter: Netfilter, table: TableName, chain: string): Refusal {
  const { chains } = tableOf(netfilter, table);
  if (chains.has(chain)) return 'Chain already exists.';
  chains.set(chain, EMPTY);
  return undefined;
}

/** Deletes a chain, which must be empty and unreferenced. */
export function deleteChain(netfilter: Netfilter, table: TableName, name: string): Refusal {
  const { chains } = tableOf(netfilter, table);
  const chain = chains.get(name);
  if (chain === undefined) return NO_CHAIN;
  if (chain.policy !== undefined || chain.rules.length > 0) return 'Directory not empty.';
  if (referencesTo(netfilter, table, name) > 0) return `v: CHAIN_DEL failed (Device or resource busy): chain ${name}`;
  chains.delete(name);
  forgetCounts(netfilter, table, name);
  return undefined;
}

export function renameChain(netfilter: Netfilter, table: TableName, name: string, now: string): Refusal {
  const { chains } = tableOf(netfilter, table);
  const chain = chains.get(name);
  if (chain === undefined) return NO_CHAIN;
  if (chains.has(now)) return 'File exists.';
  const renamed = [...chains].map(([key, { rules, policy }]): [string, Chain] => {
    const moved = rules.some((rule) => chainOf(rule) === name)
      ? rules.map((rule) =>
          rule.target?.target === 'jump' && rule.target.chain === name
            ? Object.freeze({ ...rule, target: Object.freeze({ ...rule.target, chain: now }) })
            : rule,
        )
      : rules;
    return [key === name ? now : key, Object.freeze({ rules: Object.freeze(moved), policy })];
  });
  const turns = netfilter.turns?.get(`${table} ${name}`);
  if (turns) netfilter.turns?.set(`${table} ${now}`, turns).delete(`${table} ${name}`);
  netfilter.isPlain = undefined;
  chains.clear();
  for (const [key, value] of renamed) chains.set(key, value);
  return undefined;
}

/** Deletes all rules of one chain, or of the whole table. */
export function flush(netfilter: Netfilter, table: TableName, name?: string): Refusal {
  const { chains } = tableOf(netfilter, table);
  if (name !== undefined && !chains.has(name)) return NO_CHAIN;
  for (const chain of name === undefined ? [...chains.keys()] : [name]) setRules(netfilter, table, chain, EMPTY.rules);
  return undefined;
}

export function setPolicy(netfilter: Netfilter, table: TableName, name: string, policy: 'ACCEPT' | 'DROP'): Refusal {
  const { chains } = tableOf(netfilter, table);
  const chain = chains.get(name);
  if (chain?.policy === undefined) return 'Bad built-in chain name.';
  netfilter.isPlain = undefined;
  chains.set(name, Object.freeze({ rules: chain.rules, policy }));
  return undefined;
}

/** @param position  0-based; the length of the chain appends */
export function insertRule(
  netfilter: Netfilter,
  table: TableName,
  name: string,
  position: number,
  rule: Rule,
): Refusal {
  const chain = tableOf(netfilter, table).chains.get(name);
  if (chain === undefined) return NO_CHAIN;
  if (position > chain.rules.length) return 'Index of insertion too big.';
  setRules(netfilter, table, name, chain.rules.toSpliced(position, 0, rule));
  netfilter.counters.get(`${table} ${name}`)?.splice(position, 0, 0);
  netfilter.turns?.get(`${table} ${name}`)?.splice(position, 0, []);
  return undefined;
}

export function appendRule(netfilter: Netfilter, table: TableName, name: string, rule: Rule): Refusal {
  return insertRule(netfilter, table, name, tableOf(netfilter, table).chains.get(name)?.rules.length ?? 0, rule);
}

export function replaceRule(
  netfilter: Netfilter,
  table: TableName,
  name: string,
  position: number,
  rule: Rule,
): Refusal {
  const chain = tableOf(netfilter, table).chains.get(name);
  if (chain === undefined) return NO_CHAIN;
  if (position >= chain.rules.length) return 'Index of replacement too big.';
  setRules(netfilter, table, name, chain.rules.with(position, rule));
  netfilter.turns?.get(`${table} ${name}`)?.splice(position, 1, []);
  return undefined;
}

export function deleteRuleAt(netfilter: Netfilter, table: TableName, name: string, position: number): Refusal {
  const chain = tableOf(netfilter, table).chains.get(name);
  if (chain === undefined) return NO_CHAIN;
  if (position >= chain.rules.length) return 'Index of deletion too big.';
  setRules(netfilter, table, name, chain.rules.toSpliced(position, 1));
  netfilter.counters.get(`${table} ${name}`)?.splice(position, 1);
  netfilter.turns?.get(`${table} ${name}`)?.splice(position, 1);
  return undefined;
}

/** Position of an equal rule in the chain, or -1. */
export function findRule(netfilter: Netfilter, table: TableName, name: string, rule: Rule): number {
  const rules = tableOf(netfilter, table).chains.get(name)?.rules ?? [];
  return rules.findIndex((other) => sameRule(other, rule));
}

/** Number of rules that jump to the chain. */
export function referencesTo(netfilter: Netfilter, table: TableName, name: string): number {
  let count = 0;
  for (const chain of tableOf(netfilter, table).chains.values())
    for (const rule of chain.rules) if (chainOf(rule) === name) count++;
  return count;
}

/** The chain that a rule jumps to, if it does not exist. */
export function missingTarget(netfilter: Netfilter, table: TableName, rule: Rule): string | undefined {
  const target = chainOf(rule);
  return target === undefined || tableOf(netfilter, table).chains.has(target) ? undefined : target;
}

export function zeroCounters(netfilter: Netfilter, table: TableName, name?: string): void {
  for (const key of [...netfilter.counters.keys()])
    if (name === undefined ? key.startsWith(`${table} `) : key === `${table} ${name}`) netfilter.counters.delete(key);
}

/** Packets that matched a rule (0-based), or reached the policy when `index` is the number of rules. */
export function packetsOf(netfilter: Netfilter, table: TableName, name: string, index: number): number {
  return netfilter.counters.get(`${table} ${name}`)?.[index] ?? 0;
}

/** Rules per chain as text, without `-A CHAIN`. Parsed chains are cached by array identity, so pass the same array for an unchanged chain. */
export interface ChainTexts {
  readonly chains: ReadonlyMap<string, readonly string[]>;
  readonly deleted?: readonly string[];
}

const chainsByText = new WeakMap<readonly string[], Chain>();

/**
 * Replaces these chains like `iptables-restore --noflush`: either all or none. Unchanged chains keep their counters.
 * @returns the error, or undefined
 */
export function restoreChains(netfilter: Netfilter, name: TableName, texts: ChainTexts): Refusal {
  const table = tableOf(netfilter, name);
  const changed: [string, Chain][] = [];
  for (const [key, lines] of texts.chains) {
    let chain = chainsByText.get(lines);
    if (chain === undefined) {
      const rules: Rule[] = [];
      for (const line of lines) {
        const parsed = parseRuleText(line);
        if (!parsed.ok) return parsed.error;
        rules.push(parsed.rule);
      }
      chain = Object.freeze({ rules: Object.freeze(rules), policy: undefined });
      chainsByText.set(lines, chain);
    }
    if (!sameChain(table.chains.get(key), chain)) changed.push([key, chain]);
  }
  const exists = (chain: string) => table.chains.has(chain) || texts.chains.has(chain);
  for (const [, chain] of changed)
    for (const rule of chain.rules) {
      const target = chainOf(rule);
      if (target !== undefined && !exists(target)) return `Chain '${target}' does not exist`;
    }
  if (netfilter.recent.size > 0) {
    // The kernel frees a list with its rules, so an endpoint that returns does not get its old clients back.
    const kept = new Set(changed.flatMap(([, chain]) => listsFilledBy(chain)));
    for (const key of [...changed.map(([each]) => each), ...(texts.deleted ?? [])])
      for (const list of listsFilledBy(table.chains.get(key))) if (!kept.has(list)) netfilter.recent.delete(list);
  }
  for (const [key, chain] of changed) {
    if (table.chains.get(key)?.policy !== undefined) netfilter.isPlain = undefined;
    table.chains.set(key, chain);
    forgetCounts(netfilter, name, key);
  }
  for (const key of texts.deleted ?? []) {
    table.chains.delete(key);
    forgetCounts(netfilter, name, key);
  }
  return undefined;
}

function listsFilledBy(chain: Chain | undefined): string[] {
  const matches = chain?.rules.flatMap((rule) => rule.matches) ?? [];
  return matches.flatMap((match) => (match.match === 'recent' && match.action === 'set' ? match.name : []));
}

function setRules(netfilter: Netfilter, table: TableName, name: string, rules: readonly Rule[]): void {
  const { chains } = tableOf(netfilter, table);
  const policy = chains.get(name)?.policy;
  if (policy !== undefined) netfilter.isPlain = undefined;
  chains.set(name, Object.freeze({ rules: Object.freeze(rules), policy }));
  if (rules.length === 0) forgetCounts(netfilter, table, name);
}

function forgetCounts({ counters, turns }: Netfilter, table: TableName, chain: string): void {
  counters.delete(`${table} ${chain}`);
  turns?.delete(`${table} ${chain}`);
}

/** By content: whether equal chains are one object depends on what else the process has run. */
function sameChain(a: Chain | undefined, b: Chain): boolean {
  if (a === b) return true;
  if (a === undefined || a.policy !== b.policy || a.rules.length !== b.rules.length) return false;
  return a.rules.every((rule, i) => sameRule(rule, b.rules[i]!));
}

function sameRule(a: Rule, b: Rule): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}
