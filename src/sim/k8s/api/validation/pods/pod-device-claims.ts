/**
 * Validation of device claims (dynamic resource allocation): those of a pod, and those its containers use.
 * @source pkg/apis/core/validation/validation.go validatePodResourceClaim, validateResourceClaimNames
 */

import { duplicate, type FieldError, invalid, notFoundField, required } from '../../field-error.ts';
import { pushComplaints } from '../../metadata.ts';
import { isDnsLabel, isDnsSubdomain } from '../../names.ts';
import type { PodSpec } from '../../types.ts';
import type { Fields } from '../fields.ts';
import { internalStruct } from '../internal-form.ts';

export function validateResourceClaims(errors: FieldError[], claims: readonly Fields[], field: string): void {
  const names = new Set<string>();
  claims.forEach((claim, i) => {
    const path = `${field}[${i}]`;
    const name = String(claim['name'] ?? '');
    if (name === '') errors.push(required(`${path}.name`));
    else if (names.has(name)) errors.push(duplicate(`${path}.name`, name));
    else pushComplaints(errors, `${path}.name`, name, isDnsLabel(name));
    names.add(name);
    const sources = (['resourceClaimName', 'resourceClaimTemplateName'] as const).filter(
      (source) => claim[source] !== undefined,
    );
    if (sources.length !== 1) {
      const detail =
        sources.length === 0
          ? 'must specify one of: `resourceClaimName`, `resourceClaimTemplateName`'
          : 'at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified';
      errors.push(invalid(path, internalStruct('PodResourceClaim', claim), detail));
    }
    for (const source of sources) {
      pushComplaints(errors, `${path}.${source}`, claim[source], isDnsSubdomain(String(claim[source])));
    }
  });
}

/** Validates the claims a container uses: a claim of the pod as a whole, or single requests of it. */
export function validateUsedClaims(errors: FieldError[], used: unknown, spec: PodSpec, field: string): void {
  if (!Array.isArray(used)) return;
  const known = [...new Set((spec.resourceClaims ?? []).map(({ name }) => String(name ?? '')))].filter(Boolean).sort();
  const taken = new Set<string>();
  (used as readonly Fields[]).forEach((claim, i) => {
    const path = `${field}[${i}]`;
    const name = String(claim['name'] ?? '');
    const request = String(claim['request'] ?? '');
    if (name === '') {
      errors.push(required(path));
      return;
    }
    const key = request === '' ? name : `${name}/${request}`;
    if (taken.has(name)) errors.push(duplicate(path, name));
    else {
      if (request !== '') pushComplaints(errors, `${path}.request`, request, isDnsLabel(request));
      if (taken.has(key)) errors.push(duplicate(path, key));
      else if (request === '' && [...taken].some((other) => other.startsWith(`${name}/`))) {
        errors.push(duplicate(path, name));
      }
      taken.add(key);
    }
    if (known.includes(name)) return;
    const among = known.length === 0 ? ' which is empty' : `: ${known.join(', ')}`;
    const missing = notFoundField(path, name);
    errors.push({ ...missing, body: `${missing.body}: must be one of the names in pod.spec.resourceClaims${among}` });
  });
}
