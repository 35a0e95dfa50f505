/** Parser for the Corefile: server blocks with zones, a port and plugins. @source coredns/caddy caddyfile/parse.go */
import { isIpv4 } from '../../lib/network/resolver.ts';

export interface ServerBlock {
  /** Zones without trailing dot; '' = the root zone, which contains every name. */
  readonly zones: readonly string[];
  readonly port: number;
  readonly plugins: ReadonlyMap<string, PluginConfig>;
}

export interface PluginConfig {
  readonly args: readonly string[];
  /** The lines of its block, split into words. */
  readonly options: readonly (readonly string[])[];
  readonly line: number;
  /** The line number of each option. */
  readonly optionLines?: readonly number[] | undefined;
  /** The same plugin on an earlier line of the block. */
  readonly previous?: PluginConfig | undefined;
}

export type CorefileResult =
  | { readonly ok: true; readonly blocks: readonly ServerBlock[] }
  | { readonly ok: false; readonly error: string };

/** Plugins compiled into the official CoreDNS; only the first list is simulated. */
export const SIMULATED_PLUGINS: readonly string[] = [
  'errors', 'health', 'ready', 'kubernetes', 'prometheus', 'forward', 'cache', 'loop', 'reload', 'loadbalance', 'log', 'hosts', 'rewrite', 'bufsize', 'debug',
]; // biome-ignore format: a list of names reads best as running text
const OTHER_PLUGINS: readonly string[] = [
  'root', 'metadata', 'geoip', 'cancel', 'tls', 'quic', 'timeouts', 'multisocket', 'nsid', 'bind', 'trace', 'pprof', 'dnstap', 'local', 'dns64', 'any', 'chaos',
  'tsig', 'header', 'acl', 'dnssec', 'autopath', 'minimal', 'template', 'transfer', 'route53', 'azure', 'clouddns', 'k8s_external', 'file', 'auto', 'secondary',
  'etcd', 'grpc', 'erratic', 'whoami', 'on', 'sign', 'view', 'nomad', 'grpc_server', 'https', 'https3', 'import',
]; // biome-ignore format: a list of names reads best as running text

/** @param path  for error messages */
export function parseCorefile(text: string, path: string): CorefileResult {
  const lines = text.split('\n').map((line, i) => ({ words: wordsOf(line), number: i + 1 }));
  const blocks: ServerBlock[] = [];
  let at = 0;
  const wrong = (number: number, why: string): CorefileResult => ({
    ok: false,
    error: `${path}:${number} - Error during parsing: ${why}`,
  });
  while (at < lines.length) {
    const { words, number } = lines[at]!;
    at++;
    if (words.length === 0) continue;
    if (words[0] === 'import') {
      blocks.push({
        zones: [],
        port: 53,
        plugins: new Map([['import', { args: words.slice(1), options: [], line: number }]]),
      });
      continue;
    }
    if (words.at(-1) !== '{') return wrong(number, `Unknown directive '${words[0]}'`);
    const plugins = new Map<string, PluginConfig>();
    let closed = false;
    while (at < lines.length && !closed) {
      const line = lines[at++]!;
      const [name] = line.words;
      if (name === undefined) continue;
      if (name === '}') {
        closed = true;
        continue;
      }
      if (!SIMULATED_PLUGINS.includes(name) && !OTHER_PLUGINS.includes(name))
        return wrong(line.number, `Unknown directive '${name}'`);
      const options: (readonly string[])[] = [];
      const optionLines: number[] = [];
      if (line.words.at(-1) === '{') {
        while (at < lines.length && lines[at]!.words[0] !== '}') {
          const option = lines[at++]!;
          if (option.words.length === 0) continue;
          options.push(option.words);
          optionLines.push(option.number);
        }
        if (at >= lines.length) return wrong(line.number, "Unexpected EOF - looking for '}'");
        at++;
      }
      const args = line.words.slice(1).filter((word) => word !== '{');
      plugins.set(name, { args, options, line: line.number, optionLines, previous: plugins.get(name) });
    }
    if (!closed) return wrong(lines.length, "Unexpected EOF - looking for '}'");
    blocks.push({ ...keysOf(words.slice(0, -1)), plugins });
  }
  return { ok: true, blocks };
}

/** The first plugin that exists in CoreDNS but is not simulated. */
export function notSimulated(blocks: readonly ServerBlock[]): string | undefined {
  for (const { plugins } of blocks)
    for (const name of plugins.keys()) if (!SIMULATED_PLUGINS.includes(name)) return name;
  return undefined;
}

export type ReadFile = (path: string) => string | undefined;

/** Every line of the block that names the plugin, in order. */
export function configsOf({ plugins }: ServerBlock, name: string): PluginConfig[] {
  const configs: PluginConfig[] = [];
  for (let config = plugins.get(name); config !== undefined; config = config.previous) configs.unshift(config);
  return configs;
}

/** The arguments of an option in the plugin's block; undefined if it is not set. */
export function optionOf({ options }: PluginConfig, name: string): readonly string[] | undefined {
  return options.find(([first]) => first === name)?.slice(1);
}

/** Whether the plugin leaves this name to the next one if it does not know it. */
export function fallsThrough(config: PluginConfig, name: string): boolean {
  const zones = optionOf(config, 'fallthrough');
  return zones !== undefined && (zones.length === 0 || isInAnyZone(name, zones));
}

/** Upstream servers of `forward . 10.1.2.3` or `forward . /etc/resolv.conf`. */
export function upstreamsOf(config: PluginConfig | undefined, readFile: ReadFile): string[] {
  return (config?.args.slice(1) ?? []).map(withoutScheme).flatMap((word) => {
    if (isIpv4(word)) return `${word}:53`;
    if (word.includes(':')) return word;
    const file = readFile(word) ?? '';
    return [...file.matchAll(/^nameserver\s+(\S+)/gm)].flatMap(([, ip = '']) => (isIpv4(ip) ? `${ip}:53` : []));
  });
}

export function withoutScheme(upstream: string): string {
  return upstream.replace(/^(dns|tls):\/\//, '');
}

/** The server block with the longest matching zone. */
export function blockFor(blocks: readonly ServerBlock[], name: string): ServerBlock | undefined {
  let best: ServerBlock | undefined;
  let length = -1;
  for (const block of blocks)
    for (const zone of block.zones)
      if (isInZone(name, zone) && zone.length > length) {
        best = block;
        length = zone.length;
      }
  return best;
}

/** True if the name is the zone or below it; the root '' contains everything. */
export function isInZone(name: string, zone: string): boolean {
  return zone === '' || name === zone || name.endsWith(`.${zone}`);
}

/** @param zones  as written in the Corefile */
export function isInAnyZone(name: string, zones: readonly string[]): boolean {
  return zones.some((zone) => isInZone(name, plainName(zone)));
}

/** In lower case and without the final dot. */
export function plainName(name: string): string {
  return name.replace(/\.$/, '').toLowerCase();
}

function keysOf(keys: readonly string[]): { zones: string[]; port: number } {
  let port = 53;
  const zones = keys.map((key) => {
    const plain = key.replace(/^dns:\/\//, '').replace(/,$/, '');
    const [, zone = plain, text] = /^(.*):(\d+)$/.exec(plain) ?? [];
    if (text !== undefined) port = Number(text);
    return plainName(zone);
  });
  return { zones, port };
}

function wordsOf(line: string): string[] {
  const words: string[] = [];
  for (const match of line.matchAll(/"((?:[^"\\]|\\.)*)"|(#.*)|(\S+)/g)) {
    if (match[2] !== undefined) break;
    words.push(match[1] ?? match[3] ?? '');
  }
  return words;
}
