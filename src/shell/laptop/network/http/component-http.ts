/** Converts between the bytes of real HTTP clients and the simulation's plain data, for components of the control plane and nodes. */
import type { HttpRequest, HttpResponse } from '../../../../sim/k8s/api/http.ts';
import { BODY_LIMIT } from '../../../../sim/k8s/api/http.ts';
import { refusingUpgrade } from '../../../../sim/k8s/api/protocols/upgrade.ts';
import { methodNotAllowed, requestEntityTooLarge } from '../../../../sim/k8s/api/status.ts';
import { textOf } from '../../../../sim/lib/bytes.ts';
import { readBody } from './body.ts';
import { type ParsedRequest, parseRequest } from './convert-request.ts';
import { bufferOf, eventLine, PLAIN_FORM, watchHeaders, wireOf } from './reply.ts';

export interface ComponentCall {
  /** Undefined if no component supports the method; the response is then already known. */
  readonly request: object | undefined;
  /** @param reply  the component's reply to `request` */
  answerOf(reply: unknown): ComponentAnswer;
  /** Formats one item of a streamed response. */
  pieceOf(item: unknown): string;
  readonly streams: boolean;
}

export interface ComponentAnswer {
  readonly status: number;
  /** In the order of the response. */
  readonly headers: Readonly<Record<string, string | readonly string[]>>;
  readonly body: string;
}

/** @param headers  names in lower case */
export function componentCall(
  method: string,
  url: string,
  headers: Readonly<Record<string, string>>,
  body: string | undefined,
): ComponentCall {
  const parsed = parseRequest(method, url, headers);
  const { form, isPretty } = parsed ?? { form: PLAIN_FORM, isPretty: true };
  return {
    request: parsed && refusingUpgrade(withBody(parsed, headers['content-type'] ?? '', body), headers['upgrade']),
    streams: parsed?.streams !== undefined,
    answerOf(reply) {
      const isForPeople = isPretty || parsed?.request.path === '/version';
      const { status, headers: given, content } = wireOf(reply as HttpResponse, form, isForPeople);
      const text = textOf(content);
      if (parsed?.streams !== undefined && status === 200 && text === '')
        return { status, headers: watchHeaders(form), body: '' };
      const inOrder = Object.fromEntries(Object.entries(given).sort(([a], [b]) => (a < b ? -1 : 1)));
      return { status, headers: { ...inOrder, 'content-length': String(content.length) }, body: text };
    },
    pieceOf: (item) =>
      Array.isArray(item) ? item.map((event) => textOf(eventLine(event, form))).join('') : String(item),
  };
}

export const UNKNOWN_VERB: HttpResponse = { status: 405, body: methodNotAllowed() };

function withBody({ request }: ParsedRequest, contentType: string, body: string | undefined): HttpRequest {
  if (request.method === 'GET') return request;
  const bytes = bufferOf(body ?? '');
  const read =
    bytes.length > BODY_LIMIT
      ? { problem: requestEntityTooLarge(`limit is ${BODY_LIMIT}`) }
      : readBody(bytes, contentType, request.method, request.path);
  const { problem } = request;
  // The kubelet's /run reads a form; for the API server it is an unsupported media type.
  const form = contentType.startsWith('application/x-www-form-urlencoded') ? { body } : {};
  return {
    ...request,
    ...form,
    ...read,
    ...(problem && { problem }),
    contentType: contentType.split(';')[0]?.trim() || 'application/json',
  };
}
