import type { EtcdSnapshotBlob } from '../../api/protocols/etcd-maintenance.ts';
import { savedAuth } from './auth.ts';
import type { StoredKeyValue } from './mvcc.ts';
import type { Store } from './store.ts';

/** Keys for the applied index, the configuration, versions and revisions. */
const META_KEYS = 8;

export type Snapshot = Omit<EtcdSnapshotBlob, 'kvs'> & { readonly kvs: readonly StoredKeyValue[] };

/** All keys with their history, the leases and the users. */
export function snapshotOf({ mvcc, leases, auth, members, removed, alarms, clusterVersion }: Store): Snapshot {
  const kvs: StoredKeyValue[] = [];
  for (const chunk of mvcc.index.chunks) for (const history of chunk) kvs.push(...history.revisions);
  const accounts = auth.users.size + auth.roles.size + (auth.enabled ? 1 : 0);
  return Object.freeze({
    kind: 'EtcdSnapshot',
    revision: mvcc.revision,
    compactRevision: mvcc.compactRevision,
    kvs: Object.freeze(kvs),
    leases: [...leases.leases.values()].map(({ id, ttlSeconds }) => ({ id, ttlSeconds })),
    ...(accounts === 0 ? {} : { auth: savedAuth(auth) }),
    hash: mvcc.hash,
    totalKeys: kvs.length + leases.leases.size + members.size + removed.size + alarms.length + accounts + META_KEYS,
    ...(clusterVersion !== '' && { storageVersion: clusterVersion }),
    sizeBytes: mvcc.fileBytes,
  });
}
