/**
 * The fields of a kustomization that change all its objects: namespace, names, labels, replicas and images.
 * @source sigs.k8s.io/kustomize/api/internal/builtins, api/internal/konfig/builtinpluginconsts
 */

import { nameOf, objects, record, text, withField } from '../../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { steadyRegex } from '../../../lib/regex/steady-regex.ts';
import { KubectlError } from '../errors.ts';
import type { Task } from '../task.ts';
import type { BuildBudget } from './budget.ts';
import type { BuildContext } from './kustomization.ts';
import { type Patch, patched, patchesIn } from './patches.ts';
import { type BuiltResource, idOf, idsOf, isClusterScoped, renamed } from './resources.ts';

const UNNAMED = ['Namespace', 'CustomResourceDefinition', 'APIService'];
/** The steps of setting an object's namespace, name, and common labels and annotations. */
const NAME_PASSES = 20;
const SCALED = ['Deployment', 'StatefulSet', 'ReplicaSet', 'ReplicationController'];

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
  const named = earlyPatched
    .map((item) => withAffixes(inNamespace(item, text(spec, 'namespace')), spec))
    .map((item) => ({ ...item, object: labelled(item.object, spec) }));
  const images = objects(spec, 'images');
  return objects(spec, 'replicas')
    .reduce(scaled, late.reduce(withPatch, named))
    .map((item) => {
      budget.spendOnContent([item.object], images.length);
      return { ...item, object: images.reduce(withImage, item.object) };
    });
}

function inNamespace(item: BuiltResource, namespace: string): BuiltResource {
  if (namespace === '') return item;
  let { object } = item;
  const id = idOf(object);
  if (id.kind === 'Namespace') object = withField(object, ['metadata', 'name'], namespace);
  if (!isClusterScoped(id)) object = withField(object, ['metadata', 'namespace'], namespace);
  for (const path of [['service'], ['conversion', 'webhook', 'clientConfig', 'service']])
    if (UNNAMED.includes(id.kind) && text(object, 'spec', ...path, 'name') !== '')
      object = withField(object, ['spec', ...path, 'namespace'], namespace);
  if (id.kind.endsWith('RoleBinding') && Array.isArray(object['subjects'])) {
    const subjects = objects(object, 'subjects').map((each) =>
      each['name'] === 'default' ? { ...each, namespace } : each,
    );
    object = { ...object, subjects };
  }
  return renamed(item, object);
}

function withAffixes(item: BuiltResource, spec: JsonObject): BuiltResource {
  if (UNNAMED.includes(text(item.object, 'kind'))) return item;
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
  const kind = text(object, 'kind');
  const templates = [
    ['spec', 'jobTemplate'],
    ['spec', 'jobTemplate', 'spec', 'template'],
    ['spec', 'template'],
  ].filter((path) => Object.keys(record(object, ...path)).length > 0);
  const all = [{ pairs: record(spec, 'commonLabels'), includeSelectors: true }, ...objects(spec, 'labels')];
  for (const label of all) {
    const pairs = record(label, 'pairs');
    const selects = label['includeSelectors'] === true;
    object = merged(object, ['metadata', 'labels'], pairs);
    if (selects || label['includeTemplates'] === true)
      for (const path of templates) object = merged(object, [...path, 'metadata', 'labels'], pairs);
    if (selects && kind === 'Service') object = merged(object, ['spec', 'selector'], pairs);
    for (const field of ['selector', 'podSelector'])
      if (selects && isRecord(record(object, 'spec', field)['matchLabels']) && kind !== 'Job')
        object = merged(object, ['spec', field, 'matchLabels'], pairs);
  }
  for (const path of [[], ...templates])
    object = merged(object, [...path, 'metadata', 'annotations'], record(spec, 'commonAnnotations'));
  return object;
}

export function merged(object: JsonObject, path: readonly string[], more: JsonObject): JsonObject {
  return Object.keys(more).length === 0 ? object : withField(object, path, { ...record(object, ...path), ...more });
}

function scaled(items: readonly BuiltResource[], replica: JsonObject): readonly BuiltResource[] {
  const wanted = text(replica, 'name');
  const isMeant = (item: BuiltResource) =>
    idsOf(item).some(({ kind, name }) => name === wanted && SCALED.includes(kind));
  if (!items.some(isMeant)) {
    const kinds = SCALED.map((kind) => `${kind}.[noVer].[noGrp]`).join(' ');
    throw new KubectlError(`resource with name ${wanted} does not match a config with the following GVK [${kinds}]`);
  }
  return items.map((item) =>
    isMeant(item) ? { ...item, object: withField(item.object, ['spec', 'replicas'], replica['count'] ?? 0) } : item,
  );
}

/** Changes the containers at any depth, so also those of custom resources. */
function withImage(object: JsonObject, change: JsonObject): JsonObject {
  const inner = (value: unknown, key: string): unknown => {
    if (Array.isArray(value)) return value.map((each) => inner(each, key));
    if (!isRecord(value)) return value;
    const { image } = value;
    const isContainer = /^(initC|c)ontainers$/.test(key) && typeof image === 'string';
    return isContainer ? { ...value, image: imageOf(image, change) } : withImage(value, change);
  };
  return Object.fromEntries(Object.entries(object).map(([key, value]) => [key, inner(value, key)]));
}

const NAME_AND_VERSION = steadyRegex(/^(.*?)((?::[^:/@]+)?(?:@.*)?)$/);

function imageOf(image: string, change: JsonObject): string {
  const [, name = '', rest = ''] = NAME_AND_VERSION.exec(image) ?? [];
  if (change['name'] !== name && change['name'] !== image) return image;
  const [tag, digest] = [text(change, 'newTag'), text(change, 'digest')];
  const version = (tag && `:${tag}`) + (digest && `@${digest}`);
  // kustomize runs two filters over a container's image, and each adds the suffix.
  const suffix = text(change, 'tagSuffix').repeat(2);
  const kept = suffix === '' ? rest : (rest.replace(/@.*/, '') || ':') + suffix;
  return (text(change, 'newName') || name) + (version || kept);
}
