import { describe, expect, it } from 'vitest';
import { issue, privateKeyPem } from '../../../../src/sim/lib/certificates/certificate.ts';
import { at, text } from '../../../../src/sim/lib/fields.ts';
import { failure } from './fake-api.ts';
import { LoneKubelet, NODE_IP, OPEN } from './lone-kubelet.ts';

const VALID = { notBefore: 0, notAfter: 4e12 };
const authority = (cn: string) => ({
  certificate: issue('self', { subject: { cn }, keyId: cn, isCa: true, ...VALID }),
  key: privateKeyPem(cn),
});
const [CA, STRANGER] = [authority('ca'), authority('stranger')];
const signedBy = (ca: typeof CA) => ({
  certificate: issue(ca, { subject: { cn: 'ana', o: ['ops'] }, keyId: 'ana', ...VALID }),
  key: privateKeyPem('ana'),
});
const x509 = { clientCAFile: '/ca.crt' };
const anonymous = { enabled: true };
const statusOf = (answers: readonly unknown[]) => at(answers.at(-1), 'status');

/** The API server knows the token `good`, and allows these subresources of the node. */
function guarded(authentication: object, allowed = ['proxy']): LoneKubelet {
  const node = new LoneKubelet({ config: { authentication }, files: { '/ca.crt': CA.certificate } });
  const answer = (status: object) => ({ status: 201, body: { status } });
  node.api.answers.set('POST tokenreviews', (body) =>
    answer({ authenticated: text(body, 'spec', 'token') === 'good', user: { username: 'bot', groups: ['bots'] } }),
  );
  node.api.answers.set('POST subjectaccessreviews', (body) =>
    answer({ allowed: allowed.includes(text(body, 'spec', 'resourceAttributes', 'subresource')) }),
  );
  return node;
}

const reviews = (node: LoneKubelet) => node.requests('POST subjectaccessreviews').map(({ body }) => at(body, 'spec'));

describe("the kubelet's server", () => {
  const ANA = { user: 'ana', groups: ['ops', 'system:authenticated'] };
  const NOBODY = { user: 'system:anonymous', groups: ['system:unauthenticated'] };

  // biome-ignore format: one line for each case
  it.each([
    ['takes the user from a certificate', { x509 }, signedBy(CA), undefined, ANA],
    ['prefers a certificate to a token', { x509 }, signedBy(CA), 'good', ANA],
    ['takes the user from a token', { x509 }, {}, 'good', { user: 'bot', groups: ['bots'] }],
    ['refuses an unknown token', { anonymous }, {}, 'bad', undefined],
    ['refuses a request without credentials', { x509 }, {}, undefined, undefined],
    ['accepts such a request if anonymous ones are on', { x509, anonymous }, {}, undefined, NOBODY],
    ['refuses a foreign certificate even then', { x509, anonymous }, signedBy(STRANGER), undefined, undefined],
    ['ignores certificates without a client CA', { anonymous }, signedBy(CA), undefined, NOBODY],
    ['ignores tokens without the webhook', { anonymous, webhook: { enabled: false } }, {}, 'good', NOBODY],
  ])('%s', (_, authentication, tls, token, user) => {
    const node = guarded(authentication);
    expect(statusOf(node.ask('GET /pods', { token }, tls))).toBe(user === undefined ? 401 : 200);
    expect(reviews(node).slice(0, 1)).toMatchObject(user === undefined ? [] : [user]);
  });

  it('asks for the subresources of a path, and names them when it refuses', () => {
    const node = guarded({ anonymous }, ['stats']);
    const refused = { 'GET /pods': 'pods proxy', 'GET /metrics': 'metrics', 'GET /logs/': 'log', 'GET /x': 'proxy' };
    for (const [line, subresources] of Object.entries(refused)) {
      const body = `Forbidden (user=system:anonymous, verb=get, resource=nodes, subresource(s)=[${subresources}])\n`;
      expect(node.ask(line)).toEqual([{ status: 403, body }]);
    }
    expect(text(node.ask('POST /run/a/b/c')[0], 'body')).toContain('verb=create');
    expect(statusOf(node.ask('GET /stats/summary'))).toBe(200);
  });

  it('remembers a refusal for 30 seconds, a token for 2 minutes and a permission for 5', () => {
    const node = guarded({});
    const counts = [0, 29, 2, 90, 180].map((seconds) => {
      expect(statusOf(node.run(seconds).ask('GET /pods', { token: 'good' }))).toBe(200);
      return `${node.requests('POST tokenreviews').length} ${reviews(node).length}`;
    });
    expect(counts).toEqual(['1 2', '1 2', '1 3', '2 4', '3 6']);
  });

  it('fails while the API server cannot review, and does not remember that', () => {
    const node = guarded({ anonymous });
    const allow = node.api.answers.get('POST subjectaccessreviews')!;
    for (const kind of ['token', 'subjectaccess']) node.api.answers.set(`POST ${kind}reviews`, () => failure(500));
    expect([node.ask('GET /pods'), node.ask('GET /pods', { token: 'good' })].map(statusOf)).toEqual([500, 401]);
    node.api.answers.set('POST subjectaccessreviews', allow);
    expect(statusOf(node.ask('GET /pods'))).toBe(200);
  });

  it('needs no credentials on the health port and the read-only port, which offer little', () => {
    const node = new LoneKubelet({ config: { readOnlyPort: 10_255 } });
    const get = (port: number, path: string, ip?: string) => node.send(port, { method: 'GET', path }, {}, ip);
    const answers = [get(10_248, '/healthz'), get(10_255, '/pods', NODE_IP), get(10_255, '/configz')];
    expect([...answers, node.ask('GET /healthz')].map(statusOf)).toEqual([200, 200, 404, 401]);
    expect(get(10_248, '/healthz', NODE_IP)).toEqual([expect.stringContaining('refused')]);
  });

  // biome-ignore format: one line for each case
  it.each([
    [{}, [10_248, 10_250], [10_250]],
    [{ healthzPort: 0, address: NODE_IP, readOnlyPort: 10_255 }, [], [10_250, 10_255]],
    [{ healthzBindAddress: '0.0.0.0' }, [10_248, 10_250], [10_248, 10_250]],
  ])('with %j listens on %j locally and on %j for others', (config, local, outer) => {
    const node = new LoneKubelet({ config });
    const open = (ip: string) =>
      [10_248, 10_250, 10_255].filter((port) => statusOf(node.send(port, { method: 'GET', path: '/healthz' }, { tls: { insecureSkipVerify: true } }, ip)));
    expect([open('127.0.0.1'), open(NODE_IP)]).toEqual([local, outer]);
  });

  it('drops a request that is not HTTP', () => {
    const node = new LoneKubelet();
    for (const body of ['hello', null, {}])
      expect(node.send(10_248, body)).toEqual([expect.stringContaining('malformed HTTP request')]);
  });

  it.each([
    [{}, [200, 200, 200]],
    [{ enableSystemLogHandler: false }, [200, 200, 405]],
    [{ enableDebuggingHandlers: false }, [200, 405, 405]],
  ])('with %j answers /pods, /configz and /logs with %j', (config, statuses) => {
    const node = new LoneKubelet({ config: { ...OPEN, ...config }, files: { '/var/log/a': 'a' } });
    expect(['/pods', '/configz', '/logs/'].map((path) => statusOf(node.ask(`GET ${path}`)))).toEqual(statuses);
  });
});

describe('a kubelet', () => {
  const own = { tlsCertFile: '/tls.crt', tlsPrivateKeyFile: '/tls.key' };

  // biome-ignore format: one line for each case
  it.each([
    ['unable to load client CA file /ca.crt', { config: { authentication: { x509 } } }],
    ['open /tls.crt: no such file', { config: own }],
    ['open /tls.key: no such file', { config: own, files: { '/tls.crt': CA.certificate } }],
    ['private key does not match', { config: own, files: { '/tls.crt': CA.certificate, '/tls.key': STRANGER.key } }],
    ['cannot use webhook authentication', { flags: ['--kubeconfig='] }],
    ['cannot use webhook authorization', { flags: ['--kubeconfig='], config: { authentication: OPEN.authentication } }],
    ['dial unix /run/other.sock', { config: { containerRuntimeEndpoint: 'unix:///run/other.sock' } }],
    ['validate service connection', { prepare: (node: LoneKubelet) => node.runtime.errors.set('ListPodSandbox', 'down') }],
    ['0.0.0.0:10250: bind: address already in use', { prepare: (node: LoneKubelet) => node.listen(10_250, () => '', 'node') }],
    ['cannot be larger than 1 unless', { config: { serializeImagePulls: true, maxParallelImagePulls: 2 } }],
    ['unable to load bootstrap kubeconfig', { flags: ['--kubeconfig=/none', '--bootstrap-kubeconfig=/none'] }],
  ])('exits with "%s"', (error, options) => {
    const node = new LoneKubelet(options);
    expect([node.logged(error).length, node.has('nodes/node')]).toEqual([1, false]);
  });

  it('serves with the certificate that it is given, and then makes none', () => {
    const certificate = issue(CA, { subject: { cn: 'node' }, keyId: 'k', sans: ['127.0.0.1'], ...VALID });
    const files = { '/tls.crt': certificate, '/tls.key': privateKeyPem('k') };
    const node = new LoneKubelet({ config: { ...OPEN, ...own }, files });
    expect(statusOf(node.ask('GET /healthz', {}, { insecureSkipVerify: false, ca: CA.certificate }))).toBe(200);
    expect(node.read('/var/lib/kubelet/pki/kubelet.crt')).toBeUndefined();
  });
});
