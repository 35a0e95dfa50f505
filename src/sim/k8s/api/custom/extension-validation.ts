/**
 * Validates what Kubernetes adds to OpenAPI: the uniqueness of items in lists of type `set` and `map`, and embedded objects.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/{listtype,objectmeta}/validation.go
 */
import { decodeObject } from '../encoding/decode.ts';
import { duplicate, type FieldError, goJson, invalid, required } from '../field-error.ts';
import { validateMetadata } from '../metadata.ts';
import { isDns1035Label, nameIsPathSegment } from '../names.ts';
import type { ObjectMeta } from '../types.ts';
import { type Fields, fieldPath, fieldSchema, isEmbedded, isFields, type Schema } from './structural-schema.ts';

type Check = (schema: Schema, value: unknown, path: string) => readonly FieldError[];

export function validateListTypes(schema: Schema, object: Fields): readonly FieldError[] {
  return everywhere(schema, object, '', (list, value, path) =>
    Array.isArray(value) ? duplicatesIn(list, value, path) : [],
  );
}

export function validateEmbeddedObjects(schema: Schema, object: Fields): readonly FieldError[] {
  return everywhere(schema, object, '', (inner, value, path) =>
    path !== '' && isEmbedded(inner) && isFields(value) ? validateEmbedded(value, path) : [],
  );
}

/** An embedded object whose `apiVersion`, `kind` or `metadata` has the wrong type cannot even be decoded. */
export function undecodableEmbedded(schema: Schema, object: Fields): FieldError | undefined {
  return everywhere(schema, object, '', (inner, value, path) => {
    if (path === '' || !isEmbedded(inner) || !isFields(value)) return [];
    const wrong = ['apiVersion', 'kind'].find((name) => name in value && typeof value[name] !== 'string');
    if (wrong !== undefined) return [invalid(`${path}.${wrong}`, value[wrong], 'must be a string')];
    const decoded = decodeObject('meta.ObjectMeta', value['metadata'] ?? {});
    return decoded.ok ? [] : [invalid(`${path}.metadata`, value['metadata'], decoded.error)];
  })[0];
}

/** Runs the check on the value and on all its parts that have a schema. */
function everywhere(schema: Schema, value: unknown, path: string, check: Check): readonly FieldError[] {
  const { items } = schema;
  const errors = [...check(schema, value, path)];
  if (Array.isArray(value) && items !== undefined)
    return errors.concat(value.flatMap((item: unknown, i) => everywhere(items, item, `${path}[${i}]`, check)));
  for (const [name, field] of isFields(value) ? Object.entries(value) : []) {
    const inner = fieldSchema(schema, name);
    if (inner !== undefined) errors.push(...everywhere(inner, field, fieldPath(schema, path, name), check));
  }
  return errors;
}

/** Each repeated item is reported once, at its second place. */
function duplicatesIn(schema: Schema, list: readonly unknown[], path: string): readonly FieldError[] {
  const type = schema['x-kubernetes-list-type'];
  if (type !== 'set' && type !== 'map') return [];
  const wrong = type === 'map' ? list.findIndex((item) => item !== null && !isFields(item)) : -1;
  if (wrong >= 0) return [invalid(`${path}[${wrong}]`, list[wrong], 'must be an object for an array of list-type map')];
  const keys = schema['x-kubernetes-list-map-keys']?.toSorted() ?? [];
  const counts = new Map<string, number>();
  return list.flatMap((item, i) => {
    const identity =
      type === 'set' ? item : Object.fromEntries(keys.map((key) => [key, isFields(item) ? item[key] : undefined]));
    const text = goJson(identity);
    counts.set(text, (counts.get(text) ?? 0) + 1);
    return counts.get(text) === 2 ? [duplicate(`${path}[${i}]`, identity)] : [];
  });
}

function validateEmbedded(object: Fields, path: string): readonly FieldError[] {
  const errors = (['apiVersion', 'kind'] as const).flatMap((name) => {
    const value = object[name];
    if (value === undefined) return [required(name)];
    const problem = typeProblem(name, String(value));
    return problem === undefined ? [] : [invalid(name, value, problem)];
  });
  return [...errors, ...validateEmbeddedMetadata(object['metadata'] ?? {})].map((error) => ({
    ...error,
    field: `${path}.${error.field}`,
  }));
}

function typeProblem(name: 'apiVersion' | 'kind', value: string): string | undefined {
  if (value === '') return 'must not be empty';
  if (name === 'apiVersion')
    return value.split('/').length > 2 ? `unexpected GroupVersion string: ${value}` : undefined;
  const complaints = isDns1035Label(value.toLowerCase());
  return complaints.length === 0
    ? undefined
    : `may have mixed case, but should otherwise match: ${complaints.join(',')}`;
}

/** An embedded object needs neither a name nor a namespace. */
function validateEmbeddedMetadata(value: unknown): readonly FieldError[] {
  const metadata = value as ObjectMeta;
  return validateMetadata(
    { ...metadata, name: metadata.name || 'unnamed' },
    Boolean(metadata.namespace),
    nameIsPathSegment,
  );
}
