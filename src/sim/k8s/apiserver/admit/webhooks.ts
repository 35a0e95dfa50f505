/**
 * Admission webhooks of Mutating- and ValidatingWebhookConfigurations, called over the cluster network.
 * Mutating webhooks run one after the other, each on the object as changed by those before it; validating webhooks run in parallel.
 * @source staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/{generic,mutating,validating,predicates}
 */

import { decodeBase64 } from '../../../lib/base64.ts';
import { rootsProblem } from '../../../lib/certificates/pem-problems.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import type { AppResponse } from '../../../lib/network/http.ts';
import { decodeAs } from '../../api/custom/custom-kind.ts';
import { deepEqual } from '../../api/equal.ts';
import type { Kind } from '../../api/kind.ts';
import { LEDGER, type Ledger, ledgerOf, withManagedFields } from '../../api/managed-fields/ledger.ts';
import { applyJsonPatch } from '../../api/patch/patch.ts';
import { internalError, notFound } from '../../api/status.ts';
import type { KubeObject, Status } from '../../api/types.ts';
import type { Webhook, WebhookConfiguration } from '../../api/validation/webhook-validation.ts';
import { klog } from '../../client/klog.ts';
import { noteMutation } from '../gates.ts';
import type { ApiRequest, Server } from '../memory.ts';
import { newUid, warn } from '../request.ts';
import { cachedIn } from '../watch/watch-cache.ts';
import { ledgerOfChange } from '../write/managed-fields.ts';
import { celVariables, conditionsHold } from './admission-conditions.ts';
import { conversionLimit, isExempt, matchesSelectors, matchingVersion, needsGoneNamespace } from './admission-match.ts';
import { type Admission, forbid } from './admission-plugin.ts';
import { type AdmissionResponse, admissionReview, readReview } from './admission-review.ts';
import {
  fromVersion,
  inVersion,
  postedKind,
  type Review,
  reviewOf,
  withAssigned,
  withoutAssigned,
} from './reviewed-request.ts';
import { callHook, failedPost } from './webhook-call.ts';

export type HookPhase = 'mutating' | 'validating';

export interface HookTag {
  readonly kind: 'webhook';
  readonly request: number;
  /** Index in the round's `hooks`. */
  readonly hook: number;
  readonly uid: string;
}

/** A request's progress through the admission webhooks of one phase. */
export interface HookRound {
  readonly phase: HookPhase;
  readonly hooks: readonly Webhook[];
  object: KubeObject | undefined;
  /** Mutating phase: index of the webhook being called. */
  at: number;
  /** Unanswered calls. */
  open: number;
  refused: Status | undefined;
  /** Second round, for webhooks with `reinvocationPolicy: IfNeeded` after a later webhook changed the object. */
  readonly isSecond: boolean;
}

const PREFIX: Readonly<Record<HookPhase, string>> = {
  mutating: '/registry/mutatingwebhookconfigurations',
  validating: '/registry/validatingwebhookconfigurations',
};

/** Calls the webhooks that match the request. @returns false when there are none */
export function callWebhooks(
  server: Server,
  request: ApiRequest,
  phase: HookPhase,
  admission: Admission,
  object: KubeObject | undefined,
  isSecond = false,
): boolean {
  const relevant = relevantHooks(server, phase, admission, object);
  const refused = 'code' in relevant ? relevant : undefined;
  const hooks =
    'code' in relevant ? [] : relevant.filter((hook) => !isSecond || hook.reinvocationPolicy === 'IfNeeded');
  if (hooks.length === 0 && refused === undefined) return false;
  request.hooks = { phase, hooks, object, at: 0, open: 0, refused, isSecond };
  if (phase === 'mutating') askNext(server, request, request.hooks, admission);
  else for (let i = 0; i < hooks.length; i++) ask(server, request, request.hooks, admission, i);
  return true;
}

/** Handles a webhook's answer or failure. The round is over when `request.hooks.open` is 0. */
export function webhookAnswered(
  server: Server,
  request: ApiRequest,
  admission: Admission,
  tag: HookTag,
  ok: boolean,
  bodyOrError: unknown,
): undefined {
  const round = request.hooks;
  const hook = round?.hooks[tag.hook];
  if (round === undefined || hook === undefined) return;
  round.open--;
  const answer = ok ? readReview(bodyOrError as AppResponse, tag.uid, round.phase) : undefined;
  if (answer === undefined)
    failed(server, request, round, hook, `failed to call webhook: ${failedPost(hook, String(bodyOrError))}`);
  else if (!answer.ok) failed(server, request, round, hook, answer.error);
  else judged(server, request, round, admission, hook, answer.response);
  if (round.phase === 'mutating' && round.refused === undefined) askNext(server, request, round, admission);
}

function askNext(server: Server, request: ApiRequest, round: HookRound, admission: Admission): undefined {
  while (round.open === 0 && round.refused === undefined && round.at < round.hooks.length) {
    ask(server, request, round, admission, round.at++);
  }
}

function ask(server: Server, request: ApiRequest, round: HookRound, admission: Admission, index: number): undefined {
  const hook = round.hooks[index]!;
  const untrusted = rootsProblem(decodeBase64(hook.clientConfig.caBundle ?? '') ?? '');
  if (untrusted !== undefined) return failed(server, request, round, hook, `could not get REST client: ${untrusted}`);
  const uid = newUid(server);
  const tag: HookTag = { kind: 'webhook', request: request.call, hook: index, uid };
  const review = reviewOf(admission, versionFor(hook, admission), seenIn(round.phase, admission, round.object));
  const problem = callHook(server, hook, admissionReview(admission, withManagers(admission, review), uid), tag);
  if (problem === undefined) round.open++;
  else failed(server, request, round, hook, `failed to call webhook: ${failedPost(hook, problem)}`);
}

/** Managed fields are computed when they are read, so only here, where a webhook is really called. */
function withManagers({ request: { change }, subresource }: Admission, review: Review): Review {
  if (change === undefined || subresource === 'scale') return review;
  const shown = (object: KubeObject | undefined, ledger: Ledger | undefined) =>
    object && withManagedFields({ ...object, [LEDGER]: ledger });
  return {
    ...review,
    object: shown(review.object, ledgerOfChange(change)),
    oldObject: shown(review.oldObject, ledgerOf(change.old)),
  };
}

function seenIn(phase: HookPhase, admission: Admission, object: KubeObject | undefined): KubeObject | undefined {
  return phase === 'mutating' && object !== undefined ? withoutAssigned(admission, object) : object;
}

function versionFor({ rules, matchPolicy }: Webhook, admission: Admission): Kind {
  return matchingVersion(admission, rules, matchPolicy) ?? admission.kind;
}

function judged(
  server: Server,
  request: ApiRequest,
  round: HookRound,
  admission: Admission,
  hook: Webhook,
  response: AdmissionResponse,
): undefined {
  for (const warning of response.warnings) warn(request, warning);
  if (!response.allowed) {
    klog(server.io, 'W', 'dispatcher.go:240', `rejected by webhook ${goQuote(hook.name)}`);
    round.refused ??= denied(hook.name, response.status);
    request.refusedBy ??= { kind: 'webhook', name: hook.name };
    return;
  }
  if (response.patch.length === 0 || round.object === undefined || admission.operation === 'CONNECT') return;
  const kind = versionFor(hook, admission);
  const patched = applyJsonPatch(inVersion(admission, kind, withoutAssigned(admission, round.object)), response.patch);
  if (!patched.ok) {
    round.refused ??= internalError(patched.status.message ?? 'the patch does not apply');
    return;
  }
  const type = postedKind(request) ?? kind;
  const decoded = decodeAs(type, type.schema, patched.value);
  if (!decoded.ok) {
    round.refused ??= internalError(decoded.error);
    return;
  }
  const object = fromVersion(admission, kind, type.defaults(withAssigned(admission, decoded.value, round.object)));
  if (deepEqual(object, round.object)) return;
  noteMutation(request, hook.name, round.object, object);
  round.object = object;
}

/** No answer, or an invalid one: the webhook's `failurePolicy` decides whether the request fails. */
function failed(server: Server, request: ApiRequest, round: HookRound, hook: Webhook, reason: string): undefined {
  const error = `failed calling webhook ${goQuote(hook.name)}: ${reason}`;
  const isIgnored = hook.failurePolicy === 'Ignore';
  const how = isIgnored ? 'open' : 'closed';
  klog(server.io, 'W', 'dispatcher.go:225', `Failed calling webhook, failing ${how} ${hook.name}: ${error}`);
  if (isIgnored) return;
  round.refused ??= internalError(error);
  request.refusedBy ??= { kind: 'unreachableWebhook', name: hook.name };
}

/** @source pkg/admission/plugin/webhook/errors/statuserror.go */
export function denied(name: string, status: AdmissionResponse['status']): Status {
  const by = `admission webhook ${goQuote(name)} denied the request`;
  const why = status?.message || status?.reason;
  const code = Math.max(400, status?.code ?? 0);
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    ...status,
    status: 'Failure',
    message: why ? `${by}: ${why}` : `${by} without explanation`,
    // An HTTP status has three digits.
    code: code > 999 ? 500 : code,
  };
}

/** The webhooks that match the request, or a refusal when a match cannot be evaluated. */
function relevantHooks(
  server: Server,
  phase: HookPhase,
  admission: Admission,
  object: KubeObject | undefined,
): readonly Webhook[] | Status {
  const { me } = server;
  const plugin = phase === 'mutating' ? 'MutatingAdmissionWebhook' : 'ValidatingAdmissionWebhook';
  if ((me.cache.resources.get(PREFIX[phase])?.objects.size ?? 0) === 0) return NONE;
  if (!me.options.admissionPlugins.includes(plugin) || isExempt(admission)) return NONE;
  const hooks: Webhook[] = [];
  for (const configuration of cachedIn(me, PREFIX[phase], '') as readonly WebhookConfiguration[]) {
    for (const hook of configuration.webhooks ?? []) {
      const version = matchingVersion(admission, hook.rules, hook.matchPolicy);
      const review = version && reviewOf(admission, version, seenIn(phase, admission, object));
      if (review === undefined) continue;
      if (
        needsGoneNamespace(admission, hook) &&
        matchesSelectors(admission, { ...hook, namespaceSelector: {} }, review)
      )
        return notFound({ group: '', resource: 'namespaces' }, admission.namespace);
      if (!matchesSelectors(admission, hook, review)) continue;
      const limit = conversionLimit(admission, review.version);
      if (limit !== undefined) return limit;
      const isMeant = conditionsHold(hook.matchConditions, () => celVariables(admission, review));
      if (isMeant === true) hooks.push(hook);
      else if (isMeant !== false && hook.failurePolicy !== 'Ignore') return forbid(admission, isMeant);
    }
  }
  return hooks;
}

const NONE: readonly Webhook[] = [];
