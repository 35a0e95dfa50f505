import { expect, test } from 'vitest';
import { whyQuestionsAbout } from '../../../src/lessons/goals/why-questions.ts';
import { plainWorld } from '../../support/plain-world.ts';
import { goalOf } from './lack-of.ts';

const { world } = plainWorld({
  objects: [
    'deployment/web spec: { template: { metadata: { labels: { app: web } } } }',
    'statefulset/db',
    'pod/web-1 labels: { app: web }',
    'pod/client labels: { run: client }, status: { phase: Running }',
    'pod/shop/client status: { phase: Running }',
  ],
});
const questionsAbout = (yaml: string) => whyQuestionsAbout(world, goalOf(yaml).predicate);

test.each([
  ['reach: { from: laptop, to: "http://web/" }', ['why http://web/']],
  ['reach: { from: pod/client, to: "http://web/" }', ['why http://web/ --from pod/client']],
  ['reach: { from: pod/web-1, to: "http://web/" }', ['why pod web-1']],
  ['podsReady: { selector: app=web, count: 1 }', ['why deployment web']],
  ['podsReady: { selector: run=client, count: 1 }', ['why pod client']],
  ['podsReady: { selector: app=web, count: 1, of: job/shop/a }', ['why job a -n shop']],
  ['log: { pods: default/db-, has: a }', ['why statefulset db']],
  ['containers: { pods: shop/cl, count: 1 }', ['why pod client -n shop']],
  ['exists: node//a', ['why node a']],
  ['process: { process: cp-1/etcd }', ['why cp-1/etcd']],
  ['setting: { of: cp-1/kubelet, name: a, equals: b }', ['why cp-1/kubelet']],
  ['etcdHealthy: 3', ['why etcd']],
  ['apiWritable: true', ['why kube-apiserver']],
  ['nodesReady: 3', ['why']],
  ['answer: { is: a }', []],
])('%s is explained by %j', (yaml, commands) => {
  expect(questionsAbout(yaml).map(({ command }) => command)).toEqual(commands);
});

test.each([
  ['pod/shop/client', 'pod/client -n shop', 'pod/client', 'shop'],
  ['node-1', 'node-1', 'node-1', undefined],
])('a request from %s is followed from there', (from, flags, client, namespace) => {
  expect(questionsAbout(`reach: { from: ${from}, to: "http://web/" }`)).toEqual([
    { command: `why http://web/ --from ${flags}`, about: 'request', url: 'http://web/', client, namespace },
  ]);
});
