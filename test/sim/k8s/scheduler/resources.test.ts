/** What a pod requests, how that is scored, and how full the nodes of a decision are said to be. */
import { describe, expect, it } from 'vitest';
import { nominate } from '../../../../src/sim/k8s/scheduler/cache/cluster-cache.ts';
import { podInfoOf } from '../../../../src/sim/k8s/scheduler/cache/node-info.ts';
import { snapshotOf } from '../../../../src/sim/k8s/scheduler/explain.ts';
import { loadsOf } from '../../../../src/sim/k8s/scheduler/node-loads.ts';
import { isExtendedResourceName, podRequests, podResource } from '../../../../src/sim/k8s/scheduler/resources.ts';
import { node, pod, podOn, requesting } from './plugin-objects.ts';
import { singlePlugin } from './single-plugin.ts';

const CAMERA = 'shop.test/camera';
const MEBIBYTE = 2 ** 20;
const cpu = (amount: string) => ({ requests: { cpu: amount } });
const container = (name: string, amount: string) => ({ name, resources: cpu(amount) });
const sidecar = (name: string, amount: string) => ({ ...container(name, amount), restartPolicy: 'Always' });

describe('the requests of a pod', () => {
  it.each([
    ['the largest init container', [container('a', '3'), container('b', '5'), container('c', '4')], 5_000],
    ['its containers, if they need more than an init container', [container('a', '1')], 2_000],
    ['an init container plus the sidecars before it', [sidecar('a', '1'), container('b', '5')], 6_000],
    ['an init container without the sidecars after it', [container('b', '5'), sidecar('a', '1')], 5_000],
  ])('are those of %s', (_title, initContainers, milliCpu) => {
    expect(podRequests(pod('web', { ...requesting({ cpu: '2' }), initContainers })).get('cpu')).toBe(milliCpu);
  });

  it.each([
    ['the desired amount', '1', '1', 'Deferred', 2_000],
    ['what the container still has', '4', '3', 'Deferred', 4_000],
    ['what the kubelet has allocated', '3', '4', 'Deferred', 4_000],
    ['not a desired amount that is infeasible', '1', '1', 'Infeasible', 1_000],
  ])('are the most during a resize: %s', (_title, actual, allocated, reason, milliCpu) => {
    const statuses = [
      container('other', '9'),
      { ...container('main', actual), allocatedResources: { cpu: allocated } },
    ];
    const conditions = [
      { type: 'Ready', status: 'True' },
      { type: 'PodResizePending', status: 'True', reason },
    ] as const;
    const requested = (spec: object, status: object) =>
      podRequests({ ...pod('web', spec), status: { conditions, ...status } }).get('cpu');
    expect(requested(requesting({ cpu: '2' }), { containerStatuses: statuses })).toBe(milliCpu);
    expect(requested({ initContainers: [sidecar('main', '2')] }, { initContainerStatuses: statuses })).toBe(milliCpu);
  });

  it.each([
    ['cpu', 5_000],
    ['memory', 5],
    ['hugepages-2Mi', 5],
    ['ephemeral-storage', 1],
  ])('can be set for the whole pod only for CPU, memory and huge pages: %s', (name, amount) => {
    for (const others of [{}, { 'hugepages-1Gi': '1', [CAMERA]: '1' }]) {
      const web = pod('web', { ...requesting({ [name]: '1' }), resources: { requests: { [name]: '5', ...others } } });
      expect(podRequests(web).get(name)).toBe(amount);
    }
  });

  const containers = [container('a', '1'), { name: 'b' }];
  it.each([
    [{ containers }, 1_100, 400 * MEBIBYTE],
    [requesting({ cpu: '0', memory: '0' }), 0, 0],
    [{ containers, resources: cpu('2') }, 2_000, 400 * MEBIBYTE],
    [{ containers, resources: { requests: { memory: '1Mi' } } }, 1_000, MEBIBYTE],
  ])('count with defaults in scores where they are missing: %j', (spec, nonZeroMilliCpu, nonZeroMemory) => {
    expect(podResource(pod('web', spec))).toMatchObject({ nonZeroMilliCpu, nonZeroMemory });
  });

  it('leave out resources that Kubernetes does not know', () => {
    const known = ['hugepages-2Mi', 'attachable-volumes-csi', 'kubernetes.io/battery', CAMERA];
    const requests = Object.fromEntries([...known, 'cameras'].map((name) => [name, '1']));
    const { request } = podResource(pod('web', requesting({ ...requests, memory: '7' })));
    expect([...request.scalars.keys()]).toEqual(known);
    expect(request).toMatchObject({ milliCpu: 0, memory: 7, ephemeralStorage: 0, pods: 0 });
  });
});

it.each([
  ['a domain and a name', CAMERA, true],
  ['no domain', 'camera', false],
  ['the domain of Kubernetes', 'kubernetes.io/camera', false],
  ['the prefix of quotas', `requests.${CAMERA}`, false],
  ['two slashes', `${CAMERA}/front`, false],
  ['an invalid domain', 'Shop/camera', false],
  ['an invalid name', 'shop.test/-', false],
  ['a name of 63 characters', `shop.test/${'a'.repeat(63)}`, true],
  ['a longer name', `shop.test/${'a'.repeat(64)}`, false],
  ['the longest domain that fits into a quota', `${'a'.repeat(244)}/camera`, true],
  ['a longer domain', `${'a'.repeat(245)}/camera`, false],
])('an extended resource may have %s: %s → %s', (_title, name, isExtended) => {
  expect(isExtendedResourceName(name)).toBe(isExtended);
});

describe('NodeResourcesFit', () => {
  const { filter, score } = singlePlugin('NodeResourcesFit');
  it('does not check a resource that the pod does not request, even on an overcommitted node', () => {
    const objects = [node('a'), podOn('a', 'db', requesting({ cpu: '9', [CAMERA]: '1' }))];
    expect(filter(pod('web', requesting({ memory: '16Gi', [CAMERA]: '0' })), objects)).toEqual(['fits']);
  });

  it('gives the last pod slot away, and lists everything that is lacking', () => {
    const small = node('a', { allocatable: { pods: '1', [CAMERA]: '1' } });
    expect(filter(pod('web', requesting({ [CAMERA]: '1' })), [small])).toEqual(['fits']);
    expect(
      filter(pod('web', requesting({ cpu: '8', memory: '17Gi' })), [small, podOn('a', 'db', requesting({ cpu: '1' }))]),
    ).toEqual(['UnschedulableAndUnresolvable: Too many pods, Insufficient cpu, Insufficient memory']);
  });

  it('can ignore only extended resources', () => {
    const args = { ignoredResources: ['hugepages-2Mi'] };
    expect(filter(pod('web', requesting({ 'hugepages-2Mi': '2Mi' })), [node('a')], { args })).toEqual([
      'UnschedulableAndUnresolvable: Insufficient hugepages-2Mi',
    ]);
  });

  const rising = {
    requestedToCapacityRatio: {
      shape: [
        { utilization: 25, score: 2 },
        { utilization: 75, score: 8 },
      ],
    },
  };
  const falling = {
    requestedToCapacityRatio: {
      shape: [
        { utilization: 0, score: 10 },
        { utilization: 50, score: 0 },
      ],
    },
  };
  const RATIO = 'RequestedToCapacityRatio';
  // The node has 8 CPUs, 16Gi of memory and 4 cameras.
  // biome-ignore format: one line for each case
  it.each([
    ['leaves out an extended resource that the pod does not request', 'LeastAllocated', {}, ['cpu', CAMERA], { cpu: '2' }, 75],
    ['counts one that it requests', 'LeastAllocated', {}, ['cpu', CAMERA], { cpu: '2', [CAMERA]: '3' }, 50],
    ['counts memory that it does not request', 'MostAllocated', {}, ['cpu', 'memory'], { cpu: '4', memory: '0' }, 25],
    ['leaves out what the node does not have', 'LeastAllocated', {}, ['cpu', 'ephemeral-storage'], { cpu: '2' }, 75],
    ['gives 0 if no resource is left', 'LeastAllocated', {}, [CAMERA], { cpu: '2' }, 0],
    ['keeps the first score of a shape below its first point', RATIO, rising, ['cpu'], { cpu: '1' }, 20],
    ['keeps the last score above its last point', RATIO, rising, ['cpu'], { cpu: '7' }, 80],
    ['leaves a resource with the score 0 out of the mean of a shape', RATIO, falling, ['cpu', 'memory'], { cpu: '2', memory: '8Gi' }, 50],
  ])('%s', (_title, type, ratio, names, requests, expected) => {
    const args = { scoringStrategy: { type, ...ratio, resources: names.map((name) => ({ name })) } };
    expect(score(pod('web', requesting(requests)), [node('a', { allocatable: { [CAMERA]: '4' } })], { args })).toEqual([expected]);
  });

  it.each([
    ['LeastAllocated', {}, 0],
    ['MostAllocated', {}, 100],
    [RATIO, rising, 80],
  ])('%s counts a node as full if the default requests of its pods exceed it', (type, ratio, expected) => {
    const args = { scoringStrategy: { type, ...ratio } };
    expect(
      score(pod('web'), [node('a', { allocatable: { cpu: '150m', memory: '300Mi' } }), podOn('a', 'db')], { args }),
    ).toEqual([expected]);
  });
});

describe('NodeResourcesBalancedAllocation', () => {
  const { score } = singlePlugin('NodeResourcesBalancedAllocation');
  const nodes = [node('a', { allocatable: { [CAMERA]: '1' } })];
  // 50 + ⌊(50 + after − 100) / 2⌋, where the balance after is 100 × (1 − deviation).
  it.each([
    [['cpu'], {}, 75],
    [['ephemeral-storage', 'cpu', 'memory'], {}, 62],
    [[CAMERA, 'cpu', 'memory'], {}, 62],
    // The shares ½, 0 and 1 deviate by 0.408.
    [['cpu', 'memory', CAMERA, 'ephemeral-storage'], { [CAMERA]: '1' }, 54],
  ])('of %j, balances only what the node has and the pod may use: half of the CPU and %j', (names, more, expected) => {
    const args = { resources: names.map((name) => ({ name })) };
    expect(score(pod('web', requesting({ cpu: '4', ...more })), nodes, { args })).toEqual([expected]);
  });

  it('counts a resource as at most full, and pods without requests as nothing', () => {
    const objects = [
      node('a'),
      node('b', { allocatable: { memory: '200Mi' } }),
      podOn('a', 'db', requesting({ memory: '32Gi' })),
      podOn('b', 'mail'),
    ];
    expect(score(pod('web', requesting({ cpu: '8' })), objects)).toEqual([100, 50]);
  });
});

describe('the loads that a decision shows', () => {
  const offer = { cpu: '1', memory: '2000', 'ephemeral-storage': '3000', [CAMERA]: '4000' };
  const used = { cpu: '10m', memory: '20', 'ephemeral-storage': '30', [CAMERA]: '40' };
  const cluster = () => snapshotOf([node('a', { allocatable: offer }), podOn('a', 'db', requesting(used))]);
  const lacking = (...reasons: string[]) =>
    reasons.map((reason) => ({ plugin: 'NodeResourcesFit', reasons: [reason] }));

  // biome-ignore format: one line for each case
  it.each([
    [{}, [], 'cpu', 0, 10, 1_000],
    [{ cpu: '1m', memory: '2' }, [], 'cpu', 1, 10, 1_000],
    [{ memory: '2' }, [], 'memory', 2, 20, 2_000],
    [used, lacking('Insufficient cpu', 'Too many pods', 'Too many pods'), 'pods', 1, 1, 110],
    [used, lacking('Insufficient ephemeral-storage'), 'ephemeral-storage', 30, 30, 3_000],
    [used, lacking(`Insufficient ${CAMERA}`), CAMERA, 40, 40, 4_000],
    [used, [{ plugin: 'Own', reasons: ['Insufficient memory'] }], 'cpu', 10, 10, 1_000],
  ])('are of the resource that most nodes lack, else of a requested one: %j, %j', (requests, rejections, resource, own, requested, allocatable) => {
    expect(loadsOf(cluster(), podInfoOf(pod('web', requesting(requests))), ['a', 'gone'], rejections)).toEqual({
      resource, own, requested: [requested, 0], allocatable: [allocatable, 0],
    });
  });

  it('include the other nominated pods of equal or higher priority', () => {
    const cache = cluster();
    const waiting = (name: string, priority: number, amount: string) =>
      podInfoOf(pod(name, { priority, ...requesting({ cpu: amount }) }));
    const web = waiting('web', 5, '1m');
    for (const one of [web, waiting('lower', 4, '2m'), waiting('equal', 5, '100m'), waiting('higher', 6, '200m')])
      nominate(cache, one, 'a');
    expect(loadsOf(cache, web, ['a'], []).requested).toEqual([310]);
  });
});
