/** Which spellings match a pattern, and the sentences about those that do not. */
import { load } from 'js-yaml';
import { expect, test } from 'vitest';
import { viewOfObjects } from '../../../src/lessons/goals/cluster-view.ts';
import { described, explainMismatch } from '../../../src/lessons/goals/explanations/mismatch.ts';
import { explain, lack, nothing } from '../../../src/lessons/goals/lack.ts';
import { mismatchWords } from '../../../src/lessons/goals/mismatch-sentences.ts';
import { named } from '../../../src/lessons/goals/names.ts';
import { isLike, mismatchOf } from '../../../src/lessons/goals/object-pattern.ts';
import { english } from '../../../src/lessons/goals/words-en.ts';
import { parseObject } from '../../support/plain-objects.ts';
import { degreesOf } from './lack-of.ts';

const map = (yaml: string) => load(`{ ${yaml} }`);
const HTTP = 'ports: [{ name: http, containerPort: 80 }]';
const cluster = viewOfObjects(
  [
    `pod/a labels: { app: web, tier: a }, spec: { containers: [{ ${HTTP} }] }`,
    `pod/b labels: { app: db, tier: a }, spec: { containers: [{ ${HTTP.replace('80', '81')} }] }`,
    'service/web spec: { ports: [{ name: admin, port: 9 }, { name: http, port: 80 }] }',
  ].map(parseObject),
);
const IN_WEB = 'matchExpressions: [{ key: app, operator: In, values: [web] }]';
const policy = (direction: string, port: string) =>
  `spec: { podSelector: { matchLabels: { app: web } }, ${direction}: [{ ports: [{ port: ${port} }] }] }`;

test.each([
  ['a: 4', 'a: { $atLeast: 4 }', true],
  ['a: 3', 'a: { $atLeast: 4 }', false],
  ['a: 1Gi', 'a: { $atLeast: 400Mi }', true],
  ['a: 1m', 'a: { $atLeast: 0.1 }', false],
  ['b: 1', 'a: { $atLeast: 0 }', false],
  ['a: x', 'a: { $only: [x] }', false],
  ['a: x', 'a: [x]', false],
  ['a: {}', 'a: {}', true],
  ['a: [x]', 'a: x', false],
  ['', 'privileged: false', true],
  ['', 'privileged: true', false],
  ['privileged: false', 'privileged: null', true],
  ['privileged: true', 'privileged: null', false],
  ['privileged: {}', 'privileged: false', false],
  ['image: docker.io/library/nginx', 'image: { $has: "docker.io/nginx:latest" }', true],
  ['name: docker.io/library/nginx', 'name: { $has: "nginx:latest" }', false],
  ['limits: { cpu: many }', 'limits: { cpu: lots }', false],
  ['httpGet: { path: ok }', 'httpGet: { path: /ok }', true],
  ['httpGet: { path: /ok/ }', 'httpGet: { path: /ok }', false],
  ['paths: [{ path: /a/, pathType: Prefix }]', 'paths: [{ path: /a }]', true],
  ['paths: [{ path: /a/, pathType: Exact }]', 'paths: [{ path: /a }]', false],
  ['path: { value: /a/, type: PathPrefix }', 'path: { value: /a }', true],
  ['path: { value: /a/, type: Exact }', 'path: { value: /a }', false],
  ['other: { value: /a/, type: PathPrefix, pathType: Prefix }', 'other: { value: /a }', false],
  ['mountPath: /a/', 'mountPath: /a', true],
  ['mountPath: /a/', 'mountPath: /b', false],
  ['kind: ConfigMap, data: { a: YQ== }', 'stringData: { a: a }', false],
  [
    'volumes: [{ name: a }, { name: b, emptyDir: {} }], containers: [{ volumeMounts: [{ name: b }] }]',
    'containers: [{ volumeMounts: [{ volume: { emptyDir: {} } }] }]',
    true,
  ],
  ['volumes: [{ name: b }], containers: [{ env: [{ name: b }] }]', 'containers: [{ env: [{ volume: {} }] }]', false],
  [`image: a, ${HTTP}, probe: { port: http }`, 'probe: { port: 80 }', true],
  [`image: a, ${HTTP}, probe: { port: 80 }`, 'probe: { port: http }', false],
  [`image: a, ${HTTP}, probe: { host: http }`, 'probe: { host: 80 }', false],
  [
    'spec: { selector: { app: web, tier: a }, ports: [{ targetPort: http }] }',
    'spec: { ports: [{ targetPort: 80 }] }',
    true,
  ],
  ['spec: { selector: { tier: a }, ports: [{ targetPort: http }] }', 'spec: { ports: [{ targetPort: 80 }] }', false],
  [policy('ingress', 'http'), policy('ingress', '80'), true],
  [policy('egress', 'http'), policy('egress', '80'), false],
  ['service: { name: web, port: { name: http } }', 'service: { port: { number: 80 } }', true],
  ['other: { name: web, port: { name: http } }', 'other: { port: { number: 80 } }', false],
  [IN_WEB, 'matchLabels: { app: web }, matchExpressions: null', true],
  [IN_WEB.replace('In', 'NotIn'), 'matchLabels: { app: web }', false],
  [IN_WEB.replace('[web]', '[web, db]'), 'matchLabels: { app: web }', false],
  ['matchLabels: { app: web }', IN_WEB, true],
  ['matchLabels: { app: web }', `matchLabels: { app: web }, ${IN_WEB}`, false],
  ['matchLabels: { app: web }', 'matchLabels: null', false],
  ['command: [sh, -c, date]', 'command: { $only: [sh] }, args: { $only: [-c, date] }', true],
  ['command: [sh], args: [-c, date]', 'command: [sh, -c, date]', true],
  ['command: [sh], args: [-c]', 'command: [sh, -c], args: null', false],
  ['args: [sh, -c]', 'command: [sh]', false],
])('{ %s } matches { %s }: %s', (object, pattern, matches) => {
  expect(isLike(map(object), map(pattern), cluster)).toBe(matches);
});

const POD = named('pod', 'p');
const LONG = 'x'.repeat(100);
const CUT = `${'x'.repeat(49)}…`;
const inContainer = (fields: string) => `containers: [{ name: app, ${fields} }]`;

test.each<[string, string, string[]]>([
  ['a: 1', 'a: 2', ['In the pod p, the field a is 1.', 'In the pod p, the field a is 1, not 2.']],
  [
    'a: ""',
    'a: { $any: [x, y, z] }',
    ['In the pod p, the field a is "".', 'In the pod p, the field a is "", not x or y.'],
  ],
  [
    'a: 1',
    'a: { $atLeast: 2 }',
    ['In the pod p, the field a is 1.', '=', 'In the pod p, the field a is 1, not at least 2.'],
  ],
  [
    'a: 1',
    'a: { $not: 1 }',
    ['In the pod p, the field a is 1.', '=', 'In the pod p, the field a has 1, which the task does not allow.'],
  ],
  [
    'a: 1',
    'a: null',
    ['The pod p still has the field a.', '=', 'In the pod p, the field a has 1, which the task does not allow.'],
  ],
  [
    'a: soup',
    'a: { $has: pea }',
    [
      'In the pod p, the field a is soup.',
      'In the pod p, the field a does not mention “pea”.',
      'In the pod p, the field a is soup, which does not contain “pea”.',
    ],
  ],
  ['a: "x | y"', 'a: z', ['=', '=', 'In the pod p, the field a is x | y, not z.']],
  [
    'a: "x | y"',
    'a: { $has: z }',
    [
      '=',
      'In the pod p, the field a does not mention “z”.',
      'In the pod p, the field a is x | y, which does not contain “z”.',
    ],
  ],
  [
    `a: ${LONG}`,
    'a: { $has: z }',
    [`In the pod p, the field a is ${CUT}.`, 'In the pod p, the field a does not mention “z”.'],
  ],
  [
    'a: []',
    'a: [x]',
    [
      'In the pod p, the field a is empty.',
      'In the pod p, the field a lacks x.',
      'The pod p lacks the field a, which needs x.',
    ],
  ],
  [
    'a: [x]',
    'a: [y]',
    [
      'In the pod p, the field a has x.',
      'In the pod p, the field a lacks y.',
      'In the pod p, the field a has x, but not y.',
    ],
  ],
  ['a: [x, y]', 'a: { $only: [x] }', ['In the pod p, the field a also has y.']],
  [
    'a: [x, y]',
    'a: { $not: [y] }',
    ['In the pod p, the field a has x, y.', '=', 'In the pod p, the field a has y, which the task does not allow.'],
  ],
  [
    'a: [{ b: 1 }]',
    'a: { $only: [] }',
    [
      'In the pod p, the field a also has another entry.',
      '=',
      'In the pod p, the field a has one entry too many, with b: 1.',
    ],
  ],
  [
    'a: { b: 1 }',
    `a: { $has: '"c":2' }`,
    [
      'In the pod p, the field a has b: 1.',
      'In the pod p, the field a does not mention “c: 2”.',
      'In the pod p, the field a has b: 1, but not “c: 2”.',
    ],
  ],
  [
    'a: [{ name: x, b: 1 }, { name: y, b: 2 }]',
    'a: [{ name: y, b: 3 }]',
    ['In the pod p, the field b is 2.', 'In the pod p, the field b is 2, not 3.'],
  ],
  [
    'a: [{ name: x }, { name: y }]',
    'a: [{ name: z }]',
    [
      'In the pod p, the field a has x, y.',
      'In the pod p, the field a lacks name: z.',
      'In the pod p, the field a has name: x, name: y, but not name: z.',
    ],
  ],
  [
    `a: [{ b: ${LONG} }, { b: y }]`,
    'a: [{ b: z }]',
    ['=', 'In the pod p, the field a lacks b: z.', 'In the pod p, no entry of the field a has b: z.'],
  ],
  [
    'a: [{ b: 1 }]',
    'a: [{ $any: [{ c: 1 }, { b: 2 }] }]',
    ['=', 'In the pod p, the field a lacks c: 1 or b: 2.', 'In the pod p, the field b is 1, not 2.'],
  ],
  ['', 'a: { b: { c: 1 } }', ['The pod p lacks the field a.', 'The pod p lacks the field c, which should be 1.']],
  [
    '',
    'a: [x]',
    [
      'The pod p lacks the field a.',
      'The pod p lacks the field a, which should be x.',
      'The pod p lacks the field a, which needs x.',
    ],
  ],
  [
    '',
    'a: { $only: [x] }',
    [
      'The pod p lacks the field a.',
      'The pod p lacks the field a, which should be x.',
      'The pod p lacks the field a, which needs x.',
    ],
  ],
  ['', 'a: { $any: [x, y] }', ['The pod p lacks the field a.', 'The pod p lacks the field a, which should be x or y.']],
  ['', 'a: {}', ['The pod p lacks the field a.']],
  [
    'probe: { exec: 1, periodSeconds: 2 }',
    'probe: { httpGet: { port: 80 } }',
    [
      'The pod p lacks the field httpGet.',
      'The pod p lacks the field port in httpGet, which should be 80.',
      'In the pod p, the field probe has exec, but not httpGet: port: 80.',
    ],
  ],
  [
    'a: { b: 1, c: 1, d: 1 }',
    'a: { e: 2 }',
    [
      'The pod p lacks the field e.',
      'The pod p lacks the field e, which should be 2.',
      'In the pod p, the field a has b, c, d, but not e: 2.',
    ],
  ],
  [
    'a: { b: 1, c: 1, d: 1, f: 1 }',
    'a: { e: 2 }',
    ['The pod p lacks the field e.', 'The pod p lacks the field e, which should be 2.'],
  ],
  ['a: {}', 'a: { e: 2 }', ['The pod p lacks the field e.', 'The pod p lacks the field e, which should be 2.']],
  [
    'spec: { b: 1 }',
    'spec: { e: 2 }',
    ['The pod p lacks the field e.', 'The pod p lacks the field e, which should be 2.'],
  ],
  ['status: { b: 1 }', 'status: { e: 2 }', ['=', '=', 'The pod p lacks the field e, which should be 2.']],
  ['spec: {}', 'spec: { taints: [x] }', ['=', '=', 'The pod p lacks the field taints, which needs x.']],
  [
    'data: { SOUP: x }',
    'data: { soup: x }',
    ['The pod p has SOUP, but not the key soup.', '=', 'In the pod p, the field data has SOUP, but not soup: x.'],
  ],
  [
    'top: { mid: { a: [{ tier: x }], b: {} } }',
    'top: { mid: { b: { tier: x } } }',
    [
      'The pod p lacks the field tier.',
      'The pod p lacks the field tier, which should be x.',
      'The pod p sets mid: a: tier, but not mid: b: tier.',
    ],
  ],
  [
    'status: { tier: x }, a: { tier: y }, c: { other: x }',
    'b: { tier: x }',
    ['The pod p lacks the field b.', 'The pod p lacks the field tier, which should be x.'],
  ],
  [
    'a: { name: x }',
    'b: { name: x }',
    ['The pod p lacks the field b.', 'The pod p lacks the field name in b, which should be x.'],
  ],
  [
    'spec: { template: { spec: { topologySpreadConstraints: { maxSkew: 2 } } } }',
    'spec: { template: { spec: { topologySpreadConstraints: { maxSkew: 1 } } } }',
    ['In the pod p, the field maxSkew is 2.', 'In the pod p, the field maxSkew is 2, not 1.'],
  ],
  [
    'kind: Secret, data: { pin: MQ== }',
    'stringData: { pin: 2 }',
    ['In the pod p, the key pin has another value.', '=', 'In the pod p, the key pin is 1, not 2.'],
  ],
  [
    'kind: Secret, data: {}',
    'data: { pin: Mg== }',
    ['The pod p lacks the key pin.', '=', 'The pod p lacks the key pin, which should be Mg==.'],
  ],
  ['kind: Secret, type: a', 'type: b', ['In the pod p, the type is a.', 'In the pod p, the type is a, not b.']],
  [
    inContainer('tty: false'),
    inContainer('tty: true'),
    [
      'In the container app of the pod p, the field tty is false.',
      'In the container app of the pod p, the field tty is false, not true.',
    ],
  ],
  [
    inContainer(''),
    'containers: [{ name: db }]',
    [
      'The pod p has the container app.',
      'The pod p has no container db.',
      'In the pod p, the field containers has app, but not db.',
    ],
  ],
  [
    inContainer(''),
    'containers: { $has: db }',
    [
      '=',
      'In the pod p, the field containers does not mention “db”.',
      'In the pod p, the field containers has name: app, but not “db”.',
    ],
  ],
  [
    inContainer('env: [{ name: PIN, value: x }]'),
    inContainer('env: [{ name: PIN, valueFrom: { secretKeyRef: { name: db } } }]'),
    [
      'The container app of the pod p takes no variable from a Secret.',
      'The container app of the pod p takes no variable from the Secret db.',
      'In the container app of the pod p, the field env has name, value, but not valueFrom: secretKeyRef: name: db.',
    ],
  ],
  [
    'data: { soup: "pea\\n" }',
    'data: { soup: pea }',
    ['In the pod p, the key soup is "pea\\n".', 'In the pod p, the key soup is "pea\\n", not pea.'],
  ],
  [
    'metadata: { generation: 2 }',
    'metadata: { generation: 1 }',
    [
      'In the pod p, the field generation is 2.',
      'In the pod p, the field generation is 2, not 1.',
      'The pod p was changed, and had to stay as it was.',
    ],
  ],
  [
    'kubernetes.io/config.source: api',
    'kubernetes.io/config.source: null',
    ['The pod p is not a static pod: it does not come from a file of the kubelet.'],
  ],
])('{ %s } differs from { %s }', (object, pattern, texts) => {
  const mismatch = mismatchOf(map(object), map(pattern))!;
  const lacking = explain(lack(nothing, ...mismatchWords(POD, mismatch)), explainMismatch(POD, mismatch));
  expect(degreesOf(lacking)).toEqual(['', ...texts]);
});

test('the two selectors of a policy have different names', () => {
  const selector = (app: string) => `podSelector: { matchLabels: { app: ${app} } }`;
  const spec = (wall: string, door: string) =>
    map(`spec: { ${selector(wall)}, ingress: [{ from: [{ ${selector(door)} }] }] }`);
  const found = (object: unknown) => mismatchWords(POD, mismatchOf(object, spec('orders', 'till'))!)[0](english);
  expect(found(spec('safe', 'till'))).toBe('In the pod p, the label app of the selected pods is safe.');
  expect(found(spec('orders', 'office'))).toBe('In the pod p, the label app of the admitted pods is office.');
});

test.each([
  ['a: { b: { c: 1 } }, d: [x, y]', 'c: 1, d: x, y'],
  ['claim: { name: data }', 'claim name: data'],
  ['a: { $any: [null, 1, 2] }', 'a: 1'],
  ['a: { $not: x }', 'a: other than x'],
  ['a: [x, { b: 1 }]', 'a: x, b: 1'],
  ['emptyDir: {}, gone: null', 'emptyDir'],
  ['a: "x\\n", b: ""', 'a: "x\\n", b: ""'],
])('{ %s } reads as %s', (value, text) => {
  expect(described(english, map(value))).toBe(text);
});
