/** Converts an etcd data directory to its saved form and back. */

import { isRecorded, managedFieldsOf, withManagedFields, withReadLedger } from '../../k8s/api/managed-fields/ledger.ts';
import type { EtcdValue } from '../../k8s/api/protocols/etcd.ts';
import type { KubeObject } from '../../k8s/api/types.ts';
import { kindOfObject } from '../../k8s/apiserver/resources.ts';
import type { RaftEntry } from '../../k8s/etcd/raft/message.ts';
import { createEtcdDisk, type EtcdDisk } from '../../k8s/etcd/server-memory.ts';
import { restoredAuth, savedAuth } from '../../k8s/etcd/store/auth.ts';
import { attach, grant } from '../../k8s/etcd/store/lease.ts';
import { currentValue, loadKeys } from '../../k8s/etcd/store/mvcc.ts';
import { deepFreeze, listOfFrozen } from '../../kernel/clone.ts';
import type { SavedEtcd, SavedKey } from './saved-state.ts';

export function savedEtcd({ initialized, memberId, clusterId, wal, store, firstMembers }: EtcdDisk): SavedEtcd {
  const { mvcc, leases, members, removed, auth, appliedIndex } = store;
  const keys: Record<string, SavedKey> = {};
  for (const key of [...mvcc.keys.keys()].sort()) {
    const newest = currentValue(mvcc, key);
    if (newest === undefined) continue;
    const { value, createRevision, modRevision, version, lease } = newest;
    const managedFields = isRecorded(value) ? managedFieldsOf(value) : undefined;
    keys[key] = {
      value,
      created: createRevision,
      changed: modRevision,
      version,
      ...(lease !== '0' && { lease }),
      ...(managedFields && { managedFields }),
    };
  }
  return {
    isInitialized: initialized,
    ...(firstMembers && { firstMembers }),
    memberId,
    clusterId,
    term: wal.term,
    vote: wal.vote,
    commit: wal.commit,
    appliedIndex,
    appliedTerm: store.appliedTerm,
    log: wal.entries.filter(({ index }) => index > appliedIndex).map(withOwnersInline),
    members: [...members.values()],
    removed: [...removed],
    voters: store.voters,
    learners: store.learners,
    alarms: store.alarms,
    clusterVersion: store.clusterVersion,
    downgradeTarget: store.downgradeTarget,
    revision: mvcc.revision,
    fileBytes: mvcc.fileBytes,
    keys,
    leases: Object.fromEntries(
      [...leases.leases.values()].map(({ id, ttlSeconds, remainingTtlSeconds }) => [
        id,
        [ttlSeconds, remainingTtlSeconds],
      ]),
    ),
    ...(auth.users.size > 0 && { auth: savedAuth(auth) }),
  };
}

/** The data directory from which etcd starts: as after installing a snapshot from the leader. */
export function etcdDisk(image: SavedEtcd): EtcdDisk {
  const disk = createEtcdDisk();
  const { store, wal } = disk;
  const { mvcc, leases } = store;
  Object.assign(disk, { initialized: image.isInitialized, memberId: image.memberId, clusterId: image.clusterId });
  Object.assign(wal, { term: image.term, vote: image.vote, commit: image.commit });
  disk.firstMembers = image.firstMembers;
  wal.offset = image.appliedIndex;
  wal.offsetTerm = image.appliedTerm;
  wal.entries = listOfFrozen(image.log.map((entry) => deepFreeze(entry as RaftEntry)));
  for (const [id, [ttlSeconds, remaining]] of Object.entries(image.leases)) {
    const lease = grant(leases, id, ttlSeconds, 0, 0);
    if ('keys' in lease) lease.remainingTtlSeconds = remaining;
  }
  const keyValues = Object.entries(image.keys).map(([key, saved]) => {
    const { created, changed, version, lease = '0' } = saved;
    const value = storedValue(saved);
    attach(leases, lease, key);
    return { key, value, createRevision: created, modRevision: changed, version, lease };
  });
  loadKeys(mvcc, keyValues, image.revision);
  mvcc.fileBytes = Math.max(mvcc.fileBytes, image.fileBytes);
  for (const member of image.members) store.members.set(member.id, deepFreeze(member));
  for (const id of image.removed) store.removed.add(id);
  store.voters = Object.freeze([...image.voters]);
  store.learners = Object.freeze([...image.learners]);
  store.alarms = [...image.alarms];
  store.clusterVersion = image.clusterVersion;
  store.downgradeTarget = image.downgradeTarget;
  store.appliedIndex = image.appliedIndex;
  store.appliedTerm = image.appliedTerm;
  store.auth = restoredAuth(image.auth);
  return disk;
}

function storedValue({ value, managedFields }: SavedKey): EtcdValue {
  const object = deepFreeze(value) as KubeObject;
  if (managedFields === undefined) return object;
  const stored = withReadLedger({ ...object, metadata: { ...object.metadata, managedFields } }, kindOfObject(object));
  Object.freeze(stored.metadata);
  return Object.freeze(stored);
}

/** Writes `managedFields` into the objects of a log entry, where the API server reads them as from a snapshot. */
function withOwnersInline(part: unknown): unknown {
  if (isRecorded(part)) return withManagedFields(part);
  if (typeof part !== 'object' || part === null) return part;
  if (Array.isArray(part)) return part.map(withOwnersInline);
  return Object.fromEntries(Object.entries(part).map(([name, field]) => [name, withOwnersInline(field)]));
}
