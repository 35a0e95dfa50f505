/** Reads a component's caches and compares them with etcd's store, to show stale ones. */

import { type CacheDifference, differences, watchedBy } from '../../cluster/invariants/caches.ts';
import { truth } from '../../cluster/observe/objects.ts';
import { parseStorageKey } from '../../k8s/api/kinds.ts';
import type { ApiServer } from '../../k8s/apiserver/memory.ts';
import type { Informer } from '../../k8s/client/informer.ts';
import { currentValue, type Mvcc, visitKeys } from '../../k8s/etcd/store/mvcc.ts';
import type { KernelState, Process } from '../../kernel/state.ts';
import { lastChangeIn } from './last-change.ts';

export interface CachesTab {
  readonly tab: 'caches';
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

/** @returns undefined if the component has no caches */
export function cachesTabOf(state: KernelState, process: Process): CachesTab | undefined {
  const store = truth(state, state.hosts.get(process.host)?.cluster);
  if (!store) return undefined;
  const caches =
    process.program === 'kube-apiserver'
      ? watchCaches(store, process.memory as ApiServer)
      : informersOf(process).map(([resource, informer]) => informerView(state, store, resource, informer));
  return caches.length === 0 ? undefined : { tab: 'caches', revision: store.revision, caches: ordered(caches) };
}

export function hasCaches(process: Process): boolean {
  return process.program === 'kube-apiserver' || informersOf(process).length > 0;
}

function informersOf({ memory }: Process): [string, Informer][] {
  const { caches, informers } = memory as { caches?: Record<string, Informer>; informers?: Record<string, Informer> };
  return Object.entries(caches ?? informers ?? {}).filter(([, informer]) => informer?.objects instanceof Map);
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
    differences: informer.synced ? [...differences(store, informer)] : [],
  };
  found.set(informer, { at, view });
  return view;
}

/** The API server's watch cache: everything below /registry/ at one revision. */
function watchCaches(store: Mvcc, { cache, etcd }: ApiServer): CacheView[] {
  return [...cache.resources.values()]
    .filter(({ objects }) => objects.size > 0)
    .map(({ prefix, objects }) => {
      const kind = parseStorageKey(`${prefix}/x/x`)?.kind;
      const odd: CacheDifference[] = [];
      // An up-to-date cache has no differences.
      if (cache.revision < store.revision) {
        const keys = new Set(objects.keys());
        visitKeys(store, `${prefix}/`, `${prefix}0`, ({ key }) => {
          const name = key.slice(prefix.length + 1);
          const stored = currentValue(store, key);
          if (!stored) return true;
          keys.delete(name);
          const seen = Number(objects.get(name)?.metadata.resourceVersion ?? 0);
          if (seen !== stored.modRevision) odd.push({ key: name, seen, stored: stored.modRevision });
          return true;
        });
        for (const key of keys) odd.push({ key, seen: Number(objects.get(key)?.metadata.resourceVersion), stored: 0 });
      }
      return {
        resource: kind?.plural ?? prefix.slice(prefix.lastIndexOf('/') + 1),
        kind: kind?.singular ?? '',
        count: objects.size,
        revision: cache.revision,
        state: cache.synced ? 'watching' : 'listing',
        error: etcd.error,
        differences: odd,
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
