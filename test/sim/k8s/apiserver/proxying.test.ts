/** Where the API server sends requests for logs and for the subresource proxy, and what it does to the answers. */
import { describe, expect, it } from 'vitest';
import type { HttpRequest } from '../../../../src/sim/k8s/api/http.ts';
import { readPlainRequest } from '../../../../src/sim/k8s/apiserver/plain-request.ts';
import { proxiedAnswer } from '../../../../src/sim/k8s/apiserver/proxy/app-proxy.ts';
import { createRequest } from '../../../../src/sim/k8s/apiserver/request.ts';
import { CONTAINER, CORE, create, objectOf, pod, verdict, worldWith } from './requests.ts';

/** The simulated host node-1, where only the port 8443 answers. */
const IP = '192.168.56.21';
const PODS = `${CORE}/pods`;
const world = worldWith();
world.kernel.processes.spawn('node-1', { name: 'metrics', program: 'metrics', args: [], log: 'metrics' });
const addresses = [
  { type: 'Hostname', address: 'unused' },
  { type: 'InternalIP', address: IP },
];
create(
  world,
  '/api/v1/nodes',
  { metadata: { name: 'node-1' } },
  { addresses, daemonEndpoints: { kubeletEndpoint: { Port: 10_250 } } },
);
create(world, '/api/v1/nodes', { metadata: { name: 'unreported' } });
const web = create(
  world,
  PODS,
  pod('web', { nodeName: 'node-1', containers: [{ ...CONTAINER, ports: [{ containerPort: 8080 }] }] }),
  { podIP: IP },
);
create(world, PODS, pod('plain', { nodeName: 'unreported' }), { podIP: IP });
create(world, PODS, pod('pending'));
create(world, PODS, pod('orphan', { nodeName: 'gone' }));
create(world, PODS, pod('pair', { containers: [CONTAINER, { name: 'd', image: 'i' }] }));
create(world, `${CORE}/services`, {
  metadata: { name: 'web' },
  spec: {
    ports: [
      { name: 'admin', port: 81 },
      { name: 'http', port: 80 },
    ],
  },
});
create(world, '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices', {
  metadata: { name: 'web', labels: { 'kubernetes.io/service-name': 'web' } },
  addressType: 'IPv4',
  ports: [{ name: 'http', port: 8081 }],
  endpoints: [
    {
      addresses: [IP],
      conditions: { ready: true },
      targetRef: { kind: 'Pod', namespace: 'default', name: 'web', uid: web.metadata.uid },
    },
  ],
});

const refused = (port: number) => `dial tcp ${IP}:${port}: connect: connection refused`;
const dials = (port: number) => `503 error trying to reach service: ${refused(port)}`;

describe('the subresource proxy', () => {
  it.each([
    ['pods/web', dials(8080)],
    ['pods/web:90', dials(90)],
    ['pods/plain', dials(80)],
    ['pods/https:plain:', dials(443)],
    ['pods/pending', '400 address not allowed'],
    ['pods/gone', '404 pods "gone" not found'],
    ['pods/ftp:web:21', '400 invalid pod request "ftp:web:21"'],
    ['pods/:80', '400 invalid pod request ":80"'],
    ['services/http:web:80:1', '400 invalid service request "http:web:80:1"'],
    ['services/web:80', dials(8081)],
    ['services/web:http', dials(8081)],
    ['services/web:82', '503 no service port 82 found for service "web"'],
    ['services/web:admin', '503 no endpoints available for service "web"'],
    ['services/web', '503 no endpoints available for service "web"'],
    ['services/gone', '503 no endpoints available for service "gone"'],
  ])('of %s: %s', (target, expected) => {
    expect(verdict(world.get(`${CORE}/${target}/proxy/`))).toBe(expected);
  });

  it('of a node goes to the kubelet, unless the name has another port', () => {
    expect(verdict(world.get('/api/v1/nodes/node-1:9100/proxy/metrics'))).toBe(dials(9100));
    for (const name of ['node-1', 'node-1:10250'])
      expect(verdict(world.get(`/api/v1/nodes/${name}/proxy/pods`))).toContain(refused(10_250));
  });

  const prefix = `${PODS}/https:web:8443/proxy`;
  const received = (request: Partial<HttpRequest>) =>
    JSON.parse(objectOf<string>(world.ask({ path: prefix, ...request })));

  it('passes on the rest of the path, the query and the body, and adds the address of the client', () => {
    expect(received({ path: `${prefix}/a/b`, query: { q: '1' } })).toEqual({
      method: 'GET',
      path: '/a/b?q=1',
      headers: expect.objectContaining({ 'X-Forwarded-For': '192.168.56.1', 'X-Forwarded-Uri': `${prefix}/a/b` }),
    });
    expect(received({ method: 'POST', body: { a: 1 } })).toMatchObject({ method: 'POST', path: '/', body: '{"a":1}' });
    const proxied = { method: 'PUT', path: prefix, headers: { 'x-forwarded-for': '192.0.2.1' } };
    expect(received({ method: 'PUT', proxied, body: 'text' })).toMatchObject({
      body: 'text',
      headers: { 'X-Forwarded-For': '192.0.2.1, 192.168.56.1' },
    });
  });

  it('redirects a GET without the last slash, so that relative links work', () => {
    expect(world.get(prefix, { q: '1' })).toMatchObject({ status: 301, headers: { location: `${prefix}/?q=1` } });
  });

  const request = createRequest(1, 0, { method: 'GET', path: `${prefix}/` }, '', undefined);
  it.each([
    ['/login', `${prefix}/login`],
    [`http://${IP}/login`, `${prefix}/login`],
    [`//${IP}:80/login`, `${prefix}/login`],
    [`${prefix}/login`, `${prefix}/login`],
    ['https://cp-1:6443/login', `${prefix}/login`],
    ['login', 'login'],
    ['https://example.com/login', 'https://example.com/login'],
  ])('rewrites %s to %s in redirects and in the links of HTML', (url, rewritten) => {
    const passed = (headers: Record<string, string>) =>
      proxiedAnswer(request, [`${IP}:80`, 'cp-1:6443'], { status: 200, headers, body: `<a href="${url}" title="/x">` });
    expect(passed({ location: url }).headers).toEqual({ location: rewritten });
    expect(passed({ 'content-type': 'text/html; charset=utf-8' }).body).toBe(`<a href="${rewritten}" title="/x">`);
    expect(passed({ 'content-type': 'text/plain' }).body).toBe(`<a href="${url}" title="/x">`);
  });
});

describe('the subresource log', () => {
  const SINCE = '2026-01-01T00:00:00Z';
  it.each<[string, Record<string, string>, RegExp]>([
    ['pending', { tailLines: '0', limitBytes: '1', sinceSeconds: '1' }, /^ok$/],
    ['pending', { sinceTime: SINCE }, /^ok$/],
    ['pending', { tailLines: 'all' }, /^400 .*parsing "all": invalid syntax$/],
    ['pending', { tailLines: '-1' }, /^422 tailLines: Invalid value: -1/],
    ['pending', { limitBytes: '0' }, /^422 limitBytes: Invalid value: 0/],
    ['pending', { sinceSeconds: '0' }, /^422 sinceSeconds: Invalid value: 0/],
    ['pending', { sinceTime: 'today' }, /^400 parsing time "today"/],
    ['pending', { sinceTime: SINCE, sinceSeconds: '1' }, /^422 .*at most one of/],
    ['pair', {}, /^400 a container name must be specified for pod pair, choose one of: \[c d\]$/],
    ['pair', { container: 'd' }, /^ok$/],
    ['gone', {}, /^404 pods "gone" not found$/],
    ['orphan', {}, /^404 .* "gone" not found$/],
    ['plain', {}, /^500 no preferred addresses found/],
    ['web', {}, /^500 Get "https:\/\/192.168.56.21:10250\/containerLogs\/default\/web\/c": dial/],
  ])('of the pod %s with %j', (name, query, expected) => {
    expect(verdict(world.get(`${PODS}/${name}/log`, query))).toMatch(expected);
  });

  it('can only be read', () => {
    expect(world.post(`${PODS}/web/log`, {}).status).toBe(405);
  });
});

it('an exec needs a node, and fails as a backend error without its kubelet', () => {
  expect(verdict(world.post(`${PODS}/pair/exec`, { container: 'd' }))).toBe(
    '400 pod pair does not have a host assigned',
  );
  expect(verdict(world.post(`${PODS}/web/exec`, {}))).toBe(`500 error dialing backend: ${refused(10_250)}`);
});

it('a request of curl has its query and its JSON parsed, but not the body for a proxy', () => {
  const headers = { Authorization: 'Bearer t' };
  expect(readPlainRequest({ method: 'HEAD', path: `${PODS}?limit=1`, headers })).toMatchObject({
    method: 'GET',
    isHead: true,
    path: PODS,
    query: { limit: '1' },
    token: 't',
  });
  const posted = (path: string) => readPlainRequest({ method: 'POST', path, headers, body: '{"a":1}' });
  expect(posted(PODS)).toEqual({
    method: 'POST',
    path: PODS,
    token: 't',
    userAgent: '',
    contentType: 'application/json',
    body: { a: 1 },
  });
  expect(posted(`${PODS}/web/proxy/`)).toMatchObject({ body: '{"a":1}', proxied: { method: 'POST' } });
  expect(posted(`${PODS}/web/proxy/`).proxied?.headers).not.toHaveProperty('authorization');
});
