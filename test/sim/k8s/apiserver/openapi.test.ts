import { describe, expect, it } from 'vitest';
import { publishedInV2, publishedInV3 } from '../../../../src/sim/k8s/apiserver/discover/openapi-custom.ts';
import { createWorld } from './world.ts';

interface Schema {
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly [field: string]: unknown;
}

interface Document {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
  readonly components: { readonly schemas: Readonly<Record<string, Schema>> };
}

interface Operation {
  readonly operationId?: string;
  readonly parameters?: readonly { readonly name: string }[];
  readonly 'x-kubernetes-group-version-kind'?: { readonly kind: string };
}

const world = createWorld();
const index = world.get('/openapi/v3').body as { paths: Record<string, { serverRelativeURL: string }> };
const documentOf = (path: string): Document => world.get(`/openapi/v3/${path}`).body as Document;

describe('OpenAPI v3', () => {
  it('has a document for each group and version, with a hash for caching', () => {
    expect(Object.keys(index.paths)).toContain('apis/apps/v1');
    expect(index.paths['api/v1']?.serverRelativeURL).toMatch(/^\/openapi\/v3\/api\/v1\?hash=[0-9A-F]{128}$/);
    expect(world.get('/openapi/v3/apis/nobody/v1').status).toBe(404);
  });

  it('describes every kind, supports field validation for patches, and has no broken references', () => {
    for (const path of Object.keys(index.paths)) {
      const document = documentOf(path);
      const text = JSON.stringify(document);
      const refs = new Set([...text.matchAll(/"#\/components\/schemas\/([^"]+)"/g)].map(([, name]) => name));
      for (const ref of refs) expect(Object.keys(document.components.schemas)).toContain(ref);
      for (const { patch } of Object.values(document.paths)) {
        if (patch?.['x-kubernetes-group-version-kind'] === undefined || patch.operationId?.startsWith('connect'))
          continue;
        expect(patch.parameters?.map(({ name }) => name)).toContain('fieldValidation');
      }
    }
  });

  it('contains merge keys and enum values', () => {
    const { schemas } = documentOf('api/v1').components;
    expect(schemas['io.k8s.api.core.v1.PodSpec']?.properties?.['containers']).toMatchObject({
      type: 'array',
      'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': ['name'],
      'x-kubernetes-patch-merge-key': 'name',
      'x-kubernetes-patch-strategy': 'merge',
    });
    expect(schemas['io.k8s.api.core.v1.PodSpec']?.properties?.['restartPolicy']).toMatchObject({
      enum: ['Always', 'Never', 'OnFailure'],
    });
    expect(schemas['io.k8s.api.core.v1.PodSpec']?.['required']).toEqual(['containers']);
    expect(documentOf('apis/apps/v1').components.schemas['io.k8s.api.apps.v1.DeploymentSpec']).toMatchObject({
      properties: { strategy: { 'x-kubernetes-patch-strategy': 'retainKeys' } },
    });
  });

  it('has the operation ids that generated clients use', () => {
    const { paths } = documentOf('apis/rbac.authorization.k8s.io/v1');
    const roles = '/apis/rbac.authorization.k8s.io/v1/namespaces/{namespace}/roles';
    expect(paths[`${roles}/{name}`]?.['put']?.operationId).toBe('replaceRbacAuthorizationV1NamespacedRole');
    expect(documentOf('api/v1').paths['/api/v1/pods']?.['get']?.operationId).toBe('listCoreV1PodForAllNamespaces');
  });
});

describe('OpenAPI v2', () => {
  it('has all kinds in one document, without constructs of v3', () => {
    const document = world.get('/openapi/v2').body as { definitions: Record<string, Schema>; paths: object };
    const text = JSON.stringify(document);
    for (const [, name = ''] of text.matchAll(/"#\/definitions\/([^"]+)"/g))
      expect(document.definitions).toHaveProperty([name]);
    expect(text).not.toMatch(/components\/schemas|"(allOf|oneOf)":\[|"requestBody"/);
    const { spec } = document.definitions['io.k8s.api.core.v1.Pod']?.properties ?? {};
    expect(spec).toMatchObject({ $ref: '#/definitions/io.k8s.api.core.v1.PodSpec' });
    expect(document.paths).toHaveProperty(
      ['/apis/apps/v1/namespaces/{namespace}/deployments', 'post', 'parameters', 0, 'in'],
      'body',
    );
  });
});

describe('the published schema of a custom resource', () => {
  const publish = (kind: string, schema: object) => {
    const plural = `${kind.toLowerCase()}s`;
    const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: schema } }];
    world.post('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      metadata: { name: `${plural}.example.com` },
      spec: { group: 'example.com', scope: 'Cluster', names: { kind, plural }, versions },
    });
    world.run(2);
    const { definitions } = world.get('/openapi/v2').body as { definitions: Record<string, Schema> };
    const name = `com.example.v1.${kind}`;
    return { v2: definitions[name], v3: documentOf('apis/example.com/v1').components.schemas[name], definitions };
  };
  const keeps = { 'x-kubernetes-preserve-unknown-fields': true };

  it('is a bare object in v2 if it keeps unknown fields', () => {
    const { v2, v3, definitions } = publish('Bag', { type: 'object', ...keeps });
    expect(Object.keys(v2 ?? {})).toEqual(['type', 'x-kubernetes-group-version-kind']);
    expect(v3).toMatchObject(keeps);
    expect(definitions['com.example.v1.BagList']?.['description']).toBe('BagList is a list of Bag');
  });

  it('leaves open in v2 what v2 cannot express', () => {
    const properties = {
      free: { type: 'object', properties: { a: { type: 'string' } }, ...keeps },
      maybe: { type: 'string', nullable: true },
      size: { type: 'integer', default: 1, oneOf: [{ maximum: 1 }, { minimum: 9 }] },
      port: { 'x-kubernetes-int-or-string': true },
      inner: { type: 'object', 'x-kubernetes-embedded-resource': true, properties: { a: { type: 'string' } } },
    };
    const { v2, v3 } = publish('Box', { type: 'object', required: ['maybe', 'size'], properties });
    const { free, maybe, size, inner } = v2?.properties ?? {};
    expect([v2?.['required'], free, maybe, size]).toEqual([['size'], keeps, {}, { type: 'integer' }]);
    expect(inner).toMatchObject({ required: ['kind', 'apiVersion'], properties: { kind: { type: 'string' } } });
    expect(v3?.properties?.['port']?.['anyOf']).toEqual([{ type: 'integer' }, { type: 'string' }]);
  });
});

describe('discovery', () => {
  it('sorts groups by priority and versions by stability', () => {
    const { groups } = world.get('/apis').body as { groups: { name: string }[] };
    expect(groups.slice(0, 3).map(({ name }) => name)).toEqual(['apiregistration.k8s.io', 'apps', 'events.k8s.io']);
  });

  it('has a hash of the storage version', () => {
    const { resources } = world.get('/apis/apps/v1').body as { resources: Record<string, unknown>[] };
    expect(resources.find(({ name }) => name === 'deployments')).toEqual({
      name: 'deployments',
      singularName: 'deployment',
      namespaced: true,
      kind: 'Deployment',
      verbs: ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch'],
      shortNames: ['deploy'],
      categories: ['all'],
      storageVersionHash: '8aSe+NMegvE=',
    });
  });
});

describe('the core group', () => {
  it('has the descriptions and media types of the real operations', () => {
    const { paths } = documentOf('api/v1');
    const [many, one] = ['', '/{name}'].map((end) => paths[`/api/v1/namespaces/{namespace}/pods${end}`]);
    expect(many).toMatchObject({
      get: { description: 'list or watch objects of kind Pod', operationId: 'listCoreV1NamespacedPod' },
      post: { description: 'create a Pod', 'x-kubernetes-action': 'post', responses: { 201: {}, 202: {} } },
      delete: { description: 'delete collection of Pod', operationId: 'deleteCoreV1CollectionNamespacedPod' },
    });
    expect(one).toMatchObject({
      get: { description: 'read the specified Pod', 'x-kubernetes-action': 'get' },
      put: { description: 'replace the specified Pod', 'x-kubernetes-action': 'put', responses: { 201: {} } },
      delete: { description: 'delete a Pod', responses: { 202: {} } },
    });
    const streamed = ['get', 'responses', '200', 'content', 'application/json;stream=watch'];
    expect(many).toHaveProperty(streamed);
    for (const absent of [streamed, 'get.responses.201', 'put.responses.202']) expect(one).not.toHaveProperty(absent);
  });

  it('lists required fields only for types that have some', () => {
    const { schemas } = documentOf('api/v1').components;
    expect(schemas['io.k8s.api.core.v1.PodSpec']?.['required']).toEqual(['containers']);
    expect(schemas['io.k8s.api.core.v1.Pod']).not.toHaveProperty('required');
  });
});

describe('the published schema of a custom field', () => {
  const either = { 'x-kubernetes-int-or-string': true };
  const anyOf = [{ type: 'integer' }, { type: 'string' }];
  const keeps = { 'x-kubernetes-preserve-unknown-fields': true };
  const nullable = { type: 'string', nullable: true };
  const text = { type: 'string' };

  it.each<[object, object]>([
    [either, { anyOf }],
    [{ ...either, anyOf }, {}],
    [{ ...either, anyOf: [{ minimum: 1 }] }, { allOf: [{ anyOf }] }],
    [{ type: 'array', items: either }, { items: { ...either, anyOf } }],
    [{ type: 'object', additionalProperties: either }, { additionalProperties: { ...either, anyOf } }],
  ])('%j gets %j in v3', (field, added) => {
    expect(publishedInV3({ properties: { field } }, {}).properties).toEqual({ field: { ...field, ...added } });
  });

  it.each<[object, object]>([
    [{ ...text, default: 'a', anyOf }, text],
    [nullable, {}],
    [{ ...keeps, type: 'array', items: text }, keeps],
    [{ ...keeps, ...text }, { ...keeps, ...text }],
    [{ required: ['a', 'b'], properties: { a: nullable, b: text } }, { required: ['b'], properties: { a: {}, b: text } }],
    [{ required: ['a'], additionalProperties: nullable }, { additionalProperties: {} }],
    [{ required: ['a'], additionalProperties: text }, { required: ['a'], additionalProperties: text }],
  ])('%j becomes %j in v2', (field, published) => {
    expect(publishedInV2({ properties: { field } }, {}).properties).toEqual({ field: published });
  }); // biome-ignore format: a table
});
