import { describe, expect, it } from 'vitest';
import { etcdErrors } from '../../../../src/sim/k8s/api/protocols/etcd.ts';
import type { AlarmRequest } from '../../../../src/sim/k8s/api/protocols/etcd-maintenance.ts';
import type { Mutation } from '../../../../src/sim/k8s/etcd/store/mutation.ts';
import { apply, outcome, storeAfter } from './applied.ts';
import { running } from './etcd-world.ts';
import { del, get, put, txn } from './requests.ts';

const raise = (memberId: string, alarm: AlarmRequest['alarm']) =>
  ({ method: 'Alarm', action: 'ACTIVATE', memberId, alarm }) as const;
const list = { method: 'Alarm', action: 'GET', alarm: 'NONE' } as const;

describe('an alarm', () => {
  const raised = () => storeAfter(raise('a', 'NOSPACE'), raise('b', 'NOSPACE'), raise('a', 'CORRUPT'));
  const [fullA, fullB, corruptA] = [
    { memberId: 'a', alarm: 'NOSPACE' },
    { memberId: 'b', alarm: 'NOSPACE' },
    { memberId: 'a', alarm: 'CORRUPT' },
  ];

  it('exists once for each member and type', () => {
    const store = raised();
    expect(apply(store, raise('a', 'NOSPACE'))).toMatchObject({ alarms: [fullA] });
    apply(store, raise('c', 'NONE'));
    expect(apply(store, list)).toMatchObject({ alarms: [fullA, fullB, corruptA] });
    expect(apply(store, { ...list, alarm: 'NOSPACE' })).toMatchObject({ alarms: [fullA, fullB] });
  });

  it('is disarmed for one member and type', () => {
    const store = raised();
    expect(apply(store, { ...raise('a', 'NOSPACE'), action: 'DEACTIVATE' })).toMatchObject({ alarms: [fullA] });
    expect(apply(store, list)).toMatchObject({ alarms: [fullB, corruptA] });
  });

  it.each<[string, boolean, Mutation]>([
    ['a put', true, put('a')],
    ['a new lease', true, { method: 'LeaseGrant', id: 'e', ttlSeconds: 9 }],
    ['a transaction that may put', true, txn([], [put('a')])],
    ['a transaction that only deletes', false, txn([del('a')], [get('a')])],
    ['a delete', false, del('a')],
    ['a compaction', false, { method: 'Compact', revision: 1 }],
    ['revoking a lease', false, { method: 'LeaseRevoke', id: 'f' }],
  ])('blocks %s if it is CORRUPT, and if it is NOSPACE: %s', (_, needsSpace, mutation) => {
    const lease = { method: 'LeaseGrant', id: 'f', ttlSeconds: 9 } as const;
    expect(outcome(storeAfter(lease, raise('a', 'NOSPACE')), mutation)).toEqual(needsSpace ? etcdErrors.noSpace : 'ok');
    expect(outcome(raised(), mutation)).toEqual(etcdErrors.corrupt);
  });
});

describe('the quota', () => {
  it('refuses the write that would reach it, and raises the alarm of this member once', () => {
    // An empty database has 20,480 bytes, and a put costs 256 besides its key and value.
    const world = running(1, `--quota-backend-bytes=${20_480 + 256 + 2}`);
    const { memberId } = world.disk('cp-1');
    expect(world.error('cp-1', txn([], [put('a')]))).toBe('ok');
    world.good('cp-1', raise('b', 'NOSPACE'));
    world.good('cp-1', raise(memberId, 'CORRUPT'));
    for (let i = 0; i < 2; i++) {
      expect(world.error('cp-1', put('a', 'x'))).toBe(etcdErrors.noSpace.message);
      world.run(1);
    }
    expect(world.logged('cp-1', 'alarm raised')).toMatchObject([{ alarm: 'NOSPACE', from: memberId }]);
    expect(world.good<'Alarm'>('cp-1', list).alarms.at(-1)).toEqual({ memberId, alarm: 'NOSPACE' });
  });

  it('refuses new leases, but no deletes', () => {
    const world = running(1, '--quota-backend-bytes=1');
    expect(world.error('cp-1', del('a'))).toBe('ok');
    expect(world.error('cp-1', { method: 'LeaseGrant', ttlSeconds: 9 })).toBe(etcdErrors.noSpace.message);
  });
});
