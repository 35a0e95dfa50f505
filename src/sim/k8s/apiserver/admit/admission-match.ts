/**
 * Whether the rules and selectors of a webhook or admission policy match a request.
 * @source staging/src/k8s.io/apiserver/pkg/admission/plugin/{webhook/predicates,policy/matching}
 */
import type { Kind } from '../../api/kind.ts';
import { matchesSelector, selectorOf } from '../../api/selector.ts';
import type { LabelSelector } from '../../api/types.ts';
import { versionsOf } from '../resources.ts';
import { cached } from '../watch/watch-cache.ts';
import type { Admission } from './admission-plugin.ts';
import { isNamespace, type Review, requestedVersion } from './reviewed-request.ts';

export interface ResourceRule {
  readonly apiGroups?: readonly string[];
  readonly apiVersions?: readonly string[];
  readonly resources?: readonly string[];
  readonly operations?: readonly string[];
  readonly resourceNames?: readonly string[];
  readonly scope?: string;
}

/**
 * Webhook configurations and admission policies are never subject to webhooks and policies; a faulty one could not be removed.
 * Nor is the change of a pod that follows from an admitted Binding or Eviction.
 */
export function isExempt({ kind, request }: Admission): boolean {
  if (request.posted !== undefined) return true;
  return /^(Validating|Mutating)(WebhookConfiguration|AdmissionPolicy(Binding)?)$/.test(kind.kind);
}

/** The version that the rules name: the requested one or, unless `matchPolicy` is Exact, another one of the same resource. */
export function matchingVersion(
  admission: Admission,
  rules: readonly ResourceRule[] = [],
  matchPolicy = 'Equivalent',
): Kind | undefined {
  const requested = requestedVersion(admission);
  const isNamed = (version: Kind) => rules.some((rule) => matchesRule(rule, admission, version));
  if (isNamed(requested)) return requested;
  // A conversion webhook cannot be called in the middle of admission.
  if (matchPolicy === 'Exact' || requested.converter !== undefined) return undefined;
  return versionsOf(admission.server.me, requested).find(isNamed);
}

function matchesRule(rule: ResourceRule, admission: Admission, { group, version, plural, namespaced }: Kind): boolean {
  const { operations, apiGroups, apiVersions, resources = [], resourceNames = [], scope = '*' } = rule;
  const has = (list: readonly string[] | undefined, value: string) =>
    list !== undefined && (list.includes('*') || list.includes(value));
  if (!has(operations, admission.operation) || !has(apiGroups, group) || !has(apiVersions, version)) return false;
  if (scope !== '*' && (scope === 'Namespaced') !== namespaced) return false;
  if (resourceNames.length > 0 && !resourceNames.includes(admission.name)) return false;
  return resources.some((text) => {
    const [resource, part = ''] = text.split('/');
    return (resource === '*' || resource === plural) && (part === '*' || part === admission.subresource);
  });
}

export function matchesSelectors(
  admission: Admission,
  { namespaceSelector, objectSelector }: { namespaceSelector?: LabelSelector; objectSelector?: LabelSelector },
  { object, oldObject }: Review,
): boolean {
  const { server, kind, namespace } = admission;
  if (kind.namespaced || isNamespace(admission)) {
    const around = kind.namespaced ? cached(server.me, '/registry/namespaces', namespace) : (object ?? oldObject);
    if (!matchesSelector(selectorOf(namespaceSelector), around?.metadata.labels)) return false;
  }
  const selector = selectorOf(objectSelector);
  return [object, oldObject].some((one) => one !== undefined && matchesSelector(selector, one.metadata?.labels));
}
