/** CoreDNS's plugin `hosts`: names from a hosts file and from its own block. @source coredns:plugin/hosts/hosts.go */
import { addressOfReverseName, canonicalIp, isIpv6 } from '../../lib/address.ts';
import type { DnsAnswer, DnsQuestion } from '../../lib/network/dns.ts';
import { SERVER_FAILURE } from './answer.ts';
import { fallsThrough, isInAnyZone, optionOf, type PluginConfig, plainName, type ReadFile } from './corefile.ts';

/** Undefined = the next plugin answers. Without `fallthrough`, it fails for every other name of its zones, also for those of Services. */
export function hostsAnswer(
  config: PluginConfig,
  { name, type }: DnsQuestion,
  readFile: ReadFile,
): DnsAnswer | undefined {
  const [path = '/etc/hosts', ...zones] = config.args;
  if (type !== 'PTR' && zones.length > 0 && !isInAnyZone(name, zones)) return undefined;
  const lines = (readFile(path) ?? '').split('\n').map((line) => line.replace(/#.*/, '').trim().split(/\s+/));
  const entries = [...lines, ...config.options].flatMap(([first = '', ...names]) => {
    const ip = canonicalIp(first);
    return ip === undefined ? [] : names.map((host) => ({ ip, host: plainName(host) }));
  });
  const ttlSeconds = Number(optionOf(config, 'ttl')?.[0] ?? 3_600);
  const found = (values: readonly string[]): DnsAnswer => ({
    code: 'NOERROR',
    authoritative: true,
    answers: values.map((data) => ({ name, type, ttlSeconds, data })),
  });
  if (type === 'PTR') {
    const address = optionOf(config, 'no_reverse') === undefined ? addressOfReverseName(name) : undefined;
    const names = entries.filter(({ ip }) => ip === address).map(({ host }) => `${host}.`);
    return names.length === 0 ? undefined : found(names);
  }
  const addresses = entries.filter(({ host }) => host === name).map(({ ip }) => ip);
  if (addresses.length === 0) return fallsThrough(config, name) ? undefined : SERVER_FAILURE;
  return found(addresses.filter((ip) => type === (isIpv6(ip) ? 'AAAA' : 'A')));
}
