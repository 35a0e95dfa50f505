/** Discovery, health and metrics, and requests of plain HTTP clients. */
import { describe, expect, it } from 'vitest';
import type { HttpRequest } from '../../../../src/sim/k8s/api/http.ts';
import { compareVersions } from '../../../../src/sim/k8s/apiserver/discover/discovery-resources.ts';
import { readPlainRequest } from '../../../../src/sim/k8s/apiserver/plain-request.ts';
import { CORE, worldWith } from './requests.ts';

const world = worldWith(['--runtime-config=batch/v1=false,api/beta=false,networking.k8s.io/v1=true']);

it.each([
  ['GET /', 200],
  ['GET /version/', 200],
  ['GET /apis/apps', 200],
  ['GET /apis/apps/v2', 404],
  ['GET /apis/lamps', 404],
  ['GET /apis/batch/v1', 404],
  ['GET /apis/batch/v1/jobs', 404],
  ['GET /apis/networking.k8s.io/v1', 200],
  ['GET /api/v2', 404],
  ['GET /lamps', 404],
  ['GET /lamps/apps', 404],
  ['GET /livez/etcd', 200],
  ['GET /livez/poststarthook/rbac/bootstrap-roles', 200],
  ['GET /livez/shutdown', 404],
  ['GET /readyz/shutdown', 200],
  ['POST /version', 405],
  ['POST /api', 405],
  ['POST /apis/apps', 405],
  ['POST /openid/v1/jwks', 405],
  ['POST /livez', 200],
  ['HEAD /version', 405],
  ['HEAD /apis/apps', 405],
  ['HEAD /api/v1/pods', 405],
  ['HEAD /livez', 200],
])('%s is answered with %i', (line, status) => {
  const [method = '', path = ''] = line.split(' ');
  expect(world.ask(readPlainRequest({ method, path, headers: {} })).status).toBe(status);
});

describe('discovery', () => {
  it('orders versions as in the documentation of custom resources', () => {
    const ordered = ['v10', 'v2', 'v1', 'v11beta2', 'v10beta3', 'v3beta1', 'v12alpha1', 'v11alpha2', 'foo1', 'foo10'];
    expect(ordered.toReversed().sort(compareVersions)).toEqual(ordered);
    expect([compareVersions('foo1', 'foo10'), compareVersions('foo', 'foo'), compareVersions('foo10', 'foo1')]).toEqual(
      [-1, 0, 1],
    );
  });

  it('prefers the newest version of a group', () => {
    expect(world.get('/apis/autoscaling').body).toMatchObject({
      kind: 'APIGroup',
      versions: [{ version: 'v2' }, { version: 'v1' }],
      preferredVersion: { version: 'v2' },
    });
  });

  it('has an apiVersion in each list of resources, except that of the core group', () => {
    expect(world.get('/apis/apps/v1').body).toHaveProperty('apiVersion', 'v1');
    expect(world.get('/api/v1').body).not.toHaveProperty('apiVersion');
  });

  it('in one document has short names, categories and subresources where a resource has them', () => {
    const { body } = world.ask({ path: '/api', accept: 'discovery' });
    const { items } = body as { items: { versions: { resources: { resource: string }[] }[] }[] };
    const named = (name: string) => items[0]?.versions[0]?.resources.find(({ resource }) => resource === name);
    const subresources = expect.arrayContaining([expect.objectContaining({ subresource: 'log' })]);
    expect(named('pods')).toMatchObject({ scope: 'Namespaced', shortNames: ['po'], categories: ['all'], subresources });
    for (const field of ['shortNames', 'categories', 'subresources'])
      expect(named('secrets')).not.toHaveProperty(field);
  });
});

it('a health report names excluded checks, and warns of those that do not exist', () => {
  const report = (exclude: string) => world.get('/livez', { verbose: '', exclude }).body;
  expect(report('etcd')).toContain('[+]etcd excluded: ok\n');
  expect(report('etcd')).not.toContain('warn');
  expect(report('lamp')).toContain('cannot be excluded: no matches for "lamp"\nlivez check passed\n');
});

it('the metrics count requests to etcd by their operation, and a patch is an update', () => {
  const path = `${CORE}/podtemplates`;
  const template = { spec: { containers: [{ name: 'c', image: 'i' }] } };
  world.post(path, { metadata: { name: 'a' }, template });
  world.patch(`${path}/a`, { metadata: { labels: { a: 'b' } } });
  world.get(`${path}/a`);
  for (const _ of [1, 2]) world.get(path);
  const counted = /^etcd_request_duration_seconds_count\{.*operation="(\w+)".*podtemplates.*\} (\d+)$/gm;
  const counts = Array.from(String(world.get('/metrics').body).matchAll(counted), ([, operation, count]) => [
    operation,
    Number(count),
  ]);
  expect(Object.fromEntries(counts)).toEqual({ create: 1, update: 1, get: 1, list: 2 });
});

describe('a plain HTTP request', () => {
  const PROXY = `${CORE}/pods/a/proxy/x`;

  it.each<[string, string, Partial<HttpRequest>]>([
    ['/a?b=c', '{"d":1}', { path: '/a', query: { b: 'c' }, body: { d: 1 } }],
    [PROXY, '{"d":1}', { body: '{"d":1}' }],
    [PROXY, '', { body: undefined }],
  ])('to %s with the body %j is read as %j', (path, body, expected) => {
    expect(readPlainRequest({ method: 'POST', path, headers: {}, body })).toMatchObject(expected);
  });

  it('has the token of a Bearer header only', () => {
    const tokenOf = (Authorization: string) =>
      readPlainRequest({ method: 'GET', path: '/', headers: { Authorization } }).token;
    expect([tokenOf('bearer t'), tokenOf('Basic t')]).toEqual(['t', undefined]);
  });
});

it('a component is healthy only if its health port answers 200', () => {
  for (const name of ['scheduler', 'manager'])
    world.kernel.processes.spawn('cp-1', { name, program: name, args: [], log: name });
  const path = '/api/v1/componentstatuses';
  expect(world.get(`${path}/scheduler`).body).toMatchObject({ conditions: [{ status: 'True', message: 'ok' }] });
  expect(world.get(`${path}/controller-manager`).body).toMatchObject({ conditions: [{ status: 'False' }] });
  expect(world.ask({ path, accept: 'table' }).body).toHaveProperty('rows.length', 3);
});
