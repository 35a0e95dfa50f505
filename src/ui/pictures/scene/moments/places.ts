/** Finds the drawn thing that stands for the target of a cause or a repair. */
import { isOfDns, isPartOf, programOf, spelledOut } from '../../../../lessons/run/moments/target.ts';
import { objectNamed, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { matchesSelector, selectorOf } from '../../../../sim/k8s/api/selector.ts';
import { referencesOf } from '../../facts/objects/references.ts';
import { isTrouble, type Thing } from '../../facts/thing.ts';
import { all, named } from '../../subject/objects.ts';
import { podsOfEntry, templateOf, workloadKindOf, workloadNamed } from '../../subject/workloads.ts';
import { type ByNodeScene, thingsOf } from '../cluster-scene.ts';
import { isOfCluster, type Scene } from '../scene.ts';

export interface FoundPlace {
  readonly key: string;
  /** The place is the thing itself, so a note need not name the thing. */
  readonly isExact: boolean;
}

/** @param target  spelled out, see `lessons/run/moments/target.ts`. @returns undefined if nothing in the scene stands for it */
export function placeFor(scene: Scene, target: string, world: World): FoundPlace | undefined {
  if (!isOfCluster(scene)) return undefined;
  const things = thingsOf(scene);
  const program = programOf(target)?.program;
  // A note about one copy stands at its component, which has room for it.
  const exact = things.find(({ key }) => key === program) ?? things.find(({ key }) => spelledOut(key) === target);
  if (exact) return { key: exact.key, isExact: true };
  // A mark on its Service or on the controllers would blame them for a wrong workload.
  if (scene.kind === 'byNode' && workloadKindOf(target)) return undefined;
  // Every node has a `kubelet`. The one in trouble is preferred.
  const copies = things.filter(({ key }) => programOf(key)?.program === target);
  const near =
    copies.find(isTrouble) ??
    copies[0] ??
    things.find(({ key }) => isPartOf(target, spelledOut(key))) ??
    things.find(({ key }) => isOfDns(target) && (isOfDns(key) || key.startsWith('dns/'))) ??
    things.find((thing) => isAffected(world, thing, target)) ??
    (scene.kind === 'byNode' ? machineFor(scene, target) : undefined) ??
    things.findLast((thing) => thing.shape !== 'visitor' && isNamesake(target, thing.key));
  return near && { key: near.key, isExact: false };
}

/** Whether a thing refers to the target or owns it, or the target applies to its pods. */
function isAffected(world: World, { key, shape }: Thing, target: string): boolean {
  const { state } = world.kernel;
  const workload = workloadNamed(world, key);
  const object = workload ?? objectNamed(state, key);
  if (!object || shape === 'visitor') return false;
  const { namespace } = object.metadata;
  const pod = workload ? templateOf(workload) : object.kind === 'Pod' ? object : undefined;
  if (referencesOf(pod ? 'Pod' : object.kind, pod ?? object, namespace).includes(target)) return true;
  const { kind, name, namespace: home } = partsOfTarget(target);
  if (!pod || home !== namespace) return false;
  const picks = (selector: Parameters<typeof selectorOf>[0]) =>
    matchesSelector(selectorOf(selector), pod.metadata?.labels);
  switch (kind) {
    case 'pod':
      return podsOfEntry(world, key).some(({ metadata }) => metadata.name === name);
    case 'replicaset':
      return named(all(world, 'ReplicaSet', object.metadata.uid ?? '-'), name) !== undefined;
    case 'networkpolicy':
      return all(world, 'NetworkPolicy', home).some(
        ({ metadata, spec }) => metadata.name === name && picks(spec.podSelector ?? {}),
      );
    case 'poddisruptionbudget':
      return all(world, 'PodDisruptionBudget', home).some(
        ({ metadata, spec }) => metadata.name === name && picks(spec?.selector),
      );
    case 'horizontalpodautoscaler':
      return referencesOf('HorizontalPodAutoscaler', objectNamed(state, target), home).includes(key);
    default:
      return shape === 'owner' && (kind === 'resourcequota' || kind === 'limitrange');
  }
}

/** The objects of one application usually share its name, and its pods begin with it. */
function isNamesake(target: string, other: string): boolean {
  const [[kind, namespace, name], [, otherNamespace, otherName]] = [target.split('/'), other.split('/')];
  if (name === undefined || namespace !== otherNamespace) return false;
  return name === otherName || (kind === 'pod' && name.startsWith(`${otherName}-`));
}

/** The component at which a wrong object of this kind holds pods up. */
function machineFor({ plane }: ByNodeScene, target: string): Thing | undefined {
  if (target === 'node/default/laptop') return plane.you;
  if (/^(resourcequota|limitrange)\//.test(target)) return plane.controllers;
  if (target.startsWith('priorityclass/')) return plane.scheduler;
  const isOfApi = /^(\w*webhookconfiguration|\w*admissionpolicy\w*|(cluster)?role(binding)?)\//.test(target);
  return isOfApi ? plane.apiServer : undefined;
}
