/** What the kubelet reports when its runtime, its disk or the API server fails. The texts are those in the source of v1.36. */
import { describe, expect, it } from 'vitest';
import type { KubeletMemory } from '../../../../src/sim/k8s/kubelet/memory.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { journal } from '../../../../src/sim/linux/systemd/systemd-units.ts';
import { simplePod, type TestCluster, testCluster } from './cluster.ts';

const DEFAULT = '/api/v1/namespaces/default';
const STRATEGIC = 'application/strategic-merge-patch+json';
const IDLE = { image: 'busybox:1.36', command: ['sleep', '9999'] };
const MOUNTS = { volumeMounts: [{ name: 'v', mountPath: '/v' }] };
const CLAIMED = { volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }] };
const limited = (memory: string, cpu: string) => ({
  resources: { limits: { memory, cpu }, requests: { cpu: '10m', memory: '1Mi' } },
});

function start(cluster: TestCluster, container: object = {}, spec: object = {}): TestCluster {
  cluster.create(simplePod('p', { ...IDLE, ...container }, { nodeName: 'node-1', ...spec }));
  cluster.run(8);
  return cluster;
}

const eventsOf = (cluster: TestCluster) => cluster.events('p').join('\n');
const logOf = ({ world }: TestCluster) =>
  journal(world.kernel, 'node-1', 'kubelet')
    .map(({ text }) => text)
    .join('\n');

function systemctl(cluster: TestCluster, verb: 'start' | 'stop' | 'restart', unit: string): void {
  cluster.world.inject({ type: 'unit', host: 'node-1', verb, unit });
  cluster.run(1);
}

function write({ world }: TestCluster, path: string, content: string): void {
  world.inject({ type: 'write-file', host: 'node-1', path, content });
}

function stopStaticPod({ world }: TestCluster, name: string): void {
  world.inject({ type: 'remove-file', host: 'cp-1', path: `/etc/kubernetes/manifests/${name}.yaml` });
}

/** A cluster with the claim `data`, whose volume has this source. */
function withClaim(source?: object): TestCluster {
  const cluster = testCluster();
  const [size, shared] = [{ storage: '1Gi' }, { accessModes: ['ReadWriteOnce'], storageClassName: '' }];
  const metadata = { name: 'data' };
  if (source !== undefined)
    cluster.ask('POST', '/api/v1/persistentvolumes', { metadata, spec: { ...shared, capacity: size, ...source } });
  const spec = { ...shared, volumeName: 'data', resources: { requests: size } };
  cluster.ask('POST', `${DEFAULT}/persistentvolumeclaims`, { metadata, spec });
  cluster.run(2);
  return cluster;
}

it('a kubelet that has not listed the Services says why it does not replace a container', () => {
  const cluster = start(testCluster(), { command: ['sleep', '20'] });
  const { informers } = cluster.world.kernel.state.processes.get('node-1/kubelet')!.memory as KubeletMemory;
  const status = () => cluster.pod('p')?.status?.containerStatuses?.[0];
  informers.services.synced = false;
  cluster.run(30);
  expect(status()?.state?.waiting).toEqual({
    reason: 'CreateContainerConfigError',
    message: 'services have not yet been read at least once, cannot construct envvars',
  });
  informers.services.synced = true;
  cluster.run(16);
  expect(status()).toMatchObject({ ready: true, restartCount: 1 });
});

describe('without its runtime, the kubelet', () => {
  it.each([
    ['64Mi', '100m', 'unable to read memory usage for pod "p_default('],
    ['128Mi', '200m', 'rpc error: code = Unavailable'],
  ])('fails a resize to %s and %s', (memory, cpu, message) => {
    const cluster = start(testCluster(), limited('128Mi', '100m'));
    systemctl(cluster, 'stop', 'containerd');
    const spec = { containers: [{ name: 'main', ...limited(memory, cpu) }] };
    cluster.ask('PATCH', `${DEFAULT}/pods/p/resize`, { spec }, STRATEGIC);
    cluster.run(2);
    expect(cluster.pod('p')?.status?.conditions).toContainEqual(
      expect.objectContaining({
        type: 'PodResizeInProgress',
        reason: 'Error',
        message: expect.stringContaining(message),
      }),
    );
  });

  it('is not ready before the first status has arrived', () => {
    const cluster = testCluster();
    const { world } = cluster;
    systemctl(cluster, 'stop', 'kubelet');
    // The registration would wait for the status.
    write(cluster, '/etc/default/kubelet', 'KUBELET_EXTRA_ARGS=--register-node=false\n');
    world.inject({ type: 'unit', host: 'node-1', verb: 'start', unit: 'kubelet' });
    world.runUntil(world.now + SECOND, () => world.kernel.state.processes.get('node-1/kubelet')?.state === 'running');
    world.inject({ type: 'signal', process: 'node-1/containerd', signal: 'SIGSTOP' });
    cluster.run(15);
    expect(cluster.ready('node-1')).toContain('container runtime status check may not have completed yet');
    world.inject({ type: 'signal', process: 'node-1/containerd', signal: 'SIGCONT' });
    cluster.run(70);
    expect(cluster.ready('node-1')).toContain('True KubeletReady');
  });

  it('cannot stop a sandbox, and tries again', () => {
    const cluster = start(testCluster(), { imagePullPolicy: 'Never' });
    systemctl(cluster, 'stop', 'containerd');
    cluster.ask('DELETE', `${DEFAULT}/pods/p`);
    cluster.run(5);
    expect(eventsOf(cluster)).toMatch(/FailedKillPod: error killing pod: failed to "KillPodSandbox" .* Unavailable/);
    systemctl(cluster, 'start', 'containerd');
    cluster.run(30);
    expect(cluster.pod('p')).toBeUndefined();
  });
});

describe('the kubelet cannot mount', () => {
  it('a token whose account is gone, or whose API server is', () => {
    const cluster = testCluster();
    systemctl(cluster, 'stop', 'kubelet');
    cluster.create({ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'a' } });
    start(cluster, {}, { serviceAccountName: 'a' }).ask('DELETE', `${DEFAULT}/serviceaccounts/a`);
    systemctl(cluster, 'start', 'kubelet');
    cluster.run(2);
    expect(eventsOf(cluster)).toMatch(/FailedMount: .* : failed to fetch token: serviceaccounts "a" not found/);
    stopStaticPod(cluster, 'kube-apiserver');
    cluster.run(30);
    expect(logOf(cluster)).toMatch(/failed to fetch token: .*connection refused/);
  });

  it('a ConfigMap on a full disk', () => {
    const cluster = testCluster();
    cluster.world.inject({ type: 'fault', fault: { kind: 'disk-full', host: 'node-1' }, heal: false });
    const volumes = [{ name: 'v', configMap: { name: 'kube-root-ca.crt' } }];
    start(cluster, MOUNTS, { volumes, priorityClassName: 'system-node-critical' });
    expect(eventsOf(cluster)).toMatch(/SetUp failed for volume "v" : write \S+ca.crt: no space left on device/);
  });

  it('a claim whose volume is gone', () => {
    const cluster = withClaim({ hostPath: { path: '/data' } });
    // The binder would mark the claim as Lost.
    stopStaticPod(cluster, 'kube-controller-manager');
    cluster.run(5);
    cluster.ask('DELETE', '/api/v1/persistentvolumes/data');
    cluster.ask('PATCH', '/api/v1/persistentvolumes/data', { metadata: { finalizers: null } }, STRATEGIC);
    expect(eventsOf(start(cluster, MOUNTS, CLAIMED))).toContain(
      'error processing PVC default/data: failed to fetch PV data from API server: persistentvolumes "data"',
    );
  });

  it('a volume that is not attached within two minutes', () => {
    const cluster = start(withClaim({ csi: { driver: 'disk.example.com', volumeHandle: 'one' } }), MOUNTS, CLAIMED);
    cluster.run(120);
    expect(logOf(cluster)).toContain(
      'unmounted volumes=[v], unattached volumes=[v], failed to process volumes=[]: context deadline exceeded',
    );
    expect(eventsOf(cluster)).not.toContain('FailedMount');
  });

  it('an unbound claim into an ephemeral container', () => {
    const cluster = start(withClaim(), {}, CLAIMED);
    const spec = { ephemeralContainers: [{ name: 'debug', ...IDLE, ...MOUNTS }] };
    cluster.ask('PATCH', `${DEFAULT}/pods/p/ephemeralcontainers`, { spec }, STRATEGIC);
    cluster.run(5);
    expect(eventsOf(cluster)).toContain('cannot find volume "v" to mount into container "debug"');
  });
});

describe('without an API server, the kubelet', () => {
  function restarted(flags: string): TestCluster {
    const cluster = testCluster();
    write(cluster, '/etc/default/kubelet', `KUBELET_EXTRA_ARGS=${flags}\n`);
    systemctl(cluster, 'restart', 'kubelet');
    return cluster;
  }
  const STANDALONE = '--kubeconfig= --authentication-token-webhook=false --authorization-mode=AlwaysAllow';

  it.each([
    ['--kubeconfig=', 'no client provided, cannot use webhook authentication'],
    ['--kubeconfig= --authentication-token-webhook=false', 'no client provided, cannot use webhook authorization'],
    ['--kubeconfig=/none --bootstrap-kubeconfig=', 'stat /none: no such file or directory'],
  ])('refuses to start with %s', (flags, error) => {
    expect(/"command failed" err="failed to run Kubelet: (.*)/.exec(logOf(restarted(flags)))?.[1]).toContain(error);
  });

  it('ignores the RuntimeClass of a static pod', () => {
    const cluster = restarted(STANDALONE);
    write(cluster, '/etc/kubernetes/manifests/p.yaml', JSON.stringify(simplePod('p', IDLE, { runtimeClassName: 'a' })));
    cluster.run(25);
    expect(JSON.stringify(cluster.ask('GET', '/api/v1/nodes/node-1/proxy/runningpods/').body)).toContain('p-node-1');
  });

  it('authorizes nobody while it waits for its certificate', () => {
    const cluster = testCluster();
    const kubeconfig = {
      clusters: [{ name: 'c', cluster: { server: 'https://192.168.56.11:6443', 'insecure-skip-tls-verify': true } }],
      contexts: [{ name: 'c', context: { cluster: 'c' } }],
      'current-context': 'c',
    };
    write(cluster, '/etc/kubernetes/bootstrap-kubelet.conf', JSON.stringify(kubeconfig));
    cluster.world.inject({ type: 'remove-file', host: 'node-1', path: '/etc/kubernetes/kubelet.conf' });
    systemctl(cluster, 'restart', 'kubelet');
    cluster.run(2);
    expect(cluster.ask('GET', '/api/v1/nodes/node-1/proxy/pods')).toMatchObject({
      status: 500,
      body: 'Authorization error (user=kube-apiserver-kubelet-client, verb=get, resource=nodes, subresource=pods)',
    });
  });
});

it('ends a call that is not HTTP', () => {
  const { world, run } = testCluster();
  const sent = world.inject({ type: 'request', host: 'node-1', address: '127.0.0.1:10248', body: 'PING' });
  const answers: unknown[] = [];
  if (sent.ok && sent.call !== undefined) world.onAnswer(sent.call, (event) => answers.push(event));
  run(1);
  expect(answers).toMatchObject([{ ok: false, error: expect.stringContaining('malformed HTTP request') }]);
});
