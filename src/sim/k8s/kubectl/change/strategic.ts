/** Creates and applies patches: strategic merge patches for built-in types, JSON merge patches for custom resources. */

import { objects, sameValue } from '../../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { applyMergePatch, applyPatch, createMergePatch } from '../../api/patch/patch.ts';
import { createThreeWayPatch, createTwoWayPatch } from '../../api/patch/strategic-diff.ts';
import { typeSchema } from '../../api/schema.ts';
import type { Resource } from '../discovery.ts';
import { KubectlError } from '../errors.ts';
import type { PatchKind } from './changes.ts';
import { jsonPatchError } from './json-patch-error.ts';

/** Schema name such as `apps.Deployment`; undefined for custom resources. */
export function schemaTypeOf(resource: Pick<Resource, 'group' | 'kind'>): string | undefined {
  const builtIn = !resource.group.includes('.') || resource.group.endsWith('.k8s.io');
  const name = `${resource.group === '' ? 'core' : resource.group.split('.')[0]}.${resource.kind}`;
  return builtIn && typeSchema(name) !== undefined ? name : undefined;
}

export interface Patch {
  readonly kind: PatchKind;
  readonly body: JsonObject;
}

/** Computes the patch from the last applied manifest, the new manifest and the live object. */
export function threeWayPatch(
  resource: Resource,
  lastApplied: JsonObject,
  modified: JsonObject,
  live: JsonObject,
): Patch {
  const type = schemaTypeOf(resource);
  if (type !== undefined)
    return { kind: 'strategic', body: { ...createThreeWayPatch(type, lastApplied, modified, live) } };
  const removed = keepDeletions(createMergePatch(lastApplied, modified));
  const changed = keepAdditions(createMergePatch(live, modified));
  const merged = applyNulls(removed, changed);
  return { kind: 'merge', body: merged };
}

/** Computes the patch from one version of an object to another. */
export function twoWayPatch(resource: Resource, before: JsonObject, after: JsonObject): Patch {
  const type = schemaTypeOf(resource);
  if (type !== undefined) return { kind: 'strategic', body: { ...createTwoWayPatch(type, before, after) } };
  const patch = createMergePatch(before, after);
  return { kind: 'merge', body: isRecord(patch) ? patch : {} };
}

/**
 * Whether two patches give one field different values.
 * @source k8s.io/apimachinery/pkg/util/strategicpatch/patch.go MergingMapsHaveConflicts
 */
export function haveConflicts(left: JsonObject, right: JsonObject): boolean {
  return Object.entries(left).some(([key, ours]) => {
    const theirs = right[key];
    if (theirs === undefined || key.startsWith('$')) return false;
    if (isRecord(ours) && isRecord(theirs)) return haveConflicts(ours, theirs);
    // Only a list that is merged has this directive. Its items name the field that identifies them.
    const order = `$setElementOrder/${key}`;
    if (left[order] === undefined) return !sameValue(ours, theirs);
    const [id = ''] = Object.keys(objects(left, order)[0] ?? {});
    return objects(left, key).some((item) =>
      objects(right, key).some((other) => item[id] === other[id] && haveConflicts(item, other)),
    );
  });
}

/** Applies a patch on the client. */
export function applyLocally(
  resource: Pick<Resource, 'group' | 'kind'>,
  object: JsonObject,
  kind: PatchKind,
  patch: unknown,
): JsonObject {
  const type = schemaTypeOf(resource);
  if (kind === 'merge' || (kind === 'strategic' && type === undefined)) {
    const merged = applyMergePatch(object, patch);
    return isRecord(merged) ? merged : object;
  }
  const result = applyPatch(kind === 'json' ? 'json' : 'strategic', object, patch, type ?? '');
  if (!result.ok) throw kind === 'json' ? jsonPatchError(object, patch) : new KubectlError(result.status.message ?? '');
  return isRecord(result.value) ? result.value : object;
}

/** Keeps only the nulls of a merge patch, which delete fields. */
function keepDeletions(patch: unknown): JsonObject {
  return filterPatch(patch, true);
}

function keepAdditions(patch: unknown): JsonObject {
  return filterPatch(patch, false);
}

function filterPatch(patch: unknown, deletions: boolean): JsonObject {
  if (!isRecord(patch)) return {};
  const kept: JsonObject = {};
  for (const [key, value] of Object.entries(patch)) {
    if (isRecord(value)) {
      const inner = filterPatch(value, deletions);
      if (Object.keys(inner).length > 0 || (!deletions && Object.keys(value).length === 0)) kept[key] = inner;
    } else if ((value === null) === deletions) kept[key] = value;
  }
  return kept;
}

/** Combines two patches; nulls of the first one stay. */
function applyNulls(first: JsonObject, second: JsonObject): JsonObject {
  const merged: JsonObject = { ...first };
  for (const [key, value] of Object.entries(second)) {
    const mine = merged[key];
    merged[key] = isRecord(value) && isRecord(mine) ? applyNulls(mine, value) : value;
  }
  return merged;
}
