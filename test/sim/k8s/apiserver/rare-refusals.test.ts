/** Refusals that need flags, keys or a version that the real server of the other tests lacks. The messages are those of the source. */
import { expect, it } from 'vitest';
import {
  parseToken,
  signSecretToken,
  signToken,
} from '../../../../src/sim/k8s/api/certificates/service-account-token.ts';
import type { HttpRequest } from '../../../../src/sim/k8s/api/http.ts';
import { readAbacPolicies } from '../../../../src/sim/k8s/apiserver/authorize/abac.ts';
import { encodeBase64 } from '../../../../src/sim/lib/base64.ts';
import { privateKeyPem, signingKeyOf } from '../../../../src/sim/lib/certificates/certificate.ts';
import { text } from '../../../../src/sim/lib/fields.ts';
import { createWorld, FLAGS, message } from './world.ts';

const DEFAULT = '/api/v1/namespaces/default';

it('a token from a Secret needs that Secret and its account', () => {
  const world = createWorld();
  const account = { metadata: { name: 'a', finalizers: ['example.com/a'] } };
  const uid = text(world.post(`${DEFAULT}/serviceaccounts`, account).body, 'metadata', 'uid');
  const owner = { namespace: 'default', account: { name: 'a', uid }, secret: 's' };
  const token = signSecretToken(owner, signingKeyOf(privateKeyPem('sa'))!);
  const error = () => {
    world.run(0.1);
    return text(world.post('/apis/authentication.k8s.io/v1/tokenreviews', { spec: { token } }).body, 'status', 'error');
  };
  world.post(`${DEFAULT}/secrets`, { metadata: { name: 's' } });
  expect(error()).toContain("Token does not match server's copy");
  world.patch(`${DEFAULT}/secrets/s`, { data: { token: encodeBase64(token) } });
  expect(error()).toBe('');
  world.patch(`${DEFAULT}/secrets/s`, { metadata: { labels: { 'kubernetes.io/legacy-token-invalid-since': 'a' } } });
  expect(error()).toContain('has been marked invalid');
  world.delete(`${DEFAULT}/serviceaccounts/a`);
  expect(error()).toContain('ServiceAccount default/a has been deleted');
  world.patch(`${DEFAULT}/serviceaccounts/a`, { metadata: { finalizers: null } });
  expect(error()).toContain('serviceaccounts "a" not found');
  world.post(`${DEFAULT}/serviceaccounts`, account);
  expect(error()).toContain(`does not match claim (${uid})`);
});

it('the authorizer and the plugin AlwaysDeny refuse everything', () => {
  const world = createWorld([
    ...FLAGS.filter((flag) => !flag.startsWith('--authorization-mode')),
    '--authorization-mode=AlwaysDeny',
    '--enable-admission-plugins=AlwaysDeny',
  ]);
  expect(message(world.ask({ path: `${DEFAULT}/pods` }, 'jane'))).toContain('Everything is forbidden.');
  expect(message(world.post('/api/v1/nodes', { metadata: { name: 'a' } }))).toBe(
    'nodes "a" is forbidden: admission control is denying all modifications',
  );
});

it('a Service gets no node port from a full range', () => {
  const world = createWorld([...FLAGS, '--service-node-port-range=30000+1']);
  const create = (name: string) =>
    world.post(`${DEFAULT}/services`, { metadata: { name }, spec: { type: 'NodePort', ports: [{ port: 80 }] } });
  expect([create('a').status, create('b').status]).toEqual([201, 201]);
  expect(message(create('c'))).toBe('Internal error occurred: failed to allocate a nodePort: range is full');
});

it('without the plugin ServiceAccount, NodeRestriction refuses a mirror pod with an account or a Secret', () => {
  const world = createWorld([...FLAGS, '--disable-admission-plugins=ServiceAccount']);
  const uid = text(world.post('/api/v1/nodes', { metadata: { name: 'n' } }).body, 'metadata', 'uid');
  world.run(0.1);
  const metadata = {
    name: 'a',
    annotations: { 'kubernetes.io/config.mirror': 'a' },
    ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: 'n', uid, controller: true }],
  };
  const refusal = (spec: object) => {
    const body = { metadata, spec: { nodeName: 'n', containers: [{ name: 'c', image: 'nginx' }], ...spec } };
    return message(world.ask({ method: 'POST', path: `${DEFAULT}/pods`, body }, 'system:node:n/system:nodes'));
  };
  expect(refusal({ serviceAccountName: 'a' })).toContain('pods that reference serviceaccounts');
  expect(refusal({ imagePullSecrets: [{ name: 'a' }] })).toContain('pods that reference secrets');
});

it.each([
  [{}, /^policy 'p' with binding 'b' denied request: .*no such key: a/],
  [
    { paramKind: { apiVersion: 'example.com/v1', kind: 'A' } },
    /^policy "p" denied request: failed to configure policy/,
  ],
])('a mutating policy that cannot be evaluated refuses the object: %j', (more, error) => {
  const world = createWorld();
  const root = '/apis/admissionregistration.k8s.io/v1/mutatingadmission';
  const resourceRules = [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] }];
  const spec = {
    matchConstraints: { resourceRules },
    matchConditions: [{ name: 'a', expression: 'object.a == 1' }],
    reinvocationPolicy: 'Never',
    ...more,
    mutations: [{ patchType: 'ApplyConfiguration', applyConfiguration: { expression: 'Object{}' } }],
  };
  world.post(`${root}policies`, { metadata: { name: 'p' }, spec });
  world.post(`${root}policybindings`, { metadata: { name: 'b' }, spec: { policyName: 'p' } });
  world.run(2);
  expect(message(world.post(`${DEFAULT}/configmaps`, { metadata: { name: 'a' } }))).toMatch(error);
});

it('the server deletes an IPAddress of its own that no Service uses', () => {
  const world = createWorld();
  const path = '/apis/networking.k8s.io/v1/ipaddresses';
  world.post(path, {
    metadata: { name: '10.96.0.9', labels: { 'ipaddress.kubernetes.io/managed-by': 'ipallocator.k8s.io' } },
    spec: { parentRef: { resource: 'services', namespace: 'default', name: 'a' } },
  });
  expect(world.get(`${path}/10.96.0.9`).status).toBe(200);
  world.run(200);
  expect(world.get(`${path}/10.96.0.9`).status).toBe(404);
  expect(JSON.stringify(world.get('/api/v1/events').body)).toContain('for Service default/a appears to have leaked');
});

it('a token is invalid with another issuer, or a minute after its account was deleted', () => {
  const world = createWorld([...FLAGS, '--service-account-max-token-expiration=1h']);
  const error = (token: string) =>
    text(world.post('/apis/authentication.k8s.io/v1/tokenreviews', { spec: { token } }).body, 'status', 'error');
  world.post(`${DEFAULT}/serviceaccounts`, { metadata: { name: 'a', finalizers: ['example.com/a'] } });
  world.run(0.1);
  const { body, warnings } = world.post(`${DEFAULT}/serviceaccounts/a/token`, { spec: { expirationSeconds: 7_200 } });
  expect(warnings).toEqual(['requested expiration of 7200 seconds shortened to 3600 seconds']);
  const token = text(body, 'status', 'token');
  const foreign = signToken({ ...parseToken(token)!.claims, iss: 'a' }, signingKeyOf(privateKeyPem('sa'))!);
  expect(error(foreign)).toBe('invalid bearer token');
  world.delete(`${DEFAULT}/serviceaccounts/a`);
  world.run(62);
  expect(error(token)).toContain('service account default/a has been deleted');
});

it.each([
  [{}, 200],
  [{ expiration: '2001-01-01T00:00:00Z' }, 401],
  [{ 'usage-bootstrap-authentication': 'false' }, 401],
])('a bootstrap token with %j gets %i', (more, status) => {
  const world = createWorld();
  const [id, secret] = ['abcdef', 'a'.repeat(16)];
  world.post('/api/v1/namespaces/kube-system/secrets', {
    metadata: { name: `bootstrap-token-${id}` },
    type: 'bootstrap.kubernetes.io/token',
    stringData: { 'token-id': id, 'token-secret': secret, 'usage-bootstrap-authentication': 'true', ...more },
  });
  world.run(0.1);
  expect(world.ask({ path: '/api', token: `${id}.${secret}` }, '').status).toBe(status);
});

it('the server exits if its port is in use', () => {
  const world = createWorld([...FLAGS, '--secure-port=2379']);
  expect(world.log().join()).toContain(
    'failed to listen on 0.0.0.0:2379: listen tcp 0.0.0.0:2379: bind: address already',
  );
});

it('an ABAC policy without a version is not simulated', () => {
  expect(readAbacPolicies('a', '{"user":"jane"}')).toContain('not simulated');
});

it('a JSON patch may not nest an object too deeply', () => {
  const world = createWorld();
  const value: unknown = JSON.parse(`${'{"a":'.repeat(300)}1${'}'.repeat(300)}`);
  const patch = ['/a', '/a'.repeat(300)].map((path) => ({ op: 'add', path, value }));
  expect(message(world.patch(DEFAULT, patch, 'application/json-patch+json'))).toContain('more than 500 levels');
});

it('a create fails if eight generated names are taken', () => {
  const world = createWorld();
  const { random } = world.kernel.state.processes.get('cp-1/kube-apiserver')!;
  const before = structuredClone(random);
  const answers = Array.from({ length: 9 }, () => {
    Object.assign(random, before);
    return world.post(`${DEFAULT}/configmaps`, { metadata: { generateName: 'a-' } });
  });
  expect(answers.map(({ status }) => status)).toEqual([...Array(8).fill(201), 409]);
  expect(message(answers[8]!)).toContain('the server was not able to generate a unique name');
});

it('concurrent patches, and evictions that the budget allows, all succeed', () => {
  const world = createWorld([...FLAGS, '--disable-admission-plugins=ServiceAccount']);
  const names = Array.from({ length: 30 }, (_, i) => `p${i}`);
  const statuses = (request: (name: string) => HttpRequest) => {
    const answers = names.map((name) => world.send(request(name), 1));
    world.run(5);
    return [...new Set(answers.map((answer) => answer()?.status))];
  };
  const contentType = 'application/merge-patch+json';
  const label = (name: string) => ({ metadata: { labels: { [name]: '' } } });
  expect(statuses((name) => ({ method: 'PATCH', path: DEFAULT, contentType, body: label(name) }))).toEqual([200]);
  for (const name of names) {
    world.post(`${DEFAULT}/pods`, { metadata: { name }, spec: { containers: [{ name: 'c', image: 'nginx' }] } });
    world.patch(`${DEFAULT}/pods/${name}/status`, { status: { phase: 'Running' } });
  }
  const budgets = '/apis/policy/v1/namespaces/default/poddisruptionbudgets';
  world.post(budgets, { metadata: { name: 'a' }, spec: { selector: {} } });
  world.patch(`${budgets}/a/status`, { status: { observedGeneration: 1, disruptionsAllowed: 30 } });
  expect(
    statuses((name) => ({ method: 'POST', path: `${DEFAULT}/pods/${name}/eviction`, body: { metadata: { name } } })),
  ).toEqual([201]);
  world.post(`${DEFAULT}/resourcequotas`, { metadata: { name: 'q' }, spec: { hard: { secrets: '30' } } });
  world.run(1);
  expect(statuses((name) => ({ method: 'POST', path: `${DEFAULT}/secrets`, body: { metadata: { name } } }))).toEqual([
    201,
  ]);
});

it('Secrets that the server cannot decrypt are not listed, watched or deleted', () => {
  const world = createWorld([...FLAGS, '--encryption-provider-config=/file'], false);
  const providers = [{ aescbc: { keys: [{ name: 'a', secret: encodeBase64('a'.repeat(16)) }] } }];
  const resources = [{ resources: ['secrets'], providers }];
  const file = { apiVersion: 'apiserver.config.k8s.io/v1', kind: 'EncryptionConfiguration', resources };
  world.kernel.files.writeHost('cp-1', '/file', JSON.stringify(file));
  world.run(5);
  const path = `${DEFAULT}/secrets`;
  world.post(path, { metadata: { name: 'a' } });
  world.kernel.processes.signal('cp-1/kube-apiserver', 'SIGKILL');
  world.run(1);
  world.kernel.processes.spawn('cp-1', { name: 'kube-apiserver', program: 'kube-apiserver', args: FLAGS, log: 'a' });
  world.run(5);
  for (const answer of [world.get(path), world.get(path, { watch: 'true' }), world.delete(path)])
    expect(message(answer)).toContain('identity transformer tried to read encrypted data');
});

it('the server reports a Service whose range was deleted', () => {
  const world = createWorld();
  const root = '/apis/networking.k8s.io/v1';
  world.post(`${root}/servicecidrs`, { metadata: { name: 'a' }, spec: { cidrs: ['10.200.0.0/24'] } });
  world.run(1);
  world.post(`${DEFAULT}/services`, {
    metadata: { name: 'a' },
    spec: { clusterIP: '10.200.0.9', ports: [{ port: 80 }] },
  });
  world.delete(`${root}/servicecidrs/a`);
  world.patch(`${root}/servicecidrs/a`, { metadata: { finalizers: null } });
  world.delete(`${root}/ipaddresses/10.200.0.9`);
  world.run(200);
  expect(JSON.stringify(world.get('/api/v1/events').body)).toContain('is not within any configured Service CIDR');
});

it('concurrent Services all get a node port, and all release it', () => {
  const world = createWorld();
  const path = `${DEFAULT}/services`;
  const statuses = (request: (name: string) => HttpRequest) => {
    const answers = Array.from({ length: 30 }, (_, i) => world.send(request(`s${i}`), 1));
    world.run(5);
    return [...new Set(answers.map((answer) => answer()?.status))];
  };
  const spec = { type: 'NodePort', ports: [{ port: 80 }] };
  expect(statuses((name) => ({ method: 'POST', path, body: { metadata: { name }, spec } }))).toEqual([201]);
  expect(statuses((name) => ({ method: 'DELETE', path: `${path}/${name}` }))).toEqual([200]);
});

it.each([
  ['authentication-config', 'AuthenticationConfiguration', 'jwt: [{}]', 'jwt in --authentication-config'],
  ['admission-control-config-file', 'AdmissionConfiguration', 'plugins: [{name: A}]', 'admission plugin A'],
])('the server says what it does not simulate in the file of --%s', (flag, kind, content, what) => {
  const world = createWorld([...FLAGS, `--${flag}=/file`], false);
  world.kernel.files.writeHost('cp-1', '/file', `apiVersion: apiserver.config.k8s.io/v1\nkind: ${kind}\n${content}`);
  world.run(1);
  expect(world.log().find((line) => line.includes(what))).toContain('not simulated');
});
