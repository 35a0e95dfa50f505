/**
 * Validation of Nodes: taints, quantities and immutable fields.
 * @source pkg/apis/core/validation/validation.go ValidateNode, ValidateNodeUpdate
 */

import { record } from '../../../lib/fields.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import { semanticEqual } from '../equal.ts';
import { duplicate, type FieldError, forbiddenField, invalid } from '../field-error.ts';
import type { Node } from '../types.ts';
import { textsIn } from './fields.ts';
import { validateCidr } from './network/address-validation.ts';
import { validateTaintsAnnotation } from './pods/old-annotations.ts';
import { validateTaints } from './pods/placement-validation.ts';
import { validateResourceQuantity } from './pods/resource-validation.ts';

export function validateNode(node: Node): readonly FieldError[] {
  const errors: FieldError[] = [];
  validateTaintsAnnotation(errors, node.metadata.annotations ?? {});
  if (node.spec?.taints !== undefined) validateTaints(errors, node.spec.taints, 'metadata.taints');
  for (const list of ['capacity', 'allocatable'] as const) {
    const amounts = node.status?.[list];
    for (const name in amounts) validateResourceQuantity(errors, name, amounts[name] ?? 0, `status.${list}.${name}`);
  }
  node.spec?.podCIDRs?.forEach((cidr, i) => {
    validateCidr(errors, cidr, `spec.podCIDRs[${i}]`);
  });
  const swap = record(record(node.status?.nodeInfo)['swap'])['capacity'];
  if (typeof swap === 'number' && swap <= 0)
    errors.push(invalid('metadata.nodeSwapStatus.capacity', swap, 'must be greater than zero'));
  validateDeclaredFeatures(errors, textsIn(node.status?.['declaredFeatures']));
  const cidrs = node.spec?.podCIDRs ?? [];
  if (cidrs.length > 2 || (cidrs.length === 2 && cidrs[0]?.includes(':') === cidrs[1]?.includes(':'))) {
    errors.push(invalid('spec.podCIDRs', cidrs, 'may specify no more than one CIDR for each IP family'));
  }
  return errors;
}

function validateDeclaredFeatures(errors: FieldError[], features: readonly string[]): void {
  features.forEach((feature, i) => {
    const [field, previous = ''] = [`status.declaredFeatures[${i}]`, features[i - 1]];
    if (!/^[A-Z][a-zA-Z0-9]*(\/[a-zA-Z][a-zA-Z0-9]*)*$/.test(feature)) {
      const rule =
        "must start with an UpperCamelCase segment, with subsequent segments separated by '/' (e.g., MyFeature or MyFeature/mySubFeature), and contain only alphanumeric characters and slashes";
      errors.push(invalid(field, feature, `invalid feature name ${goQuote(feature)}: ${rule}`));
    }
    if (i > 0 && feature === previous) errors.push(duplicate(field, feature));
    else if (feature < previous) errors.push(invalid(field, feature, 'list must be sorted alphabetically'));
  });
}

export function validateNodeUpdate(node: Node, old: Node): readonly FieldError[] {
  const errors: FieldError[] = [];
  const seen = new Set<string>();
  node.status?.addresses?.forEach((address, i) => {
    const key = `${address.type}/${address.address}`;
    if (seen.has(key)) {
      errors.push(duplicate(`status.addresses[${i}]`, { Type: address.type, Address: address.address }));
    }
    seen.add(key);
  });
  const before = old.spec?.podCIDRs ?? [];
  if (before.length > 0 && !semanticEqual(before, node.spec?.podCIDRs)) {
    const detail = 'node updates may not change podCIDR except from "" to valid';
    errors.push(forbiddenField('spec.podCIDRs', detail));
  }
  if (old.spec?.providerID && old.spec.providerID !== node.spec?.providerID) {
    const change = node.spec?.providerID ? 'modified' : 'cleared';
    errors.push(invalid('spec.providerID', null, `field cannot be ${change} once set`));
  }
  if (node.spec?.externalID !== old.spec?.externalID)
    errors.push(forbiddenField('spec.externalID', 'may not be updated'));
  return errors;
}
