import { expect, test } from 'vitest';
import { oneIn, sweep, VARIATION } from '../../support/sweep.ts';
import { apply, core, deployment, podSpec, service } from './mistakes.ts';
import { SLOW, told } from './told.ts';

const script = (text: string) => ({ image: 'busybox', command: ['sh', '-c', text] });
const settings = core('ConfigMap', 'settings', { data: { 'run.sh': '#!/bin/sh\nsleep 9999\n', color: 'red' } });
const mounted = (mountPath: string) => ({ volumeMounts: [{ name: 'files', mountPath }] });
const volume = { volumes: [{ name: 'files', configMap: { name: 'settings' } }] };
const api = apply(deployment({}, {}, 'api'), service({ app: 'api' }, 80, 'api'));

const triedIn = (said: string) => said.split('\n').filter((line) => line.startsWith('Tried'));

const cures = [
  [
    'without readinessProbe.httpGet.host, deployment/web is ready',
    apply(deployment({ readinessProbe: { httpGet: { host: 'localhost', port: 80 } } })),
  ],
  [
    'with volumes[files].configMap.defaultMode: 0755 instead of 0644, deployment/web is ready',
    apply(settings, deployment({ image: 'busybox', command: ['/opt/run.sh'], ...mounted('/opt') }, volume)),
  ],
  [
    'with enableServiceLinks: false, deployment/web is ready',
    `${apply(deployment({ image: 'redis' }, {}, 'redis'))}kubectl expose deployment redis --port 6379; sleep 10
${apply(deployment({ ...script('PORT=$(printenv REDIS_PORT || echo 6379); redis-cli -h redis -p "$PORT" ping && sleep 9999'), image: 'redis' }))}`,
  ],
  [
    'with image: nginx instead of ngnix, pod/web is ready',
    apply(core('Pod', 'web', { spec: podSpec({ image: 'ngnix' }) })),
  ],
  [
    'without suspend, job/once completes',
    apply({
      ...core('Job', 'once', {
        spec: { suspend: true, template: { spec: podSpec(script('true'), { restartPolicy: 'Never' }) } },
      }),
      apiVersion: 'batch/v1',
    }),
  ],
  ['with selector.app: web instead of wbe, service/web works', apply(deployment({}), service({ app: 'wbe' }))],
  [
    'with image: nginx instead of ngnix, statefulset/web is ready',
    apply(service({ app: 'web' }), deployment({ image: 'ngnix' }, {}, 'web', 'StatefulSet')),
  ],
  [
    'with subjects[0].name: app instead of ap in rolebinding/read, deployment/web is ready',
    `kubectl create serviceaccount app; kubectl create role read --verb=list --resource=pods
kubectl create rolebinding read --role=read --serviceaccount=default:ap
${apply(deployment({ ...script('kubectl get pods && sleep 9999'), image: 'bitnami/kubectl' }, { serviceAccountName: 'app' }))}`,
  ],
  [
    'with livenessProbe.tcpSocket.port: 80 and readinessProbe.tcpSocket.port: 80, deployment/web is ready',
    apply(deployment({ livenessProbe: { tcpSocket: { port: 81 } }, readinessProbe: { tcpSocket: { port: 81 } } })),
  ],
  [
    'without command and with args: ["--appendonly","yes"], deployment/web is ready',
    apply(deployment({ image: 'redis', command: ['--appendonly', 'yes'] })),
  ],
  [
    'with resources.limits.cpu: 500m instead of 500, deployment/web is ready',
    apply(deployment({ resources: { limits: { cpu: 500 } } })),
  ],
] as const;

test.each(sweep(cures, oneIn(3)))(
  'finds the cure, and its command works: %s',
  { timeout: SLOW },
  async (cure, mistake) => {
    const said = await told('small', `${mistake}sleep 30`);
    expect(triedIn(said)).toEqual([expect.stringContaining(`Tried in a copy: ${cure} after `)]);
    const [, command] = /^Tried.*\n +\$ (.*)/m.exec(said) ?? [];
    expect(await told('small', `${mistake}sleep 30; ${command}; sleep 60`)).toMatch(/^No fault found/);
  },
);

test('creates a bare pod again, and never prints the value of a Secret', { timeout: SLOW }, async () => {
  const env = [{ name: 'WORD', valueFrom: { secretKeyRef: { name: 'login', key: 'pasword' } } }];
  const objects = [
    core('Secret', 'login', { stringData: { password: 'hunter2' } }),
    core('Pod', 'web', { spec: podSpec({ env }) }),
  ];
  const said = await told('small', `${apply(...objects)}sleep 20`);
  expect(said).toContain('secretKeyRef.key: password instead of pasword, pod/web is ready');
  expect(said).toContain('pod/web must be created again');
  expect(said).not.toContain('hunter2');
});

test('cures the probe of a bare pod', { ...VARIATION, timeout: SLOW }, async () => {
  const spec = podSpec({ readinessProbe: { httpGet: { host: 'localhost', port: 80 } } });
  const said = await told('small', `${apply(core('Pod', 'web', { spec }))}sleep 30`);
  expect(said).toContain('without readinessProbe.httpGet.host, pod/web is ready');
});

test('tries edits for a request', { ...VARIATION, timeout: SLOW }, async () => {
  const mistake = `${apply(deployment({}), service({ app: 'web' }, 8080))}kubectl run client --image=busybox -- sleep 9999`;
  const said = await told('small', `${mistake}; sleep 20`, 'why --from client http://web');
  expect(said).toContain('with ports[0].targetPort: 80 instead of 8080 in service/web, the request works');
});

test.each([
  ['a probe', apply(deployment({ readinessProbe: { exec: { command: ['false'] } } }))],
  [
    'a probe from its program, and aim it at another of the node',
    apply(
      deployment({ ...script('sleep 9999'), readinessProbe: { tcpSocket: { port: 8080 } } }, { hostNetwork: true }),
    ),
  ],
  ['a security measure', apply(deployment({ securityContext: { runAsNonRoot: true } }))],
  ['an init container', apply(deployment({}, { initContainers: [{ name: 'init', ...script('exit 1') }] }))],
  ['a volume', apply(deployment(mounted('/data'), volume))],
  ['the count of restarts', `${apply(deployment(script('sleep 100; exit 1')))}sleep 185;`],
  ['a Service from its application', `${api}${apply(service({ app: 'shop' }, 80, 'shop'))}`],
])('it is no cure to remove %s', { ...VARIATION, timeout: SLOW }, async (_, mistake) => {
  const said = await told('small', `${mistake}sleep 30`);
  expect(said).not.toContain('No fault found');
  expect(said).not.toContain('Tried in a copy:');
});

test('a restart that only erases the record of a failed call is no cure', { ...VARIATION, timeout: SLOW }, async () => {
  const mistake = `${api}sleep 20; kubectl run client --image=busybox -- sh -c 'until test -e /tmp/go; do sleep 1; done; sleep 8; wget -qT1 api:8080; sleep 999'`;
  const said = await told('small', `${mistake}; sleep 10; kubectl exec client -- touch /tmp/go; sleep 15`);
  expect(said).toContain('8080');
  expect(said).not.toContain('Tried in a copy:');
});

test('says how many edits have not helped', { ...VARIATION, timeout: SLOW }, async () => {
  const said = await told('small', `${apply(deployment({ ...script('exit 1'), workingDir: '/tmp' }))}sleep 30`);
  expect(triedIn(said)).toEqual(['Tried 2 small edits in copies; none helped.']);
});

test('tries nothing where the origin is proven', { ...VARIATION, timeout: SLOW }, async () => {
  const said = await told('small', `${api}sleep 20; kubectl set image deployment/api main=ngnix; sleep 30`);
  expect(said).toContain('this is where it began');
  expect(triedIn(said)).toEqual([]);
});
