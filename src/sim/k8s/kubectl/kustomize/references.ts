/**
 * Lets references follow the objects that were renamed or moved. It runs once, at the end of a build.
 * @source sigs.k8s.io/kustomize/api/filters/nameref/nameref.go
 */

import { has, objects, text } from '../../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { KubectlError } from '../errors.ts';
import type { BuildBudget } from './budget.ts';
import { REFERENCES } from './builtin-fields.ts';
import { type FieldRule, isOfType, rewritten, type TypePattern } from './field-rules.ts';
import { type BuiltResource, idOf, idsOf, idText, isClusterScoped, namespaceOf, type ResourceId } from './resources.ts';

export function withReferences(
  referrer: BuiltResource,
  items: readonly BuiltResource[],
  budget: BuildBudget,
): JsonObject {
  const follow = (value: unknown, types: readonly TypePattern[]): unknown => {
    if (Array.isArray(value)) return value.map((each) => follow(each, types));
    budget.spendOnSearch(items);
    const name = isRecord(value) ? text(value, 'name') : value;
    const named = items.filter(
      ({ earlierIds }) =>
        earlierIds.some((id) => id.name === name) && types.every((type) => earlierIds.some((id) => isOfType(id, type))),
    );
    const reachable = named.filter((item) => isReachable(referrer.object, idOf(item.object)));
    if (!isRecord(value)) return onlyOne(closestOf(referrer, reachable), (id) => id.name)?.name ?? value;
    // A subject and the Service of a webhook also name their namespace.
    const isThere = namespaceTest(value, referrer, items);
    const id = onlyOne(closestOf(referrer, reachable.filter(isThere)), (each) => `${each.namespace}/${each.name}`);
    return id ? { ...value, name: id.name, ...(id.namespace !== '' && { namespace: id.namespace }) } : value;
  };
  return REFERENCES.reduce(
    (object, { target, fields }) =>
      rewritten(object, fields, (value, rule) => follow(value, [target, ...statedType(object, rule)])),
    referrer.object,
  );
}

/** Only a binding's `roleRef` is asked for its kind, and only if it also names its group. */
function statedType(object: JsonObject, { path }: FieldRule): TypePattern[] {
  if (path !== 'roleRef/name' || !has(object, 'roleRef', 'apiGroup')) return [];
  return [{ group: text(object, 'roleRef', 'apiGroup'), version: '', kind: text(object, 'roleRef', 'kind') }];
}

const isNear = (from: ResourceId, to: ResourceId) =>
  isClusterScoped(from) || isClusterScoped(to) || namespaceOf(from) === namespaceOf(to);

const hasAccountsIn = (binding: JsonObject, namespace: string) =>
  objects(binding, 'subjects').some((each) => each['kind'] === 'ServiceAccount' && each['namespace'] === namespace);

/** A reference stays in its namespace, unless it is a subject of a binding. */
const isReachable = (referrer: JsonObject, to: ResourceId) =>
  isNear(idOf(referrer), to) || (to.kind === 'ServiceAccount' && hasAccountsIn(referrer, to.namespace));

/** The reference means the objects that began in its namespace. If none of any kind did, it means those that are in it now. */
function namespaceTest(reference: JsonObject, { object }: BuiltResource, items: readonly BuiltResource[]) {
  if (reference['namespace'] === undefined) return () => true;
  const wasIn = (index: number) => (item: BuiltResource) => {
    const id = idsOf(item).at(index);
    return id !== undefined && namespaceOf(id) === text(reference, 'namespace');
  };
  const isVisible = (to: ResourceId) => isNear(idOf(object), to) || hasAccountsIn(object, to.namespace);
  return wasIn(items.some((item) => wasIn(0)(item) && isVisible(idOf(item.object))) ? 0 : -1);
}

/** Of several copies of one object, those that have got the same prefixes and suffixes as the referrer. */
function closestOf(referrer: BuiltResource, candidates: readonly BuiltResource[]): ResourceId[] {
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
  return left.map(({ object }) => idOf(object));
}

/** Several candidates are an error, unless the reference would be the same for all. */
function onlyOne(ids: readonly ResourceId[], referenceTo: (id: ResourceId) => string): ResourceId | undefined {
  if (new Set(ids.map(referenceTo)).size > 1)
    throw new KubectlError(`found multiple possible referrals: ${ids.map(idText).join(', ')}`);
  return ids[0];
}
