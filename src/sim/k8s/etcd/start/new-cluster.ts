/** Writes the first members of a new cluster into a data directory. @source etcd:server/etcdserver/bootstrap.go, etcd:etcdutl/snapshot/v3_snapshot.go */

import type { EtcdMember } from '../../api/protocols/etcd-maintenance.ts';
import { compactRaftDisk, createRaftDisk } from '../raft/disk.ts';
import { type ConfChange, compareIds, NONE, type RaftEntry } from '../raft/message.ts';
import type { EtcdDisk } from '../server-memory.ts';
import type { MemberChange } from '../store/mutation.ts';
import { urlError } from './flag-values.ts';
import type { EtcdConfig } from './flags.ts';
import { clusterId, memberId } from './member-id.ts';

export const DEFAULT_CLUSTER_TOKEN = 'etcd-cluster';

/** The first members of a cluster, and the name of the one that owns the data directory. */
export type NewCluster = Pick<EtcdConfig, 'name' | 'initialCluster' | 'initialClusterToken'>;

/** Each initial member writes the same first log entries: the member list. */
export function writeNewCluster(disk: EtcdDisk, cluster: NewCluster): void {
  const names = [...new Set(cluster.initialCluster.map(({ name }) => name))];
  const members = names.map((name): EtcdMember => {
    const peerUrls = Object.freeze(urlsOf(cluster, name));
    const id = memberId(peerUrls, cluster.initialClusterToken);
    return Object.freeze({ id, name, peerUrls, clientUrls: Object.freeze([]), isLearner: false });
  });
  members.sort((left, right) => compareIds(left.id, right.id));
  disk.clusterId = clusterId(members.map(({ id }) => id));
  disk.memberId = members.find(({ name }) => name === cluster.name)?.id ?? NONE;
  disk.wal = createRaftDisk();
  members.forEach((member, i) => {
    const context: MemberChange = Object.freeze({ origin: NONE, request: 0, isPromote: false, member });
    const data: ConfChange = Object.freeze({ kind: 'AddNode', id: member.id, context });
    const entry: RaftEntry = Object.freeze({ index: i + 1, term: 1, type: 'ConfChange', data, sizeBytes: 64 });
    disk.wal.entries.push(entry);
  });
  disk.wal.term = 1;
  disk.wal.commit = members.length;
  if (isRestored(disk)) beginAfterSnapshot(disk, members);
  disk.initialized = true;
  disk.firstMembers = undefined;
}

/** A store with keys but without a member: only a restored snapshot looks like this. */
export function isRestored({ initialized, store }: EtcdDisk): boolean {
  return !initialized && store.mvcc.revision > 1;
}

/** Starts the log after the restored data, which has no log entries, so that members who join later are sent a snapshot. */
function beginAfterSnapshot({ wal, store }: EtcdDisk, members: readonly EtcdMember[]): void {
  compactRaftDisk(wal, members.length, 1);
  for (const member of members) store.members.set(member.id, member);
  store.voters = Object.freeze(members.map(({ id }) => id));
  store.appliedIndex = members.length;
  store.appliedTerm = 1;
}

/** @returns the error if the list has a wrong URL, or lacks the member itself */
export function initialClusterError({ name, initialCluster }: NewCluster): string | undefined {
  const wrongUrl = initialCluster.map(({ url }) => urlError(url)).find((error) => error !== undefined);
  if (wrongUrl !== undefined) return `error setting up initial cluster: ${wrongUrl}`;
  if (initialCluster.some((member) => member.name === name)) return undefined;
  return `couldn't find local name "${name}" in the initial cluster configuration`;
}

/** @returns the error if the member advertises other peer URLs than the list has for it */
export function advertisedUrlsError(cluster: NewCluster, advertised: readonly string[]): string | undefined {
  const own = urlsOf(cluster, cluster.name);
  if (sameUrls(own, advertised)) return undefined;
  return `--initial-cluster has ${cluster.name}=${own.join(',')} but missing from --initial-advertise-peer-urls=${advertised.join(',')}`;
}

export function urlsOf({ initialCluster }: NewCluster, name: string): string[] {
  return initialCluster.filter((member) => member.name === name).map(({ url }) => url);
}

export function sameUrls(left: readonly string[], right: readonly string[]): boolean {
  return left.length === right.length && [...left].sort().join() === [...right].sort().join();
}
