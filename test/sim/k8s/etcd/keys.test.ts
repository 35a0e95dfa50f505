/** The options of reads, writes and transactions. */
import { describe, expect, it } from 'vitest';
import {
  type EtcdError,
  etcdErrors,
  type RangeRequest,
  type TxnCompare,
  type TxnRequest,
} from '../../../../src/sim/k8s/api/protocols/etcd.ts';
import { checkTxn, quotaCost } from '../../../../src/sim/k8s/etcd/check-request.ts';
import { currentValue, hashAt } from '../../../../src/sim/k8s/etcd/store/mvcc.ts';
import { range } from '../../../../src/sim/k8s/etcd/store/range.ts';
import { measureValue } from '../../../../src/sim/k8s/etcd/store/value-size.ts';
import { apply, outcome, storeAfter } from './applied.ts';
import { del, get, isAbsent, put, txn } from './requests.ts';

const { duplicateKey, emptyKey, tooManyOps } = etcdErrors;
const lease = { method: 'LeaseGrant', id: 'f', ttlSeconds: 9 } as const;

/** b is created in revision 2 and changed in 5; c is created in 3, and a in 4 with a lease. */
const filled = () => storeAfter(lease, put('b'), put('c', 'x'), put('a', 'z', { lease: 'f' }), put('b', 'y'));

describe('a range', () => {
  it.each<[Partial<RangeRequest>, string, boolean]>([
    [{}, 'abc', false],
    [{ limit: 2 }, 'ab', true],
    [{ limit: 3 }, 'abc', false],
    [{ sortOrder: 'DESCEND', limit: 2 }, 'cb', true],
    [{ sortOrder: 'DESCEND', limit: 3 }, 'cba', false],
    [{ sortTarget: 'CREATE' }, 'bca', false],
    [{ sortTarget: 'MOD', sortOrder: 'DESCEND' }, 'bac', false],
    [{ sortTarget: 'VALUE', limit: 1 }, 'c', true],
    [{ sortTarget: 'VERSION' }, 'acb', false],
    [{ minModRevision: 4 }, 'ab', false],
    [{ maxModRevision: 4 }, 'ac', false],
    [{ minCreateRevision: 3 }, 'ac', false],
    [{ maxCreateRevision: 3 }, 'bc', false],
    [{ maxCreateRevision: 3, limit: 2 }, 'bc', false],
    [{ maxCreateRevision: 3, limit: 1 }, 'b', true],
  ])('with %j returns the keys %s, has more: %s, and counts all', (options, keys, more) => {
    const kvs = [...keys].map((key) => ({ key }));
    expect(range(filled().mvcc, get('a', { rangeEnd: '\0', ...options }))).toMatchObject({ kvs, more, count: 3 });
  });

  it('leaves out the values with keysOnly, and is one key with an empty end', () => {
    const { mvcc } = filled();
    expect(range(mvcc, get('a', { keysOnly: true }))).toMatchObject({ kvs: [{ key: 'a', value: '' }] });
    expect(range(mvcc, get('a', { rangeEnd: '' }))).toMatchObject({ kvs: [{ key: 'a', value: 'z' }] });
  });

  it.each([
    [0, 'ok'],
    [2, etcdErrors.compacted],
    [3, 'ok'],
    [5, 'ok'],
    [6, etcdErrors.futureRevision],
  ])('at revision %i, with the revisions 3 to 5 left, gives %j, also in a transaction', (revision, result) => {
    const store = filled();
    apply(store, { method: 'Compact', revision: 3 });
    const read = range(store.mvcc, get('b', { revision }));
    expect('code' in read ? read : 'ok').toEqual(result);
    expect(outcome(store, txn([put('d'), get('b', { revision })]))).toEqual(result);
    expect(store.mvcc.revision).toBe(result === 'ok' ? 6 : 5);
  });
});

describe('a write', () => {
  it('returns the previous value only when asked', () => {
    const store = filled();
    expect(apply(store, put('a', '1', { prevKv: true }))).toMatchObject({ prevKv: { value: 'z' } });
    expect(apply(store, put('a', '2'))).not.toHaveProperty('prevKv');
    expect(apply(store, put('new', '', { prevKv: true }))).not.toHaveProperty('prevKv');
    expect(apply(store, del('a', { prevKv: true }))).toMatchObject({ deleted: 1, prevKvs: [{ value: '2' }] });
    expect(apply(store, del('b'))).not.toHaveProperty('prevKvs');
  });

  it.each([
    [put('a', 'new'), 'new', '0'],
    [put('a', 'new', { lease: 'f' }), 'new', 'f'],
    [put('a', '', { ignoreValue: true }), 'z', '0'],
    [put('a', 'new', { ignoreLease: true }), 'new', 'f'],
  ])('%j leaves the value %j and the lease %s', (request, value, lease) => {
    const store = filled();
    apply(store, request);
    expect(currentValue(store.mvcc, 'a')).toMatchObject({ value, lease });
    expect(store.leases.leases.get('f')?.keys.has('a')).toBe(lease === 'f');
  });

  it.each([{ ignoreValue: true }, { ignoreLease: true }])('with %j needs an existing key', (options) => {
    expect(outcome(filled(), put('new', '', options))).toEqual(etcdErrors.keyNotFound);
  });

  it('that deletes nothing makes no revision', () => {
    expect(apply(filled(), del('new'))).toMatchObject({ header: { revision: 5 }, deleted: 0 });
    expect(apply(filled(), del('a'))).toMatchObject({ header: { revision: 6 }, deleted: 1 });
  });

  it('does not change the hash of an earlier revision', () => {
    const store = filled();
    const before = hashAt(store.mvcc, 5);
    apply(store, put('a'));
    expect(hashAt(store.mvcc, 5)).toBe(before);
    expect(hashAt(store.mvcc, 6)).not.toBe(before);
  });
});

describe('a transaction', () => {
  it.each<[string, TxnCompare['target'], TxnCompare['result'], number | string, boolean]>([
    ['b', 'VERSION', 'EQUAL', 2, true],
    ['b', 'VERSION', 'NOT_EQUAL', 2, false],
    ['b', 'VERSION', 'NOT_EQUAL', 1, true],
    ['b', 'CREATE', 'GREATER', 1, true],
    ['b', 'CREATE', 'GREATER', 2, false],
    ['b', 'MOD', 'LESS', 6, true],
    ['b', 'MOD', 'LESS', 5, false],
    ['b', 'VALUE', 'EQUAL', 'y', true],
    ['b', 'VALUE', 'GREATER', 'x', true],
    ['b', 'VALUE', 'LESS', 'z', true],
    ['a', 'LEASE', 'EQUAL', 'f', true],
    ['a', 'LEASE', 'GREATER', 'e', true],
    ['a', 'LEASE', 'LESS', '10', true],
    ['new', 'CREATE', 'EQUAL', 0, true],
    ['new', 'CREATE', 'GREATER', 0, false],
    ['new', 'VALUE', 'EQUAL', '', false],
    ['new', 'VALUE', 'NOT_EQUAL', 'x', false],
  ])('compares %s: %s %s %j is %s', (key, target, result, operand, succeeded) => {
    expect(apply(filled(), txn([], [], [{ key, target, result, operand }]))).toMatchObject({ succeeded });
  });

  it('succeeds only if every comparison holds, for every key of its range', () => {
    const once = { key: 'a', target: 'VERSION', result: 'EQUAL', operand: 1 } as const;
    expect(apply(filled(), txn([], [], [{ ...once, rangeEnd: 'b' }]))).toMatchObject({ succeeded: true });
    expect(apply(filled(), txn([], [], [{ ...once, rangeEnd: 'd' }]))).toMatchObject({ succeeded: false });
    expect(apply(filled(), txn([], [], [once, isAbsent('a')]))).toMatchObject({ succeeded: false });
  });

  it('decides nested comparisons before its first write, and reads its own writes', () => {
    const nested = txn([get('new')], [], [isAbsent('new')]);
    expect(apply(filled(), txn([get('new'), put('new'), nested]))).toMatchObject({
      responses: [
        { header: { revision: 5 }, count: 0 },
        { header: { revision: 6 } },
        { succeeded: true, responses: [{ count: 1 }] },
      ],
    });
  });

  it('fails as a whole for an unknown lease only in the branch that runs', () => {
    const wrong = put('a', '', { lease: 'e' });
    expect(outcome(filled(), txn([txn([wrong])]))).toEqual(etcdErrors.leaseNotFound);
    expect(outcome(filled(), txn([txn([], [wrong])], [wrong]))).toBe('ok');
  });

  const twice = [put('a'), put('a')];
  const four = [get('a'), get('a'), get('a'), get('a')];

  it.each<[string, TxnRequest, EtcdError | undefined]>([
    ['reads no key', txn([get('')]), emptyKey],
    ['deletes no key', txn([], [del('')]), emptyKey],
    ['compares no key', txn([], [], [isAbsent('')]), emptyKey],
    ['gives a value and keeps it', txn([put('a', 'x', { ignoreValue: true })]), etcdErrors.valueProvided],
    ['gives a lease and keeps it', txn([put('a', '', { ignoreLease: true, lease: 'f' })]), etcdErrors.leaseProvided],
    ['keeps value and lease', txn([put('a', '', { ignoreValue: true, ignoreLease: true })]), undefined],
    ['gives a value and a lease', txn([put('a', 'x', { lease: 'f' })]), undefined],
    ['has as many operations as allowed', txn(four, four), undefined],
    ['has one more', txn([], [...four, get('a')]), tooManyOps],
    ['has one more with a nested one', txn([txn(four)]), tooManyOps],
    ['writes a key in both branches', txn([put('a')], [put('a')]), undefined],
    ['writes a key twice on failure', txn([], twice), duplicateKey],
    ['writes a key twice in a nested success', txn([txn(twice)]), duplicateKey],
    ['writes a key twice in a nested failure', txn([txn([], twice)]), duplicateKey],
    ['writes a key in both nested branches', txn([txn([put('a')], [put('a')])]), undefined],
    ['writes a key in two nested ones', txn([txn([put('a')]), txn([], [put('a')])]), duplicateKey],
    ['writes a key that a nested one deletes', txn([put('a'), txn([del('a')])]), duplicateKey],
    ['writes a key and reads it', txn([put('a'), get('a')]), undefined],
    ['writes a key and deletes it', txn([put('a'), del('x'), del('a', { rangeEnd: '' })]), duplicateKey],
    ['writes a key and deletes another', txn([put('b'), del('a')]), undefined],
    ['writes the first key of a deleted range', txn([put('b'), del('b', { rangeEnd: 'd' })]), duplicateKey],
    ['writes around a deleted range', txn([put('a'), put('d'), del('b', { rangeEnd: 'd' })]), undefined],
    ['writes into a deleted open range', txn([put('z'), del('b', { rangeEnd: '\0' })]), duplicateKey],
  ])('is validated when it %s', (_, request, error) => {
    expect(checkTxn(request, 4)).toBe(error);
  });

  it('counts its larger branch against the quota, and deletes as nothing', () => {
    expect(quotaCost(txn([put('a', 'x')], [put('a', 'xyz'), del('b')]))).toBe(256 + 4);
  });
});

describe('an API object as a value', () => {
  it.each([
    [{ name: 'web' }, 7],
    [{ replicas: 3 }, 6],
    [{ paused: true }, 4],
    [{ ports: [80, 443] }, 14],
    [{ spec: { paused: true }, status: undefined }, 6],
    [{ deleted: null }, 2],
    [{ 'a.io/b': 'c' }, 13],
  ])('%j takes %i bytes, since only the keys of labels and annotations are stored as text', (value, sizeBytes) => {
    expect(measureValue(value).sizeBytes).toBe(sizeBytes);
  });

  it('is measured again after a change, unless it is frozen', () => {
    const value = { paused: true };
    const { hash } = measureValue(value);
    value.paused = false;
    expect(measureValue(value).hash).not.toBe(hash);
  });
});
