import { describe, expect, it } from 'vitest';
import { applyPut } from '../../../../src/sim/k8s/etcd/store/apply-kv.ts';
import { addWatcher, catchUp, createWatchHub, notify } from '../../../../src/sim/k8s/etcd/store/watch.ts';
import { storeAfter } from './applied.ts';
import { running } from './etcd-world.ts';
import { put, txn } from './requests.ts';

describe('a watch', () => {
  it('repeats the id that its client has chosen', () => {
    const world = running(1);
    const calls = [world.watch('cp-1', 'a', { watchId: 7 }), world.watch('cp-1', 'a')];
    world.run(0.1);
    expect(calls.map((call) => world.streams.get(call))).toMatchObject([[{ watchId: 7 }], [{ watchId: 0 }]]);
  });

  it.each([
    ['/a/x', {}, ['/a/x']],
    ['/a/', { rangeEnd: '/a0' }, ['/a/x', '/a/y']],
    ['/a/', { rangeEnd: '/a/y' }, ['/a/x']],
    ['/a', { rangeEnd: '/b' }, ['/a/x', '/a/y', '/ab']],
    ['', { rangeEnd: '\0' }, ['/a/x', '/a/y', '/ab', '/b']],
  ])('of %j %j gets %j, also after an equal watch has ended', (key, options, keys) => {
    const world = running(1);
    const [ended, call] = [world.watch('cp-1', key, options), world.watch('cp-1', key, options)];
    world.run(0.1);
    world.cancel(ended);
    world.run(0.1);
    world.good('cp-1', txn(['/a/x', '/a/y', '/ab', '/b'].map((each) => put(each))));
    world.run(0.1);
    expect(world.watched(call)).toEqual(['created', keys.map((each) => `PUT ${each}`).join(', ')]);
  });

  it('gets periodic progress only if it has asked, and on request only for its own client', () => {
    const world = running(1);
    const calls = [world.watch('cp-1', 'a')];
    world.run(1);
    calls.push(world.watch('cp-1', 'a', { progressNotify: true }));
    world.run(4);
    calls.push(world.watch('cp-1', 'a', { progressNotify: true }));
    const counts = () => calls.map((call) => world.watched(call).length - 1);
    world.run(0.5);
    expect(counts()).toEqual([0, 0, 0]);
    world.run(6);
    expect(counts()).toEqual([0, 2, 2]);
    world.launch('extra', ['etcd', 'grpc-proxy', 'start', '--listen-addr=:2379', '--endpoints=10.0.0.11:2379']);
    world.run(0.1);
    world.good('extra', { method: 'WatchProgress' });
    world.good('cp-1', { method: 'WatchProgress' });
    world.run(0.1);
    expect(counts()).toEqual([1, 3, 3]);
  });

  it('with `fragment` counts previous values, and gets an event alone that is above the limit', () => {
    const world = running(1, '--max-request-bytes=200');
    for (const key of ['a', 'b', 'c']) world.good('cp-1', put(key, 'x'.repeat(key === 'a' ? 180 : 78)));
    const options = [{ fragment: true, prevKv: true }, { fragment: true }, { prevKv: true }];
    const calls = options.map((each) => world.watch('cp-1', 'a', { rangeEnd: 'z', ...each }));
    world.run(0.1);
    world.good('cp-1', txn(['a', 'b', 'c'].map((key) => put(key, 'y'.repeat(20)))));
    world.run(0.1);
    const [one, all] = [{ events: [{}] }, { events: [{}, {}, {}] }];
    const pieces = calls.map((call) => world.streams.get(call)?.slice(1));
    expect(pieces).toMatchObject([[{ ...one, fragment: true }, { ...one, fragment: true }, one], [all], [all]]);
    expect(pieces[0]?.at(-1)).not.toHaveProperty('fragment');
  });

  it('catches up 1,000 revisions at a time, and gets no new change before it has', () => {
    const store = storeAfter(...Array.from({ length: 1_001 }, () => txn([put('a'), put('b')])));
    const hub = createWatchHub();
    const watcher = addWatcher(
      hub,
      { method: 'Watch', key: 'a', rangeEnd: 'c', startRevision: 2 },
      1,
      'client',
      store.mvcc,
    );
    const next = () => {
      const past = catchUp(watcher, store.mvcc);
      return past.kind === 'events' ? past.events.length : past.kind;
    };
    expect(next()).toBe(2_000);
    const result = applyPut(store, put('a'), (revision) => ({ clusterId: '1', memberId: '2', revision, raftTerm: 2 }));
    expect(result.ok && notify(hub, store.mvcc, result.changes)).toEqual([]);
    expect([next(), next()]).toEqual([3, 'synced']);
  });

  it('on a member that is cut off survives unless it requires a leader, and misses nothing after a snapshot', () => {
    const world = running(3, '--snapshot-count=2', '--snapshot-catchup-entries=1');
    const [leader, follower = ''] = [world.leader(), ...world.followers()];
    const calls = [{}, { startRevision: 13 }, { requireLeader: true }].map((each) => world.watch(follower, 'a', each));
    world.run(0.1);
    for (const key of ['a', 'b']) world.good(leader, put(key));
    world.run(0.1);
    world.cut(follower, true);
    world.run(6);
    for (const key of 'abbbbbba') world.good(leader, put(key));
    world.cut(follower, false);
    world.run(5);
    expect(world.logged(follower, 'applied snapshot')).toHaveLength(1);
    for (const key of 'aa') world.good(leader, put(key));
    world.run(0.1);
    expect(calls.map((call) => world.watched(call))).toEqual([
      ['created', 'PUT a', 'PUT a, PUT a', 'PUT a', 'PUT a'],
      ['created', 'PUT a'],
      ['created', 'PUT a', 'canceled'],
    ]);
    expect(world.answers.get(calls[2]!)).toMatchObject({ body: { error: { code: 'Unavailable' } } });
  });
});
