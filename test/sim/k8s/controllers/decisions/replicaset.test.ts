import { describe, expect, it } from 'vitest';
import type { KubeObject, Node } from '../../../../../src/sim/k8s/api/types.ts';
import { wantedPods } from '../../../../../src/sim/k8s/controllers/workloads/wanted-pods.ts';
import { conditionsIn, sync } from './bench.ts';
import {
  annotated,
  condition,
  conditions,
  created,
  DELETING,
  labelled,
  meta,
  node,
  object,
  onNode,
  ownedBy,
  type Patch,
  patched,
  phase,
  pod,
  readyFor,
  spec,
  status,
  tainted,
  UNREADY,
  workload,
} from './objects.ts';

const set = (replicas: number, ...patches: Patch[]) => workload('ReplicaSet', spec({ replicas }), ...patches);
const member = (name: string, ...patches: Patch[]) => pod(name, ownedBy(set(0)), ...patches);
const run = (...objects: KubeObject[]) => sync('replicaset', objects);

describe('the pod that is deleted first', () => {
  const restarts = (restartCount: number) =>
    status({
      containerStatuses: [
        { name: 'main', restartCount },
        { name: 'log', restartCount: 0 },
      ],
    });
  const initRestarts = (name: string, restartCount: number) => ({
    spec: { initContainers: [{ name: 'side', restartPolicy: 'Always' }, { name: 'setup' }] },
    status: { initContainerStatuses: [{ name, restartCount }] },
  });
  const cost = (value: string) => annotated({ 'controller.kubernetes.io/pod-deletion-cost': value });
  const pending = patched(phase('Pending'), UNREADY);
  // The second pod of each row is worse by a later rule.
  const shared: [string, Patch, Patch][] = [
    ['has no node', onNode(undefined), pending],
    ['is Pending rather than Unknown', phase('Pending'), patched(phase('Unknown'), UNREADY)],
    ['is Unknown rather than Running', phase('Unknown'), UNREADY],
    ['is not ready', UNREADY, readyFor(1)],
    ['is not ready, whatever other conditions say', conditions(condition('Initialized')), readyFor(1)],
    ['has been ready for a shorter time', readyFor(10), restarts(5)],
    ['has restarted more often', restarts(2), patched(restarts(1), initRestarts('side', 9))],
    ['has a sidecar that restarted more often', initRestarts('side', 1), patched(initRestarts('setup', 9), created(1))],
    ['is younger', created(10), {}],
  ];
  const victims = (owner: KubeObject, worse: Patch, better: Patch) =>
    [
      ['a', 'b'],
      ['b', 'a'],
    ].flatMap(([first = '', second = '']) => {
      const pods = [pod(first, ownedBy(owner), worse), pod(second, ownedBy(owner), better)];
      return sync(owner.kind.toLowerCase(), [owner, ...(first === 'a' ? pods : pods.reverse())]).actions;
    });

  it.each<[string, Patch, Patch]>([
    ...shared,
    ['has a lower deletion cost', cost('-1'), readyFor(1)],
    ['has no valid deletion cost, which counts as 0', cost('much'), cost('1')],
  ])('from a ReplicaSet %s', (_, worse, better) => {
    expect(victims(set(1), worse, better)).toEqual(['DELETE pods/a', 'DELETE pods/b']);
  });

  it.each(shared)('from a Job %s', (_, worse, better) => {
    expect(victims(workload('Job'), worse, better)).toEqual(['DELETE pods/a', 'DELETE pods/b']);
  });

  it('is chosen by uid if the ages are of the same magnitude', () => {
    expect(victims(set(1), readyFor(600), readyFor(601))).toEqual(['DELETE pods/a', 'DELETE pods/a']);
  });

  it('shares its node with more active pods of the Deployment', () => {
    const parent = ownedBy(workload('Deployment'));
    const older = object('ReplicaSet', 'older', parent, spec({ selector: {} }));
    const sibling = (name: string, ...patches: Patch[]) => pod(name, ownedBy(older), ...patches);
    const pods = [member('a', readyFor(1)), member('b', onNode('node-2')), sibling('c', onNode('node-2'))];
    const ended = [sibling('d', phase('Failed')), sibling('e', DELETING)];
    expect(run(set(1, parent), older, ...pods, ...ended).actions).toEqual(['DELETE pods/b']);
  });
});

describe('a ReplicaSet', () => {
  it('creates or deletes nothing while it is being deleted', () => {
    expect(run(set(2, DELETING), member('a')).actions).toEqual([]);
  });

  it('creates at most 500 pods at a time', () => {
    expect(run(set(501)).actions).toHaveLength(500);
  });

  it("gives its pods the template's labels, annotations and finalizers", () => {
    const metadata = { annotations: { a: 'b' }, finalizers: ['example.com/keep'] };
    const { body } = run(set(1, spec({ template: { metadata } })));
    expect(body?.metadata).toMatchObject({ ...metadata, generateName: 'web-', labels: { app: 'web' } });
  });

  it('counts its pods by labels, readiness and minReadySeconds, and returns when the next becomes available', () => {
    const tier = labelled({ tier: 'front' });
    const pods = [
      member('available', readyFor(30), tier),
      member('soon', readyFor(25)),
      member('later', readyFor(10)),
      member('unready', conditions(condition('Initialized', 'True', 29), condition('Ready', 'False', 28))),
      member('leaving', DELETING),
      member('ended', DELETING, phase('Succeeded')),
    ];
    const owner = set(4, spec({ minReadySeconds: 30, template: tier }));
    const counts = { replicas: 4, fullyLabeledReplicas: 1, readyReplicas: 3, availableReplicas: 1 };
    const expected = { ...counts, terminatingReplicas: 1, observedGeneration: 1 };
    expect(run(owner, ...pods).status).toEqual(expected);
    expect(run(patched(owner, status(expected)), ...pods)).toMatchObject({ writes: [], againSeconds: 5 });
  });

  it('leaves out counts of zero, and a ReplicationController counts no terminating pods', () => {
    const empty = { replicas: 0, observedGeneration: 1 };
    expect(run(set(0)).status).toEqual({ ...empty, terminatingReplicas: 0 });
    const old = object('ReplicationController', 'web', spec({ replicas: 0, selector: { app: 'web' } }));
    expect(sync('replicationcontroller', [old]).status).toEqual(empty);
  });

  const failing = conditions(condition('Other'), condition('ReplicaFailure', 'True', 5, { reason: 'Earlier' }));
  it.each<[string, KubeObject, 'POST' | 'DELETE' | undefined, string, string[]]>([
    ['reports a failed creation', set(1), 'POST', 'pods', ['ReplicaFailure True FailedCreate']],
    ['reports a failed deletion', set(0), 'DELETE', 'pods/a', ['ReplicaFailure True FailedDelete']],
    ['does not report a failure that concerns no pod', set(1), 'POST', 'replicasets', []],
    ['keeps the first failure', set(1, failing), 'POST', 'pods', ['Other True', 'ReplicaFailure True Earlier']],
    [
      'keeps the failure while pods are missing',
      set(1, failing),
      undefined,
      '',
      ['Other True', 'ReplicaFailure True Earlier'],
    ],
    ['clears the failure once no pod is missing', set(0, failing), undefined, '', ['Other True']],
  ])('%s', (_, owner, method, path, expected) => {
    const failure = method && { method, path: `/api/v1/${path}`, status: 403, reason: 'Forbidden', message: 'no' };
    expect(conditionsIn(sync('replicaset', [owner], { failure }).status)).toEqual(expected);
  });
});

it.each<[string, string, Patch, number]>([
  ['a Deployment wants its replicas', 'Deployment', spec({ replicas: 4 }), 4],
  ['a DaemonSet wants one for each eligible node', 'DaemonSet', meta({}), 1],
  ['a Job wants its parallelism', 'Job', spec({ parallelism: 3, completions: 9 }), 3],
  [
    'a Job wants no more than its missing completions',
    'Job',
    { spec: { parallelism: 3, completions: 9 }, status: { succeeded: 8 } },
    1,
  ],
  ['a suspended Job wants none', 'Job', spec({ parallelism: 3, suspend: true }), 0],
  ['a work queue wants its parallelism', 'Job', spec({ parallelism: 3 }), 3],
  [
    'a work queue wants no new ones after a success',
    'Job',
    { spec: { parallelism: 3 }, status: { succeeded: 1, active: 2 } },
    2,
  ],
])('the number of pods: %s', (_, kind, patch, wanted) => {
  const nodes = [node('a'), node('b', tainted({ key: 'gpu', effect: 'NoSchedule' }))];
  expect(wantedPods(kind, workload(kind, patch), nodes as Node[])).toBe(wanted);
});
