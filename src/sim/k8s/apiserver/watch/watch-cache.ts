/**
 * The watch cache: everything below /registry/ at one revision, kept up to date by one etcd watch. For every resource it also keeps
 * recent changes, so that watches can resume.
 * @source staging/src/k8s.io/apiserver/pkg/storage/cacher/watch_cache.go
 */

import type { Us } from '../../../lib/units.ts';
import { withReadLedger } from '../../api/managed-fields/ledger.ts';
import type { EtcdEvent, EtcdKeyValue } from '../../api/protocols/etcd.ts';
import type { EndpointSlice, KubeObject } from '../../api/types.ts';
import { rbacObjectChanged } from '../authorize/rbac-index.ts';
import type { ApiServer, CacheEvent, ResourceCache, WatchCache } from '../memory.ts';
import { kindOfObject, parseRegistryKey, type RegistryKey } from '../resources.ts';
import { decrypted } from '../store/encryption.ts';
import { noteReading } from '../store/unreadable.ts';

/** Per resource the cache keeps 100 to 102,400 changes; the limit grows while the oldest is younger than 75 s. */
const MIN_CAPACITY = 100;
const MAX_CAPACITY = 102_400;
const FRESH_US = 75_000_000;

export const MASTER_LEASES = '/registry/masterleases/';
export const IP_ADDRESSES = '/registry/ipaddresses/';
export const NODE_PORT_RANGE = '/registry/ranges/servicenodeports';

/** The cache of one resource; created on first use. */
export function resourceCache(cache: WatchCache, prefix: string): ResourceCache {
  let resource = cache.resources.get(prefix);
  if (resource === undefined) {
    resource = {
      prefix,
      objects: new Map(),
      keys: [],
      isOrdered: true,
      byNode: new Map(),
      events: [],
      head: 0,
      capacity: MIN_CAPACITY,
      since: cache.revision,
      watchers: { all: new Set(), byNamespace: new Map(), byKey: new Map(), byNode: new Map() },
    };
    cache.resources.set(prefix, resource);
  }
  return resource;
}

/** The object at key `namespace/name` (or `name`), if it exists. */
export function cached(me: ApiServer, prefix: string, key: string): KubeObject | undefined {
  return me.cache.resources.get(prefix)?.objects.get(key);
}

/** Objects of a namespace ('' for all), sorted by key. */
export function cachedIn(me: ApiServer, prefix: string, namespace: string): readonly KubeObject[] {
  const resource = me.cache.resources.get(prefix);
  if (resource === undefined) return [];
  const items: KubeObject[] = [];
  if (namespace === '') {
    for (const key of sortedKeys(resource)) items.push(resource.objects.get(key)!);
    return items;
  }
  const start = `${namespace}/`;
  const keys = sortedKeys(resource);
  for (let i = lowerBound(keys, start); i < keys.length; i++) {
    const key = keys[i]!;
    if (!key.startsWith(start)) break;
    items.push(resource.objects.get(key)!);
  }
  return items;
}

/** The EndpointSlices of a Service. */
export function slicesOf(me: ApiServer, namespace: string, service: string): EndpointSlice[] {
  const slices = cachedIn(me, '/registry/endpointslices', namespace) as readonly EndpointSlice[];
  return slices.filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === service);
}

/** Pods of a node, sorted by key. */
export function cachedOnNode(me: ApiServer, prefix: string, node: string): readonly KubeObject[] {
  const resource = me.cache.resources.get(prefix);
  const keys = resource?.byNode.get(node);
  if (resource === undefined || keys === undefined) return [];
  return [...keys].sort().map((key) => resource.objects.get(key)!);
}

/** How many revisions an API server may lag and still share objects. */
const SHARED_REVISIONS = 4_096;
/** Recently decoded objects by revision, shared by all API servers so that each object exists once. */
const shown: ({ readonly kv: EtcdKeyValue; readonly object: KubeObject } | undefined)[] = new Array<undefined>(
  SHARED_REVISIONS,
).fill(undefined);

/** An object as the API shows it: the stored value, with the revision of its last change as resourceVersion. */
export function decodeStored(kv: EtcdKeyValue): KubeObject {
  const known = shown[kv.modRevision % SHARED_REVISIONS];
  if (known?.kv === kv) return known.object;
  const value = decrypted(kv.value) as KubeObject;
  const stored = value.metadata?.managedFields === undefined ? value : withReadLedger(value, kindOfObject(value));
  const object = withRevision(stored, kv.modRevision);
  shown[kv.modRevision % SHARED_REVISIONS] = { kv, object };
  return object;
}

export function withRevision(stored: KubeObject, revision: number): KubeObject {
  return Object.freeze({ ...stored, metadata: { ...stored.metadata, resourceVersion: String(revision) } });
}

/**
 * Replaces the cache with everything below /registry/ at one revision: at startup, or when the watch's revision has been compacted.
 */
export function loadCache(me: ApiServer, kvs: readonly EtcdKeyValue[], revision: number, now: Us): undefined {
  const { cache } = me;
  const first = !cache.synced;
  const seen = new Set<string>();
  for (const [prefix, { errors }] of cache.unreadable ?? []) {
    const deleted = [...errors.keys()].filter((key) => !kvs.some((kv) => kv.key === key));
    for (const key of deleted) noteReading(me, prefix, key, undefined);
  }
  for (const kv of kvs) {
    seen.add(kv.key);
    const place = parseRegistryKey(kv.key);
    if (place === undefined) special(me, kv.key, kv);
    else if (noteReading(me, place.prefix, kv.key, kv)) put(me, place, kv, now, first);
  }
  if (!first) {
    for (const resource of cache.resources.values()) {
      for (const key of [...sortedKeys(resource)]) {
        if (!seen.has(`${resource.prefix}/${key}`)) drop(me, resource, key, revision, now);
      }
      // The changes in between are unknown, so watches from earlier revisions must list again.
      resource.events.length = 0;
      resource.head = 0;
    }
    for (const address of [...cache.masters.keys()]) {
      if (!seen.has(MASTER_LEASES + address)) cache.masters.delete(address);
    }
  }
  cache.revision = Math.max(cache.revision, revision);
  for (const resource of cache.resources.values()) resource.since = revision;
  cache.synced = true;
}

/** Applies one change from the etcd watch. @returns the change and its resource; undefined when the key is not a resource */
export function applyEvent(
  me: ApiServer,
  event: EtcdEvent,
  now: Us,
): { readonly resource: ResourceCache; readonly event: CacheEvent } | undefined {
  const { kv } = event;
  const { cache } = me;
  if (kv.modRevision <= cache.revision) return undefined;
  const place = parseRegistryKey(kv.key);
  if (place === undefined) {
    special(me, kv.key, event.type === 'PUT' ? kv : undefined);
    return undefined;
  }
  if (!noteReading(me, place.prefix, kv.key, event.type === 'PUT' ? kv : undefined)) return undefined;
  const changed =
    event.type === 'PUT'
      ? put(me, place, kv, now, false)
      : drop(me, resourceCache(cache, place.prefix), place.key, kv.modRevision, now);
  return changed === undefined ? undefined : { resource: resourceCache(cache, place.prefix), event: changed };
}

function put(me: ApiServer, place: RegistryKey, kv: EtcdKeyValue, now: Us, silent: boolean): CacheEvent | undefined {
  const resource = resourceCache(me.cache, place.prefix);
  const previous = resource.objects.get(place.key);
  const revision = String(kv.modRevision);
  if (previous !== undefined && previous.metadata.resourceVersion === revision) return undefined;
  const object = decodeStored(kv);
  resource.objects.set(place.key, object);
  if (previous === undefined) addKey(resource, place.key);
  indexNode(resource, place.key, previous, object);
  rbacObjectChanged(me, place.prefix, place.key, previous, object);
  if (silent) return undefined;
  const type = previous === undefined ? 'ADDED' : 'MODIFIED';
  return remember(resource, {
    revision: kv.modRevision,
    at: now,
    key: place.key,
    type,
    object,
    previous,
    wire: wire(type, object),
  });
}

function drop(me: ApiServer, resource: ResourceCache, key: string, revision: number, now: Us): CacheEvent | undefined {
  const previous = resource.objects.get(key);
  if (previous === undefined) return undefined;
  resource.objects.delete(key);
  resource.isOrdered = false;
  indexNode(resource, key, previous, undefined);
  rbacObjectChanged(me, resource.prefix, key, previous, undefined);
  const object = withRevision(previous, revision);
  return remember(resource, {
    revision,
    at: now,
    key,
    type: 'DELETED',
    object,
    previous,
    wire: wire('DELETED', object),
  });
}

function wire(type: CacheEvent['type'], object: KubeObject) {
  return Object.freeze({ type, object });
}

function remember(resource: ResourceCache, event: CacheEvent): CacheEvent {
  const { events } = resource;
  const frozen = Object.freeze(event);
  events.push(frozen);
  if (events.length - resource.head > resource.capacity) {
    const oldest = events[resource.head]!;
    if (event.at - oldest.at < FRESH_US && resource.capacity < MAX_CAPACITY) resource.capacity *= 2;
    else {
      resource.since = oldest.revision;
      resource.head++;
      if (resource.capacity > MIN_CAPACITY && events.length - resource.head < resource.capacity / 4) {
        resource.capacity /= 2;
      }
    }
    // Removed in batches, because shortening the array for every change is slow.
    if (resource.head > 256 && resource.head > events.length / 2) {
      events.splice(0, resource.head);
      resource.head = 0;
    }
  }
  return frozen;
}

function special(me: ApiServer, key: string, kv: EtcdKeyValue | undefined): undefined {
  const { cache } = me;
  if (key.startsWith(MASTER_LEASES)) {
    const address = key.slice(MASTER_LEASES.length);
    if (kv === undefined) cache.masters.delete(address);
    else cache.masters.set(address, kv.modRevision);
  } else if (key === NODE_PORT_RANGE) {
    const value = kv?.value as { readonly ports?: readonly number[] } | undefined;
    cache.nodePorts = { revision: kv?.modRevision ?? 0, used: new Set(value?.ports ?? []) };
  }
}

function indexNode(
  resource: ResourceCache,
  key: string,
  previous: KubeObject | undefined,
  object: KubeObject | undefined,
): undefined {
  if (resource.prefix !== '/registry/pods') return;
  const before = nodeOf(previous);
  const after = nodeOf(object);
  if (before === after) return;
  if (before !== '') {
    const keys = resource.byNode.get(before);
    keys?.delete(key);
    if (keys?.size === 0) resource.byNode.delete(before);
  }
  if (after === '') return;
  const keys = resource.byNode.get(after);
  if (keys === undefined) resource.byNode.set(after, new Set([key]));
  else keys.add(key);
}

/** `spec.nodeName` of a pod, '' when it has none. */
export function nodeOf(pod: KubeObject | undefined): string {
  const spec = pod?.['spec'] as { readonly nodeName?: string } | undefined;
  return spec?.nodeName ?? '';
}

/** Changes are frequent and lists are rare, so keys are only sorted when a list needs them. */
function addKey(resource: ResourceCache, key: string): undefined {
  const { keys, objects } = resource;
  if (keys.length > 0 && keys[keys.length - 1]! >= key) resource.isOrdered = false;
  keys.push(key);
  if (keys.length > 2 * objects.size + MIN_CAPACITY) sortedKeys(resource);
}

/** Keys of the existing objects, sorted. */
function sortedKeys(resource: ResourceCache): readonly string[] {
  if (resource.isOrdered) return resource.keys;
  const { objects } = resource;
  const sorted = resource.keys.filter((key) => objects.has(key)).sort();
  // A key that was deleted and created again is in the list twice.
  resource.keys = sorted.filter((key, i) => key !== sorted[i - 1]);
  resource.isOrdered = true;
  return resource.keys;
}

/** Index of the first key that is not less than `wanted`. */
export function lowerBound(keys: readonly string[], wanted: string): number {
  let low = 0;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (keys[middle]! < wanted) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Index of the first change after a revision. */
export function firstEventAfter(resource: ResourceCache, revision: number): number {
  let low = resource.head;
  let high = resource.events.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (resource.events[middle]!.revision <= revision) low = middle + 1;
    else high = middle;
  }
  return low;
}
