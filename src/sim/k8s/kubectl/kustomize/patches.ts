/**
 * `patches`, `patchesStrategicMerge` and `patchesJson6902`.
 * @source sigs.k8s.io/kustomize/api/internal/builtins/PatchTransformer.go, api/resmap/reswrangler.go Select
 */

import { withoutByteOrderMark } from '../../../lib/bytes.ts';
import { errorMessage } from '../../../lib/engine/error-message.ts';
import { objects, record, text, texts } from '../../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { type GoRegex, goRegex } from '../../../lib/regex/go-regex.ts';
import { mergeRuleOf } from '../../api/patch/strategic-patch.ts';
import { objectTypeOf } from '../../api/schema.ts';
import { matchesSelector, parseSelector } from '../../api/selector.ts';
import { applyLocally, schemaTypeOf } from '../change/strategic.ts';
import { KubectlError } from '../errors.ts';
import { toYaml } from '../output/yaml.ts';
import type { Task } from '../task.ts';
import type { BuildBudget } from './budget.ts';
import { type BuildContext, parsed, readFile, wrapping } from './kustomization.ts';
import {
  type BuiltResource,
  hasHadId,
  idOf,
  idsOf,
  idText,
  namespaceOf,
  type ResourceId,
  renamed,
} from './resources.ts';

export interface Patch {
  /** An object for a strategic merge, or a list of JSON operations. */
  readonly body: object;
  /** Its entry in the kustomization, with `target` and `options`. */
  readonly entry: JsonObject;
}

type Field = 'patches' | 'patchesJson6902' | 'patchesStrategicMerge';

export function* patchesIn(context: BuildContext, spec: JsonObject, field: Field): Task<Patch[]> {
  const isTexts = field === 'patchesStrategicMerge';
  const entries: readonly JsonObject[] = isTexts
    ? texts(spec, field).map((patch) => (/\n|^\s*\{/.test(patch) ? { patch } : { path: patch }))
    : objects(spec, field);
  const patches: Patch[] = [];
  for (const entry of entries) {
    const file = text(entry, 'path');
    const unread = (message: string) =>
      isTexts
        ? `trouble configuring builtin PatchStrategicMergeTransformer with config: \`\n${toYaml({ paths: texts(spec, field) })}\`: ${message}`
        : `trouble configuring builtin PatchTransformer with config: \`\n${toYaml(entry)}\`: failed to get the patch file from path(${file}): ${message}`;
    const source = file === '' ? text(entry, 'patch').trim() : yield* wrapping(readFile(context, file), unread);
    for (const document of withoutByteOrderMark(source).split(/^---.*$/m)) {
      const body = parsed(document, `unable to parse SM or JSON patch from [${file}]`);
      if (typeof body === 'object' && body !== null) patches.push({ body, entry });
    }
  }
  return patches;
}

export function patched(items: readonly BuiltResource[], patch: Patch, budget: BuildBudget): readonly BuiltResource[] {
  const { body, entry } = patch;
  budget.spendOnNames(items);
  const chosen = isRecord(entry['target']) ? items.filter(selectorOf(entry['target'])) : [onlyTarget(items, patch)];
  return items.flatMap((item) => {
    if (!chosen.includes(item)) return item;
    budget.spendOnContent([item.object, body]);
    if (!isRecord(body)) return renamed(item, applyLocally(idOf(item.object), item.object, 'json', body));
    return body['$patch'] === 'delete' ? [] : mergedInto(item, body, record(entry, 'options'));
  });
}

/** Without a `target`, a patch names its object by itself. */
function onlyTarget(items: readonly BuiltResource[], { body, entry }: Patch): BuiltResource {
  if (!isRecord(body)) {
    const [field, value] =
      text(entry, 'path') === '' ? ['patch', text(entry, 'patch').trim()] : ['path', entry['path']];
    throw new KubectlError(`must specify a target for JSON patch [${field}: ${JSON.stringify(value)}]`);
  }
  const [found, second] = items.filter((item) => hasHadId(item, idOf(body)));
  if (found && !second) return found;
  const id = idText(idOf(body));
  throw new KubectlError(
    `no resource matches strategic merge patch "${id}": ${found ? 'multiple' : 'no'} matches for Id ${id}; failed to find unique target for patch ${id}`,
  );
}

function selectorOf(target: JsonObject): (item: BuiltResource) => boolean {
  const patterns = new Map(
    ['kind', 'name', 'group', 'version', 'namespace'].map((field) => [field, patternOf(text(target, field))]),
  );
  const matches = (field: string, value: string) => patterns.get(field)?.test(value) === true;
  const selects = (field: string, pairs: JsonObject) => {
    const selector = parseSelector(text(target, field));
    const values = Object.fromEntries(Object.entries(pairs).map(([key, value]) => [key, String(value)]));
    return !selector.ok || matchesSelector(selector.selector, values);
  };
  return (item) => {
    const present = idOf(item.object);
    const ids: ResourceId[] = [...idsOf(item).slice(0, 1), present];
    return (
      (['kind', 'group', 'version'] as const).every((field) => matches(field, present[field])) &&
      ids.some((id) => matches('name', id.name)) &&
      ids.some((id) => matches('namespace', namespaceOf(id))) &&
      selects('labelSelector', record(item.object, 'metadata', 'labels')) &&
      selects('annotationSelector', record(item.object, 'metadata', 'annotations'))
    );
  };
}

/** A regular expression for the whole value; an empty one matches everything. */
function patternOf(wanted: string): GoRegex {
  try {
    return goRegex(wanted === '' ? '' : `^(?:${wanted})$`);
  } catch (error) {
    throw new KubectlError(errorMessage(error));
  }
}

/** A patch changes neither the object's type nor its namespace, and its name only with `allowNameChange`. */
function mergedInto(item: BuiltResource, patch: JsonObject, options: JsonObject): BuiltResource {
  const { apiVersion: _version, kind: _kind, ...fields } = patch;
  const { name, namespace: _namespace, ...metadata } = record(patch, 'metadata');
  const renames = options['allowNameChange'] === true;
  const body = { ...fields, metadata: { ...metadata, ...(renames && { name }) } };
  const id = idOf(item.object);
  const object = inOrderOfPatch(applyLocally(id, item.object, 'strategic', body), body, schemaTypeOf(id));
  return renames ? renamed(item, object) : { ...item, object };
}

/**
 * Unlike the API server, kustomize moves the items that a patch names to the front of their list.
 * @source sigs.k8s.io/kustomize/kyaml/yaml/walk/associative_sequence.go
 */
function inOrderOfPatch(merged: JsonObject, patch: JsonObject, type: string | undefined): JsonObject {
  const entries = Object.entries(merged).map(([field, value]) => {
    const [rule, change] = [mergeRuleOf(type, field), patch[field]];
    const inner = rule && objectTypeOf(rule.type);
    if (isRecord(value) && isRecord(change)) return [field, inOrderOfPatch(value, change, inner)];
    const key = rule?.mergeKey;
    if (!key || !Array.isArray(value) || !Array.isArray(change)) return [field, value];
    const [items, changes] = [objects(merged, field), objects(patch, field)];
    const placed = items.map((item) => {
      const at = changes.findIndex((each) => each[key] === item[key]);
      return { at: at < 0 ? changes.length : at, item: inOrderOfPatch(item, changes[at] ?? {}, inner) };
    });
    return [field, placed.sort((a, b) => a.at - b.at).map(({ item }) => item)];
  });
  return Object.fromEntries(entries);
}
