import { describe, expect, it } from 'vitest';
import { type EtcdRequest, etcdErrors, type RangeRequest } from '../../../../src/sim/k8s/api/protocols/etcd.ts';
import { type EtcdWorld, running } from './etcd-world.ts';
import { del, get, isAbsent, put, txn } from './requests.ts';

/** One member on cp-1, and a proxy for it on the host `extra`. */
function proxied(...flags: string[]): EtcdWorld {
  const world = running(1, '--watch-progress-notify-interval=5s');
  world.launch('extra', [
    'etcd',
    'grpc-proxy',
    'start',
    '--listen-addr=:2379',
    '--endpoints=http://10.0.0.11:2379',
    ...flags,
  ]);
  world.run(0.1);
  return world;
}

/** Whether the proxy repeats its answer to the read, although etcd has a newer revision. */
function staysCached(world: EtcdWorld, read: RangeRequest, meanwhile = () => {}): boolean {
  const { header } = world.good<'Range'>('extra', read);
  world.good('cp-1', put('elsewhere'));
  meanwhile();
  return world.good<'Range'>('extra', { ...read, serializable: true }).header.revision === header.revision;
}

const watchesOfEtcd = (world: EtcdWorld) => [...(world.server('cp-1')?.hub.watchers.values() ?? [])];

describe('the cache of the gRPC proxy', () => {
  it('answers only serializable reads, and does not see writes that bypass the proxy', () => {
    const world = proxied();
    const count = (serializable: boolean) => world.good<'Range'>('extra', get('a', { serializable })).count;
    expect(count(true)).toBe(0);
    world.good('cp-1', put('a'));
    expect([count(true), count(false), count(true)]).toEqual([0, 1, 1]);
  });

  it('keeps no errors', () => {
    const world = proxied();
    const read = get('a', { revision: 2, serializable: true });
    expect(world.error('extra', read)).toBe(etcdErrors.futureRevision.message);
    world.good('cp-1', put('a'));
    expect(world.error('extra', read)).toBe('ok');
  });

  const [one, some, open] = [get('c'), get('c', { rangeEnd: 'e' }), get('c', { rangeEnd: '\0' })];

  it.each<[string, RangeRequest, EtcdRequest[], EtcdRequest]>([
    ['c at a put of c', one, [put('b'), put('d')], put('c')],
    ['[c, e) at a put of c', some, [put('b'), put('e')], put('c')],
    ['all keys from c at a put of z', open, [put('b')], put('z')],
    ['c when a range with c is deleted', one, [del('a', { rangeEnd: 'c' })], del('a', { rangeEnd: 'd' })],
    ['c when all keys from a are deleted', one, [del('d', { rangeEnd: '\0' })], del('a', { rangeEnd: '\0' })],
    ['c when a transaction may write it', one, [txn([get('c'), put('b')])], txn([], [put('c')])],
    ['c when a transaction compares it', one, [txn([], [], [isAbsent('b')])], txn([], [], [isAbsent('c')])],
    [
      'an old revision when it is compacted',
      get('c', { revision: 1 }),
      [{ method: 'Status' }],
      { method: 'Compact', revision: 1 },
    ],
  ])('forgets %s, and not at requests beside it', (_, read, beside, request) => {
    const world = proxied();
    for (const other of beside) expect(staysCached(world, read, () => world.good('extra', other))).toBe(true);
    expect(staysCached(world, read, () => world.good('extra', request))).toBe(false);
  });

  it.each([
    [2_047, true],
    [2_048, false],
  ])('still has a read after %i others: %s', (count, isCached) => {
    const world = proxied();
    const readOthers = () => {
      for (let i = 0; i < count; i++) world.call('extra', get(`key-${i}`, { serializable: true }));
      world.run(2);
    };
    expect(staysCached(world, get('a'), readOthers)).toBe(isCached);
  });
});

describe('watches through the gRPC proxy', () => {
  it('share one watch of etcd, and each gets what it has asked for', () => {
    const world = proxied();
    const plain = world.watch('extra', 'a', { watchId: 7 });
    const puts = world.watch('extra', 'a', { filters: ['NODELETE'] });
    world.run(0.1);
    const deletes = world.watch('extra', 'a', { filters: ['NOPUT'], prevKv: true });
    world.run(0.1);
    for (const request of [put('a', 'old'), del('a'), put('b')]) world.good('cp-1', request);
    world.run(0.1);
    expect(watchesOfEtcd(world)).toHaveLength(1);
    expect([plain, puts, deletes].map((call) => world.watched(call))).toEqual([
      ['created', 'PUT a', 'DELETE a'],
      ['created', 'PUT a'],
      ['created', 'DELETE a (was old)'],
    ]);
    expect(world.streams.get(plain)).toMatchObject([{ watchId: 7 }, { watchId: 7 }, { watchId: 7 }]);
  });

  it('get watches of their own for other keys, and for the past', () => {
    const world = proxied();
    world.good('cp-1', put('a'));
    const options = [{}, { rangeEnd: 'c', requireLeader: true }, { startRevision: 2 }];
    const calls = options.map((each) => world.watch('extra', 'a', each));
    world.run(0.1);
    calls.push(world.watch('extra', 'a', { startRevision: 2 }));
    world.good('cp-1', put('b'));
    world.run(0.1);
    expect(calls.map((call) => world.watched(call).join())).toEqual([
      'created',
      'created,PUT b',
      'created,PUT a',
      'created,PUT a',
    ]);
    expect(watchesOfEtcd(world).filter(({ requireLeader }) => requireLeader)).toMatchObject([{ rangeEnd: 'c' }]);
  });

  it('get progress notifications only if they have asked for them', () => {
    const world = proxied();
    const calls = [world.watch('extra', 'a'), world.watch('extra', 'a', { progressNotify: true })];
    world.run(6);
    expect(calls.map((call) => world.watched(call))).toEqual([['created'], ['created', 'progress']]);
  });

  it('are cancelled at a compacted revision', () => {
    const world = proxied();
    world.good('cp-1', put('a'));
    world.good('cp-1', { method: 'Compact', revision: 2 });
    const call = world.watch('extra', 'a', { startRevision: 1 });
    world.run(0.1);
    expect(world.watched(call)).toEqual(['created', 'canceled']);
    expect(world.answers.get(call)).toMatchObject({ body: { error: etcdErrors.compacted } });
  });

  it('keep the watch of etcd until the last of them ends', () => {
    const world = proxied();
    const [first, second] = [world.watch('extra', 'a'), world.watch('extra', 'a')];
    world.run(0.1);
    world.cancel(first);
    world.run(0.1);
    world.good('cp-1', put('a'));
    world.run(0.1);
    expect(world.watched(second)).toEqual(['created', 'PUT a']);
    world.cancel(second);
    world.run(0.1);
    expect(watchesOfEtcd(world)).toEqual([]);
  });

  it('break when etcd dies', () => {
    const world = proxied();
    const call = world.watch('extra', 'a');
    world.run(0.1);
    world.kill('cp-1');
    world.run(0.1);
    expect(world.answers.get(call)).toMatchObject({ ok: false });
  });
});

describe('the gRPC proxy', () => {
  it('lists itself as the only member, unless it advertises no URL', () => {
    const members = (flag: string) => proxied(flag).good<'MemberList'>('extra', { method: 'MemberList' }).members;
    expect(members('--advertise-client-url=proxy:1')).toMatchObject([{ name: 'extra', clientUrls: ['proxy:1'] }]);
    expect(members('--advertise-client-url=')).toMatchObject([{ name: 'cp-1' }]);
  });

  it('passes on the stream of a snapshot', () => {
    const world = proxied();
    const call = world.call('extra', { method: 'Snapshot' });
    world.run(0.1);
    expect(world.streams.get(call)).toMatchObject([{ blob: { revision: 1 } }]);
  });

  it('moves to the next endpoint after a failure, and stays there', () => {
    const world = running(1);
    world.launch('extra', [
      'etcd',
      'grpc-proxy',
      'start',
      '--listen-addr=:2379',
      '--endpoints=10.0.0.11:1,10.0.0.11:2379',
    ]);
    world.run(0.1);
    expect([1, 2, 3].map(() => world.error('extra', get('a')))).toEqual([
      expect.stringContaining('refused'),
      'ok',
      'ok',
    ]);
  });

  it('gives up only the request of the client that hangs up', () => {
    const world = proxied();
    world.slowDisk('cp-1', 0.5);
    const [first, second] = [world.call('extra', put('a')), world.call('extra', put('b'))];
    world.run(0.1);
    const open = world.kernel.state.calls.size;
    world.cancel(first);
    world.run(0.1);
    expect(world.kernel.state.calls.size).toBe(open - 2);
    world.run(2);
    expect(world.answers.get(second)).toMatchObject({ body: { ok: true } });
  });

  it('does not start without its certificate', () => {
    const world = proxied('--cert-file=/proxy.crt', '--key-file=/proxy.key');
    expect([world.exitCode('extra'), world.log('extra')]).toEqual([1, 'open /proxy.crt: no such file or directory']);
  });
});
