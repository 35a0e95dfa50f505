/**
 * SubjectAccessReviews, SelfSubjectReviews, TokenReviews and the like: answered, never stored.
 * @source pkg/registry/authorization, pkg/registry/authentication
 */

import { formatTime } from '../../../lib/time/time.ts';
import { aggregateText } from '../../api/field-error.ts';
import type { Kind } from '../../api/kind.ts';
import { LEDGER, managedFieldsOf } from '../../api/managed-fields/ledger.ts';
import { badRequest, invalidObject, isFailure, notSimulated } from '../../api/status.ts';
import type { PolicyRule } from '../../api/types.ts';
import { validateAccessReview } from '../../api/validation/review-validation.ts';
import { readToken } from '../authenticate/authentication.ts';
import type { ApiRequest, Attributes, Server, User } from '../memory.ts';
import { answer, refuse } from '../request.ts';
import { ledgerAfterWrite } from '../write/managed-fields.ts';
import { clientMetadata, decodeBody, decodeInNamespace } from '../write/proposal.ts';
import { authorize } from './authorization.ts';
import { unknownDecision } from './authorization-webhook.ts';
import { nodeIdentity } from './node-authorizer.ts';
import { rulesFor } from './rbac.ts';
import { reviewedFields } from './review-selectors.ts';

export function isReview(kind: Kind): boolean {
  return !kind.stored && kind.kind.endsWith('Review');
}

interface ResourceAttributes {
  readonly namespace?: string;
  readonly verb?: string;
  readonly group?: string;
  readonly version?: string;
  readonly resource?: string;
  readonly subresource?: string;
  readonly name?: string;
}

interface AccessSpec {
  readonly resourceAttributes?: ResourceAttributes | null;
  readonly nonResourceAttributes?: { readonly path?: string; readonly verb?: string } | null;
  readonly user?: string;
  readonly uid?: string;
  readonly groups?: readonly string[] | null;
  readonly namespace?: string;
  readonly token?: string;
  readonly audiences?: readonly string[] | null;
}

export function answerReview(server: Server, request: ApiRequest, kind: Kind): undefined {
  const decoded = kind.namespaced
    ? decodeInNamespace(request, kind)
    : decodeBody(request, kind, request.http.body, kind.schema);
  if (!decoded.ok) return refuse(request, decoded.status);
  const spec = (decoded.object['spec'] ?? {}) as AccessSpec;
  const { user, namespace } = request.attributes;
  const review = (answerSpec: unknown, status: unknown) => {
    const asked = { kind: kind.kind, apiVersion: kind.apiVersion, metadata: { name: '' }, spec: answerSpec };
    const managedFields = managedFieldsOf({
      ...asked,
      [LEDGER]: ledgerAfterWrite(server, request, kind, undefined, asked),
    });
    const metadata = {
      ...(kind.kind === 'TokenReview' && clientMetadata(decoded.object.metadata)),
      ...(kind.namespaced && { namespace }),
      ...(managedFields !== undefined && { managedFields }),
    };
    return answer(request, 201, { ...asked, metadata, status });
  };
  switch (kind.kind) {
    case 'SelfSubjectReview': {
      const extra = Object.keys(user.extra).length === 0 ? {} : { extra: user.extra };
      const info = { username: user.name, ...(user.uid !== '' && { uid: user.uid }), groups: user.groups, ...extra };
      const metadata = { creationTimestamp: formatTime(server.io.wallMs()) };
      return answer(request, 201, {
        kind: kind.kind,
        apiVersion: kind.apiVersion,
        metadata,
        status: { userInfo: info },
      });
    }
    case 'SelfSubjectAccessReview':
    case 'SubjectAccessReview':
    case 'LocalSubjectAccessReview': {
      const subject: User = { name: spec.user ?? '', uid: spec.uid ?? '', groups: spec.groups ?? [], extra: {} };
      const errors = validateAccessReview(decoded.object, namespace);
      if (errors.length > 0) return refuse(request, invalidObject({ group: kind.group, kind: '' }, '', errors));
      const status = decision(server, kind.kind.startsWith('Self') ? user : subject, spec);
      return isFailure(status) ? refuse(request, status) : review(spec, status);
    }
    case 'SelfSubjectRulesReview':
      if ((spec.namespace ?? '') === '') return refuse(request, badRequest('no namespace on request'));
      return review(
        {},
        { ...rulesStatus(rulesFor(server.me, user, spec.namespace ?? '')), ...incompleteRules(server, user) },
      );
    default: {
      if ((spec.token ?? '') === '')
        return refuse(request, badRequest('token is required for TokenReview in authentication'));
      const status = tokenStatus(server, spec);
      return isFailure(status) ? refuse(request, status) : review(spec, status);
    }
  }
}

function decision(server: Server, user: User, spec: AccessSpec) {
  const resource = spec.resourceAttributes;
  const { fields, problems } = reviewedFields(resource);
  const attributes: Attributes = {
    user,
    verb: resource?.verb ?? spec.nonResourceAttributes?.verb ?? '',
    group: resource?.group ?? '',
    version: resource?.version ?? '',
    resource: resource?.resource ?? '',
    subresource: resource?.subresource ?? '',
    namespace: resource?.namespace ?? '',
    name: resource?.name ?? '',
    path: resource === undefined || resource === null ? (spec.nonResourceAttributes?.path ?? '/') : '',
    fields,
  };
  const decided = authorize(server.me, attributes);
  if (decided.isUnknown) return unknownDecision();
  return {
    allowed: decided.allowed,
    ...(decided.reason !== '' && { reason: decided.reason }),
    ...(problems.length > 0 && { evaluationError: problems.join('; ') }),
  };
}

function rulesStatus(rules: readonly PolicyRule[]) {
  const resourceRules = rules
    .filter((rule) => (rule.resources?.length ?? 0) > 0)
    .map(({ verbs, apiGroups = [], resources, resourceNames }) => ({
      verbs,
      apiGroups,
      resources,
      ...(resourceNames !== undefined && resourceNames.length > 0 && { resourceNames }),
    }));
  const nonResourceRules = rules
    .filter((rule) => (rule.nonResourceURLs?.length ?? 0) > 0)
    .map(({ verbs, nonResourceURLs }) => ({ verbs, nonResourceURLs }));
  return { resourceRules, nonResourceRules, incomplete: false };
}

function incompleteRules({ me }: Server, user: User) {
  const errors = me.options.authorizationModes
    .filter((mode) => mode === 'Webhook' || (mode === 'Node' && nodeIdentity(user) !== undefined))
    .map((mode) => `${mode.toLowerCase()} authorizer does not support user rule resolution`);
  return errors.length === 0 ? {} : { incomplete: true, evaluationError: aggregateText(errors) };
}

function tokenStatus(server: Server, spec: AccessSpec) {
  const audiences =
    spec.audiences !== undefined && spec.audiences !== null && spec.audiences.length > 0 ? spec.audiences : undefined;
  const read = readToken(server, spec.token ?? '', audiences);
  if (!read.ok) {
    if (read.lacking !== undefined) return notSimulated(read.lacking);
    return { user: {}, error: read.errors.length > 1 ? `[${read.errors.join(', ')}]` : read.errors[0] };
  }
  const { name, uid, groups, extra } = read.user;
  return {
    authenticated: true,
    user: { username: name, uid, groups, extra },
    audiences: (audiences ?? server.me.options.apiAudiences).filter(
      (audience) => read.audiences?.includes(audience) ?? true,
    ),
  };
}
