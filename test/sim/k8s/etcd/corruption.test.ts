import { describe, expect, it } from 'vitest';
import { EtcdWorld } from './etcd-world.ts';

/** Changes one value on a member's disk without going through raft. */
function damage(world: EtcdWorld, name: string): void {
  world.isDamaged = true;
  const { mvcc } = world.disk(name).store;
  const { revisions } = mvcc.keys.get('k')!;
  const [known] = revisions;
  revisions[0] = Object.freeze({ ...known!, value: 'bad', hash: known!.hash ^ 1 });
  mvcc.hash = (mvcc.hash - known!.hash + revisions[0].hash) >>> 0;
}

function filled(...flags: string[]): EtcdWorld {
  const world = new EtcdWorld(3, 1, flags);
  world.run(3);
  world.good('cp-1', { method: 'Put', key: 'k', value: 'good' });
  world.run(1);
  return world;
}

describe('members with different data', () => {
  it('are detected by the leader, and writes are rejected', () => {
    const world = filled('--corrupt-check-time=10s');
    world.run(30);
    expect(world.good<'Alarm'>('cp-1', { method: 'Alarm', action: 'GET', alarm: 'NONE' }).alarms).toEqual([]);
    const [follower = ''] = world.followers();
    damage(world, follower);
    world.run(11);
    const { alarms } = world.good<'Alarm'>('cp-1', { method: 'Alarm', action: 'GET', alarm: 'NONE' });
    expect(alarms).toEqual([{ memberId: world.disk(follower).memberId, alarm: 'CORRUPT' }]);
    expect(world.error('cp-1', { method: 'Put', key: 'x', value: '1' })).toBe('etcdserver: corrupt cluster');
    expect(world.error('cp-1', { method: 'Range', key: 'k' })).toBe('ok');
  });

  it('raise only one alarm when the leader is the corrupt one, always for the same follower', () => {
    const world = filled('--corrupt-check-time=10s');
    damage(world, world.leader());
    world.run(200);
    expect(world.good<'Alarm'>('cp-1', { method: 'Alarm', action: 'GET', alarm: 'NONE' }).alarms).toHaveLength(1);
  });

  it('are found by majority after a compaction, even if the leader is the corrupt one', () => {
    const world = filled('--feature-gates=CompactHashCheck=true', '--compact-hash-check-time=10s');
    const leader = world.leader();
    damage(world, leader);
    world.good('cp-1', { method: 'Compact', revision: 2 });
    world.run(11);
    const { alarms } = world.good<'Alarm'>('cp-1', { method: 'Alarm', action: 'GET', alarm: 'NONE' });
    expect(alarms).toEqual([{ memberId: world.disk(leader).memberId, alarm: 'CORRUPT' }]);
  });

  it('raise an alarm for the whole cluster if there is no majority', () => {
    const world = filled('--feature-gates=CompactHashCheck=true', '--compact-hash-check-time=10s');
    const [follower = '', other = ''] = world.followers();
    world.kill(other);
    damage(world, follower);
    world.good(follower, { method: 'Compact', revision: 2 });
    world.run(20);
    expect(world.disk(follower).store.alarms).toEqual([{ memberId: '0', alarm: 'CORRUPT' }]);
  });

  it('fail the check at start and do not start', () => {
    const world = filled();
    const [follower = '', other = ''] = world.followers();
    for (const name of [follower, other]) world.kill(name);
    damage(world, follower);
    world.start(follower);
    world.start(other);
    world.run(5);
    expect(world.log(follower)).toContain('found data inconsistency with peers');
    expect(world.server(follower)).toBeUndefined();
    expect(world.log(other)).toContain('initial corruption checking passed');
    expect(world.state(other)).toBe('follower');
  });
});
