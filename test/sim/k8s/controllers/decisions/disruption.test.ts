import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../../src/sim/k8s/api/types.ts';
import { bench, conditionsIn, queued, sync } from './bench.ts';
import {
  ago,
  condition,
  conditions,
  DELETING,
  meta,
  NOW,
  OTHER_APP,
  object,
  ownedBy,
  type Patch,
  patched,
  pod,
  readyFor,
  SELECTOR,
  spec,
  status,
  UNREADY,
  workload,
} from './objects.ts';

const budget = (fields: object, ...patches: Patch[]) =>
  object('PodDisruptionBudget', 'web', spec({ selector: SELECTOR, ...fields }), ...patches);
const deployment = workload('Deployment', spec({ replicas: 5 }));
const set = (name: string, ...patches: Patch[]) =>
  object('ReplicaSet', name, spec({ replicas: 3, selector: SELECTOR }), ...patches);
const member = (name: string, owner = set('a')) => pod(name, ownedBy(owner));
const run = (...objects: KubeObject[]) => sync('disruption', objects);

describe('a PodDisruptionBudget', () => {
  const three = [set('a'), member('x'), member('y'), member('z')];
  const rollout = [
    deployment,
    set('a', ownedBy(deployment)),
    set('b', ownedBy(deployment)),
    member('x'),
    member('y', set('b')),
  ];
  it.each<[string, object, KubeObject[], number[]]>([
    [
      'counts only ready pods that stay',
      { minAvailable: 1 },
      [pod('x'), pod('y', UNREADY), pod('z', DELETING), pod('o', OTHER_APP)],
      [3, 1, 0],
    ],
    ['allows what exceeds minAvailable', { minAvailable: 1 }, three, [3, 1, 2]],
    ['rounds minAvailable up', { minAvailable: '50%' }, three, [3, 2, 1]],
    ['rounds maxUnavailable up', { maxUnavailable: '50%' }, three, [3, 1, 2]],
    ['allows nothing without a limit', {}, three, [0, 0, 0]],
    ['expects the replicas of the Deployment, once', { maxUnavailable: 1 }, rollout, [5, 4, 0]],
    [
      'expects those of the ReplicaSet if its Deployment was replaced',
      { maxUnavailable: 1 },
      [deployment, set('a', ownedBy(deployment, { uid: 'earlier' })), member('x')],
      [3, 2, 0],
    ],
  ])('%s', (_, fields, others, [expectedPods, desiredHealthy, disruptionsAllowed]) => {
    expect(run(budget(fields), ...others)).toMatchObject({
      events: [],
      status: { expectedPods, desiredHealthy, disruptionsAllowed },
    });
  });

  it.each<[string, KubeObject[]]>([
    ['NoPods', []],
    ['UnmanagedPods', [pod('x')]],
    ['found no controllers for pod', [member('x')]],
    ['found no controllers for pod "x"', [member('x'), set('a', meta({ uid: 'later' }))]],
    ['jobs.batch does not implement the scale subresource', [member('x', workload('Job'))]],
    ['no matches for kind "Widget"', [pod('x', ownedBy(set('a'), { kind: 'Widget' }))]],
  ])('reports: %s', (text, others) => {
    expect(run(budget({ maxUnavailable: 1 }), ...others).events).toEqual([expect.stringContaining(text)]);
  });

  it.each<[string, number, Patch, number, number | undefined, number]>([
    ['does not count an evicted pod for two minutes', 119, {}, 0, 1, 0],
    ['counts it again after that, with a warning', 120, {}, 1, undefined, 1],
    ['forgets it once it terminates', 119, DELETING, 0, undefined, 0],
  ])('%s', (_, seconds, patch, currentHealthy, againSeconds, warnings) => {
    const outcome = run(budget({ minAvailable: 0 }, status({ disruptedPods: { x: ago(seconds) } })), pod('x', patch));
    expect(outcome).toMatchObject({ status: { currentHealthy }, againSeconds, events: { length: warnings } });
    expect(outcome.status?.['disruptedPods']).toEqual(againSeconds && { x: ago(seconds) });
  });

  it('is looked at when a pod changes in a way that counts', () => {
    const given = pod('x');
    const keysAfter = (changed: object) => bench('disruption', [budget({}), given]).put({ ...given, ...changed });
    expect(keysAfter(UNREADY)).toEqual(['default/web']);
    expect(keysAfter(readyFor(1))).toEqual([]);
    for (const metadata of [{ deletionTimestamp: NOW }, { labels: {} }, { ownerReferences: [] }])
      expect(keysAfter(meta({ ...given.metadata, ...metadata }))).toEqual(['default/web']);
  });

  it('is looked at when a workload is scaled', () => {
    expect(
      [spec({ replicas: 6 }), OTHER_APP].map((change) => queued('disruption', [budget({})], deployment, change)),
    ).toEqual([['default/web'], []]);
  });

  it('warns a pod that another budget covers too', () => {
    const controller = bench('disruption', [budget({}), budget({}, meta({ name: 'second' }))]);
    expect(controller.put(pod('x'))).toContain('(pod)default/x');
    expect(controller.sync('(pod)default/x').events).toEqual([expect.stringContaining('MultiplePodDisruptionBudgets')]);
  });
});

const target = (seconds: number, reason = 'EvictionByEvictionAPI', value = 'True') =>
  conditions(condition('Ready'), condition('DisruptionTarget', value, seconds, { reason }));
it.each<[string, Patch, boolean, number | undefined]>([
  ['is reset after two minutes without a deletion', target(120), true, undefined],
  ['stays until then', target(119), false, 1],
  ['stays if the kubelet set it', target(120, 'TerminationByKubelet'), false, undefined],
  ['stays on a terminating pod', patched(target(120), DELETING), false, undefined],
  ['is reset only once', target(120, '', 'False'), false, undefined],
])('the condition DisruptionTarget %s', (_, patch, resets, againSeconds) => {
  const outcome = bench('disruption', [budget({}), pod('x', patch)]).sync('(pod)default/x');
  expect(conditionsIn(outcome.status)).toEqual(resets ? ['Ready True', 'DisruptionTarget False'] : []);
  expect(outcome).toMatchObject({ againSeconds, events: [] });
});
