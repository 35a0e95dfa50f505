/**
 * Leases: keys that are deleted unless their client keeps the lease alive. Only the leader tracks the time, and a lease is revoked through
 * the log, so that every member deletes its keys at the same revision. A new leader restarts every lease with its full TTL,
 * or with the remaining time at the last checkpoint.
 * @source etcd:server/lease/lessor.go
 */
import { type EtcdError, type EtcdId, etcdErrors } from '../../api/protocols/etcd.ts';
import { compareIds } from '../raft/message.ts';

export interface Lease {
  readonly id: EtcdId;
  readonly ttlSeconds: number;
  /** Remaining time at the last checkpoint, where a new leader starts counting; 0 without a checkpoint. */
  remainingTtlSeconds: number;
  /** Expiry time, on the leader only; FOREVER on other members. */
  expiryUs: number;
  /** When the leader should write the next checkpoint. */
  checkpointUs: number;
  readonly keys: Set<string>;
}

export interface LeaseTable {
  leases: Map<EtcdId, Lease>;
  /** Whether this member is the leader and tracks expiry. */
  isPrimary: boolean;
  /** No lease expires before this time; FOREVER when none can expire. */
  nextExpiryUs: number;
  /** No checkpoint is due before this time. */
  nextCheckpointUs: number;
}

export const FOREVER = Number.MAX_SAFE_INTEGER;
const MAX_TTL_SECONDS = 9_000_000_000;
/** The leader checks for expired leases at this interval, and revokes at most MAX_REVOKED_AT_ONCE per check. */
export const EXPIRY_CHECK_US = 500_000;
const MAX_REVOKED_AT_ONCE = 500;
/** A lost revocation is proposed again after this time. */
const RETRY_US = 3_000_000;
/** Interval between checkpoints of a lease with more than this time left. */
const CHECKPOINT_US = 300_000_000;
const SECOND_US = 1_000_000;

export function createLeaseTable(): LeaseTable {
  return { leases: new Map(), isPrimary: false, nextExpiryUs: FOREVER, nextCheckpointUs: FOREVER };
}

/** Minimum TTL: one and a half election timeouts, in whole seconds. */
export function minimumTtlSeconds(electionTimeoutUs: number): number {
  return Math.ceil((3 * electionTimeoutUs) / 2 / SECOND_US);
}

/** Validates a LeaseGrant before it is proposed. */
export function checkGrant(ttlSeconds: number): EtcdError | undefined {
  return ttlSeconds > MAX_TTL_SECONDS ? etcdErrors.leaseTtlTooLarge : undefined;
}

export function grant(
  table: LeaseTable,
  id: EtcdId,
  ttlSeconds: number,
  minimumSeconds: number,
  nowUs: number,
): Lease | EtcdError {
  if (table.leases.has(id)) return etcdErrors.leaseExists;
  const granted = Math.max(ttlSeconds, minimumSeconds);
  const expiryUs = table.isPrimary ? nowUs + granted * SECOND_US : FOREVER;
  const lease: Lease = {
    id,
    ttlSeconds: granted,
    remainingTtlSeconds: 0,
    expiryUs,
    checkpointUs: FOREVER,
    keys: new Set(),
  };
  table.leases.set(id, lease);
  if (table.isPrimary) scheduleCheckpoint(table, lease, granted, nowUs);
  if (expiryUs < table.nextExpiryUs) table.nextExpiryUs = expiryUs;
  return lease;
}

/** Removes a lease. @returns its keys, sorted so that every member deletes them in the same order */
export function revoke(table: LeaseTable, id: EtcdId): readonly string[] | undefined {
  const lease = table.leases.get(id);
  if (lease === undefined) return undefined;
  table.leases.delete(id);
  return [...lease.keys].sort();
}

/** Leader: restarts the TTL of a lease. @returns the TTL in seconds, or an error when the lease does not exist or has expired */
export function renew(table: LeaseTable, id: EtcdId, nowUs: number): number | EtcdError {
  const lease = table.leases.get(id);
  if (lease === undefined || lease.expiryUs <= nowUs) return etcdErrors.leaseNotFound;
  lease.remainingTtlSeconds = 0;
  lease.expiryUs = nowUs + lease.ttlSeconds * SECOND_US;
  return lease.ttlSeconds;
}

export function attach(table: LeaseTable, id: EtcdId, key: string): void {
  table.leases.get(id)?.keys.add(key);
}

export function detach(table: LeaseTable, id: EtcdId, key: string): void {
  table.leases.get(id)?.keys.delete(key);
}

/**
 * Starts tracking expiry on a new leader: every lease restarts with its full TTL, or with the time left at its last checkpoint.
 * @param extendUs  added to each lease for the time without a leader
 */
export function promote(table: LeaseTable, extendUs: number, nowUs: number): void {
  table.isPrimary = true;
  table.nextExpiryUs = FOREVER;
  table.nextCheckpointUs = FOREVER;
  for (const lease of table.leases.values()) {
    const seconds = lease.remainingTtlSeconds > 0 ? lease.remainingTtlSeconds : lease.ttlSeconds;
    lease.expiryUs = nowUs + extendUs + seconds * SECOND_US;
    if (lease.expiryUs < table.nextExpiryUs) table.nextExpiryUs = lease.expiryUs;
    scheduleCheckpoint(table, lease, seconds, nowUs);
  }
}

/** Stops tracking expiry when this member is no longer leader. */
export function demote(table: LeaseTable): void {
  table.isPrimary = false;
  table.nextExpiryUs = FOREVER;
  table.nextCheckpointUs = FOREVER;
  for (const lease of table.leases.values()) {
    lease.expiryUs = FOREVER;
    lease.checkpointUs = FOREVER;
  }
}

/**
 * Leader: the expired leases, to be revoked through the log. Returns at once before `nextExpiryUs`. A lease stays in the table until its
 * revocation is applied, and is returned again if that takes too long.
 */
export function expiredLeases(table: LeaseTable, nowUs: number): readonly EtcdId[] {
  if (!table.isPrimary || nowUs < table.nextExpiryUs) return [];
  const expired: EtcdId[] = [];
  let next = FOREVER;
  for (const lease of table.leases.values()) {
    if (lease.expiryUs <= nowUs && expired.length < MAX_REVOKED_AT_ONCE) {
      expired.push(lease.id);
      next = Math.min(next, nowUs + RETRY_US);
    } else {
      next = Math.min(next, lease.expiryUs);
    }
  }
  table.nextExpiryUs = next;
  return expired;
}

/** Remaining time in whole seconds, for TimeToLive; never negative. */
export function remainingSeconds(lease: Lease, nowUs: number): number {
  return Math.max(0, Math.floor((lease.expiryUs - nowUs) / SECOND_US));
}

/** Lease ids, earliest expiry first. */
export function leaseIds(table: LeaseTable): readonly EtcdId[] {
  const leases = [...table.leases.values()];
  leases.sort((left, right) => left.expiryUs - right.expiryUs || compareIds(left.id, right.id));
  return leases.map((lease) => lease.id);
}

/** Applies a checkpoint: the remaining time that the leader writes to the log, so that a new leader need not restart the full TTL. */
export function checkpoint(table: LeaseTable, id: EtcdId, remainingTtlSeconds: number, nowUs: number): void {
  const lease = table.leases.get(id);
  if (lease === undefined) return;
  lease.remainingTtlSeconds = remainingTtlSeconds;
  if (table.isPrimary) scheduleCheckpoint(table, lease, remainingTtlSeconds || lease.ttlSeconds, nowUs);
}

function scheduleCheckpoint(table: LeaseTable, lease: Lease, leftSeconds: number, nowUs: number): void {
  const isLong = leftSeconds * SECOND_US > CHECKPOINT_US;
  lease.checkpointUs = isLong ? nowUs + CHECKPOINT_US : FOREVER;
  if (lease.checkpointUs < table.nextCheckpointUs) table.nextCheckpointUs = lease.checkpointUs;
}

/** Remaining times of the leases whose checkpoint is due. The next one is scheduled when this one is applied. */
export function dueCheckpoints(table: LeaseTable, nowUs: number): { id: EtcdId; remainingTtlSeconds: number }[] {
  const due: { id: EtcdId; remainingTtlSeconds: number }[] = [];
  table.nextCheckpointUs = FOREVER;
  for (const lease of table.leases.values()) {
    if (lease.checkpointUs > nowUs) {
      table.nextCheckpointUs = Math.min(table.nextCheckpointUs, lease.checkpointUs);
      continue;
    }
    lease.checkpointUs = FOREVER;
    const remainingTtlSeconds = Math.ceil((lease.expiryUs - nowUs) / SECOND_US);
    if (remainingTtlSeconds > 0 && remainingTtlSeconds < lease.ttlSeconds)
      due.push({ id: lease.id, remainingTtlSeconds });
  }
  return due;
}

export function copyLeases(table: LeaseTable): LeaseTable {
  const copy = createLeaseTable();
  for (const lease of table.leases.values()) {
    copy.leases.set(lease.id, { ...lease, expiryUs: FOREVER, checkpointUs: FOREVER, keys: new Set(lease.keys) });
  }
  return copy;
}
