/** The defaults in the schema of a CustomResourceDefinition. */
import { expect, it } from 'vitest';
import type { Schema } from '../../../../src/sim/k8s/api/custom/structural-schema.ts';
import { fieldErrorText } from '../../../../src/sim/k8s/api/field-error.ts';
import { defaultErrors } from '../../../../src/sim/k8s/api/validation/definitions/schema-defaults.ts';

const embedded = { type: 'object', 'x-kubernetes-embedded-resource': true };
const named = (name: string) => ({
  ...embedded,
  properties: { metadata: { type: 'object', properties: { name: { type: 'string', default: name } } } },
});

it.each<[Schema, RegExp]>([
  [{ type: 'integer', default: 1, 'x-kubernetes-validations': [{ rule: 'self > oldSelf' }] }, /failed rule/],
  [{ type: 'integer', default: 1, 'x-kubernetes-validations': [{ rule: 'self == oldSelf' }] }, /^$/],
  [{ ...embedded, default: { apiVersion: 'v1' } }, /^s.default.kind: Required value/],
  [named('a/b'), /must result in valid metadata: metadata.name: Invalid value/],
  [named('a'), /^$/],
])('checks the default in %j', (schema, expected) => {
  expect(defaultErrors(schema, 's').map(fieldErrorText).join()).toMatch(expected);
});
