/** Rules that are updated step by step, or shared between nodes, equal those that are generated from scratch. */
import { describe, expect, it } from 'vitest';
import type { EndpointSlice, Service } from '../../../../src/sim/k8s/api/types.ts';
import { contentOf, fullTransaction, partialTransaction } from '../../../../src/sim/k8s/proxy/nft-table.ts';
import {
  localhostNodePorts,
  nodePortAddresses,
  type ProxyNodeConfig,
} from '../../../../src/sim/k8s/proxy/node-config.ts';
import { restoreText } from '../../../../src/sim/k8s/proxy/restore-text.ts';
import {
  deleteService,
  deleteSlice,
  generateRules,
  newRuleSet,
  putService,
  putSlice,
  type RuleSet,
  reconfigure,
  tablesOf,
  updateRules,
} from '../../../../src/sim/k8s/proxy/rules.ts';
import { configOf } from './oracle.ts';
import { OWN_CASES } from './own-cases.ts';
import { service, slice } from './proxy-world.ts';

const CONFIG = configOf(OWN_CASES[0]!.node);
const LOCAL = '10.244.1.2';
const REMOTE = '10.244.2.2';
const http = (fields = {}) => ({ name: 'http', port: 80, protocol: 'TCP', ...fields });
const web = (spec: Partial<Service['spec']> = {}): Service => ({
  ...service('web', '10.96.0.50', spec),
  status: { loadBalancer: { ingress: spec.type === 'LoadBalancer' ? [{ ip: '198.51.100.240' }] : [] } },
});
const secondSlice = (ip: string) => slice('web', [ip], { metadata: { ...slice('web', []).metadata, name: 'web-y' } });
const ownChains = (chains: Iterable<string>) =>
  [...chains].flatMap((chain) => /^KUBE-(SVC|SVL|SEP|EXT|FW)-/.exec(chain)?.[1] ?? []);

function synced(services: readonly Service[], slices: readonly EndpointSlice[], config = CONFIG): RuleSet {
  const set = newRuleSet(config);
  for (const each of services) putService(set, each);
  for (const each of slices) putSlice(set, each);
  updateRules(set);
  contentOf(set);
  return set;
}

const textsOf = (set: RuleSet) => [restoreText(tablesOf(set)), fullTransaction(contentOf(set), set.config, [], [])];

/** Works on copies, so that no cached rule is used. */
function textsFromScratch({ services, slices, config }: RuleSet) {
  const all = [...slices.values()].flatMap((named) => [...named.values()]);
  return textsOf(synced(structuredClone([...services.values()]), structuredClone(all), config));
}

describe('after a change, the rules equal those from scratch', () => {
  const ADMIN = http({ name: 'admin', port: 81 });
  const BALANCED = { type: 'LoadBalancer', externalTrafficPolicy: 'Local', healthCheckNodePort: 31000 };
  // biome-ignore format: one line for each case
  it.each([
    ['a node port is added', {}, { ports: [http({ nodePort: 30080 })] }],
    ['a node port changes', { ports: [http({ nodePort: 30080 })] }, { ports: [http({ nodePort: 30081 })] }],
    ['the second external IP changes', { externalIPs: ['198.51.100.4', '198.51.100.5'] }, { externalIPs: ['198.51.100.4', '198.51.100.6'] }],
    ['a port is added', {}, { ports: [http(), ADMIN] }],
    ['a port without endpoints changes', { ports: [http(), ADMIN] }, { ports: [http(), { ...ADMIN, port: 82 }] }],
    ['the health check port changes', BALANCED, { ...BALANCED, healthCheckNodePort: 31001 }],
    ['a source range changes', { ...BALANCED, loadBalancerSourceRanges: ['10.0.0.0/8'] }, { ...BALANCED, loadBalancerSourceRanges: ['11.0.0.0/8'] }],
    ['session affinity is turned on', {}, { sessionAffinity: 'ClientIP' }],
    ['the Service becomes headless', {}, { clusterIP: 'None' }],
  ])('when %s, and back', (_title, before, after) => {
    const set = synced([service('cache', '10.96.0.49'), web(before), service('www', '10.96.0.51')], [slice('web', [LOCAL, REMOTE])]);
    for (const spec of [after, before]) {
      putService(set, web(spec));
      updateRules(set);
      expect(textsOf(set)).toEqual(textsFromScratch(set));
    }
  });

  it('when slices come, change and go', () => {
    const set = synced([web()], [slice('web', [LOCAL])]);
    const steps = [
      [putSlice, secondSlice(REMOTE), 2],
      [putSlice, secondSlice('10.244.2.3'), 2],
      [deleteSlice, secondSlice(REMOTE), 1],
      [deleteSlice, slice('web', []), 0],
    ] as const;
    for (const [change, object, endpoints] of steps) {
      change(set, object);
      updateRules(set);
      expect(set.endpointCount).toBe(endpoints);
      expect(textsOf(set)).toEqual(textsFromScratch(set));
    }
    expect(set.slices.size).toBe(0);
  });

  const hinted = () =>
    slice('web', [], {
      endpoints: [
        { addresses: ['10.244.3.2'], conditions: { ready: false } },
        ...[LOCAL, REMOTE].map((ip, i) => ({ addresses: [ip], hints: { forZones: [{ name: `zone-${i}` }] } })),
      ],
    });
  const bridge = (name: string) => ({ localDetector: { kind: 'bridge', interface: name } as const });
  const prefix = (name: string) => ({ localDetector: { kind: 'interfaceNamePrefix', prefix: name } as const });
  // biome-ignore format: one line for each case
  it.each<[Partial<ProxyNodeConfig>, Partial<ProxyNodeConfig>, Partial<Service['spec']>, EndpointSlice[]]>([
    [{}, { nodeName: 'node-2' }, { internalTrafficPolicy: 'Local' }, []],
    [{}, { nodeName: 'node-2' }, BALANCED, []],
    [{ zone: 'zone-0' }, { zone: 'zone-1' }, {}, [hinted(), { ...secondSlice(LOCAL), endpoints: [] }]],
    [{}, { nodeIP: '10.0.0.1' }, { type: 'LoadBalancer', loadBalancerSourceRanges: ['10.0.0.0/8', '11.0.0.0/8'] }, []],
    [{}, { localDetector: { kind: 'cidr', cidr: '10.244.1.0/24' } }, {}, []],
    [bridge('a'), bridge('b'), {}, []],
    [prefix('a'), prefix('b'), {}, []],
    [{}, { masqueradeMark: '0x1' }, {}, []],
  ])('when the node changes from %j to %j, for the Service %j', (before, after, spec, slices) => {
    const set = synced([web(spec)], [slice('web', [LOCAL, REMOTE]), ...slices], { ...CONFIG, ...before });
    const [old] = textsOf(set);
    reconfigure(set, { ...CONFIG, ...after });
    updateRules(set);
    expect(textsOf(set)[0]).not.toBe(old);
    expect(textsOf(set)).toEqual(textsFromScratch(set));
  });
});

describe('a partial sync', () => {
  it('writes only the chains that change', () => {
    const sticky = { sessionAffinity: 'ClientIP' };
    const set = synced(
      [web(sticky), service('db', '10.96.0.51', sticky)],
      [slice('web', [LOCAL, REMOTE]), slice('db', [LOCAL])],
    );
    const old = contentOf(set);
    putSlice(set, slice('web', [LOCAL, '10.244.2.3']));
    const { nat, deletedNat } = updateRules(set);
    expect([ownChains(nat.keys()), ownChains(deletedNat)]).toEqual([['SVC', 'SEP'], ['SEP']]);
    const commands = partialTransaction(old, contentOf(set), 'IPv4').matchAll(
      /^(\w+ (?:chain|set|element)) ip kube-proxy \S+?(?:__([\d.]+)\S*)?\s/gm,
    );
    expect([...commands].map(([, command, ip = 'service']) => `${command} ${ip}`)).toEqual([
      'add chain service',
      'flush chain service',
      'add chain 10.244.2.3',
      'flush chain 10.244.2.3',
      'add set 10.244.2.3',
      `flush chain ${REMOTE}`,
      `delete set ${REMOTE}`,
    ]);
  });

  it('has nothing to do for objects that are known already, unknown or not its own', () => {
    const [known, endpoints] = [web(), slice('web', [LOCAL])];
    const set = synced([known], [endpoints]);
    const unlabelled = slice('web', [REMOTE], { metadata: { name: 'web-x' } });
    putService(set, known);
    deleteService(set, service('db', '10.96.0.51'));
    for (const each of [endpoints, unlabelled, slice('web', ['fd00::1'], { addressType: 'IPv6' })]) putSlice(set, each);
    for (const each of [unlabelled, secondSlice(REMOTE), slice('db', [])]) deleteSlice(set, each);
    expect([...set.pending]).toEqual([]);
  });
});

it('Services are written in the order of their names, however they arrive', () => {
  const names = ['d', 'b', 'e', 'a', 'c'];
  const set = synced(
    names.map((name, i) => service(name, `10.96.0.${i + 1}`)),
    [],
  );
  deleteService(set, service('b', ''));
  updateRules(set);
  for (const text of textsOf(set)) expect(text.match(/(?<=default\/)\w(?=:http)/g)).toEqual(['a', 'c', 'd', 'e']);
});

it('externalTrafficPolicy Local has no shortcut for pods if their traffic cannot be recognized', () => {
  const spec = { type: 'LoadBalancer', externalTrafficPolicy: 'Local' };
  for (const text of textsOf(
    synced([web(spec)], [slice('web', [LOCAL])], { ...CONFIG, localDetector: { kind: 'none' } }),
  )) {
    expect(text).toMatch(/masquerade local traffic/i);
    expect(text).not.toContain('pod traffic');
  }
});

// biome-ignore format: one line for each case
it.each([
  ['no endpoints', { type: 'LoadBalancer', loadBalancerSourceRanges: ['10.0.0.0/8'], ports: [http({ nodePort: 30080 })] }, [], [], ['firewall']],
  ['source ranges, but no load balancer', { loadBalancerSourceRanges: ['10.0.0.0/8'] }, [LOCAL], ['SVC', 'SEP'], ['service']],
  ['a load balancer', { type: 'LoadBalancer' }, [LOCAL], ['EXT', 'SVC', 'SEP'], ['external', 'service']],
  ['policy Local and a local endpoint', { type: 'LoadBalancer', externalTrafficPolicy: 'Local' }, [LOCAL], ['EXT', 'SVC', 'SVL', 'SEP'], ['external', 'service', 'local']],
  ['policy Local and a remote endpoint', { type: 'LoadBalancer', externalTrafficPolicy: 'Local' }, [REMOTE], ['EXT', 'SVC', 'SEP'], ['external', 'service']],
  ['internal policy Local and a remote endpoint', { internalTrafficPolicy: 'Local' }, [REMOTE], [], []],
])('a Service with %s has only the chains that it needs, and jumps to no others', (_title, spec, ips, inIptables, inNft) => {
  const set = synced([web(spec)], [slice('web', ips)]);
  const [iptables = '', nft = ''] = textsOf(set);
  const { nat } = tablesOf(set);
  const { chains } = contentOf(set);
  expect(ownChains(nat.keys())).toEqual(inIptables);
  expect([...chains.keys()].map((chain) => chain.split('-')[0])).toEqual(inNft);
  expect(iptables.match(/(?<=-j )KUBE-\w+-\w{16}/g)?.filter((chain) => !nat.has(chain)) ?? []).toEqual([]);
  expect(nft.match(/(?<=goto )\S+\/http/g)?.filter((chain) => !chains.has(chain)) ?? []).toEqual([]);
});

it('a node that is in one of several source ranges may reach the load balancer', () => {
  const spec = { type: 'LoadBalancer', loadBalancerSourceRanges: ['10.0.0.0/8', '192.168.56.0/24'] };
  const [iptables, nft] = textsOf(synced([web(spec)], [slice('web', [LOCAL])]));
  expect(iptables).toContain('-s 198.51.100.240 -j KUBE-EXT-');
  expect(nft).toContain('192.168.56.0/24 , 198.51.100.240 } drop');
});

it.each([
  [{ nfacct: false }, 1],
  [{ localhostNodePorts: false }, 1],
  [{}, 2],
])('a node port has a rule that counts packets from localhost, unless %j', (settings, count) => {
  const { nat } = generateRules([web({ ports: [http({ nodePort: 30080 })] })], [slice('web', [LOCAL])], {
    ...CONFIG,
    ...settings,
  });
  expect(nat.get('KUBE-NODEPORTS')).toHaveLength(count);
});

// biome-ignore format: one line for each case
it.each([
  ['IPv4', ['192.168.56.0/24'], ['192.168.56.21'], false],
  ['IPv4', ['192.168.56.0/24', '127.0.0.1/32'], ['192.168.56.21', '127.0.0.1'], true],
  ['IPv4', ['64.0.0.0/2'], ['127.0.0.1'], true],
  ['IPv4', ['192.168.56.0/24', '0.0.0.0/0'], 'all', true],
  ['IPv4', ['fd00::/8'], 'all', true],
  ['IPv6', ['192.168.56.0/24'], 'all', false],
  ['IPv6', ['fd00::/8', '::1/128', '0.0.0.0/0'], ['fd00::21'], false],
] as const)('%s node ports with nodePortAddresses %j are open on %j', (ipFamily, ranges, addresses, onLocalhost) => {
  const config = { ...CONFIG, ipFamily, nodePortAddresses: ranges, localIPs: [...CONFIG.localIPs, '::1', 'fd00::21'] };
  expect([nodePortAddresses(config), localhostNodePorts(config)]).toEqual([addresses, onLocalhost]);
});
