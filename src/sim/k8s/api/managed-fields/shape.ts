/**
 * How server-side apply divides an object into fields: atomic or granular values, and the keys of list items.
 * @source sigs.k8s.io/structured-merge-diff/v6/schema, and the listType, mapType and structType markers of staging/src/k8s.io/api
 */
import type { Schema } from '../custom/structural-schema.ts';
import { type FieldSchema, type TypeRef, type TypeSchema, typeSchema } from '../schema.ts';

export type Shape =
  | { readonly kind: 'scalar'; readonly scalar: 'string' | 'numeric' | 'boolean' | 'untyped' }
  /** A struct, or a map when it has no schema. `of`: the shape of keys not named in the schema. */
  | {
      readonly kind: 'map';
      readonly schema?: TypeSchema;
      /** Fields of a custom resource. */
      readonly fields?: ReadonlyMap<string, Shape>;
      readonly of?: Shape;
      readonly atomic: boolean;
    }
  /** `keys`: the keys of a map list; empty for a set of scalars. */
  | { readonly kind: 'list'; readonly of: Shape; readonly atomic: boolean; readonly keys: readonly KeyField[] }
  /** Untyped: one field, unless it is a map. */
  | { readonly kind: 'any' };

export interface KeyField {
  readonly name: string;
  /** Default of the key when an item omits it. */
  readonly absent?: string | number;
}

/** The shape of an object without a schema. */
export const ANY: Shape = { kind: 'any' };

const shapes = new Map<string, Shape>();

/** @param typeName  `core.Pod`; a type without a schema has the shape ANY */
export function shapeOfType(typeName: string): Shape {
  const known = shapes.get(typeName);
  if (known !== undefined) return known;
  const schema = typeSchema(typeName);
  const shape: Shape = schema === undefined ? ANY : { kind: 'map', schema, atomic: ATOMIC_TYPES.has(typeName) };
  if (schema !== undefined) shapes.set(typeName, shape);
  return shape;
}

const fieldShapes = new WeakMap<FieldSchema, Shape>();

/** The shape of an entry of a map or struct; undefined when the schema has no such field. */
export function shapeInside(shape: Shape, name: string): Shape | undefined {
  if (shape.kind === 'any') return ANY;
  if (shape.kind !== 'map') return undefined;
  if (shape.fields !== undefined) return shape.fields.get(name) ?? shape.of;
  const field = shape.schema?.byName.get(name);
  if (field === undefined) return shape.of;
  let known = fieldShapes.get(field);
  if (known === undefined) {
    known = shapeOfField(field);
    fieldShapes.set(field, known);
  }
  return known;
}

/** Whether the schema declares the field; keys of a map are not declared. */
export function isDeclared(shape: Shape, name: string): boolean {
  return shape.kind === 'map' && (shape.schema?.byName.has(name) === true || shape.fields?.has(name) === true);
}

/** The shape of a custom resource. */
export function shapeOfCustom(schema: Schema): Shape {
  const shape = shapeOfPart(schema);
  if (shape.kind !== 'map') return ANY;
  const text: Shape = { kind: 'scalar', scalar: 'string' };
  const fields = new Map(shape.fields).set('metadata', shapeOfType('meta.ObjectMeta'));
  return { ...shape, fields: fields.set('apiVersion', text).set('kind', text) };
}

function shapeOfPart(schema: Schema): Shape {
  const { type, properties, additionalProperties, items } = schema;
  if (schema['x-kubernetes-int-or-string'] === true) return { kind: 'scalar', scalar: 'untyped' };
  if (type === 'object') {
    const known = Object.entries(properties ?? {}).map(([name, part]): [string, Shape] => [name, shapeOfPart(part)]);
    const isOpen = schema['x-kubernetes-preserve-unknown-fields'] === true || additionalProperties === true;
    const of = typeof additionalProperties === 'object' ? shapeOfPart(additionalProperties) : isOpen ? ANY : undefined;
    const atomic = schema['x-kubernetes-map-type'] === 'atomic';
    return { kind: 'map', fields: new Map(known), ...(of !== undefined && { of }), atomic };
  }
  if (type === 'array') {
    const list = schema['x-kubernetes-list-type'] ?? 'atomic';
    const keys = (schema['x-kubernetes-list-map-keys'] ?? []).map((name): KeyField => {
      const absent = items?.properties?.[name]?.default;
      return typeof absent === 'string' || typeof absent === 'number' ? { name, absent } : { name };
    });
    return { kind: 'list', of: items === undefined ? ANY : shapeOfPart(items), atomic: list === 'atomic', keys };
  }
  if (type === 'string' || type === 'boolean') return { kind: 'scalar', scalar: type };
  return type === 'integer' || type === 'number' ? { kind: 'scalar', scalar: 'numeric' } : ANY;
}

function shapeOfField(field: FieldSchema): Shape {
  const { type } = field;
  if (type.kind === 'list') {
    const keys = (field.listKeys ?? []).map((name): KeyField => keyField(type.of, name));
    return { kind: 'list', of: shapeOf(type.of), atomic: field.listType === 'atomic', keys };
  }
  const shape = shapeOf(type);
  // The only field marked `structType=granular`.
  if (field.name === 'claimRef' && shape.kind === 'map') return { ...shape, atomic: false };
  return field.atomic && shape.kind === 'map' ? { ...shape, atomic: true } : shape;
}

function shapeOf(type: TypeRef): Shape {
  switch (type.kind) {
    case 'object':
      return shapeOfType(type.typeName);
    case 'list':
      return { kind: 'list', of: shapeOf(type.of), atomic: true, keys: [] };
    case 'map':
      return { kind: 'map', of: shapeOf(type.of), atomic: false };
    case 'scalar':
      switch (type.scalar) {
        case 'string':
        case 'bytes':
          return { kind: 'scalar', scalar: 'string' };
        case 'bool':
          return { kind: 'scalar', scalar: 'boolean' };
        case 'int32':
        case 'int64':
        case 'float64':
          return { kind: 'scalar', scalar: 'numeric' };
        case 'any':
          return type.goName.startsWith('JSON') ? ANY : { kind: 'map', of: ANY, atomic: true };
        default:
          return { kind: 'scalar', scalar: 'untyped' };
      }
  }
}

/** The default of an omitted key: the zero value if Go always writes the field, and TCP for `protocol`. */
function keyField(item: TypeRef, name: string): KeyField {
  if (name === 'protocol') return { name, absent: 'TCP' };
  const field = item.kind === 'object' ? typeSchema(item.typeName)?.byName.get(name) : undefined;
  if (field?.always !== true || field.type.kind !== 'scalar') return { name };
  return { name, absent: /^(int|float)/.test(field.type.scalar) ? 0 : '' };
}

/** Structs marked `structType=atomic`: changing any part makes the writer manager of the whole. */
const ATOMIC_TYPES: ReadonlySet<string> = new Set([
  'admissionregistration.MatchResources',
  'admissionregistration.NamedRuleWithOperations',
  'admissionregistration.ParamKind',
  'admissionregistration.ParamRef',
  'admissionregistration.Variable',
  'core.ConfigMapKeySelector',
  'core.EndpointAddress',
  'core.EndpointPort',
  'core.EvictionResponder',
  'core.FileKeySelector',
  'core.LocalObjectReference',
  'core.NodeSelector',
  'core.NodeSelectorTerm',
  'core.ObjectFieldSelector',
  'core.ObjectReference',
  'core.ResourceFieldSelector',
  'core.ScopeSelector',
  'core.SecretKeySelector',
  'core.SecretReference',
  'core.TopologySelectorTerm',
  'core.TypedLocalObjectReference',
  'discovery.EndpointPort',
  'meta.LabelSelector',
  'meta.OwnerReference',
  'networking.ServiceBackendPort',
  'rbac.RoleRef',
  'rbac.Subject',
]);
