/** MetalLB's address pools: which addresses they have, and which one a Service gets. @source internal/allocator, internal/config */
import { formatIp, parseCidr, parseIp } from '../../api/address.ts';
import type { KubeObject, Service } from '../../api/types.ts';

interface Range {
  readonly first: number;
  readonly last: number;
}

export interface Pool {
  readonly name: string;
  readonly ranges: readonly Range[];
  /** Whether Services get an address from it without asking for the pool. */
  readonly autoAssign: boolean;
  /** Skips addresses that end in .0 and .255. */
  readonly avoidsBuggyIps: boolean;
  /** Only for Services in these namespaces; empty: for all. */
  readonly namespaces: readonly string[];
}

interface PoolSpec {
  readonly addresses?: readonly string[];
  readonly autoAssign?: boolean;
  readonly avoidBuggyIPs?: boolean;
  readonly serviceAllocation?: { readonly namespaces?: readonly string[] };
}

/** @returns the pool, or why its addresses are invalid */
export function readPool({ metadata, spec }: KubeObject): Pool | string {
  const { addresses = [], autoAssign = true, avoidBuggyIPs = false, serviceAllocation } = (spec ?? {}) as PoolSpec;
  if (addresses.length === 0) return 'pool has no prefixes defined';
  const ranges: Range[] = [];
  for (const text of addresses) {
    if (parseIp(text.trim().split(/[ /-]/)[0] ?? '')?.family === 6)
      return `not simulated: IPv6 addresses in pool "${metadata.name}"`;
    const range = readRange(text);
    if (range === undefined)
      return `parsing address pool ${metadata.name}: invalid CIDR "${text}" in pool "${metadata.name}"`;
    ranges.push(range);
  }
  const namespaces = serviceAllocation?.namespaces ?? [];
  return { name: metadata.name, ranges, autoAssign, avoidsBuggyIps: avoidBuggyIPs, namespaces };
}

/** `192.168.10.0/24` or `192.168.9.1-192.168.9.5`. */
function readRange(text: string): Range | undefined {
  const cidr = parseCidr(text.trim());
  if (cidr?.family === 4) return { first: cidr.words[0]!, last: cidr.words[0]! + 2 ** (32 - cidr.prefix) - 1 };
  const [first, last, ...rest] = text.split('-').map((end) => parseIp(end.trim()));
  if (first?.family !== 4 || last?.family !== 4 || rest.length > 0 || first.words[0]! > last.words[0]!)
    return undefined;
  return { first: first.words[0]!, last: last.words[0]! };
}

/** Why a pool may not be added to the others. */
export function overlapOf(pool: Pool, others: readonly Pool[]): string | undefined {
  for (const other of others)
    for (const a of pool.ranges)
      for (const b of other.ranges)
        if (other.name !== pool.name && a.first <= b.last && b.first <= a.last)
          return `CIDR "${textOf(a)}" in pool "${pool.name}" overlaps with already defined CIDR "${textOf(b)}" in pool "${other.name}"`;
  return undefined;
}

function textOf({ first, last }: Range): string {
  return `${ipText(first)}-${ipText(last)}`;
}

function ipText(word: number): string {
  return formatIp({ family: 4, words: [word >>> 0] });
}

export function poolOf(pools: readonly Pool[], ip: string): Pool | undefined {
  const word = parseIp(ip)?.words[0];
  return word === undefined
    ? undefined
    : pools.find(({ ranges }) => ranges.some(({ first, last }) => word >= first && word <= last));
}

/** The address of a Service. Services may share one if they agree on a key and use other ports. */
export interface Assignment {
  readonly ip: string;
  readonly pool: string;
  readonly sharingKey: string;
  readonly ports: readonly string[];
}

export type AssignResult =
  | { readonly ok: true; readonly assignment: Assignment }
  | { readonly ok: false; readonly error: string };

/** Why a Service may not have an address that others use. */
function conflict(
  ip: string,
  wanted: Omit<Assignment, 'ip' | 'pool'>,
  others: readonly Assignment[],
): string | undefined {
  for (const other of others.filter((each) => each.ip === ip)) {
    if (other.sharingKey === '' || other.sharingKey !== wanted.sharingKey)
      return 'address also in use by another service';
    const port = wanted.ports.find((each) => other.ports.includes(each));
    if (port !== undefined) return `port ${port} is already in use on "${ip}"`;
  }
  return undefined;
}

const annotation = ({ metadata }: Service, name: string) =>
  metadata.annotations?.[`metallb.io/${name}`] ?? metadata.annotations?.[`metallb.universe.tf/${name}`] ?? '';

/** Chooses the address of a Service: the one it asks for, the one it has, or the first free one. */
export function assign(service: Service, pools: readonly Pool[], others: readonly Assignment[]): AssignResult {
  const ports = (service.spec.ports ?? []).map(({ protocol = 'TCP', port }) => `${protocol.toLowerCase()}/${port}`);
  const wanted = { sharingKey: annotation(service, 'allow-shared-ip'), ports };
  const asked = annotation(service, 'loadBalancerIPs') || service.spec.loadBalancerIP || '';
  const poolName = annotation(service, 'address-pool');
  const current = service.status?.loadBalancer?.ingress?.[0]?.ip ?? '';
  const named = pools.find(({ name }) => name === poolName);
  if (poolName !== '' && named === undefined) return { ok: false, error: `unknown pool "${poolName}"` };
  if (needsIpv6(service)) return { ok: false, error: 'no available IPs' };
  if (asked !== '') {
    const pool = poolOf(pools, asked);
    if (pool === undefined) return { ok: false, error: `["${asked}"] is not allowed in config` };
    const problem = conflict(asked, wanted, others);
    if (problem !== undefined)
      return { ok: false, error: `can't change sharing key for "${keyOf(service)}", ${problem}` };
    return { ok: true, assignment: { ip: asked, pool: pool.name, ...wanted } };
  }
  const isOpen = ({ autoAssign, namespaces }: Pool) =>
    autoAssign && (namespaces.length === 0 || namespaces.includes(service.metadata.namespace ?? ''));
  const candidates = named === undefined ? pools.filter(isOpen) : [named];
  const kept = current === '' ? undefined : poolOf(candidates, current);
  if (kept !== undefined && conflict(current, wanted, others) === undefined)
    return { ok: true, assignment: { ip: current, pool: kept.name, ...wanted } };
  for (const pool of candidates) {
    const ip = firstFree(pool, (free) => conflict(free, wanted, others) === undefined);
    if (ip !== undefined) return { ok: true, assignment: { ip, pool: pool.name, ...wanted } };
  }
  return { ok: false, error: named === undefined ? 'no available IPs' : `no available IPs in pool ${named.name}` };
}

/** Pools have only IPv4 addresses. One of them is enough for a Service that only prefers two families. */
function needsIpv6({ spec }: Service): boolean {
  const { ipFamilies = [], ipFamilyPolicy } = spec as {
    readonly ipFamilies?: readonly string[];
    readonly ipFamilyPolicy?: string;
  };
  return ipFamilies.includes('IPv6') && ipFamilyPolicy !== 'PreferDualStack';
}

function firstFree({ ranges, avoidsBuggyIps }: Pool, isFree: (ip: string) => boolean): string | undefined {
  for (const { first, last } of ranges)
    for (let word = first; word <= last; word++) {
      const end = word & 255;
      if (avoidsBuggyIps && (end === 0 || end === 255)) continue;
      const ip = ipText(word);
      if (isFree(ip)) return ip;
    }
  return undefined;
}

export function keyOf({ metadata }: KubeObject): string {
  return `${metadata.namespace}/${metadata.name}`;
}
