/**
 * Finds the admission policies that apply to a request, with their bindings and parameters. A policy has no effect without a binding.
 * @source staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/generic
 */

import { readAs } from '../../api/custom/custom-kind.ts';
import type { Kind } from '../../api/kind.ts';
import { parseApiVersion } from '../../api/path.ts';
import { matchesSelector, selectorOf } from '../../api/selector.ts';
import type { KubeObject, Status } from '../../api/types.ts';
import type { AdmissionPolicy, AdmissionPolicyBinding, MatchResources } from '../../api/validation/admission-policy.ts';
import { shown } from '../convert/served-version.ts';
import { servedKind } from '../resources.ts';
import { cached, cachedIn } from '../watch/watch-cache.ts';
import { conversionLimit, isExempt, matchesSelectors, matchingVersion, needsGoneNamespace } from './admission-match.ts';
import type { Admission } from './admission-plugin.ts';
import { namespaceOf, requestedVersion, reviewOf } from './reviewed-request.ts';

/** One run of a policy. */
export interface Invocation {
  readonly policy: AdmissionPolicy;
  readonly binding: AdmissionPolicyBinding;
  /** The version that the policy's rules name. */
  readonly version: Kind;
  readonly params: KubeObject | undefined;
}

export interface PolicyProblem {
  readonly policy: AdmissionPolicy;
  /** Undefined if the policy itself is configured wrongly. */
  readonly binding: AdmissionPolicyBinding | undefined;
  readonly message: string;
  readonly reason?: string | undefined;
}

const PREFIXES = {
  mutating: ['/registry/mutatingadmissionpolicies', '/registry/mutatingadmissionpolicybindings'],
  validating: ['/registry/validatingadmissionpolicies', '/registry/validatingadmissionpolicybindings'],
} as const;

/** In the order of the bindings' names. Policies with `failurePolicy: Ignore` report no problems. */
export function invocationsFor(
  admission: Admission,
  phase: keyof typeof PREFIXES,
  object: KubeObject | undefined,
): readonly (Invocation | PolicyProblem)[] {
  const { me } = admission.server;
  const [policies, bindings] = PREFIXES[phase];
  if ((me.cache.resources.get(bindings)?.objects.size ?? 0) === 0 || isExempt(admission)) return [];
  return cachedIn(me, bindings, '').flatMap((binding: AdmissionPolicyBinding) => {
    const policy: AdmissionPolicy | undefined = cached(me, policies, binding.spec?.policyName ?? '');
    const found = policy === undefined ? [] : invocationsOf(admission, policy, binding, object);
    return found.filter((each) => !('message' in each) || !ignoresFailures(each.policy));
  });
}

export function ignoresFailures({ spec }: AdmissionPolicy): boolean {
  return spec?.failurePolicy === 'Ignore';
}

/** Refuses a request that one of the policies cannot be shown. */
export function limitOfPolicies(
  admission: Admission,
  found: readonly (Invocation | PolicyProblem)[],
): Status | undefined {
  return found.flatMap((each) => ('version' in each && conversionLimit(admission, each.version)) || [])[0];
}

function invocationsOf(
  admission: Admission,
  policy: AdmissionPolicy,
  binding: AdmissionPolicyBinding,
  object: KubeObject | undefined,
): readonly (Invocation | PolicyProblem)[] {
  const { matchConstraints, paramKind } = policy.spec ?? {};
  const missesNamespace = (match: MatchResources = {}) =>
    needsGoneNamespace(admission, match) &&
    matchedBy({ ...match, namespaceSelector: {} }, admission, object) !== undefined;
  const gone = `namespaces "${admission.namespace}" not found`;
  if (missesNamespace(matchConstraints))
    return [{ policy, binding: undefined, message: `failed to configure policy: ${gone}` }];
  const version = matchedBy(matchConstraints, admission, object);
  if (version === undefined) return [];
  const { apiVersion = '', kind: name = '' } = paramKind ?? {};
  const kind = paramKind && servedKind(admission.server.me, apiVersion, name);
  if (paramKind !== undefined && kind === undefined) {
    const { group, version: wanted } = parseApiVersion(apiVersion);
    const message = `failed to configure policy: failed to find resource referenced by paramKind: '${group}/${wanted}, Kind=${name}'`;
    return [{ policy, binding: undefined, message }];
  }
  const narrowed = binding.spec?.matchResources;
  if (missesNamespace(narrowed)) return [{ policy, binding, message: `failed to configure binding: ${gone}` }];
  if (narrowed !== undefined && matchedBy(narrowed, admission, object) === undefined) return [];
  const parameters = parametersOf(admission, kind, binding);
  if (typeof parameters === 'string')
    return [{ policy, binding, message: `failed to configure binding: ${parameters}` }];
  return parameters.map((params) => ({ policy, binding, version, params }));
}

/** @returns the version that matches. Without rules, as in most bindings, every request matches */
function matchedBy(match: MatchResources = {}, admission: Admission, object: KubeObject | undefined): Kind | undefined {
  const { resourceRules = [], excludeResourceRules, matchPolicy } = match;
  const version =
    resourceRules.length === 0 ? requestedVersion(admission) : matchingVersion(admission, resourceRules, matchPolicy);
  if (version === undefined || matchingVersion(admission, excludeResourceRules, matchPolicy)) return undefined;
  return matchesSelectors(admission, match, reviewOf(admission, version, object)) ? version : undefined;
}

/** The parameter objects that the binding refers to, or why the policy cannot run. */
function parametersOf(
  admission: Admission,
  kind: Kind | undefined,
  { spec }: AdmissionPolicyBinding,
): readonly (KubeObject | undefined)[] | string {
  const ref = spec?.paramRef;
  if (kind === undefined || ref === undefined) return [undefined];
  if (!kind.namespaced && ref.namespace)
    return 'paramRef.namespace must not be provided for a cluster-scoped `paramKind`';
  const place = kind.namespaced ? ref.namespace || namespaceOf(admission) : '';
  if (kind.namespaced && place === '')
    return 'cannot use namespaced paramRef in policy binding that matches cluster-scoped resources';
  const selector = ref.selector && selectorOf(ref.selector);
  const found = cachedIn(admission.server.me, kind.storagePrefix, place).filter(({ metadata }) =>
    selector === undefined ? metadata.name === ref.name : matchesSelector(selector, metadata.labels),
  );
  if (found.length === 0 && ref.parameterNotFoundAction !== 'Allow')
    return 'no params found for policy binding with `Deny` parameterNotFoundAction';
  return found.map((params) => (kind.custom === undefined ? shown(kind, params) : readAs(kind, params)));
}
