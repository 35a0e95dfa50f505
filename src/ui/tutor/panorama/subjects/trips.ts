/** Lays the recorded requests of users and applications onto the things of a picture. */

import { hasFailed, type Way, waysOf } from '../../../../sim/cluster/observe/requests/ways.ts';
import type { Requests, Trip, Wire } from '../panorama.ts';
import { podKey } from '../subject.ts';
import { fullTarget, type PictureContext, targetOf } from './context.ts';
import { goneKey } from './services.ts';

/** A request is drawn for this long after it ended, or after it began if it is still waiting. */
const shownUs = 1_500_000;
const mostTrips = 8;
/** Fewer requests make no strip, and a visitor loses its strip this long after its last request. */
const fewestRequests = 3;
const stripUs = 120_000_000;

const hasEnded = (way: Way) => way.answer !== undefined || hasFailed(way);

/** The key of the visitor or the pod that has sent it. */
export function callerOf({ from }: Way): string {
  return from.pod ? podKey(from.pod) : from.host;
}

export function tripsOf(context: PictureContext): Trip[] {
  const { now, kernel } = context.world;
  const withCalls = (way: Way): Way[] => [way, ...way.calls.flatMap(withCalls)];
  return waysOf(kernel.state)
    .filter(({ at, endedAt = at }) => now - endedAt < shownUs)
    .flatMap(withCalls)
    .filter(hasEnded)
    .flatMap((way) => tripOf(context, way) ?? [])
    .slice(-mostTrips);
}

function tripOf(context: PictureContext, way: Way): Trip | undefined {
  const { isSecret, subject } = context;
  const { name, packet, route, server } = way;
  const cards = subject.chains.flat();
  const address = packet?.translation?.ip ?? way.ip;
  const pod =
    server?.pod ??
    context.all('Pod').find(({ spec, status }) => !spec.hostNetwork && status?.podIP === address)?.metadata;
  const to = pod ? podKey(pod) : packet?.translation && goneKey(address);
  const service = context
    .all('Service')
    .find(({ spec }) => spec.clusterIP === way.ip || spec.ports?.some(({ nodePort }) => nodePort === way.port));
  const reached = name?.failure ? 'dns' : route?.object ? fullTarget(route.object) : service && targetOf(service);
  const via =
    cards.find(({ key }) => key === reached) ??
    cards.find(({ shape, wires }) => shape === 'pill' && wires?.some((wire) => wire.to === to));
  // Where a request ends tells the cause.
  const end = isSecret || route ? undefined : to;
  if (!via && end === undefined) return undefined;
  return { key: String(way.id), from: callerOf(way), via: via?.key, to: end, isAnswered: !hasFailed(way) };
}

/** While a visitor's requests fail, a wire on which the last one was lost is broken. */
export function markLostWires(context: PictureContext): void {
  const { subject, world } = context;
  const failing = new Set(subject.chains.flat().flatMap(({ key, link }) => (link === 'broken' ? key : [])));
  const ways =
    failing.size === 0 ? [] : waysOf(world.kernel.state).filter((way) => hasEnded(way) && failing.has(callerOf(way)));
  const isLost = new Map(ways.map((way) => [tripOf(context, way)?.to, way.server === undefined]));
  const marked = (wire: Wire): Wire => (isLost.get(wire.to) ? { ...wire, health: 'broken' } : wire);
  for (const [index, chain] of subject.chains.entries())
    subject.chains[index] = chain.map((each) =>
      each.shape === 'pill' ? { ...each, wires: each.wires?.map(marked) } : each,
    );
}

/** The strip of the first visitor that keeps sending requests. */
export function recentRequests({ subject, world }: PictureContext): Requests | undefined {
  const visitors = subject.chains.flat().filter(({ shape }) => shape === 'visitor');
  const ways = visitors.length === 0 ? [] : waysOf(world.kernel.state).filter(hasEnded);
  for (const { key, name } of visitors) {
    const own = ways.filter((way) => callerOf(way) === key);
    if (own.length >= fewestRequests && world.now - (own.at(-1)?.at ?? 0) < stripUs)
      return { name, answered: own.map((way) => !hasFailed(way)), count: own.length, caption: '' };
  }
  return undefined;
}
