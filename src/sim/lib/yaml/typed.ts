/**
 * Decodes YAML straight into a Go type, as programs outside of Kubernetes do. The type decides what a scalar is: `no` and `1.10` stay as
 * written where a string is wanted.
 * @source vendor/go.yaml.in/yaml/{v2,v3}/decode.go
 */
import { goQuote } from '../go-quote.ts';
import type { YamlEntry, YamlNode } from './nodes.ts';
import { alreadySet } from './repeated-keys.ts';
import { isMerge, mergedEntries, toValue, typeOf } from './values.ts';

/** The major version of go-yaml. */
export type YamlVersion = 'v2' | 'v3';

/** `name` is the type as Go's errors print it. */
export type YamlType = { readonly name: string } & (
  | { readonly kind: 'any' | 'string' | 'bool' | 'number' }
  | { readonly kind: 'list' | 'map'; readonly item: YamlType }
  | { readonly kind: 'struct'; readonly field: (name: string) => YamlType | undefined }
);

/** Any structure. As in v3, `yes` and `no` stay text. */
export const YAML_ANY: YamlType = { kind: 'any', name: 'interface {}' };
export const YAML_STRING: YamlType = { kind: 'string', name: 'string' };
export const YAML_BOOL: YamlType = { kind: 'bool', name: 'bool' };
export const yamlNumber = (name: string): YamlType => ({ kind: 'number', name });
export const yamlList = (item: YamlType, name = `[]${item.name}`): YamlType => ({ kind: 'list', name, item });
export const yamlMap = (item: YamlType, name = `map[string]${item.name}`): YamlType => ({ kind: 'map', name, item });

/** @param fields  names, separated by white space → their type. `*` stands for all other names. */
export function yamlStruct(name: string, fields: Readonly<Record<string, YamlType>>): YamlType {
  const types = new Map(
    Object.entries(fields).flatMap(([names, type]) => names.split(/\s+/).map((each) => [each, type] as const)),
  );
  return { kind: 'struct', name, field: (each) => types.get(each) ?? types.get('*') };
}

interface Decoding {
  readonly version: YamlVersion;
  readonly errors: string[];
}

/** A struct's fields that are null are left out. @throws YamlError */
export function decodeTyped(
  tree: YamlNode,
  type: YamlType,
  version: YamlVersion,
): { value: unknown; errors: string[] } {
  const errors: string[] = [];
  return { value: decode(tree, type, { version, errors }), errors };
}

function decode(node: YamlNode, type: YamlType, decoding: Decoding): unknown {
  const { kind } = type;
  if (node.kind === 'scalar') {
    const value = toValue(node);
    if (value === null || typeof value === (kind === 'bool' ? 'boolean' : kind)) return value;
    if (kind === 'string') return node.text;
    if (kind === 'any') return typeof value === 'boolean' && !/^(true|false)$/i.test(node.text) ? node.text : value;
  } else if (node.kind === 'sequence') {
    if (kind === 'list' || kind === 'any') return decodeItems(node.items, kind === 'list' ? type.item : type, decoding);
  } else if (kind === 'map' || kind === 'struct' || kind === 'any') return decodeMapping(node.entries, type, decoding);
  decoding.errors.push(`line ${lineOf(node)}: cannot unmarshal ${describe(node)} into ${type.name}`);
  return null;
}

function decodeItems(items: readonly YamlNode[], type: YamlType, decoding: Decoding): unknown[] {
  const values = items.map((item) => decode(item, type, decoding));
  return decoding.version === 'v3' && type.kind === 'struct' ? values.filter((value) => value !== null) : values;
}

function decodeMapping(entries: readonly YamlEntry[], type: YamlType, decoding: Decoding): unknown {
  const { version, errors } = decoding;
  if (version === 'v3' && !checkUniqueKeys(entries, errors)) return null;
  const values = new Map<string, unknown>();
  const ownNames = new Set<string>();
  for (const entry of entries) {
    const isOwn = !isMerge(entry[0]);
    for (const [key, value] of mergedEntries([entry])) {
      const name = String(decode(key, YAML_STRING, decoding));
      const wanted = type.kind === 'struct' ? type.field(name) : type.kind === 'map' ? type.item : type;
      const isRepeated = isOwn && ownNames.has(name);
      if (wanted === undefined) errors.push(`line ${lineOf(key)}: field ${name} not found in type ${type.name}`);
      else if (isRepeated && type.kind === 'struct')
        errors.push(`line ${lineOf(key)}: field ${name} already set in type ${type.name}`);
      else if (isRepeated) errors.push(alreadySet(goQuote(name), key, value));
      // In v3, a merged key never replaces one of the mapping itself.
      else if (version === 'v2' || !ownNames.has(name)) values.set(name, decode(value, wanted, decoding));
      if (isOwn) ownNames.add(name);
    }
  }
  return Object.fromEntries([...values].filter(([, value]) => value !== null || type.kind !== 'struct'));
}

function checkUniqueKeys(entries: readonly YamlEntry[], errors: string[]): boolean {
  const before = errors.length;
  const lines = new Map<string, number>();
  for (const [key] of entries) {
    if (key.kind !== 'scalar') continue;
    const first = lines.get(key.text);
    if (first === undefined) lines.set(key.text, lineOf(key));
    else errors.push(`line ${lineOf(key)}: mapping key ${goQuote(key.text)} already defined at line ${first}`);
  }
  return errors.length === before;
}

const lineOf = (node: YamlNode): number => (node.line ?? 0) + 1;

function describe(node: YamlNode): string {
  if (node.kind !== 'scalar') return node.kind === 'sequence' ? '!!seq' : '!!map';
  const { text } = node;
  return `!!${typeOf(toValue(node), text)} \`${text.length > 10 ? `${text.slice(0, 7)}...` : text}\``;
}
