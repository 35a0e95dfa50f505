/** HTTP server of the scheduler (port 10259): health for the kubelet's probes, and metrics; and release of the leader Lease on shutdown. */

import type { RequestEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { AppRequest } from '../../lib/network/http.ts';
import { formatMicroTime } from '../../lib/time/time.ts';
import { absentPage } from '../client/absent-pages.ts';
import { apiRequest } from '../client/api-client.ts';
import { askAccess } from '../client/metrics-access.ts';
import { informers } from './cache/caches.ts';
import type { Scheduler, SchedulerTag } from './memory.ts';

export function answerHealth(me: Scheduler, io: Io, { call, body: request }: RequestEvent<AppRequest>): void {
  const path = pathOf(request);
  if (path === '/readyz' && !informers.synced(me.caches)) {
    const body = '[+]ping ok\n[-]sched-handler-sync failed: reason withheld\nreadyz check failed';
    io.reply(call, { status: 500, body });
  } else if (path === '' || path === '/healthz' || path === '/livez' || path === '/readyz') {
    io.reply(call, { status: 200, body: 'ok' });
  } else if (path === '/metrics') {
    askAccess(me.freeClient, io, call, request);
  } else {
    io.reply(call, absentPage('kube-scheduler', path) ?? { status: 404, body: '404 page not found' });
  }
}

/** Releases the Lease, so that another instance takes over without waiting for it to expire. False when this instance is not the leader. */
export function releaseLease(me: Scheduler, io: Io): boolean {
  const { election, freeClient } = me;
  const lease = election?.seen;
  if (!election?.leading || lease === undefined || freeClient === undefined) return false;
  election.leading = false;
  const now = formatMicroTime(io.wallMs() * 1000);
  const spec = { ...lease.spec, holderIdentity: '', leaseDurationSeconds: 1, acquireTime: now, renewTime: now };
  const path = `/apis/coordination.k8s.io/v1/namespaces/${election.namespace}/leases/${election.name}`;
  apiRequest(freeClient, io, { method: 'PUT', path, body: { ...lease, spec } }, {
    scheduler: 'release',
  } satisfies SchedulerTag);
  return true;
}

function pathOf(body: unknown): string {
  if (typeof body !== 'object' || body === null || !('path' in body) || typeof body.path !== 'string') return '';
  return body.path.split('?')[0] ?? '';
}
