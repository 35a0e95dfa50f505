/** What single kinds keep, drop and refuse in a write. */
import { describe, expect, it } from 'vitest';
import { parseToken } from '../../../../src/sim/k8s/api/certificates/service-account-token.ts';
import type { KubeObject, Pod } from '../../../../src/sim/k8s/api/types.ts';
import { encodeBase64 } from '../../../../src/sim/lib/base64.ts';
import { signingRequestPem } from '../../../../src/sim/lib/certificates/certificate.ts';
import { record } from '../../../../src/sim/lib/fields.ts';
import { createWorld, FLAGS, message } from './world.ts';

const world = createWorld();
const CORE = '/api/v1/namespaces/default';
world.post(`${CORE}/serviceaccounts`, { metadata: { name: 'default' } });
const names = (body: unknown) => (body as { items: KubeObject[] }).items.map(({ metadata }) => metadata.name);

it('a pod that is replaced without its priority keeps it', () => {
  const containers = [{ name: 'c', image: 'nginx' }];
  const pod = world.post(`${CORE}/pods`, { metadata: { name: 'p' }, spec: { containers } }).body as Pod;
  const spec = { ...pod.spec, priority: undefined, preemptionPolicy: undefined };
  expect(world.put(`${CORE}/pods/p`, { ...pod, spec }).body).toMatchObject({
    spec: { priority: 0, preemptionPolicy: 'PreemptLowerPriority' },
  });
});

it('an integer above 2^53 is refused as not simulated', () => {
  const spec = { containers: [{ name: 'c', image: 'nginx' }], activeDeadlineSeconds: 2 ** 60 };
  expect(message(world.post(`${CORE}/pods`, { metadata: { name: 'q' }, spec }))).toContain(
    'not simulated: integers above 2^53, as in spec.activeDeadlineSeconds',
  );
});

describe('events.k8s.io', () => {
  const EVENTS = '/apis/events.k8s.io/v1/namespaces/default/events';
  const event = (name: string, more: object = {}) => ({
    metadata: { name },
    eventTime: '2026-01-01T09:00:00.000000Z',
    regarding: { name, namespace: 'default' },
    reportingController: `example.com/${name}`,
    reportingInstance: 'one',
    action: 'Look',
    reason: 'Seen',
    type: 'Normal',
    ...more,
  });
  for (const name of ['a', 'b']) world.post(EVENTS, event(name));

  it('selects by its own field names', () => {
    expect(names(world.get(EVENTS, { fieldSelector: 'reportingController=example.com/a' }).body)).toEqual(['a']);
    expect(names(world.get(EVENTS, { fieldSelector: 'regarding.name=b' }).body)).toEqual(['b']);
    expect(message(world.get(EVENTS, { fieldSelector: 'involvedObject.name=b' }))).toBe(
      'field label not supported: involvedObject.name',
    );
  });

  it('validates more strictly than the core group', () => {
    expect(message(world.post(EVENTS, event('c', { type: 'Odd', action: '' })))).toBe(
      'Event "c" is invalid: [action: Required value, type: Invalid value: "": has invalid value: Odd]',
    );
    expect(message(world.patch(`${EVENTS}/a`, { note: 'new' }))).toContain(
      'message: Invalid value: "new": field is immutable',
    );
    expect(world.patch(`${CORE}/events/a`, { message: 'new' }).status).toBe(200);
  });
});

describe('a CertificateSigningRequest', () => {
  const REQUESTS = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
  const create = (name: string) => {
    const request = encodeBase64(
      signingRequestPem({ subject: { cn: name, o: [] }, sans: [], keyId: 'feedfacecafebeef' }),
    );
    world.post(REQUESTS, { metadata: { name }, spec: { request, signerName: 'example.com/s', usages: ['any'] } });
    return `${REQUESTS}/${name}`;
  };
  const status = (...types: string[]) => ({ conditions: types.map((type) => ({ type, status: 'True' })) });

  it('takes metadata with its approval, which is final', () => {
    const path = `${create('one')}/approval`;
    expect(world.patch(path, { metadata: { labels: { by: 'me' } }, status: status('Approved') }).body).toMatchObject({
      metadata: { labels: { by: 'me' } },
      status: { conditions: [{ type: 'Approved', lastUpdateTime: expect.stringMatching(/^2026/) }] },
    });
    expect(message(world.patch(path, { status: status('Denied') }))).toContain(
      'may not remove a condition of type "Approved"',
    );
    expect(message(world.patch(path, { status: status('Approved', 'Denied') }))).toContain('at most one of');
  });

  it('cannot be approved through its status, nor be signed without the right to', () => {
    const path = `${create('two')}/status`;
    expect(message(world.patch(path, { status: status('Approved') }))).toContain(
      'may not add a condition of type "Approved"',
    );
    expect(message(world.patch(path, { status: { certificate: encodeBase64('text') } }))).toContain(
      'must contain at least one CERTIFICATE PEM block',
    );
    const RBAC = '/apis/rbac.authorization.k8s.io/v1';
    const rules = [{ apiGroups: ['*'], resources: ['certificatesigningrequests/status'], verbs: ['patch'] }];
    world.post(`${RBAC}/clusterroles`, { metadata: { name: 'status' }, rules });
    world.post(`${RBAC}/clusterrolebindings`, {
      metadata: { name: 'status' },
      roleRef: { kind: 'ClusterRole', name: 'status' },
      subjects: [{ kind: 'User', name: 'ana' }],
    });
    world.run(1);
    const failing = { path, body: { status: status('Failed') }, contentType: 'application/merge-patch+json' };
    expect(message(world.ask({ method: 'PATCH', ...failing }, 'ana'))).toContain(
      'user not permitted to sign requests with signerName "example.com/s"',
    );
  });
});

it('a pod keeps its QoS class, and its status needs valid addresses', () => {
  const path = `${CORE}/pods/s`;
  const pod = world.post(`${CORE}/pods`, {
    metadata: { name: 's' },
    spec: { containers: [{ name: 'c', image: 'nginx' }] },
  }).body as Pod;
  expect(world.put(`${path}/status`, { ...pod, status: { phase: 'Running' } }).body).toHaveProperty(
    'status.qosClass',
    'BestEffort',
  );
  expect(message(world.patch(`${path}/status`, { status: { qosClass: 'Burstable' } }))).toContain('field is immutable');
  expect(message(world.patch(`${path}/status`, { status: { podIP: 'here' } }))).toContain(
    'status.podIPs[0]: Invalid value: "here"',
  );
});

it('with empty pod-level resources, the containers decide the class of a pod', () => {
  const spec = { resources: {}, containers: [{ name: 'c', image: 'nginx', resources: { requests: { cpu: '1' } } }] };
  const { body } = world.post(`${CORE}/pods`, { metadata: { name: 'empty' }, spec });
  expect(body).toHaveProperty('status.qosClass', 'Burstable');
});

describe('workloads', () => {
  const APPS = '/apis/apps/v1/namespaces/default';
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'nginx' }] } };
  const spec = { selector: { matchLabels: labels }, template };

  it("a new DaemonSet keeps its template's generation, which must be a number", () => {
    const key = 'deprecated.daemonset.template.generation';
    const create = (value: string) =>
      world.post(`${APPS}/daemonsets`, { metadata: { name: 'web', annotations: { [key]: value } }, spec });
    expect(message(create('x'))).toBe(
      'DaemonSet in version "v1" cannot be handled as a DaemonSet: strconv.ParseInt: parsing "x": invalid syntax',
    );
    expect(create('7').body).toMatchObject({ metadata: { annotations: { [key]: '7' } } });
  });

  it('the finalizers of a Scale are ignored', () => {
    world.post(`${APPS}/deployments`, { metadata: { name: 'web' }, spec });
    const scale = { metadata: { name: 'web', finalizers: ['hold'] }, spec: { replicas: 2 } };
    expect(world.put(`${APPS}/deployments/web/scale`, scale).status).toBe(200);
    expect(world.get(`${APPS}/deployments/web`).body).not.toHaveProperty('metadata.finalizers');
  });

  it('only a dry run creates an object with a resourceVersion', () => {
    const request = {
      method: 'POST',
      path: `${APPS}/deployments`,
      body: { metadata: { name: 'old', resourceVersion: '1' }, spec },
    } as const;
    expect(world.ask(request).status).toBe(500);
    expect(world.ask({ ...request, query: { dryRun: 'All' } }).status).toBe(201);
  });
});

it("a volume's node affinity may change only from a beta label to its successor", () => {
  const affinity = (key: string) => ({
    nodeAffinity: {
      required: { nodeSelectorTerms: [{ matchExpressions: [{ key, operator: 'In', values: ['linux'] }] }] },
    },
  });
  const volume = { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'], local: { path: '/disk' } };
  const spec = { ...volume, ...affinity('beta.kubernetes.io/os') };
  world.post('/api/v1/persistentvolumes', { metadata: { name: 'local' }, spec });
  const change = (key: string) => world.patch('/api/v1/persistentvolumes/local', { spec: affinity(key) }).status;
  expect(['kubernetes.io/arch', 'kubernetes.io/os', 'beta.kubernetes.io/os'].map(change)).toEqual([422, 200, 422]);
});

it('a new Ingress without a class gets the default one, of two equally new ones the first by name', () => {
  const NETWORKING = '/apis/networking.k8s.io/v1';
  const annotations = { 'ingressclass.kubernetes.io/is-default-class': 'true' };
  const classOf = (metadata: object) => {
    const spec = { defaultBackend: { service: { name: 'web', port: { number: 80 } } } };
    return record(world.post(`${NETWORKING}/namespaces/default/ingresses`, { metadata, spec }).body, 'spec');
  };
  for (const name of ['b', 'a'])
    world.post(`${NETWORKING}/ingressclasses`, {
      metadata: { name, annotations },
      spec: { controller: 'example.com/web' },
    });
  expect(classOf({ name: 'plain' })['ingressClassName']).toBe('a');
  expect(Object.keys(classOf({ name: 'old', annotations: { 'kubernetes.io/ingress.class': 'b' } }))).toEqual([
    'defaultBackend',
  ]);
});

it('a review is decoded like other objects, and a local one stays in its namespace', () => {
  const path = '/apis/authorization.k8s.io/v1/namespaces/default/localsubjectaccessreviews';
  const review = (resourceAttributes: object) => world.post(path, { spec: { user: 'ana', resourceAttributes } });
  expect(review({ namespace: 'default', verbs: 'get' }).warnings).toEqual([
    'unknown field "spec.resourceAttributes.verbs"',
  ]);
  expect(message(review({ namespace: 'other' }))).toContain('must match metadata.namespace');
});

it('a ResourceClaim may constrain and configure only its own requests', () => {
  const requests = [{ name: 'gpu', exactly: { deviceClassName: 'gpu' } }];
  const create = (devices: object) =>
    world.post('/apis/resource.k8s.io/v1/namespaces/default/resourceclaims', {
      metadata: { name: 'c' },
      spec: { devices: { requests, ...devices } },
    });
  expect(message(create({ constraints: [{ requests: ['cpu'], matchAttribute: 'a.io/b' }] }))).toContain(
    'must be the name of a request',
  );
  expect(message(create({ config: [{ requests: ['gpu'] }] }))).toContain(
    'spec.devices.config[0].opaque: Required value',
  );
  expect(create({ config: [{ requests: ['gpu'], opaque: { driver: 'a.io', parameters: { a: 1 } } }] }).status).toBe(
    201,
  );
});

describe('a token', () => {
  const tokenOf = (of: typeof world, spec: object) =>
    (of.post(`${CORE}/serviceaccounts/default/token`, { spec }).body as { status: { token: string } }).status.token;

  it.each([
    ['Node', '/api/v1/nodes'],
    ['Secret', `${CORE}/secrets`],
  ])('bound to a %s works until that is deleted', (kind, path) => {
    const { uid } = (world.post(path, { metadata: { name: 'n' } }).body as KubeObject).metadata;
    world.run(1);
    const token = tokenOf(world, { boundObjectRef: { apiVersion: 'v1', kind, name: 'n' } });
    expect(parseToken(token)?.claims['kubernetes.io']).toHaveProperty(kind.toLowerCase(), { name: 'n', uid });
    expect(world.ask({ path: '/api', token }, '').status).toBe(200);
    world.delete(`${path}/n`);
    world.run(1);
    expect(world.ask({ path: '/api', token }, '').status).toBe(401);
  });

  it('may have any of the issuers as its audience', () => {
    const moved = createWorld(['--service-account-issuer=https://new.example', ...FLAGS]);
    moved.post(`${CORE}/serviceaccounts`, { metadata: { name: 'default' } });
    moved.run(1);
    const token = tokenOf(moved, { audiences: ['https://kubernetes.default.svc.cluster.local'] });
    expect(moved.ask({ path: '/api', token }, '').status).toBe(200);
  });
});
