import { describe, expect, it } from 'vitest';
import type { WantedUser } from '../../../../src/sim/k8s/api/http.ts';
import type { KubeObject } from '../../../../src/sim/k8s/api/types.ts';
import { issue, privateKeyPem } from '../../../../src/sim/lib/certificates/certificate.ts';
import { EPOCH_MS } from '../../../../src/sim/lib/units.ts';
import { createWorld, FLAGS, message } from './world.ts';

const RBAC = '/apis/rbac.authorization.k8s.io/v1';
const JANE = 'jane/devs';
const PODS = '/api/v1/namespaces/default/pods';

describe('authentication', () => {
  it('uses the client certificate or token, else the user is anonymous', () => {
    const world = createWorld();
    const whoami = (request: object, user: string) =>
      world.ask(
        { method: 'POST', path: '/apis/authentication.k8s.io/v1/selfsubjectreviews', body: {}, ...request },
        user,
      ).body;
    expect(whoami({}, 'jane/devs')).toMatchObject({
      status: { userInfo: { username: 'jane', groups: ['devs', 'system:authenticated'] } },
    });
    world.post('/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'bot' } });
    const made = world.post('/api/v1/namespaces/default/serviceaccounts/bot/token', {
      spec: { expirationSeconds: 600 },
    });
    expect(made.status).toBe(201);
    const { token } = (made.body as { status: { token: string } }).status;
    expect(whoami({ token }, '')).toMatchObject({
      status: { userInfo: { username: 'system:serviceaccount:default:bot' } },
    });
    expect(world.ask({ path: PODS }, '').status).toBe(403);
    expect(message(world.ask({ path: PODS }, ''))).toContain('User "system:anonymous" cannot list resource "pods"');
    expect(world.ask({ path: PODS, token: 'rubbish' }, '')).toMatchObject({
      status: 401,
      body: { reason: 'Unauthorized' },
    });
    world.run(700);
    expect(world.ask({ path: PODS, token }, '').status).toBe(401);
    expect(world.log().at(-1)).toContain('service account token has expired');
    world.delete('/api/v1/namespaces/default/serviceaccounts/bot');
  });

  it('accepts anonymous requests only for the paths in --authentication-config', () => {
    const path = '/etc/kubernetes/pki/authentication.yaml';
    const start = (anonymous: string, ...flags: string[]) => {
      const world = createWorld([...FLAGS, `--authentication-config=${path}`, ...flags], false);
      const head = 'apiVersion: apiserver.config.k8s.io/v1\nkind: AuthenticationConfiguration\n';
      world.kernel.files.writeHost('cp-1', path, `${head}anonymous: ${anonymous}`);
      world.run(5);
      return world;
    };
    const world = start('{ enabled: true, conditions: [{ path: /livez }] }');
    expect(world.ask({ path: '/livez' }, '').status).toBe(200);
    expect(world.ask({ path: '/version' }, '').status).toBe(401);
    expect(start('{ enabled: false }').ask({ path: '/livez' }, '').status).toBe(401);
    expect(start('{ enabled: true }', '--anonymous-auth=true').log().at(-1)).toContain(
      '"command failed" err="anonymous: Forbidden: --anonymous-auth flag cannot be set when anonymous field is configured',
    );
  });

  it('refuses a certificate of an unknown CA', () => {
    const world = createWorld();
    const times = { notBefore: EPOCH_MS - 1, notAfter: EPOCH_MS + 1e12 };
    const evil = {
      certificate: issue('self', { subject: { cn: 'kubernetes' }, keyId: 'evil', isCa: true, ...times }),
      key: privateKeyPem('evil'),
    };
    world.kernel.files.writeHost('cp-1', '/etc/kubernetes/pki/ca.crt', evil.certificate);
    world.run(1);
    expect(world.get(PODS)).toMatchObject({ status: 401 });
  });
});

describe('authorization', () => {
  it('refuses with the real message until a role allows the request', () => {
    const world = createWorld();
    expect(message(world.ask({ path: PODS }, JANE))).toBe(
      'pods is forbidden: User "jane" cannot list resource "pods" in API group "" in the namespace "default"',
    );
    expect(message(world.ask({ path: '/apis/apps/v1/deployments' }, JANE))).toBe(
      'deployments.apps is forbidden: User "jane" cannot list resource "deployments" in API group "apps" at the cluster scope',
    );
    expect(message(world.ask({ path: '/metrics' }, JANE))).toBe('forbidden: User "jane" cannot get path "/metrics"');
    expect(message(world.ask({ path: `${PODS}/box/log` }, JANE))).toBe(
      'pods "box" is forbidden: User "jane" cannot get resource "pods/log" in API group "" in the namespace "default"',
    );
    const binding = (name: string, role: string) => ({
      metadata: { name },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: role === 'view' ? 'ClusterRole' : 'Role', name: role },
      subjects: [{ kind: 'Group', name: 'devs', apiGroup: 'rbac.authorization.k8s.io' }],
    });
    world.post(`${RBAC}/namespaces/default/rolebindings`, binding('v', 'view'));
    expect(world.ask({ path: PODS }, JANE).status).toBe(200);
    expect(world.ask({ path: '/api/v1/namespaces/kube-system/pods' }, JANE).status).toBe(403);
    world.delete(`${RBAC}/namespaces/default/rolebindings/v`);
    expect(world.ask({ path: PODS }, JANE).status).toBe(403);
    world.post(`${RBAC}/namespaces/default/rolebindings`, binding('m', 'gone'));
    expect(message(world.ask({ path: PODS }, JANE))).toContain(
      'in the namespace "default": rbac: RBAC: role.rbac.authorization.k8s.io "gone" not found',
    );
    world.post(`${RBAC}/namespaces/default/roles`, {
      metadata: { name: 'gone' },
      rules: [{ apiGroups: [''], resources: ['pods'], resourceNames: ['box'], verbs: ['get'] }],
    });
    expect(world.ask({ path: PODS }, JANE).status).toBe(403);
    expect(world.ask({ path: `${PODS}/box` }, JANE).status).toBe(404);
  });

  it('allows a rule with resourceNames only for those objects, and so for no list', () => {
    const world = createWorld();
    world.post(`${RBAC}/namespaces/default/roles`, {
      metadata: { name: 'box' },
      rules: [{ apiGroups: [''], resources: ['pods'], resourceNames: ['box'], verbs: ['get', 'list'] }],
    });
    world.post(`${RBAC}/namespaces/default/rolebindings`, {
      metadata: { name: 'box' },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'box' },
      subjects: [{ kind: 'Group', name: 'devs', apiGroup: 'rbac.authorization.k8s.io' }],
    });
    const statuses = [`${PODS}/box`, `${PODS}/other`, PODS].map((path) => world.ask({ path }, JANE).status);
    expect(statuses).toEqual([404, 403, 403]);
  });

  it('supports access reviews and impersonation', () => {
    const world = createWorld();
    const review = { spec: { resourceAttributes: { namespace: 'default', verb: 'list', resource: 'pods' } } };
    const path = '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews';
    expect(world.post(path, review).body).toMatchObject({ status: { allowed: true } });
    expect(world.ask({ method: 'POST', path, body: review }, JANE).body).toMatchObject({ status: { allowed: false } });
    expect(message(world.ask({ path: PODS, impersonate: { user: 'bob' } }))).toContain(
      'User "bob" cannot list resource "pods"',
    );
    expect(message(world.ask({ path: PODS, impersonate: { user: 'bob' } }, JANE))).toBe(
      'pods is forbidden: User "jane" cannot impersonate-on:user-info:list resource "pods" in API group "" in the namespace "default"',
    );
  });

  describe('of impersonation', () => {
    const REVIEW = '/apis/authentication.k8s.io/v1/selfsubjectreviews';
    const may = (world: ReturnType<typeof createWorld>, rules: readonly object[]) => {
      world.post(`${RBAC}/clusterroles`, { metadata: { name: 'pretend' }, rules });
      world.post(`${RBAC}/clusterrolebindings`, {
        metadata: { name: 'pretend' },
        roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'pretend' },
        subjects: [{ kind: 'User', name: 'jane', apiGroup: 'rbac.authorization.k8s.io' }],
      });
    };
    const ask = (world: ReturnType<typeof createWorld>, impersonate: WantedUser) =>
      world.ask({ method: 'POST', path: REVIEW, body: {}, impersonate }, JANE);

    it('may be granted for each user, group and extra field', () => {
      const world = createWorld();
      may(world, [
        { apiGroups: [''], resources: ['users', 'groups', 'serviceaccounts'], verbs: ['impersonate'] },
        { apiGroups: ['authentication.k8s.io'], resources: ['userextras/scopes'], verbs: ['impersonate'] },
      ]);
      const bob = { user: 'bob', groups: ['devs'], extra: { scopes: ['view', 'edit'] } };
      expect(ask(world, bob).body).toMatchObject({
        status: { userInfo: { username: 'bob', groups: ['devs', 'system:authenticated'], extra: bob.extra } },
      });
      // Impersonation last succeeded in legacy mode, so the refusal has that mode's message.
      expect(message(ask(world, { user: 'bob', uid: '7' }))).toBe(
        'uids.authentication.k8s.io "7" is forbidden: User "jane" cannot impersonate resource "uids" in API group "authentication.k8s.io" at the cluster scope',
      );
      expect(message(ask(world, { user: 'bob', extra: { colour: ['red'] } }))).toContain(
        'cannot impersonate resource "userextras/colour" in API group "authentication.k8s.io"',
      );
    });

    it('may be granted for some requests only', () => {
      const world = createWorld();
      may(world, [
        { apiGroups: ['authentication.k8s.io'], resources: ['nodes'], verbs: ['impersonate:arbitrary-node'] },
        { apiGroups: ['authentication.k8s.io'], resources: ['*'], verbs: ['impersonate:user-info'] },
        {
          apiGroups: ['authentication.k8s.io'],
          resources: ['selfsubjectreviews'],
          verbs: ['impersonate-on:arbitrary-node:create', 'impersonate-on:user-info:create'],
        },
      ]);
      expect(ask(world, { user: 'system:node:node-1' }).body).toMatchObject({
        status: { userInfo: { username: 'system:node:node-1', groups: ['system:nodes', 'system:authenticated'] } },
      });
      expect(message(world.ask({ path: PODS, impersonate: { user: 'system:node:node-1' } }, JANE))).toBe(
        'pods is forbidden: User "jane" cannot impersonate-on:arbitrary-node:list resource "pods" in API group "" in the namespace "default"',
      );
      expect(ask(world, { user: 'bob', uid: '7', extra: { 'example.com/scope': ['view'] } }).status).toBe(201);
      expect(message(ask(world, { user: 'bob', groups: ['system:masters'] }))).toContain(
        'impersonating the system:masters group is not allowed',
      );
      expect(message(ask(world, { user: 'bob', groups: [''] }))).toContain('the empty string group');
      expect(message(ask(world, { user: 'bob', extra: { '': ['a'] } }))).toContain('the empty string key');
      expect(message(ask(world, { user: 'bob', extra: { 'a.io/b': [''] } }))).toContain('the empty string value');
      expect(message(ask(world, { user: 'bob', extra: { scope: ['view'] } }))).toContain(
        'impersonating an invalid key in extra is not allowed: extra.key: Invalid value: "scope": must be a domain-prefixed path (such as "acme.io/foo")',
      );
    });
  });

  it('refuses to grant permissions that the user does not have', () => {
    const world = createWorld();
    const rules = [{ apiGroups: ['rbac.authorization.k8s.io'], resources: ['*'], verbs: ['*'] }];
    world.post(`${RBAC}/clusterroles`, {
      metadata: { name: 'r' },
      rules: [{ ...rules[0], verbs: ['create', 'update', 'patch', 'get'] }],
    });
    const subjects = [{ kind: 'User', name: 'bob', apiGroup: 'rbac.authorization.k8s.io' }];
    world.post(`${RBAC}/clusterrolebindings`, {
      metadata: { name: 'r' },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'r' },
      subjects,
    });
    const role = { metadata: { name: 'esc' }, rules: [{ apiGroups: [''], resources: ['secrets'], verbs: ['delete'] }] };
    expect(message(world.ask({ method: 'POST', path: `${RBAC}/namespaces/default/roles`, body: role }, 'bob'))).toBe(
      'roles.rbac.authorization.k8s.io "esc" is forbidden: user "bob" (groups=["system:authenticated"]) is attempting to grant RBAC permissions not currently held:\n{APIGroups:[""], Resources:["secrets"], Verbs:["delete"]}',
    );
  });

  it('accepts a bootstrap token until it expires', () => {
    const world = createWorld([...FLAGS, '--enable-bootstrap-token-auth=true']);
    const stringData = {
      'token-id': 'abcdef',
      'token-secret': '0123456789abcdef',
      'usage-bootstrap-authentication': 'true',
      expiration: '2026-01-01T09:10:00Z',
    };
    const metadata = { name: 'bootstrap-token-abcdef', namespace: 'kube-system' };
    const type = 'bootstrap.kubernetes.io/token';
    expect(world.post('/api/v1/namespaces/kube-system/secrets', { metadata, type, stringData }).status).toBe(201);
    const list = (token: string) => message(world.ask({ path: '/api/v1/pods', token }, ''));
    expect(list('abcdef.0123456789abcdef')).toContain('User "system:bootstrap:abcdef" cannot list resource "pods"');
    expect(list('abcdef.0123456789abcdee')).toBe('Unauthorized');
    world.run(700);
    expect(list('abcdef.0123456789abcdef')).toBe('Unauthorized');
  });

  it('restricts a kubelet to its own node', () => {
    const world = createWorld();
    const node = 'system:node:node-1/system:nodes';
    expect(message(world.ask({ path: '/api/v1/namespaces/default/secrets' }, node))).toBe(
      'secrets is forbidden: User "system:node:node-1" cannot list resource "secrets" in API group "" in the namespace "default": node: No Object name found',
    );
    world.post('/api/v1/nodes', { metadata: { name: 'node-2' } });
    expect(
      message(
        world.ask(
          {
            method: 'PATCH',
            path: '/api/v1/nodes/node-2/status',
            body: {},
            contentType: 'application/merge-patch+json',
          },
          node,
        ),
      ),
    ).toBe('nodes "node-2" is forbidden: node "node-1" is not allowed to modify node "node-2"');
    expect(world.ask({ path: '/api/v1/pods', query: { fieldSelector: 'spec.nodeName=node-1' } }, node).status).toBe(
      200,
    );
    expect(world.ask({ path: '/api/v1/pods' }, node).status).toBe(403);
  });
});

describe('kube-apiserver flags', () => {
  const state = (flags: string[]) => {
    const world = createWorld(flags, false);
    world.run(2);
    return { running: world.kernel.state.processes.has('cp-1/kube-apiserver'), log: world.log() };
  };

  it('that are unknown or malformed end the server with the real error', () => {
    expect(state([...FLAGS, '--insecure-port=8080'])).toEqual({
      running: false,
      log: ['Error: unknown flag: --insecure-port'],
    });
    expect(state([...FLAGS, '--anonymous-auth=maybe']).log).toEqual([
      'Error: invalid argument "maybe" for "--anonymous-auth" flag: strconv.ParseBool: parsing "maybe": invalid syntax',
    ]);
  });

  it('accept the deprecated --admission-control, which replaces the default plugins', () => {
    const old = '--admission-control=NamespaceLifecycle';
    expect(state([...FLAGS, old]).log.at(-1)).toContain('flags are mutually exclusive');
    const world = createWorld([...FLAGS.filter((flag) => !flag.includes('admission')), old]);
    const pod = { metadata: { name: 'p' }, spec: { containers: [{ name: 'c', image: 'nginx' }] } };
    // The ServiceAccount plugin would refuse it, because there is no service account yet.
    expect(world.post('/api/v1/namespaces/default/pods', pod).status).toBe(201);
  });

  it('forbid privileged containers with --allow-privileged=false', () => {
    const flags = FLAGS.filter((flag) => !flag.includes('allow-privileged'));
    const containers = [{ name: 'c', image: 'nginx', securityContext: { privileged: true } }];
    const create = (allowed: boolean) =>
      createWorld([...flags, `--allow-privileged=${allowed}`, '--disable-admission-plugins=ServiceAccount']).post(
        '/api/v1/namespaces/default/pods',
        { metadata: { name: 'p' }, spec: { containers } },
      );
    expect(message(create(false))).toBe(
      'Pod "p" is invalid: spec.containers[0].securityContext.privileged: Forbidden: disallowed by cluster policy',
    );
    expect(create(true).status).toBe(201);
  });

  it('with invalid values or missing files log the real error', () => {
    expect(state([...FLAGS, '--storage-backend=etcd2']).log.at(-1)).toContain(
      `"command failed" err="--storage-backend invalid, allowed values: etcd3. If not specified, it will default to 'etcd3'"`,
    );
    expect(state([...FLAGS, '--client-ca-file=/nope.crt']).log.at(-1)).toContain(
      '"command failed" err="open /nope.crt: no such file or directory"',
    );
    expect(state([...FLAGS, '--enable-admission-plugins=Nope']).log.at(-1)).toContain(
      'enable-admission-plugins plugin \\"Nope\\" is unknown',
    );
    expect(state([...FLAGS, '--etcd-servers=http://127.0.0.1:9999']).running).toBe(true);
  });

  it('without an effect in the simulation log a warning', () => {
    const { log } = state([...FLAGS, '--audit-log-compress=true', '--enable-admission-plugins=EventRateLimit']);
    expect(
      log.filter((line) => line.includes('not simulated')).map((line) => line.slice(line.indexOf('not simulated'))),
    ).toEqual(['not simulated: --audit-log-compress', 'not simulated: admission plugin EventRateLimit']);
  });

  it('make the server exit when etcd never answers', () => {
    const world = createWorld(
      [...FLAGS, '--etcd-servers=http://127.0.0.1:9999'].filter((flag) => !flag.includes(':2379')),
      false,
    );
    world.run(25);
    expect(world.kernel.state.processes.has('cp-1/kube-apiserver')).toBe(false);
    expect(world.log().at(-1)).toContain(
      'Error creating leases: error creating storage factory: context deadline exceeded',
    );
  });

  it('enable and disable admission plugins', () => {
    const world = createWorld([...FLAGS, '--disable-admission-plugins=ServiceAccount,DefaultTolerationSeconds']);
    const created = world.post(PODS, { metadata: { name: 'x' }, spec: { containers: [{ name: 'c', image: 'i' }] } })
      .body as KubeObject;
    expect(created['spec']).not.toHaveProperty('tolerations');
  });
});
