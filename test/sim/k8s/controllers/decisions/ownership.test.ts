import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../../src/sim/k8s/api/types.ts';
import { bench, type Change, queued, sync } from './bench.ts';
import {
  DELETING,
  meta,
  ORPHANED,
  OTHER_APP,
  object,
  ownedBy,
  type Patch,
  phase,
  pod,
  referenceTo,
  revision,
  spec,
  status,
  template,
  workload,
} from './objects.ts';

const WEB = ['default/web'];
const stranger = object('ConfigMap', 'stranger');

describe.each<[string, KubeObject, KubeObject]>([
  ['replicaset', workload('ReplicaSet'), pod('web-0')],
  ['statefulset', workload('StatefulSet'), pod('web-0')],
  ['daemonset', workload('DaemonSet'), pod('web-0')],
  ['job', workload('Job'), pod('web-0')],
  ['deployment', workload('Deployment'), workload('ReplicaSet', meta({ name: 'web-0' }))],
])('the %s controller', (name, owner, child) => {
  const childWith = (...patches: Patch[]) => object(child.kind, 'web-0', child, ...patches);
  const ours = ownedBy(owner);

  it.each<[string, KubeObject, Change, string[]]>([
    ['looks at a new owner', owner, 'added', WEB],
    ['looks at a changed owner', owner, spec({ minReadySeconds: 1 }), WEB],
    ['looks at the owner of a new dependent', childWith(ours), 'added', WEB],
    ['looks at the owner of a deleted dependent', childWith(ours), 'deleted', WEB],
    ['looks at the former owner of a dependent', childWith(ours, OTHER_APP), ORPHANED, WEB],
    ['looks at who may adopt an orphan', child, 'added', WEB],
    ['ignores an orphan with other labels', childWith(OTHER_APP), 'added', []],
    ['ignores an orphan that is being deleted', childWith(DELETING), 'added', []],
    ['ignores an orphan that is gone', child, 'deleted', []],
    ["ignores another kind's dependent", childWith(ownedBy(stranger)), 'added', []],
    ['ignores an object that leaves another kind', childWith(ownedBy(stranger), OTHER_APP), ORPHANED, []],
  ])('%s', (_, changed, change, keys) => {
    expect(queued(name, changed === owner ? [] : [owner], changed, change)).toEqual(keys);
  });

  const adoption = [referenceTo(owner)];
  const release = [{ $patch: 'delete', uid: owner.metadata.uid }];
  it.each<[string, Patch, KubeObject, object[][]]>([
    ['adopts an orphan that matches', {}, child, [adoption]],
    [
      'adopts an object whose owner is not its controller',
      {},
      childWith(ownedBy(owner, { controller: false })),
      [adoption],
    ],
    ['releases a dependent that no longer matches', {}, childWith(ours, OTHER_APP), [release]],
    ['does not adopt an orphan that is being deleted', {}, childWith(DELETING), []],
    ['does not adopt an orphan with other labels', {}, childWith(OTHER_APP), []],
    [
      'does not release what it owns without controlling it',
      {},
      childWith(ownedBy(owner, { controller: false }), OTHER_APP),
      [],
    ],
    ['adopts nothing for an owner that is being deleted', DELETING, child, []],
    ['releases nothing for an owner that is being deleted', DELETING, childWith(ours, OTHER_APP), []],
  ])('%s', (_, patch, other, references) => {
    const { writes, bodies } = sync(name, [workload(owner.kind, patch), other]);
    const patches = bodies.filter((_body, i) => writes[i]?.startsWith('PATCH'));
    expect(patches.map((body) => body?.metadata.ownerReferences)).toEqual(references);
    if (references.length > 0) expect(writes).toHaveLength(1);
  });

  it('does nothing for an owner that is gone', () => {
    expect(bench(name, [child]).sync().writes).toEqual([]);
  });
});

it.each([
  ['a ReplicaSet adopts no finished pod', 'ReplicaSet', pod('a', phase('Failed'))],
  ['a StatefulSet adopts no pod without an ordinal', 'StatefulSet', pod('web-x')],
  ["a StatefulSet adopts no pod with another set's name", 'StatefulSet', pod('db-0')],
])('%s', (_, kind, orphan) => {
  expect(sync(kind.toLowerCase(), [workload(kind), orphan]).writes.join()).not.toContain('PATCH');
});

it('a Job adds its finalizer to a pod that it adopts, and a ReplicaSet adds none', () => {
  expect(sync('job', [workload('Job'), pod('a')]).body?.metadata.finalizers).toEqual([
    'batch.kubernetes.io/job-tracking',
  ]);
  expect(sync('replicaset', [workload('ReplicaSet'), pod('a')]).body?.metadata).not.toHaveProperty('finalizers');
});

it.each([
  ['replicaset', workload('ReplicaSet', status({ replicas: 500 })), 'replicasets'],
  ['daemonset', workload('DaemonSet', status({ desiredNumberScheduled: 500 })), 'daemonsets'],
] as const)('a large %s collects the changes of its pods, but not its own', (name, set, resource) => {
  const { delayMs } = bench(name, [set]);
  expect([delayMs('pods'), delayMs(resource)]).toEqual([20, 0]);
});

describe.each(['DaemonSet', 'StatefulSet'])('the history of a %s', (kind) => {
  const set = (...patches: Patch[]) => workload(kind, spec({ replicas: 0 }), ...patches);
  const run = (...objects: KubeObject[]) => sync(kind.toLowerCase(), objects);
  const stored = (image: string, number: number) => revision(set(), image, number);

  it('numbers a new template after the highest revision', () => {
    const { writes, body } = run(set(), stored('v0', 7), stored('v1', 3));
    expect(writes).toEqual([expect.stringMatching(/^POST controllerrevisions\/web-/)]);
    expect(body).toMatchObject({ revision: 8, data: { spec: { template: template() } } });
  });

  it('gives an old template that returns the highest number', () => {
    const { writes, body } = run(set(), stored('v2', 1), stored('v1', 2));
    expect([writes, body?.['revision']]).toEqual([['PUT controllerrevisions/web-v2'], 3]);
  });

  it('adopts an orphaned revision', () => {
    expect(run(set(), object('ControllerRevision', '', stored('v2', 1), ORPHANED)).writes).toEqual([
      'PATCH controllerrevisions/web-v2',
    ]);
  });

  it('counts a collision only if the name belongs to another template', () => {
    const name = run(set()).body?.metadata.name ?? '';
    const foreign = (image: string) =>
      object('ControllerRevision', name, stored(image, 1), meta({ name }), ownedBy(stranger));
    expect(run(set(), foreign('v1')).status).toEqual({ collisionCount: 1 });
    expect(run(set(), foreign('v2')).status).toMatchObject({ observedGeneration: 1 });
    const next = run(set(status({ collisionCount: 1 })), foreign('v1'));
    expect(next.writes).toEqual([expect.stringMatching(/^POST/)]);
    expect(next.body?.metadata.name).not.toBe(name);
    expect(run(set(status({ collisionCount: 1 })), stored('v2', 1)).status).toMatchObject({ collisionCount: 1 });
  });

  it.each([
    [0, ['c', 'a', 'b']],
    [1, ['c', 'a']],
    [3, []],
    [4, []],
    [-1, []],
  ])('with revisionHistoryLimit %i deletes the oldest: %j', (revisionHistoryLimit, deleted) => {
    const { actions } = run(
      set(spec({ revisionHistoryLimit })),
      stored('b', 2),
      stored('a', 2),
      stored('c', 1),
      stored('v2', 3),
    );
    expect(actions).toEqual(deleted.map((image) => `DELETE controllerrevisions/web-${image}`));
  });

  it('keeps a revision that a pod uses', () => {
    const labels = { 'controller-revision-hash': kind === 'DaemonSet' ? 'a' : 'web-a' };
    const user = pod('web-0', ownedBy(set()), meta({ labels }), DELETING);
    const { actions } = run(
      set(spec({ revisionHistoryLimit: 0 })),
      stored('a', 1),
      stored('b', 2),
      stored('v2', 3),
      user,
    );
    expect(actions).toEqual(['DELETE controllerrevisions/web-b']);
  });
});
