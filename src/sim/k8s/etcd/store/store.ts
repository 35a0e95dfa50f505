/** The state machine replicated by raft: the same log entries give the same store on every member. */
import type { EtcdId } from '../../api/protocols/etcd.ts';
import type { AlarmMember, EtcdMember } from '../../api/protocols/etcd-maintenance.ts';
import { type AuthStore, copyAuth, createAuthStore } from './auth.ts';
import { attach, copyLeases, createLeaseTable, type LeaseTable } from './lease.ts';
import { copyMvcc, createMvcc, type Mvcc } from './mvcc.ts';

export interface Store {
  mvcc: Mvcc;
  leases: LeaseTable;
  members: Map<EtcdId, EtcdMember>;
  /** Ids of removed members, which may not rejoin. */
  removed: Set<EtcdId>;
  alarms: AlarmMember[];
  auth: AuthStore;
  /** '' until the leader has set it. */
  clusterVersion: string;
  /** Target version of a downgrade in progress, such as `3.5.0`; '' when there is none. */
  downgradeTarget: string;
  /** Index of the last raft entry applied. */
  appliedIndex: number;
  appliedTerm: number;
  voters: readonly EtcdId[];
  learners: readonly EtcdId[];
}

export function createStore(): Store {
  return {
    mvcc: createMvcc(),
    leases: createLeaseTable(),
    members: new Map(),
    removed: new Set(),
    alarms: [],
    auth: createAuthStore(),
    clusterVersion: '',
    downgradeTarget: '',
    appliedIndex: 0,
    appliedTerm: 0,
    voters: [],
    learners: [],
  };
}

/** A copy for a snapshot to a lagging member; shares only frozen data. */
export function copyStore(store: Store): Store {
  return {
    ...store,
    mvcc: copyMvcc(store.mvcc),
    leases: copyLeases(store.leases),
    members: new Map(store.members),
    removed: new Set(store.removed),
    alarms: [...store.alarms],
    auth: copyAuth(store.auth),
  };
}

/** For a store whose keys and leases were read from a file. */
export function attachKeysToLeases({ mvcc, leases }: Store): void {
  for (const { revisions } of mvcc.keys.values()) {
    const newest = revisions.at(-1);
    if (newest !== undefined && newest.version > 0) attach(leases, newest.lease, newest.key);
  }
}
