/**
 * The authorization webhook is not simulated, so a request that reaches it is refused with that word.
 * @source staging/src/k8s.io/apiserver/plugin/pkg/authorizer/webhook/webhook.go, staging/src/k8s.io/apiserver/pkg/authorization/cel
 */
import { evaluateCel } from '../../api/cel/cel.lazy.ts';
import { notSimulated } from '../../api/status.ts';
import type { Status } from '../../api/types.ts';
import type { ApiServer, Attributes, User } from '../memory.ts';

export function unknownDecision(): Status {
  return notSimulated('the authorization webhook, which decides this request');
}

/** For a refusal that follows from a missing right, such as `escalate`: a webhook might grant that right. */
export function unlessWebhookDecides({ options }: ApiServer, refusal: Status): Status {
  return options.authorizationModes.includes('Webhook') ? unknownDecision() : refusal;
}

/** A webhook is skipped if one of its match conditions is false. */
export function isAsked(
  conditions: readonly string[] = [],
  { user, path, fields: _fields, ...resource }: Attributes,
): boolean {
  const asked =
    path === '' ? { resourceAttributes: resource } : { nonResourceAttributes: { path, verb: resource.verb } };
  const request = { user: user.name, uid: user.uid, groups: user.groups, extra: user.extra, ...asked };
  return !conditions.some((expression) => {
    const result = evaluateCel(expression, { request });
    return result.ok && result.value === false;
  });
}

/** No usable webhook denies the cluster's own components what a later authorizer allows them, so the cluster keeps running. */
export function isComponent({ name }: User): boolean {
  return /^system:(node:|kube-|serviceaccount:kube-system:)/.test(name);
}
