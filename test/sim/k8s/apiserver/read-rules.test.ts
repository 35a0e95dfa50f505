/** What get, list and watch answer for each option. */
import { describe, expect, it } from 'vitest';
import { kindOf } from '../../../../src/sim/k8s/api/kinds.ts';
import type { KubeObject, ListMeta } from '../../../../src/sim/k8s/api/types.ts';
import { continueProblem } from '../../../../src/sim/k8s/apiserver/read/list-options.ts';
import { bookmarkTable, includedBy } from '../../../../src/sim/k8s/apiserver/read/tables.ts';
import { encodeBase64Url } from '../../../../src/sim/lib/base64.ts';
import { at } from '../../../../src/sim/lib/fields.ts';
import { CORE, create, createNamespace, objectOf, pod, verdict, worldWith } from './requests.ts';

const world = worldWith();
const PODS = `${CORE}/pods`;
const ALL = '/api/v1/pods';
const [first = '', , third = ''] = ['a', 'b', 'c'].map(
  (name) => create(world, PODS, pod(name, {}, { labels: { app: 'web' } })).metadata.resourceVersion,
);
create(world, `${createNamespace(world, 'other')}/pods`, pod('a'));

type Query = Record<string, string>;
const list = (path: string, query: Query) =>
  objectOf<{ metadata: ListMeta; items: KubeObject[] }>(world.get(path, query));
const keyOf = ({ metadata }: KubeObject) => `${metadata.namespace}/${metadata.name}`;
const token = list(PODS, { limit: '1' }).metadata.continue ?? '';
const initial = { sendInitialEvents: 'true', resourceVersionMatch: 'NotOlderThan', allowWatchBookmarks: 'true' };

it.each<[string, string, Query, RegExp]>([
  ['a pod without a namespace', `${ALL}/a`, {}, /^404 the server could not find/],
  ['nodes in a namespace', `${CORE}/nodes`, {}, /^404 /],
  ['a name with a percent sign', `${PODS}/a%25`, {}, /^400 .*may not contain '%'/],
  ['a subresource that can only be written', `${PODS}/a/eviction`, {}, /^405 /],
  ['a pod from the cache', `${PODS}/a`, { resourceVersion: '0' }, /^ok$/],
  ['a missing pod from the cache', `${PODS}/x`, { resourceVersion: third }, /^404 pods "x" not found/],
  ['a pod from the future', `${PODS}/a`, { resourceVersion: '99999' }, /^504 .*Too large resource version/],
  ['a list from the future', PODS, { resourceVersion: '99999' }, /^504 .*Too large resource version/],
  ['a wrong label selector', PODS, { labelSelector: 'a in' }, /^400 /],
  ['empty selectors', PODS, { labelSelector: '', fieldSelector: '' }, /^ok$/],
  ['a next page at a version', PODS, { continue: token, resourceVersion: third }, /^400 specifying resource version is not allowed/],
  ['a next page at version 0', PODS, { continue: token, resourceVersion: '0' }, /^ok$/],
  ['a next page with a match', PODS, { continue: token, resourceVersion: '0', resourceVersionMatch: 'NotOlderThan' }, /^422 .*forbidden when continue is provided$/],
  ['a match without a version', PODS, { resourceVersionMatch: 'Exact' }, /^422 .*unless resourceVersion is provided$/],
  ['an unknown match', PODS, { resourceVersion: '0', resourceVersionMatch: 'Near' }, /^422 resourceVersionMatch: Unsupported value: "Near"/],
  ['initial events without a match', PODS, { watch: 'true', sendInitialEvents: 'true' }, /^422 .*requires setting resourceVersionMatch to NotOlderThan$/],
  ['initial events of a next page', PODS, { watch: 'true', ...initial, continue: token }, /^422 .*forbidden when continue is provided$/],
  ['a watch of two names', '/api/v1/watch/namespaces/default/pods/a', { fieldSelector: 'metadata.name=b' }, /^400 .*doesn't match requested name/],
  ['a watch, whose timeout is not read', PODS, { watch: 'true', timeout: 'soon', timeoutSeconds: '1' }, /^ok$/],
])('a request for %s', (_what, path, query, expected) => {
  expect(verdict(world.get(path, query))).toMatch(expected);
}); // biome-ignore format: a table

describe('a list', () => {
  it.each<[Query, number, number | undefined]>([
    [{ limit: '2' }, 2, 1],
    [{ limit: '3' }, 3, undefined],
    [{ limit: '-1' }, 3, undefined],
    [{ limit: '2', resourceVersion: '0' }, 3, undefined],
    [{ limit: '2', labelSelector: 'app' }, 2, undefined],
    [{ limit: '2', fieldSelector: 'metadata.name!=x' }, 2, undefined],
    [{ resourceVersion: first }, 3, undefined],
    [{ resourceVersion: first, limit: '2' }, 1, undefined],
    [{ resourceVersion: first, resourceVersionMatch: 'Exact' }, 1, undefined],
    [{ resourceVersion: first, resourceVersionMatch: 'NotOlderThan', limit: '2' }, 2, 1],
  ])('of three pods with %j has %i items and counts %s more', (query, count, remaining) => {
    const { items, metadata } = list(PODS, query);
    expect([items.length, metadata.remainingItemCount]).toEqual([count, remaining]);
  });

  it.each([
    [PODS, ['default/b', 'default/c']],
    [ALL, ['default/b', 'default/c', 'other/a']],
  ])('of %s continues after its first page, at the same version', (path, rest) => {
    const { metadata } = list(path, { limit: '1' });
    create(world, `${CORE}/configmaps`, { metadata: { generateName: 'later-' } });
    const next = list(path, { continue: metadata.continue ?? '' });
    expect(next.items.map(keyOf)).toEqual(rest);
    expect(next.metadata).toEqual({ resourceVersion: metadata.resourceVersion });
  });

  it('of a kind without namespaces continues after its first page', () => {
    const next = list('/api/v1/namespaces', { limit: '1' }).metadata.continue ?? '';
    expect(list('/api/v1/namespaces', { limit: '1', continue: next }).items).toMatchObject([
      { metadata: { name: 'kube-node-lease' } },
    ]);
  });

  const encoded = (fields: object) =>
    encodeBase64Url(JSON.stringify({ v: 'meta.k8s.io/v1', rv: 1, start: 'a', ...fields }));
  it.each([
    ['ab!d', 'illegal base64 data at input byte 2'],
    ['abcde', 'illegal base64 data at input byte 4'],
    [encoded({ v: 'v2' }), 'server does not recognize this encoded version v2'],
    [encoded({ rv: 0 }), 'incorrect encoded start resourceVersion'],
    [encoded({ start: '' }), 'encoded start key empty'],
  ])('is not continued with the token %s', (text, problem) => {
    expect(continueProblem(text)).toContain(problem);
  });
});

describe('a watch', () => {
  it.each<[string, Query, string[]]>([
    [PODS, {}, ['default/a', 'default/b', 'default/c']],
    [PODS, { resourceVersion: first }, ['default/b', 'default/c']],
    [PODS, { ...initial, sendInitialEvents: 'false' }, []],
    [ALL, { fieldSelector: 'metadata.namespace=other' }, ['other/a']],
    [ALL, { fieldSelector: 'metadata.name=a' }, ['default/a', 'other/a']],
    [ALL, { fieldSelector: 'spec.restartPolicy=Never' }, []],
    ['/api/v1/watch/namespaces/default/pods/b', {}, ['default/b']],
    ['/api/v1/watch/namespaces/default/pods/b', { fieldSelector: 'metadata.name=b' }, ['default/b']],
  ])('of %s with %j begins with %j', (path, query, keys) => {
    const events = world.watch(path, { ...query, timeoutSeconds: '1' });
    world.run(0.1);
    expect(events().map(({ object }) => keyOf(object))).toEqual(keys);
  });

  it.each([
    ['None', null, 'PartialObjectMetadata'],
    ['Metadata', 'PartialObjectMetadata', 'PartialObjectMetadata'],
    ['Object', 'Pod', 'Pod'],
  ])(
    'of tables with includeObject=%s has %s in a bookmark, and %s in the one after the initial events',
    (included, plain, marked) => {
      const row = (metadata: object) => {
        const bookmark = { apiVersion: 'v1', kind: 'Pod', metadata: { name: '', ...metadata } };
        return at(
          bookmarkTable(
            kindOf('v1', 'Pod')!,
            bookmark,
            includedBy({ method: 'GET', path: '', query: { includeObject: included } }),
            false,
          ),
          'rows',
        );
      };
      const shown = (kind: string | null) => [{ cells: expect.arrayContaining(['']), object: kind && { kind } }];
      expect(row({})).toMatchObject(shown(plain));
      expect(row({ annotations: { 'k8s.io/initial-events-end': 'true' } })).toMatchObject(shown(marked));
    },
  );
});

describe('a table', () => {
  const table = (path: string, query: Query = {}) => world.ask({ path, query, accept: 'table' });

  it('has the version and the next page of its list', () => {
    const metadata = { resourceVersion: expect.any(String), continue: expect.any(String), remainingItemCount: 2 };
    expect(table(PODS, { limit: '1' }).body).toMatchObject({ kind: 'Table', metadata });
  });

  it('is refused with an unknown includeObject, which other answers ignore', () => {
    const query = { includeObject: 'All' };
    expect([verdict(table(PODS, query)), verdict(world.get(PODS, query))]).toEqual([
      expect.stringMatching(/^400 Unable to convert to Table/),
      'ok',
    ]);
  });

  it.each([
    ['Name', /^Name must be unique within a namespace/],
    ['Node', /^NodeName indicates/],
    ['Restarts', /number of times the container has been restarted/],
    ['Readiness Gates', /readiness gates will be evaluated/],
  ])('describes the column %s like its field', (name, description) => {
    const { columnDefinitions } = objectOf<{ columnDefinitions: { name: string; description: string }[] }>(table(PODS));
    expect(columnDefinitions.find((column) => column.name === name)?.description).toMatch(description);
  });
});

it('the rows of a table are in the version that was asked for', () => {
  const path = (version: string) => `/apis/autoscaling/${version}/namespaces/default/horizontalpodautoscalers`;
  create(world, path('v2'), {
    metadata: { name: 'a' },
    spec: { maxReplicas: 2, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'a' } },
  });
  const rows = (includeObject: string) =>
    objectOf(world.ask({ path: path('v1'), accept: 'table', query: { includeObject } }))['rows'];
  expect(rows('Object')).toMatchObject([
    { object: { apiVersion: 'autoscaling/v1', spec: { targetCPUUtilizationPercentage: 80 } } },
  ]);
  expect(rows('None')).toMatchObject([{ object: null }]);
});
