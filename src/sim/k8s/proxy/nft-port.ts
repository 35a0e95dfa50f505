/** Generates what a service port needs in the nftables table of kube-proxy: its chains, and its elements of the shared maps. */

import { contains, parseIp } from '../../lib/address.ts';
import { chainHash } from '../../lib/chain-hash.ts';
import { type CategorizedEndpoints, categorizeEndpoints, type EndpointInfo } from './endpoints.ts';
import { NFT_FAMILIES, type NftFamily } from './nft-family.ts';
import type { ProxyNodeConfig } from './node-config.ts';
import {
  externallyAccessible,
  rangeText,
  type ServicePortInfo,
  usesClusterEndpoints,
  usesLocalEndpoints,
} from './service-port.ts';

export interface NftElement {
  /** `map service-ips` */
  readonly container: string;
  /** `10.96.0.1 . tcp . 443` */
  readonly key: string;
  /** The verdict; '' in a set. */
  readonly value: string;
  readonly comment: string;
}

export interface NftPort {
  readonly chains: ReadonlyMap<string, readonly string[]>;
  /** Sets that remember the clients of an endpoint, for session affinity: name → seconds. */
  readonly affinitySets: ReadonlyMap<string, number>;
  readonly elements: readonly NftElement[];
}

/** @source pkg/proxy/nftables/proxier.go syncProxyRules */
export function nftPort(port: ServicePortInfo, all: readonly EndpointInfo[], config: ProxyNodeConfig): NftPort {
  const endpoints = categorizeEndpoints(all, port, config);
  const names = namesOf(port);
  const family = NFT_FAMILIES[config.ipFamily];
  const elements = elementsOf(port, endpoints, names);
  for (const { ip, port: target, nodeName } of endpoints.reachable)
    if (nodeName === config.nodeName)
      elements.push(element('set hairpin-connections', `${ip} . ${ip} . ${port.protocol} . ${target}`));
  const chains = new Map<string, readonly string[]>();
  if (endpoints.any && externallyAccessible(port))
    chains.set(names.external, externalRules(port, endpoints, config, names));
  if (hasFirewall(port)) chains.set(names.firewall, [firewallRule(port, config)]);
  const affinitySets = new Map<string, number>();
  const spread = (members: readonly EndpointInfo[]) =>
    port.stickySeconds > 0 ? affinityRules(port, members, family) : [translation(port, members, family)];
  if (endpoints.cluster.length > 0 && usesClusterEndpoints(port)) chains.set(names.cluster, spread(endpoints.cluster));
  if (endpoints.local.length > 0 && usesLocalEndpoints(port)) chains.set(names.local, spread(endpoints.local));
  if (port.stickySeconds > 0)
    for (const endpoint of endpoints.reachable) {
      const name = endpointName(port, endpoint);
      affinitySets.set(`affinity-${name}`, port.stickySeconds);
      chains.set(`endpoint-${name}`, [
        `update @affinity-${name} { ${family.ip} saddr }`,
        `meta l4proto ${port.protocol} dnat to ${endpoint.name}`,
      ]);
    }
  return Object.freeze({ chains, affinitySets, elements });
}

interface ChainNames {
  readonly cluster: string;
  readonly local: string;
  readonly external: string;
  readonly firewall: string;
}

/** `ULMVA6XW-ns1/svc1/tcp/p80`: the slashes distinguish the chains of services from all others. */
function namesOf(port: ServicePortInfo): ChainNames {
  const base = hashed(pathOf(port));
  return {
    cluster: `service-${base}`,
    local: `local-${base}`,
    external: `external-${base}`,
    firewall: `firewall-${base}`,
  };
}

function pathOf({ service, name, protocol }: ServicePortInfo): string {
  return `${service}/${protocol}/${name.slice(service.length + 1)}`;
}

/** Names of chains cannot contain the colons of an IPv6 address. */
function endpointName(port: ServicePortInfo, endpoint: EndpointInfo): string {
  return hashed(`${pathOf(port)}__${endpoint.ip.replaceAll(':', '.')}/${endpoint.port}`);
}

function hashed(name: string): string {
  return `${chainHash(name).slice(0, 8)}-${name}`;
}

function element(container: string, key: string, value = '', comment = ''): NftElement {
  return { container, key, value, comment };
}

/** Which chain handles the port's addresses, and what happens without endpoints. */
function elementsOf(port: ServicePortInfo, endpoints: CategorizedEndpoints, names: ChainNames): NftElement[] {
  const { protocol, name } = port;
  const hasLocal = endpoints.local.length > 0;
  const hasInternal = endpoints.any && (hasLocal || !port.internalPolicyLocal);
  const hasExternal = endpoints.any && (hasLocal || !port.externalPolicyLocal);
  const refusal = endpoints.any ? 'drop' : 'goto reject-chain';
  const address = (ip: string) => `${ip} . ${protocol} . ${port.port}`;
  const elements = [element('set cluster-ips', port.clusterIP)];
  const internal = port.internalPolicyLocal ? names.local : names.cluster;
  if (hasInternal) elements.push(element('map service-ips', address(port.clusterIP), `goto ${internal}`));
  else elements.push(element('map no-endpoint-services', address(port.clusterIP), refusal, name));
  for (const ip of [...port.externalIPs, ...port.loadBalancerVIPs]) {
    if (endpoints.any) elements.push(element('map service-ips', address(ip), `goto ${names.external}`));
    if (!hasExternal) elements.push(element('map no-endpoint-services', address(ip), refusal, name));
  }
  if (hasFirewall(port))
    for (const ip of port.loadBalancerVIPs)
      elements.push(element('map firewall-ips', address(ip), `goto ${names.firewall}`));
  if (port.nodePort !== 0) {
    const key = `${protocol} . ${port.nodePort}`;
    if (endpoints.any) elements.push(element('map service-nodeports', key, `goto ${names.external}`));
    if (!hasExternal) elements.push(element('map no-endpoint-nodeports', key, refusal, name));
  }
  return elements;
}

function hasFirewall({ loadBalancerVIPs, sourceRanges }: ServicePortInfo): boolean {
  return loadBalancerVIPs.length > 0 && sourceRanges.length > 0;
}

/** Policy Cluster masquerades everything; with policy Local, traffic from pods and the node itself may still go to any endpoint. */
function externalRules(
  port: ServicePortInfo,
  endpoints: CategorizedEndpoints,
  config: ProxyNodeConfig,
  names: ChainNames,
): readonly string[] {
  const masquerade = masqueradeRule(config);
  if (!port.externalPolicyLocal) return [`${masquerade} comment "masquerade"`, `goto ${names.cluster}`];
  const local = localMatch(config, true);
  return [
    ...(local === undefined ? [] : [`${local} goto ${names.cluster} comment "short-circuit pod traffic"`]),
    `fib saddr type local ${masquerade} comment "masquerade local traffic"`,
    `fib saddr type local goto ${names.cluster} comment "short-circuit local traffic"`,
    ...(endpoints.local.length > 0 ? [`goto ${names.local}`] : []),
  ];
}

export function masqueradeRule({ masqueradeMark }: ProxyNodeConfig): string {
  return `mark set mark or ${masqueradeMark}`;
}

/** Matches traffic from local pods, or from elsewhere; undefined when it cannot be detected. */
export function localMatch({ localDetector: detector, ipFamily }: ProxyNodeConfig, local: boolean): string | undefined {
  const not = local ? '' : '!= ';
  switch (detector.kind) {
    case 'none':
      return undefined;
    case 'cidr':
      return `${NFT_FAMILIES[ipFamily].ip} saddr ${not}${detector.cidr}`;
    case 'bridge':
      return `iifname ${not}${detector.interface}`;
    case 'interfaceNamePrefix':
      return `iifname ${not}${detector.prefix}*`;
  }
}

/** Drops sources outside of loadBalancerSourceRanges. A node in these ranges reaches the load balancer's address from that address. */
function firewallRule({ sourceRanges, loadBalancerVIPs }: ServicePortInfo, config: ProxyNodeConfig): string {
  const nodeIp = parseIp(config.nodeIP);
  const isNodeAllowed = nodeIp !== undefined && sourceRanges.some((range) => contains(range, nodeIp));
  const sources = [...sourceRanges.map(rangeText), ...(isNodeAllowed ? loadBalancerVIPs : [])];
  return `${NFT_FAMILIES[config.ipFamily].ip} saddr != { ${sources.join(' , ')} } drop`;
}

/** Chooses an endpoint at random, if there is more than one. */
function translation({ protocol }: ServicePortInfo, members: readonly EndpointInfo[], family: NftFamily): string {
  const [first] = members;
  if (first !== undefined && members.length === 1) return `meta l4proto ${protocol} dnat to ${first.name}`;
  const targets = members.map(({ ip, port }, i) => `${i} : ${ip} . ${port}`).join(' , ');
  return `meta l4proto ${protocol} dnat ${family.ip} addr . port to numgen random mod ${members.length} map { ${targets} }`;
}

/** A known client returns to its endpoint, others are spread at random. */
function affinityRules(port: ServicePortInfo, members: readonly EndpointInfo[], family: NftFamily): readonly string[] {
  const names = members.map((endpoint) => endpointName(port, endpoint));
  const targets = names.map((name, i) => `${i} : goto endpoint-${name}`).join(' , ');
  return [
    ...names.map((name) => `${family.ip} saddr @affinity-${name} goto endpoint-${name}`),
    `numgen random mod ${members.length} vmap { ${targets} }`,
  ];
}
