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
  ['label disk=ssd added', { labels: {} }, { labels: { disk: 'ssd' } }],
  [
    'PAPER A4 → A3',
    container({ env: [{ name: 'PAPER', value: 'A4' }] }),
    container({ env: [{ name: 'PAPER', value: 'A3' }] }),
  ],
  [
    'env MOTNH → MONTH',
    container({ env: [{ name: 'MOTNH', value: '5' }] }),
    container({ env: [{ name: 'MONTH', value: '5' }] }),
  ],
  ['requests.cpu: 500m added', container({ resources: {} }), container({ resources: { requests: { cpu: '500m' } } })],
  ['--read-only removed', container({ args: ['--read-only', '--port=1'] }), container({ args: ['--port=1'] })],
  [
    'fowrard → forward',
    { data: { Corefile: 'errors\nfowrard . 1.1.1.1\n' } },
    { data: { Corefile: 'errors\nforward . 1.1.1.1\n' } },
  ],
  [
    'DB_PASSWORD changed',
    container({ env: [{ name: 'DB_PASSWORD', value: 'a' }] }),
    container({ env: [{ name: 'DB_PASSWORD', value: 'b' }] }),
  ],
  ['url changed', { data: { url: hidden('a') } }, { data: { url: hidden('b') } }],
  ['command added', container({}), container({ command: ['sh', '-c', 'date', 'now'] })],
  ['command changed', container({ command: ['nginx'] }), container({ command: ['sh', '-c', 'date'] })],
  ['preStop added', container({}), container({ lifecycle: { preStop: { sleep: { seconds: 5 } } } })],
  ['aSeconds 1 → 2 and 3 more', { ...numbered(1), eSeconds: 2, fSeconds: 2 }, numbered(2)],
  ['', numbered(1), numbered(2)],
])('of an object: %s', (text, before, after) => {
  expect(textOf('object', 'Thing web', JSON.stringify(before), JSON.stringify(after)).en).toBe(text);
});

test.each([
  [
    '--policy-config-file removed',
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
    'hairpinMode: true added',
    '{"plugins": [{"type": "bridge"}]}',
    '{"plugins": [{"type": "bridge", "hairpinMode": true}]}',
  ],
  ['token changed', 'user:\n  token: abc\n', 'user:\n  token: def\n'],
  ['a.conf changed', hidden('a'), hidden('b')],
])('of a file: %s', (text, before, after) => {
  expect(textOf('file', 'a.conf', before, after).en).toBe(text);
});

test('a field needs no gender or number in Spanish', () => {
  const taints = ['a', 'b'].map((key) => ({ key }));
  expect(textOf('object', 'Node node-2', '{}', JSON.stringify({ taints })).es).toBe('añadiste taints');
});

test('a command is told as something that the learner ran, if there is room for the verb', () => {
  const ran = (command: string) => textOf('restart', command, undefined, undefined);
  expect(ran('kubectl exec')).toEqual({ en: 'ran kubectl exec', es: 'ejecutaste kubectl exec' });
  expect(ran('x'.repeat(44)).en).toBe('x'.repeat(44));
});

test('a new object and a started program are named in both languages', () => {
  expect(textOf('object', 'Secret cafe-ca', undefined, '{}')).toEqual({
    en: 'Secret cafe-ca created',
    es: 'Secret cafe-ca creado',
  });
  expect(textOf('object', 'NetworkPolicy orders', undefined, '{}').es).toBe('NetworkPolicy orders creada');
  expect(textOf('start', 'kubelet', undefined, undefined)).toEqual({
    en: 'kubelet stopped → running',
    es: 'kubelet parado → en marcha',
  });
});

const taints = (...keys: string[]) => ({ taints: keys.map((key) => ({ key, effect: 'NoSchedule' })) });
const LONG_URL = 'https://registry.example/a-team/a-very-long-name';

test.each([
  ['taints: gpu removed', taints('gpu', 'ssd'), taints('ssd')],
  ['verbs: list added', { verbs: ['get'] }, { verbs: ['get', 'list'] }],
  ['verbs: get removed', { verbs: ['get', 'get'] }, { verbs: ['get'] }],
  ['--port=80 added', { args: ['run'] }, { args: ['run', '--port=80'] }],
  ['--port 81 → 80', { run: 'web --port=81 -v' }, { run: 'web --port=80 -v' }],
  ['strategy added', {}, { strategy: { type: 'Recreate' } }],
  ['emptyDir added', {}, { emptyDir: {} }],
  ['script added', {}, { script: 'a\nb' }],
  ['port changed', { port: 80 }, { port: { name: 'http' } }],
  ['automountToken false → true', { automountToken: false }, { automountToken: true }],
  ['image 1 → 2', { image: `${LONG_URL}:1` }, { image: `${LONG_URL}:2` }],
  ['hosts b added', { hosts: `${LONG_URL} c` }, { hosts: `${LONG_URL} b c` }],
  ['class a → b', { annotations: { 'example.org/class': 'a' } }, { annotations: { 'example.org/class': 'b' } }],
  ['a 1 → 2, replicas 1 → 2, b: 1 added', { replicas: 1, a: 1 }, { b: 1, replicas: 2, a: 2 }],
])('of a list, a long value or a whole part: %s', (text, before, after) => {
  expect(textOf('object', 'Thing web', JSON.stringify(before), JSON.stringify(after)).en).toBe(text);
});

test.each([
  ['file', undefined, 'a', 'f added'],
  ['file', 'a', undefined, 'f removed'],
  ['file', 'a\n', '# note\na\n', 'f changed'],
  ['file', 'a: 1\n', 'b: 2\n', 'b: 2 added, a: 1 removed'],
  ['rename', 'a', 'b', 'a → b'],
] as const)('a %s from %j to %j: %s', (kind, before, after, text) => {
  expect(textOf(kind, 'f', before, after).en).toBe(text);
});
