/**
 * Orders the fields of objects as the API server writes them: struct fields in the order of the Go type, map keys sorted, and list items without
 * kind and apiVersion.
 * @source encoding/json, staging/src/k8s.io/apimachinery/pkg/runtime/serializer/json
 */
import { isRecord } from '../../../lib/is-record.ts';
import { kindOf } from '../kinds.ts';
import { mustTypeSchema, type TypeRef, typeSchema } from '../schema.ts';

type Fields = Readonly<Record<string, unknown>>;

const ESCAPED = /[<>&\u2028\u2029]/;

/** Escapes the characters that Go's encoder escapes to make JSON safe in HTML. */
export function escaped(json: string): string {
  if (!ESCAPED.test(json)) return json;
  return json.replace(
    /[<>&\u2028\u2029]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** A response body with its fields in Go's order; other values are returned unchanged. */
export function inGoOrder(body: unknown): unknown {
  if (!isRecord(body) || typeof body['kind'] !== 'string') return body;
  const { kind, apiVersion } = body;
  const type = typeOf(String(apiVersion), kind);
  if (type !== undefined) return struct(type, body);
  if (kind === 'PartialObjectMetadata' && isRecord(body['metadata']))
    return { kind, apiVersion, metadata: struct('meta.ObjectMeta', body['metadata']) };
  const itemType = listedType(body);
  if (itemType !== undefined) return list(body, itemType, body['items'] as readonly unknown[]);
  return KNOWN_SHAPES.test(kind) || kind.endsWith('List') ? typeFirst(body) : sorted(body);
}

/** The schema type of an object, if its kind is built in. */
export function builtInType(body: object): string | undefined {
  const { kind, apiVersion, metadata } = body as Fields;
  return typeof kind === 'string' && metadata !== undefined ? typeOf(String(apiVersion), kind) : undefined;
}

/** The schema type of a list's items, if their kind is built in. */
export function listedType(body: object): string | undefined {
  const { kind, apiVersion, items } = body as Fields;
  if (!Array.isArray(items) || typeof kind !== 'string' || !kind.endsWith('List')) return undefined;
  return typeOf(String(apiVersion), kind.slice(0, -4));
}

/** Objects that the server generates with their fields already in order. */
const KNOWN_SHAPES = /^(API|Table$|Scale$|PartialObjectMetadata|DeleteOptions$)/;

function typeOf(apiVersion: string, kind: string): string | undefined {
  if (kind === 'Status') return 'meta.Status';
  const schema = kindOf(apiVersion, kind)?.schema;
  return schema === undefined || typeSchema(schema) === undefined ? undefined : schema;
}

function list(body: Fields, itemType: string, items: readonly unknown[]): Fields {
  const { kind, apiVersion, metadata, items: _items, ...rest } = body;
  return { kind, apiVersion, metadata, ...rest, items: items.map((item) => itemInGoOrder(item, itemType)) };
}

/** One item of a list of a built-in kind. */
export function itemInGoOrder(item: unknown, type: string): unknown {
  if (!isRecord(item)) return item;
  const { kind: _kind, apiVersion: _version, ...rest } = item;
  return struct(type, rest);
}

function typeFirst({ kind, apiVersion, ...rest }: Fields): Fields {
  return { kind, apiVersion, ...rest };
}

function struct(typeName: string, value: Fields): Fields {
  const ordered: Record<string, unknown> = {};
  const { fields, byName } = mustTypeSchema(typeName);
  for (const { name, type } of fields) {
    const given = value[name];
    if (given !== undefined) ordered[name] = inOrder(type, given);
  }
  for (const name in value) if (!byName.has(name)) ordered[name] = value[name];
  return ordered;
}

function inOrder(type: TypeRef, value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  switch (type.kind) {
    case 'object':
      return isRecord(value) ? struct(type.typeName, value) : value;
    case 'list':
      return Array.isArray(value) && type.of.kind !== 'scalar' ? value.map((item) => inOrder(type.of, item)) : value;
    case 'map':
      return keysSorted(value as Fields, (item) => inOrder(type.of, item));
    case 'scalar':
      // Raw JSON is re-encoded from a Go map. kubectl compares such data of ControllerRevisions as text, so its keys must be sorted.
      return sorted(value);
  }
}

/** Custom resources have no Go struct, so all their keys are sorted. */
function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  return isRecord(value) ? keysSorted(value, sorted) : value;
}

function keysSorted(map: Fields, each: (value: unknown) => unknown): Fields {
  const keys = Object.keys(map).sort();
  return Object.fromEntries(keys.map((key) => [key, each(map[key])]));
}
