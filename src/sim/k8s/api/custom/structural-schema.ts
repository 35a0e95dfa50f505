/**
 * Applies the schema of a custom resource to an object: prunes unknown fields and fills in defaults.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/{pruning,defaulting}
 */
import { decodeObject, setKey } from '../encoding/decode.ts';

/** A type instead of an interface, so that it can be passed as an OpenAPI schema, which allows further fields. */
export type Schema = {
  readonly type?: string;
  readonly format?: string;
  readonly description?: string;
  readonly default?: unknown;
  readonly nullable?: boolean;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly items?: Schema;
  readonly required?: readonly string[];
  readonly enum?: readonly unknown[];
  readonly maximum?: number;
  readonly exclusiveMaximum?: boolean;
  readonly minimum?: number;
  readonly exclusiveMinimum?: boolean;
  readonly multipleOf?: number;
  readonly maxLength?: number;
  readonly minLength?: number;
  readonly pattern?: string;
  readonly maxItems?: number;
  readonly minItems?: number;
  readonly uniqueItems?: boolean;
  readonly maxProperties?: number;
  readonly minProperties?: number;
  readonly allOf?: readonly Schema[];
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly not?: Schema;
  readonly 'x-kubernetes-preserve-unknown-fields'?: boolean;
  readonly 'x-kubernetes-embedded-resource'?: boolean;
  readonly 'x-kubernetes-int-or-string'?: boolean;
  readonly 'x-kubernetes-list-type'?: string;
  readonly 'x-kubernetes-list-map-keys'?: readonly string[];
  readonly 'x-kubernetes-map-type'?: string;
  readonly 'x-kubernetes-validations'?: readonly ValidationRule[];
};

export interface ValidationRule {
  readonly rule: string;
  readonly message?: string;
  readonly messageExpression?: string;
  readonly reason?: string;
  readonly fieldPath?: string;
  readonly optionalOldSelf?: boolean;
}

export type Fields = Readonly<Record<string, unknown>>;

export function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** The schema of a field of an object, or of an entry of a map. */
export function fieldSchema({ properties, additionalProperties }: Schema, name: string): Schema | undefined {
  if (properties !== undefined && Object.hasOwn(properties, name)) return properties[name];
  return typeof additionalProperties === 'object' ? additionalProperties : undefined;
}

/** `spec.size` for a field of an object, `spec.limits[cpu]` for an entry of a map. */
export function fieldPath({ properties = {} }: Schema, path: string, name: string): string {
  if (!Object.hasOwn(properties, name)) return `${path}[${name}]`;
  return path === '' ? name : `${path}.${name}`;
}

/** Fields of every object, which pruning leaves alone. */
const OF_OBJECTS: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata']);

/**
 * Removes fields that the schema does not define.
 * @param isObject  the value is a whole object, whose apiVersion, kind and metadata are kept
 * @param unknown   receives the paths of removed fields: `spec.foo`, `spec.list[0].bar`
 */
export function prune(schema: Schema, value: unknown, isObject: boolean, path: string, unknown: string[]): unknown {
  if (Array.isArray(value)) {
    const { items } = schema;
    if (items === undefined) return value;
    return value.map((item: unknown, i) => prune(items, item, isEmbedded(items), `${path}[${i}]`, unknown));
  }
  if (!isFields(value)) return value;
  const preserves = schema['x-kubernetes-preserve-unknown-fields'] === true;
  const kept: Record<string, unknown> = {};
  for (const name of Object.keys(value)) {
    const at = path === '' ? name : `${path}.${name}`;
    const inner = fieldSchema(schema, name);
    if (isObject && name === 'metadata' && path !== '') setKey(kept, name, pruneMetadata(value[name], at, unknown));
    else if (isObject && OF_OBJECTS.has(name)) setKey(kept, name, value[name]);
    else if (inner !== undefined) setKey(kept, name, prune(inner, value[name], isEmbedded(inner), at, unknown));
    else if (preserves || schema.additionalProperties !== undefined) setKey(kept, name, value[name]);
    else unknown.push(at);
  }
  return kept;
}

/** Of an embedded object. Metadata that cannot be decoded stays, for `undecodableEmbedded`. */
function pruneMetadata(metadata: unknown, path: string, unknown: string[]): unknown {
  const decoded = decodeObject('meta.ObjectMeta', metadata ?? {});
  if (!decoded.ok) return metadata;
  unknown.push(...decoded.unknownFields.map((field) => `${path}.${field}`));
  return decoded.value;
}

export function isEmbedded(schema: Schema): boolean {
  return schema['x-kubernetes-embedded-resource'] === true;
}

/**
 * Fills in defaults. A null where the schema does not allow it becomes the default; without a default, its field is removed.
 * @param keepsNulls  such fields stay, as in server-side apply
 */
export function complete(schema: Schema, value: unknown, keepsNulls = false): unknown {
  if (value === null && schema.nullable !== true && (schema.default ?? null) !== null)
    return complete(schema, schema.default);
  if (Array.isArray(value)) {
    const { items } = schema;
    return items === undefined ? value : value.map((item: unknown) => complete(items, item, keepsNulls));
  }
  if (!isFields(value)) return value;
  const completed: Record<string, unknown> = {};
  for (const name of Object.keys(value)) {
    const inner = fieldSchema(schema, name);
    const given = inner === undefined ? value[name] : complete(inner, value[name], keepsNulls);
    if (given !== null || keepsNulls || inner === undefined || inner.nullable === true) setKey(completed, name, given);
  }
  for (const [name, property] of Object.entries(schema.properties ?? {})) {
    if (property.default === undefined || Object.hasOwn(completed, name)) continue;
    setKey(completed, name, complete(property, property.default));
  }
  return completed;
}

/**
 * The schema of the field at a path such as `.spec.labels['a.b']`, or why there is none.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel/validation.go ValidFieldPath
 */
export function schemaAt(root: Schema, path: string, allowsBrackets = true): Schema | string {
  let schema = root;
  for (const [step, plain, quoted] of path.matchAll(/\.([^.[\]]+|.)|\['((?:[^'\\]|\\.)*)'\]|[^.[\]]+|./gs)) {
    if (step.startsWith('[') && !allowsBrackets) return 'array notation is not allowed';
    const name = plain ?? quoted?.replace(/\\(.)/g, '$1');
    if (name === undefined) return step === '.' ? 'unexpected end of JSON path' : `expected [ or . but got: ${step}`;
    const { properties, additionalProperties } = schema;
    const inner = properties === undefined ? additionalProperties : Object.hasOwn(properties, name) && properties[name];
    if (typeof inner !== 'object') return 'does not refer to a valid field';
    schema = inner;
  }
  return schema;
}
