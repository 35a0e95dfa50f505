/**
 * Port-forwarding. Simulated programs exchange HTTP requests as data, so the bytes of a real client are parsed as HTTP, sent through the API
 * server and the kubelet, and the response is serialized again.
 */
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { objectNamed } from '../../../sim/cluster/observe/objects.ts';
import type { HttpRequest } from '../../../sim/k8s/api/http.ts';
import { parseApiPath } from '../../../sim/k8s/api/path.ts';
import { bytesOf, textOf } from '../../../sim/lib/bytes.ts';
import { text } from '../../../sim/lib/fields.ts';
import type { AppRequest, AppResponse } from '../../../sim/lib/network/http.ts';
import type { ClientRequest, LiveWorld } from '../live-world.ts';
import { takeBody } from '../take-body.ts';

export interface ForwardOptions {
  readonly live: LiveWorld;
  readonly from: Pick<ClientRequest, 'host' | 'address' | 'tls'>;
  /** The request, whose path ends in `/portforward`. */
  readonly request: HttpRequest;
  /** The sandbox that the pod had when the tunnel was opened. */
  readonly sandbox: string;
  readonly port: number;
  /** Tells the client why a connection failed. */
  readonly complain: (problem: string) => void;
}

/** A client that has sent nothing by then learns whether the port is open at all. */
const SILENCE_MS = 200;

/** Serves one connection to a port of a pod. */
export function forwardConnection(connection: Duplex, options: ForwardOptions): void {
  const refuse = () => {
    options.complain(`not simulated: anything but HTTP through port ${options.port}`);
    connection.destroy();
  };
  // A browser may keep a silent connection to a web server, but the client of another server would wait forever.
  const connected = () => maySpeakFirst(options) && refuse();
  const check = setTimeout(() => askPod(options, connection, undefined, connected), SILENCE_MS);
  connection.on('close', () => clearTimeout(check));
  const server = createServer((request, response) => {
    clearTimeout(check);
    void pass(options, connection, request, response);
  });
  // A client that has closed only its own direction still gets its answer.
  Object.assign(server, { httpAllowHalfOpen: true });
  server.on('clientError', refuse);
  server.emit('connection', connection);
}

function maySpeakFirst({ live, request, port }: ForwardOptions): boolean {
  const { state } = live.world.kernel;
  const path = parseApiPath(request.path);
  const pod = path.type === 'resource' ? objectNamed(state, `pod/${path.namespace}/${path.name}`) : undefined;
  const address = `${text(pod, 'status', 'podIP')}:${port}`;
  // The first key is that of a pod with its own network.
  const listener = state.listeners.get(`${text(pod, 'spec', 'nodeName')}/${address}`) ?? state.listeners.get(address);
  return listener?.maySpeakFirst === true;
}

async function pass(
  options: ForwardOptions,
  connection: Duplex,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const bytes = await takeBody(request).catch(() => null);
  if (bytes === undefined || bytes === null) {
    if (bytes === undefined)
      options.complain(`not simulated: a request of more than 3 MiB through port ${options.port}`);
    connection.destroy();
    return;
  }
  const { method = 'GET', url = '/' } = request;
  const asked = { method, path: url, headers: headersOf(request), ...(bytes.length > 0 && { body: textOf(bytes) }) };
  askPod(options, connection, asked, (answer) => {
    const { status, headers, body } = answer as AppResponse;
    const content = bytesOf(body);
    response.writeHead(status, {
      ...headers,
      ...(method !== 'HEAD' || body !== '' ? { 'Content-Length': content.length } : {}),
    });
    response.end(content);
  });
}

/** A failure ends the connection. @param request  undefined: only connects */
function askPod(
  { live, from, request: opened, sandbox, port, complain }: ForwardOptions,
  connection: Duplex,
  request: AppRequest | undefined,
  take: (answer: unknown) => void,
): void {
  const whole = { ...opened, body: { port, request, sandbox, isOpen: true } };
  const call = live.ask({ type: 'request', ...from, body: whole, timeoutMs: 0 }, (event) => {
    const answer = event.type === 'REPLY' ? event.body : undefined;
    if (answer?.status === 200) {
      take(answer.body);
      return;
    }
    complain(event.type === 'REPLY' && !event.ok ? event.error : messageOf(answer?.body));
    connection.destroy();
  });
  if (typeof call === 'string') connection.destroy();
}

/** Headers with the capitalization that simulated programs expect: `User-Agent`. */
function headersOf({ rawHeaders }: IncomingMessage): Record<string, string> {
  const headers: Record<string, string> = {};
  for (let i = 0; i + 1 < rawHeaders.length; i += 2) headers[rawHeaders[i] ?? ''] = rawHeaders[i + 1] ?? '';
  return headers;
}

function messageOf(body: unknown): string {
  if (typeof body === 'string') return body;
  return typeof body === 'object' && body !== null && 'message' in body ? String(body.message) : '';
}
