/** etcd's plain HTTP: the gateway, which translates gRPC messages from and to JSON, and pages such as /health. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { GrpcError } from '../../../shell/laptop/network/etcd-messages/codes.ts';
import type { Fields } from '../../../shell/laptop/network/etcd-messages/fields.ts';
import {
  GATEWAY_HEADERS,
  gatewayErrorLine,
  gatewayFailure,
  gatewayRequest,
  gatewayText,
  isGatewayPath,
} from '../../../shell/laptop/network/etcd-messages/json-gateway.ts';
import type { Rpc } from '../../../shell/laptop/network/etcd-messages/schema.ts';
import type { HttpRequest, HttpResponse } from '../../../sim/k8s/api/http.ts';
import { takeBody } from '../take-body.ts';
import { openCall } from './call.ts';
import { ask, type Caller } from './caller.ts';

/** Unread output after which a client is disconnected. */
const MAX_UNREAD_BYTES = 16 * 1024 * 1024;
const PAGE_TYPES: Readonly<Record<string, string>> = {
  '/version': 'application/json',
  '/metrics': 'text/plain; version=0.0.4; charset=utf-8',
};

export async function serveHttp(caller: Caller, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const [path = '/', query = ''] = (request.url ?? '/').split('?');
  if (!isGatewayPath(path)) {
    servePage(caller, { method: 'GET', path, query: Object.fromEntries(new URLSearchParams(query)) }, response);
    return;
  }
  let body: Buffer | undefined;
  try {
    body = await takeBody(request);
  } catch {
    return;
  }
  const asked =
    body === undefined
      ? ({ code: 'ResourceExhausted', message: 'http: request body too large' } as const)
      : gatewayRequest(request.method ?? '', path, body.toString());
  if ('code' in asked) answerError(response, asked);
  else serveRpc(asked.rpc, asked.messages, { ...caller, isGateway: true }, response);
}

function servePage(caller: Caller, request: HttpRequest, response: ServerResponse): void {
  const closeConnections = ask(caller, { ...request }, (received) => {
    if ('item' in received) return;
    // Pages are responses without an `ok` field.
    const page = received as unknown as HttpResponse;
    if (page.status === undefined) {
      response.destroy();
      return;
    }
    response.writeHead(page.status, { 'content-type': PAGE_TYPES[request.path] ?? 'text/plain; charset=utf-8' });
    response.end(String(page.body));
  });
  response.on('close', closeConnections);
}

function serveRpc(rpc: Rpc, messages: readonly Fields[], caller: Caller, response: ServerResponse): void {
  const begin = () => {
    if (!response.headersSent) response.writeHead(200, GATEWAY_HEADERS);
  };
  const call = openCall(rpc, caller, {
    send(answer) {
      begin();
      response.write(gatewayText(rpc, answer));
      if (response.writableLength > MAX_UNREAD_BYTES) response.destroy();
    },
    end(error) {
      if (error === undefined) {
        begin();
        response.end();
      } else if (!response.headersSent) answerError(response, error);
      else response.end(gatewayErrorLine(error));
    },
  });
  response.on('close', call.closeConnections);
  for (const message of messages) call.take(message);
  call.finish();
}

function answerError(response: ServerResponse, error: GrpcError): void {
  const { status, headers, body } = gatewayFailure(error);
  response.writeHead(status, headers);
  response.end(body);
}
