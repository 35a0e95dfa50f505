/** etcd's Cluster and Maintenance API: members, alarms, snapshots, status. See etcd.ts. */
import type { EtcdId, EtcdKeyValue, ResponseHeader } from './etcd.ts';
import type { Permission } from './etcd-auth.ts';

export interface EtcdMember {
  readonly id: EtcdId;
  /** Empty until an added member has started. */
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
}
export interface MemberAddRequest {
  readonly method: 'MemberAdd';
  readonly peerUrls: readonly string[];
  readonly isLearner?: boolean;
}
export interface MemberAddResponse {
  readonly header: ResponseHeader;
  readonly member: EtcdMember;
  readonly members: readonly EtcdMember[];
}
export interface MemberRemoveRequest {
  readonly method: 'MemberRemove';
  readonly id: EtcdId;
}
export interface MemberUpdateRequest {
  readonly method: 'MemberUpdate';
  readonly id: EtcdId;
  readonly peerUrls: readonly string[];
}
export interface MemberPromoteRequest {
  readonly method: 'MemberPromote';
  readonly id: EtcdId;
}
export interface MemberListRequest {
  readonly method: 'MemberList';
  /** Confirm the member list with the leader first; the default of etcdctl 3.5 and later. */
  readonly linearizable?: boolean;
}
export interface MembersResponse {
  readonly header: ResponseHeader;
  readonly members: readonly EtcdMember[];
}

export type AlarmType = 'NONE' | 'NOSPACE' | 'CORRUPT';
export interface AlarmMember {
  readonly memberId: EtcdId;
  readonly alarm: AlarmType;
}
export interface AlarmRequest {
  readonly method: 'Alarm';
  readonly action: 'GET' | 'ACTIVATE' | 'DEACTIVATE';
  /** '0' or absent: every member. */
  readonly memberId?: EtcdId;
  /** NONE: every alarm. */
  readonly alarm: AlarmType;
}
export interface AlarmResponse {
  readonly header: ResponseHeader;
  readonly alarms: readonly AlarmMember[];
}
export interface StatusRequest {
  readonly method: 'Status';
}
export interface StatusResponse {
  readonly header: ResponseHeader;
  readonly version: string;
  readonly storageVersion: string;
  /** Target version of a downgrade in progress; otherwise ''. */
  readonly downgradeTarget: string;
  readonly dbSizeBytes: number;
  readonly dbSizeInUseBytes: number;
  readonly dbSizeQuotaBytes: number;
  /** '0': no leader known. */
  readonly leader: EtcdId;
  readonly raftIndex: number;
  readonly raftTerm: number;
  readonly raftAppliedIndex: number;
  readonly errors: readonly string[];
  readonly isLearner: boolean;
}
export interface DefragmentRequest {
  readonly method: 'Defragment';
}
export interface DefragmentResponse {
  readonly header: ResponseHeader;
}
export interface HashKvRequest {
  readonly method: 'HashKV';
  /** 0 or absent: the newest. */
  readonly revision?: number;
}
export interface HashKvResponse {
  readonly header: ResponseHeader;
  readonly hash: number;
  readonly compactRevision: number;
  readonly hashRevision: number;
}
export interface SnapshotRequest {
  readonly method: 'Snapshot';
}
/** The whole store as immutable data, which `etcdctl snapshot save` writes to a file. */
export interface SnapshotResponse {
  readonly header: ResponseHeader;
  readonly remainingBytes: number;
  readonly sizeBytes: number;
  readonly blob: EtcdSnapshotBlob;
  readonly version: string;
}
export interface EtcdSnapshotBlob {
  readonly kind: 'EtcdSnapshot';
  readonly revision: number;
  readonly compactRevision: number;
  readonly kvs: readonly EtcdKeyValue[];
  readonly leases: readonly { readonly id: EtcdId; readonly ttlSeconds: number }[];
  /** Users and roles, if there are any. */
  readonly auth?: EtcdSnapshotAuth;
  readonly hash: number;
  readonly totalKeys: number;
  /** Read it with `storageVersionOf`. */
  readonly storageVersion?: string;
  readonly sizeBytes: number;
  /** Only in a member's own database file, which lacks the checksum of a saved snapshot. */
  readonly member?: unknown;
}
export interface EtcdSnapshotAuth {
  readonly enabled: boolean;
  readonly revision: number;
  readonly users: readonly (readonly [
    name: string,
    user: { readonly password: string; readonly noPassword: boolean; readonly roles: readonly string[] },
  ])[];
  readonly roles: readonly (readonly [name: string, permissions: readonly Permission[]])[];
}
export interface MoveLeaderRequest {
  readonly method: 'MoveLeader';
  readonly targetId: EtcdId;
}
export interface MoveLeaderResponse {
  readonly header: ResponseHeader;
}
export interface DowngradeRequest {
  readonly method: 'Downgrade';
  readonly action: 'VALIDATE' | 'ENABLE' | 'CANCEL';
  /** `3.5` or `3.5.0`; '' to cancel. */
  readonly version: string;
}
export interface DowngradeResponse {
  readonly header: ResponseHeader;
  /** The current cluster version: `3.6` */
  readonly version: string;
}

/** Parses a snapshot file; undefined when it is not one. */
export function readSnapshot(text: string): EtcdSnapshotBlob | undefined {
  try {
    const value: unknown = JSON.parse(text);
    const isOne = typeof value === 'object' && value !== null && 'kind' in value && value.kind === 'EtcdSnapshot';
    return isOne ? (value as EtcdSnapshotBlob) : undefined;
  } catch {
    return undefined;
  }
}
