import { describe, expect, it, vi } from 'vitest';
import { fuzzEtcdSeed } from '../../../../src/host/dev/fuzz/etcd/etcd-fuzzer.ts';
import type { EtcdFault } from '../../../../src/host/dev/fuzz/etcd/faults.ts';
import { isLinearizable, type Operation } from '../../../../src/host/dev/fuzz/etcd/linearizability.ts';
import type * as RaftDisk from '../../../../src/sim/k8s/etcd/raft/disk.ts';
import type * as Election from '../../../../src/sim/k8s/etcd/raft/election.ts';
import type * as Leader from '../../../../src/sim/k8s/etcd/raft/leader.ts';
import type * as Log from '../../../../src/sim/k8s/etcd/raft/log.ts';
import type * as Raft from '../../../../src/sim/k8s/etcd/raft/raft.ts';
import type * as ReadIndex from '../../../../src/sim/k8s/etcd/raft/read-index.ts';
import type * as Ready from '../../../../src/sim/k8s/etcd/raft/ready.ts';
import type * as Reads from '../../../../src/sim/k8s/etcd/reads.ts';
import type * as Apply from '../../../../src/sim/k8s/etcd/store/apply.ts';
import type * as Lease from '../../../../src/sim/k8s/etcd/store/lease.ts';
import type * as Mvcc from '../../../../src/sim/k8s/etcd/store/mvcc.ts';
import type * as Range from '../../../../src/sim/k8s/etcd/store/range.ts';
import type * as Watch from '../../../../src/sim/k8s/etcd/store/watch.ts';

/** The function below that is currently replaced by a wrong one. */
const planted = vi.hoisted(() => ({ bug: '' }));
const is = vi.hoisted(() => (bug: string) => planted.bug === bug);

vi.mock('../../../../src/sim/k8s/etcd/raft/leader.ts', async (load) => {
  const real = await load<typeof Leader>();
  const { majorityIndex } = await vi.importActual<typeof Election>('../../../../src/sim/k8s/etcd/raft/election.ts');
  const { commitTo } = await vi.importActual<typeof Log>('../../../../src/sim/k8s/etcd/raft/log.ts');
  const stepLeader: typeof real.stepLeader = (raft, message) => {
    real.stepLeader(raft, message);
    if (is('commits entries of older terms by counting replicas')) commitTo(raft.log, majorityIndex(raft));
  };
  const broadcastHeartbeat: typeof real.broadcastHeartbeat = (raft) => {
    real.broadcastHeartbeat(raft);
    if (is('tells followers to commit entries that they lack'))
      raft.outbox = raft.outbox.map((each) =>
        each.type === 'MsgHeartbeat' ? { ...each, commit: raft.log.committed } : each,
      );
  };
  return { ...real, stepLeader, broadcastHeartbeat };
});

vi.mock('../../../../src/sim/k8s/etcd/raft/election.ts', async (load) => {
  const real = await load<typeof Election>();
  const majorityIndex: typeof real.majorityIndex = (raft) => {
    if (!is('counts learners towards the quorum') || raft.learners.length === 0) return real.majorityIndex(raft);
    const matches = [...raft.progress.values()].map(({ match }) => match).sort((a, b) => b - a);
    return Math.min(matches[raft.voters.length >> 1] ?? 0, raft.log.stable);
  };
  return { ...real, majorityIndex };
});

vi.mock('../../../../src/sim/k8s/etcd/raft/log.ts', async (load) => {
  const real = await load<typeof Log>();
  const isUpToDate: typeof real.isUpToDate = (log, index, term) =>
    is('votes by the length of the log alone')
      ? index >= real.lastIndex(log)
      : is('votes for every candidate') || real.isUpToDate(log, index, term);
  return { ...real, isUpToDate };
});

vi.mock('../../../../src/sim/k8s/etcd/raft/disk.ts', async (load) => {
  const real = await load<typeof RaftDisk>();
  const writeRaftDisk: typeof real.writeRaftDisk = (disk, write) =>
    real.writeRaftDisk(disk, is('does not persist its vote') ? { ...write, vote: '0' } : write);
  return { ...real, writeRaftDisk };
});

vi.mock('../../../../src/sim/k8s/etcd/raft/read-index.ts', async (load) => {
  const real = await load<typeof ReadIndex>();
  const receiveReadIndex: typeof real.receiveReadIndex = (raft, message) => {
    const needsHeartbeats = real.receiveReadIndex(raft, message);
    if (is('answers reads without confirming that it still leads'))
      for (const id of raft.voters) real.acknowledgeReads(raft, id, real.heartbeatContext(raft));
    return needsHeartbeats;
  };
  return { ...real, receiveReadIndex };
});

vi.mock('../../../../src/sim/k8s/etcd/raft/ready.ts', async (load) => {
  const real = await load<typeof Ready>();
  const takeReady: typeof real.takeReady = (raft) => {
    const ready = real.takeReady(raft);
    if (!is('replies before the entries are persisted')) return ready;
    const toOthers = ready.messagesAfterPersist.filter(({ to }) => to !== raft.id);
    const toItself = ready.messagesAfterPersist.filter(({ to }) => to === raft.id);
    return { ...ready, messages: [...ready.messages, ...toOthers], messagesAfterPersist: toItself };
  };
  return { ...real, takeReady };
});

vi.mock('../../../../src/sim/k8s/etcd/raft/raft.ts', async (load) => {
  const real = await load<typeof Raft>();
  const applyConfChange: typeof real.applyConfChange = (raft, change, nowUs) => {
    real.applyConfChange(raft, change, nowUs);
    // Applied twice, a removal also removes the next member.
    const next = raft.voters.find((id) => id !== raft.id);
    if (is('applies a membership change twice') && change.kind === 'RemoveNode' && raft.role !== 'leader' && next)
      real.applyConfChange(raft, { ...change, id: next }, nowUs);
  };
  return { ...real, applyConfChange };
});

vi.mock('../../../../src/sim/k8s/etcd/store/watch.ts', async (load) => {
  const real = await load<typeof Watch>();
  const unsyncAll: typeof real.unsyncAll = (hub, before, mvcc) =>
    real.unsyncAll(hub, is('skips watch events for changes from a snapshot') ? mvcc.revision : before, mvcc);
  const notify: typeof real.notify = (hub, mvcc, changes) =>
    real.notify(hub, mvcc, is('sends watches only half of a transaction') ? changes.slice(0, 1) : changes);
  return { ...real, unsyncAll, notify };
});

vi.mock('../../../../src/sim/k8s/etcd/store/lease.ts', async (load) => {
  const real = await load<typeof Lease>();
  const promote: typeof real.promote = (table, extendUs, nowUs) => {
    if (is('loses the remaining lease times when the leader changes'))
      for (const lease of table.leases.values()) lease.remainingTtlSeconds = 0.1;
    real.promote(table, extendUs - (is('loses the remaining lease times when the leader changes') ? 1e6 : 0), nowUs);
  };
  return { ...real, promote };
});

vi.mock('../../../../src/sim/k8s/etcd/store/mvcc.ts', async (load) => {
  const real = await load<typeof Mvcc>();
  const put: typeof real.put = (mvcc, txn, key, value, lease) => {
    const stored = real.put(mvcc, txn, key, value, lease);
    if (is('assigns a new revision to each change of a transaction'))
      Object.assign(txn, { revision: txn.revision + 1 });
    return stored;
  };
  return { ...real, put };
});

vi.mock('../../../../src/sim/k8s/etcd/reads.ts', async (load) => {
  const real = await load<typeof Reads>();
  const addRead: typeof real.addRead = (server, io, call, request) => {
    if (is('serves linearizable reads from local data')) real.answerRead(server, io, { call, request });
    else real.addRead(server, io, call, request);
  };
  return { ...real, addRead };
});

vi.mock('../../../../src/sim/k8s/etcd/store/range.ts', async (load) => {
  const real = await load<typeof Range>();
  const range: typeof real.range = (mvcc, request, revision) =>
    real.range(is('returns compacted revisions') ? { ...mvcc, compactRevision: 0 } : mvcc, request, revision);
  return { ...real, range };
});

vi.mock('../../../../src/sim/k8s/etcd/store/apply.ts', async (load) => {
  const real = await load<typeof Apply>();
  const applyMutation: typeof real.applyMutation = (store, mutation, context) => {
    const isLost = is('loses some puts') && mutation.method === 'Put' && store.appliedIndex % 50 === 0;
    return real.applyMutation(store, isLost ? { ...mutation, key: 'elsewhere' } : mutation, context);
  };
  return { ...real, applyMutation };
});

const SEEDS = 120;

/** The invariants violated by the first seed that violates any. */
function found(bug: string, faults?: readonly EtcdFault[], seeds = SEEDS): string {
  planted.bug = bug;
  try {
    for (let seed = 1; seed <= seeds; seed++) {
      const { violations } = fuzzEtcdSeed(seed, { faults });
      if (violations.length > 0) return violations.map(({ detail }) => detail).join('\n');
    }
    return 'nothing';
  } finally {
    planted.bug = '';
  }
}

describe('the etcd fuzzer', { timeout: 120_000 }, () => {
  it('finds nothing in correct members, and covers all faults', () => {
    const results = Array.from({ length: 40 }, (_, i) => fuzzEtcdSeed(i + 1));
    expect(results.flatMap(({ violations, notConverged }) => [...violations, ...notConverged])).toEqual([]);
    const reached = new Set(results.flatMap(({ reached: some }) => some));
    for (const each of ['fault lost fsync', 'watch overtaken by compaction', 'lease expired', 'fault promote member'])
      expect(reached).toContain(each);
    for (const each of [
      'logs diverged',
      'candidate with a longer but older log',
      'candidate with a shorter but newer log',
      'leader deposed before its first commit',
      'read sent to a deposed leader',
    ])
      expect(reached).toContain(each);
  });

  it('repeats the same run for the same seed', () => {
    expect(fuzzEtcdSeed(7)).toEqual(fuzzEtcdSeed(7));
  });

  it.each([
    ['votes by the length of the log alone', /^R8:/],
    ['commits entries of older terms by counting replicas', /^R11:/],
    ['does not persist its vote', /^R10:/],
    ['answers reads without confirming that it still leads', /^E1:/],
  ])("finds raft's classic mistake with its first seed: a member that %s", (bug, invariant) => {
    expect(found(bug, undefined, 1)).toMatch(invariant);
  });

  it.each<[string, RegExp, (readonly EtcdFault[])?]>([
    ['counts learners towards the quorum', /R7|R9|R4/, ['add member', 'partition', 'kill', 'slow link']],
    ['tells followers to commit entries that they lack', /R12/, ['kill']],
    ['votes for every candidate', /R8/],
    ['replies before the entries are persisted', /R10/],
    ['applies a membership change twice', /E5/],
    ['skips watch events for changes from a snapshot', /W[36]/, ['cut', 'partition']],
    ['sends watches only half of a transaction', /W4/],
    ['loses the remaining lease times when the leader changes', /L1:/],
    ['assigns a new revision to each change of a transaction', /E3|L2/],
    ['serves linearizable reads from local data', /E1/],
    ['returns compacted revisions', /E4/],
    ['loses some puts', /E2/],
  ])('finds a member that %s', (bug, invariant, faults) => {
    expect(found(bug, faults)).toMatch(invariant);
  });
});

describe('linearizability', () => {
  const write = { kind: 'put', value: 1, expected: 0, asked: 0, answered: 3, observed: undefined } as const;
  const read = { ...write, kind: 'get', value: 0 } as const;

  it('a read during a write may see the old or the new value', () => {
    for (const observed of [0, 1])
      expect(isLinearizable([write, { ...read, asked: 1, answered: 2, observed }])).toBe(true);
  });

  it('a later read must not return an older value', () => {
    const readers: Operation[] = [
      { ...read, asked: 1, answered: 2, observed: 1 },
      { ...read, asked: 4, answered: 5, observed: 0 },
    ];
    expect(isLinearizable([write, ...readers])).toBe(false);
  });

  it('a write with an unknown result may take effect late or never', () => {
    const unknown = { ...write, answered: Number.POSITIVE_INFINITY };
    expect(isLinearizable([unknown, { ...read, asked: 8, answered: 9, observed: 1 }])).toBe(true);
    expect(isLinearizable([unknown, { ...read, asked: 8, answered: 9, observed: 0 }])).toBe(true);
  });
});
