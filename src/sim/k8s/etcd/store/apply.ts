/** Applies committed log entries to the store: in order, and with the same result on every member. */
import { type EtcdError, type EtcdId, type EtcdResponse, etcdErrors } from '../../api/protocols/etcd.ts';
import type { AlarmRequest, AlarmType, EtcdMember } from '../../api/protocols/etcd-maintenance.ts';
import { quotaCost } from '../check-request.ts';
import { type ConfChange, compareIds } from '../raft/message.ts';
import { downgradeError, shortVersion } from '../versions.ts';
import { applyAuth, deniedByAuth } from './apply-auth.ts';
import { applyDelete, applyPut, applyTxn, type MakeHeader } from './apply-kv.ts';
import { type AuthInfo, NOBODY } from './auth.ts';
import { checkpoint, grant, minimumTtlSeconds, revoke } from './lease.ts';
import type { MemberChange, Mutation } from './mutation.ts';
import { beginWrite, compact, deleteRange, endWrite, type StoredKeyValue } from './mvcc.ts';
import { isEtcdError } from './range.ts';
import type { Store } from './store.ts';

export type ApplyResult =
  | { readonly ok: true; readonly body: EtcdResponse; readonly changes: readonly StoredKeyValue[] }
  | { readonly ok: false; readonly error: EtcdError };

export interface ApplyContext {
  readonly header: MakeHeader;
  readonly nowUs: number;
  readonly electionTimeoutUs: number;
  /** Index of the log entry. */
  readonly index: number;
  readonly who: AuthInfo | undefined;
}

const none: readonly StoredKeyValue[] = [];

export function applyMutation(store: Store, mutation: Mutation, context: ApplyContext): ApplyResult {
  const { header } = context;
  const { mvcc } = store;
  if (store.alarms.length > 0) {
    if (isBlockedByCorruption(store, mutation)) return { ok: false, error: etcdErrors.corrupt };
    if (isBlockedByQuota(store, mutation)) return { ok: false, error: etcdErrors.noSpace };
  }
  if (store.auth.enabled) {
    const error = deniedByAuth(store, context.who ?? NOBODY, mutation);
    if (error !== undefined) return { ok: false, error };
  }
  switch (mutation.method) {
    case 'Put':
      return applyPut(store, mutation, header);
    case 'DeleteRange':
      return applyDelete(store, mutation, header);
    case 'Txn':
      return applyTxn(store, mutation, header);
    case 'Compact': {
      const error = compact(mvcc, mutation.revision);
      return error === undefined ? done({ header: header(mvcc.revision) }) : { ok: false, error };
    }
    case 'LeaseGrant': {
      const minimum = minimumTtlSeconds(context.electionTimeoutUs);
      const lease = grant(store.leases, mutation.id, mutation.ttlSeconds, minimum, context.nowUs);
      if (isEtcdError(lease)) return { ok: false, error: lease };
      return done({ header: header(mvcc.revision), id: lease.id, ttlSeconds: lease.ttlSeconds });
    }
    case 'LeaseRevoke':
      return applyRevoke(store, mutation.id, header);
    case 'LeaseCheckpoint':
      for (const { id, remainingTtlSeconds } of mutation.checkpoints) {
        checkpoint(store.leases, id, remainingTtlSeconds, context.nowUs);
      }
      return done({ header: header(mvcc.revision) });
    case 'Alarm':
      return applyAlarm(store, mutation, header);
    case 'ClusterMemberAttrSet': {
      const member = store.members.get(mutation.id);
      if (member !== undefined) {
        const { name, clientUrls } = mutation;
        store.members.set(mutation.id, Object.freeze({ ...member, name, clientUrls }));
      }
      return done({ header: header(mvcc.revision) });
    }
    case 'ClusterVersionSet':
      store.clusterVersion = mutation.version;
      return done({ header: header(mvcc.revision) });
    case 'DowngradeInfoSet': {
      const { target } = mutation;
      const error = target === '' ? undefined : downgradeError(store, target);
      if (error !== undefined) return { ok: false, error };
      store.downgradeTarget = target;
      return done({ header: header(mvcc.revision), version: shortVersion(store.clusterVersion) });
    }
    default:
      return applyAuth(store, mutation, context.index, header);
  }
}

function done(body: EtcdResponse): ApplyResult {
  return { ok: true, body, changes: none };
}

/** The CORRUPT alarm blocks all changes, because members hold different data. */
function isBlockedByCorruption(store: Store, { method }: Mutation): boolean {
  if (!store.alarms.some(({ alarm }) => alarm === 'CORRUPT')) return false;
  return ['Put', 'DeleteRange', 'Txn', 'Compact', 'LeaseGrant', 'LeaseRevoke'].includes(method);
}

/** The NOSPACE alarm of any member blocks changes that need more space. */
function isBlockedByQuota(store: Store, mutation: Mutation): boolean {
  if (!store.alarms.some(({ alarm }) => alarm === 'NOSPACE')) return false;
  if (mutation.method === 'Put' || mutation.method === 'LeaseGrant') return true;
  return mutation.method === 'Txn' && quotaCost(mutation) > 0;
}

/** Revokes a lease and deletes all its keys in one revision. */
function applyRevoke(store: Store, id: EtcdId, header: MakeHeader): ApplyResult {
  const keys = revoke(store.leases, id);
  if (keys === undefined) return { ok: false, error: etcdErrors.leaseNotFound };
  const txn = beginWrite(store.mvcc);
  for (const key of keys) deleteRange(store.mvcc, txn, key, undefined);
  const changes = endWrite(store.mvcc, txn);
  return { ok: true, body: { header: header(store.mvcc.revision) }, changes };
}

function applyAlarm(store: Store, request: AlarmRequest, header: MakeHeader): ApplyResult {
  const { action, alarm, memberId = '0' } = request;
  const matches = (candidate: { memberId: EtcdId; alarm: AlarmType }): boolean =>
    (memberId === '0' || candidate.memberId === memberId) && (alarm === 'NONE' || candidate.alarm === alarm);
  let alarms = store.alarms.filter(matches);
  if (action === 'ACTIVATE' && alarm !== 'NONE') {
    const raised = Object.freeze({ memberId, alarm });
    if (alarms.length === 0) store.alarms.push(raised);
    alarms = [raised];
  } else if (action === 'DEACTIVATE') {
    store.alarms = store.alarms.filter((candidate) => !matches(candidate));
  }
  return done({ header: header(store.mvcc.revision), alarms });
}

/** Why a configuration change has no effect. Checked when it is applied, so that all members decide alike. */
export function confChangeError(
  store: Store,
  change: ConfChange,
  { isPromote, member }: MemberChange,
): EtcdError | undefined {
  if (store.removed.has(change.id)) return etcdErrors.memberNotFound;
  const known = store.members.get(change.id);
  switch (change.kind) {
    case 'AddNode':
    case 'AddLearnerNode':
      if (isPromote) return known?.isLearner ? undefined : etcdErrors.memberNotLearner;
      if (known !== undefined) return etcdErrors.memberExists;
      return peerUrlTaken(store, change.id, member) ? etcdErrors.peerUrlExists : undefined;
    case 'RemoveNode':
      return undefined;
    case 'UpdateNode':
      if (known === undefined) return etcdErrors.memberNotFound;
      return peerUrlTaken(store, change.id, member) ? etcdErrors.peerUrlExists : undefined;
  }
}

function peerUrlTaken(store: Store, id: EtcdId, member: EtcdMember | undefined): boolean {
  for (const other of store.members.values()) {
    if (other.id !== id && member?.peerUrls.some((url) => other.peerUrls.includes(url)) === true) return true;
  }
  return false;
}

/** Updates the member list after a configuration change. The caller updates raft's configuration. */
export function applyMembership(store: Store, change: ConfChange, { isPromote, member }: MemberChange): void {
  const known = store.members.get(change.id);
  if (change.kind === 'RemoveNode') {
    store.members.delete(change.id);
    store.removed.add(change.id);
  } else if (change.kind === 'UpdateNode') {
    if (known !== undefined && member !== undefined) {
      store.members.set(change.id, Object.freeze({ ...known, peerUrls: member.peerUrls }));
    }
  } else if (isPromote) {
    if (known !== undefined) store.members.set(change.id, Object.freeze({ ...known, isLearner: false }));
  } else if (member !== undefined) {
    store.members.set(change.id, member);
  }
}

/** The members sorted by id. */
export function memberList(store: Store): readonly EtcdMember[] {
  return [...store.members.values()].sort((left, right) => compareIds(left.id, right.id));
}
