/** Settings, volumes, roles, releases, and objects of any other kind. */

import { shortName } from '../../../../lessons/run/moments/target.ts';
import type { Pod as ApiPod } from '../../../../sim/k8s/api/types.ts';
import type { Subject } from '../../subject/subject.ts';
import { type Detail, type Link, type Thing, unrevealed } from '../thing.ts';

/** @param target  any object that is no pod, workload or entrance; `release/NAMESPACE/NAME`; `file/PATH`. It need not exist */
export function objectThingOf(_subject: Subject, target: string): Thing {
  return { key: target, shape: 'other', kind: '', name: shortName(target), details: [], ...unrevealed };
}

/** @returns the targets of an object and of what it refers to, such as a claim and its volume */
export function chainOf(_subject: Subject, target: string): string[] {
  return [target];
}

/** @param target  a workload or a pod. @returns the targets of its settings and of its claims */
export function usesOf(_subject: Subject, _target: string): { readonly settings: string[]; readonly claims: string[] } {
  return { settings: [], claims: [] };
}

/** User, binding and role, for each entry `access` and for what the learner has made. */
export function accessOf(_subject: Subject): Thing[][] {
  return [];
}

/** The values, mounts and files that a pod's containers really have. @param pod  may have been deleted a moment ago */
export function usedDetailsOf(_subject: Subject, _pod: ApiPod): Detail[] {
  return [];
}

/** @returns the links of kind `use` between these things */
export function useLinksOf(_subject: Subject, _things: readonly Thing[]): Link[] {
  return [];
}
