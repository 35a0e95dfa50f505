/** A pod's /etc/resolv.conf, from its `dnsPolicy` and `dnsConfig` and the node's file. @source pkg/kubelet/network/dns/dns.go */
import type { DnsConfig } from '../../api/protocols/cri.ts';
import type { Pod } from '../../api/types.ts';
import type { KubeletConfig } from '../config/config.ts';

/** Reason and message of the event when the pod's DNS settings cannot be applied. */
export type DnsProblem = readonly [reason: 'MissingClusterDNS' | 'DNSConfigForming', message: string];

interface DnsSettings {
  readonly nameservers: readonly string[];
  readonly searches: readonly string[];
  readonly options: readonly string[];
}

const MAX_NAMESERVERS = 3;
const MAX_SEARCHES = 32;
const MAX_SEARCH_LINE = 2_048;
const MAX_DOMAIN = 253;

/** @param nodeFile  the text of the kubelet's `resolvConf`; undefined if that setting is empty */
export function resolvConf(
  nodeFile: string | undefined,
  pod: Pod,
  config: Pick<KubeletConfig, 'clusterDns' | 'clusterDomain'>,
): { readonly dns: DnsConfig; readonly problems: readonly DnsProblem[] } {
  const problems: DnsProblem[] = [];
  const base = settingsOfPolicy(nodeFile, pod, config, problems);
  const extra = pod.spec.dnsConfig;
  const allNameservers = [...new Set([...base.nameservers, ...(extra?.nameservers ?? [])])];
  const allSearches = [...new Set([...base.searches, ...(extra?.searches ?? [])])];
  const nameservers = allNameservers.slice(0, MAX_NAMESERVERS);
  const searches = allSearches.slice(0, MAX_SEARCHES).filter(({ length }) => length <= MAX_DOMAIN);
  while (searches.join(' ').length > MAX_SEARCH_LINE) searches.pop();
  if (nameservers.length < allNameservers.length) {
    const what = 'Nameserver limits were exceeded, some nameservers have been omitted, the applied nameserver line is';
    problems.push(['DNSConfigForming', `${what}: ${nameservers.join(' ')}`]);
  }
  if (searches.length < allSearches.length) {
    const what = 'Search Line limits were exceeded, some search paths have been omitted, the applied search line is';
    problems.push(['DNSConfigForming', `${what}: ${searches.join(' ')}`]);
  }
  const ownOptions = (extra?.options ?? []).map(({ name = '', value }) => (value ? `${name}:${value}` : name));
  const options = new Map([...base.options, ...ownOptions].map((option) => [option.split(':')[0], option]));
  return { dns: { servers: nameservers, searches, options: [...options.values()] }, problems };
}

function settingsOfPolicy(
  nodeFile: string | undefined,
  { metadata: { name, namespace, uid }, spec: { dnsPolicy = 'ClusterFirst', hostNetwork } }: Pod,
  { clusterDns, clusterDomain: domain }: Pick<KubeletConfig, 'clusterDns' | 'clusterDomain'>,
  problems: DnsProblem[],
): DnsSettings {
  if (dnsPolicy === 'None') return parseResolvConf('');
  const node = parseResolvConf(nodeFile ?? '');
  if (dnsPolicy === 'ClusterFirstWithHostNet' || (dnsPolicy === 'ClusterFirst' && hostNetwork !== true)) {
    const searches = domain === '' ? [] : [`${namespace}.svc.${domain}`, `svc.${domain}`, domain];
    if (clusterDns.length > 0)
      return { nameservers: clusterDns, searches: [...searches, ...node.searches], options: ['ndots:5'] };
    const why =
      'kubelet does not have ClusterDNS IP configured and cannot create Pod using "ClusterFirst" policy. Falling back to "Default" policy.';
    problems.push(['MissingClusterDNS', `pod: "${name}_${namespace}(${uid})". ${why}`]);
  }
  return nodeFile === undefined ? { nameservers: ['127.0.0.1'], searches: ['.'], options: [] } : node;
}

/** Only the last `search` line counts, but all `options` lines do. */
function parseResolvConf(text: string): DnsSettings {
  const lines = text.split('\n').map((line) => line.trim().split(/\s+/));
  const linesOf = (keyword: string) => lines.filter(([first]) => first === keyword).map((words) => words.slice(1));
  return {
    nameservers: linesOf('nameserver').flatMap((words) => words.slice(0, 1)),
    searches: (linesOf('search').at(-1) ?? [])
      .map((domain) => domain.replace(/\.$/, ''))
      .filter((domain) => domain !== ''),
    options: linesOf('options').flat(),
  };
}
