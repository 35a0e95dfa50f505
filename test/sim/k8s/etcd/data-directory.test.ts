/** Copies of a member's data: the files of its directory, and snapshots. */
import { describe, expect, it } from 'vitest';
import { etcdErrors } from '../../../../src/sim/k8s/api/protocols/etcd.ts';
import { dataFiles } from '../../../../src/sim/k8s/etcd/data-files.ts';
import { createEtcdDisk } from '../../../../src/sim/k8s/etcd/server-memory.ts';
import { restoredDisk, restoreError } from '../../../../src/sim/k8s/etcd/start/restore.ts';
import { range } from '../../../../src/sim/k8s/etcd/store/range.ts';
import { snapshotOf } from '../../../../src/sim/k8s/etcd/store/snapshot.ts';
import { storeAfter } from './applied.ts';
import { EtcdWorld, running } from './etcd-world.ts';
import { del, get, put, txn } from './requests.ts';

const DATABASE = 'member/snap/db';
const WAL = 'member/wal/0000000000000000-0000000000000000.wal';
const ALL = get('a', { rangeEnd: '\0' });

/** Up to revision 5, with a lease that holds the key b. */
const HISTORY = [
  { method: 'LeaseGrant', id: 'f', ttlSeconds: 60 },
  put('c', { kind: 'Pod', spec: { value: 1 } }),
  txn([put('a', 'gone', { lease: 'f' }), put('b', 'leased', { lease: 'f' })]),
  put('c', 'new'),
  del('a'),
] as const;

describe('the files of a data directory', () => {
  const paths = (world: EtcdWorld, isInUse: boolean) => dataFiles(world.disk('cp-1'), isInUse).map(({ path }) => path);

  it('are the database and the log, the next segment while etcd runs, and a snapshot once the log is compacted', () => {
    const world = running(1, '--snapshot-count=5', '--snapshot-catchup-entries=2');
    expect(dataFiles(createEtcdDisk(), true)).toEqual([]);
    expect(paths(world, true)).toEqual([DATABASE, WAL, 'member/wal/0.tmp']);
    while (world.disk('cp-1').store.appliedIndex < 7) world.good('cp-1', put('a'));
    expect(paths(world, false)).toEqual([DATABASE, WAL]);
    world.good('cp-1', put('a'));
    expect(paths(world, false)).toEqual([DATABASE, WAL, 'member/snap/0000000000000002-0000000000000006.snap']);
  });

  /** Starts a member on a copy of the files of another one. */
  function copied(edit: (path: string, content: string) => string | undefined) {
    const original = running(1);
    for (const request of HISTORY) {
      original.good('cp-1', request);
      for (const file of dataFiles(original.disk('cp-1'), true)) file.content();
    }
    const copy = new EtcdWorld(0);
    copy.isDamaged = true;
    for (const { path, content } of [
      ...dataFiles(original.disk('cp-1'), true),
      { path: 'member/notes', content: () => '' },
    ]) {
      const text = edit(path, content());
      if (text !== undefined) copy.kernel.files.writeHost('extra', `/var/lib/etcd/${path}`, text);
    }
    copy.start('extra', copy.args('extra', ['extra']));
    copy.run(2);
    return { original, copy };
  }

  it('can be copied: etcd continues as the same member, with its history and leases', () => {
    const { original, copy } = copied((path, content) => (path === WAL ? `${content}\0\0` : content));
    for (const revision of [3, 5]) {
      const { kvs, header } = original.good<'Range'>('cp-1', { ...ALL, revision });
      expect(copy.good('extra', { ...ALL, revision })).toMatchObject({ kvs, header: { ...header, raftTerm: 3 } });
    }
    expect(copy.good('extra', { method: 'LeaseTimeToLive', id: 'f', keys: true })).toMatchObject({ keys: ['b'] });
    expect([...copy.kernel.state.hosts.get('extra')!.files.keys()]).toEqual(['/var/lib/etcd/member/notes']);
    expect(copy.logged('extra', 'server has already been initialized')).toMatchObject([{ 'dir-type': 'member' }]);
    expect(original.logged('cp-1', 'Initialize and start etcd server')).toMatchObject([{ 'dir-type': 'empty' }]);
  });

  it('keep in the log only the entries that the database lacks', () => {
    const world = running(2);
    const [leader, follower = ''] = [world.leader(), ...world.followers()];
    world.good(leader, put('applied'));
    world.kill(follower);
    world.call(leader, put('waiting'));
    world.run(0.1);
    const log = dataFiles(world.disk(leader), true)
      .find(({ path }) => path === WAL)
      ?.content();
    expect(log?.match(/"key":"\w+"/g)).toEqual(['"key":"waiting"']);
  });

  it.each([
    [DATABASE, undefined, 'without member/snap/db'],
    [WAL, undefined, 'without its .wal file'],
    [DATABASE, '{}', 'were edited or were not copied together'],
  ])('do not let etcd start if %s is %s', (changed, text, error) => {
    const { copy } = copied((path, content) => (path === changed ? text : content));
    expect(copy.startError('extra')).toContain(error);
    expect(copy.state('extra')).toBeUndefined();
  });
});

describe('a restored snapshot', () => {
  const store = storeAfter(...HISTORY, { method: 'RoleAdd', name: 'dev' });
  const plain = { bumpRevision: 0, markCompacted: false };

  it('has the history, the leases and the roles', () => {
    const restored = restoredDisk(snapshotOf(store), plain).store;
    for (const revision of [2, 3, 4, 5])
      expect(range(restored.mvcc, { ...ALL, revision })).toEqual(range(store.mvcc, { ...ALL, revision }));
    expect([...restored.leases.leases.get('f')!.keys]).toEqual(['b']);
    expect([...restored.auth.roles.keys()]).toEqual(['dev']);
  });

  it('keeps its compaction, and the versions of its keys', () => {
    const compacted = storeAfter(...HISTORY, { method: 'Compact', revision: 5 });
    const { mvcc } = restoredDisk(snapshotOf(compacted), plain).store;
    expect([range(mvcc, ALL), range(mvcc, { ...ALL, revision: 4 })]).toEqual([
      range(compacted.mvcc, ALL),
      etcdErrors.compacted,
    ]);
  });

  it('can begin at a higher revision, with all before it compacted', () => {
    const { mvcc } = restoredDisk(snapshotOf(store), { bumpRevision: 100, markCompacted: true }).store;
    expect([mvcc.revision, range(mvcc, { ...ALL, revision: 104 })]).toEqual([105, etcdErrors.compacted]);
  });

  it.each([
    ['a=http://a:1,b=http://b:1', 'http://a:1', undefined],
    ['a=http://a:2,a=http://a:1', 'http://a:1,http://a:2', undefined],
    ['b=http://a:1', 'http://a:1', 'couldn\'t find local name "a" in the initial cluster configuration'],
    ['a=http://a:1,b=http://b', 'http://a:1', expect.stringContaining('does not have the form "host:port": http://b')],
    [
      'a=http://a:1',
      'http://a:2',
      expect.stringContaining('has a=http://a:1 but missing from --initial-advertise-peer-urls'),
    ],
  ])('checks --initial-cluster=%s against the member a at %s', (initialCluster, peerUrls, error) => {
    expect(restoreError({ ...plain, members: { name: 'a', initialCluster, peerUrls, token: 't' } })).toEqual(error);
    expect(restoreError(plain)).toBeUndefined();
  });

  function etcdutl(line: string): EtcdWorld {
    const world = new EtcdWorld(0);
    world.isDamaged = true;
    world.kernel.files.writeHost('extra', '/backup.db', JSON.stringify(snapshotOf(store)));
    world.kernel.files.writeHost('extra', '/notes', 'no snapshot');
    world.launch('extra', ['etcdutl', ...line.split(' ')], 'etcdutl');
    world.run(0.1);
    return world;
  }

  it('is written by etcdutl, and starts a new cluster whatever --initial-cluster-state says', () => {
    const world = etcdutl('snapshot restore --data-dir=/var/lib/etcd /backup.db');
    expect(world.exitCode('extra', 'etcdutl')).toBe(0);
    world.start('extra', world.args('extra', ['extra'], 'existing'));
    world.run(2);
    expect(world.good('extra', ALL)).toMatchObject({ header: { revision: 5 }, kvs: [{ key: 'b' }, { key: 'c' }] });
  });

  it.each([
    ['snapshot restore /gone --data-dir=/d', 1, 'Error: stat /gone: no such file or directory'],
    ['snapshot restore /notes --data-dir=/d', 1, 'Error: invalid database'],
    ['snapshot restore /backup.db', 64, 'not simulated: '],
    ['snapshot status /backup.db --data-dir=/d', 64, 'not simulated: '],
    ['backup restore /backup.db --data-dir=/d', 64, 'not simulated: '],
  ])('is not written by etcdutl %s', (line, exitCode, error) => {
    const world = etcdutl(line);
    expect([world.exitCode('extra', 'etcdutl'), world.log('extra', 'etcdutl')]).toEqual([
      exitCode,
      expect.stringContaining(error),
    ]);
  });
});
