/** Refusals that need flags, keys or a version that the real server of the other tests lacks. The messages are those of the source. */
import { expect, it } from 'vitest';
import { signSecretToken } from '../../../../src/sim/k8s/api/certificates/service-account-token.ts';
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

it('a mutating policy whose condition fails refuses the object', () => {
  const world = createWorld();
  const root = '/apis/admissionregistration.k8s.io/v1/mutatingadmission';
  const resourceRules = [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] }];
  const spec = {
    matchConstraints: { resourceRules },
    matchConditions: [{ name: 'a', expression: 'object.a == 1' }],
    reinvocationPolicy: 'Never',
    mutations: [{ patchType: 'ApplyConfiguration', applyConfiguration: { expression: 'Object{}' } }],
  };
  world.post(`${root}policies`, { metadata: { name: 'p' }, spec });
  world.post(`${root}policybindings`, { metadata: { name: 'b' }, spec: { policyName: 'p' } });
  world.run(2);
  expect(message(world.post(`${DEFAULT}/configmaps`, { metadata: { name: 'a' } }))).toMatch(
    /^policy 'p' with binding 'b' denied request: .*no such key: a/,
  );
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
