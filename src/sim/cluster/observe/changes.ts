/**
 * Follows the changes in etcd's store incrementally. With thousands of pods, reading all objects for every frame would take most of the time.
 */

import { findKind, storageRange } from '../../k8s/api/kinds.ts';
import type { KubeObject } from '../../k8s/api/types.ts';
import { logPosition, type Mvcc, type StoredKeyValue } from '../../k8s/etcd/store/mvcc.ts';
import type { KernelState } from '../../kernel/state.ts';
import { clusterStore, entriesBelow } from './etcd.ts';

export interface StoreReader<View> {
  /** @returns the views, ordered by key; the same array if nothing has changed */
  read(store: Mvcc | undefined): readonly View[];
}

/**
 * @param kindName  `pods`
 * @param viewOf    converts an object; called once per version
 */
export function createStoreReader<View>(kindName: string, viewOf: (object: KubeObject) => View): StoreReader<View> {
  const kind = findKind(kindName);
  const prefix = kind ? storageRange(kind) : '';
  let seen = -1;
  let seenHash = 0;
  let keys: string[] = [];
  let views: readonly View[] = [];

  const readAll = (store: Mvcc) => {
    const all: View[] = [];
    keys = [];
    for (const entry of entriesBelow(store, prefix)) {
      const object = objectIn(entry);
      if (object === undefined) continue;
      keys.push(entry.key);
      all.push(viewOf(object));
    }
    views = all;
  };
  const readSince = (store: Mvcc, position: number) => {
    let changed: View[] | undefined;
    for (let at = position; at < store.log.length; at++) {
      const change = store.log[at];
      if (!change?.key.startsWith(prefix)) continue;
      changed ??= [...views];
      const index = sortedIndex(keys, change.key);
      const isKnown = keys[index] === change.key;
      const object = change.version > 0 ? objectIn(change) : undefined;
      if (object) {
        changed.splice(index, isKnown ? 1 : 0, viewOf(object));
        if (!isKnown) keys.splice(index, 0, change.key);
      } else if (isKnown) {
        changed.splice(index, 1);
        keys.splice(index, 1);
      }
    }
    if (changed) views = changed;
  };

  return {
    read(store) {
      if (!store) {
        seen = -1;
        keys = [];
        if (views.length > 0) views = [];
        return views;
      }
      // After a rewind, or in a copy, the history may differ although its last change is the same heartbeat. So the hash of the whole store decides.
      const position = logPosition(store, seen + 1);
      const isContinued = seen >= 0 && hashBefore(store, position) === seenHash;
      if (isContinued) readSince(store, position);
      else readAll(store);
      seen = store.revision;
      seenHash = store.hash;
      return views;
    },
  };
}

/** The hash that the store had before the changes from this position of its log on. */
function hashBefore({ hash, log }: Mvcc, position: number): number {
  return log.slice(position).reduce((rest, change) => (rest - change.hash) >>> 0, hash);
}

function objectIn(stored: StoredKeyValue | undefined): KubeObject | undefined {
  return typeof stored?.value === 'object' && stored.value !== null
    ? (stored.value as unknown as KubeObject)
    : undefined;
}

function sortedIndex(keys: readonly string[], key: string): number {
  let low = 0;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((keys[middle] ?? '') < key) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Written all the time, without effect on the views. */
const heartbeats = ['/registry/leases', '/registry/events', '/registry/masterleases'];

interface Seen {
  readonly state: KernelState;
  upTo: number;
  /** Revision of the last change, except heartbeats. */
  changedAt: number;
  /** The same by storage prefix: `/registry/pods`, `/registry/services/specs`. */
  readonly byPrefix: Map<string, number>;
}

let seen: Seen | undefined;

/** @returns the revision of the last change, except heartbeats */
export function lastChangeOf(state: KernelState): number {
  return readNewChanges(state).changedAt;
}

/** @returns the revision of the last change below `storagePrefix`; 0 if it was compacted */
export function lastChangeIn(state: KernelState, storagePrefix: string): number {
  return readNewChanges(state).byPrefix.get(storagePrefix) ?? 0;
}

/** Reads the changes since the last call. */
function readNewChanges(state: KernelState): Seen {
  if (seen?.state !== state) seen = { state, upTo: 0, changedAt: 0, byPrefix: new Map() };
  const store = clusterStore(state);
  if (!store || store.revision <= seen.upTo) return seen;
  for (let at = logPosition(store, seen.upTo + 1); at < store.log.length; at++) {
    const { key, modRevision } = store.log[at]!;
    const second = key.indexOf('/', '/registry/'.length);
    const third = key.indexOf('/', second + 1);
    const prefix = key.slice(0, second);
    seen.byPrefix.set(prefix, modRevision);
    if (third > 0) seen.byPrefix.set(key.slice(0, third), modRevision);
    if (!heartbeats.includes(prefix)) seen.changedAt = modRevision;
  }
  seen.upTo = store.revision;
  return seen;
}
