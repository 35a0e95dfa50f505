/** Reads an API object from etcd's store, with all revisions that are not compacted. */

import { truth } from '../../cluster/observe/objects.ts';
import type { Kind } from '../../k8s/api/kind.ts';
import { allKinds, storageKey } from '../../k8s/api/kinds.ts';
import type { KubeObject } from '../../k8s/api/types.ts';
import type { Mvcc, StoredKeyValue } from '../../k8s/etcd/store/mvcc.ts';
import type { KernelState } from '../../kernel/state.ts';

export interface StoredObject {
  readonly id: string;
  readonly kind: Kind;
  readonly store: Mvcc;
  /** Oldest first; a deletion is the last, with version 0. */
  readonly revisions: readonly StoredKeyValue[];
  /** As returned by the API; the last version if it was deleted. */
  readonly object: KubeObject;
  readonly isDeleted: boolean;
}

/** @param id  singular kind, namespace if it has one, and name: `pod/default/web-…`, `node/node-1` */
export function storedObject(state: KernelState, id: string): StoredObject | undefined {
  const [word = '', ...rest] = id.split('/');
  const kind = allKinds.find(({ singular, stored }) => stored && singular === word);
  const store = truth(state);
  if (!kind || !store || rest.length !== (kind.namespaced ? 2 : 1)) return undefined;
  const key = storageKey(kind, rest[0], rest.at(-1) ?? '');
  const revisions = store.keys.get(key)?.revisions ?? [];
  const newest = revisions.findLast(({ version }) => version > 0);
  if (!newest) return undefined;
  return { id, kind, store, revisions, object: shown(kind, newest), isDeleted: revisions.at(-1)?.version === 0 };
}

const read = new WeakMap<StoredKeyValue, KubeObject>();

function shown({ apiVersion, kind }: Kind, stored: StoredKeyValue): KubeObject {
  let object = read.get(stored);
  if (!object) {
    const value = stored.value as unknown as KubeObject;
    const metadata = { ...value.metadata, resourceVersion: String(stored.modRevision) };
    object = { ...value, apiVersion, kind, metadata };
    read.set(stored, object);
  }
  return object;
}
