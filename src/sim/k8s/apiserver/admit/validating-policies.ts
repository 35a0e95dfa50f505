/**
 * ValidatingAdmissionPolicies: CEL rules evaluated by the API server itself.
 * @source staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/validating/{dispatcher,validator}.go
 */

import { COST_BUDGET, OUT_OF_BUDGET } from '../../api/cel/cel-words.ts';
import { notFound } from '../../api/status.ts';
import type { KubeObject, Status } from '../../api/types.ts';
import type { Validation } from '../../api/validation/admission-policy.ts';
import { warn } from '../request.ts';
import {
  celVariables,
  conditionsHold,
  evaluated,
  newBill,
  type Variables,
  withOwnVariables,
} from './admission-conditions.ts';
import { isNamespaceGone } from './admission-match.ts';
import { type Admission, annotate, forbid } from './admission-plugin.ts';
import {
  type Invocation,
  ignoresFailures,
  invocationsFor,
  limitOfPolicies,
  type PolicyProblem,
} from './policy-bindings.ts';
import { reviewOf } from './reviewed-request.ts';

/** A validation that is false or cannot be evaluated. */
interface Failure {
  readonly expressionIndex: number;
  readonly message: string;
  readonly reason?: string | undefined;
}

/** The values of a request's `auditAnnotations`, by `policy/key`. */
type Annotations = Map<string, Set<string>>;

const CODES: Readonly<Record<string, number>> = { Forbidden: 403, Unauthorized: 401, RequestEntityTooLarge: 413 };
const MAX_MESSAGE_LENGTH = 5 * 1024;
const MAX_ANNOTATION_LENGTH = 10 * 1024;

/** All policies run, because they may warn or annotate. The first denial is the answer. */
export function validatingPolicies(admission: Admission, object: KubeObject | undefined): Status | undefined {
  const found = invocationsFor(admission, 'validating', object);
  if (found.length === 0) return undefined;
  if (isNamespaceGone(admission) && found.some((each) => !('message' in each)))
    return notFound({ group: '', resource: 'namespaces' }, admission.namespace);
  const limit = limitOfPolicies(admission, found);
  if (limit !== undefined) return limit;
  const annotations: Annotations = new Map();
  const [denial] = found.flatMap((each) => ('message' in each ? each : run(admission, each, object, annotations)));
  for (const [key, values] of annotations) annotate(admission, key, [...values].join(', '));
  return denial && denied(admission, denial);
}

/** @returns the denials */
function run(
  admission: Admission,
  invocation: Invocation,
  object: KubeObject | undefined,
  annotations: Annotations,
): readonly PolicyProblem[] {
  const { policy, version, params } = invocation;
  const { matchConditions, variables: own, validations = [] } = policy.spec ?? {};
  const base = celVariables(admission, reviewOf(admission, version, object), params);
  const isMatched = conditionsHold(matchConditions, () => base);
  if (isMatched === false || (isMatched !== true && ignoresFailures(policy))) return [];
  if (isMatched !== true) return enforce(admission, invocation, { expressionIndex: 0, message: isMatched });
  const bill = newBill();
  const variables = withOwnVariables(base, own, bill);
  const failures = validations.flatMap((validation, expressionIndex): Failure[] => {
    if (bill.cost > COST_BUDGET) return [];
    const result = evaluated(validation.expression, variables, bill);
    if (!result.ok) return ignoresFailures(policy) ? [] : [{ expressionIndex, message: result.error }];
    if (result.value === true) return [];
    return [{ expressionIndex, message: messageOf(validation, variables), reason: validation.reason }];
  });
  if (bill.cost > COST_BUDGET)
    return ignoresFailures(policy)
      ? []
      : enforce(admission, invocation, { expressionIndex: 0, message: OUT_OF_BUDGET });
  return [
    ...failures.flatMap((failure) => enforce(admission, invocation, failure)),
    ...collectAnnotations(invocation, variables, annotations),
  ];
}

function messageOf({ expression = '', message = '', messageExpression }: Validation, variables: Variables): string {
  const result = messageExpression === undefined ? undefined : evaluated(messageExpression, variables);
  const own = result?.ok === true && typeof result.value === 'string' ? result.value.trim() : '';
  const isUsable = own !== '' && own.length <= MAX_MESSAGE_LENGTH && !own.includes('\n');
  return isUsable ? own : message.trim() || `failed expression: ${expression.trim()}`;
}

/** Does what the binding's `validationActions` say. @returns the denial, if they include Deny */
function enforce(admission: Admission, { policy, binding }: Invocation, failure: Failure): readonly PolicyProblem[] {
  const { validationActions = [] } = binding.spec ?? {};
  const { message, reason, expressionIndex } = failure;
  const warning = `Validation failed for ${nameOf({ policy, binding })}: ${message}`;
  if (validationActions.includes('Warn')) warn(admission, warning);
  if (validationActions.includes('Audit')) {
    const names = { policy: policy.metadata.name, binding: binding.metadata.name };
    const text = JSON.stringify([{ message, ...names, expressionIndex, validationActions }]);
    annotate(admission, 'validation.policy.admission.k8s.io/validation_failure', text);
  }
  return validationActions.includes('Deny') ? [{ policy, binding, message, reason }] : [];
}

/** @returns denials for the expressions that cannot be evaluated, whatever the binding's actions are */
function collectAnnotations(
  { policy, binding }: Invocation,
  variables: Variables,
  annotations: Annotations,
): readonly PolicyProblem[] {
  return (policy.spec?.auditAnnotations ?? []).flatMap(({ key, valueExpression }) => {
    const result = evaluated(valueExpression, variables);
    if (!result.ok) return ignoresFailures(policy) ? [] : [{ policy, binding, message: result.error }];
    const value = typeof result.value === 'string' ? result.value.trim().slice(0, MAX_ANNOTATION_LENGTH) : '';
    const name = `${policy.metadata.name}/${key}`;
    if (value !== '') annotations.set(name, new Set(annotations.get(name)).add(value));
    return [];
  });
}

function nameOf({ policy, binding }: Pick<PolicyProblem, 'policy' | 'binding'>): string {
  const bound = binding === undefined ? '' : ` with binding '${binding.metadata.name}'`;
  return `ValidatingAdmissionPolicy '${policy.metadata.name}'${bound}`;
}

function denied(admission: Admission, denial: PolicyProblem): Status {
  const { reason = 'Invalid' } = denial;
  const message = `${nameOf(denial)} denied request: ${denial.message}`;
  const status = forbid(admission, message);
  const details = { ...status.details, causes: [{ message }] };
  return { ...status, reason, details, code: CODES[reason] ?? 422 };
}
