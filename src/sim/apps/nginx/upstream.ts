/** What `proxy_pass` sends to another server, and what it takes from the response. @source https://nginx.org/en/docs/http/ngx_http_proxy_module.html */

import { fnv32a } from '../../lib/fnv.ts';
import { LimitError } from '../../lib/limit.ts';
import type { AppResponse } from '../../lib/network/http.ts';
import { headerOf, withHeader, withoutHeaders } from '../shared/http-text.ts';
import { type Directive, durationMs } from './config.ts';
import { absoluteLocation } from './filters.ts';
import { inherited, named, parameter, refuseLacking, type Scopes, setting, settings } from './scopes.ts';
import { matchOf, patternOf } from './servers.ts';
import { expand, noteHeaders } from './variables.ts';
import { capture, failure, type Outcome, type Visit, type Worker, withQuery } from './visit.ts';

/** An `if` or a `limit_except` inherits the `proxy_pass` of its location, but a nested location does not. */
export function proxyTarget({ scopes, locations }: Visit): string | undefined {
  return setting([locations.at(-1)?.block ?? [], scopes.at(-1) ?? []], 'proxy_pass');
}

const prefixOf = ({ locations }: Visit) => locations.map(patternOf).at(-1)?.path ?? '';

export function proxyPass(worker: Worker, visit: Visit, target: string): Outcome {
  const { scopes, request, variables } = visit;
  const url = expand(worker, visit, target);
  const [, scheme, place = '', path] = /^(https?):\/\/([^/?]+)([/?].*)?$/s.exec(url) ?? [];
  if (scheme === undefined) return failure(worker, visit, 500, `invalid URL prefix in "${url}"`);
  const isSecure = scheme === 'https';
  refuseLacking(scopes, 'proxied');
  if (isSecure) refuseLacking(scopes, 'proxiedOverTls');
  const group = named(scopes[0] ?? [], 'upstream').find(({ args }) => args[0] === place);
  const [address, ...spares] =
    group === undefined ? [withPort(place, isSecure ? 443 : 80)] : serversInTurn(worker, visit, group);
  if (address === undefined) return failure(worker, visit, 502, 'no live upstreams while connecting to upstream');
  if (address.startsWith('unix:')) throw new LimitError('"proxy_pass" to a Unix socket');
  variables.set('proxy_host', place).set('request_body', request.body ?? '');
  const [nameServer] = settings(scopes, 'resolver');
  const resolver = nameServer === undefined ? '' : withPort(nameServer, 53);
  const [method, body] = ['proxy_method', 'proxy_set_body'].map((name) => setting(scopes, name));
  const ownBody = setting(scopes, 'proxy_pass_request_body') === 'off' ? undefined : request.body;
  const passing = {
    address,
    spares,
    isSecure,
    path: pathFor(visit, path, target.includes('$')),
    headers: headersFor(worker, visit, place),
    method: method === undefined ? visit.method : expand(worker, visit, method),
    body: body === undefined ? ownBody : expand(worker, visit, body),
    connectTimeoutMs: timeoutMsOf(scopes, 'proxy_connect_timeout'),
    readTimeoutMs: timeoutMsOf(scopes, 'proxy_read_timeout'),
    resolver: target.includes('$') ? resolver : undefined,
  };
  return { kind: 'passes', passing };
}

/** A path in `proxy_pass` replaces the prefix of the location; with variables, it replaces the whole path. */
function pathFor(visit: Visit, path: string | undefined, hasVariables: boolean): string {
  const { uri, args, request, isInternal, hasLeftPrefix } = visit;
  if (path !== undefined && hasVariables) return path;
  if (path === undefined && !isInternal) return request.path;
  const rest = path === undefined || hasLeftPrefix ? uri : path + uri.slice(prefixOf(visit).length);
  return withQuery(rest.replace(/[ "#%?]/g, encodeURIComponent), args);
}

function headersFor(worker: Worker, visit: Visit, place: string): Record<string, string> {
  const { scopes, request } = visit;
  const passed = setting(scopes, 'proxy_pass_request_headers') === 'off' ? {} : request.headers;
  let headers: Record<string, string> = {
    Host: place,
    ...withoutHeaders(passed, ['Host', 'Connection', 'Expect', 'Keep-Alive', 'TE', 'Upgrade']),
    Connection: 'close',
  };
  for (const {
    args: [name = '', text = ''],
  } of inherited(scopes, 'proxy_set_header')) {
    const value = expand(worker, visit, text);
    headers = value === '' ? withoutHeaders(headers, [name]) : withHeader(headers, name, value);
  }
  return headers;
}

/** The servers of an `upstream` in the order in which this request tries them. */
function serversInTurn(worker: Worker, visit: Visit, { args: [name = ''], block = [] }: Directive): string[] {
  const up = named(block, 'server').filter(({ args }) => !args.includes('down'));
  const main = up.filter(({ args }) => !args.includes('backup'));
  const key =
    named(block, 'ip_hash').length > 0
      ? visit.ip.replace(/\.\d+$/, '')
      : expand(worker, visit, setting([block], 'hash') ?? '');
  const turn = worker.me.turns.get(name) ?? 0;
  worker.me.turns.set(name, turn + 1);
  const first = weightedChoice(
    main.map((each) => Number(parameter(each, 'weight') ?? 1)),
    key === '' ? turn : fnv32a(key),
  );
  const order = [...main.slice(first), ...main.slice(0, first), ...up.filter((each) => !main.includes(each))];
  return order.map(({ args: [address = ''] }) => withPort(address, 80));
}

const MAX_ROUND = 10_000;

/** Smooth weighted round-robin: in each turn every server gains its weight, and the richest pays the total. @returns its index */
function weightedChoice(weights: readonly number[], turn: number): number {
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  let credits = weights.map(() => 0);
  let chosen = 0;
  for (let left = turn % Math.min(total, MAX_ROUND); left >= 0; left--) {
    const gained = credits.map((credit, index) => credit + (weights[index] ?? 0));
    chosen = gained.indexOf(Math.max(...gained));
    credits = gained.map((credit, index) => (index === chosen ? credit - total : credit));
  }
  return chosen;
}

function timeoutMsOf(scopes: Scopes, name: string): number {
  return Math.max(1, durationMs(setting(scopes, name) ?? '') ?? 60_000);
}

function withPort(address: string, port: number): string {
  return /:\d+$/.test(address) ? address : `${address}:${port}`;
}

/** @param reason  as `proxy_next_upstream` names it: `error`, `timeout` or `http_503` @param wasSent  the server may have acted on the request */
export function triesNext({ scopes, method }: Visit, reason: string, wasSent: boolean, tries: number): boolean {
  const given = settings(scopes, 'proxy_next_upstream');
  const reasons = given.length > 0 ? given : ['error', 'timeout'];
  const isSafe = !wasSent || !/^(POST|LOCK|PATCH)$/.test(method) || reasons.includes('non_idempotent');
  return reasons.includes(reason) && isSafe && tries !== Number(setting(scopes, 'proxy_next_upstream_tries'));
}

export function fromUpstream(worker: Worker, visit: Visit, { status, headers, body }: AppResponse): Outcome {
  const { scopes } = visit;
  const response = { headers };
  noteHeaders(visit, 'upstream_http', headers);
  const hasPage = inherited(scopes, 'error_page').some(({ args }) => args.includes(String(status)));
  if (hasPage && setting(scopes, 'proxy_intercept_errors') === 'on') return { kind: 'status', status };
  const target = headerOf(response, 'X-Accel-Redirect');
  if (target !== undefined) return { kind: 'moves', target };
  if (headerOf(response, 'Set-Cookie') !== undefined) refuseLacking(scopes, 'cookie');
  else if (mayBeCached(visit, response)) refuseLacking(scopes, 'cacheable');
  if (headerOf(response, 'Content-Encoding') !== undefined) refuseLacking(scopes, 'compressedResponse');
  const kept = settings(scopes, 'proxy_pass_header').map((name) => name.toLowerCase());
  const hidden = ['server', ...settings(scopes, 'proxy_hide_header')].filter(
    (name) => !kept.includes(name.toLowerCase()),
  );
  const shown = withoutHeaders(headers, hidden);
  const location = headerOf({ headers: shown }, 'Location');
  const moved = location === undefined ? undefined : ownLocation(worker, visit, location);
  return {
    kind: 'answers',
    response: { status, headers: moved === undefined ? shown : withHeader(shown, 'Location', moved), body },
  };
}

function mayBeCached({ scopes, method }: Visit, response: Pick<AppResponse, 'headers'>): boolean {
  const hasLifetime =
    /max-?age=[1-9]/.test(headerOf(response, 'Cache-Control') ?? '') || headerOf(response, 'Expires') !== undefined;
  return (method === 'GET' || method === 'HEAD') && (hasLifetime || inherited(scopes, 'proxy_cache_valid').length > 0);
}

/** `proxy_redirect` turns an address of the other server into one of nginx. By default it undoes `proxy_pass`. */
function ownLocation(worker: Worker, visit: Visit, location: string): string | undefined {
  const rules = inherited(visit.scopes, 'proxy_redirect').map(({ args }) => args);
  const target = proxyTarget(visit) ?? '';
  const undone = /\/\/.*\//.test(target) ? [target, prefixOf(visit)] : [`${target}/`, '/'];
  for (const rule of rules.length > 0 ? rules : [['default']]) {
    if (rule[0] === 'off' || (rule[0] === 'default' && target.includes('$'))) return undefined;
    const [from = '', to = ''] = rule[0] === 'default' ? undone : rule;
    const match = from.startsWith('~') ? matchOf(from.replace(/^~\*?/, ''), location, from[1] === '*') : undefined;
    capture(visit, match);
    const prefix = match === undefined ? expand(worker, visit, from) : location;
    if (location.startsWith(prefix))
      return absoluteLocation(visit, expand(worker, visit, to) + location.slice(prefix.length));
  }
  return undefined;
}
