/** Which changes of members etcd refuses, and what becomes of the members. */
import { describe, expect, it } from 'vitest';
import { type EtcdRequest, etcdErrors } from '../../../../src/sim/k8s/api/protocols/etcd.ts';
import { type EtcdWorld, running } from './etcd-world.ts';
import { get, put } from './requests.ts';

const { memberNotEnoughStarted: notStarted, unhealthy, memberNotFound } = etcdErrors;

const add = (host = 99, isLearner = false) =>
  ({ method: 'MemberAdd', peerUrls: [`http://10.0.0.${host}:2380`], isLearner }) as const;
const remove = (world: EtcdWorld, name: string) => ({ method: 'MemberRemove', id: world.disk(name).memberId }) as const;
const membersAt = (world: EtcdWorld, name: string) => world.good<'MemberList'>(name, { method: 'MemberList' }).members;

/** A cluster whose members have been connected for long enough to count as healthy. */
function settled(size: number, ...flags: string[]): { world: EtcdWorld; leader: string; followers: string[] } {
  const world = running(size, ...flags);
  world.run(4);
  return { world, leader: world.leader(), followers: world.followers() };
}

describe('adding a voter', () => {
  it('is refused while the started members would be no majority', () => {
    const { world, leader } = settled(2);
    world.good(leader, add(98));
    expect(world.error(leader, add())).toBe(notStarted.message);
    expect(world.error(leader, add(99, true))).not.toBe(notStarted.message);
  });

  it('is refused for a second one if the only member has been given one that never started', () => {
    const world = running(1);
    world.good('cp-1', add(98));
    expect(world.error('cp-1', add())).toBe(notStarted.message);
  });

  it('is refused while a member is down, and for five seconds after its return', () => {
    const {
      world,
      leader,
      followers: [follower = ''],
    } = settled(3);
    world.kill(follower);
    world.run(1);
    expect(world.error(leader, add())).toBe(unhealthy.message);
    world.start(follower);
    world.run(4.5);
    expect(world.error(leader, add())).toBe(unhealthy.message);
    world.run(1.5);
    expect(world.error(leader, add())).toBe('ok');
  });

  it('is not checked with --strict-reconfig-check=false', () => {
    const world = running(3, '--strict-reconfig-check=false');
    world.kill(world.followers()[0]!);
    expect(world.error(world.leader(), add())).toBe('ok');
  });

  it('is not limited by --max-learners', () => {
    const world = running(1);
    world.good('cp-1', add(98, true));
    expect(world.error('cp-1', add(99, true))).toBe(etcdErrors.tooManyLearners.message);
    expect(world.error('cp-1', add())).toBe('ok');
  });
});

describe('removing a member', () => {
  it('is refused for a healthy one while another is down, which itself can be removed', () => {
    const {
      world,
      leader,
      followers: [down = '', healthy = ''],
    } = settled(3);
    world.kill(down);
    world.run(1);
    for (const name of [healthy, leader]) expect(world.error(leader, remove(world, name))).toBe(unhealthy.message);
    expect(world.error(leader, remove(world, down))).toBe('ok');
    expect(world.error(leader, remove(world, down))).toBe(memberNotFound.message);
  });

  it('needs no five seconds of health if it is down', () => {
    const world = running(3);
    const [down = '', healthy = ''] = world.followers();
    expect(world.error(world.leader(), remove(world, healthy))).toBe(unhealthy.message);
    world.kill(down);
    world.run(0.1);
    expect(world.error(world.leader(), remove(world, down))).toBe('ok');
  });

  it('is refused if the started members that are left would be no majority', () => {
    const {
      world,
      leader,
      followers: [follower = ''],
    } = settled(2);
    const { id } = world.good<'MemberAdd'>(leader, add()).member;
    expect(world.error(leader, remove(world, follower))).toBe(notStarted.message);
    expect(world.error(leader, { method: 'MemberRemove', id })).toBe('ok');
    expect(world.error(leader, remove(world, follower))).toBe('ok');
    expect(world.error(leader, remove(world, leader))).toBe(notStarted.message);
  });

  it('ends the connections to it, and it exits when it comes back', () => {
    const {
      world,
      leader,
      followers: [removed = '', other = ''],
    } = settled(3);
    world.kill(removed);
    world.good(leader, remove(world, removed));
    world.run(1);
    const complaints = () => world.logged(leader, 'prober detected unhealthy status').length;
    const before = complaints();
    world.run(3);
    expect(complaints()).toBe(before);
    expect(world.logged(other, 'removed member')).toHaveLength(1);
    world.start(removed);
    world.run(3);
    expect(world.state(removed)).toBeUndefined();
    expect(world.logged(removed, 'server error')).toMatchObject([
      { error: 'the member has been permanently removed from the cluster' },
    ]);
    expect(world.error(other, put('a'))).toBe('ok');
  });
});

describe('a learner', () => {
  it.each([
    [89, etcdErrors.learnerNotReady.message],
    [90, 'ok'],
  ])('that has %i percent of the log is answered %j when it is promoted', (percent, answer) => {
    const world = running(1);
    const { id } = world.good<'MemberAdd'>('cp-1', add(99, true)).member;
    while (world.disk('cp-1').store.appliedIndex < 100) world.good('cp-1', put('a'));
    Object.assign(world.server('cp-1')!.raft.progress.get(id)!, { match: percent, next: percent + 1 });
    world.isDamaged = true;
    expect(world.error('cp-1', { method: 'MemberPromote', id })).toBe(answer);
  });
});

describe('a request about a member', () => {
  it.each<[EtcdRequest, { message: string }]>([
    [{ method: 'MemberAdd', peerUrls: [] }, etcdErrors.memberBadUrls],
    [{ method: 'MemberAdd', peerUrls: ['http://a:1', 'http://b'] }, etcdErrors.memberBadUrls],
    [{ method: 'MemberUpdate', id: 'f', peerUrls: ['a:1'] }, etcdErrors.memberBadUrls],
    [{ method: 'MemberUpdate', id: 'f', peerUrls: ['http://a:1'] }, memberNotFound],
    [{ method: 'MemberRemove', id: 'f' }, memberNotFound],
    [{ method: 'MemberPromote', id: 'f' }, memberNotFound],
  ])('%j is refused', (request, { message }) => {
    expect(running(1).error('cp-1', request)).toBe(message);
  });

  it('changes only the peer URLs of a member, which may keep its own but take none of another', () => {
    const world = running(1);
    const [own] = membersAt(world, 'cp-1');
    world.good('cp-1', add(99, true));
    const peerUrls = ['http://10.0.0.11:2380', 'http://10.0.0.11:2390'];
    const update = { method: 'MemberUpdate', id: own!.id, peerUrls } as const;
    expect(world.good('cp-1', update)).not.toHaveProperty('member');
    expect(membersAt(world, 'cp-1')).toContainEqual({ ...own, peerUrls });
    expect(world.logged('cp-1', /^(added|updated) member/).at(-1)).toMatchObject({ msg: 'updated member' });
    expect(world.error('cp-1', { ...update, peerUrls: [...peerUrls, ...add().peerUrls] })).toBe(
      etcdErrors.peerUrlExists.message,
    );
    expect(world.error('cp-1', { method: 'MemberPromote', id: own!.id })).toBe(etcdErrors.memberNotLearner.message);
  });
});

it('serves only its status, snapshots and serializable reads as a learner', () => {
  const world = running(1);
  const { id } = world.good<'MemberAdd'>('cp-1', add(12, true)).member;
  world.start('extra', world.args('extra', ['cp-1', 'extra'], 'existing'));
  world.run(2);
  const allowed: EtcdRequest[] = [{ method: 'Status' }, { method: 'Snapshot' }, get('a', { serializable: true })];
  for (const request of allowed) expect(world.error('extra', request)).toBe('ok');
  for (const request of [get('a'), put('a')])
    expect(world.error('extra', request)).toBe(etcdErrors.learnerUnsupported.message);
  world.good('cp-1', { method: 'MemberPromote', id });
  world.run(0.5);
  expect(world.error('extra', put('a'))).toBe('ok');
  expect(membersAt(world, 'extra').map(({ isLearner }) => isLearner)).toEqual([false, false]);
});

describe('a leader that gets SIGTERM', () => {
  it.each([0, 1])('hands over to the voter that has been connected the longest, not to follower %i', (restarted) => {
    for (const isBack of [true, false]) {
      const world = running(3);
      const [leader, followers] = [world.leader(), world.followers()];
      world.kill(followers[restarted]!);
      if (isBack) world.start(followers[restarted]!);
      world.run(1.5);
      world.kernel.processes.signal(`${leader}/etcd`, 'SIGTERM');
      world.run(0.3);
      expect(world.leader()).toBe(followers[1 - restarted]);
      world.run(0.3);
      expect(world.state(leader)).toBeUndefined();
    }
  });

  it('stops at once if it is alone, as a follower does', () => {
    const [alone, three] = [running(1), running(3)];
    for (const [world, name] of [
      [alone, 'cp-1'],
      [three, three.followers()[0]!],
    ] as const) {
      world.kernel.processes.signal(`${name}/etcd`, 'SIGTERM');
      world.run(0.1);
      expect(world.state(name)).toBeUndefined();
    }
  });
});

it('keeps its data and forgets the other members with --force-new-cluster', () => {
  const world = running(3);
  world.good('cp-1', put('a'));
  world.isDamaged = true;
  for (const name of ['cp-1', 'cp-2', 'cp-3']) world.kill(name);
  world.start('cp-1', [...world.args('cp-1'), '--force-new-cluster']);
  world.run(2);
  expect(membersAt(world, 'cp-1')).toMatchObject([{ name: 'cp-1' }]);
  expect(world.good<'Range'>('cp-1', get('a')).count).toBe(1);
  expect([...world.disk('cp-1').store.removed].sort()).toEqual(
    ['cp-2', 'cp-3'].map((name) => world.disk(name).memberId).sort(),
  );
  expect(world.logged('cp-1', 'starting initial corruption check')).toEqual([]);
});
