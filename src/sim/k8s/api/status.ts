/**
 * The API server's error responses, with the original messages, reasons and codes.
 * A resource is `{group, resource}` (`{apps, deployments}`), a kind `{group, kind}` (`{apps, Deployment}`).
 * @source staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go
 */

import { goQuote } from '../../lib/go-quote.ts';
import { aggregateText, type FieldError, fieldErrorText } from './field-error.ts';
import { isPathSegmentName } from './names.ts';
import type { Status, StatusCause, StatusDetails } from './types.ts';

export interface GroupResource {
  readonly group: string;
  readonly resource: string;
}

export interface GroupKind {
  readonly group: string;
  readonly kind: string;
}

/** 404 `pods "x" not found` */
export function notFound(resource: GroupResource, name: string): Status {
  return failure(404, 'NotFound', `${resourceText(resource)} ${goQuote(name)} not found`, detailsOf(resource, name));
}

/** 404 for an unknown path: `the server could not find the requested resource` */
export function resourceNotFound(): Status {
  return failure(404, 'NotFound', 'the server could not find the requested resource', {});
}

/** 409 `pods "x" already exists` */
export function alreadyExists(resource: GroupResource, name: string): Status {
  const message = `${resourceText(resource)} ${goQuote(name)} already exists`;
  return failure(409, 'AlreadyExists', message, detailsOf(resource, name));
}

/** 409 after eight generated names in a row already existed. */
export function generateNameConflict(resource: GroupResource, name: string, retryAfterSeconds: number): Status {
  const message = `${resourceText(resource)} ${goQuote(name)} already exists, the server was not able to generate a unique name for the object`;
  return failure(409, 'AlreadyExists', message, { ...detailsOf(resource, name), retryAfterSeconds });
}

export const OBJECT_MODIFIED =
  'the object has been modified; please apply your changes to the latest version and try again';

/** 409 `Operation cannot be fulfilled on pods "x": the object has been modified; …` */
export function conflict(resource: GroupResource, name: string, detail: string = OBJECT_MODIFIED): Status {
  const message = `Operation cannot be fulfilled on ${resourceText(resource)} ${goQuote(name)}: ${detail}`;
  return failure(409, 'Conflict', message, detailsOf(resource, name));
}

/** 409 of server-side apply, with one cause for each field that another manager owns. */
export function applyConflict(message: string, causes: readonly StatusCause[]): Status {
  return failure(409, 'Conflict', message, { causes });
}

/** 422 `Pod "x" is invalid: [a, b]` with one cause for each field error. */
export function invalidObject(kind: GroupKind, name: string, errors: readonly FieldError[]): Status {
  const causes = errors.map((error): StatusCause => ({ reason: error.type, message: error.body, field: error.field }));
  const kindText = kind.group === '' ? kind.kind : `${kind.kind}.${kind.group}`;
  const head = `${kindText} ${goQuote(name)} is invalid`;
  const message = errors.length === 0 ? head : `${head}: ${aggregateText(errors.map(fieldErrorText))}`;
  return failure(422, 'Invalid', message, {
    ...(name !== '' && { name }),
    ...(kind.group !== '' && { group: kind.group }),
    ...(kind.kind !== '' && { kind: kind.kind }),
    ...(causes.length > 0 && { causes }),
  });
}

/** 422 without causes, for example for a JSON patch that cannot be applied. */
export function unprocessable(): Status {
  return failure(422, 'Invalid', 'the server rejected our request due to an error in our request', {});
}

/** 403 `pods "x" is forbidden: detail`; without a name `pods is forbidden: …`, without a resource `forbidden: …`. */
export function forbidden(resource: GroupResource, name: string, detail: string): Status {
  if (resource.resource === '' && resource.group === '') {
    return failure(403, 'Forbidden', `forbidden: ${detail}`, name === '' ? {} : { name });
  }
  const subject = name === '' ? resourceText(resource) : `${resourceText(resource)} ${goQuote(name)}`;
  return failure(403, 'Forbidden', `${subject} is forbidden: ${detail}`, detailsOf(resource, name));
}

/** 401 `Unauthorized` */
export function unauthorized(message = 'Unauthorized'): Status {
  return failure(401, 'Unauthorized', message, undefined);
}

/** 400 */
export function badRequest(message: string): Status {
  return failure(400, 'BadRequest', message, undefined);
}

/** 410 Expired, for example `too old resource version: 1 (5)`. */
export function expired(message: string): Status {
  return failure(410, 'Expired', message, undefined);
}

/** 410 for a `continue` token whose revision has been compacted. */
export function continueExpired(): Status {
  return expired(
    'The provided continue parameter is too old to display a consistent list result. You can start a new list without the continue parameter, or use the continue token in this response to retrieve the remainder of the results. Continuing with the provided token results in an inconsistent list - objects that were created, modified, or deleted between the time the first chunk was returned and now may show up in the list.',
  );
}

/** 429, for example for an eviction that a PodDisruptionBudget refuses. */
export function tooManyRequests(message: string, retryAfterSeconds: number): Status {
  return failure(429, 'TooManyRequests', message, retryAfterSeconds > 0 ? { retryAfterSeconds } : {});
}

/** 405 when the resource does not support the HTTP method. */
export function methodNotAllowed(): Status {
  const message = 'the server does not allow this method on the requested resource';
  return failure(405, 'MethodNotAllowed', message, {});
}

/** 406 */
export function notAcceptable(message: string): Status {
  return failure(406, 'NotAcceptable', message, undefined);
}

/** 415 */
export function unsupportedMediaType(message: string): Status {
  return failure(415, 'UnsupportedMediaType', message, undefined);
}

/** 413 `Request entity too large: …` */
export function requestEntityTooLarge(message: string): Status {
  return failure(413, 'RequestEntityTooLarge', `Request entity too large: ${message}`, undefined);
}

/** 504 `Timeout: …` */
export function timeout(message: string, retryAfterSeconds = 0): Status {
  return failure(504, 'Timeout', `Timeout: ${message}`, retryAfterSeconds > 0 ? { retryAfterSeconds } : {});
}

/** 504 for a list or watch at a revision that the server has not reached. */
export function tooLargeResourceVersion(wanted: number, current: number): Status {
  const causes = [{ reason: 'ResourceVersionTooLarge', message: 'Too large resource version' }];
  const message = `Timeout: Too large resource version: ${wanted}, current: ${current}`;
  return failure(504, 'Timeout', message, { causes, retryAfterSeconds: 1 });
}

/** 500 `Internal error occurred: …` */
export function internalError(detail: string): Status {
  return failure(500, 'InternalError', `Internal error occurred: ${detail}`, { causes: [{ message: detail }] });
}

/**
 * Converts another server's plain-text error, such as the kubelet's, to a Status.
 * @source staging/src/k8s.io/apiserver/pkg/registry/generic/rest/response_checker.go
 */
export function passedOn(code: number, text: string, resource: GroupResource, name: string): Status {
  if (code === 500) return internalError(text);
  if (code === 400) return badRequest(text);
  const [reason, message] = PASSED_ON[code] ?? ['', text];
  return failure(code, reason, `${message || text} ( ${resourceText(resource)} ${name})`, detailsOf(resource, name));
}

const PASSED_ON: Readonly<Record<number, readonly [reason: string, message: string]>> = {
  401: ['Unauthorized', 'the server has asked for the client to provide credentials'],
  403: ['Forbidden', ''],
  404: ['NotFound', 'the server could not find the requested resource'],
};

/** 500 without a reason, for errors that are not API errors, such as `etcdserver: request timed out`. */
export function unknownError(message: string): Status {
  return { apiVersion: 'v1', kind: 'Status', metadata: {}, status: 'Failure', message, code: 500 };
}

/** 501 for features that only a real server has. */
export function notSimulated(what: string): Status {
  return failure(501, 'NotImplemented', `not simulated: ${what}`, undefined);
}

/** 503 */
export function serviceUnavailable(message: string): Status {
  return failure(503, 'ServiceUnavailable', message, undefined);
}

/** Success, for requests that return no object. A finished deletion differs: no code, but details of the deleted object. */
export function success(code = 200): Status {
  return { apiVersion: 'v1', kind: 'Status', metadata: {}, status: 'Success', code };
}

/** Whether a response is a Status with a failure. */
export function isFailure(answer: unknown): answer is Status {
  return (
    typeof answer === 'object' &&
    answer !== null &&
    'kind' in answer &&
    answer.kind === 'Status' &&
    'status' in answer &&
    answer.status === 'Failure'
  );
}

/** `deployments.apps`, `pods` */
export function resourceText(resource: GroupResource): string {
  return resource.group === '' ? resource.resource : `${resource.resource}.${resource.group}`;
}

function detailsOf(resource: GroupResource, name: string): StatusDetails {
  return {
    ...(name !== '' && { name }),
    ...(resource.group !== '' && { group: resource.group }),
    ...(resource.resource !== '' && { kind: resource.resource }),
  };
}

function failure(code: number, reason: string, message: string, details: StatusDetails | undefined): Status {
  const head = { apiVersion: 'v1', kind: 'Status', metadata: {}, status: 'Failure', message, reason } as const;
  return details === undefined ? { ...head, code } : { ...head, details, code };
}

/** The refusal of a name that cannot be part of a storage key. */
export function badNameParameter(name: string): Status | undefined {
  if (name === '') return badRequest('Name parameter required.');
  const complaints = isPathSegmentName(name);
  return complaints.length > 0 ? badRequest(`Name parameter invalid: "${name}": ${complaints.join(';')}`) : undefined;
}
