/** How the calls of real clients end when a snapshot replaces the world. */
import type { HttpRequest } from '../k8s/api/http.ts';
import { expired } from '../k8s/api/status.ts';
import type { KernelEvent } from '../kernel/queue.ts';
import type { Asking } from './live-world.ts';

export const BROKEN: KernelEvent = { type: 'REPLY', ok: false, error: 'connection reset by peer' };

/** A watch ends as it does when etcd has compacted its revision, which makes informers list again. */
export function lastEventsOf(asking: Asking, isStream: boolean): KernelEvent[] {
  if (!isStream || (asking.body as HttpRequest).path.endsWith('/log')) return [BROKEN];
  const item = [{ type: 'ERROR', object: expired('the cluster was restored from a snapshot') }];
  return [
    { type: 'STREAM', item },
    { type: 'REPLY', ok: true },
  ];
}
