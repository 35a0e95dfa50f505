/**
 * Reads a machine's iptables rules as written by kube-proxy, from a Service's address through KUBE-SVC and KUBE-SEP to a pod, and compares them with the
 * API, to show stale rules.
 */

import type { EndpointSlice, KubeObject, Pod, Service } from '../../k8s/api/types.ts';
import type { KernelState } from '../../kernel/state.ts';
import { formatCidr } from '../../lib/address.ts';
import { memoizeLast } from '../../lib/memoize-last.ts';
import type { Chain } from '../../linux/netfilter/iptables.ts';
import { printRule } from '../../linux/netfilter/iptables-print.ts';
import { chainOf, commentOf, type Rule } from '../../linux/netfilter/iptables-rule.ts';
import { networkOf } from '../../linux/network/connection-routing.ts';
import type { HostNetwork } from '../../linux/network/host.ts';
import { lastChangeOf } from './changes.ts';
import { objectsOf } from './objects.ts';

export interface IptablesView {
  readonly kind: 'iptables';
  readonly services: readonly ServiceRules[];
  /** Rules in built-in chains that are not from Kubernetes, as printed by iptables-save. */
  readonly others: readonly string[];
}

export interface ServiceRules {
  /** `default/web:http` */
  readonly port: string;
  /** `10.96.0.10:53/udp` */
  readonly address: string;
  /** `KUBE-SVC-…`; empty if the node has no rule for it. */
  readonly chain: string;
  readonly state: 'current' | 'deleted' | 'refused' | 'unknown';
  readonly endpoints: readonly EndpointRules[];
}

export interface EndpointRules {
  /** `KUBE-SEP-…`; empty if the endpoint exists in the API but the node has no rule for it. */
  readonly chain: string;
  /** `10.244.1.2:80` */
  readonly target: string;
  /** Share of the traffic, 0…1. */
  readonly share: number;
  /** `default/web-…`; empty if no pod has this address. */
  readonly pod: string;
  readonly state: 'current' | 'missing' | 'stale';
}

/** A service port according to the API. */
interface ServicePort {
  readonly address: string;
  readonly targets: ReadonlySet<string>;
}

type Chains = ReadonlyMap<string, Chain> | undefined;
type Tables = ReadonlyMap<string, { readonly chains: ReadonlyMap<string, Chain> }>;

/** The last view of each machine. */
const views = new WeakMap<HostNetwork, ReturnType<typeof memoizeLast<IptablesView>>>();

export function iptablesOf(state: KernelState, host: string): IptablesView {
  const network = networkOf(state, host);
  const remember = views.get(network) ?? memoizeLast<IptablesView>();
  views.set(network, remember);
  const { tables } = network.netfilter;
  // Chains are immutable, so comparing references is enough.
  const chains = [...tables.values()].flatMap((table) => [...table.chains.values()]);
  return remember([lastChangeOf(state), ...chains], () => readTables(state, tables));
}

function readTables(state: KernelState, tables: Tables): IptablesView {
  const nat = tables.get('nat')?.chains;
  const filter = tables.get('filter')?.chains;
  const wanted = servicePorts(state);
  const pods = podsByIp(state);
  const services: ServiceRules[] = [];
  const seen = new Set<string>();
  const toService = (nat?.get('KUBE-SERVICES')?.rules ?? []).filter((rule) => rule.destination !== undefined);
  const refusing = (filter?.get('KUBE-SERVICES')?.rules ?? []).filter((rule) => rule.target?.target === 'REJECT');
  for (const rule of [...toService, ...refusing]) {
    const port = commentOf(rule).split(' ')[0] ?? '';
    if (port === '' || seen.has(port)) continue;
    seen.add(port);
    const api = wanted.get(port);
    const chain = chainOf(rule) ?? '';
    services.push({
      port,
      address: addressOf(rule),
      chain,
      state: api === undefined ? 'deleted' : chain === '' ? 'refused' : 'current',
      endpoints: endpointsOf(nat, chain, api, pods),
    });
  }
  for (const [port, api] of wanted) {
    if (seen.has(port)) continue;
    services.push({
      port,
      address: api.address,
      chain: '',
      state: 'unknown',
      endpoints: endpointsOf(nat, '', api, pods),
    });
  }
  return { kind: 'iptables', services, others: otherRules(tables) };
}

function endpointsOf(
  nat: Chains,
  chain: string,
  api: ServicePort | undefined,
  pods: ReadonlyMap<string, string>,
): EndpointRules[] {
  const found: EndpointRules[] = [];
  let rest = 1;
  for (const rule of nat?.get(chain)?.rules ?? []) {
    const next = chainOf(rule);
    if (next === undefined || !next.startsWith('KUBE-SEP-')) continue;
    // With session affinity, a first set of rules leads known clients back to their endpoint.
    if (rule.matches.some(({ match }) => match === 'recent')) continue;
    const chance = rule.matches.find((match) => match.match === 'statistic')?.probability ?? 1;
    const target = targetOf(nat, next);
    const isCurrent = api?.targets.has(target) === true;
    found.push({
      chain: next,
      target,
      share: rest * chance,
      pod: podAt(target, pods),
      state: isCurrent ? 'current' : 'stale',
    });
    rest *= 1 - chance;
  }
  const served = new Set(found.map(({ target }) => target));
  for (const target of api?.targets ?? [])
    if (!served.has(target)) found.push({ chain: '', target, share: 0, pod: podAt(target, pods), state: 'missing' });
  return found;
}

function targetOf(nat: Chains, chain: string): string {
  for (const { target } of nat?.get(chain)?.rules ?? [])
    if (target?.target === 'DNAT') return `${target.ip}:${target.port ?? ''}`;
  return '';
}

export function podAt(target: string, pods: ReadonlyMap<string, string>): string {
  return pods.get(target.slice(0, target.lastIndexOf(':'))) ?? '';
}

function addressOf({ destination, protocol, matches }: Rule): string {
  const ip = destination === undefined ? '' : formatCidr(destination.cidr).replace(/\/(32|128)$/, '');
  const port = matches.flatMap((match) => ('destinationPort' in match ? [match.destinationPort?.low] : []))[0];
  return `${ip}:${port ?? ''}/${protocol?.name ?? ''}`;
}

/** @returns all ports of Services with an address, with their ready endpoints */
export function servicePorts(state: KernelState): ReadonlyMap<string, ServicePort> {
  const slices = new Map<string, EndpointSlice[]>();
  for (const slice of objectsOf(state, 'endpointslices') as (EndpointSlice & KubeObject)[]) {
    const service = `${slice.metadata.namespace}/${slice.metadata.labels?.['kubernetes.io/service-name']}`;
    slices.set(service, [...(slices.get(service) ?? []), slice]);
  }
  const ports = new Map<string, ServicePort>();
  for (const { metadata, spec } of objectsOf(state, 'services') as (Service & KubeObject)[]) {
    if (!spec.clusterIP || spec.clusterIP === 'None') continue;
    const service = `${metadata.namespace}/${metadata.name}`;
    for (const { name = '', port, protocol = 'TCP' } of spec.ports ?? [])
      ports.set(name === '' ? service : `${service}:${name}`, {
        address: `${spec.clusterIP}:${port}/${protocol.toLowerCase()}`,
        targets: new Set((slices.get(service) ?? []).flatMap((slice) => readyTargets(slice, name))),
      });
  }
  return ports;
}

function readyTargets({ endpoints, ports }: EndpointSlice, portName: string): string[] {
  const port = ports?.find(({ name = '' }) => name === portName)?.port;
  const ready = (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false);
  return port === undefined ? [] : ready.flatMap(({ addresses }) => addresses.map((ip) => `${ip}:${port}`));
}

export function podsByIp(state: KernelState): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const { metadata, spec, status } of objectsOf(state, 'pods') as (Pod & KubeObject)[])
    if (status?.podIP && spec.hostNetwork !== true) found.set(status.podIP, `${metadata.namespace}/${metadata.name}`);
  return found;
}

/** A rule that jumps to a Kubernetes chain belongs to Kubernetes; all others are returned. */
function otherRules(tables: Tables): string[] {
  const found: string[] = [];
  for (const [table, { chains }] of tables) {
    for (const [name, { rules, policy }] of chains) {
      if (/^(KUBE|CNI|FLANNEL)-/.test(name)) continue;
      if (policy === 'DROP') found.push(`${table}: -P ${name} DROP`);
      for (const rule of rules)
        if (!/^(KUBE|CNI|FLANNEL)-/.test(chainOf(rule) ?? '')) found.push(`${table}: -A ${name} ${printRule(rule)}`);
    }
  }
  return found;
}
