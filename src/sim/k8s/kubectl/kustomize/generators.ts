/**
 * `configMapGenerator` and `secretGenerator`.
 * @source sigs.k8s.io/kustomize/api/internal/generators, api/resmap/reswrangler.go appendReplaceOrMerge, api/hasher
 */

import { compareText, nameOf, objects, record, text, texts, withField } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { isWithin } from '../../../lib/paths.ts';
import { configMapOf, secretOf, withContentHash } from '../create/create-data.ts';
import { KubectlError } from '../errors.ts';
import { Flags, parseSpecs } from '../flags.ts';
import { resolvePath } from '../paths.ts';
import type { Task } from '../task.ts';
import type { BuildBudget } from './budget.ts';
import { type BuildContext, outsideRootError } from './kustomization.ts';
import { type BuiltResource, hasHadId, idOf, idText, renamed, resourceOf } from './resources.ts';
import { merged } from './transformers.ts';

const GENERATORS = [
  ['configMapGenerator', configMapOf],
  ['secretGenerator', secretOf],
] as const;

export function* withGenerated(
  context: BuildContext,
  spec: JsonObject,
  gathered: readonly BuiltResource[],
  budget: BuildBudget,
): Task<readonly BuiltResource[]> {
  let items = gathered;
  for (const [field, make] of GENERATORS)
    for (const entry of objects(spec, field)) {
      budget.spendOnNames(items);
      let object = yield* generated(context, entry, make);
      const options = [record(spec, 'generatorOptions'), record(entry, 'options')];
      const isSet = (option: string) => options.some((each) => each[option] === true);
      for (const each of options)
        for (const part of ['labels', 'annotations']) object = merged(object, ['metadata', part], record(each, part));
      if (isSet('immutable')) object = { ...object, immutable: true };
      if (text(entry, 'namespace') !== '') object = withField(object, ['metadata', 'namespace'], entry['namespace']);
      items = absorbed(items, resourceOf(object, !isSet('disableNameSuffixHash')), text(entry, 'behavior'));
    }
  return items;
}

function* generated(context: BuildContext, entry: JsonObject, make: typeof configMapOf): Task<JsonObject> {
  const envs = [...texts(entry, 'envs'), ...[text(entry, 'env')].filter(Boolean)];
  const files = texts(entry, 'files');
  checkSources(context, 'env source files', envs);
  checkSources(context, 'file sources', files);
  const from = function* (sources: Readonly<Record<string, readonly string[]>>) {
    const flags = new Flags(parseSpecs("from-literal=[] from-file=[] from-env-file=[] type='Opaque'"));
    const type = text(entry, 'type');
    for (const [name, values] of Object.entries({ ...sources, type: type === '' ? [] : [type] }))
      for (const value of values) flags.set(flags.find(name)!, value);
    return yield* make({ context, flags, command: '' }, text(entry, 'name'));
  };
  // kubectl create refuses environment files together with other sources, a generator does not.
  const object = yield* from({ 'from-literal': texts(entry, 'literals').map(withoutQuotes), 'from-file': files });
  const whole = envs.length > 0 ? withData(object, yield* from({ 'from-env-file': envs })) : object;
  return whole['kind'] === 'Secret' ? { type: 'Opaque', data: {}, ...whole } : whole;
}

const withoutQuotes = (literal: string) => literal.replace(/^([^=]*=)(["'])(.*)\2$/s, '$1$3');

function checkSources(context: BuildContext, what: string, sources: readonly string[]): void {
  for (const source of sources) {
    const file = resolvePath(context, source.slice(source.indexOf('=') + 1));
    if (!isWithin(file, context.cwd))
      throw new KubectlError(
        `loading KV pairs: ${what}: [${sources.join(' ')}]: ${outsideRootError(file, context.cwd)}`,
      );
  }
}

function withData(object: JsonObject, more: JsonObject): JsonObject {
  const whole = { ...object };
  for (const field of ['data', 'binaryData']) {
    const entries = Object.entries({ ...record(object, field), ...record(more, field) });
    if (entries.length > 0) whole[field] = Object.fromEntries(entries.sort(([a], [b]) => compareText(a, b)));
  }
  return whole;
}

/** Adds a generated object, or lets it merge into or replace the one that has had its name. */
function absorbed(items: readonly BuiltResource[], made: BuiltResource, behavior: string): readonly BuiltResource[] {
  const id = idOf(made.object);
  const matches = items.filter((item) => hasHadId(item, id));
  const [old] = matches;
  const changesOld = behavior === 'merge' || behavior === 'replace';
  if (!old && !changesOld) return [...items, made];
  // The real message has the generator's address in memory between the braces.
  const fail = (message: string) => new KubectlError(`merging from generator &{}: ${message}`);
  const goId = `resid.ResId{Gvk:resid.Gvk{Group:"", Version:"v1", Kind:"${id.kind}", isClusterScoped:false}, Name:"${id.name}", Namespace:"${id.namespace}"}`;
  if (!old) throw fail(`id ${goId} does not exist; cannot merge or replace`);
  if (matches.length > 1) {
    const ids = matches.map(({ object }) => idText(idOf(object)));
    throw fail(`found multiple objects [${ids.join(' ')}] that could accept merge of ${idText(id)}`);
  }
  if (!changesOld) throw fail(`id ${goId} exists; behavior must be merge or replace`);
  const { name, namespace } = idOf(old.object);
  let object: JsonObject = { ...made.object, metadata: { name, ...(namespace !== '' && { namespace }) } };
  for (const each of [old, made]) {
    for (const part of ['labels', 'annotations'])
      object = merged(object, ['metadata', part], record(each.object, 'metadata', part));
    if (behavior === 'merge') object = withData(object, each.object);
  }
  return items.with(items.indexOf(old), { ...old, object, needsHash: old.needsHash && made.needsHash });
}

/** The hash covers neither the name nor the labels. */
export function withHash(item: BuiltResource): BuiltResource {
  if (!item.needsHash) return item;
  const suffix = nameOf(withContentHash({ data: '', ...item.object, metadata: { name: '' } }));
  return renamed(item, withField(item.object, ['metadata', 'name'], nameOf(item.object) + suffix));
}
