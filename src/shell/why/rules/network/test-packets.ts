/** Sends test packets along the connections that a cluster needs. They travel through copies of the machines' networks, and leave no trace. */

import { isTrue, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { machineRef, type Ref } from '../../../../sim/diagnosis/refs.ts';
import type { Node, Pod, Service } from '../../../../sim/k8s/api/types.ts';
import { randomStream } from '../../../../sim/kernel/random.ts';
import { addressAt, isIpv6, parseCidr } from '../../../../sim/lib/address.ts';
import type { MatchedRule } from '../../../../sim/linux/netfilter/rule-evaluation.ts';
import { networkOf } from '../../../../sim/linux/network/connection-routing.ts';
import { BRIDGE } from '../../../../sim/linux/network/host.ts';
import { lookingView } from '../../../../sim/linux/network/looking.ts';
import { type RouteOutcome, route } from '../../../../sim/linux/network/network.ts';
import type { Hop, NetView } from '../../../../sim/linux/network/packet-path.ts';
import { ruleText } from '../../../../sim/linux/network/recorded-packet.ts';
import { findRoute } from '../../../../sim/linux/network/routes.ts';
import { lastChangeToKubeProxy, lastChangeToNetwork } from '../../changes/past-inputs.ts';
import { POD_NETWORKS } from '../../core/addon-rules.ts';
import {
  type Finding,
  finding,
  type Investigation,
  machineOfNode,
  machinesOf,
  nameOf,
  processesOf,
} from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { failedHopOf, tunnelOf } from '../../readers/failed-hop.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';
import { destinationsOf } from '../../readers/ports.ts';
import { lastChangeToCni } from './pod-network.ts';

/** A machine, or a pod on it. */
interface PacketEnd {
  readonly ref: Ref;
  readonly host: string;
  readonly ip: string;
  readonly isPod?: boolean;
}

interface Probe {
  readonly from: PacketEnd;
  readonly to: Pick<PacketEnd, 'ref' | 'ip'>;
  readonly port: number;
  readonly protocol?: 'tcp' | 'udp';
  /** kube-proxy's rules must translate the address. */
  readonly isService?: boolean;
}

type LostPacket = Exclude<RouteOutcome, { readonly outcome: 'delivered' }>;

/** In a large cluster only some nodes and Services are tried, and every node whose network somebody has changed. */
const MAX_NODES = 8;
const MAX_SERVICES = 30;
/** A Service picks an endpoint at random, so it is tried several times. */
const TRIES = 4;

/** Rules that somebody added, and that drop traffic which the cluster needs. */
export function whyFirewalls(context: Investigation): readonly Finding[] {
  if (!machinesOf(context).some(({ name }) => lastChangeToNetwork(context, name) !== undefined)) return [];
  return lostProbes(context).flatMap(([probe, lost]) => whyDropped(context, probe, lost) ?? []);
}

/** Connections that fail for any reason but a NetworkPolicy. */
export function whyLostPackets(context: Investigation): readonly Finding[] {
  return lostProbes(context).flatMap(([probe, lost]) => whyLost(context, probe, lost) ?? []);
}

export function whyUnreachable(context: Investigation, service: Service): Finding | undefined {
  return lostProbes(context, service)
    .map(([probe, lost]) => whyLost(context, probe, lost))
    .find(Boolean);
}

/** The ways from one pod to the Services, its own included, and between it and the pods of each node. */
export function whyLostFrom(context: Investigation, pod: Pod): Finding | undefined {
  if (!isTrue(pod, 'Ready') || pod.spec.hostNetwork === true) return undefined;
  const view = copyOfNetwork(context);
  const own = packetEndOf(context, pod);
  const hosts = machinesOf(context).filter(({ name }) => context.state.hosts.get(name)?.powered === true);
  const others = onePodEach(context, new Set(hosts.slice(0, MAX_NODES).map(({ name }) => name))).filter(
    ({ ip }) => ip !== own.ip,
  );
  const services = (objectsOf(context.state, 'services') as Service[]).slice(0, MAX_SERVICES);
  const probes = [
    ...toServices(context, services, [own], own).filter(({ from }) => from.ip === own.ip),
    ...others.flatMap((other) => [
      { from: own, to: other, port: 80 },
      { from: other, to: own, port: 80 },
    ]),
  ];
  for (const probe of probes) {
    const lost = send(view, probe);
    const found = lost && whyLost(context, probe, lost);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** The way from one pod to a Service. */
export function whyUnreachableFrom(context: Investigation, pod: Pod, service: Service): Finding | undefined {
  const { clusterIP: ip, ports: [first] = [], internalTrafficPolicy } = service.spec;
  if (!ip || ip === 'None' || first?.protocol !== 'TCP' || !pod.status?.podIP || pod.status.phase !== 'Running')
    return undefined;
  const probe = {
    from: packetEndOf(context, pod),
    to: { ref: refTo(context, service), ip },
    port: first.port,
    isService: true,
  };
  const lost = send(copyOfNetwork(context), probe);
  if (lost === undefined || internalTrafficPolicy !== 'Local') return lost && whyLost(context, probe, lost);
  return finding(
    { kind: 'noLocalPod', subject: refTo(context, service), host: probe.from.host },
    lastChangeToOwner(context, service),
  );
}

function whyLost(context: Investigation, probe: Probe, lost: LostPacket): Finding | undefined {
  if (isPolicyChain(refusingHop(lost)?.rules.at(-1)?.chain ?? '')) return undefined;
  const { from, to, port, isService } = probe;
  const failed = failedHopOf(lost.trip, isService === true ? to.ref : undefined);
  if (failed === undefined) return undefined;
  const change = latest(...[failed.lost.host, from.host].map((host) => lastChangeToCni(context, host)));
  // Few pods call themselves, so a network plugin may come without hairpin mode.
  const isHairpin = failed.cause?.kind === 'hairpinModeOff' || failed.cause?.kind === 'noHairpinMasquerade';
  if (isHairpin && change === undefined) return undefined;
  return (
    whyDropped(context, probe, lost) ??
    finding(
      { kind: 'unreachable', subject: from.ref, to: to.ref, port, ...failed.lost },
      change ?? lastChangeToKubeProxy(context),
    )
  );
}

/** The firewall rule that keeps a machine from an address, if there is one. */
export function whyFirewallOnWay(context: Investigation, host: string, address: string): Finding | undefined {
  return whyBlocked(context, { ref: machineRef(host), host, ip: '' }, address);
}

/** The firewall rule that keeps a pod from an address, if there is one. */
export function whyFirewallBefore(context: Investigation, pod: Pod, address: string): Finding | undefined {
  return whyBlocked(context, packetEndOf(context, pod), address);
}

/** @param address  `IP:PORT` */
function whyBlocked(context: Investigation, from: PacketEnd, address: string): Finding | undefined {
  const [ip = '', port] = address.split(':');
  const host = context.state.hostByIp.get(ip);
  const ref: Ref = host === undefined ? { type: 'address', name: ip } : machineRef(host);
  const probe = { from, to: { ref, ip }, port: Number(port) };
  const lost = send(copyOfNetwork(context), probe);
  return lost && whyDropped(context, probe, lost);
}

export function isPolicyChain(chain: string): boolean {
  return POD_NETWORKS.some(({ policies }) => policies?.chains.test(chain));
}

function whyDropped(context: Investigation, { from, to, port }: Probe, lost: LostPacket): Finding | undefined {
  const hop = refusingHop(lost);
  const rule = hop?.rules.at(-1);
  if (hop === undefined || rule === undefined || isPolicyChain(rule.chain)) return undefined;
  if (/^KUBE-|kube-proxy/.test(`${rule.chain} ${rule.table}`)) return undefined;
  return finding(
    {
      kind: 'firewall',
      subject: machineRef(hop.host),
      from: from.ref,
      to: to.ref,
      port,
      tunnel: tunnelOf(lost.trip),
      rule: ruleText(rule),
    },
    lastChangeToNetwork(context, hop.host, wordOf(rule)) ?? lastChangeToNetwork(context, hop.host),
  );
}

function refusingHop({ trip }: LostPacket): Hop | undefined {
  return (trip.back ?? trip.there).hops.find(({ kind, rules }) => kind === 'lost' && rules.length > 0);
}

/** A word of the command that has added the rule: its port, or else its chain. */
function wordOf(rule: MatchedRule): string {
  return rule.rule === undefined ? '-P' : (/--dport (\d+)/.exec(ruleText(rule))?.[1] ?? rule.chain);
}

/** @param only  a Service, if nothing else is to be tried */
function lostProbes(context: Investigation, only?: Service): readonly (readonly [Probe, LostPacket])[] {
  const view = copyOfNetwork(context);
  const machines = machinesOf(context)
    .filter(({ name, role }) => role !== 'laptop' && context.state.hosts.get(name)?.powered === true)
    .filter(
      ({ name, role }, i) => role !== 'worker' || i < MAX_NODES || lastChangeToNetwork(context, name) !== undefined,
    );
  const pods = onePodEach(context, new Set(machines.map(({ name }) => name)));
  const services =
    only === undefined ? (objectsOf(context.state, 'services') as Service[]).slice(0, MAX_SERVICES) : [only];
  const betweenPods = pods.flatMap((from) => pods.flatMap((to) => (from === to ? [] : { from, to, port: 80 })));
  const probes = [
    ...(only === undefined ? [...betweenMachines(context, machines), ...betweenPods] : []),
    ...toServices(context, services, pods),
  ];
  return probes.flatMap((probe) => {
    const lost = send(view, probe);
    return lost === undefined ? [] : [[probe, lost] as const];
  });
}

/** The ports of kubelets, API servers, etcd's peers and BGP, each with the roles that call it. */
const CALLERS = [
  [10_250, /controlPlane/],
  [6_443, /controlPlane|worker|balancer/],
  [2_380, /controlPlane/],
  [179, /controlPlane|worker/],
] as const;

function betweenMachines(context: Investigation, machines: ReturnType<typeof machinesOf>): readonly Probe[] {
  return CALLERS.flatMap(([port, callers]) =>
    machines
      .filter(({ ip }) => context.state.listeners.has(`${ip}:${port}`))
      .flatMap((to) =>
        machines
          .filter(({ role }) => callers.test(role))
          .map(({ name, ip }) => ({
            from: { ref: machineRef(name), host: name, ip },
            to: { ref: machineRef(to.name), ip: to.ip },
            port,
          })),
      ),
  );
}

function packetEndOf(context: Investigation, pod: Pod): PacketEnd {
  const { spec, status } = pod;
  const host = machineOfNode(context, spec.nodeName);
  return { ref: refTo(context, pod), host, ip: status?.podIP ?? '', isPod: spec.hostNetwork !== true };
}

/** The last address of a node's range, which pods get last. */
const SPARE_ADDRESS = 254;

/** A pod of each node. A node with a bridge but without pods gets an imaginary one. */
function onePodEach(context: Investigation, hosts: ReadonlySet<string>): readonly PacketEnd[] {
  const pods = (objectsOf(context.state, 'pods') as Pod[]).filter(
    (pod) => !pod.spec.hostNetwork && isTrue(pod, 'Ready'),
  );
  return (objectsOf(context.state, 'nodes') as Node[]).flatMap((node): PacketEnd | [] => {
    const host = machineOfNode(context, node.metadata.name);
    if (!hosts.has(host) || !isTrue(node, 'Ready')) return [];
    const pod = pods.find(({ spec }) => spec.nodeName === node.metadata.name);
    if (pod !== undefined) return packetEndOf(context, pod);
    const range = parseCidr(node.spec?.podCIDR ?? '');
    const ip = range === undefined ? '' : addressAt(range, SPARE_ADDRESS);
    const hasBridge = ip !== '' && findRoute(networkOf(context.state, host).routes, ip)?.dev === BRIDGE;
    return hasBridge ? { ref: { type: 'address', name: `${host} (pods)` }, host, ip, isPod: true } : [];
  });
}

/**
 * From a pod of each node and from one of its own to the cluster IP, and from the laptop to its node port or load balancer.
 * @param preferred  the pod that calls its own Service, if it has one
 */
function toServices(
  context: Investigation,
  services: readonly Service[],
  pods: readonly PacketEnd[],
  preferred?: PacketEnd,
): readonly Probe[] {
  // Rules that kube-proxy is about to write are no fault.
  if (processesOf(context, 'kube-proxy').some(({ state }) => state !== 'idle')) return [];
  const laptop = { ref: machineRef('laptop'), host: 'laptop', ip: '' };
  return services.flatMap((service) => {
    const { clusterIP, ports: [first] = [], internalTrafficPolicy, loadBalancerSourceRanges = [] } = service.spec;
    const own = destinationsOf(context, service).map(({ pod }) => packetEndOf(context, pod));
    const one = own.find(({ ip }) => ip === preferred?.ip) ?? own[0];
    if (!clusterIP || clusterIP === 'None' || first === undefined || one === undefined) return [];
    const [ref, { port, nodePort }] = [refTo(context, service), first];
    const protocol = first.protocol === 'UDP' ? 'udp' : 'tcp';
    const others =
      internalTrafficPolicy === 'Local' ? [] : pods.filter(({ ip }) => !own.some((each) => each.ip === ip));
    // The cluster's own programs never call themselves.
    const clients = service.metadata.namespace === 'kube-system' ? others : [...others, one];
    const balancer = service.status?.loadBalancer?.ingress?.[0]?.ip;
    const probes: Probe[] = clients.map((from) => ({ from, to: { ref, ip: clusterIP }, port, protocol }));
    if (nodePort && service.spec.type === 'NodePort' && !isIpv6(clusterIP))
      for (const { host } of service.spec.externalTrafficPolicy === 'Local' ? own : pods)
        probes.push({
          from: laptop,
          to: { ref, ip: context.state.hosts.get(host)?.ip ?? '' },
          port: nodePort,
          protocol,
        });
    if (balancer && loadBalancerSourceRanges.length === 0 && context.state.network.arp.has(balancer))
      probes.push({
        from: laptop,
        to: { ref: { type: 'address', name: `${nameOf(service)} (${balancer})` }, ip: balancer },
        port,
        protocol,
      });
    return probes.flatMap((probe) => Array.from({ length: TRIES }, () => ({ ...probe, isService: true })));
  });
}

/** @returns undefined if the packet arrives, whether or not somebody listens */
function send(view: NetView, { from, to, port, protocol, isService }: Probe): LostPacket | undefined {
  const podIp = from.isPod === true ? from.ip : undefined;
  const departure = { host: from.host, podIp, protocol, destination: { ip: to.ip, port } };
  const end = route(view, departure, { trace: true, close: true });
  const isUntranslated = isService === true && end.outcome === 'refused' && end.ip === to.ip && end.port === port;
  return end.outcome === 'delivered' || (end.outcome === 'refused' && !isUntranslated) ? undefined : end;
}

function copyOfNetwork({ state }: Investigation): NetView {
  const view = lookingView(state, randomStream(state.seed, 'why'));
  const spareInterface = { device: 'veth', bridge: BRIDGE, hairpin: true, mtu: 1_500, network: '' };
  const isSpare = (host: string, ip: string) =>
    ip.endsWith(`.${SPARE_ADDRESS}`) && findRoute(view.host(host)?.routes ?? [], ip)?.dev === BRIDGE;
  return { ...view, pod: (host, ip) => view.pod(host, ip) ?? (isSpare(host, ip) ? spareInterface : undefined) };
}
