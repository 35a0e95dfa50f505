import { expect, test } from 'vitest';
import { viewOfObjects } from '../../../src/lessons/goals/cluster-view.ts';
import { explainDenial, groupsOf, tooMuchAccess, unmetAccess } from '../../../src/lessons/goals/rights.ts';
import { english } from '../../../src/lessons/goals/words-en.ts';
import { parseObject } from '../../support/plain-objects.ts';
import { degreesOf, lacksOf } from './lack-of.ts';

const ANA = 'kind: User, name: ana';
const binding = (subject: string, kind = 'rolebinding') =>
  `${kind}/b roleRef: { kind: ClusterRole, name: r }, subjects: [{ ${subject} }]`;
const rule = (verbs: string, resources: string, groups = '""') =>
  `verbs: [${verbs}], resources: [${resources}], apiGroups: [${groups}]`;
const GET_PODS = '[{ verbs: [get], resources: [pods] }]';
const more = (right: string, kind = 'RoleBinding') => [
  'The user ana has a right that the task does not need.',
  `The user ana may also ${right}, through the ${kind} b.`,
];

test.each<[string, string, string[]]>([
  [`exactly: ${GET_PODS}`, rule('get', 'pods'), []],
  [`only: ${GET_PODS}`, rule('get, list', 'pods'), more('list pods in default')],
  [`only: ${GET_PODS}`, rule('get', 'pods/log'), more('get pods/log in default')],
  [`only: ${GET_PODS}`, rule('"*"', 'pods'), more('* pods in default')],
  [`only: ${GET_PODS}`, rule('get', 'pods', 'bees.example'), more('get pods in default')],
  [`only: ${GET_PODS}`, rule('get', 'pods, nodes', '"", apps'), []],
  [`only: ${GET_PODS}`, rule('get', 'namespaces'), more('get namespaces in default')],
  [`only: ${GET_PODS}`, rule('get', 'hives', 'apps'), more('get hives in default')],
  [`only: ${GET_PODS}`, rule('create', 'selfsubjectaccessreviews', '"*"'), []],
  [`only: ${GET_PODS}`, 'verbs: [get], nonResourceURLs: [/metrics]', []],
  [`only: ${GET_PODS}`, '', []],
  [
    `exactly: ${GET_PODS}`,
    '',
    ['The user ana lacks a right that the task needs.', 'The user ana may not get pods in default.'],
  ],
  [`only: ${GET_PODS}, about: [nodes, pods]`, rule('get', 'secrets'), []],
  [`only: ${GET_PODS}, about: [nodes, secrets]`, rule('get', 'secrets'), more('get secrets in default')],
  [`only: ${GET_PODS}`, `${rule('get', 'pods')}, resourceNames: [web]`, []],
  [
    'only: [{ verbs: [get], resources: [pods], names: [db] }]',
    `${rule('get', 'pods')}, resourceNames: [web]`,
    more('get pods/web in default'),
  ],
  ['only: [{ namespace: shop, verbs: [get], resources: [pods] }]', rule('get', 'pods'), more('get pods in default')],
  ['only: [{ namespace: "", verbs: ["*"], resources: ["*"] }]', rule('get', 'deployments', 'apps'), []],
  ['exactly: [{ verbs: [get], resources: [deployments/scale] }]', rule('get', 'deployments/scale', 'apps'), []],
  ['exactly: [{ verbs: [get], resources: [hives.bees.example] }]', rule('get', 'hives', 'bees.example'), []],
])('the goal %s, with a RoleBinding to the rule { %s }', (fields, granted, texts) => {
  const objects = [binding(ANA), `clusterrole/r rules: [{ ${granted} }]`];
  expect(lacksOf(`rights: { as: ana, ${fields} }`, { objects })).toEqual(texts);
});

test.each<[string, string, string[]]>([
  ['[]', rule('get', 'nodes'), more('get nodes in the whole cluster', 'ClusterRoleBinding')],
  [
    '[]',
    'verbs: [get], nonResourceURLs: [/healthz, /metrics]',
    more('get /metrics in the whole cluster', 'ClusterRoleBinding'),
  ],
  ['[{ namespace: "", verbs: [get], resources: [/metrics] }]', 'verbs: [get], nonResourceURLs: [/metrics]', []],
])('the goal only: %s, with a ClusterRoleBinding to the rule { %s }', (grants, granted, texts) => {
  const objects = [binding(ANA, 'clusterrolebinding'), `clusterrole/r rules: [{ ${granted} }]`];
  expect(lacksOf(`rights: { as: ana, only: ${grants} }`, { objects })).toEqual(texts);
});

const ROBOT = 'system:serviceaccount:default:robot';

test.each([
  ['ana', 'kind: User, name: bob }, { kind: User, name: ana', true],
  ['ana', 'kind: Group, name: ana', false],
  ['ana, groups: [cooks]', 'kind: Group, name: cooks', true],
  [ROBOT, 'kind: Group, name: "system:serviceaccounts:default"', true],
  [ROBOT, 'kind: ServiceAccount, name: robot', true],
  [ROBOT, 'kind: ServiceAccount, name: robot, namespace: shop', false],
])('%s is the subject { %s }: %s', (user, subject, isBound) => {
  const objects = [binding(subject), `clusterrole/r rules: [{ ${rule('get', 'pods')} }]`];
  expect(lacksOf(`rights: { as: ${user}, exactly: ${GET_PODS} }`, { objects }).length === 0).toBe(isBound);
});

const access = { as: ROBOT, verb: 'get', resource: 'pods', namespace: 'shop' };

test.each([
  [true, true, []],
  [false, false, []],
  [true, false, ['The API server still allows the request.', 'The ServiceAccount robot may still get pods in shop.']],
  [false, true, ['The API server forbids the request.', 'The ServiceAccount robot may not get pods in shop.']],
])('access that is %s and should be %s', (isAllowed, allowed, texts) => {
  expect(degreesOf(unmetAccess(isAllowed, { kind: 'canI', ...access, allowed }))).toEqual(texts);
});

test.each([
  [ANA, 'No binding names it.'],
  ['kind: ServiceAccount, name: robot', 'It has only the RoleBinding b in the namespace default.'],
  ['kind: User, name: robot', 'The RoleBinding b names the user robot instead.'],
])('a denial is explained by a binding of { %s }', (subject, reason) => {
  const cluster = viewOfObjects([parseObject(binding(subject))]);
  expect(explainDenial(cluster, access)(english)).toBe(`The ServiceAccount robot may not get pods in shop. ${reason}`);
});

test('a forbidden right names its namespace only if its resource has one', () => {
  expect(tooMuchAccess(access).en).toBe(
    'The ServiceAccount robot may now get pods in shop. That is more than it needs.',
  );
  expect(tooMuchAccess({ ...access, as: 'system:serviceaccount:shop:default', resource: 'nodes/proxy' }).en).toBe(
    'The ServiceAccount default may now get nodes/proxy in the whole cluster. That is more than it needs.',
  );
});

test.each([
  ['ana', []],
  [ROBOT, ['system:serviceaccounts', 'system:serviceaccounts:default']],
  ['system:bootstrap:abc', ['system:bootstrappers', 'system:bootstrappers:kubeadm:default-node-token']],
])('authentication gives %s its groups', (user, groups) => {
  expect(groupsOf(user)).toEqual([...groups, 'system:authenticated']);
});
