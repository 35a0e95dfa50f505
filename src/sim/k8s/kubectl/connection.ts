/** kubectl's connection to an API server over the simulated network: encodes requests and decodes replies. */

import type { Address, ClientTls } from '../../kernel/io.ts';
import type { JsonObject } from '../../lib/is-record.ts';
import { goClientError } from '../../lib/network/tls-errors.ts';
import { readQuery, type HttpRequest as WireRequest, type HttpResponse as WireResponse } from '../api/http.ts';
import { wantedUser } from '../api/protocols/wanted-user.ts';
import type {
  ApiConnection,
  ConnectionFailure,
  ConnectionTarget,
  ExecRequest,
  ExecResult,
  HttpRequest,
  HttpResponse,
  WatchEvent,
} from './client.ts';
import { follow, type Stream } from './task.ts';

export type CallResult = { readonly ok: true; readonly body: unknown } | { readonly ok: false; readonly error: string };

export type ReplyChunk = { readonly item: unknown } | { readonly end: CallResult };

export interface CallOptions {
  readonly tls: ClientTls | undefined;
  readonly timeoutMs: number;
  readonly handshakeMs: number;
  /** What is typed goes to the server while the call is open. */
  readonly takesKeys?: true;
}

/** Provided by the caller: a clock and a way to send requests. */
export interface Caller extends Pick<ApiConnection, 'now' | 'sleep'> {
  /** Yields the pieces of a reply as they arrive. */
  call(address: Address, body: WireRequest, options: CallOptions): Stream<ReplyChunk>;
  /** Whether calls can take what is typed at a terminal. */
  readonly hasTerminal?: boolean;
}

/** Longer than the API server's own limit of one minute. A real connection that is silent for longer fails its health check. */
const REQUEST_TIMEOUT_MS = 75_000;
/** @source net/http, DefaultTransport */
const HANDSHAKE_MS = 10_000;
const MAX_REDIRECTS = 10;
/** Error of a request that Ctrl-C interrupted. */
const INTERRUPTED = 'interrupted';

export function connectionTo(target: ConnectionTarget, caller: Caller, userAgent: string): ApiConnection {
  const address = addressOf(target.server);
  const tls = tlsOf(target);
  const call = (body: WireRequest, timeoutMs: number, takesKeys = false) =>
    caller.call(address, body, { tls, timeoutMs, handshakeMs: HANDSHAKE_MS, ...(takesKeys && { takesKeys }) });
  const send = (request: HttpRequest, timeoutMs: number) => call(toWire(request, target.token, userAgent), timeoutMs);

  return {
    server: target.server,
    *request(first) {
      let request = first;
      for (let count = 0; count < MAX_REDIRECTS; count++) {
        const pieces = send(request, request.timeoutMs ?? REQUEST_TIMEOUT_MS);
        const end = yield* follow(pieces, (piece) => ('end' in piece ? piece.end : undefined));
        if (end === undefined) return { error: 'EOF' };
        const next = redirected(request, end);
        if (next === undefined) return responseOf(end, request.timeoutMs);
        request = next;
      }
      return { error: `stopped after ${MAX_REDIRECTS} redirects` };
    },
    watch: (request) => eachOf(send(request, 0), watchEvents),
    stream(request) {
      const isEndless = request.query?.['follow'] === 'true';
      let began = false;
      return eachOf<string | HttpResponse | ConnectionFailure>(
        send(request, isEndless ? 0 : REQUEST_TIMEOUT_MS),
        (piece) => {
          if ('item' in piece) {
            began = true;
            return [String(piece.item)];
          }
          const end = responseOf(piece.end);
          if ('error' in end) return end.error === INTERRUPTED ? [] : [end];
          if (end.status >= 400) return [end];
          const rest = typeof end.body === 'string' ? end.body : '';
          return rest !== '' || !began ? [rest] : [];
        },
      );
    },
    *exec(request) {
      const isOpen = request.tty && caller.hasTerminal === true;
      const pieces = call(execRequest(request, target.token, userAgent, isOpen), 0, isOpen);
      const end = yield* follow(pieces, (piece) => {
        if ('end' in piece) return responseOf(piece.end);
        printExec(piece.item, request);
        return undefined;
      });
      return end === undefined ? { error: 'EOF' } : execEnd(end, request);
    },
    now: () => caller.now(),
    sleep: (ms) => caller.sleep(ms),
  };
}

function watchEvents(piece: ReplyChunk): readonly (WatchEvent | ConnectionFailure)[] {
  if ('item' in piece) return Array.isArray(piece.item) ? piece.item : [piece.item as WatchEvent];
  const end = responseOf(piece.end);
  if ('error' in end) return end.error === INTERRUPTED ? [] : [end];
  return end.status >= 400 ? [{ type: 'ERROR', object: end.body as JsonObject }] : [];
}

/** Flattens a stream: yields the parts of each piece one by one. */
function eachOf<T>(pieces: Stream<ReplyChunk>, partsOf: (piece: ReplyChunk) => readonly T[]): Stream<T> {
  let parts: readonly T[] = [];
  let at = 0;
  return {
    *next() {
      while (at >= parts.length) {
        const piece = yield* pieces.next();
        if (piece === undefined) return undefined;
        parts = partsOf(piece);
        at = 0;
      }
      return parts[at++];
    },
    close: () => pieces.close(),
  };
}

/** `https://192.168.56.11:6443/prefix` → `192.168.56.11:6443`. */
export function addressOf(server: string): string {
  const match = /^(https?):\/\/([^/]+)/.exec(server);
  const authority = match?.[2] ?? server;
  return /:\d+$/.test(authority) ? authority : `${authority}:${match?.[1] === 'http' ? 80 : 443}`;
}

export function tlsOf(target: ConnectionTarget): ClientTls | undefined {
  if (!target.server.startsWith('https://')) return undefined;
  return {
    ca: target.certificateAuthority,
    certificate: target.clientCertificate,
    key: target.clientKey,
    insecureSkipVerify: target.insecureSkipTlsVerify,
    serverName: target.tlsServerName,
    isStrict: true,
  };
}

export function toWire(request: HttpRequest, token: string | undefined, userAgent: string): WireRequest {
  const { method, path, query, body, contentType, accept, headers } = request;
  const impersonate = wantedUser(
    Object.fromEntries(Object.entries(headers ?? {}).map(([name, value]) => [name.toLowerCase(), value])),
  );
  const isDiscovery = headers?.['Accept']?.includes('apidiscovery.k8s.io') === true;
  return {
    method,
    path,
    query,
    body,
    contentType,
    accept: isDiscovery ? 'discovery' : accept === 'table' ? 'table' : 'json',
    token,
    userAgent,
    ...(impersonate !== undefined && { impersonate }),
  };
}

/** @param isOpen  standard input stays open, as on a terminal */
export function execRequest(
  { path, container, command, stdin, tty, headers }: ExecRequest,
  token: string | undefined,
  userAgent: string,
  isOpen: boolean,
): WireRequest {
  return {
    ...toWire({ method: 'POST', path, ...(headers === undefined ? {} : { headers }) }, token, userAgent),
    query: {
      ...(container === undefined ? {} : { container }),
      stdin: String(isOpen || stdin !== undefined),
      stdout: 'true',
      stderr: 'true',
      tty: String(tty),
    },
    body: { container, command, tty, ...(isOpen ? { keepsStdin: true } : { stdin }) },
  };
}

/** The GET that a redirect within the same server asks for; the proxy subresource sends those. */
function redirected(request: HttpRequest, answer: CallResult): HttpRequest | undefined {
  if (!answer.ok || request.method !== 'GET') return undefined;
  const { status, headers } = answer.body as WireResponse;
  const [path = '', query = ''] = (headers?.['location'] ?? '').split('?');
  return status > 300 && status < 309 && path.startsWith('/')
    ? { ...request, path, query: readQuery(query) }
    : undefined;
}

export function responseOf(answer: CallResult, timeoutMs?: number): HttpResponse | ConnectionFailure {
  if (!answer.ok) {
    if (answer.error !== 'context deadline exceeded') return { error: goClientError(answer.error) };
    return {
      error:
        timeoutMs === undefined
          ? 'http2: client connection lost'
          : 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)',
    };
  }
  const { status, body, warnings } = answer.body as WireResponse;
  return { status, body, warnings: warnings ?? [] };
}

function printExec(item: unknown, request: ExecRequest): void {
  if (typeof item === 'string') request.stdout(item);
  if (typeof item !== 'object' || item === null) return;
  if ('stdout' in item && typeof item.stdout === 'string') request.stdout(item.stdout);
  if ('stderr' in item && typeof item.stderr === 'string') request.stderr(item.stderr);
}

export function execEnd(end: HttpResponse | ConnectionFailure, request: ExecRequest): ExecResult {
  if ('error' in end) return end;
  const { body } = end;
  if (typeof body === 'object' && body !== null) {
    if (end.status < 400) printExec(body, request);
    if ('exitCode' in body && typeof body.exitCode === 'number') return { exitCode: body.exitCode };
    const status = body as JsonObject;
    if (status['reason'] === 'NonZeroExitCode') return { exitCode: exitCodeOf(status) };
    if (end.status >= 400 || status['status'] === 'Failure') return { status };
  } else if (end.status >= 400)
    return { status: { reason: 'InternalError', message: `unable to upgrade connection: ${String(body)}` } };
  return { exitCode: 0 };
}

function exitCodeOf(status: JsonObject): number {
  const { details } = status;
  const causes = typeof details === 'object' && details !== null && 'causes' in details ? details.causes : undefined;
  const list: readonly { reason?: unknown; message?: unknown }[] = Array.isArray(causes) ? causes : [];
  return Number(list.find(({ reason }) => reason === 'ExitCode')?.message ?? 1);
}
