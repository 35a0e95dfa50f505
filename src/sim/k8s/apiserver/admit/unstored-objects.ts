/**
 * Passes an object that is not stored through the admission policies and webhooks: the options of a connection, a Binding, an Eviction or a
 * TokenRequest. Each function returns the admitted object, or undefined if the request was refused or waits for a webhook (`request.hooks`).
 */
import type { KubeObject } from '../../api/types.ts';
import { beginCheck } from '../gates.ts';
import { refuse } from '../request.ts';
import type { Admission } from './admission-plugin.ts';
import { refuseLackingCheck } from './lacking-checks.ts';
import { validatingPolicies } from './validating-policies.ts';
import { callWebhooks, type HookPhase, type HookTag, webhookAnswered } from './webhooks.ts';

export function consult(
  admission: Admission,
  object: KubeObject,
  phase: HookPhase = 'mutating',
): KubeObject | undefined {
  const { server, request } = admission;
  beginCheck(request, phase === 'mutating' ? 'mutation' : 'admission');
  const hasPolicies =
    phase === 'validating' && server.me.options.admissionPlugins.includes('ValidatingAdmissionPolicy');
  const refused =
    (hasPolicies ? validatingPolicies(admission, object) : undefined) ?? refuseLackingCheck(admission, object);
  if (refused !== undefined) return refuse(request, refused);
  return callWebhooks(server, request, phase, admission, object)
    ? afterAnswers(admission)
    : after(phase, admission, object);
}

/** Continues after a webhook has answered. */
export function consulted(
  admission: Admission,
  tag: HookTag,
  ok: boolean,
  bodyOrError: unknown,
): KubeObject | undefined {
  webhookAnswered(admission.server, admission.request, admission, tag, ok, bodyOrError);
  return afterAnswers(admission);
}

function afterAnswers(admission: Admission): KubeObject | undefined {
  const { request } = admission;
  const { hooks: round } = request;
  if (round?.object === undefined || round.open > 0) return undefined;
  request.hooks = undefined;
  return round.refused === undefined ? after(round.phase, admission, round.object) : refuse(request, round.refused);
}

function after(phase: HookPhase, admission: Admission, object: KubeObject): KubeObject | undefined {
  if (phase === 'mutating') return consult(admission, object, 'validating');
  admission.request.gate = 'handler';
  return object;
}
