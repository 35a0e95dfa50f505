/** nginx's variables. @source https://nginx.org/en/docs/varindex.html */

import { byteLength } from '../../lib/bytes.ts';
import { LimitError } from '../../lib/limit.ts';
import { memoizeLast } from '../../lib/memoize-last.ts';
import { formatDate } from '../../lib/time/strftime.ts';
import { loginOf } from '../shared/basic-auth.ts';
import { headerOf } from '../shared/http-text.ts';
import type { Directive } from './config.ts';
import { limitOf, named, setting } from './scopes.ts';
import { matchOf } from './servers.ts';
import { capture, schemeOf, type Visit, type Worker } from './visit.ts';

type Getter = (visit: Visit, worker: Worker) => string;

export const hostOf = ({ request, server }: Pick<Visit, 'request' | 'server'>) =>
  (headerOf(request, 'Host') ?? '').replace(/:\d+$/, '').toLowerCase() || (server.names[0] ?? '');

const rootOf: Getter = ({ scopes }, { me }) => setting(scopes, 'root') ?? `${me.home}/html`;
/** Like nginx, it formats the time once a second. */
const lastTime = memoizeLast<string>();
const empty = () => '';

const BUILT_IN: ReadonlyMap<string, Getter> = new Map(
  Object.entries<Getter>({
    args: ({ args }) => args,
    binary_remote_addr: ({ ip }) => ip,
    connection: (_, { me }) => String(me.connections),
    connection_requests: () => '1',
    content_length: ({ request: { body } }) => (body === undefined ? '' : String(byteLength(body))),
    content_type: ({ request }) => headerOf(request, 'Content-Type') ?? '',
    document_root: rootOf,
    document_uri: ({ uri }) => uri,
    host: hostOf,
    hostname: (_, { me }) => me.hostname,
    https: (visit) => (schemeOf(visit) === 'https' ? 'on' : ''),
    is_args: ({ args }) => (args === '' ? '' : '?'),
    msec: (_, { wallMs }) => (wallMs / 1_000).toFixed(3),
    nginx_version: (_, { me }) => me.version,
    pid: () => '29',
    pipe: () => '.',
    proxy_add_x_forwarded_for: ({ request, ip }) => [headerOf(request, 'X-Forwarded-For') ?? [], ip].flat().join(', '),
    query_string: ({ args }) => args,
    remote_addr: ({ ip }) => ip,
    remote_user: ({ request }) => loginOf(request)?.user ?? '',
    request: ({ request }) => `${request.method} ${request.path} HTTP/1.1`,
    request_filename: (visit, worker) => rootOf(visit, worker) + visit.uri,
    request_id: ({ variables }, worker) => variables.set('request_id', worker.newId()).get('request_id') ?? '',
    request_length: ({ request: { method, path, headers = {}, body = '' } }) =>
      String(
        byteLength(
          [`${method} ${path} HTTP/1.1`, ...Object.entries(headers).map((pair) => pair.join(': ')), '', body].join(
            '\r\n',
          ),
        ),
      ),
    request_method: ({ method }) => method,
    request_time: ({ startedMs }, { wallMs }) => ((wallMs - startedMs) / 1_000).toFixed(3),
    request_uri: ({ request }) => request.path,
    scheme: schemeOf,
    server_addr: (_, { ip }) => ip,
    server_name: ({ server }) => server.names[0] ?? '',
    server_port: ({ port }) => String(port),
    server_protocol: () => 'HTTP/1.1',
    time_iso8601: (_, { wallMs }) => formatDate(wallMs, '%Y-%m-%dT%T+00:00'),
    time_local: (_, { wallMs }) => lastTime([Math.floor(wallMs / 1_000)], () => formatDate(wallMs, '%d/%b/%Y:%T %z')),
    uri: ({ uri }) => uri,
    // These get their values later in the work on a request.
    body_bytes_sent: empty,
    proxy_host: empty,
    realip_remote_addr: ({ ip }) => ip,
    remote_port: empty,
    request_body: empty,
    status: empty,
    upstream_addr: empty,
    upstream_response_time: empty,
    upstream_status: empty,
  }),
);

/** The other variables of nginx and its modules. */
const NOT_SIMULATED =
  /^(ancient_browser|bytes_sent|connection_time|connections_\w+|date_(gmt|local)|gzip_ratio|http[23]|invalid_referer|limit_\w+|modern_browser|msie|proxy_(port|protocol_\w+)|realip_remote_port|realpath_root|request_(body_file|completion|port)|is_request_port|secure_link\w*|slice_range|(fastcgi|geoip|otel|sent_trailer|ssl|tcpinfo|uid|upstream)_\w+)$/;

/** Families whose names end in that of a header, a parameter or a cookie. */
const FAMILY = /^(http|arg|cookie|sent_http|upstream_http)_(\w+)$/;

export const VARIABLE = /\$(?:\{(\w+)\}|(\d|\w+))/g;

export function isBuiltIn(name: string): boolean {
  return BUILT_IN.has(name) || FAMILY.test(name) || NOT_SIMULATED.test(name) || /^\d$/.test(name);
}

/** @throws LimitError for a variable that is not simulated */
export function expand(worker: Worker, visit: Visit, text: string): string {
  if (!text.includes('$')) return text;
  return text.replace(VARIABLE, (_, braced?: string, plain = '') => variable(worker, visit, braced ?? plain));
}

export function variable(worker: Worker, visit: Visit, name: string): string {
  const known = visit.variables.get(name) ?? BUILT_IN.get(name)?.(visit, worker);
  if (known !== undefined) return known;
  const [http = []] = visit.scopes;
  const defines = ({ args }: Directive) => args.at(-1) === `$${name}`;
  const map = named(http, 'map').find(defines);
  if (map !== undefined) return mapped(worker, visit, name, map);
  const lacking =
    [...named(http, 'geo'), ...named(http, 'split_clients')].find(defines) ??
    visit.scopes.flatMap((block) => named(block, 'js_set')).find(({ args }) => args[0] === `$${name}`);
  if (lacking !== undefined) throw limitOf(lacking);
  const [, family, key = ''] = FAMILY.exec(name) ?? [];
  if (family === undefined && NOT_SIMULATED.test(name)) throw new LimitError(`nginx's variable $${name}`);
  if (family === 'http')
    return (
      Object.entries(visit.request.headers ?? {}).find(([each]) => variableName(each) === key.toLowerCase())?.[1] ?? ''
    );
  if (family === 'arg') return valueIn(visit.args.split('&'), key);
  return family === 'cookie' ? valueIn((headerOf(visit.request, 'Cookie') ?? '').split(/; */), key) : '';
}

const variableName = (header: string) => header.toLowerCase().replaceAll('-', '_');

/** Makes the headers of a response available as `$sent_http_…` or `$upstream_http_…`. */
export function noteHeaders(
  { variables }: Visit,
  family: string,
  headers: Readonly<Record<string, string>> = {},
): void {
  for (const [name, value] of Object.entries(headers)) variables.set(`${family}_${variableName(name)}`, value);
}

function valueIn(pairs: readonly string[], key: string): string {
  return pairs.find((pair) => pair.toLowerCase().startsWith(`${key.toLowerCase()}=`))?.slice(key.length + 1) ?? '';
}

/** Precedence in a `map`: the same text, the longest mask of `hostnames`, the first regular expression, the default. */
function mapped(worker: Worker, visit: Visit, name: string, { args: [source = ''], block = [] }: Directive): string {
  // A map that needs its own variable finds it empty.
  visit.variables.set(name, '');
  const given = expand(worker, visit, source);
  const text = given.toLowerCase();
  const rows = block.filter(({ args }) => args.length > 0);
  const masks = named(block, 'hostnames').length === 0 ? [] : rows.toSorted((a, b) => b.name.length - a.name.length);
  const matches = ({ name: key }: Directive) => {
    const match = key.startsWith('~') ? matchOf(key.replace(/^~\*?/, ''), given, key[1] === '*') : undefined;
    capture(visit, match);
    return match !== undefined;
  };
  const row =
    rows.find(({ name: key }) => key !== 'default' && key.replace(/^\\/, '').toLowerCase() === text) ??
    masks.find(
      ({ name: key }) => /^\*?\./.test(key) && (key[0] === '.' ? `.${text}` : text).endsWith(key.replace('*', '')),
    ) ??
    masks.find(({ name: key }) => key.endsWith('.*') && text.startsWith(key.slice(0, -1))) ??
    (given === '' ? undefined : rows.find(matches)) ??
    named(block, 'default')[0];
  const value = expand(worker, visit, row?.args[0] ?? '');
  visit.variables.set(name, value);
  return value;
}
