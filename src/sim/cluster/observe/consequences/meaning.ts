/** Says what a component's write means. Most writes only update a status, and mean nothing to tell. */

import { at, has, integer, list, text } from '../../../lib/fields.ts';
import type { Fact, FactKind } from './fact.ts';
import type { Write } from './writes.ts';

export type Meaning = Pick<Fact, 'detail' | 'kind' | 'subject'>;

/** Kinds that only repeat what another object says. */
const bookkeeping = /^(ControllerRevision|CSINode|Endpoints|IPAddress|Lease)$/;
const kindOfReason: Readonly<Record<string, FactKind>> = {
  Pulling: 'pulling',
  Started: 'started',
  Killing: 'stopping',
};
/** Warnings that follow from a failure that has its own warning, or that a retry fixes at once. */
const minorWarning = /^(Error: (ErrImagePull|ImagePullBackOff)|Node is not ready)$|the object has been modified/;

export function meaningsOf(write: Write): Meaning[] {
  const { subject, before, after } = write;
  if (bookkeeping.test(subject.kind)) return [];
  // A restart only counts up the Event of the first start.
  if (subject.kind === 'Event')
    return eventMeanings(after).filter(({ kind }) => before === undefined || kind === 'started');
  if (subject.kind === 'EndpointSlice') return endpointMeanings(write);
  const means = (kind: FactKind, detail = '') => [{ kind, subject, detail }];
  const differs = (...path: readonly string[]) => at(before, ...path) !== at(after, ...path);
  if (before === undefined) return means('created', text(controllerOf(after), 'kind'));
  if (isDeleted(after) && !isDeleted(before)) return means('deleted', text(controllerOf(before), 'kind'));
  if (after === undefined) return means('removed');
  if (isDeleted(after)) return [];
  if (subject.kind === 'Pod' && differs('spec', 'nodeName')) return means('bound', text(after, 'spec', 'nodeName'));
  if (subject.kind === 'Pod' || subject.kind === 'Node')
    return isReady(before) === isReady(after) ? [] : means(isReady(after) ? 'ready' : 'unready');
  if (differs('spec', 'replicas'))
    return means('scaled', [before, after].map((object) => integer(object, 'spec', 'replicas')).join(' '));
  return differs('status', 'phase') ? means('phase', text(after, 'status', 'phase')) : [];
}

export function isDeleted(object: unknown): boolean {
  return object === undefined || has(object, 'metadata', 'deletionTimestamp');
}

/** @returns the object's reference to the owner that manages it */
export function controllerOf(object: unknown): unknown {
  return list(object, 'metadata', 'ownerReferences').find((owner) => at(owner, 'controller') === true);
}

function isReady(object: unknown): boolean {
  return list(object, 'status', 'conditions').some(
    (condition) => text(condition, 'type') === 'Ready' && text(condition, 'status') === 'True',
  );
}

function eventMeanings(event: unknown): Meaning[] {
  const about = (field: string) => text(event, 'involvedObject', field);
  const subject = { kind: about('kind'), namespace: about('namespace'), name: about('name') };
  const message = text(event, 'message');
  if (text(event, 'type') === 'Warning')
    return minorWarning.test(message) ? [] : [{ kind: 'warning', subject, detail: message }];
  const kind = subject.kind === 'Pod' ? kindOfReason[text(event, 'reason')] : undefined;
  return kind ? [{ kind, subject, detail: kind === 'pulling' ? (/"(.*)"/.exec(message)?.[1] ?? '') : '' }] : [];
}

function endpointMeanings({ subject: { namespace }, before, after }: Write): Meaning[] {
  const detail = text(after ?? before, 'metadata', 'labels', 'kubernetes.io/service-name');
  const [were, are] = [readyPodsIn(before), readyPodsIn(after)];
  const only = (kind: FactKind, names: ReadonlySet<string>, others: ReadonlySet<string>) =>
    [...names].flatMap((name) => (others.has(name) ? [] : { kind, subject: { kind: 'Pod', namespace, name }, detail }));
  return [...only('joined', are, were), ...only('left', were, are)];
}

function readyPodsIn(slice: unknown): ReadonlySet<string> {
  const ready = list(slice, 'endpoints').filter((endpoint) => at(endpoint, 'conditions', 'ready') === true);
  return new Set(ready.flatMap((endpoint) => text(endpoint, 'targetRef', 'name') || []));
}
