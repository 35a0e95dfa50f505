/**
 * Lets references follow the objects that were renamed or moved. It runs once, at the end of a build.
 * @source sigs.k8s.io/kustomize/api/filters/nameref/nameref.go, api/internal/konfig/builtinpluginconsts/namereference.go
 */

import { objects, text } from '../../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import type { BuildBudget } from './budget.ts';
import { type BuiltResource, idOf, idsOf, isClusterScoped, namespaceOf, type ResourceId } from './resources.ts';

/** Fields with name references. In NAMED_BELOW, the name is in the field's `name`; in NAMED_IN, it is the field's own value. */
const NAMED_BELOW: Readonly<Record<string, string>> = {
  configMap: 'ConfigMap',
  configMapRef: 'ConfigMap',
  configMapKeyRef: 'ConfigMap',
  secret: 'Secret',
  secretRef: 'Secret',
  secretKeyRef: 'Secret',
  imagePullSecrets: 'Secret',
  service: 'Service',
};
const NAMED_IN: Readonly<Record<string, string>> = {
  secretName: 'Secret',
  serviceAccountName: 'ServiceAccount',
  claimName: 'PersistentVolumeClaim',
  serviceName: 'Service',
  priorityClassName: 'PriorityClass',
  storageClassName: 'StorageClass',
  ingressClassName: 'IngressClass',
  volumeName: 'PersistentVolume',
  policyName: 'ValidatingAdmissionPolicy',
};
const WITHOUT_REFERENCES = ['metadata', 'data', 'stringData', 'binaryData'];

export function withReferences(
  referrer: BuiltResource,
  items: readonly BuiltResource[],
  budget: BuildBudget,
): JsonObject {
  const referred = (kind: unknown, name: string, namespace?: unknown) => {
    budget.spendOnSearch(items);
    const named = items.filter(({ earlierIds }) => earlierIds.some((id) => id.kind === kind && id.name === name));
    const reachable = named.filter((item) => isReachable(referrer.object, idOf(item.object)));
    return closestOf(referrer, typeof namespace === 'string' ? inNamespace(reachable, namespace) : reachable);
  };
  const follow = (value: unknown, above: string): unknown => {
    if (Array.isArray(value)) return value.map((each) => follow(each, above));
    if (!isRecord(value)) return value;
    // A subject and the Service of a webhook also name their namespace.
    if (above === 'subjects' || (above === 'service' && referrer.object['webhooks'] !== undefined)) {
      const id = referred(above === 'service' ? 'Service' : 'ServiceAccount', text(value, 'name'), value['namespace']);
      return id ? { ...value, name: id.name, ...(id.namespace !== '' && { namespace: id.namespace }) } : value;
    }
    const entries = Object.entries(value).map(([key, inner]) => {
      if (typeof inner !== 'string') return [key, follow(inner, key)];
      const kind = key === 'name' ? (NAMED_BELOW[above] ?? (above.endsWith('Ref') && value['kind'])) : NAMED_IN[key];
      return [key, (kind && referred(kind, inner)?.name) || inner];
    });
    return Object.fromEntries(entries);
  };
  return Object.fromEntries(
    Object.entries(referrer.object).map(([key, value]) => [
      key,
      WITHOUT_REFERENCES.includes(key) ? value : follow(value, key),
    ]),
  );
}

/** A reference stays in its namespace, unless it is a subject of a binding. */
function isReachable(referrer: JsonObject, to: ResourceId): boolean {
  const from = idOf(referrer);
  if (isClusterScoped(from) || isClusterScoped(to) || namespaceOf(from) === namespaceOf(to)) return true;
  return (
    to.kind === 'ServiceAccount' && objects(referrer, 'subjects').some((each) => each['namespace'] === to.namespace)
  );
}

/** Those that began in the namespace, or else those that are in it now. */
function inNamespace(items: readonly BuiltResource[], namespace: string): BuiltResource[] {
  const at = (index: number) =>
    items.filter((item) => {
      const id = idsOf(item).at(index);
      return id !== undefined && namespaceOf(id) === namespace;
    });
  return at(0).length > 0 ? at(0) : at(-1);
}

/** Of several copies of one object, the one that has got the same prefixes and suffixes as the referrer. */
function closestOf(referrer: BuiltResource, candidates: readonly BuiltResource[]): ResourceId | undefined {
  const endsAlike = (a: readonly string[], b: readonly string[], allowsNone: boolean) =>
    a.length === 0 || b.length === 0
      ? allowsNone || a.length === b.length
      : a.slice(-b.length).join('/') === b.slice(-a.length).join('/');
  let left = candidates;
  for (const allowsNone of [true, false])
    if (left.length > 1)
      left = left.filter(
        ({ prefixes, suffixes }) =>
          endsAlike(prefixes, referrer.prefixes, allowsNone) && endsAlike(suffixes, referrer.suffixes, allowsNone),
      );
  return left[0] && idOf(left[0].object);
}
