/**
 * `self` and `oldSelf` in validation rules: their CEL type and their value, both according to the schema.
 * @source staging/src/k8s.io/apiserver/pkg/cel/common/{schemas,values}.go
 */
import { base64ToBytes } from '../../../lib/base64.ts';
import { parseMicroTime } from '../../../lib/time/time.ts';
import { type CelType, celType, STRING } from '../cel/cel-types.ts';
import { Opaque, unordered } from '../cel/cel-values.ts';
import { schemaDurationUs } from './string-formats.ts';
import { isFields, type Schema } from './structural-schema.ts';

export interface SchemaType extends CelType {
  /** The length of the shortest value in JSON. It limits how many values fit into a request. */
  readonly minBytes: number;
}

export const REQUEST_BYTES = 3 * 1024 * 1024;
/** Without its quotes or brackets. */
const CONTENT_BYTES = REQUEST_BYTES - 2;

const sized = (name: string, minBytes: number, maxSize = 0): SchemaType => ({ ...celType(name), minBytes, maxSize });

const SCALARS: Readonly<Record<string, SchemaType>> = {
  boolean: sized('bool', 4),
  integer: sized('int', 1),
  number: sized('double', 1),
};
const TIMES: ReadonlyMap<string, SchemaType> = new Map([
  ['duration', sized('duration', 3, 32)],
  ['date', sized('timestamp', 12, 12)],
  ['date-time', sized('timestamp', 21, 32)],
]);

const TEXT: Schema = { type: 'string' };
/** What rules can read of every object. */
function objectFields(metadata: Schema | undefined): NonNullable<Schema['properties']> {
  const name = (field: string, longest: number) => ({
    ...TEXT,
    maxLength: Math.min(metadata?.properties?.[field]?.maxLength ?? longest, longest),
  });
  const properties = { name: name('name', 253), generateName: name('generateName', 252) };
  return { apiVersion: TEXT, kind: TEXT, metadata: { type: 'object', properties } };
}

/**
 * @param isRoot  the schema of the whole object
 * @returns undefined for a schema without a type, whose values rules cannot read
 */
export function typeOfSchema(schema: Schema, isRoot: boolean, path = 'selfType'): SchemaType | undefined {
  const { type = '', items, additionalProperties: values, maxLength } = schema;
  // A character takes up to four bytes.
  const maxBytes = maxLength === undefined ? undefined : maxLength * 4;
  if (schema['x-kubernetes-int-or-string'] === true) return sized('dyn', 1, maxBytes ?? CONTENT_BYTES);
  if (type === 'string') {
    if (schema.format === 'byte') return sized('bytes', 2, maxLength ?? CONTENT_BYTES);
    const longestChoice = schema.enum?.reduce((most: number, choice) => Math.max(most, String(choice).length), 0);
    return TIMES.get(schema.format ?? '') ?? sized('string', 2, maxBytes ?? (longestChoice || CONTENT_BYTES));
  }
  if (type === 'array') {
    const item = items && typeOfSchema(items, false, `${path}.@idx`);
    return (
      item && {
        ...sized('list', 2, schema.maxItems ?? Math.floor(CONTENT_BYTES / (item.minBytes + 1))),
        params: [item],
      }
    );
  }
  if (type !== 'object') return SCALARS[type];
  if (typeof values !== 'object') return objectType(schema, isRoot, path);
  const value = typeOfSchema(values, false, `${path}.@elem`);
  return (
    value && {
      ...sized('map', 2, schema.maxProperties ?? Math.floor(CONTENT_BYTES / (value.minBytes + 6))),
      params: [STRING, value],
    }
  );
}

function objectType(schema: Schema, isRoot: boolean, path: string): SchemaType {
  const { properties: own = {} } = schema;
  const hasMetadata =
    own['metadata']?.properties?.['generateName'] &&
    own['metadata'].properties['name'] &&
    own['kind'] &&
    own['apiVersion'];
  const isObject = isRoot || schema['x-kubernetes-embedded-resource'] === true;
  const properties: Schema['properties'] =
    isObject && !hasMetadata ? { ...own, ...objectFields(own['metadata']) } : own;
  const fields = new Map<string, CelType>();
  let minBytes = 2;
  for (const [name, property] of Object.entries(properties)) {
    const type = typeOfSchema(property, false, `${path}.${name}`);
    if (type === undefined) continue;
    for (const identifier of identifiersOf(name)) fields.set(identifier, type);
    if (schema.required?.includes(name) && property.default === undefined) minBytes += name.length + type.minBytes + 4;
  }
  return { ...sized('object', minBytes), object: { path, fields } };
}

/** Converts a value for CEL: integers become bigints, formatted strings get their type, and field names are escaped. */
export function celValue(schema: Schema, value: unknown): unknown {
  const { properties = {}, items, additionalProperties } = schema;
  if (typeof value === 'number') return schema.type === 'number' || !Number.isInteger(value) ? value : BigInt(value);
  if (typeof value === 'string') return formattedValue(schema.format, value) ?? value;
  if (Array.isArray(value)) {
    const list = value.map((item: unknown) => celValue(items ?? {}, item));
    return (schema['x-kubernetes-list-type'] ?? 'atomic') === 'atomic' ? list : unordered(list);
  }
  if (!isFields(value)) return value;
  return Object.fromEntries(
    Object.entries(value).flatMap(([name, item]) => {
      const own = Object.hasOwn(properties, name);
      const inner = own ? properties[name] : additionalProperties;
      const converted = celValue(typeof inner === 'object' ? inner : {}, item);
      // A field that is null counts as absent.
      return (own ? (item === null ? [] : identifiersOf(name)) : [name]).map((key) => [key, converted]);
    }),
  );
}

function formattedValue(format: string | undefined, text: string): unknown {
  if (format === 'byte') return base64ToBytes(text);
  const type = TIMES.get(format ?? '')?.name;
  if (type === undefined) return undefined;
  const us =
    type === 'duration'
      ? schemaDurationUs(text)
      : parseMicroTime(format === 'date' ? `${text}T00:00:00Z` : text.toUpperCase());
  return us === undefined ? undefined : new Opaque(type, BigInt(us));
}

/** `x-kubernetes-y` → `x__dash__kubernetes__dash__y`. A reserved word can be used with and without underscores. */
function identifiersOf(name: string): readonly string[] {
  if (RESERVED.has(name)) return [`__${name}__`, name];
  return [
    name
      .replaceAll('__', '__underscores__')
      .replaceAll('.', '__dot__')
      .replaceAll('-', '__dash__')
      .replaceAll('/', '__slash__'),
  ];
}

const RESERVED: ReadonlySet<string> = new Set(
  'true false null in as break const continue else for function if import let loop package namespace return var void while'.split(
    ' ',
  ),
);
