import { describe, expect, it } from 'vitest';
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

describe('a resize', () => {
  it("changes the pod's own resources, and restarts only a container whose policy asks for it", () => {
    const cluster = testCluster();
    const resizePolicy = [{ resourceName: 'memory', restartPolicy: 'RestartContainer' }];
    const command = ['sh', '-c', 'cat /sys/fs/cgroup/memory.max; sleep 1000'];
    const spec = { ...onNode, terminationGracePeriodSeconds: 1, ...exactly({ cpu: '200m', memory: '100Mi' }) };
    cluster.create(simplePod('p', { image: 'busybox:1.36', command, resizePolicy }, spec));
    cluster.run(6);
    resize(cluster, 'p', exactly({ cpu: '400m' }));
    expect(statusOf(cluster, 'p')).toMatchObject({
      ...exactly({ cpu: '400m' }),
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
    expect(statusOf(cluster, 'high')).toMatchObject(requests('100m'));
    resize(cluster, 'big', main(requests('100m')));
    expect([isDeferred(cluster, 'low'), isDeferred(cluster, 'high')]).toEqual([true, false]);
    expect(statusOf(cluster, 'low')).toMatchObject({ containerStatuses: [requests('100m')] });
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
