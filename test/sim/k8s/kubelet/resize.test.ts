import { describe, expect, it } from 'vitest';
import { memoryBytes } from '../../../../src/sim/k8s/api/quantity.ts';
import { simplePod, type TestCluster, testCluster } from './cluster.ts';

const DEFAULT = '/api/v1/namespaces/default';
const onNode = { nodeName: 'node-1' };
const exactly = (amounts: object) => ({ resources: { requests: amounts, limits: amounts } });
const requests = (cpu: string) => ({ resources: { requests: { cpu } } });
const main = (fields: object) => ({ containers: [{ name: 'main', ...fields }] });

function resize(cluster: TestCluster, name: string, spec: object): number {
  const { status } = cluster.ask(
    'PATCH',
    `${DEFAULT}/pods/${name}/resize`,
    { spec },
    'application/strategic-merge-patch+json',
  );
  cluster.run(3);
  return status;
}

const statusOf = (cluster: TestCluster, name: string) => cluster.pod(name)?.status;
const isDeferred = (cluster: TestCluster, name: string) =>
  statusOf(cluster, name)?.conditions?.some(({ type }) => type === 'PodResizePending');

const script = (text: string) => ({ image: 'busybox:1.36', command: ['sh', '-c', text] });
const logOf = (cluster: TestCluster, path: string) => String(cluster.ask('GET', `${DEFAULT}/pods/${path}`).body);
const inProgress = (cluster: TestCluster, name: string) =>
  statusOf(cluster, name)?.conditions?.find(({ type }) => type === 'PodResizeInProgress');

describe("a pod's own resources", () => {
  const both = (fields: object) => ({ containers: ['a', 'b'].map((name) => ({ name, ...fields })) });

  it('limit the CPU and the memory of its containers together', () => {
    const cluster = testCluster();
    const busy = script('while true; do :; done & sleep 10; head -1 /sys/fs/cgroup/cpu.stat; sleep 1000');
    cluster.create(simplePod('cpu', {}, { ...onNode, ...both(busy), resources: { limits: { cpu: '400m' } } }));
    const limits = { memory: '60Mi' };
    const writers = [25, 40].map((size) => ({
      name: `c${size}`,
      ...script(`sleep 2; dd if=/dev/zero of=/m/f bs=1M count=${size}; sleep 1000`),
      volumeMounts: [{ name: `v${size}`, mountPath: '/m' }],
    }));
    const volumes = ['v25', 'v40'].map((name) => ({ name, emptyDir: { medium: 'Memory' } }));
    const spec = { containers: writers, volumes, restartPolicy: 'Never', resources: { limits } };
    cluster.create(simplePod('memory', {}, { ...onNode, ...spec }));
    cluster.run(20);
    expect(Number(logOf(cluster, 'cpu/log?container=a').split(' ')[1]) / 1e6).toBeCloseTo(2, 0);
    expect(statusOf(cluster, 'memory')?.containerStatuses).toMatchObject([
      { state: { running: {} } },
      { state: { terminated: { reason: 'OOMKilled' } } },
    ]);
  });

  it('give a container the weight of their limit and a part of their memory request', () => {
    const cluster = testCluster();
    const resources = { requests: { memory: '2Gi' }, limits: { cpu: '1' } };
    const reader = script('cat /sys/fs/cgroup/cpu.weight /proc/1/oom_score_adj; sleep 1000');
    cluster.create(simplePod('p', {}, { ...onNode, ...both(reader), resources }));
    cluster.create(simplePod('plain', {}, onNode));
    cluster.run(6);
    expect(statusOf(cluster, 'plain')?.['resources']).toEqual({});
    const capacity = memoryBytes(cluster.node('node-1').status?.capacity?.['memory']);
    expect(logOf(cluster, 'p/log?container=a')).toBe(`100\n${1_000 - Math.floor((1_000 * 2 ** 30) / capacity)}\n`);
  });

  it('must cover an init container, and include the huge pages of the containers', () => {
    const cluster = testCluster();
    const post = (container: object, spec: object) =>
      cluster.ask('POST', `${DEFAULT}/pods?dryRun=All`, simplePod('p', container, spec)).body;
    expect(post({}, { ...requests('1'), initContainers: [{ name: 'i', image: 'x', ...requests('2') }] })).toMatchObject(
      {
        message: expect.stringContaining('aggregate container requests of 2'),
      },
    );
    expect(post(exactly({ cpu: '1', 'hugepages-2Mi': '4Mi' }), requests('1'))).toMatchObject({
      spec: exactly({ 'hugepages-2Mi': '4Mi' }),
    });
  });
});

describe('a resize', () => {
  it('is allocated but stays in progress while a container uses more than its new limit', () => {
    const cluster = testCluster();
    cluster.create(simplePod('p', exactly({ cpu: '100m', memory: '100Mi' }), onNode));
    cluster.run(6);
    resize(cluster, 'p', main(exactly({ memory: '8Ki' })));
    expect(inProgress(cluster, 'p')?.message).toMatch(
      /^cannot decrease memory limits: \[attempting to set pod memory limit \(8192\) .*, attempting to set container "main"/,
    );
    expect(statusOf(cluster, 'p')).toMatchObject({
      allocatedResources: { memory: '8Ki' },
      resources: { limits: { memory: '100Mi' } },
      containerStatuses: [{ allocatedResources: { memory: '8Ki' }, ...exactly({ memory: '100Mi' }) }],
    });
    resize(cluster, 'p', main(exactly({ memory: '128M' })));
    expect(inProgress(cluster, 'p')).toBeUndefined();
    expect(statusOf(cluster, 'p')?.containerStatuses).toMatchObject([exactly({ memory: '125000Ki' })]);
  });

  it('reaches a running init container and its downward API, also if the kubelet was down', () => {
    const cluster = testCluster();
    const resourceFieldRef = { containerName: 'init', resource: 'limits.cpu', divisor: '1m' };
    const init = {
      name: 'init',
      ...script('until grep -q 300 /d/cpu; do sleep 1; done; sleep 1; cat /sys/fs/cgroup/cpu.max'),
      ...exactly({ cpu: '100m' }),
      volumeMounts: [{ name: 'd', mountPath: '/d' }],
    };
    const volumes = [{ name: 'd', downwardAPI: { items: [{ path: 'cpu', resourceFieldRef }] } }];
    cluster.create(simplePod('p', {}, { ...onNode, initContainers: [init], volumes }));
    cluster.run(6);
    cluster.world.inject({ type: 'unit', host: 'node-1', verb: 'stop', unit: 'kubelet' });
    resize(cluster, 'p', { initContainers: [{ name: 'init', ...exactly({ cpu: '300m' }) }] });
    cluster.world.inject({ type: 'unit', host: 'node-1', verb: 'start', unit: 'kubelet' });
    cluster.run(25);
    expect(logOf(cluster, 'p/log?container=init')).toBe('30000 100000\n');
    expect(statusOf(cluster, 'p')?.['resources']).toEqual({ requests: { cpu: '284m' } });
  });

  it('stays in progress until a container that must restart runs again', () => {
    const cluster = testCluster();
    const resizePolicy = [{ resourceName: 'cpu', restartPolicy: 'RestartContainer' }];
    const container = { ...script('sleep 1000'), ...requests('100m'), resizePolicy };
    cluster.create(simplePod('p', container, { ...onNode, terminationGracePeriodSeconds: 5 }));
    cluster.run(6);
    resize(cluster, 'p', main(requests('200m')));
    expect(inProgress(cluster, 'p')).toBeDefined();
    cluster.run(6);
    expect(inProgress(cluster, 'p')).toBeUndefined();
    expect(statusOf(cluster, 'p')?.containerStatuses).toMatchObject([{ restartCount: 1, ...requests('200m') }]);
  });

  it("changes the pod's own resources, and restarts only a container whose policy asks for it", () => {
    const cluster = testCluster();
    const resizePolicy = [{ resourceName: 'memory', restartPolicy: 'RestartContainer' }];
    const command = ['sh', '-c', 'cat /sys/fs/cgroup/memory.max; sleep 1000'];
    const spec = { ...onNode, terminationGracePeriodSeconds: 1, ...exactly({ cpu: '200m', memory: '100Mi' }) };
    cluster.create(simplePod('p', { image: 'busybox:1.36', command, resizePolicy }, spec));
    cluster.run(6);
    resize(cluster, 'p', exactly({ cpu: '400m' }));
    expect(statusOf(cluster, 'p')).toMatchObject({
      allocatedResources: { cpu: '400m' },
      resources: { limits: { cpu: '400m' }, requests: { cpu: '400m' } },
      containerStatuses: [{ restartCount: 0 }],
    });
    resize(cluster, 'p', exactly({ memory: '200Mi' }));
    cluster.run(15);
    expect(cluster.ask('GET', `${DEFAULT}/pods/p/log`).body).toBe('209715200\n');
  });

  it('waits for room, also while the kubelet restarts, and gets it by priority', () => {
    const cluster = testCluster();
    cluster.ask('POST', '/apis/scheduling.k8s.io/v1/priorityclasses', { metadata: { name: 'high' }, value: 9 });
    cluster.run(1);
    cluster.create(simplePod('big', requests('2'), onNode));
    cluster.create(simplePod('low', requests('100m'), onNode));
    cluster.create(simplePod('high', {}, { ...onNode, priorityClassName: 'high', ...requests('100m') }));
    cluster.run(6);
    resize(cluster, 'low', main(requests('2500m')));
    resize(cluster, 'high', requests('2500m'));
    cluster.world.inject({ type: 'unit', host: 'node-1', verb: 'restart', unit: 'kubelet' });
    cluster.run(15);
    expect([isDeferred(cluster, 'low'), isDeferred(cluster, 'high')]).toEqual([true, true]);
    expect(statusOf(cluster, 'high')).toMatchObject({ allocatedResources: { cpu: '100m' } });
    resize(cluster, 'big', main(requests('100m')));
    expect([isDeferred(cluster, 'low'), isDeferred(cluster, 'high')]).toEqual([true, false]);
    expect(statusOf(cluster, 'low')).toMatchObject({ containerStatuses: [requests('100m')] });
    const deadline = { spec: { activeDeadlineSeconds: 1 } };
    cluster.ask('PATCH', `${DEFAULT}/pods/low`, deadline, 'application/merge-patch+json');
    cluster.run(6);
    expect([statusOf(cluster, 'low')?.phase, isDeferred(cluster, 'low')]).toEqual(['Failed', false]);
  });

  it('is charged to the quota, which gets back what the kubelet has taken away', () => {
    const cluster = testCluster();
    cluster.create({
      apiVersion: 'v1',
      kind: 'ResourceQuota',
      metadata: { name: 'q' },
      spec: { hard: { cpu: '800m' } },
    });
    cluster.run(1);
    cluster.create(simplePod('r', requests('300m'), onNode));
    cluster.run(6);
    for (const [cpu, status, used] of [
      ['900m', 403, '300m'],
      ['700m', 200, '700m'],
      ['100m', 200, '100m'],
    ] as const) {
      expect(resize(cluster, 'r', main(requests(cpu)))).toBe(status);
      expect(cluster.ask('GET', `${DEFAULT}/resourcequotas/q`).body).toMatchObject({ status: { used: { cpu: used } } });
    }
  });
});
