/**
 * Reads manifests and strategic merge patches as kustomize does. Unlike kubectl it follows YAML 1.2, in which `no` is a text.
 * A field with nothing after its colon is undefined until `withNulls`: a strategic merge drops it, but keeps one that says `null`.
 * @source sigs.k8s.io/kustomize/api/resource/factory.go, kyaml/yaml/rnode.go
 */

import { withoutByteOrderMark } from '../../../lib/bytes.ts';
import { list, nameOf, namespaceOf, record, text, withField } from '../../../lib/fields.ts';
import { goText } from '../../../lib/go-template/format.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { YamlError } from '../../../lib/yaml/cursor.ts';
import { splitYamlDocuments } from '../../../lib/yaml/documents.ts';
import { MAX_YAML_BYTES, readYaml, YAML_TOO_DEEP, YAML_TOO_LARGE, type YamlNode } from '../../../lib/yaml/nodes.ts';
import { unmarshalErrors } from '../../../lib/yaml/repeated-keys.ts';
import { decodeTyped, YAML_ANY } from '../../../lib/yaml/typed.ts';
import { isMerge, mergedEntries } from '../../../lib/yaml/values.ts';
import { KubectlError, RawExit } from '../errors.ts';

/** @returns the objects, or why the text has something else. @throws KubectlError if it is no YAML that can become JSON */
export function manifestsIn(content: string, file: string): JsonObject[] | string {
  if (content.length > MAX_YAML_BYTES) throw new RawExit(`${YAML_TOO_LARGE}; split ${file}`, 64);
  const { documents, error } = splitYamlDocuments(withoutByteOrderMark(content));
  if (error !== undefined) return error;
  // A block scalar at the end of a file without a last line break gets none.
  const asWritten = (each: string, index: number) =>
    index === documents.length - 1 && content.endsWith(each.slice(0, -1)) && !content.endsWith('\n')
      ? each.slice(0, -1)
      : each;
  const values = documents.flatMap((each, index) => itemsOf(documentOf(asWritten(each, index), file)));
  return values.map(problemOf).find((problem) => problem !== undefined) ?? values.filter(isRecord);
}

function documentOf(document: string, file: string): unknown {
  try {
    // A byte that is not UTF-8 is a lone surrogate. Only some bytes can begin a character.
    const [byte] = /\p{Cs}/u.exec(document) ?? [];
    if (byte !== undefined)
      throw new YamlError(`invalid ${byte >= '\udcc0' && byte < '\udcf8' ? 'trailing' : 'leading'} UTF-8 octet`, 0);
    const tree = readYaml(document);
    const { errors } = decodeTyped(tree, YAML_ANY, 'v3');
    if (errors.length > 0) throw new KubectlError(`map[string]interface {}(nil): yaml: ${unmarshalErrors(errors)}`);
    return valueAt(tree, '') ?? null;
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    if (error.message === YAML_TOO_DEEP) throw new RawExit(`${YAML_TOO_DEEP}, in ${file}`, 64);
    throw new KubectlError(
      `accumulating resources from '${file}': MalformedYAMLError: yaml: ${error.messageOfV3} in File: ${file}`,
    );
  }
}

/** The object's own annotations stay as they are written, a date becomes a time, and other keys must be texts. */
function valueAt(node: YamlNode, path: string): unknown {
  if (node.kind === 'sequence') return node.items.map((item) => valueAt(item, '-') ?? null);
  if (node.kind === 'scalar') {
    const isBare = node.plain && node.tag === '';
    if (isBare && node.text === '') return undefined;
    const { value } = decodeTyped(node, YAML_ANY, 'v3');
    if (value !== null && path.startsWith('/metadata/annotations/')) return node.text;
    return isBare && /^\d{4}-(0[1-9]|1[0-2])-[0-3]\d$/.test(node.text) ? `${node.text}T00:00:00Z` : value;
  }
  const mergesFirst = node.entries.toSorted(([a], [b]) => Number(isMerge(b)) - Number(isMerge(a)));
  const entries = mergedEntries(mergesFirst).map(([key, value]) => {
    const name = decodeTyped(key, YAML_ANY, 'v3').value;
    if (typeof name !== 'string' && path !== '/metadata/annotations')
      throw new KubectlError(`the key ${goText(name)}: json: unsupported type: map[interface {}]interface {}`);
    return [name, valueAt(value, `${path}/${name}`)];
  });
  return Object.fromEntries(entries);
}

export function withNulls(object: JsonObject): JsonObject {
  const filled = (value: unknown): unknown =>
    Array.isArray(value) ? value.map(filled) : isRecord(value) ? withNulls(value) : (value ?? null);
  return Object.fromEntries(Object.entries(object).map(([key, value]) => [key, filled(value)]));
}

function itemsOf(value: unknown): unknown[] {
  if (value === null || (isRecord(value) && Object.keys(value).length === 0)) return [];
  const isList = isRecord(value) && text(value, 'kind').endsWith('List') && 'items' in value;
  return isList ? list(value, 'items').flatMap(itemsOf) : [value];
}

function problemOf(value: unknown): string | undefined {
  if (!isRecord(value) || !['apiVersion', 'kind', 'metadata'].some((field) => field in value))
    return 'missing Resource metadata';
  const kind = text(value, 'kind');
  if (kind !== '' && (nameOf(value) !== '' || kind.endsWith('List'))) return undefined;
  const maps = ['labels', 'annotations'].map((part) => goText(record(value, 'metadata', part))).join(' ');
  const shown = `{{${text(value, 'apiVersion')} ${kind}} {{${nameOf(value)} ${namespaceOf(value)}} ${maps}}}`;
  return `missing ${kind === '' ? 'kind' : 'metadata.name'} in object ${shown}`;
}

/** kustomize keeps its own notes among an object's labels or annotations, and writes them all back as texts. */
export function withTexts(object: JsonObject, part: 'labels' | 'annotations'): JsonObject {
  const pairs = Object.entries(record(object, 'metadata', part)).map(([key, value = '']) => [key, String(value)]);
  return withField(object, ['metadata', part], pairs.length > 0 ? Object.fromEntries(pairs) : undefined);
}
