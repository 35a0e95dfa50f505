/**
 * Validation of Services: ports, addresses, policies and immutable fields.
 * @source pkg/apis/core/validation/validation.go validateService, ValidateServiceUpdate
 */

import {
  duplicate,
  type FieldError,
  forbiddenField,
  invalid,
  notSupported,
  required,
  validateChoice,
} from '../../field-error.ts';
import { FIELD_IMMUTABLE, pushComplaints, validateLabels } from '../../metadata.ts';
import { isDnsLabel, isDnsSubdomain, isPortNumber, isQualifiedName } from '../../names.ts';
import type { Service, ServicePort, StringMap } from '../../types.ts';
import { internalStruct } from '../internal-form.ts';
import { PROTOCOLS } from '../pods/container-validation.ts';
import { validatePort } from '../pods/probe-validation.ts';
import { validateCidr, validateEndpointIp, validateIp } from './address-validation.ts';
import { isExternallyReachable, needsHealthCheckPort } from './service-update.ts';

type ServiceSpec = Service['spec'];

const TYPES = ['ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort'];
const AFFINITIES = ['ClientIP', 'None'];
const TRAFFIC_POLICIES = ['Cluster', 'Local'];
const DISTRIBUTIONS = ['PreferClose', 'PreferSameZone', 'PreferSameNode'];
const FAMILY_POLICIES = ['PreferDualStack', 'RequireDualStack', 'SingleStack'];
const MAX_AFFINITY_SECONDS = 86_400;

export function validateService({ metadata, spec }: Service): readonly FieldError[] {
  const errors: FieldError[] = [];
  validateTopologyMode(errors, metadata.annotations ?? {});
  const { type = '', ports = [], sessionAffinity = '' } = spec;
  const headless = isHeadless(spec);
  if (ports.length === 0 && !headless && type !== 'ExternalName') errors.push(required('spec.ports'));
  validateType(errors, spec, headless);
  const names = new Set<string>();
  ports.forEach((port, i) => {
    validateServicePort(errors, port, ports.length > 1, names, `spec.ports[${i}]`);
  });
  if (spec.selector !== undefined) validateLabels(errors, spec.selector, 'spec.selector');
  validateChoice(errors, sessionAffinity, AFFINITIES, 'spec.sessionAffinity');
  validateAffinityConfig(errors, spec);
  errors.push(...validateClusterIps(spec));
  spec.externalIPs?.forEach((ip, i) => {
    const field = `spec.externalIPs[${i}]`;
    if (validateIp(errors, ip, field) !== undefined) validateEndpointIp(errors, ip, field);
  });
  validateChoice(errors, type, TYPES, 'spec.type');
  validatePortCombinations(errors, ports, type);
  validateLoadBalancer(errors, spec);
  if (!spec.loadBalancerSourceRanges?.length)
    validateRangeAnnotation(errors, spec, metadata.annotations?.[SOURCE_RANGES]);
  validateTraffic(errors, spec);
  return errors;
}

const TOPOLOGY_MODE = 'service.kubernetes.io/topology-mode';
const TOPOLOGY_HINTS = 'service.kubernetes.io/topology-aware-hints';

function validateTopologyMode(errors: FieldError[], annotations: StringMap): void {
  const [mode, hints] = [annotations[TOPOLOGY_MODE], annotations[TOPOLOGY_HINTS]];
  if (mode === undefined || hints === undefined || mode === hints) return;
  const detail = `must match annotations[${TOPOLOGY_HINTS}] when both are specified`;
  errors.push(invalid(`metadata.annotations[${TOPOLOGY_MODE}]`, mode, detail));
}

function isHeadless(spec: ServiceSpec): boolean {
  return spec.clusterIP === 'None' || spec.clusterIPs?.[0] === 'None';
}

function validateType(errors: FieldError[], spec: ServiceSpec, headless: boolean): void {
  if (headless && (spec.type === 'LoadBalancer' || spec.type === 'NodePort')) {
    errors.push(invalid('spec.clusterIPs[0]', 'None', `may not be set to 'None' for ${spec.type} services`));
  }
  if (spec.type !== 'ExternalName') return;
  const detail = 'may not be set for ExternalName services';
  if ((spec.clusterIPs?.length ?? 0) > 0 || spec.clusterIP) errors.push(forbiddenField('spec.clusterIPs', detail));
  if ((spec.ipFamilies?.length ?? 0) > 0) errors.push(forbiddenField('spec.ipFamilies', detail));
  if (spec.ipFamilyPolicy !== undefined) errors.push(forbiddenField('spec.ipFamilyPolicy', detail));
  const name = (spec.externalName ?? '').replace(/\.$/, '');
  if (name === '') errors.push(required('spec.externalName'));
  else pushComplaints(errors, 'spec.externalName', name, isDnsSubdomain(name));
}

function validateServicePort(
  errors: FieldError[],
  port: ServicePort,
  needsName: boolean,
  names: Set<string>,
  field: string,
): void {
  if (port.name) {
    pushComplaints(errors, `${field}.name`, port.name, isDnsLabel(port.name));
    if (names.has(port.name)) errors.push(duplicate(`${field}.name`, port.name));
    names.add(port.name);
  } else if (needsName) {
    errors.push(required(`${field}.name`));
  }
  pushComplaints(errors, `${field}.port`, port.port ?? 0, isPortNumber(port.port ?? 0));
  validateChoice(errors, port.protocol, PROTOCOLS, `${field}.protocol`);
  validatePort(errors, port.targetPort ?? 0, `${field}.targetPort`);
  if (port.appProtocol !== undefined) {
    pushComplaints(errors, `${field}.appProtocol`, port.appProtocol, isQualifiedName(port.appProtocol));
  }
}

function validateAffinityConfig(errors: FieldError[], spec: ServiceSpec): void {
  const seconds = spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? 0;
  if (spec.sessionAffinity !== 'ClientIP' || (seconds > 0 && seconds <= MAX_AFFINITY_SECONDS)) return;
  const detail = `must be greater than 0 and less than ${MAX_AFFINITY_SECONDS}`;
  errors.push(invalid('spec.sessionAffinityConfig.clientIP.timeoutSeconds', seconds, detail));
}

/** Checks of cluster IPs and IP families that must pass before addresses are allocated. */
export function validateClusterIps(spec: ServiceSpec): readonly FieldError[] {
  const errors: FieldError[] = [];
  if (spec.type === 'ExternalName') return errors;
  const { clusterIP = '', clusterIPs = [], ipFamilies = [], ipFamilyPolicy } = spec;
  if (clusterIP !== '' && clusterIPs[0] !== clusterIP) {
    errors.push(invalid('spec.clusterIPs', clusterIPs, 'first value must match `clusterIP`'));
  } else if (clusterIP === '' && clusterIPs.length > 0) {
    errors.push(invalid('spec.clusterIPs', clusterIPs, 'must be empty when `clusterIP` is not specified'));
  }
  ipFamilies.forEach((family, i) => {
    const field = `spec.ipFamilies[${i}]`;
    if (family !== 'IPv4' && family !== 'IPv6') errors.push(notSupported(field, family, ['IPv4', 'IPv6']));
    if (ipFamilies.indexOf(family) < i) errors.push(duplicate(field, family));
  });
  if (ipFamilyPolicy !== undefined && !FAMILY_POLICIES.includes(ipFamilyPolicy)) {
    errors.push(notSupported('spec.ipFamilyPolicy', ipFamilyPolicy, FAMILY_POLICIES));
  }
  const before = errors.length;
  const families = clusterIPs.map((address, i) => {
    if (i > 0 || address !== 'None') return validateIp(errors, address, `spec.clusterIPs[${i}]`)?.family;
    if (clusterIPs.length > 1) {
      errors.push(invalid('spec.clusterIPs', clusterIPs, "'None' must be the first and only value"));
    }
    return undefined;
  });
  const isUnreadable = errors.length > before;
  if (clusterIPs.length > 2) errors.push(invalid('spec.clusterIPs', clusterIPs, 'may only hold up to 2 values'));
  if (isUnreadable || clusterIPs[0] === 'None') return errors;
  if (clusterIPs.length > 1 && new Set(families).size < 2) {
    errors.push(invalid('spec.clusterIPs', clusterIPs, 'may specify no more than one IP for each IP family'));
  }
  clusterIPs.forEach((address, i) => {
    const wanted = ipFamilies[i];
    if ((wanted !== 'IPv4' && wanted !== 'IPv6') || wanted === `IPv${families[i]}`) return;
    const detail = `expected an ${wanted} value as indicated by \`ipFamilies[${i}]\``;
    errors.push(invalid(`spec.clusterIPs[${i}]`, address, detail));
  });
  return errors;
}

function validatePortCombinations(errors: FieldError[], ports: readonly ServicePort[], type: string): void {
  if (type === 'ClusterIP') {
    ports.forEach((port, i) => {
      if (!port.nodePort) return;
      errors.push(forbiddenField(`spec.ports[${i}].nodePort`, "may not be used when `type` is 'ClusterIP'"));
    });
  }
  ports.forEach(({ protocol, nodePort }, i) => {
    if (nodePort && ports.findIndex((other) => other.nodePort === nodePort && other.protocol === protocol) < i)
      errors.push(duplicate(`spec.ports[${i}].nodePort`, nodePort));
  });
  const taken = new Set<string>();
  ports.forEach(({ protocol, port }, i) => {
    const key = `${protocol}/${port}`;
    if (taken.has(key)) errors.push(duplicate(`spec.ports[${i}]`, internalStruct('ServicePort', { protocol, port })));
    taken.add(key);
  });
}

function validateLoadBalancer(errors: FieldError[], spec: ServiceSpec): void {
  const balanced = spec.type === 'LoadBalancer';
  const only = "may only be used when `type` is 'LoadBalancer'";
  const ranges = spec.loadBalancerSourceRanges ?? [];
  if (ranges.length > 0 && !balanced) errors.push(forbiddenField('spec.LoadBalancerSourceRanges', only));
  ranges.forEach((range, i) => {
    const text = range.trim();
    validateCidr(errors, text, `spec.LoadBalancerSourceRanges[${i}]`);
  });
  if (spec.allocateLoadBalancerNodePorts !== undefined && !balanced) {
    errors.push(forbiddenField('spec.allocateLoadBalancerNodePorts', only));
  }
  if (spec.loadBalancerClass === undefined) return;
  if (!balanced) errors.push(forbiddenField('spec.loadBalancerClass', only));
  else
    pushComplaints(errors, 'spec.loadBalancerClass', spec.loadBalancerClass, isQualifiedName(spec.loadBalancerClass));
}

const SOURCE_RANGES = 'service.beta.kubernetes.io/load-balancer-source-ranges';

function validateRangeAnnotation(errors: FieldError[], { type }: ServiceSpec, ranges: string | undefined): void {
  if (ranges === undefined) return;
  const field = `metadata.annotations[${SOURCE_RANGES}]`;
  if (type !== 'LoadBalancer') errors.push(forbiddenField(field, "may only be used when `type` is 'LoadBalancer'"));
  if (ranges.trim() !== '') for (const range of ranges.split(',')) validateCidr(errors, range.trim(), field);
}

function validateTraffic(errors: FieldError[], spec: ServiceSpec): void {
  const { externalTrafficPolicy, internalTrafficPolicy, healthCheckNodePort, trafficDistribution } = spec;
  if (!isExternallyReachable(spec)) {
    if (externalTrafficPolicy) {
      const detail = 'may only be set for externally-accessible services';
      errors.push(invalid('spec.externalTrafficPolicy', externalTrafficPolicy, detail));
    }
  } else validateChoice(errors, externalTrafficPolicy, TRAFFIC_POLICIES, 'spec.externalTrafficPolicy');
  if (!needsHealthCheckPort(spec) && healthCheckNodePort) {
    const detail = "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'";
    errors.push(invalid('spec.healthCheckNodePort', healthCheckNodePort, detail));
  } else if (healthCheckNodePort) {
    pushComplaints(errors, 'spec.healthCheckNodePort', healthCheckNodePort, isPortNumber(healthCheckNodePort));
  }
  if (internalTrafficPolicy !== undefined && !TRAFFIC_POLICIES.includes(internalTrafficPolicy)) {
    errors.push(notSupported('spec.internalTrafficPolicy', internalTrafficPolicy, TRAFFIC_POLICIES));
  }
  if (trafficDistribution !== undefined && !DISTRIBUTIONS.includes(trafficDistribution)) {
    errors.push(notSupported('spec.trafficDistribution', trafficDistribution, DISTRIBUTIONS));
  }
}

/** Reports immutable fields first, then the errors of a new Service. */
export function validateServiceUpdate(service: Service, old: Service): readonly FieldError[] {
  const errors: FieldError[] = [];
  const [spec, before] = [service.spec, old.spec];
  if (spec.type !== 'ExternalName' && before.type !== 'ExternalName') {
    validateSamePrimary(errors, spec, before);
  }
  const bothBalanced = spec.type === 'LoadBalancer' && before.type === 'LoadBalancer';
  if (bothBalanced && spec.loadBalancerClass !== before.loadBalancerClass) {
    errors.push(invalid('spec.loadBalancerClass', spec.loadBalancerClass ?? null, 'may not change once set'));
  }
  const bothChecked = needsHealthCheckPort(spec) && needsHealthCheckPort(before);
  if (bothChecked && spec.healthCheckNodePort !== before.healthCheckNodePort) {
    errors.push(forbiddenField('spec.healthCheckNodePort', FIELD_IMMUTABLE));
  }
  errors.push(...validateService(service));
  return errors;
}

/** The primary cluster IP and its family may not change; a secondary one may be added or removed. */
function validateSamePrimary(errors: FieldError[], spec: ServiceSpec, before: ServiceSpec): void {
  if (isHeadless(spec) && isHeadless(before)) return;
  const once = 'may not change once set';
  const [addresses, had] = [spec.clusterIPs ?? [], before.clusterIPs ?? []];
  const checked = addresses.length === had.length ? had.length : Math.min(1, addresses.length, had.length);
  for (let i = 0; i < checked; i++) {
    if (addresses[i] !== had[i]) errors.push(invalid(`spec.clusterIPs[${i}]`, addresses, once));
  }
  if (isHeadless(spec) || isHeadless(before)) return;
  const [families, hadFamilies] = [spec.ipFamilies ?? [], before.ipFamilies ?? []];
  // Like the real server, this always names the first family, and quotes the addresses if the number of families changes.
  const isSameCount = families.length === hadFamilies.length;
  for (let i = 0; i < Math.min(isSameCount ? 2 : 1, families.length, hadFamilies.length); i++) {
    if (families[i] !== hadFamilies[i])
      errors.push(invalid('spec.ipFamilies[0]', isSameCount ? families : addresses, once));
  }
}
