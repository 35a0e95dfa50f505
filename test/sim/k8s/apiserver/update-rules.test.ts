/** Which metadata an update may leave out or change, and special cases of deletion. */
import { describe, expect, it } from 'vitest';
import type { HttpRequest } from '../../../../src/sim/k8s/api/http.ts';
import { CONTAINER, CORE, create, DRY, objectOf, pod, verdict, worldWith } from './requests.ts';

const world = worldWith();
const MAPS = `${CORE}/configmaps`;
const BUDGETS = '/apis/policy/v1/namespaces/default/poddisruptionbudgets';
const metadata = { name: 'a' };
const { uid } = create(world, MAPS, { metadata, data: { k: 'v' } }).metadata;
create(world, BUDGETS, { metadata });
create(world, `${CORE}/pods`, pod('a'));
const merge = { method: 'PATCH', contentType: 'application/merge-patch+json' } as const;
const apply = { method: 'PATCH', contentType: 'application/apply-patch+yaml', query: { fieldManager: 'm' } } as const;
const unreadable = { containers: [{ ...CONTAINER, resources: { limits: { cpu: 'much' } } }] };

it.each<[string, Partial<HttpRequest> & { path: string }, RegExp]>([
  ['an update of a budget without a version', { method: 'PUT', path: `${BUDGETS}/a`, body: { metadata } }, /^422 .*must be specified for an update$/],
  ['a patch of a budget that removes the version', { ...merge, path: `${BUDGETS}/a`, body: { metadata: { resourceVersion: null } } }, /^ok$/],
  ['a patch that removes the type', { ...merge, path: `${MAPS}/a`, body: { apiVersion: null, kind: null } }, /^ok$/],
  ['a create in another version of the kind', { method: 'POST', path: '/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers', body: { apiVersion: 'autoscaling/v1', metadata } }, /^400 the API version in the data \(autoscaling\/v1\) does not match/],
  ['an apply of a wrong quantity', { ...apply, path: `${CORE}/pods/b`, body: { apiVersion: 'v1', kind: 'Pod', ...pod('b', unreadable) } }, /^500 failed to convert new object \(\/b; \/v1, Kind=Pod\)/],
  ['an apply of a number', { ...apply, path: `${MAPS}/a`, body: 5 }, /^400 .*cannot unmarshal number into/],
  ['a strict create with a repeated field', { method: 'POST', path: MAPS, body: { metadata: { name: 'b' } }, complaints: ['duplicate field "data"'], query: { fieldValidation: 'Strict' } }, /^400 .*strict decoding error: duplicate field "data"$/],
  ['a delete of an earlier state of a collection', { method: 'DELETE', path: MAPS, query: { resourceVersion: '1', resourceVersionMatch: 'Exact' } }, /not simulated/],
  ['a delete with an unknown dry run', { method: 'DELETE', path: `${MAPS}/a`, query: { dryRun: 'Some' } }, /^422 dryRun: Unsupported value/],
  ['a delete with null as options', { method: 'DELETE', path: `${MAPS}/none`, body: null }, /^404 /],
])('%s', (_what, request, expected) => {
  expect(verdict(world.ask({ ...request, query: { ...DRY, ...request.query } }))).toMatch(expected);
}); // biome-ignore format: a table

describe('an update', () => {
  const updated = (more: object, path = `${MAPS}/a`) =>
    objectOf(world.ask({ method: 'PUT', path, body: { metadata: { ...metadata, ...more } }, query: DRY })).metadata;

  it('keeps the UID if it has none, and drops a self link', () => {
    const result = updated({ selfLink: '/a' });
    expect([result.uid, result.selfLink]).toEqual([uid, undefined]);
  });

  it('drops the namespace of an object that cannot have one', () => {
    create(world, '/api/v1/nodes', { metadata });
    expect(updated({ namespace: 'default' }, '/api/v1/nodes/a')).not.toHaveProperty('namespace');
  });
});

describe('a patch of managedFields', () => {
  const entry = (manager: string) => ({
    manager,
    operation: 'Update',
    apiVersion: 'v1',
    fieldsType: 'FieldsV1',
    fieldsV1: { 'f:data': { 'f:k': {} } },
  });

  it.each<[string, object[], string[]]>([
    ['with one empty entry clears them', [{}], []],
    ['with valid entries replaces them', [entry('x'), entry('y')], ['x', 'y']],
    ['with an invalid entry is ignored', [{}, entry('x')], ['unknown']],
  ])('%s', (_what, managedFields, managers) => {
    const result = objectOf(
      world.ask({ ...merge, path: `${MAPS}/a`, body: { metadata: { managedFields } }, query: DRY }),
    ).metadata;
    expect(result.managedFields?.map(({ manager }) => manager) ?? []).toEqual(managers);
  });
});

describe('a delete', () => {
  it.each([
    ['Orphan', /not simulated: propagationPolicy Orphan for runtimeclasses/],
    ['Foreground', /not simulated: propagationPolicy Foreground for runtimeclasses/],
    ['Background', /^ok$/],
  ])('with the policy %s, of a kind that the garbage collector does not watch', (propagationPolicy, expected) => {
    const path = '/apis/node.k8s.io/v1/runtimeclasses';
    const { name } = create(world, path, { metadata: { generateName: 'r' }, handler: 'runc' }).metadata;
    expect(verdict(world.delete(`${path}/${name}`, { propagationPolicy }))).toMatch(expected);
  });

  it('that is repeated can change the policy, but keeps the time', () => {
    create(world, MAPS, { metadata: { name: 'held' } });
    const deleted = (propagationPolicy: string) =>
      objectOf(world.delete(`${MAPS}/held`, { propagationPolicy })).metadata;
    const { deletionTimestamp } = deleted('Orphan');
    world.run(2);
    expect(deleted('Foreground')).toMatchObject({ deletionTimestamp, finalizers: ['foregroundDeletion'] });
  });

  it('with dryRun in the query leaves the object', () => {
    create(world, MAPS, { metadata: { name: 'short' } });
    const statuses = [DRY, {}, {}].map((query) => world.ask({ method: 'DELETE', path: `${MAPS}/short`, query }).status);
    expect(statuses).toEqual([200, 200, 404]);
  });
});
