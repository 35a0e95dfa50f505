import { describe, expect, it } from 'vitest';
import { decideClusterVersion } from '../../../../src/sim/k8s/etcd/versions.ts';
import { EtcdWorld } from './etcd-world.ts';

const OLD = 'v3.5.24';

/** Flags that both versions accept. */
function args(world: EtcdWorld, name: string, members?: readonly string[], state?: 'new' | 'existing'): string[] {
  return world
    .args(name, members === undefined ? undefined : [...members], state)
    .filter((flag) => !/feature-gates|watch-progress/.test(flag));
}

function replaceBinary(world: EtcdWorld, name: string, tag: string): void {
  world.kill(name);
  world.run(1);
  world.start(name, args(world, name), tag);
  world.run(10);
}

/** Three members running etcd 3.5. */
function oldCluster(): EtcdWorld {
  const world = new EtcdWorld(3);
  for (const name of world.names) {
    world.kill(name);
    world.kernel.state.hosts.get(name)!.disks.clear();
  }
  for (const name of world.names) world.start(name, args(world, name), OLD);
  world.run(10);
  return world;
}

const versions = (world: EtcdWorld) =>
  world.names.map((name) => {
    const { version, storageVersion } = world.good<'Status'>(name, { method: 'Status' });
    return `${version}/${storageVersion}/${world.disk(name).store.clusterVersion}`;
  });

describe('versions of etcd', () => {
  it.each([
    ['', '', ['3.6.8', ''], '3.0.0'],
    ['', '', ['3.6.8', '3.5.24'], '3.5.0'],
    ['3.5.0', '', ['3.6.8', ''], undefined],
    ['3.5.0', '', ['3.6.8', '3.6.1'], '3.6.0'],
    ['3.6.0', '', ['3.6.8'], undefined],
    ['3.6.0', '3.5.0', ['3.6.8'], '3.5.0'],
    ['3.6.0', '3.5.0', ['3.7.0'], undefined],
    ['3.5.0', '3.5.0', ['3.6.8'], undefined],
  ])(
    'moves the cluster version %j, with the downgrade target %j and members of %j, to %s',
    (clusterVersion, downgradeTarget, members, next) => {
      expect(decideClusterVersion({ clusterVersion, downgradeTarget }, members)).toBe(next);
    },
  );

  it('raises the cluster version to 3.6 only after the last member is upgraded', () => {
    const world = oldCluster();
    expect(new Set(versions(world))).toEqual(new Set(['3.5.24//3.5.0']));
    replaceBinary(world, 'cp-1', '3.6.8-0');
    replaceBinary(world, 'cp-2', '3.6.8-0');
    expect(versions(world)).toEqual(['3.6.8/3.5.0/3.5.0', '3.6.8/3.5.0/3.5.0', '3.5.24//3.5.0']);
    replaceBinary(world, 'cp-3', '3.6.8-0');
    expect(new Set(versions(world))).toEqual(new Set(['3.6.8/3.6.0/3.6.0']));
    const logs = world.names.map((name) => world.log(name)).join();
    expect(logs).toContain('"msg":"updating cluster version using v3 API","from":"3.5","to":"3.6"');
  });

  it('refuses to start an older binary on newer data until a downgrade is enabled', () => {
    const world = new EtcdWorld(3);
    world.run(10);
    replaceBinary(world, 'cp-2', '3.6.8-0');
    expect(world.state('cp-2')).toBeUndefined();
    expect(world.log('cp-2')).toContain(
      '"msg":"invalid downgrade; server version is lower than determined cluster version","current-server-version":"3.6.0","determined-cluster-version":"3.7"',
    );
    const ask = (action: 'VALIDATE' | 'ENABLE', version: string) =>
      world.error<'Downgrade'>('cp-1', { method: 'Downgrade', action, version });
    expect(ask('VALIDATE', 'old')).toBe('etcdserver: wrong downgrade target version format');
    expect(ask('VALIDATE', '3.5.0')).toBe('etcdserver: invalid downgrade target version');
    expect(ask('VALIDATE', '3.6.0')).toBe('ok');
    expect(ask('ENABLE', '3.6')).toBe('ok');
    expect(ask('ENABLE', '3.6')).toBe('etcdserver: cluster has a downgrade job in progress');
    // While a member is down its version is unknown, so the cluster version does not change.
    world.run(10);
    expect(world.disk('cp-1').store.clusterVersion).toBe('3.7.0');
    world.start('cp-2');
    world.run(10);
    expect(world.good<'Status'>('cp-3', { method: 'Status' })).toMatchObject({
      storageVersion: '3.6.0',
      downgradeTarget: '3.6.0',
    });
    for (const name of world.names) replaceBinary(world, name, '3.6.8-0');
    expect(new Set(versions(world))).toEqual(new Set(['3.6.8/3.6.0/3.6.0']));
    expect(world.disk('cp-1').store.downgradeTarget).toBe('');
    expect(world.names.map((name) => world.log(name)).join()).toContain('"msg":"the cluster has been downgraded"');
  });

  it('raises the cluster version again when the downgrade is cancelled', () => {
    const world = new EtcdWorld(1);
    world.run(10);
    world.good<'Downgrade'>('cp-1', { method: 'Downgrade', action: 'ENABLE', version: '3.6' });
    world.run(10);
    expect(versions(world)).toEqual(['3.7.0/3.6.0/3.6.0']);
    world.good<'Downgrade'>('cp-1', { method: 'Downgrade', action: 'CANCEL', version: '' });
    world.run(10);
    expect(versions(world)).toEqual(['3.7.0/3.7.0/3.7.0']);
  });

  it('does not let an older member join', () => {
    const world = new EtcdWorld(3);
    world.run(10);
    world.good<'MemberAdd'>('cp-1', { method: 'MemberAdd', peerUrls: [`http://${world.ip('extra')}:2380`] });
    world.start('extra', args(world, 'extra', [...world.names, 'extra'], 'existing'), OLD);
    world.run(2);
    expect(world.log('extra')).toContain('cluster version of remote member is not compatible; too high');
    expect(world.log('extra')).toContain('incompatible with current running cluster');
  });

  it('does not let a member of the current version join during a downgrade', () => {
    const world = new EtcdWorld(1);
    world.run(10);
    world.good('cp-1', { method: 'Downgrade', action: 'ENABLE', version: '3.6' });
    world.good('cp-1', { method: 'MemberAdd', peerUrls: [`http://${world.ip('extra')}:2380`], isLearner: true });
    world.start('extra', world.args('extra', ['cp-1', 'extra'], 'existing'));
    world.run(2);
    expect(world.log('extra')).toMatch(/too low".*"minimum-cluster-version-supported":"3.8.0"/);
  });

  it('panics as 3.6 on the data of a newer cluster', () => {
    const world = new EtcdWorld(1);
    world.run(10);
    replaceBinary(world, 'cp-1', 'v3.7.0');
    replaceBinary(world, 'cp-1', 'v3.6.8');
    expect(world.log('cp-1')).toMatch(/"panic".*"current-server-version":"3.6.0","determined-cluster-version":"3.7"/);
  });

  it('rejects flags that its version does not know', () => {
    const world = new EtcdWorld(1);
    world.kill('cp-1');
    world.start('cp-1', world.args('cp-1'), OLD);
    world.run(1);
    expect(world.log('cp-1')).toContain('flag provided but not defined: -feature-gates');
  });
});
