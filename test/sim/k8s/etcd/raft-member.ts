/** One raft member, called a, whose messages the test writes. */
import { expect } from 'vitest';
import { createRaftDisk, type RaftDisk, writeRaftDisk } from '../../../../src/sim/k8s/etcd/raft/disk.ts';
import { type RaftEntry, type RaftMessage, raftMessage } from '../../../../src/sim/k8s/etcd/raft/message.ts';
import { propose, restoreRaft, stepRaft, tickElection } from '../../../../src/sim/k8s/etcd/raft/raft.ts';
import { persisted, takeReady } from '../../../../src/sim/k8s/etcd/raft/ready.ts';
import { createRaftMemory, type RaftMemory, type RaftOptions } from '../../../../src/sim/k8s/etcd/raft/state.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';

export const VOTERS = ['a', 'b', 'c'];
export const NOW = 10 * SECOND;

export interface Member {
  readonly raft: RaftMemory;
  readonly disk: RaftDisk;
}

type Setup = Partial<RaftOptions & { voters: string[]; learners: string[] }>;

export function entry(index: number, term: number): RaftEntry {
  return { index, term, type: 'Normal', data: index, sizeBytes: 1 };
}

/** A disk in term 3 whose entries have these terms. Only the first is committed. */
export function diskWith(...terms: number[]): RaftDisk {
  return { ...createRaftDisk(), term: 3, commit: 1, entries: terms.map((term, i) => entry(i + 1, term)) };
}

export function start(disk: RaftDisk, { voters = VOTERS, learners = [], ...more }: Setup = {}): Member {
  const options = { electionTimeoutUs: SECOND, preVote: false, checkQuorum: true, maxMessageBytes: 64, seed: 1 };
  const raft = createRaftMemory({ id: 'a', ...options, ...more });
  restoreRaft(raft, { ...disk, applied: Math.max(1, disk.offset), voters, learners }, 0);
  return { raft, disk };
}

/** Does the server's duties. @returns the messages to other members */
export function flush({ raft, disk }: Member): RaftMessage[] {
  const { messages, write, messagesAfterPersist } = takeReady(raft);
  if (write !== undefined) {
    writeRaftDisk(disk, write);
    persisted(raft, write);
  }
  for (const message of messagesAfterPersist) if (message.to === raft.id) stepRaft(raft, message, NOW);
  return [...messages, ...messagesAfterPersist].filter(({ to }) => to !== raft.id);
}

export function receive(member: Member, message: RaftMessage, nowUs = NOW): RaftMessage[] {
  stepRaft(member.raft, message, nowUs);
  return flush(member);
}

/** The member after its election timeout. */
export function campaigning(disk: RaftDisk, setup?: Setup): Member {
  const member = start(disk, setup);
  tickElection(member.raft, NOW);
  flush(member);
  return member;
}

/** The new leader of term 4, which has appended its empty entry. */
export function elected(disk: RaftDisk, setup?: Setup): Member {
  const member = campaigning(disk, setup);
  receive(member, raftMessage('MsgVoteResp', 'b', 'a', 4));
  expect(member.raft.role).toBe('leader');
  return member;
}

/** The leader of term 4, whose entry 2 is committed, and which b has too. */
export function established(setup?: Setup): Member {
  const leader = elected(diskWith(1), setup);
  receive(leader, raftMessage('MsgAppResp', 'b', 'a', 4, 2));
  return leader;
}

/** A follower of b in term 3, which has just heard from it. */
export function following(disk: RaftDisk, setup?: Setup): Member {
  const member = start(disk, setup);
  receive(member, raftMessage('MsgHeartbeat', 'b', 'a', 3));
  return member;
}

export const ack = (from: string, index: number) => raftMessage('MsgAppResp', from, 'a', 4, index);
export const alive = (from: string) => raftMessage('MsgHeartbeatResp', from, 'a', 4);
export const termsOf = ({ disk }: Member) => disk.entries.map(({ term }) => term);

/** The indexes of the entries in each message to this member. */
export function entriesTo(id: string, messages: readonly RaftMessage[]): number[][] {
  return messages.filter(({ to }) => to === id).map(({ entries }) => entries.map(({ index }) => index));
}

export function proposed(leader: Member, sizeBytes = 1): RaftMessage[] {
  propose(leader.raft, 'Normal', 'x', sizeBytes);
  return flush(leader);
}
