/** Chooses what a scene draws, in either arrangement. */

import { isOfMachines } from '../subject/entries.ts';
import { targetOf } from '../subject/objects.ts';
import type { Subject } from '../subject/subject.ts';
import { isOfSystem, workloadsIn } from '../subject/workloads.ts';
import type { Arranged, Arrangement } from './cluster-scene.ts';

/** @returns the targets of the objects that the entries name and that the user has touched, the most important first */
export function chosenOf({ world }: Subject): string[] {
  return workloadsIn(world)
    .filter(({ metadata }) => !isOfSystem(metadata.namespace))
    .map(targetOf);
}

export function chosenDetailsOf(_subject: Subject): Pick<Arranged, 'askedDetails' | 'furtherDetails'> {
  return { askedDetails: [], furtherDetails: [] };
}

/** The arrangement until the user asks for the other one. */
export function arrangementOf({ entries, focus }: Subject): Arrangement {
  // An incident has visitors on the laptop. It always opens by owner, so that the choice tells nothing.
  return !focus || (isOfMachines(entries) && focus.lesson.requests !== 'laptop') ? 'byNode' : 'byOwner';
}
