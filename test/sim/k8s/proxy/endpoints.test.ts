/** Which addresses of a Service kube-proxy serves, and which endpoints it sends their traffic to. */
import { describe, expect, it } from 'vitest';
import type { EndpointSlice, Service } from '../../../../src/sim/k8s/api/types.ts';
import { categorizeEndpoints, endpointsByPort, serviceOfSlice } from '../../../../src/sim/k8s/proxy/endpoints.ts';
import {
  externallyAccessible,
  type IpFamily,
  rangeText,
  servicePorts,
} from '../../../../src/sim/k8s/proxy/service-port.ts';
import { service, slice } from './proxy-world.ts';

const V4 = '10.96.0.50';
const V6 = 'fd00:96::50';
const NODE_PORT = { type: 'NodePort', ports: [{ name: 'http', port: 80, nodePort: 30080 }] };
const portOf = (spec: Partial<Service['spec']>, family: IpFamily = 'IPv4', status: Service['status'] = {}) =>
  servicePorts({ ...service('web', V4, spec), status }, family)[0];

describe('a port of a Service', () => {
  // biome-ignore format: one line for each case
  it.each([
    [{}, [V4, undefined]],
    [{ clusterIP: V6 }, [undefined, V6]],
    [{ ipFamilies: ['IPv4'], clusterIPs: [V4] }, [V4, undefined]],
    [{ ipFamilies: ['IPv6', 'IPv4'], clusterIP: V6, clusterIPs: [V6, V4] }, [V4, V6]],
    [{ ipFamilies: ['IPv4', 'IPv6'] }, [V4, undefined]],
    [{ type: 'ExternalName' }, [undefined, undefined]],
    [{ clusterIP: 'None', ipFamilies: ['IPv4'], clusterIPs: ['None'] }, [undefined, undefined]],
  ])('has a cluster IP for each of its families: %j', (spec, expected) => {
    expect([portOf(spec)?.clusterIP, portOf(spec, 'IPv6')?.clusterIP]).toEqual(expected);
  });

  it.each([
    ['IPv4', '198.51.100.4', '203.0.113.0/24'],
    ['IPv6', '2001:db8::4', '2001:db8::/32'],
  ] as const)('uses only the valid %s addresses and ranges', (family, address, range) => {
    const addresses = ['198.51.100.4', '2001:db8::4', 'nonsense'];
    const spec = {
      ipFamilies: ['IPv4', 'IPv6'],
      clusterIPs: [V4, V6],
      externalIPs: addresses,
      loadBalancerSourceRanges: [' 203.0.113.0/24', '2001:db8::/32', 'nonsense'],
    };
    const ingress = [{ hostname: 'shop.test' }, ...addresses.map((ip) => ({ ip, ipMode: 'VIP' }))];
    const port = portOf(spec, family, { loadBalancer: { ingress } });
    expect(port).toMatchObject({ externalIPs: [address], loadBalancerVIPs: [address] });
    expect(port?.sourceRanges.map(rangeText)).toEqual([range]);
  });

  it('allows all sources if one range does', () => {
    expect(portOf({ loadBalancerSourceRanges: ['203.0.113.0/24', '0.0.0.0/0'] })?.sourceRanges).toEqual([]);
  });

  it.each([
    [{}, false, 0],
    [{ externalIPs: ['198.51.100.4'] }, true, 0],
    [{ type: 'NodePort' }, true, 0],
    [{ type: 'LoadBalancer' }, true, 31000],
    [{ type: 'LoadBalancer', externalTrafficPolicy: 'Cluster' }, false, 0],
  ])(
    'has externalTrafficPolicy Local only if it is exposed, and a health check only for a load balancer: %j',
    (spec, externalPolicyLocal, healthCheckNodePort) => {
      expect(portOf({ externalTrafficPolicy: 'Local', healthCheckNodePort: 31000, ...spec })).toMatchObject({
        externalPolicyLocal,
        healthCheckNodePort,
      });
    },
  );

  it('is reachable from outside by a load balancer without a node port', () => {
    const loadBalancer = { ingress: [{ ip: '198.51.100.4' }] };
    expect(externallyAccessible(portOf({ type: 'LoadBalancer' }, 'IPv4', { loadBalancer })!)).toBe(true);
    expect(externallyAccessible(portOf({ type: 'LoadBalancer' })!)).toBe(false);
  });

  it('is a TCP port with the name of its Service, unless it says otherwise', () => {
    expect(portOf({ ports: [{ port: 80 }] })).toMatchObject({
      key: 'default/web:/TCP',
      name: 'default/web',
      protocol: 'tcp',
    });
  });
});

describe('the endpoints of a port', () => {
  const namesOf = (...slices: EndpointSlice[]) =>
    Object.fromEntries(
      [...endpointsByPort('web', slices, 'IPv4')].map(([key, endpoints]) => [key, endpoints.map(({ name }) => name)]),
    );

  it('come from all slices of its family, sorted, and each only once', () => {
    const slices = [
      slice('web', ['10.244.1.3', '10.244.1.2']),
      slice('web', ['10.244.1.1', '10.244.1.2']),
      slice('web', ['fd00::1'], { addressType: 'IPv6' }),
    ];
    expect(namesOf(...slices)).toEqual({ 'web:http/TCP': ['10.244.1.1:8080', '10.244.1.2:8080', '10.244.1.3:8080'] });
  });

  it('need a port number and a valid first address', () => {
    const ports = [{ name: 'all' }, { name: 'zero', port: 0 }, { name: 'dns', port: 53, protocol: 'UDP' }];
    const endpoints = [{ addresses: [] }, { addresses: ['nonsense'] }, { addresses: ['10.244.1.2', '10.244.1.3'] }];
    expect(namesOf(slice('web', [], { ports, endpoints }), slice('web', []))).toEqual({
      'web:dns/UDP': ['10.244.1.2:53'],
    });
  });

  it.each([
    [true, false],
    [false, true],
  ])('prefer the copy of an address that is not terminating: %s, %s', (...flags) => {
    const slices = flags.map((terminating) =>
      slice('web', [], { endpoints: [{ addresses: ['10.244.1.2'], conditions: { terminating } }] }),
    );
    expect(endpointsByPort('web', slices, 'IPv4').get('web:http/TCP')).toMatchObject([{ terminating: false }]);
  });

  it.each([{}, { 'kubernetes.io/service-name': '' }])('do not come from a slice with the labels %j', (labels) => {
    expect(serviceOfSlice(slice('web', [], { metadata: { name: 'web-x', labels } }))).toBeUndefined();
  });
});

describe('the node node-1 in the east', () => {
  const UNREADY = { conditions: { ready: false } };
  const DRAINING = { conditions: { ready: false, serving: true, terminating: true } };
  const STOPPED = { conditions: { ready: false, serving: false, terminating: true } };
  const zone = (name: string) => ({ hints: { forZones: [{ name }] } });
  const host = (name: string, more = {}) => ({ hints: { forNodes: [{ name }], ...more } });
  const CLUSTER = {};
  const INTERNAL = { internalTrafficPolicy: 'Local' };
  const EXTERNAL = { ...NODE_PORT, externalTrafficPolicy: 'Local' };

  // The endpoints 1 and 2 are on this node, 3 is on another. The last column lists those for Cluster | for Local | for either.
  // biome-ignore format: one line for each case
  it.each([
    ['uses ready endpoints before terminating ones', CLUSTER, [DRAINING, UNREADY, {}], true, '3||3'],
    ['falls back to terminating ones that serve', CLUSTER, [DRAINING, UNREADY, STOPPED], true, '1||1'],
    ['has none if none serves', CLUSTER, [STOPPED, UNREADY, STOPPED], false, '||'],
    ['keeps internal traffic on ready local endpoints', INTERNAL, [{}, DRAINING, {}], true, '|1|1'],
    ['falls back to terminating local ones', INTERNAL, [DRAINING, STOPPED, UNREADY], true, '|1|1'],
    ['does not fall back to unready local ones', INTERNAL, [UNREADY, STOPPED, {}], true, '||'],
    ['knows of a terminating endpoint elsewhere', INTERNAL, [UNREADY, UNREADY, DRAINING], true, '||'],
    ['knows that no endpoint anywhere serves', INTERNAL, [UNREADY, STOPPED, UNREADY], false, '||'],
    ['needs remote endpoints for a node port in spite of the internal policy', { ...NODE_PORT, ...INTERNAL }, [{}, UNREADY, {}], true, '13|1|13'],
    ['needs a terminating local endpoint beside a ready remote one', EXTERNAL, [DRAINING, UNREADY, {}], true, '3|1|13'],
    ['needs a local endpoint that is hinted elsewhere', EXTERNAL, [zone('west'), UNREADY, zone('east')], true, '3|1|13'],
    ['ignores that unready endpoints have no hints', CLUSTER, [zone('east'), UNREADY, zone('west')], true, '1||1'],
    ['ignores hints for other zones only', CLUSTER, [zone('west'), zone('north'), zone('west')], true, '123||123'],
    ['ignores zone hints if one endpoint has none', CLUSTER, [zone('east'), { hints: { forZones: [] } }, zone('west')], true, '123||123'],
    ['ignores hints when it falls back', CLUSTER, [{ ...DRAINING, ...zone('east') }, STOPPED, { ...DRAINING, ...zone('west') }], true, '13||13'],
    ['follows node hints', CLUSTER, [host('node-1'), host('node-2'), host('node-1')], true, '13||13'],
    ['ignores node hints if one endpoint has none', CLUSTER, [host('node-1'), {}, host('node-2')], true, '123||123'],
    ['uses zone hints if no node hint is for it', CLUSTER, [host('node-2', zone('east').hints), UNREADY, host('node-2', zone('west').hints)], true, '1||1'],
  ])('%s', (_title, spec, states, hasAny, expected) => {
    const endpoints = states.map((state, i) => ({ addresses: [`10.244.0.${i + 1}`], nodeName: i < 2 ? 'node-1' : 'node-2', ...state }));
    const port = portOf(spec)!;
    const all = endpointsByPort('default/web', [slice('web', [], { endpoints })], 'IPv4').get(port.key) ?? [];
    const { cluster, local, reachable, any } = categorizeEndpoints(all, port, { nodeName: 'node-1', zone: 'east' });
    const numbers = [cluster, local, reachable].map((chosen) => chosen.map(({ ip }) => ip.at(-1)).join(''));
    expect([any, numbers.join('|')]).toEqual([hasAny, expected]);
  });
});
