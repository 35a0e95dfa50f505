import { describe, expect, it } from 'vitest';
import { EtcdWorld, running } from './etcd-world.ts';
import { get } from './requests.ts';

describe('the gateway', () => {
  it('leaves out a member that refuses connections, until a retry reaches it', () => {
    const world = running(3);
    const endpoints = world.names.map((name) => `http://${world.ip(name)}:2379`);
    world.launch('extra', [
      'etcd',
      'gateway',
      'start',
      '--listen-addr=:2379',
      `--endpoints=${endpoints}`,
      '--retry-delay=5s',
    ]);
    world.run(0.1);
    const answering = () => {
      const ids = endpoints.map(() => world.good<'Status'>('extra', { method: 'Status' }).header.memberId);
      return world.names.filter((name) => ids.includes(world.disk(name).memberId));
    };
    const retries = () => world.logged('extra', /^(activated|failed to activate)/);
    expect(answering()).toEqual(['cp-1', 'cp-2', 'cp-3']);
    world.kill('cp-2');
    for (let i = 0; i < 6; i++) world.call('extra', { method: 'Status' });
    world.run(5);
    expect(answering()).toEqual(['cp-1', 'cp-3']);
    expect(world.logged('extra', 'deactivated endpoint')).toMatchObject([{ address: '10.0.0.12:2379', interval: 5 }]);
    expect(retries()).toMatchObject([{ level: 'warn', address: '10.0.0.12:2379' }]);
    world.start('cp-2');
    world.run(3);
    expect(answering()).toEqual(['cp-1', 'cp-3']);
    world.run(3);
    expect(answering()).toEqual(['cp-1', 'cp-2', 'cp-3']);
    expect(retries()).toMatchObject([{ level: 'warn' }, { msg: 'activated', address: '10.0.0.12:2379' }]);
  });

  it('does not start with an endpoint that has no port', () => {
    const world = new EtcdWorld(0);
    world.launch('extra', ['etcd', 'gateway', 'start', '--endpoints=10.0.0.1:2379,10.0.0.2']);
    world.run(0.1);
    expect([world.exitCode('extra'), world.log('extra').split('\n').at(-1)]).toEqual([
      1,
      'error parsing endpoint "10.0.0.2"',
    ]);
  });
});

describe.each(['gateway', 'grpc-proxy'])('etcd %s', (command) => {
  it.each([
    [[], 0, `${command} related command`],
    [['start', '--nope'], 1, 'Error: unknown flag: --nope'],
    [['start', '--listen-addr=127.0.0.1:2379'], 1, 'listen tcp 127.0.0.1:2379: bind: address already in use'],
  ])('with %j exits with %i', (args, exitCode, line) => {
    const world = running(1);
    world.launch('cp-1', ['etcd', command, ...args], 'second');
    world.run(0.1);
    expect(world.exitCode('cp-1', 'second')).toBe(exitCode);
    expect(world.log('cp-1', 'second')).toContain(line);
  });

  it.each([
    [':2379', 'ok'],
    ['10.0.0.12:2379', 'ok'],
    ['127.0.0.1:2379', expect.stringContaining('connection refused')],
  ])('that listens on %s answers another host with %s', (address, result) => {
    const world = running(1);
    world.launch('extra', ['etcd', command, 'start', `--listen-addr=${address}`, '--endpoints=10.0.0.11:2379']);
    world.run(0.1);
    expect(world.error('extra', get('a'))).toEqual(result);
  });
});
