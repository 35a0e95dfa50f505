import { describe, expect, it } from 'vitest';
import type { HttpResponse } from '../../../../src/sim/k8s/api/http.ts';
import type { KubeObject, ManagedFieldsEntry, Status } from '../../../../src/sim/k8s/api/types.ts';
import { createWorld, type World } from './world.ts';

const MAPS = '/api/v1/namespaces/default/configmaps';
const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';
const APPLY = 'application/apply-patch+yaml';

function apply(world: World, path: string, manager: string, body: object, query: Record<string, string> = {}) {
  return world.ask({ method: 'PATCH', path, contentType: APPLY, query: { fieldManager: manager, ...query }, body });
}

function map(name: string, data: Record<string, unknown>): object {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data };
}

function managers({ body }: HttpResponse): readonly ManagedFieldsEntry[] {
  return (JSON.parse(JSON.stringify(body)) as KubeObject).metadata.managedFields ?? [];
}

/** The managers of an object, each as `m1 Apply {"f:data":{…}}`. */
function told(answer: HttpResponse): readonly string[] {
  return managers(answer).map(
    ({ manager, operation, subresource, fieldsV1 }) =>
      `${manager} ${operation}${subresource === undefined ? '' : `/${subresource}`} ${JSON.stringify(fieldsV1)}`,
  );
}

function message({ body }: HttpResponse): string {
  return (body as Status).message ?? '';
}

const template = (container: object) => ({
  metadata: { labels: { a: 'b' } },
  spec: { containers: [{ name: 'c', image: 'nginx:1', ...container }] },
});

const deployment = (name: string, spec: object) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name },
  spec: { selector: { matchLabels: { a: 'b' } }, ...spec },
});

describe('a write that changes nothing after defaulting', () => {
  const env = [{ name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }];
  const web = deployment('web', { template: template({ env }) });
  const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'web' } };
  const revision = ({ body }: HttpResponse) => (body as KubeObject).metadata.resourceVersion;

  it.each([
    ['a default inside an atomic field', `${DEPLOYMENTS}/web`, web],
    [
      'a zero that becomes a default',
      '/api/v1/namespaces/default/services/web',
      { ...service, spec: { ports: [{ port: 80, targetPort: 0 }] } },
    ],
    [
      'a quantity in another spelling',
      `${DEPLOYMENTS}/web`,
      deployment('web', { template: template({ resources: { limits: { cpu: '0.5' } } }) }),
    ],
    [
      'the empty fields of a Go struct',
      `${DEPLOYMENTS}/web`,
      {
        ...deployment('web', { strategy: {}, template: template({ resources: {} }) }),
        metadata: { name: 'web', creationTimestamp: null },
        status: {},
      },
    ],
  ])('stores nothing: an apply with %s', (_, path, body) => {
    const world = createWorld();
    const first = apply(world, path, 'm1', body);
    expect(first.status).toBe(201);
    world.run(2);
    const again = apply(world, path, 'm1', body);
    expect([revision(again), managers(again)]).toEqual([revision(first), managers(first)]);
  });

  it('stores nothing if a client changes only the times of managedFields', () => {
    const world = createWorld();
    const first = world.post(MAPS, map('a', { k: '1' }));
    const patch = [{ op: 'replace', path: '/metadata/managedFields/0/time', value: '2020-01-01T00:00:00Z' }];
    expect(revision(world.patch(`${MAPS}/a`, patch, 'application/json-patch+json'))).toBe(revision(first));
  });

  it('is stored if it adds a manager', () => {
    const world = createWorld();
    const first = apply(world, `${MAPS}/c`, 'm1', map('c', { a: '1' }));
    expect(revision(apply(world, `${MAPS}/c`, 'm2', map('c', { a: '1' })))).not.toBe(revision(first));
  });
});

describe('server-side apply', () => {
  it('updates an object that another apply has created meanwhile', () => {
    const world = createWorld();
    const answers = ['a', 'b'].map((key) => {
      const request = { path: `${MAPS}/c`, contentType: APPLY, query: { fieldManager: key } };
      return world.send({ ...request, method: 'PATCH', body: map('c', { [key]: '1' }) }, 1);
    });
    world.run(1);
    expect(answers.map((answer) => answer()?.status).toSorted()).toEqual([200, 201]);
    expect(world.get(`${MAPS}/c`).body).toMatchObject({ data: { a: '1', b: '1' } });
  });

  it('creates objects, shares fields, and removes fields that their manager no longer sets', () => {
    const world = createWorld();
    const first = apply(world, `${MAPS}/c`, 'm1', map('c', { a: '1', b: '1' }));
    expect(first.status).toBe(201);
    expect(told(first)).toEqual(['m1 Apply {"f:data":{"f:a":{},"f:b":{}}}']);

    const again = apply(world, `${MAPS}/c`, 'm1', map('c', { a: '1', b: '1' }));
    expect(again.status).toBe(200);
    expect(JSON.stringify(again.body)).toBe(JSON.stringify(first.body));

    const taken = apply(world, `${MAPS}/c`, 'm2', map('c', { b: '2' }));
    expect(taken.status).toBe(409);
    expect(taken.body).toMatchObject({
      message: 'Apply failed with 1 conflict: conflict with "m1": .data.b',
      reason: 'Conflict',
      details: { causes: [{ reason: 'FieldManagerConflict', message: 'conflict with "m1"', field: '.data.b' }] },
    });

    const forced = apply(world, `${MAPS}/c`, 'm2', map('c', { b: '2' }), { force: 'true' });
    expect(told(forced)).toEqual(['m1 Apply {"f:data":{"f:a":{}}}', 'm2 Apply {"f:data":{"f:b":{}}}']);

    const given = apply(world, `${MAPS}/c`, 'm1', map('c', {}));
    expect((given.body as KubeObject)['data']).toEqual({ b: '2' });
    expect(told(given).toSorted()).toEqual(['m1 Apply {"f:data":{}}', 'm2 Apply {"f:data":{"f:b":{}}}']);
  });

  it('lists all conflicting managers', () => {
    const world = createWorld();
    apply(world, `${MAPS}/c`, 'm1', map('c', { a: '1', b: '2' }));
    apply(world, `${MAPS}/c`, 'm2', map('c', { b: '2' }));
    const answer = apply(world, `${MAPS}/c`, 'm3', map('c', { a: '5', b: '5' }));
    expect(message(answer)).toBe(
      'Apply failed with 3 conflicts: conflicts with "m1":\n- .data.a\n- .data.b\nconflicts with "m2":\n- .data.b',
    );
  });

  it('distinguishes updates by client, and merges lists by key', () => {
    const world = createWorld();
    const d = deployment('d', { replicas: 0, template: template({ ports: [{ containerPort: 80 }] }) });
    expect(told(apply(world, `${DEPLOYMENTS}/d`, 'm1', d))).toEqual([
      `m1 Apply ${JSON.stringify({
        'f:spec': {
          'f:replicas': {},
          'f:selector': {},
          'f:template': {
            'f:metadata': { 'f:labels': { 'f:a': {} } },
            'f:spec': {
              'f:containers': {
                'k:{"name":"c"}': {
                  '.': {},
                  'f:image': {},
                  'f:name': {},
                  'f:ports': { 'k:{"containerPort":80,"protocol":"TCP"}': { '.': {}, 'f:containerPort': {} } },
                },
              },
            },
          },
        },
      })}`,
    ]);
    world.ask({
      method: 'PATCH',
      path: `${DEPLOYMENTS}/d/scale`,
      contentType: 'application/merge-patch+json',
      userAgent: 'kubectl/v1.36.2 (linux/amd64)',
      body: { spec: { replicas: 1 } },
    });
    const scaled = world.get(`${DEPLOYMENTS}/d`);
    expect(told(scaled)[1]).toBe('kubectl Update/scale {"f:spec":{"f:replicas":{}}}');
    expect(managers(scaled)[1]).not.toHaveProperty('time');
    expect(told(scaled)[0]).not.toContain('f:replicas');
    const wanted = deployment('d', { replicas: 3, template: template({ image: 'nginx:9' }) });
    expect(message(apply(world, `${DEPLOYMENTS}/d`, 'm9', wanted))).toBe(
      'Apply failed with 2 conflicts: conflicts with "kubectl" with subresource "scale" using apps/v1:\n- .spec.replicas\n' +
        'conflicts with "m1":\n- .spec.template.spec.containers[name="c"].image',
    );
  });

  it('supports the scale of a deployment', () => {
    const world = createWorld();
    apply(world, `${DEPLOYMENTS}/d`, 'm1', deployment('d', { replicas: 0, template: template({}) }));
    const scale = { apiVersion: 'autoscaling/v1', kind: 'Scale', metadata: { name: 'd' }, spec: { replicas: 2 } };
    expect(message(apply(world, `${DEPLOYMENTS}/d/scale`, 'hpa', scale))).toBe(
      'Apply failed with 1 conflict: conflict with "m1": .spec.replicas',
    );
    expect(apply(world, `${DEPLOYMENTS}/d/scale`, 'hpa', scale, { force: 'true' }).body).toMatchObject({
      kind: 'Scale',
      spec: { replicas: 2 },
    });
    expect(told(world.get(`${DEPLOYMENTS}/d`))).toContain('hpa Apply/scale {"f:spec":{"f:replicas":{}}}');
  });

  it('merges lists of custom resources as their schema says', () => {
    const world = createWorld();
    const item = {
      type: 'object',
      required: ['name'],
      properties: { name: { type: 'string' }, size: { type: 'integer' } },
    };
    const list = {
      type: 'array',
      items: item,
      'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': ['name'],
    };
    const spec = { type: 'object', properties: { parts: list } };
    const version = { name: 'v1', served: true, storage: true };
    const schema = { openAPIV3Schema: { type: 'object', properties: { spec } } };
    world.post('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      metadata: { name: 'toys.example.com' },
      spec: {
        group: 'example.com',
        scope: 'Namespaced',
        names: { plural: 'toys', kind: 'Toy' },
        versions: [{ ...version, schema }],
      },
    });
    world.run(5);
    const toy = (parts: readonly object[]) => ({
      apiVersion: 'example.com/v1',
      kind: 'Toy',
      metadata: { name: 't' },
      spec: { parts },
    });
    const path = '/apis/example.com/v1/namespaces/default/toys/t';
    expect(apply(world, path, 'm1', toy([{ name: 'a', size: 1 }])).status).toBe(201);
    const both = apply(world, path, 'm2', toy([{ name: 'b', size: 2 }]));
    expect((both.body as KubeObject)['spec']).toEqual({
      parts: [
        { name: 'a', size: 1 },
        { name: 'b', size: 2 },
      ],
    });
    expect(message(apply(world, path, 'm2', toy([{ name: 'a', size: 3 }])))).toBe(
      'Apply failed with 1 conflict: conflict with "m1": .spec.parts[name="a"].size',
    );
  });

  it("accepts arbitrary JSON where a definition's schema has it", () => {
    const properties = {
      spec: { type: 'object', properties: { size: { type: 'integer', default: 3, enum: [1, 3] } } },
    };
    const definition = {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: 'boats.sea.io' },
      spec: {
        group: 'sea.io',
        scope: 'Namespaced',
        names: { plural: 'boats', kind: 'Boat' },
        versions: [
          { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object', properties } } },
        ],
      },
    };
    const path = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions/boats.sea.io';
    expect(apply(createWorld(), path, 'm1', definition).status).toBe(201);
  });

  it('reports values that do not match the schema', () => {
    const world = createWorld();
    const say = (body: object, path = `${DEPLOYMENTS}/e`) => message(apply(world, path, 'm1', body));
    const wrong = deployment('e', { template: template({ env: [{ name: 'X', value: true }] }) });
    expect(say(wrong)).toBe(
      'failed to create typed patch object (/e; apps/v1, Kind=Deployment): .spec.template.spec.containers[name="c"].env[name="X"].value: expected string, got &value.valueUnstructured{Value:true}',
    );
    expect(say({ ...map('bad', {}), foo: { a: 1 } }, `${MAPS}/bad`)).toBe(
      'failed to create typed patch object (/bad; /v1, Kind=ConfigMap): .foo: field not declared in schema',
    );
    const managed = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'bad', managedFields: [{ manager: 'x' }] },
    };
    expect(say(managed, `${MAPS}/bad`)).toBe('metadata.managedFields must be nil');
    expect(say(map('other', {}), `${MAPS}/new`)).toBe(
      'the name of the object (other) does not match the name on the URL (new)',
    );
    const nobody = world.ask({ method: 'PATCH', path: `${MAPS}/x`, contentType: APPLY, body: map('x', {}) });
    expect(nobody.status).toBe(422);
    expect(message(nobody)).toBe(
      'PatchOptions.meta.k8s.io "" is invalid: fieldManager: Required value: is required for apply patch',
    );
  });

  it('changes nothing in a dry run', () => {
    const world = createWorld();
    const answer = apply(world, `${MAPS}/c`, 'm1', map('c', { a: '1' }), { dryRun: 'All' });
    expect(told(answer)).toEqual(['m1 Apply {"f:data":{"f:a":{}}}']);
    expect(world.get(`${MAPS}/c`).status).toBe(404);
  });
});

describe('managed fields of ordinary writes', () => {
  it('belong to the last writer', () => {
    const world = createWorld();
    const as = (userAgent: string, method: 'POST' | 'PATCH', path: string, body: object) =>
      world.ask({
        method,
        path,
        body,
        userAgent,
        contentType: method === 'POST' ? undefined : 'application/merge-patch+json',
      });
    expect(told(as('kubectl-create', 'POST', MAPS, map('a', { k: '1' })))).toEqual([
      'kubectl-create Update {"f:data":{".":{},"f:k":{}}}',
    ]);
    as('kubectl-patch', 'PATCH', `${MAPS}/a`, { data: { k: '2' } });
    const labelled = as('kubectl-label', 'PATCH', `${MAPS}/a`, { metadata: { labels: { x: 'y' } } });
    expect(told(labelled)).toEqual([
      'kubectl-create Update {"f:data":{}}',
      'kubectl-label Update {"f:metadata":{"f:labels":{".":{},"f:x":{}}}}',
      'kubectl-patch Update {"f:data":{"f:k":{}}}',
    ]);
  });

  it('are at the end of the metadata, which has the field order of the real server', () => {
    const world = createWorld();
    world.post(MAPS, { metadata: { labels: { x: 'y' }, name: 'a' } });
    const text = JSON.stringify(world.get(`${MAPS}/a`).body);
    expect(text.replace(/"(uid|resourceVersion|creationTimestamp)":"[^"]*"/g, '$1')).toMatch(
      /^{"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"a","namespace":"default",uid,resourceVersion,creationTimestamp,"labels":{"x":"y"},"managedFields":\[/,
    );
  });

  it('can be corrected or reset by clients', () => {
    const world = createWorld();
    world.post(MAPS, map('a', { k: '1' }));
    const forget = [{ op: 'replace', path: '/metadata/managedFields', value: [{}] }];
    expect(told(world.patch(`${MAPS}/a`, forget, 'application/json-patch+json'))).toEqual([]);
    world.patch(`${MAPS}/a`, { data: { k: '2' } }, 'application/merge-patch+json');
    expect(told(world.get(`${MAPS}/a`))).toEqual([]);
    const applied = apply(world, `${MAPS}/a`, 'm1', map('a', { k: '3' }));
    expect(message(applied)).toContain('conflict with "before-first-apply" using v1: .data.k');
  });

  it('are the same on all API servers', () => {
    const world = createWorld(undefined, true, 3);
    apply(world, `${MAPS}/c`, 'm1', map('c', { a: '1' }));
    world.patch(`${MAPS}/c`, { data: { b: '2' } }, 'application/merge-patch+json');
    world.run(1);
    const answers = [1, 2, 3].map((controlPlane) => {
      world.use(controlPlane);
      return told(world.get(`${MAPS}/c`));
    });
    expect(answers[0]).toHaveLength(2);
    expect(answers[1]).toEqual(answers[0]);
    expect(answers[2]).toEqual(answers[0]);
  });
});
