/**
 * The schema of a CustomResourceDefinition must be structural: it gives every field a type, outside of `allOf`, `anyOf`, `oneOf` and `not`.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/{validation,complete}.go
 */

import { has } from '../../../../lib/fields.ts';
import { goRegexProblem } from '../../../../lib/regex/go-regex.ts';
import type { Schema } from '../../custom/structural-schema.ts';
import { deepEqual } from '../../equal.ts';
import { type FieldError, fieldErrorText, forbiddenField, invalid, required } from '../../field-error.ts';

export function structureErrors(root: Schema, field: string): readonly FieldError[] {
  const errors: FieldError[] = [];
  validateStructure(errors, root, field, 'root');
  // Kubernetes checks this only for the conditions of the root.
  for (const [step, condition] of conditionsOf(root))
    validateDeclared(errors, condition, `${field}.${step}`, root, field);
  return errors.sort((a, b) => (fieldErrorText(a) < fieldErrorText(b) ? -1 : 1));
}

/** The schemas in `allOf`, `anyOf`, `oneOf` and `not`, each with its place: `anyOf[0]`. */
export function conditionsOf(schema: Schema): (readonly [step: string, condition: Schema])[] {
  const listed = (['allOf', 'oneOf', 'anyOf'] as const).flatMap((list) =>
    (schema[list] ?? []).map((each, i) => [`${list}[${i}]`, each] as const),
  );
  return schema.not ? [['not', schema.not], ...listed] : listed;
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
  for (const name of ['x-kubernetes-preserve-unknown-fields', 'x-kubernetes-embedded-resource'] as const)
    if (integerOrString && schema[name] === true)
      errors.push(invalid(`${field}.${name}`, true, 'must be false if x-kubernetes-int-or-string is true'));
  validateRestrictions(errors, withoutTwoTypes(schema), field);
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
  if (isRoot && metadata && restrictsMore(metadata)) {
    const detail = 'must not specify anything other than name and generateName, but metadata is implicitly specified';
    errors.push(forbiddenField(`${field}.properties[metadata]`, detail));
  }
}

/** The root's `metadata` may only restrict the name. */
function restrictsMore({ type: _type, default: _default, properties = {}, ...others }: Schema): boolean {
  const keywords = Object.keys(others).filter((name) => name !== 'example' && name !== 'externalDocs');
  return keywords.length > 0 || Object.keys(properties).some((name) => name !== 'name' && name !== 'generateName');
}

const INTEGER_OR_STRING = [{ type: 'integer' }, { type: 'string' }];

/** A schema may name the two types of an integer-or-string, in `anyOf` or in the `anyOf` of the first `allOf`. */
function withoutTwoTypes(schema: Schema): Schema {
  const plain = (each: Schema) => (deepEqual(each.anyOf, INTEGER_OR_STRING) ? { ...each, anyOf: [] } : each);
  return { ...plain(schema), allOf: schema.allOf?.map((each, i) => (i === 0 ? plain(each) : each)) ?? [] };
}

function validateRestrictions(errors: FieldError[], schema: Schema, field: string): void {
  for (const [step, condition] of conditionsOf(schema)) validateCondition(errors, condition, `${field}.${step}`);
  const problem = schema.pattern && goRegexProblem(schema.pattern);
  if (problem)
    errors.push(
      invalid(`${field}.pattern`, schema.pattern, `must be a valid regular expression, but isn't: ${problem}`),
    );
}

const OUTSIDE_ONLY = {
  empty: ['type', 'title', 'description', 'x-kubernetes-list-map-keys', 'x-kubernetes-validations'],
  undefined: ['additionalProperties', 'default', 'x-kubernetes-list-type', 'x-kubernetes-map-type'],
  false: [
    'nullable',
    'x-kubernetes-preserve-unknown-fields',
    'x-kubernetes-embedded-resource',
    'x-kubernetes-int-or-string',
  ],
};

/** A condition may only restrict values. */
function validateCondition(errors: FieldError[], part: Schema, field: string): void {
  for (const [wanted, names] of Object.entries(OUTSIDE_ONLY))
    for (const name of names)
      if (has(part, name)) errors.push(forbiddenField(`${field}.${name}`, `must be ${wanted} to be structural`));
  for (const [name, property] of Object.entries(part.properties ?? {})) {
    const at = `${field}.properties[${name}]`;
    if (name === 'metadata') errors.push(forbiddenField(at, 'must not be specified in a nested context'));
    validateCondition(errors, property, at);
  }
  if (part.items) validateCondition(errors, part.items, `${field}.items`);
  validateRestrictions(errors, part, field);
}

/** @param whole  the schema at `at`, which must declare all that the condition restricts */
function validateDeclared(
  errors: FieldError[],
  part: Schema,
  field: string,
  whole: Schema | undefined,
  at: string,
): void {
  if (whole === undefined) {
    errors.push(required(at, `because it is defined in ${field}`));
    return;
  }
  for (const [step, condition] of conditionsOf(part))
    validateDeclared(errors, condition, `${field}.${step}`, whole, at);
  if (part.items) validateDeclared(errors, part.items, `${field}.items`, whole.items, `${at}.items`);
  for (const [name, property] of Object.entries(part.properties ?? {}))
    validateDeclared(
      errors,
      property,
      `${field}.properties[${name}]`,
      whole.properties?.[name],
      `${at}.properties[${name}]`,
    );
}
