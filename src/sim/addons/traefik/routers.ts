/** Routers: which requests go to which pods, and what is changed on the way. Ingresses and HTTPRoutes both become routers. */

import type { StringMap } from '../../k8s/api/types.ts';
import { splitHostPort } from '../../lib/address.ts';
import type { AppRequest } from '../../lib/network/http.ts';
import { matchesGoRegex } from '../../lib/regex/go-regex.ts';
import { lowerCaseHeaders } from '../shared/http.ts';
import type { StickyCookie } from '../shared/sticky-cookie.ts';
import type { Middleware } from './middlewares.ts';
import { matchesRule, type Rule } from './rules.ts';

export interface PathMatch {
  /** `PathPrefix` compares whole path elements, `TextPrefix` characters. */
  readonly type: 'Exact' | 'PathPrefix' | 'TextPrefix' | 'RegularExpression';
  readonly value: string;
}

export interface NamedMatch {
  readonly name: string;
  readonly value: string;
  readonly type?: 'Exact' | 'RegularExpression';
}

export interface Backend {
  readonly name: string;
  /** Its name in metrics, if that differs. */
  readonly service?: string;
  readonly weight: number;
  readonly addresses: readonly string[];
  /** The Service does not exist, or may not be used from this namespace: 500. */
  readonly isBroken: boolean;
  /** Keeps a client on one of the addresses. */
  readonly sticky?: StickyCookie | undefined;
  /** Keeps a client on this backend of a weighted TraefikService. */
  readonly stickyChoice?: StickyCookie | undefined;
  /** Only for the requests to this backend. */
  readonly middlewares?: readonly Middleware[];
  readonly filters?: readonly Filter[];
  /** What is not simulated about it, so that its requests are refused. */
  readonly lacks?: string | undefined;
}

export interface PathChange {
  readonly type: 'ReplaceFullPath' | 'ReplacePrefixMatch';
  readonly replaceFullPath?: string;
  readonly replacePrefixMatch?: string;
}

interface HeaderChange {
  readonly set?: readonly NamedMatch[];
  readonly add?: readonly NamedMatch[];
  readonly remove?: readonly string[];
}

/** As in the rules of an HTTPRoute. */
export interface Filter {
  readonly type: string;
  readonly requestRedirect?: {
    readonly scheme?: string;
    readonly hostname?: string;
    readonly port?: number;
    readonly statusCode?: number;
    readonly path?: PathChange;
  };
  readonly urlRewrite?: { readonly hostname?: string; readonly path?: PathChange };
  readonly requestHeaderModifier?: HeaderChange;
  readonly responseHeaderModifier?: HeaderChange;
  readonly extensionRef?: { readonly group?: string; readonly kind: string; readonly name: string };
  readonly cors?: {
    readonly allowOrigins?: readonly string[];
    readonly allowMethods?: readonly string[];
    readonly allowHeaders?: readonly string[];
    readonly exposeHeaders?: readonly string[];
    readonly allowCredentials?: boolean;
    readonly maxAge?: number;
  };
}

export interface Router {
  readonly name: string;
  /** The object that it comes from: `ingress/shop/web`. */
  readonly source: string;
  readonly provider: 'kubernetes' | 'kubernetesgateway' | 'kubernetescrd';
  /** Absent: all. */
  readonly entryPoint: string | undefined;
  readonly isTls: boolean;
  /** Empty: all. `*.shop.example` matches one more label. */
  readonly hosts: readonly string[];
  readonly path: PathMatch;
  readonly method?: string | undefined;
  readonly headers: readonly NamedMatch[];
  readonly query: readonly NamedMatch[];
  readonly filters: readonly Filter[];
  readonly middlewares: readonly Middleware[];
  /** Why the router is disabled; '' if it works. */
  readonly problem: string;
  /** Of several routers that match, the one with the highest priority is used. Default: the more specific one. */
  readonly priority?: number | undefined;
  readonly backends: readonly Backend[];
  /** Of an IngressRoute. It replaces the conditions and filters above. */
  readonly own?: OwnRule;
  /** What is not simulated about it, so that its requests are refused. */
  readonly lacks?: string | undefined;
}

export interface OwnRule {
  /** As the user wrote it. */
  readonly text: string;
  /** Undefined if it cannot be parsed. */
  readonly rule: Rule | undefined;
  /** Served by Traefik itself: `api@internal`. */
  readonly isInternal: boolean;
}

/** The rule of a router, as Traefik's API shows it. */
export function ruleText({ own, hosts, path: { type, value } }: Router): string {
  if (own !== undefined) return own.text;
  const host = hosts.map((each) => `Host(\`${each}\`)`).join(' || ');
  const rule = `${type === 'Exact' ? 'Path' : 'PathPrefix'}(\`${value}\`)`;
  return host === '' ? rule : `${host} && ${rule}`;
}

/** The most specific router comes first; of equal ones, the first given. Priorities count before that. */
export function sortRouters(routers: readonly Router[]): Router[] {
  return routers.toSorted(
    (a, b) =>
      (b.priority ?? 0) - (a.priority ?? 0) ||
      hostRank(b) - hostRank(a) ||
      Number(b.path.type === 'Exact') - Number(a.path.type === 'Exact') ||
      b.path.value.length - a.path.value.length ||
      Number(b.method !== undefined) - Number(a.method !== undefined) ||
      b.headers.length - a.headers.length ||
      b.query.length - a.query.length,
  );
}

function hostRank({ hosts }: Router): number {
  return Math.max(0, ...hosts.map((host) => (host.startsWith('*') ? host.length : 1_000 + host.length)));
}

export function routerFor(
  routers: readonly Router[],
  { method, path: actual, headers = {} }: AppRequest,
  entryPoint: string,
  isTls: boolean,
  fromIp = '',
): Router | undefined {
  const [path = '/', query = ''] = actual.split('?');
  const lower = lowerCaseHeaders(headers);
  const host = (lower['host'] ?? '').replace(/:\d+$/, '');
  const parameters = Object.fromEntries(
    query.split('&').map((pair) => [pair.split('=')[0], pair.slice(pair.indexOf('=') + 1)]),
  );
  const open = routers.filter(
    (router) =>
      router.problem === '' &&
      (router.entryPoint === undefined || router.entryPoint === entryPoint) &&
      router.isTls === isTls,
  );
  const parts = { method, host: host.toLowerCase(), path, headers: lower, query: parameters, fromIp };
  const own = open.find(({ own }) => own?.rule !== undefined && matchesRule(own.rule, parts));
  const other = open.find(
    (router) =>
      router.own === undefined &&
      (router.hosts.length === 0 || router.hosts.some((name) => matchesHost(name, host))) &&
      matchesPath(router.path, path) &&
      (router.method === undefined || router.method === method) &&
      router.headers.every((wanted) => matches(wanted, lower[wanted.name.toLowerCase()])) &&
      router.query.every((wanted) => matches(wanted, parameters[wanted.name])),
  );
  // The default priority is the length of the rule.
  const priorityOf = (router: Router) => router.priority ?? ruleText(router).length;
  return own !== undefined && (other === undefined || priorityOf(own) >= priorityOf(other)) ? own : other;
}

export function matchesHost(pattern: string, host: string): boolean {
  return pattern.startsWith('*.') ? host.endsWith(pattern.slice(1)) : pattern === host;
}

function matchesPath({ type, value }: PathMatch, path: string): boolean {
  if (type === 'Exact') return path === value;
  if (type === 'TextPrefix') return path.startsWith(value);
  if (type === 'RegularExpression') return matchesGoRegex(value, path);
  const prefix = value.replace(/\/$/, '');
  return path === prefix || path.startsWith(`${prefix}/`);
}

function matches({ type, value }: NamedMatch, actual: string | undefined): boolean {
  if (actual === undefined) return false;
  return type === 'RegularExpression' ? matchesGoRegex(`^(?:${value})$`, actual) : actual === value;
}

/** Smooth weighted round-robin: with weights 3 and 1, every fourth request goes to the second. */
export function chooseBackend(turns: Map<string, number[]>, { name, backends }: Router): Backend | undefined {
  const total = backends.reduce((sum, { weight }) => sum + weight, 0);
  if (total === 0) return undefined;
  const known = turns.get(name);
  const credits = known?.length === backends.length ? known : backends.map(() => 0);
  for (const [index, { weight }] of backends.entries()) credits[index] = credits[index]! + weight;
  const best = credits.indexOf(Math.max(...credits));
  credits[best] = credits[best]! - total;
  turns.set(name, credits);
  return backends[best];
}

function changedPath(path: string, change: PathChange | undefined, match: PathMatch): string {
  const [own = '/', ...query] = path.split('?');
  if (change === undefined) return path;
  const rest = own.slice(match.value.replace(/\/$/, '').length);
  const replaced =
    change.type === 'ReplaceFullPath'
      ? (change.replaceFullPath ?? '/')
      : (change.replacePrefixMatch ?? '/').replace(/\/$/, '') + rest;
  return [replaced || '/', ...query].join('?');
}

export function changedHeaders(headers: StringMap, change: HeaderChange | undefined): StringMap {
  if (change === undefined) return headers;
  const gone = new Set(
    [...(change.remove ?? []), ...(change.set ?? []).map(({ name }) => name)].map((name) => name.toLowerCase()),
  );
  const kept = Object.entries(headers).filter(([name]) => !gone.has(name.toLowerCase()));
  const result = Object.fromEntries([...kept, ...(change.set ?? []).map(({ name, value }) => [name, value] as const)]);
  for (const { name, value } of change.add ?? []) {
    const known = Object.keys(result).find((other) => other.toLowerCase() === name.toLowerCase());
    result[known ?? name] = known === undefined ? value : `${result[known]},${value}`;
  }
  return result;
}

export interface Redirect {
  readonly status: number;
  readonly location: string;
}

/** Applies the filters to a request. @returns the changed request, or a redirect */
export function filterRequest(
  filters: readonly Filter[],
  { path: match, isTls }: Router,
  request: AppRequest,
): AppRequest | Redirect {
  let changed = request;
  for (const { requestRedirect, urlRewrite, requestHeaderModifier } of filters) {
    const headers = changed.headers ?? {};
    const host = lowerCaseHeaders(headers)['host'] ?? '';
    if (requestRedirect !== undefined) {
      const {
        scheme = isTls ? 'https' : 'http',
        hostname = host.replace(/:\d+$/, ''),
        // A redirect without a scheme stays on the request's port.
        port = requestRedirect.scheme === undefined ? splitHostPort(host).port : undefined,
        statusCode = 302,
        path,
      } = requestRedirect;
      const isStandard = port === undefined || port === (scheme === 'https' ? 443 : 80);
      const origin = `${scheme}://${hostname}${isStandard ? '' : `:${port}`}`;
      return { status: statusCode, location: origin + changedPath(changed.path, path, match) };
    }
    if (urlRewrite !== undefined) {
      const { hostname, path } = urlRewrite;
      const own = hostname === undefined ? headers : { ...headers, Host: hostname };
      changed = { ...changed, path: changedPath(changed.path, path, match), headers: own };
    }
    changed = { ...changed, headers: changedHeaders(changed.headers ?? {}, requestHeaderModifier) };
  }
  return changed;
}
