/** The routes of a machine, the cable of a pod, the calls that were made, and who listens where a packet arrives. */
import type { Pod } from '../../../k8s/api/types.ts';
import { mtuOf, type Route } from '../../../k8s/client/netlink.ts';
import type { PodInterface } from '../../../k8s/client/pod-interfaces.ts';
import type { PacketHop } from '../../../kernel/network/round-trip.ts';
import { isCommand } from '../../../kernel/recorded-calls.ts';
import { partyOf } from '../../../kernel/recorder.ts';
import type { KernelState } from '../../../kernel/state.ts';
import { contains, isDefaultRange, isLoopback, parseCidr, parseIp, splitHostPort } from '../../../lib/address.ts';
import { listenerKey, networkOf, vethOf } from '../../../linux/network/connection-routing.ts';
import { BRIDGE, UPLINK } from '../../../linux/network/host.ts';
import { findRoute } from '../../../linux/network/routes.ts';
import { type SentPacket, sentPacketsOf } from '../packets/connections.ts';
import { placeOf } from '../requests/ways.ts';
import { liveSandboxOf, uidOnNode } from './node-pods.ts';

export type { Route };

export interface MachineLinks {
  /** Replaced when a route changes. */
  readonly routes: readonly Route[];
  readonly uplink: string;
  readonly mtu: number;
  readonly bridge: string | undefined;
  readonly vxlan: string | undefined;
}

/** @returns undefined if the machine is off or gone */
export function linksOf(state: KernelState, host: string | undefined): MachineLinks | undefined {
  if (host === undefined || state.hosts.get(host)?.powered !== true) return undefined;
  const network = networkOf(state, host);
  return {
    routes: network.routes,
    uplink: UPLINK,
    mtu: mtuOf(network, UPLINK),
    bridge: network.interfaces.has(BRIDGE) ? BRIDGE : undefined,
    vxlan: [...network.tunnels].find(([, { kind }]) => kind === 'vxlan')?.[0],
  };
}

/** The route that leads to an address, unless that is only the default one. */
export function ownRouteTo(links: MachineLinks | undefined, ip: string): Route | undefined {
  const route = links && parseIp(ip) && findRoute(links.routes, ip);
  return route && !isDefaultRange(route.to) ? route : undefined;
}

/** The range of the machine's own pods to which an address belongs: that of its bridge, or a block that a plugin has given it. */
export function podRangeOf(links: MachineLinks | undefined, ip: string): Route | undefined {
  return links?.routes.find(({ dev, to }) => (dev === links.bridge || dev === '') && isInRange(to, ip));
}

export function isInRange(range: string, ip: string): boolean {
  const [cidr, address] = [parseCidr(range), parseIp(ip)];
  return cidr !== undefined && address !== undefined && contains(cidr, address);
}

/** The address of the pod's sandbox, which its node knows before the API does. */
export function sandboxAddressOf(state: KernelState, pod: Pod): string | undefined {
  return liveSandboxOf(state, pod.spec.nodeName ?? '', uidOnNode(pod))?.ip || undefined;
}

/** @returns undefined if the pod has no veth. One that is detached has lost its bridge */
export function cableOf(state: KernelState, host: string, ip: string): PodInterface | undefined {
  return state.hosts.get(host)?.powered ? vethOf(state, host, ip) : undefined;
}

/**
 * @param insidePod  the address of the pod, if the packet has never left it
 * @returns          undefined if nothing listens there
 */
export function listenerOf(state: KernelState, arrival: Extract<PacketHop, { kind: 'arrived' }>, insidePod?: string) {
  const { destination, host, isPod } = arrival;
  const key =
    insidePod !== undefined && isLoopbackName(destination.ip)
      ? `${host}/${insidePod}@127.0.0.1:${destination.port}`
      : listenerKey(state, host, destination.ip, destination.port, isPod);
  const listener = state.listeners.get(key);
  return listener && placeOf(partyOf(listener.process));
}

export interface MadeCall extends Omit<SentPacket, 'answer' | 'hasEnded' | 'packet'> {
  readonly isLost: boolean;
}

/** The recorded connections, oldest first. Those within a pod pass no routing, so they have no recorded packet. */
export function madeCallsOf(state: KernelState): MadeCall[] {
  const withinPods = state.recording.roots.flatMap(({ address, at, caller, id, protocol }): MadeCall[] => {
    const { host: name, port = 0 } = splitHostPort(address);
    const pod = caller.ownNetwork && isLoopbackName(name) ? placeOf(caller).pod : undefined;
    if (!pod) return [];
    const { host, ip } = caller;
    return [
      {
        id,
        atUs: at,
        caller: `pod/${pod.namespace}/${pod.name}`,
        container: pod.container,
        isOfCommand: isCommand(caller),
        isLookup: false,
        isLost: false,
        balancer: undefined,
        attempt: { host, fromHost: host, fromPodIp: ip, ip: '127.0.0.1', port, protocol },
        target: undefined,
      },
    ];
  });
  const all = sentPacketsOf(state).map((each): MadeCall => ({ ...each, isLost: each.packet.outcome !== 'delivered' }));
  // The others keep their order, in which a request follows the calls that its server made for it.
  for (const call of withinPods) all.splice(all.findLastIndex(({ id }) => id < call.id) + 1, 0, call);
  return all;
}

function isLoopbackName(name: string): boolean {
  const ip = parseIp(name);
  return name === 'localhost' || (ip !== undefined && isLoopback(ip));
}
