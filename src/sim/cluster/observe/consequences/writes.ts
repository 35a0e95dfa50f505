/** Matches each write to etcd with the request that asked for it, and with the object before and after. */

import { parseStorageKey } from '../../../k8s/api/kinds.ts';
import type { EtcdTag } from '../../../k8s/apiserver/store/etcd-connection.ts';
import { withoutEncryption } from '../../../k8s/client/encrypted-value.ts';
import { logPosition, previousValue, type StoredKeyValue } from '../../../k8s/etcd/store/mvcc.ts';
import { hasTag, isEvent } from '../../../kernel/events.ts';
import type { QueueRow } from '../../../kernel/queue.ts';
import type { KernelState } from '../../../kernel/state.ts';
import { nameOf, namespaceOf, text } from '../../../lib/fields.ts';
import { clusterStore } from '../etcd.ts';
import { writtenBy } from '../revisions.ts';
import type { Subject } from './fact.ts';

export interface Write {
  /** The client's request to an API server. */
  readonly request: QueueRow;
  /** etcd's answer to that API server. */
  readonly answer: QueueRow;
  readonly subject: Subject;
  /** Undefined if the object did not exist then. */
  readonly before: unknown;
  readonly after: unknown;
}

/** @returns a function to call with each row of the trace, in order */
export function createWriteReader(): (row: QueueRow, state: KernelState) => Write | undefined {
  const requests = new Map<string, QueueRow>();
  return (row, state) => {
    const { event } = row;
    if (isEvent(event, 'REQUEST') && isWriteRequest(row)) requests.set(`${row.to} ${event.call}`, row);
    if (!hasTag<EtcdTag>(event, 'tries') || event.type !== 'REPLY' || event.tag.kind !== 'request') return undefined;
    const request = requests.get(`${row.to} ${event.tag.request}`);
    const revision = request && writtenBy(event.body);
    const store = revision === undefined ? undefined : clusterStore(state);
    const change = store?.log[logPosition(store, revision ?? 0)];
    if (!request || !store || !change || change.modRevision !== revision) return undefined;
    const [before, after] = [objectIn(previousValue(store, change)), objectIn(change)];
    const object = after ?? before;
    const kind = parseStorageKey(change.key)?.kind.kind ?? text(object, 'kind');
    const subject = { kind, namespace: namespaceOf(object), name: nameOf(object) };
    return subject.name === '' ? undefined : { request, answer: row, subject, before, after };
  };
}

/** Whether it asks an API server to write something other than a Lease. */
export function isWriteRequest({ event }: QueueRow): boolean {
  if (!isEvent(event, 'REQUEST') || !/^(POST|PUT|PATCH|DELETE)$/.test(text(event.body, 'method'))) return false;
  const path = text(event.body, 'path');
  return /^\/apis?\//.test(path) && !/\/leases\/|(authorization|authentication)\.k8s\.io\//.test(path);
}

function objectIn(stored: StoredKeyValue | undefined): unknown {
  const value = stored && stored.version > 0 ? stored.value : undefined;
  return typeof value === 'object' && value !== null ? withoutEncryption(value) : undefined;
}
