/** A webhook is the user's program, and may answer with any JSON. */
import { expect, test } from 'vitest';
import { kindOf } from '../../../../src/sim/k8s/api/kinds.ts';
import { readReview } from '../../../../src/sim/k8s/apiserver/admit/admission-review.ts';
import { readConversion } from '../../../../src/sim/k8s/apiserver/convert/conversion-review.ts';
import { encodeBase64 } from '../../../../src/sim/lib/base64.ts';

const admit = (body: string) => readReview({ status: 200, body }, 'u', 'mutating');
const review = (fields: object) =>
  JSON.stringify({
    apiVersion: 'admission.k8s.io/v1',
    kind: 'AdmissionReview',
    response: { uid: 'u', allowed: true, ...fields },
  });
const patch = (text: string) => review({ patchType: 'JSONPatch', patch: encodeBase64(text) });

test.each([
  ['null', 'received invalid webhook response: webhook response was absent', 'null'],
  ['nothing', '0-length response with status code: 200', ''],
  ['a list', 'json parse error: json: cannot unmarshal array into Go value of type struct { APIVersion', '[]'],
  ['HTML', 'json parse error: json: cannot unmarshal string into Go value', '<html>'],
  ['endless nesting', "invalid character '[' exceeded max depth", `{"a":${'['.repeat(100_000)}`],
  ['endless nesting in YAML', 'yaml: ', '['.repeat(100_000)],
  ['a number as apiVersion', 'number into Go struct field .apiVersion of type string', '{"apiVersion":1}'],
  ['a text as response', 'AdmissionReview.response of type v1.AdmissionResponse', '{"response":"x"}'],
  [
    'a text as warnings',
    'string into Go struct field AdmissionResponse.response.warnings of type []string',
    review({ warnings: 'x' }),
  ],
  ['a number as uid', 'AdmissionResponse.response.uid of type types.UID', review({ uid: 1 })],
  ['a text as allowed', 'AdmissionResponse.response.allowed of type bool', review({ allowed: 'true' })],
  [
    'a fraction as code',
    'number 1.5 into Go struct field Status.response.status.code of type int32',
    review({ status: { code: 1.5 } }),
  ],
  ['a patch that is not base64', 'illegal base64 data at input byte 0', review({ patch: '[]' })],
  [
    'an object as patch',
    'undecodable patch in webhook response: json: cannot unmarshal object into Go value of type jsonpatch.Patch',
    patch('{}'),
  ],
])('an admission webhook that answers %s has failed', (_, error, body) => {
  expect(admit(body)).toEqual({ ok: false, error: expect.stringContaining(error) });
});

test('null is a missing field, as in Go', () => {
  for (const body of [review({ patch: null, patchType: null, warnings: null, status: null }), patch('null')])
    expect(admit(body)).toMatchObject({ ok: true, response: { allowed: true, warnings: [], patch: [] } });
});

const OBJECT = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } };
const conversion = (convertedObjects: unknown, result: unknown = { status: 'Success' }) => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'ConversionReview',
  response: { uid: 'u', result, convertedObjects },
});

test.each([
  [null, 'failed: expected webhook response of apiextensions.k8s.io/v1, Kind=ConversionReview, got /, Kind='],
  [conversion([OBJECT], null), "failed: response.result.status was '', not 'Success'"],
  [conversion(null), 'returned 0 objects, expected 1'],
  [conversion('x'), 'ConversionResponse.response.convertedObjects of type []runtime.RawExtension'],
  [conversion([5]), 'returned invalid converted object at index 0: json: cannot unmarshal number'],
  [conversion([{ ...OBJECT, kind: { toString: 1 } }]), 'invalid kind (expected ConfigMap, received )'],
  [conversion([{ ...OBJECT, metadata: { name: 'a', labels: 'x' } }]), 'invalid metadata.labels of type string'],
])('a conversion webhook that answers %j has failed', (answer, error) => {
  const response = { status: 200, body: JSON.stringify(answer) };
  expect(readConversion(response, 'u', [OBJECT], kindOf('v1', 'ConfigMap')!)).toContain(error);
});

test('a conversion webhook may not drop the metadata of an object that has no name yet', () => {
  const response = { status: 200, body: JSON.stringify(conversion([{ ...OBJECT, metadata: undefined }])) };
  const unnamed = { ...OBJECT, metadata: { name: '' } };
  expect(readConversion(response, 'u', [unnamed], kindOf('v1', 'ConfigMap')!)).toContain('missing metadata');
});
