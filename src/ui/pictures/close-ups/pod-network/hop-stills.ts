/** A round trip as the steps of a replay: one for each hop, there and back. */
import type { CloseUpPart } from '../../../../lessons/format/lesson/pictures.ts';
import type { Direction, PacketHop } from '../../../../sim/cluster/observe/packets/round-trips.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import { isDefaultRange } from '../../../../sim/lib/address.ts';
import { clip } from '../../../words/line.ts';
import type { Still } from '../../mechanism/mechanism.ts';
import type { Move } from '../frame.ts';
import type { Crossing } from './crossing.ts';
import type { Leg, Place, PodNetworkCloseUp, PodWay } from './data.ts';
import {
  causeText,
  detourOf,
  envelopeOf,
  placeOfHost,
  placeReached,
  SIDES,
  TUNNEL_NAMES,
  textOfRoute,
  unsent,
} from './legs.ts';
import { nameOf } from './names.ts';
import { closeUpOfCrossing } from './pod-network.ts';
import type { PodNetworkWords } from './words.ts';

const longestLabel = 16;
/** A packet that circles would fill the replay. */
const mostHops = 20;

export function hopStillsOf(
  state: KernelState,
  crossing: Crossing,
  words: PodNetworkWords,
  laterParts: readonly CloseUpPart[] = [],
): Still<PodNetworkCloseUp>[] {
  const picture = closeUpOfCrossing(state, crossing, words);
  const { failure, isRefused, trip } = crossing;
  const { way } = picture;
  if (!way || !trip) return [];
  // A packet that is lost needs all parts to explain it.
  const untold = failure ? [] : laterParts;
  const stills = (['there', 'back'] as const).flatMap((direction) => {
    const leg = trip[direction];
    if (!leg || (isRefused && direction === 'back')) return [];
    let from: Place = SIDES[direction].sender;
    return leg.hops.flatMap((hop, index) => {
      const isLast = index === leg.hops.length - 1;
      const sentence = (isLast || index < mostHops) && sentenceOf(state, crossing, direction, index, words, untold);
      if (!sentence) return [];
      const isInNode = hop.kind === 'fromPod' && untold.includes('veth');
      const at = isInNode
        ? placeOfHost(crossing, hop.host)
        : placeReached(crossing, direction, leg.hops.slice(0, index + 1));
      const envelope = envelopeOf(state, leg, index + 1);
      const isLost = hop.kind === 'lost' || (isLast && isRefused);
      const label = envelope.outer === '' ? (envelope.inner.split(' ').at(-1) ?? '') : (way.wire?.tunnel ?? '');
      const move = moveOf(
        way,
        ...(from === at ? stepWithin(way, direction, at, hop) : ([from, at] as const)),
        label,
        isLost,
      );
      from = at;
      const detour = detourOf(crossing, direction, leg.hops.slice(0, index + 1), words);
      const underWay: Leg = {
        ...way[direction],
        state: 'underWay',
        health: 'working',
        text: words.spoken.states.underWay,
        reached: at,
        detour,
      };
      const present = isLast && way[direction].state !== 'tooBig' ? way[direction] : underWay;
      const legs = direction === 'there' ? { there: present, back: unsent('back', '', words) } : { back: present };
      const packet = { ...envelope, health: isLost ? ('broken' as const) : ('working' as const) };
      const shown: PodWay = { ...way, ...legs, packet, fault: isLost ? way.fault : undefined, acting: at };
      return { picture: { ...picture, move, way: shown }, sentence };
    });
  });
  if (failure?.cause.kind !== 'tooBig') return stills;
  const move = moveOf(
    way,
    `${SIDES[failure.direction].sender}Node`,
    'wire',
    `${failure.cause.packetBytes} bytes`,
    true,
  );
  const sentence = words.steps.tooBig(failure.host, causeText(state, crossing, failure, words));
  return [...stills, { picture: { ...picture, move }, sentence }];
}

/** A machine may handle a packet in several hops. Each is drawn as a move towards the packet's next place. */
function stepWithin(way: PodWay, direction: Direction, at: Place, hop: PacketHop): readonly [from: Place, to: Place] {
  const { sender, receiver } = SIDES[direction];
  if (!way.wire || at === `${receiver}Node`) return hop.kind === 'unwrapped' ? ['wire', at] : [at, receiver];
  return at === 'wire' ? [`${sender}Node`, at] : [at, 'wire'];
}

export function moveOf(way: PodWay, from: Place, to: Place, label: string, isLost = false): Move {
  const stopOf = (key: Place) => {
    const places = way.machines.flatMap((machine) => [machine, ...machine.parts]);
    return { key, name: places.find(({ at }) => at === key)?.name ?? way.wire?.device ?? '' };
  };
  return { label: clip(label, longestLabel), from: stopOf(from), to: [stopOf(to)], isLost };
}

/** @returns '' for a hop that is no step of its own */
function sentenceOf(
  state: KernelState,
  crossing: Crossing,
  direction: Direction,
  index: number,
  words: PodNetworkWords,
  untold: readonly CloseUpPart[],
): string {
  const { steps } = words;
  const { call, caller, failure, isLocal, isRefused, trip } = crossing;
  const { destination, hops = [] } = trip?.[direction] ?? {};
  const hop = hops[index];
  if (!hop || !destination) return '';
  const { sender, receiver } = SIDES[direction];
  const nameOfMachine = (host: string) => (host === 'laptop' && host !== caller.host ? steps.gateway : host);
  const host = nameOfMachine(hop.host);
  const isWrapped =
    hops.slice(0, index).findLast(({ kind }) => kind === 'wrapped' || kind === 'unwrapped')?.kind === 'wrapped';
  const [tellsVeths, tellsRoutes] = [!untold.includes('veth'), !untold.includes('routes')];
  const sends = !tellsVeths ? 'leaves' : call.isLookup ? 'looksUp' : 'sends';
  const answers = tellsRoutes && hops.some(({ kind }) => kind === 'route') ? 'answersByRoute' : 'answers';
  switch (hop.kind) {
    case 'fromPod':
      return steps[direction === 'back' ? answers : sends](nameOf(crossing[sender], crossing), destination.ip);
    case 'switched':
      return tellsVeths ? steps.switched(hop.bridge) : '';
    case 'passed':
      return '';
    case 'dnat':
      return isWrapped ? '' : steps.dnat(host, hop.to.ip);
    case 'snat':
      return isWrapped ? '' : steps.snat(host, hop.to.ip);
    case 'route':
      if (!tellsRoutes || isWrapped || (hop.host !== caller.host && hop.host === 'laptop' && isDefaultRange(hop.range)))
        return '';
      return isDefaultRange(hop.range)
        ? steps.defaultRoute(host, hop.destination)
        : steps.route(host, textOfRoute(state, hop));
    case 'wrapped':
      return steps.wraps(
        hop.device,
        TUNNEL_NAMES[hop.tunnel],
        state.hostByIp.get(hop.destination.ip) ?? hop.destination.ip,
      );
    case 'unwrapped':
      return steps.unwraps(hop.device, host);
    case 'wire':
      return tellsRoutes ? steps.wire(hop.device, nameOfMachine(hop.to)) : steps.crosses(nameOfMachine(hop.to));
    case 'arrived':
      if (isRefused) return steps.refused(call.port);
      if (isLocal) return steps[direction === 'there' ? 'local' : 'localBack'](nameOf(caller, crossing));
      return steps[direction === 'there' ? 'arrives' : 'returns'](nameOf(crossing[receiver], crossing), hop.source.ip);
    case 'lost':
      return failure?.cause.kind === 'onlyDefaultRoute'
        ? steps.deadEnd(host, failure.host)
        : steps.lost(host, causeText(state, crossing, { cause: hop.loss, direction }, words));
  }
}
