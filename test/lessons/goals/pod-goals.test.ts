import { describe, expect, test } from 'vitest';
import { viewOfObjects } from '../../../src/lessons/goals/cluster-view.ts';
import { serviceTrouble } from '../../../src/lessons/goals/pod-goals.ts';
import { english } from '../../../src/lessons/goals/words-en.ts';
import { parseObject } from '../../support/plain-objects.ts';
import { lacksOf } from './lack-of.ts';

const WEB = 'labels: { app: web }';
const ready = (name: string, more = '') => `pod/${name} ${WEB}, ready: true, ${more}`;
const unready = (name: string, phase: string, more = '') => `pod/${name} ${WEB}, status: { phase: ${phase} }, ${more}`;
const container = (fields: string) => `spec: { containers: [{ name: app, ${fields} }] }`;
const probing = (probe: string) =>
  container(`ports: [{ name: http, containerPort: 80 }], readinessProbe: { ${probe} }`);
const DEPLOYMENT = [
  `deployment/web spec: { template: { metadata: { ${WEB} } } }`,
  'replicaset/web-1 owner: Deployment/web',
];
const OWNED = 'owner: ReplicaSet/web-1';
const NONE = 'No pod of web is ready.';

describe('podsReady', () => {
  const PROGRAM = 'The ready pods run a different image or command.';
  const PROBE = 'The ready pods lack the required readiness probe.';
  const ONLY_ONE = 'Only 1 pod of web is ready, not 2.';
  const ONE_OF_TWO = 'Only 1 of the 2 pods of web is ready.';

  test.each<[string, string[], string[]]>([
    ['count: 2', [ready('a'), ready('b')], []],
    ['count: 2', [ready('a')], [ONLY_ONE]],
    ['count: 2, of: deployment/web', ['deployment/web spec: { replicas: 2 }', ready('a')], [ONE_OF_TWO]],
    ['count: 1', [], [NONE, 'There are no pods.']],
    ['count: 1', [ready('a', 'metadata: { deletionTimestamp: now }')], [NONE, 'There are no pods.']],
    ['count: 1, of: deployment/shop', [], ['No pod of shop is ready.', 'There is no Deployment shop.']],
    [
      'count: 1, of: deployment/web',
      ['deployment/web spec: { replicas: 0 }'],
      [NONE, 'The Deployment web wants 0 pods.'],
    ],
    ['count: 1, of: deployment/web', ['deployment/web spec: { replicas: 1 }', 'pod/db labels: { app: db }'], [NONE]],
    ['count: 1', [ready('shop/a')], [NONE, 'The pods with app=web are in the namespace shop, not in default.']],
    ['count: 1', ['pod/db labels: { app: db }'], [NONE, 'No pod has the label app=web.']],
    [
      'count: 1',
      ['pod/web-1 labels: { tier: a, app: wbe }'],
      [NONE, 'The pod web-1 has the label app=wbe, not app=web.'],
    ],
    [
      'count: 1',
      [unready('a', 'Succeeded', OWNED), unready('b', 'Pending')],
      [NONE, 'The pod b has the status Pending.', '=', 'The pod b is Pending, and no scheduler has tried to place it.'],
    ],
    ['count: 1, owned: true', [ready('a')], ['Pods that you create by hand do not count.']],
    ['count: 1, owned: true', [ready('a'), ready('b', OWNED)], []],
    ['count: 1, of: deployment/web', [...DEPLOYMENT, ready('a', OWNED)], []],
    ['count: 1, of: deployment/web', ['pod/db labels: { app: db }'], [NONE, 'There is no Deployment web.']],
    [
      'count: 1, of: deployment/web',
      ['deployment/web spec: { replicas: 1 }', 'pod/shop/a labels: { app: web }'],
      [NONE],
    ],
    [
      'count: 1, of: deployment/web',
      ['deployment/web spec: { replicas: 1 }', 'pod/a labels: { app: site }, owner: Deployment/web'],
      [NONE, 'The pod a has the label app=site, not app=web.'],
    ],
    [
      'count: 2, of: deployment/web',
      [...DEPLOYMENT, ready('a', OWNED), ready('b')],
      ['The pod b does not belong to the Deployment web.'],
    ],
    ['count: 1, runs: "nginx:latest"', [ready('a')], []],
    ['count: 1, runs: httpd', [ready('a', 'spec: { containers: [{ image: nginx }, { image: httpd }] }')], []],
    ['count: 1, runs: nginx -g', [ready('a', container('image: nginx, args: [-g]'))], []],
    ['count: 1, runs: httpd', [ready('a')], [PROGRAM, 'The pod a runs nginx.', 'The pod a runs nginx, not httpd.']],
    [
      'count: 1, runs: nginx',
      [ready('a', container('image: nginx, args: [sleep, "9"]'))],
      [PROGRAM, 'The pod a runs sleep 9.', 'The pod a runs sleep 9, not nginx.'],
    ],
    ['count: 1, runs: nginx', [ready('a', container('image: nginx, command: [sh, "a | b"]'))], [PROGRAM]],
    [
      'count: 1, runs: httpd',
      [ready('a'), unready('b', 'Failed'), unready('c', 'Running', container('image: httpd'))],
      [PROGRAM, 'The pod c is running, but is not ready.'],
    ],
    [
      'count: 1, runs: httpd',
      [ready('a'), unready('b', 'Pending', container('image: htpd'))],
      [PROGRAM, 'The pod b runs htpd.', 'The pod b runs htpd, not httpd.'],
    ],
    ['count: 1, probe: ":80/ok"', [ready('a', probing('httpGet: { port: http, path: ok }'))], []],
    ['count: 1, probe: /ok', [ready('a')], [PROBE, 'The pod a has no readiness probe.']],
    [
      'count: 1, probe: /ok',
      [ready('a', probing('tcpSocket: { port: 81 }'))],
      [PROBE, 'The readiness probe checks :81.', 'The readiness probe checks :81, not /ok.'],
    ],
    ['count: 1, probe: /ok', [ready('a', probing('exec: { command: [sh, "a | b"] }'))], [PROBE]],
    ['count: 1, probe: /ok', [ready('a'), unready('b', 'Pending')], [PROBE, 'The pod b has no readiness probe.']],
    [
      'count: 1, probe: /ok',
      [ready('a'), unready('b', 'Pending', probing('exec: { command: [cat, /ok] }'))],
      [PROBE, 'The pod b has the status Pending.'],
    ],
    ['count: 2, nodes: 2', [ready('a', 'spec: { nodeName: x }'), ready('b', 'spec: { nodeName: y }')], []],
    [
      'count: 2, nodes: 2',
      [ready('a', 'spec: { nodeName: x }'), ready('b', 'spec: { nodeName: x }')],
      ['The pods run on 1 node, not on 2.'],
    ],
  ])('with %s among %j', (fields, objects, texts) => {
    expect(lacksOf(`podsReady: { selector: app=web, ${fields} }`, { objects })).toEqual(texts);
  });
});

const service = (selector = 'app: web', more = '') =>
  `service/web spec: { selector: { ${selector} }, ports: [{ port: 80, targetPort: 8080 }], ${more} }`;
const slice = (endpoint: string, name = 'web') =>
  `endpointslice/${name}-x labels: { kubernetes.io/service-name: ${name} }, endpoints: [{ ${endpoint} }]`;
const TO_A = 'targetRef: { name: a }';

describe('endpoints', () => {
  const EMPTY = 'The Service web has no ready endpoints.';
  const stranger = (name: string) =>
    `The Service sends requests to ${name}, which does not belong to the Deployment web.`;

  test.each<[string, string[], string[]]>([
    ['a pod of the Deployment', [service(), slice(TO_A), ready('a', OWNED)], []],
    ['no Service', [], ['There is no Service web.', '=', '=', 'There is no Service web in the namespace default.']],
    ['no selector', [service('')], ['', EMPTY, '=', 'The Service web lacks the field selector.']],
    [
      "another Service's endpoints",
      [service(), slice(TO_A, 'db')],
      ['', EMPTY, '=', 'The Service web looks for app=web, which no pod has.'],
    ],
    [
      'an endpoint that is not ready',
      [service(), slice(`${TO_A}, conditions: { ready: false }`), unready('a', 'Pending')],
      ['', EMPTY, '=', 'The pod a is Pending, and no scheduler has tried to place it.'],
    ],
    ['a bare pod', [service(), slice(TO_A), ready('a')], ['', stranger('a')]],
    ['an address without a pod', [service(), slice('addresses: [10.0.0.9]')], ['', stranger('10.0.0.9')]],
    [
      'a label that the template lacks',
      [service('app: web, mine: x'), slice(TO_A), ready('a', OWNED)],
      ['', 'The Service web looks for mine=x, which later pods may not have.'],
    ],
    ['the hash of a template', [service('pod-template-hash: x'), slice(TO_A), ready('a', OWNED)], []],
  ])('with %s', (_, objects, texts) => {
    const goal = 'endpoints: { target: service/web, of: [deployment/web] }';
    expect(lacksOf(goal, { objects: [...DEPLOYMENT, ...objects] })).toEqual(texts);
  });

  test('a single pod may be one of the owners, and then no template is compared', () => {
    const goal = 'endpoints: { target: service/web, of: [deployment/web, pod/a] }';
    expect(lacksOf(goal, { objects: [...DEPLOYMENT, service('mine: x'), slice(TO_A), ready('a')] })).toEqual([]);
  });
});

test.each<[string, string[], string | undefined]>([
  ['http://10.0.0.1/', [service()], undefined],
  ['http://web.example/', [service()], undefined],
  ['http://node-1:30080/', ['node/node-1'], undefined],
  ['http://web/', [], 'There is no Service web.'],
  [
    'http://web/',
    ['service/a/db', 'service/shop/web'],
    'There is no Service web in the namespace default, only in shop.',
  ],
  ['http://web/', [service('')], undefined],
  ['http://web/', [service('app: web', 'clusterIP: None')], undefined],
  ['http://web:81/', [service()], 'The Service web has no port 81, only 80.'],
  ['http://web.default.svc/', [service(), slice(TO_A)], 'The Service web forwards to port 8080, but no answer comes.'],
  ['http://web/', [service()], 'The Service web looks for app=web, which no pod has.'],
  ['http://web/', [service(), unready('a', 'Failed')], 'The pod a has the status Failed.'],
  ['http://web/', [service(), ready('a')], 'The Service web has no ready endpoints.'],
])('a request to %s among %j stops here: %s', (url, objects, trouble) => {
  const cluster = viewOfObjects(['namespace/default', ...objects].map(parseObject));
  expect(serviceTrouble(cluster, url, 'default')?.(english)).toBe(trouble);
});

test.each([
  ['2027-01-01T00:00:04Z', 'The pods of the Service web have only just started.'],
  ['2027-01-01T00:00:05Z', 'The Service web forwards to port 8080, but no answer comes.'],
])('at %s, a request that a new pod has not answered is explained: %s', (now, trouble) => {
  const condition = '{ type: Ready, status: "True", lastTransitionTime: "2027-01-01T00:00:00Z" }';
  const pod = `pod/a ${WEB}, status: { conditions: [${condition}] }`;
  const cluster = viewOfObjects(['namespace/default', service(), slice(TO_A), pod].map(parseObject));
  expect(serviceTrouble(cluster, 'http://web/', 'default', true, Date.parse(now))?.(english)).toBe(trouble);
});
