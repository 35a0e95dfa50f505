/** Places the hops of a round trip in the picture, and sums up each direction in a line. */
import { cableOf, linksOf } from '../../../../sim/cluster/observe/close-ups/pod-network.ts';
import type {
  Direction,
  Failure,
  Leg as Hops,
  PacketHop,
  RouteStep,
} from '../../../../sim/cluster/observe/packets/round-trips.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Crossing, End } from './crossing.ts';
import type { Envelope, Leg, Place } from './data.ts';
import { nameOf } from './names.ts';
import { rangeOf, routeText } from './routes.ts';
import type { PodNetworkWords } from './words.ts';

export const TUNNEL_NAMES = { vxlan: 'VXLAN', ipip: 'IP-in-IP' } as const;

export const SIDES = {
  there: { sender: 'caller', receiver: 'target' },
  back: { sender: 'target', receiver: 'caller' },
} as const;

/** A third machine lies on the wire. */
export function placeOfHost({ caller, target }: Crossing, host: string): Place {
  if (host === caller.host || caller.host === target.host) return 'callerNode';
  return host === target.host ? 'targetNode' : 'wire';
}

/** Where the packet is after this hop. */
export function placeAfter(crossing: Crossing, direction: Direction, hop: PacketHop): Place {
  const { sender, receiver } = SIDES[direction];
  const isOneMachine = crossing.caller.host === crossing.target.host;
  switch (hop.kind) {
    case 'fromPod':
      return hop.bridge === undefined ? `${sender}Veth` : isOneMachine ? 'callerBridge' : `${sender}Bridge`;
    case 'switched':
      return 'callerBridge';
    case 'wire':
      return placeOfHost(crossing, hop.to);
    case 'arrived':
      return receiver;
    case 'lost':
      if (hop.loss.kind === 'unplugged') return `${sender}Veth`;
      if (hop.loss.kind === 'strangeAnswer') return receiver;
      if (hop.loss.kind === 'noPod' && hop.host === crossing[receiver].host) return `${receiver}Veth`;
      return hop.loss.kind === 'noAnswer' && !isOneMachine ? 'wire' : placeOfHost(crossing, hop.host);
    default:
      return placeOfHost(crossing, hop.host);
  }
}

/** Where the packet is drawn after these hops. Once it has reached the receiver's machine, it never goes back onto the wire before that machine. */
export function placeReached(crossing: Crossing, direction: Direction, hops: readonly PacketHop[]): Place {
  const { sender, receiver } = SIDES[direction];
  const places = hops.map((hop) => placeAfter(crossing, direction, hop));
  const last = places.at(-1) ?? sender;
  const hasCrossed = places.includes(`${receiver}Node`);
  return hasCrossed && (last === 'wire' || last === `${sender}Node`) ? `${receiver}Node` : last;
}

export function faultOf(crossing: Crossing): Place | undefined {
  const { failure, isRefused, trip } = crossing;
  if (isRefused) return 'target';
  const hop = failure && trip?.[failure.direction]?.hops[failure.index];
  if (!hop) return undefined;
  return hop.kind === 'lost' ? placeAfter(crossing, failure.direction, hop) : placeOfHost(crossing, failure.host);
}

export function unsent(direction: Direction, text: string, words: PodNetworkWords): Leg {
  return { label: words[direction], health: 'off', text, state: 'unsent', reached: undefined, detour: '' };
}

export function legOf(state: KernelState, crossing: Crossing, direction: Direction, words: PodNetworkWords): Leg {
  const { failure, trip } = crossing;
  const leg = trip?.[direction];
  if (!leg || leg.hops.length === 0) return unsent(direction, words.legs.noAnswer, words);
  const known = {
    label: words[direction],
    reached: placeReached(crossing, direction, leg.hops),
    detour: detourOf(crossing, direction, leg.hops, words),
  };
  if (failure?.direction === direction) {
    const text = `${failure.host}: ${causeText(state, crossing, failure, words)}`;
    return { ...known, health: 'broken', text, state: failure.cause.kind === 'tooBig' ? 'tooBig' : 'lost' };
  }
  const text = leg.bottleneck ? words.legs.small : decisionOf(state, crossing, direction, leg, words);
  return { ...known, health: crossing.isRefused && direction === 'back' ? 'broken' : 'good', text, state: 'arrives' };
}

/** The third machine that lies between the two. One to which the receiver's machine passes the packet on does not count. */
export function detourOf(
  crossing: Crossing,
  direction: Direction,
  hops: readonly PacketHop[],
  words: PodNetworkWords,
): string {
  const { caller, target } = crossing;
  const arrival = hops.findIndex((hop) => hop.kind === 'wire' && hop.to === crossing[SIDES[direction].receiver].host);
  const third = (arrival < 0 ? hops : hops.slice(0, arrival)).flatMap((hop) =>
    hop.kind === 'wire' && hop.to !== caller.host && hop.to !== target.host ? hop.to : [],
  );
  // The laptop is also the machines' gateway.
  return third[0] === 'laptop' ? words.gateway : (third[0] ?? '');
}

/** What the sender's machine does with a packet that arrives. */
function decisionOf(
  state: KernelState,
  crossing: Crossing,
  direction: Direction,
  { hops }: Hops,
  words: PodNetworkWords,
): string {
  const { caller, isLocal, isRefused, call } = crossing;
  if (isRefused && direction === 'back') return words.legs.refused(call.port);
  if (isLocal)
    return words.legs[direction === 'there' ? 'local' : 'localBack'](
      caller.isOnHost ? (caller.host ?? '') : nameOf(caller, crossing),
    );
  const hop = hops.find(({ kind }) => kind === 'route' || kind === 'switched' || kind === 'arrived');
  if (!hop) return '';
  const isTranslated = direction === 'there' && hops.slice(0, hops.indexOf(hop)).some(({ kind }) => kind === 'dnat');
  const what =
    hop.kind === 'route'
      ? textOfRoute(state, hop)
      : hop.kind === 'switched'
        ? words.legs.switched(hop.bridge)
        : words.legs.own;
  return `${hop.host}: ${isTranslated ? 'DNAT, ' : ''}${what}`;
}

export function textOfRoute(state: KernelState, { device, host, range, via }: RouteStep & { host: string }): string {
  return routeText({ to: range, via, dev: device }, linksOf(state, host)?.uplink);
}

export function causeText(
  state: KernelState,
  crossing: Crossing,
  { cause, direction }: Pick<Failure, 'cause' | 'direction'>,
  { causes }: PodNetworkWords,
): string {
  const { sender, receiver } = SIDES[direction];
  const rangeAround = (ip: string) => rangeOf(state, { host: crossing[receiver].host, ip }) ?? ip;
  const unplugged = (end: End) =>
    causes[cableOf(state, end.host ?? '', end.ip ?? '') ? 'detached' : 'unplugged'](nameOf(end, crossing));
  switch (cause.kind) {
    case 'unplugged':
      return unplugged(crossing[sender]);
    case 'noPod':
      return crossing[receiver].pod ? unplugged(crossing[receiver]) : causes.noPod(cause.ip);
    case 'networkUnreachable':
    case 'noRoute':
    case 'beyondGateway':
      return causes.noRoute(rangeAround(cause.ip));
    case 'onlyDefaultRoute':
      return causes.onlyDefaultRoute(rangeAround(cause.ip));
    case 'blackhole':
      return `blackhole ${cause.range}`;
    case 'martian':
    case 'noHairpinMasquerade':
    case 'noNeighbour':
      return causes[cause.kind](cause.ip);
    case 'noAnswer':
      return (state.hosts.get(cause.machine)?.powered ? causes.cut : causes.off)(cause.machine);
    case 'noTunnelEntry':
      return causes.noTunnelEntry(cause.table === 'neighbour' ? 'ARP' : 'FDB', cause.key);
    case 'filtered':
      return causes.filtered(cause.verdict, cause.rule.split(' ')[0] || cause.hook);
    case 'strangeAnswer':
      return causes.strangeAnswer(cause.source.ip);
    case 'tooBig':
      return causes.tooBig([cause.packetBytes, cause.overheadBytes].filter(Boolean).join(' + '), cause.mtu);
    case 'forwardingOff':
    case 'hairpinModeOff':
    case 'loop':
    case 'noTunnelEnd':
    case 'conntrackFull':
      return causes[cause.kind];
  }
}

/** The packet's addresses after these hops. */
export function envelopeOf(state: KernelState, leg: Hops, count: number): Omit<Envelope, 'health'> {
  let [source, destination, outer] = [leg.source.ip, leg.destination.ip, ''];
  const machineAt = (ip: string) => state.hostByIp.get(ip) ?? ip;
  for (const hop of leg.hops.slice(0, count)) {
    if (hop.kind === 'wrapped') {
      const protocol = hop.tunnel === 'vxlan' ? `UDP ${hop.destination.port}` : TUNNEL_NAMES.ipip;
      outer = `${machineAt(hop.source.ip)} ▸ ${machineAt(hop.destination.ip)} ${protocol}`;
    } else if (hop.kind === 'unwrapped') outer = '';
    else if (hop.kind === 'arrived') [source, destination] = [hop.source.ip, hop.destination.ip];
    else if (outer === '' && hop.kind === 'dnat') destination = hop.to.ip;
    else if (outer === '' && hop.kind === 'snat') source = hop.to.ip;
  }
  return { inner: `${source || '?'} ▸ ${destination}`, outer };
}
