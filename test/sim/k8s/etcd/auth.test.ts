import { describe, expect, it } from 'vitest';
import type { EtcdMethod, EtcdRequest, EtcdRequests } from '../../../../src/sim/k8s/api/protocols/etcd.ts';
import { EtcdWorld } from './etcd-world.ts';

/** A cluster with authentication enabled, and two users: `root`, and `bob`, who may write below `/a/` and read `shared`. */
function guarded(size = 3): EtcdWorld {
  const world = new EtcdWorld(size);
  world.run(3);
  const [name = ''] = world.names;
  const requests: EtcdRequest[] = [
    { method: 'UserAdd', name: 'root', password: 'secret' },
    { method: 'UserGrantRole', user: 'root', role: 'root' },
    { method: 'UserAdd', name: 'bob', password: 'pw' },
    { method: 'RoleAdd', name: 'writer' },
    { method: 'RoleGrantPermission', name: 'writer', perm: { permType: 'READWRITE', key: '/a/', rangeEnd: '/a0' } },
    { method: 'RoleGrantPermission', name: 'writer', perm: { permType: 'READ', key: 'shared' } },
    { method: 'UserGrantRole', user: 'bob', role: 'writer' },
    { method: 'AuthEnable' },
  ];
  for (const request of requests) world.good(name, request);
  return world;
}

function logIn(world: EtcdWorld, name: string, password: string, at = 'cp-1'): string {
  return world.good<'Authenticate'>(at, { method: 'Authenticate', name, password }).token;
}

/** `ok`, or the error text. */
function as<M extends EtcdMethod>(world: EtcdWorld, token: string, request: EtcdRequests[M], at = 'cp-1'): string {
  return world.error<M>(at, { ...request, token });
}

describe('authentication', () => {
  it('cannot be enabled without the user root and its role', () => {
    const world = new EtcdWorld(1);
    world.run(2);
    expect(world.error('cp-1', { method: 'AuthEnable' })).toBe('etcdserver: root user does not exist');
    world.good('cp-1', { method: 'UserAdd', name: 'root', password: 'x' });
    expect(world.error('cp-1', { method: 'AuthEnable' })).toBe('etcdserver: root user does not have root role');
    expect(world.error('cp-1', { method: 'Authenticate', name: 'root', password: 'x' })).toBe(
      'etcdserver: authentication is not enabled',
    );
  });

  it('needs the permission to read for a previous value, and for a transaction that only reads', () => {
    const world = guarded();
    const perm = { permType: 'WRITE', key: 'b' } as const;
    as(world, logIn(world, 'root', 'secret'), { method: 'RoleGrantPermission', name: 'writer', perm });
    const token = logIn(world, 'bob', 'pw');
    const put = { method: 'Put', key: 'b', value: '' } as const;
    const read = (key: string) =>
      as(world, token, { method: 'Txn', compare: [], success: [{ method: 'Range', key }], failure: [] });
    expect([as(world, token, put), read('shared')]).toEqual(['ok', 'ok']);
    expect(as(world, token, { ...put, prevKv: true })).toBe('etcdserver: permission denied');
    expect(read('b')).toBe('etcdserver: permission denied');
  });

  it('allows what the roles of a user permit, on every member', () => {
    const world = guarded();
    expect(world.error('cp-2', { method: 'Put', key: '/a/x', value: '1' })).toBe('etcdserver: user name is empty');
    expect(world.error('cp-2', { method: 'Range', key: '/a/x' })).toBe('etcdserver: user name is empty');
    expect(world.error('cp-2', { method: 'Authenticate', name: 'bob', password: 'no' })).toBe(
      'etcdserver: authentication failed, invalid user ID or password',
    );
    const bob = logIn(world, 'bob', 'pw');
    for (const at of world.names) {
      expect(as(world, bob, { method: 'Put', key: '/a/x', value: '1' }, at)).toBe('ok');
      expect(as(world, bob, { method: 'Put', key: 'shared', value: '1' }, at)).toBe('etcdserver: permission denied');
      expect(as(world, bob, { method: 'Range', key: 'shared' }, at)).toBe('ok');
      expect(as(world, bob, { method: 'Range', key: '/a', rangeEnd: '/b' }, at)).toBe('etcdserver: permission denied');
      expect(as(world, bob, { method: 'UserList' }, at)).toBe('etcdserver: permission denied');
      expect(as(world, bob, { method: 'Status' }, at)).toBe('etcdserver: permission denied');
      expect(as(world, bob, { method: 'UserGet', name: 'bob' }, at)).toBe('ok');
    }
  });

  it('checks both branches of a transaction, and the keys of a lease', () => {
    const world = guarded();
    const bob = logIn(world, 'bob', 'pw');
    const root = logIn(world, 'root', 'secret');
    const put = { method: 'Put', key: '/a/x', value: '1' } as const;
    const foreign = { method: 'Put', key: 'b', value: '1' } as const;
    expect(as(world, bob, { method: 'Txn', compare: [], success: [put], failure: [] })).toBe('ok');
    expect(as(world, bob, { method: 'Txn', compare: [], success: [put], failure: [foreign] })).toBe(
      'etcdserver: permission denied',
    );
    const { id } = world.good<'LeaseGrant'>('cp-1', { method: 'LeaseGrant', ttlSeconds: 5, token: bob } as never);
    expect(as(world, root, { ...foreign, lease: id })).toBe('ok');
    expect(as(world, bob, { method: 'LeaseRevoke', id })).toBe('etcdserver: permission denied');
    // The server itself may revoke the lease when it expires.
    world.run(10);
    expect(as(world, root, { method: 'Range', key: 'b' })).toBe('ok');
    expect(world.disk('cp-1').store.leases.leases.size).toBe(0);
  });

  it('cancels a watch without permission as soon as it is created', () => {
    const world = guarded();
    const bob = logIn(world, 'bob', 'pw');
    const call = world.call('cp-1', { method: 'Watch', key: 'b', token: bob } as EtcdRequests['Watch'], 0);
    world.run(1);
    expect(world.streams.get(call)).toMatchObject([
      {
        created: true,
        canceled: true,
        cancelReason: 'rpc error: code = PermissionDenied desc = etcdserver: permission denied',
      },
    ]);
  });

  it('expires a token after five minutes without use, and when the password changes', () => {
    const world = guarded(1);
    const bob = logIn(world, 'bob', 'pw');
    const read = { method: 'Range', key: 'shared' } as const;
    for (let i = 0; i < 3; i++) {
      world.run(200);
      expect(as(world, bob, read)).toBe('ok');
    }
    world.run(301);
    expect(as(world, bob, read)).toBe('etcdserver: invalid auth token');
    const again = logIn(world, 'bob', 'pw');
    const root = logIn(world, 'root', 'secret');
    expect(as(world, root, { method: 'UserChangePassword', name: 'bob', password: 'new' })).toBe('ok');
    expect(as(world, again, read)).toBe('etcdserver: invalid auth token');
  });

  it.each<[string, EtcdRequest, string]>([
    ['his deletion', { method: 'UserDelete', name: 'bob' }, 'etcdserver: invalid auth token'],
    ['a new password of another user', { method: 'UserChangePassword', name: 'root', password: 'new' }, 'ok'],
    ['a look at his user', { method: 'UserGet', name: 'bob' }, 'ok'],
    ['a pause of authentication', { method: 'AuthDisable' }, 'etcdserver: invalid auth token'],
  ])("answers a user's token after %s", (_, request, answer) => {
    const world = guarded();
    const bob = logIn(world, 'bob', 'pw');
    expect(as(world, logIn(world, 'root', 'secret'), request)).toBe('ok');
    world.error('cp-1', { method: 'AuthEnable' });
    expect(as(world, bob, { method: 'Range', key: 'shared' })).toBe(answer);
  });

  it('gives no token to an unknown user, or to one without a password', () => {
    const world = guarded();
    const robot = { method: 'UserAdd', name: 'robot', password: '', options: { noPassword: true } } as const;
    as(world, logIn(world, 'root', 'secret'), robot);
    expect(() => logIn(world, 'eve', '')).toThrow('invalid user ID or password');
    expect(() => logIn(world, 'robot', '')).toThrow('password was given for no password user');
  });

  it('shows the keys of a lease only to a user who may read them all', () => {
    const world = guarded();
    const [bob, root] = [logIn(world, 'bob', 'pw'), logIn(world, 'root', 'secret')];
    const look = (keys: boolean) => as(world, bob, { method: 'LeaseTimeToLive', id: 'f', keys });
    as(world, root, { method: 'LeaseGrant', id: 'f', ttlSeconds: 60 });
    as(world, root, { method: 'Put', key: 'shared', value: '', lease: 'f' });
    expect(look(true)).toBe('ok');
    as(world, root, { method: 'Put', key: 'secret', value: '', lease: 'f' });
    expect([look(true), look(false)]).toEqual(['etcdserver: permission denied', 'ok']);
  });

  it('lets a request wait on a member that has not applied its token yet', () => {
    const world = guarded();
    const [leader, slow = ''] = [world.leader(), ...world.followers()];
    world.slowDisk(slow, 0.3);
    expect(as(world, logIn(world, 'bob', 'pw', leader), { method: 'Range', key: 'shared' }, slow)).toBe('ok');
  });

  it('lets a user watch what he may read', () => {
    const world = guarded();
    const request = { method: 'Watch', key: 'shared', token: logIn(world, 'bob', 'pw') } as const;
    const call = world.call('cp-1', request, 0);
    world.run(0.1);
    expect(world.watched(call)).toEqual(['created']);
  });

  it('is replicated: users and roles survive restarts and reach lagging members', () => {
    const world = guarded();
    const bob = logIn(world, 'bob', 'pw');
    world.kill('cp-3');
    const root = logIn(world, 'root', 'secret');
    expect(as(world, root, { method: 'UserRevokeRole', name: 'bob', role: 'writer' })).toBe('ok');
    world.start('cp-3');
    world.run(5);
    expect(world.disk('cp-3').store.auth).toEqual(world.disk('cp-1').store.auth);
    // Tokens are not: a restarted member knows none from before.
    expect(as(world, bob, { method: 'Range', key: 'shared' }, 'cp-3')).toBe('etcdserver: invalid auth token');
    expect(as(world, logIn(world, 'bob', 'pw', 'cp-3'), { method: 'Range', key: 'shared' }, 'cp-3')).toBe(
      'etcdserver: permission denied',
    );
  });
});
