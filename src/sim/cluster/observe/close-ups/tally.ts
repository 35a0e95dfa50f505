/** Counts the pods that a workload wants and has, with the controllers' own code: in etcd, and in the caches of a controller manager. */

import { findKind, storageRange } from '../../../k8s/api/kinds.ts';
import type { Deployment, KubeObject, Node, Pod, ReplicaSet } from '../../../k8s/api/types.ts';
import { type Informer, keyOf } from '../../../k8s/client/informer.ts';
import type { ControllerManager } from '../../../k8s/controllers/manager/memory.ts';
import { byRevision, sameTemplate } from '../../../k8s/controllers/workloads/deployment-revision.ts';
import { controllerOf, isActive, isReady } from '../../../k8s/controllers/workloads/pods.ts';
import { WORKLOAD_RESOURCES, type WorkloadKind, wantedPods } from '../../../k8s/controllers/workloads/wanted-pods.ts';
import type { KernelState } from '../../../kernel/state.ts';
import { objects, text } from '../../../lib/fields.ts';
import { memoizeLast } from '../../../lib/memoize-last.ts';
import { createStoreReader, lastChangeOf } from '../changes.ts';
import { clusterStore, entriesBelow } from '../etcd.ts';
import { isTrue, objectsOf, partsOfTarget } from '../objects.ts';

export interface Tally {
  /** `deployment/default/web` */
  readonly id: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  /** Of the workload and its ReplicaSets. */
  readonly uids: readonly string[];
  /** The names of the controllers that it depends on. */
  readonly controllers: readonly string[];
  readonly wanted: number;
  /** Pods that have neither ended nor been deleted. */
  readonly active: readonly Pod[];
  readonly found: number;
  readonly ready: number;
  /** Set for a Job that has ended. */
  readonly end: 'Complete' | 'Failed' | undefined;
  /** The direct owners of its pods, newest first. */
  readonly sets: readonly TalliedSet[];
}

interface TalliedSet {
  readonly kind: string;
  /** Empty for a ReplicaSet that a Deployment lacks. */
  readonly name: string;
  readonly images: readonly string[];
  readonly isOld: boolean;
  readonly wanted: number;
  readonly found: number;
  readonly pods: readonly Pod[];
}

export function isWorkload(kind: string): kind is WorkloadKind {
  return Object.hasOwn(WORKLOAD_RESOURCES, kind);
}

/** `deploy/web` → `Deployment`; undefined if the target is no workload. */
export function workloadKindIn(target: string): WorkloadKind | undefined {
  const kind = findKind(partsOfTarget(target).kind)?.kind ?? '';
  return isWorkload(kind) ? kind : undefined;
}

/** Where the objects are read. */
interface Source {
  podsOf(owner: KubeObject): readonly Pod[];
  setsOf(owner: KubeObject): readonly ReplicaSet[];
  readonly nodes: readonly Node[];
}

interface Workload {
  readonly kind: WorkloadKind;
  readonly object: KubeObject;
}

const podReader = createStoreReader('pods', (object) => object as Pod);
const lastStored = memoizeLast<Tally | undefined>();
const lastCached = memoizeLast<Tally | undefined>();

/**
 * @param id  of the workload; without one, the last changed of those that lack ready pods or have too many, else of the user's own
 * @returns   `cached` is undefined if the manager has not seen the workload
 */
export function talliesOf(state: KernelState, manager: ControllerManager | undefined, id: string | undefined) {
  const stored = lastStored([state, lastChangeOf(state), id], () => findStored(state, id));
  const target = id ?? stored?.id ?? '';
  const kind = workloadKindIn(target);
  if (!kind || !manager) return { stored, cached: undefined };
  const { namespace, name } = partsOfTarget(target);
  const { pods, replicasets, nodes, [WORKLOAD_RESOURCES[kind]]: own } = manager.caches;
  const versions = [pods, replicasets, nodes, own].map(({ resourceVersion }) => resourceVersion);
  const cached = lastCached([target, manager, ...versions], () => {
    const seen = own.objects.get(`${namespace}/${name}`);
    const source: Source = {
      podsOf: (owner) => ownedIn(pods, owner),
      setsOf: (owner) => ownedIn(replicasets, owner),
      nodes: [...nodes.objects.values()],
    };
    return seen && tallyOf({ kind, object: seen }, source);
  });
  return { stored, cached };
}

function ownedIn<Owned extends KubeObject>({ indexes, objects: all }: Informer<Owned>, owner: KubeObject): Owned[] {
  return [...(indexes['byOwner']?.get(owner.metadata.uid ?? '') ?? [])].flatMap((key) => all.get(key) ?? []);
}

function byOwner<Owned extends KubeObject>(all: readonly Owned[]): (owner: KubeObject) => readonly Owned[] {
  const groups = new Map<string | undefined, Owned[]>();
  for (const object of all) {
    const uid = controllerOf(object)?.uid;
    const group = groups.get(uid) ?? [];
    group.push(object);
    groups.set(uid, group);
  }
  return ({ metadata }) => groups.get(metadata.uid) ?? [];
}

function findStored(state: KernelState, id: string | undefined) {
  const store = clusterStore(state);
  if (!store) return undefined;
  const source: Source = {
    podsOf: byOwner(podReader.read(store)),
    setsOf: byOwner(objectsOf(state, 'replicasets') as ReplicaSet[]),
    nodes: objectsOf(state, 'nodes') as Node[],
  };
  const tallied = Object.keys(WORKLOAD_RESOURCES)
    .filter(isWorkload)
    .flatMap((kind) => {
      const known = findKind(WORKLOAD_RESOURCES[kind]);
      const entries = known ? entriesBelow(store, storageRange(known)) : [];
      return entries.map(({ value, modRevision }) => ({ kind, object: value as KubeObject, modRevision }));
    })
    .filter((each) => (id === undefined ? controllerOf(each.object)?.kind !== 'Deployment' : idOf(each) === id))
    .sort((a, b) => b.modRevision - a.modRevision)
    .map((workload) => tallyOf(workload, source));
  return (
    tallied.find((tally) => tally.ready !== tally.wanted || tally.found !== tally.wanted) ??
    tallied.find((tally) => tally.namespace !== 'kube-system') ??
    tallied[0]
  );
}

function idOf({ kind, object }: Workload): string {
  return `${kind.toLowerCase()}/${keyOf(object)}`;
}

function tallyOf(workload: Workload, source: Source): Tally {
  const { kind, object } = workload;
  const { name, namespace = '' } = object.metadata;
  const end = kind === 'Job' ? (['Complete', 'Failed'] as const).find((type) => isTrue(object, type)) : undefined;
  const wanted = end ? 0 : wantedPods(kind, object, source.nodes);
  const owned = kind === 'Deployment' ? source.setsOf(object) : [];
  const sets =
    kind === 'Deployment' ? rolloutOf(object as Deployment, owned, source) : [setOf(kind, object, wanted, source)];
  const active = sets.flatMap(({ pods }) => pods).filter(isActive);
  return {
    id: idOf(workload),
    kind,
    namespace,
    name,
    uids: [object, ...owned].map(({ metadata }) => metadata.uid ?? ''),
    controllers: [kind, ...(kind === 'Deployment' ? ['ReplicaSet'] : [])].map(
      (each) => `${each.toLowerCase()}-controller`,
    ),
    wanted,
    active,
    found: active.length,
    ready: active.filter(isReady).length,
    end,
    sets,
  };
}

function setOf(kind: string, owner: KubeObject, wanted: number, source: Source): TalliedSet {
  const pods = source.podsOf(owner);
  const images = objects(owner, 'spec', 'template', 'spec', 'containers').map((container) => text(container, 'image'));
  return { kind, name: owner.metadata.name, images, isOld: false, wanted, found: pods.filter(isActive).length, pods };
}

/** The ReplicaSet with the Deployment's template, then the older ones that still have or want pods. */
function rolloutOf(deployment: Deployment, owned: readonly ReplicaSet[], source: Source): TalliedSet[] {
  const tallied = (set: ReplicaSet) => setOf('ReplicaSet', set, set.spec.replicas ?? 1, source);
  const newestFirst = owned.toSorted(byRevision).reverse();
  const current = newestFirst.find(({ spec }) => sameTemplate(spec.template, deployment.spec.template));
  const old = newestFirst.filter((set) => set !== current).map((set) => ({ ...tallied(set), isOld: true }));
  return [
    current ? tallied(current) : { ...setOf('ReplicaSet', deployment, 0, source), name: '' },
    ...old.filter(({ wanted, pods }) => wanted > 0 || pods.length > 0),
  ];
}
