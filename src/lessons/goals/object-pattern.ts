/** Compares an object with a part of a manifest, so that a goal accepts every way to write the same thing. */

import { isTrue } from '../../sim/cluster/observe/objects.ts';
import type { KubeObject } from '../../sim/k8s/api/types.ts';
import { integer } from '../../sim/lib/fields.ts';
import { isRecord, type JsonObject } from '../../sim/lib/is-record.ts';
import { OPERATORS } from '../format/task/goal.ts';
import type { ClusterView } from './cluster-view.ts';
import { fieldOf, hasText, isAbsent, isAtLeast, isSameScalar, otherForms, type Place } from './spellings.ts';

/** The first place where an object differs from a pattern. */
export interface Mismatch {
  readonly place: Place;
  readonly seen: unknown;
  /** The part of the pattern for this place. */
  readonly wanted: unknown;
  /** In a list: `wanted` is an item that it lacks, or `seen` is one too many. */
  readonly item?: 'missing' | 'extra';
  /** Where the object differs from the other forms that the pattern accepts. */
  readonly alternatives?: readonly Mismatch[];
}

/**
 * A map matches if the fields of the pattern do. A list matches if each item of the pattern matches some item, in any order. `null` stands for
 * absent or empty. `$any: [A, B]` is either pattern, `$not: A` its opposite, `$only: [A, B]` a list without other items, `$has: TEXT` a part of
 * the value's text, `$atLeast: 4` that number or quantity, or a larger one.
 */
export function isLike(object: unknown, pattern: unknown, cluster?: ClusterView): boolean {
  return mismatchOf(object, pattern, cluster) === undefined;
}

export function mismatchOf(object: unknown, pattern: unknown, cluster?: ClusterView): Mismatch | undefined {
  return compare(object, pattern, { path: [], holders: [], cluster });
}

export function compare(seen: unknown, wanted: unknown, place: Place): Mismatch | undefined {
  const unless = (isSame: boolean) => (isSame ? undefined : { place, seen, wanted });
  if (wanted === null) return unless(isAbsent(seen, place));
  if (Array.isArray(wanted))
    return Array.isArray(seen) ? firstOf(wanted, (item) => compareItems(seen, item, place)) : unless(false);
  if (!isRecord(wanted)) return unless(isSameScalar(seen, String(wanted), place));
  if (Object.keys(wanted).length === 0) return unless(isRecord(seen));
  const mismatch = compareFields(seen, wanted, place);
  return mismatch && otherForms(seen, wanted).every((form) => compareFields(form, wanted, place))
    ? mismatch
    : undefined;
}

function compareFields(seen: unknown, pattern: JsonObject, place: Place): Mismatch | undefined {
  return firstOf(Object.entries(pattern), ([name, wanted]) => {
    if (OPERATORS.includes(name)) return applyOperator(seen, name, wanted, place);
    const [value, inner] = fieldOf(seen, name, place);
    return compare(value, wanted, inner);
  });
}

/** If no item matches, describes the item that was probably meant: the only item, or the item with most of the wanted fields. */
function compareItems(items: readonly unknown[], wanted: unknown, place: Place): Mismatch | undefined {
  if (items.some((item) => !compare(item, wanted, place))) return undefined;
  const fields = isRecord(wanted) ? Object.entries(wanted).filter(([name]) => !OPERATORS.includes(name)) : [];
  const score = (item: unknown) => fields.filter(([name, value]) => !compare(item, { [name]: value }, place)).length;
  const [closest] = [...items].sort((a, b) => score(b) - score(a));
  const isMeant = fields.length > 0 && (items.length === 1 || score(closest) > 0);
  return (isMeant ? compare(closest, wanted, place) : undefined) ?? { place, seen: items, wanted, item: 'missing' };
}

function applyOperator(seen: unknown, operator: string, operand: unknown, place: Place): Mismatch | undefined {
  const whole = { place, seen, wanted: { [operator]: operand } };
  if (operator === '$not') return compare(seen, operand, place) ? undefined : whole;
  if (operator === '$has') return hasText(seen ?? '', String(operand), place) ? undefined : whole;
  if (operator === '$atLeast') return isAtLeast(String(seen), String(operand)) ? undefined : whole;
  const choices = [operand].flat();
  const matchesOne = (item: unknown) => choices.some((wanted) => !compare(item, wanted, place));
  if (operator === '$any') {
    if (matchesOne(seen)) return undefined;
    if (!isRecord(choices[0])) return whole;
    const [first = whole, ...alternatives] = choices.flatMap((choice) => compare(seen, choice, place) ?? []);
    return { ...first, alternatives };
  }
  if (!Array.isArray(seen)) return whole;
  return (
    compare(seen, operand, place) ??
    firstOf(seen, (item): Mismatch | undefined =>
      matchesOne(item) ? undefined : { ...whole, seen: item, item: 'extra' },
    )
  );
}

function firstOf<T>(items: readonly T[], find: (item: T) => Mismatch | undefined): Mismatch | undefined {
  for (const item of items) {
    const mismatch = find(item);
    if (mismatch) return mismatch;
  }
  return undefined;
}

/** True for a workload whose pods are all up to date and Ready, and for another object with the condition Ready. */
export function isRolledOut(object: KubeObject): boolean {
  const status = (field: string) => integer(object, 'status', field);
  const isDaemonSet = object.kind === 'DaemonSet';
  if (!isDaemonSet && object.kind !== 'Deployment' && object.kind !== 'StatefulSet') return isTrue(object, 'Ready');
  const wanted = isDaemonSet ? status('desiredNumberScheduled') : integer(object, 'spec', 'replicas');
  const counts = isDaemonSet
    ? ['updatedNumberScheduled', 'numberReady']
    : ['replicas', 'updatedReplicas', 'readyReplicas'];
  const isCurrent = status('observedGeneration') === object.metadata.generation;
  return isCurrent && wanted > 0 && counts.every((field) => status(field) === wanted);
}
