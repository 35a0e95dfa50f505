/** How the pods and Services that a learner names relate to workloads. */
import { type ClusterView, ownersOf } from '../../../../../lessons/goals/cluster-view.ts';
import type { KubeObject } from '../../../../../sim/k8s/api/types.ts';
import { at, nameOf, record } from '../../../../../sim/lib/fields.ts';

/** The API server appends this many random characters to a `generateName`. */
const SUFFIX_LENGTH = 5;

/** The pods of a StatefulSet have a `generateName`, but fixed names. */
export function hasGeneratedName({ metadata: { generateName, ownerReferences } }: KubeObject): boolean {
  return generateName !== undefined && ownerReferences?.[0]?.kind !== 'StatefulSet';
}

/** Of a pod that is gone, only the name is left. @returns whether a controller in the namespace gives its pods such names */
export function wasGenerated(cluster: ClusterView, namespace: string | undefined, pod: string): boolean {
  return ['replicasets', 'daemonsets', 'jobs']
    .flatMap((kind) => cluster.all(kind, namespace))
    .some((controller) => pod.slice(0, -SUFFIX_LENGTH) === `${nameOf(controller)}-`);
}

/** The Deployment that owns a pod, or the only one whose pods a Service selects. */
export function deploymentBehind(cluster: ClusterView, object: KubeObject): KubeObject | undefined {
  if (object.kind === 'Pod') return ownersOf(cluster, object).find(({ kind }) => kind === 'Deployment');
  const selector = Object.entries(record(object, 'spec', 'selector'));
  const selected = cluster
    .all('deployments', object.metadata.namespace)
    .filter((each) =>
      selector.every(([key, value]) => at(each, 'spec', 'template', 'metadata', 'labels', key) === value),
    );
  return selector.length > 0 && selected.length === 1 ? selected[0] : undefined;
}
