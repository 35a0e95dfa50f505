/**
 * Patches of the API server: JSON patch (RFC 6902), merge patch (RFC 7386) and strategic merge patch.
 * @source staging/src/k8s.io/apiserver/pkg/endpoints/handlers/patch.go, gopkg.in/evanphx/json-patch.v4
 */

import { isRecord } from '../../../lib/is-record.ts';
import { jsonKind } from '../encoding/decode.ts';
import { deepEqual } from '../equal.ts';
import { badRequest, requestEntityTooLarge, unknownError, unprocessable } from '../status.ts';
import type { Status } from '../types.ts';
import { applyStrategicPatch, BAD_RETAIN_KEYS } from './strategic-patch.ts';

export type PatchType = 'json' | 'merge' | 'strategic';

export type PatchResult =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly status: Status };

const CONTENT_TYPES: Readonly<Record<string, PatchType>> = {
  'application/json-patch+json': 'json',
  'application/merge-patch+json': 'merge',
  'application/strategic-merge-patch+json': 'strategic',
};

/** The patch type for a Content-Type header; undefined for others, such as server-side apply. */
export function patchTypeOf(contentType: string): PatchType | undefined {
  return CONTENT_TYPES[contentType.split(';')[0]?.trim() ?? ''];
}

/**
 * Applies a patch; the given object is not modified.
 * @param schemaType  type of the object (`core.Pod`), which defines the merge keys of strategic merge patches
 */
export function applyPatch(type: PatchType, object: unknown, patch: unknown, schemaType: string): PatchResult {
  if (patch === null)
    return type === 'merge' ? { ok: false, status: badRequest('Invalid JSON Patch') } : { ok: true, value: object };
  if (type === 'json') return applyJsonPatch(object, patch);
  if (!isRecord(patch)) {
    const error = `json: cannot unmarshal ${jsonKind(patch)} into Go value of type map[string]interface {}`;
    return { ok: false, status: badRequest(type === 'merge' ? `error decoding patch: ${error}` : error) };
  }
  if (type === 'merge') return { ok: true, value: applyMergePatch(object, patch) };
  const merged = applyStrategicPatch(schemaType, object, patch);
  if (merged.ok) return merged;
  return { ok: false, status: (merged.error === BAD_RETAIN_KEYS ? badRequest : unknownError)(merged.error) };
}

/** RFC 7386: null deletes a key, maps are merged, other values replaced. */
export function applyMergePatch(target: unknown, patch: unknown): unknown {
  if (!isRecord(patch)) return patch;
  const merged: Record<string, unknown> = isRecord(target) ? { ...target } : {};
  for (const key of Object.keys(patch)) {
    const value = patch[key];
    if (value === null) delete merged[key];
    else if (value !== undefined) merged[key] = applyMergePatch(merged[key], value);
  }
  return merged;
}

/** The merge patch from one document to another; undefined when they are equal. */
export function createMergePatch(from: unknown, to: unknown): unknown {
  if (!isRecord(from) || !isRecord(to)) return deepEqual(from, to) ? undefined : to;
  const patch: Record<string, unknown> = {};
  for (const key of Object.keys(to)) {
    if (to[key] === undefined) continue;
    if (from[key] === undefined) patch[key] = to[key];
    else {
      const change = createMergePatch(from[key], to[key]);
      if (change !== undefined) patch[key] = change;
    }
  }
  for (const key of Object.keys(from)) if (from[key] !== undefined && to[key] === undefined) patch[key] = null;
  return Object.keys(patch).length === 0 ? undefined : patch;
}

interface Operation {
  readonly op: string;
  readonly path: string;
  readonly from?: string;
  readonly value?: unknown;
}

const MAX_OPERATIONS = 10_000;
/** Limit for all copied values together, as JSON: repeated copies of copies grow exponentially. */
const MAX_COPIED = 3 * 1024 * 1024;

/** RFC 6902. If one operation fails, the whole patch fails with 422. */
export function applyJsonPatch(object: unknown, patch: unknown): PatchResult {
  if (!Array.isArray(patch)) {
    const error = `json: cannot unmarshal ${jsonKind(patch)} into Go value of type []handlers.jsonPatchOp`;
    return { ok: false, status: badRequest(`error decoding patch: ${error}`) };
  }
  if (patch.length > MAX_OPERATIONS) {
    const text = `The allowed maximum operations in a JSON patch is ${MAX_OPERATIONS}, got ${patch.length}`;
    return { ok: false, status: requestEntityTooLarge(text) };
  }
  let document: unknown = object;
  let copied = 0;
  for (const operation of patch as readonly unknown[]) {
    if (!isRecord(operation)) {
      const error = `json: cannot unmarshal ${jsonKind(operation)} into Go value of type handlers.jsonPatchOp`;
      return { ok: false, status: badRequest(`error decoding patch: ${error}`) };
    }
    if (isOperation(operation) && operation.op === 'copy') copied += sizeAt(document, operation.from);
    if (copied > MAX_COPIED) return { ok: false, status: unprocessable() };
    const next = isOperation(operation) ? applyOperation(document, operation) : undefined;
    if (next === undefined) return { ok: false, status: unprocessable() };
    document = next.value;
  }
  return { ok: true, value: document };
}

/** The changed document; undefined when the operation cannot be applied. */
type Changed = { readonly value: unknown } | undefined;

function applyOperation(document: unknown, operation: Operation): Changed {
  const path = parsePointer(operation.path);
  const isWhole = operation.path === '' && (operation.op === 'replace' || operation.op === 'test');
  if (path === undefined || (path.length === 0 && !isWhole)) return undefined;
  const { value = null } = operation;
  switch (operation.op) {
    case 'add':
      return change(document, path, (at, key) => insert(at, key, value));
    case 'replace':
      return change(document, path, (at, key) => replace(at, key, value));
    case 'remove':
      return change(document, path, remove);
    case 'test': {
      const found = lookUp(document, path);
      return deepEqual(found?.value ?? null, value) ? { value: document } : undefined;
    }
    case 'copy':
    case 'move': {
      const from = parsePointer(operation.from ?? '');
      const source = from && (lookUp(document, from) ?? missingIn(lookUp(document, from.slice(0, -1))?.value));
      if (from === undefined || source === undefined) return undefined;
      const emptied = operation.op === 'move' ? change(document, from, remove) : { value: document };
      return emptied && change(emptied.value, path, (at, key) => insert(at, key, source.value));
    }
    default:
      return undefined;
  }
}

function sizeAt(document: unknown, pointer = ''): number {
  const path = parsePointer(pointer);
  return (path && JSON.stringify(lookUp(document, path)?.value)?.length) ?? 0;
}

/** Like the server's library, treats a missing key of a map as null, so it can be copied or replaced. */
function missingIn(container: unknown): { readonly value: unknown } | undefined {
  return isRecord(container) ? { value: null } : undefined;
}

/** `/a/b~1c` → `['a', 'b/c']`. Text before the first slash is ignored, but there must be a slash. */
export function parsePointer(pointer: string): readonly string[] | undefined {
  if (pointer === '') return [];
  if (!pointer.includes('/')) return undefined;
  return pointer
    .split('/')
    .slice(1)
    .map((part) => part.replaceAll('~1', '/').replaceAll('~0', '~'));
}

export function lookUp(document: unknown, path: readonly string[]): { readonly value: unknown } | undefined {
  let value = document;
  for (const key of path) {
    if (Array.isArray(value)) {
      const index = indexOf(value, key);
      if (index === undefined || index >= value.length) return undefined;
      value = value[index];
    } else if (isRecord(value) && Object.hasOwn(value, key)) {
      value = value[key];
    } else {
      return undefined;
    }
  }
  return { value };
}

/** Applies an edit to the container at the end of the path, and copies every container on the way. */
function change(document: unknown, path: readonly string[], edit: (at: unknown, key: string) => Changed): Changed {
  const [key, ...rest] = path;
  if (key === undefined) {
    const whole = edit({ '': document }, '');
    return whole && isRecord(whole.value) ? { value: whole.value[''] } : undefined;
  }
  if (rest.length === 0) return edit(document, key);
  const child = lookUp(document, [key]);
  if (child === undefined) return undefined;
  const changed = change(child.value, rest, edit);
  if (changed === undefined) return undefined;
  if (Array.isArray(document)) return { value: document.with(indexOf(document, key) ?? 0, changed.value) };
  return isRecord(document) ? { value: { ...document, [key]: changed.value } } : undefined;
}

function insert(at: unknown, key: string, value: unknown): Changed {
  if (isRecord(at)) return { value: { ...at, [key]: value } };
  if (!Array.isArray(at)) return undefined;
  const index = key === '-' ? at.length : indexOf(at, key);
  return index === undefined || index > at.length ? undefined : { value: at.toSpliced(index, 0, value) };
}

function replace(at: unknown, key: string, value: unknown): Changed {
  if (isRecord(at)) return { value: { ...at, [key]: value } };
  return Array.isArray(at) && lookUp(at, [key]) ? { value: at.with(indexOf(at, key) ?? 0, value) } : undefined;
}

function remove(at: unknown, key: string): Changed {
  if (lookUp(at, [key]) === undefined) return undefined;
  if (Array.isArray(at)) return { value: at.toSpliced(indexOf(at, key) ?? 0, 1) };
  if (!isRecord(at)) return undefined;
  const { [key]: _removed, ...rest } = at;
  return { value: rest };
}

/** A list index; negative ones count from the end, as in the server's library. */
function indexOf(list: readonly unknown[], key: string): number | undefined {
  if (!/^-?\d+$/.test(key)) return undefined;
  const index = Number(key);
  if (index >= 0) return index;
  return index + list.length >= 0 ? index + list.length : undefined;
}

function isOperation(value: unknown): value is Operation {
  return isRecord(value) && typeof value['op'] === 'string' && typeof value['path'] === 'string';
}
