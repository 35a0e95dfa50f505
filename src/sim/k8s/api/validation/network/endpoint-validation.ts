/**
 * Validation of EndpointSlices and Endpoints.
 * @source pkg/apis/core/validation/validation.go ValidateEndpoints, pkg/apis/discovery/validation/validation.go
 */

import { record } from '../../../../lib/fields.ts';
import { duplicate, type FieldError, invalid, notSupported, required, validateChoice } from '../../field-error.ts';
import { pushComplaints } from '../../metadata.ts';
import { isDnsLabel, isDnsSubdomain, isLabelValue, isPortNumber, isQualifiedName } from '../../names.ts';
import type { Endpoint, EndpointSlice, Endpoints } from '../../types.ts';
import { validateCount, validateUnique } from '../common-validation.ts';
import { itemsIn, textIn } from '../fields.ts';
import { PROTOCOLS } from '../pods/container-validation.ts';
import { validateDomain, validateEndpointIp, validateIp } from './address-validation.ts';

const ADDRESS_TYPES = ['FQDN', 'IPv4', 'IPv6'];
const MAX_ENDPOINTS = 1000;
const MAX_HINTS = 8;
const MAX_PORTS = 20_000;

export function validateEndpointSlice(slice: EndpointSlice): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { addressType = '', endpoints, ports } = slice;
  validateChoice(errors, addressType, ADDRESS_TYPES, 'addressType');
  validatePorts(errors, ports ?? []);
  const list = endpoints ?? [];
  if (validateCount(errors, list, MAX_ENDPOINTS, 'endpoints'))
    for (const [i, endpoint] of list.entries()) validateEndpoint(errors, endpoint, addressType, `endpoints[${i}]`);
  return errors;
}

export function validateEndpoints({ subsets }: Endpoints): readonly FieldError[] {
  const errors: FieldError[] = [];
  subsets?.forEach((subset, i) => {
    const { addresses, notReadyAddresses, ports = [] } = subset;
    const field = `subsets[${i}]`;
    if ((addresses?.length ?? 0) + (notReadyAddresses?.length ?? 0) === 0) {
      errors.push(required(field, 'must specify `addresses` or `notReadyAddresses`'));
    }
    for (const list of ['addresses', 'notReadyAddresses'] as const) {
      subset[list]?.forEach(({ ip, hostname, nodeName }, j) => {
        const path = `${field}.${list}[${j}]`;
        validateIp(errors, ip ?? '', `${path}.ip`);
        if (hostname) pushComplaints(errors, `${path}.hostname`, hostname, isDnsLabel(hostname));
        if (nodeName !== undefined) pushComplaints(errors, `${path}.nodeName`, nodeName, isDnsSubdomain(nodeName));
        validateEndpointIp(errors, ip ?? '', `${path}.ip`);
      });
    }
    ports.forEach(({ name, port, protocol = '', appProtocol }, j) => {
      const path = `${field}.ports[${j}]`;
      if (name) pushComplaints(errors, `${path}.name`, name, isDnsLabel(name));
      else if (ports.length > 1) errors.push(required(`${path}.name`));
      pushComplaints(errors, `${path}.port`, port ?? 0, isPortNumber(port ?? 0));
      if (!PROTOCOLS.includes(protocol)) errors.push(notSupported(`${path}.protocol`, protocol, PROTOCOLS));
      if (appProtocol !== undefined)
        pushComplaints(errors, `${path}.appProtocol`, appProtocol, isQualifiedName(appProtocol));
    });
  });
  return errors;
}

function validatePorts(errors: FieldError[], ports: NonNullable<EndpointSlice['ports']>): void {
  if (!validateCount(errors, ports, MAX_PORTS, 'ports')) return;
  const names = new Set<string>();
  ports.forEach(({ name = '', protocol = '', appProtocol }, i) => {
    if (name !== '') pushComplaints(errors, `ports[${i}].name`, name, isDnsLabel(name));
    if (names.has(name)) errors.push(duplicate(`ports[${i}].name`, name));
    names.add(name);
    if (!PROTOCOLS.includes(protocol)) errors.push(notSupported(`ports[${i}].protocol`, protocol, PROTOCOLS));
    if (appProtocol !== undefined)
      pushComplaints(errors, `ports[${i}].appProtocol`, appProtocol, isQualifiedName(appProtocol));
  });
}

function validateEndpoint(errors: FieldError[], endpoint: Endpoint, addressType: string, field: string): void {
  const addresses = endpoint.addresses ?? [];
  if (addressType === 'IPv4' || addressType === 'IPv6') {
    addresses.forEach((address, i) => {
      const ip = validateIp(errors, address, `${field}.addresses[${i}]`);
      if (ip === undefined) return;
      if (`IPv${ip.family}` !== addressType) {
        errors.push(invalid(`${field}.addresses`, address, `must be an ${addressType} address`));
      }
      validateEndpointIp(errors, address, `${field}.addresses[${i}]`);
    });
  }
  if (addressType === 'FQDN') {
    addresses.forEach((address, i) => {
      validateDomain(errors, address, `${field}.addresses[${i}]`);
    });
  }
  if (endpoint.nodeName !== undefined) {
    pushComplaints(errors, `${field}.nodeName`, endpoint.nodeName, isDnsSubdomain(endpoint.nodeName));
  }
  if (endpoint.hostname !== undefined) {
    pushComplaints(errors, `${field}.hostname`, endpoint.hostname, isDnsLabel(endpoint.hostname));
  }
  for (const [list, check] of [
    ['forZones', isLabelValue],
    ['forNodes', isDnsSubdomain],
  ] as const) {
    const names = itemsIn(record(endpoint.hints)[list]).map(({ name }) => textIn(name));
    const at = (i: number) => `${field}.hints.${list}[${i}].name`;
    if (!validateCount(errors, names, MAX_HINTS, `${field}.hints.${list}`)) return;
    validateUnique(errors, names, at);
    for (const [i, name] of names.entries()) pushComplaints(errors, at(i), name, check(name));
  }
}
