/**
 * Invariant K3, checked after every event an informer receives: its cache matches etcd at the resourceVersion it reports. After a list the
 * whole cache is compared, after a watch event only the changes since the last check, to keep the check cheap.
 */

import type { Kind } from '../../k8s/api/kind.ts';
import { storageRange } from '../../k8s/api/kinds.ts';
import type { KubeObject } from '../../k8s/api/types.ts';
import type { Informer } from '../../k8s/client/informer.ts';
import { type Mvcc, type StoredKeyValue, valueAt, visitKeys } from '../../k8s/etcd/store/mvcc.ts';
import { hasTag } from '../../kernel/events.ts';
import type { QueueRow } from '../../kernel/queue.ts';
import type { Process } from '../../kernel/state.ts';
import { SECOND, type Us } from '../../lib/units.ts';
import { informersOf, watchedBy } from '../observe/caches.ts';
import { endOfPrefix } from '../observe/etcd.ts';
import { selectedBy } from '../observe/selectors.ts';
import { changesBetween, type ObjectHistory } from './object-history.ts';

/** State of an informer at its last check. */
interface InformerState {
  life: number;
  revision: number;
  readonly kind: Kind;
  readonly range: string;
  readonly isSelected: (object: KubeObject) => boolean;
  /** The revision it had 30 to 60 s ago, and the one that replaces it at `nextAt`. */
  before: number;
  next: number;
  nextAt: Us;
}

/** By process and kind: `cp-1/kube-scheduler /registry/pods`. */
export type SeenInformers = Map<string, InformerState>;

/** Upper limit for the duration of a request; slower ones have timed out. */
const IN_FLIGHT_US = 30 * SECOND;

/** Call after an event that carried a reply or a watch event. @returns what is wrong with the informer's cache */
export function checkInformer(
  seen: SeenInformers,
  store: Mvcc,
  history: ObjectHistory,
  process: Process,
  { event, at }: QueueRow,
): string | undefined {
  if (!hasTag<{ readonly informer: string }>(event, 'informer')) return undefined;
  const name = event.tag.informer;
  const informer = informersOf(process).find(([each]) => each === name)?.[1];
  const revision = Number(informer?.resourceVersion);
  if (informer === undefined || !informer.synced || !(revision > 0)) return undefined;
  const id = `${process.id} ${name}`;
  let known = seen.get(id);
  if (known === undefined || known.life !== process.life) {
    known = startTracking(informer, process.life, revision, at);
    if (known === undefined) return undefined;
    seen.set(id, known);
  }
  if (revision < known.revision) return `${id} went back from version ${known.revision} to ${revision}`;
  const wrong =
    event.type === 'REPLY'
      ? compareAll(store, informer, known, revision)
      : compareChanges(history, informer, known, revision);
  known.revision = revision;
  if (at >= known.nextAt) {
    known.before = known.next;
    known.next = revision;
    known.nextAt = at + IN_FLIGHT_US;
  }
  return wrong === undefined ? undefined : `${id} at version ${revision} ${wrong}`;
}

/**
 * The oldest revision of a kind's objects on which a request that arrives now can be based.
 * @returns 0 when unknown
 */
export function oldestSeenRevision(seen: SeenInformers, process: string, name: string): number {
  return seen.get(`${process} ${name}`)?.before ?? 0;
}

function startTracking(informer: Informer, life: number, first: number, at: Us): InformerState | undefined {
  const target = watchedBy(informer.path);
  if (target === undefined) return undefined;
  const { kind, namespace } = target;
  const isSelected = selectedBy(informer, kind);
  const range = storageRange(kind, namespace);
  return { life, revision: 0, kind, range, isSelected, before: first, next: first, nextAt: at + IN_FLIGHT_US };
}

/** After a list: no object is missing, outdated or left over. */
function compareAll(store: Mvcc, { objects }: Informer, seen: InformerState, revision: number): string | undefined {
  if (revision < store.compactRevision) return undefined;
  let wrong: string | undefined;
  let count = 0;
  visitKeys(store, seen.range, endOfPrefix(seen.range), (history) => {
    const stored = valueAt(history, revision);
    if (stored !== undefined && seen.isSelected(objectIn(stored))) count++;
    wrong = difference(objects, seen, history.key, stored);
    return wrong === undefined;
  });
  return wrong ?? (objects.size === count ? undefined : `holds ${objects.size} objects, the store ${count}`);
}

/** After a watch event: the cache has the newest version of every object changed since the last check. */
function compareChanges(
  history: ObjectHistory,
  { objects }: Informer,
  seen: InformerState,
  revision: number,
): string | undefined {
  const newest = new Map<string, StoredKeyValue>();
  for (const change of changesBetween(history, seen.kind.storagePrefix, seen.revision, revision))
    if (change.key.startsWith(seen.range)) newest.set(change.key, change);
  for (const [key, change] of newest) {
    const wrong = difference(objects, seen, key, change.version === 0 ? undefined : change);
    if (wrong !== undefined) return wrong;
  }
  return undefined;
}

function difference(
  objects: Informer['objects'],
  { kind, isSelected }: InformerState,
  storageKey: string,
  stored: StoredKeyValue | undefined,
): string | undefined {
  const key = storageKey.slice(kind.storagePrefix.length + 1);
  const has = objects.get(key)?.metadata.resourceVersion;
  const should = stored !== undefined && isSelected(objectIn(stored)) ? String(stored.modRevision) : undefined;
  if (has === should) return undefined;
  if (has === undefined) return `does not see ${key}, which exists since version ${should}`;
  return should === undefined ? `still sees ${key}, which is gone` : `sees ${key} at ${has}, which is at ${should}`;
}

function objectIn({ value }: StoredKeyValue): KubeObject {
  return value as unknown as KubeObject;
}
