/**
 * The API server's etcd client. It uses one endpoint at a time and switches to the next when that fails.
 * Answers arrive at the statechart as REPLY with one of the tags below.
 */

import type { CallId } from '../../../kernel/io.ts';
import type { HttpResponse } from '../../api/http.ts';
import type { EtcdError, EtcdMethod, EtcdRequest, EtcdResponses } from '../../api/protocols/etcd.ts';
import { internalError, timeout, unknownError } from '../../api/status.ts';
import { klog } from '../../client/klog.ts';
import type { EtcdReply } from '../events.ts';
import type { Server } from '../memory.ts';
import { encrypted } from './encryption.ts';

/** The purpose of an etcd call. `tries` counts the endpoints that have failed. */
export type EtcdTag =
  | { readonly kind: 'request'; readonly request: number; readonly call: EtcdRequest; readonly tries: number }
  | {
      readonly kind: 'load' | 'watch' | 'progress' | 'identity' | 'hook';
      readonly what: string;
      readonly tries: number;
    };

/** An answer from etcd, or the error. `sent`: the request may have reached etcd. */
export type EtcdAnswer =
  | { readonly ok: true; readonly body: EtcdResponses[EtcdMethod] }
  | { readonly ok: false; readonly sent: boolean; readonly message: string; readonly code: string };

/** Default of --request-timeout. */
const REQUEST_TIMEOUT_MS = 60_000;

export function askEtcd(server: Server, request: EtcdRequest, tag: EtcdTag, timeoutMs = REQUEST_TIMEOUT_MS): CallId {
  const { me, io } = server;
  const { etcd, credentials } = me;
  const client = tag.kind === 'request' ? me.requests.get(tag.request) : undefined;
  if (client !== undefined) {
    client.askedEtcdAt = io.now;
    if (client.wait?.state !== 'chargingQuotas') client.gate = 'storage';
  }
  return io.request(etcd.endpoints[etcd.current]!, encrypted(server, request), {
    tag,
    timeoutMs,
    tls: credentials.etcdTls,
  });
}

/** Reads a REPLY from etcd, and updates whether etcd is reachable. */
export function readEtcd(server: Server, event: EtcdReply): EtcdAnswer {
  const { me, io } = server;
  if (!event.ok) {
    const { error } = event;
    if (me.etcd.error === '') {
      klog(io, 'W', 'logging.go:55', connectionWarning(me.etcd.endpoints[me.etcd.current]!, error));
    }
    markEtcdUnreachable(server, error);
    const isTimeout = error.includes('deadline exceeded') || error.includes('i/o timeout');
    return {
      ok: false,
      sent: !isDialError(error),
      message: error,
      code: isTimeout ? 'DeadlineExceeded' : 'Unavailable',
    };
  }
  me.etcd.answeredAt = io.now;
  const result = event.body;
  if (result.ok) {
    if (me.etcd.watchCall !== 0) markEtcdReachable(server);
    return { ok: true, body: result.body };
  }
  const { code, message }: EtcdError = result.error;
  if (code === 'Unavailable') markEtcdUnreachable(server, message);
  return { ok: false, sent: true, message, code };
}

/** Records why etcd is unreachable; raises ETCD_LOST if it was reachable before. */
export function markEtcdUnreachable({ me, io }: Server, error: string): undefined {
  if (me.etcd.error === '') io.raise({ type: 'ETCD_LOST' });
  me.etcd.error = error;
}

export function markEtcdReachable({ me, io }: Server): undefined {
  if (me.etcd.error === '') return;
  me.etcd.error = '';
  io.raise({ type: 'ETCD_BACK' });
}

/**
 * Repeats a call at the next endpoint if the connection was refused, or if a read was interrupted.
 * @returns whether the call was made again
 */
export function retryAtNextEndpoint(server: Server, answer: EtcdAnswer, tag: EtcdTag): boolean {
  const { etcd } = server.me;
  if (answer.ok) return false;
  etcd.current = (etcd.current + 1) % etcd.endpoints.length;
  if (answer.code === 'DeadlineExceeded') {
    // The member hangs, so the watch moves to another one too.
    if (etcd.endpoints.length > 1 && etcd.watchCall !== 0) server.io.raise({ type: 'REWATCH' });
    return false;
  }
  if (tag.kind !== 'request' || tag.tries + 1 >= etcd.endpoints.length + 1) return false;
  if (answer.sent && !(tag.call.method === 'Range' && answer.message.includes('EOF'))) return false;
  askEtcd(server, tag.call, { ...tag, tries: tag.tries + 1 });
  return true;
}

export const requestTimedOut = () => timeout('request did not complete within the allotted timeout');

/** The client's answer when etcd fails. */
export function etcdFailure(answer: Extract<EtcdAnswer, { ok: false }>): HttpResponse {
  if (answer.code === 'Undecryptable') return { status: 500, body: internalError(answer.message) };
  if (answer.code === 'DeadlineExceeded') {
    const status = requestTimedOut();
    return { status: status.code, body: status };
  }
  const message = answer.message.startsWith('etcdserver:')
    ? answer.message
    : `rpc error: code = ${answer.code} desc = ${grpcText(answer)}`;
  const status = unknownError(message);
  return { status: status.code, body: status };
}

function isDialError(error: string): boolean {
  return error.includes('dial tcp') || error.startsWith('tls:') || error.startsWith('remote error: tls');
}

function grpcText({ sent, message }: { readonly sent: boolean; readonly message: string }): string {
  return sent
    ? `error reading from server: ${message}`
    : `connection error: desc = "transport: Error while dialing: ${message}"`;
}

function connectionWarning(endpoint: string, error: string): string {
  return `[core] [Channel #1 SubChannel #2] grpc: addrConn.createTransport failed to connect to {Addr: "${endpoint}", ServerName: "${endpoint}", }. Err: connection error: desc = "transport: Error while dialing: ${error}"`;
}
