/** Which rule of an audit policy applies to a request, and what its level puts into the event. */
import { describe, expect, it } from 'vitest';
import {
  type AuditRule,
  auditConfigFor,
  readAuditPolicy,
} from '../../../../src/sim/k8s/apiserver/audit/audit-policy.ts';
import { attributes, CORE, create, createNamespace, pod, worldWith } from './requests.ts';

const WEB = `${CORE}/pods/web`;
const core = (...resources: string[]) => ({ resources: [{ group: 'batch' }, { resources }] });
const policyOf = (fields: object) => JSON.stringify({ apiVersion: 'audit.k8s.io/v1', kind: 'Policy', ...fields });

it.each<[Omit<AuditRule, 'level'>, string, boolean]>([
  [{}, '/version', true],
  [{ users: ['jane'], userGroups: ['devs'], verbs: ['get'] }, WEB, true],
  [{ users: ['john'] }, WEB, false],
  [{ userGroups: ['ops'] }, WEB, false],
  [{ verbs: ['list'] }, WEB, false],
  [{ namespaces: ['default'] }, WEB, true],
  [{ namespaces: ['other'] }, WEB, false],
  [{ namespaces: [''] }, '/api/v1/nodes', true],
  [{ namespaces: [''] }, '/version', false],
  [core(), `${WEB}/log`, true],
  [{ resources: [{ group: 'apps' }] }, WEB, false],
  [core('secrets', 'pods'), WEB, true],
  [core('pods'), `${WEB}/log`, false],
  [core('pods/log'), `${WEB}/log`, true],
  [core('pods/*'), `${WEB}/log`, true],
  [core('*/log'), `${WEB}/log`, true],
  [core('*/log'), `${WEB}/status`, false],
  [core('*'), `${WEB}/log`, true],
  [{ resources: [{ resources: ['pods'], resourceNames: ['web'] }] }, WEB, true],
  [{ resources: [{ resources: ['pods'], resourceNames: ['db'] }] }, WEB, false],
  [{ nonResourceURLs: ['*'] }, '/version', true],
  [{ nonResourceURLs: ['*'] }, WEB, false],
  [{ nonResourceURLs: ['/version', '/healthz'] }, '/healthz', true],
  [{ nonResourceURLs: ['/healthz'] }, '/healthz/etcd', false],
  [{ nonResourceURLs: ['/healthz*'] }, '/healthz/etcd', true],
  [{ nonResourceURLs: ['/healthz*'] }, '/version', false],
])('the first rule that matches decides: %j and GET %s by jane of devs: %s', (rule, path, matches) => {
  const { level } = auditConfigFor(
    { rules: [{ level: 'Request', ...rule }, { level: 'Metadata' }] },
    attributes(`GET ${path}`),
  );
  expect(level).toBe(matches ? 'Request' : 'Metadata');
});

describe('a policy', () => {
  it.each<[object, string]>([
    [{ level: '' }, 'rules[0].level: Required value'],
    [{ nonResourceURLs: ['healthz'] }, "must begin with a '/' character"],
    [{ nonResourceURLs: ['/a*/b'] }, "wildcards '*' must be the final character"],
    [{ nonResourceURLs: ['/a'], namespaces: ['a'] }, 'cannot apply to both regular resources and non-resource URLs'],
    [{ nonResourceURLs: ['/a'], resources: [{}] }, 'cannot apply to both regular resources and non-resource URLs'],
    [{ resources: [{ group: 'apps/v1' }] }, 'rules[0].resources.group: Invalid value: "apps/v1"'],
    [{ resources: [{ resourceNames: ['a'] }] }, 'using resourceNames requires at least one resource'],
    [{ verbs: 'get' }, 'failed decoding'],
  ])('is refused for a rule with %j', (rule, error) => {
    expect(readAuditPolicy('/p', policyOf({ rules: [{ level: 'None', ...rule }] }))).toEqual({
      ok: false,
      error: expect.stringContaining(error),
    });
  });

  it('may have wildcards, groups and names', () => {
    const resources = [{ group: 'apps' }, { resources: ['pods'], resourceNames: ['a'] }];
    const rules = [
      { level: 'None', nonResourceURLs: ['*', '/a*'] },
      { level: 'None', resources },
    ];
    expect(readAuditPolicy('/p', policyOf({ rules }))).toMatchObject({ ok: true, warning: '' });
  });

  it.each([
    [{ apiVersion: undefined }, 'unknown group version field'],
    [{ apiVersion: 'audit.k8s.io/v1beta1' }, 'no kind "Policy" is registered for version "audit.k8s.io/v1beta1"'],
    [{ kind: 'Rules' }, 'no kind "Rules" is registered'],
  ])('is refused with the type %o', (type, error) => {
    expect(readAuditPolicy('/p', policyOf({ ...type, rules: [{ level: 'None' }] }))).toEqual({
      ok: false,
      error: expect.stringContaining(error),
    });
  });
});

describe('an event', () => {
  const rules = [
    { level: 'None', users: ['system:apiserver'] },
    { level: 'Request', ...core('secrets') },
    { level: 'RequestResponse', ...core('configmaps'), omitManagedFields: true },
    { level: 'Metadata' },
  ];
  const flags = ['--audit-policy-file=/etc/policy', '--audit-log-path=-'];
  const world = worldWith(flags, { '/etc/policy': policyOf({ rules }) });
  const last = (back = 1) => JSON.parse(world.log().at(-back) ?? '') as Record<string, unknown>;

  it.each([
    ['serviceaccounts', []],
    ['secrets', ['requestObject']],
    ['configmaps', ['requestObject', 'responseObject']],
  ])('of %s has the bodies %j, but only in its last stage', (resource, bodies) => {
    world.post(`${CORE}/${resource}`, { metadata: { name: 'a' } });
    const bodiesOf = (event: object) => Object.keys(event).filter((field) => field.endsWith('Object'));
    expect([last(2)['stage'], bodiesOf(last(2))]).toEqual(['RequestReceived', []]);
    expect([last()['stage'], bodiesOf(last())]).toEqual(['ResponseComplete', bodies]);
  });

  it('leaves out the managed fields of objects and lists if the rule says so', () => {
    const { metadata } = create(world, `${CORE}/configmaps`, { metadata: { name: 'full' }, data: { k: 'v' } });
    expect(metadata.managedFields).toHaveLength(1);
    const body = { metadata: { name: 'full', managedFields: metadata.managedFields }, data: { k: 'v' } };
    world.put(`${CORE}/configmaps/full`, body);
    expect(last()['requestObject']).toEqual({ metadata: { name: 'full' }, data: { k: 'v' } });
    world.get(`${CORE}/configmaps`, { fieldSelector: 'metadata.name=full' });
    expect(last()['responseObject']).toMatchObject({ items: [{ data: { k: 'v' } }] });
    expect(world.log().at(-1)).not.toContain('managedFields');
  });

  it('of a path has no object, and of a plain request no second user', () => {
    world.get('/version');
    for (const field of ['objectRef', 'impersonatedUser', 'authenticationMetadata', 'user.uid'])
      expect(last()).not.toHaveProperty(field);
  });

  it('of an impersonation names both users, and the constraint that allowed it', () => {
    world.ask({ path: '/version', impersonate: { user: 'jane', uid: '7' } });
    expect(last()).toMatchObject({
      user: { username: 'kubernetes-admin' },
      impersonatedUser: { username: 'jane', uid: '7' },
      authenticationMetadata: { impersonationConstraint: 'impersonate:user-info' },
    });
  });

  it('of a pod tells what the audit level of Pod Security forbids', () => {
    const pods = `${createNamespace(world, 'audited', { 'pod-security.kubernetes.io/audit': 'baseline' })}/pods`;
    const violations = (name: string, spec: object) => {
      world.post(pods, pod(name, spec));
      return (last()['annotations'] as Record<string, string>)['pod-security.kubernetes.io/audit-violations'];
    };
    expect(violations('a', { hostPID: true })).toBe(
      'would violate PodSecurity "baseline:latest": host namespaces (hostPID=true)',
    );
    expect(violations('b', {})).toBeUndefined();
  });

  it('is one line of text in the format legacy', () => {
    const legacy = worldWith([...flags, '--audit-log-format=legacy'], { '/etc/policy': policyOf({ rules }) });
    expect(legacy.log().at(-1)).toMatch(
      / AUDIT: id=.* method="create" user="kubernetes-admin" .* as="<self>" .* response="201"$/,
    );
    legacy.ask({ path: '/version', impersonate: { user: 'jane' } });
    expect(legacy.log().at(-1)).toContain(' as="jane" ');
  });
});
