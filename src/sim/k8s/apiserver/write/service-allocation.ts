/**
 * Allocates cluster IPs and node ports. An address is allocated by creating its IPAddress, a port by changing the shared allocation map, both in
 * the transaction that stores the Service, so that two API servers can never allocate the same one.
 * @source pkg/registry/core/service/storage/alloc.go, pkg/registry/core/service/ipallocator, portallocator
 */
import { addressAt, type Cidr, contains, formatIp, isIpv6, parseCidr, parseIp, sizeOf } from '../../../lib/address.ts';
import { withFields } from '../../../lib/map-same.ts';
import { formatTime } from '../../../lib/time/time.ts';
import { type FieldError, invalid } from '../../api/field-error.ts';
import type { Kind } from '../../api/kind.ts';
import type { TxnCompare, TxnOp } from '../../api/protocols/etcd.ts';
import { internalError, invalidObject, unknownError } from '../../api/status.ts';
import type { KubeObject, Service, ServicePort, Status } from '../../api/types.ts';
import { allocatesNodePorts, needsHealthCheckPort } from '../../api/validation/network/service-update.ts';
import { klog } from '../../client/klog.ts';
import type { Change, Server } from '../memory.ts';
import { newUid } from '../request.ts';
import { cached, IP_ADDRESSES, NODE_PORT_RANGE } from '../watch/watch-cache.ts';
import { type IpFamily, withFamilies } from './service-families.ts';
import { isInUse, serviceRanges } from './service-ranges.ts';

export interface Allocation {
  readonly object: KubeObject;
  /** Why the allocation failed. */
  readonly refused: Status | undefined;
  readonly also: Change['also'];
}

interface PendingAllocation {
  readonly server: Server;
  /** Nothing is allocated; the address and port shown are placeholders. */
  readonly dryRun: boolean;
  readonly errors: FieldError[];
  failure: Status | undefined;
  readonly compare: TxnCompare[];
  readonly success: TxnOp[];
}

/** Allocates the addresses and ports of a Service about to be stored; other kinds pass through. */
export function allocateService(
  server: Server,
  kind: Kind,
  object: KubeObject,
  old: KubeObject | undefined,
  dryRun: boolean,
): Allocation {
  if (kind.plural !== 'services' || kind.group !== '') return { object, refused: undefined, also: undefined };
  const pending: PendingAllocation = { server, dryRun, errors: [], failure: undefined, compare: [], success: [] };
  const before = old as Service | undefined;
  // Each step builds on the one before; stop at the first failure.
  let service = object as Service;
  for (const step of [withIpFamilies, withClusterIps, withNodePorts, withHealthCheckPort]) {
    service = step(pending, service, before);
    if (pending.errors.length > 0 || pending.failure !== undefined) break;
  }
  const { compare, success, errors, failure } = pending;
  const refused = errors.length > 0 ? invalidObject(kind, object.metadata.name, errors) : failure;
  const takes = !dryRun && compare.length + success.length > 0;
  return { object: service, refused, also: takes ? { compare, success } : undefined };
}

/** Writes added to the deletion of a Service: they release its addresses and ports. */
export function releaseService(server: Server, object: KubeObject): Change['also'] {
  const service = object as Service;
  const pending: PendingAllocation = {
    server,
    dryRun: false,
    errors: [],
    failure: undefined,
    compare: [],
    success: [],
  };
  for (const ip of service.spec.clusterIPs ?? []) {
    if (ip !== '' && ip !== 'None') pending.success.push({ method: 'DeleteRange', key: IP_ADDRESSES + ip });
  }
  const ports = portsOf(service);
  if (ports.length > 0) changePorts(pending, [], ports);
  return pending.success.length === 0 ? undefined : { compare: pending.compare, success: pending.success };
}

function withIpFamilies({ server, errors }: PendingAllocation, service: Service, old: Service | undefined): Service {
  const configured = server.me.options.serviceClusterIpRanges.map((range) => familyOf(range));
  return withFields(service, { spec: withFamilies(errors, service.spec, old?.spec, configured) });
}

function familyOf(address: string): IpFamily {
  return isIpv6(address) ? 'IPv6' : 'IPv4';
}

/** Allocates an address of each family that has none yet, and releases the second one of a Service that gives up its second family. */
function withClusterIps(pending: PendingAllocation, service: Service, old: Service | undefined): Service {
  const { spec } = service;
  const held = (old?.spec.clusterIPs ?? []).filter((ip) => ip !== 'None');
  if (spec.type === 'ExternalName') {
    for (const ip of held) pending.success.push({ method: 'DeleteRange', key: IP_ADDRESSES + ip });
    return service;
  }
  // A cluster IP cannot change; validation refuses attempts.
  if (spec.clusterIPs?.[0] === 'None' || old?.spec.clusterIP === 'None') return service;
  const families = (spec.ipFamilies ?? []) as readonly IpFamily[];
  for (const ip of held.slice(families.length)) pending.success.push({ method: 'DeleteRange', key: IP_ADDRESSES + ip });
  const wanted = families.map((_, i) => spec.clusterIPs?.[i] ?? '');
  const clusterIPs = [...wanted];
  const allocated: Partial<Record<IpFamily, string>> = {};
  for (const [i, family] of families.entries()) {
    if (held[i] !== undefined) continue;
    const ip = wanted[i] === '' ? freeIp(pending, service, family) : takeIp(pending, wanted, i);
    if (ip === undefined) return service;
    const key = IP_ADDRESSES + ip;
    pending.compare.push({ key, target: 'MOD', result: 'EQUAL', operand: 0 });
    pending.success.push({ method: 'Put', key, value: ipAddress(pending.server, service.metadata, ip) });
    clusterIPs[i] = ip;
    allocated[family] = ip;
  }
  if (Object.keys(allocated).length === 0) return service;
  const { namespace, name } = service.metadata;
  if (!pending.dryRun) {
    const text = `"allocated clusterIPs" service="${namespace}/${name}" clusterIPs=${JSON.stringify(allocated)}`;
    klog(pending.server.io, 'I', 'alloc.go:330', text);
  }
  return { ...service, spec: { ...spec, clusterIP: clusterIPs[0], clusterIPs } };
}

function takeIp(
  { server, errors, dryRun }: PendingAllocation,
  all: readonly string[],
  index: number,
): string | undefined {
  const wanted = all[index] ?? '';
  const ip = parseIp(wanted);
  const fail = (why: string) => {
    errors.push(invalid('spec.clusterIPs', all, `failed to allocate IP ${wanted}: ${why}`));
    return undefined;
  };
  if (ip === undefined) return undefined;
  const text = formatIp(ip);
  const isUsable = (range: Cidr) =>
    contains(range, ip) &&
    text !== formatIp(range) &&
    (ip.family === 6 || text !== addressAt(range, sizeOf(range) - 1));
  if (!rangesOf(server, familyOf(wanted)).some(isUsable)) {
    const valid = server.me.options.serviceClusterIpRanges.find((each) => isIpv6(each) === isIpv6(wanted));
    return fail(
      dryRun
        ? `the provided IP (${wanted}) is not in the valid range. The range of valid IPs is ${valid}`
        : 'the provided network does not match the current range',
    );
  }
  return !dryRun && isTaken(server, text) ? fail('provided IP is already allocated') : text;
}

function freeIp(pending: PendingAllocation, service: Service, family: IpFamily): string | undefined {
  const { server } = pending;
  const ranges = rangesOf(server, family);
  const [first] = ranges;
  if (pending.dryRun && first !== undefined) return formatIp(first);
  for (const range of ranges) {
    const ip = freeIpIn(server, range);
    if (ip !== undefined) return ip;
  }
  pending.failure = internalError(
    `failed to allocate a serviceIP for Service "${service.metadata.name}": range is full`,
  );
  return undefined;
}

/** A random free address from the upper part of the range; the lower part is reserved for Services that request a specific one. */
function freeIpIn(server: Server, range: Cidr): string | undefined {
  const size = sizeOf(range);
  const reserved = size <= 16 ? 0 : Math.min(256, Math.max(16, Math.floor(size / 16)));
  const from = Math.max(1, reserved);
  for (let attempt = 0; attempt < 64; attempt++) {
    const offset = from + Math.floor(server.io.random() * (size - 1 - from));
    const text = addressAt(range, offset);
    if (!isTaken(server, text)) return text;
  }
  for (let offset = 1; offset < size - 1; offset++) {
    const text = addressAt(range, offset);
    if (!isTaken(server, text)) return text;
  }
  return undefined;
}

function isTaken({ me }: Server, ip: string): boolean {
  return cached(me, '/registry/ipaddresses', ip) !== undefined;
}

/** The ranges of all ServiceCIDRs in use, of one family. The first, `kubernetes`, was created from --service-cluster-ip-range. */
function rangesOf({ me }: Server, family: IpFamily): readonly Cidr[] {
  return serviceRanges(me)
    .filter(isInUse)
    .sort((a, b) => Number(b.metadata.name === 'kubernetes') - Number(a.metadata.name === 'kubernetes'))
    .flatMap(({ spec }) => (spec?.cidrs ?? []).map((cidr) => parseCidr(cidr)))
    .filter((range): range is Cidr => `IPv${range?.family}` === family);
}

/** The IPAddress object that marks an address as allocated. */
export function ipAddress(server: Server, owner: KubeObject['metadata'], ip: string): KubeObject {
  return Object.freeze({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'IPAddress',
    metadata: {
      name: ip,
      uid: newUid(server),
      creationTimestamp: formatTime(server.io.wallMs()),
      labels: {
        'ipaddress.kubernetes.io/ip-family': familyOf(ip),
        'ipaddress.kubernetes.io/managed-by': 'ipallocator.k8s.io',
      },
    },
    spec: { parentRef: { group: '', resource: 'services', namespace: owner.namespace, name: owner.name } },
  });
}

function withNodePorts(pending: PendingAllocation, service: Service, old: Service | undefined): Service {
  const { spec } = service;
  const allocates = allocatesNodePorts(spec);
  const before = old === undefined ? [] : portsOf(old);
  const taken: number[] = [];
  const kept: number[] = [];
  const take = (wanted: number, i: number, isShared = true) => {
    const again = isShared ? undefined : 'provided port is already allocated';
    const isKept = before.includes(wanted) && wanted !== old?.spec.healthCheckNodePort;
    const why = isKept ? undefined : taken.includes(wanted) ? again : whyNoPort(pending, wanted);
    if (why !== undefined) pending.errors.push(invalid(`spec.ports[${i}].nodePort`, wanted, why));
    else if (isKept) kept.push(wanted);
    else if (!taken.includes(wanted)) taken.push(wanted);
  };
  // In a new Service, ports with the same number, such as TCP and UDP of a DNS server, share a node port. An update gives each its own.
  const chosen = new Map<number, number>();
  const ports = spec.ports?.map((port, i): ServicePort => {
    if (pending.errors.length > 0 || pending.failure !== undefined) return port;
    const { nodePort = 0 } = port;
    if (nodePort > 0) {
      if (spec.type === 'NodePort' || spec.type === 'LoadBalancer')
        take(nodePort, i, old !== undefined || chosen.get(port.port) === nodePort);
      const isRepeated = spec.ports
        ?.slice(0, i)
        .some((each) => each.nodePort === nodePort && each.protocol === port.protocol);
      if (old !== undefined && isRepeated && (spec.type === 'NodePort' || spec.type === 'LoadBalancer'))
        pending.failure = unknownError(`duplicate nodePort: {${port.protocol} ${nodePort}}`);
      chosen.set(port.port, nodePort);
      return port;
    }
    if (!allocates) return port;
    const requested = spec.ports?.find((other) => other.port === port.port && other.nodePort)?.nodePort;
    let shared = old === undefined ? (chosen.get(port.port) ?? requested) : undefined;
    if (shared === undefined) {
      shared = freePort(pending, taken);
      if (shared === undefined) return port;
      taken.push(shared);
    } else take(shared, i);
    chosen.set(port.port, shared);
    return { ...port, nodePort: shared };
  });
  const freed = before.filter((port) => !kept.includes(port) && port !== spec.healthCheckNodePort);
  if (taken.length + freed.length > 0) changePorts(pending, taken, freed);
  return ports === undefined || taken.length === 0 ? service : { ...service, spec: { ...spec, ports } };
}

function whyNoPort({ server: { me }, dryRun }: PendingAllocation, wanted: number): string | undefined {
  if (dryRun) return undefined;
  const { from, to } = me.options.nodePorts;
  if (wanted < from || wanted > to)
    return `provided port is not in the valid range. The range of valid ports is ${from}-${to}`;
  return me.cache.nodePorts.used.has(wanted) ? 'provided port is already allocated' : undefined;
}

/** Allocates healthCheckNodePort, where load balancers check whether a node has local endpoints. */
function withHealthCheckPort(pending: PendingAllocation, service: Service, old: Service | undefined): Service {
  const { spec } = service;
  const had = old?.spec.healthCheckNodePort;
  if (!needsHealthCheckPort(spec) || (had && had === spec.healthCheckNodePort)) return service;
  const others = portsOf({ ...service, spec: { ...spec, healthCheckNodePort: undefined } });
  const wanted = spec.healthCheckNodePort;
  if (wanted) {
    const why = others.includes(wanted) ? 'provided port is already allocated' : whyNoPort(pending, wanted);
    if (why === undefined) changePorts(pending, [wanted], []);
    else pending.failure = internalError(`failed to allocate requested HealthCheck NodePort ${wanted}: ${why}`);
    return service;
  }
  const port = freePort(pending, others);
  if (port === undefined) return service;
  changePorts(pending, [port], []);
  return { ...service, spec: { ...spec, healthCheckNodePort: port } };
}

/** First port shown by a dry run; above the range, so that it is never a real one. */
const DRY_PORT = 32_769;

function freePort(pending: PendingAllocation, taken: readonly number[]): number | undefined {
  const { server } = pending;
  if (pending.dryRun) return Math.max(DRY_PORT - 1, ...taken) + 1;
  const { from, to } = server.me.options.nodePorts;
  const { used } = server.me.cache.nodePorts;
  const size = to - from + 1;
  const reserved = size <= 16 ? 0 : Math.min(128, Math.max(16, Math.floor(size / 32)));
  const isFree = (port: number) => !used.has(port) && !taken.includes(port);
  for (let attempt = 0; attempt < 64; attempt++) {
    const port = from + reserved + Math.floor(server.io.random() * (size - reserved));
    if (isFree(port)) return port;
  }
  for (let port = from; port <= to; port++) if (isFree(port)) return port;
  pending.failure = internalError('failed to allocate a nodePort: range is full');
  return undefined;
}

/** Updates the node port allocation map; the transaction fails if another server has changed it. */
function changePorts(pending: PendingAllocation, more: readonly number[], less: readonly number[]): undefined {
  const { nodePorts } = pending.server.me.cache;
  const at = pending.success.findIndex((op) => op.method === 'Put' && op.key === NODE_PORT_RANGE);
  const earlier = pending.success[at];
  const known =
    earlier?.method === 'Put' ? (earlier.value as { readonly ports: readonly number[] }).ports : nodePorts.used;
  const ports = [...known]
    .filter((port) => !less.includes(port))
    .concat(more)
    .sort((a, b) => a - b);
  const { from, to } = pending.server.me.options.nodePorts;
  const value = Object.freeze({
    kind: 'RangeAllocation',
    apiVersion: 'v1',
    metadata: {},
    range: `${from}-${to}`,
    ports,
  });
  const put = { method: 'Put', key: NODE_PORT_RANGE, value } as const;
  if (at >= 0) pending.success[at] = put;
  else {
    pending.compare.push({ key: NODE_PORT_RANGE, target: 'MOD', result: 'EQUAL', operand: nodePorts.revision });
    pending.success.push(put);
  }
}

function portsOf({ spec }: Service): number[] {
  const ports = [...(spec.ports ?? []).map(({ nodePort }) => nodePort ?? 0), spec.healthCheckNodePort ?? 0];
  return [...new Set(ports)].filter((port) => port > 0);
}
