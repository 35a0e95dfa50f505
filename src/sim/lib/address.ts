/**
 * IP addresses and CIDRs, IPv4 and IPv6. Parsing is as lenient as Kubernetes' own (leading zeros in IPv4 are decimal);
 * formatting is canonical (RFC 5952 for IPv6).
 * @source k8s.io/utils/internal/third_party/forked/golang/net, Go's net.IP.String
 */

/** An address as unsigned 32-bit words: one for IPv4, four for IPv6. */
export interface Ip {
  readonly family: 4 | 6;
  readonly words: readonly number[];
}

/** A network: its address with the host bits cleared, and the prefix length. */
export interface Cidr {
  readonly family: 4 | 6;
  readonly words: readonly number[];
  readonly prefix: number;
}

/** Parses an address; undefined when invalid. An IPv4-mapped IPv6 address becomes the IPv4 address. */
export function parseIp(text: string): Ip | undefined {
  return text.includes(':') ? parseIpv6(text) : parseIpv4(text);
}

export function formatIp(ip: Ip): string {
  return ip.family === 4 ? formatIpv4(ip.words[0]!) : formatIpv6(ip.words);
}

/** Parses an address and formats it canonically; undefined when invalid. */
export function canonicalIp(text: string): string | undefined {
  const ip = parseIp(text);
  return ip === undefined ? undefined : formatIp(ip);
}

/** Parses `address/prefix`; undefined when invalid. Host bits are cleared. */
export function parseCidr(text: string): Cidr | undefined {
  const slash = text.indexOf('/');
  if (slash < 0) return undefined;
  const ip = parseIp(text.slice(0, slash));
  const digits = text.slice(slash + 1);
  if (ip === undefined || !/^\d{1,3}$/.test(digits)) return undefined;
  const prefix = Number(digits);
  if (prefix > (ip.family === 4 ? 32 : 128)) return undefined;
  return { family: ip.family, words: networkOf(ip, prefix), prefix };
}

export function formatCidr(cidr: Cidr): string {
  return `${formatIp(cidr)}/${cidr.prefix}`;
}

/** Whether the network contains the address; false for different families. */
export function contains(cidr: Cidr, ip: Ip): boolean {
  if (cidr.family !== ip.family) return false;
  let bits = cidr.prefix;
  for (let i = 0; bits > 0; i++, bits -= 32) {
    const mask = maskOf(bits);
    if (((ip.words[i]! ^ cidr.words[i]!) & mask) !== 0) return false;
  }
  return true;
}

/** The address at this position of a network; 0 is the network itself. */
export function addressAt({ family, words }: Cidr, index: number): string {
  return formatIp({ family, words: advance(words, words.length * 32, index) });
}

/** The subnet at this position of a network, with a prefix length of its own. */
export function subnetAt({ family, words }: Cidr, prefix: number, index: number): Cidr {
  return { family, words: advance(words, prefix, index), prefix };
}

/** Position of an address in a network: 0 is the network itself. Exact up to 2^53. */
export function positionIn({ words }: Cidr, ip: Ip): number {
  return ip.words.reduce((sum, word, i) => sum * 2 ** 32 + word - words[i]!, 0);
}

/** How many addresses a network has; not exact above 2^53. */
export function sizeOf({ words, prefix }: Cidr): number {
  return 2 ** (words.length * 32 - prefix);
}

/** The address, or network, of this family in a list such as `10.244.0.0/16,fd00:10:244::/56`; undefined if there is none. */
export function ofFamily(list: string, family: 4 | 6): string | undefined {
  return list.split(',').find((text) => text !== '' && isIpv6(text) === (family === 6));
}

/** Whether a valid address or network is of IPv6. */
export function isIpv6(text: string): boolean {
  return text.includes(':');
}

/** The network address for an address and prefix length. */
export function networkOf(ip: Ip, prefix: number): number[] {
  return ip.words.map((word, i) => (word & maskOf(prefix - i * 32)) >>> 0);
}

/** Whether the address is in 127.0.0.0/8 or is ::1. */
export function isLoopback(ip: Ip): boolean {
  if (ip.family === 4) return ip.words[0]! >>> 24 === 127;
  return ip.words[0] === 0 && ip.words[1] === 0 && ip.words[2] === 0 && ip.words[3] === 1;
}

/** `address:port`, with brackets around an IPv6 address. */
export function joinHostPort(host: string, port: number): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/** Splits `address:port` or `[address]:port`; the port is undefined when missing. */
export function splitHostPort(text: string): { host: string; port: number | undefined } {
  const bracket = text.startsWith('[') ? text.indexOf(']') : -1;
  if (bracket > 0) {
    const rest = text.slice(bracket + 1);
    return { host: text.slice(1, bracket), port: rest.startsWith(':') ? Number(rest.slice(1)) : undefined };
  }
  const colon = text.indexOf(':');
  if (colon < 0 || text.indexOf(':', colon + 1) >= 0) return { host: text, port: undefined };
  return { host: text.slice(0, colon), port: Number(text.slice(colon + 1)) };
}

/** Moves on by this number of networks of a prefix length. */
function advance(words: readonly number[], prefix: number, count: number): number[] {
  const result = [...words];
  let at = Math.max(0, Math.ceil(prefix / 32) - 1);
  for (let carry = count * 2 ** ((at + 1) * 32 - prefix); carry > 0 && at >= 0; at--) {
    const sum = result[at]! + carry;
    result[at] = sum % 2 ** 32;
    carry = Math.floor(sum / 2 ** 32);
  }
  return result;
}

/** The name under which DNS has the owner of an address: `10.0.96.10.in-addr.arpa`, or 32 hexadecimal digits in `ip6.arpa`. */
export function reverseName(text: string): string {
  const ip = parseIp(text);
  if (ip?.family !== 6) return `${text.split('.').reverse().join('.')}.in-addr.arpa`;
  const digits = ip.words.map((word) => word.toString(16).padStart(8, '0')).join('');
  return `${[...digits].reverse().join('.')}.ip6.arpa`;
}

/** The address of such a name; undefined if it is none. */
export function addressOfReverseName(name: string): string | undefined {
  const labels = name
    .replace(/\.(in-addr|ip6)\.arpa$/, '')
    .split('.')
    .reverse();
  return canonicalIp(name.endsWith('.ip6.arpa') ? (labels.join('').match(/.{4}/g) ?? []).join(':') : labels.join('.'));
}

function maskOf(bits: number): number {
  if (bits >= 32) return 0xffffffff;
  return bits <= 0 ? 0 : (0xffffffff << (32 - bits)) >>> 0;
}

function parseIpv4(text: string): Ip | undefined {
  let word = 0;
  let part = 0;
  let digits = 0;
  let dots = 0;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code === 46) {
      if (digits === 0 || ++dots > 3) return undefined;
      word = word * 256 + part;
      part = 0;
      digits = 0;
    } else if (code >= 48 && code <= 57) {
      part = part * 10 + (code - 48);
      digits++;
      if (part > 255) return undefined;
    } else return undefined;
  }
  if (dots !== 3 || digits === 0) return undefined;
  return { family: 4, words: [word * 256 + part] };
}

function parseIpv6(text: string): Ip | undefined {
  let tail: number[] = [];
  let source = text;
  const lastColon = text.lastIndexOf(':');
  if (text.includes('.')) {
    const v4 = parseIpv4(text.slice(lastColon + 1));
    if (v4 === undefined) return undefined;
    tail = [v4.words[0]! >>> 16, v4.words[0]! & 0xffff];
    source = text.slice(0, lastColon + 1);
    if (!source.endsWith('::')) source = source.slice(0, -1);
  }
  const halves = source.split('::');
  if (halves.length > 2) return undefined;
  const left = groupsOf(halves[0]!);
  const right = halves.length === 2 ? groupsOf(halves[1]!) : [];
  if (left === undefined || right === undefined) return undefined;
  const missing = 8 - left.length - right.length - tail.length;
  if (halves.length === 2 ? missing < 1 : missing !== 0) return undefined;
  const groups = [...left, ...new Array<number>(missing).fill(0), ...right, ...tail];
  const words = [0, 2, 4, 6].map((i) => ((groups[i]! << 16) | groups[i + 1]!) >>> 0);
  if (words[0] === 0 && words[1] === 0 && words[2] === 0xffff) return { family: 4, words: [words[3]!] };
  return { family: 6, words };
}

function groupsOf(text: string): number[] | undefined {
  if (text === '') return [];
  const groups: number[] = [];
  for (const group of text.split(':')) {
    if (!/^[0-9a-fA-F]{1,4}$/.test(group)) return undefined;
    groups.push(Number.parseInt(group, 16));
  }
  return groups;
}

function formatIpv4(word: number): string {
  return `${word >>> 24}.${(word >>> 16) & 255}.${(word >>> 8) & 255}.${word & 255}`;
}

/** RFC 5952: the longest run of two or more zero groups becomes `::`. */
function formatIpv6(words: readonly number[]): string {
  const groups = words.flatMap((word) => [word >>> 16, word & 0xffff]);
  let start = -1;
  let length = 1;
  for (let i = 0; i < 8; i++) {
    let end = i;
    while (end < 8 && groups[end] === 0) end++;
    if (end - i > length) {
      start = i;
      length = end - i;
    }
    if (end > i) i = end;
  }
  const hex = groups.map((group) => group.toString(16));
  if (start < 0) return hex.join(':');
  return `${hex.slice(0, start).join(':')}::${hex.slice(start + length).join(':')}`;
}

/** Whether a CIDR is that of a default route: `0.0.0.0/0` or `::/0`. */
export function isDefaultRange(cidr: string): boolean {
  return cidr.endsWith('/0');
}
