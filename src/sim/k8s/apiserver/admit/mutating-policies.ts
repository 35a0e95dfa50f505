/**
 * MutatingAdmissionPolicies: CEL expressions that change objects, through an apply configuration or a JSON patch.
 * @source staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/mutating
 */
import type { KubeObject, Status } from '../../api/types.ts';
import { celVariables, conditionsHold, withOwnVariables } from './admission-conditions.ts';
import { type Admission, type AdmissionResult, forbid } from './admission-plugin.ts';
import {
  type Invocation,
  ignoresFailures,
  invocationsFor,
  limitOfPolicies,
  type PolicyProblem,
} from './policy-bindings.ts';
import { mutate } from './policy-mutation.ts';
import { fromVersion, inVersion, postedKind, reviewOf, withoutAssigned } from './reviewed-request.ts';

export function mutatingPolicies(admission: Admission, object: KubeObject): AdmissionResult {
  const { request, isReinvoked } = admission;
  const problems: PolicyProblem[] = [];
  let changed = object;
  const found = invocationsFor(admission, 'mutating', object);
  const limit = limitOfPolicies(admission, found);
  if (limit !== undefined) return { refused: limit };
  for (const invocation of found) {
    if ('message' in invocation) {
      problems.push(invocation);
      continue;
    }
    if (isReinvoked && !isDueAgain(admission, invocation)) continue;
    const fail = (message: string) => {
      if (!ignoresFailures(invocation.policy)) problems.push({ ...invocation, message, reason: 'Invalid' });
    };
    const result = run(admission, invocation, changed, fail);
    if (result === undefined) continue;
    changed = result;
    request.invokedPolicies ??= new Set();
    request.invokedPolicies.add(keyOf(invocation));
  }
  return problems.length === 0 ? changed : { refused: denied(admission, problems) };
}

function keyOf({ binding, params }: Invocation): string {
  return `${binding.metadata.name} ${params?.metadata.uid}`;
}

/** With `reinvocationPolicy: IfNeeded`, the real server runs a policy a second time even if nothing has changed the object after it. */
function isDueAgain({ request }: Admission, invocation: Invocation): boolean {
  const hasRun = request.invokedPolicies?.has(keyOf(invocation)) === true;
  return hasRun && invocation.policy.spec?.reinvocationPolicy === 'IfNeeded';
}

/** @returns the object after the mutations that worked; undefined if the match conditions do not hold */
function run(
  admission: Admission,
  { policy, version, params }: Invocation,
  object: KubeObject,
  fail: (message: string) => void,
): KubeObject | undefined {
  const { matchConditions, variables, mutations = [] } = policy.spec ?? {};
  const variablesFor = (each: KubeObject) =>
    celVariables(admission, reviewOf(admission, version, withoutAssigned(admission, each)), params);
  const isMatched = conditionsHold(matchConditions, () => variablesFor(object));
  if (typeof isMatched === 'string') fail(isMatched);
  if (isMatched !== true) return undefined;
  let changed = object;
  for (const mutation of mutations) {
    const known = withOwnVariables(variablesFor(changed), variables);
    const result = mutate(
      postedKind(admission.request) ?? version,
      inVersion(admission, version, changed),
      mutation,
      known,
    );
    if (typeof result === 'string') fail(result);
    else changed = fromVersion(admission, version, result);
  }
  return changed;
}

function denied(admission: Admission, problems: readonly PolicyProblem[]): Status {
  const causes = problems.map(({ policy, binding, message }) => {
    const { name } = policy.metadata;
    const who = binding === undefined ? `"${name}"` : `'${name}' with binding '${binding.metadata.name}'`;
    return { message: `policy ${who} denied request: ${message}` };
  });
  const status = forbid(admission, '');
  const reason = problems[0]?.reason ?? 'Forbidden';
  return { ...status, message: causes[0]?.message ?? '', reason, details: { ...status.details, causes } };
}
