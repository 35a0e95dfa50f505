/**
 * The variables available to CEL expressions of admission policies and webhook `matchConditions`, and the evaluation of such conditions.
 * @source staging/src/k8s.io/apiserver/pkg/admission/plugin/{cel/filter.go,webhook/matchconditions/matcher.go}
 */

import { evaluateCel } from '../../api/cel/cel.lazy.ts';
import type { CelResult } from '../../api/cel/cel.ts';
import { type Authorize, authorizerVariables } from '../../api/cel/cel-authorizer.ts';
import type { Bill } from '../../api/cel/cel-meter.ts';
import { fail } from '../../api/cel/cel-values.ts';
import { OUT_OF_BUDGET } from '../../api/cel/cel-words.ts';
import { parseFieldSelector } from '../../api/field-selector.ts';
import type { KubeObject } from '../../api/types.ts';
import type { NamedExpression } from '../../api/validation/admission-policy.ts';
import { serviceAccountUser } from '../authenticate/authentication.ts';
import { impersonated } from '../authenticate/impersonation.ts';
import { authorize } from '../authorize/authorization.ts';
import { unknownDecision } from '../authorize/authorization-webhook.ts';
import { cached } from '../watch/watch-cache.ts';
import type { Admission } from './admission-plugin.ts';
import { admissionRequest } from './admission-review.ts';
import type { Review } from './reviewed-request.ts';

export type Variables = Readonly<Record<string, unknown>>;

export function celVariables(admission: Admission, review: Review, params?: KubeObject): Variables {
  const { server, kind, namespace } = admission;
  const around = kind.namespaced ? cached(server.me, '/registry/namespaces', namespace) : undefined;
  return {
    object: celValue(review.object ?? null),
    oldObject: celValue(review.oldObject ?? null),
    params: celValue(params ?? null),
    namespaceObject: celValue(around ?? null),
    request: celValue(admissionRequest(admission, review)),
    ...authorizerOf(admission),
  };
}

/** The CEL `authorizer`: checks permissions of the requesting user or of a service account. */
function authorizerOf({ server, user, kind, subresource, namespace, name }: Admission): Variables {
  const authorizeCheck: Authorize = ({ account, fieldSelector = '', ...resourceCheck }, verb) => {
    const nothing = {
      group: '',
      version: '*',
      resource: '',
      subresource: '',
      namespace: '',
      name: '',
      path: '',
    };
    const who =
      account === undefined ? user : impersonated({ user: serviceAccountUser(account.namespace, account.name) });
    const parsed = parseFieldSelector(fieldSelector);
    const fields = parsed.ok ? parsed.selector : [];
    const decision = authorize(server.me, { ...nothing, ...resourceCheck, fields, user: who, verb });
    if (!decision.isUnknown) return decision;
    // A policy may ignore the failure, so the limit is recorded here.
    const { message = '' } = unknownDecision();
    server.io.meetLimit(message);
    return fail(message);
  };
  return authorizerVariables(authorizeCheck, {
    group: kind.group,
    resource: kind.plural,
    subresource,
    namespace,
    name,
  });
}

export function newBill(): Bill {
  return { cost: 0, isUntyped: true };
}

export function evaluated(expression: string | undefined, variables: Variables, bill = newBill()): CelResult {
  const result = evaluateCel(expression ?? '', variables, bill);
  return result.ok ? result : { ok: false, error: `expression '${expression}' resulted in error: ${result.error}` };
}

/** What the match conditions of one policy or webhook may cost together. */
const CONDITIONS_BUDGET = 2_500_000;

/** False if one condition is false; otherwise the errors of those that cannot be evaluated, or true. Conditions do not see the namespace. */
export function conditionsHold(
  conditions: readonly NamedExpression[] = [],
  variables: () => Variables,
): boolean | string {
  if (conditions.length === 0) return true;
  const known = { ...variables(), namespaceObject: null };
  const bill = newBill();
  const results = conditions.flatMap(({ expression }) =>
    bill.cost > CONDITIONS_BUDGET ? [] : evaluated(expression, known, bill),
  );
  if (bill.cost > CONDITIONS_BUDGET) return OUT_OF_BUDGET;
  if (results.some((result) => result.ok && result.value === false)) return false;
  const errors = [...new Set(results.flatMap((result) => (result.ok ? [] : result.error)))];
  return errors.length > 1 ? `[${errors.join(', ')}]` : (errors[0] ?? true);
}

/**
 * Adds the policy's own variables as `variables.x`; each may use those defined before it. A variable is evaluated when it is first read, so
 * that one which makes no sense for this object does no harm.
 */
export function withOwnVariables(base: Variables, own: readonly NamedExpression[] = [], bill = newBill()): Variables {
  let scope = { ...base, variables: {} };
  for (const { name = '', expression = '' } of own) {
    const before = scope;
    let result: CelResult | undefined;
    const get = () => {
      result ??= evaluateCel(expression, before, bill);
      return result.ok ? result.value : fail(`composited variable "${name}" fails to evaluate: ${result.error}`);
    };
    const fields = { ...Object.getOwnPropertyDescriptors(before.variables), [name]: { get, enumerable: true } };
    scope = { ...base, variables: Object.defineProperties({}, fields) };
  }
  return scope;
}

/** Converts a JSON value to a CEL value: integers become bigints. */
function celValue(value: unknown): unknown {
  if (typeof value === 'number') return Number.isInteger(value) ? BigInt(value) : value;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(celValue);
  const fields = Object.entries(value).filter(([, item]) => item !== undefined);
  return Object.fromEntries(fields.map(([name, item]) => [name, celValue(item)]));
}
