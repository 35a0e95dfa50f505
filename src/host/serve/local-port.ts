/** A local port that forwards real HTTPS requests to one address of the simulated network. */
import { randomUUID } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { createSecureServer, type Http2ServerRequest } from 'node:http2';
import type { Server, Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { TLSSocket } from 'node:tls';
import { readBody } from '../../shell/laptop/network/http/body.ts';
import { parseRequest } from '../../shell/laptop/network/http/convert-request.ts';
import { PLAIN_FORM, wireOf } from '../../shell/laptop/network/http/reply.ts';
import type { HttpResponse } from '../../sim/k8s/api/http.ts';
import { BODY_LIMIT } from '../../sim/k8s/api/http.ts';
import { forbidden, internalError, methodNotAllowed, requestEntityTooLarge } from '../../sim/k8s/api/status.ts';
import type { ClientTls } from '../../sim/kernel/io.ts';
import { WHERE_TO_REPORT } from '../../sim/lib/project-address.ts';
import { answerCall, endWith } from './answer.ts';
import { HOST } from './host.ts';
import type { Identities } from './identity.ts';
import type { LiveWorld } from './live-world.ts';
import { HANDSHAKE_TIMEOUT_MS, refusePlainHttp } from './plain-http.ts';
import { refuse, serveUpgrade } from './streams/upgrade.ts';
import { takeBody } from './take-body.ts';

export type Request = IncomingMessage | Http2ServerRequest;

/** The common part of HTTP/1.1 and HTTP/2 responses. */
export interface Response {
  readonly headersSent: boolean;
  readonly writableLength: number;
  setHeader(name: string, value: string): unknown;
  writeHead(status: number, headers: Readonly<Record<string, string | string[]>>): unknown;
  flushHeaders?(): void;
  /** Must not be empty; see `endWith`. */
  write(content: Buffer): boolean;
  end(): unknown;
  end(content: Buffer): unknown;
  /** Aborts this response only; others on the same connection continue. */
  destroy(): unknown;
  on(event: 'close', listener: () => void): unknown;
}

export interface LocalPort {
  readonly port: number;
  /** Starts or stops listening, as the simulated server does. */
  setOpen(isOpen: boolean): void;
  /** Closes all connections. */
  closeConnections(): void;
  close(): void;
}

type ServerOptions = Omit<LocalPortOptions, 'port'>;

export interface LocalPortOptions {
  readonly live: LiveWorld;
  readonly identities: Identities;
  /** `192.168.56.11:6443` */
  readonly address: string;
  readonly port: number;
  readonly tls: { readonly certificate: string; readonly key: string; readonly ca: string };
  /** Adapts response bodies to real clients. */
  readonly translate?: ((body: unknown) => unknown) | undefined;
}

/** Names that no foreign web page can have. */
const HOST_NAMES = /^(127\.0\.0\.1|localhost)(:\d+)?$/i;
/** Allowed origins: pages served by this machine, such as those of `kubectl proxy`, and client libraries that send the server as origin. */
const OWN_ORIGINS = /^https?:\/\/(127\.0\.0\.1|localhost)(:\d+)?$/i;
const MAX_CONNECTIONS = 2_000;
/** @source go:net/http DefaultMaxHeaderBytes, which secure_serving.go keeps */
const MAX_HEADER_BYTES = 1 << 20;
/** Node refuses further requests on an HTTP/2 connection whose pending responses exceed this; Go has no such limit. */
const SESSION_MEGABYTES = 4_096;

/** @throws the error of listen(), when the port is in use or not permitted */
export function openLocalPort(options: LocalPortOptions): Promise<LocalPort> {
  return listenLocally(createLocalServer(options), options.port);
}

/** A server that does not listen yet. */
export function createLocalServer(options: ServerOptions): Server {
  const { tls } = options;
  const server = createSecureServer({
    allowHTTP1: true,
    key: tls.key,
    cert: tls.certificate,
    ca: tls.ca,
    requestCert: true,
    rejectUnauthorized: false,
    handshakeTimeout: HANDSHAKE_TIMEOUT_MS,
    maxSessionMemory: SESSION_MEGABYTES,
    settings: { maxConcurrentStreams: 1_000, initialWindowSize: 1 << 20, maxHeaderListSize: MAX_HEADER_BYTES },
  });
  // The HTTP/1.1 part of the server has no option for this.
  Object.assign(server, { maxHeaderSize: MAX_HEADER_BYTES });
  refusePlainHttp(server);
  server.on('sessionError', () => undefined);
  server.on('request', (request, response) => {
    serve(options, request, response).catch((error: unknown) => {
      if (response.headersSent) response.destroy();
      else answerPlainly(response, failed(error));
    });
  });
  server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    const wrong = foreignRequestError(request);
    const from = { host: 'laptop', address: options.address, tls: identityOf(options.identities, request) };
    if (wrong !== undefined) refuse(socket, wrong);
    else
      try {
        serveUpgrade({ live: options.live, from }, request, socket, head);
      } catch (error) {
        refuse(socket, failed(error));
      }
  });
  return server;
}

/** @throws the error of listen() */
export async function listenLocally(server: Server, wantedPort: number): Promise<LocalPort> {
  return localPortOf(server, await listen(server, wantedPort));
}

/** Keeps track of every connection to a server that has just started to listen. */
export function localPortOf(server: Server, port: number): LocalPort {
  server.maxConnections = MAX_CONNECTIONS;
  const sockets = new Set<Socket>();
  server.on('connection', (socket: Socket) => {
    socket.setNoDelay(true);
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket));
    socket.on('error', () => socket.destroy());
  });
  let isOpen = true;
  const closeConnections = () => {
    for (const socket of sockets) socket.destroy();
  };
  const shut = () => {
    server.close();
    closeConnections();
  };
  return {
    port,
    setOpen(wanted) {
      if (wanted === isOpen) return;
      isOpen = wanted;
      if (wanted) server.listen(port, HOST);
      else shut();
    },
    closeConnections,
    close: () => (isOpen ? shut() : undefined),
  };
}

/** Whether clients reach the API at this machine. */
export function isReached({ role }: { readonly role: string }): boolean {
  return role === 'balancer' || role === 'controlPlane';
}

function listen(server: Server, port: number): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, HOST, () => {
      server.off('error', reject);
      // If the port is in use when we listen again later, it stays closed.
      server.on('error', () => undefined);
      const address = server.address();
      resolve(typeof address === 'object' && address !== null ? address.port : port);
    });
  });
}

function answerPlainly(response: Response, answer: HttpResponse): void {
  const { status, headers, content } = wireOf(answer, PLAIN_FORM, true);
  response.writeHead(status, headers);
  endWith(response, content);
}

/** An exception in our code fails one request, not the whole server. */
function failed(error: unknown): HttpResponse {
  const what = error instanceof Error ? (error.stack ?? error.message) : String(error);
  return {
    status: 500,
    body: internalError(`this is a bug in k8s-descompuesto, please report it ${WHERE_TO_REPORT}: ${what}`),
  };
}

async function serve(options: ServerOptions, request: Request, response: Response): Promise<void> {
  response.setHeader('audit-id', auditIdOf(request));
  const answer = (refusal: HttpResponse) => answerPlainly(response, refusal);
  const wrong = foreignRequestError(request);
  if (wrong !== undefined) {
    answer(wrong);
    return;
  }
  const asked = parseRequest(request.method ?? '', request.url ?? '/', request.headers);
  if (asked === undefined) {
    answer({ status: 405, body: methodNotAllowed() });
    return;
  }
  const breakOff = () => ('stream' in request ? request.stream.session : request.socket)?.destroy();
  const address = { host: 'laptop', address: options.address, tls: identityOf(options.identities, request) };
  if (asked.request.method === 'GET') {
    answerCall(options.live, address, asked, response, breakOff, options.translate);
    return;
  }
  let bytes: Buffer | undefined;
  try {
    bytes = await takeBody(request);
  } catch {
    return;
  }
  const { method, path } = asked.request;
  const contentType = request.headers['content-type'] ?? '';
  const read =
    bytes === undefined
      ? { problem: requestEntityTooLarge(`limit is ${BODY_LIMIT}`) }
      : readBody(bytes, contentType, method, path);
  const whole = { ...asked.request, ...read, contentType: contentType.split(';')[0]?.trim() || 'application/json' };
  answerCall(options.live, address, { ...asked, request: whole }, response, breakOff, options.translate);
}

function auditIdOf({ headers }: Request): string {
  const given = headers['audit-id'];
  return typeof given === 'string' && /^[\w-]{1,64}$/.test(given) ? given : randomUUID();
}

const identitiesByConnection = new WeakMap<object, ClientTls>();

function identityOf(identities: Identities, request: Request): ClientTls {
  const connection =
    'stream' in request && request.stream.session !== undefined ? request.stream.session : request.socket;
  let tls = identitiesByConnection.get(connection);
  if (tls === undefined) {
    tls = identities.of(request.socket as TLSSocket);
    identitiesByConnection.set(connection, tls);
  }
  return tls;
}

/** Refuses requests from foreign web pages, and host names that were pointed at this port (DNS rebinding). */
function foreignRequestError(request: Request): HttpResponse | undefined {
  const host = ('authority' in request ? request.authority : request.headers.host) ?? '';
  const { origin } = request.headers;
  const isOwnName = HOST_NAMES.test(host);
  if (isOwnName && (origin === undefined || OWN_ORIGINS.test(origin))) return undefined;
  const why = isOwnName
    ? `this server answers no web pages of other machines (Origin ${JSON.stringify(origin)})`
    : `this server answers as 127.0.0.1 and localhost only, not as ${JSON.stringify(host)}`;
  const status = forbidden({ group: '', resource: '' }, '', why);
  return { status: 403, body: { ...status, message: `k8s-descompuesto: ${why}`, details: {} } };
}
