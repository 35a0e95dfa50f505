import { mapSame, withFields } from '../../../../lib/map-same.ts';
import { type FieldError, forbiddenField } from '../../field-error.ts';
import { defineKind } from '../../kind.ts';
import { nameIsDnsLabel } from '../../names.ts';
import { age, columns, formatLabels } from '../../table.ts';
import type { Service, ServicePort } from '../../types.ts';
import {
  completeServiceUpdate,
  isExternallyReachable,
  withAlignedIps,
} from '../../validation/network/service-update.ts';
import { validateService, validateServiceUpdate } from '../../validation/network/service-validation.ts';
import { validateLoadBalancerIngress } from '../../validation/status-validation.ts';
import { serviceWarnings } from '../../validation/warnings.ts';

/** @source pkg/registry/core/service/strategy.go, pkg/apis/core/v1/defaults.go */
export const services = defineKind<Service>({
  kind: 'Service',
  plural: 'services',
  shortNames: ['svc'],
  categories: ['all'],
  namespaced: true,
  subresources: ['proxy', 'status'],
  storagePrefix: '/registry/services/specs',
  schema: 'core.Service',
  validateName: nameIsDnsLabel,
  createOnUpdate: true,
  initialStatus: { loadBalancer: {} },
  defaults: defaultService,
  prepareCreate: (service) => withFields(service, { spec: withAlignedIps(service.spec, undefined) }),
  prepareUpdate: completeServiceUpdate,
  validate: validateService,
  revalidateOnUpdate: false,
  validateUpdate: validateServiceUpdate,
  validateStatusUpdate({ spec, status }) {
    const ingressPoints = status?.loadBalancer?.ingress ?? [];
    const errors: FieldError[] = [];
    if (spec.type === 'LoadBalancer') validateLoadBalancerIngress(errors, ingressPoints);
    else if (ingressPoints.length > 0) {
      const detail = "may only be used when `spec.type` is 'LoadBalancer'";
      errors.push(forbiddenField('status.loadBalancer.ingress', detail));
    }
    return errors;
  },
  warnings: serviceWarnings,
  columns: columns('Name,Type,Cluster-IP,External-IP,Port(s),Age|Selector'),
  row: (service, nowMs, wide) => [
    service.metadata.name,
    service.spec.type ?? '',
    service.spec.clusterIPs?.[0] ?? '<none>',
    externalIps(service, wide),
    (service.spec.ports ?? []).map(portText).join(',') || '<none>',
    age(service, nowMs),
    formatLabels(service.spec.selector),
  ],
  fieldLabels: ['spec.clusterIP', 'spec.type'],
  selectableFields: (service) => ({
    'spec.clusterIP': service.spec.clusterIP ?? '',
    'spec.type': service.spec.type ?? '',
  }),
});

function defaultService(service: Service): Service {
  const { spec } = service;
  const type = spec.type ?? 'ClusterIP';
  const sessionAffinity = spec.sessionAffinity ?? 'None';
  let next = withFields(spec, { type, sessionAffinity });
  if (sessionAffinity === 'None' && next.sessionAffinityConfig !== undefined) {
    const { sessionAffinityConfig: _none, ...rest } = next;
    next = rest;
  }
  if (sessionAffinity === 'ClientIP' && next.sessionAffinityConfig?.clientIP?.timeoutSeconds === undefined) {
    next = { ...next, sessionAffinityConfig: { clientIP: { timeoutSeconds: 10_800 } } };
  }
  if (next.ports !== undefined) next = withFields(next, { ports: mapSame(next.ports, defaultPort) });
  const external = isExternallyReachable(next);
  if (external && next.externalTrafficPolicy === undefined) next = { ...next, externalTrafficPolicy: 'Cluster' };
  if (type !== 'ExternalName' && next.internalTrafficPolicy === undefined) {
    if (type === 'ClusterIP' || external) next = { ...next, internalTrafficPolicy: 'Cluster' };
  }
  if (type === 'ExternalName' && /^(Cluster|Local)$/.test(next.internalTrafficPolicy ?? ''))
    next = { ...next, internalTrafficPolicy: undefined };
  if (type === 'LoadBalancer') {
    next = withFields(next, { allocateLoadBalancerNodePorts: next.allocateLoadBalancerNodePorts ?? true });
  }
  const ingressPoints = service.status?.loadBalancer?.ingress;
  if (type !== 'LoadBalancer' || ingressPoints === undefined) return withFields(service, { spec: next });
  const ingress = mapSame(ingressPoints, (point) =>
    point.ip ? withFields(point, { ipMode: point.ipMode ?? 'VIP' }) : point,
  );
  const loadBalancer = withFields(service.status?.loadBalancer ?? {}, { ingress });
  return withFields(service, { spec: next, status: withFields(service.status ?? {}, { loadBalancer }) });
}

function defaultPort(port: ServicePort): ServicePort {
  const { protocol, targetPort } = port;
  const missing = targetPort === undefined || targetPort === 0 || targetPort === '';
  return withFields(port, { protocol: protocol ?? 'TCP', targetPort: missing ? port.port : targetPort });
}

const CLIPPED_WIDTH = 16;

function externalIps(service: Service, wide: boolean): string {
  const { type, externalIPs = [], externalName } = service.spec;
  switch (type) {
    case 'ClusterIP':
    case 'NodePort':
      return externalIPs.join(',') || '<none>';
    case 'LoadBalancer': {
      const addresses = loadBalancerAddresses(service.status?.loadBalancer, wide);
      if (externalIPs.length > 0) return [...(addresses === '' ? [] : addresses.split(',')), ...externalIPs].join(',');
      return addresses || '<pending>';
    }
    case 'ExternalName':
      return externalName ?? '';
    default:
      return '<unknown>';
  }
}

/** The load balancer's addresses, sorted; shortened to 16 characters unless wide. */
export function loadBalancerAddresses(
  status:
    | {
        readonly ingress?:
          | readonly { readonly ip?: string | undefined; readonly hostname?: string | undefined }[]
          | undefined;
      }
    | undefined,
  wide: boolean,
): string {
  const addresses = new Set((status?.ingress ?? []).map(({ ip, hostname }) => ip || hostname || ''));
  addresses.delete('');
  const text = [...addresses].sort().join(',');
  return wide || text.length <= CLIPPED_WIDTH ? text : `${text.slice(0, CLIPPED_WIDTH - 3)}...`;
}

function portText({ port, nodePort, protocol }: ServicePort): string {
  return nodePort ? `${port}:${nodePort}/${protocol ?? ''}` : `${port}/${protocol ?? ''}`;
}
