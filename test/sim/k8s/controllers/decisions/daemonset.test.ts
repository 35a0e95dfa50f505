import { describe, expect, it } from 'vitest';
import type { KubeObject, Pod } from '../../../../../src/sim/k8s/api/types.ts';
import { bench, type Change, queued, sync } from './bench.ts';
import {
  annotated,
  condition,
  conditions,
  created,
  DELETING,
  labelled,
  node,
  onNode,
  ownedBy,
  type Patch,
  patched,
  phase,
  pod,
  readyFor,
  revision,
  spec,
  status,
  tainted,
  UNREADY,
  workload,
} from './objects.ts';

const set = (...patches: Patch[]) => workload('DaemonSet', ...patches);
const podSpec = (fields: object) => spec({ template: spec(fields) });
const historyOf = (owner: KubeObject) => [
  revision(owner, 'v1', 1),
  patched(revision(owner, 'v2', 2), { data: spec({ template: (owner['spec'] as { template: object }).template }) }),
];
/** The first letter of a pod's name is its node. */
const daemon = (hash: string, name: string, ...patches: Patch[]) =>
  pod(name, ownedBy(set()), onNode(name[0]), labelled({ 'controller-revision-hash': hash }), ...patches);
const old = (name: string, ...patches: Patch[]) => daemon('v1', name, ...patches);
const fresh = (name: string, ...patches: Patch[]) => daemon('v2', name, ...patches);
const run = (owner: KubeObject, ...others: KubeObject[]) => sync('daemonset', [owner, ...historyOf(owner), ...others]);
const updating = (maxSurge: number | string, maxUnavailable: number | string) =>
  spec({ updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge, maxUnavailable } } });
const taint = (effect: string, key = 'gpu') => tainted({ key, effect });
const pinned = (key: string, operator: string, ...values: string[]) =>
  spec({
    nodeName: undefined,
    affinity: {
      nodeAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: {
          nodeSelectorTerms: [{ matchFields: [{ key, operator, values }] }],
        },
      },
    },
  });

/** `+a` creates a pod on the node a, and `-a1` deletes the pod a1. */
function steps({ writes, bodies }: ReturnType<typeof run>): string {
  const nodeOf = (body: unknown) => /"values":\["(\w+)"/.exec(JSON.stringify(body))?.[1];
  return writes
    .flatMap((write, i) =>
      write === 'POST pods' ? `+${nodeOf(bodies[i])}` : write.startsWith('DELETE pods/') ? `-${write.slice(12)}` : [],
    )
    .join(' ');
}

describe('a node for a daemon pod', () => {
  it.each<[string, Patch, Patch, boolean, boolean]>([
    ['without taints', {}, {}, true, true],
    ['with a PreferNoSchedule taint', {}, taint('PreferNoSchedule'), true, true],
    [
      'with a NoSchedule taint',
      {},
      tainted({ key: 'a', effect: 'PreferNoSchedule' }, { key: 'b', effect: 'NoSchedule' }),
      false,
      true,
    ],
    [
      'with a NoExecute taint',
      {},
      tainted({ key: 'a', effect: 'PreferNoSchedule' }, { key: 'b', effect: 'NoExecute' }),
      false,
      false,
    ],
    [
      'with a tolerated taint',
      podSpec({ tolerations: [{ key: 'gpu', operator: 'Exists' }] }),
      taint('NoExecute'),
      true,
      true,
    ],
    ['that is unreachable', {}, taint('NoExecute', 'node.kubernetes.io/unreachable'), true, true],
    ['without a network', {}, taint('NoSchedule', 'node.kubernetes.io/network-unavailable'), false, true],
    [
      'without a network, for hostNetwork',
      podSpec({ hostNetwork: true }),
      taint('NoSchedule', 'node.kubernetes.io/network-unavailable'),
      true,
      true,
    ],
    ['that the template names', podSpec({ nodeName: 'a' }), {}, true, true],
    ['other than the template names', podSpec({ nodeName: 'b' }), {}, false, false],
    ['without the selected label', podSpec({ nodeSelector: { disk: 'ssd' } }), {}, false, false],
  ])('%s', (_, owner, patch, getsOne, keepsOne) => {
    expect(steps(run(set(owner), node('a', patch)))).toBe(getsOne ? '+a' : '');
    expect(steps(run(set(owner), node('a', patch), fresh('a1')))).toBe(keepsOne ? '' : '-a1');
  });

  it.each<[string, Change, boolean]>([
    ['is added', 'added', true],
    ['is deleted', 'deleted', true],
    ['gets a label', labelled({ disk: 'ssd' }), true],
    ['gets a taint', taint('NoSchedule'), true],
    ['only changes its status', UNREADY, false],
  ])('is looked at when it %s', (_, change, looks) => {
    expect(queued('daemonset', [set()], node('a'), change)).toEqual(looks ? ['default/web'] : []);
  });
});

it('a daemon pod tolerates an unready node without a time limit, and keeps its other tolerations', () => {
  const key = 'node.kubernetes.io/not-ready';
  const forever = { key, operator: 'Exists', effect: 'NoExecute' };
  const others = [
    { ...forever, key: 'gpu' },
    { ...forever, operator: 'Equal' },
    { ...forever, effect: 'NoSchedule' },
  ];
  for (const kept of [others, []]) {
    const owner = set(podSpec({ tolerations: [...kept, { ...forever, tolerationSeconds: 5 }] }));
    const { tolerations = [] } = (run(owner, node('a')).body as Pod).spec;
    expect(tolerations.slice(0, -5)).toEqual([...kept, forever]);
  }
});

describe('a DaemonSet', () => {
  const surging = updating(1, 0);
  it.each<[string, Patch, KubeObject[], string]>([
    ['does nothing while it is being deleted', DELETING, [], ''],
    ['keeps the oldest of two pods', {}, [fresh('a1', created(5)), fresh('a2')], '-a1'],
    ['keeps the oldest of two pods in any order', {}, [fresh('a1'), fresh('a2', created(5))], '-a2'],
    ['keeps the first by name of two equally old pods', {}, [fresh('a2'), fresh('a1'), fresh('a3')], '-a2 -a3'],
    [
      'keeps a scheduled pod rather than an older one',
      {},
      [fresh('a1', pinned('metadata.name', 'In', 'a')), fresh('a2', created(5))],
      '-a1',
    ],
    [
      'counts an unscheduled pod for the node it is pinned to',
      {},
      [fresh('a1', pinned('metadata.name', 'In', 'a'))],
      '',
    ],
    ['counts no pod that avoids the node', {}, [fresh('a1', pinned('metadata.name', 'NotIn', 'a'))], '+a'],
    ['counts no pod that may go to two nodes', {}, [fresh('a1', pinned('metadata.name', 'In', 'a', 'b'))], '+a'],
    ['counts no pod that is pinned by another field', {}, [fresh('a1', pinned('metadata.uid', 'In', 'a'))], '+a'],
    [
      'deletes an unscheduled pod whose node is gone, but no scheduled one',
      {},
      [fresh('a1'), fresh('x1', pinned('metadata.name', 'In', 'x')), fresh('y1')],
      '-x1',
    ],
    ['waits for a terminating pod', {}, [fresh('a1', DELETING)], ''],
    ['does not wait for a terminating pod that has ended', {}, [fresh('a1', DELETING, phase('Failed'))], '+a'],
    ['does not wait for a terminating pod if it may surge', surging, [fresh('a1', DELETING)], '+a'],
    ['does not surge with 0%', updating('0%', 1), [fresh('a1', DELETING)], ''],
    [
      'does not surge with OnDelete',
      patched(surging, spec({ updateStrategy: { type: 'OnDelete' } })),
      [fresh('a1', DELETING)],
      '',
    ],
    ['creates one pod for an empty node if it may surge', surging, [], '+a'],
    ['keeps an old pod until the new one is available', surging, [old('a1'), fresh('a2', UNREADY)], ''],
    [
      'keeps an old pod for minReadySeconds',
      patched(surging, spec({ minReadySeconds: 30 })),
      [old('a1'), fresh('a2', readyFor(5))],
      '',
    ],
    ['deletes the old pod once the new one is available', surging, [old('a1'), fresh('a2')], '-a1'],
    ['deletes an old pod at once if it is not ready', surging, [old('a1', UNREADY), fresh('a2', UNREADY)], '-a1'],
    ['keeps only one old pod while surging', surging, [old('a1', UNREADY), old('a2')], '-a2'],
    ['keeps only one new pod while surging', surging, [fresh('a1'), fresh('a2')], '-a2'],
  ])('%s', (_, owner, pods, expected) => {
    expect(steps(run(set(owner), node('a'), ...pods))).toBe(expected);
  });

  it('waits twice as long before it replaces each further failed pod, but never for a succeeded one', () => {
    const failed = fresh('a1', phase('Failed'));
    const b = bench('daemonset', [set(), ...historyOf(set()), node('a'), failed]);
    expect(b.sync().events[0]).toBe(
      'Warning FailedDaemonPod Found failed daemon pod default/a1 on node a, will try to kill it',
    );
    for (const seconds of [1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 900]) {
      expect(b.sync()).toMatchObject({ actions: [], againSeconds: seconds });
      b.wait(seconds);
      expect(steps(b.sync())).toBe('-a1');
    }
    b.put(patched(failed, phase('Succeeded')));
    expect(b.sync().events[0]).toBe(
      'Normal SucceededDaemonPod Found succeeded daemon pod default/a1 on node a, will try to delete it',
    );
    b.put(failed);
    b.wait(1_801);
    b.sync();
    expect(b.sync().againSeconds).toBe(1);
  });

  it('counts nodes in its status, by the oldest pod of each', () => {
    const nodes = [
      ...['a', 'b', 'c', 'd'].map((name) => node(name)),
      node('x', taint('NoSchedule')),
      node('y', taint('NoSchedule')),
      node('z', taint('NoSchedule')),
    ];
    const pods = [fresh('a1'), old('b1', readyFor(10)), fresh('c2', created(1)), old('c1', UNREADY), fresh('x1')];
    const kept = { conditions: [condition('Custom')] };
    const owner = set(spec({ minReadySeconds: 30 }), status(kept));
    const outcome = run(owner, ...nodes, ...pods);
    expect(outcome.status).toEqual({
      desiredNumberScheduled: 4,
      currentNumberScheduled: 3,
      numberMisscheduled: 1,
      numberReady: 2,
      numberAvailable: 1,
      numberUnavailable: 3,
      updatedNumberScheduled: 1,
      observedGeneration: 1,
      ...kept,
    });
    expect(outcome.againSeconds).toBe(20);
    expect(run(patched(owner, { status: outcome.status }), ...nodes, ...pods).status).toBeUndefined();
    expect(run(set(conditions())).status).toEqual({
      desiredNumberScheduled: 0,
      currentNumberScheduled: 0,
      numberMisscheduled: 0,
      numberReady: 0,
      observedGeneration: 1,
      conditions: [],
    });
  });

  it('takes a pod with its template generation as updated, and labels new pods with it', () => {
    const owner = set(annotated({ 'deprecated.daemonset.template.generation': '3' }));
    const generation = (value: string) => labelled({ 'pod-template-generation': value });
    expect(steps(run(owner, node('a'), old('a1', generation('3'))))).toBe('');
    expect(steps(run(owner, node('a'), old('a1', generation('2'))))).toBe('-a1');
    expect(run(owner, node('a')).body?.metadata.labels).toEqual({
      app: 'web',
      'controller-revision-hash': 'v2',
      'pod-template-generation': '3',
    });
  });
});

describe('a rolling update of a DaemonSet on three nodes', () => {
  const nodes = [node('a'), node('b'), node('c'), node('x', taint('NoSchedule'))];
  const all = [old('a1'), old('b1'), old('c1')];
  const updated = [fresh('a1'), fresh('b1'), fresh('c1')];
  it.each<[string, Patch, KubeObject[], string]>([
    ['deletes maxUnavailable pods', updating(0, 2), all, '-a1 -b1'],
    ['rounds a percentage of the eligible nodes up', updating(0, '60%'), all, '-a1 -b1'],
    ['deletes one pod if both limits are zero', updating(0, 0), all, '-a1'],
    ['deletes nothing with OnDelete', spec({ updateStrategy: { type: 'OnDelete' } }), all, ''],
    ['goes on after an available new pod', updating(0, 1), [fresh('a1'), old('b1'), old('c1')], '-b1'],
    ['waits for an unavailable new pod', updating(0, 1), [old('a1'), old('b1'), fresh('c1', UNREADY)], ''],
    ['waits for a terminating pod', updating(0, 1), [old('a1'), old('b1'), old('c1', DELETING)], ''],
    [
      'replaces unavailable old pods first, beyond the limit',
      updating(0, 1),
      [old('a1'), old('b1', UNREADY), old('c1', UNREADY)],
      '-b1 -c1',
    ],
    ['creates maxSurge pods', updating(2, 0), all, '+a +b'],
    ['counts a starting pod against maxSurge', updating(2, 0), [...all, fresh('c2', UNREADY)], '+a'],
    ['waits while maxSurge pods are starting', updating(1, 0), [...all, fresh('c2', UNREADY)], ''],
    [
      'surges beyond the limit where the old pod is unavailable',
      updating(1, 0),
      [old('a1'), old('b1', UNREADY), fresh('c1')],
      '+b +a',
    ],
    [
      'deletes an unavailable old pod from a node that gets no new one',
      updating(1, 0),
      [...updated, old('x1', UNREADY)],
      '-x1',
    ],
    ['deletes an available one there if enough others are available', updating(1, 0), [...updated, old('x1')], '-x1'],
    [
      'keeps it while another is unavailable',
      updating(1, 0),
      [fresh('a1'), fresh('b1'), fresh('c1', UNREADY), old('x1')],
      '',
    ],
    ['creates no pod there after the old one', updating(1, 0), [...updated, old('x1', DELETING)], ''],
  ])('%s', (_, strategy, pods, expected) => {
    expect(steps(run(set(strategy), ...nodes, ...pods))).toBe(expected);
  });
});
