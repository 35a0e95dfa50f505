/** Hops and failures in the words of `trace packet`, which are those of Linux's tools. */

import type { Endpoint, PacketStep, Plug } from '../../kernel/network/round-trip.ts';
import { isDefaultRange } from '../../lib/address.ts';
import type { Failure } from './failure.ts';

/** @returns the place, such as `nat PREROUTING`, and what happens there */
export function hopText(hop: PacketStep): readonly [place: string, what: string] {
  switch (hop.kind) {
    case 'fromPod':
      return ['veth', `from the pod through ${plugText(hop)}`];
    case 'switched':
      return ['bridge', `switched by ${hop.bridge}${hop.isFiltered ? '' : ', unseen by netfilter'}`];
    case 'passed':
      return [`${hop.table} ${hop.hook}`, hop.table === 'nat' ? 'not translated' : 'ACCEPT'];
    case 'dnat':
      return [`nat ${hop.hook}`, `DNAT to ${address(hop.to)}${hop.isKnown ? ', as the connection began' : ''}`];
    case 'snat':
      return ['nat POSTROUTING', `${hop.target} ${address(hop.from)} to ${address(hop.to)}`];
    case 'route': {
      const way = `${hop.via === undefined ? '' : ` via ${hop.via}`} dev ${hop.device}`;
      return ['route', `${hop.destination}${way} (${isDefaultRange(hop.range) ? 'default' : hop.range})`];
    }
    case 'wrapped':
      return ['tunnel', `${hop.device} wraps it in a packet: ${outerText(hop)}`];
    case 'unwrapped':
      return ['tunnel', `${hop.device} unwraps it`];
    case 'wire':
      return ['wire', `${hop.device} to ${hop.to}`];
    case 'arrived': {
      const through = hop.plug === undefined ? '' : ` through ${plugText(hop.plug)}`;
      return [hop.isPod ? 'pod' : 'process', `${address(hop.destination)} from ${address(hop.source)}${through}`];
    }
    case 'lost':
      return ['lost', causeText(hop.loss)];
  }
}

export function failureText({ cause, direction }: Failure): string {
  return `${direction === 'back' ? 'the answer was lost: ' : ''}${causeText(cause)}`;
}

export function causeText(cause: Failure['cause']): string {
  switch (cause.kind) {
    case 'unplugged':
      return `the pod ${cause.ip} is not connected`;
    case 'noPod':
      return `no pod with address ${cause.ip} is connected`;
    case 'networkUnreachable':
    case 'noRoute':
      return `no route to ${cause.ip}`;
    case 'beyondGateway':
      return `no route leads to ${cause.ip}`;
    case 'onlyDefaultRoute':
      return `no route to ${cause.ip} but the default one`;
    case 'blackhole':
      return `blackhole route to ${cause.range}`;
    case 'martian':
      return `martian source ${cause.ip} (route_localnet is off)`;
    case 'forwardingOff':
      return cause.family === 4 ? 'ip_forward is off' : 'forwarding of IPv6 is off';
    case 'noHairpinMasquerade':
      return `${cause.ip} would be its own caller (no hairpin masquerade)`;
    case 'hairpinModeOff':
      return `the bridge port ${cause.device} has hairpin mode off`;
    case 'noNeighbour':
      return `${cause.ip} is outside of the simulated network`;
    case 'noAnswer':
      return `no answer from ${cause.machine}`;
    case 'loop':
      return 'TTL exceeded in transit';
    case 'noTunnelEntry':
      return `no ${cause.table} entry for ${cause.key}`;
    case 'noTunnelEnd':
      return 'no tunnel ends there';
    case 'filtered':
      return `${cause.verdict} in ${cause.table} ${cause.hook}${cause.rule === '' ? '' : ` (${cause.rule})`}`;
    case 'conntrackFull':
      return 'nf_conntrack: table full, dropping packet';
    case 'strangeAnswer':
      return `it came from ${address(cause.source)}, which nobody had called`;
    case 'tooBig': {
      const bytes = cause.overheadBytes === 0 ? cause.packetBytes : `${cause.packetBytes} + ${cause.overheadBytes}`;
      return `${bytes} bytes do not fit in the MTU ${cause.mtu} of ${cause.device}`;
    }
  }
}

function outerText({ tunnel, destination }: Extract<PacketStep, { kind: 'wrapped' }>): string {
  return tunnel === 'vxlan' ? `udp ${address(destination)}` : `ipencap ${destination.ip}`;
}

function plugText({ bridge, device }: Plug): string {
  return bridge === undefined ? device : `${device} on ${bridge}`;
}

function address({ ip, port }: Endpoint): string {
  return `${ip}:${port}`;
}
