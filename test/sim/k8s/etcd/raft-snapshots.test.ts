/** Snapshots, which replace the entries that a leader has compacted. */
import { describe, expect, it } from 'vitest';
import { compactRaftDisk } from '../../../../src/sim/k8s/etcd/raft/disk.ts';
import { reportSnapshot, reportUnreachable } from '../../../../src/sim/k8s/etcd/raft/leader.ts';
import { type RaftMessage, raftMessage, rejection } from '../../../../src/sim/k8s/etcd/raft/message.ts';
import { stepRaft } from '../../../../src/sim/k8s/etcd/raft/raft.ts';
import { hasReady, persisted, takeReady } from '../../../../src/sim/k8s/etcd/raft/ready.ts';
import {
  ack,
  alive,
  diskWith,
  elected,
  entriesTo,
  following,
  type Member,
  NOW,
  proposed,
  receive,
  termsOf,
  VOTERS,
} from './raft-member.ts';

describe('a follower whose entries have the terms 1, 2, 2', () => {
  const snapshotOf = (index: number, term: number, voters = VOTERS, learners: string[] = []): RaftMessage => ({
    ...raftMessage('MsgSnap', 'b', 'a', 3),
    snapshot: { index, term, voters, learners, data: undefined },
  });

  it.each<[string, RaftMessage, number, number[]]>([
    ['ignores a snapshot of what it has committed', snapshotOf(1, 3), 1, [1, 2, 2]],
    ['only commits if it has the last entry of a snapshot', snapshotOf(2, 2), 2, [1, 2, 2]],
    ['ignores a snapshot in which it is no member', snapshotOf(9, 3, ['b']), 1, [1, 2, 2]],
    ['replaces its log with a newer snapshot', snapshotOf(9, 3), 9, []],
    ['takes a snapshot as a learner too', snapshotOf(9, 3, ['b'], ['a']), 9, []],
  ])('%s', (_, message, committed, terms) => {
    const member = following(diskWith(1, 2, 2));
    expect(receive(member, message)).toMatchObject([{ type: 'MsgAppResp', reject: false, index: committed }]);
    expect([member.raft.log.committed, termsOf(member), hasReady(member.raft)]).toEqual([committed, terms, false]);
  });

  it('acknowledges a snapshot after it is written, and then writes a newer one that came meanwhile', () => {
    const { raft } = following(diskWith(1, 2, 2));
    stepRaft(raft, snapshotOf(9, 3), NOW);
    const first = takeReady(raft);
    expect(first).toMatchObject({
      messages: [],
      write: { snapshot: { index: 9 } },
      messagesAfterPersist: [{ index: 9 }],
    });
    stepRaft(raft, snapshotOf(12, 3), NOW);
    persisted(raft, first.write!);
    expect(raft.log.applied).toBe(9);
    expect(takeReady(raft).write?.snapshot?.index).toBe(12);
  });
});

describe('a leader that has compacted the entries which c needs', () => {
  /** The log begins after entry 5, and c has only entry 1. */
  function sendingSnapshot(): Member {
    const disk = { ...diskWith(1, 1, 1, 1, 1), commit: 5 };
    compactRaftDisk(disk, 5, 1);
    const leader = elected(disk);
    expect(receive(leader, rejection('MsgAppResp', 'c', 'a', 4, 5, 1, 1))).toMatchObject([
      { type: 'MsgSnap', index: 5 },
    ]);
    return leader;
  }

  it('sends it nothing else until it has installed the snapshot', () => {
    const leader = sendingSnapshot();
    reportUnreachable(leader.raft, 'c');
    const sent = [...proposed(leader), ...receive(leader, alive('c')), ...receive(leader, ack('c', 4))];
    expect(entriesTo('c', sent)).toEqual([]);
    expect(entriesTo('c', [...receive(leader, ack('c', 5)), ...proposed(leader)])).toEqual([[6, 7], [8]]);
  });

  it.each([
    [true, 'MsgApp'],
    [false, 'MsgSnap'],
  ])('continues at the next heartbeat, after the snapshot was delivered: %s, with a %s', (delivered, type) => {
    const leader = sendingSnapshot();
    reportSnapshot(leader.raft, 'c', delivered);
    expect(entriesTo('c', proposed(leader))).toEqual([]);
    expect(receive(leader, alive('c'))).toMatchObject([{ type, index: 5 }]);
  });

  it('sends no snapshot to a member that has not answered since the last quorum check', () => {
    const leader = sendingSnapshot();
    reportSnapshot(leader.raft, 'c', false);
    Object.assign(leader.raft.progress.get('c')!, { paused: false, recentActive: false });
    expect(entriesTo('c', proposed(leader))).toEqual([]);
  });

  it('ignores the late report of a snapshot that c has acknowledged', () => {
    const leader = sendingSnapshot();
    receive(leader, ack('c', 5));
    reportSnapshot(leader.raft, 'c', true);
    expect(entriesTo('c', proposed(leader))).toEqual([[7]]);
  });
});
