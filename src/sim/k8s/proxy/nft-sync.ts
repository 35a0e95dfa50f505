/**
 * Writes the rules of nftables mode with `nft -f -`. Unlike in iptables mode, nobody checks that they are still there: after
 * `nft flush ruleset` they return only when a change fails, or with the next full sync.
 */

import type { Io } from '../../kernel/io.ts';
import { isIpv6 } from '../../lib/address.ts';
import { SECOND } from '../../lib/units.ts';
import type { ServiceCIDR } from '../api/kinds/network/servicecidrs.ts';
import type { NetfilterChange } from '../api/protocols/netfilter.ts';
import { type Caches, defineInformers } from '../client/informer.ts';
import { klog } from '../client/klog.ts';
import { type CommandTag, type KubeProxy, type OwnEvent, ruleSets } from './memory.ts';
import { NFT_FAMILIES } from './nft-family.ts';
import { contentOf, deleteChains, EMPTY, fullTransaction, type NftContent, partialTransaction } from './nft-table.ts';
import type { ProxyNodeConfig } from './node-config.ts';
import type { IpFamily } from './service-port.ts';

type Ranges = { servicecidrs: ServiceCIDR };

/** In nftables mode kube-proxy drops traffic to unallocated addresses of these ranges. */
export const serviceRanges = defineInformers<Ranges>({
  servicecidrs: { path: '/apis/networking.k8s.io/v1/servicecidrs' },
});

export interface NftState {
  readonly ranges: Caches<Ranges>;
  readonly tables: Readonly<Record<IpFamily, TableState>>;
}

interface TableState {
  /** What the last successful transaction has written. */
  written: NftContent;
  /** Written when the running transaction succeeds. */
  next: NftContent;
  /** Emptied chains and since when. Kernels before 6.2 cannot delete a chain at once after the last element that refers to it. */
  readonly stale: Map<string, number>;
}

export function newNftState(): NftState {
  const table = (): TableState => ({ written: EMPTY, next: EMPTY, stale: new Map() });
  return { ranges: serviceRanges.create(), tables: { IPv4: table(), IPv6: table() } };
}

const LOG = 'kube-proxy-nft';

/** @param change  what kube-proxy changes by other means than `nft`: sysctls, conntrack entries, rules of iptables mode */
export function syncNftables(me: KubeProxy, io: Io, change: NetfilterChange, full: boolean): void {
  const { nft } = me;
  if (nft === undefined) return;
  const sets = ruleSets(me);
  for (const rules of sets) nft.tables[rules.config.ipFamily].next = contentOf(rules);
  if (full) {
    run(me, io, ['list', 'chains'], '', 'nft-list', change);
    return;
  }
  const transactions = sets.map(({ config: { ipFamily } }) => changesOf(nft.tables[ipFamily], ipFamily, io));
  run(me, io, ['-f', '-'], transactions.join(''), 'restore', change);
}

function changesOf({ written, next, stale }: TableState, ipFamily: IpFamily, io: Io): string {
  const old = [...stale].filter(([, since]) => since < io.now - SECOND).map(([chain]) => chain);
  for (const chain of old) stale.delete(chain);
  if (old.length > 0)
    klog(io, 'I', 'proxier.go:1126', `"Deleting stale nftables chains" ipFamily="${ipFamily}" numChains=${old.length}`);
  return deleteChains(old, ipFamily) + partialTransaction(written, next, ipFamily);
}

function run(
  me: KubeProxy,
  io: Io,
  args: readonly string[],
  stdin: string,
  tag: CommandTag,
  change: NetfilterChange = { tables: {} },
): void {
  me.restores++;
  const started = io.spawn({
    name: `${io.self.slice(io.host.length + 1)}/nft`,
    program: 'nft',
    args,
    log: LOG,
    tag,
    config: Object.freeze({ stdin, change }),
  });
  if (!started.ok) io.raise({ type: 'SPAWN_FAILED' } satisfies OwnEvent);
}

/** The lines that `nft` has printed. Removes them from its log. */
export function takeNftOutput(io: Io): string[] {
  const output = io.readLog(LOG).map(({ text }) => text);
  io.removeLog(LOG);
  return output;
}

/** The second half of a full sync, after `nft list chains`. */
export function writeWholeTables(me: KubeProxy, io: Io, nft: NftState): void {
  const listed = takeNftOutput(io);
  const transactions = ruleSets(me).map(({ config }) => wholeTable(nft, config, listed, io));
  run(me, io, ['-f', '-'], transactions.join(''), 'restore');
}

export function recordTransaction({ tables }: NftState, io: Io): void {
  io.removeLog(LOG);
  for (const table of Object.values(tables)) {
    const { written, next, stale } = table;
    for (const chain of written.chains.keys()) if (!next.chains.has(chain)) stale.set(chain, io.now);
    for (const chain of next.chains.keys()) stale.delete(chain);
    table.written = next;
  }
}

/** @param listed  the output of `nft list chains` */
function wholeTable(nft: NftState, config: ProxyNodeConfig, listed: readonly string[], io: Io): string {
  const { ipFamily } = config;
  const { next, stale } = nft.tables[ipFamily];
  const ranges = [...nft.ranges.servicecidrs.objects.values()]
    .flatMap((range) => range.spec?.cidrs ?? [])
    .filter((cidr) => isIpv6(cidr) === (ipFamily === 'IPv6'));
  const leftovers = chainsIn(listed, NFT_FAMILIES[ipFamily].table).filter((chain) => !next.chains.has(chain));
  for (const chain of leftovers) stale.set(chain, io.now);
  return fullTransaction(next, config, ranges, leftovers);
}

/** The chains of services in a table of kube-proxy. */
function chainsIn(lines: readonly string[], table: string): string[] {
  const from = lines.indexOf(`table ${table} {`);
  const to = lines.indexOf('}', from);
  return from < 0 ? [] : lines.slice(from, to).flatMap((line) => /^\tchain (\S+\/\S+) \{$/.exec(line)?.[1] ?? []);
}
