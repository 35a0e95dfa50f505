/** The input of every picture: a world, and what to show of it. */

import type { CloseUpPart } from '../../../lessons/format/lesson/pictures.ts';
import type { Entry } from '../../../lessons/run/picture-entry.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { entriesOf } from './entries.ts';
import type { Focus } from './focus.ts';
import type { LastCommand, Look } from './last-command.ts';

export interface Subject {
  /** The cluster on screen, which may be a past one. */
  readonly world: World;
  readonly language: Language;
  /** Undefined outside a lesson. */
  readonly focus: Focus | undefined;
  /** The entries of `picture` that may be shown now. If there are none, the subject is what the user has made. */
  readonly entries: readonly Entry[];
  /** The last one at the moment of `world`. */
  readonly lastCommand?: LastCommand | undefined;
  /** The lines since the cause became secret, oldest first. */
  readonly looks?: readonly Look[] | undefined;
}

export function subjectOf(world: World, focus: Focus | undefined, language: Language): Subject {
  return { world, language, focus, entries: focus ? entriesOf(focus) : [] };
}

/** A new step ends the light of the last command. A look into the past may be at a time before that step. */
export function commandOfStep({ focus, lastCommand: last, world }: Subject): LastCommand | undefined {
  const beganAtUs = focus?.stepBeganAtUs ?? 0;
  return last && (last.atUs >= beganAtUs || world.now < beganAtUs) ? last : undefined;
}

/** The parts that a close-up leaves out for now, also of its controls and of the steps of a replay. */
export function laterPartsOf({ focus }: Subject): readonly CloseUpPart[] {
  return focus?.laterParts ?? [];
}
