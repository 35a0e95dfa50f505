/**
 * Name resolution of a process: /etc/hosts, then the name server and search list of /etc/resolv.conf.
 * @source resolv.conf(5), hosts(5), go:net/dnsclient_unix.go
 */
import { memoByText } from '../memo.ts';

export interface Resolver {
  /** '' when resolv.conf names none. */
  readonly nameserver: string;
  /** Asked in turn when the one before does not answer. */
  readonly spares: readonly string[];
  readonly search: readonly string[];
  readonly ndots: number;
  /** `options timeout:N`: how long a query waits for its answer. */
  readonly timeoutMs: number;
  /** `options attempts:N`: how often each name server is asked. */
  readonly attempts: number;
}

/** Reads a text file as the process sees it; undefined = no such file. */
type ReadFile = (path: string) => string | undefined;

export function readResolver(read: ReadFile): Resolver {
  return parseResolver(read('/etc/resolv.conf') ?? '');
}

const parseResolver = memoByText(100, (text): Resolver => {
  const nameservers = [...text.matchAll(/^nameserver\s+(\S+)/gm)].map(([, address = '']) => address);
  const within = (option: RegExp, usual: number, most: number) =>
    Math.min(Math.max(Number(option.exec(text)?.[1] ?? usual), 1), most);
  return {
    nameserver: nameservers.find(isIpv4) ?? '',
    spares: nameservers.filter(isIpv4).slice(1, 3),
    search: (/^search\s+(.*)$/m.exec(text)?.[1] ?? '').split(/\s+/).filter((domain) => domain !== '' && domain !== '.'),
    ndots: Number(/ndots:(\d+)/.exec(text)?.[1] ?? 1),
    timeoutMs: within(/^options\b.*\stimeout:(\d+)/m, 5, 30) * 1_000,
    attempts: within(/^options\b.*\sattempts:(\d+)/m, 2, 5),
  };
});

/** Whether a text is an IPv4 address rather than a host name. Leading zeros are not accepted, as in Go. */
export function isIpv4(text: string): boolean {
  return IPV4.test(text);
}

/** Whether a text is an IPv4 or IPv6 address rather than a host name. Host names contain no colons. */
export function isAddress(text: string): boolean {
  return text.includes(':') || isIpv4(text);
}

const IPV4 = /^(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(\.(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)){3}$/;

/** The names to query, in order, after `search` and `ndots`. @param isMusl  it tries no search domain for a name with enough dots */
export function searchNames(host: string, { search, ndots }: Resolver, isMusl = false): string[] {
  if (host.endsWith('.')) return [host.slice(0, -1)];
  const dots = host.split('.').length - 1;
  const longer = search.map((domain) => `${host}.${domain}`);
  return dots >= ndots ? [host, ...(isMusl ? [] : longer)] : [...longer, host];
}

/** The address of a name in /etc/hosts. */
export function hostsEntry(read: ReadFile, host: string): string | undefined {
  if (host === 'localhost') return '127.0.0.1';
  for (const line of (read('/etc/hosts') ?? '').split('\n')) {
    if (!line.includes(host)) continue;
    const [ip, ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
    if (ip !== undefined && isIpv4(ip) && names.includes(host)) return ip;
  }
  return undefined;
}
