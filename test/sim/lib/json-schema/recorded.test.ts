import { describe, expect, it } from 'vitest';
import { validateValue } from '../../../../src/sim/k8s/api/custom/schema-validation.ts';
import { complete, prune, type Schema } from '../../../../src/sim/k8s/api/custom/structural-schema.ts';
import { decodeObject } from '../../../../src/sim/k8s/api/encoding/decode.ts';
import { type FieldError, fieldErrorText } from '../../../../src/sim/k8s/api/field-error.ts';
import { validateSchema } from '../../../../src/sim/k8s/api/validation/definitions/schema-keywords.ts';
import { offlineHelm } from '../../../shell/laptop/helm/offline-helm.ts';
import { type Case, chartOf, helmAnswer, readCases, rootSchemaOf, serverAnswer } from './cases.ts';

async function askHelm(schema: unknown, value: unknown = {}): Promise<string> {
  const text = (given: unknown) => (typeof given === 'string' ? given : JSON.stringify(given));
  const chart = chartOf({ schema: text(schema), value: text(value), answer: '' });
  const files = Object.entries(chart).map(([name, content]) => [`c/${name}`, content]);
  const { err, code } = await offlineHelm(['template', 'x', 'c'], Object.fromEntries(files));
  return helmAnswer(err, code);
}

function serverErrors(each: Case): string[] {
  const decoded = decodeObject('apiextensions.JSONSchemaProps', rootSchemaOf(each));
  if (!decoded.ok) return [decoded.error];
  const schema = decoded.value as Schema;
  const refusal: FieldError[] = [];
  validateSchema(refusal, schema, 'spec.validation.openAPIV3Schema', false, false);
  if (refusal.length > 0) return refusal.map(fieldErrorText);
  const object = complete(schema, prune(schema, { spec: JSON.parse(each.value) }, true, '', []));
  return validateValue(schema, object, '').map(fieldErrorText);
}

describe('values.schema.json', () => {
  it.each(readCases(new URL('recorded-helm.txt', import.meta.url)))(
    'is treated as by the real helm: $schema <= $value',
    async ({ schema, value, answer }) => expect(await askHelm(schema, value)).toBe(answer),
  );

  it.each([
    [{ $ref: 'other.json' }, "a schema's reference to another document (other.json)"],
    [{ $schema: 'urn:own' }, 'the $schema urn:own; drafts 4, 6, 7, 2019-09 and 2020-12 work'],
    [{ $defs: { a: { $id: 'a', $schema: 'http://json-schema.org/draft-07/schema' } } }, 'several drafts in one schema'],
    [
      { $schema: 'http://json-schema.org/draft-07/schema', properties: { a: { format: 'period' } } },
      'the format period in a schema',
    ],
    [`${'{"not":'.repeat(5_000)}{}${'}'.repeat(5_000)}`, 'more than 200 levels of nesting in values.schema.json'],
  ])('says what is not simulated: %#', async (schema, what) => {
    expect(await askHelm(schema, { a: 'x' })).toBe(`not simulated: ${what}\n[64]`);
  });

  it.each([
    [40, 2, '500,000 steps in the validation of a schema'],
    [2_000, 1, '250 levels of schemas inside each other'],
  ])('ends a chain of %i definitions that each use the next %i times', async (length, uses, limit) => {
    const link = (i: number) => ({ allOf: Array.from({ length: uses }, () => ({ $ref: `#/$defs/${i + 1}` })) });
    const $defs = { ...Array.from({ length }, (_, i) => link(i)), [length]: true };
    expect(await askHelm({ $defs, $ref: '#/$defs/0' })).toBe(`not simulated: more than ${limit}\n[64]`);
  });
});

describe('the schema of a custom resource', () => {
  // Version 1.34, which was recorded, does not check that a number fits its type and format.
  const isRecordable = (error: string) => !error.includes('Checked value must be');

  it.each(readCases(new URL('recorded-server.txt', import.meta.url)))(
    'is treated as by the real API server: $schema <= $value',
    (each) => expect(serverAnswer(serverErrors(each).filter(isRecordable))).toBe(each.answer),
  );

  it.each([
    [
      '{"type":"integer","format":"int32"}',
      '3000000000',
      'Checked value must be of type integer with format int32 in spec',
    ],
    ['{"type":"number","format":"float"}', '1e40', 'Checked value must be of type number with format float in spec'],
    [
      '{"type":"integer","minimum":1.5}',
      '2',
      'Minimum boundary value must be of type integer (default format) in spec',
    ],
    ['{"type":"string","format":"k8s-short-name"}', '"A"', 'spec in body must be of type k8s-short-name: "A"'],
    ['{"type":"string","format":"k8s-long-name"}', '"a..b"', 'spec in body must be of type k8s-long-name: "a..b"'],
  ])('has the checks that came after the recording: %s <= %s', (schema, value, detail) => {
    expect(serverErrors({ schema, value, answer: '' })).toEqual([expect.stringContaining(detail)]);
  });
});
