/** Judges the record of a failed request that cannot be sent again, such as that of `kubectl run --rm`. */

import { isBroken, type Way } from '../../../sim/cluster/observe/requests/ways.ts';
import { wallMs } from '../../../sim/kernel/kernel.ts';
import { parseTime } from '../../../sim/lib/time/time.ts';
import { MILLISECOND } from '../../../sim/lib/units.ts';
import type { Investigation } from '../finding.ts';
import { destinationsOf } from '../network/services.ts';
import { apiRequestOf, isRealChange } from '../origins/changes.ts';
import { describeRequest, serviceOf } from './places.ts';

/**
 * Whether nothing has happened since that could have ended the failure.
 * @param own  the user's requests
 */
export function isStillTrue(context: Investigation, way: Way, own: readonly Way[]): boolean {
  const worksLater = (each: Way) =>
    each.at > way.at &&
    each.from.pod?.namespace === way.from.pod?.namespace &&
    describeRequest(each) === describeRequest(way) &&
    !isBroken(each);
  return !hasChangedSince(context, way) && !own.some(worksLater) && !hasNewServer(context, way);
}

/** Pods that the user starts only for a command, and commands in other pods, change nothing. */
function hasChangedSince({ inputs }: Investigation, { at, from }: Way): boolean {
  const requests = inputs.flatMap(({ input }) => apiRequestOf(input) ?? []);
  const attached = requests.filter(({ subresource }) => subresource === 'attach').map(({ name }) => name);
  const clients = new Set([from.pod?.name, ...attached]);
  return inputs.some((logged) => {
    if (logged.at <= at || !isRealChange(logged)) return false;
    const api = apiRequestOf(logged.input);
    return api?.resource !== 'pods' || !(clients.has(api.name) || /exec|portforward/.test(api.subresource ?? ''));
  });
}

/** Whether a pod of the called Service, or of the name server that did not answer, has become ready since. */
function hasNewServer(context: Investigation, way: Way): boolean {
  const { state } = context;
  const { code, query } = way.name?.failure ?? {};
  const service = serviceOf(context, code === '' && query !== undefined ? query : way)?.service;
  const sentMs = wallMs(state, 'laptop') - (state.now - way.at) / MILLISECOND;
  return (service === undefined ? [] : destinationsOf(context, service)).some(({ pod }) => {
    const ready = pod.status?.conditions?.find(({ type }) => type === 'Ready');
    return (parseTime(ready?.lastTransitionTime) ?? 0) > sentMs;
  });
}
