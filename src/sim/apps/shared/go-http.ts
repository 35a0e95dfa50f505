/** Behaviour of Go's packages net/http, log and flag, which many small servers share. */

import { readQuery } from '../../k8s/api/http.ts';
import type { CallId, Io, ListenOptions } from '../../kernel/io.ts';
import { type FlagTable, type ParsedFlags, parseFlags } from '../../lib/flags/flag-table.ts';
import { type AppRequest, type AppResponse, statusText } from '../../lib/network/http.ts';
import { percentDecoded } from '../../lib/network/percent-decode.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import { headerOf } from './http-text.ts';
import {
  end,
  httpRequestOf,
  type IncomingRequest,
  isProbe,
  print,
  replyAfter,
  type Server,
  type ServerRun,
} from './server.ts';

/** A request, with the parts that handlers need. */
export interface HttpCall {
  readonly call: CallId;
  readonly request: AppRequest;
  /** Decoded path without the query: `/status/404`. */
  readonly path: string;
  /** Parameters of the query and of a form in the body, which takes precedence. */
  readonly form: Readonly<Record<string, string>>;
  /** Client address: `10.244.1.7:43210`. */
  readonly remote: string;
  readonly port: number;
}

export interface HandlerResponse extends Partial<AppResponse> {
  readonly delayUs?: number;
}

/** Routes of `http.ServeMux`: `/` matches every path, one that ends in a slash everything below it. */
export type Routes<State extends object = object> = Readonly<
  Record<string, (run: ServerRun<State>, httpCall: HttpCall) => HandlerResponse | undefined>
>;

export function httpCallOf(
  request: AppRequest,
  { call, fromIp, port }: Pick<IncomingRequest, 'call' | 'fromIp' | 'port'>,
): HttpCall {
  const [, path = '/', query = ''] = /^([^?]*)\??(.*)$/s.exec(request.path) ?? [];
  const type = headerOf(request, 'Content-Type') ?? 'application/x-www-form-urlencoded';
  const isForm = request.method !== 'GET' && type.startsWith('application/x-www-form-urlencoded');
  const form = { ...readQuery(query), ...(isForm ? readQuery(request.body ?? '') : {}) };
  return { call, request, path: percentDecoded(path), form, remote: `${fromIp}:${clientPort(call)}`, port };
}

/** Source port of a client: different for each connection. */
export function clientPort(call: number): number {
  return 32_768 + (call % 28_232);
}

/** @returns the handler of the path itself, or of the longest matching prefix that ends in a slash */
export function routeFor<Handler>(routes: Readonly<Record<string, Handler>>, path: string): Handler | undefined {
  if (Object.hasOwn(routes, path)) return routes[path];
  for (let at = path.lastIndexOf('/'); at >= 0; at = at === 0 ? -1 : path.lastIndexOf('/', at - 1)) {
    const directory = path.slice(0, at + 1);
    if (Object.hasOwn(routes, directory)) return routes[directory];
  }
  return undefined;
}

/** Responds with the result of the matching handler. A handler that returns nothing responds itself. */
export function serveRoutes<State extends object>(
  run: ServerRun<State>,
  incoming: IncomingRequest,
  routes: Routes<State>,
): void {
  const request = httpRequestOf(run, incoming);
  if (request === undefined) return;
  const httpCall = httpCallOf(request, incoming);
  const handler = routeFor(routes, httpCall.path);
  const answer = handler === undefined ? httpError('404 page not found', 404) : handler(run, httpCall);
  if (answer !== undefined) replyAfter(run, incoming.call, responseOf(run.io, answer), answer.delayUs ?? 0);
}

/** Adds the default headers of net/http. */
export function responseOf(io: Io, { status = 200, headers, body = '' }: HandlerResponse): AppResponse {
  const type = body === '' ? {} : { 'Content-Type': detectContentType(body) };
  const date = `${formatDate(io.wallMs(), '%a, %d %b %Y %T')} GMT`;
  return { status, headers: { ...type, Date: date, ...headers }, body };
}

/** Guesses the content type like `http.DetectContentType`. */
function detectContentType(body: string): string {
  return /^\s*<(!DOCTYPE HTML|HTML|HEAD|SCRIPT|IFRAME|H1|DIV|TITLE|BODY|A|P|BR)[\s>]/i.test(body)
    ? 'text/html; charset=utf-8'
    : 'text/plain; charset=utf-8';
}

/** `http.Error` */
export function httpError(text: string, status: number): HandlerResponse {
  const headers = { 'Content-Type': 'text/plain; charset=utf-8', 'X-Content-Type-Options': 'nosniff' };
  return { status, headers, body: `${text}\n` };
}

export function json(value: unknown, status = 200): HandlerResponse {
  return { status, headers: { 'Content-Type': 'application/json' }, body: `${JSON.stringify(value)}\n` };
}

/** `http.Redirect` */
export function redirect({ request, path }: HttpCall, location: string, status = 302): HandlerResponse {
  const isAbsolute = /^[a-z][a-z0-9+.-]*:/i.test(location) || location.startsWith('/');
  const target = isAbsolute ? location : `${path.slice(0, path.lastIndexOf('/') + 1)}${location}`;
  if (request.method !== 'GET' && request.method !== 'HEAD') return { status, headers: { Location: target } };
  const headers = { 'Content-Type': 'text/html; charset=utf-8', Location: target };
  const shown = target
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&#34;');
  return { status, headers, body: `<a href="${shown}">${statusText(status)}</a>.\n\n` };
}

export function hostOf(request: AppRequest): string {
  return headerOf(request, 'Host') ?? '';
}

/** All headers but Host, in canonical form (`X-Forwarded-For`), sorted. */
export function headersOf({ headers = {} }: AppRequest): (readonly [string, string])[] {
  return Object.entries(headers)
    .map(([name, value]) => [canonical(name), value] as const)
    .filter(([name]) => name !== 'Host')
    .sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
}

function canonical(name: string): string {
  return name.toLowerCase().replace(/(^|-)[a-z]/g, (start) => start.toUpperCase());
}

/** Logs a line like the package log: `2026/01/01 09:00:00 Serving on port 9376.` */
export function goLog(run: ServerRun, text: string): void {
  print(run, `${formatDate(run.io.wallMs(), '%Y/%m/%d %T')} ${text}\n`, 'stderr');
}

/** `log.Fatal` */
export function goFatal(run: ServerRun, text: string): void {
  goLog(run, text);
  run.io.exit(1);
}

/** Logs a request, except probes of the kubelet. */
export function logRequest(run: ServerRun, { request }: HttpCall, text: string): void {
  if (!isProbe(request)) goLog(run, text);
}

/**
 * Parses arguments like the package flag: one or two dashes, values after `=` or a space.
 * @returns undefined after printing an error and exiting
 */
export function goFlags(run: ServerRun, table: FlagTable): ParsedFlags | undefined {
  const result = parseFlags(table, run.me.args, 'go');
  if (result.ok) return result.flags;
  end(run, 2, result.error);
  return undefined;
}

/** @returns false after exiting because the port is in use */
export function goListen(run: ServerRun, port: number, what = '', options: ListenOptions = {}): boolean {
  if (!(port >= 0 && port < 65_536)) {
    goFatal(run, `${what}listen tcp: address ${port}: invalid port`);
    return false;
  }
  if (run.io.listen(port, options)) return true;
  goFatal(run, `${what}listen tcp :${port}: bind: address already in use`);
  return false;
}

/** A stateless server defined by its routes. */
export function routedServer(start: Server['start'], routes: Routes): Server {
  return { init: () => ({}), start, onRequest: (run, incoming) => serveRoutes(run, incoming, routes) };
}

/** Writes a request like `http.Request.Write`. */
export function requestText(request: AppRequest): string {
  const others = headersOf(request).filter(([name]) => name !== 'User-Agent' && name !== 'Content-Length');
  const agent = headerOf(request, 'User-Agent') ?? 'Go-http-client/1.1';
  const length = request.body === undefined ? [] : [['Content-Length', String(request.body.length)] as const];
  const headers = [['Host', hostOf(request)], ['User-Agent', agent], ...length, ...others] as const;
  const lines = headers.map(([name, value]) => `${name}: ${value}\r\n`).join('');
  return `${request.method} ${request.path} HTTP/1.1\r\n${lines}\r\n${request.body ?? ''}`;
}
