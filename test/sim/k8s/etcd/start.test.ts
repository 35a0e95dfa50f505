/** What a member checks when it starts, and what it logs. */
import { describe, expect, it } from 'vitest';
import { EtcdWorld, running } from './etcd-world.ts';
import { get, put } from './requests.ts';

const PUBLISHED = 'published local member to cluster through raft';

describe('a new member', () => {
  it.each([
    ['--name=other', 'couldn\'t find local name "other" in the initial cluster configuration'],
    [
      '--initial-advertise-peer-urls=http://10.0.0.11:2390',
      'but missing from --initial-advertise-peer-urls=http://10.0.0.11:2390',
    ],
    ['--listen-peer-urls=http://10.0.0.99:2380', 'listen tcp 10.0.0.99:2380: bind: cannot assign requested address'],
    [
      '--listen-peer-urls=https://10.0.0.11:2380',
      'cannot listen on TLS for 10.0.0.11:2380: KeyFile and CertFile are not presented',
    ],
    ['--listen-client-urls=https://10.0.0.11:2379', 'must be provided for client url https://10.0.0.11:2379'],
    ['--listen-client-urls=https://10.0.0.11:2379 --cert-file=/a --key-file=/b', 'open /a: no such file or directory'],
    [
      '--initial-advertise-peer-urls=http://10.0.0.11:2380,http://10.0.0.11:2390',
      '--initial-advertise-peer-urls=http://10.0.0.11:2380,http://10.0.0.11:2390',
    ],
    [
      '--listen-client-urls=https://10.0.0.11:2379 --cert-file=/a',
      'KeyFile and CertFile must both be present[key: , cert: /a]',
    ],
    [
      '--listen-client-urls=https://10.0.0.11:2379 --key-file=/a',
      'KeyFile and CertFile must both be present[key: /a, cert: ]',
    ],
    [
      '--initial-cluster=cp-1=http://10.0.0.11:2380,b=http://10.0.0.12:2380 --initial-cluster-state=existing',
      'cannot fetch cluster info from peer urls',
    ],
  ])('does not start with %s', (flags, error) => {
    const world = running(1, ...flags.split(' '));
    expect([world.state('cp-1'), world.startError('cp-1')]).toEqual([undefined, expect.stringContaining(error)]);
  });

  it.each([
    ['0.0.0.0', 'ok'],
    ['localhost', expect.stringContaining('connection refused')],
  ])('that listens on %s answers another host with %s', (host, answer) => {
    const world = running(1, `--listen-client-urls=http://${host}:2379`);
    expect([world.state('cp-1'), world.error('cp-1', get('a'))]).toEqual(['leader', answer]);
  });

  it('forgets a first start that could not open its ports', () => {
    const world = running(1, '--listen-peer-urls=http://10.0.0.99:2380');
    world.start('cp-1');
    world.run(2);
    expect(world.logged('cp-1', 'Initialize and start etcd server')).toHaveLength(2);
  });

  it('may start late if it has never published its name', () => {
    const world = new EtcdWorld(3);
    world.kill('cp-3');
    world.run(4);
    world.start('cp-3');
    world.run(2);
    expect(world.error('cp-3', put('a'))).toBe('ok');
  });

  it.each(['cp-1', 'cp-2'])('joins through the members that are up, although %s is down', (down) => {
    const world = running(3);
    world.run(4);
    world.good('cp-3', { method: 'MemberAdd', peerUrls: [`http://${world.ip('extra')}:2380`], isLearner: true });
    world.run(0.1);
    world.kill(down);
    world.start('extra', world.args('extra', [...world.names, 'extra'], 'existing'));
    world.run(5);
    expect(world.error('extra', get('a', { serializable: true }))).toBe('ok');
  });
});

describe('a member that restarts', () => {
  it('alone elects itself, compares no hashes, and logs the version of its cluster', () => {
    const world = running(1);
    world.kill('cp-1');
    world.start('cp-1');
    world.run(1.15);
    expect(world.logged('cp-1', PUBLISHED)).toHaveLength(2);
    expect(world.logged('cp-1', /corruption/)).toEqual([]);
    expect(world.logged('cp-1', 'starting etcd server')).toMatchObject([
      { 'cluster-version': 'to_be_decided' },
      { 'cluster-version': '3.7' },
    ]);
  });

  it.each([true, false])(
    'compares its hash with the others if InitialCorruptCheck is %s, and passes although it is behind',
    (isOn) => {
      const world = running(3, `--feature-gates=InitialCorruptCheck=${isOn}`);
      const [leader, follower = ''] = [world.leader(), ...world.followers()];
      for (const value of ['1', '2']) world.good(leader, put('a', value));
      world.run(0.1);
      world.kill(follower);
      world.good(leader, { method: 'Compact', revision: 3 });
      world.good(leader, put('a'));
      world.start(follower);
      world.run(2);
      expect(world.logged(follower, /^initial corruption checking passed/)).toHaveLength(isOn ? 1 : 0);
      expect(world.logged(leader, /^peer became (in)?active/).map(({ level }) => level)).toEqual([
        'info',
        'info',
        'warn',
        'info',
      ]);
      expect(world.error(follower, get('a'))).toBe('ok');
    },
  );

  it('publishes its name once, although the leader changes meanwhile', () => {
    const world = running(3);
    const [leader, follower = '', other = ''] = [world.leader(), ...world.followers()];
    const from = world.disk(leader).store.appliedIndex;
    world.kill(follower);
    world.slowDisk(follower, 0.4);
    world.start(follower);
    while (world.server(follower)?.pending.size !== 1) world.run(0.01);
    world.run(0.05);
    world.good(leader, { method: 'MoveLeader', targetId: world.disk(other).memberId });
    world.run(3);
    const published = world
      .disk(leader)
      .wal.entries.slice(from)
      .filter(({ data }) => data !== undefined);
    expect(published).toMatchObject([{ data: { mutation: { method: 'ClusterMemberAttrSet', name: follower } } }]);
  });

  it('publishes its name again if the leader has lost that proposal', () => {
    const world = running(3);
    const [leader, follower = ''] = [world.leader(), ...world.followers()];
    world.kill(follower);
    world.start(follower);
    while (world.server(follower)?.pending.size !== 1) world.kernel.step();
    world.kill(leader);
    world.run(5);
    expect(world.logged(follower, PUBLISHED)).toHaveLength(1);
    world.run(3);
    expect(world.logged(follower, PUBLISHED)).toHaveLength(2);
  });

  it('on an older copy of its log panics at the commit index of the leader', () => {
    const world = running(3, '--feature-gates=');
    const [leader, follower = ''] = [world.leader(), ...world.followers()];
    world.isDamaged = true;
    const { wal, store } = world.disk(follower);
    const before = structuredClone({ wal, store });
    world.good(leader, put('a'));
    world.run(0.1);
    world.kill(follower);
    Object.assign(world.disk(follower), before);
    world.start(follower);
    world.run(2);
    expect(world.state(follower)).toBeUndefined();
    expect(world.log(follower)).toMatch(/panic: tocommit\(\d+\) is out of range/);
  });
});
