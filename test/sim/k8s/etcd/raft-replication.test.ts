import { describe, expect, it } from 'vitest';
import { writeCommit } from '../../../../src/sim/k8s/etcd/raft/disk.ts';
import { reportUnreachable } from '../../../../src/sim/k8s/etcd/raft/leader.ts';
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
  nextCommitted,
  persisted,
  takeReadStates,
  takeReady,
} from '../../../../src/sim/k8s/etcd/raft/ready.ts';
import {
  ack,
  alive,
  campaigning,
  diskWith,
  elected,
  entriesTo,
  entry,
  established,
  flush,
  following,
  NOW,
  proposed,
  receive,
  termsOf,
} from './raft-member.ts';

/** From b, the leader of term 3. */
const append = (index: number, logTerm: number, entries: RaftEntry[], commit = 0) =>
  raftMessage('MsgApp', 'b', 'a', 3, index, logTerm, commit, 0, entries);
const change = (kind: ConfChange['kind'], id: string): ConfChange => ({ kind, id, context: undefined });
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

  it('does not take a delayed, older acknowledgement as a sign that it reaches the member again', () => {
    const leader = established();
    reportUnreachable(leader.raft, 'b');
    receive(leader, ack('b', 1));
    expect(entriesTo('b', [...proposed(leader), ...proposed(leader)])).toEqual([[3]]);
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

  it('that is the only voter answers a waiting read once, when it has committed in its term', () => {
    const leader = campaigning(diskWith(1), { voters: ['a'] });
    readIndex(leader.raft, 77, NOW);
    expect(takeReadStates(leader.raft)).toEqual([]);
    flush(leader);
    expect(takeReadStates(leader.raft)).toEqual([{ index: 2, context: 77 }]);
    expect(takeReadStates(leader.raft)).toEqual([]);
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
