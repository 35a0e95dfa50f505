/** Notes in the kernel's history of calls how far a request has come. The routine requests of components return at once. */
import { text } from '../../../lib/fields.ts';
import { isRecord } from '../../../lib/is-record.ts';
import { SECOND } from '../../../lib/units.ts';
import { deepEqual } from '../../api/equal.ts';
import { isFailure } from '../../api/status.ts';
import type { Gate, Progress } from '../gates.ts';
import type { ApiRequest, Attributes, Server } from '../memory.ts';
import { isDryRun, isRead } from '../request.ts';

export type Target = Pick<Attributes, 'verb' | 'group' | 'resource' | 'subresource' | 'namespace' | 'name' | 'path'>;

export interface Handling extends Pick<Progress, 'checked' | 'refusedBy' | 'accessReason'> {
  readonly host: string;
  /** A name that the server generates is given as its prefix. */
  readonly target: Target;
  readonly user: string;
  readonly credential: 'certificate' | 'token' | 'none' | 'impersonation';
  readonly wantsTable: boolean;
  readonly gate: Gate;
  readonly mutations: readonly { readonly by: string; readonly fields: readonly string[] }[];
  readonly outcome: Outcome;
}

export type Outcome =
  | { readonly kind: 'waiting' | 'watching' | 'read' | 'dryRun' | 'unchanged' | 'served' }
  | { readonly kind: 'stored'; readonly revision: number }
  | {
      readonly kind: 'refused';
      readonly code: number;
      readonly reason: string;
      readonly message: string;
      readonly field: string;
    };

const MAX_MESSAGE_LENGTH = 500;
const MAX_FIELDS = 4;
const MAX_REFUSED_CREATIONS = 32;
/** Longer than a controller's longest back-off. */
const RECOVERY_US = 1_200 * SECOND;

export function noteHandling(server: Server, request: ApiRequest): undefined {
  if (request.call < 0) return;
  const isNotable = isRefusedAtGate(server, request) || isRecovery(server, request);
  if (!isNotable && request.http.trimmed === true) return;
  const handling = handlingOf(server, request);
  if (isNotable && handling.outcome.kind === 'refused') rememberRefusal(server, request);
  server.io.noteHandling(request.call, handling, isNotable ? topicOf(request, handling) : undefined);
}

/** Conflicts and missing objects are a controller's routine, and so are refusals before the default roles exist. */
function isRefusedAtGate({ me }: Server, { answer, gate }: ApiRequest): boolean {
  if (answer === undefined || answer.status < 400) return false;
  return gate !== 'storage' && gate !== 'handler' && me.hooks.has('rbac/bootstrap-roles');
}

/** A component has created something of the kind that it was lately refused. */
function isRecovery({ me, io }: Server, { attributes, revision }: ApiRequest): boolean {
  if (revision === undefined || attributes.verb !== 'create') return false;
  const refusedAt = me.refusedCreations?.get(creationKey(attributes));
  return refusedAt !== undefined && io.now - refusedAt < RECOVERY_US;
}

function rememberRefusal({ me, io }: Server, { attributes, http }: ApiRequest): undefined {
  if (attributes.verb !== 'create' || http.trimmed !== true || attributes.resource === 'events') return;
  if (attributes.user.groups.includes('system:nodes')) return;
  me.refusedCreations ??= new Map();
  if (me.refusedCreations.size >= MAX_REFUSED_CREATIONS) me.refusedCreations.clear();
  me.refusedCreations.set(creationKey(attributes), io.now);
}

function creationKey({ user, resource, subresource, namespace }: Attributes): string {
  return `${user.name} ${resource}/${subresource} ${namespace}`;
}

/** Bad credentials fail every request of a client alike. */
function topicOf({ http }: ApiRequest, { gate, user, target, refusedBy }: Handling): string {
  if (gate === 'authentication') return http.userAgent?.split('/')[0] ?? '';
  return [user, gate, refusedBy?.name, ...Object.values(target)].join(' ');
}

function handlingOf({ me }: Server, request: ApiRequest): Handling {
  const { attributes, http, gate = 'authentication', checked, refusedBy, accessReason, mutations = [] } = request;
  const { verb, group, resource, subresource, namespace, path } = attributes;
  const name = attributes.name || text(http.body, 'metadata', 'name') || text(http.body, 'metadata', 'generateName');
  return {
    host: me.host,
    target: { verb, group, resource, subresource, namespace, name, path },
    user: attributes.user.name,
    credential: credentialOf(request),
    wantsTable: http.accept === 'table',
    gate,
    checked,
    refusedBy,
    accessReason,
    mutations: mutations
      .map(({ by, before, after }) => ({ by, fields: changedFields(before, after, '').slice(0, MAX_FIELDS) }))
      .filter(({ fields }) => fields.length > 0),
    outcome: outcomeOf(request),
  };
}

function credentialOf({ attributes: { user }, http }: ApiRequest): Handling['credential'] {
  if (http.impersonate?.user === user.name) return 'impersonation';
  if (user.extra['authentication.kubernetes.io/credential-id']?.[0]?.startsWith('X509')) return 'certificate';
  return http.token ? 'token' : 'none';
}

function outcomeOf(request: ApiRequest): Outcome {
  const { answer, gate, revision, wait } = request;
  if (answer === undefined) {
    if (wait?.state === 'proxying') return { kind: 'served' };
    return { kind: wait?.state === 'streaming' ? 'watching' : 'waiting' };
  }
  const { status: code, body } = answer;
  if (code >= 400) {
    const field = (isFailure(body) && body.details?.causes?.[0]?.field) || '';
    const message = text(body, 'message').slice(0, MAX_MESSAGE_LENGTH);
    return { kind: 'refused', code, reason: text(body, 'reason'), message, field };
  }
  if (revision !== undefined) return { kind: 'stored', revision };
  if (gate !== 'storage') return { kind: 'served' };
  if (isRead(request)) return { kind: 'read' };
  return { kind: isDryRun(request) ? 'dryRun' : 'unchanged' };
}

/** The names of the innermost fields that differ. */
function changedFields(before: unknown, after: unknown, name: string): string[] {
  if (before === after) return [];
  if (Array.isArray(before) && Array.isArray(after) && before.length === after.length)
    return [...new Set(after.flatMap((item, index) => changedFields(before[index], item, name)))];
  if (!isRecord(before) || !isRecord(after)) return deepEqual(before, after) ? [] : [name];
  return Object.keys({ ...before, ...after }).flatMap((key) => changedFields(before[key], after[key], key));
}
