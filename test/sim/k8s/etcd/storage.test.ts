/** What the store keeps of its history, how much space that takes, and how it is hashed. */
import { describe, expect, it } from 'vitest';
import { hashView } from '../../../../src/sim/k8s/etcd/corruption.ts';
import {
  createKeyIndex,
  insertKey,
  type KeyIndex,
  removeKey,
  visitRange,
} from '../../../../src/sim/k8s/etcd/store/key-index.ts';
import type { Mutation } from '../../../../src/sim/k8s/etcd/store/mutation.ts';
import { currentValue, defragment, fileSizeInUseBytes } from '../../../../src/sim/k8s/etcd/store/mvcc.ts';
import { hashText, measureValue } from '../../../../src/sim/k8s/etcd/store/value-size.ts';
import { apply, storeAfter } from './applied.ts';
import { del, put, txn } from './requests.ts';

const compact = (revision: number) => ({ method: 'Compact', revision }) as const;

describe('a compaction', () => {
  it.each([
    [2, [2, 3, 4, 5]],
    [3, [3, 4, 5]],
    [4, [5]],
    [5, [5]],
  ])('at %i of a key that is put in 2, 3 and 5 and deleted in 4 leaves the revisions %j', (revision, left) => {
    const { mvcc } = storeAfter(put('a'), put('a'), del('a'), put('a'), compact(revision));
    expect(mvcc.keys.get('a')?.revisions.map(({ modRevision }) => modRevision)).toEqual(left);
  });

  it('frees all the space of a deleted key, and only once', () => {
    const { mvcc } = storeAfter(put('a'), del('a'), compact(3), put('a'), compact(4), del('a'), compact(5));
    expect([mvcc.keys.size, mvcc.index.chunks, mvcc.inUseBytes, mvcc.hash]).toEqual([0, [], 0, 0]);
  });

  it('keeps a key that was created again after the compacted revision', () => {
    const { mvcc } = storeAfter(put('a'), del('a'), compact(3), put('b'), put('a', 'new'), compact(4));
    expect(currentValue(mvcc, 'a')).toMatchObject({ value: 'new', version: 1 });
  });

  it('leaves the file as large as it is, even after a write, until it is defragmented', () => {
    const store = storeAfter(put('a', 'x'.repeat(40_000)), put('a'));
    const { mvcc } = store;
    const { fileBytes } = mvcc;
    expect(fileSizeInUseBytes(mvcc)).toBeGreaterThan(40_000);
    for (const mutation of [compact(3), put('a')]) apply(store, mutation);
    expect(mvcc.fileBytes).toBe(fileBytes);
    expect(fileSizeInUseBytes(mvcc)).toBeLessThan(40_000);
    defragment(mvcc);
    expect(mvcc.fileBytes).toBeLessThan(40_000);
  });

  it('leaves only the revisions from its own to the newest to be compared with other members', () => {
    const { mvcc } = storeAfter(put('a'), put('a'), put('a'), compact(3));
    expect([2, 3, 4, 5].filter((revision) => hashView(mvcc, revision) !== undefined)).toEqual([3, 4]);
  });
});

describe('two stores', () => {
  const lease = { method: 'LeaseGrant', id: 'f', ttlSeconds: 9 } as const;
  const last = (history: readonly Mutation[]) => storeAfter(lease, ...history).mvcc.log.at(-1);

  it('share the record of an equal change, to save memory', () => {
    expect(last([put('a', 'x')])).toBe(last([put('a', 'x')]));
  });

  it.each<[Mutation[], Mutation[], object]>([
    [[put('a', 'x')], [put('a', 'y')], { value: 'y' }],
    [[put('a')], [put('b')], { key: 'b' }],
    [[put('a')], [put('a', '', { lease: 'f' })], { lease: 'f' }],
    [[put('a'), put('a'), put('a')], [put('a'), put('b'), put('a')], { version: 2 }],
    [[put('a'), put('b'), put('a')], [put('b'), put('a'), put('a')], { createRevision: 3 }],
  ])('keep their own records after %j and %j', (one, other, record) => {
    last(one);
    expect(last(other)).toMatchObject(record);
  });

  it('have the same hash only if they have the same keys and values', () => {
    const hashOf = (...writes: Parameters<typeof txn>[0]) => storeAfter(txn(writes)).mvcc.hash;
    expect(hashOf(put('a', 'x'), put('b'))).toBe(hashOf(put('b'), put('a', 'x')));
    expect(new Set([put('a', 'x'), put('a', 'y'), put('b', 'x')].map((write) => hashOf(write))).size).toBe(3);
  });
});

describe('the hash', () => {
  it.each([
    ['', 0x811c9dc5],
    ['a', 0xe40c292c],
    ['foobar', 0xbf9cf968],
  ])('of the text %j is its FNV-1a', (text, hash) => {
    expect(hashText(text, 0x811c9dc5)).toBe(hash);
  });

  it('of an object depends on every text, number and flag in it', () => {
    const values = ['x', 'y', 1, 2, true, false].flatMap((value) => [{ a: value }, { list: [value] }]);
    expect(new Set(values.map((value) => measureValue(value).hash)).size).toBe(values.length);
  });

  it('of a frozen object is computed once', () => {
    const value = Object.freeze({ a: 1 });
    expect(measureValue(value)).toBe(measureValue(value));
  });
});

describe('the index of keys', () => {
  const names = (count: number) => Array.from({ length: count }, (_, i) => String(i).padStart(3, '0'));

  function indexOf(keys: readonly string[]): KeyIndex {
    const index = createKeyIndex();
    for (const key of keys) insertKey(index, { key, revisions: [] });
    return index;
  }

  function keysIn(index: KeyIndex, from: string, end: string, limit = Number.POSITIVE_INFINITY): string[] {
    const keys: string[] = [];
    visitRange(index, from, end, ({ key }) => keys.push(key) < limit);
    return keys;
  }

  it.each([
    [64, [64]],
    [65, [32, 33]],
  ])('keeps %i keys in chunks of %j, so that an insertion moves few of them', (count, sizes) => {
    expect(indexOf(names(count)).chunks.map(({ length }) => length)).toEqual(sizes);
  });

  it('finds every range of keys in order, however they were inserted', () => {
    const keys = names(200);
    const index = indexOf(keys.map((_, i) => keys[(i * 77) % 200]!));
    for (const [i, key] of keys.entries()) expect(keysIn(index, key, keys[i + 3] ?? '')).toEqual(keys.slice(i, i + 3));
    expect(keysIn(index, '', '', 2)).toEqual(keys.slice(0, 2));
  });

  it('removes keys one by one, and ignores one that it lacks', () => {
    const keys = names(130);
    const index = indexOf(keys);
    for (const key of [...keys.slice(32, 100), '0005', 'z']) removeKey(index, key);
    expect(keysIn(index, '', '')).toEqual([...keys.slice(0, 32), ...keys.slice(100)]);
    for (const key of [...keys, 'z']) removeKey(index, key);
    expect(keysIn(index, '', '')).toEqual([]);
  });
});
