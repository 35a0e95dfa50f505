/** Finds the drawn place that stands for the target of a cause or a repair. */
import { isOfDns, isPartOf, programOf, shortName, spelledOut } from '../../../../lessons/run/moments/target.ts';
import { isTrouble, type MachinesScene, type Place, placesOf, type Scene } from '../scene.ts';

export interface FoundPlace {
  readonly key: string;
  /** The place is the thing itself, so a note need not name the thing. */
  readonly isExact: boolean;
}

/** @param target  spelled out, see `lessons/run/moments/target.ts`. @returns undefined if nothing in the scene stands for it */
export function placeFor(scene: Scene, target: string): FoundPlace | undefined {
  const places = placesOf(scene);
  const program = programOf(target)?.program;
  const namesOf = ({ key, id }: Place) => [key, id ?? key].map(spelledOut);
  const isComponent = (place: Place) => scene.kind === 'machines' && place === componentOf(scene, program ?? target);
  const exact = places.find((place) => namesOf(place).includes(target) || isComponent(place));
  if (exact) return { key: exact.key, isExact: true };
  // A mark on the controllers would blame them for a wrong workload.
  if (scene.kind === 'machines' && /^(deployment|replicaset|statefulset|daemonset|(cron)?job)\//.test(target))
    return undefined;
  const targetsOf = (place: Place) => [...namesOf(place), ...(place.standsFor ?? []).map(spelledOut)];
  // Several boxes may contain the target: every node has a `kubelet`. The one in trouble is then preferred.
  const standing = places.filter((place) => targetsOf(place).includes(target));
  const near =
    (program === target ? standing.find(isTrouble) : undefined) ??
    standing[0] ??
    places.find((place) => targetsOf(place).some((whole) => isPartOf(target, whole))) ??
    places.find((place) => isOfDns(target) && targetsOf(place).some(isOfDns)) ??
    places.findLast((place) => targetsOf(place).some((other) => isNamesake(target, other))) ??
    (scene.kind === 'machines' ? machineFor(scene, target) : undefined);
  return near && { key: near.key, isExact: false };
}

function componentOf(scene: MachinesScene, program: string): Place | undefined {
  return new Map<string, Place>([
    ['kubectl', scene.you],
    ['kube-apiserver', scene.apiServer],
    ['etcd', scene.etcd],
    ['kube-controller-manager', scene.controllers],
    ['kube-scheduler', scene.scheduler],
  ]).get(program);
}

/** The objects of one application usually share its name, and its pods begin with it. */
function isNamesake(target: string, other: string): boolean {
  const [[kind, namespace, name], [, otherNamespace, otherName]] = [target.split('/'), other.split('/')];
  if (name === undefined || namespace !== otherNamespace) return false;
  return name === otherName || (kind === 'pod' && name.startsWith(`${otherName}-`));
}

/** The box in which a wrong object of this kind holds pods up. */
function machineFor(scene: MachinesScene, target: string): Place | undefined {
  const { host, program } = programOf(target) ?? {};
  if (program !== undefined || target.startsWith('node/')) {
    const machine = host ?? shortName(target);
    return scene.nodes.find(({ name }) => name === machine);
  }
  if (/^(resourcequota|limitrange)\//.test(target)) return scene.controllers;
  if (target.startsWith('priorityclass/')) return scene.scheduler;
  return /^(\w*webhookconfiguration|\w*admissionpolicy\w*|(cluster)?role(binding)?)\//.test(target)
    ? scene.apiServer
    : undefined;
}
