/**
 * Completes an update of a Service: omitted addresses and ports keep their allocated values, linked fields are aligned, and
 * fields that the new type does not use are dropped.
 * @source pkg/registry/core/service/storage/storage.go patchAllocatedValues, normalizeClusterIPs; strategy.go dropTypeDependentFields
 */

import { mapSame, withFields } from '../../../../lib/map-same.ts';
import { semanticEqual } from '../../equal.ts';
import type { Service, ServicePort } from '../../types.ts';

type ServiceSpec = Service['spec'];

export function completeServiceUpdate(service: Service, old: Service): Service {
  const spec = withoutUnusedFields(withAlignedIps(withAllocated(service.spec, old.spec), old.spec), old.spec);
  const losesAddresses = spec.type !== 'LoadBalancer' && service.status?.loadBalancer?.ingress !== undefined;
  return withFields(service, losesAddresses ? { spec, status: { ...service.status, loadBalancer: {} } } : { spec });
}

/** Aligns `clusterIPs` with `clusterIP`, for clients that only know the older field. */
export function withAlignedIps(spec: ServiceSpec, old: ServiceSpec | undefined): ServiceSpec {
  const { clusterIP = '', clusterIPs = [] } = spec;
  if (old === undefined)
    return clusterIP !== '' && clusterIPs.length === 0 ? { ...spec, clusterIPs: [clusterIP] } : spec;
  if (clusterIP === (old.clusterIP ?? '')) {
    return clusterIPs.length === 0 ? withFields(spec, { clusterIPs: old.clusterIPs }) : spec;
  }
  if (!semanticEqual(clusterIPs, old.clusterIPs ?? [])) return spec;
  return { ...spec, clusterIPs: clusterIP === '' ? undefined : [clusterIP] };
}

export function needsHealthCheckPort({ type, externalTrafficPolicy }: ServiceSpec): boolean {
  return type === 'LoadBalancer' && externalTrafficPolicy === 'Local';
}

const needsIp = ({ type }: ServiceSpec): boolean => type !== 'ExternalName';
const needsPorts = ({ type }: ServiceSpec): boolean => type === 'NodePort' || type === 'LoadBalancer';

/** Whether ports without a `nodePort` get one. */
export function allocatesNodePorts(spec: ServiceSpec): boolean {
  return spec.type === 'NodePort' || (spec.type === 'LoadBalancer' && spec.allocateLoadBalancerNodePorts !== false);
}

function withAllocated(spec: ServiceSpec, old: ServiceSpec): ServiceSpec {
  let next = spec;
  if (needsIp(spec) && needsIp(old)) {
    if (!next.clusterIP) next = withFields(next, { clusterIP: old.clusterIP });
    if ((next.clusterIPs?.length ?? 0) === 0) next = withFields(next, { clusterIPs: old.clusterIPs });
  }
  if (allocatesNodePorts(spec) && allocatesNodePorts(old) && next.ports !== undefined) {
    const before = new Map((old.ports ?? []).map(({ name = '', nodePort }) => [name, nodePort]));
    const used = new Set(next.ports.map(({ nodePort }) => nodePort));
    const ports = mapSame(next.ports, (port) => {
      const known = before.get(port.name ?? '');
      return port.nodePort || !known || used.has(known) ? port : { ...port, nodePort: known };
    });
    next = withFields(next, { ports });
  }
  if (needsHealthCheckPort(spec) && needsHealthCheckPort(old) && !next.healthCheckNodePort) {
    next = withFields(next, { healthCheckNodePort: old.healthCheckNodePort });
  }
  return next;
}

/** Drops fields that the new type does not use, if the client left them unchanged; changed ones are left for validation to refuse. */
function withoutUnusedFields(spec: ServiceSpec, old: ServiceSpec): ServiceSpec {
  const gone = new Set<keyof ServiceSpec>();
  const isSame = (field: keyof ServiceSpec) => semanticEqual(spec[field], old[field]);
  const dropSame = (...fields: readonly (keyof ServiceSpec)[]) => {
    for (const field of fields) if (spec[field] !== undefined && isSame(field)) gone.add(field);
  };
  if (needsIp(old) && !needsIp(spec)) {
    if (isSame('clusterIP') && isSame('clusterIPs')) dropSame('clusterIP', 'clusterIPs');
    dropSame('ipFamilies', 'ipFamilyPolicy', 'internalTrafficPolicy');
  }
  if (needsHealthCheckPort(old) && !needsHealthCheckPort(spec)) dropSame('healthCheckNodePort');
  if (old.type === 'LoadBalancer' && spec.type !== 'LoadBalancer') {
    dropSame('allocateLoadBalancerNodePorts', 'loadBalancerClass');
  }
  if (isExternallyReachable(old) && !isExternallyReachable(spec)) dropSame('externalTrafficPolicy');
  let next = spec;
  if (gone.size > 0) {
    next = Object.fromEntries(Object.entries(spec).filter(([field]) => !gone.has(field)));
  }
  if (!needsPorts(old) || needsPorts(spec) || next.ports === undefined) return next;
  const before = new Set((old.ports ?? []).map(({ nodePort }) => nodePort));
  if (next.ports.some(({ nodePort }) => nodePort && !before.has(nodePort))) return next;
  return withFields(next, { ports: mapSame(next.ports, withoutNodePort) });
}

/** Whether `externalTrafficPolicy` applies. */
export function isExternallyReachable({ type, externalIPs }: ServiceSpec): boolean {
  return type === 'LoadBalancer' || type === 'NodePort' || (type === 'ClusterIP' && (externalIPs?.length ?? 0) > 0);
}

function withoutNodePort(port: ServicePort): ServicePort {
  if (port.nodePort === undefined) return port;
  const { nodePort: _dropped, ...rest } = port;
  return rest;
}
