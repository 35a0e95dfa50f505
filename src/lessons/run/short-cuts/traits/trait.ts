/** A trait is something that makes a cluster better or worse, whether or not it serves its visitors. All kinds are compared in one way. */
import { objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Container, DaemonSet, Deployment, PodSpec, StatefulSet } from '../../../../sim/k8s/api/types.ts';
import type { HarmKind } from '../../../format/task/rulings.ts';
import { WORKLOADS } from '../inventory.ts';
import type { Words } from './words-en.ts';

export interface Trait {
  readonly kind: HarmKind;
  /** Distinguishes this trait from the other traits of its kind. */
  readonly key: string;
  /** Keys of the risks that include this one. A cluster that had one of them does not get worse by it. */
  readonly widerKeys?: readonly string[];
  /** More is better. A cluster without this trait has 0, so a risk is negative. */
  readonly level: number;
  /** The lowest level that is no worse than this one. */
  readonly least: number;
  /** The sentence that explains the consequence of a lower level. */
  readonly says: (words: Words) => string;
}

/** Something that must stay. */
export function safeguard(kind: HarmKind, key: string, says: Trait['says'], level = 1, least = level): Trait {
  return { kind, key, says, level, least };
}

/** Something that must not be added. */
export function risk(kind: HarmKind, key: string, says: Trait['says']): Trait {
  return { kind, key, says, level: -1, least: -1 };
}

export const idOf = ({ kind, key }: Pick<Trait, 'kind' | 'key'>) => `${kind} ${key}`;

/** @returns the traits in which `now` is worse than `before` */
export function worseTraits(before: readonly Trait[], now: readonly Trait[]): Trait[] {
  const least = new Map(before.map((trait) => [idOf(trait), trait.least]));
  const levels = new Map(now.map((trait) => [idOf(trait), trait.level]));
  const isWorse = (trait: Trait) => (levels.get(idOf(trait)) ?? 0) < (least.get(idOf(trait)) ?? 0);
  const isCovered = ({ kind, widerKeys = [] }: Trait) => widerKeys.some((key) => least.has(idOf({ kind, key })));
  const risks = now.filter((trait) => trait.level < 0 && !isCovered(trait));
  return [...risks, ...before.filter(({ level }) => level > 0)].filter(isWorse);
}

export interface Workload {
  readonly object: Deployment | StatefulSet | DaemonSet;
  readonly namespace: string;
  /** `shop/api` */
  readonly key: string;
  /** `deployment/api` */
  readonly name: string;
  readonly pod: PodSpec;
}

/** @param formerKeys  of the workloads that have taken the place of others */
export function workloadsIn(state: KernelState, formerKeys?: ReadonlyMap<string, string>): Workload[] {
  const objects = WORKLOADS.flatMap((kind) => objectsOf(state, kind)) as Workload['object'][];
  return objects.map((object) => {
    const { namespace = '', name } = object.metadata;
    const pod = object.spec.template.spec;
    const key = formerKeys?.get(`${namespace}/${name}`) ?? `${namespace}/${name}`;
    return { object, namespace, key, name: `${object.kind.toLowerCase()}/${name}`, pod };
  });
}

export function containersOf({ initContainers = [], containers }: PodSpec): Container[] {
  return [...initContainers, ...containers];
}
