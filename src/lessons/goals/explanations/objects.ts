/** Explains that an object is missing or is one too many, by what the cluster has instead. */
import { partsOfTarget } from '../../../sim/cluster/observe/objects.ts';
import { findKind } from '../../../sim/k8s/api/kinds.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { record, text } from '../../../sim/lib/fields.ts';
import { similarTo } from '../../../sim/lib/schema/did-you-mean.ts';
import type { PredicateOf } from '../../format/task/goal.ts';
import type { ClusterView } from '../cluster-view.ts';
import { excerpt, type Sentence } from '../lack.ts';
import { type Named, named, nameOf, titleOf, typeIn } from '../names.ts';
import { isLike, mismatchOf } from '../object-pattern.ts';
import { described, explainMismatch } from './mismatch.ts';

/** Kinds that beginners create in place of each other. */
const RELATED_KINDS = [
  ['pod', 'deployment', 'statefulset', 'daemonset', 'job', 'cronjob'],
  ['configmap', 'secret'],
  ['role', 'clusterrole'],
  ['rolebinding', 'clusterrolebinding'],
  ['persistentvolume', 'persistentvolumeclaim'],
];
/** Every namespace has these objects. */
const GIVEN_NAMES = ['default', 'kube-root-ca.crt'];
const MOST_LISTED = 4;

export function relatedKinds(kind: string): readonly string[] {
  return RELATED_KINDS.find((kinds) => kinds.includes(findKind(kind)?.singular ?? '')) ?? [];
}

export function explainAbsence(cluster: ClusterView, target: string): Sentence {
  const { kind, namespace, name } = partsOfTarget(target);
  const type = typeIn(cluster, kind);
  if (type === undefined) return (words) => words.noType(kind);
  const wanted = named(type.kind, name, type.namespaced ? namespace : undefined);
  const isNamesake = ({ metadata }: KubeObject) => metadata.name === name;
  const all = cluster.all(kind);
  const other = all.find(isNamesake)?.metadata.namespace;
  if (other !== undefined) return (words) => words.elsewhere(wanted, other);
  const local = all.filter(({ metadata }) => (metadata.namespace ?? namespace) === namespace);
  const near =
    relatedKinds(kind)
      .flatMap((each) => cluster.all(each))
      .find(isNamesake) ?? similarlyNamed(name, [...local, ...all]);
  if (near) return (words) => words.instead(wanted, besides(wanted, near));
  const names = local
    .map(({ metadata }) => metadata.name)
    .filter((each) => !GIVEN_NAMES.includes(each) && !each.startsWith('system'));
  if (names.length === 0 || names.length > MOST_LISTED) return (words) => words.absent(wanted);
  return (words) => words.onlyOthers(wanted, excerpt(names.join(', '), 60));
}

/** Says the namespace only if it is another one. */
function besides(wanted: Named, other: KubeObject): Named {
  return other.metadata.namespace === wanted.namespace ? nameOf(other) : titleOf(other);
}

function similarlyNamed(name: string, objects: readonly KubeObject[]): KubeObject | undefined {
  // node-2 is another node, not a misspelled node-1.
  const stem = (each: string) => each.replace(/\d+$/, '');
  const similar = similarTo(
    name,
    objects.map(({ metadata }) => metadata.name).filter((each) => !/\d$/.test(name) || stem(each) !== stem(name)),
  );
  return objects.find(({ metadata }) => metadata.name === similar);
}

/** @param selected  the objects in the predicate's namespace that have its labels */
export function explainSet(
  cluster: ClusterView,
  { type, namespace, where, names, count = 0 }: PredicateOf<'objects'>,
  selected: readonly KubeObject[],
): Sentence | undefined {
  const matching = selected.filter((object) => isLike(object, where, cluster));
  const extra = matching.find(({ metadata }, index) => (names ? !names.includes(metadata.name) : index >= count));
  if (extra) {
    const node = text(where, 'spec', 'nodeName');
    if (node !== '') return (words) => words.stillOn(titleOf(extra), node);
    const { metadata: _metadata, ...content } = record(where);
    // The pattern may list choices that the object does not have, so the sentence shows the object's own fields.
    const own = Object.fromEntries(Object.keys(content).map((field) => [field, extra[field]]));
    return (words) => words.unasked(titleOf(extra), described(words, own));
  }
  const missing = names?.find((name) => !matching.some(({ metadata }) => metadata.name === name));
  const near = selected.find(
    (object) => !matching.includes(object) && (missing ?? object.metadata.name) === object.metadata.name,
  );
  const mismatch = near && mismatchOf(near, where, cluster);
  if (near && mismatch) {
    return explainMismatch(nameOf(near), mismatch);
  }
  const wanted = named(type, missing ?? '', namespace);
  if (missing !== undefined) return (words) => words.absent(wanted);
  if (cluster.all(type, namespace).length > 0) return undefined;
  const other = [type, ...relatedKinds(type)]
    .flatMap((kind) => cluster.all(kind))
    .find((object) => isLike(object, where, cluster));
  return (words) => (other ? words.instead(wanted, besides(wanted, other)) : words.absent(wanted));
}
