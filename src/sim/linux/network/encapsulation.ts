/** Packets inside packets, as VXLAN and IP-in-IP tunnels send them from one host to another. */
import { isDown, type Tunnel } from '../../k8s/client/netlink.ts';
import type { OpenPort } from '../../kernel/io.ts';
import type { Loss } from '../../kernel/network/round-trip.ts';
import { type HostNetwork, UPLINK } from './host.ts';
import { newPacket, type Packet } from './packet.ts';

/** Bytes that a tunnel adds: IP, UDP, VXLAN and Ethernet headers, or only an IP header. */
export const OVERHEAD = { vxlan: 50, ipip: 20 } as const;

/**
 * Puts a packet into another one.
 * @param nextHop  the route's next hop
 * @returns the reason if the other end is unknown
 */
export function wrap(host: HostNetwork, tunnel: Tunnel, packet: Packet, nextHop: string): Packet | Loss {
  if (tunnel.kind === 'ipip') {
    const source = { ip: host.interfaces.get(UPLINK) ?? '', port: 0 };
    return newPacket('ipencap', source, { ip: nextHop, port: 0 });
  }
  const mac = tunnel.neighbours.get(nextHop);
  if (mac === undefined) return { kind: 'noTunnelEntry', table: 'neighbour', key: nextHop };
  const ip = tunnel.fdb.get(mac);
  if (ip === undefined) return { kind: 'noTunnelEntry', table: 'forwarding', key: mac };
  // Each connection gets a port of its own, so that switches can balance them.
  const port = 32_768 + ((packet.sourcePort * 31 + packet.destinationPort) % 28_232);
  return newPacket('udp', { ip: tunnel.local, port }, { ip, port: tunnel.port });
}

/** Linux itself listens on the port of each VXLAN interface that is up. */
export function tunnelPorts(host: HostNetwork): OpenPort[] {
  const ports = [...host.tunnels].flatMap(([name, one]) =>
    one.kind === 'vxlan' && !isDown(host, name) ? one.port : [],
  );
  return [...new Set(ports)].map((port) => ({ protocol: 'udp', address: '0.0.0.0', port, process: '' }));
}

/** The interface of the receiving host that takes the packet out again; undefined if there is none. */
export function unwrappedBy(host: HostNetwork, sender: Tunnel, nextHop: string): string | undefined {
  for (const [name, tunnel] of host.tunnels) {
    if (isDown(host, name)) continue;
    if (tunnel.kind === 'ipip' || sender.kind === 'ipip') {
      if (tunnel.kind === sender.kind) return name;
    } else if (tunnel.id === sender.id && tunnel.port === sender.port && tunnel.mac === sender.neighbours.get(nextHop))
      return name;
  }
  return undefined;
}
