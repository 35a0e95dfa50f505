/** Compares caches with etcd. A cache that only lags behind is not stale, because its watch will bring the rest. */

import { type CacheView, cachesOf } from '../../../../sim/cluster/observe/caches.ts';
import { clusterStore, type EtcdStore, entryAt } from '../../../../sim/cluster/observe/etcd.ts';
import { objectRef } from '../../../../sim/diagnosis/refs.ts';
import { findKind, storageKey } from '../../../../sim/k8s/api/kinds.ts';
import { lastEtcdRestore } from '../../changes/past-inputs.ts';
import { type Finding, finding, type Investigation, type Kind, proven, type Statement } from '../../core/finding.ts';
import { whyUndecryptable } from '../control-plane/encryption.ts';
import { type Belief, type Holder, holdersIn } from './holders.ts';

/** The most telling difference comes first. */
const ORDER: readonly Kind[] = ['runsUnknown', 'stillSees', 'doesNotSee', 'seesOtherVersion', 'awaitsRevision'];
/** They are written again within seconds, or nothing depends on them. */
const SHORT_LIVED = new Set(['Lease', 'Event']);

export function whyOldCaches(context: Investigation, matches = (_holder: Holder) => true): readonly Finding[] {
  return oldCaches(context, matches).map(({ found }) => found);
}

export function oldCaches(context: Investigation, matches = (_holder: Holder) => true): readonly Belief[] {
  // A watch misses changes only if etcd's history has been replaced.
  const mayBeReplaced = context.inputs.some(({ input }) =>
    ['restore-etcd', 'move-disk', 'remove-disk'].includes(input.type),
  );
  const store = mayBeReplaced ? clusterStore(context.state) : undefined;
  // Objects that cannot be decrypted are missing from the caches for another reason.
  if (store === undefined || whyUndecryptable(context) !== undefined) return [];
  const restore = proven(lastEtcdRestore(context));
  return holdersIn(context)
    .filter(matches)
    .flatMap((holder) => {
      const caches = cachesOf(context.state, holder.process, true)?.caches ?? [];
      const [difference] = caches.flatMap((cache) => lostChanges(context, store, holder, cache)).sort(byOrder);
      return difference === undefined ? [] : { holder, difference };
    })
    .sort((one, other) => serverFirst(one.holder, other.holder) || byOrder(one.difference, other.difference))
    .map(({ holder, difference }) => ({
      holder,
      found: finding({ kind: 'oldCache', subject: holder.subject, difference }, restore),
      isCertain: true,
      missed: 'etcd',
    }));
}

/** The others fill their caches from the API server, so it must restart first. */
export function serverFirst(one: Holder, other: Holder): number {
  const rankOf = ({ process }: Holder) => (process.program === 'kube-apiserver' ? 0 : 1);
  return rankOf(one) - rankOf(other);
}

function byOrder(one: Statement, other: Statement): number {
  return ORDER.indexOf(one.kind) - ORDER.indexOf(other.kind);
}

/** The differences that no watch will correct, because the cache counts their revisions as seen. */
function lostChanges(context: Investigation, store: EtcdStore, holder: Holder, cache: CacheView): readonly Statement[] {
  const { revision } = cache;
  if (cache.state === 'stopped' || revision < store.compactRevision) return [];
  const ahead: readonly Statement[] =
    revision > store.revision ? [{ kind: 'awaitsRevision', remembered: revision, stored: store.revision }] : [];
  const kind = findKind(cache.kind);
  if (kind === undefined || SHORT_LIVED.has(kind.kind) || cache.state === 'listing') return ahead;
  const lost = cache.differences.flatMap(({ key, seen }): readonly Statement[] => {
    const [name = '', namespace = ''] = key.split('/').reverse();
    const path = storageKey(kind, namespace, name);
    if ((store.keys.get(path)?.revisions.at(-1)?.modRevision ?? 0) > revision) return [];
    const object = objectRef(kind.kind, namespace, name);
    if (seen === 0) return [{ kind: 'doesNotSee', object }];
    if (entryAt(store, path) !== undefined) return [{ kind: 'seesOtherVersion', object }];
    return [{ kind: kind.kind === 'Pod' && runsPod(context, holder, key) ? 'runsUnknown' : 'stillSees', object }];
  });
  return [...lost, ...ahead];
}

function runsPod({ state }: Investigation, { process: { program, host } }: Holder, key: string): boolean {
  return program === 'kubelet' && [...state.processes.keys()].some((id) => id.startsWith(`${host}/${key}/`));
}
