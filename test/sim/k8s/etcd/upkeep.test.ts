/** What a member does on its own: compactions, snapshots, and writes to its disk. */
import { describe, expect, it } from 'vitest';
import { running } from './etcd-world.ts';
import { get, put } from './requests.ts';

describe('automatic compaction', () => {
  it('by revision runs every five minutes, and only if there is something new to compact', () => {
    const world = running(1, '--auto-compaction-mode=revision', '--auto-compaction-retention=1');
    for (const key of 'aaa') world.good('cp-1', put(key));
    const compactions = (seconds: number) => {
      world.run(seconds);
      return world.logged('cp-1', 'starting auto revision compaction').map(({ revision }) => revision);
    };
    expect([compactions(290), compactions(10), compactions(300)]).toEqual([[], [3], [3]]);
  });

  it('by period keeps the revisions of the last period, and only the leader starts it', () => {
    const world = running(2, '--auto-compaction-retention=2s');
    const [leader, follower = ''] = [world.leader(), ...world.followers()];
    world.good(leader, put('a'));
    world.run(1.9);
    expect(world.error(follower, get('a', { revision: 1 }))).toBe('ok');
    world.run(0.35);
    expect(world.disk(follower).store.mvcc.compactRevision).toBe(2);
    expect(world.logged(follower, /^starting auto/)).toEqual([]);
  });
});

describe('the raft log', () => {
  const SHORT_LOG = ['--snapshot-count=4', '--snapshot-catchup-entries=2'];

  it('is cut to the catch-up entries when it has grown by more than the snapshot count', () => {
    const world = running(1, ...SHORT_LOG);
    const { wal } = world.disk('cp-1');
    while (wal.offset === 0) world.good('cp-1', put('a'));
    const lengths = [...'aaaaa'].map((key) => {
      world.good('cp-1', put(key));
      return wal.entries.length;
    });
    expect(lengths).toEqual([3, 4, 5, 6, 2]);
  });

  it.each([
    [1, 0],
    [8, 1],
  ])('brings a member that has missed %i writes up to date with %i snapshots', (writes, snapshots) => {
    const world = running(3, ...SHORT_LOG, '--feature-gates=');
    const [leader, follower = ''] = [world.leader(), ...world.followers()];
    world.kill(follower);
    for (let i = 0; i < writes; i++) world.good(leader, put('a'));
    world.start(follower);
    world.run(1.5);
    expect(world.logged(leader, 'sending database snapshot')).toHaveLength(snapshots);
    expect(world.good(follower, get('a'))).toMatchObject({ kvs: [{ version: writes }] });
  });
});

describe('a write to disk', () => {
  it('on the leader does not hold up the followers, but nothing is committed before it ends', () => {
    const world = running(3);
    const [leader, follower = ''] = [world.leader(), ...world.followers()];
    const { length } = world.disk(follower).wal.entries;
    world.slowDisk(leader, 0.5);
    const calls = [put('a'), put('b')].map((request) => world.call(leader, request));
    world.run(0.05);
    expect(world.disk(follower).wal.entries).toHaveLength(length + 2);
    expect(calls.filter((call) => world.answers.has(call))).toEqual([]);
  });
});
