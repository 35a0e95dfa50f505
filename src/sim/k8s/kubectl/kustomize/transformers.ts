/**
 * The fields of a kustomization that change all its objects: namespace, names, labels, replicas and images.
 * @source sigs.k8s.io/kustomize/api/internal/builtins, api/internal/target/kusttarget_configplugin.go
 */

import { nameOf, objects, record, text, withField } from '../../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { KubectlError } from '../errors.ts';
import type { Task } from '../task.ts';
import type { BuildBudget } from './budget.ts';
import {
  ANNOTATIONS,
  LABELS_WITH_SELECTORS,
  LABELS_WITH_TEMPLATES,
  NAMESPACES,
  OWN_LABELS,
  REPLICAS,
  WITHOUT_AFFIXES,
} from './builtin-fields.ts';
import { type FieldRule, fieldError, isOfType, rewritten } from './field-rules.ts';
import { imageChanger } from './images.ts';
import type { BuildContext } from './kustomization.ts';
import { type Patch, patched, patchesIn } from './patches.ts';
import { type BuiltResource, idOf, idsOf, idText, isClusterScoped, renamed, repeatedId } from './resources.ts';

/** The steps of setting an object's namespace, name, and common labels and annotations. */
const NAME_PASSES = 20;

/** Runs the transformers in kustomize's fixed order, whatever the order of the fields is. */
export function* transformed(
  context: BuildContext,
  spec: JsonObject,
  gathered: readonly BuiltResource[],
  budget: BuildBudget,
): Task<readonly BuiltResource[]> {
  const early = [
    ...(yield* patchesIn(context, spec, 'patchesStrategicMerge')),
    ...(yield* patchesIn(context, spec, 'patches')),
  ];
  const late = yield* patchesIn(context, spec, 'patchesJson6902');
  const withPatch = (items: readonly BuiltResource[], patch: Patch) => patched(items, patch, budget);
  const earlyPatched = early.reduce(withPatch, gathered);
  budget.spendOnNames(earlyPatched, NAME_PASSES + objects(spec, 'labels').length + objects(spec, 'replicas').length);
  const named = allInNamespace(earlyPatched, text(spec, 'namespace'))
    .map((item) => withAffixes(item, spec))
    .map((item) => ({ ...item, object: labelled(item.object, spec) }));
  const images = objects(spec, 'images').map(imageChanger);
  return objects(spec, 'replicas')
    .reduce(scaled, late.reduce(withPatch, named))
    .map((item) => {
      budget.spendOnContent([item.object], images.length);
      return { ...item, object: images.reduce((object, changed) => changed(object), item.object) };
    });
}

function allInNamespace(items: readonly BuiltResource[], namespace: string): readonly BuiltResource[] {
  if (namespace === '') return items;
  const moved = items.map((item) => renamed(item, inNamespace(item.object, namespace)));
  const id = repeatedId(moved);
  if (id) throw new KubectlError(`namespace transformation produces ID conflict: ${idText(id)}`);
  return moved;
}

function inNamespace(given: JsonObject, namespace: string): JsonObject {
  const id = idOf(given);
  let object = rewritten(given, NAMESPACES, () => namespace);
  if (!isClusterScoped(id)) object = withField(object, ['metadata', 'namespace'], namespace);
  if (!/^(Cluster)?RoleBinding$/.test(id.kind) || !Array.isArray(object['subjects'])) return object;
  // Other subjects move only with their ServiceAccounts, as references.
  const subjects = objects(object, 'subjects').map((each) =>
    each['name'] === 'default' ? { ...each, namespace } : each,
  );
  return { ...object, subjects };
}

function withAffixes(item: BuiltResource, spec: JsonObject): BuiltResource {
  if (WITHOUT_AFFIXES.some((type) => isOfType(idOf(item.object), type))) return item;
  const [prefix, suffix] = [text(spec, 'namePrefix'), text(spec, 'nameSuffix')];
  const named = (each: BuiltResource, name: string) =>
    renamed(each, withField(each.object, ['metadata', 'name'], name));
  const first =
    prefix === '' ? item : { ...named(item, prefix + nameOf(item.object)), prefixes: [...item.prefixes, prefix] };
  return suffix === ''
    ? first
    : { ...named(first, nameOf(first.object) + suffix), suffixes: [...item.suffixes, suffix] };
}

function labelled(given: JsonObject, spec: JsonObject): JsonObject {
  let object = given;
  for (const label of objects(spec, 'labels')) object = withPairs(object, rulesOf(label), record(label, 'pairs'));
  object = withPairs(object, LABELS_WITH_SELECTORS, record(spec, 'commonLabels'));
  return withPairs(object, ANNOTATIONS, record(spec, 'commonAnnotations'));
}

/** An own rule hides each built-in one with its path that it is a case of. */
function rulesOf(label: JsonObject): FieldRule[] {
  const own = objects(label, 'fields').map((field) => ({
    group: text(field, 'group'),
    version: text(field, 'version'),
    kind: text(field, 'kind'),
    path: text(field, 'path'),
    creates: field['create'] === true,
  }));
  const withoutSelectors = label['includeTemplates'] === true ? LABELS_WITH_TEMPLATES : OWN_LABELS;
  const builtIn = (label['includeSelectors'] === true ? LABELS_WITH_SELECTORS : withoutSelectors).filter((rule) => {
    const twin = own.find((each) => each.path === rule.path && isOfType(each, rule));
    if (twin && twin.creates !== rule.creates) throw new KubectlError('failed to merge labels: conflicting fieldspecs');
    return !twin;
  });
  return [...own, ...builtIn];
}

function withPairs(object: JsonObject, rules: readonly FieldRule[], pairs: JsonObject): JsonObject {
  if (Object.keys(pairs).length === 0) return object;
  return rewritten(object, rules, (value = {}, rule) => {
    if (isRecord(value)) return { ...value, ...pairs };
    throw fieldError(rule, idOf(object), 'wrong node kind: expected MappingNode');
  });
}

function scaled(items: readonly BuiltResource[], replica: JsonObject): readonly BuiltResource[] {
  const wanted = text(replica, 'name');
  const isMeant = (item: BuiltResource) =>
    idsOf(item).some((id) => id.name === wanted && REPLICAS.some((rule) => isOfType(id, rule)));
  if (!items.some(isMeant)) {
    const kinds = REPLICAS.map(({ kind }) => `${kind}.[noVer].[noGrp]`).join(' ');
    throw new KubectlError(`resource with name ${wanted} does not match a config with the following GVK [${kinds}]`);
  }
  return items.map((item) =>
    isMeant(item) ? { ...item, object: rewritten(item.object, REPLICAS, () => replica['count'] ?? 0) } : item,
  );
}
