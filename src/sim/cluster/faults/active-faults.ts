/** The faults that are active now, computed from the log of inputs. */

import type { LoggedInput } from '../inputs.ts';
import { describeFault, type Fault, isLasting } from './faults.ts';

export interface ActiveFault {
  readonly fault: Fault;
  readonly atUs: number;
  /** What `fault heal` takes. It stays the same until the fault is healed. */
  readonly number: number;
}

/** A fault has no number if a lesson, the library or a release up to 1.4.0 has injected it. */
export type RecordedFault = Omit<ActiveFault, 'number'> & { readonly number?: number | undefined };

/**
 * Persistent faults that were injected and not healed, oldest first.
 * @param before  faults that were active before the log began
 */
export function activeFaults(
  inputs: readonly LoggedInput[],
  before: readonly RecordedFault[] = [],
): readonly ActiveFault[] {
  const broken = new Map<string, ActiveFault>();
  for (const recorded of before) add(broken, recorded);
  for (const { input, at, refused } of inputs) {
    if (input.type !== 'fault' || refused === true || !isLasting(input.fault)) continue;
    if (input.heal) broken.delete(describeFault(input.fault));
    else add(broken, { fault: input.fault, atUs: at, number: input.number });
  }
  return [...broken.values()];
}

/** The number that a fault has, or else gets: the one after the highest in use, as with the jobs of a shell. */
export function numberOf(fault: Fault, active: readonly ActiveFault[]): number {
  const known = active.find((each) => describeFault(each.fault) === describeFault(fault));
  return known?.number ?? numberAfter(active);
}

function numberAfter(active: readonly ActiveFault[]): number {
  return active.reduce((highest, { number }) => Math.max(highest, number), 0) + 1;
}

function add(broken: Map<string, ActiveFault>, { fault, atUs, number: given }: RecordedFault): void {
  const [name, active] = [describeFault(fault), [...broken.values()]];
  const number = given ?? numberOf(fault, active);
  broken.set(name, { fault, atUs: broken.get(name)?.atUs ?? atUs, number });
  // A learner's numbers do not count the faults that a lesson hides, so a hidden one makes way.
  const hidden = active.find((each) => each.number === number && describeFault(each.fault) !== name);
  if (hidden !== undefined) broken.set(describeFault(hidden.fault), { ...hidden, number: numberAfter(active) });
}
