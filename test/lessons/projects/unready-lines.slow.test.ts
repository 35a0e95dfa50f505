/** A failed trial names the line that keeps a pod unready, or no line. In each manifest, `#!` marks the right one. */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import type { PlacedText } from '../../../src/lessons/format/lesson/project.ts';
import { loadLessons } from '../../../src/lessons/format/load/load.ts';
import { tryStages } from '../../../src/lessons/projects/try-stages.ts';
import { oneIn, sweep } from '../../support/sweep.ts';

const folder = fileURLToPath(new URL('../../../lessons-content/projects/01-my-cafe', import.meta.url));
const lesson = loadLessons(nodeFiles, [folder]).lessons[0]!;
const { id, solution } = lesson.project!.stages[0]!;

const CAFE = 'name: cafe, image: "ghcr.io/stefanprodan/podinfo:6.14.1"';
const WEB = 'name: web, image: "nginx:1.27"';
const BOX = 'name: box, image: busybox';
const SLEEPS = `${BOX}, command: [sleep, "999"]`;
const SETTINGS = '---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {a: b}}\n';

const workload = (podSpec: string, name = 'cafe', kind = 'Deployment', more = '') =>
  `{apiVersion: apps/v1, kind: ${kind}, metadata: {name: ${name}}, spec: {${more} selector: {matchLabels: {app: ${name}}},
  template: {metadata: {labels: {app: ${name}}}, spec: {
  ${podSpec.replaceAll('#!', '#!\n  ').replaceAll('⏎', '\n  ')}}}}}\n`;
/** Puts a field on a marked line of its own. */
const bad = (field: string) => `⏎${field} #!`;
const beside = (container: string, more = '') => workload(`containers: [{${CAFE}}, ⏎{${container}}], ${more}`);
const before = (container: string) => workload(`containers: [{${CAFE}}], ⏎initContainers: [{${container}}]`);
const alone = (fields: string, more = '') => workload(`containers: [{${CAFE}, ${fields}}], ${more}`);
const MOUNTS = 'volumeMounts: [{name: a, mountPath: /a}, {name: b, mountPath: /b}]';
const secondVolume = (source: string) =>
  alone(MOUNTS, `volumes: [{name: a, configMap: {name: settings}}, {name: b, ${source}}]`) + SETTINGS;

async function detailOf(manifest: string): Promise<PlacedText> {
  for await (const news of tryStages(lesson, { ...solution, 'cafe.yaml': manifest }, { stages: [id], seed: 1 }))
    if (news.kind === 'result') return news.result.detail;
  throw new Error('no result');
}

const faults: [string, string, RegExp][] = [
  ['the image of an init container', before(`name: wait, ${bad('image: busybx')}`), /no image busybx\./],
  ['an image that its registry denies', beside(`name: b, ${bad('image: ghcr.io/stefanprodan/podinf')}`), /403/],
  ['an image name that is invalid', beside(`name: web, ${bad('image: NGINX')}`), /InvalidImageName/],
  ['an image that may not be pulled', beside(`${WEB}, ${bad('imagePullPolicy: Never')}`), /NeverPull/],
  [
    "a sidecar's startup probe",
    before(`${WEB}, restartPolicy: Always, startupProbe: {httpGet: {port: 80, ${bad('path: /healthz')}}}`),
    /container web.*asks for \/healthz,/s,
  ],
  [
    "a probe that reaches another container's port",
    beside(`${WEB}, readinessProbe: {httpGet: {path: /index.html, ${bad('port: 9898')}}}`),
    /listens on 80\./,
  ],
  ['a port name', beside(`${WEB}, readinessProbe: {tcpSocket: {${bad('port: http')}}}`), /Readiness probe errored/],
  [
    'a liveness probe that has stopped its container',
    beside(
      `${WEB}, ports: [{containerPort: 80}], livenessProbe: {periodSeconds: 1, tcpSocket: {${bad('port: 81')}}}, readinessProbe: {initialDelaySeconds: 20, tcpSocket: {port: 80}}`,
    ),
    /Liveness probe failed/,
  ],
  ["a probe's command", beside(`${SLEEPS}, readinessProbe: {exec: {${bad('command: [cat, /ok]')}}}`), /No such file/],
  ["a probe's delay", alone(`readinessProbe: {tcpSocket: {port: 9898}, ${bad('initialDelaySeconds: 300')}}`), /300 s/],
  [
    'the request of a second container',
    workload(
      `containers: [{${CAFE}, resources: {requests: {cpu: 100m}}}, {${WEB}, resources: {requests: {${bad('cpu: 100')}}}}]`,
    ),
    /Insufficient cpu/,
  ],
  [
    'a limit that is also the request',
    before(`${BOX}, resources: {limits: {${bad('memory: 0.5Ti')}}}`),
    /Insufficient/,
  ],
  [
    'the memory limit of a third container',
    workload(
      `containers: [{${CAFE}, resources: {limits: {memory: 128Mi}}}, {${WEB}}, {${BOX}, command: [tail, /dev/zero], resources: {limits: {${bad('memory: 16Mi')}}}}]`,
    ),
    /OOMKilled.*16Mi/s,
  ],
  ['a program that is missing', beside(`${BOX}, ${bad('command: [bash]')}`), /bash/],
  ['a script with a typo', before(`${BOX}, command: [sh, -c], ${bad('args: [ecoh hi]')}`), /ecoh: not found/],
  ['a script that always fails', before(`${BOX}, ${bad('command: [sh, -c, "echo no; exit 3"]')}`), /log: no$/],
  ['a command that ends', beside(`${BOX}, ${bad('command: [echo, hi]')}`), /container box/],
  ['an unknown flag', alone(`command: [./podinfo, --level=info, ${bad('--prot=9898')}]`), /cafe/],
  ['a hook', beside(`${WEB}, lifecycle: {${bad('postStart: {exec: {command: ["false"]}}')}}`), /PostStart/],
  [
    'a key',
    before(
      `${BOX}, env: [{name: A, valueFrom: {configMapKeyRef: {name: settings, key: a}}}, {name: B, valueFrom: {configMapKeyRef: {name: settings, ${bad('key: b')}}}}]`,
    ) + SETTINGS,
    /find key b/,
  ],
  [
    'the reference that is not optional',
    beside(`${WEB}, envFrom: [{configMapRef: {name: x, optional: true}}, {configMapRef: {${bad('name: x')}}}]`) +
      SETTINGS,
    /your ConfigMap: settings/,
  ],
  ['a second volume', secondVolume(`configMap: {${bad('name: setings')}}`), /FailedMount/],
  ["a volume's key", secondVolume(`configMap: {name: settings, items: [{path: p, ${bad('key: z')}}]}`), /key: z/],
  [
    'a volume of a StatefulSet, whose pods get their claims first',
    workload(
      `containers: [{${CAFE}, ${MOUNTS}}], volumes: [{name: b, configMap: {${bad('name: x')}}}]`,
      'cafe',
      'StatefulSet',
      'volumeClaimTemplates: [{metadata: {name: a}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}],',
    ) + SETTINGS,
    /FailedMount/,
  ],
  [
    'a directory over a file',
    beside(
      `${WEB}, volumeMounts: [{name: a, ${bad('mountPath: /etc/nginx/nginx.conf')}}]`,
      'volumes: [{name: a, emptyDir: {}}]',
    ),
    /container web/,
  ],
  [
    "the pod's runAsNonRoot",
    workload(`containers: [{${WEB}}], securityContext: {${bad('runAsNonRoot: true')}}`),
    /root/,
  ],
  [
    'the read-only root of the container that writes',
    workload(
      `containers: [{${CAFE}, securityContext: {readOnlyRootFilesystem: true}}, {${WEB}, securityContext: {${bad('readOnlyRootFilesystem: true')}}}]`,
    ),
    /Read-only/,
  ],
  ['a user without rights', beside(`${WEB}, securityContext: {${bad('runAsUser: 1000')}}`), /Permission denied/],
  ['a node label', alone('', `nodeSelector: {kubernetes.io/os: linux, ${bad('example.com/disk: ssd')}}`), /selector/],
  ['a selector of tainted nodes', alone('', bad('nodeSelector: {node-role.kubernetes.io/control-plane: ""}')), /taint/],
  [
    'a read-only mount',
    beside(
      `${BOX}, command: [touch, /a/b], volumeMounts: [{name: a, mountPath: /a, ${bad('readOnly: true')}}]`,
      'volumes: [{name: a, emptyDir: {}}]',
    ),
    /Read-only/,
  ],
  [
    'the mode of a script',
    beside(
      `${BOX}, command: [/a/a], volumeMounts: [{name: a, mountPath: /a}]`,
      `volumes: [{name: a, configMap: {name: settings, ${bad('defaultMode: 420')}}}]`,
    ) + SETTINGS,
    /permission denied/,
  ],
  [
    "the port in a probe's command",
    beside(`name: cache, image: redis, readinessProbe: {exec: {${bad('command: [redis-cli, -p, "6380", ping]')}}}`),
    /6380/,
  ],
  ['a scheduler', alone('', bad('schedulerName: mine')), /Pending/],
  ['a readiness gate', alone('', `readinessGates: [{${bad('conditionType: a.b/c')}}]`), /READY 1\/1/],
  [
    'the container that cannot run, before the probe that misses it',
    workload(`containers: [{${CAFE}, readinessProbe: {tcpSocket: {port: 80}}}, {name: web, ${bad('image: ngimx')}}]`),
    /no image ngimx/,
  ],
  [
    'the workload with a known fault, before the one that misses it',
    `${before(`${BOX}, command: [sh, -c, "nc -z db 80 || exit 1"]`)}---\n${workload(`containers: [{name: db, ${bad('image: ngimx')}}]`, 'db')}`,
    /deployment\/db/,
  ],
  ['no line for a program that gives up', beside('name: db, image: "postgres:16"'), /container db.*Last line/s],
  ['no line for an init container that never ends', before(SLEEPS), /waits for its init container box/],
  [
    'no line for a probe of a server that is not there',
    beside(`${SLEEPS}, readinessProbe: {tcpSocket: {port: 81}}`),
    /refused/,
  ],
  [
    'no line for requests that are too large only together',
    workload(
      `containers: [${['a', 'b', 'c'].map((name) => `{name: ${name}, image: nginx, resources: {requests: {cpu: 1900m}}}`)}]`,
    ),
    /Insufficient cpu/,
  ],
  ['no line for pods that admission refuses', alone('', 'serviceAccountName: nobody'), /has no pods/],
];

test.each(sweep(faults, oneIn(10)))('a trial names %s', async (_, manifest, said) => {
  const { en, place } = await detailOf(manifest);
  const marked = manifest.split('\n').findIndex((line) => line.endsWith('#!')) + 1;
  expect(place?.line ?? 0, en).toBe(marked);
  expect(en).toMatch(said);
});
