/**
 * kustomize's own strategic merge. Unlike the API server's, it puts the patch's items first, and merges ports by their protocol too.
 * @source sigs.k8s.io/kustomize/kyaml/yaml/merge2, kyaml/yaml/walk/associative_sequence.go
 */

import { text } from '../../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { mergeRuleOf, PATCH_DIRECTIVE } from '../../api/patch/strategic-patch.ts';
import { objectTypeOf } from '../../api/schema.ts';
import { KubectlError, notSimulated } from '../errors.ts';
import { toYaml } from '../output/yaml.ts';

/** The lists whose items have a second key, by their first one. */
const SECOND_KEYS = new Map([
  ['port', 'protocol'],
  ['containerPort', 'protocol'],
  ['topologyKey', 'whenUnsatisfiable'],
]);

/**
 * @param type  the name of the map's schema. Without one, a patch replaces lists whole
 * @returns undefined if the patch deletes the map
 */
export function mergedMap(old: JsonObject, patch: JsonObject, type: string | undefined): JsonObject | undefined {
  const directive = directiveOf(patch);
  if (directive === 'delete') return undefined;
  const { [PATCH_DIRECTIVE]: _directive, ...changes } = patch;
  const [before, after] = [
    new Map(directive === 'replace' ? [] : Object.entries(old)),
    new Map(Object.entries(changes)),
  ];
  const entries = [...new Set([...before.keys(), ...after.keys()])].map((field) => [
    field,
    mergedField(before.get(field), after.get(field), type, field),
  ]);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

function mergedField(old: unknown, patch: unknown, type: string | undefined, field: string): unknown {
  if (patch === null) return undefined;
  const first = old ?? patch;
  if (patch !== undefined && nodeKindOf(first) !== nodeKindOf(patch))
    throw new KubectlError(
      `wrong node kind: expected ${nodeKindOf(first)} but got ${nodeKindOf(patch)}: node contents:\n${toYaml(patch)}`,
    );
  const rule = mergeRuleOf(type, field);
  const inner = rule && objectTypeOf(rule.type);
  if (isRecord(first)) return mergedMap(isRecord(old) ? old : {}, isRecord(patch) ? patch : {}, inner);
  if (!Array.isArray(first) || rule?.mergeKey === undefined) return patch ?? old;
  return mergedList(Array.isArray(old) ? old : [], Array.isArray(patch) ? patch : [], rule.mergeKey, inner);
}

function mergedList(old: readonly unknown[], patch: readonly unknown[], key: string, type: string | undefined) {
  const order = patch.find((item) => isRecord(item) && Object.keys(item).join() === PATCH_DIRECTIVE);
  const directive = isRecord(order) ? directiveOf(order) : 'merge';
  if (directive === 'delete') return undefined;
  const [before, changes] = [directive === 'replace' ? [] : old, patch.filter((item) => item !== order)];
  if (key === '') return [...new Set([...changes, ...before])];
  const hasKey = (item: unknown): item is JsonObject => text(item, key) !== '';
  if (before.every(hasKey) && changes.every(hasKey)) return mergedItems(before, changes, key, type);
  // The real one loses items of such a list.
  throw notSimulated(`kustomize: patching an object with a list in which an item has no ${key}`);
}

function mergedItems(old: readonly JsonObject[], patch: readonly JsonObject[], key: string, type: string | undefined) {
  const secondOf = (item: JsonObject) => text(item, SECOND_KEYS.get(key) ?? key);
  const idOf = (item: JsonObject) => `${text(item, key)}/${secondOf(item)}`;
  const items = new Map<string, JsonObject | undefined>();
  for (const change of patch) {
    const alike = old.filter((item) => text(item, key) === text(change, key));
    const same = alike.filter((item) => idOf(item) === idOf(change));
    // A change is lost if only one side names the second key, and an item cannot be replaced.
    const isHalfNamed = same.length === 0 && alike.some((item) => secondOf(item) === '' || secondOf(change) === '');
    if (isHalfNamed || items.has(idOf(change))) continue;
    const isLost =
      same.length > 0 && directiveOf(change) !== 'delete' && (same.length > 1 || directiveOf(change) === 'replace');
    items.set(idOf(change), isLost ? same.at(-1) : mergedMap(same[0] ?? {}, change, type));
  }
  // Of several items with one key, the last one stays.
  const patched = new Set(items.keys());
  for (const item of old) if (!patched.has(idOf(item))) items.set(idOf(item), mergedMap(item, {}, type));
  return [...items.values()].filter((item) => item !== undefined);
}

function directiveOf(patch: JsonObject): string {
  const directive = text(patch, PATCH_DIRECTIVE) || 'merge';
  if (['merge', 'replace', 'delete'].includes(directive)) return directive;
  throw new KubectlError(`unknown patch strategy '${directive}'`);
}

const nodeKindOf = (value: unknown) =>
  Array.isArray(value) ? 'SequenceNode' : isRecord(value) ? 'MappingNode' : 'ScalarNode';
