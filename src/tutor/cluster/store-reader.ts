/**
 * Reads objects from etcd's store incrementally: only those that changed since the last read. With thousands of pods, reading all of them for every frame
 * would take most of the time.
 */
import { findKind, storageRange } from '../../k8s/api/kinds.ts';
import type { KubeObject } from '../../k8s/api/types.ts';
import { currentValue, logPosition, type Mvcc, type StoredKeyValue, visitKeys } from '../../k8s/etcd/store/mvcc.ts';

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
  const end = prefix.slice(0, -1) + String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1);
  let last: StoredKeyValue | undefined;
  let seen = -1;
  let keys: string[] = [];
  let views: readonly View[] = [];

  const readAll = (store: Mvcc) => {
    const all: View[] = [];
    keys = [];
    visitKeys(store, prefix, end, ({ key }) => {
      const object = objectIn(currentValue(store, key));
      if (object) {
        keys.push(key);
        all.push(viewOf(object));
      }
      return true;
    });
    views = all;
  };
  const readSince = (store: Mvcc, position: number) => {
    let changed: View[] | undefined;
    for (let at = position; at < store.log.length; at++) {
      const change = store.log[at];
      if (!change?.key.startsWith(prefix)) continue;
      changed ??= [...views];
      const index = placeIn(keys, change.key);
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
      // After a rewind, or with another member's store, the history may differ: then the last entry read is missing.
      const known = seen >= 0 ? store.log[logPosition(store, seen + 1) - 1] : undefined;
      const isContinued = known !== undefined && known.modRevision === last?.modRevision && known.hash === last.hash;
      if (!isContinued) readAll(store);
      else if (store.revision > seen) readSince(store, logPosition(store, seen + 1));
      seen = store.revision;
      last = store.log.at(-1);
      return views;
    },
  };
}

function objectIn(stored: StoredKeyValue | undefined): KubeObject | undefined {
  return typeof stored?.value === 'object' && stored.value !== null
    ? (stored.value as unknown as KubeObject)
    : undefined;
}

function placeIn(keys: readonly string[], key: string): number {
  let low = 0;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((keys[middle] ?? '') < key) low = middle + 1;
    else high = middle;
  }
  return low;
}
