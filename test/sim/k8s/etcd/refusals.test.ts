/** Refusals that Debian's etcd 3.4 lacks, or that need several members. The messages are those of the source of 3.6. */
import { expect, it } from 'vitest';
import { parseEtcdFlags } from '../../../../src/sim/k8s/etcd/start/flags.ts';
import { EtcdWorld } from './etcd-world.ts';

function running(size: number): EtcdWorld {
  const world = new EtcdWorld(size);
  world.run(10);
  return world;
}

it.each([
  ['--feature-gates=Nope=true', 'unrecognized feature gate: Nope'],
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
