/**
 * Informers: list a collection, then watch it, and keep a cache of its objects. After a lost watch they resume, after a 410 they list again.
 * Models client-go's Reflector and shared informer. Definitions are code; the memory is plain data.
 */

import { hasTag, isOwnEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import { MILLISECOND } from '../../lib/units.ts';
import type { WatchBatch } from '../api/http.ts';
import type { KubeList, KubeObject } from '../api/types.ts';
import { type ApiClient, apiRequest, readReply } from './api-client.ts';
import { type LogWatchFailure, logWatchFailure, watchedGoType } from './watch-failure.ts';

export interface InformerDefinition<T extends KubeObject = KubeObject> {
  /** Path of the collection in all namespaces: `/api/v1/pods`. */
  readonly path: string;
  readonly query?: Readonly<Record<string, string>> | undefined;
  /** Index name → function that returns an object's index values. */
  readonly indexes?: Readonly<Record<string, (object: T) => readonly string[]>> | undefined;
}

/** The indexes of an informer that is created at run time. */
type IndexesOfPath = (path: string) => InformerDefinition['indexes'];

export interface Informer<T extends KubeObject = KubeObject> {
  /** From the definition; with a namespace if only its objects are wanted. */
  path: string;
  readonly query: Readonly<Record<string, string>>;
  state: 'stopped' | 'listing' | 'watching' | 'waiting';
  /** Incremented for each list or watch request, to ignore responses to earlier ones. */
  generation: number;
  /** `namespace/name`, or `name` for cluster-scoped objects → latest version seen. */
  readonly objects: Map<string, T>;
  readonly indexes: Readonly<Record<string, Map<string, Set<string>>>>;
  resourceVersion: string;
  /** Whether the first list is complete. */
  synced: boolean;
  failures: number;
  /** Added to the definition's query, for values known only at run time (`fieldSelector: spec.nodeName=…`). */
  extraQuery: Readonly<Record<string, string>>;
  lastError: string;
}

export type InformerSet<Name extends string = string> = Readonly<Record<Name, Informer>>;

/** Informer name → type of its objects, such as `{ pods: Pod; nodes: Node }`. */
export type ObjectTypes = Readonly<Record<string, KubeObject>>;

/** An `InformerSet` that knows the type of each informer's objects. */
export type Caches<Types extends ObjectTypes> = { readonly [Name in keyof Types]: Informer<Types[Name]> };

/** The arguments of a change handler: a test of the name narrows the delta. */
export type Change<Types extends ObjectTypes> = {
  [Name in keyof Types]: [name: Name, delta: Delta<Types[Name]>];
}[keyof Types];

export interface Delta<T extends KubeObject = KubeObject> {
  readonly type: 'added' | 'updated' | 'deleted';
  readonly key: string;
  /** The new version; for a deletion the last one seen. */
  readonly object: T;
  /** The previous version, for updates and deletions. */
  readonly old?: T | undefined;
}

interface Tag {
  readonly informer: string;
  readonly generation: number;
}

export const INFORMER_RETRY = 'INFORMER_RETRY';

/** The back-off after a failed list or watch is over. */
export type InformerEvent = { readonly type: typeof INFORMER_RETRY; readonly informer: string };

const FIRST_BACKOFF_MS = 800;
const MAX_BACKOFF_MS = 30_000;

export interface Informers<
  Name extends string,
  Memory = InformerSet<Name>,
  Args extends unknown[] = [name: Name, delta: Delta],
> {
  /** Creates the memory of all informers. */
  create(): Memory;
  /** Starts the informers, or only some of them. */
  start(set: Memory, client: ApiClient, io: Io, only?: readonly Name[]): void;
  /** Starts informers for the objects of one namespace. */
  startIn(namespace: string, set: Memory, client: ApiClient, io: Io, only: readonly Name[]): void;
  /**
   * Pass every event here. True when it belonged to an informer; `handle` has then been called for each change, in order.
   * After a relist it is called for the differences to the cache.
   */
  event(set: Memory, client: ApiClient, io: Io, event: KernelEvent, handle: (...change: Args) => void): boolean;
  synced(set: Memory): boolean;
  /** Starts an informer for a collection known only at run time; its path serves as its name. */
  follow(set: Memory, name: Name, client: ApiClient, io: Io): void;
  /** Stops such an informer, without `deleted` events for its objects. */
  forget(set: Memory, name: Name, io: Io): void;
}

/** Informers whose objects are of any kind. */
export function defineInformers<Name extends string>(
  definitions: Readonly<Record<Name, InformerDefinition>>,
  logFailure?: LogWatchFailure,
  indexesAtRunTime?: IndexesOfPath,
): Informers<Name>;
/** `defineInformers<{ pods: Pod }>({ pods: { path: '/api/v1/pods' } })`: the caches and the deltas hold Pods. A path as a name needs no definition. */
export function defineInformers<Types extends ObjectTypes>(
  definitions: { readonly [Name in keyof Types as Exclude<Name, `/${string}`>]: InformerDefinition<Types[Name]> },
  logFailure?: LogWatchFailure,
  indexesAtRunTime?: IndexesOfPath,
): Informers<keyof Types & string, Caches<Types>, Change<Types>>;
export function defineInformers<Name extends string>(
  definitions: Readonly<Record<Name, InformerDefinition>>,
  logFailure: LogWatchFailure = logWatchFailure,
  indexesAtRunTime: IndexesOfPath = () => undefined,
): Informers<Name> {
  const names = Object.keys(definitions) as Name[];
  /** Sets that are synced. Cached, because this is checked on every event and never becomes false again. */
  const complete = new WeakSet<object>();
  // Informers created at run time are named by their path.
  const isName = (name: string): name is Name => Object.hasOwn(definitions, name) || name.startsWith('/');
  const definitionOf = (name: Name): InformerDefinition =>
    Object.hasOwn(definitions, name) ? definitions[name] : { path: name, indexes: indexesAtRunTime(name) };

  function list(set: InformerSet<Name>, name: Name, client: ApiClient, io: Io): void {
    const informer = set[name];
    informer.state = 'listing';
    const tag: Tag = { informer: name, generation: ++informer.generation };
    // The first list may come from the server's watch cache (resourceVersion=0). Later ones read from etcd, so as not to go back in time.
    const oldest: { readonly resourceVersion?: string } = informer.synced ? {} : { resourceVersion: '0' };
    const query = { ...definitionOf(name).query, ...informer.extraQuery, ...oldest };
    apiRequest(client, io, { method: 'GET', path: informer.path, query }, tag);
  }

  function watch(set: InformerSet<Name>, name: Name, client: ApiClient, io: Io): void {
    const informer = set[name];
    informer.state = 'watching';
    const tag: Tag = { informer: name, generation: ++informer.generation };
    const query = {
      ...definitionOf(name).query,
      ...informer.extraQuery,
      watch: 'true',
      allowWatchBookmarks: 'true',
      resourceVersion: informer.resourceVersion,
      timeoutSeconds: String(300 + Math.floor(io.random() * 300)),
    };
    apiRequest(client, io, { method: 'GET', path: informer.path, query }, tag, 0);
  }

  function retry(informer: Informer, name: Name, io: Io, error: string): void {
    const type = watchedGoType(informer.path);
    logFailure(io, informer.state === 'listing' ? `failed to list ${type}: ${error}` : error, type);
    informer.state = 'waiting';
    informer.lastError = error;
    const backoffMs = Math.min(MAX_BACKOFF_MS, FIRST_BACKOFF_MS * 2 ** informer.failures++);
    const delayUs = Math.round(backoffMs * (1 + io.random()) * MILLISECOND);
    io.setTimer(`informer:${name}`, delayUs, { type: INFORMER_RETRY, informer: name } satisfies InformerEvent);
  }

  function replace(
    informer: Informer,
    name: Name,
    items: readonly KubeObject[],
    handle: (name: Name, delta: Delta) => void,
  ): void {
    const kept = new Set<string>();
    for (const object of items) {
      kept.add(keyOf(object));
      store(informer, name, object, handle);
    }
    for (const key of [...informer.objects.keys()]) if (!kept.has(key)) remove(informer, name, key, undefined, handle);
  }

  function store(informer: Informer, name: Name, object: KubeObject, handle: (name: Name, delta: Delta) => void): void {
    const key = keyOf(object);
    const old = informer.objects.get(key);
    if (old === object || (old !== undefined && old.metadata.resourceVersion === object.metadata.resourceVersion))
      return;
    if (old !== undefined && old.metadata.uid !== object.metadata.uid) remove(informer, name, key, undefined, handle);
    const previous = informer.objects.get(key);
    index(informer, definitionOf(name), key, previous, object);
    informer.objects.set(key, object);
    handle(
      name,
      previous === undefined ? { type: 'added', key, object } : { type: 'updated', key, object, old: previous },
    );
  }

  function remove(
    informer: Informer,
    name: Name,
    key: string,
    last: KubeObject | undefined,
    handle: (name: Name, delta: Delta) => void,
  ): void {
    const old = informer.objects.get(key);
    if (old === undefined) return;
    index(informer, definitionOf(name), key, old, undefined);
    informer.objects.delete(key);
    handle(name, { type: 'deleted', key, object: last ?? old, old });
  }

  function streamed(
    set: InformerSet<Name>,
    name: Name,
    batch: WatchBatch,
    client: ApiClient,
    io: Io,
    handle: (name: Name, delta: Delta) => void,
  ): void {
    const informer = set[name];
    for (const { type, object } of batch) {
      if (type === 'ERROR') {
        // 410 Gone: the last resourceVersion is too old to resume from, so list again. The end of this watch no longer matters.
        informer.resourceVersion = '';
        list(set, name, client, io);
        return;
      }
      informer.resourceVersion = object.metadata.resourceVersion ?? informer.resourceVersion;
      if (type === 'DELETED') remove(informer, name, keyOf(object), object, handle);
      else if (type !== 'BOOKMARK') store(informer, name, object, handle);
    }
    informer.failures = 0;
  }

  function memoryOf(name: Name): Informer {
    const { path, query = NO_QUERY, indexes: wanted = {} } = definitionOf(name);
    const indexes: Record<string, Map<string, Set<string>>> = {};
    for (const indexName of Object.keys(wanted)) indexes[indexName] = new Map();
    return {
      path,
      query: Object.freeze(query),
      state: 'stopped',
      generation: 0,
      objects: new Map(),
      indexes,
      resourceVersion: '',
      synced: false,
      failures: 0,
      extraQuery: {},
      lastError: '',
    };
  }

  return {
    create: () => Object.fromEntries(names.map((name) => [name, memoryOf(name)])) as InformerSet<Name>,

    follow(set, name, client, io) {
      if (Object.hasOwn(set, name)) return;
      Object.assign(set, { [name]: memoryOf(name) });
      list(set, name, client, io);
    },

    forget(set, name, io) {
      io.clearTimer(`informer:${name}`);
      Reflect.deleteProperty(set, name);
    },

    startIn(namespace, set, client, io, only) {
      for (const name of only) {
        set[name].path = definitionOf(name).path.replace(/[^/]+$/, `namespaces/${namespace}/$&`);
        list(set, name, client, io);
      }
    },

    start(set, client, io, only) {
      for (const name of only ?? names) list(set, name, client, io);
    },

    event(set, client, io, event, handle) {
      if (isOwnEvent<InformerEvent>(event, INFORMER_RETRY)) {
        const name = event.informer;
        if (!isName(name)) return false;
        if (!Object.hasOwn(set, name)) return true;
        if (set[name].resourceVersion === '') list(set, name, client, io);
        else watch(set, name, client, io);
        return true;
      }
      if (!hasTag<Tag, unknown, WatchBatch>(event, 'informer')) return false;
      const { informer: name, generation } = event.tag;
      if (!isName(name)) return false;
      if (!Object.hasOwn(set, name) || generation !== set[name].generation) {
        // A response to an earlier request, or for an informer that was stopped.
        if (event.type === 'STREAM') io.cancel(event.call);
        return true;
      }
      const informer = set[name];
      if (event.type === 'STREAM') {
        streamed(set, name, event.item, client, io, handle);
        return true;
      }
      const reply = readReply<KubeList>(event);
      if (informer.state === 'listing') {
        if (!reply.ok) {
          retry(informer, name, io, reply.error);
          return true;
        }
        const { body } = reply;
        informer.resourceVersion = body.metadata.resourceVersion ?? '';
        informer.failures = 0;
        informer.lastError = '';
        replace(informer, name, body.items, handle);
        informer.synced = true;
        watch(set, name, client, io);
      } else if (reply.ok) {
        watch(set, name, client, io);
      } else {
        retry(informer, name, io, reply.error);
      }
      return true;
    },

    synced(set) {
      if (complete.has(set)) return true;
      const isComplete = names.every((name) => set[name].synced);
      if (isComplete) complete.add(set);
      return isComplete;
    },
  };
}

/** `namespace/name`, or `name`. */
export function keyOf(object: KubeObject): string {
  const { namespace, name } = object.metadata;
  return namespace === undefined || namespace === '' ? name : `${namespace}/${name}`;
}

/** Objects with this index value, in the order in which they were added to the index. */
export function indexed<T extends KubeObject>(informer: Informer<T>, indexName: string, value: string): T[] {
  const keys = informer.indexes[indexName]?.get(value);
  if (keys === undefined) return [];
  const objects: T[] = [];
  for (const key of keys) objects.push(informer.objects.get(key)!);
  return objects;
}

function index(
  informer: Informer,
  definition: InformerDefinition,
  key: string,
  old: KubeObject | undefined,
  object: KubeObject | undefined,
): void {
  if (definition.indexes === undefined) return;
  for (const name in definition.indexes) {
    const valuesOf = definition.indexes[name]!;
    const table = informer.indexes[name]!;
    const before = old === undefined ? NONE : valuesOf(old);
    const after = object === undefined ? NONE : valuesOf(object);
    for (const value of before) {
      if (after.includes(value)) continue;
      const keys = table.get(value);
      keys?.delete(key);
      if (keys?.size === 0) table.delete(value);
    }
    for (const value of after) {
      const keys = table.get(value);
      if (keys === undefined) table.set(value, new Set([key]));
      else keys.add(key);
    }
  }
}

const NONE: readonly string[] = Object.freeze([]);
const NO_QUERY: Readonly<Record<string, string>> = Object.freeze({});
