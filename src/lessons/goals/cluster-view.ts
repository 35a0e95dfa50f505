/** The objects that a goal may read, in a simulated cluster or a real one. */
import { customObjects, objectNamed, objectsOf, partsOfTarget } from '../../sim/cluster/observe/objects.ts';
import { type Surroundings, surroundingsOf } from '../../sim/cluster/observe/unready/surroundings.ts';
import type { World } from '../../sim/cluster/world.ts';
import { findKind } from '../../sim/k8s/api/kinds.ts';
import { matchesSelector, parseSelector } from '../../sim/k8s/api/selector.ts';
import type { KubeObject, Pod } from '../../sim/k8s/api/types.ts';
import { at, record } from '../../sim/lib/fields.ts';
import type { JsonObject } from '../../sim/lib/is-record.ts';

export interface ClusterView extends Surroundings {
  /** @param target  `deployment/web`, `pod/shop/client` */
  named(target: string): KubeObject | undefined;
  /** @param namespace  without it, or if it is empty, all */
  all(kind: string, namespace?: string): readonly KubeObject[];
}

export function viewOf(world: World): ClusterView {
  const { state } = world.kernel;
  return {
    ...surroundingsOf(state),
    named: (target) => objectNamed(state, target),
    all: (kind, namespace) => (findKind(kind) ? objectsOf : customObjects)(state, kind, namespace || undefined),
  };
}

/** A cluster of which only these objects are known. */
export function viewOfObjects(known: readonly KubeObject[]): ClusterView {
  const all = (kind: string, namespace?: string) =>
    known.filter((object) => isOfKind(object, kind) && (!namespace || isIn(object, namespace)));
  return { all, named: (target) => known.find((object) => isTarget(object, target)) };
}

/** An object without a namespace is in any. */
export function isTarget(object: KubeObject, target: string): boolean {
  const { kind, namespace, name } = partsOfTarget(target);
  return isOfKind(object, kind) && object.metadata.name === name && isIn(object, namespace);
}

function isOfKind(object: KubeObject, kind: string): boolean {
  return (findKind(kind)?.kind ?? kind).toLowerCase() === object.kind?.toLowerCase();
}

function isIn({ metadata }: KubeObject, namespace: string): boolean {
  return (metadata.namespace || namespace) === namespace;
}

/** Leaves out the pods that are being deleted. */
export function podsIn(cluster: ClusterView, namespace?: string): Pod[] {
  return cluster
    .all('pods', namespace)
    .filter((pod): pod is Pod => pod.kind === 'Pod' && pod.metadata.deletionTimestamp === undefined);
}

/** @param selector  such as `app=web`; one that cannot be read selects nothing */
export function selectedPods(cluster: ClusterView, namespace: string | undefined, selector: string): Pod[] {
  return withLabels(podsIn(cluster, namespace), selector);
}

export function withLabels<T extends KubeObject>(objects: readonly T[], selector: string): T[] {
  const parsed = parseSelector(selector);
  return objects.filter(({ metadata }) => parsed.ok && matchesSelector(parsed.selector, metadata.labels));
}

export function podsOfService(cluster: ClusterView, service: KubeObject): Pod[] {
  return podsIn(cluster, service.metadata.namespace).filter((pod) => selects(service, pod));
}

/** @param pod  may also be a template */
export function selects(service: KubeObject, pod: JsonObject | Pod): boolean {
  const selector = Object.entries(record(service, 'spec', 'selector'));
  return selector.length > 0 && selector.every(([key, value]) => at(pod, 'metadata', 'labels', key) === value);
}

/** True if the object is the target, or the target controls it, as a Deployment controls pods through a ReplicaSet. */
export function belongsTo(cluster: ClusterView, object: KubeObject, target: string): boolean {
  return isTarget(object, target) || ownersOf(cluster, object).some((owner) => isTarget(owner, target));
}

/** Its owners and theirs, such as the ReplicaSet and the Deployment of a pod. */
export function ownersOf(cluster: ClusterView, object: KubeObject | undefined): KubeObject[] {
  const directOwnersOf = ({ metadata: { namespace, ownerReferences = [] } }: KubeObject) =>
    ownerReferences.flatMap(({ kind, name }) => cluster.named(`${kind}/${namespace}/${name}`) ?? []);
  const owners = object ? directOwnersOf(object) : [];
  return [...owners, ...owners.flatMap(directOwnersOf)];
}

/** @param workload  `deployment/shop/api` */
export function podsOwnedBy(cluster: ClusterView, workload: string): Pod[] {
  return podsIn(cluster, partsOfTarget(workload).namespace).filter((pod) => belongsTo(cluster, pod, workload));
}

/** `deployment/web` */
export function kindAndName({ kind, metadata }: KubeObject): string {
  return `${kind.toLowerCase()}/${metadata.name}`;
}

/** `deployment/shop/web` → `deployment/web` */
export function shortTarget(target: string): string {
  const { kind, name } = partsOfTarget(target);
  return `${kind}/${name}`;
}

export function isCordoned(node: KubeObject): boolean {
  return at(node, 'spec', 'unschedulable') === true;
}
