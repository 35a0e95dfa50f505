/**
 * httpbin, which responds with the request it received, and its successor written in Go, which returns arrays where the original returns strings.
 * @source github.com/postmanlabs/httpbin, github.com/mccutchen/go-httpbin
 */

import { readQuery } from '../../k8s/api/http.ts';
import { decodeBase64 } from '../../lib/base64.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import { SECOND } from '../../lib/units.ts';
import {
  type HandlerResponse,
  type HttpCall,
  headersOf,
  hostOf,
  httpCallOf,
  httpError,
  responseOf,
} from '../shared/go-http.ts';
import { headerOf } from '../shared/http-text.ts';
import { end, httpRequestOf, isProbe, print, replyAfter, type Server, type ServerRun } from '../shared/server.ts';

interface Flavour {
  readonly isGo: boolean;
}

interface HttpbinCall extends HttpCall, Flavour {
  readonly io: ServerRun['io'];
  readonly fromIp: string;
  readonly hostname: string;
}

/** Receives the last parts of the path as parameters. */
type Handler = (bin: HttpbinCall, ...parameters: string[]) => HandlerResponse;

const ANY = 'GET POST PUT PATCH DELETE';

const ROUTES: readonly (readonly [methods: string, path: RegExp, handler: Handler])[] = [
  ['GET', /^\/get$/, (bin) => jsonResponse(bin, { ...describeRequest(bin), ...(bin.isGo && { method: bin.request.method }) })],
  ['POST', /^\/post$/, withBody],
  ['PUT', /^\/put$/, withBody],
  ['PATCH', /^\/patch$/, withBody],
  ['DELETE', /^\/delete$/, withBody],
  [ANY, /^\/anything(?:\/.*)?$/, (bin) => jsonResponse(bin, { ...body(bin), method: bin.request.method })],
  ['GET', /^\/headers$/, (bin) => jsonResponse(bin, { headers: headers(bin) })],
  ['GET', /^\/ip$/, (bin) => jsonResponse(bin, { origin: origin(bin) })],
  ['GET', /^\/user-agent$/, (bin) => jsonResponse(bin, { 'user-agent': headerOf(bin.request, 'User-Agent') ?? '' })],
  ['GET', /^\/uuid$/, (bin) => jsonResponse(bin, { uuid: uuid(bin) })],
  ['GET', /^\/hostname$/, (bin) => (bin.isGo ? jsonResponse(bin, { hostname: bin.hostname }) : NOT_FOUND)],
  [ANY, /^\/status\/([^/]+)$/, status],
  [ANY, /^\/delay\/([\d.]+)s?$/, (bin, seconds = '0') => ({ ...withBody(bin), delayUs: Math.min(Number(seconds), 10) * SECOND })],
  ['GET', /^\/(?:relative-)?redirect\/([1-9]\d*)$/, (bin, times) => redirectTo(bin, nextRedirect('relative-redirect', times))],
  ['GET', /^\/absolute-redirect\/([1-9]\d*)$/, (bin, times) => redirectTo(bin, `http://${hostOf(bin.request)}${nextRedirect('absolute-redirect', times)}`)],
  [ANY, /^\/redirect-to$/, (bin) => redirectTo(bin, bin.form['url'] ?? '', Number(bin.form['status_code'] ?? 302))],
  ['GET POST', /^\/response-headers$/, (bin) => ({ ...jsonResponse(bin, bin.form), headers: { 'Content-Type': 'application/json', ...bin.form } })],
  ['GET', /^\/cookies$/, (bin) => jsonResponse(bin, { cookies: cookies(bin) })],
  ['GET', /^\/cookies\/set$/, (bin) => ({ ...redirectTo(bin, '/cookies'), headers: { Location: '/cookies', 'Set-Cookie': setCookie(bin.form) } })],
  ['GET', /^\/cookies\/set\/([^/]+)\/([^/]+)$/, (bin, name = '', value = '') => ({ ...redirectTo(bin, '/cookies'), headers: { Location: '/cookies', 'Set-Cookie': setCookie({ [name]: value }) } })],
  ['GET', /^\/basic-auth\/([^/]+)\/([^/]+)$/, (bin, user, password) => basicAuth(bin, 401, user, password)],
  ['GET', /^\/hidden-basic-auth\/([^/]+)\/([^/]+)$/, (bin, user, password) => basicAuth(bin, 404, user, password)],
  ['GET', /^\/bearer$/, bearer],
  ['GET', /^\/base64\/([^/]+)$/, (_bin, text = '') => ({ body: decodeBase64(text.replaceAll('-', '+').replaceAll('_', '/')) ?? 'Incorrect Base64 data' })],
  ['GET', /^\/robots\.txt$/, () => ({ headers: { 'Content-Type': 'text/plain' }, body: 'User-agent: *\nDisallow: /deny\n' })],
]; // biome-ignore format: a table of routes reads best with a line each

/** Paths that are not simulated: images, compression and streaming. */
const NOT_SIMULATED =
  /^\/($|(brotli|bytes|cache|deflate|deny|digest-auth|drip|encoding|etag|forms|gzip|html|image|json|links|range|sse|stream|stream-bytes|unstable|xml)\b)/;

const NOT_FOUND: HandlerResponse = httpError('404 page not found', 404);

/** The original in Python, or the successor in Go. */
function httpbinServer({ isGo }: Flavour): Server {
  return {
    init: () => ({}),
    start(run) {
      const port = portOf(run, isGo);
      const isIpv4Only = !isGo && !run.me.args.some((word) => word.includes('[::]'));
      if (!(port > 0 && port < 65_536 && run.io.listen(port, { isIpv4Only })))
        end(run, 1, `[ERROR] Connection in use: ('0.0.0.0', ${port})`);
      else if (isGo)
        run.io.log(
          JSON.stringify({
            time: `${formatDate(run.io.wallMs(), '%FT%T')}Z`,
            level: 'INFO',
            msg: `go-httpbin listening on http://0.0.0.0:${port}`,
          }),
        );
      else {
        const when = formatDate(run.io.wallMs(), '%F %T +0000');
        print(
          run,
          `[${when}] [1] [INFO] Starting gunicorn 19.9.0\n[${when}] [1] [INFO] Listening at: http://0.0.0.0:${port} (1)\n`,
        );
      }
    },
    onRequest(run, incoming) {
      const request = httpRequestOf(run, incoming);
      if (request === undefined) return;
      const { io } = run;
      const bin: HttpbinCall = {
        ...httpCallOf(request, incoming),
        isGo,
        io,
        fromIp: incoming.fromIp,
        hostname: io.hostname,
      };
      const answer = route(bin);
      const cors = {
        'Access-Control-Allow-Origin': headerOf(request, 'Origin') ?? '*',
        'Access-Control-Allow-Credentials': 'true',
      };
      if (isGo && !isProbe(request))
        io.log(
          JSON.stringify({
            time: `${formatDate(io.wallMs(), '%FT%T')}Z`,
            level: 'INFO',
            msg: `${answer.status ?? 200} ${request.method} ${request.path}`,
          }),
        );
      replyAfter(
        run,
        incoming.call,
        responseOf(io, { ...answer, headers: { ...answer.headers, ...cors } }),
        answer.delayUs ?? 0,
      );
    },
    stop: ({ io }) => io.exit(0),
  };
}

/** The original takes `-b 0.0.0.0:80`, the successor `-port 80` or a variable. */
function portOf({ me }: ServerRun, isGo: boolean): number {
  const given = /(?:^| )--?(?:b|bind|port)[ =](?:\S*:)?(\d+)/.exec(me.args.join(' '))?.[1];
  return Number(given ?? (isGo ? (me.env['PORT'] ?? 8080) : 80));
}

function route(bin: HttpbinCall): HandlerResponse {
  const { path, request } = bin;
  const there = ROUTES.filter(([, pattern]) => pattern.test(path));
  const found = there.find(([methods]) =>
    methods.split(' ').includes(request.method === 'HEAD' ? 'GET' : request.method),
  );
  if (found !== undefined) return found[2](bin, ...(found[1].exec(path)?.slice(1) ?? []));
  if (there.length > 0) return httpError('Method Not Allowed', 405);
  return NOT_SIMULATED.test(path) ? httpError(`not simulated: httpbin ${path}`, 501) : NOT_FOUND;
}

function jsonResponse({ isGo }: Flavour, value: object): HandlerResponse {
  const type = isGo ? 'application/json; charset=utf-8' : 'application/json';
  const sorted = isGo ? value : Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
  return { headers: { 'Content-Type': type }, body: `${JSON.stringify(sorted, null, 2)}\n` };
}

/** The original returns a single value as a string, the successor always as an array. */
function groupValues({ isGo }: Flavour, pairs: Iterable<readonly [string, string]>): Readonly<Record<string, unknown>> {
  return Object.fromEntries(Array.from(pairs, ([name, value]) => [name, isGo ? [value] : value]));
}

function headers(bin: HttpbinCall) {
  const all = [...headersOf(bin.request), ['Host', hostOf(bin.request)] as const];
  return groupValues(bin, all.sort(([a], [b]) => (a < b ? -1 : 1))); // biome-ignore format: one expression
}

function origin({ request, fromIp }: HttpbinCall): string {
  return headerOf(request, 'X-Forwarded-For') ?? fromIp;
}

function describeRequest(bin: HttpbinCall) {
  const { request } = bin;
  const scheme = headerOf(request, 'X-Forwarded-Proto') ?? 'http';
  return {
    args: groupValues(bin, Object.entries(readQuery(request.path.split('?')[1] ?? ''))),
    headers: headers(bin),
    origin: origin(bin),
    url: `${scheme}://${hostOf(request)}${request.path}`,
  };
}

function body(bin: HttpbinCall) {
  const { request } = bin;
  const text = request.body ?? '';
  const type = headerOf(request, 'Content-Type') ?? (text === '' ? '' : 'application/x-www-form-urlencoded');
  const isForm = type.startsWith('application/x-www-form-urlencoded');
  const form = isForm ? groupValues(bin, Object.entries(readQuery(text))) : {};
  return { ...describeRequest(bin), data: isForm ? '' : text, files: {}, form, json: isForm ? null : jsonIn(text) };
}

function withBody(bin: HttpbinCall): HandlerResponse {
  return jsonResponse(bin, { ...body(bin), ...(bin.isGo && { method: bin.request.method }) });
}

function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

/** Returns one of several status codes, chosen by weight: `200:3,500`. */
function status(bin: HttpbinCall, codes = ''): HandlerResponse {
  const choices = codes.split(',').map((choice) => choice.split(':').map(Number));
  if (choices.some(([code = 0, weight = 1]) => !Number.isInteger(code) || code < 100 || code > 599 || !(weight >= 0)))
    return { status: 400, body: 'Invalid status code' };
  const upTo = choices.map((_, at) => choices.slice(0, at + 1).reduce((sum, [, weight = 1]) => sum + weight, 0));
  const drawn = bin.io.random() * (upTo.at(-1) ?? 0);
  const [code = 200] = choices[upTo.findIndex((end) => drawn < end)] ?? [];
  const isRedirect = [301, 302, 303, 305, 307].includes(code);
  const more = isRedirect
    ? { Location: '/redirect/1' }
    : code === 401
      ? { 'WWW-Authenticate': 'Basic realm="Fake Realm"' }
      : {};
  return { status: code, headers: { 'Content-Type': 'text/html; charset=utf-8', ...more } };
}

function nextRedirect(kind: string, times = '1'): string {
  return Number(times) === 1 ? '/get' : `/${kind}/${Number(times) - 1}`;
}

function redirectTo(_bin: HttpbinCall, location: string, status = 302): HandlerResponse {
  return { status: status >= 300 && status < 400 ? status : 302, headers: { Location: location } };
}

function cookies({ request }: HttpbinCall): Readonly<Record<string, string>> {
  const pairs = (headerOf(request, 'Cookie') ?? '').split(/; */).filter((pair) => pair.includes('='));
  return Object.fromEntries(pairs.map((pair) => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)]));
}

function setCookie(values: Readonly<Record<string, string>>): string {
  return Object.entries(values).map(([name, value]) => `${name}=${value}; Path=/`).join(', '); // biome-ignore format: one expression
}

function basicAuth(bin: HttpbinCall, refusal: number, user = '', password = ''): HandlerResponse {
  const given = decodeBase64(/^Basic (.+)$/.exec(headerOf(bin.request, 'Authorization') ?? '')?.[1] ?? '');
  if (given === `${user}:${password}`)
    return jsonResponse(bin, { authenticated: true, user, ...(bin.isGo && { authorized: true }) });
  return { status: refusal, headers: refusal === 401 ? { 'WWW-Authenticate': 'Basic realm="Fake Realm"' } : {} };
}

function bearer(bin: HttpbinCall): HandlerResponse {
  const token = /^Bearer (.*)$/.exec(headerOf(bin.request, 'Authorization') ?? '')?.[1];
  if (token === undefined) return { status: 401, headers: { 'WWW-Authenticate': 'Bearer' } };
  return jsonResponse(bin, { authenticated: true, token });
}

/** A random UUID (version 4). */
function uuid({ io }: HttpbinCall): string {
  return 'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, (letter) => {
    const digit = Math.floor(io.random() * 16);
    return (letter === 'x' ? digit : (digit & 3) | 8).toString(16);
  });
}

export const httpbin = httpbinServer({ isGo: false });
export const goHttpbin = httpbinServer({ isGo: true });
