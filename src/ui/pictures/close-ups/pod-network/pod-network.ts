/** The close-up of the pod network: a cable, a route there, and a route back. */
import { linksOf } from '../../../../sim/cluster/observe/close-ups/pod-network.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Statement } from '../frame.ts';
import { podLink } from '../pieces.ts';
import { callerOn, choose } from './choice.ts';
import type { Crossing } from './crossing.ts';
import {
  type Envelope,
  type Machine,
  type Place,
  type PodNetworkCloseUp,
  type PodWay,
  shownContainers,
  type Wire,
} from './data.ts';
import { envelopeOf, faultOf, legOf, TUNNEL_NAMES, unsent } from './legs.ts';
import { machinesOf } from './machines.ts';
import { nameOf, serviceName } from './names.ts';
import type { PodNetworkWords } from './words.ts';

/** The X-ray of a node shows a call of one of its pods. */
export function podNetworkCloseUp(state: KernelState, host: string, words: PodNetworkWords): PodNetworkCloseUp {
  const crossing = choose(state, { caller: callerOn(state, host) });
  const pods = new Set([crossing?.caller.pod ?? [], crossing?.target.pod ?? []].flat());
  return { ...closeUpOfCrossing(state, crossing, words), links: [...pods].map(podLink) };
}

export function closeUpOfCrossing(
  state: KernelState,
  crossing: Crossing | undefined,
  words: PodNetworkWords,
): PodNetworkCloseUp {
  const frame = { of: 'podNetwork', notes: [], links: [] } as const;
  if (!crossing) return { ...frame, headline: { health: 'off', text: words.noPods }, spoken: [], way: undefined };
  const machines = machinesOf(state, crossing, words);
  const obstacle = obstacleOf(state, crossing, words);
  const { caller, isLocal } = crossing;
  const way: PodWay = {
    machines,
    wire: machines.length > 1 ? wireOf(state, crossing) : undefined,
    there: crossing.trip ? legOf(state, crossing, 'there', words) : unsent('there', obstacle?.text ?? '', words),
    back: legOf(state, crossing, 'back', words),
    packet: packetOf(state, crossing),
    fault: obstacle?.at ?? faultOf(crossing),
    namespace: isLocal && !caller.isOnHost ? words.namespaceOf(nameOf(caller, crossing)) : undefined,
  };
  const headline: Statement = obstacle ? { health: 'broken', text: obstacle.text } : headlineOf(crossing, words);
  return { ...frame, headline, spoken: spokenOf(way, words), way };
}

/** Why no packet can travel between the two ends at all. */
function obstacleOf(
  state: KernelState,
  crossing: Crossing,
  words: PodNetworkWords,
): { at: Place; text: string } | undefined {
  for (const side of ['caller', 'target'] as const) {
    const end = crossing[side];
    const name = nameOf(end, crossing);
    if (end.host === undefined && end.pod) return { at: side, text: words.unplaced(name) };
    if (end.host === undefined) continue;
    if (!linksOf(state, end.host)) return { at: `${side}Node`, text: words.causes.off(end.host) };
    if (end.ip === undefined) return { at: `${side}Veth`, text: words.noSandbox(name) };
  }
  return undefined;
}

function headlineOf(crossing: Crossing, { headlines }: PodNetworkWords): Statement {
  const { call, failure, isLocal, isRefused, service, tried } = crossing;
  const [caller, target] = [nameOf(crossing.caller, crossing), nameOf(crossing.target, crossing)];
  if (isRefused) return { health: 'broken', text: headlines.refused(target, call.port) };
  if (!failure)
    return {
      health: 'good',
      text: isLocal ? headlines.local(caller) : headlines[call.isLookup ? 'lookup' : 'arrives'](caller, target),
    };
  const { cause, direction, host } = failure;
  if (cause.kind === 'tooBig') return { health: 'broken', text: headlines.tooBig(host) };
  if (call.isLookup) return { health: 'broken', text: headlines.lookupLost[direction](caller, host) };
  if (service !== undefined && tried.failing < tried.all)
    return {
      health: 'broken',
      text: headlines.some(caller, tried.all - tried.failing, tried.all, serviceName(service)),
    };
  return { health: 'broken', text: headlines.lost[direction](target, host) };
}

function wireOf(state: KernelState, { caller, target, trip }: Crossing): Wire {
  const wrapped = [...(trip?.there.hops ?? []), ...(trip?.back?.hops ?? [])].find((hop) => hop.kind === 'wrapped');
  if (wrapped) return { device: wrapped.device, tunnel: TUNNEL_NAMES[wrapped.tunnel] };
  return { device: (linksOf(state, caller.host) ?? linksOf(state, target.host))?.uplink ?? '', tunnel: '' };
}

/** As it is on the first wire, or else at its end. */
function packetOf(state: KernelState, { failure, trip }: Crossing): Envelope | undefined {
  const leg = trip?.[failure?.direction ?? 'there'];
  if (!leg) return undefined;
  const wire = leg.hops.findIndex(({ kind }) => kind === 'wire');
  return { ...envelopeOf(state, leg, wire < 0 ? leg.hops.length : wire), health: failure ? 'broken' : 'good' };
}

export function spokenOf(way: PodWay, { spoken }: PodNetworkWords): string[] {
  const { back, machines, namespace, packet, there, wire } = way;
  const partsOf = ({ parts }: Machine) =>
    parts.map((part) => {
      const { detail, isMissing, kind, name } = part;
      const containers = shownContainers(way, part);
      if (containers.length > 0) return spoken.containers(`${name} ${detail}`, containers.join(', '));
      const title = kind === 'bridge' ? spoken.bridge(name) : kind === 'pod' ? `${name} ${detail}` : name;
      return isMissing && kind !== 'pod' ? spoken.missing(title) : title;
    });
  const [near, far] = machines.map((each) => `${namespace ?? each.name}: ${partsOf(each).join(', ')}`);
  return [
    near,
    wire?.device && spoken.wire([wire.device, wire.tunnel].filter(Boolean).join(', ')),
    far,
    ...[there, back].map(({ label, state, text }) => `${label}, ${spoken.states[state]}: ${text}`),
    packet?.outer && spoken.wrapped(packet.outer.replace('▸', spoken.to)),
  ].flatMap((sentence) => (sentence ? `${sentence}.` : []));
}
