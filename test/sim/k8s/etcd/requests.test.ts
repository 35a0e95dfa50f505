/** How a member answers requests that are wrong, early or late. */
import { describe, expect, it } from 'vitest';
import { type EtcdRequest, etcdErrors } from '../../../../src/sim/k8s/api/protocols/etcd.ts';
import { EtcdWorld, running } from './etcd-world.ts';
import { del, get, put, txn } from './requests.ts';

const { timeout, timeoutConnectionLost: connectionLost } = etcdErrors;

/** Three members, and their names with the leader first. */
function three(...flags: string[]) {
  const world = running(3, ...flags);
  const [follower = '', other = ''] = world.followers();
  return { world, leader: world.leader(), follower, other };
}

describe('a member with the revisions 3 and 4', () => {
  it.each<[EtcdRequest, { message: string }]>([
    [get(''), etcdErrors.emptyKey],
    [del(''), etcdErrors.emptyKey],
    [txn([get('')]), etcdErrors.emptyKey],
    [txn([get('a', { revision: 5 })]), etcdErrors.futureRevision],
    [{ method: 'Compact', revision: 3 }, etcdErrors.compacted],
    [{ method: 'Compact', revision: 5 }, etcdErrors.futureRevision],
    [{ method: 'HashKV', revision: 2 }, etcdErrors.compacted],
    [{ method: 'HashKV', revision: 5 }, etcdErrors.futureRevision],
    [put('a', 'x'.repeat(84)), etcdErrors.requestTooLarge],
  ])('refuses %j', (request, { message }) => {
    expect(compacted().error('cp-1', request)).toBe(message);
  });

  function compacted(): EtcdWorld {
    const world = running(1, '--max-request-bytes=100');
    for (const value of ['', '', 'x'.repeat(83)]) world.good('cp-1', put('a', value));
    world.good('cp-1', { method: 'Compact', revision: 3 });
    return world;
  }

  it('hashes its store up to a revision, by default the newest', () => {
    const world = compacted();
    const [newest, three, four] = [0, 3, 4].map((revision) =>
      world.good<'HashKV'>('cp-1', { method: 'HashKV', revision }),
    );
    expect(newest).toEqual(four);
    expect(three).toMatchObject({ hashRevision: 3, compactRevision: 3 });
    expect(three?.hash).not.toBe(four?.hash);
  });
});

describe('a member without a leader', () => {
  it('answers only what it knows itself', () => {
    const { world, leader, follower, other } = three();
    for (const name of [leader, other]) world.kill(name);
    world.run(3);
    const local = get('a', { serializable: true });
    const answers: [EtcdRequest, string][] = [
      [txn([local], [local]), 'ok'],
      [{ method: 'MemberList' }, 'ok'],
      [txn([local], [get('a')]), timeout.message],
      [{ method: 'MemberList', linearizable: true }, timeout.message],
      [{ method: 'MemberPromote', id: 'f' }, etcdErrors.noLeader.message],
      [{ method: 'LeaseKeepAlive', id: 'f' }, etcdErrors.noLeader.message],
    ];
    for (const [request, answer] of answers) expect(world.error(follower, request)).toBe(answer);
    expect(world.good(follower, { method: 'Status' })).toMatchObject({
      leader: '0',
      errors: ['etcdserver: no leader'],
    });
  });

  it('keeps requests until it has joined its cluster, except those whose client has hung up', () => {
    const world = new EtcdWorld(2);
    world.kill('cp-2');
    world.run(2);
    const [given, kept] = [world.call('cp-1', put('a'), 0), world.call('cp-1', put('b'), 0)];
    world.run(1);
    world.cancel(given);
    world.start('cp-2');
    world.run(5);
    expect(world.answers.get(kept)).toMatchObject({ body: { ok: true } });
    expect(world.good('cp-1', get('a', { rangeEnd: 'z' }))).toMatchObject({ kvs: [{ key: 'b' }] });
  });
});

describe('a request', () => {
  it.each([put('a'), get('a')])(
    '$method times out after five seconds and two election timeouts, each by its own clock',
    (request) => {
      const { world, leader, follower, other } = three();
      for (const name of [leader, other]) world.kill(name);
      const first = world.call(follower, request, 0);
      world.run(1);
      const second = world.call(follower, request, 0);
      world.run(1);
      const third = world.call(follower, request, 0);
      const counts = [4.9, 0.2, 0.8, 0.2, 1].map((seconds) => {
        world.run(seconds);
        return [first, second, third].filter((call) => world.answers.has(call)).length;
      });
      expect(counts).toEqual([0, 1, 1, 2, 3]);
    },
  );

  it('times out without a guess at the cause if only the disk is slow', () => {
    const alone = running(1);
    alone.slowDisk('cp-1', 20);
    expect(alone.error('cp-1', put('a'))).toBe(timeout.message);
    const { world, follower } = three();
    world.slowDisk(follower, 20);
    expect(world.error(follower, put('a'))).toBe(timeout.message);
  });

  type Role = 'leader' | 'follower' | 'other';

  it.each<[Role, Role[], boolean, { message: string }]>([
    ['leader', [], false, timeout],
    ['leader', ['other'], false, timeout],
    ['leader', ['follower', 'other'], false, connectionLost],
    ['leader', ['follower', 'other'], true, connectionLost],
    ['follower', ['other'], false, timeout],
    ['follower', ['leader'], false, connectionLost],
    ['follower', ['leader'], true, connectionLost],
  ])('that is lost at the %s, while %j die and come back: %s, fails with %j', (at, dead, isBack, error) => {
    const { world, ...names } = three();
    // Raft drops a membership change while another is pending, and the client gets no reply until its request times out.
    const update = { method: 'MemberUpdate', id: 'f', peerUrls: ['http://a:1'] } as const;
    world.slowDisk(names.leader, 0.05);
    world.call(names[at], update);
    world.run(0.01);
    const call = world.call(names[at], update, 0);
    world.run(6.4);
    for (const role of dead) world.kill(names[role]);
    for (const role of isBack ? dead : []) world.start(names[role]);
    world.run(0.7);
    expect(world.answers.get(call)).toMatchObject({ body: { error } });
  });

  it('that was sent to a leader which died blames the leader failure', () => {
    const { world, leader, follower } = three();
    world.kill(leader);
    world.run(0.5);
    expect(world.error(follower, put('a'))).toBe(etcdErrors.timeoutLeaderFail.message);
  });

  it('that reads waits until its member has applied what was committed before', () => {
    const { world, leader, follower } = three();
    world.slowDisk(follower, 0.3);
    for (const value of ['old', 'new']) world.good(leader, put('a', value));
    expect(world.good(follower, get('a', { serializable: true }))).toMatchObject({ count: 0 });
    expect(world.good(follower, get('a'))).toMatchObject({ kvs: [{ value: 'new' }] });
  });

  it('that reads is repeated with the next leader', () => {
    const { world, leader, follower } = three();
    world.kill(leader);
    expect(world.error(follower, get('a'))).toBe('ok');
  });

  it('about a lease is refused by a leader that was deposed while the request waited', () => {
    const { world, leader, follower, other } = three();
    const cut = (cut: boolean) => {
      for (const name of [follower, other]) world.kernel.calls.setLink(leader, name, { cut });
    };
    cut(true);
    const call = world.call(leader, { method: 'LeaseKeepAlive', id: 'f' }, 0);
    world.run(3);
    cut(false);
    world.run(3.5);
    expect(world.answers.get(call)).toMatchObject({ body: { error: etcdErrors.notLeader } });
  });

  it('about a lease fails on a follower whose leader is gone', () => {
    const { world, leader, follower } = three();
    const renew = { method: 'LeaseKeepAlive', id: 'f' } as const;
    world.cut(leader, true);
    expect(world.error(follower, renew)).toBe(timeout.message);
    world.kill(world.leader());
    world.run(0.1);
    expect(
      world.error(world.followers().find((name) => name !== leader && world.state(name) !== undefined)!, renew),
    ).toBe(etcdErrors.noLeader.message);
  });
});

describe('MoveLeader', () => {
  const moveTo = (world: EtcdWorld, name: string) =>
    ({ method: 'MoveLeader', targetId: world.disk(name).memberId }) as const;

  it('to the leader itself changes nothing', () => {
    const world = running(1);
    expect(world.good('cp-1', moveTo(world, 'cp-1'))).toMatchObject({ header: { raftTerm: 2 } });
  });

  it('to a member that is down drops writes for an election timeout, and then times out', () => {
    const { world, leader, follower } = three();
    world.good(leader, put('a'));
    world.kill(follower);
    const call = world.call(leader, moveTo(world, follower), 0);
    world.run(0.1);
    expect(world.error(leader, put('a'))).toBe('raft proposal dropped');
    world.run(1.2);
    expect(world.error(leader, put('a'))).toBe('ok');
    world.run(5.5);
    expect(world.answers.has(call)).toBe(false);
    world.run(8);
    expect(world.answers.get(call)).toMatchObject({
      body: { error: { message: expect.stringContaining('leader transfer took too long') } },
    });
  });
});
