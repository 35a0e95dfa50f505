/** What any decision about a command may lead to: an effect, a reply or a question. */

import type { CommandId } from '../../words/command-id.ts';
import { literal } from '../../words/markdown.ts';
import type { CommonEvent } from './common-events.ts';
import { isAtPrompt, type OnScreen } from './common-state.ts';

export interface GivenCommand extends OnScreen {
  /** The word, or the key as the keymap names it. */
  readonly how: string;
  /** The command was given again after a question for confirmation. */
  readonly isConfirmed: boolean;
}

/** Asks `Tutor` to carry out a command of a feature, or of the view. */
export interface EffectEvent {
  readonly type: 'effect';
  readonly effect: CommandId;
  readonly how: string;
  readonly argument: string;
}

export type CommonOutcome = CommonEvent | EffectEvent;

export const effect = (name: CommandId, argument = ''): EffectEvent => ({
  type: 'effect',
  effect: name,
  how: '',
  argument,
});

/** @returns a note above the prompt if there is one, else a message in the last row. Backticks mark what can be typed */
export function say(where: OnScreen, message: string, teller: CommandId = 'tell'): CommonOutcome {
  if (!isAtPrompt(where) || !where.policy.hasNotes) return { type: 'message.shown', message };
  const parts = message.split('`').map((part, at) => (at % 2 === 0 ? literal(part) : part));
  return effect(teller, parts.join('`'));
}

/** Asks to give the same command again before something is lost. */
export function ask(command: CommandId, question: string, where: OnScreen): CommonOutcome[] {
  return [{ type: 'confirmation.asked', command }, say(where, question)];
}
