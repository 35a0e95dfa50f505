/** Finds the objects of a task's start that are gone or changed since. It only reads, so it is cheap. */
import { objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { allKinds } from '../../../sim/k8s/api/kinds.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { integer } from '../../../sim/lib/fields.ts';
import { type Predicate, predicatesIn } from '../../format/task/goal.ts';
import type { Work } from '../../format/task/task.ts';
import { type ClusterView, viewOf } from '../../goals/cluster-view.ts';
import { unmetField, unmetPattern, unmetSet } from '../../goals/object-goals.ts';
import { isBare, targetOf } from '../short-cuts/inventory.ts';

export interface Damage {
  readonly object: KubeObject;
  readonly how: 'changed' | 'deleted' | 'replaced';
}

/** The cluster writes these by itself. */
const DERIVED = ['Event', 'Lease', 'Endpoints', 'IPAddress'];

/** The objects that no controller brings back. Those that take others with them come first. */
export function unownedObjects(world: World): KubeObject[] {
  const builtIn = allKinds.filter(({ kind }) => !DERIVED.includes(kind)).map(({ plural }) => plural);
  const custom = objectsOf(world.kernel.state, 'customresourcedefinitions').map(({ metadata }) => metadata.name);
  const kinds = new Set(['namespaces', 'deployments', 'persistentvolumeclaims', ...builtIn, ...custom]);
  return [...kinds].flatMap((kind) => viewOf(world).all(kind)).filter(isBare);
}

/** A change counts only if it stops a workload, or makes a condition of a goal false. */
export function damageIn(world: World, objects: readonly KubeObject[], { goals }: Work): Damage[] {
  const cluster = viewOf(world);
  const predicates = Object.values(goals).flatMap(predicatesIn);
  return objects.flatMap((object): Damage[] => {
    const now = successorIn(world, object);
    if (!now) return [{ object, how: 'deleted' }];
    if (now.metadata.uid !== object.metadata.uid) return [{ object, how: 'replaced' }];
    if (isUnchanged(object, now)) return [];
    if (isStopped(now) && !isStopped(object)) return [{ object, how: 'changed' }];
    const isHarmful = predicates.some((each) => isUnmet(cluster, each) && !isUnmet(viewWith(cluster, object), each));
    return isHarmful ? [{ object, how: 'changed' }] : [];
  });
}

/** @returns the object of the same name, unless it is being deleted */
export function successorIn(world: World, object: KubeObject): KubeObject | undefined {
  const found = viewOf(world).named(targetOf(object));
  return found?.metadata.deletionTimestamp === undefined ? found : undefined;
}

export function isUnchanged(a: KubeObject, b: KubeObject): boolean {
  const marksOf = ({ metadata }: KubeObject) => JSON.stringify([metadata.labels, metadata.annotations]);
  return haveSameContent(a, b) && marksOf(a) === marksOf(b);
}

/** The cluster binds a claim by itself, so the name of its volume does not count. */
export function haveSameContent(a: KubeObject, b: KubeObject): boolean {
  const contentOf = (object: KubeObject) =>
    JSON.stringify({ ...object, metadata: undefined, status: undefined }, (key, value) =>
      key === 'volumeName' ? undefined : value,
    );
  return contentOf(a) === contentOf(b);
}

function isStopped(object: KubeObject): boolean {
  return integer(object, 'spec', 'replicas') === 0;
}

function viewWith(cluster: ClusterView, earlier: KubeObject): ClusterView {
  const restored = (object: KubeObject) => (object.metadata.uid === earlier.metadata.uid ? earlier : object);
  return {
    all: (kind, namespace) => cluster.all(kind, namespace).map(restored),
    named(target) {
      const object = cluster.named(target);
      return object && restored(object);
    },
  };
}

function isUnmet(cluster: ClusterView, predicate: Predicate): boolean {
  if (predicate.kind === 'object') return unmetField(cluster, predicate) !== undefined;
  if (predicate.kind === 'like') return unmetPattern(cluster, { ...predicate, ready: false }) !== undefined;
  return predicate.kind === 'objects' && unmetSet(cluster, predicate) !== undefined;
}
