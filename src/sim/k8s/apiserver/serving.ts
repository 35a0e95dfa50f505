/** Requests in flight: receives them, passes on what they wait for, and answers them. Also runs the server's own requests. */

import type { RequestEvent } from '../../kernel/events.ts';
import type { CallId } from '../../kernel/io.ts';
import { chartOf, dispatch, NO_TIMERS, start } from '../../kernel/run-machine.ts';
import { MILLISECOND } from '../../lib/units.ts';
import type { HttpRequest, HttpResponse } from '../api/http.ts';
import { withManagedFields } from '../api/managed-fields/ledger.ts';
import { formatApiPath } from '../api/path.ts';
import type { KubeObject } from '../api/types.ts';
import { auditCompleted } from './audit/audit.ts';
import { answerAs } from './convert/served-version.ts';
import type { BackendReply, EtcdReply, ServerStream } from './events.ts';
import { leaveSeat } from './fairness/flow-control.ts';
import type { ApiRequest, Server, User } from './memory.ts';
import { noteHandling } from './monitor/handling.ts';
import { countAnswer, countEtcd } from './monitor/request-counts.ts';
import { readPlainRequest } from './plain-request.ts';
import { FRESH_TIMEOUT_US } from './read/reads.ts';
import { writtenAsTable } from './read/tables.ts';
import { type RequestContext, type RequestStepEvent, requestMachine } from './request.machine.ts';
import { createRequest, kindOf, refuse } from './request.ts';
import { deadlineUs } from './request-checks.ts';
import { askEtcd, type EtcdTag, readEtcd, requestTimedOut, retryAtNextEndpoint } from './store/etcd-connection.ts';
import { eventLeaseAnswered } from './store/event-leases.ts';
import { readable } from './store/unreadable.ts';
import { callOf } from './wait.ts';
import { closeWatch, watchConverted } from './watch/watchers.ts';

/** The user of the server's own requests (the loopback client). */
export const SELF: User = Object.freeze({
  name: 'system:apiserver',
  uid: '',
  groups: ['system:masters', 'system:authenticated'],
  extra: {},
});

const FRESH_TICK_US = 100 * MILLISECOND;

export function takeRequest(server: Server, event: RequestEvent<HttpRequest>): undefined {
  const { me, io } = server;
  if (!me.cache.synced) {
    io.cancel(event.call, 'connection reset by peer');
    return;
  }
  const http = readPlainRequest(event.body);
  const request = createRequest(event.call, io.now, http, event.fromIp, event.clientCertificate);
  run(server, request);
  const deadline = me.requests.has(request.call) ? deadlineUs(request) : undefined;
  if (deadline !== undefined)
    io.setTimer(`deadline/${request.call}`, deadline, { type: 'DEADLINE', request: request.call });
}

/** The client's `?timeout=` has passed. A write that is already on its way to etcd may still succeed. */
export function expireRequest(server: Server, id: number): undefined {
  const request = server.me.requests.get(id);
  if (request === undefined) return;
  refuse(request, requestTimedOut());
  respond(server, request);
  clientDisconnected(server, id);
}

/** Runs a request of the server itself as `user`. */
export function requestSelf(server: Server, http: HttpRequest, user: User, parent?: ApiRequest['parent']): undefined {
  const call = server.me.nextInternal--;
  const request = createRequest(call, server.io.now, http, server.me.ip, undefined, parent);
  request.attributes = { ...request.attributes, user };
  run(server, request);
}

/** The client disconnected: close its watch, drop its request, free its seat. */
export function clientDisconnected(server: Server, call: CallId): undefined {
  const { me, io } = server;
  closeWatch(server, call, false);
  const request = me.requests.get(call);
  if (request === undefined) return;
  me.requests.delete(call);
  leaveSeat(server, request);
  const passedOn = callOf(request);
  if (passedOn !== 0) io.cancel(passedOn);
}

/** Routes the reply of a kubelet, a webhook or a component to the request that called it. */
export function backendReplied(server: Server, event: BackendReply): undefined {
  const { tag, ok } = event;
  const body = event.ok ? event.body : event.error;
  const request = server.me.requests.get(tag.request);
  if (request === undefined) {
    if (tag.kind === 'conversion') watchConverted(server, tag, ok, body);
  } else if (tag.kind === 'kubelet') sendToRequest(server, request, { type: 'KUBELET', tag, ok, body });
  else if (tag.kind === 'webhook') sendToRequest(server, request, { type: 'WEBHOOK', tag, ok, body });
  else if (tag.kind === 'conversion') sendToRequest(server, request, { type: 'CONVERSION', tag, ok, body });
  else sendToRequest(server, request, { type: 'COMPONENT', tag, ok, body });
}

/** Routes a reply of etcd to the request that asked for it. */
export function etcdReplied(server: Server, tag: Extract<EtcdTag, { kind: 'request' }>, event: EtcdReply): undefined {
  const request = server.me.requests.get(tag.request);
  const reply = readEtcd(server, event);
  if (request === undefined) return;
  countEtcd(server.me, request, tag.call.method === 'Range', server.io.now);
  if (!retryAtNextEndpoint(server, reply, tag))
    sendToRequest(server, request, { type: 'ETCD', reply: readable(server.me, tag.call, reply) });
}

/** Relays part of a kubelet's stream to the client. */
export function backendStreamed({ me, io }: Server, { tag, call, item }: ServerStream): boolean {
  if (tag?.kind !== 'kubelet') return false;
  if (me.requests.has(tag.request)) io.push(tag.request, item);
  else io.cancel(call);
  return true;
}

/** A queued request got a seat, or timed out. */
export function seatRequest(server: Server, id: number, isLate: boolean): undefined {
  const request = server.me.requests.get(id);
  if (request !== undefined) sendToRequest(server, request, { type: 'SEAT', isLate });
}

export function retryRequest(server: Server, id: number): undefined {
  const request = server.me.requests.get(id);
  if (request !== undefined) sendToRequest(server, request, { type: 'RETRY' });
}

export function eventLeaseGranted(server: Server, event: EtcdReply): undefined {
  const reply = readEtcd(server, event);
  for (const id of eventLeaseAnswered(server, reply)) {
    const request = server.me.requests.get(id);
    if (request !== undefined) sendToRequest(server, request, { type: 'LEASE', reply });
  }
}

/** Continues the requests that waited for a revision the cache has now reached. @param late  also those that have waited too long */
export function resumeWaitingRequests(server: Server, late = false): undefined {
  const { me, io } = server;
  if (me.waiting.length === 0) return;
  const ready = me.waiting.filter(
    ({ revision, since }) => revision <= me.cache.revision || (late && io.now - since >= FRESH_TIMEOUT_US),
  );
  if (ready.length === 0) return;
  const left = me.waiting.filter((one) => !ready.includes(one));
  me.waiting.length = 0;
  me.waiting.push(...left);
  for (const { request: id, revision } of ready) {
    const request = me.requests.get(id);
    if (request !== undefined) sendToRequest(server, request, { type: 'FRESH', revision });
  }
}

/** Asks etcd for a progress notification: without changes, the cache cannot know that it is up to date. */
export function askProgress(server: Server): undefined {
  const { me, io } = server;
  resumeWaitingRequests(server, true);
  if (me.waiting.length === 0) return;
  if (me.etcd.watchCall !== 0) askEtcd(server, { method: 'WatchProgress' }, { kind: 'progress', what: '', tries: 0 });
  io.setTimer('fresh', FRESH_TICK_US, { type: 'ASK_PROGRESS' });
}

/** Deletes the objects of a collection, each by a request of its own. */
export function deleteChildren(server: Server, id: number): undefined {
  const request = server.me.requests.get(id);
  const kind = request === undefined ? undefined : kindOf(server, request);
  if (request?.wait?.state !== 'deletingCollection' || kind === undefined) return;
  const { labelSelector: _labels, fieldSelector: _fields, ...query } = request.http.query ?? {};
  const { user } = request.attributes;
  for (const { metadata } of request.wait.objects) {
    const path = formatApiPath({
      group: kind.group,
      version: kind.version,
      resource: kind.plural,
      namespace: metadata.namespace,
      name: metadata.name,
    });
    requestSelf(server, { method: 'DELETE', path, query, body: request.http.body }, user, {
      request: id,
      tag: metadata.name,
    });
  }
}

function run(server: Server, request: ApiRequest): undefined {
  server.me.requests.set(request.call, request);
  start(chartOf(requestMachine), request, contextOf(server, request), NO_TIMERS);
  settled(server, request);
}

function sendToRequest(server: Server, request: ApiRequest, event: RequestStepEvent): undefined {
  dispatch(chartOf(requestMachine), request, contextOf(server, request), event, NO_TIMERS);
  settled(server, request);
}

function settled(server: Server, request: ApiRequest): undefined {
  if (request.state !== 'responding') noteHandling(server, request);
  if (request.state !== 'responding' && request.state !== 'streaming') return;
  server.me.requests.delete(request.call);
  if (deadlineUs(request) !== undefined) server.io.clearTimer(`deadline/${request.call}`);
  leaveSeat(server, request);
}

function contextOf(server: Server, request: ApiRequest): RequestContext {
  return { server, request, respond };
}

/** The answer with `managedFields` filled in for each object. */
function withAllManagedFields(answer: HttpResponse): HttpResponse {
  const { body } = answer;
  if (!isObjectOrList(body)) return answer;
  const { items } = body;
  const whole = Array.isArray(items) ? { ...body, items: items.map(withManagedFields) } : withManagedFields(body);
  return { ...answer, body: whole };
}

function isObjectOrList(body: unknown): body is KubeObject {
  return typeof body === 'object' && body !== null && 'metadata' in body;
}

function respond(server: Server, request: ApiRequest): undefined {
  const { me, io } = server;
  if (request.call > 0) {
    const { answer, http } = request;
    auditCompleted(server, request, answer);
    countAnswer(me, request, io.now);
    noteHandling(server, request);
    const whole = http.trimmed === true || answer === undefined ? answer : withAllManagedFields(answer);
    const shown = whole && answerAs(kindOf(server, request), writtenAsTable(server, request, whole));
    const { flow } = request;
    const hasFlow = flow !== undefined && http.trimmed !== true;
    io.reply(request.call, hasFlow ? { ...shown, headers: { ...shown?.headers, ...flow.headers } } : shown);
    return;
  }
  const { parent } = request;
  const waiting = parent === undefined ? undefined : me.requests.get(parent.request);
  if (waiting === undefined) return;
  sendToRequest(server, waiting, { type: 'CHILD', reply: request.answer?.body });
}
