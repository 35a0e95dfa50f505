/**
 * The loop around raft: after every step send messages, write to disk, apply committed entries and answer the waiting requests.
 * @source etcd:server/etcdserver/raft.go, server.go
 */
import type { Io } from '../../kernel/io.ts';
import { authApplied } from './auth-gate.ts';
import { armCheckpoints, armExpiry } from './lease-timers.ts';
import { REMOVED, sendMessages, updatePeers } from './peers.ts';
import { proposeWaiting } from './proposals.ts';
import { compactRaftDisk, writeCommit, writeRaftDisk } from './raft/disk.ts';
import { compactLog, RaftPanic, termAt } from './raft/log.ts';
import { type ConfChange, NONE, type RaftEntry, type RaftMessage } from './raft/message.ts';
import { applyConfChange, removesAllVoters, stepRaft } from './raft/raft.ts';
import {
  applied,
  hasReady,
  nextCommitted,
  persisted,
  type RaftWrite,
  takeReadStates,
  takeReady,
} from './raft/ready.ts';
import { answerRead, readsConfirmed, requestReadIndex } from './reads.ts';
import { answer, armTimeouts, countFsync, headerFor, type Pending, refuse, type Server, zap } from './server-memory.ts';
import { type ApplyResult, applyMembership, applyMutation, confChangeError, memberList } from './store/apply.ts';
import { demote, promote } from './store/lease.ts';
import type { MemberChange, Proposal } from './store/mutation.ts';
import type { StoredKeyValue } from './store/mvcc.ts';
import type { Store } from './store/store.ts';
import { type Delivery, notify, unsyncAll } from './store/watch.ts';
import { armVersions } from './versions.ts';
import { deliver, syncWatchers } from './watch-stream.ts';

const MAX_HELD_MESSAGES = 500;

/** Handles a message from another member. @returns false when this member has panicked */
export function receive(server: Server, io: Io, message: RaftMessage): boolean {
  try {
    stepRaft(server.raft, message, io.now);
  } catch (error) {
    if (!(error instanceof RaftPanic)) throw error;
    server.disk.raftPanic = error.message;
    zap(io, 'panic', 'etcdserver/zap_raft.go:101', error.message, { logger: 'raft' });
    io.log(`panic: ${error.message}`);
    io.note("Panicked: its raft log does not agree with the leader's");
    io.exit(2);
    return false;
  }
  advance(server, io);
  return true;
}

/** Must be called after every change to the raft state. */
export function advance(server: Server, io: Io): void {
  const { raft } = server;
  do {
    sendEarly(server, io);
    if (!applyCommitted(server, io)) return;
    const states = takeReadStates(raft);
    if (states.length > 0) readsConfirmed(server, io, states);
    if (server.writing !== undefined || !hasReady(raft)) {
      // Answering reads may have produced new proposals.
      sendEarly(server, io);
      break;
    }
    const ready = takeReady(raft);
    if (ready.messages.length > 0) sendMessages(server, io, ready.messages);
    if (ready.write !== undefined) startWrite(server, io, ready.write, ready.messagesAfterPersist);
    else finishWrite(server, io, ready.messagesAfterPersist);
  } while (hasReady(raft));
  // While the disk hangs messages pile up. Raft tolerates message loss, so the oldest are dropped.
  if (raft.outbox.length > 2 * MAX_HELD_MESSAGES) raft.outbox.splice(0, MAX_HELD_MESSAGES);
  writeCommit(server.disk.wal, raft.log);
  if (raft.lead !== server.knownLead) leadChanged(server, io);
  if (raft.notes.length > 0) logNotes(server, io);
}

/** A leader sends messages without waiting for its own disk, unless the write has taken longer than a heartbeat interval. */
function sendEarly(server: Server, io: Io): void {
  const { raft, writing } = server;
  if (raft.outbox.length === 0 || raft.role !== 'leader' || raft.persistedTerm !== raft.term) return;
  if (writing !== undefined && io.now - writing.sinceUs > server.config.heartbeatUs) return;
  const messages = raft.outbox;
  raft.outbox = [];
  sendMessages(server, io, messages);
}

function startWrite(server: Server, io: Io, write: RaftWrite, after: readonly RaftMessage[]): void {
  const id = server.nextWrite++;
  server.writing = { id, write, after, sinceUs: io.now };
  if (io.diskIsFull()) {
    zap(io, 'fatal', 'etcdserver/raft.go:233', 'failed to save Raft hard state and entries', {
      error: 'write /var/lib/etcd/member/wal: no space left on device',
    });
    io.exit(1);
    return;
  }
  io.fsync(server.config.dataDir, id);
}

/** Called when the fsync is done. */
export function written(server: Server, io: Io, id: unknown): void {
  const { writing, disk, raft } = server;
  if (writing === undefined || writing.id !== id) return;
  server.writing = undefined;
  const tookUs = countFsync(server, io.now - writing.sinceUs);
  if (tookUs > 1_000_000) {
    zap(io, 'warn', 'wal/wal.go:829', 'slow fdatasync', {
      took: `${tookUs / 1_000_000}s`,
      'expected-duration': '1s',
    });
  }
  writeRaftDisk(disk.wal, writing.write);
  const { snapshot } = writing.write;
  if (snapshot !== undefined) installSnapshot(server, io, snapshot.data as Store, snapshot.index, snapshot.term);
  persisted(raft, writing.write);
  finishWrite(server, io, writing.after);
  advance(server, io);
}

function finishWrite(server: Server, io: Io, after: readonly RaftMessage[]): void {
  if (after.length === 0) return;
  const { raft } = server;
  const own: RaftMessage[] = [];
  const others: RaftMessage[] = [];
  for (const message of after) (message.to === raft.id ? own : others).push(message);
  if (others.length > 0) sendMessages(server, io, others);
  for (const message of own) stepRaft(raft, message, io.now);
}

/** Replaces the whole store with the leader's snapshot. Watches continue from the history in the new store. */
function installSnapshot(server: Server, io: Io, store: Store, index: number, term: number): void {
  const before = server.disk.store.mvcc.revision;
  server.disk.store = store;
  store.appliedIndex = index;
  store.appliedTerm = term;
  zap(io, 'info', 'etcdserver/server.go:1042', 'applied snapshot', { 'incoming-leader-snapshot-index': index });
  io.note(`Restored the leader's snapshot as of raft index ${index}`);
  unsyncAll(server.hub, before, store.mvcc);
  syncWatchers(server, io);
  updatePeers(server, io);
}

/** @returns false when the member has panicked */
function applyCommitted(server: Server, io: Io): boolean {
  const { raft, config } = server;
  let moved = false;
  for (let entry = nextCommitted(raft); entry !== undefined; entry = nextCommitted(raft)) {
    const { store } = server.disk;
    if (entry.type === 'ConfChange') {
      if (!applyChange(server, io, entry)) return false;
    } else if (entry.data !== undefined) applyProposal(server, io, entry.data as Proposal, entry.index);
    store.appliedIndex = entry.index;
    store.appliedTerm = entry.term;
    applied(raft, entry.index);
    moved = true;
  }
  if (!moved) return true;
  if (server.behind.length > 0) {
    const { behind } = server;
    server.behind = [];
    for (const request of behind) io.raise({ type: 'REQUEST', ...request });
  }
  const { confirmed } = server.reads;
  while (confirmed[0] !== undefined && confirmed[0].index <= raft.log.applied) {
    for (const read of confirmed.shift()!.reads) answerRead(server, io, read);
  }
  if (raft.log.applied - raft.log.offset > config.snapshotCount + config.snapshotCatchUpEntries) {
    const index = raft.log.applied - config.snapshotCatchUpEntries;
    compactRaftDisk(server.disk.wal, index, termAt(raft.log, index));
    compactLog(raft.log, index);
    zap(io, 'info', 'etcdserver/server.go:2163', 'compacted Raft logs', { 'compact-index': index });
  }
  return true;
}

function applyProposal(server: Server, io: Io, proposal: Proposal, index: number): void {
  const { store, memberId } = server.disk;
  const outcome = applyMutation(store, proposal.mutation, {
    header: headerFor(server),
    nowUs: io.now,
    electionTimeoutUs: server.config.electionTimeoutUs,
    index,
    who: proposal.who,
  });
  if (store.auth.enabled || server.tokens.size > 0) authApplied(server, io, proposal.mutation, outcome);
  if (outcome.ok && outcome.changes.length > 0) {
    if (server.raft.role === 'leader') noteChanges(io, outcome.changes);
    notifyWatchers(server, io, outcome.changes);
  }
  if (proposal.mutation.method === 'LeaseGrant') armExpiry(server, io);
  if (proposal.mutation.method === 'ClusterVersionSet' || proposal.mutation.method === 'DowngradeInfoSet')
    armVersions(io);
  else if (proposal.mutation.method === 'LeaseCheckpoint') armCheckpoints(server, io);
  if (proposal.origin !== memberId) return;
  const pending = server.pending.get(proposal.request);
  if (pending === undefined) return;
  server.pending.delete(proposal.request);
  settle(server, io, pending, outcome);
}

/** Adds the committed change to the event trace. Only the leader does this, so that it appears once. */
function noteChanges(io: Io, changes: readonly StoredKeyValue[]): void {
  const { key, version, modRevision } = changes[0]!;
  const more = changes.length > 1 ? ` and ${changes.length - 1} more` : '';
  io.note(`Revision ${modRevision}: ${version === 0 ? 'delete' : 'put'} ${key}${more}`);
}

function notifyWatchers(server: Server, io: Io, changes: readonly StoredKeyValue[]): void {
  const deliveries: readonly Delivery[] = notify(server.hub, server.disk.store.mvcc, changes);
  for (const delivery of deliveries) deliver(server, io, delivery);
}

function settle(server: Server, io: Io, pending: Pending, outcome: ApplyResult): void {
  if (pending.work.kind === 'mutation' && pending.work.mutation.method === 'ClusterMemberAttrSet') {
    becomeReady(server, io);
  }
  if (outcome.ok) answer(io, pending.call, outcome.body);
  else refuse(io, pending.call, outcome.error);
}

/** The member has published its name to the cluster: from now on it serves clients. */
function becomeReady(server: Server, io: Io): void {
  if (server.ready) return;
  server.ready = true;
  zap(io, 'info', 'etcdserver/server.go:1809', 'published local member to cluster through raft', {
    'local-member-id': server.disk.memberId,
    'cluster-id': server.disk.clusterId,
  });
  zap(io, 'info', 'embed/serve.go:124', 'ready to serve client requests');
  io.note({ kind: 'etcdReady', member: server.config.name });
  const { early } = server;
  server.early = [];
  for (const request of early) io.raise({ type: 'REQUEST', ...request });
}

/** @returns false when the member has panicked. The entry stays in its log, so it panics again at every start. */
function applyChange(server: Server, io: Io, entry: RaftEntry): boolean {
  const change = entry.data as ConfChange;
  const details = change.context as MemberChange;
  const { disk, raft } = server;
  const { store } = disk;
  const error = confChangeError(store, change, details);
  if (error === undefined && removesAllVoters(raft, change)) {
    io.log('panic: removed all voters');
    io.note('Panicked: the last voting member was removed');
    io.exit(2);
    return false;
  }
  if (error === undefined) {
    const wasAlone = isAlone(server);
    applyMembership(store, change, details);
    applyConfChange(raft, change, io.now);
    if (wasAlone) armHeartbeat(server, io);
    store.voters = Object.freeze([...raft.voters]);
    store.learners = Object.freeze([...raft.learners]);
    zap(io, 'info', 'membership/cluster.go:421', memberChangeMessage(change, details), {
      'cluster-id': disk.clusterId,
      'local-member-id': disk.memberId,
      'member-id': change.id,
    });
    updatePeers(server, io);
  }
  if (details.origin === disk.memberId) {
    const pending = server.pending.get(details.request);
    server.pending.delete(details.request);
    if (pending !== undefined && error !== undefined) refuse(io, pending.call, error);
    else if (pending !== undefined) {
      const header = headerFor(server)(0);
      const member = store.members.get(change.id);
      const members = memberList(store);
      answer(io, pending.call, pending.method === 'MemberAdd' ? { header, member, members } : { header, members });
    }
  }
  if (change.kind === 'RemoveNode' && change.id === disk.memberId && error === undefined) {
    zap(io, 'warn', 'etcdserver/server.go:1163', 'server error', { error: REMOVED });
    zap(io, 'warn', 'etcdserver/server.go:1164', 'data-dir used by this member must be removed');
    io.note('This member has been removed from the cluster');
    io.setTimer('stop', 1_000_000, { type: 'STOP' });
  }
  return true;
}

function memberChangeMessage(change: ConfChange, details: MemberChange): string {
  if (change.kind === 'RemoveNode') return 'removed member';
  if (change.kind === 'UpdateNode') return 'updated member';
  return details.isPromote ? 'promote member' : 'added member';
}

function leadChanged(server: Server, io: Io): void {
  const { raft } = server;
  const before = server.knownLead;
  server.knownLead = raft.lead;
  if (raft.lead === NONE) {
    server.noLeadSinceUs = io.now;
    zap(io, 'info', 'etcdserver/zap_raft.go:77', `${raft.id} lost leader ${before} at term ${raft.term}`);
    io.setTimer('noLeader', 3 * server.config.electionTimeoutUs, { type: 'NO_LEADER' });
    return;
  }
  server.leadSinceUs = io.now;
  server.counts.leaderChanges++;
  io.clearTimer('noLeader');
  zap(
    io,
    'info',
    'etcdserver/zap_raft.go:77',
    `raft.node: ${raft.id} elected leader ${raft.lead} at term ${raft.term}`,
  );
  if (server.move?.target === raft.lead) {
    answer(io, server.move.call, { header: headerFor(server)(server.disk.store.mvcc.revision) });
    server.move = undefined;
  }
  if (!server.ready) publish(server, io);
  proposeWaiting(server, io);
  // Reads sent to the old leader are repeated with the new one.
  server.reads.waiting = [...server.reads.asked, ...server.reads.waiting];
  server.reads.asked = [];
  requestReadIndex(server, io);
  advance(server, io);
}

/** Publishes this member's name and client URLs to the cluster. */
function publish(server: Server, io: Io): void {
  armTimeouts(server, io);
  const { memberId } = server.disk;
  for (const pending of server.pending.values()) {
    if (pending.work.kind === 'mutation' && pending.work.mutation.method === 'ClusterMemberAttrSet') return;
  }
  const { name, advertiseClientUrls } = server.config;
  const clientUrls = Object.freeze([...advertiseClientUrls]);
  const mutation = Object.freeze({ method: 'ClusterMemberAttrSet', id: memberId, name, clientUrls } as const);
  server.pending.set(server.nextRequest++, {
    call: 0,
    method: 'Internal',
    startUs: io.now,
    work: { kind: 'mutation', mutation, sizeBytes: 64 },
    proposed: false,
  });
}

/** Learners count as peers. */
function isAlone({ raft }: Server): boolean {
  return raft.progress.size < 2;
}

/** A leader without peers has nobody to send heartbeats to, and is its own quorum. */
export function armHeartbeat(server: Server, io: Io): void {
  if (server.raft.role !== 'leader' || isAlone(server)) return;
  io.setTimer('heartbeat', server.config.heartbeatUs, { type: 'HEARTBEAT' });
}

export function leadershipGained(server: Server, io: Io): void {
  const { store } = server.disk;
  promote(store.leases, server.config.electionTimeoutUs, io.now);
  io.note({ kind: 'etcdBecameLeader', term: server.raft.term });
  armHeartbeat(server, io);
  armExpiry(server, io);
}

export function leadershipLost(server: Server, io: Io): void {
  demote(server.disk.store.leases);
  io.clearTimer('heartbeat');
  io.clearTimer('expiry');
  io.clearTimer('checkpoint');
  io.note({ kind: 'etcdLostLeadership', term: server.raft.term });
}

function logNotes(server: Server, io: Io): void {
  const { notes } = server.raft;
  server.raft.notes = [];
  for (const msg of notes) zap(io, 'info', 'etcdserver/zap_raft.go:77', msg, { logger: 'raft' });
}
