/** Refusals that Debian's etcd 3.4 lacks, or that need several members. The messages are those of the source of 3.6. */
import { expect, it } from 'vitest';
import type { EtcdRequest } from '../../../../src/sim/k8s/api/protocols/etcd.ts';
import { handleHttp } from '../../../../src/sim/k8s/etcd/health.ts';
import { parseEtcdFlags } from '../../../../src/sim/k8s/etcd/start/flags.ts';
import { downgradeError } from '../../../../src/sim/k8s/etcd/versions.ts';
import { text } from '../../../../src/sim/lib/fields.ts';
import { EtcdWorld } from './etcd-world.ts';

function running(size: number): EtcdWorld {
  const world = new EtcdWorld(size);
  world.run(10);
  return world;
}

it.each([
  ['--feature-gates=Nope=true', 'unrecognized feature gate: Nope'],
  ['a', 'is not a valid flag'],
  ['--listen-client-urls=http://127.0.0.1:1', '--advertise-client-urls is required when --listen-client-urls is set'],
  ['--auto-compaction-mode=', 'undefined auto-compaction-mode'],
  ['--discovery-token=a', 'both --discovery-token and --discovery-endpoints must be set'],
  ['--discovery-token=a --discovery-endpoints=a:1,', '--discovery-endpoints must not contain empty endpoints'],
  ['--listen-client-urls=unix://a:1', 'not simulated: Unix sockets'],
])('refuses %s', (flags, error) => {
  expect(JSON.stringify(parseEtcdFlags(flags.split(' ')))).toContain(error);
});

it('refuses a permission for a range that ends before it begins', () => {
  const perm = { permType: 'READ', key: 'b', rangeEnd: 'a' } as const;
  const error = running(1).error('cp-1', { method: 'RoleGrantPermission', name: 'r', perm });
  expect(error).toBe('etcdserver: invalid auth management');
});

it('refuses the peer URL of another member', () => {
  const world = running(2);
  const peerUrls = [`http://${world.ip('cp-1')}:2380`];
  const id = world.disk('cp-2').memberId;
  expect(world.error('cp-1', { method: 'MemberAdd', peerUrls })).toBe('etcdserver: Peer URLs already exists');
  expect(world.error('cp-1', { method: 'MemberUpdate', id, peerUrls })).toBe('etcdserver: Peer URLs already exists');
});

it('does not let a member join with a wrong --initial-cluster', () => {
  const world = running(1);
  const join = () => {
    world.start('extra', world.args('extra', ['cp-1', 'extra'], 'existing'));
    world.run(5);
    return world.log('extra');
  };
  expect(join()).toContain('member count is unequal');
  world.good('cp-1', { method: 'MemberAdd', peerUrls: ['http://10.0.0.99:2380'], isLearner: true });
  expect(join()).toMatch(
    /no match found for existing member \(\w+, \[http:\/\/10.0.0.99:2380\]\), last resolver error/,
  );
});

it('says that it cannot compare a name with the address of a member', () => {
  const world = running(1);
  world.good('cp-1', { method: 'MemberAdd', peerUrls: [`http://${world.ip('extra')}:2380`], isLearner: true });
  const flags = world.args('extra', ['cp-1', 'extra'], 'existing');
  world.start(
    'extra',
    flags.map((flag) => flag.replace('10.0.0.11:2380', 'cp-1:2380')),
  );
  world.run(5);
  expect(world.log('extra')).toContain('not simulated: resolving http://cp-1:2380');
});

it('writes a nested transaction to the log, even if it only reads', () => {
  const world = running(1);
  const index = () => world.good<'Status'>('cp-1', { method: 'Status' }).raftIndex;
  const before = index();
  const read = { method: 'Txn', compare: [], success: [{ method: 'Range', key: 'a' }], failure: [] } as const;
  world.good('cp-1', read);
  expect(index()).toBe(before);
  world.good('cp-1', { ...read, success: [read] });
  expect(index()).toBe(before + 1);
});

it('does not let a member join with a wrong URL for another member', () => {
  const world = running(2);
  world.good('cp-1', { method: 'MemberAdd', peerUrls: [`http://${world.ip('extra')}:2380`], isLearner: true });
  const flags = world.args('extra', ['cp-1', 'cp-2', 'extra'], 'existing');
  world.start(
    'extra',
    flags.map((flag) => flag.replace('10.0.0.12:2380', '10.0.0.12:2390')),
  );
  world.run(5);
  expect(world.log('extra')).toMatch(/no match found for existing member \(\w+, \[http:\/\/10.0.0.12:2380\]\)/);
});

it.each([
  ['--listen-metrics-urls=http://127.0.0.1:2379', 'listen tcp 127.0.0.1:2379: bind: address already in use'],
  ['--listen-metrics-urls=https://127.0.0.1:2381', 'must be provided for metrics secure url'],
])('does not start with %s', (flag, error) => {
  const world = new EtcdWorld(1, 1, [flag]);
  world.run(1);
  expect(world.log('cp-1')).toContain(error);
});

it('refuses a peer with another cluster token', () => {
  const world = new EtcdWorld(2);
  world.isDamaged = true;
  world.kill('cp-2');
  world.kernel.state.hosts.get('cp-2')?.disks.clear();
  world.start('cp-2', [...world.args('cp-2'), '--initial-cluster-token=other']);
  world.run(5);
  expect(world.log('cp-1')).toContain('cluster ID mismatch');
});

/** Sends the second request before the first is applied. @returns its error */
function race(world: EtcdWorld, first: EtcdRequest, second: EtcdRequest): string {
  world.kernel.state.hosts.get('cp-1')!.fsyncUs = 100_000;
  world.call('cp-1', first);
  world.run(0.02);
  return world.error('cp-1', second);
}

it('refuses the second of two equal changes of members', () => {
  const world = new EtcdWorld(1, 1, ['--max-learners=2']);
  world.run(10);
  const add = { method: 'MemberAdd', peerUrls: ['http://10.0.0.99:2380'], isLearner: true } as const;
  world.good('cp-1', add);
  expect(world.error('cp-1', add)).toBe('etcdserver: member ID already exist');
  const [id = ''] = world.server('cp-1')?.raft.learners ?? [];
  world.good('cp-1', { method: 'MemberRemove', id });
  expect(world.error('cp-1', add)).toBe('etcdserver: member not found');
});

it('checks users and permissions again when it applies a request', () => {
  const world = running(1);
  const logIn = (name: string) => ({ method: 'Authenticate', name, password: 'a' }) as const;
  for (const name of ['root', 'bob']) world.good('cp-1', { method: 'UserAdd', name, password: 'a' });
  world.good('cp-1', { method: 'UserGrantRole', user: 'root', role: 'root' });
  world.good('cp-1', { method: 'AuthEnable' });
  const { token } = world.good<'Authenticate'>('cp-1', logIn('root'));
  const put = { method: 'Put', key: 'a', value: '', token } as const;
  expect(race(world, { method: 'RoleAdd', name: 'a', token }, put)).toContain('revision of auth store is old');
  expect(race(world, { method: 'UserDelete', name: 'bob', token }, logIn('bob'))).toContain('authentication failed');
  const withWrongToken = { method: 'Watch', key: 'a', token: 'a.1' } as const;
  const watch = world.call('cp-1', withWrongToken, 0);
  expect(race(world, { method: 'AuthDisable', token }, logIn('root'))).toContain('authentication is not enabled');
  expect(JSON.stringify(world.streams.get(watch))).toContain('invalid auth token');
});

it('refuses a downgrade before the cluster has a version', () => {
  const { store } = new EtcdWorld(1).disk('cp-1');
  expect(downgradeError(store, '3.5.0')?.message).toContain('cluster version');
});

it('fails its health checks with an alarm, and on a learner', () => {
  const world = running(1);
  const probe = (name: string, path: string) =>
    text(handleHttp(world.server(name)!, { method: 'GET', path }, world.kernel.state.now), 'body');
  world.good('cp-1', { method: 'MemberAdd', peerUrls: [`http://${world.ip('extra')}:2380`], isLearner: true });
  world.start('extra', world.args('extra', ['cp-1', 'extra'], 'existing'));
  world.run(3);
  expect(probe('extra', '/readyz/non_learner')).toBe('[-]non_learner failed: not supported for learner\n\n');
  world.good('cp-1', { method: 'Alarm', action: 'ACTIVATE', alarm: 'CORRUPT', memberId: world.disk('cp-1').memberId });
  expect(probe('cp-1', '/readyz')).toContain('[-]data_corruption failed: alarm activated: CORRUPT');
  expect(probe('cp-1', '/health')).toBe('{"health":"false","reason":"ALARM CORRUPT"}');
  expect(probe('cp-1', '/readyz/a')).toBe('404 page not found\n');
});

it('refuses writes on a member that is 5,000 entries behind with applying', () => {
  const world = running(3);
  world.isDamaged = true;
  const [leader, slow = ''] = [world.leader(), ...world.followers()];
  const put = { method: 'Put', key: 'a', value: '' } as const;
  world.cut(slow, true);
  for (let i = 0; i < 5_010; i++) world.call(leader, put);
  world.run(1);
  world.kernel.state.hosts.get(slow)!.fsyncUs = 500_000;
  world.cut(slow, false);
  const { log } = world.server(slow)!.raft;
  for (let i = 0; i < 100 && log.committed <= log.applied + 5_000; i++) world.run(0.1);
  expect(world.error(slow, put)).toBe('etcdserver: too many requests');
});
