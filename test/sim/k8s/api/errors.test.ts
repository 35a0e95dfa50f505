import { readFileSync } from 'node:fs';
import { load } from 'js-yaml';
import { describe, expect, test } from 'vitest';
import {
  cannotBeHandled,
  decodeObject,
  strictDecodingError,
  unknownField,
} from '../../../../src/sim/k8s/api/encoding/decode.ts';
import { aggregateText, fieldErrorText, goValue } from '../../../../src/sim/k8s/api/field-error.ts';
import { mustKindOf } from '../../../../src/sim/k8s/api/kinds.ts';
import type { KubeObject } from '../../../../src/sim/k8s/api/types.ts';

/** kubectl's output when the object is created, limited to decoding and validation errors. */
function create(manifest: KubeObject): string {
  const kind = mustKindOf(manifest);
  const namespaced = kind.namespaced ? { ...manifest, metadata: { namespace: 'err', ...manifest.metadata } } : manifest;
  const decoded = decodeObject(kind.schema, namespaced);
  const failed = (error: string): string =>
    `Error from server (BadRequest): error when creating "STDIN": ${cannotBeHandled(kind.kind, kind.version, error)}`;
  if (!decoded.ok) return failed(decoded.error);
  if (decoded.unknownFields.length > 0) return failed(strictDecodingError(decoded.unknownFields.map(unknownField)));
  const named = { ...decoded.value, metadata: { ...decoded.value.metadata, uid: '1' } };
  const made = kind.prepareCreate(kind.defaults(named));
  const errors = kind.validate(made);
  if (errors.length === 0) return ['created', ...kind.warnings(made).map((text) => `Warning: ${text}`)].join('\n');
  const texts = [...new Set(errors.map(fieldErrorText))];
  const body = texts.length === 1 ? aggregateText(texts) : `\n${texts.map((text) => `* ${text}`).join('\n')}`;
  return `The ${kind.kind} "${manifest.metadata.name ?? ''}" is invalid: ${body}`;
}

function entriesOf(name: string): [manifest: string, words: string][] {
  const text = readFileSync(new URL(name, import.meta.url), 'utf8').replace(/^#.*\n/gm, '');
  return text
    .trimEnd()
    .split('\n\n')
    .map((entry) => entry.split('\n----\n') as [string, string]);
}

describe.each([
  ['the answers of a real server', './recorded-errors.txt'],
  ['the source code', './read-errors.txt'],
])('the errors for an invalid object match %s', (_how, name) => {
  for (const [manifest, words] of entriesOf(name)) {
    test(manifest.slice(0, 160), () => {
      expect(create(load(manifest) as KubeObject)).toBe(words);
    });
  }
});

test('an error quotes a selector in the field order of the Go struct', () => {
  expect(goValue({ matchExpressions: [], matchLabels: { b: '1', a: '2' } })).toBe(
    '{"matchLabels":{"a":"2","b":"1"},"matchExpressions":[]}',
  );
});

describe('times are stored as Go writes them', () => {
  const decoded = (fields: object) => decodeObject('core.Event', fields);

  test.each([
    ['firstTimestamp', '2026-03-01T10:00:00.987654+00:00', '2026-03-01T10:00:00Z'],
    ['firstTimestamp', '2026-03-01T01:00:00+02:00', '2026-02-28T23:00:00Z'],
    ['firstTimestamp', '9999-12-31T23:59:59.999999999Z', '9999-12-31T23:59:59Z'],
    ['eventTime', '2026-03-01T10:00:00.000123-05:30', '2026-03-01T15:30:00.000123Z'],
  ])('%s: %s becomes %s', (field, given, stored) => {
    expect(decoded({ [field]: given })).toMatchObject({ ok: true, value: { [field]: stored } });
  });

  test('a MicroTime needs six digits', () => {
    expect(decoded({ eventTime: '2026-03-01T10:00:00Z' })).toEqual({
      ok: false,
      error: expect.stringContaining('cannot parse "Z" as ".000000"'),
    });
  });
});
