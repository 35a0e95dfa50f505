/**
 * Audit events: one for each stage of every request that the audit policy selects.
 * @source staging/src/k8s.io/apiserver/pkg/endpoints/filters/{audit,authn_audit}.go, pkg/audit/request.go
 */

import { goQuote } from '../../../lib/go-quote.ts';
import { formatMicroTime } from '../../../lib/time/time.ts';
import { type HttpResponse, queryText } from '../../api/http.ts';
import type { KubeObject } from '../../api/types.ts';
import type { ApiRequest, Server, User } from '../memory.ts';
import { answer, newUid } from '../request.ts';
import { writeAuditEvent } from './audit-log.ts';
import { type AuditConfig, type AuditPolicy, type AuditStage, auditConfigFor } from './audit-policy.ts';

/** Audit state of a server; absent when audit logging is off. */
export interface Audit {
  readonly policy: AuditPolicy;
  /** `-` means stdout. */
  readonly path: string;
  readonly mode: string;
  readonly isLegacyFormat: boolean;
  readonly maxBytes: number;
  readonly maxBackups: number;
  readonly maxAgeDays: number;
  /** Open watches, by call. */
  readonly streams: Map<number, ApiRequest>;
}

/** Audit data of a request, kept between its stages. */
export interface AuditEntry {
  readonly config: AuditConfig;
  readonly auditId: string;
  readonly receivedAt: string;
  /** The authenticated user, before impersonation. */
  readonly user: User;
  annotations: Readonly<Record<string, string>> | undefined;
  /** The verb that permitted the impersonation. */
  constraint: string;
}

/** An `audit.k8s.io/v1` Event as logged. */
export interface AuditEvent {
  readonly auditID: string;
  readonly stage: AuditStage;
  readonly requestURI: string;
  readonly verb: string;
  readonly user: UserInfo;
  readonly impersonatedUser?: UserInfo | undefined;
  readonly sourceIPs: readonly string[];
  readonly userAgent?: string | undefined;
  readonly objectRef?: Readonly<Record<string, string | undefined>> | undefined;
  readonly responseStatus?: { readonly code?: number } | undefined;
  readonly requestReceivedTimestamp: string;
  readonly [field: string]: unknown;
}

interface UserInfo {
  readonly username?: string | undefined;
  readonly uid?: string | undefined;
  readonly groups?: readonly string[] | undefined;
  readonly extra?: User['extra'] | undefined;
}

const NOBODY: User = Object.freeze({ name: '', uid: '', groups: [], extra: {} });

/** Logs the stage RequestReceived after authentication. False: the event could not be written, and the request must fail. */
export function auditReceived(server: Server, request: ApiRequest): boolean {
  const { audit } = server.me;
  if (audit === undefined || request.call < 0) return true;
  if (!startAudit(server, audit, request, request.attributes.user)) return true;
  return record(server, audit, request, 'RequestReceived', undefined);
}

/** A filter fails before the answer's format is chosen, so the error is plain text. @source staging/src/k8s.io/apiserver/pkg/endpoints/handlers/responsewriters/errors.go */
export function refuseUnaudited(request: ApiRequest): undefined {
  const { path, query } = request.http;
  const uri = goQuote(`${path}${queryText(query)}`).replaceAll('&', '&amp;');
  answer(request, 500, `Internal Server Error: ${uri}: failed to store audit event\n`);
}

/** Logs a request that has been refused because its authentication failed. */
export function auditUnauthenticated(server: Server, request: ApiRequest): undefined {
  const { audit } = server.me;
  if (audit === undefined || !startAudit(server, audit, request, NOBODY)) return;
  const body = request.answer?.body;
  record(server, audit, request, 'ResponseStarted', responseStatusOf(body, 401), body);
  request.audit = undefined;
}

export function auditDecision({ audit }: ApiRequest, allowed: boolean, reason: string): undefined {
  if (audit === undefined) return;
  const decision = allowed ? 'allow' : 'forbid';
  audit.annotations = { 'authorization.k8s.io/decision': decision, 'authorization.k8s.io/reason': reason };
}

export function auditImpersonation({ audit }: ApiRequest, constraint: string): undefined {
  if (audit !== undefined) audit.constraint = constraint;
}

/** Logs the stage ResponseStarted of a watch. */
export function auditStreaming(server: Server, request: ApiRequest): undefined {
  const { audit } = server.me;
  if (audit === undefined || request.audit === undefined) return;
  audit.streams.set(request.call, request);
  record(server, audit, request, 'ResponseStarted', { metadata: {}, code: 200 });
}

/** Logs the stage ResponseComplete of a watch. */
export function auditStreamEnded(server: Server, call: number): undefined {
  const request = server.me.audit?.streams.get(call);
  if (request === undefined) return;
  server.me.audit?.streams.delete(call);
  auditCompleted(server, request, { status: 200, body: undefined });
}

export function auditCompleted(server: Server, request: ApiRequest, response: HttpResponse | undefined): undefined {
  const { audit } = server.me;
  if (audit === undefined || request.audit === undefined) return;
  const body = response?.body;
  record(server, audit, request, 'ResponseComplete', responseStatusOf(body, response?.status ?? 200), body);
}

function responseStatusOf(body: unknown, code: number): object {
  const isStatus = typeof body === 'object' && body !== null && 'kind' in body && body.kind === 'Status';
  return isStatus ? { ...body, kind: undefined, apiVersion: undefined, code } : { metadata: {}, code };
}

/** Starts auditing a request, if the policy selects it. */
function startAudit(server: Server, { policy }: Audit, request: ApiRequest, user: User): boolean {
  const config = auditConfigFor(policy, request.attributes);
  if (config.level === 'None') return false;
  request.audit = {
    config,
    auditId: newUid(server),
    receivedAt: now(server),
    user,
    annotations: undefined,
    constraint: '',
  };
  return true;
}

function record(
  server: Server,
  audit: Audit,
  request: ApiRequest,
  stage: AuditStage,
  responseStatus: object | undefined,
  responseBody?: unknown,
): boolean {
  const entry = request.audit;
  if (entry === undefined || entry.config.omitStages.includes(stage)) return true;
  const { config, auditId, receivedAt, user, annotations, constraint } = entry;
  const { attributes, http } = request;
  const hasRequest = (config.level === 'Request' || config.level === 'RequestResponse') && stage !== 'RequestReceived';
  const hasResponse = config.level === 'RequestResponse' && responseBody !== undefined;
  const shown = (body: unknown) => (config.omitManagedFields ? withoutManagedFields(body) : body);
  const event: AuditEvent = {
    kind: 'Event',
    apiVersion: 'audit.k8s.io/v1',
    level: config.level,
    auditID: auditId,
    stage,
    requestURI: `${http.path}${queryText(http.query)}`,
    verb: attributes.verb,
    user: userInfo(user),
    impersonatedUser: attributes.user === user || user.name === '' ? undefined : userInfo(attributes.user),
    authenticationMetadata: constraint === '' ? undefined : { impersonationConstraint: constraint },
    sourceIPs: [request.fromIp],
    userAgent: http.userAgent,
    objectRef: attributes.path === '' ? objectRef(request) : undefined,
    responseStatus,
    requestObject: hasRequest ? shown(http.body) : undefined,
    responseObject: hasResponse ? shown(responseBody) : undefined,
    requestReceivedTimestamp: receivedAt,
    stageTimestamp: stage === 'RequestReceived' ? receivedAt : now(server),
    annotations: stage === 'RequestReceived' ? undefined : annotations,
  };
  return writeAuditEvent(server, audit, event);
}

function userInfo({ name, uid, groups, extra }: User): UserInfo {
  return {
    username: name === '' ? undefined : name,
    uid: uid === '' ? undefined : uid,
    groups: groups.length === 0 ? undefined : groups,
    extra: Object.keys(extra).length === 0 ? undefined : extra,
  };
}

/** The event's objectRef. For a create request, the name comes from the body. */
function objectRef({ attributes, http }: ApiRequest): Readonly<Record<string, string | undefined>> {
  const body = (http.body ?? {}) as Partial<KubeObject>;
  const metadata = http.method === 'PATCH' ? undefined : body.metadata;
  const text = (value: string | undefined) => (value === '' ? undefined : value);
  return {
    resource: attributes.resource,
    namespace: text(attributes.namespace),
    name: text(attributes.name) ?? metadata?.name,
    uid: metadata?.uid,
    apiGroup: text(attributes.group),
    apiVersion: attributes.version,
    resourceVersion: metadata?.resourceVersion,
    subresource: text(attributes.subresource),
  };
}

function withoutManagedFields(body: unknown): unknown {
  if (typeof body !== 'object' || body === null) return body;
  const { metadata, items } = body as { readonly metadata?: object; readonly items?: readonly unknown[] };
  return {
    ...body,
    ...(metadata !== undefined && { metadata: { ...metadata, managedFields: undefined } }),
    ...(items !== undefined && { items: items.map(withoutManagedFields) }),
  };
}

function now({ io }: Server): string {
  return formatMicroTime(io.wallMs() * 1_000 + (io.now % 1_000));
}
