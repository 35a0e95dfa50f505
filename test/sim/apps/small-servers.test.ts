import { describe, expect, it } from 'vitest';
import type { AppRequest, AppResponse } from '../../../src/sim/lib/network/http.ts';
import { booted, runPod } from './run-pod.ts';

/** Starts an image, optionally with arguments and variables, and returns functions to call it. */
function serve(
  image: string,
  port: number,
  args: readonly string[] = [],
  variables: Readonly<Record<string, string>> = {},
) {
  const node = booted();
  const env = Object.entries(variables).map(([name, value]) => ({ name, value }));
  const pod = runPod(node, 'web', image, [], { args, env });
  node.run(0.5);
  const ask = (path: string, more: Partial<AppRequest> = {}) =>
    node.ask(`${pod.box.ip}:${port}`, {
      method: 'GET',
      path,
      ...more,
      headers: { Host: 'shop', 'User-Agent': 'curl/8', ...more.headers },
    }) as AppResponse;
  const get = (path: string, more?: Partial<AppRequest>) => {
    const { status, body } = ask(path, more);
    return `${status} ${body}`;
  };
  return { node, ask, get, log: () => node.log(pod.log), status: pod.status, ip: pod.box.ip };
}

describe('http-echo', () => {
  it('returns its text, and its health on /health', () => {
    const web = serve('hashicorp/http-echo:1.0.0', 5678, ['-text=hi', '-status-code', '202']);
    expect([web.get('/x'), web.get('/health')]).toEqual(['202 hi\n', '200 {"status":"ok"}\n']);
    expect(web.ask('/').headers).toMatchObject({ 'X-App-Name': 'http-echo', 'X-App-Version': '1.0.0' });
    expect(web.log()[1]).toMatch(/ shop 10\.\S+ "GET \/x HTTP\/1\.1" 202 3 "curl\/8" \S+s$/);
  });

  it('with -listen=127.0.0.1, answers only inside its pod', () => {
    const web = serve('hashicorp/http-echo:1.0.0', 5678, ['-text=hi', '-listen=127.0.0.1:5678']);
    expect(web.ask('/')).toMatchObject({ error: expect.stringContaining('refused') });
  });

  it('requires -text before version 1.0', () => {
    const old = serve('hashicorp/http-echo:0.2.3', 5678);
    expect([old.status().exitCode, old.log()]).toEqual([127, ['Missing -text option!']]);
    expect(serve('hashicorp/http-echo', 5678).get('/')).toBe('200 hello-world\n');
    const wrong = serve('hashicorp/http-echo', 5678, ['-message=hi']);
    expect([wrong.status().exitCode, wrong.log()]).toEqual([2, ['flag provided but not defined: -message']]);
  });
});

describe('whoami', () => {
  it('returns its host name and the request', () => {
    const web = serve('traefik/whoami', 80, ['--name=one']);
    expect(web.get('/a?b=c', { headers: { Accept: '*/*' } })).toMatch(
      /^200 Name: one\nHostname: web\nIP: 127\.0\.0\.1\nIP: ::1\nIP: 10\.244\.1\.2\nRemoteAddr: \S+:\d+\nGET \/a\?b=c HTTP\/1\.1\r\nHost: shop\r\nUser-Agent: curl\/8\r\nAccept: \*\/\*\r\n\r\n$/,
    );
    expect(JSON.parse(web.ask('/api').body)).toMatchObject({
      hostname: 'web',
      host: 'shop',
      method: 'GET',
      name: 'one',
      headers: { 'User-Agent': ['curl/8'] },
    });
    expect(web.get('/data?size=5')).toBe('200 |ABC|');
    expect(web.get('/health')).toBe('200 ');
    web.ask('/health', { method: 'POST', body: '503' });
    expect(web.get('/health')).toBe('503 ');
  });
});

describe('podinfo', () => {
  it('responds on its documented paths', () => {
    const web = serve('stefanprodan/podinfo:6.7.0', 9898, [], { PODINFO_UI_MESSAGE: 'hola', PODINFO_UI_COLOR: 'red' });
    expect(JSON.parse(web.ask('/').body)).toMatchObject({
      hostname: 'web',
      version: '6.7.0',
      color: 'red',
      message: 'hola',
    });
    expect(web.get('/version')).toBe('200 {\n  "commit": "unknown",\n  "version": "6.7.0"\n}');
    expect(web.get('/healthz')).toBe('200 {\n  "status": "OK"\n}');
    expect(web.get('/status/418')).toBe('418 {\n  "status": 418\n}');
    expect(web.get('/echo', { method: 'POST', body: 'hi' })).toBe('202 hi');
    expect(web.get('/nope')).toBe('404 404 page not found\n');
    expect(web.get('/store', { method: 'POST' })).toBe('501 not simulated: podinfo /store\n');
    const before = web.node.kernel.state.now;
    expect(web.get('/delay/2')).toBe('200 {\n  "delay": 2\n}');
    expect((web.node.kernel.state.now - before) / 1e6).toBeCloseTo(2, 1);
    web.ask('/readyz/disable', { method: 'POST' });
    expect(web.get('/readyz')).toBe('503 ');
    expect(web.get('/metrics')).toContain('http_requests_total{status="404"} 1\n');
    web.ask('/panic');
    web.node.run(0.1);
    expect(web.status().exitCode).toBe(255);
  });

  it('keeps the values of /cache in Redis, and says why it cannot', () => {
    const node = booted();
    const db = `${runPod(node, 'db', 'redis:7', [], { args: ['--requirepass', 'a b'] }).box.ip}:6379`;
    const cacheOf = (name: string, value: string) => {
      const pod = runPod(node, name, 'stefanprodan/podinfo', [], { env: [{ name: 'PODINFO_CACHE_SERVER', value }] });
      node.run(0.5);
      const ask = (method: string) => node.ask(`${pod.box.ip}:9898`, { method, path: '/cache/4', body: 'tea' });
      return { ask, lastLine: () => node.log(pod.log).at(-1) };
    };
    const right = cacheOf('right', `tcp://:a%20b@${db}`);
    expect(['GET', 'POST', 'GET', 'DELETE', 'GET'].map(right.ask)).toMatchObject([
      { status: 404 },
      { status: 202 },
      { status: 200, body: 'tea' },
      { status: 202 },
      { status: 404 },
    ]);
    const locked = cacheOf('locked', `tcp://:other@${db}`);
    expect(locked.ask('POST')).toMatchObject({ status: 200, body: expect.stringContaining('cache set failed') });
    expect(locked.lastLine()).toContain('WRONGPASS');
    expect(cacheOf('none', '').ask('GET')).toMatchObject({ body: expect.stringContaining('cache server is offline') });
  });

  it('exits with an error for an unknown flag', () => {
    const web = serve('stefanprodan/podinfo', 9898, ['./podinfo', '--color=red']);
    expect([web.status().exitCode, web.log()]).toEqual([2, ['Error: unknown flag: --color']]);
  });
});

describe('servers in tutorials', () => {
  it.each([
    ['gcr.io/google-samples/hello-app:2.0', 8080, '200 Hello, world!\nVersion: 2.0.0\nHostname: web\n'],
    ['gcr.io/google-samples/kubernetes-bootcamp:v1', 8080, '200 Hello Kubernetes bootcamp! | Running on: web | v=1\n'],
    ['gcr.io/google-samples/node-hello:1.0', 8080, '200 Hello Kubernetes!'],
    ['dgkanatsios/simpleapp', 8080, '200 Hello world from web\n'],
    ['luksa/kubia', 8080, "200 You've hit web\n"],
    ['luksa/kubia:v2', 8080, '200 This is v2 running in pod web\n'],
    ['jwilder/whoami', 8000, "200 I'm web\n"],
    ['registry.k8s.io/defaultbackend:1.4', 8080, '404 default backend - 404'],
    ['jmalloc/echo-server', 8080, '200 Request served by web\n\nGET / HTTP/1.1\n\nHost: shop\nUser-Agent: curl/8\n'],
  ])('%s', (image, port, answer) => {
    expect(serve(image, port).get('/')).toBe(answer);
  });

  it("return the pod's name and address (nginxdemos/hello)", () => {
    const plain = serve('nginxdemos/hello:plain-text', 80);
    expect(plain.get('/a')).toMatch(
      /^200 Server address: 10\.244\.1\.2:80\nServer name: web\nDate: 01\/Jan\/2026:\S+ \+0000\nURI: \/a\nRequest ID: [\da-f]{32}\n$/,
    );
    expect(serve('nginxdemos/hello', 80).get('/')).toContain('<span>10.244.1.2:80</span>');
    expect(serve('nginxdemos/nginx-hello', 8080).get('/')).toContain('<span>web</span>');
  });

  it('return the request (echo servers)', () => {
    const old = serve('registry.k8s.io/echoserver:1.4', 8080);
    expect(old.get('/')).toMatch(/^200 CLIENT VALUES:\nclient_address=10\.\S+\ncommand=GET\nreal path=\/\nquery=nil\n/);
    const now = serve('registry.k8s.io/echoserver:1.10', 8080);
    expect(now.get('/a?b')).toContain('\nHostname: web\n\nPod Information:\n\t-no pod information available-\n');
    const ealen = serve('ealen/echo-server', 80, [], { COLOR: 'red' });
    expect(JSON.parse(ealen.ask('/a?b=c').body)).toMatchObject({
      host: { hostname: 'shop' },
      request: { query: { b: 'c' }, headers: { 'user-agent': 'curl/8' } },
      environment: { COLOR: 'red' },
    });
    expect(ealen.get('/?echo_code=404&echo_body=no')).toBe('404 "no"');
    expect(ealen.get('/', { headers: { 'X-ECHO-ENV-BODY': 'COLOR' } })).toBe('200 "red"');
  });

  it('exit on SIGTERM if written in Go, but ignore it in Node.js', () => {
    const go = serve('gcr.io/google-samples/hello-app:1.0', 8080);
    const node = serve('luksa/kubia', 8080);
    for (const { node: machine } of [go, node])
      for (const { id, program } of machine.kernel.state.processes.values())
        if (program === 'hello-app' || program === 'kubia') machine.kernel.processes.signal(id, 'SIGTERM');
    go.node.run(1);
    node.node.run(1);
    expect([go.status().exitCode, node.status().state]).toEqual([2, 'CONTAINER_RUNNING']);
  });
});

describe('httpbin', () => {
  it('returns the request as JSON', () => {
    const web = serve('kennethreitz/httpbin', 80);
    expect(JSON.parse(web.ask('/get?a=1').body)).toEqual({
      args: { a: '1' },
      headers: { Host: 'shop', 'User-Agent': 'curl/8' },
      origin: expect.stringMatching(/^10\./),
      url: 'http://shop/get?a=1',
    });
    const sent = { method: 'POST', body: '{"x":1}', headers: { 'Content-Type': 'application/json' } };
    expect(JSON.parse(web.ask('/post', sent).body)).toMatchObject({ data: '{"x":1}', json: { x: 1 }, form: {} });
    expect(web.get('/status/503')).toBe('503 ');
    expect(web.ask('/redirect/2').headers?.['Location']).toBe('/relative-redirect/1');
    expect(web.get('/post')).toBe('405 Method Not Allowed\n');
    expect(web.get('/image/png')).toBe('501 not simulated: httpbin /image/png\n');
    const login = { headers: { Authorization: 'Basic YTpi' } };
    expect([web.ask('/basic-auth/a/b').status, web.ask('/basic-auth/a/b', login).status]).toEqual([401, 200]);
  });

  it('returns header values as arrays in the version written in Go', () => {
    const web = serve('mccutchen/go-httpbin', 8080);
    expect(JSON.parse(web.ask('/headers').body)).toEqual({ headers: { Host: ['shop'], 'User-Agent': ['curl/8'] } });
  });
});

describe('redis', () => {
  const ran = (script: string) => {
    const node = booted();
    const pod = runPod(node, 'db', 'redis:7', ['sh', '-c', script]);
    node.run(3);
    return { exitCode: pod.status().exitCode, log: node.log(pod.log).join('\n') };
  };

  it('dies of a segmentation fault if its configuration includes itself', () => {
    expect(ran('echo include /tmp/r.conf > /tmp/r.conf; exec redis-server /tmp/r.conf').exitCode).toBe(139);
  });

  it('takes only an amount of memory for maxmemory', () => {
    const { log } = ran('redis-server & sleep 1; for v in banana 2MB; do redis-cli config set maxmemory $v; done');
    expect(log).toMatch(
      /CONFIG SET failed \(possibly related to argument 'maxmemory'\) - argument must be a memory value\s+OK/,
    );
    expect(ran('exec redis-server --maxmemory 1.5mb')).toEqual({
      exitCode: 1,
      log: expect.stringContaining('argument must be a memory value'),
    });
  });
});

describe('nginx', () => {
  it('does not listen while it waits for the address of an upstream', () => {
    const node = booted();
    const script = [
      'echo nameserver 192.168.56.99 > /etc/resolv.conf',
      'echo "server { listen 80; location /a { proxy_pass http://catalog; } }" > /etc/nginx/conf.d/default.conf',
      'exec nginx -g "daemon off;"',
    ];
    const pod = runPod(node, 'desk', 'nginx:1.27', ['sh', '-c', script.join('; ')]);
    node.run(0.5);
    expect(node.ask(`${pod.box.ip}:80`, { method: 'GET', path: '/' })).toMatchObject({
      error: expect.stringContaining('refused'),
    });
    expect(node.log(pod.log).join()).not.toContain('[emerg]');
    node.run(60);
    expect(node.log(pod.log).at(-1)).toContain('host not found in upstream "catalog"');
  });
});
