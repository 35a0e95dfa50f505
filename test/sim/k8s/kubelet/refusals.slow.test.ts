/** Pods that the kubelet refuses or fails, and requests that it denies. The texts are those in the source of v1.36. */
import { beforeAll, expect, it } from 'vitest';
import { text as textAt } from '../../../../src/sim/lib/fields.ts';
import { journal } from '../../../../src/sim/linux/systemd/systemd-units.ts';
import { simplePod, type TestCluster, testCluster } from './cluster.ts';

const cluster = testCluster();
const shell = (script: string) => ({ image: 'busybox:1.36', command: ['sh', '-c', script] });
const IDLE = shell('sleep 9999');
const USES = { ...IDLE, volumeMounts: [{ name: 'v', mountPath: '/v' }] };
const volume = (source: object) => ({ volumes: [{ name: 'v', ...source }] });
const digest = (text: string) => ({ image: `nginx@${text}` });
const fromFile = (key: string) => ({
  ...IDLE,
  env: [{ name: 'X', valueFrom: { fileKeyRef: { volumeName: 'v', path: 'e', key } } }],
});
const writes = (text: string) => ({
  ...volume({ emptyDir: {} }),
  initContainers: [{ name: 'i', ...USES, ...shell(`echo "${text}" > /v/e`) }],
});
const hook = (postStart: object) => ({ ...IDLE, lifecycle: { postStart } });
const claimed = (claimName: string) => volume({ persistentVolumeClaim: { claimName } });
const AGNHOST = 'registry.k8s.io/e2e-test-images/agnhost:2.63.0';
const redirects = (count: number): string =>
  count === 0 ? '/' : `/redirect?location=${encodeURIComponent(redirects(count - 1))}`;
const limited = (size: string) => ({ resources: { limits: { 'ephemeral-storage': size } } });

// biome-ignore format: one line for each case
const CASES: readonly (readonly [name: string, container: object, spec: object, message: string])[] = [
  ['upper', { image: 'Nginx' }, {}, 'repository name (library/Nginx) must be lowercase'],
  ['path', { image: 'a//b' }, {}, 'invalid reference format'],
  ['tag', { image: 'nginx:-1' }, {}, 'invalid reference format'],
  ['upper-path', { image: 'team/Nginx' }, {}, 'repository name (team/Nginx) must be lowercase'],
  ['unmounted', fromFile('A'), volume({ emptyDir: {} }), 'cannot find the volume \\"v\\" referenced by FileKeyRef'],
  ['no-file', { ...USES, ...fromFile('A') }, volume({ emptyDir: {} }), "couldn't parse env file"],
  ['no-secret', { ...IDLE, envFrom: [{ secretRef: { name: 'gone' } }] }, {}, 'secret \\"gone\\" not found'],
  ['device', { ...IDLE, volumeDevices: [{ name: 'v', devicePath: '/dev/v' }] }, claimed('files'), 'volume v has volumeMode Filesystem, but is specified in volumeDevices'],
  ['mounted', USES, claimed('block'), 'volume v has volumeMode Block, but is specified in volumeMounts'],
  ['block', { ...IDLE, volumeDevices: [{ name: 'v', devicePath: '/dev/v' }] }, claimed('block'), 'not simulated: volumes of mode Block'],
  ['unbound', USES, claimed('unbound'), 'error processing PVC default/unbound: PVC is not bound'],
  ['deleted', USES, claimed('deleted'), 'error processing PVC default/deleted: PVC is being deleted'],
  ['redirected', { image: AGNHOST, args: ['netexec'], readinessProbe: { httpGet: { port: 8080, path: redirects(11) }, periodSeconds: 5 } }, {}, 'stopped after 10 redirects'],
  ['not-http', { image: 'redis:7', readinessProbe: { httpGet: { port: 6379 }, periodSeconds: 5 } }, {}, 'malformed HTTP response'],
  ['algorithm', digest(`md5:${'a'.repeat(32)}`), {}, 'unsupported digest algorithm'],
  ['length', digest(`sha256:${'a'.repeat(40)}`), {}, 'invalid checksum digest length'],
  ['hex', digest(`sha256:${'A'.repeat(64)}`), {}, 'invalid checksum digest format'],
  ['unquoted', fromFile('A'), writes('A=1'), "couldn't parse env file"],
  ['key', USES, volume({ configMap: { name: 'kube-root-ca.crt', items: [{ key: 'k', path: 'k' }] } }), 'configmap references non-existent config key: k'],
  ['ghost', USES, volume({ downwardAPI: { items: [{ path: 'c', resourceFieldRef: { containerName: 'ghost', resource: 'limits.cpu' } }] } }), 'container ghost not found'],
  ['iscsi', USES, volume({ iscsi: { targetPortal: 'a', iqn: 'iqn.2001-04.com.example:a', lun: 0 } }), 'not simulated: volumes of type iscsi'],
  ['inline', USES, volume({ csi: { driver: 'none.example.com' } }), 'mounter.SetUpAt failed to get CSI client: driver name none.example.com not found'],
  ['port', hook({ httpGet: { port: 'web' } }), {}, 'FailedPostStartHook'],
  ['tcp', hook({ tcpSocket: { port: 80 } }), {}, 'FailedPostStartHook'],
  ['gated', IDLE, { readinessGates: [{ conditionType: 'example.com/up' }] }, 'the status of pod readiness gate \\"example.com/up\\" is not \\"True\\", but False'],
  ['writer', { ...shell('head -c 2000000 /dev/zero > /f; sleep 999'), ...limited('1Mi') }, { initContainers: [{ name: 'i', ...shell('true'), ...limited('1Gi') }] }, 'Container main exceeded its local ephemeral storage limit \\"1Mi\\"'],
];

const CLAIMS = '/api/v1/namespaces/default/persistentvolumeclaims';

/** Creates a claim, and its volume if it has a mode. */
function createClaim(name: string, volumeMode?: string): void {
  const [size, shared] = [{ storage: '1Gi' }, { accessModes: ['ReadWriteOnce'], storageClassName: '', volumeMode }];
  const metadata = { name, finalizers: ['example.com/hold'] };
  const spec = { ...shared, capacity: size, hostPath: { path: `/${name}` } };
  if (volumeMode !== undefined) cluster.ask('POST', '/api/v1/persistentvolumes', { metadata, spec });
  cluster.ask('POST', CLAIMS, { metadata, spec: { ...shared, volumeName: name, resources: { requests: size } } });
}

beforeAll(() => {
  createClaim('files', 'Filesystem');
  createClaim('block', 'Block');
  createClaim('deleted', 'Filesystem');
  createClaim('unbound');
  cluster.run(2);
  cluster.ask('DELETE', `${CLAIMS}/deleted`);
  cluster.run(1);
  for (const [name, container, spec] of CASES)
    cluster.create(simplePod(name, container, { nodeName: 'node-1', ...spec }));
  const status = { conditions: [{ type: 'example.com/up', status: 'False' }] };
  cluster.ask(
    'PATCH',
    '/api/v1/namespaces/default/pods/gated/status',
    { status },
    'application/strategic-merge-patch+json',
  );
  cluster.run(35);
});

it.each(CASES)('reports the problem of the pod %s', (name, _container, _spec, message) => {
  expect(JSON.stringify([cluster.pod(name)?.status, cluster.events(name)])).toContain(message);
});

it('rejects a pod with the label of another operating system', () => {
  const metadata = { name: 'labelled', labels: { 'kubernetes.io/os': 'windows' } };
  cluster.create({ ...simplePod('', IDLE, { nodeName: 'node-1' }), metadata });
  cluster.run(1);
  expect(cluster.pod('labelled')?.status?.reason).toBe('PodOSSelectorNodeLabelDoesNotMatch');
});

// biome-ignore format: one line for each case
it.each([
  ['GET', 'containerLogs/default/gated/other', 404, 'container "other" not found in pod "gated"'],
  ['POST', 'run/default/upper/main?cmd=ls', 500, 'container not found ("main")'],
  ['POST', 'run/default/gated/main?cmd=false', 500, "command 'false' exited with 1"],
  ['GET', 'containerLogs/default/labelled/main', 400, 'container "main" in pod "labelled" is not available'],
  ['GET', 'pods/other', 404, '404 page not found'],
  ['GET', 'runningpods/other', 404, '404 page not found'],
  ['GET', 'logs/nothing', 404, '404 page not found'],
  ['GET', 'logs/syslog', 501, 'not simulated: kubelet /logs/syslog'],
  ['GET', 'debug/pprof', 501, 'not simulated: kubelet /debug/pprof'],
] as const)('answers %s /%s with %d', (method, path, status, text) => {
  const answer = cluster.ask(method, `/api/v1/nodes/node-1/proxy/${path}`);
  expect(answer.status).toBe(status);
  expect(typeof answer.body === 'string' ? answer.body : textAt(answer.body, 'message')).toContain(text);
});

it.each([
  ['exec?command=ls&stdout=true', 'container not found ("main")'],
  ['attach?stdout=true', 'container main not found in pod upper_default'],
])('refuses %s if the container does not run', (path, text) => {
  const answer = cluster.ask('POST', `/api/v1/namespaces/default/pods/upper/${path}`, {});
  expect([answer.status, textAt(answer.body, 'message')]).toEqual([500, expect.stringContaining(text)]);
});

it('cannot start an ephemeral container whose target has not started', () => {
  const spec = { ephemeralContainers: [{ name: 'debug', ...IDLE, targetContainerName: 'main' }] };
  const path = '/api/v1/namespaces/default/pods/upper/ephemeralcontainers';
  cluster.ask('PATCH', path, { spec }, 'application/merge-patch+json');
  cluster.run(5);
  expect(JSON.stringify(cluster.pod('upper')?.status)).toContain('unable to find target container main');
});

/** A cluster whose kubelet on node-1 has restarted with these flags and files. */
function restarted(flags: string, files: Readonly<Record<string, string>> = {}): TestCluster {
  const own = testCluster();
  for (const [path, content] of Object.entries({ ...files, '/etc/default/kubelet': `KUBELET_EXTRA_ARGS=${flags}\n` }))
    own.world.inject({ type: 'write-file', host: 'node-1', path, content });
  own.world.inject({ type: 'signal', process: 'node-1/kubelet', signal: 'SIGKILL' });
  own.run(15);
  return own;
}

const logOf = ({ world }: TestCluster) =>
  journal(world.kernel, 'node-1', 'kubelet')
    .map(({ text }) => text)
    .join('\n');

// biome-ignore format: one line for each case
it.each([
  ['--node-ip=127.0.0.1', "failed to validate nodeIP: nodeIP can't be loopback address"],
  ['--node-ip=192.168.56.21,fd00::9', 'failed to validate secondaryNodeIP: node IP:'],
  ['--client-ca-file=/none', 'failed to construct kubelet dependencies: unable to load client CA file /none'],
  ['--port=10256', 'listen tcp 0.0.0.0:10256: bind: address already in use'],
  ['--manifest-url=https://pods.invalid', 'not simulated: https://pods.invalid'],
])('logs its problem with %s', (flags, text) => {
  expect(logOf(restarted(flags))).toContain(text);
});

it('follows its settings for DNS, system logs and the collection of images', () => {
  const config = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nenableSystemLogHandler: false';
  const flags = '--config-dir=/more --resolv-conf=/none --image-gc-high-threshold=1 --image-gc-low-threshold=0';
  const own = restarted(flags, { '/more/logs.conf': config });
  own.create(simplePod('p', IDLE, { nodeName: 'node-1' }));
  own.run(330);
  expect(own.events('p').join()).toContain('open /none: no such file or directory');
  expect(own.events('node-1').join()).toContain('FreeDiskSpaceFailed: Insufficient free disk space');
  expect(own.ask('GET', '/api/v1/nodes/node-1/proxy/logs/')).toMatchObject({ status: 405 });
});

it("rejects an allowed sysctl of the host's IPC namespace", () => {
  const own = restarted('--allowed-unsafe-sysctls=kernel.msg*');
  const securityContext = { sysctls: [{ name: 'kernel.msg_next_id', value: '1' }] };
  own.create(simplePod('p', IDLE, { nodeName: 'node-1', hostIPC: true, securityContext }));
  own.run(1);
  expect(own.pod('p')?.status?.message).toContain('"kernel.msg_next_id" not allowed with host IPC enabled');
});

it('uses a kubeconfig without credentials if it has no bootstrap kubeconfig', () => {
  const kubeconfig = {
    clusters: [{ name: 'c', cluster: { server: 'https://192.168.56.11:6443', 'insecure-skip-tls-verify': true } }],
    contexts: [{ name: 'c', context: { cluster: 'c' } }],
    'current-context': 'c',
  };
  const own = restarted('--bootstrap-kubeconfig= --kubeconfig=/anonymous', {
    '/anonymous': JSON.stringify(kubeconfig),
  });
  expect(logOf(own)).toContain('system:anonymous');
  // It may not ask who has access to it.
  expect(own.ask('GET', '/api/v1/nodes/node-1/proxy/pods')).toMatchObject({
    status: 500,
    body: expect.stringMatching(
      /^Authorization error \(user=kube-apiserver-kubelet-client, verb=get, resource=nodes, /,
    ),
  });
});
