import { expect, test } from 'vitest';
import { createStoreReader } from '../../../../src/sim/cluster/observe/changes.ts';
import { beginWrite, createMvcc, endWrite, type Mvcc, put } from '../../../../src/sim/k8s/etcd/store/mvcc.ts';

function withPod(store: Mvcc, name: string): Mvcc {
  for (const key of [`/registry/pods/default/${name}`, '/registry/leases/heartbeat']) {
    const txn = beginWrite(store);
    put(store, txn, key, key.includes('pods') ? { apiVersion: 'v1', kind: 'Pod', metadata: { name } } : 'alive', '0');
    endWrite(store, txn);
  }
  return store;
}

test('a reader tells two histories apart that end with the same heartbeat', () => {
  const reader = createStoreReader('pods', ({ metadata }) => metadata.name);
  expect(reader.read(withPod(createMvcc(), 'undone'))).toEqual(['undone']);
  expect(reader.read(withPod(createMvcc(), 'other'))).toEqual(['other']);
});

test('a reader converts only the objects that have changed', () => {
  const converted: string[] = [];
  const reader = createStoreReader('pods', ({ metadata }) => converted.push(metadata.name));
  const store = withPod(createMvcc(), 'one');
  expect(reader.read(store)).toBe(reader.read(store));
  reader.read(withPod(store, 'two'));
  expect(converted).toEqual(['one', 'two']);
});
