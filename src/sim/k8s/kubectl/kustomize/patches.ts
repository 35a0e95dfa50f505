/**
 * `patches`, `patchesStrategicMerge` and `patchesJson6902`.
 * @source sigs.k8s.io/kustomize/api/internal/builtins/PatchTransformer.go, api/resource/resource.go ApplySmPatch
 */

import { objects, record, text, texts, withField } from '../../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { loadYaml } from '../../../lib/yaml/load.ts';
import { applyLocally, schemaTypeOf } from '../change/strategic.ts';
import { KubectlError, RawExit } from '../errors.ts';
import { toYaml } from '../output/yaml.ts';
import type { Task } from '../task.ts';
import type { BuildBudget } from './budget.ts';
import { type BuildContext, readFile, wrapping } from './kustomization.ts';
import { manifestsIn, withNulls, withTexts } from './manifests.ts';
import { mergedMap } from './merge.ts';
import { type BuiltResource, hasHadId, idOf, idText, isKnownType, renamed } from './resources.ts';
import { selectorOf } from './selectors.ts';

type Field = 'patches' | 'patchesJson6902' | 'patchesStrategicMerge';

export interface Patch {
  /** An object for a strategic merge, or a list of JSON operations. */
  readonly body: object;
  readonly field: Field;
  /** Its entry in the kustomization, with `target` and `options`. */
  readonly entry: JsonObject;
}

const TRANSFORMERS = {
  patches: 'PatchTransformer',
  patchesJson6902: 'PatchJson6902Transformer',
  patchesStrategicMerge: 'PatchStrategicMergeTransformer',
};

export function* patchesIn(context: BuildContext, spec: JsonObject, field: Field): Task<Patch[]> {
  const isTexts = field === 'patchesStrategicMerge';
  const entries: readonly JsonObject[] = isTexts
    ? texts(spec, field).map((patch) => (/\n|^\s*\{/.test(patch) ? { patch } : { path: patch }))
    : objects(spec, field);
  const patches: Patch[] = [];
  for (const entry of entries) {
    const config = () => toYaml(isTexts ? { paths: texts(spec, field) } : entry);
    const bodies = yield* wrapping(
      bodiesOf(context, entry, field),
      (message) => `trouble configuring builtin ${TRANSFORMERS[field]} with config: \`\n${config()}\`: ${message}`,
    );
    if (bodies.length > 1 && isRecord(entry['target']))
      throw new KubectlError(
        `Multiple Strategic-Merge Patches in one \`patches\` entry is not allowed to set \`patches.target\` field: ${sourceOf(entry)}`,
      );
    patches.push(...bodies.map((body) => ({ body, field, entry })));
  }
  return patches;
}

function* bodiesOf(context: BuildContext, entry: JsonObject, field: Field): Task<readonly object[]> {
  const [file, inline] = [text(entry, 'path'), text(entry, 'patch').trim()];
  if (field === 'patchesJson6902' && text(entry, 'target', 'name') === '')
    throw new KubectlError('must specify the target name');
  if (file === '' && inline === '') throw new KubectlError(`must specify one of patch and path in\n${toYaml(entry)}`);
  if (file !== '' && inline !== '')
    throw new KubectlError(`patch and path can't be set at the same time\n${toYaml(entry)}`);
  const unread = (message: string) =>
    field === 'patches' ? `failed to get the patch file from path(${file}): ${message}` : message;
  const source = inline || (yield* wrapping(readFile(context, file), unread));
  // JSON operations are read as YAML 1.1, in which `no` is false.
  const operations = loadYaml(source);
  if (field !== 'patchesStrategicMerge' && operations.ok && Array.isArray(operations.value)) return [operations.value];
  const manifests = field === 'patchesJson6902' ? undefined : readable(source, file);
  if (manifests === undefined) throw new KubectlError(`unable to parse SM or JSON patch from ${sourceOf(entry)}`);
  return manifests;
}

function readable(source: string, file: string): JsonObject[] | undefined {
  try {
    const found = manifestsIn(source, file);
    return typeof found === 'string' ? undefined : found;
  } catch (error) {
    if (error instanceof KubectlError && !(error instanceof RawExit)) return undefined;
    throw error;
  }
}

function sourceOf(entry: JsonObject): string {
  const field = text(entry, 'path') === '' ? 'patch' : 'path';
  return `[${field}: ${JSON.stringify(text(entry, field).trim())}]`;
}

export function patched(items: readonly BuiltResource[], patch: Patch, budget: BuildBudget): readonly BuiltResource[] {
  const { body, entry } = patch;
  budget.spendOnNames(items);
  const chosen = isRecord(entry['target']) ? items.filter(selectorOf(entry['target'])) : [onlyTarget(items, patch)];
  return items.flatMap((item) => {
    if (!chosen.includes(item)) return item;
    budget.spendOnContent([item.object, body]);
    return isRecord(body) ? mergedInto(item, body, patch) : withOperations(item, patch);
  });
}

/** Without a `target`, a patch names its object by itself. */
function onlyTarget(items: readonly BuiltResource[], { body, entry, field }: Patch): BuiltResource {
  if (!isRecord(body)) throw new KubectlError(`must specify a target for JSON patch ${sourceOf(entry)}`);
  const [found, second] = items.filter((item) => hasHadId(item, idOf(body)));
  if (found && !second) return found;
  const id = idText(idOf(body));
  const problem = `${found ? 'multiple' : 'no'} matches for Id ${id}; failed to find unique target for patch ${id}`;
  throw new KubectlError(
    field === 'patches' ? `no resource matches strategic merge patch "${id}": ${problem}` : problem,
  );
}

function withOperations(given: BuiltResource, { body, field }: Patch): BuiltResource {
  const item = field === 'patches' ? renamed(given, given.object) : given;
  // kustomize notes earlier names in annotations, so an operation may add to a map that the manifest does not have.
  const path = ['metadata', 'annotations'];
  const hasNotes = item.earlierIds.length > 0 || item.needsHash;
  const object = hasNotes ? withField(item.object, path, record(item.object, ...path)) : item.object;
  return { ...item, object: applyLocally(idOf(object), withNulls(object), 'json', body) };
}

/** A patch never changes the object's namespace, and its name and kind only if its options allow that. */
function mergedInto(item: BuiltResource, body: JsonObject, { entry, field }: Patch): BuiltResource[] {
  const id = idOf(item.object);
  const isCopied = field === 'patchesStrategicMerge' || isRecord(entry['target']);
  const patch = isCopied ? withTexts(withTexts(body, 'labels'), 'annotations') : body;
  const whole = mergedMap(item.object, withNulls(patch), isKnownType(id) ? schemaTypeOf(id) : undefined);
  if (whole === undefined) return [];
  const [renames, retypes] = ['allowNameChange', 'allowKindChange'].map((name) => record(entry, 'options')[name]);
  let object: JsonObject = { ...whole, apiVersion: item.object['apiVersion'], ...(!retypes && { kind: id.kind }) };
  if (!renames) object = withField(object, ['metadata', 'name'], id.name);
  object = withField(object, ['metadata', 'namespace'], id.namespace || undefined);
  return [renames || retypes ? renamed(item, object) : { ...item, object }];
}
