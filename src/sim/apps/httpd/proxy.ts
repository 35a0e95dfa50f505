/** What `ProxyPass` sends to another server. @source https://httpd.apache.org/docs/2.4/mod/mod_proxy.html */

import { LimitError } from '../../lib/limit.ts';
import type { AppRequest } from '../../lib/network/http.ts';
import { headerOf, withAddedHeader, withHeader } from '../shared/http-text.ts';
import { withHeaderRules } from './headers.ts';
import { refuseLacking } from './lacking.ts';
import type { Target } from './rewrite.ts';
import { isBelow, isOn, locationsFor, matches, type Scopes, setting, withGroups } from './sections.ts';
import type { Visit } from './visit.ts';

export interface ProxyTarget {
  readonly url: string;
  /** Such as `timeout=5`. */
  readonly parameters: readonly string[];
}

export interface Passing {
  readonly address: string;
  readonly host: string;
  readonly isSecure: boolean;
  readonly request: AppRequest;
  readonly connectTimeoutMs: number;
  readonly readTimeoutMs: number;
}

/** The rules of a `<Location>`, or else the first one that matches. A target `!` excludes a path. */
export function proxyTarget({ site }: Visit, { path, query }: Target): ProxyTarget | undefined {
  const inside = locationsFor(site, path).flatMap(({ args, block = [] }) =>
    block.map((rule) => ({ name: rule.name, args: [args.at(-1) ?? '', ...rule.args] })),
  );
  for (const {
    name,
    args: [from = '', to = '', ...parameters],
  } of [...inside.toReversed(), ...site.flat()]) {
    const match = name === 'proxypassmatch' ? matches(from, path) : null;
    if (match === null && !(name === 'proxypass' && isBelow(path, from))) continue;
    if (to === '!') return undefined;
    const url = match === null ? to + path.slice(from.length) : /\$\d/.test(to) ? withGroups(to, match) : to + path;
    return { url: url.replaceAll(' ', '%20') + (query === '' ? '' : `?${query}`), parameters };
  }
  return undefined;
}

export function passing(visit: Visit, scopes: Scopes, { url, parameters }: ProxyTarget): Passing {
  const { request, ip } = visit;
  const [, scheme, host = '', rest = ''] = /^(https?):\/\/([^/?]+)(.*)$/s.exec(url) ?? [];
  if (scheme === undefined) throw new LimitError(`ProxyPass to ${url.replace(/:.*/s, '')}://`);
  refuseLacking(scopes, 'proxied');
  const asked = headerOf(request, 'Host') ?? '';
  const own = withHeaderRules(request.headers, scopes, 'requestheader');
  let headers = withHeader(own, 'Host', isOn(scopes, 'proxypreservehost') ? asked : host);
  const forwarded = { For: ip, Host: asked, Server: setting(scopes, 'servername')?.[0] ?? visit.serverIp };
  for (const [name, value] of Object.entries(forwarded))
    headers = withAddedHeader(headers, `X-Forwarded-${name}`, value);
  const parameter = (name: string) =>
    parameters.find((arg) => arg.toLowerCase().startsWith(`${name}=`))?.slice(name.length + 1);
  const general = setting(scopes, 'proxytimeout')?.[0] ?? setting(scopes, 'timeout')?.[0];
  const readTimeoutMs = timeoutMsOf(parameter('timeout') ?? general) || 60_000;
  return {
    address: host.includes(':') ? host : `${host}:${scheme === 'https' ? 443 : 80}`,
    host,
    isSecure: scheme === 'https',
    request: { method: request.method, path: rest.replace(/^(?!\/)/, '/'), headers, body: request.body },
    connectTimeoutMs: timeoutMsOf(parameter('connectiontimeout')) || readTimeoutMs,
    readTimeoutMs,
  };
}

/** Seconds, or milliseconds with `ms`. @returns NaN for anything else */
function timeoutMsOf(text = ''): number {
  const [, amount, unit] = /^(\d{1,9})(ms|s)?$/.exec(text) ?? [];
  return Number(amount) * (unit === 'ms' ? 1 : 1_000);
}

/** `ProxyPassReverse` turns a URL of the other server into a path of this one. */
export function ownPath({ site }: Visit, path: string, url: string): string | undefined {
  const inside = locationsFor(site, path).flatMap(({ args, block = [] }) =>
    block.map((rule) => ({ name: rule.name, args: [...args, ...rule.args].slice(-2) })),
  );
  for (const {
    name,
    args: [own = '', other = ''],
  } of [...site.flat(), ...inside])
    if (name === 'proxypassreverse' && url.startsWith(other)) return own + url.slice(other.length);
  return undefined;
}
