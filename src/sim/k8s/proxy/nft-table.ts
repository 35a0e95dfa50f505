/** The nftables tables `ip kube-proxy` and `ip6 kube-proxy`: what they should contain, and the transactions that bring them there. */
import type { EndpointSlice, Service } from '../api/types.ts';
import { endpointsByPort } from './endpoints.ts';
import { NFT_FAMILIES, type NftFamily } from './nft-family.ts';
import { localMatch, masqueradeRule, type NftElement, type NftPort, nftPort } from './nft-port.ts';
import { nodePortAddresses, type ProxyNodeConfig } from './node-config.ts';
import type { RuleSet } from './rules.ts';
import { type IpFamily, servicePorts } from './service-port.ts';

/** What all Services need together. */
export interface NftContent {
  readonly chains: ReadonlyMap<string, readonly string[]>;
  readonly affinitySets: ReadonlyMap<string, number>;
  /** `map service-ips 10.96.0.1 . tcp . 443` → element. */
  readonly elements: ReadonlyMap<string, NftElement>;
}

export const EMPTY: NftContent = { chains: new Map(), affinitySets: new Map(), elements: new Map() };

interface CachedService {
  readonly service: Service;
  readonly slices: readonly EndpointSlice[];
  readonly config: ProxyNodeConfig;
  readonly ports: readonly NftPort[];
}

const known = new WeakMap<RuleSet['services'], Map<string, CachedService>>();

export function contentOf(set: RuleSet): NftContent {
  let cache = known.get(set.services);
  if (cache === undefined) {
    cache = new Map();
    known.set(set.services, cache);
  }
  const chains = new Map<string, readonly string[]>();
  const affinitySets = new Map<string, number>();
  const elements = new Map<string, NftElement>();
  for (const name of [...set.services.keys()].sort())
    for (const port of portsOf(set, name, cache)) {
      for (const [chain, rules] of port.chains) chains.set(chain, rules);
      for (const [affinitySet, seconds] of port.affinitySets) affinitySets.set(affinitySet, seconds);
      for (const element of port.elements) elements.set(`${element.container} ${element.key}`, element);
    }
  return { chains, affinitySets, elements };
}

/** The ports of a Service; generated again only after the Service, its endpoints or the node have changed. */
function portsOf(set: RuleSet, name: string, cache: Map<string, CachedService>): readonly NftPort[] {
  const service = set.services.get(name)!;
  const slices = [...(set.slices.get(name)?.values() ?? [])];
  const old = cache.get(name);
  const isCurrent =
    old !== undefined &&
    old.service === service &&
    old.config === set.config &&
    old.slices.length === slices.length &&
    slices.every((slice, i) => slice === old.slices[i]);
  if (isCurrent) return old.ports;
  const { config } = set;
  const endpoints = endpointsByPort(name, slices, config.ipFamily);
  const ports = servicePorts(service, config.ipFamily).map((port) =>
    nftPort(port, endpoints.get(port.key) ?? [], config),
  );
  cache.set(name, { service, slices, config, ports });
  return ports;
}

/**
 * Writes the whole table.
 * @param serviceCidrs  the ranges of all ServiceCIDRs
 * @param leftovers     chains of Services that no longer exist
 */
export function fullTransaction(
  content: NftContent,
  config: ProxyNodeConfig,
  serviceCidrs: readonly string[],
  leftovers: Iterable<string>,
): string {
  const family = NFT_FAMILIES[config.ipFamily];
  const { table } = family;
  const commands = [...baseCommands(config, serviceCidrs)];
  for (const [container] of containersOf(family)) commands.push(`flush ${container.replace(' ', ` ${table} `)}`);
  commands.push(...changes(EMPTY, content, family));
  for (const chain of leftovers) commands.push(`flush chain ${table} ${chain}`);
  return lines(commands);
}

/** Writes only the differences. Chains that nobody needs are emptied, and deleted a moment later. */
export function partialTransaction(old: NftContent, now: NftContent, ipFamily: IpFamily): string {
  const { table } = NFT_FAMILIES[ipFamily];
  const commands = changes(old, now, NFT_FAMILIES[ipFamily]);
  for (const chain of old.chains.keys()) if (!now.chains.has(chain)) commands.push(`flush chain ${table} ${chain}`);
  for (const name of old.affinitySets.keys())
    if (!now.affinitySets.has(name)) commands.push(`delete set ${table} ${name}`);
  return lines(commands);
}

export function deleteChains(chains: Iterable<string>, ipFamily: IpFamily): string {
  const { table } = NFT_FAMILIES[ipFamily];
  return lines([...chains].map((chain) => `delete chain ${table} ${chain}`));
}

function lines(commands: readonly string[]): string {
  return commands.map((command) => `${command}\n`).join('');
}

function changes(old: NftContent, now: NftContent, { table, address }: NftFamily): string[] {
  const commands: string[] = [];
  const changed = [...now.chains].filter(([chain, rules]) => !isSame(old.chains.get(chain), rules));
  for (const [chain] of changed) commands.push(`add chain ${table} ${chain}`, `flush chain ${table} ${chain}`);
  for (const [name, seconds] of now.affinitySets)
    if (old.affinitySets.get(name) !== seconds)
      commands.push(`add set ${table} ${name} { type ${address} ; flags dynamic,timeout ; timeout ${seconds}s ; }`);
  for (const [chain, rules] of changed) for (const rule of rules) commands.push(`add rule ${table} ${chain} ${rule}`);
  for (const [key, element] of old.elements) {
    const value = now.elements.get(key)?.value;
    if (value !== element.value) commands.push(elementCommand('delete', table, element));
  }
  for (const [key, element] of now.elements)
    if (old.elements.get(key)?.value !== element.value) commands.push(elementCommand('add', table, element));
  return commands;
}

function isSame(old: readonly string[] | undefined, now: readonly string[]): boolean {
  return old === now || (old?.length === now.length && now.every((rule, i) => rule === old[i]));
}

function elementCommand(verb: 'add' | 'delete', table: string, { container, key, value, comment }: NftElement): string {
  const name = container.slice(container.indexOf(' ') + 1);
  if (verb === 'delete') return `delete element ${table} ${name} { ${key} }`;
  const note = comment === '' ? '' : ` comment "${comment}"`;
  return `add element ${table} ${name} { ${key}${note}${value === '' ? '' : ` : ${value}`} }`;
}

/** The shared sets and maps. */
function containersOf({
  address,
}: NftFamily): readonly (readonly [container: string, type: string, comment: string])[] {
  const nodePort = 'inet_proto . inet_service : verdict';
  const service = `${address} . ${nodePort}`;
  return [
    ['set cluster-ips', address, 'Active ClusterIPs'],
    ['set hairpin-connections', `${address} . ${address} . inet_proto . inet_service`, 'service hairpin connections'],
    ['map no-endpoint-services', service, 'vmap to drop or reject packets to services with no endpoints'],
    ['map no-endpoint-nodeports', nodePort, 'vmap to drop or reject packets to service nodeports with no endpoints'],
    ['map firewall-ips', service, 'destinations that are subject to LoadBalancerSourceRanges'],
    ['map service-ips', service, 'ClusterIP, ExternalIP and LoadBalancer IP traffic'],
    ['map service-nodeports', nodePort, 'NodePort traffic'],
  ];
}

/** Chains that netfilter calls: name, type, hook, priority. */
const BASE_CHAINS = [
  ['filter-prerouting-pre-dnat', 'filter', 'prerouting', -110],
  ['filter-output-pre-dnat', 'filter', 'output', -110],
  ['filter-input', 'filter', 'input', 0],
  ['filter-forward', 'filter', 'forward', 0],
  ['filter-output', 'filter', 'output', 0],
  ['nat-prerouting', 'nat', 'prerouting', -100],
  ['nat-output', 'nat', 'output', -100],
  ['nat-postrouting', 'nat', 'postrouting', 100],
] as const;

const CHAINS = [
  'nodeport-endpoints-check',
  'service-endpoints-check',
  'firewall-check',
  'services',
  'masquerading',
  'cluster-ips-check',
  'reject-chain',
];

/** Which base chain jumps where. */
const JUMPS = [
  ['filter-input', 'ct state new jump nodeport-endpoints-check'],
  ['filter-input', 'ct state new jump service-endpoints-check'],
  ['filter-forward', 'ct state new jump service-endpoints-check'],
  ['filter-output', 'ct state new jump service-endpoints-check'],
  ['filter-prerouting-pre-dnat', 'ct state new jump firewall-check'],
  ['filter-output-pre-dnat', 'ct state new jump firewall-check'],
  ['nat-output', 'jump services'],
  ['nat-prerouting', 'jump services'],
  ['nat-postrouting', 'jump masquerading'],
  ['filter-forward', 'ct state new jump cluster-ips-check'],
  ['filter-output', 'ct state new jump cluster-ips-check'],
] as const;

/** @source pkg/proxy/nftables/proxier.go setupNFTables */
function baseCommands(config: ProxyNodeConfig, serviceCidrs: readonly string[]): readonly string[] {
  const family = NFT_FAMILIES[config.ipFamily];
  const { table, address } = family;
  const commands = [`add table ${table} { comment "rules for kube-proxy" ; }`];
  for (const [name, type, hook, priority] of BASE_CHAINS)
    commands.push(
      `add chain ${table} ${name} { type ${type} hook ${hook} priority ${priority} ; }`,
      `flush chain ${table} ${name}`,
    );
  for (const name of CHAINS) {
    const comment =
      name === 'reject-chain' ? ' { comment "helper for @no-endpoint-services / @no-endpoint-nodeports" ; }' : '';
    commands.push(`add chain ${table} ${name}${comment}`, `flush chain ${table} ${name}`);
  }
  for (const [container, type, comment] of containersOf(family))
    commands.push(`add ${container.replace(' ', ` ${table} `)} { type ${type} ; comment "${comment}" ; }`);
  const addresses = nodePortAddresses(config);
  if (addresses !== 'all') {
    commands.push(
      `add set ${table} nodeport-ips { type ${address} ; comment "IPs that accept NodePort traffic" ; }`,
      `flush set ${table} nodeport-ips`,
      ...addresses.map((ip) => `add element ${table} nodeport-ips { ${ip} }`),
    );
  }
  for (const [chain, rule] of [...JUMPS, ...sharedRules(config, serviceCidrs, addresses === 'all')])
    commands.push(`add rule ${table} ${chain} ${rule}`);
  return commands;
}

function sharedRules(
  config: ProxyNodeConfig,
  serviceCidrs: readonly string[],
  onAllAddresses: boolean,
): readonly (readonly [chain: string, rule: string])[] {
  const { ip, loopback } = NFT_FAMILIES[config.ipFamily];
  const mark = config.masqueradeMark;
  const service = `${ip} daddr . meta l4proto . th dport vmap`;
  const notLocalhost = `${ip} daddr != ${loopback}`;
  const nodePort = (match: string) =>
    `${onAllAddresses ? match : `${ip} daddr @nodeport-ips`} meta l4proto . th dport vmap`;
  const isForeign = config.masqueradeAll ? '' : localMatch(config, false);
  const why = config.masqueradeAll
    ? 'masquerade all clusterIP traffic'
    : 'masquerade clusterIP traffic from outside cluster';
  return [
    ['masquerading', `mark and ${mark} != 0 mark set mark xor ${mark} masquerade fully-random`],
    [
      'masquerading',
      `ct status dnat ${ip} saddr . ${ip} daddr . meta l4proto . th dport @hairpin-connections masquerade fully-random`,
    ],
    ['cluster-ips-check', `${ip} daddr @cluster-ips reject comment "Reject traffic to invalid ports of ClusterIPs"`],
    ...(serviceCidrs.length === 0
      ? []
      : [
          [
            'cluster-ips-check',
            `${ip} daddr { ${serviceCidrs.join(',')} } drop comment "Drop traffic to unallocated ClusterIPs"`,
          ] as const,
        ]),
    ['reject-chain', 'reject'],
    ['service-endpoints-check', `${service} @no-endpoint-services`],
    ['nodeport-endpoints-check', `${nodePort(notLocalhost)} @no-endpoint-nodeports`],
    ['firewall-check', `${service} @firewall-ips`],
    ...(isForeign === undefined
      ? []
      : [
          [
            'services',
            `${ip} daddr @cluster-ips ${isForeign && `${isForeign} `}${masqueradeRule(config)} comment "${why}"`,
          ] as const,
        ]),
    ['services', `${service} @service-ips`],
    ['services', `${nodePort(`fib daddr type local ${notLocalhost}`)} @service-nodeports`],
  ];
}
