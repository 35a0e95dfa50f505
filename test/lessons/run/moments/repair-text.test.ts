/** A change is said in a few characters, from its object or file before and after. */
import { expect, test } from 'vitest';
import { differencesOf } from '../../../../src/lessons/run/moments/differences.ts';
import { type Change, hidden } from '../../../../src/lessons/run/moments/edit.ts';
import { describeChange } from '../../../../src/lessons/run/moments/repair-text.ts';

function textOf(kind: Change['kind'], name: string, before: string | undefined, after: string | undefined) {
  const change = { kind, id: name, at: '', name, before, after };
  return describeChange(change, differencesOf(change));
}

const container = (fields: object) => ({ containers: [{ name: 'web', ...fields }] });
const numbered = (value: number) => Object.fromEntries([...'abcdef'].map((letter) => [`${letter}Seconds`, value]));

test.each([
  ['port 8888 → 8080', { ports: [{ port: 8888 }] }, { ports: [{ port: 8080 }] }],
  ['selector app=wbe → app=web', { selector: { app: 'wbe' } }, { selector: { app: 'web' } }],
  ['you added the label disk=ssd', { labels: {} }, { labels: { disk: 'ssd' } }],
  [
    'PAPER A4 → A3',
    container({ env: [{ name: 'PAPER', value: 'A4' }] }),
    container({ env: [{ name: 'PAPER', value: 'A3' }] }),
  ],
  [
    'variable MOTNH → MONTH',
    container({ env: [{ name: 'MOTNH', value: '5' }] }),
    container({ env: [{ name: 'MONTH', value: '5' }] }),
  ],
  ['you added the CPU request', container({ resources: {} }), container({ resources: { requests: { cpu: '500m' } } })],
  ['you removed --read-only', container({ args: ['--read-only', '--port=1'] }), container({ args: ['--port=1'] })],
  [
    'fowrard → forward',
    { data: { Corefile: 'errors\nfowrard . 1.1.1.1\n' } },
    { data: { Corefile: 'errors\nforward . 1.1.1.1\n' } },
  ],
  [
    'you changed DB_PASSWORD',
    container({ env: [{ name: 'DB_PASSWORD', value: 'a' }] }),
    container({ env: [{ name: 'DB_PASSWORD', value: 'b' }] }),
  ],
  ['you changed url', { data: { url: hidden('a') } }, { data: { url: hidden('b') } }],
  ['you added command', container({}), container({ command: ['sh', '-c', 'date', 'now'] })],
  ['you changed command', container({ command: ['nginx'] }), container({ command: ['sh', '-c', 'date'] })],
  ['you added preStop', container({}), container({ lifecycle: { preStop: { sleep: { seconds: 5 } } } })],
  ['aSeconds 1 → 2, and 3 other changes', { ...numbered(1), eSeconds: 2, fSeconds: 2 }, numbered(2)],
  ['', numbered(1), numbered(2)],
])('of an object: %s', (text, before, after) => {
  expect(textOf('object', 'Thing web', JSON.stringify(before), JSON.stringify(after)).en).toBe(text);
});

test.each([
  [
    'you removed --policy-config-file',
    'command:\n- kube-scheduler\n- --policy-config-file=/p\n',
    'command:\n- kube-scheduler\n',
  ],
  ['--event-tll → --event-ttl', 'command:\n- --event-tll=2h\n', 'command:\n- --event-ttl=2h\n'],
  ['clusterDomain bakery.local → cluster.local', 'clusterDomain: bakery.local\n', 'clusterDomain: cluster.local\n'],
  ['clusterDNS 10.32.0.10 → 10.96.0.10', 'clusterDNS:\n- 10.32.0.10\n', 'clusterDNS:\n- 10.96.0.10\n'],
  [
    '--leader-elect ture → true',
    '[Service]\nExecStart=manager --leader-elect=ture\n',
    '[Service]\nExecStart=manager --leader-elect=true\n',
  ],
  [
    'you added hairpinMode: true',
    '{"plugins": [{"type": "bridge"}]}',
    '{"plugins": [{"type": "bridge", "hairpinMode": true}]}',
  ],
  ['you changed token', 'user:\n  token: abc\n', 'user:\n  token: def\n'],
  ['you changed a.conf', hidden('a'), hidden('b')],
])('of a file: %s', (text, before, after) => {
  expect(textOf('file', 'a.conf', before, after).en).toBe(text);
});

const fromSecret = { secretKeyRef: { name: 'db', key: 'password' } };
const memory = (amount: string) =>
  container({ resources: { limits: { memory: amount }, requests: { memory: amount } } });

test.each([
  [
    'you added the readiness probe',
    'añadiste la sonda de readiness',
    container({}),
    container({ readinessProbe: { httpGet: { port: 80 } } }),
  ],
  [
    'you added the variables of ConfigMap today',
    'añadiste las variables del ConfigMap today',
    container({}),
    container({ envFrom: [{ configMapRef: { name: 'today' } }] }),
  ],
  [
    'you added the variable KEY from Secret db',
    'añadiste la variable KEY del Secret db',
    container({}),
    container({ env: [{ name: 'KEY', valueFrom: fromSecret }] }),
  ],
  [
    'KEY now comes from Secret db',
    'KEY ahora viene del Secret db',
    container({ env: [{ name: 'KEY', value: 'a' }] }),
    container({ env: [{ name: 'KEY', valueFrom: fromSecret }] }),
  ],
  [
    'you added the volume disk',
    'añadiste el volumen disk',
    container({}),
    {
      ...container({ volumeMounts: [{ name: 'disk', mountPath: '/data' }] }),
      volumes: [{ name: 'disk', emptyDir: {} }],
    },
  ],
  [
    'you added the taint a and the taint b',
    'añadiste el taint a y el taint b',
    {},
    { taints: [{ key: 'a' }, { key: 'b' }] },
  ],
  ['you added a toleration', 'añadiste una toleration', {}, { tolerations: [{ operator: 'Exists' }] }],
  [
    'memory limit 128Mi → 400Mi, memory request 128Mi → 400Mi',
    'cambiaste el límite de memoria y el request de memoria',
    memory('128Mi'),
    memory('400Mi'),
  ],
  [
    'you added limits and requests',
    'añadiste límites y requests',
    container({ resources: {} }),
    container({ resources: { limits: { memory: '1Gi' }, requests: { cpu: '1', memory: '1Gi' } } }),
  ],
  ['replicas 0 → 3', 'réplicas 0 → 3', { replicas: 0 }, { replicas: 3 }],
])('a part of an object has its usual name: %s', (en, es, before, after) => {
  expect(textOf('object', 'Deployment web', JSON.stringify(before), JSON.stringify(after))).toEqual({ en, es });
});

test.each(['action', 'restart'] as const)('nothing is said of a command that has changed no value: %s', (kind) => {
  expect(textOf(kind, 'kubectl exec web', undefined, undefined)).toEqual({ en: '', es: '' });
});

test('a kind has the short name that the scene gives it', () => {
  expect(textOf('object', 'PersistentVolumeClaim orders', '{}', undefined)).toEqual({
    en: 'you deleted PVC orders',
    es: 'borraste el PVC orders',
  });
});

test('a new object and a started program are named in both languages', () => {
  expect(textOf('object', 'Secret cafe-ca', undefined, '{}')).toEqual({
    en: 'you created Secret cafe-ca',
    es: 'creaste el Secret cafe-ca',
  });
  expect(textOf('object', 'NetworkPolicy orders', undefined, '{}').es).toBe('creaste la NetworkPolicy orders');
  expect(textOf('start', 'kubelet', undefined, undefined)).toEqual({
    en: 'you started kubelet',
    es: 'arrancaste kubelet',
  });
});

const taints = (...keys: string[]) => ({ taints: keys.map((key) => ({ key, effect: 'NoSchedule' })) });
const LONG_URL = 'https://registry.example/a-team/a-name-that-is-much-too-long-for-a-note';

test.each([
  ['you removed the taint gpu', taints('gpu', 'ssd'), taints('ssd')],
  ['you added the verb list', { verbs: ['get'] }, { verbs: ['get', 'list'] }],
  ['you removed the verb get', { verbs: ['get', 'get'] }, { verbs: ['get'] }],
  ['you added --port=80', { args: ['run'] }, { args: ['run', '--port=80'] }],
  ['--port 81 → 80', { run: 'web --port=81 -v' }, { run: 'web --port=80 -v' }],
  ['you added strategy', {}, { strategy: { type: 'Recreate' } }],
  ['you added emptyDir', {}, { emptyDir: {} }],
  ['you added script', {}, { script: 'a\nb' }],
  ['you changed port', { port: 80 }, { port: { name: 'http' } }],
  ['automountToken false → true', { automountToken: false }, { automountToken: true }],
  ['image 1 → 2', { image: `${LONG_URL}:1` }, { image: `${LONG_URL}:2` }],
  ['you added hosts b', { hosts: `${LONG_URL} c` }, { hosts: `${LONG_URL} b c` }],
  ['class a → b', { annotations: { 'example.org/class': 'a' } }, { annotations: { 'example.org/class': 'b' } }],
  ['a 1 → 2, replicas 1 → 2, you added b: 1', { replicas: 1, a: 1 }, { b: 1, replicas: 2, a: 2 }],
])('of a list, a long value or a whole part: %s', (text, before, after) => {
  expect(textOf('object', 'Thing web', JSON.stringify(before), JSON.stringify(after)).en).toBe(text);
});

test.each([
  ['file', undefined, 'a', 'you added f'],
  ['file', 'a', undefined, 'you removed f'],
  ['file', 'a\n', '# note\na\n', 'you changed f'],
  ['file', 'a: 1\n', 'b: 2\n', 'you added b: 2, you removed a: 1'],
  ['rename', 'a', 'b', 'a → b'],
] as const)('a %s from %j to %j: %s', (kind, before, after, text) => {
  expect(textOf(kind, 'f', before, after).en).toBe(text);
});
