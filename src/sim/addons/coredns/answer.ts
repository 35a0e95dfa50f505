/** DNS answers for Services and pods: CoreDNS' kubernetes plugin as a pure function. @source coredns plugin/kubernetes */

import type { Endpoint, EndpointSlice, Service } from '../../k8s/api/types.ts';
import { addressOfReverseName, formatIp, parseIp } from '../../lib/address.ts';
import type { DnsAnswer, DnsQuestion, DnsRecord } from '../../lib/network/dns.ts';

/** The cluster's objects as CoreDNS has them in its caches. */
export interface DnsView {
  namespaceExists(name: string): boolean;
  /** Finds a Service by `namespace/name`. */
  service(key: string): Service | undefined;
  /** EndpointSlices of a Service, by `namespace/name`. */
  slices(service: string): readonly EndpointSlice[];
  /** Services with this cluster IP. */
  serviceWithIp(ip: string): Service | undefined;
  /** Slices with an endpoint of this address. */
  slicesWithIp(ip: string): readonly EndpointSlice[];
}

export interface KubernetesZone {
  /** `cluster.local` */
  readonly zone: string;
  readonly ttlSeconds: number;
  /** `pods insecure`: any IP written with dashes resolves as a pod. */
  readonly pods: 'disabled' | 'insecure';
  /** The only namespaces that have names; undefined = all. */
  readonly namespaces: readonly string[] | undefined;
  /** `endpoint_pod_names`: an endpoint without a hostname has the name of its pod. */
  readonly usesPodNames: boolean;
  /** False with `noendpoints`. */
  readonly hasEndpoints: boolean;
  /** `ignore empty_service` */
  readonly hidesEmptyServices: boolean;
}

export const NX_DOMAIN: DnsAnswer = Object.freeze({ code: 'NXDOMAIN', authoritative: true, answers: [] });
export const SERVER_FAILURE: DnsAnswer = Object.freeze({ code: 'SERVFAIL', authoritative: false, answers: [] });
const NO_DATA: DnsAnswer = Object.freeze({ code: 'NOERROR', authoritative: true, answers: [] });

/** One target of a DNS name. */
interface Target {
  readonly host: string;
  readonly port: number;
  /** Host name used in SRV records. */
  readonly name: string;
}

/** Maximum length of a CNAME chain. */
export const MAX_ALIASES = 8;

/** @param question  a lower-case name in the zone. @param depth  how many aliases have led to it */
export function answerKubernetes(
  view: DnsView,
  { name, type }: DnsQuestion,
  zone: KubernetesZone,
  depth = 0,
): DnsAnswer {
  const prefix = name === zone.zone ? '' : name.slice(0, name.length - zone.zone.length).replace(/\.$/, '');
  if (prefix === '') return NO_DATA;
  if (prefix === 'dns-version') return type === 'TXT' ? found([record(name, 'TXT', '1.1.0', zone)]) : NO_DATA;
  const labels = prefix.split('.');
  const kind = labels.pop();
  if (kind !== 'svc' && kind !== 'pod') return NX_DOMAIN;
  const namespace = labels.pop();
  if (namespace === undefined) return NO_DATA;
  if (!view.namespaceExists(namespace) || !isExposed(namespace, zone)) return NX_DOMAIN;
  const own = labels.pop();
  if (own === undefined) return NO_DATA;
  if (kind === 'pod') return labels.length > 0 ? NX_DOMAIN : answerPod(name, own, type, zone);
  const service = view.service(`${namespace}/${own}`);
  if (service === undefined) return NX_DOMAIN;
  return answerService(view, service, labels, name, type, zone, depth);
}

function answerService(
  view: DnsView,
  service: Service,
  labels: readonly string[],
  name: string,
  type: DnsQuestion['type'],
  zone: KubernetesZone,
  depth: number,
): DnsAnswer {
  const full = `${service.metadata.name}.${service.metadata.namespace}.svc.${zone.zone}`;
  const [port, protocol] = labels.length === 2 ? labels.map((label) => label.replace(/^_/, '')) : [];
  const endpoint = labels.length === 1 ? labels[0] : undefined;
  if (labels.length > 2) return NX_DOMAIN;
  if (service.spec.type === 'ExternalName') {
    if (labels.length > 0) return NX_DOMAIN;
    const target = (service.spec.externalName ?? '').replace(/\.$/, '');
    const alias = record(name, 'CNAME', target, zone);
    if (type === 'SRV') return found([record(name, 'SRV', `0 100 0 ${target}.`, zone)]);
    if (type === 'CNAME' || !target.endsWith(`.${zone.zone}`)) return found([alias]);
    const { answers } = depth < MAX_ALIASES ? answerKubernetes(view, { name: target, type }, zone, depth + 1) : NO_DATA;
    return answers.length === 0 ? NO_DATA : found([alias, ...answers]);
  }
  const fits = (portName: string | undefined, portProtocol: string | undefined) =>
    (port === undefined || port === (portName ?? '').toLowerCase()) &&
    (protocol === undefined || protocol === (portProtocol ?? 'TCP').toLowerCase());
  const targets: Target[] = [];
  const slices = zone.hasEndpoints ? view.slices(`${service.metadata.namespace}/${service.metadata.name}`) : [];
  if (zone.hidesEmptyServices && slices.every((slice) => readyEndpoints(slice).length === 0)) return NX_DOMAIN;
  if (service.spec.clusterIP === 'None' || endpoint !== undefined) {
    for (const slice of slices)
      for (const one of readyEndpoints(slice)) {
        const host = endpointName(one, zone);
        if (endpoint !== undefined && endpoint !== host) continue;
        for (const address of one.addresses)
          for (const { name: portName, protocol: portProtocol, port: number } of slice.ports?.length
            ? slice.ports
            : [{ port: -1 }])
            if (fits(portName, portProtocol))
              targets.push({ host: address, port: number ?? -1, name: `${host}.${full}` });
      }
  } else {
    for (const one of service.spec.ports ?? [])
      if (fits(one.name, one.protocol))
        for (const ip of service.spec.clusterIPs ?? [service.spec.clusterIP ?? ''])
          targets.push({ host: ip, port: one.port, name: full });
  }
  if (targets.length === 0) return NX_DOMAIN;
  return found(recordsOf(name, type, targets, zone));
}

function recordsOf(
  name: string,
  type: DnsQuestion['type'],
  targets: readonly Target[],
  zone: KubernetesZone,
): DnsRecord[] {
  switch (type) {
    case 'A':
    case 'AAAA': {
      const family = type === 'A' ? 4 : 6;
      const addresses = new Set(targets.filter(({ host }) => parseIp(host)?.family === family).map(({ host }) => host));
      return [...addresses].map((address) => record(name, type, address, zone));
    }
    case 'SRV': {
      const weight = Math.max(1, Math.floor(100 / targets.length));
      const values = targets
        .filter(({ port }) => port > 0)
        .map((target) => `0 ${weight} ${target.port} ${target.name}.`);
      return [...new Set(values)].map((data) => record(name, 'SRV', data, zone));
    }
    default:
      return [];
  }
}

function answerPod(name: string, dashed: string, type: DnsQuestion['type'], zone: KubernetesZone): DnsAnswer {
  if (zone.pods === 'disabled') return NX_DOMAIN;
  // `10-244-1-2` is an IPv4 address, `fd00-10-244-1--2` an IPv6 address.
  const isV4 = dashed.split('-').length === 4 && !dashed.includes('--');
  const ip = parseIp(dashed.replaceAll('-', isV4 ? '.' : ':'));
  if (ip === undefined) return NX_DOMAIN;
  const own = ip.family === 4 ? 'A' : 'AAAA';
  return type === own ? found([record(name, own, formatIp(ip), zone)]) : NO_DATA;
}

/** Reverse lookup: `10.0.96.10.in-addr.arpa` → the Service or endpoints with this IP; undefined = unknown IP. */
export function answerReverse(view: DnsView, { name, type }: DnsQuestion, zone: KubernetesZone): DnsAnswer | undefined {
  const ip = addressOfReverseName(name);
  if (ip === undefined || type !== 'PTR') return undefined;
  const service = view.serviceWithIp(ip);
  const names = new Set<string>();
  if (service !== undefined && isExposed(service.metadata.namespace, zone))
    names.add(`${service.metadata.name}.${service.metadata.namespace}`);
  else if (zone.hasEndpoints)
    for (const slice of view.slicesWithIp(ip)) {
      const { labels, namespace } = slice.metadata;
      const owner = labels?.['kubernetes.io/service-name'];
      if (owner === undefined || !isExposed(namespace, zone)) continue;
      for (const one of readyEndpoints(slice))
        if (one.addresses.includes(ip)) names.add(`${endpointName(one, zone)}.${owner}.${namespace}`);
    }
  const records = [...names].map((host) => record(name, 'PTR', `${host}.svc.${zone.zone}.`, zone));
  return records.length === 0 ? undefined : found(records);
}

function isExposed(namespace: string | undefined, { namespaces }: KubernetesZone): boolean {
  return namespaces?.includes(namespace ?? '') ?? true;
}

function readyEndpoints({ endpoints }: EndpointSlice): Endpoint[] {
  return (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false);
}

/** Name of an endpoint: its hostname, or its IP with dashes. */
function endpointName({ hostname, addresses, targetRef }: Endpoint, { usesPodNames }: KubernetesZone): string {
  if (hostname !== undefined && hostname !== '') return hostname;
  if (usesPodNames && targetRef?.name) return targetRef.name;
  return (addresses[0] ?? '').replaceAll('.', '-').replaceAll(':', '-');
}

function record(name: string, type: DnsRecord['type'], data: string, { ttlSeconds }: KubernetesZone): DnsRecord {
  return { name, type, ttlSeconds, data };
}

function found(answers: readonly DnsRecord[]): DnsAnswer {
  return { code: 'NOERROR', authoritative: true, answers };
}
