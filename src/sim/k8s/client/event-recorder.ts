/**
 * Records Events about objects: repetitions are merged, and frequent ones are rate limited. Models client-go/tools/record (aggregation by
 * object, reason and message; per source, object and type a burst of 25, then one every five minutes).
 */

import { hasTag } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import { dropStale } from '../../lib/memo.ts';
import { formatTime } from '../../lib/time/time.ts';
import { SECOND } from '../../lib/units.ts';
import type { KubeEvent, KubeObject, ObjectReference } from '../api/types.ts';
import { type ApiClient, apiRequest, readReply } from './api-client.ts';

export interface EventRecorder {
  readonly component: string;
  readonly host: string;
  /** object|type|reason|message → the Event to update on repetition. Oldest first, limited to CACHE. */
  readonly seen: Map<string, SeenEvent>;
  /** Recent messages by object, type and reason, to detect similar Events. Oldest first, limited to CACHE. */
  readonly similar: Map<string, { readonly messages: Set<string>; at: number }>;
  /** Rate limiter tokens per object and type, so that normal Events do not hold up warnings. */
  readonly buckets: Map<string, { tokens: number; at: number }>;
  nextId: number;
}

interface SeenEvent {
  readonly name: string;
  readonly namespace: string;
  count: number;
  at: number;
}

/** Carries the key in `seen`. */
type RecorderTag = { readonly event: string };

const CACHE = 4_096;
const BURST = 25;
/** From the tenth different message on, similar Events are combined into one, until there is none for ten minutes. */
const SIMILAR = 10;
const SIMILAR_US = 600 * SECOND;
const REFILL_US = 300 * SECOND;
/** After this time without a repetition, an entry says nothing: the bucket is full again, and the Event has expired. */
export const STALE_US = BURST * REFILL_US;

export function createEventRecorder(component: string, host = ''): EventRecorder {
  return { component, host, seen: new Map(), similar: new Map(), buckets: new Map(), nextId: 0 };
}

export function referenceTo(object: KubeObject, fieldPath?: string): ObjectReference {
  const { namespace, name, uid, resourceVersion } = object.metadata;
  return {
    apiVersion: object.apiVersion,
    kind: object.kind,
    namespace,
    name,
    uid,
    resourceVersion,
    ...(fieldPath === undefined ? {} : { fieldPath }),
  };
}

/** Records an Event. Errors are ignored and the Event is lost, as in client-go. */
export function recordEvent(
  recorder: EventRecorder,
  client: ApiClient,
  io: Io,
  about: ObjectReference,
  type: 'Normal' | 'Warning',
  reason: string,
  text: string,
): void {
  const source = `${about.namespace}/${about.kind}/${about.name}/${about.uid}`;
  const kind = `${source}|${type}|${reason}`;
  io.note(text);
  const isStale = ({ at }: { readonly at: number }) => io.now - at > STALE_US;
  dropStale(recorder.seen, isStale);
  dropStale(recorder.similar, isStale);
  dropStale(recorder.buckets, isStale);
  const isAggregated = shouldAggregate(recorder, kind, text, io.now);
  const message = isAggregated ? `(combined from similar events): ${text}` : text;
  const key = isAggregated ? kind : `${kind}|${about.fieldPath ?? ''}|${text}`;
  const known = recorder.seen.get(key);
  // A repetition that the rate limit drops still counts in the next write.
  if (known !== undefined) known.count++;
  if (!allow(recorder, `${source}|${type}`, io.now)) return;
  const now = formatTime(io.wallMs());
  const tag: RecorderTag = { event: key };
  if (known !== undefined) {
    known.at = io.now;
    recorder.seen.delete(key);
    recorder.seen.set(key, known);
    const path = `/api/v1/namespaces/${known.namespace}/events/${known.name}`;
    const body = { count: known.count, lastTimestamp: now, ...(isAggregated && { message }) };
    apiRequest(client, io, { method: 'PATCH', path, body, contentType: 'application/strategic-merge-patch+json' }, tag);
    return;
  }
  const { namespace, name } = newEventName(recorder, io, about);
  recorder.seen.set(key, { name, namespace, count: 1, at: io.now });
  if (recorder.seen.size > CACHE) recorder.seen.delete(recorder.seen.keys().next().value!);
  const event: KubeEvent = {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name, namespace },
    involvedObject: about,
    reason,
    message,
    source:
      recorder.host === '' ? { component: recorder.component } : { component: recorder.component, host: recorder.host },
    firstTimestamp: now,
    lastTimestamp: now,
    count: 1,
    type,
    eventTime: null,
    reportingComponent: recorder.component,
    reportingInstance: recorder.host,
  };
  apiRequest(client, io, { method: 'POST', path: `/api/v1/namespaces/${namespace}/events`, body: event }, tag);
}

/** Namespace and name for a new Event: the object's name and the time in nanoseconds. */
export function newEventName(
  recorder: { nextId: number },
  io: Io,
  about: ObjectReference,
): { readonly namespace: string; readonly name: string } {
  const time = BigInt(io.wallMs()) * 1_000_000n + BigInt(recorder.nextId++ % 1_000_000);
  return { namespace: about.namespace || 'default', name: `${about.name}.${time.toString(16)}` };
}

/** Pass every event here; true when it was the response to a write of the recorder. */
export function eventRecorderEvent(recorder: EventRecorder, event: KernelEvent): boolean {
  if (event.type !== 'REPLY' || !hasTag<RecorderTag>(event, 'event')) return false;
  // The Event to patch may have expired. The next repetition creates a new one.
  if (!readReply(event).ok) recorder.seen.delete(event.tag.event);
  return true;
}

/** @source client-go/tools/record/events_cache.go EventAggregate */
function shouldAggregate({ similar }: EventRecorder, kind: string, message: string, now: number): boolean {
  const known = similar.get(kind);
  const record = known === undefined || now - known.at > SIMILAR_US ? { messages: new Set<string>(), at: now } : known;
  record.at = now;
  record.messages.add(message);
  similar.delete(kind);
  similar.set(kind, record);
  if (similar.size > CACHE) similar.delete(similar.keys().next().value!);
  if (record.messages.size < SIMILAR) return false;
  record.messages.delete(record.messages.keys().next().value!);
  return true;
}

function allow(recorder: EventRecorder, source: string, now: number): boolean {
  const bucket = recorder.buckets.get(source) ?? { tokens: BURST, at: now };
  bucket.tokens = Math.min(BURST, bucket.tokens + (now - bucket.at) / REFILL_US);
  bucket.at = now;
  recorder.buckets.delete(source);
  recorder.buckets.set(source, bucket);
  if (recorder.buckets.size > CACHE) recorder.buckets.delete(recorder.buckets.keys().next().value!);
  if (bucket.tokens < 1) return false;
  bucket.tokens--;
  return true;
}
