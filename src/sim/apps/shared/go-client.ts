/** Requests of Go programs to other servers. */

import type { ReplyEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import { gunzip } from '../../lib/archive/gzip.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { isRawText, type RawText } from '../../lib/network/raw-text.ts';

/** `http.Client.Get` with a timeout. The response arrives in `onReply` with this tag. @param path  begins with a slash */
export function httpGet(io: Io, hostPort: string, path: string, tag: unknown, timeoutMs = 5_000): void {
  const headers = { Host: hostPort, 'User-Agent': 'Go-http-client/1.1', 'Accept-Encoding': 'gzip' };
  const request: AppRequest = { method: 'GET', path, headers };
  io.request(hostPort, request, { tag, timeoutMs });
}

/** Body of a response, or the client's error message. */
export type GetResult =
  | { readonly ok: true; readonly status: number; readonly body: string }
  | { readonly ok: false; readonly error: string };

export function getResult({ ok, body, error }: ReplyEvent<unknown, AppResponse>, url: string): GetResult {
  if (ok) {
    const isCompressed = body.headers?.['Content-Encoding'] === 'gzip';
    return { ok: true, status: body.status, body: isCompressed ? (gunzip(body.body) ?? '') : body.body };
  }
  const isTimeout = /timeout|deadline/.test(error);
  return {
    ok: false,
    error: `Get "${url}": ${error}${isTimeout ? ' (Client.Timeout exceeded while awaiting headers)' : ''}`,
  };
}

/** The DNS error, if the request failed because of one: `lookup web on 10.96.0.10:53: no such host`. */
export function lookupProblem({ ok, error }: ReplyEvent): string | undefined {
  return ok ? undefined : /^dial tcp: (lookup .*|.*invalid port.*)$/.exec(error)?.[1];
}

/** Sends a UDP datagram and waits for a response. */
export function sendDatagram(io: Io, hostPort: string, text: string, tag: unknown, timeoutMs = 5_000): void {
  const datagram: RawText = { text, isDatagram: true };
  io.request(hostPort, datagram, { tag, timeoutMs, protocol: 'udp' });
}

/** A lost datagram causes a timeout. Only a closed port causes an error. */
export function datagramResult(reply: ReplyEvent, from: string, to: string): GetResult {
  if (reply.ok && isRawText(reply.body)) return { ok: true, status: 0, body: reply.body.text };
  const why = reply.error?.includes('refused') ? 'read: connection refused' : 'i/o timeout';
  return { ok: false, error: `read udp ${from}->${to}: ${why}` };
}
