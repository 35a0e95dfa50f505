import { describe, expect, it } from 'vitest';
import { EtcdWorld, running } from './etcd-world.ts';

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

describe('members with the same data', () => {
  const FINISHED = 'finished peer corruption check';

  it('are not compared unless a flag asks for it', () => {
    const world = filled('--compact-hash-check-time=1s');
    world.good('cp-1', { method: 'Compact', revision: 2 });
    world.run(2);
    expect(world.logged(world.leader(), FINISHED)).toEqual([]);
  });

  it('are compared by the leader alone, and with CompactHashCheck only after a compaction', () => {
    const world = filled('--feature-gates=CompactHashCheck=true', '--compact-hash-check-time=1s');
    expect(world.logged(world.leader(), FINISHED)).toEqual([]);
    world.good('cp-1', { method: 'Compact', revision: 2 });
    world.run(1.5);
    expect(world.logged(world.leader(), FINISHED)[0]).toMatchObject({ 'number-of-peers-checked': 2 });
    for (const name of world.followers()) expect(world.logged(name, FINISHED)).toEqual([]);
    expect(world.disk('cp-1').store.alarms).toEqual([]);
  });

  it.each(['--corrupt-check-time=1s', '--feature-gates=CompactHashCheck=true'])(
    'raise no alarm with %s while one has not applied a compaction or a write yet',
    (flag) => {
      const world = filled(flag, '--compact-hash-check-time=1s');
      const [leader, slow = ''] = [world.leader(), ...world.followers()];
      world.good(leader, { method: 'Put', key: 'k', value: 'better' });
      world.run(0.1);
      world.slowDisk(slow, 5);
      world.good(leader, { method: 'Compact', revision: 3 });
      world.run(1.5);
      world.good(leader, { method: 'Put', key: 'k', value: 'best' });
      world.run(1.5);
      expect(world.logged(leader, FINISHED)).not.toEqual([]);
      expect(world.disk(leader).store.alarms).toEqual([]);
    },
  );

  it('are not compared again while an answer is outstanding', () => {
    const world = filled('--corrupt-check-time=500ms');
    const [leader, silent = ''] = [world.leader(), ...world.followers()];
    world.run(0.1);
    const before = world.logged(leader, FINISHED).length;
    world.cut(silent, true);
    world.run(2);
    expect(world.logged(leader, FINISHED).slice(before)).toEqual([]);
    world.run(1);
    expect(world.logged(leader, FINISHED).slice(before)).toMatchObject([{ 'number-of-peers-checked': 1 }]);
  });

  it('are not judged by a member that has lost its leadership while it waited for an answer', () => {
    const world = filled('--corrupt-check-time=1s');
    const [leader, silent = '', other = ''] = [world.leader(), ...world.followers()];
    world.run(0.1);
    world.cut(silent, true);
    world.run(1.2);
    const before = world.logged(leader, FINISHED).length;
    expect(world.server(leader)?.hashCheck).toBeDefined();
    world.good(leader, { method: 'MoveLeader', targetId: world.disk(other).memberId });
    world.run(3);
    expect(world.logged(leader, FINISHED)).toHaveLength(before);
  });

  it('are compared as soon as a single member has got a second one', () => {
    const world = running(1, '--corrupt-check-time=1s');
    world.good('cp-1', { method: 'MemberAdd', peerUrls: [`http://${world.ip('extra')}:2380`], isLearner: true });
    world.start('extra', world.args('extra', ['cp-1', 'extra'], 'existing'));
    world.run(3);
    expect(world.logged('cp-1', FINISHED).at(-1)).toMatchObject({ 'number-of-peers-checked': 1 });
  });
});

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

  it('get their alarm although there are other alarms', () => {
    const world = filled('--corrupt-check-time=1s');
    const [follower = ''] = world.followers();
    const { memberId } = world.disk(follower);
    world.good('cp-1', { method: 'Alarm', action: 'ACTIVATE', memberId, alarm: 'NOSPACE' });
    world.good('cp-1', { method: 'Alarm', action: 'ACTIVATE', memberId: 'f', alarm: 'CORRUPT' });
    damage(world, follower);
    world.run(2);
    const { alarms, appliedIndex } = world.disk(follower).store;
    expect(alarms.at(-1)).toEqual({ memberId, alarm: 'CORRUPT' });
    world.run(2);
    expect(world.disk(follower).store.appliedIndex).toBe(appliedIndex);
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
