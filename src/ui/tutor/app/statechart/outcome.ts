/** The input of the statechart's decision about a command, and the possible outcomes. */

import type { EffectEvent, GivenCommand } from '../../core/outcomes.ts';
import type { Text } from '../text/text.ts';
import type { TutorEvent } from './events.ts';
import type { TutorState } from './state.ts';

export interface Situation extends GivenCommand {
  readonly state: TutorState;
  readonly text: Text;
}

/** An event that the machine raises for itself, or an effect that it emits for `Tutor`. */
export type Outcome = EffectEvent | TutorEvent;

export type Decision = (situation: Situation) => Outcome[];
