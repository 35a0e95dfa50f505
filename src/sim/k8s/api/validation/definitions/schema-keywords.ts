/**
 * Which keywords the schema of a CustomResourceDefinition may have, and in which order its checks run.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go
 */

import { isKnownFormat } from '../../custom/string-formats.ts';
import { isEmbedded, type Schema } from '../../custom/structural-schema.ts';
import { type FieldError, forbiddenField, invalid, notSupported, required } from '../../field-error.ts';
import { compileRules, validateRuleFields } from './rule-validation.ts';
import { defaultErrors } from './schema-defaults.ts';
import { conditionsOf, structureErrors } from './schema-structure.ts';

const TYPES = ['array', 'boolean', 'integer', 'number', 'object', 'string'];
const UNSUPPORTED = ['id', 'additionalItems', 'patternProperties', 'definitions', 'dependencies', '$ref'];

/** @param isStored  the definition has this schema already, so its rules are not compiled again */
export function validateSchema(
  errors: FieldError[],
  root: Schema,
  field: string,
  withStatus: boolean,
  isStored: boolean,
): void {
  const before = errors.length;
  if (withStatus) validateRootWithStatus(errors, root, field);
  if (root.nullable === true) errors.push(forbiddenField(`${field}.nullable`, 'nullable cannot be true at the root'));
  const all = everySchema(root);
  // The structure is not checked while a keyword is unsupported.
  if (!all.some(hasUnsupported)) {
    const structural = structureErrors(root, field);
    errors.push(...(structural.length > 0 ? structural : defaultErrors(root, field)));
  }
  validateOpenApi(errors, root, field, { isRoot: true });
  if (errors.length === before && all.some((schema) => '$schema' in schema))
    errors.push(invalid(field, '', "OpenAPIV3Schema 'schema' is not supported"));
  if (errors.length === before && !isStored) compileRules(errors, root, field);
}

function hasUnsupported(schema: Schema): boolean {
  if (Array.isArray(schema.items) || schema['x-kubernetes-preserve-unknown-fields'] === false) return true;
  return [...UNSUPPORTED, '$schema'].some((name) => name in schema);
}

/** By their names in Go. They still hold when the status is validated by itself. */
const AT_ROOT =
  'Description Type Format Title Maximum ExclusiveMaximum Minimum ExclusiveMinimum MaxLength MinLength Pattern MaxItems MinItems UniqueItems MultipleOf Required Items Properties ExternalDocs Example XPreserveUnknownFields XValidations';

function validateRootWithStatus(errors: FieldError[], root: Schema, field: string): void {
  const when = 'at the root of the schema if the status subresource is enabled';
  const allowed = AT_ROOT.toLowerCase().split(' ');
  if (root.type && root.type !== 'object')
    errors.push(invalid(`${field}.type`, root.type, `only "object" is allowed as the type ${when}`));
  else if (Object.keys(root).some((name) => !allowed.includes(name.replace(/-kubernetes|-/g, '').toLowerCase())))
    errors.push(invalid(field, root, `only [${AT_ROOT}] fields are allowed ${when}`));
}

export function everySchema(schema: Schema): readonly Schema[] {
  const { items, properties = {}, additionalProperties } = schema;
  const conditions = conditionsOf(schema).map(([, condition]) => condition);
  const parts = [items, ...conditions, ...Object.values(properties), additionalProperties];
  return [schema, ...parts.flatMap((part) => (typeof part === 'object' && part !== null ? everySchema(part) : []))];
}

interface Surroundings {
  readonly isRoot?: true;
  /** Inside the `apiVersion`, `kind` or `metadata` of an object. */
  readonly isInMeta?: true;
  /** Where defaults are forbidden, the words for that place. */
  readonly noDefaults?: string;
}

function validateKeywords(
  errors: FieldError[],
  schema: Schema,
  field: string,
  { isInMeta, noDefaults }: Surroundings,
): void {
  const { type = '', properties = {}, items, additionalProperties } = schema;
  if (type !== '' && !TYPES.includes(type)) errors.push(notSupported(`${field}.type`, type, TYPES));
  if (schema.default !== undefined && noDefaults !== undefined)
    errors.push(forbiddenField(`${field}.default`, `must not be set ${noDefaults}`));
  if (type === 'null')
    errors.push(forbiddenField(`${field}.type`, 'type cannot be set to null, use nullable as an alternative'));
  if (Array.isArray(items))
    errors.push(forbiddenField(`${field}.items`, 'items must be a schema object and not an array'));
  if (isInMeta && isEmbedded(schema))
    errors.push(forbiddenField(`${field}.x-kubernetes-embedded-resource`, 'must not be used inside of resource meta'));
  for (const name of UNSUPPORTED)
    if (name in schema) errors.push(forbiddenField(`${field}.${name}`, `${name} is not supported`));
  if (schema.uniqueItems === true) {
    const detail = 'uniqueItems cannot be set to true since the runtime complexity becomes quadratic';
    errors.push(forbiddenField(`${field}.uniqueItems`, detail));
  }
  if (additionalProperties !== undefined && additionalProperties !== true && Object.keys(properties).length > 0) {
    const detail = 'additionalProperties and properties are mutual exclusive';
    errors.push(forbiddenField(`${field}.additionalProperties`, detail));
  }
}

function validateOpenApi(
  errors: FieldError[],
  schema: Schema,
  field: string,
  { isRoot, ...around }: Surroundings,
): void {
  const { type = '', properties = {}, items, additionalProperties } = schema;
  validateKeywords(errors, schema, field, around);
  if (typeof additionalProperties === 'object') {
    const inMap = around.isInMeta && { noDefaults: 'inside additionalProperties applying to object metadata' };
    validateOpenApi(errors, additionalProperties, `${field}.additionalProperties`, { ...around, ...inMap });
  }
  for (const name of Object.keys(properties).sort()) {
    const isMeta = (isRoot || isEmbedded(schema)) && ['apiVersion', 'kind', 'metadata'].includes(name);
    const inner: Surroundings = isMeta ? { isInMeta: true, ...(isRoot && { noDefaults: `in top-level ${name}` }) } : {};
    validateOpenApi(errors, properties[name] ?? {}, `${field}.properties[${name}]`, { ...around, ...inner });
  }
  for (const [step, condition] of conditionsOf(schema)) validateOpenApi(errors, condition, `${field}.${step}`, around);
  if (items) validateOpenApi(errors, items, `${field}.items`, around);
  if (schema['x-kubernetes-preserve-unknown-fields'] === false)
    errors.push(invalid(`${field}.x-kubernetes-preserve-unknown-fields`, false, 'must be true or undefined'));
  const mapType = schema['x-kubernetes-map-type'];
  if (mapType !== undefined && type !== 'object')
    errors.push(wrongType(field, type, 'must be object if x-kubernetes-map-type is specified'));
  if (mapType !== undefined && !['atomic', 'granular'].includes(mapType))
    errors.push(notSupported(`${field}.x-kubernetes-map-type`, mapType, ['atomic', 'granular']));
  schema['x-kubernetes-validations']?.forEach((rule, i) => {
    validateRuleFields(errors, schema, rule, `${field}.x-kubernetes-validations[${i}]`);
  });
  validateListType(errors, schema, field);
}

function validateListType(errors: FieldError[], schema: Schema, field: string): void {
  const { type = '', items, 'x-kubernetes-list-type': listType, 'x-kubernetes-list-map-keys': keys = [] } = schema;
  const place = `${field}.x-kubernetes-list-type`;
  if (listType !== undefined && type !== 'array')
    errors.push(wrongType(field, type, 'must be array if x-kubernetes-list-type is specified'));
  else if (listType === 'set' && items) validateSetItems(errors, items, `${field}.items`);
  if (listType !== undefined && !['atomic', 'set', 'map'].includes(listType))
    errors.push(notSupported(place, listType, ['atomic', 'set', 'map']));
  if (keys.length > 0 && listType !== 'map') {
    const detail = 'must be map if x-kubernetes-list-map-keys is non-empty';
    errors.push(listType === undefined ? required(place, detail) : invalid(place, listType, detail));
  }
  if (listType === 'map') validateMapKeys(errors, keys, items, field);
  if ((listType === 'map' || listType === 'set') && items?.nullable === true)
    errors.push(
      forbiddenField(`${field}.items.nullable`, `cannot be nullable when x-kubernetes-list-type is ${listType}`),
    );
}

function wrongType(field: string, type: string, detail: string): FieldError {
  return type === '' ? required(`${field}.type`, detail) : invalid(`${field}.type`, type, detail);
}

function validateSetItems(errors: FieldError[], items: Schema, field: string): void {
  const { type, 'x-kubernetes-list-type': listType } = items;
  const detail = 'must be atomic as item of a list with x-kubernetes-list-type=set';
  if (type === 'array' && (listType ?? 'atomic') !== 'atomic')
    errors.push(invalid(`${field}.x-kubernetes-list-type`, listType, detail));
  if (type === 'object' && items['x-kubernetes-map-type'] !== 'atomic')
    errors.push(invalid(`${field}.x-kubernetes-map-type`, null, detail));
}

function validateMapKeys(
  errors: FieldError[],
  keys: readonly string[],
  items: Schema | undefined,
  field: string,
): void {
  const place = `${field}.x-kubernetes-list-map-keys`;
  if (keys.length === 0) errors.push(required(place, 'must not be empty if x-kubernetes-list-type is map'));
  if (!items) errors.push(required(`${field}.items`, 'must have a schema if x-kubernetes-list-type is map'));
  else if (items.type !== 'object') {
    const detail = "must be object if parent array's x-kubernetes-list-type is map";
    errors.push(invalid(`${field}.items.type`, items.type ?? '', detail));
  } else {
    if (keys.some((key) => items.properties?.[key] === undefined))
      errors.push(invalid(place, keys, 'entries must all be names of item properties'));
    if (new Set(keys).size < keys.length) errors.push(invalid(place, keys, 'must not contain duplicate entries'));
  }
  for (const key of keys) {
    const [property, at] = [items?.properties?.[key], `${field}.items.properties[${key}]`];
    if (property === undefined) continue;
    if (property.type === 'array' || property.type === 'object')
      errors.push(
        invalid(`${at}.type`, 'object', "must be a scalar type if parent array's x-kubernetes-list-type is map"),
      );
    const isKey = 'this property is in x-kubernetes-list-map-keys, so it';
    if (property.default === undefined && items?.required?.includes(key) !== true)
      errors.push(required(`${at}.default`, `${isKey} must have a default or be a required property`));
    if (property.nullable === true) errors.push(forbiddenField(`${at}.nullable`, `${isKey} cannot be nullable`));
  }
}

/** The formats in a schema that no validator knows, and that are therefore ignored. */
export function unknownFormats(schema: Schema): readonly string[] {
  return everySchema(schema).flatMap(({ format, type }) => (!format || isKnownFormat(format, type) ? [] : [format]));
}
