import { describe, expect, it } from 'vitest';
import { etcdErrors } from '../../../../src/sim/k8s/api/protocols/etcd.ts';
import {
  checkpoint,
  createLeaseTable,
  demote,
  dueCheckpoints,
  expiredLeases,
  FOREVER,
  grant,
  type LeaseTable,
  leaseIds,
  promote,
  remainingSeconds,
  renew,
} from '../../../../src/sim/k8s/etcd/store/lease.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { running } from './etcd-world.ts';
import { put } from './requests.ts';

/** The table of a leader that has granted leases with these TTLs at time 0. */
function granted(ttls: Record<string, number>): LeaseTable {
  const table = createLeaseTable();
  promote(table, 0, 0);
  for (const [id, ttlSeconds] of Object.entries(ttls)) grant(table, id, ttlSeconds, 2, 0);
  return table;
}

describe('the leases of a leader', () => {
  it('can be renewed until they expire', () => {
    const table = granted({ a: 5, b: 5 });
    expect([renew(table, 'a', 5 * SECOND - 1), renew(table, 'b', 5 * SECOND)]).toEqual([5, etcdErrors.leaseNotFound]);
    expect(remainingSeconds(table.leases.get('b')!, 9 * SECOND)).toBe(0);
  });

  it('are listed by their expiry', () => {
    expect(leaseIds(granted({ c: 5, a: 9, b: 5 }))).toEqual(['b', 'c', 'a']);
  });

  it('expire each at its own time, also under a new leader', () => {
    const table = granted({ a: 9, b: 5, c: 6, d: 20 });
    promote(table, 0, 0);
    expect([5, 6].map((seconds) => expiredLeases(table, seconds * SECOND))).toEqual([['b'], ['b', 'c']]);
  });

  it('are revoked 500 at a time', () => {
    const table = granted(Object.fromEntries(Array.from({ length: 501 }, (_, i) => [`a${i}`, 5])));
    expect(expiredLeases(table, 5 * SECOND)).toHaveLength(500);
  });

  it('get a checkpoint every five minutes while more than that is left', () => {
    const table = granted({ short: 300, long: 700 });
    grant(table, 'late', 700, 2, 100 * SECOND);
    expect(table.nextCheckpointUs).toBe(300 * SECOND);
    expect(dueCheckpoints(table, 300 * SECOND)).toEqual([{ id: 'long', remainingTtlSeconds: 400 }]);
    for (const id of ['long', 'revoked']) checkpoint(table, id, 400, 300 * SECOND);
    expect(table.nextCheckpointUs).toBe(400 * SECOND);
    renew(table, 'late', 400 * SECOND);
    expect(dueCheckpoints(table, 400 * SECOND)).toEqual([]);
    expect(dueCheckpoints(table, 600 * SECOND)).toEqual([{ id: 'long', remainingTtlSeconds: 100 }]);
    checkpoint(table, 'long', 100, 600 * SECOND);
    checkpoint(table, 'late', 0, 600 * SECOND);
    expect(dueCheckpoints(table, 900 * SECOND)).toEqual([{ id: 'late', remainingTtlSeconds: 200 }]);
  });

  it('are revoked again if the revocation has not been applied after three seconds', () => {
    const table = granted({ a: 5 });
    const times = [5 * SECOND - 1, 5 * SECOND, 8 * SECOND - 1, 8 * SECOND];
    expect(times.map((nowUs) => expiredLeases(table, nowUs))).toEqual([[], ['a'], [], ['a']]);
  });

  it('neither expire nor get checkpoints once it is a follower', () => {
    const table = granted({ a: 700 });
    demote(table);
    grant(table, 'b', 700, 2, 0);
    checkpoint(table, 'a', 600, 0);
    expect(table).toMatchObject({ nextExpiryUs: FOREVER, nextCheckpointUs: FOREVER });
    expect([expiredLeases(table, 900 * SECOND), dueCheckpoints(table, 300 * SECOND)]).toEqual([[], []]);
  });

  it('get no checkpoint after they have expired', () => {
    expect(dueCheckpoints(granted({ a: 400 }), 400 * SECOND)).toEqual([]);
  });
});

describe('a lease', () => {
  const lease = (ttlSeconds: number, id = 'f') => ({ method: 'LeaseGrant', id, ttlSeconds }) as const;

  it('has the id that the client chooses, unless that is 0 or taken, and a TTL of at most 9,000,000,000 s', () => {
    const world = running(1);
    expect(world.good('cp-1', lease(9e9))).toMatchObject({ id: 'f', ttlSeconds: 9e9 });
    expect(world.good('cp-1', lease(1, '0'))).toMatchObject({ id: expect.stringMatching(/^\w{9,16}$/), ttlSeconds: 2 });
    expect(world.error('cp-1', lease(9))).toBe(etcdErrors.leaseExists.message);
    expect(world.error('cp-1', lease(9e9 + 1, 'e'))).toBe(etcdErrors.leaseTtlTooLarge.message);
  });

  it('that does not exist has the TTL -1, is renewed to 0, and cannot be revoked', () => {
    const world = running(1);
    expect(world.good('cp-1', { method: 'LeaseTimeToLive', id: 'f' })).toMatchObject({ ttlSeconds: -1 });
    expect(world.good('cp-1', { method: 'LeaseKeepAlive', id: 'f' })).toMatchObject({ ttlSeconds: 0 });
    expect(world.error('cp-1', { method: 'LeaseRevoke', id: 'f' })).toBe(etcdErrors.leaseNotFound.message);
  });

  it('that was just renewed needs no checkpoint in the log', () => {
    const world = running(1, '--feature-gates=LeaseCheckpoint=true');
    world.good('cp-1', lease(1_000));
    world.run(299.5);
    world.good('cp-1', { method: 'LeaseKeepAlive', id: 'f' });
    const { appliedIndex } = world.disk('cp-1').store;
    world.run(1);
    expect(world.disk('cp-1').store.appliedIndex).toBe(appliedIndex);
  });

  it('lists its keys only when asked, and is renewed without a log entry', () => {
    const world = running(1);
    for (const request of [lease(9), put('a', '', { lease: 'f' })]) world.good('cp-1', request);
    const keys = (keys: boolean) =>
      world.good<'LeaseTimeToLive'>('cp-1', { method: 'LeaseTimeToLive', id: 'f', keys }).keys;
    expect([keys(true), keys(false)]).toEqual([['a'], []]);
    const { appliedIndex } = world.disk('cp-1').store;
    world.good('cp-1', { method: 'LeaseKeepAlive', id: 'f' });
    world.run(1);
    expect(world.disk('cp-1').store.appliedIndex).toBe(appliedIndex);
  });

  it.each([
    { gate: true, isRenewed: false, left: 400 },
    { gate: true, isRenewed: true, left: 1_000 },
    { gate: false, isRenewed: false, left: 1_000 },
  ])(
    'of 1,000 s has $left s left after a restart at 610 s, with checkpoints: $gate, renewed: $isRenewed',
    ({ gate, isRenewed, left }) => {
      const world = running(1, `--feature-gates=LeaseCheckpoint=${gate}`);
      world.good('cp-1', lease(1_000));
      world.run(610);
      const { appliedIndex } = world.disk('cp-1').store;
      if (isRenewed) world.good('cp-1', { method: 'LeaseKeepAlive', id: 'f' });
      world.run(1);
      expect(world.disk('cp-1').store.appliedIndex - appliedIndex).toBe(isRenewed ? 1 : 0);
      world.kill('cp-1');
      world.start('cp-1');
      world.run(2);
      expect(world.good<'LeaseTimeToLive'>('cp-1', { method: 'LeaseTimeToLive', id: 'f' }).ttlSeconds).toBeCloseTo(
        left,
        -1,
      );
    },
  );
});
