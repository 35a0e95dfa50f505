/** Which requests the rules of RBAC and ABAC match, and who may grant them. */
import { describe, expect, it } from 'vitest';
import { authorizeAbac, readAbacPolicies } from '../../../../src/sim/k8s/apiserver/authorize/abac.ts';
import { ruleAllows } from '../../../../src/sim/k8s/apiserver/authorize/rbac.ts';
import { access, attributes, CORE, create, DRY, verdict, worldWith } from './requests.ts';

const GROUP = 'rbac.authorization.k8s.io';
const RBAC = `/apis/${GROUP}/v1`;
const IN_DEFAULT = `${RBAC}/namespaces/default`;
const WEB = `${CORE}/pods/web`;
const rule = (verb: string, resource: string, more: object = {}) => ({
  verbs: [verb],
  apiGroups: [''],
  resources: [resource],
  ...more,
});
const url = (...nonResourceURLs: string[]) => ({ verbs: ['get'], nonResourceURLs });
const abacLine = (spec: object) =>
  JSON.stringify({ apiVersion: 'abac.authorization.kubernetes.io/v1beta1', kind: 'Policy', spec });

const world = worldWith(['--authorization-mode=Node,RBAC,ABAC', '--authorization-policy-file=/etc/abac'], {
  '/etc/abac': abacLine({ user: 'old', nonResourcePath: '/metrics' }),
});

it.each([
  [rule('get', 'pods'), WEB, true],
  [rule('list', 'pods'), WEB, false],
  [rule('get', 'pods', { apiGroups: ['apps'] }), WEB, false],
  [rule('get', 'pods'), `${WEB}/log`, false],
  [rule('get', 'pods/log'), `${WEB}/log`, true],
  [rule('get', 'pods/*'), `${WEB}/log`, false],
  [rule('get', '*/log'), `${WEB}/log`, true],
  [rule('get', '*/log'), `${WEB}/status`, false],
  [rule('get', '*/'), WEB, false],
  [rule('get', 'pods', { resourceNames: [] }), WEB, true],
  [rule('get', 'pods', { resourceNames: ['web'] }), WEB, true],
  [rule('get', 'pods', { resourceNames: ['db'] }), WEB, false],
  [rule('list', 'pods', { resourceNames: ['web'] }), `${CORE}/pods`, false],
  [rule('*', '*'), '/metrics', false],
  [url('*'), WEB, false],
  [url('*'), '/metrics', true],
  [url('/version', '/metrics'), '/metrics', true],
  [url('/metrics'), '/metrics/slis', false],
  [url('/metrics/*'), '/metrics/slis', true],
  [url('/metrics/*'), '/version', false],
])('the RBAC rule %j and GET %s: %s', (given, path, allows) => {
  expect(ruleAllows(given, attributes(`GET ${path}`))).toBe(allows);
});

function grant(user: string, scope: 'cluster' | 'namespace', ...rules: object[]): void {
  create(world, `${RBAC}/clusterroles`, { metadata: { name: user }, rules });
  bind(user, scope, user);
}

function bind(user: string, scope: 'cluster' | 'namespace', role: string): void {
  const body = {
    metadata: { name: `${user}-${role}` },
    roleRef: { kind: 'ClusterRole', name: role },
    subjects: [{ kind: 'User', name: user }],
  };
  create(world, scope === 'cluster' ? `${RBAC}/clusterrolebindings` : `${IN_DEFAULT}/rolebindings`, body);
}

describe('RBAC', () => {
  it('a RoleBinding grants a ClusterRole only in its namespace, and never its paths', () => {
    grant('local', 'namespace', rule('get', 'pods', { resourceNames: ['web'] }), rule('get', 'nodes'), url('/metrics'));
    const questions = [
      'get pods default/web',
      'get pods default/db',
      'get pods other/web',
      'get nodes a',
      'get /metrics',
    ];
    expect(questions.map((question) => access(world, 'local', question) === 'yes')).toEqual([
      true,
      false,
      false,
      false,
      false,
    ]);
    const review = {
      method: 'POST',
      path: '/apis/authorization.k8s.io/v1/selfsubjectrulesreviews',
      body: { spec: { namespace: 'default' } },
    } as const;
    const resourceRules = expect.arrayContaining([
      rule('get', 'pods', { resourceNames: ['web'] }),
      rule('get', 'nodes'),
    ]);
    expect(world.ask(review, 'local').body).toMatchObject({ status: { resourceRules, incomplete: false } });
    expect(world.ask(review, 'system:node:a/system:nodes').body).toMatchObject({ status: { incomplete: true } });
  });

  it('a refusal names the missing roles of the bindings that apply', () => {
    bind('lost', 'cluster', 'one');
    bind('lost', 'namespace', 'two');
    const missing = (name: string) => `clusterrole.${GROUP} "${name}" not found`;
    expect(access(world, 'lost', 'list pods other/')).toBe(
      `no: rbac: RBAC: ${missing('one')}\nabac: No policy matched.`,
    );
    expect(access(world, 'lost', 'list pods default/')).toBe(
      `no: rbac: RBAC: [${missing('one')}, ${missing('two')}]\nabac: No policy matched.`,
    );
  });
});

describe('a user grants only permissions that they have', () => {
  const about = (verbs: string[], resources: string[], more: object = {}) => ({
    verbs,
    apiGroups: [GROUP],
    resources,
    ...more,
  });
  const writes = about(['create', 'patch'], ['*']);
  grant(
    'lead',
    'cluster',
    writes,
    rule('get', 'pods'),
    url('/a'),
    about(['bind'], ['clusterroles'], { resourceNames: ['local'] }),
  );
  grant('escalator', 'cluster', writes, about(['escalate'], ['clusterroles']));
  grant('secretive', 'cluster', rule('get', 'secrets'));
  grant('reader', 'cluster', rule('get', 'pods'));
  const write = (user: string, path: string, body: object) =>
    verdict(
      world.ask({ method: 'POST', path, query: DRY, body: { metadata: { name: 'new' }, ...body } }, user),
    ).replace(/^403 user .* not currently held:\n/, 'lacks ');
  const aggregationRule = { clusterRoleSelectors: [{ matchLabels: { a: 'b' } }] };

  it.each<[object, string]>([
    [{ rules: [rule('get', 'pods'), url('/a')] }, 'ok'],
    [{ rules: [rule('get', 'pods', { resourceNames: ['web'] })] }, 'ok'],
    [{ rules: [rule('*', 'pods')] }, 'lacks {APIGroups:[""], Resources:["pods"], Verbs:["*"]}'],
    [{ rules: [url('/b'), rule('get', 'secrets', { resourceNames: ['s'] })] }, 'lacks {APIGroups:[""], Resources:["secrets"], ResourceNames:["s"], Verbs:["get"]}\n{NonResourceURLs:["/b"], Verbs:["get"]}'],
    [{ aggregationRule }, '403 must have cluster-admin privileges to use the aggregationRule'],
  ])('in a role with %j, unless they may escalate', (role, expected) => {
    expect(write('lead', `${RBAC}/clusterroles`, role)).toBe(expected);
    expect(write('escalator', `${RBAC}/clusterroles`, role)).toBe('ok');
  }); // biome-ignore format: a table

  it.each([
    ['reader', 'ok'],
    ['local', 'ok'],
    ['secretive', 'lacks {APIGroups:[""], Resources:["secrets"], Verbs:["get"]}'],
    ['gone', `404 rolebindings.${GROUP} "gone" not found`],
  ])('in a binding of the role %s, unless they may bind it', (name, expected) => {
    expect(write('lead', `${IN_DEFAULT}/rolebindings`, { roleRef: { kind: 'ClusterRole', name } })).toBe(expected);
  });

  it('but may change the finalizers of any role, as the garbage collector does', () => {
    const patch = (metadata: object) =>
      world.ask(
        {
          method: 'PATCH',
          path: `${RBAC}/clusterroles/secretive`,
          contentType: 'application/merge-patch+json',
          body: { metadata },
        },
        'lead',
      ).status;
    expect([patch({ finalizers: ['example.com/f'] }), patch({ labels: { a: 'b' } })]).toEqual([200, 403]);
  });
});

describe('ABAC', () => {
  const pods = { namespace: 'default', resource: 'pods' };
  it.each<[Record<string, string | boolean>, string, boolean]>([
    [{ user: 'jane', ...pods }, `DELETE ${WEB}`, true],
    [{ user: 'john', ...pods }, `GET ${WEB}`, false],
    [{ group: 'devs', ...pods }, `GET ${WEB}`, true],
    [{ user: 'jane', group: 'ops', ...pods }, `GET ${WEB}`, false],
    [pods, `GET ${WEB}`, false],
    [{ user: '*', ...pods, readonly: true }, `GET ${WEB}`, true],
    [{ group: '*', ...pods }, `GET ${WEB}`, true],
    [{ user: '*', ...pods, readonly: true }, `DELETE ${WEB}`, false],
    [{ user: '*', ...pods, namespace: 'other' }, `GET ${WEB}`, false],
    [{ user: '*', ...pods, resource: 'secrets' }, `GET ${WEB}`, false],
    [{ user: '*', ...pods, apiGroup: 'apps' }, `GET ${WEB}`, false],
    [{ user: '*', namespace: '*', resource: '*', apiGroup: '*' }, 'GET /metrics', false],
    [{ user: '*', nonResourcePath: '/metrics' }, 'GET /metrics', true],
    [{ user: '*', nonResourcePath: '/metrics' }, 'GET /metrics/slis', false],
    [{ user: '*', nonResourcePath: '/metrics/*' }, 'GET /metrics/slis', true],
    [{ user: '*', nonResourcePath: '/metrics/*' }, 'GET /version', false],
  ])('the policy %j and %s by jane of devs: %s', (policy, line, allowed) => {
    expect(authorizeAbac([{ user: 'nobody' }, policy], attributes(line))).toEqual({
      allowed,
      reason: allowed ? '' : 'No policy matched.',
    });
  });

  it('a star does not stand for anonymous users', () => {
    const anonymous = attributes('GET /version', 'system:anonymous/system:unauthenticated');
    expect(authorizeAbac([{ user: '*', nonResourcePath: '*' }], anonymous).allowed).toBe(false);
  });

  it('the file has one policy a line, and may have comments', () => {
    expect(readAbacPolicies('/p', `# staff\n\n${abacLine({ user: 'a' })}\n`)).toEqual([{ user: 'a' }]);
    expect(readAbacPolicies('/p', '\n{')).toContain('error reading policy file /p, line 2: {');
    expect(readAbacPolicies('/p', abacLine({}).replace('Policy', 'Role'))).toContain('line 1');
    expect(readAbacPolicies('/p', undefined)).toBe('open /p: no such file or directory');
  });

  it('allows what the authorizers before it had no opinion on', () => {
    expect(access(world, 'old', 'get /metrics')).toBe('yes');
  });
});
