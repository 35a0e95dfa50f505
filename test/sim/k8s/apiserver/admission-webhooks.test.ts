/** Which admission webhooks are called, what they see, and what their answers do to a request. */
import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../../src/sim/k8s/api/types.ts';
import { decodeAnswer, STATUS } from '../../../../src/sim/k8s/apiserver/admit/webhook-answer.ts';
import { encodeBase64, encodeBase64Url } from '../../../../src/sim/lib/base64.ts';
import { CONTAINER, CORE, create, createNamespace, DRY, objectOf, pod, verdict, worldWith } from './requests.ts';
import { CA_CERTIFICATE, type Converter } from './world.ts';

const world = worldWith();
world.kernel.processes.spawn('node-1', { name: 'converter', program: 'converter', args: [], log: 'converter' });
const { requests } = world.kernel.state.processes.get('node-1/converter')!.memory as Converter;
const MAPS = `${CORE}/configmaps`;
const PODS = `${CORE}/pods`;
const HPAS = 'namespaces/default/horizontalpodautoscalers';
const caBundle = encodeBase64(CA_CERTIFICATE);

const saying = (response: object) => ({
  clientConfig: { url: `https://192.168.56.21:9443/say/${encodeBase64Url(JSON.stringify(response))}`, caBundle },
});
const patching = (path: string, value: unknown, op = 'add') =>
  saying({ allowed: true, patchType: 'JSONPatch', patch: encodeBase64(JSON.stringify([{ op, path, value }])) });
const on = (resource: string, operation = '*', version = '*') => ({
  rules: [{ operations: [operation], apiGroups: ['*'], apiVersions: [version], resources: [resource] }],
});
const ALLOWING = saying({ allowed: true });
const DENYING = saying({ allowed: false, status: { code: 403, message: 'no' } });
const DENIED = /^403 admission webhook "0.example.com" denied the request: no$/;
const DOWN = { clientConfig: { url: 'https://192.168.56.21:9444', caBundle } };

/** Replaces all webhooks, and forgets earlier calls. Webhooks without rules are for ConfigMaps. */
function register(mutating: readonly object[], validating: readonly object[] = []): void {
  for (const [phase, hooks] of Object.entries({ mutating, validating })) {
    const path = `/apis/admissionregistration.k8s.io/v1/${phase}webhookconfigurations`;
    const usual = { sideEffects: 'None', admissionReviewVersions: ['v1'], ...on('configmaps') };
    world.delete(`${path}/hooks`);
    const webhooks = hooks.map((hook, i) => ({ name: `${i}.example.com`, ...usual, ...hook }));
    create(world, path, { metadata: { name: 'hooks' }, webhooks });
  }
  requests.length = 0;
}
const tried = (metadata: object = { name: 'a' }) => world.post(MAPS, { metadata, data: { k: 'v' } }, DRY);

describe('a mutating webhook', () => {
  const when = (expression: string) => ({ matchConditions: [{ name: 'c', expression }] });
  const ignored = { failurePolicy: 'Ignore' };

  it.each<[string, object, RegExp]>([
    ['that denies', DENYING, DENIED],
    ['that is down', DOWN, /^500 .*failed calling webhook "0.example.com": .*connection refused/],
    ['that is down and may be ignored', { ...DOWN, ...ignored }, /^ok$/],
    ['that denies, though its failures may be ignored', { ...DENYING, ...ignored }, DENIED],
    ['without a Service', { clientConfig: { service: { namespace: 'default', name: 'x' } } }, /^500 .*service "x" not found/],
    ['with a wrong CA bundle', { clientConfig: { ...ALLOWING.clientConfig, caBundle: 'YQ==' } }, /^500 .*could not get REST client/],
    ['that answers another review', saying({ allowed: true, uid: 'other' }), /^500 .*expected response.uid=/],
    ['without a patch type', saying({ allowed: true, patch: 'W10=' }), /^500 .*but not response.patchType$/],
    ['with only a patch type', saying({ allowed: true, patchType: 'JSONPatch' }), /^500 .*but not response.patch$/],
    ['whose patch does not apply', { ...patching('/no/such', 1), ...ignored }, /^500 /],
    ['whose patch has the wrong type', patching('/data', 1), /^500 .*cannot unmarshal number/],
    ['whose patch makes the object invalid', patching('/data/a b', 'x'), /^422 data\[a b\]/],
    ['whose condition holds', { ...DENYING, ...when("object.data.k == 'v'") }, DENIED],
    ['whose condition does not hold', { ...DENYING, ...when("object.data.k == 'w'") }, /^ok$/],
    ['whose condition fails', { ...ALLOWING, ...when("object.data.x == 'w'") }, /^403 .*no such key: x/],
    ['whose condition fails and may be ignored', { ...DENYING, ...when("object.data.x == 'w'"), ...ignored }, /^ok$/],
    ['for another operation', { ...DENYING, ...on('configmaps', 'UPDATE') }, /^ok$/],
    ['for other labels', { ...DENYING, objectSelector: { matchLabels: { a: 'b' } } }, /^ok$/],
  ])('%s', (_what, hook, expected) => {
    register([hook]);
    expect(verdict(tried())).toMatch(expected);
  }); // biome-ignore format: a table

  it('sees the changes of those before it, and validating webhooks see all of them', () => {
    register([patching('/data/first', '1'), patching('/data/second', '2')], [ALLOWING]);
    const all = { k: 'v', first: '1', second: '2' };
    expect(objectOf(tried())['data']).toEqual(all);
    expect(requests).toMatchObject([
      { object: { data: { k: 'v' } } },
      { object: { data: { first: '1' } } },
      { object: { data: all } },
    ]);
  });

  it('that denies is the last one called, but validating webhooks are all called at once', () => {
    register([DENYING, ALLOWING], [ALLOWING]);
    expect([verdict(tried()), requests.length]).toEqual([expect.stringMatching(DENIED), 1]);
    register([], [DENYING, ALLOWING]);
    expect([verdict(tried()), requests.length]).toEqual([expect.stringMatching(DENIED), 2]);
  });

  it.each([
    ['IfNeeded', 'changed', 3],
    ['IfNeeded', 'v', 2],
    ['Never', 'changed', 2],
  ])(
    'with the reinvocation policy %s, before one that writes %s over v, leads to %i calls',
    (reinvocationPolicy, value, calls) => {
      register([{ ...ALLOWING, reinvocationPolicy }, patching('/data/k', value)]);
      expect([verdict(tried()), requests.length]).toEqual(['ok', calls]);
    },
  );

  it('sees neither the UID nor the generated name of a new object, unlike a validating one', () => {
    register([patching('/data/k', 'w')], [ALLOWING]);
    const { name, uid } = objectOf(tried({ generateName: 'a-' })).metadata;
    expect(name).toMatch(/^a-\w{5}$/);
    for (const path of ['name', 'object.metadata.name', 'object.metadata.uid'])
      expect(requests[0]).not.toHaveProperty(path);
    expect(requests[1]).toMatchObject({ name, object: { metadata: { name, uid } } });
  });

  it.each([
    ['name', 'b', /^b$/],
    ['generateName', 'b-', /^b-\w{5}$/],
  ])('can set the %s of a new object', (field, value, expected) => {
    register([patching(`/metadata/${field}`, value)]);
    const { name } = objectOf(world.post(MAPS, { metadata: { generateName: 'a-' } })).metadata;
    expect(name).toMatch(expected);
    expect(verdict(world.get(`${MAPS}/${name}`))).toBe('ok');
  });

  it('can add a sidecar, which gets its defaults and the token too', () => {
    register([{ ...patching('/spec/containers/-', { ...CONTAINER, name: 'sidecar' }), ...on('pods') }]);
    expect(objectOf<Pod>(world.post(PODS, pod('web'), DRY)).spec.containers[1]).toMatchObject({
      imagePullPolicy: 'Always',
      volumeMounts: [{ mountPath: '/var/run/secrets/kubernetes.io/serviceaccount' }],
    });
  });
});

it('a validating webhook may not return a patch', () => {
  register([], [patching('/data/k', 'w')]);
  expect(verdict(tried())).toMatch(/^500 .*validating webhook may not return response.patch$/);
});

it.each<[object, string]>([
  [{ clusterIP: 'None', ports: [{ port: 443 }] }, 'cannot route to service with ClusterIP "None"'],
  [{ ports: [{ port: 80 }] }, 'no service port 443 found for service "hook"'],
])('a webhook cannot be called through a Service with %j', (spec, error) => {
  register([{ clientConfig: { service: { namespace: 'default', name: 'hook' } } }]);
  create(world, `${CORE}/services`, { metadata: { name: 'hook' }, spec });
  expect(verdict(tried())).toContain(error);
  world.delete(`${CORE}/services/hook`);
});

describe('a review', () => {
  it('of a delete has the options of the query', () => {
    create(world, `${CORE}/secrets`, { metadata: { name: 'a' } });
    register([], [{ ...ALLOWING, ...on('secrets') }]);
    world.ask({ method: 'DELETE', path: `${CORE}/secrets/a`, query: { ...DRY, gracePeriodSeconds: '5' } });
    expect(requests).toMatchObject([{ dryRun: true, options: { dryRun: ['All'], gracePeriodSeconds: 5 } }]);
  });

  it('has the new and the old object, and the options of the operation', () => {
    register([ALLOWING]);
    const { uid } = create(world, MAPS, { metadata: { name: 'kept' } }).metadata;
    world.ask({
      method: 'PUT',
      path: `${MAPS}/kept`,
      body: { metadata: { name: 'kept' }, data: { k: 'v' } },
      query: DRY,
    });
    world.delete(`${MAPS}/kept`, { propagationPolicy: 'Background' });
    const old = { metadata: { uid } };
    expect(requests).toMatchObject([
      {
        operation: 'CREATE',
        name: 'kept',
        namespace: 'default',
        dryRun: false,
        oldObject: null,
        options: { kind: 'CreateOptions' },
      },
      {
        operation: 'UPDATE',
        dryRun: true,
        object: { ...old, data: { k: 'v' } },
        oldObject: old,
        options: { kind: 'UpdateOptions', dryRun: ['All'] },
      },
      {
        operation: 'DELETE',
        object: null,
        oldObject: old,
        options: { kind: 'DeleteOptions', propagationPolicy: 'Background' },
      },
    ]);
  });

  it('of the scale subresource has a Scale', () => {
    register([], [{ ...ALLOWING, ...on('replicationcontrollers/scale') }]);
    const template = pod('t', {}, { labels: { a: 'b' } });
    create(world, `${CORE}/replicationcontrollers`, { metadata: { name: 'r' }, spec: { template } });
    world.patch(`${CORE}/replicationcontrollers/r/scale`, { spec: { replicas: 3 } });
    const scale = (replicas: number) => ({ kind: 'Scale', spec: { replicas } });
    expect(requests).toMatchObject([
      { subResource: 'scale', kind: { group: 'autoscaling', kind: 'Scale' }, object: scale(3), oldObject: scale(1) },
    ]);
  });

  it('is in the version that the rule names, and so is the patch', () => {
    register([
      { ...patching('/spec/targetCPUUtilizationPercentage', 42), ...on('horizontalpodautoscalers', '*', 'v1') },
    ]);
    const spec = { maxReplicas: 2, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'a' } };
    const made = objectOf(world.post(`/apis/autoscaling/v2/${HPAS}`, { metadata: { name: 'a' }, spec }, DRY));
    expect(made).toHaveProperty('spec.metrics.0.resource.target.averageUtilization', 42);
    expect(requests).toMatchObject([
      { kind: { version: 'v1' }, requestKind: { version: 'v2' }, object: { apiVersion: 'autoscaling/v1' } },
    ]);
  });

  it.each([
    ['eviction', { apiVersion: 'policy/v1', kind: 'Eviction' }],
    ['binding', { apiVersion: 'v1', kind: 'Binding', target: { name: 'n' } }],
  ])('of the %s of a pod has the posted object, and can be denied', (subresource, body) => {
    const rule = on(`pods/${subresource}`);
    register([{ ...ALLOWING, ...rule }], [{ ...DENYING, ...rule }]);
    create(world, PODS, pod(subresource));
    expect(
      verdict(world.post(`${PODS}/${subresource}/${subresource}`, { ...body, metadata: { name: subresource } })),
    ).toMatch(DENIED);
    const review = { operation: 'CREATE', name: subresource, subResource: subresource, object: body };
    expect(requests).toMatchObject([review, review]);
  });

  it('of exec has the command, and can be denied', () => {
    register([{ ...ALLOWING, ...on('pods/exec', 'CONNECT') }], [{ ...DENYING, ...on('pods/exec', 'CONNECT') }]);
    create(world, PODS, pod('entered', { nodeName: 'node-1' }));
    expect(verdict(world.post(`${PODS}/entered/exec`, undefined, { command: 'ls', stdout: 'true' }))).toMatch(DENIED);
    const object = { kind: 'PodExecOptions', command: ['ls'], stdout: true };
    expect(requests).toMatchObject([1, 2].map(() => ({ operation: 'CONNECT', name: 'entered', object })));
  });
});

it.each([
  [199, 'text/plain', 'the server responded with the status code 199 but did not return more information'],
  [207, 'text/plain', 'the server responded with the status code 207 but did not return more information'],
  [403, 'text/plain', 'said'],
  [404, 'text/plain', 'the server could not find the requested resource'],
  [500, 'text/plain', 'an error on the server ("said") has prevented the request from succeeding'],
  [500, 'application/json', 'an error on the server ("unknown") has prevented the request from succeeding'],
])('a webhook that answers %i with %s has failed: %s', (status, type, error) => {
  expect(decodeAnswer({ status, headers: { 'Content-Type': type }, body: 'said\n' }, STATUS)).toEqual({
    ok: false,
    error,
  });
});

it('a webhook sees the managed fields of the new and the old object', () => {
  register([]);
  objectOf(world.post(MAPS, { metadata: { name: 'managed' }, data: { k: 'v' } }));
  register([], [ALLOWING]);
  objectOf(world.patch(`${MAPS}/managed`, { data: { more: 'w' } }));
  const owning = (data: object) => ({ metadata: { managedFields: [{ fieldsV1: { 'f:data': data } }] } });
  expect(requests).toMatchObject([{ object: owning({ 'f:k': {}, 'f:more': {} }), oldObject: owning({ 'f:k': {} }) }]);
  expect(requests[0]).not.toMatchObject({ oldObject: owning({ 'f:more': {} }) });
});

it('a namespace selector fails the request for an object that has outlived its namespace', () => {
  register([]);
  const path = createNamespace(world, 'gone');
  create(world, `${path}/configmaps`, { metadata: { name: 'left' } });
  objectOf(world.put(`${path}/finalize`, { ...objectOf<object>(world.delete(path)), spec: { finalizers: [] } }));
  const namespaceSelector = { matchLabels: { a: 'b' } };
  register([], [{ ...ALLOWING, namespaceSelector }]);
  expect(verdict(world.delete(`${path}/configmaps/left`))).toBe('404 namespaces "gone" not found');
  register([], [{ ...ALLOWING, namespaceSelector, objectSelector: namespaceSelector }]);
  expect(verdict(world.delete(`${path}/configmaps/left`))).toBe('ok');
});
