/**
 * ConversionReview: the request sent to a conversion webhook, and validation of its response.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/conversion/webhook_converter.go
 */

import { at, has } from '../../../lib/fields.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import { goType } from '../../../lib/go-template/format.ts';
import { ANY, map, pointer, STRING, slice, struct, unmarshalValue } from '../../../lib/go-unmarshal.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import type { AppResponse } from '../../../lib/network/http.ts';
import { groupVersionKindText } from '../../api/encoding/wrong-type.ts';
import type { Kind } from '../../api/kind.ts';
import { withManagedFields } from '../../api/managed-fields/ledger.ts';
import type { KubeObject, ObjectMeta } from '../../api/types.ts';
import { decodeAnswer, STATUS, UID } from '../admit/webhook-answer.ts';

const GROUP = 'apiextensions.k8s.io';
const REVIEW_VERSIONS = ['v1', 'v1beta1'];

export function conversionReview({ apiVersion, converter }: Kind, objects: readonly KubeObject[], uid: string): object {
  const version = converter?.reviewVersions.find((name) => REVIEW_VERSIONS.includes(name)) ?? 'v1';
  return {
    kind: 'ConversionReview',
    apiVersion: `${GROUP}/${version}`,
    request: { uid, desiredAPIVersion: apiVersion, objects: objects.map(withManagedFields) },
  };
}

const REVIEW = struct('v1.ConversionReview', {
  apiVersion: STRING,
  kind: STRING,
  response: pointer(
    struct('v1.ConversionResponse', {
      uid: UID,
      convertedObjects: slice(ANY, '[]runtime.RawExtension'),
      result: STATUS,
    }),
  ),
});

const UNSTRUCTURED = map(ANY);

/** The converted objects, or what is wrong with the response: `failed: …`, `returned …`. */
export function readConversion(
  answer: AppResponse,
  uid: string,
  originals: readonly KubeObject[],
  { apiVersion }: Kind,
): readonly KubeObject[] | string {
  const decoded = decodeAnswer(answer, REVIEW);
  if (!decoded.ok) return `failed: ${decoded.error}`;
  const review = decoded.value;
  const { response } = review;
  // Like the real server, accept a v1beta1 response without checking its kind and uid.
  if (review.apiVersion !== `${GROUP}/v1beta1`) {
    const [got, wanted] = [groupVersionKindText(review), `${GROUP}/v1, Kind=ConversionReview`];
    if (got !== wanted) return `failed: expected webhook response of ${wanted}, got ${got}`;
    if (response && response.uid !== uid)
      return `failed: expected response.uid=${goQuote(uid)}, got ${goQuote(response.uid)}`;
  }
  if (!response) return 'failed: no response provided';
  const { result, convertedObjects } = response;
  if (result.status !== 'Success')
    return `failed: ${result.message || `response.result.status was '${result.status ?? ''}', not 'Success'`}`;
  if (convertedObjects.length !== originals.length)
    return `returned ${convertedObjects.length} objects, expected ${originals.length}`;
  const converted: KubeObject[] = [];
  for (const [i, original] of originals.entries()) {
    const read = unmarshalValue(convertedObjects[i], UNSTRUCTURED);
    if (!read.ok) return `returned invalid converted object at index ${i}: ${read.error}`;
    const object = read.value;
    const wrong = mismatch(original, object, apiVersion, i);
    if (wrong !== undefined) return wrong;
    converted.push({ ...object, apiVersion, kind: original.kind, metadata: keptMetadata(original.metadata, object) });
  }
  return converted;
}

/** Like the getters of Go's Unstructured, it is empty for a value of another type. */
function stringAt(object: JsonObject, ...path: readonly string[]): string {
  const value = at(object, ...path);
  return typeof value === 'string' ? value : '';
}

function mismatch(original: KubeObject, object: JsonObject, wanted: string, index: number): string | undefined {
  const invalid = `returned invalid object at index ${index}`;
  const [apiVersion, kind] = [stringAt(object, 'apiVersion'), stringAt(object, 'kind')];
  if (apiVersion !== wanted) return `${invalid}: invalid groupVersion (expected ${wanted}, received ${apiVersion})`;
  if (kind !== original.kind) return `${invalid}: invalid kind (expected ${original.kind}, received ${kind})`;
  for (const [field, name] of [
    ['name', 'name'],
    ['namespace', 'namespace'],
    ['uid', 'UID'],
  ] as const) {
    const [before = '', after] = [original.metadata[field], stringAt(object, 'metadata', field)];
    if (before !== after) return `returned invalid object: must have the same ${name}: ${before} != ${after}`;
  }
  for (const field of ['labels', 'annotations'] as const) {
    const given = at(object, 'metadata', field) ?? {};
    if (!isRecord(given))
      return `returned invalid metadata: invalid metadata.${field} of type ${goType(given)} in converted object`;
    const entry = Object.entries(given).find(([, value]) => typeof value !== 'string');
    if (entry !== undefined)
      return `returned invalid metadata: metadata.${field}[${entry[0]}] must be a string, but is ${goType(entry[1])} in converted object`;
  }
  return has(object, 'metadata') ? undefined : 'returned invalid metadata: missing metadata in converted object';
}

const CHANGEABLE = struct('v1.ObjectMeta', { labels: pointer(map(STRING)), annotations: pointer(map(STRING)) });

/** A webhook may change only labels and annotations; other metadata stays as it was. */
function keptMetadata(original: ObjectMeta, object: JsonObject): ObjectMeta {
  const { labels: _labels, annotations: _annotations, ...rest } = original;
  const given = unmarshalValue(object['metadata'], CHANGEABLE);
  return given.ok ? { ...rest, ...given.value } : rest;
}
