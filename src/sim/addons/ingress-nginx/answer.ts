/** Decides what happens to a request: the controller answers it, or a pod does. */

import { nginxPage } from '../../k8s/api/protocols/nginx-page.ts';
import type { StringMap } from '../../k8s/api/types.ts';
import { contains, type Ip, parseIp } from '../../lib/address.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { withinPatternLimits } from '../../lib/regex/limit.ts';
import { lowerCaseHeaders } from '../shared/http.ts';
import { refusal } from '../shared/unsimulated.ts';
import type { Cors } from './annotations.ts';
import { refusalOf } from './authentication.ts';
import type { Location, Server, Upstream } from './configuration.ts';
import { chooseUpstream, locationFor, rewrittenPath, serverFor } from './locations.ts';

export interface IncomingRequest {
  readonly request: AppRequest;
  readonly fromIp: string;
  readonly isSecure: boolean;
  readonly requestId: string;
  readonly nowMs: number;
  /** For rate limits: Ingress and client → its requests above the rate. */
  readonly excess: Map<string, Excess>;
  random(): number;
  /** A setting that is not simulated, and that would change a request for this location. */
  unsimulatedAt?(server: Server, location: Location): string | undefined;
}

export interface Excess {
  readonly requests: number;
  readonly atMs: number;
}

export type RoutingDecision =
  /** `upstream`: the backend that should have answered, for the access log; absent for requests without one. */
  | {
      readonly kind: 'answers';
      readonly response: AppResponse;
      readonly upstream?: string | undefined;
      readonly location?: Location;
    }
  | {
      readonly kind: 'forwards';
      readonly request: AppRequest;
      readonly upstream: Upstream;
      readonly location: Location;
    };

const SERVER = 'nginx';

export function answerIngress(servers: readonly Server[], incoming: IncomingRequest): RoutingDecision {
  return withinPatternLimits(
    () => answerFor(servers, incoming),
    (problem) => ({ kind: 'answers', response: { status: 501, body: `${problem}\n` } }),
  );
}

function answerFor(servers: readonly Server[], incoming: IncomingRequest): RoutingDecision {
  const { request, isSecure } = incoming;
  const host = (lowerCaseHeaders(request.headers)['host'] ?? '').replace(/:\d+$/, '').toLowerCase();
  const main = servers.find(({ twin }) => twin === host);
  if (main !== undefined)
    return redirect(308, `http${isSecure ? 's' : ''}://${main.host}${request.path.replace(/\/$/, '')}`);
  const server = serverFor(servers, host);
  const location = server && locationFor(server, request.path.split('?')[0] ?? '/');
  if (server === undefined || location === undefined) return page(404);
  return { ...answerAt(server, location, host, incoming), location };
}

function answerAt(server: Server, location: Location, host: string, incoming: IncomingRequest): RoutingDecision {
  const { request, isSecure, fromIp } = incoming;
  const headers = lowerCaseHeaders(request.headers);
  const { rules } = location;
  const wantsHttps = rules.forcesHttps || (rules.redirectsToHttps && server.hasTls);
  if (!isSecure && wantsHttps) return redirect(308, `https://${host}${request.path.replace(/\/$/, '')}`);
  const lacking = incoming.unsimulatedAt?.(server, location);
  if (lacking !== undefined) return { kind: 'answers', response: refusal(lacking) };
  if (rules.redirect !== undefined) return redirect(rules.redirect.status, rules.redirect.url);
  if (request.path === '/' && rules.appRoot !== '')
    return redirect(302, `http${isSecure ? 's' : ''}://${host}${rules.appRoot}`);
  if (request.method === 'OPTIONS' && allowedOrigin(rules.cors, headers['origin']) !== undefined)
    return { kind: 'answers', response: { status: 204, body: '' } };
  if (exceedsRate(location, incoming)) return page(503);
  if (isForbidden(location, parseIp(fromIp))) return page(403);
  const denial = location.authentication && refusalOf(location.authentication, headers['authorization']);
  if (denial !== undefined) return { kind: 'answers', response: denial };
  if (rules.maxBodyBytes > 0 && (request.body?.length ?? 0) > rules.maxBodyBytes) return page(413);
  const upstream = chooseUpstream(location, headers, incoming.random);
  if (upstream === undefined) return page(404);
  if (upstream.addresses.length === 0)
    return { kind: 'answers', response: nginxPage(503, SERVER), upstream: upstream.name };
  const path = rewrittenPath(location, request.path);
  const sent = { ...request, path, headers: forwardedHeaders(incoming, location, headers['host'] ?? '') };
  return { kind: 'forwards', request: sent, upstream, location };
}

function page(status: number): RoutingDecision {
  return { kind: 'answers', response: nginxPage(status, SERVER) };
}

function redirect(status: number, to: string): RoutingDecision {
  const response = nginxPage(status, SERVER);
  return { kind: 'answers', response: { ...response, headers: { ...response.headers, Location: to } } };
}

function isForbidden({ rules: { allowed, denied } }: Location, ip: Ip | undefined): boolean {
  if (ip === undefined) return false;
  const isIn = (ranges: typeof allowed) => ranges.some((range) => contains(range, ip));
  return isIn(denied) || (allowed.length > 0 && !isIn(allowed));
}

/** nginx's `limit_req … nodelay`: a leaky bucket for each client. */
function exceedsRate({ ingress, rules }: Location, { fromIp, nowMs, excess }: IncomingRequest): boolean {
  return rules.rateLimits.some(({ perSecond, burst }) => {
    const key = `${ingress} ${perSecond} ${fromIp}`;
    const before = excess.get(key);
    const requests =
      before === undefined ? 0 : Math.max(0, before.requests - (perSecond * (nowMs - before.atMs)) / 1_000 + 1);
    if (requests <= burst) excess.set(key, { requests, atMs: nowMs });
    return requests > burst;
  });
}

function allowedOrigin(cors: Cors | undefined, origin = ''): string | undefined {
  if (cors?.origins.includes('*')) return '*';
  const wildcard = origin.replace(/\/\/[^.]+/, '//*');
  return cors?.origins.some((each) => each === origin || each === wildcard) ? origin : undefined;
}

/** The headers that a location adds to every response. */
export function addedHeaders({ rules, responseHeaders = {} }: Location, incoming: IncomingRequest): StringMap {
  const origin = allowedOrigin(rules.cors, lowerCaseHeaders(incoming.request.headers)['origin']);
  return {
    ...expanded(responseHeaders, incoming),
    ...(origin !== undefined && { 'Access-Control-Allow-Origin': origin, ...rules.cors?.headers }),
  };
}

/** Replaces the most used variables of nginx. */
function expanded(headers: StringMap, { nowMs, requestId, fromIp }: IncomingRequest): StringMap {
  const variables: StringMap = { msec: (nowMs / 1_000).toFixed(3), req_id: requestId, remote_addr: fromIp };
  const expand = (value: string) => value.replace(/\$\{?(\w+)\}?/g, (all, name: string) => variables[name] ?? all);
  return Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, expand(value)]));
}

function forwardedHeaders(
  incoming: IncomingRequest,
  { rules, requestHeaders = {} }: Location,
  host: string,
): StringMap {
  const { request, fromIp, isSecure, requestId } = incoming;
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
    ...(rules.forwardedPrefix !== '' && { 'X-Forwarded-Prefix': rules.forwardedPrefix }),
    ...expanded(requestHeaders, incoming),
  };
  const names = new Set(Object.keys(own).map((name) => name.toLowerCase()));
  const kept = Object.entries(request.headers ?? {}).filter(([name]) => !names.has(name.toLowerCase()));
  return { ...own, ...Object.fromEntries(kept) };
}
