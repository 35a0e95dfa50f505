/** One sync of the rules: writes only the changes, or everything at first and after an error. */

import type { Io } from '../../kernel/io.ts';
import type { NetfilterChange, RuleLines } from '../api/protocols/netfilter.ts';
import { klog } from '../client/klog.ts';
import { hostLinks } from '../client/netlink.ts';
import { kernelSettingsOf } from './derive-node-config.ts';
import { endpointsByPort } from './endpoints.ts';
import { listenForServiceHealth } from './health.ts';
import { type CommandTag, type KubeProxy, type OwnEvent, ruleSets } from './memory.ts';
import { recordTransaction, syncNftables, takeNftOutput } from './nft-sync.ts';
import { JUMPS, KUBELET_JUMPS } from './restore-text.ts';
import { type RuleSet, tablesOf, updateRules } from './rules.ts';
import { servicePorts } from './service-port.ts';

/** Matches the chains of services and endpoints. */
const SERVICE_CHAINS = '^KUBE-(SVC|SVL|FW|EXT|SEP)-';
export const CANARY = 'KUBE-PROXY-CANARY';
const LOG = 'kube-proxy-iptables';
const NO_RULES: RuleLines = Object.freeze([]);

/** Passes the changes (or all rules) to iptables-restore. */
export function sync(me: KubeProxy, io: Io): void {
  const { rules } = me;
  if (rules === undefined) return;
  const names = [...new Set(ruleSets(me).flatMap(({ pending }) => [...pending]))];
  const full = me.needFullSync;
  me.lastSyncUs = io.now;
  me.dirty = false;
  const change = me.nft !== undefined ? nftablesChange(me) : full ? fullChange(me, rules) : partialChange(me, rules);
  const udpServices = me.udpChanged || full ? new Map(ruleSets(me).flatMap(udpEndpoints)) : undefined;
  me.udpChanged = false;
  if (full) io.note({ kind: 'wroteAllRules' });
  else if (names.length > 0)
    io.note({ kind: 'wroteRules', services: names.slice(0, 3), more: Math.max(0, names.length - 3) });
  if (me.nft === undefined) run(me, io, Object.freeze({ ...change, udpServices }));
  else syncNftables(me, io, Object.freeze({ ...change, udpServices }), full);
}

function partialChange({ ipv6Rules }: KubeProxy, rules: RuleSet): NetfilterChange {
  return { tables: changesOf(rules), ipv6: ipv6Rules && { tables: changesOf(ipv6Rules) } };
}

function changesOf(rules: RuleSet): NetfilterChange['tables'] {
  const { filter, nat, deletedNat } = updateRules(rules);
  return { filter: { chains: filter }, nat: { chains: nat, deleted: deletedNat } };
}

/** The first sync in nftables mode removes the rules of iptables mode. */
function nftablesChange(me: KubeProxy): NetfilterChange {
  for (const { pending } of ruleSets(me)) pending.clear();
  return me.lastUpdatedMs > 0 ? { tables: {} } : { ...IPTABLES_CLEANUP, ...kernelSettingsOf(me) };
}

function fullChange(me: KubeProxy, rules: RuleSet): NetfilterChange {
  const { ipv6Rules } = me;
  return {
    tables: allTables(rules),
    ipv6: ipv6Rules && { tables: allTables(ipv6Rules), jumps: JUMPS },
    jumps: [...JUMPS, ...KUBELET_JUMPS],
    withoutNftables: true,
    ...kernelSettingsOf(me),
  };
}

function allTables(rules: RuleSet): NetfilterChange['tables'] {
  updateRules(rules);
  const tables = tablesOf(rules);
  const canary = new Map([[CANARY, NO_RULES]]);
  return {
    mangle: { chains: canary },
    filter: { chains: new Map([...tables.filter, ...canary]) },
    nat: { chains: new Map([...tables.nat, ...canary]), deletedUnlessGiven: SERVICE_CHAINS },
  };
}

/** `--cleanup`: removes the jumps and kube-proxy's chains. Chains that the kubelet creates too are kept. @source pkg/proxy/iptables/cleanup.go */
export function cleanup(me: KubeProxy, io: Io): void {
  delete hostLinks(io).rulesWritten;
  run(me, io, { ...IPTABLES_CLEANUP, withoutNftables: true });
}

const OWN_CHAINS =
  '^KUBE-(SERVICES|EXTERNAL-SERVICES|FORWARD|NODEPORTS|PROXY-FIREWALL|POSTROUTING|MARK-MASQ|PROXY-CANARY)$';
const CLEANUP = {
  unlink: JUMPS,
  tables: {
    mangle: { chains: new Map(), deletedUnlessGiven: `^${CANARY}$` },
    filter: { chains: new Map(), deletedUnlessGiven: OWN_CHAINS },
    nat: { chains: new Map(), deletedUnlessGiven: `${OWN_CHAINS}|${SERVICE_CHAINS}` },
  },
};
const IPTABLES_CLEANUP: NetfilterChange = { ...CLEANUP, ipv6: CLEANUP };

function run(me: KubeProxy, io: Io, change: NetfilterChange): void {
  me.restores++;
  const started = io.spawn({
    name: `${io.self.slice(io.host.length + 1)}/iptables-restore`,
    program: 'iptables-restore',
    args: ['-w', '5', '--noflush', '--counters'],
    log: LOG,
    tag: 'restore' satisfies CommandTag,
    config: Object.freeze({ change }),
  });
  if (started.ok) return;
  logRestoreError(me, io, started.error);
  io.raise({ type: 'SPAWN_FAILED' } satisfies OwnEvent);
}

export function recordSuccess(me: KubeProxy, io: Io): void {
  if (me.nft !== undefined) recordTransaction(me.nft, io);
  me.needFullSync = false;
  me.lastUpdatedMs = io.wallMs();
  me.queuedAtUs = -1;
  hostLinks(io).rulesWritten = { atUs: io.now, isByHand: false };
  listenForServiceHealth(me, io);
}

/** Logs what iptables-restore or nft has printed before it failed. */
export function logFailure(me: KubeProxy, io: Io, exitCode: number): void {
  if (me.nft === undefined) {
    logRestoreError(me, io, `exit status ${exitCode}: ${io.readLog(LOG).at(-1)?.text ?? ''}`);
    io.removeLog(LOG);
    return;
  }
  const error = takeNftOutput(io).join('\n');
  klog(io, 'E', 'proxier.go:1723', `"nftables sync failed" err=<`);
  for (const line of error.split('\n')) io.log(`\t${line}`);
  io.log(' > ipFamily="IPv4"');
  klog(io, 'I', 'proxier.go:1099', `"Sync failed" ipFamily="IPv4" retryingTime="${syncPeriodSeconds(me)}s"`);
}

function logRestoreError(me: KubeProxy, io: Io, error: string): void {
  klog(io, 'E', 'proxier.go:1470', `"Failed to execute iptables-restore" err="${error}"`);
  klog(io, 'I', 'proxier.go:815', `"Sync failed" retryingTime="${syncPeriodSeconds(me)}s"`);
}

function syncPeriodSeconds({ configuration }: KubeProxy): number {
  return (configuration?.syncPeriodMs ?? 0) / 1_000;
}

/** `ip:port` of UDP services, or `IPv4:port` for a node port on any address → their serving endpoints, to remove stale conntrack entries. @source pkg/proxy/conntrack/cleanup.go */
function udpEndpoints(rules: RuleSet): [string, ReadonlySet<string>][] {
  const { ipFamily } = rules.config;
  const result: [string, ReadonlySet<string>][] = [];
  for (const [name, service] of rules.services) {
    if (!(service.spec.ports ?? []).some(({ protocol }) => protocol === 'UDP')) continue;
    const endpoints = endpointsByPort(name, [...(rules.slices.get(name)?.values() ?? [])], ipFamily);
    for (const port of servicePorts(service, ipFamily)) {
      if (port.protocol !== 'udp') continue;
      const serving = (endpoints.get(port.key) ?? []).filter((endpoint) => endpoint.serving);
      const names = new Set(serving.map((endpoint) => endpoint.name));
      for (const ip of [port.clusterIP, ...port.externalIPs, ...port.loadBalancerVIPs])
        result.push([`${ip}:${port.port}`, names]);
      // A node port matches any address, so without endpoints it would also match flows that have nothing to do with the Service.
      if (port.nodePort !== 0 && names.size > 0) result.push([`${ipFamily}:${port.nodePort}`, names]);
    }
  }
  return result;
}
