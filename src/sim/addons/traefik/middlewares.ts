/** Middlewares: what happens to a request before its Service gets it, and to the response. @source pkg/middlewares */

import type { StringMap } from '../../k8s/api/types.ts';
import { contains, parseCidr, parseIp } from '../../lib/address.ts';
import { OTHER_HASHES, userOf } from '../../lib/apache-password.ts';
import { type AppRequest, type AppResponse, statusText } from '../../lib/network/http.ts';
import { goRegex } from '../../lib/regex/go-regex.ts';
import type { Us } from '../../lib/units.ts';
import { lowerCaseHeaders } from '../shared/http.ts';
import { namePattern, refusal } from '../shared/unsimulated.ts';
import { changed, requestWithHeaders, responseWithHeaders } from './headers.ts';
import { listOf, type Settings, textOf } from './settings.ts';
import { firstRefused, unsimulatedFields } from './unsimulated.ts';

export interface Middleware {
  /** `default-strip@kubernetescrd` */
  readonly name: string;
  /** Key in the spec of the Middleware: `stripPrefix`. */
  readonly type: string;
  readonly settings: Settings;
  /** Lines of `basicAuth`: `user:hash`. */
  readonly users?: readonly string[];
  /** In an HTTPRoute: the index of the filter that names it. */
  readonly position?: number;
}

/** Requests that a client may still send. */
export interface Bucket {
  tokens: number;
  at: Us;
}

export interface MiddlewareContext {
  readonly isTls: boolean;
  readonly fromIp: string;
  readonly now: Us;
  /** Middleware and client → bucket, for rate limits. */
  readonly buckets: Map<string, Bucket>;
}

type Step = (
  settings: Settings,
  request: AppRequest,
  visit: MiddlewareContext,
  own: Middleware,
) => AppRequest | AppResponse;

const rooted = (path: string): string => (path === '' || path.startsWith('/') ? path : `/${path}`);

/** The request with another path, and a header with the old path or the removed prefix. */
function withPath(request: AppRequest, path: string, header?: readonly [name: string, value: string]): AppRequest {
  const query = request.path.indexOf('?');
  const headers = header === undefined ? request.headers : { ...request.headers, [header[0]]: header[1] };
  return {
    ...request,
    path: `${path || '/'}${query < 0 ? '' : request.path.slice(query)}`,
    ...(headers && { headers }),
  };
}

const pathOf = ({ path }: AppRequest): string => path.split('?')[0] ?? '/';

function redirect(request: AppRequest, location: string, settings: Settings): AppResponse {
  const isGet = request.method === 'GET';
  const usual = settings['permanent'] === true ? (isGet ? 301 : 308) : isGet ? 302 : 307;
  const status = settings['forcePermanentRedirect'] === true ? 308 : usual;
  return { status, headers: { Location: location }, body: statusText(status) };
}

const urlOf = ({ path, headers }: AppRequest, isTls: boolean): string =>
  `${isTls ? 'https' : 'http'}://${lowerCaseHeaders(headers)['host'] ?? ''}${path}`;

const SECOND_US = 1_000_000;

/** A duration such as `1m`, or a number of seconds. */
function periodUs(text: string): Us {
  const [, amount = '1', unit = 's'] = /^(\d+)(ms|s|m|h)?$/.exec(text) ?? [];
  return Number(amount) * ({ ms: 1_000, s: SECOND_US, m: 60 * SECOND_US, h: 3_600 * SECOND_US }[unit] ?? SECOND_US);
}

const STEPS: Readonly<Record<string, Step>> = {
  addPrefix: (settings, request) => withPath(request, rooted(textOf(settings, 'prefix') + pathOf(request))),
  stripPrefix(settings, request) {
    const path = pathOf(request);
    const prefix = listOf(settings, 'prefixes').find((each) => path.startsWith(each.trim()));
    if (prefix === undefined) return request;
    return withPath(request, rooted(path.slice(prefix.trim().length)), ['X-Forwarded-Prefix', prefix.trim()]);
  },
  stripPrefixRegex(settings, request) {
    const path = pathOf(request);
    const prefix = listOf(settings, 'regex')
      .map((each) => goRegex(each.trim()).find(path)?.groups[0] ?? '')
      .find((each) => each !== '' && path.startsWith(each));
    if (prefix === undefined) return request;
    return withPath(request, rooted(path.slice(prefix.length)), ['X-Forwarded-Prefix', prefix]);
  },
  replacePath: (settings, request) => withPath(request, textOf(settings, 'path'), ['X-Replaced-Path', pathOf(request)]),
  replacePathRegex(settings, request) {
    const path = pathOf(request);
    const pattern = goRegex(textOf(settings, 'regex'));
    if (!pattern.test(path)) return request;
    const replaced = pattern.replaceAll(path, textOf(settings, 'replacement'));
    return withPath(request, replaced, ['X-Replaced-Path', path]);
  },
  redirectScheme(settings, request, { isTls }) {
    const scheme = textOf(settings, 'scheme');
    const port = textOf(settings, 'port');
    const isUsual = port === '' || port === (scheme === 'https' ? '443' : '80');
    const url = urlOf(request, isTls);
    const wanted = url.replace(/^https?:\/\/([^/:]*)(:\d+)?/, `${scheme}://$1${isUsual ? '' : `:${port}`}`);
    return wanted === url ? request : redirect(request, wanted, settings);
  },
  redirectRegex(settings, request, { isTls }) {
    const url = urlOf(request, isTls);
    const pattern = goRegex(textOf(settings, 'regex'));
    if (!pattern.test(url)) return request;
    const wanted = pattern.replaceAll(url, textOf(settings, 'replacement'));
    return wanted === url ? request : redirect(request, wanted, settings);
  },
  headers: requestWithHeaders,
  buffering(settings, request) {
    const maxBytes = Number(settings['maxRequestBodyBytes'] ?? 0);
    const isTooLarge = maxBytes > 0 && (request.body?.length ?? 0) > maxBytes;
    return isTooLarge ? { status: 413, headers: {}, body: statusText(413) } : request;
  },
  ipAllowList(settings, request, { fromIp }) {
    const ip = parseIp(fromIp);
    const isAllowed = listOf(settings, 'sourceRange').some((text) => {
      const range = parseCidr(text.includes('/') ? text : `${text}/32`);
      return range !== undefined && ip !== undefined && contains(range, ip);
    });
    const status = Number(settings['rejectStatusCode'] ?? 403);
    return isAllowed ? request : { status, headers: {}, body: statusText(status) };
  },
  rateLimit(settings, request, { fromIp, now, buckets }, { name }) {
    const average = Number(settings['average'] ?? 0);
    if (average === 0) return request;
    const burst = Number(settings['burst'] ?? 1);
    const perUs = average / periodUs(textOf(settings, 'period'));
    const key = `${name} ${fromIp}`;
    const before = buckets.get(key) ?? { tokens: burst, at: now };
    const tokens = Math.min(burst, before.tokens + (now - before.at) * perUs);
    buckets.set(key, { tokens: tokens >= 1 ? tokens - 1 : tokens, at: now });
    if (tokens >= 1) return request;
    const seconds = (1 - tokens) / perUs / SECOND_US;
    const headers = { 'Retry-After': String(Math.ceil(seconds)), 'X-Retry-In': `${seconds.toFixed(3)}s` };
    return { status: 429, headers, body: statusText(429) };
  },
  basicAuth(settings, request, _visit, { users = [] }) {
    const user = userOf(lowerCaseHeaders(request.headers)['authorization'], users);
    if (user === undefined) return refusal(OTHER_HASHES);
    if (user === false) {
      const realm = textOf(settings, 'realm') || 'traefik';
      return { status: 401, headers: { 'WWW-Authenticate': `Basic realm="${realm}"` }, body: '401 Unauthorized\n' };
    }
    const field = textOf(settings, 'headerField');
    const gone = settings['removeHeader'] === true ? { Authorization: '' } : {};
    return { ...request, headers: changed(request.headers ?? {}, { ...gone, ...(field && { [field]: user }) }) };
  },
};

/** These are not simulated, but leave a request as it is. `unsimulatedResponse` refuses the responses that they would change. */
const PASSIVE = namePattern(
  'circuitBreaker compress contentType encodedCharacters grpcWeb inFlightReq passTLSClientCert retry',
);

/** Applies the middlewares in their order. @returns the changed request, or the response of the one that refused it */
export function applyMiddlewares(
  middlewares: readonly Middleware[],
  request: AppRequest,
  visit: MiddlewareContext,
): AppRequest | AppResponse {
  let next = request;
  for (const middleware of middlewares) {
    const { type, settings } = middleware;
    if (PASSIVE.test(type)) continue;
    const lacking = firstRefused(unsimulatedFields('Middleware', settings, type));
    if (lacking !== undefined) return refusal(lacking);
    const result = STEPS[type]?.(settings, next, visit, middleware) ?? refusal(`Traefik's ${type}`);
    if ('status' in result) return result;
    next = result;
  }
  return next;
}

/** The headers of a response after `headers` middlewares, of which the last one comes first. */
export function responseHeaders(
  middlewares: readonly Middleware[],
  headers: StringMap,
  origin: string | undefined,
  isTls: boolean,
): StringMap {
  return middlewares
    .filter(({ type }) => type === 'headers')
    .reduceRight((all, { settings }) => responseWithHeaders(settings, all, origin, isTls), headers);
}

/** The default of `minResponseBodyBytes`. */
const MIN_COMPRESSED_BYTES = 1_024;

/** Whether a client takes a compressed response. The answer to HEAD has no body to compress. */
export function acceptsCompression({ method, headers }: AppRequest): boolean {
  return method !== 'HEAD' && /gzip|br|zstd|\*/.test(lowerCaseHeaders(headers)['accept-encoding'] ?? '');
}

/**
 * @param response  of the pod; undefined if it could not be reached
 * @returns the refusal, if a middleware that is not simulated would have changed the response
 */
export function unsimulatedResponse(
  middlewares: readonly Middleware[],
  response: AppResponse | undefined,
  mayCompress: boolean,
): AppResponse | undefined {
  const changes = ({ type, settings }: Middleware): boolean => {
    if (response === undefined) return type === 'retry';
    const bytes = response.body.length;
    if (type === 'buffering') return bytes > (Number(settings['maxResponseBodyBytes']) || bytes);
    return (
      type === 'compress' && mayCompress && bytes >= (Number(settings['minResponseBodyBytes']) || MIN_COMPRESSED_BYTES)
    );
  };
  const found = middlewares.find(changes);
  return found && refusal(`Traefik's ${found.type}`);
}
