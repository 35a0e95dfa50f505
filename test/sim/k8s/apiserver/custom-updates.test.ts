/** What authors of operators meet. The expected answers are those of a real API server to the same kinds of requests. */
import { describe, expect, it } from 'vitest';
import type { Schema } from '../../../../src/sim/k8s/api/custom/structural-schema.ts';
import type { HttpResponse } from '../../../../src/sim/k8s/api/http.ts';
import { createWorld, message } from './world.ts';

const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const MERGE = 'application/merge-patch+json';
const APPLY = 'application/apply-patch+yaml';
const world = createWorld();

const object = (properties: Record<string, Schema>, more?: Schema): Schema => ({ type: 'object', properties, ...more });
const list = (items: Schema, more?: Schema): Schema => ({ type: 'array', items, ...more });
const rule = (text: string, more = {}): Schema => ({ 'x-kubernetes-validations': [{ rule: text, ...more }] });
const TEXT = { type: 'string' };
const NUMBER = { type: 'integer' };
const ANY = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
const BY_NAME = { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['name'] };
const SET = { 'x-kubernetes-list-type': 'set' };

/** Creates or changes a definition whose spec and status have this schema. @returns the path of its objects */
function define(kind: string, part: Schema, more: readonly object[] = []): string {
  const plural = `${kind.toLowerCase()}s`;
  const scale = { specReplicasPath: '.spec.size', statusReplicasPath: '.status.size' };
  const schema = { openAPIV3Schema: object({ spec: part, status: part }) };
  const versions = [{ name: 'v1', served: true, storage: true, schema, subresources: { status: {}, scale } }, ...more];
  const spec = { group: 'ex.com', scope: 'Cluster', names: { kind, plural }, versions };
  const name = `${plural}.ex.com`;
  const body = { apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition', metadata: { name }, spec };
  expect(apply(`${DEFINITIONS}/${name}`, body).status).toBeLessThan(300);
  world.run(1);
  return `/apis/ex.com/v1/${plural}`;
}

const apply = (path: string, body: object) =>
  world.ask({ method: 'PATCH', path, body, contentType: APPLY, query: { fieldManager: 'test' } });
const patch = (path: string, body: object) => world.patch(path, body, MERGE);
const resource = (kind: string, name: string, spec: object, metadata = {}) => ({
  apiVersion: 'ex.com/v1',
  kind,
  metadata: { name, ...metadata },
  spec,
});
const outcome = (answer: HttpResponse) =>
  answer.status < 300 ? ['ok', ...(answer.warnings ?? [])].join('; ') : message(answer);

describe('after the schema became stricter', () => {
  const schemaOf = (isStrict: boolean) => {
    const strict = (limits: Schema) => (isStrict ? limits : {});
    const small = { ...NUMBER, ...strict({ maximum: 5 }) };
    const ruled = { ...NUMBER, ...strict(rule('self <= 5')) };
    const item = object({ name: TEXT, small, ruled }, { required: ['name'] });
    return object({
      other: TEXT,
      small,
      ruled,
      rising: { ...NUMBER, ...strict(rule('self > oldSelf')) },
      once: { ...NUMBER, ...strict(rule('self <= 5 || oldSelf.hasValue()', { optionalOldSelf: true })) },
      pair: object({ a: NUMBER, b: NUMBER, c: NUMBER }, strict({ required: ['c'] })),
      failing: object({ a: NUMBER }, strict(rule('self.a > 0'))),
      all: object({ a: NUMBER, b: NUMBER }, strict({ allOf: [{ properties: { a: { maximum: 5 } } }] })),
      keyed: list(item, BY_NAME),
      atomic: list(item),
      unique: list(TEXT, strict(SET)),
      second: list(TEXT, strict(SET)),
    });
  };
  const other = { other: 'x' };
  const [big, bigByRule, fine] = [{ name: 'a', small: 9 }, { name: 'a', ruled: 9 }, { name: 'b' }];
  const cases: readonly (readonly [old: object, change: object, expected: RegExp])[] = [
    [{ small: 9 }, other, /^ok$/],
    [{ small: 9 }, { small: 8 }, /small in body should be less than or equal to 5/],
    [{ ruled: 9 }, other, /^ok; \w+\.ruled: Invalid value: 9: failed rule: self <= 5$/],
    [{ ruled: 9 }, { ruled: 8 }, /is invalid: .*failed rule/],
    [{ rising: 1 }, other, /is invalid: .*self > oldSelf/],
    [{ once: 9 }, { once: 8 }, /^ok$/],
    [other, { once: 8 }, /is invalid: .*failed rule/],
    [{ pair: { a: 1 } }, other, /^ok$/],
    [{ pair: { a: 1 } }, { pair: { b: 1 } }, /pair\.c: Required value/],
    [{ failing: {} }, other, /is invalid: .*no such key: a/],
    [{ all: { a: 9 } }, other, /^ok$/],
    [{ all: { a: 9 } }, { all: { b: 1 } }, /must validate all the schemas \(allOf\)\. None validated/],
    [{ keyed: [big] }, { keyed: [fine, big] }, /^ok$/],
    [{ keyed: [big] }, { keyed: [{ ...big, name: 'c' }] }, /keyed\[0\]\.small in body/],
    [{ atomic: [big] }, other, /^ok$/],
    [{ atomic: [big] }, { atomic: [big, fine] }, /atomic\[0\]\.small in body/],
    [{ atomic: [bigByRule] }, other, /^ok; .*atomic\[0\]\.ruled/],
    [{ atomic: [bigByRule] }, { atomic: [bigByRule, fine] }, /is invalid: .*atomic\[0\]\.ruled/],
    [{ unique: ['a', 'a'] }, { second: ['b', 'b'] }, /^ok$/],
    [other, { unique: ['a', 'a', 'a'] }, /is invalid: \w+\.unique\[1\]: Duplicate value: "a"$/],
  ];

  it('an update of the spec or the status may keep an invalid value, but not change it', () => {
    const path = define('Old', schemaOf(false));
    for (const [i, [old]] of cases.entries()) {
      world.post(path, resource('Old', `spec-${i}`, old));
      world.post(path, resource('Old', `status-${i}`, {}));
      patch(`${path}/status-${i}/status`, { status: old });
    }
    define('Old', schemaOf(true));
    for (const [i, [old, change, expected]] of cases.entries()) {
      const about = JSON.stringify([old, change]);
      expect(outcome(patch(`${path}/spec-${i}`, { spec: change })), about).toMatch(expected);
      expect(outcome(patch(`${path}/status-${i}/status`, { status: change })), about).toMatch(expected);
    }
  });
});

describe('a custom resource', () => {
  const second = object({ spec: object({ size: NUMBER, added: { ...TEXT, default: 'v2' } }) });
  const path = define(
    'Thing',
    object({
      size: NUMBER,
      names: list({ ...TEXT, default: 'unnamed' }),
      share: { type: 'number', multipleOf: 0.1 },
      template: { ...ANY, 'x-kubernetes-embedded-resource': true },
      either: object({ a: NUMBER, b: NUMBER }, { oneOf: [{ required: ['a'] }, { required: ['b'] }] }),
      limits: { type: 'object', additionalProperties: { ...NUMBER, ...rule('self > 0', { messageExpression: "''" }) } },
    }),
    [{ name: 'v2', served: true, storage: false, schema: { openAPIV3Schema: second } }],
  );
  const tryOut = (spec: object, metadata = {}) =>
    world.post(path, resource('Thing', 'new', spec, metadata), { dryRun: 'All' });
  const created = (name: string) => {
    world.post(path, resource('Thing', name, {}, { finalizers: ['ex.com/keep'] }));
    return `${path}/${name}`;
  };

  it.each([
    [{ share: 0.3 }, 'ok'],
    [{ share: 0.35 }, 'should be a multiple of 0.1'],
    [{ size: 3e9 }, '.spec.size: Invalid value: 3000000000: should be less than or equal to 2147483647'],
    [{ template: {} }, 'spec.template.apiVersion: Required value, spec.template.kind: Required value'],
    [
      { template: { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a/b' } } },
      'spec.template.metadata.name: Invalid value',
    ],
    [
      { template: { apiVersion: 'v1', kind: 'Pod', metadata: { x: 1 } } },
      'ok; unknown field "spec.template.metadata.x"',
    ],
    [
      { either: {} },
      '<nil>: Invalid value: "": "spec.either" must validate one and only one schema (oneOf). Found none valid, spec.either.a: Required',
    ],
    [{ limits: { cpu: 0 } }, 'spec.limits[cpu]: Invalid value: 0: failed rule: self > 0'],
  ])('with the spec %j gets the answer: %s', (spec, expected) => {
    expect(outcome(tryOut(spec))).toContain(expected);
  });

  it('gets a default for a null in a list, and a warning for a finalizer without a domain', () => {
    expect(tryOut({ names: [null] }).body).toMatchObject({ spec: { names: ['unnamed'] } });
    expect(outcome(tryOut({}, { finalizers: ['mine'] }))).toContain('"mine": prefer a domain-qualified finalizer name');
  });

  it('loses a null in a POST, but is refused for it in server-side apply', () => {
    expect(outcome(tryOut({ share: null }))).toBe('ok');
    expect(outcome(apply(`${path}/null`, resource('Thing', 'null', { share: null })))).toContain(
      'must be of type number: "null"',
    );
  });

  it('keeps its metadata in an update of the status', () => {
    const { body } = patch(`${created('status')}/status`, { metadata: { finalizers: null }, status: { size: 1 } });
    expect(body).toMatchObject({ metadata: { finalizers: ['ex.com/keep'] }, status: { size: 1 } });
  });

  it('gets a new generation for an empty list', () => {
    expect(patch(created('empty'), { spec: { names: [] } }).body).toMatchObject({ metadata: { generation: 2 } });
  });

  it('has no Scale without replicas, and no negative replicas', () => {
    const own = created('scale');
    expect(message(world.get(`${own}/scale`))).toContain('the spec replicas field ".spec.size" does not exist');
    expect(outcome(patch(`${own}/scale`, { spec: { replicas: -1 } }))).toContain('should be a non-negative integer');
    expect(outcome(patch(`${own}/status`, { status: { size: -1 } }))).toContain('should be a non-negative integer');
  });

  it('is read in another version without its defaults, and is not found at a subresource that it lacks', () => {
    const inSecond = created('versions').replace('v1', 'v2');
    expect(world.get(inSecond).body).toHaveProperty('spec', {});
    expect(outcome(patch(`${inSecond}/status`, {}))).toBe('things.ex.com "versions" not found');
  });

  it('cannot be created while its definition is being deleted, and discovery then announces no writes', () => {
    const announces = (verbs: string) =>
      expect(world.get('/apis/ex.com/v1').body).toHaveProperty(
        'resources',
        expect.arrayContaining([expect.objectContaining({ name: 'things', verbs: verbs.split(' ') })]),
      );
    created('last');
    announces('delete deletecollection get list patch create update watch');
    world.delete(`${DEFINITIONS}/things.ex.com`);
    world.run(1);
    expect(outcome(tryOut({}))).toContain('create not allowed while custom resource definition is terminating');
    announces('delete deletecollection get list watch');
  });
});
