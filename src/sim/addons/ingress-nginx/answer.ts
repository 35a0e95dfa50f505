/** Decides what happens to a request: the controller answers it, or a pod does. */

import { contains, type Ip, parseIp } from '../../api/address.ts';
import type { AppRequest, AppResponse } from '../../api/http.ts';
import { nginxPage } from '../../api/nginx-page.ts';
import type { StringMap } from '../../api/types.ts';
import { refusalOf } from './authentication.ts';
import type { Location, Server, Upstream } from './configuration.ts';
import { chooseUpstream, locationFor, rewrittenPath, serverFor } from './locations.ts';

export interface Visit {
  readonly request: AppRequest;
  readonly fromIp: string;
  readonly isSecure: boolean;
  readonly requestId: string;
  random(): number;
}

export type Outcome =
  /** `upstream`: the backend that should have answered, for the access log; absent for requests without one. */
  | { readonly k: 'answers'; readonly response: AppResponse; readonly upstream?: string | undefined }
  | { readonly k: 'forwards'; readonly request: AppRequest; readonly upstream: Upstream; readonly location: Location };

const SERVER = 'nginx';

export function answerIngress(servers: readonly Server[], visit: Visit): Outcome {
  const { request, isSecure, fromIp } = visit;
  const headers = lowerCase(request.headers);
  const host = (headers['host'] ?? '').replace(/:\d+$/, '');
  const server = serverFor(servers, host);
  const location = server && locationFor(server, request.path.split('?')[0] ?? '/');
  if (server === undefined || location === undefined) return page(404);
  const { rules } = location;
  const wantsHttps = rules.forcesHttps || (rules.redirectsToHttps && server.certificate !== undefined);
  if (!isSecure && wantsHttps) return redirect(308, `https://${host}${request.path.replace(/\/$/, '')}`);
  if (rules.redirect !== undefined) return redirect(rules.redirect.status, rules.redirect.url);
  if (request.path === '/' && rules.appRoot !== '')
    return redirect(302, `http${isSecure ? 's' : ''}://${host}${rules.appRoot}`);
  if (isForbidden(location, parseIp(fromIp))) return page(403);
  const refusal = location.authentication && refusalOf(location.authentication, headers['authorization']);
  if (refusal !== undefined) return { k: 'answers', response: refusal };
  if (rules.maxBodyBytes > 0 && (request.body?.length ?? 0) > rules.maxBodyBytes) return page(413);
  const upstream = chooseUpstream(location, headers, visit.random);
  if (upstream === undefined) return page(404);
  if (upstream.addresses.length === 0)
    return { k: 'answers', response: nginxPage(503, SERVER), upstream: upstream.name };
  const path = rewrittenPath(location, request.path);
  const sent = { ...request, path, headers: forwardedHeaders(visit, location, host) };
  return { k: 'forwards', request: sent, upstream, location };
}

export function page(status: number): Outcome {
  return { k: 'answers', response: nginxPage(status, SERVER) };
}

function redirect(status: number, to: string): Outcome {
  const response = nginxPage(status, SERVER);
  return { k: 'answers', response: { ...response, headers: { ...response.headers, Location: to } } };
}

function isForbidden({ rules: { allowed, denied } }: Location, ip: Ip | undefined): boolean {
  if (ip === undefined) return false;
  const isIn = (ranges: typeof allowed) => ranges.some((range) => contains(range, ip));
  return isIn(denied) || (allowed.length > 0 && !isIn(allowed));
}

function lowerCase(headers: StringMap = {}): StringMap {
  return Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]));
}

function forwardedHeaders(
  { request, fromIp, isSecure, requestId }: Visit,
  { rules }: Location,
  host: string,
): StringMap {
  const scheme = isSecure ? 'https' : 'http';
  const own: StringMap = {
    Host: rules.upstreamHost || host,
    'X-Request-ID': requestId,
    'X-Real-IP': fromIp,
    'X-Forwarded-For': fromIp,
    'X-Forwarded-Host': host,
    'X-Forwarded-Port': isSecure ? '443' : '80',
    'X-Forwarded-Proto': scheme,
    'X-Forwarded-Scheme': scheme,
    'X-Scheme': scheme,
  };
  const names = new Set(Object.keys(own).map((name) => name.toLowerCase()));
  const kept = Object.entries(request.headers ?? {}).filter(([name]) => !names.has(name.toLowerCase()));
  return { ...own, ...Object.fromEntries(kept) };
}
