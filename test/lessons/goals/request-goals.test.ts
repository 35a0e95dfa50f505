/** The goals that send requests, against a gateway whose answers the test gives. */
import { describe, expect, test } from 'vitest';
import { fetchUrl } from '../../../src/lessons/goals/fetch-url.ts';
import { checkByRequest } from '../../../src/lessons/goals/goals.ts';
import { accessReview, originOf } from '../../../src/lessons/goals/request-goals.ts';
import { plainWorld } from '../../support/plain-world.ts';
import { degreesOf, goalOf } from './lack-of.ts';

/** An error, or the body of a response. */
type Answer = string | object;

const KUBECONFIG = `apiVersion: v1
kind: Config
current-context: a
contexts: [{ name: a, context: { cluster: a, user: a } }]
clusters: [{ name: a, cluster: { server: "https://10.0.0.1:6443", insecure-skip-tls-verify: true } }]
users: [{ name: a, user: { token: a } }]`;
const { world } = plainWorld({
  objects: [
    'namespace/default',
    'pod/client spec: { nodeName: node-1 }, status: { podIP: 10.244.1.2 }',
    'pod/early spec: { nodeName: node-1 }, status: { phase: Pending }',
    'pod/blank spec: { nodeName: node-1 }, status: { podIP: "" }',
    'pod/lost spec: { nodeName: node-9 }, status: { podIP: 10.244.9.2 }',
  ],
  files: { 'laptop:/root/.kube/config': KUBECONFIG },
});

/** Gives the answers in turn, and then again. */
function gatewayWith(answers: readonly Answer[]) {
  const calls: [string, object][] = [];
  const call = async (address: string, body: object) => {
    const answer = answers[calls.length % answers.length];
    calls.push([address, body]);
    return typeof answer === 'string' ? { ok: false, error: answer } : { ok: true, body: answer };
  };
  return { gateway: { world, call } as never, calls };
}

const page = (status: number, body = '') => ({ status, body });
const REACH = 'reach: { from: pod/client, to: "http://10.0.0.9/"';
const SHARE = 'share: { from: laptop, to: "http://10.0.0.9/", says: new';
const from = (symptom: string) => `The pod client requests http://10.0.0.9/. ${symptom}`;
const failing = (symptom: string) => [symptom, '=', '=', from(symptom)];
const OTHER = 'The page says something else.';
const SILENT = ['The API server does not answer your laptop.'];
const CAN = 'canI: { as: ana, verb: get, resource: pods';
const review = (allowed: boolean) => ({ status: 201, body: { status: { allowed } } });

test.each<[string, Answer[], string[], (string | number)?]>([
  [`${REACH}, says: open }`, [page(200, 'now open')], []],
  [`${REACH}, status: 0 }`, ['timeout'], []],
  [`${REACH} }`, [page(503)], failing('The answer is HTTP 503.'), 503],
  [`${REACH} }`, ['connection refused'], failing('The connection is refused.'), 'refused'],
  [`${REACH} }`, ['i/o timeout'], failing('The request gets no answer.'), 'noAnswer'],
  [`${REACH} }`, ['reset'], failing('The request fails.'), 'noAnswer'],
  [
    `${REACH}, says: open }`,
    [page(200, '<h1>closed</h1>')],
    [
      OTHER,
      'The page says “closed”.',
      'The page says “closed”, not “open”.',
      from('The page says “closed”, not “open”.'),
    ],
    'wrongPage',
  ],
  [
    `${REACH}, status: 0 }`,
    [page(200)],
    [
      'The answer is HTTP 200.',
      'The pod client still gets an answer, with HTTP 200.',
      '=',
      'The pod client still reaches http://10.0.0.9/, and must not.',
    ],
    200,
  ],
  [
    'reach: { from: laptop, to: "http://web/" }',
    [],
    [
      'The name web does not resolve.',
      '=',
      'There is no Service web.',
      'Your laptop requests http://web/. The name web does not resolve.',
    ],
    'unknownName',
  ],
  ['reach: { from: pod/early, to: "http://web/" }', [], ['The pod early has the status Pending.']],
  ['share: { from: pod/early, to: "http://web/", says: a, percent: 1 }', [], ['The pod early has the status Pending.']],
  [`${SHARE}, percent: 59 }`, [page(200, 'new'), page(200, 'old')], []],
  [
    `${SHARE}, percent: 60 }`,
    [page(200, 'new'), page(200, 'old')],
    ['That page answers 50 % of the requests.'],
    'wrongPage',
  ],
  [
    `${SHARE}, percent: 50 }`,
    [page(200, 'old')],
    [OTHER, 'The page says “old”.', 'The page says “old”, not “new”.'],
    'wrongPage',
  ],
  [`${SHARE}, percent: 50 }`, [page(200, 'new'), 'timeout'], ['A request got no answer.'], 'noAnswer'],
  ['apiWritable: true', [page(201)], []],
  ['apiWritable: true', [page(409)], []],
  ['apiWritable: true', [page(400)], ['The API server refuses changes.']],
  ['apiWritable: true', ['timeout'], SILENT],
  ['apiWritable: true', [page(201), page(200), 'timeout'], ['The API server answers only now and then.']],
  ['answers: /livez', [page(399)], []],
  ['answers: /livez', ['timeout'], ['The request gets no answer.']],
  [
    'answers: /livez',
    [page(400)],
    ['The answer is HTTP 400.', '=', '=', 'Your laptop requests /livez. The answer is HTTP 400.'],
  ],
  [`${CAN} }`, [review(true)], []],
  [`${CAN}, allowed: false }`, [review(false)], []],
  [`${CAN}, allowed: false }`, [page(400)], SILENT],
  [`${CAN}, allowed: false }`, ['timeout'], SILENT],
  [
    `${CAN}, allowed: false }`,
    [review(true)],
    ['The API server still allows the request.', 'The user ana may still get pods in default.'],
  ],
  [
    `${CAN} }`,
    [review(false)],
    [
      'The API server forbids the request.',
      'The user ana may not get pods in default.',
      '=',
      'The user ana may not get pods in default. No binding names it.',
    ],
  ],
  ['exists: pod/client', [], []],
])('%s, answered with %j', async (yaml, answers, texts, outcome = undefined) => {
  const result = await checkByRequest(gatewayWith(answers).gateway, goalOf(yaml).predicate);
  expect([degreesOf(result.met ? undefined : result), result.outcome]).toEqual([texts, outcome]);
});

test('a request comes from a machine, or from a pod that has an address on one', () => {
  const senders = ['cp-1', 'pod/client', 'node-9', 'pod/none', 'pod/early', 'pod/blank', 'pod/lost'];
  const origins = senders.map((sender) => originOf(world, sender)).map((origin) => origin && [origin.host, origin.ip]);
  expect(origins).toEqual([['cp-1', undefined], ['node-1', '10.244.1.2'], ...Array(5).fill(undefined)]);
});

test('a review of access names the resource, its subresource and its group', () => {
  const { body } = accessReview({ as: 'ana', verb: 'get', resource: 'hives/scale.bees.example', namespace: 'shop' });
  expect(body).toMatchObject({
    spec: { resourceAttributes: { resource: 'hives', subresource: 'scale', group: 'bees.example', namespace: 'shop' } },
  });
});

describe('fetchUrl', () => {
  const files: Record<string, string> = {
    '/etc/hosts': '10.0.0.7 shop\n',
    '/etc/resolv.conf': 'search a.local\nnameserver 10.96.0.10\n',
  };
  const origin = { host: 'node-1', read: (path: string) => files[path] };
  const records = (...addresses: string[]) => ({ answers: addresses.map((data) => ({ type: 'A', data })) });
  const DNS = '10.96.0.10:53';
  const unresolved = { ok: false, error: 'web has no address', unresolved: 'web' };

  test.each<[string, Answer[], string[], object]>([
    ['ftp://web/', [], [], { ok: false, error: 'not an http:// address: ftp://web/' }],
    ['http://shop:81', [page(200, 'a')], ['10.0.0.7:81'], { ok: true, status: 200, text: 'a' }],
    ['http://web/', ['timeout'], [DNS], unresolved],
    ['http://web/', [records('no address'), { answers: [{ type: 'TXT', data: '1.1.1.1' }] }], [DNS, DNS], unresolved],
    [
      'http://web/',
      [records(), records('1.1.1.1', '2.2.2.2', '3.3.3.3'), page(200), page(500, 'worst'), page(404)],
      [DNS, DNS, '1.1.1.1:80', '2.2.2.2:80', '3.3.3.3:80'],
      { ok: true, status: 500, text: 'worst' },
    ],
  ])('asks for %s, answered with %j', async (url, answers, addresses, result) => {
    const { gateway, calls } = gatewayWith(answers);
    expect(await fetchUrl(gateway, url, origin, 1)).toEqual(result);
    expect(calls.map(([address]) => address)).toEqual(addresses);
  });

  test('posts a form, and else gets the page', async () => {
    const { gateway, calls } = gatewayWith([page(200)]);
    for (const form of [undefined, 'a=1']) await fetchUrl(gateway, 'http://shop/cart', origin, 1, form);
    expect(calls.map(([, body]) => body)).toMatchObject([
      { method: 'GET', path: '/cart' },
      { method: 'POST', path: '/cart', body: 'a=1' },
    ]);
  });
});
