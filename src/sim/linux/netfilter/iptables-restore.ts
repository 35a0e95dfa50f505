/** iptables-restore: replaces whole tables, from text or from data passed by kube-proxy. */

import {
  type Jump,
  type NetfilterChange,
  type NetfilterTable,
  NFT_IPV6_TABLE,
  NFT_TABLE,
} from '../../k8s/api/protocols/netfilter.ts';
import { type GivenFlags, simulatedFlagsText } from '../../lib/flags/read-flags.ts';
import { steadyRegex } from '../../lib/regex/steady-regex.ts';
import type { HostNetwork } from '../network/host.ts';
import { cleanStaleUdp } from './conntrack.ts';
import {
  appendRule,
  deleteRuleAt,
  findRule,
  flush,
  insertRule,
  isTableName,
  type Netfilter,
  newChain,
  type Refusal,
  restoreChains,
  setPolicy,
  type TableName,
  tableOf,
} from './iptables.ts';
import { badOption, IPTABLES_VERSION, iptables } from './iptables-command.ts';
import { parseRuleText, splitWords } from './iptables-parse.ts';
import { type CommandResult, IPTABLES_RESTORE_FLAGS, toolFlags, withNotices } from './tool-flags.ts';

const TABLES: readonly NetfilterTable[] = ['mangle', 'filter', 'nat'];

/** Applies a change requested by a program such as kube-proxy. @returns the error as iptables-restore prints it, or undefined */
export function applyChange(network: HostNetwork, change: NetfilterChange): Refusal {
  const { netfilter, ipv6Netfilter } = network;
  for (const [name, value] of Object.entries(change.sysctls ?? {})) setSysctl(network, name, value);
  const { minConntrackSize = 0 } = change;
  if (minConntrackSize > (network.sysctls.get(CONNTRACK_MAX) ?? 0)) setSysctl(network, CONNTRACK_MAX, minConntrackSize);
  if (change.withoutNftables === true)
    for (const table of [NFT_TABLE, NFT_IPV6_TABLE])
      if (netfilter.nftables?.tables.delete(table) === true) netfilter.isPlain = undefined;
  const refusal =
    changeRules(netfilter, change) ?? (change.ipv6 === undefined ? undefined : changeRules(ipv6Netfilter, change.ipv6));
  if (refusal !== undefined) return refusal;
  if (change.udpServices !== undefined) cleanStaleUdp(network.conntrack, change.udpServices);
  return undefined;
}

function changeRules(netfilter: Netfilter, change: NonNullable<NetfilterChange['ipv6']>): Refusal {
  for (const jump of change.unlink ?? []) unlink(netfilter, jump);
  for (const { table, to } of change.jumps ?? []) newChain(netfilter, table, to);
  for (const name of TABLES) {
    const table = change.tables[name];
    if (table === undefined) continue;
    const deleted = [...(table.deleted ?? [])];
    if (table.deletedUnlessGiven !== undefined) {
      const pattern = steadyRegex(table.deletedUnlessGiven);
      for (const chain of tableOf(netfilter, name).chains.keys())
        if (pattern.test(chain) && !table.chains.has(chain)) deleted.push(chain);
    }
    const refusal = restoreChains(netfilter, name, { chains: table.chains, deleted });
    if (refusal !== undefined) return refusal;
  }
  for (const jump of change.jumps ?? []) {
    const refusal = ensureRule(netfilter, jump, 'first');
    if (refusal !== undefined) return refusal;
  }
  for (const rule of change.lastRules ?? []) {
    const refusal = ensureRule(netfilter, rule, 'last');
    if (refusal !== undefined) return refusal;
  }
  return undefined;
}

const CONNTRACK_MAX = 'net.netfilter.nf_conntrack_max';
const TCP_ESTABLISHED = 'net.netfilter.nf_conntrack_tcp_timeout_established';

export function setSysctl(network: HostNetwork, name: string, value: number): void {
  network.sysctls.set(name, value);
  if (name === CONNTRACK_MAX) network.conntrack.max = value;
  if (name === TCP_ESTABLISHED) network.conntrack.tcpEstablishedSeconds = value;
}

function ensureRule(netfilter: Netfilter, { table, from, rule }: Omit<Jump, 'to'>, place: 'first' | 'last'): Refusal {
  const parsed = parseRuleText(rule);
  if (!parsed.ok) return parsed.error;
  if (findRule(netfilter, table, from, parsed.rule) >= 0) return undefined;
  return place === 'first'
    ? insertRule(netfilter, table, from, 0, parsed.rule)
    : appendRule(netfilter, table, from, parsed.rule);
}

function unlink(netfilter: Netfilter, { table, from, rule }: Jump): void {
  const parsed = parseRuleText(rule);
  const at = parsed.ok ? findRule(netfilter, table, from, parsed.rule) : -1;
  if (at >= 0) deleteRuleAt(netfilter, table, from, at);
}

/**
 * The command with text input.
 * @param args   `-n`/`--noflush` keeps chains that are not in the input
 * @param input  standard input
 */
export function iptablesRestore(
  netfilter: Netfilter,
  args: readonly string[],
  input: string,
  family: 4 | 6 = 4,
): CommandResult {
  const flags = toolFlags('iptables-restore', IPTABLES_RESTORE_FLAGS, args, (error) =>
    badOption('iptables-restore', error),
  );
  if ('exitCode' in flags) return flags;
  const print = (stdout: string) => ({ stdout, stderr: '', exitCode: 0 });
  if (flags.has('--version')) return print(`iptables-restore ${IPTABLES_VERSION}\n`);
  if (flags.has('--help'))
    return print(`Usage: iptables-restore [OPTION]... [FILE]\n${simulatedFlagsText(IPTABLES_RESTORE_FLAGS)}`);
  return withNotices('iptables-restore', flags.ignored, restoreTables(netfilter, flags, input, family));
}

function restoreTables(netfilter: Netfilter, flags: GivenFlags, input: string, family: 4 | 6): CommandResult {
  const isSkipped = (name: TableName) => name !== (flags.get('--table') ?? name);
  const noFlush = flags.has('--noflush');
  const test = flags.has('--test');
  let table: TableName | undefined;
  let number = 0;
  for (const line of input.split('\n')) {
    number++;
    const text = line.trim();
    if (text === '' || text.startsWith('#')) continue;
    if (text.startsWith('*')) {
      const name = text.slice(1);
      if (!isTableName(name)) return wrong(`iptables-restore: line ${number} table name '${name}' invalid`, number);
      table = name;
      if (!noFlush && !test && !isSkipped(table)) emptyTable(netfilter, table);
      continue;
    }
    if (table === undefined) return { stdout: '', stderr: `iptables-restore: line ${number} failed\n`, exitCode: 1 };
    if (text === 'COMMIT') {
      table = undefined;
      continue;
    }
    if (isSkipped(table)) continue;
    if (test) continue;
    const failure = restoreLine(netfilter, table, text, number, family);
    if (failure !== undefined) return failure;
  }
  if (table !== undefined)
    return { stdout: '', stderr: `iptables-restore: COMMIT expected at line ${number}\n`, exitCode: 1 };
  return { stdout: '', stderr: '', exitCode: 0 };
}

function restoreLine(
  netfilter: Netfilter,
  table: TableName,
  text: string,
  number: number,
  family: 4 | 6,
): CommandResult | undefined {
  if (text.startsWith(':')) {
    const [name = '', policy = '-'] = text.slice(1).split(' ');
    if (policy === 'ACCEPT' || policy === 'DROP') setPolicy(netfilter, table, name, policy);
    else if (newChain(netfilter, table, name) !== undefined) flush(netfilter, table, name);
    return undefined;
  }
  const words = splitWords(text.replace(/^\[\d+:\d+\] /, ''));
  if (words[0]?.startsWith('-') !== true) return wrong(`Bad argument \`${words[0] ?? ''}'`, number, '');
  const result = iptables(netfilter, ['-t', table, ...words], family);
  if (result.exitCode === 0) return undefined;
  if (result.exitCode === 64) return result;
  const kernel = /^iptables: (.*)\n$/.exec(result.stderr)?.[1];
  if (kernel !== undefined)
    return { stdout: '', stderr: `iptables-restore: line ${number} failed: ${kernel}\n`, exitCode: 1 };
  const said = /^(?:iptables v\S+ \(nf_tables\): )?(.*)\n/.exec(result.stderr)?.[1] ?? '';
  return wrong(said, number);
}

function emptyTable(netfilter: Netfilter, name: TableName): void {
  const { chains } = tableOf(netfilter, name);
  flush(netfilter, name);
  for (const [chain, { policy }] of [...chains]) if (policy === undefined) chains.delete(chain);
}

function wrong(error: string, line: number, version = `iptables-restore ${IPTABLES_VERSION}: `): CommandResult {
  const hint = "Try `iptables-restore -h' or 'iptables-restore --help' for more information.\n";
  return { stdout: '', stderr: `${version}${error}\nError occurred at line: ${line}\n${hint}`, exitCode: 2 };
}
