/** All rules are asked, and the deepest finding wins. */
import { describe, expect, test } from 'vitest';
import { deepest } from '../../../src/shell/why/core/deepest.ts';
import { distinct, type Finding, finding } from '../../../src/shell/why/core/finding.ts';
import { objectRef } from '../../../src/sim/diagnosis/refs.ts';
import { apply, core, deployment, podSpec, service } from './mistakes.ts';
import { SLOW, told } from './told.ts';

const unready = (name: string, ...causes: Finding[]) =>
  finding({ kind: 'podNotReady', subject: objectRef('Pod', 'default', name), error: '' }, ...causes);

test('a mechanism wins against a status, and a status against a remark or a past failure', () => {
  const status = unready('web');
  const explained = unready('web', finding({ kind: 'readOnlyRoot', container: 'main' }));
  expect(deepest(undefined, status, explained)).toBe(explained);
  expect(deepest({ ...explained, isRemark: true }, { ...explained, mustRecur: true }, status, unready('db'))).toBe(
    status,
  );
});

test('faults without an input are merged only if they end at the same subject', () => {
  const echo = finding({ kind: 'noReadyPods', subject: objectRef('Service', 'default', 'web') }, unready('web'));
  expect(distinct([unready('web'), echo, unready('db')])).toEqual([unready('web'), unready('db')]);
});

test('faults that end at the same fact about the cluster are merged', () => {
  const faults = ['web', 'db'].map((name) => unready(name, finding({ kind: 'noMetricsApi' })));
  expect(distinct(faults)).toHaveLength(1);
});

const sh = (script: string) => ['sh', '-c', script];
const readyIf = (script: string) => ({ readinessProbe: { exec: { command: sh(script) } } });
const labels = { app: 'web' };
const template = (container: object, pod: object = {}) => ({ metadata: { labels }, spec: podSpec(container, pod) });
const peers = (container: object, podManagementPolicy = 'OrderedReady') =>
  apply(core('Service', 'web', { spec: { clusterIP: 'None', selector: labels } }), {
    ...deployment({}, {}, 'web', 'StatefulSet'),
    spec: {
      replicas: 2,
      serviceName: 'web',
      podManagementPolicy,
      selector: { matchLabels: labels },
      template: template(container),
    },
  });
const withLineBreak = (script: string) =>
  apply(
    core('Secret', 's', { stringData: { OTHER: 'unused\n', FILE: '/etc/hosts\n' } }),
    deployment({ image: 'busybox', command: sh(script), envFrom: [{ secretRef: { name: 's' } }] }),
  );
const storage = { storage: '1Gi' };
const accessModes = ['ReadWriteOnce'];
const term = { labelSelector: { matchLabels: labels }, topologyKey: 'kubernetes.io/hostname' };

describe('why', { timeout: SLOW }, () => {
  test.each([
    ['an oddity that the error shows', withLineBreak('cat "$FILE"'), /─ FILE of pod\S+ ends with a line break/],
    ['another oddity only in passing', withLineBreak('echo "$FILE"; exit 1'), /perhaps unrelated: \w+ of pod/],
    [
      'peers that need each other to be ready',
      peers(
        readyIf('for i in 0 1; do curl -so /dev/null web-$i.web.default.svc.cluster.local || exit 1; done'),
        'Parallel',
      ),
      /web-0 waits for itself, through pod\/web-1.\n.*publishNotReadyAddresses/,
    ],
    ['a pod that needs its successor', peers(readyIf('curl -s web-1.web')), /creates pod\/web-1 only when/],
    [
      'a probe that calls its own Service',
      apply(service(labels), deployment(readyIf('curl -s web'))),
      /waits for itself, through service\/web(?!.*\nservice\/web finds)/s,
    ],
    [
      'a pod that its corrected StatefulSet does not replace',
      `${peers({ image: 'nginx:none' })}sleep 5; kubectl set image statefulset/web main=nginx:1.27\n`,
      /web-0 has an earlier template/,
    ],
    [
      'the anti-affinity of another pod',
      `${apply(deployment({}, { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }, 'db'))}sleep 3\n${apply(deployment({}))}`,
      /podAntiAffinity of pod\/db\S+ keeps pods with app=web away from node-1/,
    ],
    [
      'the claim for which a volume is reserved',
      apply(
        core('PersistentVolume', 'v', {
          spec: {
            accessModes,
            capacity: storage,
            hostPath: { path: '/v' },
            claimRef: { namespace: 'shop', name: 'data' },
          },
        }),
        core('PersistentVolumeClaim', 'data', { spec: { accessModes, resources: { requests: storage } } }),
      ),
      /persistentvolume\/v belongs to the claim shop\/data/,
    ],
    [
      'two budgets for one pod',
      `${apply(deployment({}))}sleep 10; for name in a b; do kubectl create pdb $name --selector=app=web --max-unavailable=1; done
      kubectl drain node-1 --pod-selector=app=web --timeout=5s\n`,
      /more than one budget/,
    ],
  ])('names %s', async (_, script, expected) => {
    expect(await told('single', `${script}sleep 25`)).toMatch(expected);
  });

  test('sees no circle if the probe is wrong', async () => {
    const command = sh('nginx; while true; do curl -sS web; sleep 5; done');
    const web = deployment({ command, readinessProbe: { tcpSocket: { port: 81 } } });
    const said = await told('single', `${apply(service(labels), web)}sleep 25`);
    expect(said).toContain('port 81');
    expect(said).not.toMatch(/waits for itself|none is ready/);
  });

  test('names the refused request of a workload whose pods are ready', async () => {
    const web = deployment({ image: 'bitnami/kubectl', command: sh('while :; do kubectl get pods; sleep 5; done') });
    const said = await told('single', `${apply(web)}sleep 25`, 'why deployment/web');
    expect(said).toContain('system:serviceaccount:default:default');
    expect(said).not.toContain('No fault found');
  });

  test('names the Job whose pod an autoscaler counts', async () => {
    const spec = { template: template({ command: ['true'] }, { restartPolicy: 'Never' }) };
    const job = { apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'migrate' }, spec };
    const script = `${apply(deployment({ resources: { requests: { cpu: '100m' } } }), job)}kubectl autoscale deployment web --max=3; sleep 70`;
    expect(await told('lab', script, 'why hpa/web')).toMatch(/\(app=web\) also matches the pod labels of job\/migrate/);
  });
});
