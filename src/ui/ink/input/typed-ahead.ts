/**
 * What the user types while a lesson is being opened. The text is kept for that lesson's shell, because on the screen that is still visible, letters
 * are short cuts.
 */

import { screenContextOf } from '../../tutor/app/views/key-context.ts';
import { bindingFor } from '../../tutor/app/views/keymap.ts';
import type { ViewModel } from '../../tutor/app/views/view-model.ts';
import { isAtPrompt } from '../../tutor/core/common-state.ts';
import type { Input } from './keys.ts';

export interface TypedAhead {
  /** @returns whether the input must not act now, because something is being opened */
  holds(input: Input): boolean;
  /** @returns what was typed for the shell, if it is now open */
  release(): readonly Input[];
}

export function createTypedAhead(look: () => ViewModel): TypedAhead {
  let waiting: Input[] = [];
  /** A letter that quits only does so at the start; after other text, it belongs to a command. */
  const isExit = ({ name, text }: Input & { kind: 'key' }) =>
    bindingFor(name, screenContextOf(look()))?.action === 'quit' && (text === '' || waiting.length === 0);
  return {
    holds(input) {
      if (!look().isLoading) return false;
      if (input.kind !== 'key' && input.kind !== 'paste') return true;
      if (input.kind === 'key') {
        if (input.name === 'ctrl+c' || input.name === 'esc') waiting = [];
        if (input.name === 'ctrl+c' || input.name === 'ctrl+z' || isExit(input)) return false;
      }
      // Keys such as Enter and Backspace belong to the text before them; alone, they were meant for the old screen.
      if (input.text.trim() !== '' || waiting.length > 0) waiting.push(input);
      return true;
    },
    release() {
      const typed = waiting;
      waiting = [];
      return isAtPrompt(look()) ? typed : [];
    },
  };
}
