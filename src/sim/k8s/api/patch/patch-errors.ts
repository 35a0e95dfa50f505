/** Error messages for patches whose result cannot be decoded. */

import { base64Problem } from '../../../lib/base64.ts';
import { goText } from '../../../lib/go-template/format.ts';
import { isRecord } from '../../../lib/is-record.ts';
import { goEscape } from '../../../lib/json-text.ts';
import { inGoOrder } from '../encoding/encode.ts';
import { mustTypeSchema, type TypeRef } from '../schema.ts';
import type { PatchType } from './patch.ts';
import { applyPatch } from './patch.ts';

type Fields = Readonly<Record<string, unknown>>;

/**
 * What the error message quotes: for a strategic merge patch the patch, for others the patched object, in which Go has sorted the keys of all changed maps.
 * @source staging/src/k8s.io/apiserver/pkg/endpoints/handlers/patch.go, gopkg.in/evanphx/json-patch.v4
 */
export function patchedText(type: PatchType, object: unknown, patch: unknown, schema: string): string {
  if (type === 'strategic') return goText(leftOfPatch(patch));
  const before = inGoOrder(object);
  const untouched = new Set<unknown>();
  remember(before, untouched);
  if (type === 'json') remember(patch, untouched);
  const after = applyPatch(type, before, patch, schema);
  return goEscape(JSON.stringify(after.ok ? sorted(after.value, untouched) : null));
}

/** Go's merge takes its directives out of the patch, and with an order also the list that it orders. */
function leftOfPatch(patch: unknown): unknown {
  if (Array.isArray(patch)) return patch.map(leftOfPatch);
  if (!isRecord(patch)) return patch;
  const isTaken = (key: string) => /^\$(retainKeys$|setElementOrder\/)/.test(key) || `$setElementOrder/${key}` in patch;
  const left = Object.entries(patch).filter(([key]) => !isTaken(key));
  return Object.fromEntries(left.map(([key, value]) => [key, leftOfPatch(value)]));
}

function remember(value: unknown, known: Set<unknown>): void {
  if (typeof value !== 'object' || value === null) return;
  known.add(value);
  for (const item of Object.values(value)) remember(item, known);
}

function sorted(value: unknown, untouched: ReadonlySet<unknown>): unknown {
  if (typeof value !== 'object' || value === null || untouched.has(value)) return value;
  if (Array.isArray(value)) return value.map((item) => sorted(item, untouched));
  const keys = Object.keys(value).sort();
  return Object.fromEntries(keys.map((key) => [key, sorted((value as Fields)[key], untouched)]));
}

/**
 * The first error when Go converts a map to a struct, in the order of the struct's fields.
 * @source staging/src/k8s.io/apimachinery/pkg/runtime/converter.go
 */
export function unconvertible(typeName: string, value: unknown): string | undefined {
  if (!isRecord(value)) return `cannot restore struct from: ${goKind(value)}`;
  for (const { name, type } of mustTypeSchema(typeName).fields) {
    const problem = typeMismatch(type, value[name]);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

function typeMismatch(type: TypeRef, value: unknown): string | undefined {
  if (value === undefined || value === null) return undefined;
  if (type.kind === 'object') return unconvertible(type.typeName, value);
  if (type.kind !== 'scalar') {
    const fits = type.kind === 'list' ? Array.isArray(value) : isRecord(value);
    if (!fits) return `cannot restore ${type.kind === 'list' ? 'slice' : 'map'} from ${goKind(value)}`;
    for (const item of Object.values(value)) {
      const problem = typeMismatch(type.of, item);
      if (problem !== undefined) return problem;
    }
    return undefined;
  }
  if (type.scalar === 'bytes' && typeof value === 'string') {
    const problem = base64Problem(value);
    return problem && `error decoding from json: ${problem}`;
  }
  const wanted = { string: 'string', bool: 'boolean', int32: 'number', int64: 'number', float64: 'number' }[
    type.scalar as string
  ];
  if (wanted === undefined || typeof value === wanted) return undefined;
  return wanted === 'string' && Number.isInteger(value)
    ? `cannot convert int64 to ${type.goName}`
    : `unrecognized type: ${type.scalar}`;
}

function goKind(value: unknown): string {
  if (Array.isArray(value)) return 'slice';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int64' : 'float64';
  return { boolean: 'bool', object: 'map' }[typeof value as string] ?? typeof value;
}
