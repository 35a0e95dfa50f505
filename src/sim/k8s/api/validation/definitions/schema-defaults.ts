/**
 * Each `default` in the schema of a CustomResourceDefinition must be a valid value of its field.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting/validation.go
 */

import { compactJson } from '../../../../lib/json-text.ts';
import { undecodableEmbedded, validateEmbeddedObjects } from '../../custom/extension-validation.ts';
import { NO_FIELD, validateValue } from '../../custom/schema-validation.ts';
import { isEmbedded, prune, type Schema } from '../../custom/structural-schema.ts';
import { validateRules } from '../../custom/validation-rules.ts';
import { aggregateText, type FieldError, fieldErrorText, invalid } from '../../field-error.ts';

/** Makes the metadata of an embedded object from one of its parts. */
type ToMetadata = (part: unknown) => unknown;

/**
 * Like Kubernetes, it does not look below `additionalProperties`.
 * @param toMetadata  given within the metadata of an embedded object
 */
export function defaultErrors(schema: Schema, field: string, toMetadata?: ToMetadata): readonly FieldError[] {
  const within = (name: string): ToMetadata | undefined => {
    if (isEmbedded(schema)) return name === 'metadata' ? (part) => part : undefined;
    return toMetadata && ((part) => toMetadata({ [name]: part }));
  };
  return [
    ...(schema.default === undefined ? [] : ownErrors(schema, `${field}.default`, toMetadata)),
    ...(schema.items
      ? defaultErrors(schema.items, `${field}.items`, toMetadata && ((part) => toMetadata([part])))
      : []),
    ...Object.entries(schema.properties ?? {}).flatMap(([name, property]) =>
      defaultErrors(property, `${field}.properties[${name}]`, within(name)),
    ),
  ];
}

function ownErrors(schema: Schema, field: string, toMetadata: ToMetadata | undefined): readonly FieldError[] {
  const value = schema.default;
  const unknown: string[] = [];
  if (toMetadata === undefined) prune(schema, value, isEmbedded(schema), '', unknown);
  let errors = toMetadata === undefined ? embeddedErrors(schema, value) : metadataErrors(toMetadata(value), value);
  if (errors.length === 0) errors = validateValue(schema, value, '');
  if (errors.length === 0) errors = validateRules(schema, value, undefined);
  if (errors.length === 0) errors = validateRules(schema, value, value);
  return [
    ...(unknown.length > 0 ? [invalid(field, JSON.parse(compactJson(value)), 'must not have unknown fields')] : []),
    ...errors.map((error) => ({
      ...error,
      field: error.field === '' || error.field === NO_FIELD ? field : `${field}.${error.field}`,
    })),
  ];
}

function embeddedErrors(schema: Schema, value: unknown): readonly FieldError[] {
  // The checks leave out the root, so the value becomes a field.
  const [outer, object] = [{ properties: { value: schema } }, { value }];
  const undecodable = undecodableEmbedded(outer, object);
  const errors = undecodable === undefined ? validateEmbeddedObjects(outer, object) : [undecodable];
  return errors.map((error) => ({ ...error, field: error.field.replace(/^value\.?/, '') }));
}

function metadataErrors(metadata: unknown, value: unknown): readonly FieldError[] {
  const object = { apiVersion: 'validation/v1', kind: 'Validation', metadata };
  const errors = embeddedErrors({ 'x-kubernetes-embedded-resource': true }, object).map(fieldErrorText);
  return errors.length === 0 ? [] : [invalid('', value, `must result in valid metadata: ${aggregateText(errors)}`)];
}
