/** Goes down the way of a request to the call that broke first, and explains that one. */

import { failedCallOf, isBroken, type Way, waysOf } from '../../../../sim/cluster/observe/requests/ways.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { type Finding, type Investigation, once } from '../../core/finding.ts';
import { addressOf, narrowHopOf, routeOf } from '../../readers/places.ts';
import { whyTunnels } from '../network/pod-network.ts';
import { whyBadAnswer } from './answers.ts';
import { whyLost, whyNoConnection } from './connections.ts';
import { whyNoName } from './names.ts';
import type { Followed } from './send.ts';

export function causeOf(context: Investigation, { way, state }: Followed, parent?: Way): Finding | undefined {
  const call = failedCallOf(way);
  if (call !== undefined) return causeOf(context, { way: call, state }, way);
  if (way.name?.failure !== undefined) return whyNoName(context, way);
  if (way.server === undefined) return whyNoConnection(context, way, parent && routeOf(context, parent));
  if (narrowHopOf(way) !== undefined)
    return whyTunnels(context, [way.server.host, way.from.host])[0] ?? whyLost(context, way);
  return whyBadAnswer(context, { way, state }, way.server, parent);
}

/** The call at which a broken way ends. */
export function lastCallOf(way: Way): Way {
  const call = failedCallOf(way);
  return call === undefined ? way : lastCallOf(call);
}

/** Longer than the longest back-off of a container. */
const RECENT_US = 360 * SECOND;

/** The calls of programs that failed the last time they were made, newest first. */
export function failingCalls(context: Investigation): readonly Way[] {
  const newest = new Map<string, Way>();
  const visit = (way: Way) => {
    // One that is still under way says nothing yet.
    if (way.answer !== undefined || isBroken(way))
      newest.set(`${way.from.host} ${way.from.ip} ${addressOf(way).replace(/:\d+$/, '')}`, way);
    way.calls.forEach(visit);
  };
  waysOf(context.state).forEach(visit);
  return [...newest.values()]
    .filter((way) => isBroken(way) && way.at >= context.askedUs - RECENT_US)
    .sort((a, b) => b.at - a.at);
}

/** Why the newest call of a pod has failed. */
export function whyCallFails(context: Investigation, { metadata: { namespace, name } }: Pod): Finding | undefined {
  return once(context, `calls ${namespace}/${name}`, () => {
    const way = failingCalls(context).find(({ from: { pod } }) => pod?.namespace === namespace && pod?.name === name);
    return way && causeOf(context, { way, state: context.state });
  });
}
