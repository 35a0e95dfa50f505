/**
 * The CEL type of the objects of a kind, as its OpenAPI schema gives it.
 * @source staging/src/k8s.io/apiserver/pkg/cel/openapi/resolver
 */
import { typeOfSchema } from '../custom/rule-variables.ts';
import type { Schema } from '../custom/structural-schema.ts';
import type { Kind } from '../kind.ts';
import { mustTypeSchema, type ScalarType, type TypeRef } from '../schema.ts';
import { type CelType, DYN } from './cel-types.ts';

export function typeOfKind({ custom, schema, kind }: Kind): CelType {
  const whole = custom === undefined ? structSchema(schema, []) : withMetadata(custom);
  return typeOfSchema(whole, true, kind) ?? DYN;
}

function withMetadata(custom: Schema): Schema {
  const { string } = SCALARS;
  const common = { apiVersion: string, kind: string, metadata: structSchema('meta.ObjectMeta', []) };
  return { ...custom, properties: { ...custom.properties, ...common } };
}

const TIME = { type: 'string', format: 'date-time' };

const SCALARS: Readonly<Record<ScalarType, Schema>> = {
  string: { type: 'string' },
  int32: { type: 'integer' },
  int64: { type: 'integer' },
  float64: { type: 'number' },
  bool: { type: 'boolean' },
  bytes: { type: 'string', format: 'byte' },
  // Its schema has no type, so the type checker does not know fields such as `resources.limits`.
  Quantity: {},
  IntOrString: { 'x-kubernetes-int-or-string': true },
  Time: TIME,
  MicroTime: TIME,
  any: { type: 'object' },
};

/** @param outer  the types that contain this one; a type inside itself has no fields */
function structSchema(typeName: string, outer: readonly string[]): Schema {
  const fields = outer.includes(typeName) ? [] : mustTypeSchema(typeName).fields;
  const properties = fields.map(({ name, type }) => [name, schemaOf(type, [...outer, typeName])]);
  return { type: 'object', properties: Object.fromEntries(properties) };
}

function schemaOf(type: TypeRef, outer: readonly string[]): Schema {
  switch (type.kind) {
    case 'object':
      return structSchema(type.typeName, outer);
    case 'list':
      return { type: 'array', items: schemaOf(type.of, outer) };
    case 'map':
      return { type: 'object', additionalProperties: schemaOf(type.of, outer) };
    case 'scalar':
      return SCALARS[type.scalar];
  }
}
