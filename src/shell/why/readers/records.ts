/** Judges whether a recorded request still tells of the present. */

import { deletionsOf } from '../../../sim/cluster/observe/deletions.ts';
import { isOver } from '../../../sim/cluster/observe/objects.ts';
import { isBroken, namesFoundAfter, type Way, waysOf } from '../../../sim/cluster/observe/requests/ways.ts';
import { matchesSelector, selectorOfMap } from '../../../sim/k8s/api/selector.ts';
import type { Pod } from '../../../sim/k8s/api/types.ts';
import { wallMs } from '../../../sim/kernel/kernel.ts';
import { editDistance } from '../../../sim/lib/edit-distance.ts';
import { parseTime } from '../../../sim/lib/time/time.ts';
import { MILLISECOND } from '../../../sim/lib/units.ts';
import { apiRequestOf, isRealChange } from '../changes/changes.ts';
import { causesOf, type Finding, type Investigation, type Kind } from '../core/finding.ts';
import { describeRequest, podOf, serviceOf } from './places.ts';

/**
 * For a request that cannot be sent again, such as that of `kubectl run --rm`: whether nothing has happened since that could have ended
 * its failure.
 * @param own  the user's requests
 */
export function isStillTrue(context: Investigation, way: Way, own: readonly Way[]): boolean {
  const worksLater = (each: Way) =>
    each.at > way.at &&
    each.from.pod?.namespace === way.from.pod?.namespace &&
    describeRequest(each) === describeRequest(way) &&
    hasWorked(each);
  return !hasChangedSince(context, way) && !own.some(worksLater) && !hasNewServer(context, way);
}

const WRONG_ADDRESS = new Set<Kind>([
  'callsOtherNamespace',
  'callsOtherPort',
  'callsPodPort',
  'otherFullName',
  'noSearchDomains',
  'nslookupAsksExactly',
  'otherProtocol',
  'expectsTls',
]);

/** Two letters that have changed places. */
const MAX_TYPOS = 2;

/**
 * Whether the user has typed a wrong name, port or protocol, and has reached the server since.
 * @param own  the user's requests
 */
export function isCorrected(context: Investigation, way: Way, answer: Finding, own: readonly Way[]): boolean {
  const [cause] = causesOf(answer);
  if (way.calls.length > 0 || cause === undefined) return false;
  const later = own.filter((each) => each.at > way.at && each.from.ip === way.from.ip && hasWorked(each));
  const found = way.port === 0 ? namesFoundAfter(context.state, way) : [];
  const reached = [...later.map(serverOf), ...found.map(firstLabelOf)];
  const name = serverOf(way);
  if (cause.kind === 'callsUnknown') {
    const hasExisted = deletionsOf(context.state, { kind: 'Service', namespace: undefined, name }).length > 0;
    return !hasExisted && reached.some((each) => editDistance(each, name) <= Math.min(MAX_TYPOS, name.length - 1));
  }
  // A Service that is created again gets another node port.
  const hasMoved = cause.kind === 'closedPort' && hasChangedSince(context, way);
  return (hasMoved || WRONG_ADDRESS.has(cause.kind)) && reached.includes(name);
}

function serverOf({ name, ip }: Way): string {
  return name === undefined ? ip : firstLabelOf(name.name);
}

function firstLabelOf(name: string): string {
  return name.split('.')[0] ?? '';
}

/** Whether a pod that has ended since has reached one of these pods, and nothing has changed after that. */
export function wasReached(context: Investigation, pods: readonly Pod[]): boolean {
  const hasEnded = (pod: Pod | undefined) => pod === undefined || isOver(pod);
  return waysOf(context.state).some((way) => {
    const server = way.from.pod && way.server && podOf(context, way.server);
    const isOwn = server !== undefined && pods.some(({ metadata }) => metadata.uid === server.metadata.uid);
    return isOwn && hasEnded(podOf(context, way.from)) && !hasChangedSince(context, way);
  });
}

function hasWorked(way: Way): boolean {
  return way.answer !== undefined && !isBroken(way);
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
  if (service?.spec.selector === undefined) return false;
  const selector = selectorOfMap(service.spec.selector);
  return context.objects<Pod>('pods').some(({ metadata, status }) => {
    const ready = status?.conditions?.find((each) => each.type === 'Ready' && each.status === 'True');
    const isOwn = metadata.namespace === service.metadata.namespace && matchesSelector(selector, metadata.labels);
    return isOwn && (parseTime(ready?.lastTransitionTime) ?? 0) > sentMs;
  });
}
