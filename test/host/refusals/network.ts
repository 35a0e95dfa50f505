/** Services, endpoints and network policies that the API server refuses or warns about. */
import { create, differs, many, namespace, says, type Table, update } from '../admission/requests.ts';

const service = (spec: object, annotations: object = {}, name = 'a') =>
  create('network:services', name, { spec: { ports: [{ port: 80 }], ...spec } }, { annotations });
const slice = (fields: object) => create('network:endpointslices', 'a', { addressType: 'IPv4', ...fields });
const path = (text: string, pathType: string) => ({ path: text, pathType, backend: BACKEND });
const BACKEND = { service: { name: 'a', port: { number: 80 } } };
const block = (cidr: string) => ({ ipBlock: { cidr } });
const ADDRESS = { addresses: ['192.0.2.1'] };
const HINTS = 'service.kubernetes.io/topology-aware-hints';
const EXTERNAL = { type: 'ExternalName', externalName: 'example.com' };

export const NETWORK: Table = {
  'a Service': [
    ...namespace('network'),
    says('must match annotations', service({}, { [HINTS]: 'auto', 'service.kubernetes.io/topology-mode': 'a' })),
    says(
      'may only be used',
      service({}, { 'service.beta.kubernetes.io/load-balancer-source-ranges': 'a, 192.0.2.0/24' }),
    ),
    says("'None' for NodePort", service({ type: 'NodePort', clusterIP: 'None' })),
    says(
      'less than 86400',
      service({ sessionAffinity: 'ClientIP', sessionAffinityConfig: { clientIP: { timeoutSeconds: 86_401 } } }),
    ),
    says('first and only', service({ clusterIP: 'None', clusterIPs: ['None', '10.96.7.7'] })),
    says('expected an IPv6', service({ clusterIP: '10.96.7.7', ipFamilies: ['IPv6'] })),
    says('ipFamilies: Forbidden', service({ ...EXTERNAL, ipFamilies: ['IPv4'] })),
    says(
      'nodePort: Duplicate',
      service({ type: 'NodePort', ports: many(2, (i) => ({ name: `p${i}`, port: 80, nodePort: 30_007 })) }),
    ),
    says('unspecified', service({ externalIPs: ['0.0.0.0', '224.0.0.1'] })),
    says(
      'externalIPs is ignored',
      service({ ...EXTERNAL, externalIPs: ['192.0.2.1'] }, { [HINTS]: 'auto' }, 'external'),
    ),
    differs(
      'the warning is newer than 1.34',
      says('"PreferClose" is deprecated', service({ trafficDistribution: 'PreferClose' }, {}, 'close')),
    ),
  ],
  'an update of a Service': [
    service(
      {
        type: 'LoadBalancer',
        clusterIP: '10.96.7.8',
        externalTrafficPolicy: 'Local',
        healthCheckNodePort: 30_009,
        ports: [{ port: 80, nodePort: 30_008 }],
      },
      {},
      'balanced',
    ),
    says('"healthCheckNodePort":30009', update('network:services/balanced', { 'spec.healthCheckNodePort': undefined })),
    says(
      'nodePort: Forbidden',
      update('network:services/balanced', { 'spec.type': 'ClusterIP', 'spec.ports.0.nodePort': 30_010 }),
    ),
    says('ipFamilies[0]', update('network:services/balanced', { 'spec.ipFamilies': ['IPv6'] })),
    says("'None' for LoadBalancer", update('network:services/balanced', { 'spec.clusterIP': 'None' })),
    says(
      'not an IP address',
      update('network:services/balanced/status', {
        'status.loadBalancer.ingress.0': { ip: '192.0.2.1', ipMode: 'a', hostname: '192.0.2.1' },
      }),
    ),
  ],
  'an EndpointSlice': [
    says('Too many: 1001', slice({ endpoints: many(1001, () => ADDRESS) })),
    says('Too many: 20001', slice({ ports: many(20_001, () => ({})) })),
    says('Too many: 101', slice({ endpoints: [{ addresses: many(101, () => '192.0.2.1') }] })),
    says('Too many: 9', slice({ endpoints: [{ ...ADDRESS, hints: { forZones: many(9, () => ({ name: 'a' })) } }] })),
  ],
  'an Ingress or NetworkPolicy': [
    says('no more than 253', create('network:ingresses', 'a', { spec: { rules: [{ host: `*.${'a'.repeat(252)}` }] } })),
    says('wildcard', create('network:ingresses', 'a', { spec: { rules: [{}], tls: [{ hosts: ['a.*'] }] } })),
    says(
      "cannot end with '/..'",
      create('network:ingresses', 'a', {
        spec: {
          rules: [
            { host: '192.0.2.1', http: { paths: [path('//a/..', 'Exact'), path('a', 'ImplementationSpecific')] } },
          ],
        },
      }),
    ),
    says(
      'must match `ingressClassName`',
      create(
        'network:ingresses',
        'a',
        { spec: { ingressClassName: 'a', defaultBackend: BACKEND } },
        { annotations: { 'kubernetes.io/ingress.class': 'b' } },
      ),
    ),
    says(
      'strict subset',
      create('network:networkpolicies', 'a', {
        spec: {
          ingress: [
            { ports: [{ port: 2, endPort: 1 }], from: [{ ipBlock: { cidr: '10.0.0.0/8', except: ['10.0.0.0/8'] } }] },
          ],
        },
      }),
    ),
    says(
      'bits set beyond',
      create('network:networkpolicies', 'a', {
        spec: {
          ingress: [{ from: ['010.0.0.0/8', '::ffff:10.0.0.0/104', '10.0.0.1/8', '2001:db8::/032'].map(block) }],
        },
      }),
    ),
  ],
};
