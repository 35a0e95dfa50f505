import { describe, expect, it } from 'vitest';
import { type EtcdError, etcdErrors } from '../../../../src/sim/k8s/api/protocols/etcd.ts';
import type { Permission } from '../../../../src/sim/k8s/api/protocols/etcd-auth.ts';
import { mayAccess, mayAdminister, NOBODY } from '../../../../src/sim/k8s/etcd/store/auth.ts';
import type { Mutation } from '../../../../src/sim/k8s/etcd/store/mutation.ts';
import type { Store } from '../../../../src/sim/k8s/etcd/store/store.ts';
import { apply, outcome, storeAfter } from './applied.ts';
import { del, get, isAbsent, put, txn } from './requests.ts';

const { invalidAuthManagement: invalid, permissionDenied: denied } = etcdErrors;

const addUser = (name: string, noPassword = false): Mutation => ({
  method: 'UserAdd',
  name,
  hashedPassword: 'old',
  noPassword,
});
const grant = (key: string, rangeEnd = '', permType: Permission['permType'] = 'READ'): Mutation => ({
  method: 'RoleGrantPermission',
  name: 'dev',
  perm: { permType, key, ...(rangeEnd === '' ? {} : { rangeEnd }) },
});

/** The user `root` has the roles `root` and `ops`, and `bob` has `dev`. */
function accounts(...more: Mutation[]): Store {
  return storeAfter(
    addUser('root'),
    addUser('bob'),
    ...['root', 'ops', 'dev'].map((name) => ({ method: 'RoleAdd', name }) as const),
    { method: 'UserGrantRole', user: 'root', role: 'root' },
    { method: 'UserGrantRole', user: 'root', role: 'ops' },
    { method: 'UserGrantRole', user: 'bob', role: 'dev' },
    ...more,
  );
}

const guarded = (...more: Mutation[]) => accounts(...more, { method: 'AuthEnable' });

describe('users and roles', () => {
  it.each<[string, Mutation, EtcdError]>([
    ['a user without a name', addUser(''), etcdErrors.userEmpty],
    ['a second user of one name', addUser('bob'), etcdErrors.userExists],
    ['deleting an unknown user', { method: 'UserDelete', name: 'eve' }, etcdErrors.userNotFound],
    ['granting an unknown role', { method: 'UserGrantRole', user: 'bob', role: 'x' }, etcdErrors.roleNotFound],
    [
      'revoking a role that the user lacks',
      { method: 'UserRevokeRole', name: 'bob', role: 'ops' },
      etcdErrors.roleNotGranted,
    ],
    ['a role without a name', { method: 'RoleAdd', name: '' }, etcdErrors.roleEmpty],
    ['a second role of one name', { method: 'RoleAdd', name: 'dev' }, etcdErrors.roleExists],
    ['deleting an unknown role', { method: 'RoleDelete', role: 'x' }, etcdErrors.roleNotFound],
    [
      'a permission for an unknown role',
      { method: 'RoleGrantPermission', name: 'x', perm: { permType: 'READ', key: 'a' } },
      etcdErrors.roleNotFound,
    ],
    ['a permission without a key', grant(''), invalid],
    ['a permission for an empty range', grant('a', 'a'), invalid],
    [
      'revoking a part of a permission',
      { method: 'RoleRevokePermission', role: 'dev', key: 'a' },
      etcdErrors.permissionNotGranted,
    ],
  ])('refuse %s', (_, mutation, error) => {
    expect(outcome(accounts(grant('a', 'c')), mutation)).toEqual(error);
  });

  it.each<[Mutation, 'ok' | EtcdError]>([
    [{ method: 'UserDelete', name: 'root' }, invalid],
    [{ method: 'UserRevokeRole', name: 'root', role: 'root' }, invalid],
    [{ method: 'RoleDelete', role: 'root' }, invalid],
    [{ method: 'UserRevokeRole', name: 'root', role: 'ops' }, 'ok'],
    [{ method: 'UserGrantRole', user: 'root', role: 'root' }, 'ok'],
    [{ method: 'UserDelete', name: 'bob' }, 'ok'],
    [{ method: 'RoleDelete', role: 'ops' }, 'ok'],
    [{ method: 'RoleGet', role: 'root' }, 'ok'],
  ])('keep root and its role only while authentication is enabled: %j', (mutation, result) => {
    expect(outcome(guarded(), mutation, 'root')).toEqual(result);
    expect(outcome(accounts(), mutation)).toBe('ok');
  });

  it('are listed by name', () => {
    const store = accounts();
    expect(apply(store, { method: 'UserList' })).toMatchObject({ users: ['bob', 'root'] });
    expect(apply(store, { method: 'RoleList' })).toMatchObject({ roles: ['dev', 'ops', 'root'] });
    expect(apply(store, { method: 'UserGet', name: 'root' })).toMatchObject({ roles: ['ops', 'root'] });
  });

  it.each<Mutation>([
    { method: 'RoleDelete', role: 'ops' },
    { method: 'UserRevokeRole', name: 'root', role: 'ops' },
  ])('lose only the one role after $method', (mutation) => {
    const store = accounts(mutation);
    expect(apply(store, { method: 'UserGet', name: 'root' })).toMatchObject({ roles: ['root'] });
    expect(apply(store, { method: 'UserGet', name: 'bob' })).toMatchObject({ roles: ['dev'] });
  });

  it.each<[Mutation[], boolean, number]>([
    [[{ method: 'UserGrantRole', user: 'bob', role: 'ops' }], false, 1],
    [[{ method: 'UserGrantRole', user: 'bob', role: 'dev' }], false, 0],
    [[{ method: 'AuthDisable' }], false, 0],
    [[{ method: 'AuthEnable' }, { method: 'AuthEnable' }], true, 0],
    [[{ method: 'AuthEnable' }, { method: 'AuthDisable' }], false, 1],
  ])('get a new revision only when a rule changes: %j', (mutations, enabled, added) => {
    const store = accounts();
    const authRevision = store.auth.revision + added;
    for (const mutation of mutations) expect(outcome(store, mutation, 'root')).toBe('ok');
    expect(apply(store, { method: 'AuthStatus' }, 'root')).toMatchObject({ enabled, authRevision });
  });

  it('keep one permission for each range, sorted by key', () => {
    const store = accounts(
      grant('m', '\0'),
      grant('a', 'c'),
      grant('b'),
      grant('a', 'c', 'WRITE'),
      grant('a'),
      grant('z'),
    );
    apply(store, { method: 'RoleRevokePermission', role: 'dev', key: 'a' });
    expect(apply(store, { method: 'RoleGet', role: 'dev' })).toMatchObject({
      perm: [{ key: 'a', rangeEnd: 'c', permType: 'WRITE' }, { key: 'b' }, { key: 'm' }, { key: 'z' }],
    });
  });

  it('show that the role root may read and write every key', () => {
    expect(apply(accounts(), { method: 'RoleGet', role: 'root' })).toMatchObject({
      perm: [{ permType: 'READWRITE', rangeEnd: '\0' }],
    });
  });

  it('give no token and no password to a user who was created without one', () => {
    const change = (name: string): Mutation => ({ method: 'UserChangePassword', name, hashedPassword: 'new' });
    const store = guarded(addUser('robot', true), change('robot'), change('bob'));
    expect(['robot', 'bob'].map((name) => store.auth.users.get(name)?.password)).toEqual(['', 'new']);
    expect(apply(store, { method: 'Authenticate', name: 'robot', simpleToken: 't' })).toEqual(etcdErrors.authFailed);
    expect(apply(store, { method: 'Authenticate', name: 'bob', simpleToken: 't' })).toMatchObject({ token: 't.7' });
  });
});

describe('permissions for [b, d), [c, e), [cc, cd), [e, f), h and all keys from m', () => {
  const ranges = [grant('e', 'f'), grant('m', '\0'), grant('c', 'e'), grant('h'), grant('cc', 'cd'), grant('b', 'd')];

  it.each([
    ['a', '', false],
    ['b', '', true],
    ['ee', '', true],
    ['f', '', false],
    ['h', '', true],
    ['hh', '', false],
    ['z', '', true],
    ['b', 'd', true],
    ['b', 'f', true],
    ['ee', 'f', true],
    ['a', 'c', false],
    ['b', 'ff', false],
    ['h', 'i', false],
    ['b', '\0', false],
    ['m', '\0', true],
    ['x', 'z', true],
  ])('together cover the keys from %j to %j: %s', (key, rangeEnd, isCovered) => {
    const { auth } = guarded(...ranges);
    const who = { username: 'bob', authRevision: auth.revision };
    expect(mayAccess(auth, who, 'READ', key, rangeEnd)).toBe(isCovered ? undefined : denied);
  });

  it('add up across the roles of a user', () => {
    const { auth } = guarded(
      grant('c', 'e'),
      { method: 'RoleGrantPermission', name: 'ops', perm: { permType: 'READ', key: 'a', rangeEnd: 'c' } },
      { method: 'UserGrantRole', user: 'bob', role: 'ops' },
    );
    expect(mayAccess(auth, { username: 'bob', authRevision: auth.revision }, 'READ', 'a', 'e')).toBeUndefined();
  });
});

describe('a user who may read r, write w and do both with rw', () => {
  const store = () =>
    guarded(
      grant('r'),
      grant('w', '', 'WRITE'),
      grant('rw', '', 'READWRITE'),
      ...['a', 'b'].map((id) => ({ method: 'LeaseGrant', id, ttlSeconds: 9 }) as const),
      put('w', '', { lease: 'a' }),
      put('r', '', { lease: 'b' }),
    );

  it.each<[string, boolean, Mutation]>([
    ['delete w', true, del('w')],
    ['delete r', false, del('r')],
    ['delete w and get its value', false, del('w', { prevKv: true })],
    ['delete rw and get its value', true, del('rw', { prevKv: true })],
    ['compare r', true, txn([], [], [isAbsent('r')])],
    ['compare w', false, txn([], [], [isAbsent('r'), isAbsent('w')])],
    ['read r and write w in a transaction', true, txn([get('r'), put('w')])],
    ['write r in a transaction', false, txn([get('r'), put('r')])],
    ['write w in a nested transaction', true, txn([txn([put('w')])])],
    ['revoke the lease of w', true, { method: 'LeaseRevoke', id: 'a' }],
    ['revoke the lease of r', false, { method: 'LeaseRevoke', id: 'b' }],
    ['attach a key to the lease of w', true, put('rw', '', { lease: 'a' })],
    ['attach a key to the lease of r', false, put('rw', '', { lease: 'b' })],
    ['see his own user', true, { method: 'UserGet', name: 'bob' }],
    ['see another user', false, { method: 'UserGet', name: 'root' }],
    ['see his own role', true, { method: 'RoleGet', role: 'dev' }],
    ['see another role', false, { method: 'RoleGet', role: 'ops' }],
  ])('may %s: %s', (_, isAllowed, mutation) => {
    expect(outcome(store(), mutation, 'bob')).toEqual(isAllowed ? 'ok' : denied);
    expect(outcome(store(), mutation, 'root')).toBe('ok');
  });
});

it('lets everybody do everything until authentication is enabled, and then only known users', () => {
  expect(mayAdminister(accounts().auth, NOBODY)).toBeUndefined();
  expect(mayAccess(accounts().auth, NOBODY, 'WRITE', 'a')).toBeUndefined();
  expect(outcome(guarded(), { method: 'UserList' })).toEqual(etcdErrors.userEmpty);
  expect(outcome(guarded(), { method: 'UserList' }, 'eve')).toEqual(etcdErrors.userNotFound);
  expect(outcome(guarded(), put('a'), 'eve')).toEqual(denied);
});
