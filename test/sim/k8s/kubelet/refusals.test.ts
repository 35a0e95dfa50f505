/** Pods that the kubelet refuses or fails, and requests that it denies. The texts are those in the source of v1.36. */
import { beforeAll, expect, it } from 'vitest';
import { simplePod, testCluster } from './cluster.ts';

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
const limited = (size: string) => ({ resources: { limits: { 'ephemeral-storage': size } } });

// biome-ignore format: one line for each case
const CASES: readonly (readonly [name: string, container: object, spec: object, message: string])[] = [
  ['upper', { image: 'Nginx' }, {}, 'repository name (library/Nginx) must be lowercase'],
  ['path', { image: 'a//b' }, {}, 'invalid reference format'],
  ['tag', { image: 'nginx:-1' }, {}, 'invalid reference format'],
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

beforeAll(() => {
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
  ['GET', 'pods/other', 404, '404 page not found'],
  ['GET', 'runningpods/other', 404, '404 page not found'],
  ['GET', 'logs/nothing', 404, '404 page not found'],
  ['GET', 'logs/syslog', 501, 'not simulated: kubelet /logs/syslog'],
  ['GET', 'debug/pprof', 501, 'not simulated: kubelet /debug/pprof'],
] as const)('answers %s /%s with %d', (method, path, status, text) => {
  const answer = cluster.ask(method, `/api/v1/nodes/node-1/proxy/${path}`);
  expect(answer).toMatchObject({ status, body: expect.stringContaining(text) });
});
