/**
 * Validation of what a pod's status says about its devices.
 * @source pkg/apis/core/validation/validation.go validatePodExtendedResourceClaimStatus, validateContainerStatusAllocatedResourcesStatus
 */

import { record } from '../../../../lib/fields.ts';
import { duplicate, type FieldError, invalid, notSupported, required, tooLong } from '../../field-error.ts';
import { pushComplaints } from '../../metadata.ts';
import { isDnsLabel, isDnsSubdomain } from '../../names.ts';
import type { Container, PodSpec } from '../../types.ts';
import { validateRequired, validateUnique } from '../common-validation.ts';
import { type Fields, itemsIn, textIn } from '../fields.ts';

const HEALTH = ['Healthy', 'Unhealthy', 'Unknown'];
const MAX_MESSAGE = 1024;
const MAPPING = ['containerName', 'resourceName', 'requestName'];

export function validateExtendedClaim(errors: FieldError[], status: Fields, spec: PodSpec): void {
  const field = 'status.extendedResourceClaimStatus';
  const mappings = itemsIn(status['requestMappings']);
  if (mappings.length === 0)
    errors.push(required(`${field}.requestMappings`, 'at least one request mapping is required'));
  for (const [i, mapping] of mappings.entries()) {
    const at = `${field}.requestMappings[${i}]`;
    const [name = '', resource = '', request = ''] = MAPPING.map((key) => textIn(mapping[key]));
    const container = [...spec.containers, ...(spec.initContainers ?? [])].find((each) => each.name === name);
    if (container === undefined) {
      const detail = 'must match the name of an entry in spec.initContainers.name or spec.containers.name';
      errors.push(invalid(`${at}.containerName`, name, detail));
    } else if (!requests(container, resource)) {
      const detail =
        'must match the extended resource name of an entry in spec.initContainers.resources.requests or spec.containers.resources.requests';
      errors.push(invalid(`${at}.resourceName`, resource, detail));
    }
    pushComplaints(errors, `${field}.requestName`, request, isDnsLabel(request));
    if (mappings.findIndex((other) => MAPPING.every((key) => other[key] === mapping[key])) < i)
      for (const key of MAPPING) errors.push(duplicate(`${at}.${key}`, textIn(mapping[key])));
  }
  validateRequired(errors, status['resourceClaimName'], `${field}.resourceClaimName`, isDnsSubdomain);
}

export function validateDeviceHealth(
  errors: FieldError[],
  statuses: readonly Fields[],
  container: Container | undefined,
  field: string,
): void {
  for (const [i, status] of statuses.entries()) {
    const name = textIn(status['name']);
    if (container !== undefined) pushComplaints(errors, `${field}[${i}].name`, name, isUsedBy(container, name));
    const devices = itemsIn(status['resources']);
    const at = (j: number) => `${field}[${i}].resources[${j}]`;
    for (const [j, { health, message }] of devices.entries()) {
      if (!HEALTH.includes(textIn(health))) errors.push(notSupported(`${at(j)}.health`, textIn(health), HEALTH));
      if (message === '') errors.push(required(`${at(j)}.message`, 'must be non-empty if specified'));
      if (textIn(message).length > MAX_MESSAGE) errors.push(tooLong(`${at(j)}.message`, MAX_MESSAGE));
    }
    validateUnique(
      errors,
      devices.map(({ resourceID }) => textIn(resourceID)),
      (j) => `${at(j)}.resourceID`,
    );
  }
}

const requests = ({ resources }: Container, name: string) => Object.hasOwn(resources?.requests ?? {}, name);

function isUsedBy(container: Container, name: string): readonly string[] {
  if (!name.startsWith('claim:'))
    return requests(container, name) ? [] : ["must match one of the container's resource requests"];
  const claims = itemsIn(record(container.resources)['claims']);
  return claims.some((claim) => name === `claim:${[claim['name'], claim['request']].filter(Boolean).join('/')}`)
    ? []
    : [
        "must match one of the container's resource claims as 'claim:<claimName>/<requestName>' when container.resources.claims[*].request is set or 'claim:<claimName>' when it is empty",
      ];
}
