/** Tracks the revision of the last change of each kind, to invalidate cached views. */

import { truth } from '../../cluster/observe/objects.ts';
import { logPosition } from '../../k8s/etcd/store/mvcc.ts';
import type { KernelState } from '../../kernel/state.ts';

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
  return readOn(state).changedAt;
}

/** @returns the revision of the last change below `storagePrefix`; 0 if it was compacted */
export function lastChangeIn(state: KernelState, storagePrefix: string): number {
  return readOn(state).byPrefix.get(storagePrefix) ?? 0;
}

/** Reads the changes since the last call. */
function readOn(state: KernelState): Seen {
  if (seen?.state !== state) seen = { state, upTo: 0, changedAt: 0, byPrefix: new Map() };
  const store = truth(state);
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
