/** Explains why a Service with Ready pods is unreachable: a wrong target port, or nodes without local endpoints. */

import { isTrue, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { processesRunning } from '../../../../sim/cluster/observe/processes.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import type { Ref } from '../../../../sim/diagnosis/refs.ts';
import type { ServiceCIDR } from '../../../../sim/k8s/api/kinds/network/servicecidrs.ts';
import { formatSelector, selectorOfMap } from '../../../../sim/k8s/api/selector.ts';
import type { EndpointSlice, Pod, Service } from '../../../../sim/k8s/api/types.ts';
import { type Cidr, contains, formatCidr, parseCidr, parseIp } from '../../../../sim/lib/address.ts';
import { lastChangeToFile, lastChangeToKubeProxy, lastChangeToObject } from '../../changes/past-inputs.ts';
import {
  type Finding,
  finding,
  type Investigation,
  machineOfNode,
  machinesOf,
  nameOf,
  nodeOfMachine,
  processesOf,
  remark,
} from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { loggedErrors, remarksOn } from '../../readers/logs.ts';
import { lastChangesToPodData, lastChangeToDependencies, lastChangeToOwner, topOwnerOf } from '../../readers/owners.ts';
import type { Destination } from '../../readers/ports.ts';
import { destinationsOf, listenersOf, listensOnLoopback, portsOf, targetOf } from '../../readers/ports.ts';
import { refusedClients } from './policies.ts';

/**
 * @param ready its Ready pods, at least one
 * @returns the first port on which no pod listens
 */
export function whyNobodyListens(context: Investigation, service: Service, ready: readonly Pod[]): Finding | undefined {
  const { namespace = '', name } = service.metadata;
  const wrong = (service.spec.ports ?? []).find(
    (port) => !ready.some((pod) => listens(context, pod, targetOf(port, pod))),
  );
  const [pod] = ready;
  if (wrong === undefined || pod === undefined) return undefined;
  const target = targetOf(wrong, pod);
  if (target !== undefined && listensOnLoopback(context, pod, target))
    return finding(
      { kind: 'noLocalListener', subject: refTo(context, service), port: String(target) },
      lastChangeToDependencies(context, pod),
    );
  return finding(
    {
      kind: 'wrongPort',
      subject: refTo(context, service),
      port: wrong.port,
      target: String(wrong.targetPort ?? wrong.port),
      ports: portsOf(context, pod).join(', '),
    },
    ...(portsOf(context, pod).length === 0 ? remarksOn(loggedErrors(context, pod), '') : []),
    latest(
      lastChangeToObject(context, { resource: 'services', namespace, name }),
      lastChangeToOwner(context, pod),
      ...lastChangesToPodData(context, pod),
    ),
  );
}

/** A selector that is too wide also finds pods of another application, so some connections fail. */
export function whyStrayPod(context: Investigation, service: Service): Finding | undefined {
  const destinations = destinationsOf(context, service);
  const imageOf = ({ pod }: Destination) => pod.spec.containers[0]?.image;
  const serving = new Set(destinations.filter(({ pod, port }) => listens(context, pod, port)).map(imageOf));
  const stray = destinations.find((each) => !serving.has(imageOf(each)));
  if (stray === undefined) return undefined;
  return finding(
    { kind: 'strayPod', subject: refTo(context, service), pod: refTo(context, stray.pod), port: stray.port },
    latest(lastChangeToOwner(context, service), lastChangeToOwner(context, stray.pod)),
  );
}

/** This is right for a canary, so it explains only an answer that is known to be wrong. */
export function whySeveralWorkloads(context: Investigation, service: Service): Finding | undefined {
  const pods = destinationsOf(context, service).map(({ pod }) => pod);
  const byOwner = new Map(pods.map((pod) => [nameOf(topOwnerOf(context, pod)), pod]));
  if (byOwner.size < 2) return undefined;
  const owners = [...byOwner]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, pod]) => refTo(context, topOwnerOf(context, pod)));
  const selector = formatSelector(selectorOfMap(service.spec.selector));
  return finding(
    { kind: 'severalWorkloads', subject: refTo(context, service), owners, selector },
    ...[service, ...byOwner.values()].map((each) => lastChangeToOwner(context, each)),
  );
}

function listens(context: Investigation, pod: Pod, port: number | undefined): boolean {
  return port !== undefined && portsOf(context, pod).includes(port);
}

/** Servers that do not speak UDP. */
const ONLY_TCP = /^(nginx|httpd|redis-server|mysqld|postgres|mongod)$/;

/** A Service that passes only UDP to a server of TCP. */
export function whyWrongProtocol(context: Investigation, service: Service): Finding | undefined {
  const destinations = destinationsOf(context, service);
  const listensOnTcp = ({ pod, port }: Destination) =>
    ONLY_TCP.test(context.state.listeners.get(`${listenersOf(context, pod)}${port}`)?.process.program ?? '');
  const [first] = destinations;
  if (first === undefined || !destinations.every((to) => to.protocol !== 'TCP' && listensOnTcp(to))) return undefined;
  const subject = refTo(context, service);
  return finding({ kind: 'wrongProtocol', subject, protocol: first.protocol }, lastChangeToOwner(context, service));
}

/** Remarks on clients that a working Service refuses on purpose. */
export function limitsOfService(context: Investigation, service: Service): readonly Finding[] {
  const { spec } = service;
  const destinations = destinationsOf(context, service);
  const ranges = (spec.loadBalancerSourceRanges ?? []).join(', ');
  const nodes = [...new Set(destinations.map(({ pod }) => pod.spec.nodeName))].sort().join(', ');
  const shared = whySeveralWorkloads(context, service);
  return [
    ...(shared === undefined ? [] : [{ ...shared, because: [], isRemark: true }]),
    ...(ranges === '' ? [] : [remark({ kind: 'onlyFromRanges', ranges })]),
    ...(spec.internalTrafficPolicy === 'Local' ? [remark({ kind: 'onlyFromNodes', nodes })] : []),
    ...refusedClients(context, refTo(context, service), destinations),
  ];
}

/**
 * With `externalTrafficPolicy: Local`, a node accepts external traffic only for its own pods. Cloud load balancers check for that; direct
 * clients do not.
 */
export function whyNoLocalEndpoints(
  context: Investigation,
  service: Service,
  ready: readonly Pod[],
): Finding | undefined {
  const { metadata, spec } = service;
  if (spec.type !== 'NodePort' || spec.externalTrafficPolicy !== 'Local') return undefined;
  const misnamed = whyMisnamed(context, refTo(context, service), ready);
  if (misnamed !== undefined) return misnamed;
  const open = new Set(ready.map((pod) => machineOfNode(context, pod.spec.nodeName)));
  const closed = machinesOf(context).filter(({ role, name }) => role === 'worker' && !open.has(name));
  if (closed.length === 0) return undefined;
  const { namespace = '', name } = metadata;
  const nodes = closed.map((host) => host.name).join(', ');
  return finding(
    { kind: 'closedOn', subject: refTo(context, service), nodes },
    lastChangeToObject(context, { resource: 'services', namespace, name }),
  );
}

/** A kube-proxy that believes to be on another node finds no local pods. */
function whyMisnamed(context: Investigation, subject: Ref, ready: readonly Pod[]): Finding | undefined {
  const hosts = new Set(ready.map(({ spec }) => machineOfNode(context, spec.nodeName)));
  for (const { host, memory } of processesRunning(context.state, 'kube-proxy')) {
    if (!hosts.has(host)) continue;
    const { nodeName } = memory;
    if (nodeName !== nodeOfMachine(context, host) && nodeName !== '')
      return finding({ kind: 'proxyMisnamed', subject, host, name: nodeName }, lastChangeToKubeProxy(context));
  }
  return undefined;
}

/** New Services need an address of a ServiceCIDR. */
export function whyNoAddress(context: Investigation): Finding | undefined {
  const ranges = (objectsOf(context.state, 'servicecidrs') as ServiceCIDR[])
    .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
    .flatMap(({ spec }) => (spec?.cidrs ?? []).flatMap((cidr) => parseCidr(cidr) ?? []))
    .filter(({ family }) => family === 4);
  const taken = objectsOf(context.state, 'ipaddresses').flatMap(({ metadata }) => parseIp(metadata.name) ?? []);
  // The first and last address of a range are not used.
  const hasRoom = (range: Cidr) => taken.filter((ip) => contains(range, ip)).length < 2 ** (32 - range.prefix) - 2;
  if (ranges.length === 0 || ranges.some(hasRoom)) return undefined;
  const services = objectsOf(context.state, 'services').map(({ metadata: { namespace = '', name } }) =>
    lastChangeToObject(context, { resource: 'services', namespace, name }),
  );
  return finding({ kind: 'noAddress', ranges: ranges.map(formatCidr).join(', ') }, latest(...services));
}

/** The Service `kubernetes` leads to the addresses that the API servers advertise. */
export function whyNoServerThere(context: Investigation, service: Service): Finding | undefined {
  const slices = objectsOf(context.state, 'endpointslices', 'default') as EndpointSlice[];
  const addresses = slices
    .filter(({ metadata: { labels } }) => labels?.['kubernetes.io/service-name'] === service.metadata.name)
    .flatMap(addressesIn);
  const dead = addresses.filter((address) => !context.state.listeners.has(address));
  if (dead.length === 0) return undefined;
  const manifest = (path: string) => path === '/etc/kubernetes/manifests/kube-apiserver.yaml';
  const servers = machinesOf(context).filter(({ role }) => role === 'controlPlane');
  return finding(
    { kind: 'noServerThere', subject: refTo(context, service), addresses: dead.join(', ') },
    latest(...servers.map(({ name }) => lastChangeToFile(context, name, manifest))),
  );
}

/** With a wrong clusterCIDR, servers see the address of a node instead of the pod that calls them. */
export function whyMasqueraded(context: Investigation): Finding | undefined {
  const pod = (objectsOf(context.state, 'pods') as Pod[]).find(
    (each) => !each.spec.hostNetwork && isTrue(each, 'Ready'),
  );
  const ip = parseIp(pod?.status?.podIP ?? '');
  if (pod === undefined || ip === undefined) return undefined;
  for (const { memory } of processesOf(context, 'kube-proxy')) {
    const { clusterCIDR = '', detectLocalMode } = memory.configuration ?? {};
    const range = parseCidr(clusterCIDR.split(',')[0] ?? '');
    const input = lastChangeToKubeProxy(context);
    if (input !== undefined && detectLocalMode === 'ClusterCIDR' && range !== undefined && !contains(range, ip))
      return finding({ kind: 'otherPodRange', range: clusterCIDR, pod: refTo(context, pod) }, input);
  }
  return undefined;
}

/** kube-proxy pairs the ports of a Service with those of its endpoints by name. */
export function whyPortUnmatched(
  context: Investigation,
  service: Service,
  slices: readonly EndpointSlice[],
): Finding | undefined {
  const names = slices.flatMap(({ ports }) => ports ?? []).map(({ name }) => name ?? '');
  const unmatched = service.spec.ports?.find(({ name }) => !names.includes(name ?? ''));
  if (unmatched === undefined || names.length === 0 || service.spec.clusterIP === 'None') return undefined;
  return finding(
    {
      kind: 'otherPortName',
      subject: refTo(context, service),
      name: unmatched.name ?? '',
      others: [...new Set(names)],
    },
    latest(...[service, ...slices].map((each) => lastChangeToOwner(context, each))),
  );
}

/** `IP:PORT` of each endpoint, with the slice's first port. */
export function addressesIn({ endpoints, ports }: EndpointSlice): readonly string[] {
  return (endpoints ?? []).flatMap(({ addresses }) => addresses.map((ip) => `${ip}:${ports?.[0]?.port}`));
}
