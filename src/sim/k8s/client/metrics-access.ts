/**
 * Access to `/metrics` of a control plane component: it has the API server check the client's token and rights.
 * @source staging/src/k8s.io/apiserver/pkg/server/options/{authentication,authorization}.go
 */

import { hasTag } from '../../kernel/events.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import type { AppRequest } from '../../lib/network/http.ts';
import { type HttpRequest, tokenOf } from '../api/http.ts';
import { forbidden, unauthorized } from '../api/status.ts';
import { type ApiClient, apiRequest, readReply } from './api-client.ts';

/** Tag of a review: the call to answer, and the user once the token is known. */
interface Tag {
  readonly metricsFor: CallId;
  readonly path: string;
  readonly user?: string;
}

interface ReviewedUser {
  readonly username?: string;
  readonly groups?: readonly string[];
}

/** A TokenReview or a SubjectAccessReview. */
interface Review {
  readonly status?: { readonly authenticated?: boolean; readonly allowed?: boolean; readonly user?: ReviewedUser };
}

const TIMEOUT_MS = 10_000;

/** Asks the API server about the client of a request; without a token it is refused at once. */
export function askAccess(
  client: ApiClient | undefined,
  io: Io,
  call: CallId,
  request: AppRequest | HttpRequest,
): void {
  const token = tokenOf(request);
  const path = request.path.replace(/\?.*$/, '');
  if (token === undefined || client === undefined) {
    refuse(io, call, 'system:anonymous', path);
    return;
  }
  const body = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenReview', metadata: {}, spec: { token } };
  const tag: Tag = { metricsFor: call, path };
  apiRequest(
    client,
    io,
    { method: 'POST', path: '/apis/authentication.k8s.io/v1/tokenreviews', body },
    tag,
    TIMEOUT_MS,
  );
}

/** Pass every REPLY here. True if it was the result of a review. */
export function accessEvent(client: ApiClient, io: Io, event: KernelEvent, metrics: () => string): boolean {
  return reviewEvent(client, io, event, (call) => io.reply(call, { status: 200, body: metrics() }));
}

/**
 * As `accessEvent`, for servers that answer allowed requests later.
 * @param deny  for a server with its own error pages; there is no user if the token is invalid
 */
export function reviewEvent(
  client: ApiClient,
  io: Io,
  event: KernelEvent,
  allow: (call: CallId) => void,
  deny: typeof refuse = refuse,
): boolean {
  if (event.type !== 'REPLY' || !hasTag<Tag>(event, 'metricsFor')) return false;
  const { tag } = event;
  const { metricsFor: call, path } = tag;
  const reply = readReply<Review>(event);
  const status = reply.ok ? reply.body.status : undefined;
  if (!reply.ok) io.reply(call, { status: 500, body: `Internal Server Error: "${path}": ${reply.error}\n` });
  else if (tag.user !== undefined) {
    if (status?.allowed === true) allow(call);
    else deny(io, call, tag.user, path);
  } else if (status?.authenticated === true) review(client, io, call, status.user ?? {}, path);
  else deny(io, call, undefined, path);
  return true;
}

function review(
  client: ApiClient,
  io: Io,
  call: CallId,
  { username = '', groups = [] }: ReviewedUser,
  requestPath: string,
): void {
  const spec = { user: username, groups, nonResourceAttributes: { path: requestPath, verb: 'get' } };
  const body = { apiVersion: 'authorization.k8s.io/v1', kind: 'SubjectAccessReview', metadata: {}, spec };
  const tag: Tag = { metricsFor: call, path: requestPath, user: username };
  const path = '/apis/authorization.k8s.io/v1/subjectaccessreviews';
  apiRequest(client, io, { method: 'POST', path, body }, tag, TIMEOUT_MS);
}

function refuse(io: Io, call: CallId, user: string | undefined, path: string): void {
  const status = forbidden({ group: '', resource: '' }, '', `User "${user}" cannot get path "${path}"`);
  if (user === undefined) io.reply(call, { status: 401, body: JSON.stringify(unauthorized()) });
  else io.reply(call, { status: 403, body: JSON.stringify(status) });
}
