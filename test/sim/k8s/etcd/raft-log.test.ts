/** The raft log in memory and on disk. */
import { describe, expect, it } from 'vitest';
import { compactRaftDisk, writeRaftDisk } from '../../../../src/sim/k8s/etcd/raft/disk.ts';
import {
  appliableTo,
  compactLog,
  findConflictByTerm,
  lastTerm,
  maybeAppend,
  type RaftLog,
  RaftPanic,
  restoreLog,
  snapshotInstalled,
  stableTo,
  termAt,
  unstableEntries,
} from '../../../../src/sim/k8s/etcd/raft/log.ts';
import { NONE, type RaftSnapshot } from '../../../../src/sim/k8s/etcd/raft/message.ts';
import type { RaftWrite } from '../../../../src/sim/k8s/etcd/raft/ready.ts';
import { diskWith, entry, start, VOTERS } from './raft-member.ts';

/** Entries 1 and 2 are committed and applied, and all four are on disk. */
function fourEntries(): RaftLog {
  return { ...start(diskWith(1, 1, 2, 2)).raft.log, committed: 2, applied: 2 };
}

function snapshotAt(index: number): RaftSnapshot {
  return { index, term: 3, voters: VOTERS, learners: [], data: undefined };
}

describe('a log with the terms 1, 1, 2, 2', () => {
  it.each([
    { index: 5, terms: [1, 1, 2, 2, 3], stable: 4, rewriteCount: 0 },
    { index: 4, terms: [1, 1, 2, 3], stable: 3, rewriteCount: 1 },
    { index: 3, terms: [1, 1, 3], stable: 2, rewriteCount: 1 },
  ])('has the terms $terms after a new entry $index, which is not on disk yet', ({ index, terms, ...rest }) => {
    const log = fourEntries();
    expect(maybeAppend(log, index - 1, termAt(log, index - 1), [entry(index, 3)], 0)).toBe(index);
    expect(log).toMatchObject({ ...rest, entries: terms.map((term) => ({ term })) });
    expect(unstableEntries(log)).toEqual([entry(index, 3)]);
  });

  it('still has to write the entries before a replaced one', () => {
    const log = { ...fourEntries(), stable: 2 };
    maybeAppend(log, 3, 2, [entry(4, 3)], 0);
    expect(unstableEntries(log)).toEqual([entry(3, 2), entry(4, 3)]);
  });

  it('panics instead of replacing its last committed entry', () => {
    expect(() => maybeAppend(fourEntries(), 1, 1, [entry(2, 3)], 0)).toThrow(RaftPanic);
  });

  it.each([
    [4, 2, 4],
    [4, 1, 3],
    [2, 1, 3],
  ])('that is on disk up to 3 is, after a write up to entry %i of term %i, on disk up to %i', (index, term, stable) => {
    const log = { ...fourEntries(), stable: 3 };
    stableTo(log, index, term);
    expect(log.stable).toBe(stable);
  });

  it.each([
    [4, 2, { index: 4, term: 2 }],
    [4, 1, { index: 2, term: 1 }],
    [5, 1, { index: 5, term: 0 }],
    [4, 0, { index: 0, term: 0 }],
  ])('may match a log whose entry %i has the term %i up to %j', (index, term, match) => {
    expect(findConflictByTerm(fourEntries(), index, term)).toEqual(match);
  });

  it('is compacted up to the applied entry at most, and keeps only the term of that entry', () => {
    const log = fourEntries();
    expect(() => compactLog(log, 3)).toThrow('beyond applied');
    for (const index of [2, 1]) compactLog(log, index);
    expect([1, 2, 3, 4, 5].map((index) => termAt(log, index))).toEqual([-1, 1, 2, 2, -1]);
  });

  it('applies nothing between receiving a snapshot and installing it', () => {
    const log = { ...fourEntries(), committed: 3 };
    expect(appliableTo(log)).toBe(3);
    restoreLog(log, snapshotAt(9));
    expect([appliableTo(log), lastTerm(log)]).toEqual([2, 3]);
    snapshotInstalled(log, 9);
    expect(log).toMatchObject({ applied: 9, stable: 9, committed: 9, pendingSnapshot: undefined });
  });

  it('does not go back to a snapshot that is older than what it has applied', () => {
    const log = fourEntries();
    snapshotInstalled(log, 1);
    expect(log).toMatchObject({ applied: 2, stable: 4 });
  });
});

describe('a disk that is compacted up to entry 2 and has the entries 3 and 4', () => {
  const nothing: RaftWrite = {
    term: 3,
    vote: NONE,
    commit: 0,
    entries: [],
    snapshot: undefined,
    lastIndex: 0,
    lastTerm: 0,
  };

  function compacted() {
    const disk = { ...diskWith(1, 1, 2, 2), commit: 2 };
    compactRaftDisk(disk, 2, 1);
    return disk;
  }

  it.each<[string, Partial<RaftWrite>, object]>([
    ['appends', { entries: [entry(5, 3)] }, { entries: [entry(3, 2), entry(4, 2), entry(5, 3)] }],
    ['replaces an entry and all after it', { entries: [entry(3, 3)] }, { entries: [entry(3, 3)] }],
    ['leaves out compacted entries', { entries: [entry(2, 1), entry(3, 3)] }, { entries: [entry(3, 3)] }],
    ['begins again after a newer snapshot', { snapshot: snapshotAt(3) }, { offset: 3, offsetTerm: 3, entries: [] }],
    ['ignores a snapshot of what is compacted', { snapshot: snapshotAt(2) }, { offsetTerm: 1, entries: [{}, {}] }],
    ['commits no entry that it lacks', { commit: 9 }, { commit: 4 }],
    ['never lowers its commit index', { commit: 1 }, { commit: 2 }],
  ])('%s', (_, write, after) => {
    const disk = compacted();
    writeRaftDisk(disk, { ...nothing, ...write });
    expect(disk).toMatchObject(after);
  });

  it.each([1, 2])('ignores another compaction up to entry %i', (index) => {
    const disk = compacted();
    compactRaftDisk(disk, index, 9);
    expect(disk).toEqual(compacted());
  });
});
