/**
 * Each `default` in the schema of a CustomResourceDefinition must be a valid value of its field.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting/validation.go
 */

import { compactJson } from '../../../../lib/json-text.ts';
import { NO_FIELD, validateValue } from '../../custom/schema-validation.ts';
import { isEmbedded, prune, type Schema } from '../../custom/structural-schema.ts';
import { validateRules } from '../../custom/validation-rules.ts';
import { type FieldError, invalid } from '../../field-error.ts';

/** Like Kubernetes, it does not look below `additionalProperties`. */
export function defaultErrors(schema: Schema, field: string, isInMetadata = false): readonly FieldError[] {
  const isObject = isEmbedded(schema);
  return [
    ...(schema.default === undefined ? [] : ownErrors(schema, `${field}.default`, isInMetadata)),
    ...(schema.items ? defaultErrors(schema.items, `${field}.items`, isInMetadata) : []),
    ...Object.entries(schema.properties ?? {}).flatMap(([name, property]) =>
      defaultErrors(property, `${field}.properties[${name}]`, isObject ? name === 'metadata' : isInMetadata),
    ),
  ];
}

function ownErrors(schema: Schema, field: string, isInMetadata: boolean): readonly FieldError[] {
  const value = schema.default;
  const unknown: string[] = [];
  if (!isInMetadata) prune(schema, value, isEmbedded(schema), '', unknown);
  let errors = validateValue(schema, value, '');
  if (errors.length === 0) errors = validateRules(schema, value, undefined);
  return [
    ...(unknown.length > 0 ? [invalid(field, JSON.parse(compactJson(value)), 'must not have unknown fields')] : []),
    ...errors.map((error) => ({
      ...error,
      field: error.field === '' || error.field === NO_FIELD ? field : `${field}.${error.field}`,
    })),
  ];
}
