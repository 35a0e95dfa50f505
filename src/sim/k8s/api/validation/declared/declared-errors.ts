/**
 * Declarative validation: runs the checks of `markers.ts` after a kind's own validation.
 * @source staging/src/k8s.io/apiserver/pkg/registry/rest/validate.go
 */
import { list, record } from '../../../../lib/fields.ts';
import { decodedEqual } from '../../equal.ts';
import type { FieldError } from '../../field-error.ts';
import { mustTypeSchema } from '../../schema.ts';
import type { Check, Checked } from './checks.ts';
import { FIELD_MARKERS, TYPE_MARKERS } from './markers.ts';

/**
 * The kind's own errors and then the declared ones. A declared error replaces an own error that reports the same mistake.
 * @param old  absent for a new object; a field that an update leaves as it is gets no declared error
 */
export function withDeclaredErrors(
  own: readonly FieldError[],
  typeName: string,
  object: object,
  old?: object,
): readonly FieldError[] {
  if (FIELD_MARKERS[typeName] === undefined) return own;
  const type = { kind: 'object', typeName, goName: typeName } as const;
  const declared = errorsInside({ value: object, old, isUpdate: old !== undefined, field: '', type });
  if (declared.length === 0) return own;
  return [...own.filter((error) => !declared.some((other) => isSameMistake(error, other))), ...declared];
}

/** A value can be invalid for several reasons, and only a wrong format is found twice. */
function isSameMistake(own: FieldError, declared: FieldError): boolean {
  if (own.type !== declared.type || own.field !== declared.field) return false;
  return own.type !== 'FieldValueInvalid' || declared.isFormat === true;
}

function errorsInside(checked: Checked): readonly FieldError[] {
  const { value, old, field, type } = checked;
  const ofItem = (item: unknown, key: number | string, of: Checked['type']) =>
    errorsInside({ value: item, old: undefined, isUpdate: false, field: `${field}[${key}]`, type: of });
  if (type.kind === 'scalar') return [];
  if (type.kind === 'list') return list(value).flatMap((item, i) => ofItem(item, i, type.of));
  if (type.kind === 'map') return Object.entries(record(value)).flatMap(([key, item]) => ofItem(item, key, type.of));
  const errors = (TYPE_MARKERS[type.typeName] ?? []).flatMap((check) => check.errors(checked));
  const { byName } = mustTypeSchema(type.typeName);
  for (const [name, checks] of Object.entries(FIELD_MARKERS[type.typeName] ?? {})) {
    const inner = byName.get(name)?.type;
    if (inner === undefined) throw new Error(`${type.typeName} has no field ${name}`);
    const [now, before] = [record(value)[name] ?? undefined, record(old)[name] ?? undefined];
    if (old !== undefined && decodedEqual(now, before)) continue;
    const path = field === '' ? name : `${field}.${name}`;
    errors.push(...errorsOfField(checks, { ...checked, value: now, old: before, field: path, type: inner }));
  }
  return errors;
}

function errorsOfField(checks: readonly Check[], checked: Checked): readonly FieldError[] {
  const early = checks.flatMap((check) => (check.isFirst ? check.errors(checked) : []));
  if (early.length > 0 || checked.value === undefined) return early;
  return [...checks.flatMap((check) => (check.isFirst ? [] : check.errors(checked))), ...errorsInside(checked)];
}
