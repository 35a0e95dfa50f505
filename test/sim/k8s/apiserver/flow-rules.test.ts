/** Which FlowSchema a request belongs to. */
import { expect, it } from 'vitest';
import type { FlowRule, FlowSchema, FlowSubject } from '../../../../src/sim/k8s/api/flow-control.ts';
import { byPrecedence, matchesSchema } from '../../../../src/sim/k8s/apiserver/fairness/flow-rules.ts';
import { attributes, CORE } from './requests.ts';

const schema = (name: string, spec: NonNullable<FlowSchema['spec']>): FlowSchema => ({
  apiVersion: 'flowcontrol.apiserver.k8s.io/v1',
  kind: 'FlowSchema',
  metadata: { name },
  spec,
});
const ANY = { verbs: ['*'], apiGroups: ['*'], resources: ['*'], clusterScope: true, namespaces: ['*'] };
const EVERYONE = { kind: 'User', user: { name: '*' } };
const ROBOT = 'system:serviceaccount:team:robot';

function matches(rule: FlowRule, line: string, who?: string): boolean {
  const request = attributes(line, who);
  return matchesSchema(schema('s', { rules: [{ subjects: [EVERYONE], ...rule }] }), request.user, request);
}

it('schemas are tried by precedence, and then by name', () => {
  const ordered = [
    schema('z', { matchingPrecedence: 1 }),
    ...['a', 'b', 'c'].map((name) => schema(name, { matchingPrecedence: 2 })),
  ];
  for (const given of [ordered, ordered.toReversed()]) expect(byPrecedence(given)).toEqual(ordered);
});

it.each<[FlowSubject, string[]]>([
  [EVERYONE, ['jane/devs', ROBOT]],
  [{ kind: 'User', user: { name: 'jane' } }, ['jane/devs']],
  [{ kind: 'Group', group: { name: '*' } }, ['jane/devs', ROBOT]],
  [{ kind: 'Group', group: { name: 'devs' } }, ['jane/devs']],
  [{ kind: 'ServiceAccount', serviceAccount: { namespace: 'team', name: '*' } }, [ROBOT]],
  [{ kind: 'ServiceAccount', serviceAccount: { namespace: 'team', name: 'robot' } }, [ROBOT]],
  [{ kind: 'ServiceAccount', serviceAccount: { namespace: 'team', name: 'rob' } }, []],
  [{ kind: 'ServiceAccount', serviceAccount: { namespace: 'tea', name: '*' } }, []],
])('the subject %j matches %j', (subject, matched) => {
  const rule = { subjects: [subject], resourceRules: [ANY] };
  expect(['jane/devs', ROBOT].filter((who) => matches(rule, 'GET /api/v1/pods', who))).toEqual(matched);
});

it.each<[object, string, boolean]>([
  [{ clusterScope: false }, 'GET /api/v1/pods', false],
  [{ clusterScope: false }, `GET ${CORE}/pods`, true],
  [{ namespaces: ['team'] }, `GET ${CORE}/pods`, false],
  [{ namespaces: ['team'] }, 'GET /api/v1/pods', true],
  [{ verbs: ['get'] }, `GET ${CORE}/pods`, false],
  [{ apiGroups: ['apps'] }, `GET ${CORE}/pods`, false],
  [{ resources: ['pods'] }, `GET ${CORE}/pods/a/log`, false],
  [{ resources: ['pods/log'] }, `GET ${CORE}/pods/a/log`, true],
  [{}, 'GET /healthz', false],
])('a resource rule with %j matches %s: %s', (change, line, expected) => {
  expect(matches({ resourceRules: [{ ...ANY, ...change }] }, line)).toBe(expected);
});

it.each([
  ['*', 'GET /healthz', true],
  ['*', 'POST /healthz', false],
  ['/healthz', 'GET /healthz', true],
  ['/healthz/*', 'GET /healthz/etcd', true],
  ['/health', 'GET /healthz', false],
])('a rule to get %s matches %s: %s', (url, line, expected) => {
  expect(matches({ nonResourceRules: [{ verbs: ['get'], nonResourceURLs: [url] }] }, line)).toBe(expected);
});
