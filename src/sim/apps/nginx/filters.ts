/** What nginx does to every response before it sends it: headers, `sub_filter` and `gzip`. */

import { byteLength } from '../../lib/bytes.ts';
import type { AppResponse } from '../../lib/network/http.ts';
import { quoteRegex } from '../../lib/regex/quote.ts';
import { steadyRegex } from '../../lib/regex/steady-regex.ts';
import { acceptsGzip, gzipped, headerOf, httpDate, withAddedHeader, withHeader } from '../shared/http-text.ts';
import { bytesIn, durationMs } from './config.ts';
import { inherited, limitOf, refuseLacking, type Scopes, setting, settings } from './scopes.ts';
import { expand, hostOf, noteHeaders } from './variables.ts';
import { schemeOf, type Visit, type Worker } from './visit.ts';

/** Only these get the headers of `expires`, and of `add_header` without `always`. */
const GOOD_STATUSES = [200, 201, 204, 206, 301, 302, 303, 304, 307, 308];

export function serverName({ me }: Worker, scopes: Scopes): string {
  return setting(scopes, 'server_tokens') === 'off' ? 'nginx' : `nginx/${me.version}`;
}

/** A path becomes a URL with the port on which nginx listens, which need not be the one that the client used. */
export function absoluteLocation(visit: Visit, location: string): string {
  const { scopes, port, server } = visit;
  if (!location.startsWith('/') || setting(scopes, 'absolute_redirect') === 'off') return location;
  const scheme = schemeOf(visit);
  const host = setting(scopes, 'server_name_in_redirect') === 'on' ? server.names[0] : hostOf(visit);
  const showsPort = port !== (scheme === 'https' ? 443 : 80) && setting(scopes, 'port_in_redirect') !== 'off';
  return `${scheme}://${host}${showsPort ? `:${port}` : ''}${location}`;
}

export function filtered(worker: Worker, visit: Visit, { status, headers: own, body }: AppResponse): AppResponse {
  const { scopes } = visit;
  const isGood = GOOD_STATUSES.includes(status);
  const type = headerOf({ headers: own }, 'Content-Type') ?? '';
  const isOneOf = (name: string, usual: readonly string[] = []) => {
    const given = settings(scopes, name);
    return ['text/html', ...(given.length > 0 ? given : usual)].some(
      (each) => each === '*' || each === type.split(';')[0],
    );
  };
  visit.variables.set('status', String(status));
  noteHeaders(visit, 'sent_http', own);
  if (status === 200) refuseLacking(scopes, 'success');
  let headers: Record<string, string> = {
    ...(headerOf({ headers: own }, 'Server') === undefined && { Server: serverName(worker, scopes) }),
    ...own,
  };
  if (isGood) for (const [name, value] of expiry(worker, visit)) headers = withHeader(headers, name, value);
  for (const {
    args: [name = '', text = '', always],
  } of inherited(scopes, 'add_header')) {
    const value = isGood || always === 'always' ? expand(worker, visit, text) : '';
    if (value !== '') headers = withAddedHeader(headers, name, value);
  }
  const charset = setting(scopes, 'charset') ?? 'off';
  if (charset !== 'off' && !type.includes('charset') && isOneOf('charset_types', TEXT_TYPES))
    headers = withHeader(headers, 'Content-Type', `${type}; charset=${charset}`);
  // The API server's answers are objects, and those of other servers may be compressed already.
  if (typeof body !== 'string' || headerOf({ headers }, 'Content-Encoding') !== undefined)
    return { status, headers, body };
  if (setting(scopes, 'ssi') !== undefined && body.includes('<!--#')) refuseLacking(scopes, 'pageWithCommands');
  if (body.length > (bytesIn(setting(scopes, 'limit_rate') ?? '0') || body.length))
    refuseLacking(scopes, 'slowResponse');
  const isChanged = setting(scopes, 'sub_filter') !== undefined && isOneOf('sub_filter_types');
  const response = { status, headers, body: isChanged ? substituted(worker, visit, body) : body };
  return setting(scopes, 'gzip') === 'on' && isOneOf('gzip_types') ? compressed(visit, response, !isChanged) : response;
}

const TEXT_TYPES = ['text/xml', 'text/plain', 'application/javascript', 'application/rss+xml'];

/** The headers of `expires`. */
function expiry(worker: Worker, visit: Visit): readonly (readonly [string, string])[] {
  const [found] = inherited(visit.scopes, 'expires');
  const time = expand(worker, visit, found?.args[0] ?? '');
  const headers = (date: string, control: string) =>
    [
      ['Expires', date],
      ['Cache-Control', control],
    ] as const;
  if (found === undefined || time === 'off' || time === '') return [];
  if (time === 'epoch') return headers(httpDate(1_000), 'no-cache');
  if (time === 'max') return headers('Thu, 31 Dec 2037 23:55:55 GMT', 'max-age=315360000');
  const spanMs = durationMs(time.replace(/^[+-]/, ''));
  if (spanMs === undefined) throw limitOf(found);
  if (time.startsWith('-')) return headers(httpDate(worker.wallMs - spanMs), 'no-cache');
  return headers(httpDate(worker.wallMs + spanMs), `max-age=${spanMs / 1_000}`);
}

/** `sub_filter` replaces text in responses: the first occurrence, or all of them. */
function substituted(worker: Worker, visit: Visit, body: string): string {
  const isOnce = setting(visit.scopes, 'sub_filter_once') !== 'off';
  let text = body;
  for (const { args } of inherited(visit.scopes, 'sub_filter')) {
    const wanted = expand(worker, visit, args[0] ?? '');
    if (wanted === '') continue;
    const pattern = steadyRegex(quoteRegex(wanted), isOnce ? 'i' : 'gi');
    text = text.replace(pattern, () => expand(worker, visit, args[1] ?? ''));
  }
  return text;
}

/** @source nginx src/http/modules/ngx_http_gzip_filter_module.c */
function compressed({ scopes, request }: Visit, response: AppResponse, knowsLength: boolean): AppResponse {
  const isLong =
    !knowsLength || byteLength(response.body) >= (bytesIn(setting(scopes, 'gzip_min_length') ?? '20') ?? 0);
  if (![200, 403, 404].includes(response.status) || !isLong) return response;
  const varies = setting(scopes, 'gzip_vary') === 'on';
  const plain = varies
    ? { ...response, headers: withAddedHeader(response.headers, 'Vary', 'Accept-Encoding') }
    : response;
  if (!acceptsGzip(request)) return plain;
  const [forProxies] = inherited(scopes, 'gzip_proxied');
  if (headerOf(request, 'Via') === undefined || forProxies?.args.includes('any')) return gzipped(plain);
  if (forProxies === undefined || forProxies.args.includes('off')) return plain;
  throw limitOf(forProxies);
}
