/** The real requests: who sent each, what it was meant for, how it ended, and where it was lost. */

import { fullTarget } from '../../../../lessons/run/moments/target.ts';
import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { failedCallOf, hasFailed, type Way, waysOf } from '../../../../sim/cluster/observe/requests/ways.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import { statusText } from '../../../../sim/lib/network/http.ts';
import { all, targetOf } from '../../subject/objects.ts';
import { podsOfEntry } from '../../subject/workloads.ts';
import { isBefore, watched } from '../../watched.ts';
import { isService, serviceAt, targetsOfUrl, targetsThrough } from './routes.ts';
import { boxOfPod } from './services.ts';
import type { TrafficWords } from './words.ts';

/** An HTTP status, or how else a request has ended. */
export type Outcome =
  | number
  | keyof Pick<TrafficWords, 'answered' | 'fails' | 'noAnswer' | 'refused' | 'unknownName' | 'wrongPage'>;

/** The link on which a request has ended. Without `from`, it is the one that leads to `to` on the caller's way. */
export interface Loss {
  readonly from?: string;
  readonly to: string;
}

/** A request stays in the scene for this long. */
export const shownUs = 120_000_000;

const remember = memoizeLast<Way[]>();

/** The requests that have ended lately, or are known to be lost; oldest first. */
export function recentWays(world: World): readonly Way[] {
  const { state } = world.kernel;
  return remember([state, state.steps, world.now, world.inputCount], () => {
    // The trace does not keep the beginning and the end of a program's request.
    watched(world, () => state.recording.roots.map(({ end, id }) => [id, end?.at]));
    return waysOf(state)
      .filter((way) => (way.answer || hasFailed(way)) && isBefore(world, way.at + shownUs))
      .map((way) => withCallingPod(world, way));
  });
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

/** A request to a port that `kubectl port-forward` has opened, as if it had been sent to the pod at the other end. */
export function throughTunnel(way: Way): Way {
  const inner = way.ip === '127.0.0.1' && !way.server?.pod ? way.calls.at(-1) : undefined;
  if (!inner?.server?.pod) return way;
  const { calls, ip, route, server } = inner;
  return { ...way, calls, ip, route, server };
}

/** A machine, or the target of a pod. */
export function senderOf({ from: { host, pod } }: Way): string {
  return pod ? `pod/${pod.namespace}/${pod.name}` : host;
}

/** The workload or lone pod that has sent it, or else the machine. */
export function boxOfSender(world: World, way: Way): string {
  const [pod] = way.from.pod ? podsOfEntry(world, senderOf(way)) : [];
  return pod ? boxOfPod(world, pod) : senderOf(way);
}

/** The same for requests that have the same caller and the same callee. */
export function endsOf(way: Way): string {
  return [senderOf(way), way.name?.name, way.ip, way.port, way.route?.object, way.route?.path].join(' ');
}

/** The newest of each kind. */
export function samplesOf(ways: readonly Way[]): Way[] {
  return [...new Map(ways.map((way) => [endsOf(way), way])).values()].sort((a, b) => a.at - b.at);
}

/** What a request was meant to pass, in that order. It ends with a Service, or with the pod that was called by its address. */
export function targetsOfWay(world: World, way: Way): string[] {
  const { asked, ip, name, port, route, server } = way;
  const { host, path } = 'path' in asked ? { ...asked, host: asked.host.replace(/:\d+$/, '') } : { host: '', path: '' };
  const object = route?.object === undefined ? undefined : objectNamed(world.kernel.state, fullTarget(route.object));
  if (object) return targetsThrough(object, host, route?.path ?? path);
  const service = route || ip === '' ? undefined : serviceAt(world, ip, String(port));
  if (service) return [targetOf(service)];
  const called = route ? host : (name?.name ?? '');
  const byName = called === '' ? [] : targetsOfUrl(world, `${called}${path}`, senderOf(way));
  if (byName.some(isService) || route || !server?.pod) return byName;
  return [`pod/${server.pod.namespace}/${server.pod.name}`];
}

export function outcomeOf({ answer, name }: Way): Outcome {
  // A resolver that still waits may yet get the address.
  if (name?.failure && answer) return 'unknownName';
  if (answer?.status !== undefined) return answer.status;
  if (answer?.isFromServer) return answer.isFailure ? 'fails' : 'answered';
  return answer?.error?.includes('refused') ? 'refused' : 'noAnswer';
}

/** A status with its reason if that is short: `200 OK`, but `HTTP 503`. */
export function textOfOutcome(outcome: Outcome, words: TrafficWords): string {
  if (typeof outcome !== 'number') return words[outcome];
  return statusText(outcome).length < 8 ? `${outcome} ${statusText(outcome)}`.trim() : `HTTP ${outcome}`;
}

/** The request itself, or the one that the proxy of an Ingress has made for it. */
export function lastLegOf(way: Way): Way {
  return (way.route && way.calls.at(-1)) ?? way;
}

/** The address of the pod to which a request was sent; empty if it got no further than a Service. */
export function destinationOf(way: Way): string {
  const leg = lastLegOf(way);
  return leg.packet?.translation?.ip ?? (leg === way && !way.server ? '' : leg.ip);
}

/** Whether no server has answered. An error page is an answer. */
export function isLost(way: Way): boolean {
  return hasFailed(way) && way.answer?.isFromServer !== true;
}

export function wasFiltered(way: Way | undefined): boolean {
  return way !== undefined && lastLegOf(way).packet?.filters.at(-1)?.passes === false;
}

/**
 * Where a failed request, or the last call made for it, has ended before it reached a Service's pods.
 * @param stops  the caller's way
 */
export function lossOf(world: World, way: Way, stops: readonly string[]): Loss | undefined {
  const leg = lastLegOf(way);
  let deepest = leg;
  for (let call = failedCallOf(leg); call; call = failedCallOf(call)) deepest = call;
  if (deepest !== leg) {
    const to = isLost(deepest) && !deepest.packet?.translation ? targetsOfWay(world, deepest).at(-1) : undefined;
    return to === undefined ? undefined : { from: boxOfSender(world, deepest), to };
  }
  // The proxy has found no rule for the request, or no backend for its rule.
  if (way.route) return leg === way ? before(way.route.object ? stops.find(isService) : stops[0]) : undefined;
  return isLost(way) && !way.packet?.translation ? lossByOutcome(outcomeOf(way), stops) : undefined;
}

/** The first stop that a request is sent to. It only passes DNS, unless that does not know the name. */
export function lossByOutcome(outcome: Outcome, stops: readonly string[]): Loss | undefined {
  return before(stops.find((stop) => outcome === 'unknownName' || !stop.startsWith('dns')));
}

function before(to: string | undefined): Loss | undefined {
  return to === undefined ? undefined : { to };
}
