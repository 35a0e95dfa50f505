/**
 * Finds the writer of each revision in the trace, by matching etcd's response to a transaction with the client request that caused it. The name comes from
 * the request's user agent, as in a real `metadata.managedFields`.
 */

import type { HttpRequest } from '../../k8s/api/http.ts';
import type { TxnResponse } from '../../k8s/api/protocols/etcd.ts';
import type { EtcdTag } from '../../k8s/apiserver/store/etcd-connection.ts';
import { isAfter, newestFirst, type Trace, type TraceRow } from '../../kernel/trace.ts';

export interface Writer {
  readonly atUs: number;
  /** The program in the user agent: `kubectl`, `kube-scheduler`, `kubelet`. */
  readonly manager: string;
  readonly host: string;
}

/** The writers found so far; they are kept after the trace has dropped their rows. */
interface Reading {
  readonly trace: Trace;
  newest: TraceRow | undefined;
  readonly writers: Map<number, Writer>;
}

let reading: Reading | undefined;

/** @returns writers by revision, back to the start of the trace at the first call */
export function writersOf(trace: Trace): ReadonlyMap<number, Writer> {
  if (reading?.trace !== trace) reading = { trace, newest: undefined, writers: new Map() };
  const { newest: until, writers } = reading;
  /** Revisions whose client request was not found yet, by API server and call. */
  const asked = new Map<string, number>();
  let isKnown = false;
  for (const traced of newestFirst(trace)) {
    isKnown ||= !isAfter(traced, until);
    if (isKnown && asked.size === 0) break;
    const { row } = traced;
    const { event } = row;
    if (event.type === 'REPLY' && !isKnown) {
      const tag = event['tag'] as Partial<EtcdTag> | undefined;
      if (tag?.for !== 'request' || !('request' in tag)) continue;
      const revision = writtenBy(event['body']);
      if (revision !== undefined) asked.set(`${row.to} ${tag.request}`, revision);
    } else if (event.type === 'REQUEST' && asked.size > 0) {
      const id = `${row.to} ${String(event['call'])}`;
      const revision = asked.get(id);
      if (revision === undefined) continue;
      asked.delete(id);
      const { userAgent = '' } = event['body'] as Partial<HttpRequest>;
      writers.set(revision, {
        atUs: row.at,
        manager: userAgent.split('/')[0] || row.from.slice(row.from.indexOf('/') + 1),
        host: row.from.slice(0, row.from.indexOf('/')),
      });
    }
  }
  [reading.newest] = newestFirst(trace);
  return writers;
}

/** @returns the revision created by a transaction; undefined if it changed nothing */
function writtenBy(answer: unknown): number | undefined {
  // The answer is missing if etcd never responded.
  const { ok, body } = (answer ?? {}) as { readonly ok?: boolean; readonly body?: Partial<TxnResponse> };
  if (ok !== true || body?.succeeded !== true) return undefined;
  const hasWritten = body.responses?.some(({ method }) => method === 'Put' || method === 'DeleteRange');
  return hasWritten === true ? body.header?.revision : undefined;
}
