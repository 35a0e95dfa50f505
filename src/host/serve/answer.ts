/** Sends a real client's request into the simulation and writes the response, whole or as a stream. */

import type { ParsedRequest } from '../../shell/laptop/network/http/convert-request.ts';
import { bufferOf, eventLine, LOG_HEADERS, watchHeaders, wireOf } from '../../shell/laptop/network/http/reply.ts';
import type { AnswerEvent } from '../../sim/cluster/world.ts';
import type { HttpRequest, HttpResponse } from '../../sim/k8s/api/http.ts';
import type { ClientRequest, LiveWorld } from './live-world.ts';
import type { Response } from './local-port.ts';

/** Unread output and time without reading after which a client is disconnected, as the API server does with slow watchers. */
const MAX_UNREAD_BYTES = 16 * 1024 * 1024;
const PATIENCE_MS = 10_000;

export function answerCall(
  live: LiveWorld,
  from: Pick<ClientRequest, 'host' | 'address' | 'tls'>,
  { request, form, isPretty, streams }: ParsedRequest,
  response: Response,
  /** Closes the connection without a response, when the simulated server dies. */
  breakOff: () => void,
  /** Adapts a response body to real clients. */
  translate: (body: unknown) => unknown = (body) => body,
): void {
  let isOver = false;
  let unreadBytes = 0;
  let readAtMs = performance.now();
  const begin = () => {
    if (response.headersSent) return;
    response.writeHead(200, streams === 'events' ? watchHeaders(form) : LOG_HEADERS);
    // Send the headers now, so that the client knows its request was accepted.
    response.flushHeaders?.();
  };
  const listener = (event: AnswerEvent<HttpResponse>) => {
    if (event.type === 'STREAM') {
      begin();
      const now = performance.now();
      if (unreadBytes === 0 || response.writableLength < unreadBytes) readAtMs = now;
      for (const line of linesOf(event.item, form)) if (line.length > 0) response.write(line);
      unreadBytes = response.writableLength;
      if (unreadBytes > MAX_UNREAD_BYTES && now - readAtMs > PATIENCE_MS) response.destroy();
      return;
    }
    isOver = true;
    if (!event.ok) breakOff();
    else if (response.headersSent) response.end();
    else {
      const given = event.body;
      const answer = { ...given, body: translate(given.body) };
      const { status, headers, content } = wireOf(answer, form, isPretty || request.path === '/version');
      if (streams !== undefined && status === 200 && content.length === 0) {
        begin();
        response.end();
        return;
      }
      response.writeHead(status, status === 304 ? headers : { ...headers, 'content-length': String(content.length) });
      endWith(response, content);
    }
  };
  const call = live.ask(askingOf(from, request), listener);
  if (typeof call === 'string') {
    breakOff();
    return;
  }
  response.on('close', () => {
    if (!isOver) live.closeConnections(call);
  });
  if (streams !== undefined) live.whenOpen(call, begin);
}

/** Over HTTP/2, Node frees the chunks that still wait to be sent when an empty one follows, and sends that memory. So no chunk may be empty. */
export function endWith(response: Response, content: Buffer): void {
  if (content.length === 0) response.end();
  else response.end(content);
}

/** Returns events one by one, so that the caller notices when the client stops reading. */
function linesOf(item: unknown, form: ParsedRequest['form']): readonly Buffer[] {
  return Array.isArray(item) ? item.map((event) => eventLine(event, form)) : [bufferOf(String(item))];
}

/** The last input made from a request. A repeated request reuses it. */
const clientRequests = new WeakMap<HttpRequest, ClientRequest>();

function askingOf(from: Pick<ClientRequest, 'host' | 'address' | 'tls'>, request: HttpRequest): ClientRequest {
  const last = clientRequests.get(request);
  if (last !== undefined && last.address === from.address && last.tls === from.tls) return last;
  const clientRequest: ClientRequest = { type: 'request', ...from, body: request, timeoutMs: 0 };
  clientRequests.set(request, clientRequest);
  return clientRequest;
}
