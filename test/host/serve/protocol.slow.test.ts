import { readFileSync } from 'node:fs';
import { connect as connectHttp2 } from 'node:http2';
import { request } from 'node:https';
import { connect } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { VARIATION } from '../../support/sweep.ts';
import { ask, type HttpsRequest } from './https-client.ts';
import { type ServedCluster, serveCluster } from './served-cluster.ts';

let cluster: ServedCluster;
let server = '';
let client: { cert: string; key: string };
beforeAll(async () => {
  cluster = await serveCluster('single');
  server = cluster.endpoints[0]?.server ?? '';
  const read = (name: string) => readFileSync(join(cluster.directory, 'state', name), 'utf8');
  client = { cert: read('client.crt'), key: read('client.key') };
});
afterAll(() => cluster.end());

const MAPS = '/api/v1/namespaces/default/configmaps';
const json = { 'Content-Type': 'application/json' };

/** Sends a request as administrator. @returns the status, and the message or the object's name */
async function say(path: string, request: HttpsRequest = {}): Promise<string> {
  const { status, text } = await ask(server, path, { ...request, client });
  const body = text.startsWith('{') ? (JSON.parse(text) as { message?: string; metadata?: { name?: string } }) : {};
  return `${status} ${body.message ?? body.metadata?.name ?? text}`;
}
const post = (body: string | Buffer, headers: Record<string, string> = json) =>
  say(MAPS, { method: 'POST', headers, body });

/** Recorded from a real API server; `~` stands for the path of the namespace `default`. */
const RECORDED = `
GET ~/configmaps?continue=foo | 400 invalid continue token: continue key is not valid: invalid character '~' looking for beginning of value
GET ~/configmaps?labelSelector=,a | 400 found ',', expected: !, identifier, or 'end of string'
GET ~/configmaps/c?resourceVersion=x | 500 resourceVersion: Invalid value: "x": strconv.ParseUint: parsing "x": invalid syntax
GET /api/v1/configmaps/c | 404 the server could not find the requested resource
GET /apis/apps/v2/deployments | 404 the server could not find the requested resource
GET /apis/foo.com/v1 | 404 404 page not found
GET ~/configmaps?timeout=abc | 400 invalid timeout specified in the request URL - time: invalid duration "abc"
GET ~/jobs | 404 the server could not find the requested resource
POST ~/configmaps {bad | 400 the object provided is unrecognized (must be of type ConfigMap): couldn't get version/kind; json parse error: invalid character 'b' looking for beginning of object key string ({bad)
POST ~/configmaps {"metadata":{"name":"x"}} trailing | 400 the object provided is unrecognized (must be of type ConfigMap): couldn't get version/kind; json parse error: invalid character 't' after top-level value ({"metadata":{"name":"x"}} trai ...)
POST ~/configmaps {"metadata":{"name":"c"}} | 201 c
PUT ~/configmaps/c {"metadata":{"name":"c","uid":"x"}} | 409 Operation cannot be fulfilled on configmaps "c": StorageError: invalid object, Code: 4, Key: /registry/configmaps/default/c, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: UID in precondition: x, UID in object meta: UID
DELETE ~/configmaps/c {"dryRun":"All"} | 400 json: cannot unmarshal string into Go struct field DeleteOptions.dryRun of type []string
DELETE ~/configmaps/c {"preconditions":{"resourceVersion":"1","uid":"x"}} | 409 Operation cannot be fulfilled on ConfigMap "c": the UID in the precondition (x) does not match the UID in record (UID). The object might have been deleted and then recreated
DELETE ~/configmaps/c?dryRun=All | 200 {"kind":"Status","apiVersion":"v1","metadata":{},"status":"Success","details":{"name":"c","kind":"configmaps","uid":"UID"}}
DELETE ~/configmaps/c?dryRun=All {} | 200 {"kind":"Status","apiVersion":"v1","metadata":{},"status":"Success","details":{"name":"c","kind":"configmaps","uid":"UID"}}
GET ~/configmaps/c | 404 configmaps "c" not found
POST /apis/rbac.authorization.k8s.io/v1/clusterroles {"metadata":{"name":"r","namespace":"foo"}} | 201 r
POST /apis/rbac.authorization.k8s.io/v1/clusterroles?dryRun=All {"metadata":{"name":"r"}} | 409 clusterroles.rbac.authorization.k8s.io "r" already exists
`;

it('answers like a recorded API server', async () => {
  for (const [, method = '', path = '', body, words] of RECORDED.matchAll(/^([A-Z]+) (\S+)(?: (.*))? \| (.*)$/gm)) {
    const at = path.replace('~', '/api/v1/namespaces/default');
    const request = {
      method,
      ...(body !== undefined && { headers: { ...json, 'Content-Length': `${body.length}` }, body }),
    };
    const said = (await say(at, request)).replace(/[0-9a-f]{8}-[0-9a-f-]{27}/g, 'UID').trimEnd();
    expect(said, `${method} ${path}`).toBe(words);
  }
});

it('warns about deprecated APIs even if the request fails', async () => {
  const { status, headers } = await ask(server, '/api/v1/namespaces/default/endpoints/no', {
    method: 'DELETE',
    client,
  });
  expect(status).toBe(404);
  expect(headers['warning']).toContain('v1 Endpoints is deprecated in v1.33+');
});

it("answers malformed bodies with the API server's errors, and keeps serving", async () => {
  expect(await post('')).toContain('json parse error: unexpected end of JSON input (<empty>)');
  expect(await post('{"metadata":')).toContain('400 the object provided is unrecognized (must be of type ConfigMap)');
  expect(await post('x', { 'Content-Type': 'text/plain' })).toMatch(/^415 the body of the request was in an unknown/);
  expect(await post(`{"data":{"a":"${'x'.repeat(3_200_000)}"}}`)).toBe(
    '413 Request entity too large: limit is 3145728',
  );
  const nested = `{"metadata":{"name":"deep"},"x":${'['.repeat(100)}${']'.repeat(100)}}`;
  expect(await post(nested)).toBe('201 deep');
  expect(await post(`{"metadata":{"name":"deeper"},"x":${'['.repeat(1_000_000)}`)).toContain('exceeded max depth');
  expect(await post('{"metadata":{"name":"proto"},"data":{"__proto__":"kept"}}')).toBe('201 proto');
  expect((await ask(server, `${MAPS}/proto`, { client })).text).toContain('"data":{"__proto__":"kept"}');
  const broken = Buffer.concat([
    Buffer.from('{"metadata":{"name":"utf"},"data":{"a":"'),
    Buffer.of(0xff),
    Buffer.from('"}}'),
  ]);
  expect(await post(broken)).toBe('201 utf');
  expect((await ask(server, `${MAPS}/utf`, { client })).text).toContain('"a":"\uFFFD"');
});

it('accepts YAML, including maps with many keys, but not exponential aliases (a YAML bomb)', async () => {
  const yaml = { 'Content-Type': 'application/yaml' };
  expect(await post('metadata: {name: yaml}\ndata: {a: "1"}\n', yaml)).toBe('201 yaml');
  const wide = Array.from({ length: 20_000 }, (_, index) => `  key-${index}: "1"`).join('\n');
  expect(await post(`metadata: {name: wide}\ndata:\n${wide}\n`, yaml)).toBe('201 wide');
  const bomb = `a: &a [x,x]\n${Array.from({ length: 30 }, (_, i) => `b${i}: &b${i} [*${i === 0 ? 'a' : `b${i - 1}`},*a]`).join('\n')}`;
  expect(await post(bomb.repeat(3), yaml)).toMatch(/^400 /);
  const levels = Array.from({ length: 9 }, (_, i) => `a${i + 1}: &a${i + 1} [${`*a${i},`.repeat(9)}]`);
  expect(await post(['a0: &a0 [x]', ...levels].join('\n'), yaml)).toMatch(
    /^400 .*document contains excessive aliasing/,
  );
});

it('rejects unsupported methods, response formats and patches', async () => {
  expect(await say(MAPS, { method: 'OPTIONS' })).toMatch(/^405 the server does not allow this method/);
  expect(await say(`${MAPS}/proto`, { headers: { Accept: 'text/html' } })).toMatch(/^406 406: Not Acceptable/);
  const nobody = { headers: { 'Impersonate-Group': 'system:masters' } };
  expect(await say(`${MAPS}/proto`, nobody)).toMatch(
    /^400 requested .*"system:masters".* without impersonating a user name$/,
  );
  const patch = (type: string, body: string) =>
    say(`${MAPS}/proto`, { method: 'PATCH', headers: { 'Content-Type': type }, body });
  expect(await patch('application/json', '{}')).toBe('415 415: Unsupported Media Type');
  const many = JSON.stringify(Array.from({ length: 10_001 }, () => ({ op: 'test', path: '/data', value: 1 })));
  expect(await patch('application/json-patch+json', many)).toBe(
    '413 Request entity too large: The allowed maximum operations in a JSON patch is 10000, got 10001',
  );
  const doubling = Array.from({ length: 40 }, (_, index) => ({ op: 'copy', from: '/data', path: `/data/${index}` }));
  expect(await patch('application/json-patch+json', JSON.stringify(doubling))).toMatch(/^422 the server rejected/);
});

it('reads YAML as version 1.1, and only its first document', async () => {
  const yaml = { 'Content-Type': 'application/yaml' };
  expect(await post('metadata: {name: y}\n', yaml)).toMatch(/^400 .*cannot unmarshal bool/);
  expect(await post('metadata: {name: a}\ndata: {x: yes}', yaml)).toMatch(
    /^400 .*cannot unmarshal bool into Go struct field ConfigMap.data/,
  );
  expect(await post('metadata: {name: first}\n---\nmetadata: {name: second}', yaml)).toBe('201 first');
});

it('writes YAML with sorted keys and double quotes, but not for a watch', async () => {
  const headers = { Accept: 'application/yaml' };
  const { text } = await ask(server, '/api/v1/namespaces/default', { headers, client });
  expect(text).toMatch(/^apiVersion: v1\nkind: Namespace\nmetadata:\n {2}creationTimestamp: "/);
  expect(await say(`${MAPS}?watch=1`, { headers })).toMatch(/^406 .*application\/json;stream=watch/s);
});

it('reports duplicate and unknown fields in the order of the text', async () => {
  const body = '{"z":1,"metadata":{"name":"x","labels":{},"x":1,"labels":{}},"a":1}';
  expect(await say(`${MAPS}?fieldValidation=Strict`, { method: 'POST', headers: json, body })).toMatch(
    /error: unknown field "z", unknown field "metadata.x", duplicate field "metadata.labels", unknown field "a"$/,
  );
});

it('allows HEAD for health checks, but not for built-in APIs', async () => {
  const statusOf = async (path: string) => (await ask(server, path, { method: 'HEAD', client })).status;
  expect(await Promise.all(['/api/v1/namespaces', '/apis/apps/v1', '/version', '/healthz'].map(statusOf))).toEqual([
    405, 405, 405, 200,
  ]);
});

it('serves tables in v1beta1, without objects, and with the descriptions of the fields', async () => {
  const headers = { Accept: 'application/json;as=Table;v=v1beta1;g=meta.k8s.io' };
  const table = async (query: string) =>
    JSON.parse((await ask(server, `/api/v1/nodes${query}`, { headers, client })).text);
  const { apiVersion, rows, columnDefinitions } = await table('');
  expect([apiVersion, rows[0].object.apiVersion]).toEqual(['meta.k8s.io/v1beta1', 'meta.k8s.io/v1beta1']);
  expect(columnDefinitions[0].description).toMatch(/^Name must be unique within a namespace/);
  expect(columnDefinitions[4].description).toBe('Kubelet Version reported by the node.');
  expect((await table('?includeObject=None')).rows[0].object).toBeNull();
  expect((await table('?includeObject=x')).code).toBe(400);
});

it('lets clients cache aggregated discovery', async () => {
  const Accept = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';
  const { headers } = await ask(server, '/api', { headers: { Accept }, client });
  expect(headers).toMatchObject({
    'cache-control': 'public',
    vary: 'Accept',
    etag: expect.stringMatching(/^"[0-9A-F]{128}"$/),
  });
  const again = (path: string) =>
    ask(server, path, { headers: { Accept, 'If-None-Match': headers.etag ?? '' }, client });
  expect([(await again('/api')).status, (await again('/apis')).status]).toEqual([304, 200]);
});

it('lets clients cache OpenAPI documents', async () => {
  const path = '/openapi/v3/apis/policy/v1';
  const { etag = '' } = (await ask(server, path, { client })).headers;
  expect((await ask(server, path, { headers: { 'If-None-Match': etag }, client })).status).toBe(304);
});

it('refuses to show a review as a table, and shows a written object as one', async () => {
  const table = 'application/json;as=Table;v=v1;g=meta.k8s.io';
  const post = (path: string, Accept: string, body: object) =>
    ask(server, path, { method: 'POST', headers: { Accept }, body: JSON.stringify(body), client });
  const reviews = '/apis/authentication.k8s.io/v1/selfsubjectreviews';
  expect((await post(reviews, table, {})).status).toBe(406);
  expect((await post(reviews, `${table},application/json`, {})).status).toBe(201);
  const { text } = await post('/api/v1/namespaces/default/configmaps', table, { metadata: { name: 'shown' } });
  expect(JSON.parse(text)).toMatchObject({ kind: 'Table', rows: [{ cells: ['shown', 0, '0s'] }] });
});

it('leaves the apiVersion out of the resource list of the core group only', async () => {
  expect(await say('/api/v1')).toMatch(/^200 \{"kind":"APIResourceList","groupVersion"/);
  expect(await say('/apis/apps/v1')).toMatch(/^200 \{"kind":"APIResourceList","apiVersion":"v1"/);
});

it('tells browsers not to guess the type of a denial', async () => {
  expect(await ask(server, '/api/v1/nodes')).toMatchObject({
    status: 403,
    headers: { 'x-content-type-options': 'nosniff' },
  });
});

it('tells a client that speaks plain HTTP to use HTTPS', async () => {
  const answer = await fetch(server.replace('https', 'http'));
  expect([answer.status, await answer.text()]).toEqual([400, 'Client sent an HTTP request to an HTTPS server.\n']);
});

it('rejects foreign web pages and host names', async () => {
  expect(await say('/version', { headers: { Origin: 'https://example.com' } })).toMatch(/^403 .*no web pages/);
  expect(await say('/version', { headers: { Host: 'evil.example' } })).toMatch(/^403 .*localhost only/);
});

it('accepts requests whose origin is the server itself or another program on this machine', async () => {
  for (const Origin of [server, server.replace('127.0.0.1', 'localhost'), 'http://localhost:8001'])
    expect(await say(MAPS, { headers: { Origin } })).toMatch(/^200/);
});

it('accepts request headers of up to a megabyte', async () => {
  const names = Array.from({ length: 2_000 }, (_, index) => `name-of-somebody-${index}`).join(',');
  const path = `${MAPS}?labelSelector=${encodeURIComponent(`who in (${names})`)}`;
  expect(path.length).toBeGreaterThan(40_000);
  expect(await say(path)).toMatch(/^200/);
});

it('survives an upgrade request whose path is not a valid URL', async () => {
  const { hostname, port } = new URL(server);
  const headers = { Connection: 'Upgrade', Upgrade: 'websocket', 'Sec-WebSocket-Protocol': 'v5.channel.k8s.io' };
  const asked = request({
    hostname,
    port,
    path: '//[/pods/x/exec?command=%zz',
    headers,
    rejectUnauthorized: false,
    ...client,
  });
  asked.end();
  expect(await new Promise((resolve) => asked.on('response', ({ statusCode }) => resolve(statusCode)))).toBe(404);
  expect(await say(MAPS)).toMatch(/^200/);
});

it('parses boolean query parameters in any case', async () => {
  const { text } = await ask(server, `${MAPS}?watch=True&resourceVersion=0&timeoutSeconds=1`, { client });
  expect(text).toMatch(/^\{"type":"ADDED"/);
  expect(await say(`${MAPS}?watch=False`)).toMatch(/^200 \{"kind":"ConfigMapList"/);
});

it(
  'sends large responses completely, while other requests on the same connection are answered',
  VARIATION,
  async () => {
    const data = { a: 'x'.repeat(900_000) };
    for (let i = 0; i < 20; i++)
      expect(await post(JSON.stringify({ metadata: { name: `large-${i}` }, data }))).toMatch(/^201/);
    const session = connectHttp2(server, { rejectUnauthorized: false, ...client });
    const errors: unknown[] = [];
    session.on('error', (error) => errors.push(error));
    const read = (path: string, isSlow = false) => {
      const stream = session.request({ ':path': path });
      stream.on('error', (error) => errors.push(error));
      let length = 0;
      const take = () => stream.on('data', (piece: Buffer) => (length += piece.length));
      if (isSlow) setTimeout(take, 1_500);
      else take();
      return new Promise<number>((resolve) => stream.on('close', () => resolve(length)));
    };
    const watch = read(`${MAPS}?watch=1&resourceVersion=0&timeoutSeconds=3`, true);
    const list = read(MAPS, true);
    await new Promise((resolve) => setTimeout(resolve, 800));
    const small = await Promise.all(Array.from({ length: 5 }, () => read('/version')));
    expect(small.every((length) => length > 100)).toBe(true);
    expect(await list).toBeGreaterThan(18_000_000);
    expect(await watch).toBeGreaterThan(18_000_000);
    expect(errors).toEqual([]);
    session.destroy();
    for (let i = 0; i < 20; i++) await say(`${MAPS}/large-${i}`, { method: 'DELETE' });
  },
);

it('survives half-open connections, and sends events to 500 watches at once', async () => {
  const port = Number(new URL(server).port);
  const idle = Array.from({ length: 50 }, () => connect(port, '127.0.0.1').on('error', () => undefined));
  const session = connectHttp2(server, { rejectUnauthorized: false, ...client });
  const seen = new Set<number>();
  const watches = Array.from({ length: 500 }, (_, index) => {
    const stream = session.request({ ':path': `${MAPS}?watch=1&resourceVersion=0&fieldSelector=metadata.name%3Dseen` });
    stream.setEncoding('utf8').on('data', (text: string) => text.includes('"type":"ADDED"') && seen.add(index));
    return new Promise<void>((resolve) => stream.on('response', () => resolve()));
  });
  await Promise.all(watches);
  expect(await post('{"metadata":{"name":"seen"}}')).toBe('201 seen');
  await expect.poll(() => seen.size, { timeout: 10_000 }).toBe(500);
  session.destroy();
  for (const socket of idle) socket.destroy();
  await expect.poll(() => cluster.world.kernel.state.calls.size, { timeout: 10_000 }).toBeLessThan(200);
});

it('listens only while the API server runs', async () => {
  cluster.world.inject({
    type: 'write-file',
    host: 'cp-1',
    path: '/etc/kubernetes/manifests/kube-apiserver.yaml',
    content: '',
  });
  await expect
    .poll(
      () =>
        ask(server, '/version', { client }).then(
          () => 'answered',
          (error: NodeJS.ErrnoException) => error.code,
        ),
      { timeout: 30_000, interval: 300 },
    )
    .toBe('ECONNREFUSED');
});
