import { expect, it } from 'vitest';
import type { ApiServer } from '../../../../src/sim/k8s/apiserver/memory.ts';
import { loadCache } from '../../../../src/sim/k8s/apiserver/watch/watch-cache.ts';
import { createWorld } from './world.ts';

it('a cache that is loaded again forgets the API servers whose leases have expired meanwhile', () => {
  const { state } = createWorld().kernel;
  const me = state.processes.get('cp-1/kube-apiserver')!.memory as ApiServer;
  expect([...me.cache.masters.keys()]).toEqual(['192.168.56.11']);
  const revision = me.cache.revision + 10;
  const key = '/registry/masterleases/192.168.56.12';
  const lease = { key, value: '', createRevision: revision, modRevision: revision, version: 1, lease: '1' };
  loadCache(me, [lease], revision, state.now);
  expect([...me.cache.masters.keys()]).toEqual(['192.168.56.12']);
});
