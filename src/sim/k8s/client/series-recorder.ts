/**
 * Records Events in the newer events.k8s.io style, as the scheduler does: with the attempted action, and a series for repetitions. Models
 * client-go/tools/events.
 */

import { hasTag } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import { dropStale } from '../../lib/memo.ts';
import { formatMicroTime } from '../../lib/time/time.ts';
import { MINUTE } from '../../lib/units.ts';
import type { KubeEvent, ObjectReference } from '../api/types.ts';
import { type ApiClient, apiRequest, readReply } from './api-client.ts';
import { newEventName, STALE_US } from './event-recorder.ts';

export interface SeriesRecorder {
  readonly controller: string;
  readonly instance: string;
  /** object|type|reason|action → the Event to update on repetition. Oldest first, limited to CACHE. */
  readonly seen: Map<string, { readonly path: string; count: number; writtenAt: number }>;
  nextId: number;
}

export interface SeriesEvent {
  readonly type: 'Normal' | 'Warning';
  readonly reason: string;
  /** `Binding`, `Scheduling`, `Preempting`. */
  readonly action: string;
  readonly note: string;
  /** A second object, such as the pod that preempts. */
  readonly related?: ObjectReference | undefined;
}

/** Carries the key in `seen`. Saved sessions contain the field's name. */
type SeriesTag = { readonly happening: string };

const CACHE = 4_096;
/** A series ends after this time without an Event. While it lasts, its count is written at this interval. */
const SERIES_US = 6 * MINUTE;

export function createSeriesRecorder(controller: string, host: string): SeriesRecorder {
  return { controller, instance: `${controller}-${host}`, seen: new Map(), nextId: 0 };
}

/** Records an Event. Errors are ignored and the Event is lost, as in client-go. */
export function recordSeriesEvent(
  recorder: SeriesRecorder,
  client: ApiClient,
  io: Io,
  about: ObjectReference,
  { type, reason, action, note, related }: SeriesEvent,
): void {
  io.note(note);
  dropStale(recorder.seen, ({ writtenAt }) => io.now - writtenAt > STALE_US);
  const key = [about.kind, about.uid, about.resourceVersion, type, reason, action].join('|');
  const time = formatMicroTime(io.wallMs() * 1_000);
  const tag: SeriesTag = { happening: key };
  const known = recorder.seen.get(key);
  if (known !== undefined && io.now - known.writtenAt < SERIES_US && known.count > 1) {
    known.count++;
    return;
  }
  const isOver = known !== undefined && io.now - known.writtenAt >= SERIES_US && known.count === 1;
  if (known !== undefined && !isOver) {
    known.count++;
    known.writtenAt = io.now;
    recorder.seen.delete(key);
    recorder.seen.set(key, known);
    const body = { series: { count: known.count, lastObservedTime: time } };
    const contentType = 'application/strategic-merge-patch+json';
    apiRequest(client, io, { method: 'PATCH', path: known.path, body, contentType }, tag);
    return;
  }
  const { namespace, name } = newEventName(recorder, io, about);
  const path = `/api/v1/namespaces/${namespace}/events`;
  recorder.seen.delete(key);
  recorder.seen.set(key, { path: `${path}/${name}`, count: 1, writtenAt: io.now });
  if (recorder.seen.size > CACHE) recorder.seen.delete(recorder.seen.keys().next().value!);
  const event: KubeEvent = {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name, namespace },
    involvedObject: about,
    reason,
    message: note,
    source: {},
    firstTimestamp: null,
    lastTimestamp: null,
    type,
    eventTime: time,
    action,
    ...(related && { related }),
    reportingComponent: recorder.controller,
    reportingInstance: recorder.instance,
  };
  apiRequest(client, io, { method: 'POST', path, body: event }, tag);
}

/** Pass every event here; true when it was the response to a write of the recorder. */
export function seriesRecorderEvent(recorder: SeriesRecorder, event: KernelEvent): boolean {
  if (event.type !== 'REPLY' || !hasTag<SeriesTag>(event, 'happening')) return false;
  if (!readReply(event).ok) recorder.seen.delete(event.tag.happening);
  return true;
}
