/** The rules that make raft safe, each on one member whose messages the test writes. */
import { describe, expect, it } from 'vitest';
import { checkRaft, createRaftChecker } from '../../../../src/sim/k8s/etcd/raft/invariants.ts';
import { type RaftMessage, raftMessage } from '../../../../src/sim/k8s/etcd/raft/message.ts';
import { readIndex, stepRaft } from '../../../../src/sim/k8s/etcd/raft/raft.ts';
import { takeReadStates, takeReady } from '../../../../src/sim/k8s/etcd/raft/ready.ts';
import { diskWith, elected, flush, type Member, NOW, receive, start, VOTERS as voters } from './raft-member.ts';

/** Whether the member votes in term 4 for a candidate whose log ends with this entry. */
function votesFor(member: Member, candidate: string, last: { index: number; term: number }): boolean {
  const answers = receive(member, raftMessage('MsgVote', candidate, 'a', 4, last.index, last.term));
  expect(answers).toMatchObject([{ type: 'MsgVoteResp', to: candidate }]);
  return !answers[0]!.reject;
}

describe('a member whose log ends with entry 3 of term 2', () => {
  const candidates = [
    { log: 'longer, with an older term', index: 9, term: 1, gets: false },
    { log: 'shorter, with a newer term', index: 2, term: 3, gets: true },
    { log: 'shorter, with the same term', index: 2, term: 2, gets: false },
    { log: 'equal', index: 3, term: 2, gets: true },
    { log: 'longer, with the same term', index: 4, term: 2, gets: true },
  ];

  it.each(candidates)('votes for a log that is $log: $gets', (last) => {
    expect(votesFor(start(diskWith(1, 2, 2)), 'b', last)).toBe(last.gets);
  });

  it.each(candidates)('keeps R8 by voting for a log that is $log: $gets', ({ index, term, gets }) => {
    const voter = start({ ...diskWith(1, 2, 2), vote: 'b' });
    const candidate = start(
      { ...diskWith(1, ...Array.from({ length: index - 1 }, () => term)), vote: 'b' },
      { id: 'b' },
    );
    const views = [voter, candidate].map((each) => ({ ...each, id: each.raft.id, applied: 1, voters, incarnation: 1 }));
    expect(checkRaft(createRaftChecker(), views)).toEqual(gets ? [] : [expect.stringMatching(/^R8:/)]);
  });
});

describe('a vote', () => {
  const last = { index: 1, term: 1 };

  it('is sent only after it is written, even if the term is on disk already', () => {
    const { raft } = start({ ...diskWith(1), term: 4 });
    stepRaft(raft, raftMessage('MsgVote', 'b', 'a', 4, last.index, last.term), NOW);
    expect(takeReady(raft)).toMatchObject({
      messages: [],
      write: { term: 4, vote: 'b' },
      messagesAfterPersist: [{ type: 'MsgVoteResp', to: 'b', reject: false }],
    });
  });

  it('survives a restart, so that no other candidate gets one in that term', () => {
    const disk = diskWith(1);
    expect(votesFor(start(disk), 'b', last)).toBe(true);
    expect(votesFor(start(disk), 'c', last)).toBe(false);
    expect(votesFor(start(disk), 'b', last)).toBe(true);
  });
});

describe('a leader', () => {
  it("commits an older term's entry only together with one of its own, although a majority has it", () => {
    const leader = elected(diskWith(1, 2));
    for (const id of ['b', 'c']) receive(leader, raftMessage('MsgAppResp', id, 'a', 4, 2));
    expect(leader.raft.log.committed).toBe(1);
    receive(leader, raftMessage('MsgAppResp', 'b', 'a', 4, 3));
    expect(leader.raft.log.committed).toBe(3);
  });

  /** A leader that has committed entry 2, and the answer of b to the heartbeat for a read. */
  function reading(): { leader: Member; confirmation: RaftMessage } {
    const leader = elected(diskWith(1));
    receive(leader, raftMessage('MsgAppResp', 'b', 'a', 4, 2));
    readIndex(leader.raft, 77, NOW);
    const { context } = flush(leader).find(({ type }) => type === 'MsgHeartbeat')!;
    return { leader, confirmation: raftMessage('MsgHeartbeatResp', 'b', 'a', 4, 0, 0, 0, context) };
  }

  it('answers a read only after a majority has confirmed that it still leads', () => {
    const { leader, confirmation } = reading();
    // The answer to a heartbeat from before the read proves nothing.
    receive(leader, raftMessage('MsgHeartbeatResp', 'b', 'a', 4));
    expect(takeReadStates(leader.raft)).toEqual([]);
    receive(leader, confirmation);
    expect(takeReadStates(leader.raft)).toEqual([{ index: 2, context: 77 }]);
  });

  it('drops a waiting read when it learns that it is deposed', () => {
    const { leader, confirmation } = reading();
    receive(leader, raftMessage('MsgAppResp', 'c', 'a', 5));
    receive(leader, confirmation);
    expect(leader.raft.role).toBe('follower');
    expect(takeReadStates(leader.raft)).toEqual([]);
  });

  it('holds a read back until it has committed an entry of its own term', () => {
    const leader = elected(diskWith(1, 2));
    readIndex(leader.raft, 77, NOW);
    expect(flush(leader)).toEqual([]);
    const sent = receive(leader, raftMessage('MsgAppResp', 'b', 'a', 4, 3));
    const { context } = sent.find(({ type }) => type === 'MsgHeartbeat')!;
    receive(leader, raftMessage('MsgHeartbeatResp', 'b', 'a', 4, 0, 0, 0, context));
    expect(takeReadStates(leader.raft)).toEqual([{ index: 3, context: 77 }]);
  });
});
