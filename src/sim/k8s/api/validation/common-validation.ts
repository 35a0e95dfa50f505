/**
 * Checks that many kinds share.
 * @source staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/validation/validation.go, pkg/util/validation/validation.go
 */

import { integer } from '../../../lib/fields.ts';
import type { FieldError } from '../field-error.ts';
import { duplicate, forbiddenField, invalid, required, tooMany, validateChoice } from '../field-error.ts';
import { pushComplaints, validateAnnotations, validateLabels } from '../metadata.ts';
import { isConditionReason, isDnsSubdomain, isHttpPath, isPathSegmentName, isQualifiedName } from '../names.ts';
import type { ObjectMeta } from '../types.ts';
import type { Fields } from './fields.ts';
import { itemsIn, textIn } from './fields.ts';

/** Requires a text, and that `check` has no complaint about it. */
export function validateRequired(
  errors: FieldError[],
  value: unknown,
  field: string,
  check: (text: string) => readonly string[],
): void {
  if (textIn(value) === '') errors.push(required(field));
  else pushComplaints(errors, field, value, check(textIn(value)));
}

/** Refuses each value that an earlier one equals. */
export function validateUnique(
  errors: FieldError[],
  values: readonly unknown[],
  field: (index: number) => string,
): void {
  const seen = new Set<unknown>();
  values.forEach((value, i) => {
    if (seen.has(value)) errors.push(duplicate(field(i), value));
    seen.add(value);
  });
}

/** Refuses a list that is too long. @returns whether its items are to be validated */
export function validateCount(errors: FieldError[], items: readonly unknown[], max: number, field: string): boolean {
  if (items.length > max) errors.push(tooMany(field, items.length, max));
  return items.length <= max;
}

/** `example.com/controller` */
export function validateDomainPath(errors: FieldError[], value: string, field: string): void {
  const [, host, path = ''] = /^([^/]+)\/(.+)$/s.exec(value) ?? [];
  if (value === '') errors.push(required(field));
  else if (host === undefined)
    errors.push(invalid(field, value, 'must be a domain-prefixed path (such as "acme.io/foo")'));
  else {
    pushComplaints(errors, field, host, isDnsSubdomain(host));
    pushComplaints(errors, field, path, isHttpPath(path));
  }
}

export const CONDITION_STATUSES = ['False', 'True', 'Unknown'];

/** Validates conditions of the standard type, `metav1.Condition`. */
export function validateStandardConditions(
  errors: FieldError[],
  conditions: unknown,
  field = 'status.conditions',
): void {
  const all = itemsIn(conditions);
  const types = all.map(({ type }) => textIn(type));
  validateUnique(errors, types, (i) => `${field}[${i}]`);
  all.forEach(({ type, status, observedGeneration, lastTransitionTime, reason }, i) => {
    const at = `${field}[${i}]`;
    if (type) pushComplaints(errors, `${at}.type`, type, isQualifiedName(textIn(type)));
    else errors.push(required(`${at}.type`, 'is required'));
    validateChoice(errors, status, CONDITION_STATUSES, `${at}.status`);
    if (integer(observedGeneration) < 0)
      errors.push(invalid(`${at}.observedGeneration`, observedGeneration, 'must be greater than or equal to zero'));
    if (!lastTransitionTime) errors.push(required(`${at}.lastTransitionTime`));
    validateRequired(errors, reason, `${at}.reason`, isConditionReason);
  });
}

/** The metadata in the template of a claim may have only labels and annotations. */
export function validateTemplateMetadata(
  errors: FieldError[],
  metadata: Partial<ObjectMeta> = {},
  field: string,
): void {
  const { annotations = {}, labels = {}, ...others } = metadata;
  validateAnnotations(errors, annotations, `${field}.annotations`);
  validateLabels(errors, labels, `${field}.labels`);
  for (const [name, value] of Object.entries(others)) {
    // The real server makes the name from Go's `UID`.
    if (value !== null) errors.push(forbiddenField(`${field}.${name === 'uid' ? 'uID' : name}`, 'cannot be set'));
  }
}

/** Validates a reference to an object of any kind. */
export function validateTypedReference(errors: FieldError[], { apiGroup, kind, name }: Fields, field: string): void {
  if (typeof apiGroup === 'string') pushComplaints(errors, `${field}.apiGroup`, apiGroup, isDnsSubdomain(apiGroup));
  validateRequired(errors, kind, `${field}.kind`, isPathSegmentName);
  validateRequired(errors, name, `${field}.name`, isPathSegmentName);
}
