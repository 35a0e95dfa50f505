/**
 * The steps of a write before storing: build the change, run admission, validate.
 * @source staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go
 */

import { MILLISECOND } from '../../../lib/units.ts';
import { deepEqual } from '../../api/equal.ts';
import type { Kind } from '../../api/kind.ts';
import type { EtcdKeyValue } from '../../api/protocols/etcd.ts';
import { methodNotAllowed, resourceNotFound } from '../../api/status.ts';
import type { KubeObject, Status } from '../../api/types.ts';
import { admissionOf, runMutatingPlugins, runValidatingPlugins } from '../admit/admission.ts';
import { forbid, isRefusal, type Refusal } from '../admit/admission-plugin.ts';
import { chargeQuotas } from '../admit/resource-quota.ts';
import { callWebhooks } from '../admit/webhooks.ts';
import { authorize, refusalOf } from '../authorize/authorization.ts';
import { unlessWebhookDecides } from '../authorize/authorization-webhook.ts';
import { refuseEscalation } from '../authorize/rbac-escalation.ts';
import { answerReview, isReview } from '../authorize/reviews.ts';
import { convertTo } from '../convert/conversion.ts';
import { beginAttempt, beginCheck } from '../gates.ts';
import { warnOfLackingObjects } from '../lacking-objects.ts';
import type { ApiRequest, Change, Server } from '../memory.ts';
import { isDryRun, kindOf, kindOfChange, noSubresource, refuse, refuseAt, storageKey, warn } from '../request.ts';
import { askEtcd, type EtcdAnswer, etcdFailure } from '../store/etcd-connection.ts';
import { decodeStored } from '../watch/watch-cache.ts';
import { proposeDelete, proposeDeleteCollection } from './deletion.ts';
import { deviceWarnings } from './device-warnings.ts';
import { withDistinctOwners } from './duplicate-owners.ts';
import { meetLimitsOfWrite } from './met-limits.ts';
import { existingOf, proposeCreate, proposeUpdate } from './proposal.ts';
import { prepare } from './strategy.ts';
import { proposeSubresource } from './subresources.ts';
import { ownersWarning } from './uncollected.ts';
import { wrongWriteOptions } from './write-options.ts';

/** Entry of `admitting`: builds the change and runs the mutating plugins and webhooks. */
export function admit(server: Server, request: ApiRequest): undefined {
  request.change = undefined;
  request.wait = undefined;
  request.invokedPolicies = undefined;
  beginAttempt(request);
  if (request.posted !== undefined) request.checked = 'admission';
  if (!convertExisting(server, request)) return;
  propose(server, request);
  if (retryFresh(server, request) || request.answer !== undefined || request.change === undefined) return;
  const change: Change = request.change;
  beginCheck(request, 'mutation');
  const admission = admissionOf(server, request, change);
  if (change.operation === 'CREATE' && admission.kind.isTerminating)
    return refuse(request, forbid(admission, 'create not allowed while custom resource definition is terminating'));
  if (change.operation === 'DELETE') {
    if (callWebhooks(server, request, 'mutating', admission, undefined)) webhooksAnswered(server, request);
    return;
  }
  const admitted = runMutatingPlugins(admission, change.object);
  if (isRefusal(admitted)) {
    if (waitAndRetry(server, request, admitted)) return;
    noteRefusal(server, admitted.refused);
    refuse(request, admitted.refused);
  } else {
    if (admitted !== change.object) request.change = { ...change, object: admitted };
    if (callWebhooks(server, request, 'mutating', admission, admitted)) webhooksAnswered(server, request);
    else if (request.invokedPolicies !== undefined) mutateAgain(server, request, admitted, false);
  }
  retryFresh(server, request);
}

/** Converts the existing custom resource to the client's version. False while a webhook converts it. */
function convertExisting(server: Server, request: ApiRequest): boolean {
  const kind = kindOf(server, request);
  const { namespace, name } = request.attributes;
  if (kind?.custom === undefined || name === '') return true;
  const stored = existingOf(server, request, kind, storageKey(kind, namespace, name));
  if (stored === undefined) return true;
  // For a deletion, ignore the cache of conversions.
  const [object] = convertTo(server, request, kind, [stored], request.http.method === 'DELETE') ?? [];
  if (object === undefined) {
    request.wait = { state: 'convertingExisting' };
    return false;
  }
  if (object !== stored) request.existing = { object, fresh: request.existing?.fresh === true, stored };
  return true;
}

/** Handles a webhook's answer, or the case that all calls failed at once. After the last one, the request continues unless a webhook refused it. */
export function webhooksAnswered(server: Server, request: ApiRequest): undefined {
  const { hooks: round, change } = request;
  if (round === undefined || change === undefined) return;
  if (round.open > 0) {
    request.wait = { state: round.phase === 'mutating' ? 'mutatingByWebhooks' : 'validatingByWebhooks' };
    return;
  }
  request.wait = undefined;
  request.hooks = undefined;
  if (round.refused !== undefined) {
    noteRefusal(server, round.refused);
    return refuse(request, round.refused);
  }
  if (round.phase === 'validating') return chargeQuotas(server, request);
  if (round.object === undefined) return;
  const isChanged = round.object !== change.object;
  if (isChanged) request.change = { ...change, object: round.object };
  if (!round.isSecond && (isChanged || request.invokedPolicies !== undefined))
    mutateAgain(server, request, round.object, isChanged);
}

/**
 * After policies or webhooks have run, the mutating plugins run again: an added sidecar needs its token and its default limits too. So do
 * webhooks with `reinvocationPolicy: IfNeeded`, if the object has changed.
 */
function mutateAgain(server: Server, request: ApiRequest, object: KubeObject, isChanged: boolean): undefined {
  const { change } = request;
  if (change === undefined) return;
  const admission = { ...admissionOf(server, request, change), isReinvoked: true };
  const again = runMutatingPlugins(admission, object);
  if (isRefusal(again)) return refuse(request, again.refused);
  request.change = { ...change, object: again };
  if ((isChanged || !deepEqual(again, object)) && callWebhooks(server, request, 'mutating', admission, again, true))
    webhooksAnswered(server, request);
}

/** Handles the object read from etcd. */
export function reread(request: ApiRequest, reply: EtcdAnswer): undefined {
  if (!reply.ok) {
    request.answer = etcdFailure(reply);
    return;
  }
  const kvs = 'kvs' in reply.body ? (reply.body.kvs as readonly EtcdKeyValue[]) : [];
  request.existing = { object: kvs[0] === undefined ? undefined : decodeStored(kvs[0]), fresh: true };
}

/** Entry of `validating`: strategy, validation, validating plugins, quotas. */
export function validate(server: Server, request: ApiRequest): undefined {
  request.wait = undefined;
  if (request.change === undefined) return;
  beginCheck(request, 'validation');
  const distinct = withDistinctOwners(request.change.object, 'admitted', (text) => warn(request, text));
  const kind = kindOfChange(server, request, request.change);
  const change = admittedChange(kind, request.change, distinct);
  const { subresource, old } = change;
  const early = refusalBeforeStrategy(server, request, kind, change);
  const { refused: wrong, ...stored } =
    early === undefined ? prepare(server, request, kind, change) : { refused: early, object: distinct };
  if (wrong !== undefined) {
    refuse(request, wrong);
    if (change.operation === 'UPDATE') retryFresh(server, request);
    return;
  }
  request.change = { ...change, ...stored };
  const { object } = stored;
  if (change.operation !== 'DELETE' && (subresource === '' || subresource === 'scale')) {
    for (const warning of kind.warnings(object, old, change.object)) warn(request, warning);
    if (old?.metadata.generation !== object.metadata.generation)
      for (const warning of deviceWarnings(server.me, object)) warn(request, warning);
    if (request.http.trimmed !== true && !isDryRun(request)) warn(request, ownersWarning(kind, object));
  }
  if (change.operation !== 'DELETE' && !isDryRun(request))
    meetLimitsOfWrite(server.io, kind, object, old, request.warnings);
  const forbidden = old === undefined ? refuseCreateByUpdate(server, request) : undefined;
  if (forbidden !== undefined) return refuseAt(request, 'authorization', forbidden);
  beginCheck(request, 'admission');
  const admission = admissionOf(server, request, change);
  const judged = change.operation === 'DELETE' ? undefined : object;
  const refused = runValidatingPlugins(admission, judged);
  if (refused !== undefined) {
    noteRefusal(server, refused);
    refuse(request, refused);
    retryFresh(server, request);
    return;
  }
  if (callWebhooks(server, request, 'validating', admission, judged)) webhooksAnswered(server, request);
  else chargeQuotas(server, request);
}

/** Mutating admission may have given a new object another name, and so another key. */
function admittedChange(kind: Kind, change: Change, object: KubeObject): Change {
  const { namespace = '', name } = object.metadata;
  const key = change.operation === 'CREATE' ? storageKey(kind, namespace, name) : change.key;
  return object === change.object && key === change.key ? change : { ...change, object, key };
}

function refusalBeforeStrategy(server: Server, request: ApiRequest, kind: Kind, change: Change): Status | undefined {
  const { operation, object, old, wrongVersion } = change;
  if (operation === 'DELETE') return undefined;
  const escalated = refuseEscalation(server, request.attributes.user, kind, object, old);
  if (escalated !== undefined) {
    request.gate = 'authorization';
    request.refusedBy = { kind: 'escalation', name: 'RBAC' };
    return unlessWebhookDecides(server.me, escalated);
  }
  if (operation !== 'UPDATE' || wrongVersion === undefined) return undefined;
  // The storage compares the versions before anything is validated.
  request.gate = 'storage';
  request.checked = 'mutation';
  return wrongVersion;
}

/** A PUT or an apply that creates the object also needs the verb `create`. */
function refuseCreateByUpdate({ me }: Server, { attributes }: ApiRequest): Status | undefined {
  if (attributes.verb === 'create') return undefined;
  const creation = { ...attributes, verb: 'create' };
  const decision = authorize(me, creation);
  return decision.allowed ? undefined : refusalOf(creation, decision);
}

/** Left out of the trace: too frequent and of no interest. */
const QUIET: ReadonlySet<string> = new Set(['/registry/events', '/registry/leases']);

/** Writes admitted creations and deletions to the trace, once nothing can refuse them any more. */
export function noteAdmission(server: Server, request: ApiRequest): undefined {
  const { change } = request;
  if (change === undefined || change.operation === 'UPDATE' || QUIET.has(change.prefix)) return;
  const verb = change.operation === 'CREATE' ? 'create' : 'delete';
  const { plural } = kindOfChange(server, request, change);
  server.io.note({ kind: 'admitted', verb, resource: plural, key: change.key, user: request.attributes.user.name });
}

function noteRefusal({ io }: Server, refused: Status): undefined {
  io.note({ kind: 'deniedByAdmission', message: refused.message });
}

function propose(server: Server, request: ApiRequest): undefined {
  const { verb, subresource } = request.attributes;
  const kind = kindOf(server, request);
  if (kind === undefined || (!kind.namespaced && request.attributes.namespace !== '' && kind.plural !== 'namespaces')) {
    return refuseAt(request, 'handler', resourceNotFound());
  }
  if (subresource === '' && !kind.verbs.includes(verb)) return refuse(request, methodNotAllowed());
  warn(request, kind.deprecation);
  warnOfLackingObjects(server.me, request, kind);
  const wrong = wrongWriteOptions(request);
  if (wrong !== undefined) return refuse(request, wrong);
  if (isReview(kind) && subresource === '') return answerReview(server, request, kind);
  if (subresource !== '' && !kind.subresources.includes(subresource))
    return refuse(request, noSubresource(request, kind));
  if (kind.plural === 'bindings' || (subresource !== '' && subresource !== 'status')) {
    return proposeSubresource(server, request, kind);
  }
  const { name, namespace } = request.attributes;
  if (name !== '') {
    if (verb === 'update' || verb === 'patch') return proposeUpdate(server, request, kind);
    if (verb === 'delete' && subresource === '') return proposeDelete(server, request, kind);
  } else if (kind.namespaced === (namespace !== '')) {
    if (verb === 'create') return proposeCreate(server, request, kind);
    if (verb === 'deletecollection') return proposeDeleteCollection(server, request, kind);
  }
  refuse(request, methodNotAllowed());
}

/** Retries after 100 to 200 ms, because a missing object may be created shortly: a new namespace or its default service account. */
function waitAndRetry({ io }: Server, request: ApiRequest, refusal: Refusal): boolean {
  if (request.retries >= (refusal.retries ?? 0)) return false;
  request.retries++;
  request.change = undefined;
  request.wait = { state: 'waitingToRetry' };
  const delayUs = Math.round((100 + io.random() * 100) * MILLISECOND);
  io.setTimer(`request-${request.call}`, delayUs, { type: 'RETRY_REQUEST', request: request.call });
  return true;
}

/** A refusal based on a cached object is not final, because the cache may be stale: read the object from etcd and try again. */
function retryFresh(server: Server, request: ApiRequest): boolean {
  const { existing } = request;
  const failed = request.answer !== undefined && request.answer.status >= 400;
  if (!failed || existing === undefined || existing.fresh) return false;
  const kind = kindOf(server, request);
  if (kind === undefined) return false;
  request.answer = undefined;
  request.change = undefined;
  request.wait = { state: 'rereading' };
  beginAttempt(request);
  const { namespace, name } = request.attributes;
  const call = { method: 'Range', key: `${kind.storagePrefix}/${storageKey(kind, namespace, name)}` } as const;
  askEtcd(server, call, { kind: 'request', request: request.call, call, tries: 0 });
  return true;
}
