/** Reads a component's caches and compares them with etcd's store, to show stale ones. */

import type { Kind } from '../../k8s/api/kind.ts';
import { allKinds, parseStorageKey, storageRange } from '../../k8s/api/kinds.ts';
import type { KubeObject } from '../../k8s/api/types.ts';
import type { ApiServer } from '../../k8s/apiserver/memory.ts';
import type { Informer } from '../../k8s/client/informer.ts';
import { keyOf } from '../../k8s/client/informer.ts';
import type { Mvcc } from '../../k8s/etcd/store/mvcc.ts';
import type { KernelState, Process } from '../../kernel/state.ts';
import { isRecord } from '../../lib/is-record.ts';
import { lastChangeIn } from './changes.ts';
import { clusterStore, entriesBelow } from './etcd.ts';
import { runs } from './processes.ts';
import { selectedBy } from './selectors.ts';

export interface CachesView {
  readonly kind: 'caches';
  /** Current revision of the store. */
  readonly revision: number;
  readonly caches: readonly CacheView[];
}

export interface CacheView {
  /** `pods`, `deployments`. */
  readonly resource: string;
  /** Prefix of its objects' ids; empty if they cannot be opened. */
  readonly kind: string;
  readonly count: number;
  /** Revision up to which it is current; 0 before the first list. */
  readonly revision: number;
  readonly state: string;
  /** Why its last list or watch failed; empty if it works. */
  readonly error: string;
  /** Objects that are missing, extra or of another version than in the store. */
  readonly differences: readonly CacheDifference[];
}

/**
 * @param mayBeRestored  compares an API server's cache even if its revision is up to date, which is slow
 * @returns undefined if the component has no caches
 */
export function cachesOf(state: KernelState, process: Process, mayBeRestored = false): CachesView | undefined {
  const store = clusterStore(state, state.hosts.get(process.host)?.cluster);
  if (!store) return undefined;
  const caches = runs(process, 'kube-apiserver')
    ? watchCaches(store, process.memory, mayBeRestored)
    : informersOf(process).map(([resource, informer]) => informerView(state, store, resource, informer));
  return caches.length === 0 ? undefined : { kind: 'caches', revision: store.revision, caches: ordered(caches) };
}

export function hasCaches(process: Process): boolean {
  return process.program === 'kube-apiserver' || informersOf(process).length > 0;
}

/** The informers of any program by name. Programs keep them in a field `caches` or `informers`. */
export function informersOf({ memory }: Process): [string, Informer][] {
  const informers = isRecord(memory) ? (memory['caches'] ?? memory['informers']) : undefined;
  if (!isRecord(informers)) return [];
  return Object.entries(informers).filter((entry): entry is [string, Informer] => isInformer(entry[1]));
}

/** The processes of the first cluster that watch the API, each with the highest revision that it has seen. */
export function watchingClientsOf(state: KernelState): { readonly program: string; readonly seen: number }[] {
  return [...state.processes.values()]
    .filter(({ exitCode, host }) => exitCode === undefined && state.hosts.get(host)?.cluster === undefined)
    .map((process) => ({
      program: process.program,
      seen: Math.max(0, ...informersOf(process).map(([, { resourceVersion }]) => Number(resourceVersion) || 0)),
    }))
    .filter(({ seen }) => seen > 0);
}

function isInformer(value: unknown): boolean {
  return isRecord(value) && value['objects'] instanceof Map;
}

/** Last result per cache, valid until the cache or its objects change. */
const found = new WeakMap<Informer, { readonly at: string; readonly view: CacheView }>();

function informerView(state: KernelState, store: Mvcc, resource: string, informer: Informer): CacheView {
  const kind = watchedBy(informer.path)?.kind;
  const changedAt = kind ? lastChangeIn(state, kind.storagePrefix) : store.revision;
  const at = [changedAt, informer.resourceVersion, informer.state, informer.objects.size].join(' ');
  const known = found.get(informer);
  if (known?.at === at) return known.view;
  const view: CacheView = {
    resource,
    kind: kind?.singular ?? '',
    count: informer.objects.size,
    revision: Number(informer.resourceVersion) || 0,
    state: informer.state,
    error: informer.state === 'waiting' ? informer.lastError : '',
    differences: informer.synced && kind ? [...differencesTo(watchedVersions(store, informer), informer)] : [],
  };
  found.set(informer, { at, view });
  return view;
}

/** The API server's watch cache: everything below /registry/ at one revision. */
function watchCaches(store: Mvcc, { cache, etcd }: ApiServer, mayBeRestored: boolean): CacheView[] {
  return [...cache.resources.values()]
    .filter(({ objects }) => objects.size > 0)
    .map(({ prefix, objects }) => {
      const kind = parseStorageKey(`${prefix}/x/x`)?.kind;
      const differences: CacheDifference[] = [];
      // An up-to-date cache has no differences, unless etcd was restored.
      if (mayBeRestored || cache.revision < store.revision) {
        const keys = new Set(objects.keys());
        for (const { key, modRevision } of entriesBelow(store, `${prefix}/`)) {
          const name = key.slice(prefix.length + 1);
          keys.delete(name);
          const seen = Number(objects.get(name)?.metadata.resourceVersion ?? 0);
          if (seen !== modRevision) differences.push({ key: name, seen, stored: modRevision });
        }
        for (const key of keys)
          differences.push({ key, seen: Number(objects.get(key)?.metadata.resourceVersion), stored: 0 });
      }
      return {
        resource: kind?.plural ?? prefix.slice(prefix.lastIndexOf('/') + 1),
        kind: kind?.singular ?? '',
        count: objects.size,
        revision: cache.revision,
        state: cache.synced ? 'watching' : 'listing',
        error: etcd.error,
        differences,
      };
    });
}

/** Sorts caches with problems first, then by size. */
function ordered(caches: readonly CacheView[]): CacheView[] {
  return [...caches].sort(
    (a, b) =>
      Number(b.differences.length > 0) - Number(a.differences.length > 0) ||
      Number(b.error !== '') - Number(a.error !== '') ||
      b.count - a.count ||
      (a.resource < b.resource ? -1 : 1),
  );
}

/** An object whose version differs between a cache and etcd; 0 = missing there. */
export interface CacheDifference {
  /** `namespace/name` or `name`. */
  readonly key: string;
  readonly seen: number;
  readonly stored: number;
}

/** The objects in etcd that an informer watches, by UID. */
export type WatchedVersions = ReadonlyMap<string, { readonly key: string; readonly revision: number }>;

export function* differencesTo(stored: WatchedVersions, informer: Informer): Generator<CacheDifference> {
  const unseen = new Map(stored);
  for (const [key, { metadata }] of informer.objects) {
    const there = stored.get(`${metadata.uid}`);
    unseen.delete(`${metadata.uid}`);
    const seen = Number(metadata.resourceVersion);
    if (there?.revision !== seen) yield { key, seen, stored: there?.revision ?? 0 };
  }
  for (const { key, revision } of unseen.values()) yield { key, seen: 0, stored: revision };
}

/** Versions by UID of the objects that a list with this informer's query would return. */
export function watchedVersions(store: Mvcc, informer: Informer): WatchedVersions {
  const versions = new Map<string, { key: string; revision: number }>();
  const target = watchedBy(informer.path);
  if (target === undefined) return versions;
  const { kind, namespace } = target;
  const isSelected = selectedBy(informer, kind);
  for (const { value, modRevision } of entriesBelow(store, storageRange(kind, namespace))) {
    if (typeof value !== 'object' || value === null) continue;
    const object = value as KubeObject;
    if (isSelected(object)) versions.set(`${object.metadata.uid}`, { key: keyOf(object), revision: modRevision });
  }
  return versions;
}

/** `/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases` → Lease, kube-node-lease. */
export function watchedBy(path: string): { readonly kind: Kind; readonly namespace: string | undefined } | undefined {
  const [, root = '', ...rest] = path.split('/');
  const apiVersion = root === 'api' ? rest.shift() : `${rest.shift()}/${rest.shift()}`;
  const namespace = rest[0] === 'namespaces' && rest.length > 2 ? rest[1] : undefined;
  const kind = allKinds.find((known) => known.apiVersion === apiVersion && known.plural === rest.at(-1));
  return kind === undefined ? undefined : { kind, namespace };
}
