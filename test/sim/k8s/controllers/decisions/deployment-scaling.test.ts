import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../../src/sim/k8s/api/types.ts';
import { type Change, queued, sync } from './bench.ts';
import { deployment, PAUSED, RECREATE, REVISION, replicaSet, rolling } from './deployments.ts';
import {
  annotated,
  created,
  DELETING,
  meta,
  ORPHANED,
  ownedBy,
  type Patch,
  phase,
  pod,
  spec,
  status,
} from './objects.ts';

type Row = [string, KubeObject[], string];

/** The new sizes, like `v1=2 v2=3`. */
function sizes(objects: KubeObject[]): string {
  const sets = sync('deployment', objects).bodies.filter((body) => body?.kind === 'ReplicaSet');
  return sets
    .map((set) => `${set?.metadata.name.replace(/^web-.*/, 'new')}=${(set!['spec'] as { replicas: number }).replicas}`)
    .sort()
    .join(' ');
}

const scaledFor = (desired: number | string, max: number) =>
  annotated({
    'deployment.kubernetes.io/desired-replicas': String(desired),
    'deployment.kubernetes.io/max-replicas': String(max),
  });

describe('a rolling update', () => {
  const ten = deployment(10, rolling(3, 2));
  it.each<Row>([
    ['starts the new ReplicaSet with maxSurge pods', [ten, replicaSet(1, 10, 10)], 'new=3'],
    ['rounds a percentage of maxSurge up', [deployment(10, rolling('21%', 0)), replicaSet(1, 10, 10)], 'new=3'],
    [
      'rounds a percentage of maxUnavailable down',
      [deployment(10, rolling(0, '29%')), replicaSet(1, 10, 10), replicaSet(2, 0, 0)],
      'v1=8',
    ],
    [
      'takes one pod down if both round to zero',
      [deployment(3, rolling(0, '10%')), replicaSet(1, 3, 3), replicaSet(2, 0, 0)],
      'v1=2',
    ],
    [
      'takes no pod down with maxUnavailable 0',
      [deployment(3, rolling(1, 0)), replicaSet(1, 3, 3), replicaSet(2, 1, 0)],
      '',
    ],
    ['grows the new ReplicaSet into the room', [ten, replicaSet(1, 8, 8), replicaSet(2, 3, 0)], 'v2=5'],
    ['grows it no further than replicas', [ten, replicaSet(1, 1, 1), replicaSet(2, 9, 9)], 'v2=10'],
    ['shrinks a new ReplicaSet that is too large', [ten, replicaSet(1, 3, 3), replicaSet(2, 12, 12)], 'v2=10'],
    [
      'does not shrink the new one when there are too many pods',
      [ten, replicaSet(1, 12, 12), replicaSet(2, 3, 0)],
      'v1=8',
    ],
    ['waits while the new pods are unavailable', [ten, replicaSet(1, 8, 8), replicaSet(2, 5, 0)], ''],
    ['takes an old pod down for each available new one', [ten, replicaSet(1, 8, 8), replicaSet(2, 5, 1)], 'v1=7'],
    [
      'empties the oldest ReplicaSet first',
      [ten, replicaSet(1, 7, 7), replicaSet(0, 1, 1), replicaSet(2, 5, 3)],
      'v0=0 v1=5',
    ],
    [
      'orders ReplicaSets of the same age by name',
      [ten, replicaSet(1, 4, 4, created(100)), replicaSet(0, 4, 4), replicaSet(2, 5, 1)],
      'v0=3',
    ],
    [
      'goes by age before the name',
      [ten, replicaSet(0, 4, 4), replicaSet(1, 4, 4, created(200)), replicaSet(2, 5, 1)],
      'v1=3',
    ],
    [
      'removes unavailable old pods first',
      [ten, replicaSet(0, 5, 5), replicaSet(1, 5, 3), replicaSet(2, 3, 0)],
      'v1=3',
    ],
    [
      'removes no more unavailable pods than maxUnavailable allows',
      [ten, replicaSet(0, 5, 0), replicaSet(1, 5, 0), replicaSet(2, 3, 0)],
      'v0=3',
    ],
    [
      'does not trust the available pods of a ReplicaSet that is shrinking',
      [ten, replicaSet(1, 8, 10), replicaSet(2, 5, 0)],
      '',
    ],
    [
      'never grows an old ReplicaSet that is shrinking',
      [ten, replicaSet(0, 5, 6), replicaSet(1, 5, 1), replicaSet(2, 3, 0)],
      'v1=3',
    ],
    ['does nothing while the Deployment is being deleted', [deployment(10, DELETING), replicaSet(1, 10, 10)], ''],
    ['does not start while paused', [deployment(10, PAUSED), replicaSet(1, 10, 10)], ''],
  ])('%s', (_, objects, expected) => {
    expect(sizes(objects)).toBe(expected);
  });

  it('records each change of size, but not a new ReplicaSet without pods', () => {
    const events = (...objects: KubeObject[]) => sync('deployment', objects).events;
    expect(events(ten, replicaSet(2, 3, 3))).toEqual([
      'Normal ScalingReplicaSet Scaled up replica set v2 from 3 to 10',
    ]);
    expect(events(ten, replicaSet(2, 11, 3))).toEqual([
      'Normal ScalingReplicaSet Scaled down replica set v2 from 11 to 10',
    ]);
    expect(events(deployment(0))).toEqual([]);
  });
});

describe('the strategy Recreate', () => {
  const web = deployment(3, RECREATE);
  const emptied = replicaSet(1, 0, 0);
  const old = (...patches: Patch[]) => pod('old', ownedBy(emptied), ...patches);
  it.each<Row>([
    ['empties the old ReplicaSet first', [web, replicaSet(1, 3, 3)], 'v1=0'],
    ['waits while its status counts pods', [web, replicaSet(1, 0, 0, status({ replicas: 1 }))], ''],
    [
      'waits for a terminating pod',
      [web, replicaSet(0, 0, 0), emptied, old(DELETING), pod('done', ownedBy(emptied), phase('Failed'))],
      '',
    ],
    ['does not wait for a failed pod', [web, emptied, old(phase('Failed'))], 'new=3'],
    ['does not wait for a succeeded pod', [web, emptied, old(phase('Succeeded'))], 'new=3'],
    ['scales an existing new ReplicaSet up at once', [web, emptied, replicaSet(2, 0, 0)], 'v2=3'],
  ])('%s', (_, objects, expected) => {
    expect(sizes(objects)).toBe(expected);
  });

  it.each<[string, KubeObject[], KubeObject, Change, string[]]>([
    ['continues when an old pod is gone', [web, emptied], old(), 'deleted', ['default/web']],
    ['ignores other changes of pods', [web, emptied], old(), DELETING, []],
    ['is the only one that follows pods', [deployment(3), emptied], old(), 'deleted', []],
    ['ignores the pods of other kinds', [web, emptied], pod('a', ownedBy(emptied, { kind: 'Job' })), 'deleted', []],
    ['ignores the pods of an orphaned ReplicaSet', [web, replicaSet(1, 0, 0, ORPHANED)], old(), 'deleted', []],
    ['ignores the pods of a ReplicaSet that is gone', [web], old(), 'deleted', []],
  ])('%s', (_, others, changed, change, keys) => {
    expect(queued('deployment', others, changed, change)).toEqual(keys);
  });
});

describe('a change of replicas', () => {
  const was = scaledFor(10, 13);
  const to = (replicas: number, ...patches: Patch[]) => deployment(replicas, rolling(3, 2), ...patches);
  const stuck = [replicaSet(1, 8, 8, was), replicaSet(2, 5, 0, was)];
  const even = [replicaSet(1, 5, 5, scaledFor(7, 10)), replicaSet(2, 5, 0, scaledFor(7, 10))];
  it.each<Row>([
    [
      'goes to the only active ReplicaSet, even an old one',
      [to(12), replicaSet(1, 10, 10, was), replicaSet(2, 0, 0)],
      'v1=12',
    ],
    [
      'goes to the new ReplicaSet if none is active',
      [to(2, PAUSED), replicaSet(1, 0, 0, created(1)), replicaSet(2, 0, 0)],
      'v2=2',
    ],
    [
      'goes to the youngest ReplicaSet if none is active or new',
      [to(2, PAUSED), replicaSet(1, 0, 0), replicaSet(0, 0, 0)],
      'v1=2',
    ],
    ['creates no ReplicaSet while paused', [to(2, PAUSED)], ''],
    ['is not read from an empty ReplicaSet', [to(12), replicaSet(1, 0, 0, was)], 'new=12'],
    ['is not read from a damaged annotation', [to(10), replicaSet(1, 10, 10, scaledFor('x', 13))], 'new=3'],
    ['upwards is shared in proportion', [to(23), ...stuck], 'v1=16 v2=10'],
    ['downwards is shared in proportion', [to(4), ...stuck], 'v1=4 v2=3'],
    ['by one pod goes to the larger ReplicaSet', [to(11), ...stuck], 'v1=9 v2=5'],
    ['upwards prefers the younger of two equal ReplicaSets', [to(8), ...even], 'v1=5 v2=6'],
    ['downwards prefers the older of two equal ReplicaSets', [to(6), ...even], 'v1=4 v2=5'],
    ['to zero leaves no surge', [to(0), ...stuck], 'v1=0 v2=0'],
    [
      'empties the old ReplicaSets if the new one is complete',
      [to(5), stuck[0]!, replicaSet(2, 5, 5, scaledFor(5, 8))],
      'v1=0',
    ],
    ['is shared while the new one is not available', [to(5), stuck[0]!, replicaSet(2, 5, 4, scaledFor(5, 8))], 'v1=3'],
    ['is shared if the new one was scaled for another size', [to(5), stuck[0]!, replicaSet(2, 5, 5, was)], 'v1=5 v2=3'],
    ['is shared if the new one has another size', [to(5), stuck[0]!, replicaSet(2, 6, 5, scaledFor(5, 8))], 'v1=2'],
    [
      'is shared between old ReplicaSets too',
      [to(23), replicaSet(0, 8, 8, was), replicaSet(1, 5, 0, was)],
      'v0=16 v1=10',
    ],
    ['is not shared with Recreate', [deployment(23, RECREATE), ...stuck], ''],
    [
      'takes the former total from the status if no annotation has it',
      [to(23, PAUSED, status({ replicas: 13 })), replicaSet(1, 8, 8), replicaSet(2, 5, 0)],
      'v1=16 v2=10',
    ],
    [
      'goes to the largest ReplicaSet if the former total is unknown',
      [to(23, PAUSED), replicaSet(1, 8, 8), replicaSet(2, 5, 0)],
      'v1=21 v2=5',
    ],
  ])('%s', (_, objects, expected) => {
    expect(sizes(objects)).toBe(expected);
  });

  it('is noted without an event in a ReplicaSet that keeps its size', () => {
    const { events, bodies } = sync('deployment', [to(11), ...stuck]);
    expect(events).toEqual(['Normal ScalingReplicaSet Scaled up replica set v1 from 8 to 9']);
    expect(bodies[1]).toMatchObject(scaledFor(11, 14));
  });
});

describe('the history of a Deployment', () => {
  const complete = { replicas: 1, updatedReplicas: 1, availableReplicas: 1, observedGeneration: 1 };
  const keeping = (revisionHistoryLimit: number, ...patches: Patch[]) =>
    deployment(1, spec({ revisionHistoryLimit }), status(complete), ...patches);
  const empty = (number: number, ...patches: Patch[]) => replicaSet(number, 0, 0, ...patches);
  it.each<[string, KubeObject, KubeObject[], string[]]>([
    ['loses the lowest revisions beyond its limit', keeping(1), [empty(1, created(500)), empty(0)], ['v0']],
    [
      'loses the older of two equal revisions',
      keeping(1),
      [empty(0), empty(1, created(500), annotated({ [REVISION]: '0' }))],
      ['v1'],
    ],
    ['is kept within its limit', keeping(3), [empty(0), empty(1)], []],
    ['does not count a ReplicaSet that is being deleted', keeping(1), [empty(0), empty(1, DELETING)], []],
    ['keeps a ReplicaSet that still has pods', keeping(0), [empty(0, status({ replicas: 1 })), empty(1)], ['v1']],
    ['keeps a ReplicaSet whose status is out of date', keeping(0), [empty(0, meta({ generation: 2 }))], []],
    ['keeps a ReplicaSet that wants pods', keeping(0, PAUSED), [empty(0, spec({ replicas: 1 }))], []],
    ['is cleaned up while paused', keeping(0, PAUSED), [empty(0)], ['v0']],
    ['is cleaned up with Recreate', keeping(0, RECREATE), [empty(0)], ['v0']],
    ['is kept while Recreate waits for a pod', keeping(0, RECREATE), [empty(0), pod('a', ownedBy(empty(0)))], []],
    ['is kept while a ReplicaSet is scaled', keeping(0), [empty(0), replicaSet(1, 1, 1)], []],
    ['is kept until all pods are updated', keeping(0, status({ updatedReplicas: 0 })), [empty(0)], []],
    ['is kept until all pods are available', keeping(0, status({ availableReplicas: 0 })), [empty(0)], []],
    ['is kept until the old pods are gone', keeping(0, status({ replicas: 2 })), [empty(0)], []],
    ['is kept until the status is up to date', keeping(0, meta({ generation: 2 })), [empty(0)], []],
  ])('%s', (_, web, old, deleted) => {
    const { writes } = sync('deployment', [web, replicaSet(2, 1, 1), ...old]);
    expect(writes.filter((write) => write.startsWith('DELETE'))).toEqual(
      deleted.map((name) => `DELETE replicasets/${name}`),
    );
  });
});
