/**
 * Formats objects like the API server's internal Go types: every field, capitalized, in Go's order. Some error messages quote
 * values in this form (`spec.template: Invalid value: {"labels":…,"Spec":{"Volumes":null,…}}: field is immutable`).
 */

import { record } from '../../../lib/fields.ts';
import { isRecord } from '../../../lib/is-record.ts';
import { unifiedDiff } from '../../../lib/unified-diff.ts';
import { decodedEqual } from '../equal.ts';
import { type FieldError, goJson, invalid, sortedMap } from '../field-error.ts';
import { FIELD_IMMUTABLE } from '../metadata.ts';
import { canonicalQuantity } from '../quantity.ts';
import { internalTable } from '../schema/internal-tables.ts';
import { mustTypeSchema, objectTypeOf, type TypeRef } from '../schema.ts';
import type { KubeObject, PodSpec, PodTemplateSpec } from '../types.ts';
import type { Fields } from './fields.ts';

interface InternalField {
  readonly goName: string;
  readonly jsonName: string;
  readonly type: string;
}

const types = new Map<string, readonly InternalField[]>();

/** A pod template in internal form. */
export function internalTemplate(template: PodTemplateSpec): Fields {
  return { ...inGoOrder('meta.ObjectMeta', template.metadata), Spec: internalPodSpec(template.spec) };
}

/** A pod spec in internal form. */
export function internalPodSpec(spec: PodSpec): Fields {
  return internalStruct('PodSpec', spec);
}

/** The value in the form of an internal type, as plain data. */
export function internalStruct(typeName: string, value: Fields): Fields {
  // Go embeds the metadata.
  const form: Record<string, unknown> = /^PersistentVolumeClaim(Template)?$/.test(typeName)
    ? { ...inGoOrder('meta.ObjectMeta', value['metadata']) }
    : {};
  // A field that the table repeats keeps its place and takes the later type.
  for (const { goName, jsonName, type } of fieldsOf(typeName)) form[goName] = internalValue(type, value[jsonName]);
  return form;
}

/** Like `internalStruct`, for a type of `schema.ts` whose internal form has the same fields: `batch.SuccessPolicy`. */
export function internalObject(typeName: string, value: unknown): Fields | null {
  if (!isRecord(value)) return null;
  const form: Record<string, unknown> = {};
  for (const { name, type, pointer } of mustTypeSchema(typeName).fields) {
    const given = value[name];
    // Go embeds the metadata.
    if (name === 'metadata') Object.assign(form, inGoOrder('meta.ObjectMeta', given));
    else form[goNameOf(name)] = pointer && given === undefined ? null : internalField(type, given);
  }
  return form;
}

/** Like `validateImmutable`, but quotes the value with `internalObject`. */
export function validateSameObject(
  errors: FieldError[],
  typeName: string,
  value: unknown,
  old: unknown,
  field: string,
): void {
  if (!decodedEqual(value, old)) errors.push(invalid(field, internalObject(typeName, value), FIELD_IMMUTABLE));
}

/** Creates an update validation that refuses changes of the spec. */
export function immutableSpec(typeName: string) {
  return (object: KubeObject, old: KubeObject): readonly FieldError[] => {
    const errors: FieldError[] = [];
    validateSameObject(errors, typeName, object['spec'], old['spec'], 'spec');
    return errors;
  };
}

/** The lines that differ between two values in internal form. */
export function internalDiff(old: Fields, value: Fields): string {
  const text = (form: Fields) => `${JSON.stringify(JSON.parse(goJson(form)), undefined, 1)}\n`;
  return unifiedDiff(text(old), text(value));
}

/** The fields of a type that keeps its JSON names, in Go's order. */
export function inGoOrder(typeName: string, value: unknown): Fields {
  const ordered = mustTypeSchema(typeName).fields.map(({ name, type }) => {
    const [given, inner] = [record(value)[name], objectTypeOf(type)];
    if (inner === undefined || type.kind === 'map') return [name, given];
    if (Array.isArray(given)) return [name, given.map((item: unknown) => inGoOrder(inner, item))];
    return [name, isRecord(given) ? inGoOrder(inner, given) : given];
  });
  return Object.fromEntries(ordered);
}

function goNameOf(name: string): string {
  const capitalized = name.replace(/^(api|uid|cel|ip|fs)(?![a-z])/, (word) => word.toUpperCase());
  return capitalized.charAt(0).toUpperCase() + capitalized.slice(1);
}

const ZERO: Readonly<Record<string, unknown>> = {
  string: '',
  bool: false,
  int32: 0,
  int64: 0,
  IntOrString: 0,
  Quantity: '0',
};

function internalField(type: TypeRef, value: unknown): unknown {
  if (value === null) return null;
  if (type.kind === 'scalar') return value ?? ZERO[type.scalar] ?? null;
  if (type.kind === 'list')
    return Array.isArray(value) ? value.map((item: unknown) => internalField(type.of, item)) : null;
  if (type.kind === 'map') return isRecord(value) ? sortedMap(value) : null;
  return type.typeName.startsWith('meta.') ? value : internalObject(type.typeName, value ?? {});
}

function internalValue(type: string, value: unknown): unknown {
  if (type.startsWith('*')) return value === undefined || value === null ? null : internalValue(type.slice(1), value);
  if (type.startsWith('[]')) {
    return Array.isArray(value) ? value.map((item: unknown) => internalValue(type.slice(2), item)) : null;
  }
  switch (type) {
    case 's':
      return value ?? '';
    case 'b':
      return value ?? false;
    case 'i':
    case 'o':
      return value ?? 0;
    case 'q':
      return typeof value === 'string' || typeof value === 'number' ? canonicalQuantity(value) : '0';
    case '{}':
      return isRecord(value) ? sortedMap(value) : null;
    case 't':
    case 'e':
      return value ?? null;
    default:
      return internalStruct(type, isRecord(value) ? value : {});
  }
}

function fieldsOf(typeName: string): readonly InternalField[] {
  if (types.size === 0) readTable();
  return types.get(typeName) ?? [];
}

function readTable(): void {
  const lines = new Map<string, string>();
  for (const line of internalTable.replaceAll('\n  ', ' ').split('\n')) {
    if (line !== '') lines.set(line.slice(0, line.indexOf(' ')), line.slice(line.indexOf(' ') + 1));
  }
  for (const name of lines.keys()) types.set(name, readFields(lines, name));
}

function readFields(lines: ReadonlyMap<string, string>, typeName: string): readonly InternalField[] {
  return (lines.get(typeName) ?? '').split(' ').flatMap((token): readonly InternalField[] => {
    if (token.startsWith('...')) return readFields(lines, token.slice(3));
    const [left = '', type = ''] = token.split(':');
    const [goName = '', jsonName = goName.charAt(0).toLowerCase() + goName.slice(1)] = left.split('=');
    return goName === '' ? [] : [{ goName, jsonName, type }];
  });
}
