/**
 * Watches of clients, served from the watch cache. Watchers are indexed, so a change costs only as much as it has interested
 * watchers: a kubelet that watches its own pods is found by node, a watch of one object by key.
 * @source staging/src/k8s.io/apiserver/pkg/storage/cacher/cacher.go, cache_watcher.go
 */

import type { CallId } from '../../../kernel/io.ts';
import { MILLISECOND, SECOND } from '../../../lib/units.ts';
import { exactFieldValue, type FieldSelector, matchesFields } from '../../api/field-selector.ts';
import type { Kind } from '../../api/kind.ts';
import { withManagedFields } from '../../api/managed-fields/ledger.ts';
import { matchesSelector, type Selector } from '../../api/selector.ts';
import { expired } from '../../api/status.ts';
import type { KubeObject, ObjectMeta, Pod, WatchEvent } from '../../api/types.ts';
import { auditStreamEnded } from '../audit/audit.ts';
import { type ConversionTag, callConverter, findConverted, receiveConversion } from '../convert/conversion.ts';
import { shown } from '../convert/served-version.ts';
import type { ApiServer, CacheEvent, ResourceCache, Server, ShownAs, Watcher } from '../memory.ts';
import { countWatch } from '../monitor/request-counts.ts';
import { bookmarkTable, type Included, tableOf } from '../read/tables.ts';
import { kindByPrefix, kindOfResource } from '../resources.ts';
import { cachedIn, cachedOnNode, firstEventAfter, nodeOf, resourceCache, withRevision } from './watch-cache.ts';
import { addTo, indexKeyOf, removeFrom } from './watcher-index.ts';

export interface WatchOptions {
  readonly prefix: string;
  readonly namespace: string;
  readonly labels: Selector;
  readonly fields: FieldSelector;
  readonly customFields: FieldSelector;
  /** Revision to resume from; undefined: first the current objects, then changes ("get state and start at any"). */
  readonly from: number | undefined;
  /** Send the current objects first, then a bookmark that marks their end. */
  readonly initialEvents: boolean;
  readonly bookmarks: boolean;
  readonly timeoutMs: number;
  readonly table: boolean;
  readonly included: Included;
  /** The version to show objects in, if it may differ from the stored one. */
  readonly shownAs: ShownAs | undefined;
  /** Leave out managedFields. */
  readonly trimmed: boolean;
}

type HeldEvent = Watcher['held'][number];

const BOOKMARK_TIMER = 'bookmarks';
const BOOKMARK_PERIOD_US = 60 * SECOND;
const INITIAL_EVENTS_END = { 'k8s.io/initial-events-end': 'true' };

/** Opens a watch: sends initial events at once and keeps the call open. */
export function openWatch(server: Server, call: CallId, options: WatchOptions): undefined {
  const { me, io } = server;
  const resource = resourceCache(me.cache, options.prefix);
  if (options.from !== undefined && options.from < resource.since) {
    const status = expired(`too old resource version: ${options.from} (${resource.since})`);
    io.push(call, [{ type: 'ERROR', object: status }]);
    io.reply(call, { status: 200, body: '' });
    return;
  }
  const { index, value } = indexKeyOf(me, options);
  const watcher: Watcher = {
    call,
    prefix: options.prefix,
    index,
    value,
    namespace: options.namespace,
    labels: options.labels,
    fields: options.fields,
    customFields: options.customFields,
    bookmarks: options.bookmarks,
    table: options.table,
    included: options.included,
    shownAs: options.shownAs,
    trimmed: options.trimmed,
    isShort: options.timeoutMs > 2_000 && options.timeoutMs < 60_000,
    sentColumns: false,
    pending: [],
    held: [],
    conversion: undefined,
    // If the client has already seen a newer revision from another API server, skip everything up to that.
    from: Math.max(options.from ?? 0, me.cache.revision),
    told: Math.max(options.from ?? 0, me.cache.revision),
  };
  me.watchers.set(call, watcher);
  addTo(resource.watchers, watcher);
  const pending: WatchEvent[] = watcher.pending;
  if (options.from === undefined) {
    for (const object of selectObjects(server, options)) pending.push({ type: 'ADDED', object });
    if (options.initialEvents) pending.push(bookmark(me, watcher, me.cache.revision, INITIAL_EVENTS_END));
  } else {
    for (let i = firstEventAfter(resource, options.from); i < resource.events.length; i++) {
      const event = eventForWatcher(me, watcher, resource.events[i]!);
      if (event !== undefined) pending.push(event);
    }
  }
  flush(server, watcher);
  io.setTimer(timerOf(call), options.timeoutMs * MILLISECOND, { type: 'WATCH_TIMEOUT', call });
  if (watcher.bookmarks) armBookmarks(server);
}

/** Objects that a list or watch selects from the cache, found through an index where possible. */
export function selectObjects(
  { me }: Server,
  options: {
    readonly prefix: string;
    readonly namespace: string;
    readonly labels: Selector;
    readonly fields: FieldSelector;
  },
): readonly KubeObject[] {
  const { prefix, namespace, labels, fields } = options;
  const node = exactFieldValue(fields, 'spec.nodeName');
  let objects: readonly KubeObject[];
  if (prefix === '/registry/pods' && node !== undefined && node !== '') {
    objects = cachedOnNode(me, prefix, node).filter((pod) => namespace === '' || pod.metadata.namespace === namespace);
  } else {
    const name = exactFieldValue(fields, 'metadata.name');
    const kind = kindByPrefix(me, prefix);
    if (name !== undefined && (namespace !== '' || kind?.namespaced === false)) {
      const object = me.cache.resources
        .get(prefix)
        ?.objects.get(kind?.namespaced === false ? name : `${namespace}/${name}`);
      objects = object === undefined ? [] : [object];
    } else {
      objects = cachedIn(me, prefix, namespace);
    }
  }
  if (labels.requirements.length === 0 && !labels.nothing && fields.length === 0) return objects;
  return objects.filter((object) => isSelected(me, prefix, labels, fields, object));
}

/** Sends changes to their watchers. Each watcher gets all changes of one etcd response in one batch. */
export function fanOut(
  server: Server,
  changes: readonly { readonly resource: ResourceCache; readonly event: CacheEvent }[],
): undefined {
  const touched: Watcher[] = [];
  for (const { resource, event } of changes) {
    const { watchers } = resource;
    offer(server, watchers.all, event, touched);
    if (watchers.byNamespace.size > 0) {
      const slash = event.key.indexOf('/');
      offer(server, watchers.byNamespace.get(slash < 0 ? '' : event.key.slice(0, slash)), event, touched);
    }
    if (watchers.byKey.size > 0) offer(server, watchers.byKey.get(event.key), event, touched);
    if (watchers.byNode.size > 0) {
      const after = nodeOf(event.object);
      const before = nodeOf(event.previous);
      offer(server, watchers.byNode.get(after), event, touched);
      if (before !== after) offer(server, watchers.byNode.get(before), event, touched);
    }
  }
  for (const watcher of touched) flush(server, watcher);
}

/** Closes a watch. @param reply  false when the client has disconnected */
export function closeWatch(server: Server, call: CallId, reply: boolean): undefined {
  const { me, io } = server;
  const watcher = me.watchers.get(call);
  if (watcher === undefined) return;
  me.watchers.delete(call);
  countWatch(me, watcher);
  removeFrom(resourceCache(me.cache, watcher.prefix).watchers, watcher);
  io.clearTimer(timerOf(call));
  auditStreamEnded(server, call);
  if (reply) io.reply(call, { status: 200, body: '' });
}

/** The watch has reached its timeout. A short one first gets a bookmark, if the client wants bookmarks. */
export function timeoutWatch(server: Server, call: CallId): undefined {
  const watcher = server.me.watchers.get(call);
  if (watcher?.isShort === true && watcher.bookmarks) {
    watcher.pending.push(bookmark(server.me, watcher, server.me.cache.revision, undefined));
    flush(server, watcher);
  }
  closeWatch(server, call, true);
}

/** Ends all watches after a reload of the cache, because the changes in between are unknown; clients list again. */
export function expireWatches(server: Server): undefined {
  for (const call of [...server.me.watchers.keys()]) closeWatch(server, call, true);
}

/** About every minute, sends bookmarks to watchers that want them and have received nothing newer. */
export function sendBookmarks(server: Server): undefined {
  const { me } = server;
  let wanted = false;
  me.bookmarksArmed = false;
  for (const watcher of me.watchers.values()) {
    if (!watcher.bookmarks) continue;
    wanted = true;
    if (watcher.told >= me.cache.revision) continue;
    watcher.pending.push(bookmark(me, watcher, me.cache.revision, undefined));
    flush(server, watcher);
  }
  if (wanted) armBookmarks(server);
}

function armBookmarks({ me, io }: Server): undefined {
  if (me.bookmarksArmed) return;
  me.bookmarksArmed = true;
  io.setTimer(BOOKMARK_TIMER, BOOKMARK_PERIOD_US, { type: 'BOOKMARKS' });
}

function offer(
  server: Server,
  calls: ReadonlySet<CallId> | undefined,
  change: CacheEvent,
  touched: Watcher[],
): undefined {
  if (calls === undefined) return;
  for (const call of calls) {
    const watcher = server.me.watchers.get(call)!;
    if (change.revision <= watcher.from) continue;
    const event = eventForWatcher(server.me, watcher, change);
    if (event === undefined) continue;
    if (watcher.pending.length === 0) touched.push(watcher);
    watcher.pending.push(event);
  }
}

/** The event a watcher with selectors receives: an object that no longer matches is DELETED, one that starts to match ADDED. */
function eventForWatcher(me: ApiServer, watcher: Watcher, change: CacheEvent): HeldEvent | undefined {
  const event = eventForStored(me, watcher, change);
  const { previous } = change;
  return watcher.customFields.length > 0 && event?.type === 'MODIFIED' && previous ? { ...event, previous } : event;
}

function eventForStored(me: ApiServer, watcher: Watcher, change: CacheEvent): WatchEvent | undefined {
  const { labels, fields, prefix, namespace, index, value } = watcher;
  if (index === 'byNamespace' || namespace !== '') {
    if (change.object.metadata.namespace !== namespace) return undefined;
  }
  if (index === 'byKey' && change.key !== value) return undefined;
  if (labels.requirements.length === 0 && !labels.nothing && fields.length === 0) return change.wire;
  const { type, object, previous, revision } = change;
  const now = type !== 'DELETED' && isSelected(me, prefix, labels, fields, object);
  const before = previous !== undefined && isSelected(me, prefix, labels, fields, previous);
  if (now)
    return before
      ? type === 'MODIFIED'
        ? change.wire
        : { type: 'MODIFIED', object }
      : type === 'ADDED'
        ? change.wire
        : { type: 'ADDED', object };
  if (!before) return undefined;
  return type === 'DELETED' ? change.wire : { type: 'DELETED', object: withRevision(previous, revision) };
}

export function isSelected(
  me: ApiServer,
  prefix: string,
  labels: Selector,
  fields: FieldSelector,
  object: KubeObject,
): boolean {
  if (!matchesSelector(labels, object.metadata.labels)) return false;
  for (const { field, equal, value } of fields) {
    const cheap = cheapField(prefix, field, object);
    // Other fields need the kind's list of selectable fields.
    if (cheap === undefined) return matchesFields(fields, kindByPrefix(me, prefix)?.selectableFields(object) ?? {});
    if ((cheap === value) !== equal) return false;
  }
  return true;
}

/** The fields that most field selectors use, read without looking up the kind. */
function cheapField(prefix: string, field: string, object: KubeObject): string | undefined {
  if (field === 'metadata.name') return object.metadata.name;
  if (field === 'metadata.namespace') return object.metadata.namespace ?? '';
  if (prefix !== '/registry/pods') return undefined;
  if (field === 'spec.nodeName') return nodeOf(object);
  return field === 'status.phase' ? ((object as Pod).status?.phase ?? '') : undefined;
}

function flush(server: Server, watcher: Watcher): undefined {
  if (watcher.pending.length === 0) return;
  const batch: readonly WatchEvent[] = watcher.pending.slice();
  watcher.pending.length = 0;
  watcher.told = server.me.cache.revision;
  const kind = shownKind(server.me, watcher);
  if (kind?.custom === undefined) send(server, watcher, kind, batch);
  else {
    watcher.held.push(...batch);
    sendHeld(server, watcher, kind);
  }
}

/** Sends events held back for conversion, in order, once all their objects are available in the watched version. */
function sendHeld(server: Server, watcher: Watcher, kind: Kind): undefined {
  if (watcher.conversion !== undefined) return;
  const { held } = watcher;
  const objects = held.flatMap((event) =>
    isAboutObject(event) ? [event.object, ...(event.previous ? [event.previous] : [])] : [],
  );
  const found = findConverted(server.me, kind, objects);
  if ('missing' in found) {
    const asked = callConverter(server, kind, found.missing, watcher.call);
    if (typeof asked === 'string') closeWatch(server, watcher.call, true);
    else watcher.conversion = asked;
    return;
  }
  let next = 0;
  const { apiVersion } = kind;
  const batch = held.flatMap((event): WatchEvent | [] => {
    if (event.type === 'ERROR') return event;
    if (!isAboutObject(event)) return { type: event.type, object: { ...event.object, apiVersion } };
    const object = found[next++] ?? event.object;
    if (watcher.customFields.length === 0) return object === event.object ? event : { type: event.type, object };
    const matches = (each: KubeObject) => matchesFields(watcher.customFields, kind.selectableFields(each));
    const previous = event.previous && found[next++];
    if (matches(object)) return { type: previous && !matches(previous) ? 'ADDED' : event.type, object };
    if (previous === undefined || !matches(previous)) return [];
    return { type: 'DELETED', object: withRevision(previous, Number(object.metadata.resourceVersion)) };
  });
  held.length = 0;
  if (batch.length > 0) send(server, watcher, kind, batch);
}

function isAboutObject({ type }: WatchEvent): boolean {
  return type !== 'ERROR' && type !== 'BOOKMARK';
}

/** Handles the answer of a conversion webhook. If it failed, the watch ends. */
export function watchConverted(server: Server, tag: ConversionTag, ok: boolean, body: unknown): undefined {
  const watcher = server.me.watchers.get(tag.request);
  if (watcher?.conversion?.uid !== tag.uid) return;
  const converted = receiveConversion(server.me, watcher.conversion, ok, body);
  watcher.conversion = undefined;
  const kind = shownKind(server.me, watcher);
  if (typeof converted === 'string' || kind === undefined) closeWatch(server, watcher.call, true);
  else sendHeld(server, watcher, kind);
}

/** The watched version of the kind, if it may differ from the stored one. */
function shownKind(me: ApiServer, { shownAs }: Watcher): Kind | undefined {
  return shownAs && kindOfResource(me, shownAs.group, shownAs.version, shownAs.resource);
}

function send({ me, io }: Server, watcher: Watcher, kind: Kind | undefined, events: readonly WatchEvent[]): undefined {
  let batch = events;
  if (watcher.table) {
    const printed = kind?.custom === undefined ? kindByPrefix(me, watcher.prefix) : kind;
    batch = batch.map((event) => asTable(printed, watcher, event, io.wallMs()));
    watcher.sentColumns = true;
  } else if (!watcher.trimmed) batch = batch.map(asWhole);
  if (kind?.conversion !== undefined) batch = converted(kind, batch);
  io.push(watcher.call, batch);
}

function asWhole(event: WatchEvent): WatchEvent {
  return event.type === 'ERROR' ? event : { type: event.type, object: withManagedFields(event.object) };
}

function converted(kind: Kind, batch: readonly WatchEvent[]): WatchEvent[] {
  return batch.map((event) =>
    event.type === 'ERROR' ? event : { type: event.type, object: shown(kind, event.object) },
  );
}

function asTable(kind: Kind | undefined, watcher: Watcher, event: WatchEvent, nowMs: number): WatchEvent {
  if (kind === undefined || event.type === 'ERROR') return event;
  const { included, sentColumns } = watcher;
  const table =
    event.type === 'BOOKMARK'
      ? bookmarkTable(kind, event.object, included, !sentColumns)
      : tableOf(kind, [event.object], event.object.metadata, nowMs, included, !sentColumns);
  watcher.sentColumns = true;
  return { type: event.type, object: table };
}

function bookmark(
  me: ApiServer,
  watcher: Watcher,
  revision: number,
  annotations: Readonly<Record<string, string>> | undefined,
): WatchEvent {
  const kind = kindByPrefix(me, watcher.prefix);
  const metadata: Partial<ObjectMeta> = {
    resourceVersion: String(revision),
    ...(annotations !== undefined && { annotations }),
  };
  const object = { kind: kind?.kind ?? '', apiVersion: kind?.apiVersion ?? 'v1', metadata: metadata as ObjectMeta };
  return { type: 'BOOKMARK', object };
}

function timerOf(call: CallId): string {
  return `watch-${call}`;
}
