import { expect, it } from 'vitest';
import { checkQuiet } from '../../../../src/sim/cluster/invariants/idle.ts';
import { checkMoment } from '../../../../src/sim/cluster/invariants/invariants.ts';
import { NAMED_CLUSTERS } from '../../../../src/sim/cluster/world.ts';
import { testCluster } from '../../../sim/k8s/kubelet/cluster.ts';
import { allocatesTooMuch, type Bug, neverUnmounts, overcommits } from './planted-bugs.ts';

it('K7 detects two running pods of one StatefulSet ordinal after a forced deletion on a disconnected node', () => {
  const cluster = testCluster({ ...NAMED_CLUSTERS.single, workers: 2 });
  const { kernel } = cluster.world;
  const template = {
    metadata: { labels: { app: 'db' } },
    spec: { containers: [{ name: 'main', image: 'nginx:1.27' }] },
  };
  const selector = { matchLabels: { app: 'db' } };
  cluster.create({
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'db' },
    spec: { serviceName: 'db', selector, template },
  });
  cluster.run(10);
  const node = cluster.pod('db-0')?.spec.nodeName ?? '';
  cluster.world.inject({ type: 'fault', fault: { kind: 'pause', process: `${node}/kubelet` }, heal: false });
  cluster.ask('PATCH', `/api/v1/nodes/${node}`, { spec: { unschedulable: true } }, 'application/merge-patch+json');
  expect(checkMoment(kernel.state)).toEqual([]);
  cluster.ask('DELETE', '/api/v1/namespaces/default/pods/db-0', { gracePeriodSeconds: 0 });
  cluster.run(10);
  const other = cluster.pod('db-0')?.spec.nodeName ?? '';
  const detail = `pod default/db-0 runs twice, on ${[node, other].sort().join(' and on ')}`;
  expect(checkMoment(kernel.state)).toEqual([{ invariant: 'K7', detail }]);
});

it('K13 allows a StatefulSet to count a failed pod while a quota blocks the pod before it', () => {
  const cluster = testCluster({ ...NAMED_CLUSTERS.single, workers: 1 });
  const template = {
    metadata: { labels: { app: 'db' } },
    spec: { containers: [{ name: 'main', image: 'nginx:1.27' }] },
  };
  const spec = { replicas: 2, serviceName: 'db', selector: { matchLabels: { app: 'db' } }, template };
  cluster.create({ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'db' }, spec });
  cluster.run(10);
  const hard = { pods: '0' };
  cluster.create({ apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'all' }, spec: { hard } });
  const pods = '/api/v1/namespaces/default/pods';
  cluster.ask('DELETE', `${pods}/db-0`);
  cluster.run(5);
  cluster.ask('PATCH', `${pods}/db-1`, { spec: { activeDeadlineSeconds: 1 } }, 'application/merge-patch+json');
  cluster.run(30);
  expect(cluster.pod('db-0')).toBeUndefined();
  expect(cluster.pod('db-1')?.status?.phase).toBe('Failed');
  expect(checkQuiet(cluster.world.kernel).filter(({ invariant }) => invariant === 'K13')).toEqual([]);
});

/** Deletes a pod by force whose container ignores SIGTERM, so that its volume stays mounted while the next pod starts on another node. */
function moveVolume(bug?: Bug) {
  const { addons } = NAMED_CLUSTERS.small;
  const cluster = testCluster({ ...NAMED_CLUSTERS.small, workers: 2, addons: { ...addons, longhorn: true } });
  bug?.(cluster.world);
  cluster.run(50);
  const metadata = { name: 'data', namespace: 'default' };
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  cluster.create({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec: claim });
  const run = (name: string, nodeName: string) => {
    const volumeMounts = [{ name: 'data', mountPath: '/data' }];
    const container = { name: 'main', image: 'busybox', command: ['sleep', '100000'], volumeMounts };
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
    cluster.create({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, namespace: 'default' },
      spec: { nodeName, terminationGracePeriodSeconds: 10, containers: [container], volumes },
    });
  };
  run('first', 'node-1');
  cluster.run(20);
  run('second', 'node-2');
  cluster.ask('DELETE', '/api/v1/namespaces/default/pods/first', { gracePeriodSeconds: 0 });
  const violated = new Set<string>();
  for (let seconds = 0; seconds < 40; seconds++) {
    cluster.run(1);
    for (const { invariant } of checkMoment(cluster.world.kernel.state)) violated.add(invariant);
  }
  return { violated: [...violated], phase: cluster.pod('second')?.status?.phase };
}

it('K18 detects a volume that is mounted on two nodes', () => {
  expect(moveVolume()).toEqual({ violated: [], phase: 'Running' });
  expect(moveVolume(neverUnmounts).violated).toEqual(['K18']);
});

it('K21 and K23 detect a kubelet and a kernel that allocate more than their node has', () => {
  const cluster = testCluster({ ...NAMED_CLUSTERS.single, workers: 1 });
  const violated = () => checkQuiet(cluster.world.kernel).map(({ invariant }) => invariant);
  const run = (name: string) => {
    const containers = [{ name: 'main', image: 'nginx:1.27', resources: { requests: { cpu: '500m' } } }];
    cluster.create({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers } });
    cluster.run(10);
  };
  run('first');
  expect(violated()).not.toContain('K21');
  allocatesTooMuch(cluster.world);
  run('second');
  expect(violated()).toContain('K21');
  const hog = (name: string) => {
    const containers = [{ name, image: 'polinux/stress', command: ['stress', '--vm', '1', '--vm-bytes', '12G'] }];
    cluster.create({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { restartPolicy: 'Never', containers } });
    // The kubelet's next round would evict it.
    cluster.run(3);
    return checkMoment(cluster.world.kernel.state).map(({ invariant }) => invariant);
  };
  expect(hog('killed')).toEqual([]);
  overcommits(cluster.world);
  expect(hog('spared')).toEqual(['K23']);
});

it("L4 counts Calico's bird as part of the container that started it", () => {
  const { single } = NAMED_CLUSTERS;
  const { kernel } = testCluster({ ...single, network: 'none', addons: { ...single.addons, calico: true } }).world;
  expect([...kernel.state.processes.keys()].filter((id) => id.endsWith('/bird'))).toHaveLength(2);
  expect(checkQuiet(kernel).filter(({ invariant }) => invariant === 'L4')).toEqual([]);
});
