/**
 * IP addresses, networks and URLs.
 * @source staging/src/k8s.io/apiserver/pkg/cel/library/{ip,cidr,urls}.go
 */
import { contains, formatIp, type Ip, isLoopback, networkOf, parseCidr, parseIp } from '../../../../lib/address.ts';
import { goQuote } from '../../../../lib/go-quote.ts';
import { unescapedQuery } from '../../http.ts';
import { fail, mapOf } from '../cel-values.ts';
import { type Overload, overload } from './overload.ts';

/** Unlike a Cidr, it keeps the host bits of its address. */
interface Prefix {
  readonly ip: Ip;
  readonly length: number;
}

const RANGES = {
  Unspecified: ['0.0.0.0/32', '::/128'],
  LinkLocalMulticast: ['224.0.0.0/24', 'ff02::/16'],
  LinkLocalUnicast: ['169.254.0.0/16', 'fe80::/10'],
};
const NOT_GLOBAL = [...RANGES.Unspecified, ...RANGES.LinkLocalUnicast, '224.0.0.0/4', 'ff00::/8', '255.255.255.255/32'];

export function addresses(): readonly Overload[] {
  const isIn = (ip: Ip, ranges: readonly string[]) => ranges.some((range) => holds(mustPrefix(range), ip));
  const holdsAll = (outer: Prefix, inner: Prefix) => outer.length <= inner.length && holds(outer, inner.ip);
  return [
    overload('ip(string): ip', mustIp),
    overload('isIP(string): bool', (text: string) => strictIp(text) !== undefined),
    overload('ip.isCanonical(string): bool', (text: string) => formatIp(mustIp(text)) === text),
    overload('string(ip): string', formatIp),
    overload('ip family(): int', ({ family }: Ip) => BigInt(family)),
    overload('ip isLoopback(): bool', isLoopback),
    overload('ip isGlobalUnicast(): bool', (ip: Ip) => !isLoopback(ip) && !isIn(ip, NOT_GLOBAL)),
    ...Object.entries(RANGES).map(([name, ranges]) => overload(`ip is${name}(): bool`, (ip: Ip) => isIn(ip, ranges))),
    overload('cidr(string): cidr', mustPrefix),
    overload('isCIDR(string): bool', (text: string) => prefixOf(text) !== undefined),
    overload('string(cidr): string', ({ ip, length }: Prefix) => `${formatIp(ip)}/${length}`),
    overload('cidr containsIP(ip): bool', holds),
    overload('cidr containsIP(string): bool', (prefix: Prefix, text: string) => holds(prefix, mustIp(text))),
    overload('cidr containsCIDR(cidr): bool', holdsAll),
    overload('cidr containsCIDR(string): bool', (prefix: Prefix, text: string) => holdsAll(prefix, mustPrefix(text))),
    overload('cidr ip(): ip', ({ ip }: Prefix) => ip),
    overload('cidr prefixLength(): int', ({ length }: Prefix) => BigInt(length)),
    overload('cidr masked(): cidr', ({ ip, length }: Prefix) => ({
      ip: { ...ip, words: networkOf(ip, length) },
      length,
    })),
  ];
}

/** Refuses leading zeros in IPv4, and IPv4 addresses written as IPv6. */
function strictIp(text: string): Ip | undefined {
  const ip = parseIp(text);
  return ip?.family === 4 && formatIp(ip) !== text ? undefined : ip;
}

function mustIp(text: string): Ip {
  return (
    strictIp(text) ??
    fail(
      `IP Address ${goQuote(text)} parse error during conversion from string: ParseAddr(${goQuote(text)}): unable to parse IP`,
    )
  );
}

function prefixOf(text: string): Prefix | undefined {
  const [ip, length] = [strictIp(text.split('/')[0] ?? ''), parseCidr(text)?.prefix];
  return ip === undefined || length === undefined || /\/0\d/.test(text) ? undefined : { ip, length };
}

function mustPrefix(text: string): Prefix {
  // Kubernetes wraps the error twice.
  const start = 'network address parse error during conversion from string: '.repeat(2);
  return prefixOf(text) ?? fail(`${start}netip.ParsePrefix(${goQuote(text)}): ${prefixProblem(text)}`);
}

function prefixProblem(text: string): string {
  const [, ip, bits = ''] = /^(.*)\/([^/]*)$/s.exec(text) ?? [];
  if (ip === undefined) return "no '/'";
  if (strictIp(ip) === undefined) return `ParseAddr(${goQuote(ip)}): unable to parse IP`;
  return /^[1-9]\d*$/.test(bits) ? 'prefix length out of range' : `bad bits after slash: ${goQuote(bits)}`;
}

function holds({ ip, length }: Prefix, other: Ip): boolean {
  return contains({ ...ip, prefix: length }, other);
}

interface Url {
  readonly scheme: string;
  /** With the port. */
  readonly host: string;
  readonly path: string;
  readonly query: string;
}

export function urls(): readonly Overload[] {
  const mustUrl = (text: string) =>
    urlOf(text) ?? fail(`URL parse error during conversion from string: ${notUrl(text)}`);
  return [
    overload('url(string): url', mustUrl),
    overload('isURL(string): bool', (text: string) => urlOf(text) !== undefined),
    overload('url getScheme(): string', ({ scheme }: Url) => scheme),
    overload('url getHost(): string', ({ host }: Url) => host),
    overload('url getHostname(): string', ({ host }: Url) => host.replace(/:\d*$/, '').replace(/^\[(.*)\]$/, '$1')),
    overload('url getPort(): string', ({ host }: Url) => /:(\d*)$/.exec(host)?.[1] ?? ''),
    overload('url getEscapedPath(): string', ({ path }: Url) => path.replace(/[^%]+/g, encodeURI)),
    overload('url getQuery(): map(string, list(string))', queryOf),
  ];
}

const URL_PARTS = /^(?:([a-z][a-z\d+.-]*):(?:\/\/(?:[^/?#]*@)?([^/?#]*))?|(?=\/))([^?#]*)(?:\?([^#]*))?(?:#.*)?$/i;

/** An absolute URL or an absolute path. @source go:net/url ParseRequestURI */
export function urlOf(text: string): Url | undefined {
  const [whole, scheme = '', host = '', path = '', query = ''] = URL_PARTS.exec(text) ?? [];
  const isValid =
    /^(\[[^\]]*\]|[^\s[\]]*?)(:\d*)?$/.test(host) &&
    !/:[^\]]*[^\d\]:][^\]:]*$/.test(host) &&
    !/%(?![\da-f]{2})/i.test(path);
  return whole === undefined || !isValid
    ? undefined
    : { scheme: scheme.toLowerCase(), host, path: path.startsWith('/') ? path : '', query };
}

export function notUrl(text: string): string {
  return `parse ${goQuote(text)}: ${text === '' ? 'empty url' : 'invalid URI for request'}`;
}

function queryOf({ query }: Url): unknown {
  const values = new Map<string, string[]>();
  for (const pair of query.split('&').filter((each) => each !== '')) {
    const [name, value = ''] = pair.split(/=(.*)/s, 2).map(unescapedQuery);
    if (name !== undefined) values.set(name, [...(values.get(name) ?? []), value]);
  }
  return mapOf([...values]);
}
