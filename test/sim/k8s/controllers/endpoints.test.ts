import { describe, expect, it } from 'vitest';
import type { EndpointSlice, Endpoints, Service } from '../../../../src/sim/k8s/api/types.ts';
import { assignZones } from '../../../../src/sim/k8s/controllers/endpoints/topology-hints.ts';
import { createCluster, deployment, type TestCluster, template } from './cluster.ts';

function service(spec: object = {}, name = 'web'): object {
  const ports = [{ port: 80, targetPort: 8080 }];
  return { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { selector: { app: 'web' }, ports, ...spec } };
}
const slices = (c: TestCluster, name = 'web') =>
  c
    .list<EndpointSlice>('endpointslices')
    .filter((slice) => slice.metadata.labels?.['kubernetes.io/service-name'] === name);
const all = (c: TestCluster) => slices(c).flatMap((slice) => slice.endpoints ?? []);
const ready = (c: TestCluster) => all(c).filter((endpoint) => endpoint.conditions?.ready === true);
const endpoints = (c: TestCluster) => c.get<Endpoints>('endpoints/web')?.subsets ?? [];

describe('the endpoints of a Service', () => {
  it('start as an empty slice, then hold the ready pods, in EndpointSlices and Endpoints', () => {
    const c = createCluster({ zones: ['a', 'b'] });
    c.create(service());
    c.run(1);
    expect(slices(c)).toMatchObject([{ endpoints: null, ports: null, addressType: 'IPv4' }]);
    const [{ metadata: placeholder } = { metadata: { name: '' } }] = slices(c);
    c.create(deployment('web', 3));
    c.until(() => ready(c).length === 3);
    expect(slices(c)).toHaveLength(1);
    expect(slices(c)[0]?.metadata.name).toBe(placeholder.name);
    expect(slices(c)[0]?.ports).toEqual([{ name: '', protocol: 'TCP', port: 8080 }]);
    expect(all(c)[0]).toMatchObject({ conditions: { ready: true, serving: true, terminating: false } });
    expect(new Set(all(c).map((endpoint) => endpoint.zone))).toEqual(new Set(['a', 'b']));
    c.run(1);
    expect(endpoints(c)[0]?.addresses).toHaveLength(3);
    expect(c.get('endpoints/web')?.metadata.labels).toEqual({
      'endpoints.kubernetes.io/managed-by': 'endpoint-controller',
    });
    expect(c.writesIn(60)).toEqual([]);
  });

  it('keep a terminating pod as serving but not ready, in slices only', () => {
    const c = createCluster();
    c.create(service());
    c.create(deployment('web', 2));
    c.until(() => ready(c).length === 2);
    c.kubelet.stopSeconds = 20;
    c.patch('deployment/web', { spec: { replicas: 1 } });
    c.run(2);
    expect(all(c).map((endpoint) => endpoint.conditions)).toContainEqual({
      ready: false,
      serving: true,
      terminating: true,
    });
    expect(endpoints(c)[0]?.addresses).toHaveLength(1);
    c.until(() => all(c).length === 1);
  });

  it('exclude pods that are not ready, unless publishNotReadyAddresses is set', () => {
    const c = createCluster();
    c.create(service());
    c.create(service({ publishNotReadyAddresses: true, clusterIP: 'None' }, 'peers'));
    c.create(deployment('web', 1, {}, 'never-ready'));
    c.until(() => all(c).length === 1);
    c.run(1);
    expect(all(c)[0]?.conditions).toEqual({ ready: false, serving: false, terminating: false });
    expect(endpoints(c)).toMatchObject([{ notReadyAddresses: [{ nodeName: expect.any(String) }] }]);
    expect(slices(c, 'peers')[0]?.endpoints?.[0]?.conditions).toEqual({
      ready: true,
      serving: false,
      terminating: false,
    });
    expect(slices(c, 'peers')[0]?.metadata.labels).toHaveProperty('service.kubernetes.io/headless', '');
  });

  it('follow changes of readiness and selector', () => {
    const c = createCluster();
    c.create(service());
    c.create(deployment('web', 2));
    c.until(() => ready(c).length === 2);
    const [pod] = c.pods();
    c.setReady(`default/${pod?.metadata.name}`, false);
    c.until(() => ready(c).length === 1);
    c.patch('service/web', { spec: { selector: { app: 'nobody' } } });
    c.until(() => all(c).length === 0);
    expect(slices(c)).toHaveLength(1);
    c.run(1);
    expect(endpoints(c)).toEqual([]);
    expect(c.writesIn(30)).toEqual([]);
  });

  it('resolve named ports per pod, with separate slices for different numbers', () => {
    const c = createCluster();
    c.create(service({ ports: [{ port: 80, targetPort: 'http' }] }));
    for (const [name, containerPort] of [
      ['one', 8080],
      ['two', 9090],
    ] as const) {
      const containers = [{ name: 'main', image: 'x:1', ports: [{ name: 'http', containerPort }] }];
      c.create({ apiVersion: 'v1', kind: 'Pod', metadata: { name, labels: { app: 'web' } }, spec: { containers } });
    }
    c.until(() => ready(c).length === 2);
    expect(
      slices(c)
        .map((slice) => slice.ports?.[0]?.port)
        .sort(),
    ).toEqual([8080, 9090]);
  });

  it('fill slices of 100 and change as few as possible', () => {
    const c = createCluster({ nodes: 5 });
    c.create(service());
    c.create(deployment('web', 230));
    c.until(() => ready(c).length === 230);
    c.run(2);
    expect(
      slices(c)
        .map((slice) => slice.endpoints?.length ?? 0)
        .reduce((sum, n) => sum + n, 0),
    ).toBe(230);
    expect(slices(c).length).toBeLessThanOrEqual(4);
    const before = new Map(slices(c).map((slice) => [slice.metadata.name, slice.metadata]));
    const [pod] = c.pods();
    c.setReady(`default/${pod?.metadata.name}`, false);
    c.run(3);
    const changed = slices(c).filter((slice) => before.get(slice.metadata.name) !== slice.metadata);
    expect(changed).toHaveLength(1);
  });

  it('are mirrored into slices if managed manually', () => {
    const c = createCluster();
    c.create(service({ selector: undefined }));
    const subsets = [{ addresses: [{ ip: '192.0.2.7' }], ports: [{ port: 5432 }] }];
    c.create({ apiVersion: 'v1', kind: 'Endpoints', metadata: { name: 'web' }, subsets });
    c.until(() => all(c).length === 1);
    expect(slices(c)[0]?.metadata.labels?.['endpointslice.kubernetes.io/managed-by']).toBe(
      'endpointslicemirroring-controller.k8s.io',
    );
    expect(slices(c)[0]).toMatchObject({
      endpoints: [{ addresses: ['192.0.2.7'], conditions: { ready: true } }],
      ports: [{ name: '', port: 5432, protocol: 'TCP' }],
    });
    expect(c.writesIn(30)).toEqual([]);
    c.delete('endpoints/web');
    c.until(() => slices(c).length === 0);
  });

  it('are deleted with their Service; a LoadBalancer stays pending', () => {
    const c = createCluster();
    c.create(service({ type: 'LoadBalancer' }));
    c.create({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'p', labels: { app: 'web' } },
      spec: (template('web') as { spec: object }).spec,
    });
    c.until(() => ready(c).length === 1);
    expect(c.get('service/web')?.['status']).toEqual({ loadBalancer: {} });
    c.delete('service/web');
    c.until(() => slices(c).length === 0 && c.get('endpoints/web') === undefined);
  });
});

const pod = (name: string, ports: object[] = [], nodeName?: string) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { app: 'web' } },
  spec: { nodeName, containers: [{ name: 'main', image: 'x:1', ports }] },
});

describe('an Endpoints object', () => {
  it('lists a pod only under the named ports that it has, with their appProtocol', () => {
    const c = createCluster();
    const ports = [
      { name: 'http', port: 80, targetPort: 'http', appProtocol: 'kubernetes.io/h2c' },
      { name: 'admin', port: 81, targetPort: 'admin' },
    ];
    c.create(service({ ports }));
    const http = { name: 'http', containerPort: 8080 };
    c.create(pod('none'));
    c.create(pod('one', [http]));
    c.create(pod('both', [http, { name: 'admin', containerPort: 9090 }]));
    c.until(() => ready(c).length === 3);
    c.run(1);
    const lines = endpoints(c).map(
      ({ ports, addresses = [] }) =>
        `${ports?.map((port) => `${port.port} ${port.appProtocol}`)}: ${addresses.map(({ targetRef }) => targetRef?.name).sort()}`,
    );
    expect(lines.sort()).toEqual(['8080 kubernetes.io/h2c: both,one', '9090 undefined: both']);
  });

  it('keeps an edit until the Service changes', () => {
    const c = createCluster();
    c.create(service());
    c.run(1);
    c.patch('endpoints/web', { subsets: [{ addresses: [{ ip: '192.0.2.7' }], ports: [{ port: 1 }] }] });
    c.run(5);
    expect(endpoints(c)).toHaveLength(1);
    c.patch('service/web', { metadata: { labels: { tier: 'front' } } });
    c.run(1);
    expect(endpoints(c)).toEqual([]);
  });

  it('that is written by hand passes on its labels and annotations, and is deleted with its Service', () => {
    const c = createCluster();
    const labels = { 'service.kubernetes.io/headless': '' };
    const subsets = ['192.0.2.7', '192.0.2.8'].map((ip) => ({ addresses: [{ ip }], ports: [{ port: 5432 }] }));
    const metadata = { name: 'web', labels, annotations: { team: 'data' } };
    c.create({ apiVersion: 'v1', kind: 'Endpoints', metadata, subsets });
    c.run(2);
    c.create(service({ selector: undefined }));
    c.until(() => all(c).length === 2);
    expect(slices(c)).toMatchObject([{ metadata: { labels, annotations: { team: 'data' } } }]);
    expect(c.writesIn(10)).toEqual([]);
    c.patch('endpoints/web', { subsets: null });
    c.until(() => slices(c).length === 0);
    c.delete('service/web');
    c.until(() => c.get('endpoints/web') === undefined);
  });
});

describe('an EndpointSlice', () => {
  it('is replaced when another manager takes it over', () => {
    const c = createCluster();
    c.create(service());
    c.run(2);
    const labels = { 'endpointslice.kubernetes.io/managed-by': 'me' };
    c.patch(`endpointslice/${slices(c)[0]?.metadata.name}`, { metadata: { labels } });
    c.run(3);
    expect(slices(c)).toHaveLength(2);
  });

  it('has hints with topology-mode Auto while every zone can get its share', () => {
    const c = createCluster({ nodes: 2, zones: ['a', 'b'] });
    const [first = '', second = ''] = c.list('nodes').map(({ metadata }) => metadata.name);
    const hints = () =>
      all(c)
        .map(({ hints }) => JSON.stringify(hints?.['forZones']))
        .sort();
    c.create(service({ trafficDistribution: 'PreferSameNode' }));
    c.patch('service/web', { metadata: { annotations: { 'service.kubernetes.io/topology-mode': 'Auto' } } });
    c.create(pod('one', [], first));
    c.until(() => ready(c).length === 1);
    expect(all(c)[0]?.hints).toBeUndefined();
    c.create(pod('two', [], first));
    c.until(() => ready(c).length === 2);
    expect(hints()).toEqual(['[{"name":"a"}]', '[{"name":"b"}]']);
    for (const mode of ['Disabled', 'Auto']) {
      c.patch('service/web', { metadata: { annotations: { 'service.kubernetes.io/topology-mode': mode } } });
      c.run(2);
    }
    expect(c.events('service/web').join()).toContain('Topology Aware Hints has been disabled');
    c.patch(`node/${second}`, { metadata: { labels: { 'topology.kubernetes.io/zone': null } } });
    c.run(2);
    expect(hints()).toEqual([undefined, undefined]);
    expect(c.events('service/web')).toEqual(
      expect.arrayContaining([
        expect.stringContaining('Disabled Insufficient number of endpoints (1 endpoints, 2 zones), addressType: IPv4'),
        expect.stringContaining(
          'Normal TopologyAwareHintsEnabled Topology Aware Hints has been enabled, addressType: IPv4',
        ),
      ]),
    );
  });
});

describe('an update of a Service', () => {
  const nodePorts = (c: TestCluster) => c.get<Service>('service/web')?.spec.ports?.map(({ nodePort }) => nodePort);

  it('releases a node port that a load balancer no longer allocates', () => {
    const c = createCluster();
    c.create(service({ type: 'LoadBalancer', ports: [{ port: 80, nodePort: 30_080 }] }));
    c.patch('service/web', { spec: { allocateLoadBalancerNodePorts: false, ports: [{ port: 80 }] } });
    expect(nodePorts(c)).toEqual([undefined]);
    c.create(service({ type: 'NodePort', ports: [{ port: 80, nodePort: 30_080 }] }, 'other'));
  });

  it('gives TCP and UDP their own node ports', () => {
    const c = createCluster();
    c.create(
      service({ ports: ['TCP', 'UDP'].map((protocol) => ({ name: protocol.toLowerCase(), port: 53, protocol })) }),
    );
    c.patch('service/web', { spec: { type: 'NodePort' } });
    expect(new Set(nodePorts(c)).size).toBe(2);
  });

  it('clears the addresses of its load balancer with the type', () => {
    const c = createCluster();
    c.create(service({ type: 'LoadBalancer' }));
    c.patch('service/web', { status: { loadBalancer: { ingress: [{ ip: '192.0.2.9' }] } } }, 'status');
    expect(c.patch('service/web', { spec: { type: 'ClusterIP' } })['status']).toEqual({ loadBalancer: {} });
  });
});

describe('the IPAddress of a Service', () => {
  it('is created again within three minutes after it was deleted', () => {
    const c = createCluster();
    c.create(service({ clusterIP: '10.96.0.77' }));
    c.ask('DELETE', '/apis/networking.k8s.io/v1/ipaddresses/10.96.0.77');
    c.run(181);
    expect(c.ask('GET', '/apis/networking.k8s.io/v1/ipaddresses/10.96.0.77').status).toBe(200);
    expect(c.events('service/web')).toEqual([
      'Warning ClusterIPNotAllocated Cluster IP [IPv4]: 10.96.0.77 is not allocated; repairing',
    ]);
  });

  it('is replaced if it names another Service', () => {
    const c = createCluster();
    const all = '/apis/networking.k8s.io/v1/ipaddresses';
    c.create(service({ clusterIP: '10.96.0.77' }));
    c.ask('DELETE', `${all}/10.96.0.77`);
    const metadata = { name: '10.96.0.77', labels: { 'ipaddress.kubernetes.io/managed-by': 'ipallocator.k8s.io' } };
    const spec = { parentRef: { resource: 'services', namespace: 'default', name: 'gone' } };
    expect(c.ask('POST', all, { apiVersion: 'networking.k8s.io/v1', kind: 'IPAddress', metadata, spec }).status).toBe(
      201,
    );
    c.run(2 * 180 + 61);
    expect(c.ask('GET', `${all}/10.96.0.77`).body).toMatchObject({ spec: { parentRef: { name: 'web' } } });
  });
});

it.each([
  [
    ['a', 'a', 'b'],
    'Unable to allocate minimum required endpoints to each zone without exceeding overload threshold (3 endpoints, 2 zones)',
  ],
  [['a', ''], 'One or more endpoints do not have a zone specified'],
])('gives no hints to endpoints in the zones %j', (zones, problem) => {
  const endpoints = zones.map((zone) => ({ addresses: [], zone, conditions: { ready: true } }));
  expect(assignZones(endpoints, new Map(Object.entries({ a: 0.5, b: 0.5 })))).toBe(problem);
});
