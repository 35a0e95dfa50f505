/**
 * `configMapGenerator` and `secretGenerator`.
 * @source sigs.k8s.io/kustomize/api/internal/generators, api/resmap/reswrangler.go appendReplaceOrMerge, api/kv/kv.go, api/hasher
 */

import { bytesToBase64 } from '../../../lib/base64.ts';
import { bytesOf, withoutByteOrderMark } from '../../../lib/bytes.ts';
import { compareText, nameOf, objects, record, text, texts, withField } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { baseName } from '../../../lib/paths.ts';
import { textOfUtf8 } from '../../../lib/utf8.ts';
import { withContentHash } from '../create/create-data.ts';
import { KubectlError } from '../errors.ts';
import type { Task } from '../task.ts';
import type { BuildBudget } from './budget.ts';
import { type BuildContext, readFile, wrapping } from './kustomization.ts';
import { type BuiltResource, hasHadId, idOf, idText, renamed, resourceOf } from './resources.ts';

type Pair = readonly [key: string, value: string];

const GENERATORS = [
  ['configMapGenerator', 'ConfigMap'],
  ['secretGenerator', 'Secret'],
] as const;

export function* withGenerated(
  context: BuildContext,
  spec: JsonObject,
  gathered: readonly BuiltResource[],
  budget: BuildBudget,
): Task<readonly BuiltResource[]> {
  let items = gathered;
  for (const [field, kind] of GENERATORS)
    for (const entry of objects(spec, field)) {
      budget.spendOnNames(items);
      let object = yield* generated(context, entry, kind);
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

function* generated(context: BuildContext, entry: JsonObject, kind: 'ConfigMap' | 'Secret'): Task<JsonObject> {
  const name = text(entry, 'name');
  if (name === '') throw new KubectlError('a configmap must have a name');
  let object: JsonObject = { apiVersion: 'v1', kind, metadata: { name } };
  const [plain, encoded] = [new Map<string, string>(), new Map<string, string>()];
  for (const [key, value] of yield* pairsOf(context, entry)) {
    if (plain.has(key) || encoded.has(key))
      throw new KubectlError(`configmap ${name} illegally repeats the key \`${key}\``);
    if (kind === 'ConfigMap' && textOfUtf8(bytesOf(value)) !== undefined) plain.set(key, value);
    else encoded.set(key, inBase64Lines(value));
  }
  if (kind === 'Secret') object = { ...object, type: text(entry, 'type') || 'Opaque', data: {} };
  const [data, binaryData] = (kind === 'Secret' ? [encoded, plain] : [plain, encoded]).map(Object.fromEntries);
  return withData(object, { data, binaryData });
}

/** The line breaks are part of the value, so they change the hash. */
function inBase64Lines(content: string): string {
  const encoded = bytesToBase64(bytesOf(content));
  return encoded.length < 70 ? encoded : encoded.replace(/.{1,70}/g, '$&\n');
}

function* pairsOf(context: BuildContext, entry: JsonObject): Task<Pair[]> {
  const envs = [...texts(entry, 'envs'), ...[text(entry, 'env')].filter(Boolean)];
  const [literals, files] = [texts(entry, 'literals'), texts(entry, 'files')];
  const failure = (what: string, all: readonly string[]) => (message: string) =>
    `loading KV pairs: ${what} [${all.join(' ')}]: ${message}`;
  const groups: Pair[][] = [];
  for (const file of envs) {
    const content = yield* wrapping(readFile(context, file), failure('env source files:', envs));
    const lines = withoutByteOrderMark(content)
      .split(/\r?\n|\r$/)
      .map((line) => line.trimStart());
    groups.push(lines.filter((line) => /^[^#=]/.test(line)).map(pairOf));
  }
  for (const literal of literals) {
    if (literal.indexOf('=') < 1)
      throw new KubectlError(
        failure('literal sources', literals)(`invalid literal source ${literal}, expected key=value`),
      );
    const [key, value] = pairOf(literal);
    groups.push([[key, value.replace(/^(["'])(.*)\1$/s, '$2')]]);
  }
  for (const source of files) {
    const [key, file] = source.includes('=') ? pairOf(source) : [baseName(source), source];
    groups.push([[key, yield* wrapping(readFile(context, file), failure('file sources:', files))]]);
  }
  return groups.flat();
}

function pairOf(line: string): Pair {
  const [key = '', ...value] = line.split('=');
  return [key, value.join('=')];
}

function merged(object: JsonObject, path: readonly string[], more: JsonObject): JsonObject {
  return Object.keys(more).length === 0 ? object : withField(object, path, { ...record(object, ...path), ...more });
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
