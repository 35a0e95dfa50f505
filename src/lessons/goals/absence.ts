/** Says that an object is missing, and what the learner may have created instead. */
import { partsOfTarget } from '../../sim/cluster/observe/objects.ts';
import { similarTo } from '../../sim/lib/schema/did-you-mean.ts';
import type { Lack } from '../format/task/predicate-result.ts';
import type { ClusterView } from './cluster-view.ts';
import { explainAbsence, relatedKinds } from './explanations/objects.ts';
import { explain, lack, type Sentence } from './lack.ts';
import { named, nameOfTarget } from './names.ts';

export function absence(cluster: ClusterView, target: string): Lack {
  const what = nameOfTarget(target, cluster);
  return explain(
    lack((words) => words.absent(what), nearMiss(cluster, target)),
    explainAbsence(cluster, target),
  );
}

/** An object of this name in another namespace or of a related kind, or one with a similar name. */
function nearMiss(cluster: ClusterView, target: string): Sentence | undefined {
  const { kind, namespace, name } = partsOfTarget(target);
  const what = nameOfTarget(target, cluster);
  const other = cluster.all(kind).find(({ metadata }) => metadata.name === name)?.metadata.namespace;
  if (other !== undefined) return (words) => words.elsewhere(what, other);
  const otherKind = relatedKinds(kind).find((each) => cluster.named(`${each}/${namespace}/${name}`));
  if (otherKind !== undefined) return (words) => words.instead(what, named(otherKind, name));
  const similar = similarTo(
    name,
    cluster.all(kind, namespace).map(({ metadata }) => metadata.name),
  );
  return similar === undefined ? undefined : (words) => words.instead(what, named(what.kind, similar));
}
