/** Restores a snapshot into a data directory: a new cluster with the old one's keys. @source etcd:etcdutl/snapshot/v3_snapshot.go */

import { deepFreeze } from '../../../kernel/clone.ts';
import type { EtcdSnapshotBlob } from '../../api/protocols/etcd-maintenance.ts';
import { fromCiphertext } from '../../client/encrypted-value.ts';
import { createEtcdDisk, type EtcdDisk } from '../server-memory.ts';
import { restoredAuth } from '../store/auth.ts';
import { grant } from '../store/lease.ts';
import { loadHistory, measured } from '../store/mvcc.ts';
import { attachKeysToLeases } from '../store/store.ts';
import { parseInitialCluster } from './flags.ts';
import { advertisedUrlsError, initialClusterError, type NewCluster, writeNewCluster } from './new-cluster.ts';

export interface RestoreOptions {
  /** Added to the snapshot's revision, so that watchers of the old cluster notice the restore. */
  readonly bumpRevision: number;
  /** Marks all revisions before the new one as compacted. */
  readonly markCompacted: boolean;
  /** Absent: the members come from etcd's flags at its next start. */
  readonly members?: MemberFlags;
}

/** The values of `--name`, `--initial-cluster`, `--initial-cluster-token` and `--initial-advertise-peer-urls`. */
interface MemberFlags {
  readonly name: string;
  readonly initialCluster: string;
  readonly token: string;
  readonly peerUrls: string;
}

export function restoreError({ members }: RestoreOptions): string | undefined {
  if (members === undefined) return undefined;
  const cluster = clusterOf(members);
  return initialClusterError(cluster) ?? advertisedUrlsError(cluster, members.peerUrls.split(','));
}

function clusterOf({ name, initialCluster, token }: MemberFlags): NewCluster {
  return { name, initialCluster: parseInitialCluster(initialCluster), initialClusterToken: token };
}

/** The restored data directory: keys, revisions, leases and users. */
export function restoredDisk(
  blob: EtcdSnapshotBlob,
  { bumpRevision, markCompacted, members }: RestoreOptions,
): EtcdDisk {
  const disk = createEtcdDisk();
  const { store } = disk;
  const { mvcc, leases } = store;
  store.auth = restoredAuth(blob.auth);
  for (const { id, ttlSeconds } of blob.leases) grant(leases, id, ttlSeconds, 0, 0);
  const records = blob.kvs.map((record) => measured({ ...record, value: deepFreeze(fromCiphertext(record.value)) }));
  const revision = blob.revision + bumpRevision;
  loadHistory(mvcc, records, revision, markCompacted ? revision : blob.compactRevision);
  attachKeysToLeases(store);
  if (members !== undefined) writeNewCluster(disk, clusterOf(members));
  return disk;
}
