/** Handles client requests. @source etcd:server/etcdserver/api/v3rpc, etcd:server/etcdserver/v3_server.go */

import type { CallId, Io } from '../../kernel/io.ts';
import { type EtcdError, type EtcdId, type EtcdRequest, etcdErrors, type TxnRequest } from '../api/protocols/etcd.ts';
import type { HashKvRequest, MoveLeaderRequest, StatusResponse } from '../api/protocols/etcd-maintenance.ts';
import { authenticateRequest, isNamedAtGateway, mustWaitForToken, proposeAuth, withHash } from './auth-gate.ts';
import {
  checkDelete,
  checkPut,
  checkRange,
  checkTxn,
  isReadOnly,
  isSerializable,
  quotaCost,
  requestBytes,
} from './check-request.ts';
import { changeMembers, promoteMember } from './members.ts';
import { forwardToLeader } from './peers.ts';
import { addInternal } from './proposals.ts';
import { lastIndex } from './raft/log.ts';
import { NONE } from './raft/message.ts';
import { transferLeader } from './raft/raft.ts';
import { addRead, answerRead } from './reads.ts';
import { advance } from './ready-loop.ts';
import {
  answer,
  armTimeouts,
  headerFor,
  type ReceivedRequest,
  refuse,
  requestTimeoutUs,
  type Server,
  zap,
} from './server-memory.ts';
import type { AuthInfo } from './store/auth.ts';
import { checkGrant, leaseIds } from './store/lease.ts';
import type { Mutation } from './store/mutation.ts';
import { defragment, fileSizeInUseBytes, hashAt } from './store/mvcc.ts';
import { snapshotOf } from './store/snapshot.ts';
import { submit } from './submit.ts';
import { downgradeErrors, downgradeTarget, storageVersion } from './versions.ts';
import { denyWatch, openWatch, progressNow } from './watch-stream.ts';

/** Authenticates a client's request if authentication is enabled, then serves it. */
export function handleRequest(server: Server, io: Io, received: ReceivedRequest): void {
  const { call, from, clientCertificate } = received;
  const request = received.body;
  if (!server.disk.store.auth.enabled) {
    serveRequest(server, io, call, from, request);
    return;
  }
  if (isNamedAtGateway(server, io, request, clientCertificate)) {
    refuse(io, call, etcdErrors.commonNameAtGateway);
    return;
  }
  if (mustWaitForToken(server, request)) {
    server.behind.push(received);
    return;
  }
  const who = authenticateRequest(server, io, request, clientCertificate);
  if (!('code' in who)) serveRequest(server, io, call, from, request, who);
  else if (request.method === 'Watch') denyWatch(server, io, call, request, who);
  else refuse(io, call, who);
}

export function serveRequest(
  server: Server,
  io: Io,
  call: CallId,
  from: string,
  request: EtcdRequest,
  who?: AuthInfo,
): void {
  // The request may become part of the log, which all members share.
  Object.freeze(request);
  if (server.raft.learners.includes(server.raft.id) && !servedByLearners(request)) {
    refuse(io, call, etcdErrors.learnerUnsupported);
    return;
  }
  switch (request.method) {
    case 'Range': {
      const error = checkRange(request);
      if (error !== undefined) refuse(io, call, error);
      else if (request.serializable === true) answerRead(server, io, { call, request, who });
      else read(server, io, call, request, who);
      return;
    }
    case 'Put':
      write(server, io, call, request, checkPut(request), who);
      return;
    case 'DeleteRange':
      write(server, io, call, request, checkDelete(request), who);
      return;
    case 'Txn':
      handleTxn(server, io, call, request, who);
      return;
    case 'Compact':
    case 'LeaseRevoke':
    case 'Alarm':
      submit(server, io, call, request.method, request, 32, who);
      return;
    case 'LeaseGrant': {
      const error = checkGrant(request.ttlSeconds) ?? quotaError(server, io, 64);
      const id = request.id === undefined || request.id === '0' ? newLeaseId(io) : request.id;
      const { ttlSeconds } = request;
      if (error !== undefined) refuse(io, call, error);
      else submit(server, io, call, 'LeaseGrant', { method: 'LeaseGrant', id, ttlSeconds }, 32, who);
      return;
    }
    case 'LeaseKeepAlive':
    case 'LeaseTimeToLive':
      // As a linearizable read, so that a deposed leader that does not know it yet cannot extend a lease.
      if (server.raft.role === 'leader') read(server, io, call, request, who);
      else if (!forwardToLeader(server, io, call, request)) refuse(io, call, etcdErrors.noLeader);
      return;
    case 'LeaseLeases':
      answer(io, call, { header: header(server), leases: leaseIds(server.disk.store.leases) });
      return;
    case 'Watch':
      openWatch(server, io, call, from, request, who);
      return;
    case 'WatchProgress':
      progressNow(server, io, call, from);
      return;
    case 'MemberList':
      if (request.linearizable === true) read(server, io, call, request, who);
      else answerRead(server, io, { call, request });
      return;
    case 'MemberAdd':
    case 'MemberRemove':
    case 'MemberUpdate':
      changeMembers(server, io, call, request);
      return;
    case 'MemberPromote':
      if (server.raft.role === 'leader') promoteMember(server, io, call, request.id);
      else if (!forwardToLeader(server, io, call, request)) refuse(io, call, etcdErrors.noLeader);
      return;
    case 'Status':
      answer(io, call, status(server));
      return;
    case 'Defragment':
      defragment(server.disk.store.mvcc);
      zap(io, 'info', 'v3rpc/maintenance.go:108', 'finished defragment');
      answer(io, call, { header: header(server) });
      return;
    case 'HashKV':
      handleHash(server, io, call, request);
      return;
    case 'Snapshot':
      sendBlob(server, io, call);
      return;
    case 'MoveLeader':
      moveLeader(server, io, call, request);
      return;
    case 'Downgrade': {
      const target = request.action === 'CANCEL' ? '' : downgradeTarget(request.version);
      if (target === undefined) refuse(io, call, downgradeErrors.badVersion);
      else if (request.action === 'VALIDATE') read(server, io, call, { ...request, version: target }, who);
      else submit(server, io, call, 'Downgrade', { method: 'DowngradeInfoSet', target }, 32, who);
      return;
    }
    case 'Authenticate':
      read(server, io, call, request, who);
      return;
    case 'UserAdd':
    case 'UserChangePassword':
      proposeAuth(server, io, call, withHash(io, request), who);
      advance(server, io);
      return;
    default:
      proposeAuth(server, io, call, request, who);
      advance(server, io);
  }
}

function header(server: Server) {
  return headerFor(server)(server.disk.store.mvcc.revision);
}

function servedByLearners(request: EtcdRequest): boolean {
  if (request.method === 'Range') return request.serializable === true;
  return request.method === 'Status' || request.method === 'Snapshot';
}

function read(server: Server, io: Io, call: CallId, request: EtcdRequest, who: AuthInfo | undefined): void {
  addRead(server, io, call, request, who);
  armTimeouts(server, io);
  advance(server, io);
}

function handleTxn(server: Server, io: Io, call: CallId, request: TxnRequest, who: AuthInfo | undefined): void {
  const error = checkTxn(request, server.config.maxTxnOps);
  if (error !== undefined || !isReadOnly(request)) write(server, io, call, request, error, who);
  else if (isSerializable(request)) answerRead(server, io, { call, request, who });
  else read(server, io, call, request, who);
}

type KeyWrite = Extract<Mutation, { method: 'Put' | 'DeleteRange' | 'Txn' }>;

function write(
  server: Server,
  io: Io,
  call: CallId,
  request: KeyWrite,
  error: EtcdError | undefined,
  who: AuthInfo | undefined,
): void {
  const sizeBytes = requestBytes(request);
  const cost = quotaCost(request);
  const found =
    error ??
    (sizeBytes > server.config.maxRequestBytes ? etcdErrors.requestTooLarge : undefined) ??
    (cost > 0 ? quotaError(server, io, cost) : undefined);
  if (found !== undefined) refuse(io, call, found);
  else submit(server, io, call, request.method, request, sizeBytes, who);
}

/** Checks the database quota. When it is exceeded, raises the NOSPACE alarm, which makes the whole cluster reject writes. */
function quotaError(server: Server, io: Io, cost: number): EtcdError | undefined {
  const { disk, config } = server;
  if (disk.store.mvcc.fileBytes + cost < config.quotaBytes) return undefined;
  if (!disk.store.alarms.some(({ memberId, alarm }) => alarm === 'NOSPACE' && memberId === disk.memberId)) {
    zap(io, 'warn', 'etcdserver/server.go:2069', 'alarm raised', { alarm: 'NOSPACE', from: disk.memberId });
    io.note('Database space exceeded: raises the alarm NOSPACE');
    addInternal(server, io, { method: 'Alarm', action: 'ACTIVATE', memberId: disk.memberId, alarm: 'NOSPACE' });
    advance(server, io);
  }
  return etcdErrors.noSpace;
}

function newLeaseId(io: Io): EtcdId {
  const high = Math.floor(io.random() * 0x7fffffff);
  const low = Math.floor(io.random() * 0x100000000);
  return `${(high + 1).toString(16)}${low.toString(16).padStart(8, '0')}`;
}

export function status(server: Server): StatusResponse {
  const { raft, disk, config } = server;
  const { mvcc, alarms } = disk.store;
  const errors: string[] = [];
  if (raft.lead === NONE) errors.push(etcdErrors.noLeader.message);
  for (const { memberId, alarm } of alarms) errors.push(`memberID:${BigInt(`0x${memberId}`)} alarm:${alarm} `);
  return {
    header: header(server),
    version: config.version,
    storageVersion: storageVersion(server),
    downgradeTarget: disk.store.downgradeTarget,
    dbSizeBytes: mvcc.fileBytes,
    dbSizeInUseBytes: fileSizeInUseBytes(mvcc),
    dbSizeQuotaBytes: config.quotaBytes,
    leader: raft.lead,
    raftIndex: lastIndex(raft.log),
    raftTerm: raft.term,
    raftAppliedIndex: raft.log.applied,
    errors,
    isLearner: raft.learners.includes(raft.id),
  };
}

function handleHash(server: Server, io: Io, call: CallId, request: HashKvRequest): void {
  const { mvcc } = server.disk.store;
  const revision = request.revision ?? 0;
  if (revision > mvcc.revision) refuse(io, call, etcdErrors.futureRevision);
  else if (revision > 0 && revision < mvcc.compactRevision) refuse(io, call, etcdErrors.compacted);
  else {
    const hashRevision = revision === 0 ? mvcc.revision : revision;
    const hash = hashAt(mvcc, hashRevision);
    answer(io, call, { header: header(server), hash, compactRevision: mvcc.compactRevision, hashRevision });
  }
}

function sendBlob(server: Server, io: Io, call: CallId): void {
  const blob = snapshotOf(server.disk.store);
  const { version } = server.config;
  const part = { header: header(server), remainingBytes: 0, sizeBytes: blob.sizeBytes, blob, version };
  io.push(call, part);
  answer(io, call, part);
}

function moveLeader(server: Server, io: Io, call: CallId, { targetId }: MoveLeaderRequest): void {
  const { raft, config } = server;
  if (raft.role !== 'leader') {
    refuse(io, call, etcdErrors.notLeader);
    return;
  }
  if (targetId === raft.id) {
    answer(io, call, { header: header(server) });
    return;
  }
  const error = transferLeader(raft, targetId, io.now);
  if (error !== undefined) {
    refuse(io, call, error);
    return;
  }
  server.move = { call, target: targetId, untilUs: io.now + requestTimeoutUs(config) };
  armTimeouts(server, io);
  advance(server, io);
}
