/** What a failed trial says about the learner's objects. */
import { describe, expect, test } from 'vitest';
import { diagnose, diagnoseLoad } from '../../../src/lessons/projects/diagnosis.ts';
import { sentencesOf, writtenField } from '../../../src/lessons/projects/unready-pod.ts';
import { said } from '../../../src/lessons/projects/words.ts';
import type { KubeObject } from '../../../src/sim/k8s/api/types.ts';
import { objectOf, ownedBy } from '../../support/plain-objects.ts';
import { CRASHED, pod, waiting, worldWith } from '../plain-pods.ts';

const labels = { app: 'web' };
const main = { name: 'main', image: 'nginx' };
const web = (container: object = {}, replicas = 1, name = 'web') =>
  objectOf('Deployment', name, {
    spec: { replicas, template: { metadata: { labels }, spec: { containers: [{ ...main, ...container }] } } },
  });
const replica = (status?: object, container: object = {}, name = 'web-1') =>
  pod(name, { labels, ...ownedBy('Deployment', name.split('-')[0]!) }, status, {
    containers: [{ ...main, ...container }],
  });
const service = (spec: object = {}, name = 'shop') =>
  objectOf('Service', name, { spec: { selector: labels, ports: [{ targetPort: 80 }], ...spec } });
const claim = (phase: string) => objectOf('PersistentVolumeClaim', 'data', { status: { phase } });
const event = (about: KubeObject, type: string, reason: string, lastTimestamp = '1') =>
  objectOf('Event', reason, {
    type,
    reason,
    message: 'why',
    lastTimestamp,
    involvedObject: { kind: about.kind, ...about.metadata },
  });

/** Each object is a file with its place in the list as its name. */
function manifestsOf(written: KubeObject[]) {
  return written.map((each, index) => ({
    file: `${index}`,
    firstLine: 1,
    text: JSON.stringify(each, undefined, 1),
    objects: [each],
  })) as never[];
}

const plain = (text?: string) => text?.replace(/^(\d):\d+: +"(\w+)".*\n/, '$1 $2: ').replaceAll('\n', ' ');

function diagnosis(written: KubeObject[], others: KubeObject[] = [], subject?: string) {
  const world = worldWith([...written, ...others], { ports: { 'web-1': 80 } });
  return plain(diagnose(world, manifestsOf(written), subject)?.en);
}

describe('the diagnosis', () => {
  const NO_IMAGE = waiting('ErrImagePull', 'nginx: not found');
  const secret = { envFrom: [{ secretRef: { name: 'key' } }] };
  const needsSecret = replica(waiting('CreateContainerConfigError', 'secret "key" not found'), secret);
  const set = objectOf('ReplicaSet', 'set', { metadata: ownedBy('Deployment', 'web') });
  const otherSet = objectOf('ReplicaSet', 'other');
  const shows = (status: string, name = 'web-1') => `Pod ${name} of deployment/web shows READY 0/1, STATUS ${status}.`;
  const like = (pattern: RegExp) => expect.stringMatching(pattern);

  test.each<[string, KubeObject[], KubeObject[], unknown]>([
    ['nothing that works', [web(), service(), claim('Bound'), objectOf('ConfigMap', 'a')], [replica()], undefined],
    ['no pod that is starting', [web()], [replica(waiting('ContainerCreating'))], undefined],
    ['no pod whose probe has not run', [web()], [replica({ state: { running: {} } })], undefined],
    ['no pod that the kubelet has not seen', [web()], [{ ...replica({}), spec: { containers: [main] } }], undefined],
    [
      'no pod that has succeeded',
      [web()],
      [{ ...replica(CRASHED), status: { phase: 'Succeeded', containerStatuses: [{ name: 'main', ...CRASHED }] } }],
      undefined,
    ],
    [
      'a pod that cannot start',
      [web()],
      [replica(waiting('ContainerCreating', 'no network'))],
      shows('ContainerCreating'),
    ],
    ['a crash without a line', [web()], [replica(CRASHED)], shows('Error')],
    [
      'the pod with a known mistake',
      [web()],
      [replica(CRASHED), replica(NO_IMAGE, {}, 'web-2')],
      like(/^0 image: Pod web-2 .*no image nginx/),
    ],
    [
      'the workload with a known mistake',
      [web(), web({}, 1, 'db')],
      [replica(CRASHED), replica(NO_IMAGE, {}, 'db-1')],
      like(/^1 image: Pod db-1/),
    ],
    ['the image of a bare pod', [pod('a', {}, NO_IMAGE)], [], like(/^0 image: pod\/a shows READY 0\/1/)],
    [
      'a missing kind',
      [web(secret)],
      [needsSecret],
      'Your files have no Secret, and deployment/web needs one named key.',
    ],
    [
      'a wrong name of a Secret',
      [web(secret), objectOf('Secret', 'other')],
      [needsSecret],
      like(/^0 name: .*your Secret: other\.$/),
    ],
    [
      'a different twin',
      [web(), web({}, 2)],
      [replica()],
      '1 name: This deployment/web replaces the one in 0:1. Keep only one of them.',
    ],
    [
      'a pending claim',
      [claim('Pending')],
      [event(claim(''), 'Normal', 'NoClass')],
      '0 kind: persistentvolumeclaim/data is Pending. Last event: NoClass: why',
    ],
    [
      'no claim that waits for its pod',
      [claim('Pending')],
      [event(claim(''), 'Normal', 'WaitForFirstConsumer')],
      undefined,
    ],
    ['a workload without pods', [web({}, 0)], [pod('other')], '0 replicas: deployment/web has no pods.'],
    [
      'the newest warning of its own ReplicaSets',
      [web()],
      [
        set,
        otherSet,
        event(set, 'Warning', 'A', '1'),
        event(set, 'Warning', 'B', '3'),
        event(web(), 'Warning', 'C', '2'),
        event(set, 'Normal', 'D', '4'),
        event(otherSet, 'Warning', 'E', '5'),
      ],
      'deployment/web has no pods. Last event: B: why',
    ],
    [
      'a wrong selector',
      [web(), service({ selector: { app: 'web', tier: 'a' } })],
      [replica()],
      '1 app: The selector of service/shop matches no pod. The pods of deployment/web have the labels app=web.',
    ],
    [
      'a missing selector',
      [service({ selector: undefined })],
      [replica()],
      '0 spec: The selector of service/shop matches no pod.',
    ],
    [
      'a Service without a workload',
      [web(), service(), service({ selector: { app: 'db' } }, 'db')],
      [replica()],
      'Your files have no Deployment for service/db, which selects pods with app=db.',
    ],
    ['no Service of an external name', [service({ type: 'ExternalName' })], [], undefined],
    [
      'no Service whose pod the trial has deleted',
      [service(), pod('a', { labels }), pod('b')],
      [pod('a', { deletionTimestamp: 'now' })],
      undefined,
    ],
    [
      'a wrong target port',
      [service({ ports: [{ targetPort: 81 }] })],
      [replica()],
      '0 targetPort: service/shop sends requests to port 81, but its pods listen on 80.',
    ],
    [
      'no port that has the right name',
      [service({ ports: [{ targetPort: 81 }, { targetPort: 'http' }] })],
      [
        replica(undefined, {
          ports: [
            { name: 'other', containerPort: 1 },
            { name: 'http', containerPort: 80 },
          ],
        }),
      ],
      undefined,
    ],
    [
      'no port of a headless Service',
      [service({ clusterIP: 'None', ports: [{ targetPort: 81 }] })],
      [replica()],
      undefined,
    ],
    ['no port if the pods do not listen', [service()], [replica(undefined, {}, 'web-2')], undefined],
    [
      'a variable in an argument',
      [web({ args: ['a', '$NAME'] })],
      [replica()],
      like(/^0:\d+: +"\$NAME" \$NAME stays as text.* only \$\(NAME\)/),
    ],
    ['no variable that a shell reads', [web({ command: ['sh', '-c'], args: ['$NAME'] })], [replica()], undefined],
  ])('names %s', (_, written, others, expected) => {
    expect(diagnosis(written, others)).toEqual(expected);
  });

  test.each<[string, KubeObject[], string | undefined]>([
    ['deployment/web', [service(), web()], '1 kind: Your deployment/web begins here.'],
    ['service/shop', [service(), web()], undefined],
    ['service/cafe', [web(), service()], '1 name: This is service/shop, but the trial asks for service/cafe.'],
    [
      'service/other/shop',
      [service()],
      '0 namespace: This is service/default/shop, but the trial asks for service/other/shop.',
    ],
    ['service/cafe', [service(), service({}, 'second')], undefined],
  ])('of a check that asks for %s (%#)', (subject, written, expected) => {
    expect(diagnosis(written, [replica()], subject)).toBe(expected);
  });

  test('finds the line of an item in a List', () => {
    const objects = [objectOf('ConfigMap', 'a'), web({}, 0)];
    const text = 'kind: List\nitems:\n- kind: ConfigMap\n- kind: Deployment\n  spec:\n    replicas: 0\n';
    expect(diagnose(worldWith(objects), [{ file: 'a', firstLine: 1, text, objects }] as never)?.place?.line).toBe(6);
  });

  test.each([
    [20, '0 replicas: deployment/web has no pods.'],
    [21, '0 replicas: deployment/web asks for 21 pods. A few are enough.'],
  ])('of too much work with %d replicas', (replicas, expected) => {
    const written = [web({}, replicas)];
    expect(plain(diagnoseLoad(worldWith(written), manifestsOf(written))?.en)).toBe(expected);
  });
});

describe('an unready pod', () => {
  const resources = (kind: string, cpu: unknown) => ({ ...main, resources: { [kind]: { cpu } } });
  const live = {
    spec: {
      containers: [{ name: 'added' }, { ...main, resources: { requests: { cpu: '500m' }, limits: { cpu: '500m' } } }],
    },
  };
  const cpu = ['containers', 1, 'resources', 'requests', 'cpu'];

  test.each<[object, string, (string | number)[], string | undefined]>([
    [resources('requests', 0.5), 'request', cpu, 'containers.0.resources.requests.cpu'],
    [resources('limits', '500m'), 'request', cpu, 'containers.0.resources.limits.cpu'],
    [resources('limits', '500m'), 'value', cpu, undefined],
    [resources('requests', 1), 'request', cpu, undefined],
    [{ ...main, resources: 'any' }, 'value', cpu.slice(0, 3), 'containers.0.resources'],
    [main, 'value', cpu.slice(0, 3), undefined],
  ])('has its field at fault in the container %j, for a mistake of the kind %s', (container, kind, field, expected) => {
    expect(writtenField({ containers: [container] }, live as never, { kind, field } as never)?.join('.')).toBe(
      expected,
    );
  });

  test('has an item without a name at the same index', () => {
    const spec = { args: ['a', 'b'] };
    expect(writtenField(spec, { spec } as never, { kind: 'value', field: ['args', 1] })).toEqual(['args', 1]);
  });

  const container = { spec: main };
  const mistake = (kind: string, name: string, more = {}) => ({ mistake: { kind, field: [name], ...more } });

  test.each<[object, number, string]>([
    [{ container }, 1, ''],
    [{}, 2, ''],
    [{ container }, 2, 'The trouble is in its container main.'],
    [{ container, kind: 'initRuns' }, 2, 'It waits for its init container main to end.'],
    [
      { end: { reason: 'Error' }, lastLogLine: 'bye', warning: { reason: 'A', message: 'b' } },
      1,
      'Last event: A: b Last line of its log: bye',
    ],
    [
      { end: { reason: 'OOMKilled' }, ...mistake('memoryLimit', 'memory') },
      1,
      'Its container was OOMKilled: it needs more memory than it may use. Its limit is 6Mi.',
    ],
    [mistake('memoryLimit', 'number'), 1, 'Without a unit, 256 means 256 bytes. Write 256Mi.'],
    [mistake('probePath', 'path'), 1, 'The probe asks for /a, and the program has no such page.'],
    [
      mistake('probePort', 'number', { port: 81, openPorts: [80, 90] }),
      1,
      'The probe asks port 81, but the container listens on 80, 90.',
    ],
    [mistake('probeDelay', 'number'), 1, 'The probe first runs after 256 s.'],
    [mistake('value', 'path'), 1, ''],
  ])('with the cause %j and %d containers is explained', (cause, count, expected) => {
    const spec = { containers: Array(count).fill(main), memory: '6Mi', number: 256, path: '/a' };
    const sentences = sentencesOf({ spec } as never, cause as never, []);
    expect(sentences.map((sentence) => said(sentence).en).join(' ')).toBe(expected);
  });
});
