/** What the running scheduler does when pods and claims change while they wait, preempt or are being bound. */
import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../src/sim/k8s/api/types.ts';
import { boundClaim, claim, HOST, mounting, podTerm, storageClass, volume } from './plugin-objects.ts';
import { ControlPlane, node, pod } from './small-api-server.ts';

const PODS = '/api/v1/pods';
const TIME = '2026-01-01T09:00:00Z';
const PREEMPTED = { type: 'DisruptionTarget', status: 'True', reason: 'PreemptionByScheduler' };

const withMetadata = (object: KubeObject, more: object) => ({ ...object, metadata: { ...object.metadata, ...more } });
const deleting = (object: KubeObject) => withMetadata(object, { deletionTimestamp: TIME });
const running = (name: string, cpu: string) => pod(name, cpu, { nodeName: 'node-1' });
const writesTo = (plane: ControlPlane, name: string) =>
  plane.api.writes.filter((each) => each.includes(`pods/${name}`));

/** A scheduler with one node of 4 CPUs, which has seen each step for two seconds. */
function planeAfter(...steps: readonly (readonly KubeObject[])[]): ControlPlane {
  const plane = new ControlPlane();
  plane.create(node('node-1'));
  for (const objects of steps) change(plane, ...objects);
  return plane;
}

function change(plane: ControlPlane, ...objects: readonly KubeObject[]): void {
  plane.create(...objects);
  plane.advance(2);
}

describe('a pod with a nominated node', () => {
  const leaving = { ...deleting(running('leaving', '2')), status: { conditions: [PREEMPTED] } };
  // A pod that may preempt would nominate the node again at once.
  const big = pod('big', '4', { priority: 100, preemptionPolicy: 'Never' });
  const nominatedTo = (nominatedNodeName: string) => ({ ...big, status: { nominatedNodeName } });
  const withRival = (priority: number) =>
    planeAfter([leaving], [nominatedTo('node-1')], [pod('small', '2', { priority })]);

  it.each([
    [99, undefined],
    [100, undefined],
    [101, 'node-1'],
  ])('keeps its nominated node from pods of up to its own priority of 100: %i', (priority, nodeName) => {
    expect(withRival(priority).pod('small').spec.nodeName).toBe(nodeName);
  });

  describe.each([0, 100])('lets a pod of priority %i have the node', (priority) => {
    it.each([
      ['it is deleted', (plane: ControlPlane) => plane.remove(PODS, 'default/big')],
      ['its nomination is cleared', (plane: ControlPlane) => plane.create(big)],
      ['it is nominated to another node', (plane: ControlPlane) => plane.create(nominatedTo('node-2'))],
    ])('when %s', (_title, release) => {
      const plane = withRival(priority);
      release(plane);
      plane.advance(2);
      expect(plane.pod('small').spec.nodeName).toBe('node-1');
    });
  });

  it('causes no retries when it changes in another way', () => {
    const plane = withRival(0);
    change(plane, withMetadata(plane.pod('big'), { annotations: { note: 'soon' } }));
    expect(plane.scheduler.counts.attempts).toBe(2);
  });

  it('loses its nomination to a more important preemptor, which does not delete the victim again', () => {
    const plane = planeAfter([leaving], [nominatedTo('node-1')], [pod('urgent', '4', { priority: 200 })]);
    expect(['big', 'urgent'].map((name) => plane.pod(name).status?.nominatedNodeName)).toEqual([null, 'node-1']);
    expect(writesTo(plane, 'leaving')).toEqual([]);
  });
});

describe('preemption', () => {
  const urgent = pod('urgent', '4', { priority: 100 });

  it('leaves the nomination of a pod of equal priority alone', () => {
    const peer = {
      ...pod('peer', '2', { priority: 100, preemptionPolicy: 'Never' }),
      status: { nominatedNodeName: 'node-1' },
    };
    const plane = planeAfter([deleting(running('leaving', '4'))], [peer], [pod('urgent', '2', { priority: 100 })]);
    expect(['peer', 'urgent'].map((name) => plane.pod(name).status?.nominatedNodeName)).toEqual(['node-1', 'node-1']);
  });

  it('marks each victim before it deletes it, and tries the pod again only after the last one', () => {
    const plane = planeAfter([running('a', '2'), running('b', '2')], [urgent]);
    for (const name of ['a', 'b'])
      expect(writesTo(plane, name)).toEqual([`PATCH pods/${name}/status`, `DELETE pods/${name}`]);
    expect(plane.events('Preempted')).toHaveLength(2);
    expect([plane.pod('urgent').spec.nodeName, plane.scheduler.counts.attempts]).toEqual(['node-1', 2]);
  });

  it('does not mark a victim twice', () => {
    const message = 'default-scheduler: preempting to accommodate a higher priority pod';
    const marked = { ...running('a', '2'), status: { conditions: [{ ...PREEMPTED, message, observedGeneration: 1 }] } };
    expect(writesTo(planeAfter([marked], [urgent]), 'a')).toEqual(['DELETE pods/a']);
  });

  it('does not delete a victim that it cannot mark', () => {
    const plane = planeAfter([running('a', '2')]);
    plane.api.denied = 'PATCH pods';
    plane.create(urgent);
    plane.advance(0.1);
    expect([[...new Set(writesTo(plane, 'a'))], plane.events('Preempted')]).toEqual([['PATCH pods/a/status'], []]);
  });
});

describe('a pod that does not fit', () => {
  const blocked = () => planeAfter([running('old', '4')], [pod('web')]);

  it.each([
    ['has succeeded', { ...running('old', '4'), status: { phase: 'Succeeded' } }, 'node-1'],
    ['requests less', running('old', '3'), 'node-1'],
    [
      'is replaced by a pod of the same name for another scheduler',
      withMetadata(pod('old', '4', { schedulerName: 'mine' }), { uid: 'new' }),
      'node-1',
    ],
    ['is only terminating', deleting(running('old', '4')), undefined],
  ])('is placed only if there is room after the pod in its way %s', (_title, old, nodeName) => {
    const plane = blocked();
    change(plane, old);
    expect(plane.pod('web').spec.nodeName).toBe(nodeName);
  });

  it('is skipped once it is being deleted', () => {
    const plane = blocked();
    change(plane, deleting(plane.pod('web')), node('node-2'));
    expect(plane.pod('web').spec.nodeName).toBeUndefined();
    expect(plane.events('FailedScheduling').at(-1)).toBe('skip schedule deleting pod: default/web');
  });

  it('leaves the queue when another client binds it', () => {
    const plane = blocked();
    change(plane, running('web', '1'), node('node-2'));
    expect([plane.scheduler.counts.attempts, plane.scheduler.queue.unschedulable.size]).toEqual([1, 0]);
  });

  it.each([
    ['nothing differs', {}, 0, true],
    ['the message differs', { message: 'other' }, 1, true],
    ['the reason differs', { reason: 'SchedulingGated' }, 1, true],
    ['the generation differs', { observedGeneration: 0 }, 1, true],
    ['the status differs', { status: 'Unknown' }, 1, false],
  ])('has its condition patched only as far as needed if %s', (_title, difference, patches, keepsTime) => {
    const lastTransitionTime = '2025-01-01T00:00:00Z';
    const message = 'no nodes available to schedule pods';
    const condition = {
      type: 'PodScheduled',
      status: 'False',
      reason: 'Unschedulable',
      message,
      observedGeneration: 1,
    };
    const plane = new ControlPlane();
    change(plane, { ...pod('web'), status: { conditions: [{ ...condition, lastTransitionTime, ...difference }] } });
    const [written] = plane.pod('web').status?.conditions ?? [];
    expect(written).toMatchObject(condition);
    expect([writesTo(plane, 'web').length, written?.lastTransitionTime === lastTransitionTime]).toEqual([
      patches,
      keepsTime,
    ]);
  });

  it('gets the whole message in its condition, and 1024 characters of it in the event', () => {
    const plane = planeAfter([pod('web', '1', mounting('x'.repeat(1_100)))]);
    expect(plane.events('FailedScheduling')).toEqual([expect.stringMatching(/^.{1020} \.\.\.$/)]);
    expect(plane.pod('web').status?.conditions?.[0]?.message).toContain('x'.repeat(1_100));
  });
});

it('a pod that a full cluster has rejected loses its nomination', () => {
  const plane = planeAfter([running('old', '4')], [{ ...pod('web'), status: { nominatedNodeName: 'node-1' } }]);
  expect([plane.pod('web').status?.nominatedNodeName, plane.scheduler.cluster.nominated.size]).toEqual([null, 0]);
});

it('a deleted node gets no more pods', () => {
  const plane = planeAfter([]);
  plane.remove('/api/v1/nodes', 'node-1');
  plane.advance(1);
  change(plane, pod('web'));
  expect(plane.events('FailedScheduling')).toEqual(['no nodes available to schedule pods']);
});

it('a pod is placed when its node grows', () => {
  expect(planeAfter([pod('big', '6')], [node('node-1', '8')]).pod('big').spec.nodeName).toBe('node-1');
});

it('a pod follows the pod that its affinity names, whether that arrives bound or is scheduled', () => {
  const near = (app: string) => ({
    affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [podTerm(app, HOST)] } },
  });
  const plane = planeAfter([pod('a', '1', near('db')), pod('b', '1', near('mail'))], [running('db', '1'), pod('mail')]);
  expect(['a', 'b'].map((name) => plane.pod(name).spec.nodeName)).toEqual(['node-1', 'node-1']);
});

it('a pod is tried again when its claim appears, and finds a deleted claim missing', () => {
  const plane = planeAfter([volume('data'), pod('db', '1', mounting('data'))], [boundClaim('data')]);
  plane.remove('/api/v1/persistentvolumeclaims', 'default/data');
  plane.advance(1);
  change(plane, pod('late', '1', mounting('data')));
  expect(['db', 'late'].map((name) => plane.pod(name).spec.nodeName)).toEqual(['node-1', undefined]);
});

it('a change to a pod of another scheduler does not queue it', () => {
  const other = pod('other', '1', { schedulerName: 'mine' });
  const plane = planeAfter([other], [withMetadata(other, { labels: {} })]);
  expect([plane.stateOf('scheduler'), plane.api.writes]).toEqual(['idle', []]);
});

it('a pod that starts to back off is not delayed by the longer back-off of another', () => {
  const plane = planeAfter([]);
  plane.api.refusal = 'no';
  plane.create(pod('early'));
  while (writesTo(plane, 'early/binding').length < 5 && plane.kernel.state.now < 60_000_000) plane.advance(0.5);
  plane.create(pod('late'));
  plane.advance(3);
  expect(['early', 'late'].map((name) => writesTo(plane, `${name}/binding`).length)).toEqual([5, 2]);
  expect(plane.pod('late').status?.conditions?.[0]?.reason).toBe('SchedulerError');
  expect(plane.log('scheduler').join()).toContain('Error scheduling pod; retrying');
});

describe('a pod whose volume is being provisioned', () => {
  const SELECTED = { 'volume.kubernetes.io/selected-node': 'node-1' };
  const COMPLETED = { ...SELECTED, 'pv.kubernetes.io/bind-completed': 'yes' };
  const waiting = () => planeAfter([storageClass(), claim('data')], [pod('db', '4', mounting('data'))], [pod('web')]);

  it.each([
    ['a volume and the annotation bind-completed', { volumeName: 'disk' }, COMPLETED, 'node-1'],
    ['only a volume', { volumeName: 'disk' }, SELECTED, undefined],
    ['only the annotation', {}, COMPLETED, undefined],
  ])('is bound only when its claim is: the claim has %s', (_title, spec, annotations, nodeName) => {
    const plane = waiting();
    change(plane, claim('data', spec, { annotations }));
    expect([plane.pod('db').spec.nodeName, plane.pod('db').status?.conditions]).toEqual([nodeName, undefined]);
  });

  it('is scheduled again when the provisioner removes the selected node from the claim', () => {
    const plane = waiting();
    plane.create(claim('data'));
    plane.advance(0.5);
    const error = 'running PreBind plugin "VolumeBinding": binding volumes: provisioning failed for PVC "data"';
    expect(plane.pod('db').status?.conditions?.[0]?.message).toBe(error);
  });

  it.each([
    [
      'keeps its room when it changes',
      (plane: ControlPlane) => plane.create(withMetadata(plane.pod('db'), { labels: {} })),
      undefined,
    ],
    ['frees its room when it is deleted', (plane: ControlPlane) => plane.remove(PODS, 'default/db'), 'node-1'],
    [
      'frees its room when its deletion begins',
      (plane: ControlPlane) => plane.create(deleting(plane.pod('db'))),
      'node-1',
    ],
  ])('%s', (_title, act, nodeName) => {
    const plane = waiting();
    act(plane);
    plane.advance(2);
    expect(plane.pod('web').spec.nodeName).toBe(nodeName);
  });

  it('does not pass its failure on to a new pod of the same name', () => {
    const plane = waiting();
    change(plane, withMetadata(pod('db', '1', { schedulingGates: [{ name: 'wait' }] }), { uid: 'new' }));
    change(plane, claim('data'));
    expect(plane.pod('db').status?.conditions).toBeUndefined();
  });
});
