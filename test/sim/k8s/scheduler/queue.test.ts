/** The order of the scheduling queue, its back-off, and the events that updates of nodes and pods cause. */
import { describe, expect, it } from 'vitest';
import { podInfoOf } from '../../../../src/sim/k8s/scheduler/cache/node-info.ts';
import { type ClusterEvent, nodeChanges, podChanges } from '../../../../src/sim/k8s/scheduler/queue/cluster-events.ts';
import {
  activate,
  deletePod,
  findQueued,
  flushBackoff,
  flushLeftovers,
  hasPod,
  moveAll,
  type SchedulingQueue,
  takePod,
  updatePod,
} from '../../../../src/sim/k8s/scheduler/queue/scheduling-queue.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { node, pod, requesting } from './plugin-objects.ts';
import { smallQueue } from './small-queue.ts';

const NEW_NODE: ClusterEvent = { kind: 'Node', action: 'Add', after: node('a') };
const LOST_NODE: ClusterEvent = { kind: 'Node', action: 'Delete', before: node('a') };
const TAINTS = ['TaintToleration'];

function takeAll(queue: SchedulingQueue): string[] {
  const next = takePod(queue);
  return next === undefined ? [] : [next.key, ...takeAll(queue)];
}

function placesOf(queue: SchedulingQueue, key = 'web'): string {
  const heaps = (['active', 'backoff', 'errorBackoff'] as const).filter((name) => queue[name].places.has(key));
  return [...heaps, ...(queue.unschedulable.has(key) ? ['unschedulable'] : [])].join();
}

function failed(rejectors: readonly string[], meanwhile: readonly ClusterEvent[] = [], maxBackoffSeconds = 10) {
  const small = smallQueue({ maxBackoffSeconds });
  small.add(pod('web'));
  small.fail(0, rejectors, meanwhile);
  return small;
}

describe('the scheduling queue', () => {
  it('gives out pods by priority, then by the time and the order of their arrival', () => {
    const { queue, add } = smallQueue();
    add(pod('late'), 2);
    for (const name of ['first', 'second', 'third', 'fourth']) add(pod(name), 1);
    add(pod('urgent', { priority: 1 }), 3);
    expect(takeAll(queue)).toEqual(['urgent', 'first', 'second', 'third', 'fourth', 'late']);
    expect(hasPod(queue)).toBe(false);
  });

  it('keeps that order whichever pod is deleted', () => {
    const priorities = [20, 5, 19, 4, 3, 18, 17, 1, 2, 0, -1, 16, 15, 14, 21];
    for (const gone of priorities) {
      const { queue, add } = smallQueue();
      for (const priority of priorities) add(pod(`${priority}`, { priority }));
      deletePod(queue, `${gone}`);
      expect(takeAll(queue).map(Number)).toEqual(priorities.filter((one) => one !== gone).sort((a, b) => b - a));
    }
  });

  it('holds a pod once, in its newest version and at its first place', () => {
    const { queue, add, at } = smallQueue();
    add(pod('web'), 0);
    updatePod(queue, at(1), podInfoOf(pod('db')), []);
    add(pod('web', { hostname: 'new' }), 2);
    expect(findQueued(queue, 'web')?.info.pod.spec).toMatchObject({ hostname: 'new' });
    expect(takeAll(queue)).toEqual(['web', 'db']);
  });

  it.each([
    ['a plugin rejected it', TAINTS, [], 'unschedulable'],
    ['nothing useful happened during its attempt', TAINTS, [LOST_NODE], 'unschedulable'],
    ['something useful happened during its attempt', TAINTS, [LOST_NODE, NEW_NODE], 'backoff'],
    ['that helps with one of two plugins', ['DefaultPreemption', ...TAINTS], [NEW_NODE], 'backoff'],
    ['its attempt ended in an error', [], [], 'errorBackoff'],
  ])('sets a pod aside if %s', (_title, rejectors, meanwhile, place) => {
    const { queue, at } = failed(rejectors, meanwhile);
    expect([placesOf(queue), hasPod(queue)]).toEqual([place, place === 'backoff']);
    activate(queue, at(0), 'unknown');
    activate(queue, at(0), 'web');
    expect(placesOf(queue)).toBe('active');
  });

  it.each([
    [1.9, 'backoff'],
    [2, 'active'],
  ])('ends a back-off of one second with the next whole second: an event at %s s → %s', (seconds, place) => {
    const { queue, at } = failed(TAINTS);
    moveAll(queue, at(seconds), NEW_NODE);
    expect(placesOf(queue)).toBe(place);
  });

  it('has no back-off if its maximum is 0', () => {
    expect(placesOf(failed([], [], 0).queue)).toBe('active');
  });

  it('doubles the back-off up to 10 s, and counts errors apart until a plugin rejects the pod again', () => {
    const { queue, at, add, fail } = smallQueue();
    add(pod('web'));
    const seconds = [TAINTS, TAINTS, [], [], TAINTS, [], TAINTS, TAINTS].map((rejectors) => {
      fail(0, rejectors, [NEW_NODE]);
      const end = flushBackoff(queue, 0) ?? 0;
      activate(queue, at(0), 'web');
      return end / SECOND - 1;
    });
    expect(seconds).toEqual([1, 2, 1, 2, 4, 1, 8, 10]);
  });

  it.each([
    [0, 3, ['backoff', 'active']],
    [3, 0, ['active', 'errorBackoff']],
  ])('wakes for the earlier of an error at %i s and a rejection at %i s', (errorAt, rejectionAt, places) => {
    const { queue, add, fail } = smallQueue();
    add(pod('web'));
    add(pod('db'));
    fail(rejectionAt, TAINTS, [NEW_NODE]);
    fail(errorAt, []);
    expect(flushBackoff(queue, 0)).toBe(2 * SECOND);
    expect(flushBackoff(queue, 2 * SECOND)).toBe(5 * SECOND);
    expect([placesOf(queue), placesOf(queue, 'db')]).toEqual(places);
  });

  it('takes pods in back-off when it is idle: by the end of the back-off, then by priority', () => {
    const { queue, add, fail, at } = smallQueue();
    for (const [name, priority, seconds] of [
      ['late', 9, 1],
      ['low', 1, 0.2],
      ['high', 2, 0.7],
    ] as const) {
      add(pod(name, { priority }));
      fail(seconds, TAINTS);
    }
    moveAll(queue, at(1), NEW_NODE);
    add(pod('new'), 1);
    expect(takeAll(queue)).toEqual(['new', 'high', 'low', 'late']);
  });

  it.each([
    [300, 'unschedulable'],
    [301, 'active'],
  ])('retries a rejected pod only after more than five minutes: %i s → %s', (seconds, place) => {
    const { queue, at } = failed(TAINTS);
    flushLeftovers(queue, at(seconds));
    expect(placesOf(queue)).toBe(place);
  });

  it.each([
    [false, 'unschedulable'],
    [true, 'active'],
  ])('applies an event only to the pods that it concerns: %s → %s', (isConcerned, place) => {
    const { queue, at } = failed(TAINTS);
    moveAll(queue, at(5), NEW_NODE, () => isConcerned);
    expect(placesOf(queue)).toBe(place);
  });

  it.each([
    [{ tolerations: [{ operator: 'Exists' }] }, 'active'],
    [{ activeDeadlineSeconds: 5 }, 'unschedulable'],
  ])('retries a rejected pod only for an update that may help: %j → %s', (spec, place) => {
    const { queue, at } = failed(TAINTS);
    updatePod(queue, at(5), podInfoOf(pod('web', spec)), podChanges(pod('web'), pod('web', spec)));
    expect(placesOf(queue)).toBe(place);
  });

  it('keeps a gated pod aside, however long it waits', () => {
    const { queue, at, add } = smallQueue();
    add(pod('web', { schedulingGates: [{ name: 'quota' }] }));
    flushLeftovers(queue, at(400));
    expect(placesOf(queue)).toBe('unschedulable');
    expect(findQueued(queue, 'web')?.rejectors).toEqual(['SchedulingGates']);
  });

  it('lets only the events of the gating plugin move a gated pod', () => {
    const { queue, at } = failed(TAINTS);
    let isGated = true;
    const context = { ...at(0), gateOf: () => (isGated ? 'DefaultPreemption' : '') };
    moveAll(queue, context, NEW_NODE);
    expect(placesOf(queue)).toBe('unschedulable');
    isGated = false;
    expect(moveAll(queue, context, NEW_NODE)).toBe(false);
  });
});

const conditions = (...statuses: string[]) => ({
  status: { conditions: statuses.map((status, i) => ({ type: `Type${i}`, status })) },
});

// biome-ignore format: one line for each case
it.each([
  [{}, {}, []],
  [{}, { allocatable: { cpu: '8000m' } }, []],
  [{}, { allocatable: { cpu: '9' } }, ['UpdateNodeAllocatable']],
  [{}, { allocatable: { 'shop.test/a': '1' } }, ['UpdateNodeAllocatable']],
  [{ allocatable: { 'shop.test/a': '1' } }, { allocatable: { 'shop.test/b': '1' } }, ['UpdateNodeAllocatable']],
  [{}, { labels: { rack: '1' } }, ['UpdateNodeLabel']],
  [{}, { spec: { unschedulable: true } }, ['UpdateNodeTaint']],
  [{}, { spec: { taints: [{ key: 'hot', effect: 'NoSchedule' }] } }, ['UpdateNodeTaint']],
  [conditions('True', 'False'), conditions('True', 'False'), []],
  [conditions('True', 'False'), conditions('False', 'True'), ['UpdateNodeCondition']],
  [conditions('True', 'False'), conditions('True', 'True'), ['UpdateNodeCondition']],
  [conditions('True'), conditions('True', 'True'), ['UpdateNodeCondition']],
  [{}, { status: { declaredFeatures: ['New'] } }, ['UpdateNodeDeclaredFeature']],
])('a node that changes from %j to %j causes %j', (before, after, actions) => {
  expect(nodeChanges(node('a', before), node('a', after)).map(({ action }) => action)).toEqual(actions);
});

it('a new annotation of a node is an event of its own', () => {
  const annotated = { ...node('a'), metadata: { ...node('a').metadata, annotations: { note: 'old' } } };
  expect(nodeChanges(node('a'), annotated)).toMatchObject([{ action: 'UpdateNodeAnnotation' }]);
});

const gates = (...names: string[]) => ({ schedulingGates: names.map((name) => ({ name })) });

// biome-ignore format: one line for each case
it.each([
  [requesting({ cpu: '2' }), requesting({ cpu: '1' }), 'UpdatePodScaleDown'],
  [requesting({ cpu: '2' }), requesting({ cpu: '2' }), 'UpdatePodOther'],
  [requesting({ cpu: '2' }), requesting({ cpu: '3' }), 'UpdatePodOther'],
  [{}, { tolerations: [{ operator: 'Exists' }] }, 'UpdatePodToleration'],
  [gates('a'), gates(), 'UpdatePodSchedulingGatesEliminated'],
  [gates('a', 'b'), gates('a'), 'UpdatePodOther'],
])('a pod that changes from %j to %j causes %s', (before, after, action) => {
  expect(podChanges(pod('web', before), pod('web', after))).toMatchObject([{ action }]);
});

it('a pod scales down when its status shows that the kubelet has lowered its requests', () => {
  const web = pod('web', requesting({ cpu: '1' }));
  const holding = (cpu: string) => ({ ...web, status: { resources: { requests: { cpu } } } });
  const spec = { ...web.spec, resources: { requests: { cpu: '1' } } };
  expect(podChanges({ ...holding('2'), spec }, { ...holding('1'), spec })).toMatchObject([
    { action: 'UpdatePodScaleDown' },
  ]);
});
