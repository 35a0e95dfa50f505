/** The input of the statechart's decision about a command, and the possible outcomes. */

import type { CommandId } from '../../../words/command-id.ts';
import { literal } from '../../../words/markdown.ts';
import { isAtPrompt, type OnScreen } from '../../core/common-state.ts';
import type { Text } from '../text/text.ts';
import type { EffectEvent, TutorEvent } from './events.ts';
import type { TutorState } from './state.ts';

export interface Situation extends OnScreen {
  readonly state: TutorState;
  readonly text: Text;
  /** The word, or the key as the keymap names it. */
  readonly how: string;
  /** The command was given again after a question for confirmation. */
  readonly isConfirmed: boolean;
}

/** An event that the machine raises for itself, or an effect that it emits for `Tutor`. */
export type Outcome = EffectEvent | TutorEvent;

export type Decision = (situation: Situation) => Outcome[];

export const effect = (name: CommandId, argument = ''): EffectEvent => ({
  type: 'effect',
  effect: name,
  how: '',
  argument,
});

/** @returns a note above the prompt if there is one, else a message in the last row. Backticks mark what can be typed */
export function say(where: OnScreen, message: string, teller: CommandId = 'tell'): Outcome {
  if (!isAtPrompt(where) || !where.policy.hasNotes) return { type: 'message.shown', message };
  const parts = message.split('`').map((part, at) => (at % 2 === 0 ? literal(part) : part));
  return effect(teller, parts.join('`'));
}
