/** Converts a member's store into etcd's database file. @source etcd:server/storage/schema, etcd:server/storage/mvcc/revision.go */

import { messageOf } from '../../../shell/laptop/network/etcd-messages/schema.ts';
import type { EtcdKeyValue } from '../../../sim/k8s/api/protocols/etcd.ts';
import type { EtcdSnapshotAuth, EtcdSnapshotBlob } from '../../../sim/k8s/api/protocols/etcd-maintenance.ts';
import { storageVersionOf } from '../../../sim/k8s/api/protocols/etcd-version.ts';
import { createAuthStore, type EtcdUser, savedAuth } from '../../../sim/k8s/etcd/store/auth.ts';
import { boltFile, type Item } from './bolt.ts';
import { encode } from './wire.ts';

type HashOf = (name: string, user: EtcdUser) => string;

/** @param hashOf  the hash of a user's password, as a real etcd stores it */
export function databaseOf(snapshot: EtcdSnapshotBlob, hashOf: HashOf): Buffer {
  const { kvs, leases, compactRevision, auth } = snapshot;
  const compacted = revisionKey(compactRevision, 0);
  const meta: Item[] = [
    { key: Buffer.from('consistent_index'), value: number(1) },
    { key: Buffer.from('finishedCompactRev'), value: compacted },
    { key: Buffer.from('scheduledCompactRev'), value: compacted },
    { key: Buffer.from('storageVersion'), value: Buffer.from(storageVersionOf(snapshot)) },
    { key: Buffer.from('term'), value: number(1) },
  ];
  const nothing: Item[] = [];
  return boltFile({
    alarm: nothing,
    ...authBuckets(auth ?? savedAuth(createAuthStore()), hashOf),
    cluster: nothing,
    key: changes(kvs),
    lease: leases
      .map((lease) => ({
        key: Buffer.from(lease.id.padStart(16, '0'), 'hex'),
        value: encode(lease, messageOf('Lease')),
      }))
      .sort((a, b) => Buffer.compare(a.key, b.key)),
    members: nothing,
    members_removed: nothing,
    meta: compactRevision > 0 ? meta : meta.filter(({ value }) => value !== compacted),
  });
}

function authBuckets({ enabled, revision, users, roles }: EtcdSnapshotAuth, hashOf: HashOf): Record<string, Item[]> {
  const byName = (message: string, entries: readonly { readonly name: string }[]) =>
    entries
      .map((entry) => ({ key: Buffer.from(entry.name), value: encode(entry, messageOf(message)) }))
      .sort((a, b) => Buffer.compare(a.key, b.key));
  return {
    auth: [
      { key: Buffer.from('authEnabled'), value: Buffer.of(Number(enabled)) },
      { key: Buffer.from('authRevision'), value: number(revision) },
    ],
    authRoles: byName(
      'Role',
      roles.map(([name, keyPermission]) => ({ name, keyPermission })),
    ),
    authUsers: byName(
      'User',
      users.map(([name, user]) => ({ name, password: hashOf(name, user), roles: user.roles, options: user })),
    ),
  };
}

/** Entries of the `key` bucket: by revision, with sub-revisions within a transaction. */
function changes(kvs: readonly EtcdKeyValue[]): Item[] {
  let [revision, sub] = [0, 0];
  return [...kvs]
    .sort((a, b) => a.modRevision - b.modRevision)
    .map((kv) => {
      sub = kv.modRevision === revision ? sub + 1 : 0;
      revision = kv.modRevision;
      const key = revisionKey(revision, sub);
      if (kv.version > 0) return { key, value: encode(kv, messageOf('KeyValue')) };
      return { key: Buffer.concat([key, Buffer.from('t')]), value: encode({ key: kv.key }, messageOf('KeyValue')) };
    });
}

function revisionKey(revision: number, sub: number): Buffer {
  return Buffer.concat([number(revision), Buffer.from('_'), number(sub)]);
}

function number(value: number): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64BE(BigInt(value));
  return bytes;
}
