import { describe, expect, it } from 'vitest';
import { compactRaftDisk, writeCommit } from '../../../../src/sim/k8s/etcd/raft/disk.ts';
import { reportSnapshot, reportUnreachable } from '../../../../src/sim/k8s/etcd/raft/leader.ts';
import { lastIndex, RaftPanic } from '../../../../src/sim/k8s/etcd/raft/log.ts';
import {
  type ConfChange,
  type RaftEntry,
  type RaftMessage,
  raftMessage,
  rejection,
} from '../../../../src/sim/k8s/etcd/raft/message.ts';
import { MAX_INFLIGHT_MESSAGES } from '../../../../src/sim/k8s/etcd/raft/progress.ts';
import {
  applyConfChange,
  propose,
  readIndex,
  stepRaft,
  tickHeartbeat,
} from '../../../../src/sim/k8s/etcd/raft/raft.ts';
import {
  applied,
  hasReady,
  nextCommitted,
  persisted,
  takeReadStates,
  takeReady,
} from '../../../../src/sim/k8s/etcd/raft/ready.ts';
import {
  campaigning,
  diskWith,
  elected,
  entry,
  established,
  flush,
  following,
  type Member,
  NOW,
  receive,
  VOTERS,
} from './raft-member.ts';

/** From b, the leader of term 3. */
const append = (index: number, logTerm: number, entries: RaftEntry[], commit = 0) =>
  raftMessage('MsgApp', 'b', 'a', 3, index, logTerm, commit, 0, entries);
const ack = (from: string, index: number) => raftMessage('MsgAppResp', from, 'a', 4, index);
const alive = (from: string) => raftMessage('MsgHeartbeatResp', from, 'a', 4);
const change = (kind: ConfChange['kind'], id: string): ConfChange => ({ kind, id, context: undefined });
const termsOf = ({ disk }: Member) => disk.entries.map(({ term }) => term);

/** The indexes of the entries in each message to this member. */
function entriesTo(id: string, messages: readonly RaftMessage[]): number[][] {
  return messages.filter(({ to }) => to === id).map(({ entries }) => entries.map(({ index }) => index));
}

function proposed(leader: Member, sizeBytes = 1): RaftMessage[] {
  propose(leader.raft, 'Normal', 'x', sizeBytes);
  return flush(leader);
}

describe('a follower whose entries have the terms 1, 2, 2', () => {
  it.each<[string, RaftMessage, Partial<RaftMessage>, number[], number]>([
    ['appends after its last entry', append(3, 2, [entry(4, 3)], 4), { index: 4 }, [1, 2, 2, 3], 4],
    [
      'keeps what follows a repeated entry, but does not commit it',
      append(1, 1, [entry(2, 2)], 3),
      { index: 2 },
      [1, 2, 2],
      2,
    ],
    ['replaces a conflicting entry and all after it', append(1, 1, [entry(2, 3)]), { index: 2 }, [1, 3], 1],
    ['answers with its commit index if the leader is behind that', append(0, 0, []), { index: 1 }, [1, 2, 2], 1],
    [
      'rejects a gap',
      append(5, 3, [entry(6, 3)], 6),
      { reject: true, index: 5, rejectHint: 3, logTerm: 2 },
      [1, 2, 2],
      1,
    ],
    [
      'rejects another term, and skips its newer terms',
      append(3, 1, []),
      { reject: true, rejectHint: 1, logTerm: 1 },
      [1, 2, 2],
      1,
    ],
  ])('%s', (_, message, answer, terms, committed) => {
    const member = following(diskWith(1, 2, 2));
    expect(receive(member, message)).toMatchObject([{ type: 'MsgAppResp', reject: false, ...answer }]);
    expect([termsOf(member), member.raft.log.committed]).toEqual([terms, committed]);
  });

  it('panics at a commit index beyond its log, which means that it has lost data', () => {
    const member = following(diskWith(1, 2, 2));
    receive(member, raftMessage('MsgHeartbeat', 'b', 'a', 3, 0, 0, 3));
    expect(() => receive(member, raftMessage('MsgHeartbeat', 'b', 'a', 3, 0, 0, 4))).toThrow(RaftPanic);
  });

  it('neither applies nor commits on disk an entry that replaced another during a write', () => {
    const { raft, disk } = following(diskWith(1, 2, 2));
    stepRaft(raft, append(3, 2, [entry(4, 2)]), NOW);
    const { write } = takeReady(raft);
    stepRaft(raft, append(2, 2, [entry(3, 3), entry(4, 3)], 4), NOW);
    persisted(raft, write!);
    applied(raft, 2);
    writeCommit(disk, raft.log);
    expect([nextCommitted(raft), disk.commit]).toEqual([undefined, 2]);
    expect(takeReady(raft).write?.entries).toEqual([entry(3, 3), entry(4, 3)]);
  });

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
    expect(receive(member, message)).toMatchObject([{ type: 'MsgAppResp', reject: false }]);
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

describe('a leader', () => {
  it('sends one append at a time until a member has acknowledged one, and then does not wait', () => {
    const leader = established();
    const sent = [...proposed(leader), ...proposed(leader)];
    expect([entriesTo('b', sent), entriesTo('c', sent)]).toEqual([[[3], [4]], []]);
    expect(entriesTo('c', receive(leader, alive('c')))).toEqual([[2, 3, 4]]);
  });

  it('goes back to one append at a time for a member that it could not reach', () => {
    const leader = established();
    proposed(leader);
    reportUnreachable(leader.raft, 'b');
    expect(entriesTo('b', [...proposed(leader), ...proposed(leader)])).toEqual([[3, 4]]);
  });

  it('answers the heartbeat response of a member with entries only while it may lack some', () => {
    const leader = established();
    expect(receive(leader, alive('b'))).toEqual([]);
    expect(receive(leader, alive('x'))).toEqual([]);
    reportUnreachable(leader.raft, 'b');
    expect(entriesTo('b', receive(leader, alive('b')))).toEqual([[]]);
    receive(leader, ack('b', 2));
    expect(entriesTo('b', [...proposed(leader), ...proposed(leader)])).toEqual([[3], [4]]);
    expect(entriesTo('b', receive(leader, alive('b')))).toEqual([[]]);
  });

  it('fills an append up to the size limit, with at least one entry', () => {
    const leader = established();
    for (const sizeBytes of [32, 32, 1, 100, 1]) proposed(leader, sizeBytes);
    expect(entriesTo('c', receive(leader, ack('c', 2)))).toEqual([[3, 4], [5], [6], [7]]);
  });

  it('leaves at most 512 appends unacknowledged', () => {
    const leader = established();
    const sent = Array.from({ length: MAX_INFLIGHT_MESSAGES + 3 }, () => proposed(leader, 64)).flat();
    expect(entriesTo('b', sent)).toHaveLength(512);
    expect(entriesTo('b', receive(leader, alive('b')))).toEqual([[]]);
    expect(entriesTo('b', receive(leader, ack('b', 4)))).toEqual([[515], [516]]);
  });

  it('tells a member the commit index as soon as it has that entry, and never in a heartbeat before', () => {
    const leader = established();
    tickHeartbeat(leader.raft, NOW);
    expect(flush(leader)).toMatchObject([
      { to: 'b', commit: 2 },
      { to: 'c', commit: 0 },
    ]);
    expect(receive(leader, ack('c', 2))).toMatchObject([{ type: 'MsgApp', to: 'c', commit: 2 }]);
    expect(receive(leader, ack('c', 2))).toEqual([]);
    proposed(leader);
    receive(leader, ack('b', 3));
    expect(receive(leader, ack('c', 3))).toEqual([]);
  });

  it.each([
    ['at the end of a shorter log', 4, 3, 3, [[4, 5]]],
    ['before its own entries of newer terms', 4, 4, 1, [[2, 3, 4, 5]]],
    ['at the hint if that has no term', 4, 2, 0, [[3, 4, 5]]],
    ['nowhere after an outdated rejection', 3, 1, 1, []],
  ])('whose entries have the terms 1, 2, 3, 3, 4 continues %s', (_, index, hint, hintTerm, entries) => {
    const leader = elected(diskWith(1, 2, 3, 3));
    expect(entriesTo('b', receive(leader, rejection('MsgAppResp', 'b', 'a', 4, index, hint, hintTerm)))).toEqual(
      entries,
    );
  });

  it('repeats lost entries after a rejection, unless the member has acknowledged that index', () => {
    const leader = established();
    proposed(leader);
    proposed(leader);
    const rejected = (index: number) =>
      entriesTo('b', receive(leader, rejection('MsgAppResp', 'b', 'a', 4, index, 2, 4)));
    expect([rejected(2), rejected(3), entriesTo('b', proposed(leader)), rejected(2)]).toEqual([[], [[3, 4]], [], []]);
  });

  it('commits nothing that is not on its own disk, and does not count learners', () => {
    const leader = established({ learners: ['d'] });
    proposed(leader);
    receive(leader, ack('d', 3));
    expect(leader.raft.log.committed).toBe(2);
    propose(leader.raft, 'Normal', 'x', 1);
    for (const id of ['b', 'c']) stepRaft(leader.raft, ack(id, 4), NOW);
    expect(leader.raft.log.committed).toBe(3);
    flush(leader);
    expect(leader.raft.log.committed).toBe(4);
  });

  it('that is the only voter answers a waiting read when it has committed in its term', () => {
    const leader = campaigning(diskWith(1), { voters: ['a'] });
    readIndex(leader.raft, 77, NOW);
    expect(takeReadStates(leader.raft)).toEqual([]);
    flush(leader);
    expect(takeReadStates(leader.raft)).toEqual([{ index: 2, context: 77 }]);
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

  it('ignores the late report of a snapshot that c has acknowledged', () => {
    const leader = sendingSnapshot();
    receive(leader, ack('c', 5));
    reportSnapshot(leader.raft, 'c', true);
    expect(entriesTo('c', proposed(leader))).toEqual([[7]]);
  });
});

describe('a change of members', () => {
  it('becomes an empty entry until the one before it is applied', () => {
    const { raft } = established();
    const add = (id: string) => propose(raft, 'ConfChange', change('AddNode', id), 1);
    expect([add('d'), add('e')]).toEqual(['appended', 'dropped']);
    expect(raft.log.entries.at(-1)).toMatchObject({ type: 'Normal', data: undefined });
    expect(propose(raft, 'Normal', 'x', 1)).toBe('appended');
    applied(raft, 3);
    expect(add('e')).toBe('appended');
  });

  it.each<[ConfChange['kind'], string, string, string]>([
    ['AddNode', 'd', 'abcd', 'e'],
    ['AddLearnerNode', 'f', 'abc', 'def'],
    ['AddLearnerNode', 'b', 'abc', 'de'],
    ['RemoveNode', 'b', 'ac', 'de'],
    ['RemoveNode', 'd', 'abc', 'e'],
    ['UpdateNode', 'b', 'abc', 'de'],
  ])('%s %s leaves the voters %s and the learners %s', (kind, id, voters, learners) => {
    const member = following(diskWith(1), { learners: ['d', 'e'] });
    applyConfChange(member.raft, change(kind, id), NOW);
    expect(member.raft).toMatchObject({ voters: [...voters], learners: [...learners] });
    expect(flush(member)).toEqual([]);
  });

  it('commits what the smaller cluster has a majority for', () => {
    const leader = established({ voters: ['a', 'b'] });
    proposed(leader);
    expect(leader.raft.log.committed).toBe(2);
    applyConfChange(leader.raft, change('RemoveNode', 'b'), NOW);
    expect(leader.raft.log.committed).toBe(3);
  });

  it('makes the leader write to a new member at once', () => {
    const leader = established();
    applyConfChange(leader.raft, change('AddLearnerNode', 'd'), NOW);
    expect(flush(leader)).toMatchObject([{ type: 'MsgApp', to: 'd' }]);
  });

  it('that removes the leader leaves it no say in proposals, commits and reads', () => {
    const leader = established({ voters: ['a', 'b'] });
    const { raft } = leader;
    proposed(leader);
    applyConfChange(raft, change('RemoveNode', 'a'), NOW);
    readIndex(raft, 77, NOW);
    expect([propose(raft, 'Normal', 'x', 1), raft.log.committed, takeReadStates(raft)]).toEqual(['dropped', 2, []]);
    receive(leader, ack('b', 3));
    expect([raft.log.committed, lastIndex(raft.log)]).toEqual([3, 3]);
  });
});
