import { describe, expect, it } from 'vitest';
import { etcdErrors } from '../../../../src/sim/k8s/api/protocols/etcd.ts';
import { campaignIfAllowed } from '../../../../src/sim/k8s/etcd/raft/election.ts';
import { NONE, type RaftMessageType, raftMessage, rejection } from '../../../../src/sim/k8s/etcd/raft/message.ts';
import {
  applyConfChange,
  electionDeadlineUs,
  propose,
  readIndex,
  removesAllVoters,
  stepRaft,
  tickElection,
  tickHeartbeat,
  transferLeader,
} from '../../../../src/sim/k8s/etcd/raft/raft.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import {
  campaigning,
  diskWith,
  elected,
  entry,
  established,
  flush,
  following,
  NOW,
  receive,
  start,
} from './raft-member.ts';

describe('a follower', () => {
  it('campaigns after a random time between one and two election timeouts', () => {
    const { raft } = following(diskWith(1));
    const deadlineUs = electionDeadlineUs(raft);
    expect(Math.floor((deadlineUs - NOW) / SECOND)).toBe(1);
    tickElection(raft, deadlineUs - 1);
    expect(raft.role).toBe('follower');
    tickElection(raft, deadlineUs);
    expect(raft).toMatchObject({ role: 'candidate', term: 4, vote: 'a' });
  });

  it.each([
    ['a learner', { voters: ['b', 'c'], learners: ['a'] }],
    ['no member', { voters: ['b', 'c'] }],
  ])('never campaigns as %s', (_, setup) => {
    const member = campaigning(diskWith(1), setup);
    receive(member, raftMessage('MsgTimeoutNow', 'b', 'a', 3));
    expect(member.raft).toMatchObject({ role: 'follower', term: 3 });
  });

  it.each([
    ['ConfChange', 2, 'follower'],
    ['ConfChange', 1, 'candidate'],
    ['Normal', 2, 'candidate'],
  ] as const)(
    'with an unapplied %s as entry 2, and the commit index %i, becomes %s at its timeout',
    (type, commit, role) => {
      const disk = { ...diskWith(), commit, entries: [entry(1, 1), { ...entry(2, 1), type }] };
      expect(campaigning(disk).raft.role).toBe(role);
    },
  );

  it('does not campaign before it has installed a snapshot', () => {
    const { raft } = start(diskWith(1));
    const snapshot = { index: 9, term: 3, voters: raft.voters, learners: [], data: undefined };
    stepRaft(raft, { ...raftMessage('MsgSnap', 'b', 'a', 3), snapshot }, NOW);
    tickElection(raft, 2 * NOW);
    expect(raft.role).toBe('follower');
  });

  it.each([
    { afterUs: SECOND - 1, checkQuorum: true, transfer: 0, term: 3 },
    { afterUs: SECOND, checkQuorum: true, transfer: 0, term: 4 },
    { afterUs: 0, checkQuorum: true, transfer: 1, term: 4 },
    { afterUs: 0, checkQuorum: false, transfer: 0, term: 4 },
  ])('ignores candidates while it hears from its leader: %j', ({ afterUs, checkQuorum, transfer, term }) => {
    const member = following(diskWith(1), { checkQuorum });
    const answers = receive(member, raftMessage('MsgVote', 'c', 'a', 4, 1, 1, 0, transfer), NOW + afterUs);
    expect(answers).toMatchObject(term === 4 ? [{ reject: false }] : []);
    expect(member.raft).toMatchObject({ term, lead: term === 4 ? NONE : 'b' });
  });

  it.each<[RaftMessageType, number, boolean]>([
    ['MsgVote', 3, true],
    ['MsgPreVote', 2, true],
    ['MsgPreVote', 3, true],
    ['MsgPreVote', 4, false],
  ])(
    'whose leader of term 3 is silent rejects a %s of term %i: %s, and keeps its term and vote',
    (type, term, reject) => {
      const member = following(diskWith(1));
      const answers = receive(member, raftMessage(type, 'c', 'a', term, 1, 1), 2 * NOW);
      expect(answers).toMatchObject([{ type: `${type}Resp`, reject, term: reject ? 3 : 4 }]);
      expect(member.raft).toMatchObject({ term: 3, vote: NONE, lastHeardUs: NOW });
    },
  );

  it('repeats its vote for the same candidate, whose answer may have been lost, and for no other', () => {
    const member = start(diskWith(1));
    const answers = [...'bbc'].flatMap((from) => receive(member, raftMessage('MsgVote', from, 'a', 4, 1, 1)));
    expect(answers.map(({ reject }) => reject)).toEqual([false, false, true]);
  });

  it.each<[RaftMessageType, boolean, boolean, boolean]>([
    ['MsgApp', true, false, true],
    ['MsgHeartbeat', false, true, true],
    ['MsgHeartbeat', false, false, false],
    ['MsgVote', true, true, false],
  ])('answers an old %s with its term (checkQuorum %s, preVote %s): %s', (type, checkQuorum, preVote, answers) => {
    const member = following(diskWith(1), { checkQuorum, preVote });
    expect(receive(member, raftMessage(type, 'c', 'a', 2))).toMatchObject(
      answers ? [{ type: 'MsgAppResp', term: 3 }] : [],
    );
    expect(member.raft.lead).toBe('b');
  });

  it('forwards proposals, reads and transfers to its leader, and drops them without one', () => {
    const forwarded = (member: ReturnType<typeof start>) => {
      const result = propose(member.raft, 'Normal', 'x', 1);
      readIndex(member.raft, 1, NOW);
      const sent = receive(member, raftMessage('MsgTransferLeader', 'c', 'a', 0));
      return [result, ...sent.map(({ type, to }) => `${type} ${to}`)];
    };
    expect(forwarded(following(diskWith(1)))).toEqual([
      'forwarded',
      'MsgProp b',
      'MsgReadIndex b',
      'MsgTransferLeader b',
    ]);
    expect(forwarded(start(diskWith(1)))).toEqual(['dropped']);
    expect(forwarded(campaigning(diskWith(1)))).toEqual(['dropped']);
  });
});

describe('a candidate', () => {
  it.each([
    ['+b', 'candidate'],
    ['+b +c', 'leader'],
    ['+b +b', 'candidate'],
    ['+b +f', 'candidate'],
    ['-b +b +c', 'candidate'],
    ['-b -c', 'candidate'],
    ['-b -c +d +e', 'leader'],
    ['-b -c -d', 'follower'],
  ])('among five voters and the learner f becomes, after the votes %s, %s', (votes, role) => {
    const member = campaigning(diskWith(1), { voters: [...'abcde'], learners: ['f'] });
    for (const [sign, id = ''] of votes.split(' ')) {
      receive(member, (sign === '+' ? raftMessage : rejection)('MsgVoteResp', id, 'a', 4));
    }
    expect(member.raft).toMatchObject({ role, term: 4 });
  });

  it('raises its term only after a majority has granted its pre-vote, which is no vote', () => {
    const member = campaigning(diskWith(1), { preVote: true });
    expect(member.raft).toMatchObject({ role: 'preCandidate', term: 3, vote: NONE });
    const sent = receive(member, raftMessage('MsgPreVoteResp', 'b', 'a', 4));
    expect(sent).toMatchObject(['b', 'c'].map((to) => ({ type: 'MsgVote', to, term: 4, context: 0 })));
    receive(member, raftMessage('MsgPreVoteResp', 'c', 'a', 4));
    expect(member.raft).toMatchObject({ role: 'candidate', term: 4 });
  });

  it('takes the newer term of a member that rejects its pre-vote', () => {
    const member = campaigning(diskWith(1), { preVote: true });
    receive(member, rejection('MsgPreVoteResp', 'b', 'a', 7));
    expect(member.raft).toMatchObject({ role: 'follower', term: 7, lead: NONE });
  });

  it.each<RaftMessageType>(['MsgApp', 'MsgHeartbeat', 'MsgSnap'])('follows the member that sends it a %s', (type) => {
    for (const term of [4, 5]) {
      const member = campaigning(diskWith(1));
      receive(member, raftMessage(type, 'c', 'a', term));
      expect(member.raft).toMatchObject({ role: 'follower', term, lead: 'c' });
    }
  });
});

describe('a leader', () => {
  it.each([
    ['b', true, 'leader'],
    ['d', true, 'follower'],
    ['d', false, 'leader'],
  ])(
    'that hears only from %s, with the learner d and checkQuorum %s, is %s an election timeout later',
    (from, checkQuorum, role) => {
      const leader = established({ learners: ['d'], checkQuorum });
      tickHeartbeat(leader.raft, NOW + SECOND);
      receive(leader, raftMessage('MsgHeartbeatResp', from, 'a', 4));
      tickHeartbeat(leader.raft, NOW + 2 * SECOND - 1);
      expect(flush(leader).map(({ to }) => to)).toEqual(['b', 'c', 'd']);
      tickHeartbeat(leader.raft, NOW + 2 * SECOND);
      expect(leader.raft.role).toBe(role);
      tickHeartbeat(leader.raft, NOW + 2 * SECOND + 1);
      expect(flush(leader)).toHaveLength(role === 'leader' ? 6 : 0);
    },
  );

  it('starts no election', () => {
    const { raft } = established();
    tickElection(raft, 2 * NOW);
    campaignIfAllowed(raft, 'transfer');
    expect(raft).toMatchObject({ role: 'leader', term: 4, lastHeardUs: NOW });
  });
});

describe('a change of members leaves no voter', () => {
  it.each([
    ['RemoveNode', 'a', 'a', true],
    ['RemoveNode', 'd', 'a', false],
    ['RemoveNode', 'a', 'ab', false],
    ['UpdateNode', 'a', 'a', false],
  ] as const)('with %s %s among the voters %s: %s', (kind, id, voters, isLast) => {
    const { raft } = start(diskWith(1), { voters: [...voters], learners: ['d'] });
    expect(removesAllVoters(raft, { kind, id, context: undefined })).toBe(isLast);
  });
});

describe('a transfer of leadership', () => {
  const askedBy = (id: string) => raftMessage('MsgTransferLeader', id, 'a', 0);

  it('tells a member that has the whole log to campaign, once', () => {
    const leader = established();
    expect(receive(leader, askedBy('b'))).toMatchObject([{ type: 'MsgTimeoutNow', to: 'b' }]);
    expect(receive(leader, askedBy('b'))).toEqual([]);
  });

  it('waits until the member has caught up', () => {
    const leader = elected(diskWith(1, 2));
    const isTold = (id: string, index: number) =>
      receive(leader, raftMessage('MsgAppResp', id, 'a', 4, index)).some(({ type }) => type === 'MsgTimeoutNow');
    expect(receive(leader, askedBy('c'))).toEqual([]);
    expect([isTold('b', 3), isTold('c', 2), isTold('c', 3)]).toEqual([false, false, true]);
  });

  it('skips the pre-vote, and asks the voters to ignore their leader', () => {
    const member = following(diskWith(1), { preVote: true });
    const vote = { type: 'MsgVote', term: 4, context: 1 };
    expect(receive(member, raftMessage('MsgTimeoutNow', 'b', 'a', 3))).toMatchObject([vote, vote]);
  });

  it.each(['a', 'd', 'x'])('does not begin for %s: the leader, a learner or a stranger', (id) => {
    const leader = established({ learners: ['d'] });
    expect(receive(leader, askedBy(id))).toEqual([]);
    expect(propose(leader.raft, 'Normal', 'x', 1)).toBe('appended');
  });

  it('is refused for a learner, and on a follower', () => {
    expect(transferLeader(established({ learners: ['d'] }).raft, 'd', NOW)).toBe(etcdErrors.badLeaderTransferee);
    expect(transferLeader(following(diskWith(1)).raft, 'c', NOW)).toBe(etcdErrors.notLeader);
  });

  it('drops proposals until it is given up after an election timeout', () => {
    const { raft } = established();
    transferLeader(raft, 'c', NOW);
    expect(propose(raft, 'Normal', 'x', 1)).toBe('dropped');
    tickHeartbeat(raft, NOW + SECOND);
    expect(propose(raft, 'Normal', 'x', 1)).toBe('appended');
  });

  it.each([
    ['c', 'appended'],
    ['b', 'dropped'],
  ])('to c ends only if c is removed: after removing %s a proposal is %s', (id, result) => {
    const { raft } = established();
    transferLeader(raft, 'c', NOW);
    applyConfChange(raft, { kind: 'RemoveNode', id, context: undefined }, NOW);
    expect(propose(raft, 'Normal', 'x', 1)).toBe(result);
  });
});
