/** How a Service gets, keeps and releases its cluster IPs and node ports. */
import { describe, expect, it } from 'vitest';
import type { Service } from '../../../../src/sim/k8s/api/types.ts';
import { CORE, DRY, objectOf, verdict, worldWith } from './requests.ts';

const SERVICES = `${CORE}/services`;
const single = worldWith(['--service-cluster-ip-range=10.96.0.0/24']);
const dual = worldWith(['--service-cluster-ip-range=10.96.0.0/29,fd00::/120', '--service-node-port-range=30000-30002']);

const service = (name: string, spec: object) => ({
  metadata: { name },
  spec: { selector: { a: 'b' }, ports: [{ port: 80 }], ...spec },
});
const specOf = (answer: Parameters<typeof objectOf>[0]) => objectOf<Service>(answer).spec;

/** The answer to a create. The Service is deleted again. */
function tried(spec: object, world = single) {
  const answer = world.post(SERVICES, service('tried', spec));
  world.delete(`${SERVICES}/tried`);
  return answer;
}

describe('a cluster IP', () => {
  const OUTSIDE = 'the provided network does not match the current range';
  it.each([
    ['10.96.0.1', 'provided IP is already allocated'],
    ['10.96.0.0', OUTSIDE],
    ['10.96.0.255', OUTSIDE],
    ['10.96.1.2', OUTSIDE],
  ])('cannot be %s', (clusterIP, why) => {
    expect(verdict(tried({ clusterIP }))).toContain(`failed to allocate IP ${clusterIP}: ${why}`);
  });

  it('may be the last address of the range only in IPv6, which has no broadcast', () => {
    expect(specOf(tried({ clusterIP: '10.96.0.254' })).clusterIPs).toEqual(['10.96.0.254']);
    expect(specOf(tried({ clusterIP: 'fd00::ff' }, dual))).toMatchObject({
      clusterIPs: ['fd00::ff'],
      ipFamilies: ['IPv6'],
    });
  });

  it('is only checked against the range in a dry run', () => {
    expect(specOf(single.post(SERVICES, service('dry', {}), DRY)).clusterIP).toBe('10.96.0.0');
    expect(verdict(single.post(SERVICES, service('dry', { clusterIP: '10.96.0.1' }), DRY))).toBe('ok');
    expect(verdict(dual.post(SERVICES, service('dry', { clusterIP: 'fd01::1' }), DRY))).toContain(
      'The range of valid IPs is fd00::/120',
    );
  });

  it('is not chosen from the first 16 addresses, which are kept for Services that name theirs', () => {
    const last = Array.from({ length: 20 }, () => Number(specOf(tried({})).clusterIP?.split('.')[3]));
    expect(last.filter((octet) => octet < 16 || octet > 254)).toEqual([]);
  });

  it('is not given to a headless Service, and is released by a change to ExternalName', () => {
    expect(specOf(tried({ clusterIP: 'None' })).clusterIPs).toEqual(['None']);
    single.post(SERVICES, service('external', { clusterIP: '10.96.0.9' }));
    expect(
      specOf(single.patch(`${SERVICES}/external`, { spec: { type: 'ExternalName', externalName: 'example.com' } }))
        .clusterIP,
    ).toBeUndefined();
    expect(verdict(tried({ clusterIP: '10.96.0.9' }))).toBe('ok');
  });

  it('is found as long as one is free', () => {
    const names = ['a', 'b', 'c', 'd', 'e'];
    const given = names.map((name) => specOf(dual.post(SERVICES, service(name, {}))).clusterIP);
    expect(given.sort()).toEqual([2, 3, 4, 5, 6].map((last) => `10.96.0.${last}`));
    expect(verdict(tried({}, dual))).toBe(
      '500 Internal error occurred: failed to allocate a serviceIP for Service "tried": range is full',
    );
    for (const name of names) dual.delete(`${SERVICES}/${name}`);
  });
});

describe('the IP families', () => {
  const [V4, V6, BOTH] = [['IPv4'], ['IPv6'], ['IPv4', 'IPv6']];
  const prefer = { ipFamilyPolicy: 'PreferDualStack' };
  it.each<[object, string[] | string, string[] | string]>([
    [{}, V4, V4],
    [prefer, V4, BOTH],
    [{ ipFamilyPolicy: 'RequireDualStack' }, 'this cluster is not configured for dual-stack services', BOTH],
    [{ ipFamilies: V6 }, 'spec.ipFamilies[0]: Invalid value: "IPv6": not configured on this cluster', V6],
    [{ ...prefer, ipFamilies: V6 }, 'not configured on this cluster', ['IPv6', 'IPv4']],
    [{ clusterIP: 'fd00::5' }, 'IPv6 is not configured on this cluster', V6],
    [{ ipFamilies: BOTH }, 'when multiple IP families are specified', 'when multiple IP families are specified'],
    [{ clusterIP: '10.96.0.5', clusterIPs: ['10.96.0.5', 'fd00::5'] }, 'when multiple cluster IPs are specified', 'when multiple cluster IPs are specified'],
    [{ clusterIP: 'None' }, V4, V4],
    [{ clusterIP: 'None', selector: {} }, BOTH, BOTH],
  ])('of %j in a cluster with one family and in one with two', (spec, ...expected) => {
    const found = [single, dual].map((world) => tried(spec, world)).map((answer) => (answer.status === 201 ? specOf(answer).ipFamilies : verdict(answer)));
    expect(found).toEqual(expected.map((each) => (typeof each === 'string' ? expect.stringContaining(each) : each)));
  }); // biome-ignore format: a table

  it('grow and shrink with the policy, and the first address stays', () => {
    const patch = (spec: object) => dual.patch(`${SERVICES}/growing`, { spec });
    dual.post(SERVICES, service('growing', { clusterIP: '10.96.0.3' }));
    const { clusterIPs = [] } = specOf(patch(prefer));
    expect(clusterIPs).toEqual(['10.96.0.3', expect.stringMatching(/^fd00::/)]);
    expect(specOf(patch({ sessionAffinity: 'ClientIP' })).clusterIPs).toEqual(clusterIPs);
    expect(verdict(patch({ clusterIPs: ['10.96.0.3'] }))).toContain(
      "must be 'SingleStack' to release the secondary cluster IP",
    );
    expect(verdict(patch({ ipFamilies: V4 }))).toContain("must be 'SingleStack' to release the secondary IP family");
    expect(specOf(patch({ ipFamilyPolicy: 'SingleStack' }))).toMatchObject({
      clusterIPs: ['10.96.0.3'],
      ipFamilies: V4,
    });
    expect(verdict(tried({ clusterIP: clusterIPs[1] }, dual))).toBe('ok');
  });
});

describe('a node port', () => {
  const TAKEN = 'provided port is already allocated';
  const ports = (...each: object[]) => ({
    type: 'NodePort',
    ports: each.map((port, i) => ({ name: `p${i}`, port: 80 + i, ...port })),
  });
  const nodePorts = (answer: Parameters<typeof specOf>[0]) => specOf(answer).ports?.map(({ nodePort }) => nodePort);
  const isFree = (nodePort: number | undefined) => verdict(tried(ports({ nodePort }))) === 'ok';

  it('must be in the range, with both ends', () => {
    expect([29_999, 30_000, 32_767, 32_768].map(isFree)).toEqual([false, true, true, false]);
    expect(verdict(tried(ports({ nodePort: 80 })))).toBe(
      '422 spec.ports[0].nodePort: Invalid value: 80: provided port is not in the valid range. The range of valid ports is 30000-32767',
    );
  });

  it('is shared by the TCP and the UDP port of the same number, and by no other', () => {
    const udp = { port: 80, protocol: 'UDP' };
    expect(new Set(nodePorts(tried(ports({}, udp)))).size).toBe(1);
    expect(nodePorts(tried(ports({}, { ...udp, nodePort: 30_005 })))).toEqual([30_005, 30_005]);
    expect(nodePorts(tried(ports({ nodePort: 30_005 }, { ...udp, nodePort: 30_005 })))).toEqual([30_005, 30_005]);
    expect(verdict(tried(ports({ nodePort: 30_005 }, { protocol: 'UDP', nodePort: 30_005 })))).toContain(TAKEN);
    expect(nodePorts(tried(ports({}, {}, {}), dual))?.sort()).toEqual([30_000, 30_001, 30_002]);
  });

  it('is released when the Service takes another one or needs none', () => {
    const patch = (spec: object) => single.patch(`${SERVICES}/moving`, { spec });
    single.post(SERVICES, service('moving', ports({ nodePort: 30_001 }, { nodePort: 30_002 })));
    expect(nodePorts(patch(ports({ nodePort: 30_001 }, { nodePort: 30_003 })))).toEqual([30_001, 30_003]);
    expect([30_001, 30_002, 30_003].map(isFree)).toEqual([false, true, false]);
    expect(verdict(patch(ports({ nodePort: 30_001 }, { nodePort: 30_001 })))).toBe(
      '500 duplicate nodePort: {TCP 30001}',
    );
    expect(nodePorts(patch(ports({ nodePort: 30_001 }, { nodePort: 30_001, protocol: 'UDP' })))).toEqual([
      30_001, 30_001,
    ]);
    expect(nodePorts(patch({ type: 'ClusterIP' }))).toEqual([undefined, undefined]);
    expect([30_001, 30_003].map(isFree)).toEqual([true, true]);
  });

  it('is given to a LoadBalancer unless it asks for none, and never to a ClusterIP', () => {
    expect(nodePorts(tried({ type: 'LoadBalancer' }))).toEqual([expect.any(Number)]);
    expect(nodePorts(tried({ type: 'LoadBalancer', allocateLoadBalancerNodePorts: false }))).toEqual([undefined]);
    expect(verdict(tried({ ...ports({ nodePort: 80 }), type: 'LoadBalancer' }))).toContain('not in the valid range');
    expect(verdict(tried({ ...ports({ nodePort: 80 }), type: 'ClusterIP' }))).toContain(
      "may not be used when `type` is 'ClusterIP'",
    );
  });

  it('for health checks belongs to a LoadBalancer for as long as its traffic policy is Local', () => {
    const local = { ...ports({ nodePort: 30_010 }), type: 'LoadBalancer', externalTrafficPolicy: 'Local' };
    expect(verdict(tried({ ...local, healthCheckNodePort: 30_010 }))).toContain(
      `failed to allocate requested HealthCheck NodePort 30010: ${TAKEN}`,
    );
    expect(specOf(tried(local)).healthCheckNodePort).toBeGreaterThan(30_010);
    single.post(SERVICES, service('local', { ...local, healthCheckNodePort: 30_011 }));
    const patch = (spec: object) => specOf(single.patch(`${SERVICES}/local`, { spec })).healthCheckNodePort;
    expect([patch({ sessionAffinity: 'ClientIP' }), isFree(30_011)]).toEqual([30_011, false]);
    expect([patch({ externalTrafficPolicy: 'Cluster' }), isFree(30_011), isFree(30_010)]).toEqual([
      undefined,
      true,
      false,
    ]);
  });
});

it('a deleted ServiceCIDR stays while an address needs it, and for ten more seconds', () => {
  const ranges = '/apis/networking.k8s.io/v1/servicecidrs';
  single.post(ranges, { metadata: { name: 'extra' }, spec: { cidrs: ['10.200.0.0/24'] } });
  single.post(ranges, { metadata: { name: 'covered' }, spec: { cidrs: ['10.96.0.0/28'] } });
  single.run(1);
  expect(specOf(tried({})).clusterIP).toMatch(/^10\.96\./);
  expect(verdict(single.post(SERVICES, service('far', { clusterIP: '10.200.0.7' })))).toBe('ok');
  for (const name of ['extra', 'covered']) single.delete(`${ranges}/${name}`);
  single.run(8);
  expect(single.get(`${ranges}/covered`).status).toBe(200);
  single.run(4);
  expect(single.get(`${ranges}/covered`).status).toBe(404);
  expect(single.get(`${ranges}/extra`).body).toMatchObject({
    status: { conditions: [{ status: 'False', reason: 'Terminating' }] },
  });
  expect(verdict(tried({ clusterIP: '10.200.0.8' }))).toContain('does not match the current range');
  single.delete(`${SERVICES}/far`);
  single.run(11);
  expect(single.get(`${ranges}/extra`).status).toBe(404);
});

describe('a load balancer', () => {
  const balancer = (nodePort: number) => ({ type: 'LoadBalancer', ports: [{ port: 80, nodePort }] });

  it('holds the node port that it asks for', () => {
    objectOf(single.post(SERVICES, service('holder', balancer(30_080))));
    single.run(0.01);
    expect(verdict(tried(balancer(30_080)))).toContain('provided port is already allocated');
    single.delete(`${SERVICES}/holder`);
  });

  it('with two ports outside the range is told only of the first', () => {
    const ports = [1, 2].map((port) => ({ name: `p${port}`, port, nodePort: port }));
    expect(verdict(tried({ type: 'LoadBalancer', ports }))).toMatch(/^422 spec.ports\[0\].nodePort: .* 30000-32767$/);
  });
});
