/** Reads an API object from etcd's store, with all revisions that are not compacted, and finds who wrote each. */

import type { Kind } from '../../k8s/api/kind.ts';
import { allKinds, storageKey } from '../../k8s/api/kinds.ts';
import type { TxnResponse } from '../../k8s/api/protocols/etcd.ts';
import type { KubeObject } from '../../k8s/api/types.ts';
import type { EtcdTag } from '../../k8s/apiserver/store/etcd-connection.ts';
import type { Mvcc, StoredKeyValue } from '../../k8s/etcd/store/mvcc.ts';
import { hasTag, isEvent } from '../../kernel/events.ts';
import type { KernelState } from '../../kernel/state.ts';
import { isAfter, newestFirst, type Trace, type TraceRow } from '../../kernel/trace.ts';
import { text } from '../../lib/fields.ts';
import { clusterStore } from './etcd.ts';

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

/**
 * An object of the first cluster, or else of the second one.
 * @param id  singular kind, namespace if it has one, and name: `pod/default/web-…`, `node/node-1`
 */
export function storedObject(state: KernelState, id: string): StoredObject | undefined {
  const [word = '', ...rest] = id.split('/');
  const kind = allKinds.find(({ singular, stored }) => stored && singular === word);
  if (!kind || rest.length !== (kind.namespaced ? 2 : 1)) return undefined;
  const key = storageKey(kind, rest[0], rest.at(-1) ?? '');
  const second = [...state.hosts.values()].find(({ cluster }) => cluster !== undefined)?.cluster;
  const stores = [clusterStore(state), second === undefined ? undefined : clusterStore(state, second)];
  const store = stores.find((each) => each?.keys.has(key));
  const revisions = store?.keys.get(key)?.revisions ?? [];
  const newest = revisions.findLast(({ version }) => version > 0);
  if (!store || !newest) return undefined;
  return { id, kind, store, revisions, object: asReturned(kind, newest), isDeleted: revisions.at(-1)?.version === 0 };
}

/** The last stored version of each object that has had this id, oldest first. */
export function incarnationsOf(state: KernelState, id: string): KubeObject[] {
  const stored = storedObject(state, id);
  if (!stored) return [];
  const { kind, revisions } = stored;
  return revisions
    .filter(({ version }, index) => version > 0 && (revisions[index + 1]?.version ?? 0) === 0)
    .map((last) => asReturned(kind, last));
}

const returned = new WeakMap<StoredKeyValue, KubeObject>();

function asReturned({ apiVersion, kind }: Kind, stored: StoredKeyValue): KubeObject {
  let object = returned.get(stored);
  if (!object) {
    const value = stored.value as unknown as KubeObject;
    const metadata = { ...value.metadata, resourceVersion: String(stored.modRevision) };
    object = { ...value, apiVersion, kind, metadata };
    returned.set(stored, object);
  }
  return object;
}

export interface Writer {
  readonly atUs: number;
  /** The program in the user agent: `kubectl`, `kube-scheduler`, `kubelet`. */
  readonly manager: string;
  readonly host: string;
}

/** The writers found so far; they are kept after the trace has dropped their rows. */
interface WriterIndex {
  readonly trace: Trace;
  newest: TraceRow | undefined;
  readonly writers: Map<number, Writer>;
}

let index: WriterIndex | undefined;

/**
 * Finds the writer of each revision, by matching etcd's response to a transaction with the client request that caused it. The name comes from the
 * request's user agent, as in a real `metadata.managedFields`.
 * @returns writers by revision, back to the start of the trace at the first call
 */
export function writersOf(trace: Trace): ReadonlyMap<number, Writer> {
  if (index?.trace !== trace) index = { trace, newest: undefined, writers: new Map() };
  const { newest: until, writers } = index;
  /** Revisions whose client request was not found yet, by API server and call. */
  const pending = new Map<string, number>();
  let isKnown = false;
  for (const traced of newestFirst(trace)) {
    isKnown ||= !isAfter(traced, until);
    if (isKnown && pending.size === 0) break;
    const { row } = traced;
    const { event } = row;
    if (hasTag<EtcdTag>(event, 'tries') && event.type === 'REPLY' && !isKnown) {
      const { tag } = event;
      if (tag.kind !== 'request') continue;
      const revision = writtenBy(event.body);
      if (revision !== undefined) pending.set(`${row.to} ${tag.request}`, revision);
    } else if (isEvent(event, 'REQUEST') && pending.size > 0) {
      const id = `${row.to} ${event.call}`;
      const revision = pending.get(id);
      if (revision === undefined) continue;
      pending.delete(id);
      const userAgent = text(event.body, 'userAgent');
      writers.set(revision, {
        atUs: row.at,
        manager: userAgent.split('/')[0] || row.from.slice(row.from.indexOf('/') + 1),
        host: row.from.slice(0, row.from.indexOf('/')),
      });
    }
  }
  [index.newest] = newestFirst(trace);
  return writers;
}

/** @returns the revision created by a transaction; undefined if it changed nothing */
export function writtenBy(answer: unknown): number | undefined {
  // The answer is missing if etcd never responded.
  const { ok, body } = (answer ?? {}) as { readonly ok?: boolean; readonly body?: Partial<TxnResponse> };
  if (ok !== true || body?.succeeded !== true) return undefined;
  const hasWritten = body.responses?.some(({ method }) => method === 'Put' || method === 'DeleteRange');
  return hasWritten === true ? body.header?.revision : undefined;
}
