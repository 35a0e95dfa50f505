import { describe, expect, it } from 'vitest';
import { createRaftDisk, writeCommit } from '../../../../src/sim/k8s/etcd/raft/disk.ts';
import { createRaftLog, maybeAppend, restoreLog } from '../../../../src/sim/k8s/etcd/raft/log.ts';
import { raftMessage } from '../../../../src/sim/k8s/etcd/raft/message.ts';
import { createProgress, maybeDecreaseTo } from '../../../../src/sim/k8s/etcd/raft/progress.ts';
import { readIndex, stepRaft, tickElection, transferLeader } from '../../../../src/sim/k8s/etcd/raft/raft.ts';
import {
  becomeCandidate,
  becomeLeader,
  createRaftMemory,
  setMembers,
} from '../../../../src/sim/k8s/etcd/raft/state.ts';
import { Cluster } from './raft-harness.ts';

const second = 1_000_000;

function settled(size: number, seed = 1): Cluster {
  const cluster = new Cluster(size, seed);
  cluster.run(5 * second);
  expect(cluster.broken).toEqual([]);
  expect(cluster.leader()).toBeDefined();
  return cluster;
}

describe('raft', () => {
  it('elects one leader and replicates to all members', () => {
    for (const size of [1, 2, 3, 4, 5]) {
      const cluster = settled(size);
      for (let i = 0; i < 100; i++) {
        cluster.propose(cluster.members[i % size]!, `write ${i}`);
        cluster.run(cluster.nowUs + 10_000);
      }
      cluster.run(cluster.nowUs + second);
      expect(cluster.broken).toEqual([]);
      for (const { db } of cluster.members) expect(db.data.slice(size)).toHaveLength(100);
    }
  });

  it('does not retry at once when a member rejects an index it has acknowledged', () => {
    const member = { ...createProgress(65, false), match: 64 };
    expect(maybeDecreaseTo(member, 64, 64)).toBe(false);
    expect(maybeDecreaseTo({ ...member, match: 60 }, 64, 62)).toBe(true);
  });

  it('sends at most 45 messages a second in an idle cluster of three', () => {
    const cluster = settled(3);
    const before = cluster.messages;
    cluster.run(cluster.nowUs + 10 * second);
    expect((cluster.messages - before) / 10).toBeLessThanOrEqual(45);
  });

  it('stops committing without a quorum and continues when it is back', () => {
    const cluster = settled(3);
    const leader = cluster.leader()!;
    const others = cluster.members.filter((member) => member !== leader);
    for (const member of others) cluster.crash(member);
    const { applied } = leader.db;
    cluster.propose(leader, 'lonely');
    cluster.run(cluster.nowUs + 5 * second);
    expect(leader.db.applied).toBe(applied);
    expect(leader.raft.role).not.toBe('leader');
    cluster.heal();
    cluster.run(cluster.nowUs + 10 * second);
    expect(cluster.leader()).toBeDefined();
    expect(cluster.broken).toEqual([]);
  });

  it('keeps the leader when a partitioned member comes back', () => {
    const cluster = settled(3);
    const leader = cluster.leader()!;
    const { term } = leader.raft;
    const lonely = cluster.members.find((member) => member !== leader)!;
    cluster.partition([lonely.raft.id]);
    cluster.run(cluster.nowUs + 20 * second);
    cluster.heal();
    cluster.run(cluster.nowUs + 5 * second);
    expect(cluster.leader()).toBe(leader);
    expect(leader.raft.term).toBe(term);
  });

  it('sends a snapshot to a member that is behind the compacted log', () => {
    const cluster = settled(3);
    const leader = cluster.leader()!;
    const laggard = cluster.members.find((member) => member !== leader)!;
    cluster.crash(laggard);
    for (let i = 0; i < 500; i++) {
      cluster.propose(leader, i);
      cluster.run(cluster.nowUs + 5_000);
    }
    cluster.heal();
    cluster.run(cluster.nowUs + 5 * second);
    expect(laggard.db.data).toEqual(leader.db.data);
    expect(laggard.disk.offset).toBeGreaterThan(300);
    expect(cluster.broken).toEqual([]);
  });

  it('adds a learner, promotes it, and removes a member', () => {
    const cluster = settled(3);
    const learner = cluster.addMember('b1', []);
    cluster.changeMembers(cluster.leader()!, { kind: 'AddLearnerNode', id: 'b1', context: undefined });
    cluster.run(cluster.nowUs + 2 * second);
    expect(learner.raft.learners).toEqual(['b1']);
    expect(learner.db.data).toEqual(cluster.leader()!.db.data);
    cluster.changeMembers(cluster.leader()!, { kind: 'AddNode', id: 'b1', context: undefined });
    cluster.run(cluster.nowUs + 2 * second);
    expect(learner.raft.voters).toEqual(['a1', 'a2', 'a3', 'b1']);
    const victim = cluster.leader()!;
    cluster.changeMembers(victim, { kind: 'RemoveNode', id: 'a1', context: undefined });
    cluster.run(cluster.nowUs + 100_000);
    cluster.crash(cluster.members[0]!);
    cluster.run(cluster.nowUs + 5 * second);
    expect(cluster.leader()!.raft.voters).toEqual(['a2', 'a3', 'b1']);
    expect(cluster.broken).toEqual([]);
  });

  it('transfers leadership on request', () => {
    const cluster = settled(3);
    const leader = cluster.leader()!;
    const target = cluster.members.find((member) => member !== leader)!;
    expect(transferLeader(leader.raft, 'nobody', cluster.nowUs)?.message).toBe('etcdserver: bad leader transferee');
    expect(transferLeader(target.raft, leader.raft.id, cluster.nowUs)?.message).toBe('etcdserver: not leader');
    expect(transferLeader(leader.raft, target.raft.id, cluster.nowUs)).toBeUndefined();
    cluster.afterStep(leader);
    cluster.run(cluster.nowUs + 200_000);
    expect(cluster.leader()).toBe(target);
  });

  it('serves linearizable reads on every member, never older than a completed write', () => {
    const cluster = settled(3);
    for (let i = 0; i < 60; i++) {
      cluster.propose(cluster.leader()!, i);
      cluster.run(cluster.nowUs + 3_000);
      cluster.read(cluster.members[i % 3]!, i + 1);
    }
    cluster.run(cluster.nowUs + second);
    expect(cluster.reads).toHaveLength(60);
    for (const read of cluster.reads) expect(read.index).toBeGreaterThanOrEqual(read.minimum);
  });
});

const entry = (index: number, term: number) => ({ index, term, type: 'Normal', data: term, sizeBytes: 1 }) as const;

const OPTIONS = {
  id: 'a1',
  electionTimeoutUs: second,
  preVote: true,
  checkQuorum: true,
  maxMessageBytes: 64,
  seed: 1,
} as const;

it('grants a vote before it knows that it is a member, once the leader has been silent for an election timeout', () => {
  const raft = createRaftMemory({ ...OPTIONS, id: 'a2' });
  stepRaft(raft, raftMessage('MsgHeartbeat', 'a1', 'a2', 2), 0);
  for (let seconds = 1; seconds < 10; seconds++) tickElection(raft, seconds * second);
  raft.afterPersist = [];
  stepRaft(raft, raftMessage('MsgPreVote', 'a1', 'a2', 3, 5, 2), 9 * second);
  expect(raft.afterPersist).toMatchObject([{ type: 'MsgPreVoteResp', to: 'a1', reject: false }]);
});

it('serves no read in a single-voter cluster until it has committed in its own term', () => {
  const raft = createRaftMemory(OPTIONS);
  setMembers(raft, ['a1'], []);
  raft.term = 1;
  // A previous leader, which is gone, had committed the second entry.
  maybeAppend(raft.log, 0, 0, [entry(1, 1), entry(2, 1)], 1);
  becomeCandidate(raft);
  becomeLeader(raft);
  readIndex(raft, 7, 0);
  expect(raft.readStates).toEqual([]);
  raft.log.stable = 3;
  stepRaft(raft, raftMessage('MsgAppResp', 'a1', 'a1', raft.term, 3), 0);
  expect(raft.readStates).toEqual([{ index: 3, context: 7 }]);
});

it('panics if a leader overwrites a committed entry', () => {
  const log = createRaftLog();
  maybeAppend(log, 0, 0, [entry(1, 1)], 1);
  expect(() => maybeAppend(log, 0, 0, [entry(1, 2)], 1)).toThrow(
    'entry 1 conflict with committed entry [committed(1)]',
  );
});

describe('the commit index on disk', () => {
  /** Two entries are on disk, the first is committed. */
  function written() {
    const disk = createRaftDisk();
    const log = createRaftLog();
    maybeAppend(log, 0, 0, [entry(1, 1), entry(2, 1)], 1);
    log.stable = 2;
    disk.entries.push(entry(1, 1), entry(2, 1));
    return { disk, log };
  }

  it('excludes a committed entry while a conflicting one is still on disk', () => {
    const { disk, log } = written();
    maybeAppend(log, 1, 1, [entry(2, 2)], 2);
    writeCommit(disk, log);
    expect([log.committed, disk.commit]).toEqual([2, 1]);
  });

  it('excludes entries of a snapshot that is not on disk yet', () => {
    const { disk, log } = written();
    restoreLog(log, { index: 9, term: 2, voters: [], learners: [], data: undefined });
    writeCommit(disk, log);
    expect([log.committed, disk.commit]).toEqual([9, 1]);
  });
});

describe('raft under random faults', () => {
  for (const size of [1, 2, 3, 4, 5]) {
    it(`with ${size} members keeps R1 … R11 under message loss, delay, partitions and crashes, and converges`, () => {
      for (let seed = 1; seed <= 12; seed++) {
        const cluster = new Cluster(size, seed * 7919 + size);
        let next = 0;
        let added = 0;
        for (let round = 0; round < 150; round++) {
          disturb(cluster);
          for (let i = 0; i < 3; i++) {
            const member = cluster.members[cluster.pick(cluster.members.length)]!;
            cluster.propose(member, `d${next++}`);
            if (cluster.pick(4) === 0) cluster.read(member, next);
            cluster.run(cluster.nowUs + cluster.pick(200_000));
          }
          const leader = cluster.leader();
          if (leader !== undefined && cluster.pick(25) === 0 && added < 2) {
            added++;
            const id = `b${added}`;
            cluster.addMember(id, []);
            cluster.changeMembers(leader, { kind: 'AddLearnerNode', id, context: undefined });
          }
          if (leader !== undefined && added > 0 && cluster.pick(15) === 0) {
            cluster.changeMembers(leader, { kind: 'AddNode', id: `b${added}`, context: undefined });
          }
          if (cluster.broken.length > 0) break;
        }
        expect(cluster.broken, `seed ${seed}`).toEqual([]);
        cluster.heal();
        cluster.run(cluster.nowUs + 20 * second);
        expect(cluster.broken, `seed ${seed} healing`).toEqual([]);
        const leader = cluster.leader();
        expect(leader, `seed ${seed} leader`).toBeDefined();
        cluster.propose(leader!, 'the end');
        cluster.run(cluster.nowUs + 2 * second);
        for (const { db, raft } of cluster.members) {
          if (leader!.raft.progress.has(raft.id)) expect(db.data.at(-1), `seed ${seed} ${raft.id}`).toBe('the end');
          if (leader!.raft.progress.has(raft.id)) expect(db.data).toEqual(leader!.db.data);
        }
        for (const read of cluster.reads) expect(read.index).toBeGreaterThanOrEqual(read.minimum);
      }
    });
  }
});

function disturb(cluster: Cluster): void {
  const running = cluster.members.filter((member) => member.running);
  switch (cluster.pick(9)) {
    case 0:
      cluster.lossPercent = cluster.pick(40);
      break;
    case 1:
      cluster.partition(cluster.members.slice(0, 1 + cluster.pick(3)).map(({ raft }) => raft.id));
      break;
    case 2:
      cluster.cut.clear();
      break;
    case 3:
      if (running.length > 0) cluster.crash(running[cluster.pick(running.length)]!);
      break;
    case 4:
    case 5: {
      const down = cluster.members.filter((member) => !member.running);
      if (down.length > 0) cluster.start(down[cluster.pick(down.length)]!);
      break;
    }
    case 6:
      cluster.maxDelayUs = 1_000 + cluster.pick(400_000);
      break;
    case 7: {
      const leader = cluster.leader();
      if (leader !== undefined) transferLeader(leader.raft, cluster.members[0]!.raft.id, cluster.nowUs);
      break;
    }
    default:
      cluster.lossPercent = 0;
  }
}
