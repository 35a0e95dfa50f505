import { describe, expect, it } from 'vitest';
import { simplePod, type TestCluster, testCluster } from './cluster.ts';

const PODS = '/api/v1/namespaces/default/pods';
const NODE = '/api/v1/nodes/node-1';
const MERGE = 'application/merge-patch+json';
const onNode = { nodeName: 'node-1' };
const critical = { ...onNode, priorityClassName: 'system-node-critical' };
const slots = (count: number) => ({ resources: { limits: { 'shop.test/slot': count } } });

function withSlots(count: number): TestCluster {
  const cluster = testCluster();
  cluster.ask('PATCH', `${NODE}/status`, { status: { capacity: { 'shop.test/slot': count } } }, MERGE);
  cluster.run(11);
  return cluster;
}

function outcome(cluster: TestCluster, name: string, container: object, spec: object = onNode): string | undefined {
  cluster.create(simplePod(name, container, spec));
  cluster.run(8);
  const { reason, phase } = cluster.pod(name)?.status ?? {};
  return reason ?? phase;
}

describe("the kubelet's admission", () => {
  it('rejects a pod that does not tolerate a NoExecute taint', () => {
    const cluster = testCluster();
    cluster.ask('PATCH', NODE, { spec: { taints: [{ key: 'repair', effect: 'NoExecute' }] } }, MERGE);
    outcome(cluster, 'plain', {});
    expect(cluster.events('plain')).toContain(
      "TaintToleration: Predicate TaintToleration failed: node(s) had taints that the pod didn't tolerate",
    );
    expect(outcome(cluster, 'tolerant', {}, { ...onNode, tolerations: [{ operator: 'Exists' }] })).toBe('Running');
  });

  it('checks in the order of the real one, and knows no other sizes of huge pages', () => {
    const cluster = testCluster();
    const huge = { resources: { requests: { cpu: '900', 'ephemeral-storage': '9Ti' } } };
    const securityContext = { sysctls: [{ name: 'kernel.msgmax', value: '1' }] };
    expect(outcome(cluster, 'a', huge, { ...onNode, securityContext })).toBe('SysctlForbidden');
    expect(outcome(cluster, 'b', huge)).toBe('OutOfcpu');
    const pages = { resources: { limits: { cpu: '1m', 'hugepages-32Mi': '32Mi' } } };
    expect(outcome(cluster, 'c', pages)).toBe('OutOfhugepages-32Mi');
    expect(JSON.stringify(cluster.ask('GET', `${NODE}/proxy/runningpods`).body)).not.toContain('OutOfcpu');
  });

  it('counts a terminating pod until it is deleted by force', () => {
    const cluster = withSlots(1);
    const port = { ports: [{ containerPort: 80, hostPort: 8100 }] };
    const lifecycle = { preStop: { sleep: { seconds: 90 } } };
    outcome(cluster, 'old', { ...slots(1), ...port, lifecycle }, { ...onNode, terminationGracePeriodSeconds: 100 });
    cluster.ask('DELETE', `${PODS}/old`);
    expect(outcome(cluster, 'port', port)).toBe('NodePorts');
    expect(outcome(cluster, 'early', slots(1))).toBe('OutOfshop.test/slot');
    cluster.ask('DELETE', `${PODS}/old?gracePeriodSeconds=0`);
    expect(outcome(cluster, 'late', slots(1))).toBe('Running');
  });

  it('preempts the smallest pod that makes room for a critical one, or rejects that', () => {
    const cluster = withSlots(5);
    outcome(cluster, 'small', slots(1));
    outcome(cluster, 'large', slots(4));
    expect(outcome(cluster, 'greedy', slots(7), critical)).toBe('UnexpectedAdmissionError');
    expect(cluster.pod('greedy')?.status?.message).toContain('reclaim resources: [(res: shop.test/slot, q: 2), ]');
    expect(outcome(cluster, 'agent', slots(3), critical)).toBe('Running');
    expect(cluster.pod('small')?.status?.phase).toBe('Running');
    expect(cluster.pod('large')?.status).toMatchObject({ phase: 'Failed', reason: 'Preempting' });
    expect(cluster.pod('large')?.status?.conditions).toContainEqual(
      expect.objectContaining({ type: 'DisruptionTarget', reason: 'TerminationByKubelet' }),
    );
  });
});

it.each([
  ['HugePages', 'not simulated: huge pages'],
  ['Tape', 'unknown storage medium "Tape"'],
])('mounts no emptyDir of the medium %s', (medium, error) => {
  const cluster = testCluster();
  const volumeMounts = [{ name: 'v', mountPath: '/v' }];
  expect(outcome(cluster, 'p', { volumeMounts }, { volumes: [{ name: 'v', emptyDir: { medium } }] })).toBe('Pending');
  expect(cluster.events('p')).toContainEqual(expect.stringContaining(error));
});

it('reports a recursive read-only mount, and takes no file system as a device', () => {
  const cluster = testCluster();
  const volumeMounts = [{ name: 'v', mountPath: '/v', readOnly: true, recursiveReadOnly: 'IfPossible' }];
  outcome(cluster, 'mounts', { volumeMounts }, { volumes: [{ name: 'v', emptyDir: {} }] });
  expect(JSON.stringify(cluster.pod('mounts')?.status)).toContain('"recursiveReadOnly":"Enabled"');
  const [size, common] = [{ storage: '1Gi' }, { accessModes: ['ReadWriteOnce'], storageClassName: '' }];
  const volume = { ...common, capacity: size, hostPath: { path: '/srv' } };
  cluster.ask('POST', '/api/v1/persistentvolumes', { metadata: { name: 'v' }, spec: volume });
  const spec = { ...common, resources: { requests: size } };
  cluster.create({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'v' }, spec });
  const volumes = [{ name: 'v', persistentVolumeClaim: { claimName: 'v' } }];
  outcome(cluster, 'device', { volumeDevices: [{ name: 'v', devicePath: '/dev/v' }] }, { volumes });
  expect(cluster.events('device').join()).toContain('has volumeMode Filesystem, but is specified in volumeDevices');
});

it('schedules and resizes a pod only where the kubelet declares the feature', () => {
  const cluster = testCluster();
  const declare = (declaredFeatures: unknown) =>
    cluster.ask('PATCH', `${NODE}/status`, { status: { declaredFeatures } }, MERGE);
  const own = (cpu: string) => ({ resources: { requests: { cpu } } });
  const declared = cluster.node('node-1').status?.['declaredFeatures'];
  outcome(cluster, 'sized', {}, own('10m'));
  declare(null);
  const resize = () => cluster.ask('PATCH', `${PODS}/sized/resize`, { spec: own('20m') }, MERGE);
  const restartPolicyRules = [{ action: 'RestartAllContainers', exitCodes: { operator: 'In', values: [3] } }];
  expect(outcome(cluster, 'p', { restartPolicy: 'Never', restartPolicyRules }, {})).toBe('Pending');
  expect(cluster.events('p').join()).toContain("1 node(s) didn't match Pod's required features");
  expect(JSON.stringify(resize().body)).toContain('requires features InPlacePodLevelResourcesVerticalScaling which');
  declare(declared);
  cluster.run(2);
  expect(cluster.pod('p')?.spec.nodeName).toBe('node-1');
  expect(resize().status).toBe(200);
});
