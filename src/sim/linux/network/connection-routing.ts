/** Implements `KernelHooks.route`: finds the listener of a connection by sending a packet through the simulated network. */

import { isDown, NETWORK } from '../../k8s/client/netlink.ts';
import { NETNS_DISK, type NetworkNamespaces, type PodInterface } from '../../k8s/client/pod-interfaces.ts';
import type { Io, Protocol } from '../../kernel/io.ts';
import { EXTERNAL, hostOf, type Kernel, linuxData, type RouteResult, wallMs } from '../../kernel/kernel.ts';
import { KERNEL_LOG } from '../../kernel/kernel-log.ts';
import { IDLE_CONNECTION_US } from '../../kernel/network/dial.ts';
import { isCut, isNodePort } from '../../kernel/network/network.ts';
import { nextLot } from '../../kernel/network/samples.ts';
import { nextFloat } from '../../kernel/random.ts';
import type { KernelState, Passage, Process, Socket } from '../../kernel/state.ts';
import { isIpv6 } from '../../lib/address.ts';
import { COMPONENT_CHAIN, type Netfilter } from '../netfilter/iptables.ts';
import { printRule } from '../netfilter/iptables-print.ts';
import type { Rule } from '../netfilter/iptables-rule.ts';
import { onlyProxyFilters } from '../netfilter/nft/ruleset.ts';
import { freshPort, type HostNetwork, isOwn, newHostNetwork } from './host.ts';
import {
  type Delivery,
  echoOf,
  isUnsent,
  largestMessage,
  type RouteOptions,
  type RouteOutcome,
  route,
} from './network.ts';
import { markOpen, resumeTracking } from './open-connections.ts';
import type { NetView, TrackedEntry } from './packet-path.ts';
import { recordedPacket } from './recorded-packet.ts';
import { isDiverted } from './routes.ts';

type Reached = Extract<RouteResult, { readonly kind: 'listener' }>;

/** The network of a host, for code that runs outside of a process. */
export function networkOf(state: KernelState, name: string): HostNetwork {
  const host = hostOf(state, name);
  return linuxData(host, NETWORK, () => newHostNetwork(name, host.ip));
}

export function networkOfProcess(io: Io): HostNetwork {
  return io.linux(NETWORK, () => newHostNetwork(io.host, io.ip));
}

/** The current state of the network as `route` sees it. */
export function viewOf(state: KernelState): NetView {
  return {
    host: (name) => (state.hosts.has(name) ? networkOf(state, name) : undefined),
    hostByIp: state.hostByIp,
    arp: (ip) => state.network.arp.get(ip)?.findLast(({ hasEnded, paused }) => !hasEnded && !paused)?.host,
    nowUs: state.now,
    random: () => nextFloat(state.random),
    pod(host, ip) {
      const found = podsOf(state, host)?.get(ip);
      const isCutOff = found?.bridge !== undefined && isDown(networkOf(state, host), found.bridge);
      return isCutOff || found?.isDetached === true ? undefined : found;
    },
    hasVeth: (host, ip) => vethOf(state, host, ip) !== undefined,
    link: (from, to) => {
      if (state.hosts.get(to)?.powered === false) return 'off';
      return isCut(state.network, from, to) ? 'cut' : 'up';
    },
    listens(host, ip, port, toPod, protocol) {
      const listener = state.listeners.get(listenerKey(state, host, ip, port, toPod));
      return listener !== undefined && (listener.only ?? protocol) === protocol;
    },
    kernelLog: (host, line) => kernelLog(state, host, line),
  };
}

/** One lot decides all rules of a sample's packet: each rule takes its part of the range, and leaves the rest to the next. */
function viewOfSample(state: KernelState, address: string): NetView {
  let lot: number | undefined;
  const random = () => {
    lot ??= nextLot(state.network, address);
    return lot;
  };
  const happens = (probability: number) => {
    const drawn = random();
    lot = drawn < probability ? drawn / probability : (drawn - probability) / (1 - probability);
    return drawn < probability;
  };
  return { ...viewOf(state), random, happens };
}

/** For `KernelHooks.route`. */
export function routeConnection(
  kernel: Kernel,
  from: Process,
  ip: string,
  port: number,
  protocol: Protocol = 'tcp',
  source?: Socket | number,
): RouteResult {
  const { state, recorder } = kernel;
  const open = typeof source === 'object' ? source : undefined;
  const socketTo = ({ host, key }: Reached): Socket | undefined => {
    if (open?.key === key) return open;
    return protocol === 'tcp' ? { from, to: host, ip, port, key, isBlocked: false } : undefined;
  };
  // A command's connection is always tracked and counted, because the user may look for it.
  const direct = from.program === EXTERNAL && source !== undefined ? undefined : directRoute(state, from, ip, port);
  if (direct !== undefined) return { ...direct, socket: socketTo(direct) };
  const view = kernel.calls.dialsFor() === 1 ? viewOf(state) : viewOfSample(state, `${ip}:${port}`);
  const sourcePort =
    typeof source === 'object' ? resumeTracking(view, source) : (source ?? freshPort(networkOf(state, from.host)));
  const touched: TrackedEntry[] = [];
  const options = { trace: recorder.isDialing, isOpen: open !== undefined, touched };
  const end = simulateConnection(state, from, ip, port, protocol, options, sourcePort, view);
  if (recorder.isDialing) recorder.addPacket(recordedPacket(ip, port, end));
  // Pings are answered by the host or pod itself, without a listener.
  if (protocol === 'icmp' && end.outcome === 'delivered')
    return { kind: 'listener', host: end.host, key: '', fromIp: from.ip, echo: echoOf(end) };
  const result = resultOf(state, end);
  if (result.kind !== 'listener') return result.kind === 'dropped' ? { ...result, sourcePort } : result;
  const socket = socketTo(result);
  if (socket !== undefined) {
    socket.sourcePort = sourcePort;
    socket.tracked = touched;
  }
  return { ...result, sourcePort, socket };
}

/**
 * For `KernelHooks.examine`. Only a reset ends an open connection: Linux goes on retransmitting after the ICMP error of a plain REJECT.
 * @source Linux net/ipv4/tcp_ipv4.c (tcp_v4_err)
 */
export function examineSocket({ state }: Kernel, socket: Socket): Passage {
  const { from, to, ip, port, key } = socket;
  if (!hostOf(state, from.host).powered || !hostOf(state, to).powered) return 'lost';
  if (directRoute(state, from, ip, port) !== undefined) return 'passes';
  // The kernel handles cut links, and a connection outlives its listener.
  const view: NetView = { ...viewOf(state), link: () => 'up', listens: () => true };
  const touched: TrackedEntry[] = [];
  const sourcePort = resumeTracking(view, socket);
  const end = simulateConnection(state, from, ip, port, 'tcp', { isOpen: true, touched }, sourcePort, view);
  if (end.outcome !== 'delivered') return end.outcome === 'rejected' && end.isReset ? 'reset' : 'lost';
  socket.tracked = touched;
  markOpen(socket, state.now, 0);
  // After its conntrack entry was deleted, the packet may reach another pod.
  const isElsewhere = end.host !== to || (end.toPod && listenerKey(state, to, end.ip, end.port, true) !== key);
  return isElsewhere ? 'reset' : 'passes';
}

/** For `KernelHooks.keepOpen`. The kernel does not learn when the caller closes, so the connection counts as closed once it is idle. */
export function keepSocketOpen({ state }: Kernel, socket: Socket): void {
  markOpen(socket, state.now, IDLE_CONNECTION_US);
}

/** Sends one packet and its reply. Their conntrack entries expire as if the connection closed then. */
export function simulateConnection(
  state: KernelState,
  from: Pick<Process, 'host' | 'ip' | 'ownNetwork'>,
  ip: string,
  port: number,
  protocol: Protocol,
  options: RouteOptions,
  sourcePort?: number,
  view = viewOf(state),
): RouteOutcome {
  const podIp = from.ownNetwork ? from.ip : undefined;
  const departure = { host: from.host, podIp, protocol, sourcePort, destination: { ip, port } };
  return route(view, departure, { close: true, ...options });
}

/**
 * Fast path between hosts when netfilter has only the rules of kube-proxy and flannel, which do not affect connections to a host's own address, except
 * to node ports, and no route diverts the packets. Most control-plane traffic takes it.
 */
function directRoute(state: KernelState, from: Process, ip: string, port: number): Reached | undefined {
  if (from.ownNetwork || isNodePort(port)) return undefined;
  const isLoopback = ip === '127.0.0.1';
  const host = isLoopback ? from.host : state.hostByIp.get(ip);
  if (host === undefined || isIpv6(ip)) return undefined;
  const key = isLoopback ? `${host}@${ip}:${port}` : `${ip}:${port}`;
  if (!state.listeners.has(key)) return undefined;
  const here = networkOf(state, from.host);
  if (!isPlain(here.netfilter)) return undefined;
  if (host !== from.host) {
    const there = networkOf(state, host);
    if (!isPlain(there.netfilter) || isDiverted(here.routes, ip) || isDiverted(there.routes, from.ip)) return undefined;
  }
  return { kind: 'listener', host, key, fromIp: from.ip };
}

const HOOKS = ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'] as const;

function isPlain(netfilter: Netfilter): boolean {
  netfilter.isPlain ??=
    netfilter.hasForeignRules !== true &&
    (netfilter.nftables === undefined || onlyProxyFilters(netfilter.nftables)) &&
    [...netfilter.tables.values()].every(({ chains }) =>
      HOOKS.every((hook) => {
        const chain = chains.get(hook);
        return chain === undefined || (chain.policy !== 'DROP' && chain.rules.every(letsHostsPass));
      }),
    );
  return netfilter.isPlain;
}

/** A jump to Kubernetes' chains, or the rule of a network plugin that accepts the packets which it has marked. */
function letsHostsPass(rule: Rule): boolean {
  const { target } = rule;
  if (target?.target === 'ACCEPT') return printRule(rule).includes('-m mark ');
  return target?.target === 'jump' && COMPONENT_CHAIN.test(target.chain);
}

function resultOf(state: KernelState, end: RouteOutcome): RouteResult {
  switch (end.outcome) {
    case 'delivered':
      return {
        kind: 'listener',
        host: end.host,
        key: listenerKey(state, end.host, end.ip, end.port, end.toPod),
        fromIp: end.source.ip,
        ...largestMessages(end.sizes),
      };
    case 'refused':
    case 'rejected':
      return { kind: 'refused' };
    case 'dropped':
      return { kind: 'dropped' };
    case 'noRoute':
      return { kind: 'unreachable', isUnsent: isUnsent(end) };
  }
}

function largestMessages({ there, back }: Delivery['sizes']) {
  const [request, reply] = [largestMessage(there, back), largestMessage(back, there)];
  return request === undefined && reply === undefined ? {} : { largest: { request, reply } };
}

/** A listener on all addresses also accepts connections to the loopback address and those of bridges and tunnels. */
export function listenerKey(state: KernelState, host: string, ip: string, port: number, toPod: boolean): string {
  if (toPod) return `${host}/${podsOf(state, host)?.get(ip)?.addresses?.[0] ?? ip}:${port}`;
  if (isIpv6(ip)) return ipv6ListenerKey(state, host, ip, port);
  if (ip.startsWith('127.')) return `${host}@127.0.0.1:${port}`;
  const exact = `${ip}:${port}`;
  if (state.hostByIp.has(ip) || state.listeners.has(exact) || !isOwn(networkOf(state, host), ip)) return exact;
  return state.listeners.has(`${host}@127.0.0.1:${port}`) ? `${state.hosts.get(host)?.ip ?? ip}:${port}` : exact;
}

/** A listener on all addresses is registered with those of IPv4. */
function ipv6ListenerKey(state: KernelState, host: string, ip: string, port: number): string {
  const loopback = `${host}@127.0.0.1:${port}`;
  if (ip === '::1') return loopback;
  const all = `${state.hosts.get(host)?.ip}:${port}`;
  return state.listeners.has(all) && state.listeners.has(loopback) ? all : `${ip}:${port}`;
}

export function podsOf(state: KernelState, host: string): ReadonlyMap<string, PodInterface> | undefined {
  return (state.hosts.get(host)?.disks.get(NETNS_DISK) as NetworkNamespaces | undefined)?.pods;
}

/** The interface of the pod with this address, if its end on the host still exists. */
export function vethOf(state: KernelState, host: string, ip: string): PodInterface | undefined {
  const veth = podsOf(state, host)?.get(ip);
  return veth && networkOf(state, host).devices.has(veth.device) ? veth : undefined;
}

/** Writes to the kernel log (`dmesg`). Repeated lines are written once. */
function kernelLog(state: KernelState, host: string, text: string): void {
  const logs = state.hosts.get(host)?.logs;
  if (logs === undefined) return;
  let lines = logs.get(KERNEL_LOG);
  if (lines === undefined) {
    lines = [];
    logs.set(KERNEL_LOG, lines);
  }
  if (lines.at(-1)?.text === text) return;
  lines.push({ at: state.now, wallMs: wallMs(state, host), text });
  if (lines.length > 500) lines.splice(0, lines.length - 400);
}
