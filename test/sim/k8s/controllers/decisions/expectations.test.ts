import { describe, expect, it } from 'vitest';
import type { ResourceChange, Write } from '../../../../../src/sim/k8s/controllers/controller.ts';
import {
  EXPECTATION_TIMEOUT_US,
  expectWrite,
  hasExpectations,
  releaseWaitingKeys,
  shareExpectations,
} from '../../../../../src/sim/k8s/controllers/manager/expectations.ts';
import { createMemory } from '../../../../../src/sim/k8s/controllers/manager/memory.ts';
import type { Io } from '../../../../../src/sim/kernel/io.ts';
import { meta, pod } from './objects.ts';

const ID = 'replicaset-controller|default/web';
const at = (now: number) => ({ now }) as Io;
const version = (name: string, number: number) => pod(name, meta({ resourceVersion: String(number) }));

function manager() {
  const me = createMemory([]);
  me.caches.pods.resourceVersion = '5';
  return {
    me,
    wrote(name: string, number: number, method: Write['request']['method'] = 'PUT', suffix = '') {
      const path = `/api/v1/namespaces/default/pods/${name}${suffix}`;
      expectWrite(me, at(0), ID, { request: { method, path } }, version(name, number));
    },
    saw(name: string, number: number, type = 'updated') {
      releaseWaitingKeys(me, {
        resource: 'pods',
        type,
        key: `default/${name}`,
        object: version(name, number),
      } as ResourceChange);
    },
    waits: (now = 0, id = ID) => hasExpectations(me, at(now), id),
  };
}

describe('a key that has written', () => {
  it.each<[number, Write['request']['method'], string, boolean]>([
    [6, 'PUT', '', true],
    [5, 'PUT', '', false],
    [6, 'PUT', '/status', true],
    [6, 'PUT', '/scale', true],
    [6, 'POST', '/eviction', false],
    [6, 'PATCH', '/resize', true],
  ])('the revision %i by %s "%s" waits for a cache at 5: %s', (number, method, suffix, expected) => {
    const { wrote, waits } = manager();
    wrote('a', number, method, suffix);
    expect(waits()).toBe(expected);
  });

  it('waits until the cache shows the last revision or the deletion of every object', () => {
    const { wrote, saw, waits } = manager();
    wrote('a', 6);
    wrote('a', 8);
    wrote('b', 9);
    saw('b', 1, 'deleted');
    saw('a', 7);
    expect(waits()).toBe(true);
    saw('a', 8);
    expect(waits()).toBe(false);
  });

  it('waits for at most five minutes, and so does a key that shares its writes', () => {
    const { me, wrote, waits } = manager();
    wrote('a', 6);
    shareExpectations(me, ID, 'other');
    expect([waits(EXPECTATION_TIMEOUT_US - 1), waits(0, 'other')]).toEqual([true, true]);
    expect([waits(EXPECTATION_TIMEOUT_US), waits(0, 'other')]).toEqual([false, false]);
  });
});
