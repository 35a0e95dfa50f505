/** Reads etcd: its members, and the store of the one that is furthest ahead. It works while components are down, because it reads the disks. */

import type { Lease } from '../../k8s/api/types.ts';
import { encryptionOf } from '../../k8s/apiserver/store/encryption.ts';
import { NONE } from '../../k8s/etcd/raft/message.ts';
import type { EtcdDisk } from '../../k8s/etcd/server-memory.ts';
import { currentValue, logPosition, type Mvcc, type StoredKeyValue, visitKeys } from '../../k8s/etcd/store/mvcc.ts';
import type { Host, KernelState } from '../../kernel/state.ts';
import { memoryOf, processesRunning } from './processes.ts';

/** The keys of etcd with their history. */
export type EtcdStore = Mvcc;

/** One version of a key; version 0 is its deletion. */
export type EtcdEntry = StoredKeyValue;

const CLIENT_PORT = 2379;

/**
 * The store of the most advanced member of the cluster's etcd; undefined before there is one. Ignores etcd clusters that learners start
 * themselves. @param cluster  the name of the second cluster; without it, the first one
 */
export function clusterStore(state: KernelState, cluster?: string): EtcdStore | undefined {
  return clusterDisk(state, cluster)?.store.mvcc;
}

/** The data directory that holds `clusterStore`. */
export function clusterDisk(state: KernelState, cluster?: string): EtcdDisk | undefined {
  let best: EtcdDisk | undefined;
  let bestIsCluster = false;
  for (const host of state.hosts.values()) {
    if (host.cluster !== cluster) continue;
    const disk = etcdDiskOf(state, host);
    if (disk === undefined) continue;
    const isCluster = disk.store.mvcc.keys.has('/registry/namespaces/default');
    const isBetter = isCluster === bestIsCluster ? best === undefined || isAhead(state, disk, best) : isCluster;
    if (!isBetter) continue;
    best = disk;
    bestIsCluster = isCluster;
  }
  return best;
}

/** After `--force-new-cluster` or a restore, the members that were left behind may have the longer log. */
function isAhead(state: KernelState, disk: EtcdDisk, other: EtcdDisk): boolean {
  const precedence =
    disk.clusterId === other.clusterId
      ? Number(disk.store.removed.has(other.memberId)) - Number(other.store.removed.has(disk.memberId))
      : Number(isServed(state, disk)) - Number(isServed(state, other));
  return (precedence || disk.store.appliedIndex - other.store.appliedIndex) > 0;
}

/** Whether a member of the same etcd cluster takes requests. */
function isServed({ hosts, listeners }: KernelState, { clusterId }: EtcdDisk): boolean {
  for (const { ip } of hosts.values()) {
    const process = listeners.get(`${ip}:${CLIENT_PORT}`)?.process;
    if (memoryOf(process, 'etcd')?.server?.disk.clusterId === clusterId) return true;
  }
  return false;
}

/**
 * The data directories of one etcd cluster that belong to its present members, and the store that lists those.
 * @param copies  at least one
 */
export function listedAmong<Copy extends { readonly disk: EtcdDisk }>(state: KernelState, copies: readonly Copy[]) {
  const { store } = copies.reduce((best, copy) => (isAhead(state, copy.disk, best.disk) ? copy : best)).disk;
  return { store, listed: copies.filter(({ disk }) => store.members.size === 0 || store.members.has(disk.memberId)) };
}

/** etcd's revision, which grows with every change of an object. */
export function revisionOf(state: KernelState): number {
  return clusterStore(state)?.revision ?? 0;
}

/** Data directory of an etcd member; undefined if none has run on the host. Ignores members in pods, which keep their data in volumes. */
export function etcdDiskOf(state: KernelState, host: Host): EtcdDisk | undefined {
  let first: EtcdDisk | undefined;
  let later: EtcdDisk | undefined;
  let hasSeveral = false;
  for (const [path, disk] of host.disks) {
    if (path.startsWith('/var/lib/kubelet/') || !isEtcdDisk(disk)) continue;
    hasSeveral = first !== undefined;
    first ??= disk;
    if (hasSeveral && disk.initialized && hasCluster(disk)) later = disk;
  }
  if (!hasSeveral) return first;
  // A restore often goes to a new directory. While etcd is down, the newest one that it has used for the cluster counts.
  const server = state.listeners.get(`${host.ip}:${CLIENT_PORT}`)?.process ?? state.processes.get(`${host.name}/etcd`);
  return memoryOf(server, 'etcd')?.server?.disk ?? later ?? first;
}

/** kubeadm writes this ConfigMap once, and no component creates it again. */
export function hasCluster({ store }: EtcdDisk): boolean {
  return store.mvcc.keys.has('/registry/configmaps/kube-system/kubeadm-config');
}

export function isEtcdDisk(disk: unknown): disk is EtcdDisk {
  return typeof disk === 'object' && disk !== null && 'wal' in disk && 'store' in disk;
}

export function endOfPrefix(prefix: string): string {
  return prefix.slice(0, -1) + String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1);
}

/** @returns undefined if the key does not exist now */
export function entryAt(store: EtcdStore, key: string): EtcdEntry | undefined {
  return currentValue(store, key);
}

/** The current version of each key with this prefix, sorted by key. */
export function entriesBelow(store: EtcdStore, prefix: string): EtcdEntry[] {
  const entries: EtcdEntry[] = [];
  visitKeys(store, prefix, endOfPrefix(prefix), ({ revisions }) => {
    const newest = revisions.at(-1);
    if (newest !== undefined && newest.version > 0) entries.push(newest);
    return true;
  });
  return entries;
}

/** True if a key with one of these prefixes has changed after this revision, or if the store no longer knows. */
export function hasChangedAfter(store: EtcdStore, revision: number, prefixes: readonly string[]): boolean {
  if (revision < store.compactRevision || revision > store.revision) return true;
  const changes = store.log.slice(logPosition(store, revision + 1));
  return changes.some(({ key }) => prefixes.some((prefix) => key.startsWith(prefix)));
}

/** `k8s:enc:aescbc:v1:key1:`; undefined if the value is not encrypted. */
export function encryptionPrefixOf({ value }: EtcdEntry): string | undefined {
  return encryptionOf(value)?.prefix;
}

/** The `holderIdentity` of a component's lease for leader election. */
export function leaseHolderOf(store: EtcdStore, program: string): string | undefined {
  const lease = currentValue(store, `/registry/leases/kube-system/${program}`)?.value;
  return typeof lease === 'object' ? ((lease as Lease).spec?.holderIdentity ?? undefined) : undefined;
}

/** An etcd process that has opened its data directory. */
export interface EtcdServerView {
  readonly host: string;
  /** Name of the process: that of its systemd unit, if it has one. */
  readonly name: string;
  readonly isPaused: boolean;
  /** It runs in a pod with a network of its own, so it is not the cluster's etcd. */
  readonly isInPod: boolean;
  /** State of its statechart. */
  readonly state: string;
  readonly role: 'candidate' | 'follower' | 'leader' | 'preCandidate';
  readonly term: number;
  /** Id of the member that it voted for in this term. */
  readonly vote: string;
  /** Id of the member that it follows; undefined if it knows no leader. */
  readonly leader: string | undefined;
  readonly disk: EtcdDisk;
}

export function etcdServersOf(state: KernelState): EtcdServerView[] {
  return processesRunning(state, 'etcd').flatMap((process) => {
    const { host, name, paused, ownNetwork, exitCode } = process;
    const { server } = process.memory;
    if (server === undefined || exitCode !== undefined) return [];
    const { role, term, vote, lead } = server.raft;
    const raft = { role, term, vote, leader: lead === NONE ? undefined : lead };
    return { host, name, isPaused: paused, isInPod: ownNetwork, state: process.state, disk: server.disk, ...raft };
  });
}
