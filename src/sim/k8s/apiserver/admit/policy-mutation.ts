/**
 * Applies one mutation of a MutatingAdmissionPolicy to an object.
 * @source staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/mutating/patch
 */
import { at, list } from '../../../lib/fields.ts';
import { isRecord } from '../../../lib/is-record.ts';
import { literalTypes } from '../../api/cel/cel-values.ts';
import { decodeAs } from '../../api/custom/custom-kind.ts';
import type { Kind } from '../../api/kind.ts';
import { isFields } from '../../api/managed-fields/list-items.ts';
import { merge } from '../../api/managed-fields/merge.ts';
import { writingOf, writtenOf } from '../../api/managed-fields/reset-fields.ts';
import { type Shape, shapeInside } from '../../api/managed-fields/shape.ts';
import { schemaErrors } from '../../api/managed-fields/validate.ts';
import { applyJsonPatch } from '../../api/patch/patch.ts';
import type { KubeObject } from '../../api/types.ts';
import type { Mutation } from '../../api/validation/admission-policy.ts';
import { evaluated, type Variables } from './admission-conditions.ts';

type Patched = { readonly value: unknown } | string;

/** @returns the changed object, or the error */
export function mutate(kind: Kind, object: KubeObject, mutation: Mutation, variables: Variables): KubeObject | string {
  const isJsonPatch = mutation.patchType === 'JSONPatch';
  const { expression = '' } = (isJsonPatch ? mutation.jsonPatch : mutation.applyConfiguration) ?? {};
  const result = evaluated(expression, variables);
  if (!result.ok) return result.error;
  const roots = isJsonPatch ? list(result.value).map((operation) => at(operation, 'value')) : [result.value];
  const mismatches = roots.flatMap((root) =>
    isRecord(root) && literalTypes.has(root) ? wrongTypeNames(root, literalTypes.get(root) ?? '') : [],
  );
  if (mismatches.length > 0) return `type mismatch: ${mismatches.join('\n')}`;
  const patch = plainOf(result.value);
  const patched = isJsonPatch ? jsonPatched(object, patch) : applied(kind, object, patch);
  if (typeof patched === 'string') return patched;
  const decoded = decodeAs(kind, kind.schema, patched.value);
  return decoded.ok ? kind.defaults(decoded.value) : decoded.error;
}

/** The type of a literal inside another must be the path of its field. @source staging/src/k8s.io/apiserver/pkg/cel/mutation/dynamic/objects.go */
function wrongTypeNames(value: unknown, expected: string): string[] {
  if (typeof value !== 'object' || value === null) return [];
  const name = literalTypes.get(value);
  const inner = Object.entries(value).flatMap(([field, item]) =>
    wrongTypeNames(item, name === undefined ? expected : `${expected}.${field}`),
  );
  if (name === undefined || name === expected) return inner;
  return [
    `unexpected type name "${name}", expected "${expected}", which matches field name path from root Object type`,
    ...inner,
  ];
}

/** A `test` that fails is no error: it is how a patch says that it does not apply. */
function jsonPatched(object: KubeObject, patch: unknown): Patched {
  if (!Array.isArray(patch)) return 'type mismatch: JSONPatchType.expression should evaluate to array';
  let value: unknown = object;
  for (const operation of patch) {
    const result = applyJsonPatch(value, [operation]);
    if (result.ok) value = result.value;
    else if (operation?.op === 'test') return { value: object };
    else
      return `JSON Patch: ${operation?.op} operation does not apply: doc is missing path: "${operation?.path}": missing value`;
  }
  return { value };
}

/** Merges as server-side apply does. */
function applied(kind: Kind, object: KubeObject, patch: unknown): Patched {
  const { shape } = writingOf(writtenOf(kind), '');
  const wrong = schemaErrors(shape, patch);
  if (wrong !== undefined) return `error applying patch: failed to convert patch object to typed object: ${wrong}`;
  const atomic = atomicPaths(shape, patch, '');
  if (atomic.length === 0) return { value: merge(shape, object, patch) };
  return `error applying patch: invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: ${atomic.join(', ')}`;
}

/** Setting an atomic value would drop what the object has there, such as the user's own tolerations. */
function atomicPaths(shape: Shape | undefined, value: unknown, path: string): readonly string[] {
  if (shape?.kind === 'list' && Array.isArray(value)) {
    const inner = value.flatMap((item, index) => atomicPaths(shape.of, item, `${path}[${index}]`));
    return shape.atomic ? [path, ...inner] : inner;
  }
  if (shape?.kind !== 'map' || !isFields(value)) return [];
  const inner = Object.entries(value).flatMap(([name, item]) =>
    atomicPaths(shapeInside(shape, name), item, `${path}.${name}`),
  );
  return shape.atomic ? [path, ...inner] : inner;
}

/** Converts the CEL result to plain JSON. */
function plainOf(value: unknown): unknown {
  if (typeof value === 'bigint') return Number(value);
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(plainOf);
  const entries = value instanceof Map ? [...value] : Object.entries(value);
  return Object.fromEntries(entries.map(([key, item]) => [String(key), plainOf(item)]));
}
