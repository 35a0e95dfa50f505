/** The `server` blocks of a configuration, and which server and location a request belongs to. @source https://nginx.org/en/docs/http/request_processing.html */

import { deepFreeze } from '../../kernel/clone.ts';
import { isIpv4 } from '../../lib/network/resolver.ts';
import { validSteadyRegex } from '../../lib/regex/steady-regex.ts';
import { allDirectives, type Directive } from './config.ts';
import { named, type Scopes, setting } from './scopes.ts';

export interface NginxServer {
  readonly ports: readonly number[];
  /** Ports that use TLS. */
  readonly securePorts: readonly number[];
  /** Paths of its certificate and key, if it uses TLS. */
  readonly tls: { readonly certificate: string; readonly key: string } | undefined;
  readonly names: readonly string[];
  /** The block `http`, and its own. */
  readonly scopes: Scopes;
}

const serversCache = new Map<readonly Directive[], readonly NginxServer[]>();

/** @param directives  frozen; the same object for the same configuration, because the result is cached */
export function serversOf(directives: readonly Directive[]): readonly NginxServer[] {
  let servers = serversCache.get(directives);
  if (servers === undefined) {
    servers = deepFreeze(directives.flatMap(readServers));
    if (serversCache.size >= 32) serversCache.clear();
    serversCache.set(directives, servers);
  }
  return servers;
}

/** A server of `stream` or `mail` listens too. That directive is its outer scope, so that its requests are refused. */
function readServers(outer: Directive): NginxServer[] {
  return named(outer.block ?? [], 'server').map(({ block = [] }) => {
    const scopes = [outer.name === 'http' ? (outer.block ?? []) : [outer], block];
    const listens = listensOf({ scopes });
    const [certificate, key] = [setting(scopes, 'ssl_certificate'), setting(scopes, 'ssl_certificate_key')];
    const isSecure = setting(scopes, 'ssl') === 'on';
    const securePorts = listens.filter(({ args }) => isSecure || args.includes('ssl')).map(portOf);
    const names = named(block, 'server_name').flatMap(({ args }) => args);
    const tls =
      securePorts.length > 0 && certificate !== undefined && key !== undefined ? { certificate, key } : undefined;
    return { ports: listens.length === 0 ? [80] : listens.map(portOf), securePorts, tls, names, scopes };
  });
}

const portOf = ({ args }: Directive) => Number(/(?:^|:)(\d+)$/.exec(args[0] ?? '')?.[1] ?? 80);

export function listensOf({ scopes }: Pick<NginxServer, 'scopes'>, port?: number): Directive[] {
  return named(scopes.at(-1) ?? [], 'listen').filter(
    (each) => !each.args[0]?.startsWith('unix:') && (port === undefined || portOf(each) === port),
  );
}

/** Whether a server has this port only on the loopback interface. */
export function isLocal(server: NginxServer, port: number): boolean {
  const listens = listensOf(server, port);
  return listens.length > 0 && listens.every(({ args: [address = ''] }) => /^(127\.|localhost|\[::1\])/.test(address));
}

/** The server for requests that match no name. */
export function defaultServer(servers: readonly NginxServer[], port: number): NginxServer | undefined {
  const isMarked = ({ args }: Directive) => args.includes('default_server') || args.includes('default');
  const here = servers.filter(({ ports }) => ports.includes(port));
  return here.find((server) => listensOf(server, port).some(isMarked)) ?? here[0];
}

/** Precedence of names: the exact one, the longest that begins with `*`, the longest that ends with it, the first regular expression. */
export function serverFor(servers: readonly NginxServer[], port: number, host: string, isFromLoopback: boolean) {
  const all = servers.filter(({ ports }) => ports.includes(port));
  const preferred = all.filter((server) => isLocal(server, port) === isFromLoopback);
  const here = preferred.length > 0 ? preferred : all;
  const names = here.flatMap((server) => server.names.map((name) => ({ server, name })));
  const longest = (matches: (name: string) => boolean) =>
    names.filter(({ name }) => matches(name.toLowerCase())).sort((a, b) => b.name.length - a.name.length)[0];
  const plain =
    longest((name) => name === host) ??
    longest((name) => /^\*?\./.test(name) && (name[0] === '.' ? `.${host}` : host).endsWith(name.replace('*', ''))) ??
    longest((name) => name.endsWith('.*') && host.startsWith(name.slice(0, -1)));
  if (plain !== undefined) return { server: plain.server };
  for (const { server, name } of names) {
    const match = name.startsWith('~') ? matchOf(name.slice(1), host) : undefined;
    if (match !== undefined) return { server, match };
  }
  return { server: defaultServer(here, port) };
}

export function matchOf(pattern: string, text: string, ignoresCase = false): RegExpExecArray | undefined {
  const source = pattern.replace(/^\(\?i\)/, '').replaceAll('(?P<', '(?<');
  return validSteadyRegex(source, ignoresCase || pattern.startsWith('(?i)') ? 'i' : '')?.exec(text) ?? undefined;
}

/** The modifier of a location may touch its path: `=/exact`. */
export function patternOf({ args }: Directive): { readonly modifier: string; readonly path: string } {
  const [, modifier = '', path = ''] = /^(=|\^~|~\*?|) ?(.*)$/s.exec(args.join(' ')) ?? [];
  return { modifier, path };
}

interface FoundLocation {
  /** A location, then those nested in it. */
  readonly chain: readonly Directive[];
  readonly match?: RegExpExecArray | undefined;
  /** No regular expression of an outer block can replace it. */
  readonly isFinal: boolean;
  /** The location passes requests on, and its prefix is the path with one more slash. */
  readonly lacksSlash?: true;
}

/** Precedence of locations: an exact match, the first matching regular expression, the longest prefix. */
export function locationFor(block: readonly Directive[], uri: string): FoundLocation {
  const all = named(block, 'location').map((location) => ({ location, ...patternOf(location) }));
  const plain = all.filter(({ modifier }) => !modifier.startsWith('~'));
  const exact = plain.find(({ modifier, path }) => modifier === '=' && path === uri);
  if (exact !== undefined) return { chain: [exact.location], isFinal: true };
  const [longest] = plain
    .filter(({ modifier, path }) => modifier !== '=' && uri.startsWith(path))
    .sort((a, b) => b.path.length - a.path.length);
  const below = plain.find(({ path, location }) => path === `${uri}/` && named(location.block ?? [], 'proxy_pass')[0]);
  if (below !== undefined && longest?.path !== uri) return { chain: [below.location], isFinal: true, lacksSlash: true };
  const within = (location: Directive): FoundLocation => {
    const inner = locationFor(location.block ?? [], uri);
    return { ...inner, chain: [location, ...inner.chain] };
  };
  const byPrefix = longest === undefined ? { chain: [], isFinal: false } : within(longest.location);
  if (byPrefix.isFinal || longest?.modifier === '^~') return byPrefix;
  for (const { location, modifier, path } of all) {
    const match = modifier.startsWith('~') ? matchOf(path, uri, modifier === '~*') : undefined;
    if (match !== undefined) return { match, ...within(location), isFinal: true };
  }
  return byPrefix;
}

/**
 * Hosts that nginx resolves when it loads a configuration, with their places: the servers of each `upstream`,
 * and what `proxy_pass` names if that is no `upstream` and has no variables.
 */
export function upstreamHosts(directives: readonly Directive[]): Map<string, string> {
  const all = allDirectives(directives);
  const groups = named(all, 'upstream');
  const hostOf = ({ args: [target = ''] }: Directive) => target.replace(/^https?:\/\//, '').replace(/[:/].*$/, '');
  const servers = groups.flatMap(({ block = [] }) => named(block, 'server'));
  const passed = named(all, 'proxy_pass').filter((each) => !groups.some(({ args }) => args[0] === hostOf(each)));
  const needed = [...servers, ...passed].filter(({ args }) => !args[0]?.includes('$') && !args.includes('resolve'));
  const names = needed.filter((each) => hostOf(each) !== 'unix' && !isIpv4(hostOf(each)));
  // The error about a server of an `upstream` has its port too.
  const shown = (each: Directive) => (each.name === 'server' ? each.args[0] : hostOf(each));
  return new Map(
    names
      .toReversed()
      .map((each) => [hostOf(each), `"${shown(each)}" in ${each.place}`] as const)
      .reverse(),
  );
}
