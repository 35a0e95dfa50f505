/**
 * Decodes the answer of a webhook, which may be any JSON, or none.
 * @source staging/src/k8s.io/client-go/rest/request.go Into, staging/src/k8s.io/apimachinery/pkg/runtime/serializer/json/meta.go
 */
import { goQuote } from '../../../lib/go-quote.ts';
import {
  type GoType,
  int,
  namedString,
  pointer,
  STRING,
  slice,
  struct,
  type Unmarshalled,
  unmarshalValue,
} from '../../../lib/go-unmarshal.ts';
import type { AppResponse } from '../../../lib/network/http.ts';
import { readDocument } from '../../api/encoding/document.ts';

const TEXT = pointer(STRING);
export const UID = namedString('types.UID');

export const STATUS = struct('v1.Status', {
  status: TEXT,
  message: TEXT,
  reason: pointer(namedString('v1.StatusReason')),
  details: pointer(
    struct('v1.StatusDetails', {
      name: TEXT,
      group: TEXT,
      kind: TEXT,
      uid: pointer(UID),
      causes: pointer(
        slice(struct('v1.StatusCause', { reason: pointer(namedString('v1.CauseType')), message: TEXT, field: TEXT })),
      ),
      retryAfterSeconds: pointer(int(32)),
    }),
  ),
  code: int(32),
});

export function decodeAnswer<T>({ status, headers, body }: AppResponse, type: GoType<T>): Unmarshalled<T> {
  const failure = (error: string) => ({ ok: false, error }) as const;
  if (status < 200 || status > 206) return failure(statusProblem(status, headers?.['Content-Type'] ?? 'text/', body));
  if (body === '')
    return failure(
      `0-length response with status code: ${status} and content type: ${headers?.['Content-Type'] ?? ''}`,
    );
  // What does not begin like a JSON object is read as YAML, so a page of HTML is a string.
  const document = readDocument(body);
  return typeof document === 'string' ? failure(document) : unmarshalValue(document.fields, type);
}

/** @source staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go NewGenericServerResponse */
function statusProblem(status: number, contentType: string, body: string): string {
  const said = contentType.startsWith('text/') ? body.trim() : 'unknown';
  if ([403, 406, 415].includes(status)) return said;
  return (
    STATUS_PROBLEMS[status] ??
    (status >= 500
      ? `an error on the server (${goQuote(said)}) has prevented the request from succeeding`
      : `the server responded with the status code ${status} but did not return more information`)
  );
}

const STATUS_PROBLEMS: Readonly<Record<number, string>> = {
  400: 'the server rejected our request for an unknown reason',
  401: 'the server has asked for the client to provide credentials',
  404: 'the server could not find the requested resource',
  405: 'the server does not allow this method on the requested resource',
  409: 'the server reported a conflict',
  422: 'the server rejected our request due to an error in our request',
  429: 'the server has received too many requests and has asked us to try again later',
  503: 'the server is currently unable to handle the request',
  504: 'the server was unable to return a response in the time allotted, but may still be processing the request',
};
