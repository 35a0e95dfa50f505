import { expect, test } from 'vitest';
import type { KubeObject } from '../../../../src/sim/k8s/api/types.ts';
import type { CloseUpTab } from '../../../../src/ui/pictures/close-ups/close-up.ts';
import { actingCopy } from '../../../../src/ui/pictures/close-ups/pieces.ts';
import { endOfName } from '../../../../src/ui/pictures/subject/pods.ts';
import { closeUpOfObject, closeUpOfPart } from '../../../../src/ui/pictures/xray/close-up-tabs.ts';
import type { LazyTab } from '../../../../src/ui/pictures/xray/inspection.ts';
import { objectOf, podOf } from '../../../support/plain-objects.ts';
import { cases } from '../close-ups/cases.ts';
import { plainCluster } from '../close-ups/plain-cluster.ts';

const kindOf = ([tab]: LazyTab[]) => (tab?.[1]() as CloseUpTab | undefined)?.describe('en').of;

test.each([
  ['etcd', 'etcd', 'etcd'],
  ['kube-apiserver', 'apiServer', undefined],
  ['kube-scheduler', 'scheduler', undefined],
  ['kubelet', 'kubelet', undefined],
  ['kube-proxy', 'packet', undefined],
  ['kube-controller-manager', 'controller', undefined],
  ['containerd', undefined, undefined],
])('%s has the close-up %s, and in a second cluster %s', (program, ...expected) => {
  const { state } = plainCluster();
  expect(
    [undefined, 'west'].map((cluster) => kindOf(closeUpOfPart(state, { name: 'cp-1', cluster } as never, program))),
  ).toEqual(expected);
});

cases(
  'the close-up of',
  (object: KubeObject) =>
    kindOf(closeUpOfObject(plainCluster().state, { id: '', kind: { kind: object.kind }, object } as never)),
  [
    ['a workload is its controller', objectOf('StatefulSet', 'db'), 'controller'],
    ['a Service is a packet', objectOf('Service', 'web'), 'packet'],
    ['a Node is the pod network', objectOf('Node', 'node-1'), 'podNetwork'],
    ['a bound pod is its kubelet', podOf('web', 'node-1'), 'kubelet'],
    ['a waiting pod is the scheduler', podOf('web'), 'scheduler'],
    [
      'a pod that has failed without a node is none',
      podOf('web', undefined, { status: { phase: 'Failed' } }),
      undefined,
    ],
    ['a ConfigMap is none', objectOf('ConfigMap', 'menu'), undefined],
  ],
);

test.each([
  ['my-shop', 'my-shop'],
  ['web-7d4b9c6f5-jw7zc', 'jw7zc'],
  ['my-redis-0', 'redis-0'],
  ['postgres-0', '…gres-0'],
  ['menu-node-2', 'menu'],
  ['kube-apiserver-node-2', 'apiser…'],
])('the pod %s has the tile %s', (name, label) => {
  expect(endOfName(name, 'node-2')).toBe(label);
});

cases(
  'of two copies, the one that acts',
  ([memory, fields]: [object, object]) => {
    const { run, state, host } = plainCluster();
    run('cp-1/kube-scheduler', { client: {}, ...memory }, fields);
    run('cp-2/kube-scheduler', { client: {} });
    host('node-1').cluster = 'west';
    return actingCopy(state, 'kube-scheduler')?.host;
  },
  [
    ['holds the Lease', [{ election: { leading: true } }, {}], 'cp-1'],
    ['does not stand by', [{ election: { leading: false } }, {}], 'cp-2'],
    ['has a client', [{ client: undefined }, {}], 'cp-2'],
    ['is not frozen', [{}, { paused: true }], 'cp-2'],
    ['has not exited', [{}, { exitCode: 0 }], 'cp-2'],
    ['is not in a pod', [{}, { ownNetwork: true }], 'cp-2'],
    ['is not in another cluster', [{}, { host: 'node-1' }], 'cp-2'],
  ],
);
