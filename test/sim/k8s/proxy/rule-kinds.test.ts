/**
 * The exact text of each kind of rule, without outside cases. The expected rules are derived from the source of Kubernetes v1.36.2:
 * pkg/proxy/{iptables,nftables}/proxier.go and pkg/proxy/topology.go. nft-rules.test.ts compares a whole nftables table with default
 * settings, so only the other nftables rules are here.
 */
import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import type { EndpointSlice, Service } from '../../../../src/sim/k8s/api/types.ts';
import { contentOf, fullTransaction } from '../../../../src/sim/k8s/proxy/nft-table.ts';
import type { ProxyNodeConfig } from '../../../../src/sim/k8s/proxy/node-config.ts';
import { JUMPS, KUBELET_JUMPS } from '../../../../src/sim/k8s/proxy/restore-text.ts';
import { generateRules, newRuleSet, putService, putSlice } from '../../../../src/sim/k8s/proxy/rules.ts';
import { service, slice } from './proxy-world.ts';

const CONFIG: ProxyNodeConfig = {
  nodeName: 'node-1',
  zone: 'east',
  nodeIP: '192.168.56.21',
  localIPs: ['127.0.0.1', '192.168.56.21', '10.0.2.15'],
  ipFamily: 'IPv4',
  localDetector: { kind: 'cidr', cidr: '10.244.0.0/16' },
  masqueradeAll: false,
  masqueradeMark: '0x000200',
  randomFully: false,
  nfacct: false,
  localhostNodePorts: false,
  nodePortAddresses: [],
  conntrackTCPBeLiberal: false,
};
const NAME = 'default/web:http';
const CLUSTER_IP = '10.96.0.50';
const EXTERNAL_IP = '198.51.100.4';
const BALANCER = '198.51.100.240';
const LOCAL = '10.244.1.2';
const REMOTE = '10.244.2.2';
const BOTH = slice('web', [LOCAL, REMOTE]);
const SVC = `KUBE-SVC-${hash(`${NAME}tcp`)}`;
const SVL = `KUBE-SVL-${hash(`${NAME}tcp`)}`;
const EXT = `KUBE-EXT-${hash(`${NAME}tcp`)}`;
const FW = `KUBE-FW-${hash(`${NAME}tcp`)}`;
const NFT_PORT = `${hash('default/web/tcp/http').slice(0, 8)}-default/web/tcp/http`;
const NFT_MARK = 'mark set mark or 0x000200';

const comment = (text: string) => `-m comment --comment "${text}"`;
const matching = (ip: string, note: string) => `${comment(`${NAME} ${note}`)} -m tcp -p tcp -d ${ip} --dport 80`;
const chainOf = (ip: string) => `KUBE-SEP-${hash(`${NAME}tcp${ip}:8080`)}`;
const jumpTo = (ip: string, ...matches: string[]) =>
  [comment(`${NAME} -> ${ip}:8080`), ...matches, '-j', chainOf(ip)].join(' ');
const RANDOM = '-m statistic --mode random --probability';
const MASQUERADE_OUTSIDERS = `${matching(CLUSTER_IP, 'cluster IP')} ! -s 10.244.0.0/16 -j KUBE-MARK-MASQ`;
const LAST = comment('kubernetes service nodeports; NOTE: this must be the last rule in this chain');

describe('the rules of a Service', () => {
  it('spread connections evenly, and translate them to the endpoints', () => {
    const { nat } = rulesOf(web(), slice('web', [REMOTE, '10.244.3.2', LOCAL]));
    expect(nat.get(SVC)).toEqual([
      MASQUERADE_OUTSIDERS,
      jumpTo(LOCAL, RANDOM, '0.3333333333'),
      jumpTo(REMOTE, RANDOM, '0.5000000000'),
      jumpTo('10.244.3.2'),
    ]);
    expect(nat.get(chainOf(REMOTE))).toEqual([
      `-m comment --comment ${NAME} -s ${REMOTE} -j KUBE-MARK-MASQ`,
      `-m comment --comment ${NAME} -m tcp -p tcp -j DNAT --to-destination ${REMOTE}:8080`,
    ]);
  });

  it('capture the cluster IP, external IPs, the load balancer and the node port', () => {
    const { nat, nft } = rulesOf(exposed());
    expect(nat.get('KUBE-SERVICES')?.slice(0, -1)).toEqual([
      `${matching(CLUSTER_IP, 'cluster IP')} -j ${SVC}`,
      `${matching(EXTERNAL_IP, 'external IP')} -j ${EXT}`,
      `${matching(BALANCER, 'loadbalancer IP')} -j ${EXT}`,
    ]);
    expect(nat.get('KUBE-NODEPORTS')).toEqual([`-m comment --comment ${NAME} -m tcp -p tcp --dport 30080 -j ${EXT}`]);
    expect(nat.get(EXT)).toEqual([
      `${comment(`masquerade traffic for ${NAME} external destinations`)} -j KUBE-MARK-MASQ`,
      `-j ${SVC}`,
    ]);
    expect(nft('service-ips')).toEqual([
      `{ ${CLUSTER_IP} . tcp . 80 : goto service-${NFT_PORT} }`,
      `{ ${EXTERNAL_IP} . tcp . 80 : goto external-${NFT_PORT} }`,
      `{ ${BALANCER} . tcp . 80 : goto external-${NFT_PORT} }`,
    ]);
    expect(nft(`external-${NFT_PORT}`)).toEqual([`${NFT_MARK} comment "masquerade"`, `goto service-${NFT_PORT}`]);
  });

  it('leave out a load balancer with ipMode Proxy', () => {
    const { nat } = rulesOf({
      ...exposed(),
      status: { loadBalancer: { ingress: [{ ip: BALANCER, ipMode: 'Proxy' }] } },
    });
    expect(nat.get('KUBE-SERVICES')?.join()).not.toContain(BALANCER);
  });

  it.each([{ clusterIP: 'None' }, { type: 'ExternalName', clusterIP: '' }] as const)('do not exist with %j', (spec) => {
    expect(generateRules([web(spec)], [BOTH], CONFIG)).toEqual(generateRules([], [], CONFIG));
  });

  it.each([
    ['REJECT', 'has no endpoints', 'goto reject-chain', []],
    ['DROP', 'has no local endpoints', 'drop', [REMOTE]],
  ])('%s on all addresses if it %s', (target, note, verdict, ips) => {
    const { filter, nft } = rulesOf(
      exposed({ internalTrafficPolicy: 'Local', externalTrafficPolicy: 'Local' }),
      slice('web', ips),
    );
    expect(filter.get('KUBE-SERVICES')).toEqual([`${matching(CLUSTER_IP, note)} -j ${target}`]);
    expect(filter.get('KUBE-EXTERNAL-SERVICES')).toEqual([
      `${matching(EXTERNAL_IP, note)} -j ${target}`,
      `${matching(BALANCER, note)} -j ${target}`,
      `${comment(`${NAME} ${note}`)} -m addrtype --dst-type LOCAL -m tcp -p tcp --dport 30080 -j ${target}`,
    ]);
    expect(nft('no-endpoint-services')).toEqual(
      [CLUSTER_IP, EXTERNAL_IP, BALANCER].map((ip) => `{ ${ip} . tcp . 80 comment "${NAME}" : ${verdict} }`),
    );
    expect(nft('no-endpoint-nodeports')).toEqual([`{ tcp . 30080 comment "${NAME}" : ${verdict} }`]);
  });

  it('keep only outside traffic on the node with externalTrafficPolicy Local, and accept health checks', () => {
    const { nat, filter } = rulesOf(exposed({ externalTrafficPolicy: 'Local', healthCheckNodePort: 31999 }));
    const about = (traffic: string) => comment(`${traffic} traffic for ${NAME} external destinations`);
    expect(nat.get(EXT)).toEqual([
      `${about('pod')} -s 10.244.0.0/16 -j ${SVC}`,
      `${about('masquerade LOCAL')} -m addrtype --src-type LOCAL -j KUBE-MARK-MASQ`,
      `${about('route LOCAL')} -m addrtype --src-type LOCAL -j ${SVC}`,
      `-j ${SVL}`,
    ]);
    expect(nat.get(SVL)).toEqual([jumpTo(LOCAL)]);
    expect(filter.get('KUBE-NODEPORTS')).toEqual([
      `${comment(`${NAME} health check node port`)} -m tcp -p tcp --dport 31999 -j ACCEPT`,
    ]);
  });

  it('have only the local chain with internalTrafficPolicy Local', () => {
    const { nat } = rulesOf(web({ internalTrafficPolicy: 'Local' }));
    expect(nat.get('KUBE-SERVICES')?.[0]).toBe(`${matching(CLUSTER_IP, 'cluster IP')} -j ${SVL}`);
    expect(nat.get(SVL)).toEqual([MASQUERADE_OUTSIDERS, jumpTo(LOCAL)]);
    expect([nat.has(SVC), nat.has(chainOf(REMOTE))]).toEqual([false, false]);
  });

  it.each([
    ['203.0.113.0/24', []],
    ['192.168.56.0/24', [BALANCER]],
  ])('allow the source range %s, and the load balancer if the node is in it', (range, more) => {
    const { nat, filter, nft } = rulesOf(exposed({ loadBalancerSourceRanges: [range] }));
    const sources = [range, ...more];
    expect(nat.get('KUBE-SERVICES')).toContain(`${matching(BALANCER, 'loadbalancer IP')} -j ${FW}`);
    expect(nat.get(FW)).toEqual([
      ...sources.map((source) => `${comment(`${NAME} loadbalancer IP`)} -s ${source} -j ${EXT}`),
      comment(`other traffic to ${NAME} will be dropped by KUBE-PROXY-FIREWALL`),
    ]);
    expect(filter.get('KUBE-PROXY-FIREWALL')).toEqual([
      `${matching(BALANCER, `traffic not accepted by ${FW}`)} -j DROP`,
    ]);
    expect(nft(`firewall-${NFT_PORT}`)).toEqual([`ip saddr != { ${sources.join(' , ')} } drop`]);
  });

  it('remember clients with session affinity', () => {
    const { nat } = rulesOf(
      web({ sessionAffinity: 'ClientIP', sessionAffinityConfig: { clientIP: { timeoutSeconds: 45 } } }),
    );
    expect(nat.get(SVC)).toEqual([
      MASQUERADE_OUTSIDERS,
      ...[LOCAL, REMOTE].map((ip) => jumpTo(ip, `-m recent --name ${chainOf(ip)} --rcheck --seconds 45 --reap`)),
      jumpTo(LOCAL, RANDOM, '0.5000000000'),
      jumpTo(REMOTE),
    ]);
    expect(nat.get(chainOf(LOCAL))?.[1]).toBe(
      `-m comment --comment ${NAME} -m recent --name ${chainOf(LOCAL)} --set -m tcp -p tcp -j DNAT --to-destination ${LOCAL}:8080`,
    );
  });

  it.each([
    ['UDP', 'udp'],
    ['SCTP', 'sctp'],
  ] as const)('match an unnamed %s port', (protocol, word) => {
    const ports = [{ name: '', port: 514, protocol }];
    const { nat, nft } = rulesOf(web({ ports }), slice('web', [LOCAL], { ports }));
    expect(nat.get('KUBE-SERVICES')?.[0]).toBe(
      `${comment('default/web cluster IP')} -m ${word} -p ${word} -d ${CLUSTER_IP} --dport 514 -j KUBE-SVC-${hash(`default/web${word}`)}`,
    );
    expect(nft('hairpin-connections')).toEqual([`{ ${LOCAL} . ${LOCAL} . ${word} . 514 }`]);
  });

  it('use only IPv6 addresses in the IPv6 tables', () => {
    const dualStack = web({
      clusterIPs: [CLUSTER_IP, 'fd00:96::50'],
      ipFamilies: ['IPv4', 'IPv6'],
      externalIPs: [EXTERNAL_IP],
    });
    const { nat, nft } = rulesOf(dualStack, slice('web', ['fd00:244::2'], { addressType: 'IPv6' }), {
      ipFamily: 'IPv6',
      localDetector: { kind: 'none' },
    });
    expect(nat.get('KUBE-SERVICES')).toEqual([
      `${matching('fd00:96::50', 'cluster IP')} -j ${SVC}`,
      `${LAST} -m addrtype --dst-type LOCAL ! -d ::1/128 -j KUBE-NODEPORTS`,
    ]);
    expect(nat.get(chainOf('[fd00:244::2]'))?.[1]).toContain('--to-destination [fd00:244::2]:8080');
    expect(nft(`service-${NFT_PORT}`)).toEqual(['meta l4proto tcp dnat to [fd00:244::2]:8080']);
    expect(nft('services')).toEqual([
      'ip6 daddr . meta l4proto . th dport vmap @service-ips',
      'fib daddr type local ip6 daddr != ::1 meta l4proto . th dport vmap @service-nodeports',
    ]);
  });

  it.each([
    [1000, `-m comment --comment ${NAME} `],
    [1001, ''],
  ])('have endpoint comments only up to 1000 endpoints: %i', (count, prefix) => {
    const ips = Array.from({ length: count }, (_, i) => `10.244.${i >> 8}.${i & 255}`);
    expect(rulesOf(web(), slice('web', ips)).nat.get(chainOf(LOCAL))?.[0]).toBe(
      `${prefix}-s ${LOCAL} -j KUBE-MARK-MASQ`,
    );
  });
});

describe('the choice of endpoints', () => {
  const draining = { conditions: { ready: false, serving: true, terminating: true } };
  const stopped = { conditions: { ready: false, serving: false, terminating: true } };
  const forZone = (name: string) => ({ hints: { forZones: [{ name }] } });
  const forNode = (name: string) => ({ hints: { forZones: [{ name: 'east' }], forNodes: [{ name }] } });
  it.each([
    ['leaves out unready ones', { conditions: { ready: false } }, {}, [REMOTE], []],
    ['falls back to terminating ones for each policy separately', draining, {}, [REMOTE], [LOCAL]],
    ['uses terminating ones only while they serve', stopped, draining, [REMOTE], []],
    ['follows zone hints, except for policy Local', forZone('west'), forZone('east'), [REMOTE], [LOCAL]],
    ['ignores incomplete hints', {}, forZone('east'), [LOCAL, REMOTE], [LOCAL]],
    ['ignores hints if none is for this zone', forZone('west'), forZone('west'), [LOCAL, REMOTE], [LOCAL]],
    ['prefers node hints to zone hints', forNode('node-1'), forNode('node-2'), [LOCAL], [LOCAL]],
  ])('%s', (_title, local, remote, inCluster, onNode) => {
    const endpoints = [
      { addresses: [LOCAL], nodeName: 'node-1', ...local },
      { addresses: [REMOTE], nodeName: 'node-2', ...remote },
    ];
    const { nat } = rulesOf(exposed({ externalTrafficPolicy: 'Local' }), slice('web', [], { endpoints }));
    const targets = (chain: string) =>
      nat
        .get(chain)
        ?.join()
        .match(/KUBE-SEP-\w+/g) ?? [];
    expect(targets(SVC)).toEqual(inCluster.map(chainOf));
    expect(targets(SVL)).toEqual(onNode.map(chainOf));
    expect([...nat.keys()]).toEqual(expect.arrayContaining([...targets(SVC), ...targets(SVL)]));
  });
});

describe("the rules that follow from the node's settings", () => {
  it.each([
    [{ kind: 'bridge', interface: 'cni0' }, 'cni0', 'cni0'],
    [{ kind: 'interfaceNamePrefix', prefix: 'cali' }, 'cali+', 'cali*'],
  ] as const)('recognize pod traffic by %j', (localDetector, inIptables, inNft) => {
    const { nat, nft } = rulesOf(exposed({ externalTrafficPolicy: 'Local' }), BOTH, { localDetector });
    expect(nat.get(SVC)?.[0]).toBe(`${matching(CLUSTER_IP, 'cluster IP')} ! -i ${inIptables} -j KUBE-MARK-MASQ`);
    expect(nat.get(EXT)?.[0]).toBe(
      `${comment(`pod traffic for ${NAME} external destinations`)} -i ${inIptables} -j ${SVC}`,
    );
    expect(nft('services')[0]).toBe(
      `ip daddr @cluster-ips iifname != ${inNft} ${NFT_MARK} comment "masquerade clusterIP traffic from outside cluster"`,
    );
    expect(nft(`external-${NFT_PORT}`)[0]).toBe(
      `iifname ${inNft} goto service-${NFT_PORT} comment "short-circuit pod traffic"`,
    );
  });

  it('masquerade no cluster IP traffic without a detector, and all of it with masqueradeAll', () => {
    expect(rulesOf(web(), slice('web', [LOCAL]), { localDetector: { kind: 'none' } }).nat.get(SVC)).toEqual([
      jumpTo(LOCAL),
    ]);
    const { nat, nft } = rulesOf(web(), BOTH, { masqueradeAll: true });
    expect(nat.get(SVC)?.[0]).toBe(`${matching(CLUSTER_IP, 'cluster IP')} -j KUBE-MARK-MASQ`);
    expect(nft('services')[0]).toBe(`ip daddr @cluster-ips ${NFT_MARK} comment "masquerade all clusterIP traffic"`);
  });

  it.each([
    [false, 'MASQUERADE'],
    [true, 'MASQUERADE --random-fully'],
  ])('masquerade marked packets, with randomFully %s', (randomFully, target) => {
    const { nat } = rulesOf(web(), BOTH, { randomFully });
    expect(nat.get('KUBE-MARK-MASQ')).toEqual(['-j MARK --or-mark 0x000200']);
    expect(nat.get('KUBE-POSTROUTING')).toEqual([
      '-m mark ! --mark 0x000200/0x000200 -j RETURN',
      '-j MARK --xor-mark 0x000200',
      `${comment('kubernetes service traffic requiring SNAT')} -j ${target}`,
    ]);
  });

  it.each([
    [{}, ['-m conntrack --ctstate INVALID -j DROP']],
    [
      { nfacct: true },
      ['-m conntrack --ctstate INVALID -m nfacct --nfacct-name ct_state_invalid_dropped_pkts -j DROP'],
    ],
    [{ conntrackTCPBeLiberal: true }, []],
  ])('forward marked and established traffic with %j', (settings, invalid) => {
    expect(rulesOf(web(), BOTH, settings).filter.get('KUBE-FORWARD')).toEqual([
      ...invalid,
      `${comment('kubernetes forwarding rules')} -m mark --mark 0x000200/0x000200 -j ACCEPT`,
      `${comment('kubernetes forwarding conntrack rule')} -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT`,
    ]);
  });

  it.each([
    [{}, '-m addrtype --dst-type LOCAL ! -d 127.0.0.0/8'],
    [{ localhostNodePorts: true }, '-m addrtype --dst-type LOCAL'],
    [{ nodePortAddresses: ['10.0.2.0/24', '127.0.0.0/8'] }, '-d 10.0.2.15'],
    [{ nodePortAddresses: ['127.0.0.0/8'], localhostNodePorts: true }, '-d 127.0.0.1'],
  ])('open node ports with %j', (settings, match) => {
    expect(rulesOf(web(), BOTH, settings).nat.get('KUBE-SERVICES')?.slice(1)).toEqual([
      `${LAST} ${match} -j KUBE-NODEPORTS`,
    ]);
  });

  it('count node port traffic on localhost, and keep other hosts away from it', () => {
    const { nat, filter } = rulesOf(exposed(), BOTH, { localhostNodePorts: true, nfacct: true });
    expect(nat.get('KUBE-NODEPORTS')?.[0]).toBe(
      `-m comment --comment ${NAME} -m tcp -p tcp -d 127.0.0.0/8 --dport 30080 -m nfacct --nfacct-name localhost_nps_accepted_pkts -j ${EXT}`,
    );
    expect(filter.get('KUBE-FIREWALL')).toEqual([
      `${comment('block incoming localnet connections')} -d 127.0.0.0/8 ! -s 127.0.0.0/8 -m conntrack ! --ctstate RELATED,ESTABLISHED,DNAT -j DROP`,
    ]);
    expect(rulesOf(exposed()).filter.has('KUBE-FIREWALL')).toBe(false);
  });
});

it('the built-in chains jump to those of kube-proxy', () => {
  const isNew = '-m conntrack --ctstate NEW';
  const external = `${isNew} ${comment('kubernetes externally-visible service portals')} -j KUBE-EXTERNAL-SERVICES`;
  const services = `${comment('kubernetes service portals')} -j KUBE-SERVICES`;
  const firewall = `${isNew} ${comment('kubernetes load balancer firewall')} -j KUBE-PROXY-FIREWALL`;
  expect([...JUMPS, ...KUBELET_JUMPS].map(({ table, from, rule }) => `${table} ${from} ${rule}`)).toEqual([
    `filter INPUT ${external}`,
    `filter FORWARD ${external}`,
    `filter INPUT ${comment('kubernetes health check service ports')} -j KUBE-NODEPORTS`,
    `filter FORWARD ${isNew} ${services}`,
    `filter OUTPUT ${isNew} ${services}`,
    `filter FORWARD ${comment('kubernetes forwarding rules')} -j KUBE-FORWARD`,
    `filter INPUT ${firewall}`,
    `filter OUTPUT ${firewall}`,
    `filter FORWARD ${firewall}`,
    `nat OUTPUT ${services}`,
    `nat PREROUTING ${services}`,
    `nat POSTROUTING ${comment('kubernetes postrouting rules')} -j KUBE-POSTROUTING`,
    'filter INPUT -j KUBE-FIREWALL',
    'filter OUTPUT -j KUBE-FIREWALL',
  ]);
});

function web(spec: Partial<Service['spec']> = {}): Service {
  return service('web', CLUSTER_IP, spec);
}

/** A Service with an external IP, a load balancer and a node port. */
function exposed(spec: Partial<Service['spec']> = {}): Service {
  const ports = [{ name: 'http', port: 80, protocol: 'TCP', nodePort: 30080 }] as const;
  return {
    ...web({ type: 'LoadBalancer', ports, externalIPs: [EXTERNAL_IP], ...spec }),
    status: { loadBalancer: { ingress: [{ ip: BALANCER }] } },
  };
}

/** The iptables tables, and `nft`, which returns the rules of an nftables chain or the elements of a set or map. */
function rulesOf(given: Service, endpoints: EndpointSlice = BOTH, settings: Partial<ProxyNodeConfig> = {}) {
  const config = { ...CONFIG, ...settings };
  const set = newRuleSet(config);
  putService(set, given);
  putSlice(set, endpoints);
  const added = [
    ...fullTransaction(contentOf(set), config, [], []).matchAll(/^add (?:rule|element) ip6? kube-proxy (\S+) (.*)$/gm),
  ];
  // nft ignores repeated spaces.
  const nft = (name: string) =>
    added.filter(([, owner]) => owner === name).map(([, , text]) => text?.replace(/ +/g, ' '));
  return { ...generateRules([given], [endpoints], config), nft };
}

/** The first 16 base32 digits of the SHA-256 hash, computed independently of the simulator. */
function hash(text: string): string {
  const digits = BigInt(`0x${createHash('sha256').update(text).digest('hex').slice(0, 20)}`).toString(32);
  return digits
    .padStart(16, '0')
    .replace(/./g, (digit) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.charAt(Number.parseInt(digit, 32)));
}
