/**
 * Taints and tolerations began as JSON in annotations. Those have no effect any more, but they are still validated.
 * @source pkg/apis/core/validation/validation.go ValidateTaintsInNodeAnnotations, ValidateTolerationsInPodAnnotations
 */
import { type GoType, int, pointer, STRING, slice, struct, unmarshal } from '../../../../lib/go-unmarshal.ts';
import { type FieldError, invalid } from '../../field-error.ts';
import type { StringMap } from '../../types.ts';
import { validateTaints, validateTolerations } from './placement-validation.ts';

const TAINT = { key: STRING, value: STRING, effect: STRING };
const TAINTS = slice(struct('core.Taint', TAINT));
const TOLERATIONS = slice(
  struct('core.Toleration', { ...TAINT, operator: STRING, tolerationSeconds: pointer(int(64)) }),
);

export function validateTaintsAnnotation(errors: FieldError[], annotations: StringMap): void {
  const [key, field] = ['scheduler.alpha.kubernetes.io/taints', 'metadata.annotations'];
  validateTaints(errors, listIn(errors, annotations, key, TAINTS, field), `${field}.${key}`);
}

export function validateTolerationsAnnotation(errors: FieldError[], annotations: StringMap, field: string): void {
  const key = 'scheduler.alpha.kubernetes.io/tolerations';
  validateTolerations(errors, listIn(errors, annotations, key, TOLERATIONS, field), `${field}.${key}`);
}

function listIn<Item>(
  errors: FieldError[],
  annotations: StringMap,
  key: string,
  type: GoType<readonly Item[]>,
  field: string,
): readonly Item[] {
  const json = annotations[key];
  if (!json) return [];
  const read = unmarshal(json, type);
  if (!read.ok) errors.push(invalid(field, key, read.error));
  return read.ok ? read.value : [];
}
