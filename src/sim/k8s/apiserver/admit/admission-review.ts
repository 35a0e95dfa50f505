/**
 * AdmissionReview: the request sent to an admission webhook, and validation of its response.
 * @source staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/request/admissionreview.go
 */

import { base64Problem, decodeBase64 } from '../../../lib/base64.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import {
  ANY,
  BOOL,
  checked,
  map,
  namedString,
  pointer,
  STRING,
  slice,
  struct,
  unmarshal,
  type ValueOf,
} from '../../../lib/go-unmarshal.ts';
import type { AppResponse } from '../../../lib/network/http.ts';
import { groupVersionKindText } from '../../api/encoding/wrong-type.ts';
import type { Kind } from '../../api/kind.ts';
import { subresourceInfo } from '../discover/discovery-resources.ts';
import { deleteOptions, isDryRun } from '../request.ts';
import { requestedName } from './admission-match.ts';
import type { Admission } from './admission-plugin.ts';
import { namespaceOf, type Review, requestedVersion } from './reviewed-request.ts';
import { decodeAnswer, STATUS, UID } from './webhook-answer.ts';

export interface AdmissionResponse {
  readonly allowed: boolean;
  readonly status?: ValueOf<typeof STATUS> | undefined;
  readonly warnings: readonly string[];
  /** A JSON patch. */
  readonly patch: readonly unknown[];
}

export type ReviewAnswer =
  | { readonly ok: true; readonly response: AdmissionResponse }
  | { readonly ok: false; readonly error: string };

const V1 = 'admission.k8s.io/v1';

const REVIEW = struct('v1.AdmissionReview', {
  apiVersion: STRING,
  kind: STRING,
  response: pointer(
    struct('v1.AdmissionResponse', {
      uid: UID,
      allowed: BOOL,
      status: pointer(STATUS),
      patch: checked(namedString('[]uint8'), base64Problem),
      patchType: pointer(namedString('v1.PatchType')),
      auditAnnotations: map(STRING),
      warnings: slice(STRING),
    }),
  ),
});

const PATCH = slice(map(ANY, 'jsonpatch.Operation'), 'jsonpatch.Patch');

export function admissionReview(admission: Admission, review: Review, uid: string): object {
  const { object, oldObject } = review;
  const request = {
    uid,
    ...admissionRequest(admission, review),
    object:
      object?.metadata?.name === ''
        ? { ...object, metadata: { ...object.metadata, name: undefined } }
        : (object ?? null),
    oldObject: oldObject ?? null,
  };
  return { kind: 'AdmissionReview', apiVersion: V1, request };
}

/** The request without its objects; CEL knows it as `request`. */
export function admissionRequest(admission: Admission, { version, object }: Review): object {
  const { request, user, subresource, operation } = admission;
  const name = operation === 'CREATE' && object?.metadata?.name === '' ? '' : requestedName(admission);
  const requested = requestedVersion(admission);
  const typeOf = (kind: Kind) => {
    const part = subresourceInfo(kind, subresource);
    return { group: part.group ?? kind.group, version: part.version ?? kind.version, kind: part.kind };
  };
  const resourceOf = (kind: Kind) => ({ group: kind.group, version: kind.version, resource: kind.plural });
  return {
    kind: typeOf(version),
    resource: resourceOf(version),
    subResource: subresource || undefined,
    requestKind: typeOf(requested),
    requestResource: resourceOf(requested),
    requestSubResource: subresource || undefined,
    name: name || undefined,
    namespace: namespaceOf(admission) || undefined,
    operation,
    userInfo: { username: user.name, uid: user.uid || undefined, groups: user.groups, extra: user.extra },
    dryRun: isDryRun(request),
    options: optionsOf(admission),
  };
}

/**
 * The options of the operation. A patch has those of the creation or update that it causes, so `force` is missing.
 * @source staging/src/k8s.io/apiserver/pkg/endpoints/handlers/{create,update,patch,delete}.go
 */
function optionsOf({ request, operation, kind, old }: Admission): object | null {
  const apiVersion = 'meta.k8s.io/v1';
  if (operation === 'CONNECT') return null;
  if (operation === 'DELETE') {
    const { gracePeriodSeconds: asked, preconditions, orphanDependents, propagationPolicy } = deleteOptions(request);
    // The strategy of a kind that terminates gracefully has already filled in the period.
    const gracePeriodSeconds = (old && kind.deletionGraceSeconds(old, asked)) ?? asked;
    const dryRun = isDryRun(request) ? ['All'] : undefined;
    const options = { gracePeriodSeconds, preconditions, orphanDependents, propagationPolicy, dryRun };
    return { kind: 'DeleteOptions', apiVersion, ...options };
  }
  const { dryRun, fieldManager, fieldValidation } = request.http.query ?? {};
  return {
    kind: operation === 'CREATE' ? 'CreateOptions' : 'UpdateOptions',
    apiVersion,
    dryRun: dryRun ? [dryRun] : undefined,
    fieldManager: fieldManager || undefined,
    fieldValidation: fieldValidation || undefined,
  };
}

/** @returns the response, or why it is invalid: `received invalid webhook response: …` */
export function readReview(answer: AppResponse, uid: string, phase: 'mutating' | 'validating'): ReviewAnswer {
  const invalid = (why: string): ReviewAnswer => ({ ok: false, error: `received invalid webhook response: ${why}` });
  const review = decodeAnswer(answer, REVIEW);
  if (!review.ok) return { ok: false, error: `failed to call webhook: ${review.error}` };
  const { apiVersion, kind, response } = review.value;
  if (response === undefined) return invalid('webhook response was absent');
  if (response.uid !== uid) return invalid(`expected response.uid=${goQuote(uid)}, got ${goQuote(response.uid)}`);
  if (apiVersion !== V1 || kind !== 'AdmissionReview')
    return invalid(
      `expected webhook response of ${V1}, Kind=AdmissionReview, got ${groupVersionKindText(review.value)}`,
    );
  const { patch, patchType } = response;
  const problem = patchProblem(patch !== '', patchType, phase);
  if (problem !== undefined) return invalid(problem);
  if (patch === '' || !response.allowed) return { ok: true, response: { ...response, patch: [] } };
  const operations = unmarshal(decodeBase64(patch) ?? '', PATCH);
  if (!operations.ok)
    return { ok: false, error: `received undecodable patch in webhook response: ${operations.error}` };
  return { ok: true, response: { ...response, patch: operations.value } };
}

function patchProblem(
  hasPatch: boolean,
  type: string | undefined,
  phase: 'mutating' | 'validating',
): string | undefined {
  if (!hasPatch && type === undefined) return undefined;
  if (phase === 'validating') return `validating webhook may not return response.${hasPatch ? 'patch' : 'patchType'}`;
  if (!hasPatch) return 'webhook returned response.patchType but not response.patch';
  return type === undefined ? 'webhook returned response.patch but not response.patchType' : undefined;
}
