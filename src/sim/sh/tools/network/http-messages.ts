/** URLs, answers and failures, as HTTP clients see them. */

import { joinHostPort } from '../../../lib/address.ts';
import { byteLength } from '../../../lib/bytes.ts';
import type { AppRequest, AppResponse } from '../../../lib/network/http.ts';
import { statusText } from '../../../lib/network/http.ts';
import type { RawText } from '../../../lib/network/raw-text.ts';
import type { Network } from '../../host.ts';

export interface Url {
  readonly secure: boolean;
  readonly host: string;
  /** The host as written, with its port if there is one. */
  readonly written: string;
  readonly port: number;
  /** Including the query. */
  readonly path: string;
  /** `name:password` */
  readonly user?: string;
}

export interface HttpAnswer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | readonly string[]>>;
  readonly body: string;
}

export interface FetchFailure {
  /** `unconnected`: a timeout before the connection was accepted. `closed`: by the server, without an answer. */
  readonly kind: 'refused' | 'unreachable' | 'unconnected' | 'timeout' | 'tls' | 'closed' | 'malformed' | 'reset';
  /** Go's error message. */
  readonly error: string;
  /** The C library's error message. */
  readonly text: string;
}

/** @returns undefined if it is malformed, or neither HTTP nor HTTPS */
export function parseUrl(text: string): Url | undefined {
  const [, scheme = '', user, host, port, path = '/'] =
    /^(?:(https?):\/\/)?(?:([^/@?#]*)@)?([^/:?#[\]]+|\[[\da-f:.]+\])(?::(?!\/\/)(\d+)?)?([/?][^#]*)?(?:#.*)?$/i.exec(
      text,
    ) ?? [];
  if (host === undefined || Number(port) > 65_535) return undefined;
  const secure = scheme.length === 5;
  return {
    secure,
    host: host.replace(/^\[(.*)\]$/, '$1'),
    written: port === undefined ? host : `${host}:${port}`,
    port: Number(port ?? (secure ? 443 : 80)),
    path: path.startsWith('/') ? path : `/${path}`,
    ...(user !== undefined && { user }),
  };
}

/** The header `Host` names the port, unless that is the usual one of the scheme. */
export function hostHeader({ host, port, secure }: Pick<Url, 'host' | 'port' | 'secure'>): string {
  const place = joinHostPort(host, port);
  return port === (secure ? 443 : 80) ? place.replace(/:\d+$/, '') : place;
}

/** The scheme of a URL that is neither HTTP nor HTTPS. */
export function otherScheme(text: string): string | undefined {
  return /^(?!https?:)(\w+):\/\//i.exec(text)?.[1]?.toLowerCase();
}

interface SentRequest {
  readonly secure: boolean;
  readonly written: string;
  readonly request: AppRequest | RawText;
}

export function urlOf({ secure, written, request }: SentRequest): string {
  return `http${secure ? 's' : ''}://${written}${'path' in request ? request.path : ''}`;
}

/** The last part of a URL's path, as a downloaded file is named. */
export function fileNameOf({ path }: Url): string {
  return path.split('?')[0]?.split('/').at(-1) ?? '';
}

/** The target of a redirect, with the request to send there. */
export function redirectOf(sent: SentRequest, answer: HttpAnswer): { url: Url; request: AppRequest } | undefined {
  const { request: old } = sent;
  const location = headerOf(answer, 'Location');
  if (location === undefined || answer.status < 300 || answer.status >= 400 || !('method' in old)) return undefined;
  const from = parseUrl(urlOf(sent));
  const path = location.startsWith('/') ? location : old.path.replace(/[^/?]*(\?.*)?$/s, '') + location;
  const url = parseUrl(/^\w+:\/\//.test(location) ? location : urlOf({ ...sent, request: { ...old, path } }));
  if (url === undefined) return undefined;
  // Credentials are not sent to other hosts.
  const kept = Object.entries(old.headers ?? {}).filter(
    ([name]) => url.host === from?.host || !/^(host|authorization|cookie)$/i.test(name),
  );
  const isUsersHost = from !== undefined && ![hostHeader(from), from.written].includes(old.headers?.['Host'] ?? '');
  const given = Object.fromEntries(kept);
  const headers = { Host: hostHeader(url), ...given, ...(!isUsersHost && { Host: hostHeader(url) }) };
  const isRepeated = answer.status >= 307 || old.method === 'HEAD';
  return { url, request: { ...(isRepeated ? old : { method: 'GET' }), path: url.path, headers } };
}

/** The reply of a server in the simulation. The API server's objects become JSON, which it indents for curl and wget. */
export function answerOf(reply: unknown, inFieldOrder: Network['inFieldOrder']): HttpAnswer {
  if (typeof reply !== 'object' || reply === null || !('status' in reply))
    return { status: 400, headers: {}, body: '' };
  const { status, headers, body = '' } = reply as AppResponse;
  const text = typeof body === 'string' ? body : JSON.stringify(inFieldOrder(body), undefined, 2);
  return { status, headers: { ...headers, 'Content-Length': String(byteLength(text)) }, body: text };
}

/** An item of a streamed reply: text, or the events of a watch. */
export function pieceText(item: unknown, inFieldOrder: Network['inFieldOrder']): string {
  return Array.isArray(item) ? item.map((event) => `${JSON.stringify(inFieldOrder(event))}\n`).join('') : String(item);
}

export function headerPairs({ headers }: HttpAnswer): (readonly [name: string, value: string])[] {
  return Object.entries(headers).flatMap(([name, values]) => [values].flat().map((value) => [name, value] as const));
}

/** Names are case-insensitive. */
export function headerOf(answer: HttpAnswer, wanted: string): string | undefined {
  return headerPairs(answer).find(([name]) => name.toLowerCase() === wanted.toLowerCase())?.[1];
}

/** The status line and the headers, with the empty line after them. */
export function headOf(answer: HttpAnswer, isHttp2 = false): string {
  const lines = headerPairs(answer).map(([name, value]) => `${isHttp2 ? name.toLowerCase() : name}: ${value}\n`);
  const first = isHttp2 ? `HTTP/2 ${answer.status} ` : `HTTP/1.1 ${answer.status} ${statusText(answer.status)}`;
  return `${first}\n${lines.join('')}\n`;
}

export const NETWORK_UNREACHABLE = 'Network is unreachable';

const FAILURES: readonly (readonly [RegExp, FetchFailure['kind'], string])[] = [
  [/tls:|x509:/, 'tls', 'Protocol error'],
  [/refused/, 'refused', 'Connection refused'],
  [/network is unreachable/, 'unreachable', NETWORK_UNREACHABLE],
  [/no route|unreachable/, 'unreachable', 'No route to host'],
  [/timeout/, 'unconnected', 'Connection timed out'],
  [/deadline/, 'timeout', 'Connection timed out'],
  [/^EOF$/, 'closed', 'Connection reset by peer'],
  [/malformed HTTP/, 'malformed', 'Connection reset by peer'],
];

export function failureOf(error: string): FetchFailure {
  const [, kind = 'reset', text = 'Connection reset by peer'] = FAILURES.find(([words]) => words.test(error)) ?? [];
  return { kind, error, text };
}
