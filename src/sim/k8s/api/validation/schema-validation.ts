/**
 * Validation of schemas in CustomResourceDefinitions: they must be structural, and meet Kubernetes' further rules.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/validation.go, pkg/apis/apiextensions/validation/validation.go
 */

import { goRegexProblem } from '../../../lib/regex/go-regex.ts';
import { NO_FIELD, validateValue } from '../custom/schema-validation.ts';
import { isKnownFormat } from '../custom/string-formats.ts';
import type { Schema } from '../custom/structural-schema.ts';
import { type FieldError, fieldErrorText, forbiddenField, invalid, notSupported, required } from '../field-error.ts';
import { compileRules, validateRuleFields } from './rule-validation.ts';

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
  if (withStatus && root.type !== 'object') {
    const detail =
      'only "object" is allowed as the type at the root of the schema if the status subresource is enabled';
    if (root.type) errors.push(invalid(`${field}.type`, root.type, detail));
  }
  if (root.nullable === true) errors.push(forbiddenField(`${field}.nullable`, 'nullable cannot be true at the root'));
  const structural: FieldError[] = [];
  const all = everySchema(root);
  // The structure is not checked while a keyword is unsupported.
  if (!all.some((schema) => Array.isArray(schema.items) || [...UNSUPPORTED, '$schema'].some((name) => name in schema)))
    validateStructure(structural, root, field, 'root');
  errors.push(...structural.sort((a, b) => (fieldErrorText(a) < fieldErrorText(b) ? -1 : 1)));
  validateOpenApi(errors, root, field);
  if (errors.length === before && all.some((schema) => '$schema' in schema))
    errors.push(invalid(field, '', "OpenAPIV3Schema 'schema' is not supported"));
  if (errors.length === before && !isStored) compileRules(errors, root, field);
}

const EMPTY_TYPE = { root: 'at the root', item: 'for specified array items', field: 'for specified object fields' };

function validateStructure(errors: FieldError[], schema: Schema, field: string, level: keyof typeof EMPTY_TYPE): void {
  const { type, properties = {}, items, additionalProperties } = schema;
  if (type === 'array' && !items) errors.push(required(`${field}.items`, 'must be specified'));
  if (items) validateStructure(errors, items, `${field}.items`, 'item');
  for (const [name, property] of Object.entries(properties))
    validateStructure(errors, property, `${field}.properties[${name}]`, 'field');
  if (additionalProperties !== undefined && level === 'root')
    errors.push(forbiddenField(`${field}.additionalProperties`, 'must not be used at the root'));
  if (typeof additionalProperties === 'object')
    validateStructure(errors, additionalProperties, `${field}.additionalProperties`, 'field');
  const integerOrString = schema['x-kubernetes-int-or-string'] === true;
  const embedded = schema['x-kubernetes-embedded-resource'] === true;
  for (const [step, condition] of conditionsOf(schema)) {
    // An integer-or-string may name its two types, in `anyOf` or in the `anyOf` of the first `allOf`.
    if (integerOrString && step.startsWith('anyOf')) continue;
    const checked = integerOrString && step === 'allOf[0]' ? { ...condition, anyOf: [] } : condition;
    validateCondition(errors, checked, `${field}.${step}`, level === 'root' ? schema : undefined, field);
  }
  if (embedded && type !== 'object') {
    const detail = 'must be object if x-kubernetes-embedded-resource is true';
    errors.push(type ? invalid(`${field}.type`, type, detail) : required(`${field}.type`, detail));
  } else if (!type && !integerOrString && schema['x-kubernetes-preserve-unknown-fields'] !== true)
    errors.push(required(`${field}.type`, `must not be empty ${EMPTY_TYPE[level]}`));
  if (level === 'root' && type && type !== 'object')
    errors.push(invalid(`${field}.type`, type, 'must be object at the root'));
  if (embedded) validateEmbedded(errors, schema, field);
  if (level === 'root' || embedded) validateObjectFields(errors, schema, field, level === 'root');
}

function validateEmbedded(errors: FieldError[], schema: Schema, field: string): void {
  if (schema.additionalProperties !== undefined)
    errors.push(
      forbiddenField(`${field}.additionalProperties`, 'must not be used if x-kubernetes-embedded-resource is set'),
    );
  if (schema['x-kubernetes-preserve-unknown-fields'] === true || Object.keys(schema.properties ?? {}).length > 0)
    return;
  const detail =
    'must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields';
  errors.push(required(`${field}.properties`, detail));
}

function validateObjectFields(errors: FieldError[], { properties = {} }: Schema, field: string, isRoot: boolean): void {
  for (const name of ['kind', 'apiVersion'])
    if (properties[name] && properties[name].type !== 'string')
      errors.push(invalid(`${field}.properties[${name}].type`, properties[name].type ?? '', 'must be string'));
  const { metadata } = properties;
  if (metadata && metadata.type !== 'object')
    errors.push(invalid(`${field}.properties[metadata].type`, metadata.type ?? '', 'must be object'));
  if (isRoot && Object.keys(metadata?.properties ?? {}).some((key) => !/^(generateN|n)ame$/.test(key))) {
    const detail = 'must not specify anything other than name and generateName, but metadata is implicitly specified';
    errors.push(forbiddenField(`${field}.properties[metadata]`, detail));
  }
}

const OUTSIDE_ONLY: readonly (readonly [string, string])[] = [
  ['type', 'empty'],
  ['additionalProperties', 'undefined'],
  ['default', 'undefined'],
  ['title', 'empty'],
  ['description', 'empty'],
  ['nullable', 'false'],
  ['x-kubernetes-preserve-unknown-fields', 'false'],
  ['x-kubernetes-int-or-string', 'false'],
  ['x-kubernetes-validations', 'empty'],
];

/**
 * Schemas in `allOf`, `anyOf`, `oneOf` and `not` may only restrict values.
 * @param whole  must declare the fields that they restrict; Kubernetes checks that only for the conditions of the root
 */
function validateCondition(
  errors: FieldError[],
  part: Schema,
  field: string,
  whole: Schema | undefined,
  at: string,
): void {
  for (const [name, wanted] of OUTSIDE_ONLY)
    if ((part as Readonly<Record<string, unknown>>)[name])
      errors.push(forbiddenField(`${field}.${name}`, `must be ${wanted} to be structural`));
  for (const [name, property] of Object.entries(part.properties ?? {})) {
    const known = whole?.properties?.[name];
    const [inner, outer] = [`${field}.properties[${name}]`, `${at}.properties[${name}]`];
    if (whole !== undefined && known === undefined) errors.push(required(outer, `because it is defined in ${inner}`));
    validateCondition(errors, property, inner, known, outer);
  }
  if (part.items) validateCondition(errors, part.items, `${field}.items`, whole && (whole.items ?? {}), `${at}.items`);
  for (const [step, condition] of conditionsOf(part))
    validateCondition(errors, condition, `${field}.${step}`, whole, at);
}

/** The schemas in `allOf`, `anyOf`, `oneOf` and `not`, each with its place: `anyOf[0]`. */
function conditionsOf(schema: Schema): (readonly [step: string, condition: Schema])[] {
  const listed = (['allOf', 'anyOf', 'oneOf'] as const).flatMap((list) =>
    (schema[list] ?? []).map((each, i) => [`${list}[${i}]`, each] as const),
  );
  return schema.not ? [...listed, ['not', schema.not]] : listed;
}

function everySchema(schema: Schema): readonly Schema[] {
  const { items, properties = {}, additionalProperties } = schema;
  const conditions = conditionsOf(schema).map(([, condition]) => condition);
  const parts = [items, ...conditions, ...Object.values(properties), additionalProperties];
  return [schema, ...parts.flatMap((part) => (typeof part === 'object' && part !== null ? everySchema(part) : []))];
}

function validateOpenApi(errors: FieldError[], schema: Schema, field: string): void {
  const { type = '', properties = {}, items, additionalProperties } = schema;
  if (type !== '' && !TYPES.includes(type)) errors.push(notSupported(`${field}.type`, type, TYPES));
  if (type === 'null')
    errors.push(forbiddenField(`${field}.type`, 'type cannot be set to null, use nullable as an alternative'));
  if (Array.isArray(items))
    errors.push(forbiddenField(`${field}.items`, 'items must be a schema object and not an array'));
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
  if (typeof additionalProperties === 'object')
    validateOpenApi(errors, additionalProperties, `${field}.additionalProperties`);
  for (const name of Object.keys(properties).sort())
    validateOpenApi(errors, properties[name] ?? {}, `${field}.properties[${name}]`);
  for (const [step, condition] of conditionsOf(schema)) validateOpenApi(errors, condition, `${field}.${step}`);
  if (items) validateOpenApi(errors, items, `${field}.items`);
  if (schema.pattern !== undefined) validatePattern(errors, schema.pattern, `${field}.pattern`);
  if (schema.default !== undefined) {
    for (const error of validateValue(schema, schema.default, '')) {
      const inner = error.field === '' || error.field === NO_FIELD ? '' : `.${error.field}`;
      errors.push({ ...error, field: `${field}.default${inner}` });
    }
  }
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
  if (items && items.type !== 'object') {
    const detail = "must be object if parent array's x-kubernetes-list-type is map";
    errors.push(invalid(`${field}.items.type`, items.type ?? '', detail));
  } else if (keys.some((key) => items?.properties?.[key] === undefined))
    errors.push(invalid(place, keys, 'entries must all be names of item properties'));
  if (new Set(keys).size < keys.length) errors.push(invalid(place, keys, 'must not contain duplicate entries'));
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

function validatePattern(errors: FieldError[], pattern: string, field: string): void {
  const problem = goRegexProblem(pattern);
  if (problem !== undefined)
    errors.push(invalid(field, pattern, `must be a valid regular expression, but isn't: ${problem}`));
}

/** The formats in a schema that no validator knows, and that are therefore ignored. */
export function unknownFormats(schema: Schema): readonly string[] {
  return everySchema(schema).flatMap(({ format, type }) => (!format || isKnownFormat(format, type) ? [] : [format]));
}
