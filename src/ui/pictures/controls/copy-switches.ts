/** The switches of a program of the control plane. */

import type { KernelState } from '../../../sim/cluster/world.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { Switch } from './control.ts';
import { switchOf } from './switches.ts';

/** A picture has room for three switches. */
const machines = ['cp-1', 'cp-2', 'cp-3'];

/** @returns one switch for each copy, because another copy takes over from one that is stopped */
export function copySwitchesOf(state: KernelState, program: string, language: Language): Switch[] {
  return machines.flatMap((machine) => switchOf(state, `${machine}/${program}`, language));
}
