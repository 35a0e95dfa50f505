import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../src/sim/k8s/api/types.ts';
import { CA_CERTIFICATE, type Converter, createWorld, message, type World } from './world.ts';

const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const V1 = '/apis/ex.com/v1/namespaces/default/lamps';
const V2 = '/apis/ex.com/v2/namespaces/default/lamps';
const POST = 'Post "https://192.168.56.21:9443/convert?timeout=30s"';

const spec = (properties: object) => ({
  openAPIV3Schema: { type: 'object', properties: { spec: { type: 'object', properties } } },
});
const definition = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'lamps.ex.com' },
  spec: {
    group: 'ex.com',
    scope: 'Namespaced',
    names: { kind: 'Lamp', plural: 'lamps' },
    conversion: {
      strategy: 'Webhook',
      webhook: {
        conversionReviewVersions: ['v1'],
        clientConfig: {
          url: 'https://192.168.56.21:9443/convert',
          caBundle: Buffer.from(CA_CERTIFICATE).toString('base64'),
        },
      },
    },
    versions: [
      { name: 'v1', served: true, storage: true, schema: spec({ watts: { type: 'integer' } }) },
      {
        name: 'v2',
        served: true,
        storage: false,
        schema: spec({ power: { type: 'string' }, colour: { type: 'string', default: 'white' } }),
        additionalPrinterColumns: [{ name: 'Power', type: 'string', jsonPath: '.spec.power' }],
        selectableFields: [{ jsonPath: '.spec.power' }],
      },
    ],
  },
};

const lamp = (version: string, name: string, more: object) => ({
  apiVersion: `ex.com/${version}`,
  kind: 'Lamp',
  metadata: { name },
  spec: more,
});

function lit(): World {
  const world = createWorld();
  expect(world.post(DEFINITIONS, definition).status).toBe(201);
  world.run(1);
  world.kernel.processes.spawn('node-1', { name: 'converter', program: 'converter', args: [], log: 'converter' });
  world.run(1);
  return world;
}

const callsOf = (world: World): number[] =>
  (world.kernel.state.processes.get('node-1/converter')!.memory as Converter).calls;

describe('a conversion webhook', () => {
  it('is not called for an admission rule that names another version, so that request is refused', () => {
    const world = lit();
    const rules = [{ apiGroups: ['ex.com'], apiVersions: ['v1'], operations: ['CREATE'], resources: ['lamps'] }];
    const hook = { name: 'a.ex.com', rules, clientConfig: { url: 'https://192.168.56.21:1' }, failurePolicy: 'Ignore' };
    const webhooks = [{ ...hook, sideEffects: 'None', admissionReviewVersions: ['v1'] }];
    world.post('/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations', {
      metadata: { name: 'a' },
      webhooks,
    });
    world.run(1);
    expect([world.post(V1, lamp('v1', 'a', {})).status, world.post(V2, lamp('v2', 'b', {})).status]).toEqual([
      201, 501,
    ]);
  });

  it('is called for writes and reads', () => {
    const world = lit();
    const made = world.post(V2, lamp('v2', 'a', { power: '5W' }));
    expect(made.body).toMatchObject({ apiVersion: 'ex.com/v2', spec: { power: '5W', colour: 'white' } });
    const stored = world.get(`${V1}/a`).body as KubeObject;
    // A webhook may only change labels and annotations of the metadata.
    expect(stored).toMatchObject({
      apiVersion: 'ex.com/v1',
      metadata: { annotations: { by: 'converter' } },
      spec: { watts: 5 },
    });
    expect(stored.metadata.finalizers).toBeUndefined();
    const patched = world.patch(`${V2}/a`, { spec: { power: '7W' } });
    expect(patched.body).toMatchObject({ apiVersion: 'ex.com/v2', metadata: { generation: 2 }, spec: { power: '7W' } });
    expect(world.get(`${V1}/a`).body).toMatchObject({ spec: { watts: 7 } });
    const table = world.ask({ path: V2, accept: 'table' }).body;
    expect(table).toMatchObject({ rows: [{ cells: ['a', '7W'], object: { apiVersion: 'meta.k8s.io/v1' } }] });
    expect(world.delete(`${V2}/a`).status).toBe(200);
    expect(world.get(V1).body).toMatchObject({ items: [] });
  });

  it('is called before a field selector chooses, for lists, watches and deletions', () => {
    const world = lit();
    const query = { fieldSelector: 'spec.power=5W' };
    const namesIn = (answer: { body: unknown }) =>
      (answer.body as { items: KubeObject[] }).items.map(({ metadata }) => metadata.name);
    world.post(V1, lamp('v1', 'a', { watts: 5 }));
    const seen = world.watch(V2, query);
    world.post(V1, lamp('v1', 'b', { watts: 7 }));
    expect(namesIn(world.ask({ path: V2, query }))).toEqual(['a']);
    world.patch(`${V1}/a`, { spec: { watts: 6 } });
    world.patch(`${V1}/b`, { spec: { watts: 5 } });
    expect(namesIn(world.ask({ method: 'DELETE', path: V2, query }))).toEqual(['b']);
    world.run(1);
    const events = seen().map(({ type, object }) => `${type} ${object.metadata.name}`);
    expect(events).toEqual(['ADDED a', 'DELETED a', 'ADDED b', 'DELETED b']);
  });

  it('is called once for a list or watch, and watches keep their order', () => {
    const world = lit();
    for (const [i, name] of ['a', 'b', 'c'].entries()) world.post(V1, lamp('v1', name, { watts: i }));
    const seen = world.watch(V2);
    world.run(1);
    expect(callsOf(world)).toEqual([3]);
    expect(world.get(V2).body).toMatchObject({ items: [{}, {}, { spec: { power: '2W' } }] });
    expect(callsOf(world)).toEqual([3]);
    for (let watts = 10; watts < 14; watts++) world.patch(`${V1}/a`, { spec: { watts } });
    world.delete(`${V1}/b`);
    world.run(1);
    const told = seen().map(
      ({ type, object }) => `${type} ${object.metadata.name} ${(object['spec'] as { power: string }).power}`,
    );
    expect(told).toEqual([
      'ADDED a 0W',
      'ADDED b 1W',
      'ADDED c 2W',
      'MODIFIED a 10W',
      'MODIFIED a 11W',
      'MODIFIED a 12W',
      'MODIFIED a 13W',
      'DELETED b 1W',
    ]);
  });

  it('makes requests fail with its error', () => {
    const world = createWorld();
    world.post(DEFINITIONS, definition);
    world.run(1);
    world.post(V1, lamp('v1', 'a', { watts: 5 }));
    const refused = `conversion webhook for ex.com/v1, Kind=Lamp failed: ${POST}: dial tcp 192.168.56.21:9443: connect: connection refused`;
    const { status, body } = world.get(`${V2}/a`);
    expect([status, (body as KubeObject)['message'], (body as KubeObject)['reason']]).toEqual([
      500,
      refused,
      undefined,
    ]);
    expect(message(world.get(V2))).toBe(refused);
    expect(message(world.delete(`${V2}/a`))).toBe(refused);
    expect(world.get(`${V1}/a`).status).toBe(200);
    world.kernel.processes.spawn('node-1', { name: 'converter', program: 'converter', args: [], log: 'converter' });
    world.run(1);
    const head = 'conversion webhook for ex.com/v2, Kind=Lamp returned invalid';
    const post = (name: string) => message(world.post(V2, lamp('v2', name, { power: '5W' })));
    expect(post('odd-name')).toBe(`${head} object: must have the same name: odd-name != other`);
    expect(post('odd-version')).toBe(
      `${head} object at index 0: invalid groupVersion (expected ex.com/v1, received ex.com/v2)`,
    );
    expect(post('odd-label')).toBe(
      `${head} metadata: metadata.labels[a] must be a string, but is int64 in converted object`,
    );
  });
});

describe('a watch that needs a conversion', () => {
  const hook = (clientConfig: object) => ({ spec: { conversion: { webhook: { clientConfig } } } });
  it.each([
    ['fails', { url: 'https://192.168.56.21:9444' }],
    ['has no Service', { url: null, service: { namespace: 'default', name: 'none' } }],
  ])('ends if the webhook %s', (_, clientConfig) => {
    const world = lit();
    world.patch(`${DEFINITIONS}/lamps.ex.com`, hook(clientConfig));
    world.run(1);
    const end = world.send({ path: V2, query: { watch: 'true' } }, 1);
    world.run(1);
    expect(end()).toBeUndefined();
    world.post(V1, lamp('v1', 'a', { watts: 5 }));
    world.run(1);
    expect(end()?.status).toBe(200);
  });

  it('gets the error for a version that is too old', () => {
    const world = lit();
    const seen = world.watch(V2, {
      resourceVersion: '999999',
      sendInitialEvents: 'true',
      resourceVersionMatch: 'NotOlderThan',
    });
    const old = world.watch(V2, { resourceVersion: '1' });
    world.run(5);
    expect(seen()).toMatchObject([{ type: 'ERROR', object: { code: 504 } }]);
    expect(old()).toMatchObject([{ type: 'ERROR', object: { code: 410 } }]);
  });
});

it('a watch shows a built-in kind in the version that it asks for', () => {
  const world = createWorld();
  const path = (version: string) => `/apis/autoscaling/${version}/namespaces/default/horizontalpodautoscalers`;
  const [seen, old] = [world.watch(path('v1')), world.watch(path('v1'), { resourceVersion: '1' })];
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'a' };
  world.post(path('v2'), { metadata: { name: 'a' }, spec: { scaleTargetRef, maxReplicas: 2 } });
  world.run(1);
  expect(seen()).toMatchObject([
    { object: { apiVersion: 'autoscaling/v1', spec: { targetCPUUtilizationPercentage: 80 } } },
  ]);
  expect(old()).toMatchObject([{ type: 'ERROR', object: { apiVersion: 'v1', code: 410 } }]);
});

it('a version that is removed during a conversion is not simulated', () => {
  const world = lit();
  world.post(V1, lamp('v1', 'a', { watts: 5 }));
  world.kernel.processes.pause('node-1/converter');
  const answer = world.send({ path: `${V2}/a` }, 1);
  world.run(1);
  world.patch(`${DEFINITIONS}/lamps.ex.com`, { spec: { versions: definition.spec.versions.slice(0, 1) } });
  world.run(31);
  expect(message(answer()!)).toContain('not simulated: removing ex.com/v2');
});

it('an admission webhook can warn, and deny with any code', () => {
  const world = lit();
  const open = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  world.patch(`${DEFINITIONS}/lamps.ex.com`, {
    spec: { versions: [{ ...definition.spec.versions[0], schema: open }] },
  });
  const { clientConfig } = definition.spec.conversion.webhook;
  const rules = [{ operations: ['CREATE'], apiGroups: ['ex.com'], apiVersions: ['v1'], resources: ['lamps'] }];
  world.post('/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations', {
    metadata: { name: 'a' },
    webhooks: [{ name: 'a.ex.com', admissionReviewVersions: ['v1'], sideEffects: 'None', clientConfig, rules }],
  });
  world.run(1);
  const answerTo = (response: object) => world.post(V1, lamp('v1', 'a', response));
  expect(answerTo({ status: { code: 1_000 } }).status).toBe(500);
  expect(answerTo({ warnings: ['a'] })).toMatchObject({ status: 400, warnings: ['a'] });
  expect(answerTo({ allowed: true, warnings: ['a', 'a'] })).toMatchObject({ status: 201, warnings: ['a'] });
});

describe('a definition with several versions', () => {
  it('is refused with an invalid conversion', () => {
    const world = createWorld();
    const said = (conversion: object) =>
      message(world.post(DEFINITIONS, { ...definition, spec: { ...definition.spec, conversion } }));
    const head = 'CustomResourceDefinition.apiextensions.k8s.io "lamps.ex.com" is invalid: ';
    expect(said({ strategy: 'Webhook', webhook: { conversionReviewVersions: ['v3'] } })).toBe(
      `${head}[spec.conversion.webhookClientConfig: Required value: required when strategy is set to Webhook, spec.conversion.conversionReviewVersions: Invalid value: ["v3"]: must include at least one of v1, v1beta1]`,
    );
    expect(said({ strategy: 'Magic' })).toBe(
      `${head}spec.conversion.strategy: Unsupported value: "Magic": supported values: "None", "Webhook"`,
    );
  });

  it('lists a storage version until all objects have been migrated', () => {
    const world = lit();
    world.post(V1, lamp('v1', 'a', { watts: 5 }));
    const versions = definition.spec.versions.map((version) => ({ ...version, storage: version.name === 'v2' }));
    const path = `${DEFINITIONS}/lamps.ex.com`;
    expect(world.patch(path, { spec: { versions } }).body).toMatchObject({ status: { storedVersions: ['v1', 'v2'] } });
    world.run(1);
    const only = versions.filter(({ name }) => name === 'v2');
    expect(message(world.patch(path, { spec: { versions: only } }))).toContain(
      'status.storedVersions[0]: Invalid value: "v1": missing from spec.versions; v1 was previously a storage version',
    );
    const before = world.get(`${V2}/a`).body as KubeObject;
    expect(before).toMatchObject({ apiVersion: 'ex.com/v2', spec: { power: '5W' } });
    // Writing the same object again is a change, because it is stored in another version.
    const after = world.put(`${V2}/a`, before).body as KubeObject;
    expect(after.metadata.resourceVersion).not.toBe(before.metadata.resourceVersion);
    expect((world.put(`${V2}/a`, after).body as KubeObject).metadata.resourceVersion).toBe(
      after.metadata.resourceVersion,
    );
    world.patch(`${path}/status`, { status: { storedVersions: ['v2'] } });
    expect(world.patch(path, { spec: { versions: only } }).status).toBe(200);
    world.run(1);
    expect(world.get(`${V2}/a`).status).toBe(200);
  });

  it('applies new defaults and pruning to objects stored earlier', () => {
    const world = createWorld();
    const one = (properties: object) => [{ name: 'v1', served: true, storage: true, schema: spec(properties) }];
    const { conversion: _webhook, ...plain } = definition.spec;
    world.post(DEFINITIONS, {
      ...definition,
      spec: { ...plain, versions: one({ watts: { type: 'integer' }, old: { type: 'string' } }) },
    });
    world.run(1);
    world.post(V1, lamp('v1', 'a', { watts: 5, old: 'x' }));
    world.patch(`${DEFINITIONS}/lamps.ex.com`, {
      spec: { versions: one({ watts: { type: 'integer' }, colour: { type: 'string', default: 'red' } }) },
    });
    world.run(1);
    expect(world.get(`${V1}/a`).body).toMatchObject({ spec: { watts: 5, colour: 'red' } });
    expect((world.get(`${V1}/a`).body as KubeObject)['spec']).not.toHaveProperty('old');
  });

  it('says that it was never established when it is deleted', () => {
    const world = createWorld();
    const path = `${DEFINITIONS}/lamps.ex.com`;
    const { webhook } = definition.spec.conversion;
    const clientConfig = { ...webhook.clientConfig, caBundle: 'bm9uZQ==' };
    world.post(DEFINITIONS, {
      metadata: { ...definition.metadata, finalizers: ['example.com/a'] },
      spec: { ...definition.spec, conversion: { strategy: 'Webhook', webhook: { ...webhook, clientConfig } } },
    });
    world.run(1);
    world.delete(path);
    world.run(1);
    expect(JSON.stringify(world.get(path).body)).toContain('"reason":"NeverEstablished"');
  });

  it("is established only with a valid CA bundle, and needs approval for Kubernetes' own groups", () => {
    const world = createWorld();
    const { webhook } = definition.spec.conversion;
    const conversion = (caBundle: string) => ({
      strategy: 'Webhook',
      webhook: { ...webhook, clientConfig: { ...webhook.clientConfig, caBundle } },
    });
    const path = `${DEFINITIONS}/lamps.ex.com`;
    const conditions = (at: string) => (world.get(at).body as { status: { conditions: object[] } }).status.conditions;
    world.post(DEFINITIONS, { ...definition, spec: { ...definition.spec, conversion: conversion('bm9uZQ==') } });
    world.run(1);
    expect(conditions(path)).toMatchObject([{}, { type: 'Established', status: 'False', reason: 'InvalidCABundle' }]);
    world.patch(path, { spec: { conversion: conversion(webhook.clientConfig.caBundle) } });
    world.run(1);
    expect(conditions(path)).toMatchObject([{}, { type: 'Established', status: 'True' }]);
    const own = { ...definition, spec: { ...definition.spec, group: 'lamps.k8s.io' } };
    const named = (annotations: object) => ({ ...own, metadata: { name: 'lamps.lamps.k8s.io', annotations } });
    expect(message(world.post(DEFINITIONS, named({})))).toContain(
      'metadata.annotations[api-approved.kubernetes.io]: Required value: protected groups must have approval annotation',
    );
    world.post(DEFINITIONS, named({ 'api-approved.kubernetes.io': 'unapproved, a test' }));
    world.run(1);
    expect(conditions(`${DEFINITIONS}/lamps.lamps.k8s.io`)).toMatchObject([
      { type: 'KubernetesAPIApprovalPolicyConformant', status: 'False', reason: 'UnapprovedAnnotation' },
      { type: 'NamesAccepted' },
      { type: 'Established', status: 'True' },
    ]);
  });
});
