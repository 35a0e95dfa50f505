/** New members that find each other through another etcd, which runs on cp-1. */
import { describe, expect, it } from 'vitest';
import { addHost } from '../../../../src/sim/kernel/kernel.ts';
import { type EtcdWorld, running } from './etcd-world.ts';
import { get, put } from './requests.ts';

const REGISTRY = '/_etcd/registry/token';
const RETRY = 'retry connecting to discovery service';
const service = (endpoints = 'http://10.0.0.11:2379') => [
  '--discovery-token=token',
  `--discovery-endpoints=${endpoints}`,
];

function withSize(size: string | undefined): EtcdWorld {
  const world = running(1);
  if (size !== undefined) world.good('cp-1', put(`${REGISTRY}/_config/size`, size));
  return world;
}

/** Starts the member `infraN` on a new host with the address 10.0.1.N. */
function join(world: EtcdWorld, number: number, flags = service(), tag = ''): void {
  const [name, url] = [`infra${number}`, `http://10.0.1.${number}:2380`];
  if (!world.kernel.state.hosts.has(name)) addHost(world.kernel.state, name, `10.0.1.${number}`);
  world.launch(
    name,
    ['etcd', `--name=${name}`, `--listen-peer-urls=${url}`, `--initial-advertise-peer-urls=${url}`, ...flags],
    'etcd',
    tag,
  );
  world.run(0.5);
}

const membersOf = (world: EtcdWorld, name: string) =>
  [...(world.server(name)?.disk.store.members.values() ?? [])].map((member) => member.name).sort();

describe('a discovery service', () => {
  it('lets members wait until the expected number has registered, and refuses further ones', () => {
    const world = withSize('3');
    join(world, 2);
    join(world, 1);
    world.run(10);
    expect([world.state('infra1'), world.state('infra2')]).toEqual(['discovering', 'discovering']);
    expect(world.logged('infra1', /^waiting for peers/)).toMatchObject([{ clusterSize: 3, 'found-peers': 2 }]);
    join(world, 3);
    for (const name of ['infra1', 'infra2', 'infra3']) {
      expect(membersOf(world, name)).toEqual(['infra1', 'infra2', 'infra3']);
      expect(world.logged(name, /discovery/).filter(({ level }) => level === 'warn')).toEqual([]);
      expect(world.logged(name, 'discovery joined cluster successfully')).toMatchObject([
        { cluster: 'infra2=http://10.0.1.2:2380,infra1=http://10.0.1.1:2380,infra3=http://10.0.1.3:2380' },
      ]);
    }
    expect(world.server('cp-1')?.hub.watchers.size).toBe(0);
    join(world, 4);
    expect(world.exitCode('infra4')).toBe(1);
    expect(world.logged('infra4', /^failed to bootstrap/)).toMatchObject([
      {
        error: 'failed to join discovery cluster (discovery: cluster is full)',
        'discovery-endpoints': ['http://10.0.0.11:2379'],
      },
    ]);
    expect(world.good<'Range'>('cp-1', get(`${REGISTRY}/members/`, { rangeEnd: '\0' })).count).toBe(3);
  });

  it('keeps the place of a member that restarts while it waits', () => {
    const world = withSize('2');
    join(world, 1);
    world.kill('infra1');
    join(world, 2);
    join(world, 1);
    expect(membersOf(world, 'infra1')).toEqual(['infra1', 'infra2']);
  });

  it('counts no registration that is repeated or has no URL', () => {
    const world = withSize('3');
    join(world, 1);
    for (const [key, value] of [
      ['a', 'nonsense'],
      ['b', 'b=http://10.0.1.9:2380'],
      ['b', 'b=http://10.0.1.9:2380'],
    ]) {
      world.good('cp-1', put(`${REGISTRY}/members/${key}`, value));
    }
    world.run(0.1);
    expect(world.state('infra1')).toBe('discovering');
    expect(world.logged('infra1', /^(invalid|found duplicate) peer/)).toMatchObject([
      { msg: 'invalid peer info returned from discovery service', memberInfo: 'nonsense' },
      { msg: 'found duplicate peer from discovery service' },
    ]);
  });

  it.each([
    [undefined, 'size key not found'],
    ['0', 'size key is bad'],
    ['three', 'size key is bad'],
  ])('with the size %j stops the member: %s', (size, error) => {
    const world = withSize(size);
    join(world, 1);
    expect(world.exitCode('infra1')).toBe(1);
    expect(world.log('infra1')).toContain(`failed to join discovery cluster (discovery: ${error})`);
  });

  it('is asked at its next endpoint after a failure', () => {
    const world = withSize('1');
    join(world, 1, service('http://10.0.0.11:1,http://10.0.0.11:2379'));
    world.run(2);
    expect(world.logged('infra1', 'failed to get cluster size from discovery service')[0]).toMatchObject({
      error: expect.stringContaining('connection refused'),
    });
    expect(world.logged('infra1', /^found peer|^register member|^failed to register/)).not.toEqual([]);
  });

  it('is asked again after twice the time, up to 256 seconds', () => {
    const world = withSize('1');
    join(world, 1, service('http://10.0.0.11:1'));
    world.run(600);
    const backoffs = [2, 4, 8, 16, 32, 64, 128, 256, 256];
    expect(world.logged('infra1', RETRY)).toMatchObject(
      backoffs.map((backoff) => ({ backoff, reason: 'cluster status check' })),
    );
  });

  it('that refuses the registration is asked again', () => {
    const world = withSize('1');
    world.good('cp-1', { method: 'Alarm', action: 'ACTIVATE', memberId: 'a', alarm: 'NOSPACE' });
    join(world, 1);
    expect(world.logged('infra1', /^failed to register/)).toMatchObject([
      { error: 'etcdserver: mvcc: database space exceeded' },
    ]);
    expect(world.logged('infra1', RETRY)).toMatchObject([{ reason: 'register member itself' }]);
    world.good('cp-1', { method: 'Alarm', action: 'DEACTIVATE', memberId: 'a', alarm: 'NOSPACE' });
    world.run(2);
    expect(membersOf(world, 'infra1')).toEqual(['infra1']);
    expect(world.logged('infra1', /v3 discovery|V2 discovery/)).toMatchObject([{ level: 'info' }]);
  });
});

describe('the old discovery by URL of etcd 3.6', () => {
  it('fails at an etcd, which no longer serves the v2 API', () => {
    const world = withSize('1');
    join(world, 1, ['--discovery=http://10.0.0.11:2379/v2/keys/token'], '3.6.8');
    expect(world.logged('infra1', 'V2 discovery is deprecated!')).toHaveLength(1);
    expect(world.logged('infra1', /^failed to bootstrap/)).toMatchObject([
      { error: 'failed to join discovery cluster (discovery: bad discovery endpoint)', 'discovery-endpoints': [] },
    ]);
  });

  it.each([
    ['http://10.0.0.11/token', 80],
    ['https://10.0.0.11/token', 443],
  ])('keeps trying %s while nothing listens on port %i', (url, port) => {
    const world = withSize('1');
    join(world, 1, [`--discovery=${url}`], '3.6.8');
    world.run(2);
    const failure = { 'discovery-url': url, 'err-detail': expect.stringContaining(`10.0.0.11:${port}`) };
    expect(world.logged('infra1', 'failed to get from discovery server')).toMatchObject([failure, failure]);
  });
});
