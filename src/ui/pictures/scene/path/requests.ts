/** The real requests along a path: where each was sent, how it ended, and the wire on which it was lost. */

import { fullTarget } from '../../../../lessons/run/moments/target.ts';
import { failedCallOf, hasFailed, type Way, waysOf } from '../../../../sim/cluster/observe/requests/ways.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { statusText } from '../../../../sim/lib/network/http.ts';
import { all, named, targetOf } from '../../subject/objects.ts';
import { placesOfTier, type Tier } from '../scene.ts';
import { boxKeyOf } from './boxes.ts';
import { serviceAt, targetsOfUrl } from './services.ts';
import type { PathWords } from './words.ts';

/** An HTTP status, or how else a request has ended. */
type Outcome =
  | number
  | keyof Pick<PathWords, 'answered' | 'fails' | 'noAnswer' | 'refused' | 'unknownName' | 'wrongPage'>;

/** A request stays in the scene for this long. */
const shownUs = 120_000_000;

/** The requests that have ended lately, oldest first. */
export function recentWays(world: World): Way[] {
  const isRecent = (way: Way) => (way.answer || hasFailed(way)) && world.now - way.at < shownUs;
  return waysOf(world.kernel.state)
    .filter(isRecent)
    .map((way) => withCallingPod(world, way));
}

/** A trial sends its requests from the address of a pod, without a process in it. */
function withCallingPod(world: World, way: Way): Way {
  const { from } = way;
  const pod =
    from.ownNetwork && !from.pod ? all(world, 'Pod').find(({ status }) => status?.podIP === from.ip) : undefined;
  if (pod === undefined) return way;
  const { name, namespace = '' } = pod.metadata;
  return { ...way, from: { ...from, pod: { name, namespace, container: '' } } };
}

/** A machine, or the target of a pod. */
export function callerOf({ from: { host, pod } }: Way): string {
  return pod ? `pod/${pod.namespace}/${pod.name}` : host;
}

/** The same for requests that have the same caller and the same callee. */
export function endsOf(way: Way): string {
  return [callerOf(way), way.name?.name, way.ip, way.port, way.route?.object].join(' ');
}

/** The Ingress, route, Service or box for which a request was meant. */
export function calleeOf(world: World, way: Way): string | undefined {
  const { asked, ip, name, port, route, server } = way;
  if (route?.object) return fullTarget(route.object);
  const host = (route && 'host' in asked ? asked.host : name?.name) ?? '';
  const service = route ? undefined : serviceAt(world, ip, String(port));
  if (service) return targetOf(service);
  if (host !== '') return targetsOfUrl(world, host, callerOf(way)).find((target) => !/^(dns|gateway)\//.test(target));
  const pod = server?.pod && named(all(world, 'Pod', server.pod.namespace), server.pod.name);
  return pod && boxKeyOf(world, pod);
}

export function outcomeOf({ answer, name }: Way): Outcome {
  if (name?.failure) return 'unknownName';
  if (answer?.status !== undefined) return answer.status;
  if (answer?.isFromServer) return answer.isFailure ? 'fails' : 'answered';
  return answer?.error?.includes('refused') ? 'refused' : 'noAnswer';
}

/** A status with its reason if that is short: `200 OK`, but `HTTP 503`. */
export function textOfOutcome(outcome: Outcome, words: PathWords): string {
  if (typeof outcome !== 'number') return words[outcome];
  return statusText(outcome).length < 8 ? `${outcome} ${statusText(outcome)}`.trim() : `HTTP ${outcome}`;
}

const isKind = (kinds: RegExp) => (tier: Tier) => kinds.test(tier.pill?.key ?? '');
const isDoor = isKind(/^(ingress|httproute|gateway)\//);
const isService = isKind(/^service\//);
const isDns = isKind(/^dns$/);
/** A request passes these tiers, and is never sent to them. */
const isPassed = isKind(/^dns$|^networkpolicy\//);

function firstCalledAfter(tiers: readonly Tier[], caller: number, outcome: Outcome): number {
  const dns = outcome === 'unknownName' ? tiers.findIndex(isDns) : -1;
  return dns > caller ? dns : tiers.findIndex((tier, index) => index > caller && !isPassed(tier));
}

/** @returns the index of the tier that this failed request, or the last call made for it, did not reach; -1 if a server has answered it */
export function lostBefore(world: World, tiers: readonly Tier[], way: Way, above?: Way): number {
  const call = failedCallOf(way);
  if (call) return lostBefore(world, tiers, call, way);
  const outcome = outcomeOf(way);
  // The proxy of an Ingress has found no backend, or has not reached it.
  if (way.route || (above?.route && !way.answer?.isFromServer))
    return firstCalledAfter(tiers, tiers.findLastIndex(isDoor), outcome);
  if (way.server && way.answer?.isFromServer !== false) return -1;
  const holds = (target: string | undefined) => (tier: Tier) =>
    placesOfTier(tier).some(({ key, standsFor }) => key === target || standsFor?.includes(target ?? ''));
  const caller = above ? tiers.findIndex(holds(callerOf(way))) : -1;
  return above && caller < 0 ? -1 : firstCalledAfter(tiers, caller, outcome);
}

/** The same for the request of a goal, which is sent in a copy of the cluster and so leaves only its outcome. */
export function lostByOutcome(tiers: readonly Tier[], outcome: Outcome): number {
  const servers = tiers.filter((tier) => tier.wire && (tier.box || isService(tier)));
  const hasDoor = tiers.some(isDoor);
  if (hasDoor && servers.length === 1 && typeof outcome === 'number' && outcome >= 502)
    return firstCalledAfter(tiers, tiers.findLastIndex(isDoor), outcome);
  const isFirst = outcome === 'refused' || outcome === 'unknownName';
  return isFirst || (outcome === 'noAnswer' && !hasDoor && servers.length === 1)
    ? firstCalledAfter(tiers, -1, outcome)
    : -1;
}
