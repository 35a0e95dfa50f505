/**
 * Conversion of custom resources between their stored version and the one a client uses. If a webhook converts them, the request waits for
 * its answer and then repeats the interrupted step.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/{customresource_handler.go,conversion}
 */

import { mapSame } from '../../../lib/map-same.ts';
import type { AppResponse } from '../../../lib/network/http.ts';
import { readAs } from '../../api/custom/custom-kind.ts';
import type { Kind } from '../../api/kind.ts';
import { LEDGER, ledgerOf } from '../../api/managed-fields/ledger.ts';
import { unknownError } from '../../api/status.ts';
import type { KubeObject } from '../../api/types.ts';
import { callHook, failedPost } from '../admit/webhook-call.ts';
import type { ApiRequest, ApiServer, Server } from '../memory.ts';
import { newUid, refuse } from '../request.ts';
import { kindOfResource } from '../resources.ts';
import { conversionReview, readConversion } from './conversion-review.ts';

export interface ConversionTag {
  readonly kind: 'conversion';
  /** The call of a request, or of an open watch. */
  readonly request: number;
  readonly uid: string;
}

/** A pending call to a conversion webhook. */
export interface Conversion {
  readonly uid: string;
  readonly apiVersion: string;
  readonly plural: string;
  readonly asked: readonly KubeObject[];
}

const MAX_CACHED = 5_000;
const PATIENCE_SECONDS = 30;

/**
 * Converts objects to the version of `kind`.
 * @param isFresh  ignore the shared cache of conversions, as for a single object read from etcd
 * @returns undefined while the webhook is being called, or when the request has been refused
 */
export function convertTo(
  server: Server,
  request: ApiRequest,
  kind: Kind,
  objects: readonly KubeObject[],
  isFresh = false,
): readonly KubeObject[] | undefined {
  if (kind.custom === undefined) return objects;
  const found = findConverted(server.me, kind, objects, request.converted, isFresh);
  if (!('missing' in found)) return found;
  const asked = callConverter(server, kind, found.missing, request.call);
  if (typeof asked === 'string') refuse(request, unknownError(asked));
  else request.conversion = asked;
  return undefined;
}

/** Handles the webhook's answer: stores the converted objects in the request, or refuses it. */
export function conversionAnswered(
  server: Server,
  request: ApiRequest,
  tag: ConversionTag,
  ok: boolean,
  body: unknown,
): undefined {
  const { conversion } = request;
  if (conversion?.uid !== tag.uid) return;
  request.conversion = undefined;
  const converted = receiveConversion(server.me, conversion, ok, body);
  if (typeof converted === 'string') return refuse(request, unknownError(converted));
  request.converted ??= new Map();
  for (const [i, object] of conversion.asked.entries()) request.converted.set(object, converted[i]!);
}

/** The converted objects if all are available without calling the webhook; otherwise those that are missing. */
export function findConverted(
  me: ApiServer,
  kind: Kind,
  objects: readonly KubeObject[],
  own?: ReadonlyMap<KubeObject, KubeObject> | undefined,
  isFresh = false,
): readonly KubeObject[] | { readonly missing: readonly KubeObject[] } {
  const missing: KubeObject[] = [];
  const found = mapSame(objects, (object) => {
    if (object.apiVersion === kind.apiVersion || kind.converter === undefined) return readAs(kind, object);
    const known = own?.get(object) ?? (isFresh ? undefined : me.conversions.get(keyOf(kind, object)));
    if (known === undefined) missing.push(object);
    return known ?? object;
  });
  return missing.length === 0 ? found : { missing };
}

/** Calls the conversion webhook. @returns the pending call, or why it cannot be made */
export function callConverter(
  server: Server,
  kind: Kind,
  asked: readonly KubeObject[],
  request: number,
): Conversion | string {
  const uid = newUid(server);
  const tag: ConversionTag = { kind: 'conversion', request, uid };
  const hook = { clientConfig: kind.converter?.clientConfig ?? {}, timeoutSeconds: PATIENCE_SECONDS };
  const problem = callHook(server, hook, conversionReview(kind, asked, uid), tag);
  const conversion = { uid, apiVersion: kind.apiVersion, plural: kind.plural, asked };
  return problem === undefined ? conversion : failure(conversion, `failed: ${failedPost(hook, problem)}`);
}

/** Reads the webhook's answer and caches the converted objects for other requests. @returns the objects, or the error */
export function receiveConversion(
  me: ApiServer,
  conversion: Conversion,
  ok: boolean,
  body: unknown,
): readonly KubeObject[] | string {
  const { uid, apiVersion, plural, asked } = conversion;
  const [group = '', version = ''] = apiVersion.split('/');
  const kind = kindOfResource(me, group, version, plural);
  if (kind === undefined) return `not simulated: removing ${apiVersion} while an object is converted to it`;
  if (!ok) {
    const hook = { clientConfig: kind.converter?.clientConfig ?? {}, timeoutSeconds: PATIENCE_SECONDS };
    return failure(conversion, `failed: ${failedPost(hook, String(body))}`);
  }
  const converted = readConversion(body as AppResponse, uid, asked, kind);
  if (typeof converted === 'string') return failure(conversion, converted);
  if (me.conversions.size > MAX_CACHED) me.conversions.clear();
  return converted.map((object, i) => {
    const original = asked[i]!;
    const whole = readAs(kind, Object.freeze({ ...object, [LEDGER]: ledgerOf(original) }));
    if (original.metadata.resourceVersion !== undefined) me.conversions.set(keyOf(kind, original), whole);
    return whole;
  });
}

function keyOf({ apiVersion, converter }: Kind, { metadata }: KubeObject): string {
  return `${apiVersion} ${converter?.generation} ${metadata.uid} ${metadata.resourceVersion}`;
}

function failure({ asked }: Conversion, what: string): string {
  return `conversion webhook for ${asked[0]?.apiVersion}, Kind=${asked[0]?.kind} ${what}`;
}
