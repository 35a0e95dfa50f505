/** Derives what the rules depend on from the configuration and the Node. */

import type { Io } from '../../kernel/io.ts';
import { isIpv6 } from '../../lib/address.ts';
import type { NetfilterChange } from '../api/protocols/netfilter.ts';
import { quantityValue } from '../api/quantity.ts';
import { hostLinks } from '../client/netlink.ts';
import { type KubeProxy, nodeOf } from './memory.ts';
import type { LocalDetector, ProxyNodeConfig } from './node-config.ts';
import type { IpFamily } from './service-port.ts';

const ZONE_LABEL = 'topology.kubernetes.io/zone';

export function configOf(me: KubeProxy, io: Io, ipFamily: IpFamily = 'IPv4'): ProxyNodeConfig {
  const { configuration } = me;
  if (configuration === undefined) throw new Error('kube-proxy runs without a configuration');
  const node = nodeOf(me);
  const isV6 = ipFamily === 'IPv6';
  const loopback = isV6 ? '::1' : '127.0.0.1';
  const isNodeIp = ({ type, address }: { readonly type: string; readonly address: string }) =>
    type === 'InternalIP' && isIpv6(address) === isV6;
  const nodeIP = (node?.status?.addresses ?? []).find(isNodeIp)?.address ?? loopback;
  const keywords = new Map([
    ['primary', `${nodeIP}/${isV6 ? 128 : 32}`],
    ['localhost', isV6 ? '::1/128' : '127.0.0.0/8'],
    ['all', isV6 ? '::/0' : '0.0.0.0/0'],
  ]);
  return Object.freeze({
    nodeName: me.nodeName,
    zone: node?.metadata.labels?.[ZONE_LABEL] ?? '',
    nodeIP,
    localIPs: isV6 ? [...hostLinks(io).ipv6Interfaces.values()] : [loopback, io.ip],
    ipFamily,
    localDetector: detector(me, node?.spec?.podCIDRs ?? [], isV6),
    masqueradeAll: configuration.masqueradeAll,
    masqueradeMark: `0x${(2 ** configuration.masqueradeBit).toString(16).padStart(6, '0')}`,
    randomFully: true,
    nfacct: true,
    localhostNodePorts: configuration.localhostNodePorts && me.nft === undefined,
    nodePortAddresses: configuration.nodePortAddresses.map((text) => keywords.get(text) ?? text),
    conntrackTCPBeLiberal: configuration.conntrackTCPBeLiberal,
  });
}

/** The node's first address, and its first one of the other family. @source pkg/util/node/node.go GetNodeHostIPs */
export function nodeIpsOf(me: KubeProxy): string[] {
  const addresses = nodeOf(me)?.status?.addresses ?? [];
  const ips = ['InternalIP', 'ExternalIP'].flatMap((wanted) =>
    addresses.filter(({ type }) => type === wanted).map(({ address }) => address),
  );
  return ips.filter((ip, at) => ips.findIndex((other) => isIpv6(other) === isIpv6(ip)) === at);
}

/** The sysctls that kube-proxy sets. @source pkg/proxy/conntrack/sysctls.go, pkg/proxy/iptables/proxier.go NewProxier */
export function kernelSettingsOf(me: KubeProxy): Pick<NetfilterChange, 'sysctls' | 'minConntrackSize'> {
  const { configuration } = me;
  const sysctls: Record<string, number> = {};
  if (configuration === undefined) return {};
  // A machine with 1500m has two processors.
  const cores = Math.max(1, quantityValue(nodeOf(me)?.status?.capacity?.['cpu'] ?? 1));
  const max = Math.max(configuration.conntrackMaxPerCore * cores, configuration.conntrackMin);
  if (configuration.conntrackTCPEstablishedSeconds > 0)
    sysctls['net.netfilter.nf_conntrack_tcp_timeout_established'] = configuration.conntrackTCPEstablishedSeconds;
  if (configuration.conntrackTCPBeLiberal) sysctls['net.netfilter.nf_conntrack_tcp_be_liberal'] = 1;
  if (configuration.localhostNodePorts && me.nft === undefined) sysctls['net.ipv4.conf.all.route_localnet'] = 1;
  return { sysctls, minConntrackSize: configuration.conntrackMaxPerCore > 0 ? max : undefined };
}

function detector({ configuration }: KubeProxy, podCIDRs: readonly string[], isV6: boolean): LocalDetector {
  const byRange = (cidrs: readonly string[]): LocalDetector => {
    const cidr = cidrs.find((text) => text !== '' && isIpv6(text) === isV6);
    return cidr === undefined ? { kind: 'none' } : { kind: 'cidr', cidr };
  };
  switch (configuration?.detectLocalMode) {
    case 'NodeCIDR':
      return byRange(podCIDRs);
    case 'BridgeInterface':
      return { kind: 'bridge', interface: configuration.bridgeInterface };
    case 'InterfaceNamePrefix':
      return { kind: 'interfaceNamePrefix', prefix: configuration.interfaceNamePrefix };
    default:
      return byRange((configuration?.clusterCIDR ?? '').split(','));
  }
}
