/**
 * Creates strategic merge patches, which `kubectl apply`, `kubectl edit` and others send.
 * @source staging/src/k8s.io/apimachinery/pkg/util/strategicpatch/patch.go CreateTwoWayMergePatch, CreateThreeWayMergePatch
 */
import { isRecord } from '../../../lib/is-record.ts';
import { deepEqual } from '../equal.ts';
import { type FieldSchema, objectTypeOf } from '../schema.ts';
import { DELETE_FROM_LIST, mergeRuleOf, PATCH_DIRECTIVE, RETAIN_KEYS, SET_ELEMENT_ORDER } from './strategic-patch.ts';

type Fields = Readonly<Record<string, unknown>>;

interface DiffOptions {
  readonly ignoreChanges: boolean;
  readonly ignoreDeletions: boolean;
  readonly setElementOrder: boolean;
  readonly retainKeys: boolean;
}

/** The patch from one object to another; empty when they are equal. */
export function createTwoWayPatch(typeName: string, original: Fields, modified: Fields): Fields {
  return diffMaps(original, modified, typeName, {
    ignoreChanges: false,
    ignoreDeletions: false,
    setElementOrder: true,
    retainKeys: false,
  });
}

/**
 * The three-way patch of `kubectl apply`: adds and changes what differs between the live object and the manifest, and deletes what
 * the last applied manifest had but the new one does not.
 * @param lastApplied  from the last-applied-configuration annotation; empty for an object that was never applied
 */
export function createThreeWayPatch(typeName: string, lastApplied: Fields, modified: Fields, live: Fields): Fields {
  const options = { setElementOrder: true, retainKeys: false };
  const delta = diffMaps(live, modified, typeName, { ...options, ignoreChanges: false, ignoreDeletions: true });
  const deletions = diffMaps(lastApplied, modified, typeName, {
    ...options,
    ignoreChanges: true,
    ignoreDeletions: false,
  });
  return mergePatches(deletions, delta);
}

/** Merges two patches: values of the second win; list items are merged in the order that `$setElementOrder` demands. */
function mergePatches(first: Fields, second: Fields): Fields {
  const merged: Record<string, unknown> = { ...first };
  for (const key of Object.keys(second)) {
    const a = merged[key];
    const b = second[key];
    if (isRecord(a) && isRecord(b)) merged[key] = mergePatches(a, b);
    else if (Array.isArray(a) && Array.isArray(b) && !key.startsWith('$')) {
      const order = second[SET_ELEMENT_ORDER + key] ?? first[SET_ELEMENT_ORDER + key];
      merged[key] = inOrder(mergeItems(a, b), Array.isArray(order) ? order : []);
    } else merged[key] = b;
  }
  return merged;
}

/** Sorts items by their `$setElementOrder` list; deletions, which are not in that list, go last. */
function inOrder(items: readonly unknown[], order: readonly unknown[]): readonly unknown[] {
  const place = (item: unknown): number => {
    const index = order.findIndex((wanted) =>
      isRecord(wanted) && isRecord(item)
        ? Object.keys(wanted).every((key) => wanted[key] === item[key])
        : wanted === item,
    );
    return index < 0 ? order.length : index;
  };
  return items.toSorted((a, b) => place(a) - place(b));
}

/** Appends deletions to the changes; an item in both is merged. */
function mergeItems(deletions: readonly unknown[], changes: readonly unknown[]): readonly unknown[] {
  const merged = [...changes];
  for (const item of deletions) {
    if (!isRecord(item)) {
      if (!merged.includes(item)) merged.push(item);
      continue;
    }
    const mergeKey = Object.keys(item).find(
      (key) =>
        key !== PATCH_DIRECTIVE &&
        merged.some((other) => isRecord(other) && other[key] === item[key] && isScalar(item[key])),
    );
    const index = merged.findIndex(
      (other) => mergeKey !== undefined && isRecord(other) && other[mergeKey] === item[mergeKey],
    );
    const found = merged[index];
    if (isRecord(found) && item[PATCH_DIRECTIVE] === undefined) merged[index] = mergePatches(item, found);
    else if (index < 0) merged.push(item);
  }
  return merged;
}

function diffMaps(original: Fields, modified: Fields, typeName: string | undefined, options: DiffOptions): Fields {
  const patch: Record<string, unknown> = {};
  for (const key of Object.keys(modified)) {
    const after = modified[key];
    const before = original[key];
    if (after === undefined) continue;
    if (before === undefined) {
      if (!options.ignoreChanges) patch[key] = after;
      continue;
    }
    const rule = mergeRuleOf(typeName, key);
    if (isRecord(before) && isRecord(after) && rule?.replaced === true) {
      // Even when equal: this is why `kubectl apply` always reports a PodDisruptionBudget as configured.
      if (!options.ignoreChanges) patch[key] = after;
    } else if (isRecord(before) && isRecord(after)) {
      const inner = diffMaps(before, after, rule && objectTypeOf(rule.type), {
        ...options,
        retainKeys: rule?.retainKeys ?? false,
      });
      if (Object.keys(inner).length > 0) patch[key] = inner;
    } else if (Array.isArray(before) && Array.isArray(after) && rule?.mergeKey !== undefined) {
      diffLists(patch, key, before, after, rule, options);
    } else if (!options.ignoreChanges && !deepEqual(before, after)) {
      patch[key] = after;
    }
  }
  if (!options.ignoreDeletions) {
    for (const key of Object.keys(original)) {
      if (original[key] !== undefined && modified[key] === undefined) patch[key] = null;
    }
  }
  if (options.retainKeys) {
    const kept = Object.keys(modified).filter((key) => modified[key] !== undefined && modified[key] !== null);
    const added = kept.some((key) => original[key] === undefined);
    if (kept.length > 0 && (Object.keys(patch).length > 0 || added)) patch[RETAIN_KEYS] = kept.sort();
  }
  return patch;
}

function diffLists(
  patch: Record<string, unknown>,
  key: string,
  before: readonly unknown[],
  after: readonly unknown[],
  rule: FieldSchema,
  options: DiffOptions,
): void {
  if (before.length === 0) {
    if (after.length > 0 && !options.ignoreChanges) patch[key] = after;
    return;
  }
  const mergeKey = rule.mergeKey ?? '';
  if (isRecord(before[0] ?? after[0])) {
    diffItems(patch, key, before as readonly Fields[], after as readonly Fields[], mergeKey, rule, options);
    return;
  }
  const added = options.ignoreChanges ? [] : after.filter((item) => !before.includes(item));
  const deleted = options.ignoreDeletions ? [] : [...new Set(before.filter((item) => !after.includes(item)))];
  if (added.length > 0) patch[key] = added;
  if (deleted.length > 0) patch[DELETE_FROM_LIST + key] = deleted;
  const ordered = deleted.length > 0 || (!options.ignoreChanges && !deepEqual(before, after));
  if (options.setElementOrder && ordered && after.length > 0) patch[SET_ELEMENT_ORDER + key] = after;
}

function diffItems(
  patch: Record<string, unknown>,
  key: string,
  before: readonly Fields[],
  after: readonly Fields[],
  mergeKey: string,
  rule: FieldSchema,
  options: DiffOptions,
): void {
  const items: Fields[] = [];
  const typeName = objectTypeOf(rule.type);
  // A list may have a merge key twice (port 53 of kube-dns, UDP and TCP); match duplicates by their order.
  const left = [...before];
  for (const item of after) {
    const at = left.findIndex((candidate) => candidate[mergeKey] === item[mergeKey]);
    const old = at < 0 ? undefined : left.splice(at, 1)[0];
    if (old === undefined) {
      if (!options.ignoreChanges) items.push(item);
      continue;
    }
    const inner = diffMaps(old, item, typeName, { ...options, retainKeys: rule.retainKeys });
    if (Object.keys(inner).length > 0) items.push({ ...inner, [mergeKey]: item[mergeKey] });
  }
  if (!options.ignoreDeletions) {
    for (const item of left) items.push({ [PATCH_DIRECTIVE]: 'delete', [mergeKey]: item[mergeKey] });
  }
  if (items.length > 0) patch[key] = items;
  const sameOrder =
    before.length === after.length && after.every((item, i) => item[mergeKey] === before[i]?.[mergeKey]);
  const changed = items.length > 0 || (!options.ignoreChanges && !sameOrder);
  if (options.setElementOrder && changed && after.length > 0) {
    patch[SET_ELEMENT_ORDER + key] = after.map((item) => ({ [mergeKey]: item[mergeKey] }));
  }
}

function isScalar(value: unknown): boolean {
  return typeof value === 'string' || typeof value === 'number';
}
