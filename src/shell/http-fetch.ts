/** One HTTP request from a machine, for curl and wget: name lookup, connection, response. */
import { joinHostPort } from '../sim/api/address.ts';
import type { AppResponse } from '../sim/api/http.ts';
import type { Answer } from '../sim/kubectl/connection.ts';
import { formatDate } from '../sim/runtime/tools/dates.ts';
import type { CommandIo } from './command.ts';
import { isGatewayPath } from './etcd-messages/json-gateway.ts';
import type { CallOptions } from './gateway.ts';
import { type ComponentCall, componentCall, UNKNOWN_VERB } from './http/component-http.ts';
import { etcdGatewayCall } from './http/etcd-http.ts';
import { NOT_HTTPS } from './http/reply.ts';
import { absentDownload, knownUrl } from './known-urls.ts';
import { type ListenerResult, listenerAt } from './listener.ts';
import { addressesFor } from './resolver.ts';

export interface Url {
  readonly scheme: string;
  readonly host: string;
  readonly port: number;
  /** Including the query. */
  readonly path: string;
}

export interface FetchOptions {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
  readonly insecure?: boolean;
  readonly ca?: string | undefined;
  readonly certificate?: string | undefined;
  readonly key?: string | undefined;
  /** Timeout in milliseconds; 0 for none. */
  readonly maxTimeMs?: number;
  readonly connectTimeoutMs?: number;
  /** IP address to use instead of resolving the host name. */
  readonly address?: string | undefined;
  /** Called with each part of a streamed response; if absent, the parts are collected in the body. */
  readonly onPiece?: ((text: string) => void) | undefined;
}

export interface HttpAnswer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | readonly string[]>>;
  readonly body: string;
}

export type FetchResult =
  | { readonly ok: true; readonly answer: HttpAnswer; readonly ip: string; readonly tookMs: number }
  | {
      readonly ok: false;
      /** `giveUp`: the kernel's TCP connect timeout. */
      readonly failure: 'resolve' | 'refused' | 'unreachable' | 'timeout' | 'giveUp' | 'reset' | 'tls';
      readonly error: string;
      /** What is not simulated, if that is why the name does not resolve. */
      readonly absent?: string | undefined;
      readonly connected: boolean;
      readonly ip: string;
      readonly tookMs: number;
    };

/** TCP connect timeout of Linux. */
export const TCP_CONNECT_TIMEOUT_MS = 130_000;
const ANSWER_LIMIT_MS = 300_000;
/** Address of the Internet's servers, from a range for documentation. */
const PUBLISHER = '203.0.113.10';
/** Programs that serve an API over HTTPS, or forward to one. */
const ETCD_METRICS_PORT = 2381;
const COMPONENTS = /^(kube-|kubelet|kubectl proxy|etcd|haproxy|metrics-server)/;
/** HTTP ports of Kubernetes components. */
const COMPONENT_PORTS = [2379, ETCD_METRICS_PORT, 6443, 10_248, 10_249, 10_250, 10_256, 10_257, 10_259];

export function parseUrl(text: string): Url | undefined {
  const match = /^(?:(\w+):\/\/)?(?:[^/@]*@)?(\[[^\]]*\]|[^/:?#]+)(?::(\d+))?([/?][^#]*)?/.exec(text);
  if (match === null) return undefined;
  const scheme = (match[1] ?? 'http').toLowerCase();
  const port = Number(match[3] ?? (scheme === 'https' ? 443 : 80));
  const path = match[4] ?? '/';
  if (port > 65_535) return undefined;
  return {
    scheme,
    host: (match[2] ?? '').replace(/^\[(.*)\]$/, '$1'),
    port,
    path: path.startsWith('/') ? path : `/${path}`,
  };
}

export async function fetchUrl(io: CommandIo, url: Url, options: FetchOptions): Promise<FetchResult> {
  const whole = `${url.scheme}://${url.host}${url.path}`;
  const published = options.method === 'GET' ? knownUrl(whole) : undefined;
  if (published !== undefined)
    return { ok: true, answer: appAnswer({ status: 200, body: published }), ip: PUBLISHER, tookMs: 0 };
  const began = io.gateway.world.now;
  const addresses = options.address === undefined ? await addressesFor(io, url.host) : [options.address];
  let result: FetchResult = {
    ok: false,
    failure: 'resolve',
    error: '',
    absent: absentDownload(whole),
    connected: false,
    ip: '',
    tookMs: Math.round((io.gateway.world.now - began) / 1_000),
  };
  // If nobody accepts the connection, clients try the next address of the name.
  for (const ip of addresses) {
    result = await fetchFrom(io, url, options, ip, began);
    if (result.ok || (result.failure !== 'refused' && result.failure !== 'unreachable')) break;
  }
  return result;
}

async function fetchFrom(
  io: CommandIo,
  url: Url,
  options: FetchOptions,
  ip: string,
  began: number,
): Promise<FetchResult> {
  const { gateway } = io;
  const tookMs = () => Math.round((gateway.world.now - began) / 1_000);
  const failed = (
    failure: Exclude<FetchResult, { ok: true }>['failure'],
    error: string,
    ip: string,
    connected = false,
  ): FetchResult => ({
    ok: false,
    failure,
    error,
    connected,
    ip,
    tookMs: tookMs(),
  });
  const connectTimeoutMs = options.connectTimeoutMs || TCP_CONNECT_TIMEOUT_MS;
  const found = listenerAt(io.gateway, io.host, ip, url.port);
  if (url.scheme === 'http' && wantsHttps(found))
    return { ok: true, answer: { status: 400, headers: {}, body: NOT_HTTPS }, ip, tookMs: tookMs() };
  const component = isComponent(io, url, found) ? componentOf(url, options, found) : undefined;
  // Streamed responses may never end.
  const timeoutMs = options.maxTimeMs || (component?.streams ? 0 : Math.max(connectTimeoutMs, ANSWER_LIMIT_MS));
  const tls =
    url.scheme === 'https'
      ? {
          ca: options.ca,
          certificate: options.certificate,
          key: options.key,
          insecureSkipVerify: options.insecure,
          trustsCommonName: true,
          serverName: url.host,
        }
      : undefined;
  const target = {
    host: io.host,
    tls,
    // Nothing answers dropped packets, so the connect timeout applies, not the response timeout.
    timeoutMs: found.outcome === 'dropped' ? Math.min(timeoutMs || connectTimeoutMs, connectTimeoutMs) : timeoutMs,
    signal: io.signal,
  };
  const { end, pieces } = await exchange(io, joinHostPort(ip, url.port), target, url, options, component);
  if (end.ok) {
    const answer = component === undefined ? appAnswer(end.body) : componentAnswer(io, component, end.body, pieces);
    return { ok: true, answer, ip, tookMs: tookMs() };
  }
  const { error } = end;
  if (error.includes('connection refused')) return failed('refused', error, ip);
  if (/no route|unreachable/.test(error)) return failed('unreachable', error, ip);
  if (/i\/o timeout|handshake timeout/.test(error))
    return failed(
      (options.maxTimeMs ?? 0) > 0 || (options.connectTimeoutMs ?? 0) > 0 ? 'timeout' : 'giveUp',
      error,
      ip,
    );
  if (error.includes('deadline exceeded')) return failed('timeout', error, ip, true);
  if (/tls:|x509:/.test(error)) return failed('tls', error, ip, true);
  return failed('reset', error, ip, true);
}

/** Whether it is a Kubernetes component that speaks only TLS on this port. */
function wantsHttps(found: ListenerResult): boolean {
  const listener = found.outcome === 'delivered' ? found.listener : undefined;
  return listener?.tls !== undefined && listener.process.program.startsWith('kube');
}

/** Whether the server is a Kubernetes component, not an application in a pod. */
function isComponent({ gateway, host }: CommandIo, { scheme, port }: Url, found: ListenerResult): boolean {
  const program = found.outcome === 'delivered' ? found.listener?.process.program : undefined;
  if (scheme === 'https') return program === undefined || COMPONENTS.test(program);
  if (COMPONENT_PORTS.includes(port)) return true;
  return gateway.world.kernel.state.listeners.get(`${host}@127.0.0.1:${port}`)?.process.program === 'kubectl proxy';
}

function componentOf(url: Url, { method, headers, body }: FetchOptions, found: ListenerResult): ComponentCall {
  const small = Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]));
  const isEtcd = found.outcome === 'delivered' && found.listener?.process.program.startsWith('etcd') === true;
  const isGateway = isEtcd && url.port !== ETCD_METRICS_PORT && isGatewayPath(url.path);
  return (isGateway ? etcdGatewayCall : componentCall)(method, url.path, small, body);
}

/** Sends the request and reads the response to its end. */
async function exchange(
  { gateway }: CommandIo,
  address: string,
  target: CallOptions,
  url: Url,
  { method, headers, body, onPiece }: FetchOptions,
  component: ComponentCall | undefined,
): Promise<{ readonly end: Answer; readonly pieces: string }> {
  if (component !== undefined && component.request === undefined)
    return { end: { ok: true, body: UNKNOWN_VERB }, pieces: '' };
  const asked = component?.request ?? { method, path: url.path, headers: { Host: url.host, ...headers }, body };
  let pieces = '';
  for await (const piece of gateway.stream(address, asked, target)) {
    if ('end' in piece) return { end: piece.end, pieces };
    const text = component === undefined ? String(piece.item) : component.pieceOf(piece.item);
    if (onPiece === undefined) pieces += text;
    else onPiece(text);
  }
  return { end: { ok: false, error: 'interrupted' }, pieces };
}

function componentAnswer(io: CommandIo, component: ComponentCall, body: unknown, pieces: string): HttpAnswer {
  const answer = component.answerOf(body);
  const date = `${formatDate(io.gateway.now(io.host), '%a, %d %b %Y %H:%M:%S')} GMT`;
  return { ...answer, headers: { ...answer.headers, date }, body: pieces + answer.body };
}

function appAnswer(body: unknown): HttpAnswer {
  if (typeof body !== 'object' || body === null || !('status' in body)) return { status: 400, headers: {}, body: '' };
  const { status, headers: given = {}, body: text = '' } = body as AppResponse;
  const headers = {
    ...(given['Content-Type'] === undefined ? { 'Content-Type': 'text/plain; charset=utf-8' } : {}),
    ...given,
    'Content-Length': String(Buffer.byteLength(text)),
  };
  return { status, headers, body: text };
}

/** Value of a response header; names are case-insensitive. */
export function headerOf({ headers }: HttpAnswer, name: string): string | undefined {
  const found = Object.entries(headers).find(([key]) => key.toLowerCase() === name.toLowerCase())?.[1];
  return typeof found === 'string' ? found : found?.join(', ');
}

const REASONS: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  202: 'Accepted',
  204: 'No Content',
  301: 'Moved Permanently',
  302: 'Found',
  304: 'Not Modified',
  307: 'Temporary Redirect',
  308: 'Permanent Redirect',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  409: 'Conflict',
  413: 'Request Entity Too Large',
  422: 'Unprocessable Entity',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
};

export function reasonOf(status: number): string {
  return REASONS[status] ?? '';
}
