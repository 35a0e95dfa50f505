import { describe, expect, it } from 'vitest';
import type { KubeList, KubeObject } from '../../../../src/sim/k8s/api/types.ts';
import { encodeBase64 } from '../../../../src/sim/lib/base64.ts';
import { CA_CERTIFICATE, createWorld, FLAGS, type World } from './world.ts';

const SERVICES = '/apis/apiregistration.k8s.io/v1/apiservices';
const METRICS = 'v1beta1.metrics.k8s.io';

const condition = (world: World) => {
  const service = world.get(`${SERVICES}/${METRICS}`).body as KubeObject & {
    readonly status: { conditions: object[] };
  };
  return service.status.conditions[0];
};

describe('APIServices', () => {
  it('exist for every built-in group and version', () => {
    const world = createWorld();
    const { items } = world.get(SERVICES).body as KubeList;
    expect(items).toHaveLength(22);
    expect(items.find(({ metadata }) => metadata.name === 'v1.apps')).toMatchObject({
      spec: { group: 'apps', version: 'v1', groupPriorityMinimum: 17_800, versionPriority: 15 },
      status: { conditions: [{ type: 'Available', status: 'True', reason: 'Local' }] },
    });
  });

  it('of a Service are available as long as the Service is', () => {
    const world = createWorld();
    const body = {
      apiVersion: 'apiregistration.k8s.io/v1',
      kind: 'APIService',
      metadata: { name: METRICS },
      spec: {
        group: 'metrics.k8s.io',
        version: 'v1beta1',
        service: { namespace: 'kube-system', name: 'metrics-server' },
        groupPriorityMinimum: 100,
        versionPriority: 100,
      },
    };
    expect(world.get('/apis/metrics.k8s.io/v1beta1/nodes').status).toBe(404);
    world.post(SERVICES, body);
    world.run(1);
    expect(condition(world)).toMatchObject({
      status: 'False',
      reason: 'ServiceNotFound',
      message: 'service/metrics-server in "kube-system" is not present',
    });
    expect(world.get('/apis/metrics.k8s.io/v1beta1/nodes')).toMatchObject({
      status: 503,
      body: 'service unavailable\n',
    });
    expect(world.get('/apis/metrics.k8s.io/v1beta1').status).toBe(503);
    expect(JSON.stringify(world.get('/apis').body)).toContain('metrics.k8s.io/v1beta1');
    world.post('/api/v1/namespaces/kube-system/services', {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'metrics-server' },
      spec: { ports: [{ name: 'https', port: 443 }] },
    });
    world.run(6);
    expect(condition(world)).toMatchObject({ reason: 'EndpointsNotFound' });
    world.patch(`${SERVICES}/${METRICS}`, { spec: { service: { port: 444 } } });
    world.run(6);
    expect(condition(world)).toMatchObject({
      reason: 'ServicePortError',
      message: 'service/metrics-server in "kube-system" is not listening on port 444',
    });
    world.delete(`${SERVICES}/${METRICS}`);
    world.run(1);
    expect(world.get('/apis/metrics.k8s.io/v1beta1').status).toBe(404);
  });

  it('say that their OpenAPI and watches are not simulated', () => {
    const world = createWorld();
    const document = '/openapi/v3/apis/metrics.k8s.io/v1beta1';
    expect(world.get(document).status).toBe(404);
    const service = { namespace: 'kube-system', name: 'metrics' };
    const spec = {
      group: 'metrics.k8s.io',
      version: 'v1beta1',
      groupPriorityMinimum: 100,
      versionPriority: 100,
      service,
    };
    world.post(SERVICES, { metadata: { name: METRICS }, spec });
    world.run(1);
    expect(JSON.stringify(world.get('/openapi/v3').body)).toContain(document);
    for (const path of [document, '/apis/metrics.k8s.io/v1beta1/watch/pods'])
      expect(world.get(path)).toMatchObject({
        status: 501,
        body: { message: expect.stringMatching(/^not simulated: /) },
      });
  });

  it("forward requests to an endpoint, with the user's name", () => {
    const world = createWorld([...FLAGS, '--enable-aggregator-routing=true']);
    const service = { namespace: 'kube-system', name: 'metrics', port: 443 };
    const spec = { group: 'metrics.k8s.io', version: 'v1beta1', groupPriorityMinimum: 100, versionPriority: 100 };
    const apiService = (more: object) => ({
      apiVersion: 'apiregistration.k8s.io/v1',
      kind: 'APIService',
      metadata: { name: METRICS },
      spec: { ...spec, service, ...more },
    });
    world.post(SERVICES, apiService({}));
    world.post('/api/v1/namespaces/kube-system/services', {
      metadata: { name: 'metrics' },
      spec: { ports: [{ name: 'https', port: 443 }] },
    });
    world.post('/apis/discovery.k8s.io/v1/namespaces/kube-system/endpointslices', {
      metadata: { name: 'metrics-1', labels: { 'kubernetes.io/service-name': 'metrics' } },
      addressType: 'IPv4',
      endpoints: [{ addresses: ['192.168.56.21'], conditions: { ready: true } }],
      ports: [{ name: 'https', port: 8443 }],
    });
    const url = 'https://192.168.56.21:8443/apis/metrics.k8s.io/v1beta1';
    const failing = `failing or missing response from ${url}: Get "${url}"`;
    world.run(2);
    const refused = `${failing}: dial tcp 192.168.56.21:8443: connect: connection refused`;
    expect(condition(world)).toMatchObject({ status: 'False', reason: 'FailedDiscoveryCheck', message: refused });
    world.kernel.processes.spawn('node-1', { name: 'metrics', program: 'metrics', args: [], log: 'metrics' });
    world.run(30);
    const distrusted = `${failing}: tls: failed to verify certificate: x509: certificate signed by unknown authority`;
    expect(condition(world)).toMatchObject({ reason: 'FailedDiscoveryCheck', message: distrusted });
    expect(world.ask({ path: '/apis', accept: 'discovery' }).body).toMatchObject({
      items: expect.arrayContaining([
        { metadata: { name: 'metrics.k8s.io' }, versions: [{ version: 'v1beta1', resources: [], freshness: 'Stale' }] },
      ]),
    });
    world.patch(`${SERVICES}/${METRICS}`, apiService({ caBundle: encodeBase64(CA_CERTIFICATE) }));
    world.run(2);
    expect(condition(world)).toMatchObject({ status: 'True', reason: 'Passed', message: 'all checks passed' });
    expect(JSON.stringify(world.ask({ path: '/apis', accept: 'discovery' }).body)).toContain('"kind":"NodeMetrics"');
    const path = '/apis/metrics.k8s.io/v1beta1/nodes';
    expect(world.ask({ path }, 'jane/devs').status).toBe(403);
    expect(world.ask({ path, query: { limit: '5' } }, 'jane/devs/system:masters').body).toMatchObject({
      method: 'GET',
      path: `${path}?limit=5`,
      headers: { 'X-Remote-User': 'jane', 'X-Remote-Group': 'devs,system:masters,system:authenticated' },
    });
    // JSON of the wrong type makes discovery stale, and stops nothing.
    for (const answer of ['{"resources":"x"}', '{"resources":[{"name":5}]}', '[]']) {
      world.ask({ path, query: { 'from-now-on': answer } });
      world.run(31);
      expect(condition(world)).toMatchObject({ status: 'True' });
      expect(JSON.stringify(world.ask({ path: '/apis', accept: 'discovery' }).body)).toContain('"Stale"');
    }
    const failure = { kind: 'Status', status: 'Failure', code: 403 };
    const answerWith = (body: object) => world.get(path, { 'from-now-on': JSON.stringify(body) });
    expect(answerWith({ code: 403 })).toMatchObject({ status: 403, body: '{"code":403}' });
    expect(answerWith({ ...failure, message: 1 }).body).toBeTypeOf('string');
    expect(answerWith(failure)).toMatchObject({ status: 403, body: failure });
    world.run(31);
    expect(condition(world)).toMatchObject({
      message: `failing or missing response from ${url}: bad status from ${url}: 403`,
    });
    world.kernel.files.writeHost('node-1', '/answer', 'null');
    world.kernel.processes.pause('node-1/metrics');
    world.run(45);
    expect(condition(world)).toMatchObject({
      message: `${failing}: context deadline exceeded (Client.Timeout exceeded while awaiting headers)`,
    });
    world.kernel.processes.resume('node-1/metrics');
    world.run(31);
    expect(world.get(path)).toMatchObject({ status: 200, body: 'null' });
    world.kernel.processes.signal('node-1/metrics', 'SIGKILL');
    expect(world.get(path)).toMatchObject({
      status: 503,
      body: expect.stringMatching(/^error trying to reach service: /),
    });
    world.delete('/apis/discovery.k8s.io/v1/namespaces/kube-system/endpointslices/metrics-1');
    world.patch('/api/v1/namespaces/kube-system/services/metrics', { spec: { type: 'NodePort' } });
    world.run(31);
    expect(condition(world)).toMatchObject({ message: 'no endpoints available for service "metrics"' });
    for (const [spec, message] of [
      [{ ports: [{ port: 444 }] }, 'no service port 443 found for service "metrics"'],
      [{ type: 'ExternalName', externalName: 'a.invalid' }, 'unsupported service type "ExternalName"'],
    ] as const) {
      world.patch('/api/v1/namespaces/kube-system/services/metrics', { spec });
      world.run(2);
      expect(condition(world)).toMatchObject({ reason: 'FailedDiscoveryCheck', message });
    }
  });
});
