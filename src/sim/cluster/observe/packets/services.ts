/** The Services by their addresses, and the endpoints for which kube-proxy should have rules. */
import type { EndpointSlice, KubeObject, Service } from '../../../k8s/api/types.ts';
import {
  categorizeEndpoints,
  type EndpointInfo,
  endpointsByPort,
  serviceOfSlice,
} from '../../../k8s/proxy/endpoints.ts';
import { type ServicePortInfo, servicePorts } from '../../../k8s/proxy/service-port.ts';
import { isNodePort } from '../../../kernel/network/network.ts';
import type { KernelState } from '../../../kernel/state.ts';
import { contains, parseCidr, parseIp } from '../../../lib/address.ts';
import { at } from '../../../lib/fields.ts';
import { objectNamed, objectsOf, untilChanged } from '../objects.ts';
import type { Attempt } from './rules.ts';

export interface ProxiedPort extends ServicePortInfo {
  readonly endpoints: readonly EndpointInfo[];
}

export interface ServiceIndex {
  /** By `namespace/name`, by each address, and by node port. */
  readonly ports: ReadonlyMap<string | number, readonly ProxiedPort[]>;
  readonly ranges: readonly NonNullable<ReturnType<typeof parseCidr>>[];
}

export const serviceIndexOf = untilChanged(['services', 'endpointslices'], (state): ServiceIndex => {
  const slices = new Map<string | undefined, EndpointSlice[]>();
  for (const slice of objectsOf(state, 'endpointslices') as (EndpointSlice & KubeObject)[])
    slices.set(serviceOfSlice(slice), [...(slices.get(serviceOfSlice(slice)) ?? []), slice]);
  const ports = new Map<string | number, ProxiedPort[]>();
  for (const service of objectsOf(state, 'services') as (Service & KubeObject)[])
    for (const family of ['IPv4', 'IPv6'] as const)
      for (const port of servicePorts(service, family)) {
        const endpoints = endpointsByPort(port.service, slices.get(port.service) ?? [], family).get(port.key) ?? [];
        for (const key of [port.service, port.clusterIP, ...port.externalIPs, ...port.loadBalancerVIPs, port.nodePort])
          if (key !== 0) ports.set(key, [...(ports.get(key) ?? []), { ...port, endpoints }]);
      }
  const cidrs = objectsOf(state, 'servicecidrs').flatMap((range) => at(range, 'spec', 'cidrs'));
  return { ports, ranges: cidrs.flatMap((cidr) => parseCidr(String(cidr)) ?? []) };
});

export function machineAt(state: KernelState, { ip, host }: Attempt): string | undefined {
  return ip.startsWith('127.') ? host : state.hostByIp.get(ip);
}

/** @returns `port` is undefined if the Service at this address has no such port */
export function serviceCalledBy(state: KernelState, { ports }: ServiceIndex, attempt: Attempt) {
  const atAddress = ports.get(attempt.ip) ?? [];
  const atNodePort = (machineAt(state, attempt) === undefined ? undefined : ports.get(attempt.port)) ?? [];
  const port = [...atAddress.filter((each) => each.port === attempt.port), ...atNodePort].find(
    ({ protocol }) => protocol === attempt.protocol,
  );
  return { port, service: (port ?? atAddress.find(({ clusterIP }) => clusterIP === attempt.ip))?.service };
}

/** Whether the address is of the kind that Services get. */
export function isInServiceRange(state: KernelState, { ranges }: ServiceIndex, attempt: Attempt): boolean {
  if (machineAt(state, attempt) !== undefined) return isNodePort(attempt.port);
  const ip = parseIp(attempt.ip);
  return ip !== undefined && ranges.some((range) => contains(range, ip));
}

/** @returns the endpoints that kube-proxy's own code selects on this node, and whether the policy Local applies */
export function wantedFor(state: KernelState, port: ProxiedPort, { host, ip }: Attempt, isFromOutside: boolean) {
  const zone = objectNamed(state, `node/${host}`)?.metadata.labels?.['topology.kubernetes.io/zone'] ?? '';
  const { cluster, local } = categorizeEndpoints(port.endpoints, port, { nodeName: host, zone });
  const isLocal = ip === port.clusterIP ? port.internalPolicyLocal : port.externalPolicyLocal && isFromOutside;
  return { isLocal, wanted: (isLocal ? local : cluster).map(({ name }) => name) };
}
