import { describe, expect, it } from 'vitest';
import { healthRequest } from '../../../src/sim/k8s/api/protocols/grpc-health.ts';
import type { AppResponse } from '../../../src/sim/lib/network/http.ts';
import { hasOpenssl, realCertificates } from '../../support/real-certificates.ts';
import type { TestNode } from './node.ts';
import { booted, runPod } from './run-pod.ts';

const IMAGE = 'registry.k8s.io/e2e-test-images/agnhost:2.63.0';

function agnhost(node: TestNode, name: string, args: readonly string[], env: readonly string[] = []) {
  const variables = env.map((pair) => ({ name: pair.split('=')[0]!, value: pair.slice(pair.indexOf('=') + 1) }));
  const pod = runPod(node, name, IMAGE, [], { args, env: variables });
  node.run(0.1);
  const ask = (path: string, port = 8080, method = 'GET') =>
    node.ask(`${pod.box.ip}:${port}`, {
      method,
      path,
      headers: { Host: 'web', 'User-Agent': 'curl/8' },
    }) as AppResponse;
  const get = (path: string, port?: number) => {
    const { status, body } = ask(path, port);
    return `${status} ${body}`;
  };
  return { ...pod, ask, get, ip: pod.box.ip };
}

describe('agnhost netexec', () => {
  it('tells the value of a variable, over HTTP and UDP', () => {
    const node = booted();
    const web = agnhost(node, 'web', ['netexec'], ['NODE_NAME=node-1']);
    expect(web.get('/envvar?var=NODE_NAME')).toBe('200 node-1');
    expect(web.get('/envvar?var=constructor')).toBe('500 env var "constructor" is not set\n');
    expect(web.get('/envvar')).toBe("400 'var' query parameter is required\n");
    const dial = `/dial?host=${web.ip}&port=8081&protocol=udp&request=envvar%20NODE_NAME`;
    expect(web.get(dial)).toBe('200 {"responses":["node-1"]}');
  });

  it('returns the responses of the real one', () => {
    const node = booted();
    const web = agnhost(node, 'web', ['netexec']);
    expect(node.log(web.log)).toEqual([
      expect.stringMatching(/^\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d Started HTTP server on port 8080$/),
      expect.stringMatching(/Started UDP server on port {2}8081$/),
    ]);
    const now = /^200 NOW: \d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{6} \+0000 UTC m=\+0\.\d{9}$/;
    expect(web.get('/')).toMatch(now);
    expect(web.get('/nowhere')).toMatch(now);
    expect(web.get('/hostname')).toBe('200 web');
    expect(web.get('/serverport')).toBe('200 8080');
    expect(web.get('/healthz')).toBe('200 ');
    expect(web.get('/readyz')).toBe('200 ok');
    expect(web.get('/clientip')).toMatch(/^200 10\.\d+\.\d+\.\d+:\d{5}$/);
    expect(web.get('/echo?msg=hello+you&code=202')).toBe('202 hello you');
    expect(web.get('/echo?msg=x&code=y')).toBe(`200 argument 'code' must be an integer or empty, got "y"\n`);
    expect(web.get('/header?key=user-agent')).toBe('200 curl/8');
    expect(web.get('/header')).toBe('200 {"User-Agent":["curl/8"]}');
    const moved = web.ask('/redirect?location=/echo%3Fmsg%3Da&code=307');
    expect([moved.status, moved.headers?.['Location'], moved.body]).toEqual([
      307,
      '/echo?msg=a',
      '<a href="/echo?msg=a">Temporary Redirect</a>.\n\n',
    ]);
  });

  it('runs commands and stores uploads', () => {
    const node = booted();
    const web = agnhost(node, 'web', ['netexec']);
    expect(web.get('/shell?cmd=echo%20hi;hostname')).toBe('200 {"output":"hi\\nweb\\n"}');
    expect(web.get('/shell?shellCommand=echo%20no%20%3E%262;exit%203')).toBe(
      '200 {"error":"exit status 3","output":"no\\n"}',
    );
    expect(web.get('/upload')).toBe('200 {"error":"Unable to upload file."}');
    const headers = { 'Content-Type': 'multipart/form-data; boundary=xyz' };
    const body = '--xyz\r\nContent-Disposition: form-data; name="file"; filename="a"\r\n\r\nsome text\r\n--xyz--\r\n';
    const sent = node.ask(`${web.ip}:8080`, { method: 'POST', path: '/upload', headers, body }) as AppResponse;
    expect(sent.status).toBe(201);
    const { output } = JSON.parse(sent.body) as { output: string };
    expect(output).toMatch(/^\/uploads\/upload\d+$/);
    expect(web.get(`/shell?cmd=cat%20${output}`)).toBe('200 {"output":"some text"}');
  });

  it('calls other servers over HTTP and UDP', () => {
    const node = booted();
    const one = agnhost(node, 'one', ['netexec', '--http-port=80']);
    const two = agnhost(node, 'two', ['netexec', '--http-port', '81', '--udp-port=82']);
    expect(one.get(`/dial?host=${two.ip}&port=81&request=hostname&tries=2`, 80)).toBe(
      '200 {"responses":["two","two"]}',
    );
    expect(one.get(`/dial?host=${two.ip}&port=82&request=hostname&protocol=udp`, 80)).toBe('200 {"responses":["two"]}');
    expect(one.get(`/dial?host=${two.ip}&port=83&request=hostname`, 80)).toBe(
      `200 {"errors":["Get \\"http://${two.ip}:83/hostname\\": dial tcp ${two.ip}:83: connect: connection refused"]}`,
    );
    expect(one.get(`/dial?host=${two.ip}&port=81`, 80)).toBe('400 request parameter not specified. <nil>\n');
    expect(one.get(`/dial?host=${two.ip}&port=81&request=a&protocol=icmp`, 80)).toBe(
      '400 unsupported protocol. icmp\n',
    );
    // The UDP port accepts no TCP connections.
    expect(one.ask('/', 8081)).toMatchObject({ ok: false, error: expect.stringContaining('connection refused') });
  });

  it('exits with the requested status', () => {
    const node = booted();
    const web = agnhost(node, 'web', ['netexec']);
    expect(web.get('/exit?code=x')).toBe(`200 argument 'code' must be an integer [0-127] or empty, got "x"\n`);
    expect(web.get('/exit?wait=1')).toBe(`200 argument 'wait' must be a valid golang duration or empty, got "1"\n`);
    expect(web.status().exitCode).toBe(0);
    expect(web.get('/exit?code=3&timeout=5s&wait=2s')).toBe('200 ');
    node.run(0.1);
    expect(web.status()).toMatchObject({ state: 'CONTAINER_EXITED', exitCode: 3 });
    const other = agnhost(node, 'other', ['netexec']);
    expect(other.ask('/shutdown')).toMatchObject({ ok: false, error: 'EOF' });
    node.run(0.1);
    expect(other.status()).toMatchObject({ state: 'CONTAINER_EXITED', exitCode: 0 });
  });

  it('is alive, but not ready, during --delay-shutdown', () => {
    const node = booted();
    const web = agnhost(node, 'web', ['netexec', '--delay-shutdown=10']);
    node.kernel.processes.signal(processOf(node, web.id), 'SIGTERM');
    node.run(1);
    expect([web.get('/readyz'), web.get('/healthz')]).toEqual(['503 shutting down', '200 ']);
    node.run(10);
    expect(web.status()).toMatchObject({ state: 'CONTAINER_EXITED', exitCode: 0 });
  });

  it('serves TLS, and exits if a certificate file is missing', () => {
    const node = booted();
    const own = ['--tls-cert-file=/localhost.crt', '--tls-private-key-file=/localhost.key'];
    expect(agnhost(node, 'web', ['netexec', ...own]).status().state).toBe('CONTAINER_RUNNING');
    const bad = agnhost(node, 'bad', ['netexec', '--tls-cert-file=/nope.crt']);
    expect([bad.status().exitCode, node.log(bad.log).at(-1)]).toEqual([
      1,
      expect.stringContaining('open /nope.crt: no such file or directory'),
    ]);
  });
});

describe('other subcommands of agnhost', () => {
  /** Runs a subcommand. @returns its log without timestamps, and its exit status */
  const output = (node: TestNode, args: readonly string[], env: readonly string[] = []) => {
    const pod = agnhost(node, `run-${node.kernel.state.now}`, args, env);
    node.run(3);
    const lines = node.log(pod.log).map((line) => line.replace(/^\d{4}\/\d\d\/\d\d [\d:]{8} /, ''));
    return [...lines, pod.status().exitCode ?? ''];
  };

  it('print a result and exit', () => {
    const node = booted();
    expect(output(node, ['entrypoint-tester', 'a', '--b=c'])).toEqual(['[/agnhost entrypoint-tester a --b=c]', 0]);
    expect(output(node, ['nonewprivs'])).toEqual(['Effective uid: 0', 0]);
    expect(output(node, ['nope'])).toEqual(['Error: unknown command "nope" for "app"', 1]);
    expect(output(node, ['nettest', '--peers=2'])).toEqual(['not simulated: agnhost nettest --peers', 64]);
    expect(output(node, ['netexec', '--port=1'])).toEqual(['Error: unknown flag: --port', 1]);
    expect(output(node, ['logs-generator', '--log-lines-total=3', '-d', '2s'])).toEqual([
      expect.stringMatching(
        /^I0101 \S+ +1 logs_generator\.go:76\] 0 (GET|POST|PUT) \/api\/v1\/namespaces\/.* [2-5]\d\d$/,
      ),
      expect.stringMatching(/\] 1 /),
      expect.stringMatching(/\] 2 /),
      0,
    ]);
  });

  it('print the mode, owner and content of files', () => {
    const args = ['mounttest', '--new_file_0660=/tmp/a', '--file_mode=/tmp/a', '--file_perm=/tmp', '--fs_type=/tmp'];
    expect(output(booted(), args)).toEqual([
      'mount type of "/tmp": 2035054128',
      'content of file "/tmp/a": mount-tester new file',
      '',
      'mode of file "/tmp/a": -rw-rw----',
      'perms of file "/tmp": -rwxrwxrwx',
      0,
    ]);
  });

  it('report why a connection fails', () => {
    const node = booted();
    const web = agnhost(node, 'web', ['netexec']);
    expect(output(node, ['connect', `${web.ip}:8080`, '--timeout=2s'])).toEqual([0]);
    expect(output(node, ['connect', '--timeout', '2s', `${web.ip}:8082`])).toEqual(['REFUSED', 1]);
    expect(output(node, ['connect', `${web.ip}:8081`, '--protocol=udp'])).toEqual([0]);
    expect(output(node, ['connect', 'web'])).toEqual(['UNKNOWN: address web: missing port in address', 1]);
  });

  it('respond to HTTP requests', () => {
    const node = booted();
    expect(agnhost(node, 'a', ['serve-hostname']).get('/x', 9376)).toBe('200 a');
    expect(agnhost(node, 'b', ['fake-gitserver']).get('/', 8000)).toBe('200 I am a fake git server');
    expect(agnhost(node, 'c', ['porter', '--json-response'], ['SERVE_PORT_81=foo']).get('/', 81)).toBe(
      '200 {"Method":"GET","Body":"foo"}',
    );
    const files = agnhost(node, 'd', ['test-webserver']);
    expect(files.get('/etc/hostname', 80)).toBe('200 d\n');
    expect(files.get('/nope', 80)).toBe('404 404 page not found\n');
    expect(files.get('/uploads/', 80)).toContain('<pre>');
    const alive = agnhost(node, 'e', ['liveness']);
    expect(alive.get('/healthz')).toBe('200 ok');
    node.run(10);
    expect(alive.get('/healthz')).toMatch(/^500 error: 10\.\d+$/);
  });

  it('replicate a guestbook', () => {
    const node = booted();
    const primary = agnhost(node, 'primary', ['guestbook', '--http-port', '6379']);
    expect(primary.get('/set?key=a&value=1', 6379)).toBe('200 {"message":"Updated"}');
    const replica = agnhost(node, 'replica', ['guestbook', '--http-port=6379', `--replicaof=${primary.ip}`]);
    expect(replica.get('/get?key=a', 6379)).toBe('200 {"data":"1"}');
    expect(primary.get('/set?key=b&value=2', 6379)).toBe('200 {"message":"Updated"}');
    expect(replica.get('/get', 6379)).toBe('200 {"data":{"a":"1","b":"2"}}');
    expect(replica.get('/guestbook?cmd=put', 6379)).toBe("400 unsupported cmd: 'put'\n");
  });

  it('respond to gRPC health checks with the configured state', () => {
    const node = booted();
    const pod = agnhost(node, 'grpc', ['grpc-health-checking', '--service=shop', '--delay-unhealthy-sec=20']);
    const check = (service: string) => {
      const { headers, body } = node.ask(`${pod.ip}:5000`, healthRequest(service)) as AppResponse;
      return headers?.['grpc-message'] ?? body;
    };
    expect([check('shop'), check('')]).toEqual(['{"status":"SERVING"}', 'unknown service']);
    expect(pod.get('/make-not-serving')).toMatch(/^200 [\d.]+m?s$/);
    expect(check('shop')).toBe('{"status":"NOT_SERVING"}');
    pod.get('/make-serving');
    expect(check('shop')).toBe('{"status":"SERVING"}');
    node.run(20);
    expect(check('shop')).toBe('{"status":"NOT_SERVING"}');
  });
});

/** The main process of a container. */
function processOf(node: TestNode, container: string): string {
  for (const { id, config } of node.kernel.state.processes.values())
    if ((config as { container?: string } | undefined)?.container === container) return id;
  throw new Error(`no process of ${container}`);
}

describe('the images of the end-to-end tests', () => {
  it("accepts klog's flags before and after any subcommand", () => {
    const node = booted();
    const lines = [
      ['-v=4', 'netexec'],
      ['netexec', '-v', '4'],
      ['netexec', '--vmodule=a=1', '--log-flush-frequency', '1s', '-v2'],
    ];
    for (const [at, args] of lines.entries()) expect(agnhost(node, `p${at}`, args).get('/hostname')).toBe(`200 p${at}`);
  });

  it('serves the name of its picture from nautilus', () => {
    const node = booted();
    const pod = runPod(node, 'demo', 'registry.k8s.io/e2e-test-images/nautilus:1.8');
    node.run(0.1);
    const { body } = node.ask(`${pod.box.ip}:80`, { method: 'GET', path: '/data.json' }) as AppResponse;
    expect(JSON.parse(body)).toEqual({ image: 'nautilus.jpg' });
  });
});

describe('the flags of agnhost', () => {
  it.each([
    [['netexec', '--udp-listen-addresses=127.0.0.1'], 'Started UDP server on port 127.0.0.1 8081'],
    [['netexec', '--udp-listen-addresses=here'], 'parseAddress: invalid address here'],
    [['netexec', '--udp-listen-addresses=192.0.2.1'], 'bind: cannot assign requested address'],
    [['netexec', '--help'], 'not simulated: agnhost netexec --help'],
    [['dns-suffix', '--all'], 'Error: unknown flag: --all'],
  ])('%j prints %s', (args, line) => {
    const node = booted();
    expect(node.log(agnhost(node, 'web', args).log).at(-1)).toContain(line);
  });

  it('asks the client to close the connection', () => {
    const web = agnhost(booted(), 'web', ['serve-hostname', '--close']);
    expect(web.ask('/', 9376).headers?.['Connection']).toBe('close');
  });
});

describe.skipIf(!hasOpenssl)('agnhost mtlsclient and mtlsserver', () => {
  it.each([
    ['URI:spiffe://shop/web', true, 'Got response body: Client Identity: spiffe://shop/web'],
    ['DNS:web', true, 'non-2xx status 401 "401 Unauthorized"'],
    ['URI:spiffe://shop/web', false, 'non-2xx status 401 "401 Unauthorized"'],
  ])('a client named %s, whose CA is trusted: %s', (names, isTrusted, expected) => {
    const node = booted();
    const [server, client] = [realCertificates('IP:127.0.0.1'), realCertificates(names)];
    const files = {
      server: server.key + server.certificate,
      client: client.key + client.certificate,
      servers: server.ca,
      clients: isTrusted ? client.ca : server.ca,
    };
    const script = [
      ...Object.entries(files).map(([name, content]) => `echo '${content}' > /tmp/${name}`),
      '/agnhost mtlsserver --listen=:443 --server-creds=/tmp/server --spiffe-trust-bundle=/tmp/clients &',
      '/agnhost mtlsclient --fetch-url=https://127.0.0.1/spiffe-echo --server-trust-bundle=/tmp/servers --client-cred-bundle=/tmp/client',
    ];
    const { log } = runPod(node, 'both', IMAGE, ['sh', '-c', script.join('\n')]);
    node.run(11);
    expect(node.log(log).join('\n')).toContain(expected);
  });
});
