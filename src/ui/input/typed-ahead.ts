/**
 * What the user types while a lesson is being opened. It is meant for the shell of that lesson, and waits for it: on the screen that is still visible, letters
 * are shortcuts.
 */

import { placeOf } from '../../tutor/scene.ts';
import type { Session } from '../../tutor/session.ts';
import { bindingFor } from './keymap.ts';
import type { Input } from './keys.ts';

export interface TypedAhead {
  /** @returns whether the input must not act now, because something is being opened */
  holds(input: Input): boolean;
  /** @returns what was typed for the shell, if it is now open */
  release(): readonly Input[];
}

export function createTypedAhead(session: Pick<Session, 'isPreparing' | 'scene' | 'state'>): TypedAhead {
  const { state } = session;
  let waiting: Input[] = [];
  /** A letter that quits only does so at the start; after other text, it belongs to a command. */
  const isExit = ({ name, text }: Input & { type: 'key' }) =>
    name === 'ctrl+z' ||
    (bindingFor(name, placeOf(session.scene()))?.action === 'quit' && (text === '' || waiting.length === 0));
  return {
    holds(input) {
      if (!session.isPreparing) return false;
      if (input.type === 'key') {
        if (input.name === 'ctrl+c' || input.name === 'esc') waiting = [];
        if (input.name === 'ctrl+c' || isExit(input)) return false;
      }
      const isText = input.type !== 'key' || input.text.trim() !== '';
      // Keys such as Enter and Backspace belong to the text before them; alone, they were meant for the old screen.
      if (!state.isPresented && (isText || waiting.length > 0)) waiting.push(input);
      return true;
    },
    release() {
      const typed = waiting;
      waiting = [];
      if (typed.length === 0 || state.screen !== 'lesson') return [];
      state.focus = 'shell';
      return typed;
    },
  };
}
