/** Refusals that depend on the verb, the path or the options of a request, and those of subresources. */
import { encodeBase64Url } from '../../../src/sim/lib/base64.ts';
import {
  container,
  create,
  differs,
  get,
  namespace,
  patch,
  pod,
  remove,
  type Step,
  says,
  signingRequest,
  type Table,
  update,
  vary,
} from '../admission/requests.ts';

const ask = (step: Step, query: Readonly<Record<string, string>>): Step => ({ ...step, query });
const once = (step: Step): Step => ({ ...step, hasNoDryRun: true });
const send = (method: Step['method'], path: string, body: object = {}): Step => ({ ...get(path), method, body });
const notAllowed = (method: Step['method'], path: string) =>
  says('405', method === 'GET' ? get(path) : once(send(method, path)));
const list = (query: Readonly<Record<string, string>>) => ask(get('serving:configmaps'), query);
const page = (token: object) => list({ continue: encodeBase64Url(JSON.stringify(token)) });
const logs = (query: Readonly<Record<string, string>>) => ask(get('serving:pods/a/log'), query);
const proxy = (target: string): Step => ({ ...get(`/api/v1/namespaces/serving/${target}/proxy/`), hasNoDryRun: true });
const apply = (path: string, body: object): Step => ({
  ...ask(patch(path, body), { fieldManager: 'a' }),
  contentType: 'application/apply-patch+yaml',
});
const service = (name: string, spec: object) =>
  once(create('serving:services', name, { spec: { ports: [{ port: 80 }], ...spec } }));
const nodePort = (port: number) => ({ name: `p${port}`, port, nodePort: 30_071 });
const LOCAL = { type: 'LoadBalancer', externalTrafficPolicy: 'Local' };
const JSON_PATCH = 'application/json-patch+json';
const APP = { app: 'a' };
const budget = (status: object) =>
  patch('serving:poddisruptionbudgets/a/status', { status: { observedGeneration: 1, ...status } });
const EVICT = create('serving:pods/running/eviction', 'running');
const notAllowedBecause = (reason: string) => ({
  conditions: [
    { type: 'DisruptionAllowed', status: 'False', reason, message: 'why', lastTransitionTime: '2026-01-01T00:00:00Z' },
  ],
});
const NEWER_CAUSES = '1.34 always names the numbers of healthy pods';

export const SERVING: Table = {
  'verbs that a path does not serve': [
    ...namespace('serving'),
    pod('serving', 'a'),
    create('serving:configmaps', 'a'),
    create('serving:replicationcontrollers', 'a', {
      spec: { template: { metadata: { labels: APP }, spec: { containers: [container()] } } },
    }),
    signingRequest('serving', 'developers'),
    notAllowed('GET', 'serving:bindings'),
    notAllowed('GET', 'tokenreviews'),
    notAllowed('GET', 'serving:pods/a/eviction'),
    notAllowed('POST', '/version'),
    notAllowed('POST', '/apis/apps/v1'),
    notAllowed('POST', 'configmaps'),
    notAllowed('POST', 'serving:pods/a/log'),
    notAllowed('POST', 'serving:pods/a/resize'),
    notAllowed('POST', 'serving:pods/a/ephemeralcontainers'),
    notAllowed('POST', 'serving:replicationcontrollers/a/scale'),
    notAllowed('POST', 'certificatesigningrequests/serving/approval'),
    notAllowed('PUT', 'serving:configmaps'),
    notAllowed('PUT', 'serving:bindings'),
    notAllowed('PUT', 'serving:pods/a/binding'),
    notAllowed('PUT', 'serving:pods/a/eviction'),
    notAllowed('PUT', 'serving:pods/a/log'),
    notAllowed('PUT', 'serving:serviceaccounts/default/token'),
    notAllowed('PUT', 'tokenreviews'),
    notAllowed('PATCH', 'namespaces/serving/finalize'),
    notAllowed('DELETE', 'serving:pods/a/status'),
    notAllowed('DELETE', 'componentstatuses/a'),
    notAllowed('DELETE', 'limitranges'),
    says('could not find', get('serving:configmaps/a/status')),
    says("may not contain '%'", get('serving:configmaps/a%25')),
    says("may not contain '%'", remove('serving:configmaps/a%25')),
  ],
  'options of reads': [
    says('unless sendInitialEvents', list({ watch: 'true', resourceVersionMatch: 'Exact', continue: 'a' })),
    says('when continue is provided', list({ resourceVersionMatch: 'Exact', resourceVersion: '0', continue: 'a' })),
    says('forbidden for list', list({ sendInitialEvents: 'true' })),
    says('not found', ask(get('serving:configmaps/none'), { resourceVersion: '0' })),
    says('illegal base64', list({ continue: 'a' })),
    says('illegal base64', list({ continue: 'ab!c' })),
    says('does not recognize', page({ v: 'v2' })),
    says('does not recognize', page({})),
    says('invalid character', list({ continue: encodeBase64Url('x') })),
    says('incorrect encoded start', page({ v: 'meta.k8s.io/v1' })),
    says('start key empty', page({ v: 'meta.k8s.io/v1', rv: 1 })),
    differs(
      'the checks depend on flags',
      says('no matches for "a"', ask(get('/livez'), { verbose: '', exclude: 'a' })),
    ),
    differs('not simulated', says('not simulated', remove('/metrics'))),
    says("doesn't match", ask(get('/api/v1/watch/namespaces/serving/pods/a'), { fieldSelector: 'metadata.name=b' })),
  ],
  'options of writes': [
    says('Too long', ask(create('serving:configmaps', 'x'), { fieldManager: 'a'.repeat(129) })),
    says('invalid character', ask(create('serving:configmaps', 'x'), { fieldManager: 'a\tb' })),
    says('Unsupported value', once(ask(remove('serving:configmaps'), { dryRun: 'x' }))),
    says('413', once(pod('serving', 'x', { containers: [container({ args: ['ñ'.repeat(1_600_000)] })] }))),
    says('unknown field', {
      ...ask(create('serving:configmaps', 'x', { b: 1, a: 1 }), { fieldValidation: 'Strict' }),
      contentType: 'application/yaml',
    }),
    says('415', { ...patch('serving:configmaps/a', {}), contentType: 'text/plain' }),
    says('invalid object type', apply('serving:configmaps/a', { apiVersion: 'v1', kind: 'Secret' })),
    says('cannot unmarshal', send('PUT', 'serving:services/x', { spec: 1 })),
    says('does not match the name', send('PUT', 'serving:services/x', { metadata: { name: 'y' } })),
    says('does not match the name', update('serving:replicationcontrollers/a/scale', { 'metadata.name': 'b' })),
    says('does not match the name', update('serving:pods/a/resize', { 'metadata.name': 'b' })),
    says('invalid syntax', update('serving:pods/a/resize', { 'metadata.resourceVersion': 'x' })),
    says('has been modified', update('serving:replicationcontrollers/a/scale', { 'metadata.resourceVersion': '1' })),
    says('has been modified', update('serving:pods/a/resize', { 'metadata.resourceVersion': '1' })),
    says('not found', patch('serving:pods/none/resize', {})),
    says('201', send('PUT', 'serving:leases/x', { metadata: { name: 'x', resourceVersion: '1' } })),
    says('rejected our request', {
      ...patch('serving:pods/a/resize', [{ op: 'remove', path: '/a' }]),
      contentType: JSON_PATCH,
    }),
    says('cannot unmarshal array', apply('serving:configmaps/a', [])),
    differs('the message has the time of creation', says('no kind', patch('serving:configmaps/a', { kind: 'A' }))),
    says(
      'expected API version',
      create('/apis/autoscaling/v2/namespaces/serving/horizontalpodautoscalers', 'x', { apiVersion: 'autoscaling/v1' }),
    ),
    pod('serving', 'held', {}, { finalizers: ['example.com/a'] }),
    remove('serving:pods/held'),
    says('is being deleted', create('serving:pods/held/binding', 'held', { target: { name: 'a' } })),
    says('Precondition failed', create('serving:pods/a/binding', 'a', { target: { name: 'a' } }, { uid: 'old' })),
    says('as "T"', create('serving:leases', 'x', { spec: { renewTime: '2026-01-01' } })),
    create('serving:secrets', 'held', {}, { finalizers: ['example.com/a'] }),
    says('202', once(ask(remove('serving:secrets/held'), { orphanDependents: 'false' }))),
    differs('not simulated', says('not simulated', ask(remove('serving:configmaps'), { limit: '1' }))),
    differs('not simulated', says('not simulated', ask(remove('flowschemas/probes'), { propagationPolicy: 'Orphan' }))),
  ],
  'logs and proxies': [
    says('invalid syntax', logs({ tailLines: 'x' })),
    says('as "T"', logs({ sinceTime: '2026-01-01' })),
    says('hour out of range', logs({ sinceTime: '2026-01-01T25:00:00Z' })),
    says('at most one of', logs({ sinceTime: '2026-01-01T00:00:00Z', sinceSeconds: '1' })),
    says('not found', get('serving:pods/none/log')),
    pod('serving', 'lost', { nodeName: 'lost' }),
    says('"lost" not found', get('serving:pods/lost/log')),
    create('nodes', 'lost'),
    says('no preferred addresses', get('serving:pods/lost/log')),
    pod('serving', 'two', {
      containers: [container(), container({ name: 'd' })],
      initContainers: [container({ name: 'i' })],
    }),
    says('choose one of', get('serving:pods/two/log')),
    says('invalid pod request', proxy('pods/a:b:c:d')),
    says('invalid service request', proxy('services/ftp:a:1')),
    says('not found', proxy('pods/none')),
    says('address not allowed', proxy('pods/a')),
    says('not found', proxy('services/none:80')),
    differs('1.34 looks for its Endpoints', says('no endpoints available', proxy('services/none'))),
    service('a', {}),
    says('no service port 81', proxy('services/a:81')),
  ],
  'allocations of a Service': [
    says('not in the valid range', ask(service('x', { clusterIP: '10.0.0.1' }), { dryRun: 'All' })),
    says('must be a valid IP', service('x', { clusterIP: 'x' })),
    says('not configured', service('x', { clusterIPs: ['fd00::1'], clusterIP: 'fd00::1' })),
    says('multiple', service('x', { clusterIP: '10.96.0.9', clusterIPs: ['10.96.0.9', 'fd00::1'] })),
    says('multiple', service('x', { ipFamilies: ['IPv4', 'IPv6'] })),
    says(
      'HealthCheck NodePort',
      service('x', { type: 'LoadBalancer', externalTrafficPolicy: 'Local', healthCheckNodePort: 1 }),
    ),
    says('already allocated', service('x', { ...LOCAL, ports: [nodePort(80)], healthCheckNodePort: 30_071 })),
    service('ports', { type: 'NodePort', ports: [nodePort(80)] }),
    says('duplicate nodePort', once(patch('serving:services/ports', { spec: { ports: [80, 81].map(nodePort) } }))),
  ],
  evictions: [
    says('not found', create('serving:pods/none/eviction', 'none')),
    pod('serving', 'running', {}, { labels: APP }),
    patch('serving:pods/running/status', {
      status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
    }),
    create('serving:poddisruptionbudgets', 'a', { spec: { selector: { matchLabels: APP } } }),
    says('still being processed', EVICT),
    budget({ desiredHealthy: 1, currentHealthy: 2, ...notAllowedBecause('SyncFailed') }),
    differs(NEWER_CAUSES, says('because it failed sync: why', EVICT)),
    budget(notAllowedBecause('Other')),
    differs(NEWER_CAUSES, says('(Other): why', EVICT)),
    budget({
      disruptionsAllowed: 1,
      disruptedPods: Object.fromEntries(Array.from({ length: 2_001 }, (_, i) => [`p${i}`, '2026-01-01T00:00:00Z'])),
    }),
    says('map too big', EVICT),
    patch('serving:pods/running/status', { status: { conditions: null } }),
    ask(EVICT, { dryRun: 'All' }),
    says('Non-matching', ask(vary(EVICT, { 'deleteOptions.dryRun': ['x'] }), { dryRun: 'All' })),
  ],
};
