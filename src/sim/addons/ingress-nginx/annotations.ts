/** The annotations `nginx.ingress.kubernetes.io/…` of an Ingress that have an effect; the ConfigMap has the defaults of most under the same names. */

import type { Ingress, StringMap } from '../../k8s/api/types.ts';
import { type Cidr, parseCidr } from '../../lib/address.ts';

export const PREFIX = 'nginx.ingress.kubernetes.io/';

/** The default of `proxy-connect-timeout`. */
export const CONNECT_TIMEOUT_MS = 5_000;

/** Which requests go to the canary instead of the main Ingress. */
export interface Canary {
  readonly header: string;
  readonly headerValue: string;
  readonly headerPattern: string;
  readonly cookie: string;
  readonly weight: number;
  readonly total: number;
}

export interface Rules {
  readonly rewriteTarget: string;
  readonly usesRegex: boolean;
  readonly redirectsToHttps: boolean;
  /** Even without a certificate for the host. */
  readonly forcesHttps: boolean;
  readonly appRoot: string;
  readonly redirect: { readonly status: number; readonly url: string } | undefined;
  readonly isSecureBackend: boolean;
  readonly allowed: readonly Cidr[];
  readonly denied: readonly Cidr[];
  /** 0: unlimited. */
  readonly maxBodyBytes: number;
  /** The status line and headers of a response must fit into it. */
  readonly headerBufferBytes: number;
  /** Host header for the backend; empty: that of the client. */
  readonly upstreamHost: string;
  /** Absent in sessions that an earlier version has saved. */
  readonly connectTimeoutMs?: number | undefined;
  readonly readTimeoutMs: number;
  readonly canary: Canary | undefined;
  readonly affinity: Affinity | undefined;
  readonly cors: Cors | undefined;
  readonly rateLimits: readonly RateLimit[];
  /** Statuses of the backend for which the default backend answers instead. */
  readonly customErrors: readonly number[];
  readonly forwardedPrefix: string;
}

export interface Affinity {
  readonly cookie: string;
  /** Empty: that of the location. */
  readonly path: string;
  /** Seconds; empty for a session cookie. */
  readonly maxAge: string;
}

export interface Cors {
  /** `*`, or origins, which may have `*` as their first label. */
  readonly origins: readonly string[];
  /** All headers but `Access-Control-Allow-Origin`. */
  readonly headers: StringMap;
}

/** Requests of one client. */
export interface RateLimit {
  readonly perSecond: number;
  /** Requests above the rate that are still served. */
  readonly burst: number;
}

const RANGES = ['whitelist-source-range', 'allowlist-source-range', 'denylist-source-range'];

/** With a list of addresses that cannot be read, nobody gets in. @source internal/ingress/annotations/ipallowlist/main.go */
export function rangesProblem({ metadata }: Ingress): string | undefined {
  const name = RANGES.find((each) => listOf(metadata.annotations?.[PREFIX + each]).some((range) => !cidrOf(range)));
  return name && `annotation ${PREFIX}${name} contains invalid value`;
}

export function rulesOf({ metadata }: Ingress, settings: StringMap): Rules {
  const own = (name: string) => metadata.annotations?.[PREFIX + name];
  const text = (name: string, standard = '') => own(name) ?? settings[name] ?? standard;
  const isOn = (name: string, standard = 'false') => text(name, standard) === 'true';
  const ranges = (...names: string[]) =>
    names.flatMap((name) => text(name).split(',')).flatMap((range) => cidrOf(range.trim()) ?? []);
  return {
    rewriteTarget: text('rewrite-target'),
    usesRegex: isOn('use-regex'),
    redirectsToHttps: isOn('ssl-redirect', 'true'),
    forcesHttps: isOn('force-ssl-redirect'),
    appRoot: text('app-root'),
    redirect: redirectOf(own),
    isSecureBackend: text('backend-protocol').toUpperCase() === 'HTTPS',
    allowed: ranges('whitelist-source-range', 'allowlist-source-range'),
    denied: ranges('denylist-source-range'),
    maxBodyBytes: bytesOf(text('proxy-body-size', '1m')),
    headerBufferBytes: bytesOf(text('proxy-buffer-size', '4k')),
    upstreamHost: text('upstream-vhost'),
    connectTimeoutMs: timeoutMsOf(text('proxy-connect-timeout')) || CONNECT_TIMEOUT_MS,
    readTimeoutMs: timeoutMsOf(text('proxy-read-timeout')) || 60_000,
    canary: isOn('canary') ? canaryOf(own) : undefined,
    affinity: own('affinity') === 'cookie' ? affinityOf(own) : undefined,
    cors: own('enable-cors') === 'true' ? corsOf(own) : undefined,
    rateLimits: rateLimitsOf(own),
    customErrors: listOf(text('custom-http-errors')).map(Number),
    forwardedPrefix: own('x-forwarded-prefix') ?? '',
  };
}

type Own = (name: string) => string | undefined;

function redirectOf(own: Own): Rules['redirect'] {
  const temporary = own('temporal-redirect');
  if (temporary !== undefined) return { status: Number(own('temporal-redirect-code') ?? 302), url: temporary };
  const permanent = own('permanent-redirect');
  if (permanent === undefined) return undefined;
  return { status: Number(own('permanent-redirect-code') ?? 301), url: permanent };
}

function canaryOf(own: Own): Canary {
  return {
    header: own('canary-by-header') ?? '',
    headerValue: own('canary-by-header-value') ?? '',
    headerPattern: own('canary-by-header-pattern') ?? '',
    cookie: own('canary-by-cookie') ?? '',
    weight: Number(own('canary-weight') ?? 0) || 0,
    total: Number(own('canary-weight-total') ?? 100) || 100,
  };
}

export function listOf(text = ''): string[] {
  return text
    .split(',')
    .map((each) => each.trim())
    .filter((each) => each !== '');
}

function affinityOf(own: Own): Affinity {
  return {
    cookie: own('session-cookie-name') ?? 'INGRESSCOOKIE',
    path: own('session-cookie-path') ?? '',
    maxAge: own('session-cookie-max-age') ?? own('session-cookie-expires') ?? '',
  };
}

/** @source internal/ingress/annotations/cors/main.go */
function corsOf(own: Own): Cors {
  const exposed = own('cors-expose-headers');
  const headers = {
    ...(own('cors-allow-credentials') !== 'false' && { 'Access-Control-Allow-Credentials': 'true' }),
    'Access-Control-Allow-Methods': own('cors-allow-methods') ?? 'GET, PUT, POST, DELETE, PATCH, OPTIONS',
    'Access-Control-Allow-Headers':
      own('cors-allow-headers') ??
      'DNT,Keep-Alive,User-Agent,X-Requested-With,If-Modified-Since,Cache-Control,Content-Type,Range,Authorization',
    ...(exposed !== undefined && { 'Access-Control-Expose-Headers': exposed }),
    'Access-Control-Max-Age': own('cors-max-age') ?? '1728000',
  };
  return { origins: listOf(own('cors-allow-origin') ?? '*'), headers };
}

function rateLimitsOf(own: Own): RateLimit[] {
  const multiplier = Number(own('limit-burst-multiplier')) || 5;
  return Object.entries({ 'limit-rps': 1, 'limit-rpm': 60 }).flatMap(([name, seconds]) => {
    const requests = Number(own(name));
    return requests > 0 ? { perSecond: requests / seconds, burst: requests * multiplier } : [];
  });
}

/** Whole seconds. @returns NaN for anything else, such as `30s`, which the controller ignores */
function timeoutMsOf(text: string): number {
  return Number(/^\d{1,9}$/.exec(text.trim())?.[0]) * 1_000;
}

/** A single address counts as a network of one. */
function cidrOf(text: string): Cidr | undefined {
  return parseCidr(text.includes('/') ? text : `${text}/${text.includes(':') ? 128 : 32}`);
}

/** `8m`, `512k`, `1024`, as in nginx's configuration. */
function bytesOf(text: string): number {
  const [, digits = '1', unit = ''] = /^(\d+)([kmg]?)$/i.exec(text.trim()) ?? [undefined, '1', 'm'];
  return Number(digits) * ({ k: 1_024, m: 1_048_576, g: 1_073_741_824 }[unit.toLowerCase()] ?? 1);
}
