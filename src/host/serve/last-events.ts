/** How the calls of real clients end without an answer from the cluster, as when a snapshot replaces the world. */

import type { AnswerEvent, CallId } from '../../sim/cluster/world.ts';
import type { HttpRequest } from '../../sim/k8s/api/http.ts';
import { expired } from '../../sim/k8s/api/status.ts';
import type { ClientRequest } from './live-world.ts';

/** The kernel knows no such call any more. */
const CALL = { call: 0, tag: undefined };

/** For a request that does not enter the cluster. */
export const NO_CALL: CallId = -1;

export const BROKEN: AnswerEvent = { type: 'REPLY', ...CALL, ok: false, error: 'connection reset by peer' };

export function replyWith(body: unknown): AnswerEvent {
  return { type: 'REPLY', ...CALL, ok: true, body };
}

/** A watch ends as it does when etcd has compacted its revision, which makes informers list again. */
export function lastEventsOf(clientRequest: ClientRequest, isStream: boolean): AnswerEvent[] {
  if (!isStream || (clientRequest.body as HttpRequest).path.endsWith('/log')) return [BROKEN];
  const item = [{ type: 'ERROR', object: expired('the cluster was restored from a snapshot') }];
  return [{ type: 'STREAM', ...CALL, item }, replyWith(undefined)];
}
