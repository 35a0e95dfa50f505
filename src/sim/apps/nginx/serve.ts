/** Finds the response to a request in nginx's configuration. @source https://nginx.org/en/docs/http/request_processing.html */

import { nginxPage } from '../../k8s/api/protocols/nginx-page.ts';
import { deepFreeze } from '../../kernel/clone.ts';
import { contains, parseCidr, parseIp } from '../../lib/address.ts';
import type { AppRequest, AppResponse } from '../../lib/network/http.ts';
import { percentDecoded } from '../../lib/network/percent-decode.ts';
import { isIpv4 } from '../../lib/network/resolver.ts';
import { validSteadyRegex } from '../../lib/regex/steady-regex.ts';
import { type ConfigFiles, type Directive, durationMs } from './config.ts';

export interface SiteFiles extends ConfigFiles {
  isDirectory(path: string): boolean;
}

export interface NginxServer {
  readonly ports: readonly number[];
  /** Ports that use TLS. */
  readonly securePorts: readonly number[];
  /** Paths of its certificate and key, if it uses TLS. */
  readonly tls: { readonly certificate: string; readonly key: string } | undefined;
  readonly names: readonly string[];
  /** Directives that apply to the server, from the outermost block to its own. */
  readonly scopes: readonly (readonly Directive[])[];
  /** Name of an `upstream` block → its servers. */
  readonly groups: Readonly<Record<string, readonly string[]>>;
}

export type NginxAnswer = { readonly logs: RequestLogs } & (
  | { readonly kind: 'answers'; readonly response: AppResponse; readonly problem?: string; readonly server: string }
  | ({ readonly kind: 'passes' } & Passing)
);

/** The files in which a request is logged. Undefined: the configuration names none below its top level. */
export interface RequestLogs {
  readonly access?: readonly string[] | undefined;
  readonly error?: string | undefined;
}

export interface Passing {
  readonly address: string;
  readonly isSecure: boolean;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly connectTimeoutMs: number;
  readonly readTimeoutMs: number;
  /** Set if variables make up the address. nginx then asks this name server for each request; '' if there is no `resolver`. */
  readonly resolver: string | undefined;
}

const serversCache = new Map<readonly Directive[], readonly NginxServer[]>();

/** @param directives  frozen; the same object for the same configuration, because the result is cached */
export function serversOf(directives: readonly Directive[]): readonly NginxServer[] {
  let servers = serversCache.get(directives);
  if (servers === undefined) {
    servers = deepFreeze(readServers(directives));
    if (serversCache.size >= 32) serversCache.clear();
    serversCache.set(directives, servers);
  }
  return servers;
}

function readServers(directives: readonly Directive[]): NginxServer[] {
  const http = directives.find(({ name }) => name === 'http')?.block ?? [];
  const groups = Object.fromEntries(
    http.flatMap(({ name, args, block = [] }) =>
      name === 'upstream' ? [[args[0] ?? '', valuesOf(block, 'server').map((address) => withPort(address, 80))]] : [],
    ),
  );
  return http.flatMap(({ name, block }) => {
    if (name !== 'server' || block === undefined) return [];
    const listens = block.filter((each) => each.name === 'listen' && !each.args[0]?.startsWith('unix:'));
    const certificate = valuesOf([...http, ...block], 'ssl_certificate').at(-1);
    const key = valuesOf([...http, ...block], 'ssl_certificate_key').at(-1);
    const portOf = ({ args }: Directive) => Number(/(?:^|:)(\d+)$/.exec(args[0] ?? '')?.[1] ?? 80);
    const ports = listens.map(portOf);
    const isSecure = valuesOf(block, 'ssl')[0] === 'on';
    const securePorts = listens.filter(({ args }) => isSecure || args.includes('ssl')).map(portOf);
    const names = block.flatMap((each) => (each.name === 'server_name' ? each.args : []));
    const tls =
      securePorts.length > 0 && certificate !== undefined && key !== undefined ? { certificate, key } : undefined;
    return [{ ports: ports.length === 0 ? [80] : ports, securePorts, tls, names, scopes: [http, block], groups }];
  });
}

/** Hosts that nginx resolves at startup, with their place in the configuration: those in `proxy_pass`, unless they contain variables. */
export function upstreamHosts(directives: readonly Directive[]): Map<string, string> {
  const hosts = new Map<string, string>();
  const groups = new Set<string>();
  const incoming = (list: readonly Directive[], context: string) => {
    for (const { name, args, place, block } of list) {
      const target = args[0] ?? '';
      if (name === 'upstream') groups.add(target);
      if (block !== undefined) incoming(block, name);
      const isUpstream = name === 'proxy_pass' || (name === 'server' && context === 'upstream');
      const host = target.replace(/^https?:\/\//, '').replace(/[:/].*$/, '');
      if (isUpstream && !target.includes('$') && host !== 'unix' && !isIpv4(host)) hosts.set(host, place);
    }
  };
  incoming(directives, 'main');
  for (const group of groups) hosts.delete(group);
  return hosts;
}

interface NginxRequest {
  readonly server: NginxServer;
  readonly hostname: string;
  readonly version: string;
  readonly request: AppRequest;
  readonly port: number;
  readonly from: Caller;
  /** Capture groups of the regular expression that selected the location. */
  readonly groups: readonly string[];
  /** Those of `set`. */
  readonly variables: ReadonlyMap<string, string>;
}

/** The client of a request, and the time. */
export interface Caller {
  readonly port: number;
  readonly ip: string;
  /** Counts requests, for round-robin over the servers of an upstream. */
  readonly turn: number;
  readonly serverIp: string;
  /** Time in the format of the access log: `01/Jan/2026:09:00:00 +0000`. */
  readonly time: string;
  /** Creates 32 hexadecimal digits, for `$request_id`. */
  newId(): string;
}

export function answerNginx(
  me: { readonly servers: readonly NginxServer[]; readonly hostname: string; readonly version: string },
  request: AppRequest,
  from: Caller,
  files: SiteFiles,
): NginxAnswer {
  const host = (request.headers?.['Host'] ?? '').replace(/:\d+$/, '');
  const here = me.servers.filter(({ ports }) => ports.includes(from.port));
  const server = here.find(({ names }) => names.some((name) => isName(name, host))) ?? here[0] ?? me.servers[0]!;
  const uri = percentDecoded(request.path.split('?')[0]!);
  const own = server.scopes.at(-1)!;
  const { location, groups } = locationFor(own, uri);
  const scopes = location?.block === undefined ? server.scopes : [...server.scopes, location.block];
  const { hostname, version } = me;
  const variables = new Map<string, string>();
  const incoming: NginxRequest = { server, hostname, version, request, port: from.port, from, groups, variables };
  for (const { name, args } of scopes.filter((scope) => directive(scope, 'set') !== undefined).flat())
    if (name === 'set') variables.set((args[0] ?? '').slice(1), expand(incoming, args[1] ?? ''));
  const returned = directive(own, 'return') ?? (location?.block && directive(location.block, 'return'));
  if (returned !== undefined) return answers(incoming, returnAnswer(incoming, returned, scopes), scopes);
  const block = location?.block ?? [];
  if (directive(block, 'stub_status') !== undefined)
    return answers(incoming, page(200, 'Active connections: 1 \n', 'text/plain'), scopes);
  if (isDenied(scopes, from.ip)) return answers(incoming, nginxError(version, 403), scopes, 'access forbidden by rule');
  const passed = directive(block, 'proxy_pass')?.args[0];
  if (passed !== undefined) return proxyPass(incoming, passed, location, scopes, from.turn);
  return fromFiles(incoming, uri, location, scopes, files);
}

/** The first `allow` or `deny` that matches decides. Those of an inner block replace those of the outer ones. */
function isDenied(scopes: NginxServer['scopes'], client: string): boolean {
  if (inherited(scopes, 'deny') === undefined) return false;
  const rules = scopes.map((scope) => scope.filter(({ name }) => name === 'allow' || name === 'deny'));
  const ip = parseIp(client);
  const matches = ({ args: [range = ''] }: Directive) => {
    const cidr = parseCidr(range.includes('/') ? range : `${range}/32`);
    return range === 'all' || (cidr !== undefined && ip !== undefined && contains(cidr, ip));
  };
  return rules.findLast(({ length }) => length > 0)?.find(matches)?.name === 'deny';
}

function isName(pattern: string, host: string): boolean {
  if (pattern.startsWith('*.')) return host.endsWith(pattern.slice(1));
  if (pattern.startsWith('~')) return validSteadyRegex(pattern.slice(1))?.test(host) === true;
  return pattern === host && host !== '';
}

/** Precedence of locations: an exact match, the first matching regular expression, the longest prefix. */
function locationFor(own: readonly Directive[], uri: string) {
  const all = own.filter(({ name }) => name === 'location');
  const exact = all.find(({ args }) => args[0] === '=' && args[1] === uri);
  if (exact !== undefined) return { location: exact, groups: [] };
  const prefixOf = ({ args }: Directive) => (args.length === 1 ? args[0]! : args[0] === '^~' ? args[1]! : undefined);
  let longest: Directive | undefined;
  for (const each of all) {
    const prefix = prefixOf(each);
    if (prefix === undefined || !uri.startsWith(prefix)) continue;
    if (prefix.length > (longest === undefined ? -1 : prefixOf(longest)!.length)) longest = each;
  }
  if (longest?.args[0] !== '^~')
    for (const location of all) {
      const [kind = '', pattern = ''] = location.args;
      const match =
        kind === '~' || kind === '~*' ? validSteadyRegex(pattern, kind === '~*' ? 'i' : '')?.exec(uri) : undefined;
      if (match) return { location, groups: match.slice(1) };
    }
  return { location: longest, groups: [] };
}

function returnAnswer(incoming: NginxRequest, { args }: Directive, scopes: NginxServer['scopes']): AppResponse {
  const [first = '', second] = args;
  const status = /^\d{3}$/.test(first) ? Number(first) : 302;
  const text = expand(incoming, /^\d{3}$/.test(first) ? (second ?? '') : first);
  if ([301, 302, 303, 307, 308].includes(status)) {
    const error = nginxError(incoming.version, status);
    return { ...error, headers: { ...error.headers, Location: text } };
  }
  if (second === undefined && status >= 300) return nginxError(incoming.version, status);
  return page(status, text, inherited(scopes, 'default_type')?.args[0] ?? 'text/plain');
}

function proxyPass(
  incoming: NginxRequest,
  target: string,
  location: Directive | undefined,
  scopes: NginxServer['scopes'],
  turn: number,
): NginxAnswer {
  const [, scheme = 'http', place = '', path] =
    /^(?:(https?):\/\/)?([^/]+)(\/.*)?$/.exec(expand(incoming, target)) ?? [];
  const group = Object.hasOwn(incoming.server.groups, place) ? incoming.server.groups[place] : undefined;
  const isSecure = scheme === 'https';
  const address = group?.[turn % group.length] ?? withPort(place, isSecure ? 443 : 80);
  const prefix = location?.args.at(-1) ?? '';
  const rest = path === undefined ? incoming.request.path : path + incoming.request.path.slice(prefix.length);
  const own = scopes.toReversed().find((scope) => directive(scope, 'proxy_set_header') !== undefined) ?? [];
  const headers: Record<string, string> = { Host: place, Connection: 'close' };
  for (const { name, args } of own)
    if (name === 'proxy_set_header') headers[args[0] ?? ''] = expand(incoming, args[1] ?? '');
  const [server] = inherited(scopes, 'resolver')?.args ?? [];
  const resolver = server === undefined ? '' : withPort(server, 53);
  return {
    kind: 'passes',
    address,
    isSecure,
    path: rest,
    headers,
    connectTimeoutMs: timeoutMsOf(scopes, 'proxy_connect_timeout'),
    readTimeoutMs: timeoutMsOf(scopes, 'proxy_read_timeout'),
    resolver: target.includes('$') ? resolver : undefined,
    logs: logsOf(scopes),
  };
}

function timeoutMsOf(scopes: NginxServer['scopes'], name: string): number {
  return Math.max(1, durationMs(inherited(scopes, name)?.args[0] ?? '') ?? 60_000);
}

function logsOf(scopes: NginxServer['scopes']): RequestLogs {
  const own = scopes.findLast((scope) => directive(scope, 'access_log') !== undefined);
  return { access: own && valuesOf(own, 'access_log'), error: inherited(scopes, 'error_log')?.args[0] };
}

function fromFiles(
  incoming: NginxRequest,
  uri: string,
  location: Directive | undefined,
  scopes: NginxServer['scopes'],
  files: SiteFiles,
): NginxAnswer {
  const { version } = incoming;
  const alias = location?.block && directive(location.block, 'alias')?.args[0];
  const root = inherited(scopes, 'root')?.args[0] ?? '/etc/nginx/html';
  const pathOf = (wanted: string) =>
    alias === undefined ? `${root.replace(/\/$/, '')}${wanted}` : alias + wanted.slice(location!.args.at(-1)!.length);
  const { isDirectory } = files;
  const tried = inherited(scopes, 'try_files')?.args.map((each) => expand(incoming, each)) ?? [];
  const last = tried.pop();
  const wanted =
    last === undefined
      ? uri
      : (tried.find((each) =>
          each.endsWith('/') ? isDirectory(pathOf(each)) : files.read(pathOf(each)) !== undefined,
        ) ?? last);
  if (wanted.startsWith('=')) return answers(incoming, nginxError(version, Number(wanted.slice(1))), scopes);
  const path = pathOf(wanted);
  if (wanted.endsWith('/')) {
    const indexes = inherited(scopes, 'index')?.args ?? ['index.html'];
    const index = indexes.map((name) => path + name).find((each) => files.read(each) !== undefined);
    if (index !== undefined) return readable(incoming, index, scopes, files);
    if (wanted !== '/' && !isDirectory(path)) return missing(incoming, path + (indexes[0] ?? ''), scopes);
    if (inherited(scopes, 'autoindex')?.args[0] === 'on')
      return answers(incoming, listing(uri, files.match(`${path}*`), isDirectory), scopes);
    return answers(incoming, nginxError(version, 403), scopes, `directory index of "${path}" is forbidden`);
  }
  if (files.read(path) !== undefined) return readable(incoming, path, scopes, files);
  if (!isDirectory(path)) return missing(incoming, path, scopes);
  const moved = nginxError(version, 301);
  const host = incoming.request.headers?.['Host'] ?? incoming.hostname;
  return answers(incoming, { ...moved, headers: { ...moved.headers, Location: `http://${host}${uri}/` } }, scopes);
}

/** The file, if the workers may read it. */
function readable(incoming: NginxRequest, path: string, scopes: NginxServer['scopes'], files: SiteFiles): NginxAnswer {
  const { version } = incoming;
  if (files.isForbidden(path))
    return answers(incoming, nginxError(version, 403), scopes, `open() "${path}" failed (13: Permission denied)`);
  return answers(incoming, fileAnswer(path, files.read(path) ?? ''), scopes);
}

function missing(incoming: NginxRequest, path: string, scopes: NginxServer['scopes']): NginxAnswer {
  return answers(
    incoming,
    nginxError(incoming.version, 404),
    scopes,
    `open() "${path}" failed (2: No such file or directory)`,
  );
}

function listing(uri: string, paths: readonly string[], isDirectory: (path: string) => boolean): AppResponse {
  const links = paths.map((path) => path.slice(path.lastIndexOf('/') + 1) + (isDirectory(path) ? '/' : ''));
  const directoriesFirst = links.toSorted((a, b) => Number(b.endsWith('/')) - Number(a.endsWith('/')));
  const lines = directoriesFirst.map((name) => `<a href="${name}">${name}</a>\n`).join('');
  const title = `Index of ${uri}`;
  const head = `<html>\n<head><title>${title}</title></head>\n<body>\n<h1>${title}</h1><hr><pre><a href="../">../</a>\n`;
  return page(200, `${head}${lines}</pre><hr></body>\n</html>\n`, 'text/html');
}

function answers(
  incoming: NginxRequest,
  response: AppResponse,
  scopes: NginxServer['scopes'],
  problem?: string,
): NginxAnswer {
  const own = scopes.toReversed().find((scope) => directive(scope, 'add_header') !== undefined) ?? [];
  const headers: Record<string, string> = { Server: `nginx/${incoming.version}`, ...response.headers };
  for (const { name, args } of own)
    if (name === 'add_header' && (response.status < 400 || args[2] === 'always'))
      headers[args[0] ?? ''] = expand(incoming, args[1] ?? '');
  const server = incoming.server.names[0] ?? '';
  const body =
    response.headers?.['Content-Type'] === 'text/html' ? filtered(incoming, response.body, scopes) : response.body;
  return {
    kind: 'answers',
    response: { ...response, headers, body },
    server,
    logs: logsOf(scopes),
    ...(problem !== undefined && { problem }),
  };
}

/** `sub_filter` replaces text in responses: the first occurrence, or all of them. */
function filtered(incoming: NginxRequest, body: string, scopes: NginxServer['scopes']): string {
  const own = scopes.toReversed().find((scope) => directive(scope, 'sub_filter') !== undefined) ?? [];
  const isOnce = inherited(scopes, 'sub_filter_once')?.args[0] !== 'off';
  let text = body;
  for (const { name, args } of own) {
    const [wanted = '', value = ''] = args;
    if (name !== 'sub_filter' || wanted === '' || !text.includes(wanted)) continue;
    const other = expand(incoming, value);
    text = isOnce ? text.replace(wanted, () => other) : text.replaceAll(wanted, () => other);
  }
  return text;
}

function expand(
  { server, hostname, version, request, port, from, groups, variables }: NginxRequest,
  text: string,
): string {
  if (!text.includes('$')) return text;
  const [path = '', query = ''] = request.path.split('?');
  const host = request.headers?.['Host'] ?? '';
  const known: Readonly<Record<string, string>> = {
    args: query,
    connection: '1',
    host: host.replace(/:\d+$/, '') || (server.names[0] ?? ''),
    hostname,
    http_host: host,
    is_args: query === '' ? '' : '?',
    nginx_version: version,
    proxy_add_x_forwarded_for: from.ip,
    query_string: query,
    remote_addr: from.ip,
    ...(text.includes('request_id') && { request_id: from.newId() }),
    request_method: request.method,
    request_uri: request.path,
    scheme: server.securePorts.includes(port) ? 'https' : 'http',
    server_addr: from.serverIp,
    server_name: server.names[0] ?? '',
    server_port: String(port),
    time_local: from.time,
    uri: percentDecoded(path),
  };
  const header = (name: string) =>
    Object.entries(request.headers ?? {}).find(([key]) => key.toLowerCase().replaceAll('-', '_') === name)?.[1] ?? '';
  return text.replace(/\$\{?(\w+)\}?/g, (_, name: string) => {
    if (/^\d$/.test(name)) return groups[Number(name) - 1] ?? '';
    return variables.get(name) ?? known[name] ?? (name.startsWith('http_') ? header(name.slice(5)) : '');
  });
}

const TYPES: Readonly<Record<string, string>> = {
  css: 'text/css',
  gif: 'image/gif',
  htm: 'text/html',
  html: 'text/html',
  jpg: 'image/jpeg',
  js: 'application/javascript',
  json: 'application/json',
  png: 'image/png',
  svg: 'image/svg+xml',
  txt: 'text/plain',
  xml: 'text/xml',
};

function fileAnswer(path: string, content: string): AppResponse {
  return page(200, content, TYPES[path.slice(path.lastIndexOf('.') + 1)] ?? 'application/octet-stream');
}

function page(status: number, body: string, type: string): AppResponse {
  return { status, headers: { 'Content-Type': type }, body };
}

export function nginxError(version: string, status: number): AppResponse {
  return nginxPage(status, `nginx/${version}`);
}

/** A cache: the first directive of each name in a block. */
const firstDirectives = new WeakMap<readonly Directive[], ReadonlyMap<string, Directive>>();

function directive(scope: readonly Directive[], name: string): Directive | undefined {
  let byName = firstDirectives.get(scope);
  if (byName === undefined) {
    byName = new Map(scope.toReversed().map((each) => [each.name, each]));
    firstDirectives.set(scope, byName);
  }
  return byName.get(name);
}

function inherited(scopes: NginxServer['scopes'], name: string): Directive | undefined {
  const scope = scopes.findLast((each) => directive(each, name) !== undefined);
  return scope && directive(scope, name);
}

function valuesOf(scope: readonly Directive[], name: string): string[] {
  return scope.flatMap((each) => (each.name === name ? [each.args[0] ?? ''] : []));
}

function withPort(address: string, port: number): string {
  return /:\d+$/.test(address) ? address : `${address}:${port}`;
}
