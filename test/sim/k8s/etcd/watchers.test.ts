/** Which revision a watcher gets next, without a server. */
import { describe, expect, it } from 'vitest';
import type { WatchRequest } from '../../../../src/sim/k8s/api/protocols/etcd.ts';
import type { Store } from '../../../../src/sim/k8s/etcd/store/store.ts';
import {
  addWatcher,
  catchUp,
  createWatchHub,
  notify,
  removeWatcher,
  unsyncAll,
} from '../../../../src/sim/k8s/etcd/store/watch.ts';
import { storeAfter } from './applied.ts';
import { del, put } from './requests.ts';

/** Every revision from 2 on changes the key a. */
const storeAt = (revision: number) => storeAfter(...Array.from({ length: revision - 1 }, () => put('a')));

function watching({ mvcc }: Store, options: Partial<WatchRequest> = {}) {
  const hub = createWatchHub();
  return { hub, watcher: addWatcher(hub, { method: 'Watch', key: 'a', ...options }, 1, 'client', mvcc) };
}

describe('a watcher', () => {
  it.each([
    { startRevision: 0, snapshot: 3, missed: [] },
    { startRevision: 0, snapshot: 4, missed: [4] },
    { startRevision: 2, snapshot: 4, missed: [2, 3, 4] },
    { startRevision: 5, snapshot: 4, missed: [] },
    { startRevision: 5, snapshot: 6, missed: [5, 6] },
  ])(
    'from revision $startRevision gets $missed when a snapshot takes its member from 3 to $snapshot',
    ({ startRevision, snapshot, missed }) => {
      const { hub, watcher } = watching(storeAt(3), { startRevision });
      const { mvcc } = storeAt(snapshot);
      unsyncAll(hub, 3, mvcc);
      const past = catchUp(watcher, mvcc);
      expect(past.kind === 'events' ? past.events.map(({ kv }) => kv.modRevision) : []).toEqual(missed);
    },
  );

  it.each([
    [4, 'synced'],
    [5, 'compacted'],
  ])('of a quiet key that was up to date at 3 is, after a snapshot that is compacted at %i, %s', (revision, kind) => {
    const { hub, watcher } = watching(storeAt(2), { key: 'quiet' });
    const { mvcc } = storeAfter(...[...'aaaa'].map((key) => put(key)), { method: 'Compact', revision });
    unsyncAll(hub, 3, mvcc);
    expect(catchUp(watcher, mvcc).kind).toBe(kind);
  });

  it('from a future revision gets nothing before it', () => {
    const { hub } = watching(storeAt(2), { startRevision: 4 });
    const { mvcc } = storeAt(4);
    expect(mvcc.log.map((change) => notify(hub, mvcc, [change]).length)).toEqual([0, 0, 1]);
  });

  it('from the compacted revision gets the deletion of that revision, without the previous value', () => {
    const store = storeAfter(put('a'), del('a'), { method: 'Compact', revision: 3 });
    const { watcher } = watching(store, { startRevision: 3, prevKv: true });
    expect(catchUp(watcher, store.mvcc)).toStrictEqual({
      kind: 'events',
      events: [{ type: 'DELETE', kv: expect.objectContaining({ modRevision: 3 }) }],
    });
  });

  it('of a key and one of the same prefix end independently, and leave nothing behind', () => {
    const { mvcc } = storeAfter(put('a/'));
    const requests = [{ key: 'a/' }, { key: 'a/', rangeEnd: 'a0' }, { key: 'a', rangeEnd: 'b' }];
    for (const ended of requests.keys()) {
      const hub = createWatchHub();
      for (const [call, request] of requests.entries()) {
        addWatcher(hub, { method: 'Watch', ...request }, call, 'client', storeAt(1).mvcc);
      }
      expect([hub.byKey.size, hub.byPrefix.size, hub.others.length]).toEqual([1, 1, 1]);
      removeWatcher(hub, ended);
      const told = notify(hub, mvcc, mvcc.log).map(({ watcher }) => watcher.call);
      expect(told).toEqual([0, 1, 2].filter((call) => call !== ended));
      for (const call of requests.keys()) removeWatcher(hub, call);
      expect(hub).toEqual(createWatchHub());
    }
  });
});
