/**
 * Whether the rules and selectors of a webhook or admission policy match a request.
 * @source staging/src/k8s.io/apiserver/pkg/admission/plugin/{webhook/predicates,policy/matching}
 */
import type { Kind } from '../../api/kind.ts';
import { matchesSelector, selectorOf } from '../../api/selector.ts';
import { notSimulated } from '../../api/status.ts';
import type { LabelSelector, Status } from '../../api/types.ts';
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
  if (matchPolicy === 'Exact') return undefined;
  return versionsOf(admission.server.me, requested).find(isNamed);
}

/** A conversion webhook cannot be called in the middle of admission. */
export function conversionLimit(admission: Admission, version: Kind): Status | undefined {
  const { converter, apiVersion } = requestedVersion(admission);
  if (converter === undefined || apiVersion === version.apiVersion) return undefined;
  return notSimulated(`calling a conversion webhook for an admission rule that names only ${version.apiVersion}`);
}

/** An object can outlive its namespace, if somebody has removed the namespace's finalizer. */
export function isNamespaceGone({ server, kind, namespace }: Admission): boolean {
  return kind.namespaced && cached(server.me, '/registry/namespaces', namespace) === undefined;
}

/** The selector cannot be evaluated then, which fails a request that matches otherwise. */
export function needsGoneNamespace(
  admission: Admission,
  { namespaceSelector }: { namespaceSelector?: LabelSelector },
): boolean {
  return (
    (namespaceSelector?.matchLabels ?? namespaceSelector?.matchExpressions) !== undefined && isNamespaceGone(admission)
  );
}

/** The deletion of a collection has no name, although each object is admitted on its own. */
export function requestedName({ request, name }: Admission): string {
  return request.parent === undefined ? name : '';
}

function matchesRule(rule: ResourceRule, admission: Admission, { group, version, plural, namespaced }: Kind): boolean {
  const { operations, apiGroups, apiVersions, resources = [], resourceNames = [], scope = '*' } = rule;
  const has = (list: readonly string[] | undefined, value: string) =>
    list !== undefined && (list.includes('*') || list.includes(value));
  if (!has(operations, admission.operation) || !has(apiGroups, group) || !has(apiVersions, version)) return false;
  if (scope !== '*' && (scope === 'Namespaced') !== namespaced) return false;
  if (resourceNames.length > 0 && !resourceNames.includes(requestedName(admission))) return false;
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
